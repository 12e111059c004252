#pragma once

#include <QStringList>

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <set>

namespace mdash {

/// Questions of this node to others while their answers come in, and whom it has heard. Thread-safe.
class NodeRounds
{
public:
    using Answers = std::map<QString, std::string>; // JSON by node id
    /// On whichever thread ends the round; must be quick.
    using Done = std::function<void(Answers)>;

    /// Answers the round's id. It ends when all of @p nodeIds have answered, or after 5 s.
    [[nodiscard]] QString begin(std::set<QString> nodeIds, Done done);
    /// Rounds of other nodes are ignored.
    void note(const QString &round, const QString &nodeId, std::string_view answer);
    void endLate();

    void hear(const QString &nodeId);
    /// Within the last 10 s.
    [[nodiscard]] QStringList heard() const;

private:
    using Instant = std::chrono::steady_clock::time_point;
    struct Round
    {
        std::set<QString> awaited;
        Answers answers;
        Instant deadline;
        Done done;
    };

    mutable std::mutex m_mutex; // guards what follows
    std::map<QString, Round> m_rounds;
    std::map<QString, Instant> m_heardAt;
};

} // namespace mdash
