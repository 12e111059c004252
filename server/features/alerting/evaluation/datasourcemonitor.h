#pragma once

#include "features/alerting/evaluation/alertshards.h"
#include "features/queries/queryservice.h"

#include <mutex>

namespace mdash {

/// Whether the network or the other server may be to blame for @p error, rather than the query.
[[nodiscard]] bool isNoAnswer(const Error &error);

/// Finds out why a query got no answer: asks the source for its health, tells the other nodes, and hears how they fare. Costs nothing while
/// all sources answer. Thread-safe.
class SourceWatch
{
public:
    enum class Blame {
        Query, // the source is well
        Node, // another one reaches it, and will evaluate the rule
        Source,
    };
    using OnBlame = std::function<void(Blame)>;

    /// A query of @p tick got no answer. @p onBlame is called once: now, or by run().
    void doubt(const AlertSource &source, qint64 tick, OnBlame onBlame);
    /// A round of the keeper's thread. A source for which @p isAsked is false counts as well.
    Result<void> run(Database &database, QueryService &queries, const AlertClusterLook &look, const QString &owner,
                     const std::function<bool(const AlertSource &)> &isAsked);

private:
    struct Watched // times are ms of the database's clock
    {
        std::optional<QFuture<Result<std::string>>> probe;
        qint64 probedAt = 0;
        std::optional<qint64> failingSince; // 0: it answers; none: not known yet
        qint64 failedTo = 0;
        std::optional<Blame> blame; // of its present or last failure, once the other nodes were heard
        std::vector<std::pair<qint64, OnBlame>> waiting; // with their ticks
    };
    using Calls = std::vector<std::function<void()>>;

    static void hear(Watched &watched, bool answers, qint64 now, Calls &calls);
    static void judge(Watched &watched, const SourceReach &reach, const AlertClusterLook &look, const QString &owner, Calls &calls);

    std::mutex m_mutex; // guards m_watched
    std::map<AlertSource, Watched> m_watched;
};

} // namespace mdash
