#include "features/alerting/delivery/rulerefusals.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "features/alerting/evaluation/preparedrule.h"
#include "features/alerting/rules/alertrulesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A query stays refused after its rule is deleted if other rules have it, because they would crash the nodes again.
Result<bool> isRuleRefusalOutdated(AlertRulesStore &rules, const WorkLabel &work, TimePoint crashedAt)
{
    const OrgId orgId{work.orgId};
    const auto named = TRY(rules.find(orgId, QString::fromStdString(work.object)));
    if (work.part.empty())
        return !named || named->updatedAt > crashedAt;
    bool isInUse = named && named->version == work.version, isSaved = false;
    const auto isRefused = [&](const PreparedRule::Query &query) { return shortHashOf(query.key) == work.part; };
    const auto read = [&](std::vector<AlertRule> page) {
        for (AlertRule &rule : page) {
            const bool isNewer = rule.updatedAt > crashedAt;
            if ((isNewer || !isInUse) && std::ranges::any_of(PreparedRule(std::move(rule)).queries, isRefused))
                (isNewer ? isSaved : isInUse) = true;
        }
        return Result<void>();
    };
    TRY(rules.forEachPage(orgId, {}, read));
    return isSaved || !isInUse;
}

} // namespace

Result<void> RuleRefusals::liftOutdated(Database &database)
{
    const qint64 revision = m_known.revision();
    std::vector<Refusal> refusals = m_known.refusals();
    std::erase_if(refusals, [](const Refusal &refusal) { return refusal.work.kind != WorkKind::Rule; });
    if (refusals.empty())
        return {};
    AlertRulesStore rules(database);
    const qint64 change = TRY(rules.lastChange());
    if (m_checked == std::pair(revision, change))
        return {};
    const TimePoint now = m_known.now(); // read first, so that a slow answer cannot make a crash seem older than a save
    Millis clockOffset{0};
    TRY(database.forEach(u"SELECT DBNOW"_s, {}, [&](const Row &row) { clockOffset = fromEpochMillis(row.integer(0)) - now; }));
    for (const Refusal &refusal : refusals) {
        std::vector<Crash> crashes = m_known.all();
        std::erase_if(crashes, [&](const Crash &crash) { return !refusal.crashIds.contains(crash.id); });
        if (crashes.empty())
            continue;
        const bool isOutdated = TRY(isRuleRefusalOutdated(rules, refusal.work, crashes.back().at + clockOffset));
        for (Crash &crash : crashes)
            crash.isLifted = isOutdated;
        m_known.add(crashes);
    }
    m_checked = {revision, change};
    return {};
}

} // namespace mdash
