#pragma once

#include "api/sourcereports.h"
#include "features/queries/sourceloads.h"
#include "platform/storage/database.h"

#include <QFuture>
#include <QPromise>

#include <mutex>

namespace mdash {

/// The event that asks all nodes: `round organisation uid`; and that of each answer:
/// `round node queries errors p95 OK|ERROR message`.
inline constexpr QLatin1StringView sourceCheckTopic("source_check"), sourceCheckedTopic("source_checked");

Result<void> publishHealthEvent(Database &database, QLatin1StringView topic, const QStringList &words);

/// Questions of this node to all nodes whether they reach a data source or a receiver, while their answers come in. Thread-safe.
class HealthRounds
{
public:
    /// @p nodes: names by id. Finished when all have answered, or after @p patience; a check of a data source takes at most 10 s.
    [[nodiscard]] QFuture<SourceHealthReport> begin(const QString &round, const std::map<QString, QString> &nodes,
                                                    std::chrono::seconds patience = std::chrono::seconds(12));
    /// Rounds of other nodes are ignored.
    void note(const QString &round, const QString &nodeId, bool isWell, const QString &message, const SourceLoads::Load &load = {});
    void endLate();

private:
    struct Round
    {
        std::map<QString, QString> awaited;
        SourceHealthReport report;
        std::chrono::steady_clock::time_point deadline;
        QPromise<SourceHealthReport> promise;

        void finish();
    };

    std::mutex m_mutex; // guards m_rounds
    std::map<QString, Round> m_rounds;
};

} // namespace mdash
