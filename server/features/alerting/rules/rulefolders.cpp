#include "features/alerting/rules/rulefolders.h"

#include "base/try.h"
#include "features/alerting/rules/rulerows.h"

#include <algorithm>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::vector<FolderId> idsDownToFolder(const OrgContent &content, const QString &uid)
{
    std::vector<FolderId> path;
    for (const FolderEntry *each : content.path(uid))
        path.push_back(each->id);
    return path;
}

/// Nullopt unless the rule inherits the permissions of a dashboard.
std::optional<SecuredObject> securedDashboardOf(const OrgContent &content, const AlertRule &rule)
{
    const bool isOfDashboard = rule.provenance == dashboardProvenance || rule.folderUid == generalRuleFolder;
    const DashboardEntry *dashboard = isOfDashboard ? content.dashboard(rule.dashboardUid) : nullptr;
    const bool isOfPreviousDashboard =
        dashboard && rule.provenance != dashboardProvenance && rule.updatedAt > TimePoint() &&
        fromEpochMillis(dashboard->createdAt) > rule.updatedAt; // the rule belonged to an earlier dashboard with this UID
    if (!dashboard || isOfPreviousDashboard)
        return std::nullopt;
    return SecuredObject::dashboard(dashboard->id, idsDownToFolder(content, dashboard->folderUid));
}

/// Nullopt if there is no such folder.
std::optional<SecuredObject> securedFolder(const OrgContent &content, const QString &uid)
{
    std::vector<FolderId> path = idsDownToFolder(content, uid);
    if (path.empty())
        return std::nullopt;
    const FolderId id = path.back();
    path.pop_back();
    return SecuredObject::folder(id, std::move(path));
}

/// The first folder with that title. Searches at any depth if @p parentUid is not given.
const FolderEntry *folderTitled(const OrgContent &content, const QString &title, const std::optional<QString> &parentUid = {})
{
    const auto found = std::ranges::find_if(
        content.folders(), [&](const auto &each) { return each->title == title && (!parentUid || each->parentUid == *parentUid); });
    return found == content.folders().end() ? nullptr : found->get();
}

FolderPlace placeOfPath(const OrgContent &content, const QString &path)
{
    FolderPlace place{{}, splitFolderPath(path)};
    if (place.missing.isEmpty())
        place.missing = {path};
    while (const FolderEntry *next = place.missing.isEmpty() ? nullptr : folderTitled(content, place.missing.first(), place.uid)) {
        place.uid = next->uid;
        place.missing.removeFirst();
    }
    return place;
}

std::optional<RuleFolders::Folder> ruleFolderOf(const OrgContent &content, const FolderEntry *entry)
{
    if (!entry)
        return std::nullopt;
    RuleFolders::Folder folder{entry->uid, entry->title};
    for (const FolderEntry *each : content.path(entry->uid))
        folder.path.append(each->title);
    return folder;
}

} // namespace

Result<FolderPlace> RuleFolders::placeOf(OrgId orgId, const QString &name)
{
    return m_catalogue.read(m_content, orgId, [&](const OrgContent &content) {
        const FolderEntry *byUid = content.folder(name);
        const FolderPlace place = placeOfPath(content, name);
        return !place.missing.isEmpty() && byUid && byUid->title != name ? FolderPlace{name, {}} : place;
    });
}

Result<RuleFolders::Folder> RuleFolders::find(const Principal &caller, const QString &uidOrTitle, Right minPermission)
{
    auto found = m_catalogue.read(m_content, caller.orgId,
                                  [&](const OrgContent &content) { return ruleFolderOf(content, content.folder(uidOrTitle)); });
    if (found && !*found) {
        found = placeOf(caller.orgId, uidOrTitle).and_then([&](const FolderPlace &place) {
            return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
                return ruleFolderOf(content, place.missing.isEmpty() ? content.folder(place.uid) : folderTitled(content, uidOrTitle));
            });
        });
    }
    TRY(found);
    if (!*found && minPermission == Right::View && uidOrTitle.toLower() == generalRuleFolder)
        return Folder{generalRuleFolder, u"General"_s}; // each of its rules has its own permissions
    if (!*found)
        return fail(ErrorCode::NotFound, userText("rules.folderNotFound", u"there is no folder \"%1\""_s, uidOrTitle),
                    u"alerting.folderNotFound"_s);
    return require(caller, (*found)->uid, minPermission).map([&] { return **found; });
}

Result<void> RuleFolders::require(const Principal &caller, const QString &uid, Right minPermission)
{
    AlertRule inFolder;
    inFolder.folderUid = uid;
    return require(caller, inFolder, minPermission);
}

Result<void> RuleFolders::require(const Principal &caller, const AlertRule &rule, Right minPermission)
{
    const auto secured = TRY(m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        const auto dashboard = securedDashboardOf(content, rule);
        return dashboard ? dashboard : securedFolder(content, rule.folderUid);
    }));
    if (!secured)
        return caller.role == OrgRole::Admin ? Result<void>() : fail(ErrorCode::Forbidden, userText("access.denied", u"Access denied"_s));
    return m_permissions.require(caller, *secured, minPermission,
                                 minPermission >= Right::Edit ? u"alert.rules:write"_s : u"alert.rules:read"_s);
}

Result<std::vector<Right>> RuleFolders::permissionsOn(const Principal &caller, const std::vector<const AlertRule *> &rules)
{
    if (caller.role == OrgRole::Admin)
        return std::vector(rules.size(), Right::Admin);
    const auto permissions = TRY(m_permissions.rightsOf(caller));
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        std::map<QString, Right> byFolder;
        std::vector<Right> found;
        for (const AlertRule *rule : rules) {
            const auto [folder, isNew] = byFolder.try_emplace(rule->folderUid, Right::None);
            if (const auto secured = isNew ? securedFolder(content, rule->folderUid) : std::nullopt)
                folder->second = permissions.on(*secured);
            const auto dashboard = securedDashboardOf(content, *rule);
            found.push_back(dashboard ? permissions.on(*dashboard) : folder->second);
        }
        return found;
    });
}

Result<std::vector<AlertRule>> RuleFolders::visible(const Principal &caller, std::vector<AlertRule> rules)
{
    return allowed(caller, std::move(rules), Right::View, [](const AlertRule &rule) { return &rule; });
}

Result<std::vector<PastRule>> RuleFolders::allowedDeleted(const Principal &caller, std::vector<PastRule> rules, Right minPermission)
{
    if (rules.empty() || caller.role == OrgRole::Admin)
        return rules;
    std::vector<PastRule> left = TRY(m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        std::erase_if(rules, [&](const PastRule &each) {
            if (securedDashboardOf(content, each.rule))
                return fromEpochMillis(content.dashboard(each.rule.dashboardUid)->createdAt) > each.deletedAt;
            const FolderEntry *folder = content.folder(each.rule.folderUid);
            return folder && fromEpochMillis(folder->createdAt) > each.deletedAt;
        });
        return std::move(rules);
    }));
    return allowed(caller, std::move(left), minPermission, [](const PastRule &each) { return &each.rule; });
}

} // namespace mdash
