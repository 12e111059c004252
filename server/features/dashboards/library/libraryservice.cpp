#include "features/dashboards/library/libraryservice.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "model/accessdenied.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> libraryElementNotFound()
{
    return fail(ErrorCode::NotFound, userText("library.notFound", u"library element could not be found"_s), u"library.notFound"_s);
}

Error asLibraryNameTaken(const Error &error)
{
    if (error.code != ErrorCode::Conflict)
        return error;
    return {ErrorCode::InvalidInput,
            userText("library.exists", u"library element with that name or UID already exists"_s),
            u"library.exists"_s,
            {}};
}

/// Returns General for a missing folder, so that its library panels can still be found.
const ContentPermission &libraryFolderIn(const ContentPermissions &folders, qint64 id)
{
    return folders.at(folders.contains(id) ? id : 0);
}

bool isLibraryFolderNamed(const ContentPermission &folder, const QString &uid)
{
    return folder.uid == uid || (folder.id == 0 && uid == "general"_L1);
}

} // namespace

Result<void> applyLibraryDraft(const LibraryDraft &draft, LibraryElement &element)
{
    constexpr qsizetype maxLength = 255;
    if (!draft.uid.isEmpty())
        element.uid = draft.uid;
    if (const auto problem = problemWithUid(element.uid))
        return fail(ErrorCode::InvalidInput, *problem);
    if (!draft.name.trimmed().isEmpty())
        element.name = draft.name.trimmed();
    if (element.name.isEmpty() || element.name.size() > maxLength)
        return badRequestData(withLabel(
            u"name"_s, userText("audit.invalidReasonLength", u"expected 1 to %1 characters, got %2"_s, maxLength, element.name.size())));
    if (draft.model.isNull())
        return {};
    BodyReader model(draft.model, u"model"_s);
    element.model = draft.model.json();
    element.type = model.text("type");
    element.description = model.text("description");
    if (element.type.size() > maxLength)
        model.refuse("type", userText("expected.maxCharacters", u"at most %1 characters"_s, maxLength));
    return model.done();
}

tl::unexpected<Error> libraryElementInUse(const UserText &message, const UserText &reason)
{
    return fail(ErrorCode::Forbidden, message, u"library.inUse"_s, refuse(message, reason).value().extra);
}

Result<LibraryPage> LibraryService::search(const Principal &caller, LibrarySearch wanted)
{
    const auto folders = TRY(m_permissions.folders(caller));
    const auto isWanted = [&](const ContentPermission &folder) {
        return (wanted.folderIds ? wanted.folderIds->contains(folder.id) : wanted.folderUids.isEmpty()) ||
               std::ranges::any_of(wanted.folderUids, [&](const QString &uid) { return isLibraryFolderNamed(folder, uid); });
    };
    std::set<qint64> ids;
    for (const auto &[id, folder] : folders) {
        if (folder.permission >= Right::View && isWanted(folder))
            ids.insert(id);
    }
    wanted.folderIds = ids.size() == folders.size() ? std::nullopt : std::optional(ids);
    auto found = TRY(m_store.search(caller.orgId, wanted));
    for (LibraryElement &element : found)
        element.folder = libraryFolderIn(folders, element.folder.id);
    const qint64 shown = std::ssize(found);
    const auto total = wanted.offset == 0 && shown < wanted.limit ? shown : m_store.count(caller.orgId, wanted);
    return total.map([&](qint64 all) { return LibraryPage{std::move(found), all}; });
}

Result<LibraryElement> LibraryService::get(const Principal &caller, const QString &uid)
{
    LibraryPage page = TRY(search(caller, {.uid = uid}));
    if (page.elements.empty())
        return libraryElementNotFound();
    return std::move(page.elements.front());
}

Result<std::vector<LibraryElement>> LibraryService::named(const Principal &caller, const QString &name)
{
    auto found = search(caller, {.name = name, .limit = 5'000}).map([](LibraryPage page) { return std::move(page.elements); });
    if (found && found->empty())
        return libraryElementNotFound();
    return found;
}

Result<std::vector<LibraryConnection>> LibraryService::connections(const Principal &caller, const LibraryElement &element)
{
    auto found = TRY(m_store.connections(caller.orgId, element.uid));
    std::set<qint64> ids;
    for (const LibraryConnection &each : found)
        ids.insert(each.dashboard.id);
    return m_permissions.dashboards(caller, ids).map([&](ContentPermissions dashboards) {
        for (LibraryConnection &each : found)
            each.dashboard = dashboards[each.dashboard.id];
        std::erase_if(found, [](const LibraryConnection &each) { return each.dashboard.permission < Right::View; });
        return std::move(found);
    });
}

Result<std::vector<LibraryVersion>> LibraryService::versions(const Principal &caller, const QStringList &uids)
{
    auto found = TRY(m_store.versions(caller.orgId, uids));
    std::set<qint64> ids;
    for (const LibraryVersion &each : found)
        ids.insert(each.folderId);
    ids.erase(0); // elements in General are visible to anyone who can view a dashboard
    if (ids.empty())
        return found;
    return m_permissions.folders(caller, ids).map([&](const ContentPermissions &folders) {
        std::erase_if(found, [&](const LibraryVersion &each) {
            return each.folderId != 0 && libraryFolderIn(folders, each.folderId).permission < Right::View;
        });
        return std::move(found);
    });
}

Result<ContentPermission> LibraryService::targetFolder(const Principal &caller, const LibraryDraft &draft)
{
    const auto folders = TRY(m_permissions.folders(caller));
    const QString uid = draft.folderUid.value_or(QString());
    for (const auto &[id, folder] : folders) {
        if (uid.isEmpty() ? id != draft.folderId.value_or(0) : !isLibraryFolderNamed(folder, uid))
            continue;
        if (folder.permission < Right::Edit)
            return tl::unexpected(accessDenied(u"library.panels:create"_s));
        return folder;
    }
    const QString given = uid.isEmpty() ? UserText(u"folderId %1"_s.arg(draft.folderId.value_or(0)))
                                        : userText("library.folderUid", u"folderUid \"%1\""_s, uid.left(100));
    return refuse(userText("library.folderLookupFailed", u"failed to get folder"_s),
                  withLabel(given, userText("library.noSuchFolder", u"no such folder"_s)));
}

Result<LibraryElement> LibraryService::create(const Principal &caller, const LibraryDraft &draft)
{
    const auto folder = TRY(targetFolder(caller, draft));
    LibraryElement element{.uid = randomUid(), .name = draft.model["title"].text().trimmed(), .kind = draft.kind, .folder = folder};
    return applyLibraryDraft(draft, element)
        .and_then([&] { return m_store.insert(caller.orgId, element, caller.userId); })
        .and_then([&] { return get(caller, element.uid); })
        .map_error(asLibraryNameTaken);
}

Result<LibraryElement> LibraryService::change(const Principal &caller, const QString &uid, const LibraryDraft &draft)
{
    auto element = TRY(get(caller, uid));
    if (element.folder.permission < Right::Edit)
        return tl::unexpected(accessDenied(u"library.panels:write"_s));
    const ContentPermission target = TRY(draft.folderUid || draft.folderId ? targetFolder(caller, draft) : element.folder);
    if (target.id == 0 && element.folder.id != 0)
        TRY(requireOpenToViewers(caller.orgId, element));
    element.folder = target;
    const bool keepsUid = draft.uid.isEmpty() || draft.uid == uid;
    const auto isWritten =
        (keepsUid ? Result<void>() : releaseUid(caller, element)).and_then([&] { return applyLibraryDraft(draft, element); }).and_then([&] {
            return draft.version == element.version ? m_store.updateAndPublish(caller.orgId, element, caller.userId) : false;
        });
    if (!isWritten)
        return tl::unexpected(asLibraryNameTaken(isWritten.error()));
    if (!*isWritten)
        return fail(ErrorCode::PreconditionFailed,
                    userText("library.versionConflict", u"the library element has been changed by someone else"_s),
                    u"library.versionMismatch"_s);
    return get(caller, element.uid);
}

/// An element has no permissions of its own, so at the top level it cannot keep those of its folder.
Result<void> LibraryService::requireOpenToViewers(OrgId orgId, const LibraryElement &element)
{
    const auto folders = TRY(m_permissions.folders({.orgId = orgId, .role = OrgRole::Viewer}));
    if (libraryFolderIn(folders, element.folder.id).permission >= Right::View)
        return {};
    return fail(
        ErrorCode::Conflict,
        userText("library.moveWidensAccess",
                 u"\"%1\" is in a restricted folder, and every viewer could read it at the top level: move it to a folder instead"_s,
                 element.name),
        u"library.moreOpen"_s);
}

Result<void> LibraryService::releaseUid(const Principal &caller, const LibraryElement &element)
{
    if (element.connections == 0)
        return m_store.keepForTrash(caller.orgId, element);
    const auto visible = TRY(connections(caller, element));
    constexpr qsizetype maxNamed = 10;
    QStringList titles;
    for (const LibraryConnection &each : visible)
        titles << u"\"%1\""_s.arg(each.dashboard.title);
    titles = titles.mid(0, maxNamed);
    if (titles.size() < element.connections)
        titles << userText("common.moreNotShown", u"%1 more"_s, element.connections - titles.size());
    return libraryElementInUse(userText("library.hasConnections", u"the library element has connections"_s),
                               userText("library.usedByDashboards", u"used by dashboards: %1"_s, titles.join(u", ")));
}

Result<qint64> LibraryService::remove(const Principal &caller, const QString &uid)
{
    const LibraryElement element = TRY(get(caller, uid));
    if (element.folder.permission < Right::Edit)
        return tl::unexpected(accessDenied(u"library.panels:delete"_s));
    TRY(releaseUid(caller, element));
    return m_store.remove(element.id).map([&] { return element.id; });
}

} // namespace mdash
