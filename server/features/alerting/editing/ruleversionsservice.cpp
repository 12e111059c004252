#include "features/alerting/editing/ruleversionsservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/rules/bulkedit.h"
#include "model/accessdenied.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

AlertRule withRestoreChoices(AlertRule rule, const RestoreChoices &choices)
{
    rule.title = choices.title.isEmpty() ? rule.title : choices.title;
    rule.folderUid = choices.folderUid.isEmpty() ? rule.folderUid : choices.folderUid;
    rule.group = choices.group.isEmpty() ? rule.group : choices.group;
    BulkEdit edit;
    edit.receiver = choices.receiver;
    return edited(std::move(rule), edit);
}

} // namespace

Result<std::vector<PastRule>> RuleVersionsService::versions(const Principal &caller, const QString &uid)
{
    return m_rules.find(caller, uid).and_then([&](const AlertRule &rule) { return m_store.of(rule.id); });
}

Result<AlertRule> RuleVersionsService::restore(const Principal &caller, const QString &uid, int version, bool withPlace,
                                               const RestoreChoices &choices)
{
    const auto all = TRY(versions(caller, uid));
    const auto wanted = std::ranges::find(all, version, [](const PastRule &each) { return each.rule.version; });
    if (wanted == all.end())
        return fail(ErrorCode::NotFound,
                    withLabel(u"version"_s, userText("rules.versionNotFound", u"the rule has no version %1"_s, version)),
                    u"alerting.versionNotFound"_s);
    const AlertRule &present = all.front().rule;
    AlertRule rule = withRestoreChoices(wanted->rule, choices);
    RuleSaveOptions options{.knownVersion = present.version};
    if (withPlace) {
        const auto group = TRY(m_rules.list(caller, {.folderUid = rule.folderUid, .group = rule.group}));
        if (std::ranges::all_of(group, [&](const AlertRule &each) { return each.uid == uid; }))
            options.groupInterval = rule.interval;
    } else {
        rule.folderUid = present.folderUid;
        rule.group = present.group;
    }
    rule.isPaused = present.isPaused;
    return m_rules.update(caller, std::move(rule), ChangedBy::User, options);
}

Result<std::vector<PastRule>> RuleVersionsService::trash(const Principal &caller)
{
    return m_store.trash(caller.orgId, {})
        .and_then([&](std::vector<PastRule> rules) { return m_folders.allowedDeleted(caller, std::move(rules), Right::View); })
        .map([](std::vector<PastRule> rules) {
            std::set<QString> uids;
            std::erase_if(rules, [&](const PastRule &each) { return !uids.insert(each.rule.uid).second; });
            return rules;
        });
}

Result<std::vector<PastRule>> RuleVersionsService::inTrash(const Principal &caller, const QString &uid)
{
    auto found = m_store.trash(caller.orgId, uid);
    if (found && found->empty())
        return fail(ErrorCode::NotFound, userText("rules.notInTrash", u"no recently deleted rule has the uid \"%1\""_s, uid),
                    u"alerting.ruleNotFound"_s);
    found = found.and_then([&](const std::vector<PastRule> &rules) { return m_folders.allowedDeleted(caller, rules, Right::Edit); });
    if (found && found->empty())
        return tl::unexpected(accessDenied(u"alert.rules:write"_s));
    return found;
}

Result<AlertRule> RuleVersionsService::undelete(const Principal &caller, const QString &uid, const RestoreChoices &choices)
{
    const std::vector<PastRule> found = TRY(inTrash(caller, uid));
    return m_rules.create(caller, withRestoreChoices(found.front().rule, choices), ChangedBy::User, {.isFromTrash = true});
}

/// Also purges earlier rules with that UID in the same folder, which would otherwise replace it in the list.
Result<void> RuleVersionsService::purge(const Principal &caller, const QString &uid)
{
    const std::vector<PastRule> found = TRY(inTrash(caller, uid));
    Result<void> done;
    for (const PastRule &each : found) {
        if (done && each.rule.folderUid == found.front().rule.folderUid)
            done = m_store.purge(each.rule);
    }
    return done;
}

} // namespace mdash
