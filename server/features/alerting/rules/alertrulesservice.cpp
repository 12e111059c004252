#include "features/alerting/rules/alertrulesservice.h"

#include "features/alerting/rules/alertrulecheck.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString nameOfRule(const AlertRule &rule)
{
    return u"alert rule \"%1\""_s.arg(rule.title);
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
    return m_folders.require(caller, (*rule)->folderUid, Right::View).map([&] { return **std::move(rule); });
}

/// Checks the rule and its place, and fills in what the caller does not say.
Result<void> AlertRulesService::prepare(const Principal &caller, AlertRule &rule, ChangedBy way)
{
    if (auto good = checkAlertRule(rule); !good)
        return good;
    const auto folder = m_folders.find(caller, rule.folderUid, Right::Edit);
    if (!folder && folder.error().code == ErrorCode::NotFound)
        return fail(ErrorCode::InvalidInput, u"invalid alert rule: folderUID: "_s + folder.error().detail);
    if (!folder)
        return tl::unexpected(folder.error());
    rule.orgId = caller.orgId;
    rule.folderUid = folder->uid;
    rule.provenance = provenanceOf(way);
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

Result<AlertRule> AlertRulesService::create(const Principal &caller, AlertRule rule, ChangedBy way)
{
    if (auto good = prepare(caller, rule, way); !good)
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
        return putAtEnd(rule).and_then([&] { return namingTheTitle(m_store.insert(rule, *change, caller.login), rule); });
    });
    return done.and_then([&] { return find(caller, rule.uid); });
}

Result<AlertRule> AlertRulesService::update(const Principal &caller, AlertRule rule, ChangedBy way)
{
    const auto former = find(caller, rule.uid);
    if (!former)
        return former;
    const auto allowed = m_folders.require(caller, former->folderUid, Right::Edit).and_then([&] { return prepare(caller, rule, way); });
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
        rule.interval = present.interval;
        rule.groupIndex = present.groupIndex;
        const bool moves = present.folderUid != rule.folderUid || present.group != rule.group;
        if (auto placed = moves ? putAtEnd(rule) : Result<void>(); !placed)
            return placed;
        return isSameDefinition(rule, present) ? Result<void>() : namingTheTitle(m_store.update(rule, *change, caller.login), rule);
    });
    return done.and_then([&] { return find(caller, rule.uid); });
}

Result<void> AlertRulesService::remove(const Principal &caller, const QString &uid, ChangedBy way)
{
    const auto rule = find(caller, uid);
    if (!rule)
        return rule.error().code == ErrorCode::NotFound ? Result<void>() : tl::unexpected(rule.error());
    const auto allowed = m_folders.require(caller, rule->folderUid, Right::Edit).and_then([&] {
        return checkProvenance(rule->provenance, way, nameOfRule(*rule));
    });
    if (!allowed)
        return allowed;
    return m_database.transact([&](Transaction &transaction) {
        return m_store.nextChange(transaction, caller.orgId)
            .and_then([&](qint64) { return m_store.remove(caller.orgId, uid); })
            .map([](bool) {});
    });
}

} // namespace mdash
