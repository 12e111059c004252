#include "features/alerting/editing/ruleversionsservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "model/accessdenied.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<PastRule>> RuleVersionsService::versions(const Principal &caller, const QString &uid)
{
    return m_rules.find(caller, uid).and_then([&](const AlertRule &rule) { return m_store.of(rule.id); });
}

Result<AlertRule> RuleVersionsService::restore(const Principal &caller, const QString &uid, int version)
{
    const auto all = TRY(versions(caller, uid));
    const auto wanted = std::ranges::find(all, version, [](const PastRule &each) { return each.rule.version; });
    if (wanted == all.end())
        return fail(ErrorCode::NotFound,
                    withLabel(u"version"_s, userText("rules.versionNotFound", u"the rule has no version %1"_s, version)),
                    u"alerting.versionNotFound"_s);
    const AlertRule &present = all.front().rule;
    AlertRule rule = wanted->rule;
    rule.folderUid = present.folderUid;
    rule.group = present.group;
    rule.isPaused = present.isPaused;
    return m_rules.update(caller, std::move(rule), ChangedBy::User, {.knownVersion = present.version});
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

Result<AlertRule> RuleVersionsService::undelete(const Principal &caller, const QString &uid, const QString &folderUid)
{
    const std::vector<PastRule> found = TRY(inTrash(caller, uid));
    AlertRule rule = found.front().rule;
    if (!folderUid.isEmpty())
        rule.folderUid = folderUid;
    return m_rules.create(caller, std::move(rule), ChangedBy::User, {.isFromTrash = true});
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
