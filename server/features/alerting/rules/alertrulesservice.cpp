#include "features/alerting/rules/alertrulesservice.h"

#include "base/try.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/bulkedit.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulerows.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "platform/crypto/random.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

UserText nameOfRule(const AlertRule &rule)
{
    return userText("rules.named", u"alert rule \"%1\""_s, rule.title);
}

QStringList uidsOfRules(const std::vector<AlertRule> &rules)
{
    QStringList uids;
    for (const AlertRule &rule : rules)
        uids.append(rule.uid);
    return uids;
}

tl::unexpected<Error> alertRuleNotFound(const QString &uid)
{
    return fail(ErrorCode::NotFound, userText("rules.uidNotFound", u"alert rule with uid \"%1\" not found"_s, uid),
                u"alerting.ruleNotFound"_s);
}

Result<std::vector<AlertRule>> AlertRulesService::list(const Principal &caller, const AlertRulesStore::Filter &filter)
{
    std::vector<AlertRule> rules = TRY(m_store.list(caller.orgId, filter));
    return m_folders.visible(caller, std::move(rules));
}

Result<void> AlertRulesService::forEachPage(const Principal &caller, const AlertRulesStore::Filter &filter,
                                            const AlertRulesStore::PageReader &read)
{
    return m_store.forEachPage(caller.orgId, filter,
                               [&](std::vector<AlertRule> rules) { return m_folders.visible(caller, std::move(rules)).and_then(read); });
}

Result<AlertRule> AlertRulesService::find(const Principal &caller, const QString &uid)
{
    auto rule = TRY(m_store.find(caller.orgId, uid));
    if (!rule)
        return alertRuleNotFound(uid);
    return m_folders.require(caller, *rule, Right::View).map([&] { return *std::move(rule); });
}

/// Validates the rule and its location, and fills in the fields that the caller omitted.
Result<void> AlertRulesService::prepare(const Principal &caller, AlertRule &rule, ChangedBy changedBy, const AlertRule *previous)
{
    TRY(checkAlertRule(rule));
    TRY(checkRuleExpressions(rule, previous));
    rule.orgId = caller.orgId;
    rule.provenance = provenanceOf(changedBy);
    if (previous && previous->folderUid == generalRuleFolder && rule.folderUid == generalRuleFolder)
        return m_folders.require(caller, rule, Right::Edit); // a dashboard's rule may stay in the General folder
    const auto folder = m_folders.find(caller, rule.folderUid, Right::Edit);
    if (!folder && folder.error().code == ErrorCode::NotFound)
        return fail(ErrorCode::InvalidInput,
                    userText("rules.invalidFolder", u"invalid alert rule: folderUID: %1"_s, folder.error().detail));
    TRY(folder);
    rule.folderUid = folder->uid;
    return {};
}

/// Call after taking the next change number.
Result<void> AlertRulesService::putAtEnd(AlertRule &rule)
{
    return m_store.list(rule.orgId, {.folderUid = rule.folderUid, .group = rule.group}).map([&](const std::vector<AlertRule> &others) {
        rule.groupIndex = others.empty() ? 1 : others.back().groupIndex + 1;
        rule.interval = others.empty() ? rule.interval : others.back().interval;
    });
}

/// Writes the other rules in the group of @p rule. Call after taking the next change number.
Result<void> AlertRulesService::setGroupInterval(const Principal &caller, AlertRule &rule, const RuleSaveOptions &options, qint64 change)
{
    if (!options.groupInterval || *options.groupInterval == rule.interval)
        return {};
    rule.interval = *options.groupInterval;
    TRY(checkGroupInterval(rule.interval));
    auto group = TRY(m_store.list(rule.orgId, {.folderUid = rule.folderUid, .group = rule.group}));
    std::erase_if(group, [&](const AlertRule &other) { return other.uid == rule.uid; });
    for (AlertRule &other : group) {
        other.interval = rule.interval;
        TRY((other.folderUid == generalRuleFolder ? m_folders.require(caller, other, Right::Edit) : Result<void>()));
        TRY(checkProvenance(
            other.provenance, rule.provenance == provenanceOf(ChangedBy::Api) ? ChangedBy::Api : ChangedBy::User,
            userText("rules.groupIntervalLocked", u"the interval applies to the whole group, and its %1"_s, nameOfRule(other))));
    }
    return m_store.updateEach(group, change, caller.login);
}

Result<AlertRule> AlertRulesService::create(const Principal &caller, AlertRule rule, ChangedBy changedBy, const RuleSaveOptions &options)
{
    TRY(prepare(caller, rule, changedBy, options.isFromTrash ? &rule : nullptr));
    if (rule.uid.isEmpty())
        rule.uid = randomUid();
    TRY(m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto change = TRY(m_store.nextChange(transaction, caller.orgId));
        const auto taken = TRY(m_store.find(caller.orgId, rule.uid));
        if (taken)
            return fail(ErrorCode::Conflict, userText("rules.uidExists", u"a rule with uid \"%1\" already exists"_s, rule.uid),
                        u"alerting.uidTaken"_s);
        TRY(m_receivers.check(caller.orgId, {rule}));
        TRY(putAtEnd(rule));
        TRY(setGroupInterval(caller, rule, options, change));
        if (options.beforeWrite)
            TRY(options.beforeWrite());
        TRY(m_store.insert(rule, change, caller.login));
        return options.isFromTrash ? RuleVersionsStore(m_database).resume(caller.orgId, {&rule, 1}) : Result<void>();
    }));
    return find(caller, rule.uid);
}

Result<AlertRule> AlertRulesService::update(const Principal &caller, AlertRule rule, ChangedBy changedBy, const RuleSaveOptions &options)
{
    const auto previous = TRY(find(caller, rule.uid));
    TRY(m_folders.require(caller, previous, Right::Edit));
    TRY(prepare(caller, rule, changedBy, &previous));
    TRY(m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto change = TRY(m_store.nextChange(transaction, caller.orgId));
        const auto found = TRY(m_store.find(caller.orgId, rule.uid));
        if (!found)
            return alertRuleNotFound(rule.uid);
        const AlertRule &present = *found;
        TRY(checkProvenance(present.provenance, changedBy, nameOfRule(present)));
        if (options.knownVersion != 0 && options.knownVersion != present.version)
            return fail(ErrorCode::Conflict,
                        userText("rules.versionConflict",
                                 u"%1 was changed by someone else: your edit is based on version %2, and the current version is %3"_s,
                                 nameOfRule(present), options.knownVersion, present.version),
                        u"alerting.versionMismatch"_s);
        TRY(rule.otherSettings == present.otherSettings ? Result<void>() : m_receivers.check(caller.orgId, {rule}));
        rule.interval = present.interval;
        rule.groupIndex = present.groupIndex;
        const bool moves = present.folderUid != rule.folderUid || present.group != rule.group;
        if (moves)
            TRY(putAtEnd(rule));
        TRY(setGroupInterval(caller, rule, options, change));
        if (options.beforeWrite)
            TRY(options.beforeWrite());
        return isSameDefinition(rule, present) ? Result<void>() : m_store.update(rule, change, caller.login);
    }));
    return find(caller, rule.uid);
}

/// The rules of @p uids. Fails unless all exist and the caller may change each.
Result<std::vector<AlertRule>> AlertRulesService::editable(const Principal &caller, const QStringList &uids)
{
    auto rules = TRY(m_store.findEach(caller.orgId, uids));
    QSet<QString> missing(uids.begin(), uids.end());
    for (const AlertRule &rule : rules)
        missing.remove(rule.uid);
    if (!missing.isEmpty())
        return alertRuleNotFound(missing.values().value(0));
    auto allowed = m_folders.allowed(caller, std::move(rules), Right::Edit, [](const AlertRule &rule) { return &rule; });
    if (allowed && std::ssize(*allowed) < uids.size())
        return fail(ErrorCode::Forbidden,
                    userText("rules.bulkAccessDenied", u"Access denied: %1 of the rules are in folders that you cannot edit"_s,
                             uids.size() - std::ssize(*allowed)));
    return allowed;
}

/// The rules that @p edit changes, after the edit.
Result<std::vector<AlertRule>> AlertRulesService::changedBy(const Principal &caller, const BulkEdit &edit)
{
    auto rules = TRY(editable(caller, edit.uids));
    std::vector<AlertRule> changed;
    for (AlertRule &previous : rules) {
        AlertRule rule = edited(previous, edit);
        if (isSameDefinition(rule, previous))
            continue;
        previous.isPaused = rule.isPaused;
        // a dashboard does not define the paused state
        const bool pausesPanelAlert = rule.provenance == dashboardProvenance && isSameDefinition(rule, previous);
        TRY(checkProvenance(pausesPanelAlert ? QString() : rule.provenance, ChangedBy::User, nameOfRule(rule)));
        TRY(checkAlertRule(rule));
        changed.push_back(std::move(rule));
    }
    return (edit.receiver ? m_receivers.check(caller.orgId, changed) : Result<void>()).map([&] { return std::move(changed); });
}

Result<QStringList> AlertRulesService::updateMany(const Principal &caller, const BulkEdit &edit)
{
    if (edit.isDryRun)
        return changedBy(caller, edit).map(uidsOfRules);
    return m_database.transact([&](Transaction &transaction) -> Result<QStringList> {
        const auto change = TRY(m_store.nextChange(transaction, caller.orgId));
        const auto rules = TRY(changedBy(caller, edit));
        TRY(m_store.updateEach(rules, change, caller.login));
        return uidsOfRules(rules);
    });
}

Result<void> AlertRulesService::remove(const Principal &caller, const QString &uid, ChangedBy changedBy)
{
    const auto rule = find(caller, uid);
    if (!rule)
        return rule.error().code == ErrorCode::NotFound ? Result<void>() : tl::unexpected(rule.error());
    TRY(m_folders.require(caller, *rule, Right::Edit));
    TRY(checkProvenance(rule->provenance, changedBy, nameOfRule(*rule)));
    return m_database.transact([&](Transaction &transaction) {
        return m_store.nextChange(transaction, caller.orgId).and_then([&](qint64) {
            return m_store.remove(caller.orgId, {uid}, caller.login);
        });
    });
}

} // namespace mdash
