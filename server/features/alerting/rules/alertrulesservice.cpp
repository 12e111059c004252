#include "features/alerting/rules/alertrulesservice.h"

#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/bulkedit.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulerows.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "platform/crypto/random.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString nameOfRule(const AlertRule &rule)
{
    return u"alert rule \"%1\""_s.arg(rule.title);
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
    return fail(ErrorCode::NotFound, u"alert rule with uid \"%1\" not found"_s.arg(uid), u"alerting.ruleNotFound"_s);
}

Result<std::vector<AlertRule>> AlertRulesService::list(const Principal &caller, const AlertRulesStore::Filter &filter)
{
    return m_store.list(caller.orgId, filter).and_then([&](std::vector<AlertRule> rules) {
        return m_folders.visible(caller, std::move(rules));
    });
}

Result<AlertRule> AlertRulesService::find(const Principal &caller, const QString &uid)
{
    auto rule = m_store.find(caller.orgId, uid);
    if (!rule)
        return tl::unexpected(rule.error());
    if (!*rule)
        return alertRuleNotFound(uid);
    return m_folders.require(caller, **rule, Right::View).map([&] { return **std::move(rule); });
}

/// Checks the rule and its place, and fills in what the caller does not say.
Result<void> AlertRulesService::prepare(const Principal &caller, AlertRule &rule, ChangedBy way, const AlertRule *former)
{
    if (auto good = checkAlertRule(rule).and_then([&] { return checkRuleExpressions(rule, former); }); !good)
        return good;
    rule.orgId = caller.orgId;
    rule.provenance = provenanceOf(way);
    if (former && former->folderUid == generalRuleFolder && rule.folderUid == generalRuleFolder)
        return m_folders.require(caller, rule, Right::Edit); // what came of a dashboard there may stay
    const auto folder = m_folders.find(caller, rule.folderUid, Right::Edit);
    if (!folder && folder.error().code == ErrorCode::NotFound)
        return fail(ErrorCode::InvalidInput, u"invalid alert rule: folderUID: "_s + folder.error().detail);
    if (!folder)
        return tl::unexpected(folder.error());
    rule.folderUid = folder->uid;
    return {};
}

/// Call with the next change number taken.
Result<void> AlertRulesService::putAtEnd(AlertRule &rule)
{
    return m_store.list(rule.orgId, {.folderUid = rule.folderUid, .group = rule.group}).map([&](const std::vector<AlertRule> &others) {
        rule.groupIndex = others.empty() ? 1 : others.back().groupIndex + 1;
        rule.interval = others.empty() ? rule.interval : others.back().interval;
    });
}

/// Writes the other rules of the group of @p rule. Call with the next change number taken.
Result<void> AlertRulesService::setGroupInterval(const Principal &caller, AlertRule &rule, const RuleSaving &saving, qint64 change)
{
    if (!saving.groupInterval || *saving.groupInterval == rule.interval)
        return {};
    rule.interval = *saving.groupInterval;
    auto group = checkGroupInterval(rule.interval).and_then([&] {
        return m_store.list(rule.orgId, {.folderUid = rule.folderUid, .group = rule.group});
    });
    if (!group)
        return tl::unexpected(group.error());
    for (AlertRule &other : *group) {
        if (other.uid == rule.uid)
            continue;
        other.interval = rule.interval;
        const auto done = (other.folderUid == generalRuleFolder ? m_folders.require(caller, other, Right::Edit) : Result<void>())
                              .and_then([&] {
                                  return checkProvenance(other.provenance, ChangedBy::People,
                                                         u"the interval is the group's, and its "_s + nameOfRule(other));
                              })
                              .and_then([&] { return m_store.update(other, change, caller.login); });
        if (!done)
            return tl::unexpected(done.error());
    }
    return {};
}

Result<AlertRule> AlertRulesService::create(const Principal &caller, AlertRule rule, ChangedBy way, const RuleSaving &saving)
{
    if (auto good = prepare(caller, rule, way, saving.isFromBin ? &rule : nullptr); !good)
        return tl::unexpected(good.error());
    if (rule.uid.isEmpty())
        rule.uid = randomUid();
    const auto done = m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto change = m_store.nextChange(transaction, caller.orgId);
        const auto taken = change.and_then([&](qint64) { return m_store.find(caller.orgId, rule.uid); });
        if (!taken)
            return tl::unexpected(taken.error());
        if (*taken)
            return fail(ErrorCode::Conflict, u"a rule with uid \"%1\" exists already"_s.arg(rule.uid), u"alerting.uidTaken"_s);
        const auto id = m_receivers.check(caller.orgId, {rule})
                            .and_then([&] { return putAtEnd(rule); })
                            .and_then([&] { return setGroupInterval(caller, rule, saving, *change); })
                            .and_then([&] { return m_store.insert(rule, *change, caller.login); });
        return id && saving.isFromBin ? RuleVersionsStore(m_database).resume(rule, *id) : id.map([](qint64) {});
    });
    return done.and_then([&] { return find(caller, rule.uid); });
}

Result<AlertRule> AlertRulesService::update(const Principal &caller, AlertRule rule, ChangedBy way, const RuleSaving &saving)
{
    const auto former = find(caller, rule.uid);
    if (!former)
        return former;
    const auto allowed = m_folders.require(caller, *former, Right::Edit).and_then([&] { return prepare(caller, rule, way, &*former); });
    if (!allowed)
        return tl::unexpected(allowed.error());
    const auto done = m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto change = m_store.nextChange(transaction, caller.orgId);
        const auto found = change.and_then([&](qint64) { return m_store.find(caller.orgId, rule.uid); });
        if (!found)
            return tl::unexpected(found.error());
        if (!*found)
            return alertRuleNotFound(rule.uid);
        const AlertRule &present = **found;
        if (auto changeable = checkProvenance(present.provenance, way, nameOfRule(present)); !changeable)
            return changeable;
        if (saving.knownVersion != 0 && saving.knownVersion != present.version)
            return fail(ErrorCode::Conflict,
                        u"%1 was changed by somebody else: this edit is of version %2, and it has version %3"_s.arg(
                            nameOfRule(present), QString::number(saving.knownVersion), QString::number(present.version)),
                        u"alerting.versionMismatch"_s);
        if (auto known = rule.otherSettings == present.otherSettings ? Result<void>() : m_receivers.check(caller.orgId, {rule}); !known)
            return known;
        rule.interval = present.interval;
        rule.groupIndex = present.groupIndex;
        const bool moves = present.folderUid != rule.folderUid || present.group != rule.group;
        if (auto placed = moves ? putAtEnd(rule) : Result<void>(); !placed)
            return placed;
        if (auto timed = setGroupInterval(caller, rule, saving, *change); !timed)
            return timed;
        return isSameDefinition(rule, present) ? Result<void>() : m_store.update(rule, *change, caller.login).map([](bool) {});
    });
    return done.and_then([&] { return find(caller, rule.uid); });
}

/// The rules of @p uids; fails unless all are there and the caller may change each.
Result<std::vector<AlertRule>> AlertRulesService::editable(const Principal &caller, const QStringList &uids)
{
    auto rules = m_store.findEach(caller.orgId, uids);
    if (!rules)
        return rules;
    QSet<QString> missing(uids.begin(), uids.end());
    for (const AlertRule &rule : *rules)
        missing.remove(rule.uid);
    if (!missing.isEmpty())
        return alertRuleNotFound(missing.values().value(0));
    auto allowed = m_folders.allowed(caller, *std::move(rules), Right::Edit, [](const AlertRule &rule) { return &rule; });
    if (allowed && std::ssize(*allowed) < uids.size())
        return fail(ErrorCode::Forbidden,
                    u"Access denied: %1 of the rules lie where you may not edit"_s.arg(uids.size() - std::ssize(*allowed)));
    return allowed;
}

/// The rules that @p edit changes, as it leaves them.
Result<std::vector<AlertRule>> AlertRulesService::changedBy(const Principal &caller, const BulkEdit &edit)
{
    auto rules = editable(caller, edit.uids);
    if (!rules)
        return rules;
    std::vector<AlertRule> changed;
    for (AlertRule &former : *rules) {
        AlertRule rule = edited(former, edit);
        if (isSameDefinition(rule, former))
            continue;
        former.isPaused = rule.isPaused;
        const bool pausesPanelAlert = rule.provenance == dashboardProvenance && isSameDefinition(rule, former); // no dashboard says that
        const auto good =
            checkProvenance(pausesPanelAlert ? QString() : rule.provenance, ChangedBy::People, nameOfRule(rule)).and_then([&] {
                return checkAlertRule(rule);
            });
        if (!good)
            return tl::unexpected(good.error());
        changed.push_back(std::move(rule));
    }
    return (edit.receiver ? m_receivers.check(caller.orgId, changed) : Result<void>()).map([&] { return std::move(changed); });
}

Result<QStringList> AlertRulesService::updateMany(const Principal &caller, const BulkEdit &edit)
{
    if (edit.isDryRun)
        return changedBy(caller, edit).map(uidsOfRules);
    return m_database.transact([&](Transaction &transaction) -> Result<QStringList> {
        const auto change = m_store.nextChange(transaction, caller.orgId);
        const auto rules = change.and_then([&](qint64) { return changedBy(caller, edit); });
        if (!rules)
            return tl::unexpected(rules.error());
        for (const AlertRule &rule : *rules) {
            if (const auto done = m_store.update(rule, *change, caller.login); !done)
                return tl::unexpected(done.error());
        }
        return uidsOfRules(*rules);
    });
}

Result<void> AlertRulesService::remove(const Principal &caller, const QString &uid, ChangedBy way)
{
    const auto rule = find(caller, uid);
    if (!rule)
        return rule.error().code == ErrorCode::NotFound ? Result<void>() : tl::unexpected(rule.error());
    const auto allowed =
        m_folders.require(caller, *rule, Right::Edit).and_then([&] { return checkProvenance(rule->provenance, way, nameOfRule(*rule)); });
    if (!allowed)
        return allowed;
    return m_database.transact([&](Transaction &transaction) {
        return m_store.nextChange(transaction, caller.orgId)
            .and_then([&](qint64) { return m_store.remove(caller.orgId, uid, caller.login); })
            .map([](bool) {});
    });
}

} // namespace mdash
