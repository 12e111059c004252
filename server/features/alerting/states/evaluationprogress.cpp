#include "features/alerting/states/evaluationprogress.h"

#include "base/try.h"
#include "base/utf8.h"

using namespace Qt::StringLiterals;

namespace mdash {

Result<EvaluationProgress> EvaluationProgress::read(Database &database)
{
    EvaluationProgress progress;
    TRY(database.forEach(u"SELECT s.shard, s.evaluated_to, n.detail, DBNOW FROM alert_shard s LEFT JOIN cluster_node n"
                         " ON s.owner = n.node_id || '/' || n.incarnation AND "_s +
                             hasEvaluationReportSql,
                         {}, [&](const Row &row) {
                             progress.m_shards.at(static_cast<std::size_t>(row.integer(0))) = {
                                 fromEpochMillis(row.integer(1)), row.isNull(2) ? EvaluationReport() : EvaluationReport::read(row.utf8(2))};
                             progress.m_now = fromEpochMillis(row.integer(3));
                         }));
    return progress;
}

EvaluationProgress::OfRule EvaluationProgress::of(OrgId orgId, const QString &ruleUid, int shard, const QStringList &sourceUids) const
{
    const auto &[evaluatedTo, report] = m_shards.at(static_cast<std::size_t>(shard));
    qint64 reported = report.othersEvaluatedTo;
    bool isOverloaded = false;
    const auto isQueried = [&](const QString &uid) { return sourceUids.contains(uid); };
    for (const SourceProgress &source : report.sources) {
        if (source.orgId == orgId.value && std::ranges::all_of(fromUtf8(source.uid).split(u'\n'), isQueried)) {
            reported = std::min(reported, source.evaluatedTo);
            isOverloaded = isOverloaded || source.overloaded > 0;
        }
    }
    const auto unstored =
        std::ranges::find_if(report.unstored, [&](const auto &each) { return each.orgId == orgId.value && each.uid == ruleUid; });
    return {std::max(evaluatedTo, fromEpochMillis(reported)), isOverloaded, unstored == report.unstored.end() ? nullptr : &*unstored};
}

bool EvaluationProgress::OfRule::isLate(TimePoint dueAt, Millis interval, TimePoint now) const
{
    constexpr Millis tolerance = std::chrono::minutes(1); // covers a takeover
    return unstored || now - dueAt >= (isOverloaded ? std::min(interval, tolerance) : tolerance);
}

UserText EvaluationProgress::OfRule::explanation() const
{
    if (unstored)
        return unstored->explanation();
    if (isOverloaded)
        return userText("evaluation.lateByOverload", u"The rule is late, because its data source cannot keep up. %1"_s, overloadAdvice());
    return userText("evaluation.late", u"The rule has no recent result. Check that a node evaluates rules and reaches the data source."_s);
}

UserText overloadAdvice()
{
    return userText(
        "evaluation.overloadAdvice",
        u"Lengthen the intervals, make the queries cheaper, or set evaluation_mode = shard. If the data source has capacity left, raise [dataproxy] max_conns_per_host."_s);
}

} // namespace mdash
