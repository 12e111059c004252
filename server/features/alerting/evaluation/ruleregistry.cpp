#include "features/alerting/evaluation/ruleregistry.h"

#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isSameRule(const AlertRule &a, const AlertRule &b)
{
    return a.id == b.id && a.version == b.version && a.updatedAt == b.updatedAt && a.folderTitle == b.folderTitle &&
           a.interval == b.interval && a.isPaused == b.isPaused && a.behaviour == b.behaviour && a.folderPath == b.folderPath;
}

} // namespace

void RuleRegistry::update(std::vector<AlertRule> rules)
{
    decltype(m_byUid) byUid;
    Rules all;
    QByteArray versions;
    for (AlertRule &rule : rules) {
        rule.interval = std::max(rule.interval, m_minimum);
        const std::pair key(rule.orgId, rule.uid);
        versions += u"%1 %2 %3\n"_s.arg(rule.orgId.value).arg(rule.uid).arg(rule.version).toUtf8();
        const auto known = m_byUid.find(key);
        std::shared_ptr<TrackedRule> tracked = known == m_byUid.end() ? nullptr : known->second;
        if (!tracked || !isSameRule(tracked->rule()->rule, rule)) {
            const auto prepared = std::make_shared<const PreparedRule>(std::move(rule));
            if (tracked && tracked->rule()->schedule.shard == prepared->schedule.shard)
                tracked->change(prepared);
            else
                tracked = std::make_shared<TrackedRule>(prepared);
        }
        all.push_back(tracked);
        byUid.emplace(key, std::move(tracked));
    }
    m_byUid = std::move(byUid);
    m_hash = crc32(versions);
    const std::lock_guard lock(m_mutex);
    m_rules = std::make_shared<const Rules>(std::move(all));
}

std::shared_ptr<TrackedRule> RuleRegistry::find(OrgId orgId, const QString &uid) const
{
    const auto found = m_byUid.find({orgId, uid});
    return found == m_byUid.end() ? nullptr : found->second;
}

std::shared_ptr<const RuleRegistry::Rules> RuleRegistry::rules() const
{
    const std::lock_guard lock(m_mutex);
    return m_rules;
}

} // namespace mdash
