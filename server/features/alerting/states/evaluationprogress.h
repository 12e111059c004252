#pragma once

#include "features/alerting/states/evaluationreport.h"
#include "platform/storage/database.h"

#include <array>

namespace mdash {

/// How far the rules have been evaluated. An evaluation that changes nothing writes no row, so only its shard and its node can tell.
class EvaluationProgress
{
public:
    [[nodiscard]] static Result<EvaluationProgress> read(Database &database);

    struct OfRule
    {
        TimePoint evaluatedTo;
        bool isOverloaded = false; // one of its data sources
        const UnstoredRule *unstored = nullptr; // valid as long as the progress

        /// Whether a rule whose next result was due at @p dueAt is late at @p now.
        [[nodiscard]] bool isLate(TimePoint dueAt, Millis interval, TimePoint now) const;
        /// The cause of that, and the remedy.
        [[nodiscard]] UserText explanation() const;
    };
    [[nodiscard]] OfRule of(OrgId orgId, const QString &ruleUid, int shard, const QStringList &sourceUids) const;
    [[nodiscard]] TimePoint now() const { return m_now; }

private:
    struct Shard
    {
        TimePoint evaluatedTo;
        EvaluationReport report; // of its owner
    };
    std::array<Shard, 64> m_shards;
    TimePoint m_now;
};

[[nodiscard]] UserText overloadAdvice();

} // namespace mdash
