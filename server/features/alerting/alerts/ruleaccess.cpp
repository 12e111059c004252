#include "features/alerting/alerts/ruleaccess.h"

#include "base/try.h"
#include "model/accessdenied.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The rules that a silence selects.
struct SilencedRules
{
    QString uid; // of the rule that the silence names
    const LabelMatcher *pattern = nullptr; // matches rule UIDs if the silence names no single rule

    explicit SilencedRules(const Silence &silence)
    {
        for (const LabelMatcher &matcher : silence.matchers) {
            if (matcher.label == ruleUidLabel && matcher.op == LabelMatcher::Operator::Equal)
                uid = QString::fromStdString(matcher.value);
            else if (matcher.label == ruleUidLabel && matcher.op == LabelMatcher::Operator::Matches)
                pattern = &matcher;
        }
        if (silence.acknowledgement)
            uid = silence.acknowledgement->ruleUid;
        if (!uid.isEmpty())
            pattern = nullptr;
        if (uid.startsWith(u'(')) // received alerts and data source alerts have no rule
            uid.clear();
    }
};

bool isAboutCluster(const Silence &silence)
{
    return silence.namesClusterAlerts() || (silence.acknowledgement && silence.acknowledgement->ruleUid == clusterRuleUid);
}

} // namespace

bool HiddenPredecessor::owns(const AlertInstance &instance) const
{
    return instance.lastTick <= deletedAt || (instance.state == AlertState::Normal && labelsHashes.contains(instance.labelsHash));
}

bool HiddenPredecessor::ownsCurrent(const Labels &labels, const AlertRule &successor) const
{
    const bool hasSameTitle = successor.title == title;
    if (hasSameTitle && successor.folderTitle == folderTitle)
        return false; // the same rule, created again
    const QString name = alertNameOf(labels);
    const auto folder = labels.find("grafana_folder");
    const bool isInFolderOfSuccessor = folder != labels.end() && !folder->second.ends_with(folderTitle.toStdString());
    if (name == successor.title && (!hasSameTitle || isInFolderOfSuccessor))
        return false;
    return name == title || labelsHashes.contains(labelsHashOf(labels)); // an instance that was always Normal has no transition
}

bool HiddenPredecessor::mayBeIn(TimePoint groupStartedAt, TimePoint decidedAt) const
{
    constexpr Millis resolvedWithin = std::chrono::days(1); // above any usual group_interval
    return decidedAt <= deletedAt || (groupStartedAt <= deletedAt && decidedAt <= deletedAt + resolvedWithin);
}

Result<std::vector<PastRule>> RuleAccess::forbidden(const Principal &caller, std::vector<PastRule> deleted, Right minPermission)
{
    return m_folders.allowedDeleted(caller, deleted, minPermission).map([&](const std::vector<PastRule> &allowed) {
        std::set<qint64> ids;
        for (const PastRule &each : allowed)
            ids.insert(each.rule.id);
        std::erase_if(deleted, [&](const PastRule &each) { return ids.contains(each.rule.id); });
        return std::move(deleted);
    });
}

Result<HiddenPredecessors> RuleAccess::hiddenPredecessors(const Principal &caller)
{
    if (caller.role == OrgRole::Admin)
        return HiddenPredecessors();
    const auto hidden =
        m_versions.deleted(caller.orgId, RuleVersionsStore::Deleted::WithReusedUid).and_then([&](std::vector<PastRule> all) {
            return forbidden(caller, std::move(all), Right::View);
        });
    if (!hidden || hidden->empty())
        return hidden.map([](const auto &) { return HiddenPredecessors(); });
    return m_versions.alertsOfDeleted(caller.orgId).map([&](const std::multimap<qint64, std::string> &hashes) {
        HiddenPredecessors predecessors;
        for (const PastRule &each : *hidden) {
            const HiddenPredecessor last{each.deletedAt, {}, each.rule.title, each.rule.folderTitle};
            HiddenPredecessor &predecessor = predecessors.try_emplace(each.rule.uid, last).first->second;
            for (auto [hash, end] = hashes.equal_range(each.rule.id); hash != end; ++hash)
                predecessor.labelsHashes.insert(hash->second);
        }
        return predecessors;
    });
}

Result<RuleAccess::PermissionScopes> RuleAccess::scopes(const Principal &caller, const std::vector<Silence> &silences, Right minPermission)
{
    QStringList uids;
    bool hasPattern = false;
    for (const Silence &silence : silences) {
        const SilencedRules rules(silence);
        hasPattern = hasPattern || rules.pattern;
        if (!rules.uid.isEmpty())
            uids << rules.uid;
    }
    if (uids.isEmpty() && !hasPattern)
        return PermissionScopes();
    uids.removeDuplicates();
    PermissionScopes found;
    const auto addLive = [&](const std::vector<AlertRule> &live) -> Result<void> {
        const auto allowedLive = TRY(m_folders.allowed(caller, live, minPermission, [](const AlertRule &rule) { return &rule; }));
        for (const AlertRule &rule : allowedLive)
            found.emplace(rule.uid, PermissionScope{TimePoint(), true});
        for (const AlertRule &rule : live) {
            if (!found.contains(rule.uid))
                found.emplace(rule.uid, PermissionScope{TimePoint(), false});
        }
        return {};
    };
    TRY(hasPattern ? m_rules.forEachPage(caller.orgId, {}, addLive) : m_rules.findEach(caller.orgId, uids).and_then(addLive));
    const auto deleted = TRY(m_versions.deleted(caller.orgId, RuleVersionsStore::Deleted::All));
    const auto allowedDeleted = TRY(m_folders.allowedDeleted(caller, deleted, minPermission));
    std::set<qint64> allowedIds;
    for (const PastRule &each : allowedDeleted)
        allowedIds.insert(each.rule.id);
    for (const PastRule &each : deleted)
        found.emplace(each.rule.uid, PermissionScope{each.deletedAt, allowedIds.contains(each.rule.id)});
    return found;
}

Result<std::vector<Silence>> RuleAccess::allowed(const Principal &caller, std::vector<Silence> silences, Right minPermission)
{
    if (!caller.isServerAdmin)
        std::erase_if(silences, isAboutCluster);
    if (caller.role == OrgRole::Admin)
        return silences;
    return scopes(caller, silences, minPermission).map([&](const PermissionScopes &all) {
        std::erase_if(silences, [&](const Silence &silence) {
            const SilencedRules rules(silence);
            if (minPermission >= Right::Edit && caller.role < OrgRole::Editor && !all.contains(rules.uid))
                return true; // the permission on a folder covers the silences of its rules only
            const TimePoint since = silence.id.isEmpty() ? TimePoint::max() : std::min(silence.startsAt, silence.updatedAt);
            const auto forbids = [&](const PermissionScopes::value_type &each) {
                const bool hadUidSince = each.second.deletedAt == TimePoint() || each.second.deletedAt >= since;
                return !each.second.isAllowed && hadUidSince &&
                       (!rules.pattern || matches(*rules.pattern, {{rules.pattern->label, each.first.toStdString()}}));
            };
            if (rules.pattern)
                return std::ranges::any_of(all, forbids);
            const auto [first, end] = all.equal_range(rules.uid);
            const bool isOfForgottenRule = first == end && silence.acknowledgement && !rules.uid.isEmpty();
            return isOfForgottenRule || std::any_of(first, end, forbids);
        });
        return std::move(silences);
    });
}

Result<void> RuleAccess::require(const Principal &caller, const Silence &silence, Right minPermission)
{
    const std::vector<Silence> left = TRY(allowed(caller, {silence}, minPermission));
    if (!left.empty())
        return {};
    if (isAboutCluster(silence) && !caller.isServerAdmin)
        return tl::unexpected(accessDenied(minPermission == Right::View ? u"cluster:read"_s : u"cluster:write"_s));
    if (minPermission == Right::View)
        return tl::unexpected(accessDenied(u"alert.rules:read"_s));
    const bool isGeneral = caller.role < OrgRole::Editor && SilencedRules(silence).uid.isEmpty();
    return tl::unexpected(accessDenied(isGeneral ? u"alert.instances:write"_s : u"alert.rules:write"_s));
}

Result<std::set<QString>> RuleAccess::silenceable(const Principal &caller, const std::set<QString> &ruleUids)
{
    std::vector<Silence> probes;
    for (const QString &uid : ruleUids)
        probes.emplace_back().acknowledgement = Acknowledgement{.ruleUid = uid};
    return allowed(caller, std::move(probes), Right::Edit).map([](const std::vector<Silence> &left) {
        std::set<QString> uids;
        for (const Silence &each : left)
            uids.insert(each.acknowledgement->ruleUid);
        return uids;
    });
}

Result<std::map<QString, AlertRule>> RuleAccess::rulesOf(const Principal &caller, const std::vector<Silence> &silences)
{
    std::multimap<QString, QString> idsByRule;
    QStringList uids;
    for (const Silence &silence : silences) {
        if (const SilencedRules rules(silence); !rules.uid.isEmpty())
            uids << idsByRule.emplace(rules.uid, silence.id)->first;
    }
    uids.removeDuplicates();
    if (uids.isEmpty())
        return std::map<QString, AlertRule>();
    std::vector<AlertRule> all = TRY(m_rules.findEach(caller.orgId, uids));
    return m_folders.visible(caller, std::move(all)).map([&](const std::vector<AlertRule> &visible) {
        std::map<QString, AlertRule> found;
        for (const AlertRule &rule : visible) {
            for (auto [id, end] = idsByRule.equal_range(rule.uid); id != end; ++id)
                found.emplace(id->second, rule);
        }
        return found;
    });
}

} // namespace mdash
