#include "features/alerting/evaluation/ruleregistry.h"

#include "base/json.h"
#include "base/try.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "platform/crypto/digest.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isSameRule(const AlertRule &a, const AlertRule &b)
{
    return a.id == b.id && a.version == b.version && a.updatedAt == b.updatedAt && a.folderTitle == b.folderTitle &&
           a.interval == b.interval && a.isPaused == b.isPaused && a.folderPath == b.folderPath;
}

/// The rule of resources/heartbeat, or a duplicate. It must stop in an outage, so that its receiver reports that if nothing else arrives.
bool isShippedHeartbeat(const AlertRule &rule)
{
    return std::ranges::any_of(rule.data, [&](const AlertQuery &query) {
        if (rule.uid != u"heartbeat" && query.datasourceUid != "heartbeat")
            return false;
        const auto model = JsonDocument::parse(query.model);
        return model && model->root()["scenarioId"].string() == "predictable_pulse";
    });
}

} // namespace

Result<QHash<RuleRegistry::Key, RuleRegistry::Loaded>> RuleRegistry::loadChanged(Database &database, const std::vector<RuleStamp> &stamps,
                                                                                 const BeforePage &beforePage,
                                                                                 const BeforeUse &beforeUse) const
{
    std::vector<std::pair<OrgId, QStringList>> outdated; // in pages
    for (const RuleStamp &stamp : stamps) {
        if (const auto known = m_byUid.constFind({stamp.orgId.value, stamp.uid});
            known != m_byUid.cend() && known->stamp == stamp && !m_differing.contains(known.key()))
            continue;
        if (outdated.empty() || outdated.back().first != stamp.orgId || outdated.back().second.size() == pageSize)
            outdated.push_back({stamp.orgId, {}});
        outdated.back().second.append(stamp.uid);
    }
    QHash<Key, Loaded> changed;
    for (const auto &[orgId, uids] : outdated) {
        TRY(beforePage());
        const auto readHash = [&changed, org = orgId.value](const Row &row) { changed[{org, row.text(0)}].rowHash = row.integer(1); };
        TRY(selectByKeys(database, u"SELECT uid, %1 FROM alert_rule WHERE org_id = ? AND uid IN %2"_s.arg(ruleHashSql(database.dialect())),
                         {orgId}, SqlValues(uids.begin(), uids.end()), readHash));
        auto rules = TRY(AlertRulesStore(database).list(orgId, {.amongUids = uids}));
        for (AlertRule &rule : rules) {
            rule.interval = std::max(rule.interval, m_minimum);
            rule.isPaused = rule.isPaused || (m_isOnCopy && isShippedHeartbeat(rule));
            const Key key(orgId.value, rule.uid);
            const auto known = m_byUid.constFind(key);
            Loaded &loaded = changed[key];
            if (known != m_byUid.cend() && known->rowHash == loaded.rowHash && isSameRule(known->tracked->rule()->rule, rule))
                continue;
            loaded.rule = std::make_shared<const PreparedRule>(std::move(rule));
            TRY(beforeUse(*loaded.rule));
        }
    }
    return changed;
}

/// The stamps are read before the rules, so the next update loads a rule again if it changes in between.
Result<bool> RuleRegistry::update(Database &database, ShardSet shards, const BeforePage &beforePage, const BeforeUse &beforeUse)
{
    constexpr std::size_t maxNewRules = 25'000;
    auto [stamps, hash] = TRY(readRuleStamps(database, shards, m_isOnlyForPanels));
    std::size_t newRules = 0;
    std::erase_if(stamps,
                  [&](const RuleStamp &each) { return !m_byUid.contains({each.orgId.value, each.uid}) && ++newRules > maxNewRules; });
    const auto changed = TRY(loadChanged(database, stamps, beforePage, beforeUse));
    QHash<Key, Entry> byUid;
    byUid.reserve(std::ssize(stamps));
    Rules all;
    for (RuleStamp &stamp : stamps) {
        const Key key(stamp.orgId.value, stamp.uid);
        const auto known = m_byUid.constFind(key);
        std::shared_ptr<TrackedRule> tracked = known == m_byUid.cend() ? nullptr : known->tracked;
        const auto [rowHash, prepared] = changed.value(key, {tracked ? known->rowHash : 0});
        if (prepared) {
            if (tracked && tracked->rule()->schedule.shard == prepared->schedule.shard)
                tracked->change(prepared);
            else
                tracked = std::make_shared<TrackedRule>(prepared);
        }
        if (!tracked)
            continue; // deleted in between
        all.push_back(tracked);
        byUid.emplace(key, Entry{std::move(stamp), std::move(tracked), rowHash});
    }
    m_hash = hash;
    m_differing.clear();
    const std::lock_guard lock(m_mutex);
    m_byUid.swap(byUid);
    m_rules = std::make_shared<const Rules>(std::move(all));
    return newRules <= maxNewRules;
}

Result<void> RuleRegistry::markDiffering(Database &database)
{
    return database.forEach(u"SELECT org_id, uid, %1 FROM alert_rule"_s.arg(ruleHashSql(database.dialect())), {}, [this](const Row &row) {
        if (const auto known = m_byUid.constFind({row.integer(0), row.text(1)});
            known != m_byUid.cend() && known->rowHash != row.integer(2))
            m_differing.insert(known.key());
    });
}

std::shared_ptr<TrackedRule> RuleRegistry::find(OrgId orgId, const QString &uid) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_byUid.constFind({orgId.value, uid});
    return found == m_byUid.cend() ? nullptr : found->tracked;
}

std::shared_ptr<const RuleRegistry::Rules> RuleRegistry::rules() const
{
    const std::lock_guard lock(m_mutex);
    return m_rules;
}

} // namespace mdash
