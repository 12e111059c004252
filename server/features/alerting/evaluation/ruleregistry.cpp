#include "features/alerting/evaluation/ruleregistry.h"

#include "base/json.h"
#include "base/try.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "platform/crypto/digest.h"

namespace mdash {
namespace {

bool isSameRule(const AlertRule &a, const AlertRule &b)
{
    return a.id == b.id && a.version == b.version && a.updatedAt == b.updatedAt && a.folderTitle == b.folderTitle &&
           a.interval == b.interval && a.isPaused == b.isPaused && a.behaviour == b.behaviour && a.folderPath == b.folderPath &&
           a.ignoresPending == b.ignoresPending;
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

Result<QHash<RuleRegistry::Key, PreparedRulePtr>> RuleRegistry::loadChanged(Database &database, const std::vector<RuleStamp> &stamps,
                                                                            const BeforePage &beforePage) const
{
    std::vector<std::pair<OrgId, QStringList>> outdated; // in pages
    for (const RuleStamp &stamp : stamps) {
        if (const auto known = m_byUid.constFind({stamp.orgId.value, stamp.uid}); known != m_byUid.cend() && known->stamp == stamp)
            continue;
        if (outdated.empty() || outdated.back().first != stamp.orgId || outdated.back().second.size() == pageSize)
            outdated.push_back({stamp.orgId, {}});
        outdated.back().second.append(stamp.uid);
    }
    QHash<Key, PreparedRulePtr> changed;
    for (const auto &[orgId, uids] : outdated) {
        TRY(beforePage());
        auto rules = TRY(AlertRulesStore(database).list(orgId, {.amongUids = uids}));
        for (AlertRule &rule : rules) {
            rule.interval = std::max(rule.interval, m_minimum);
            rule.isPaused = rule.isPaused || (m_isOnCopy && isShippedHeartbeat(rule));
            const Key key(orgId.value, rule.uid);
            if (const auto tracked = find(orgId, rule.uid); !tracked || !isSameRule(tracked->rule()->rule, rule))
                changed.insert(key, std::make_shared<const PreparedRule>(std::move(rule)));
        }
    }
    return changed;
}

/// The stamps are read before the rules, so the next update loads a rule again if it changes in between.
Result<bool> RuleRegistry::update(Database &database, ShardSet shards, const BeforePage &beforePage)
{
    constexpr std::size_t maxNewRules = 25'000;
    auto [stamps, hash] = TRY(readRuleStamps(database, shards, m_isOnlyForPanels));
    std::size_t newRules = 0;
    std::erase_if(stamps,
                  [&](const RuleStamp &each) { return !m_byUid.contains({each.orgId.value, each.uid}) && ++newRules > maxNewRules; });
    const auto changed = TRY(loadChanged(database, stamps, beforePage));
    QHash<Key, Entry> byUid;
    byUid.reserve(std::ssize(stamps));
    Rules all;
    for (RuleStamp &stamp : stamps) {
        const Key key(stamp.orgId.value, stamp.uid);
        std::shared_ptr<TrackedRule> tracked = find(stamp.orgId, stamp.uid);
        if (const PreparedRulePtr prepared = changed.value(key)) {
            if (tracked && tracked->rule()->schedule.shard == prepared->schedule.shard)
                tracked->change(prepared);
            else
                tracked = std::make_shared<TrackedRule>(prepared);
        }
        if (!tracked)
            continue; // deleted in between
        all.push_back(tracked);
        byUid.emplace(key, Entry{std::move(stamp), std::move(tracked)});
    }
    m_hash = hash;
    const std::lock_guard lock(m_mutex);
    m_byUid.swap(byUid);
    m_rules = std::make_shared<const Rules>(std::move(all));
    return newRules <= maxNewRules;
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
