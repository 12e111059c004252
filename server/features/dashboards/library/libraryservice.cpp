#include "features/library/libraryservice.h"

#include "api/bodyreader.h"
#include "features/content/slug.h"
#include "model/accessdenied.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> noSuchLibraryElement()
{
    return fail(ErrorCode::NotFound, u"library element could not be found"_s, u"library.notFound"_s);
}

Error asLibraryNameTaken(const Error &error)
{
    if (error.code != ErrorCode::Conflict)
        return error;
    return {ErrorCode::InvalidInput, u"library element with that name or UID already exists"_s, u"library.exists"_s, {}};
}

/// General for one that is gone: nodes that know no library delete folders too.
const ContentRight &libraryFolderIn(const ContentRights &folders, qint64 id)
{
    return folders.at(folders.contains(id) ? id : 0);
}

bool isLibraryFolderNamed(const ContentRight &folder, const QString &uid)
{
    return folder.uid == uid || (folder.id == 0 && uid == "general"_L1);
}

} // namespace

Result<void> applyLibraryDraft(const LibraryDraft &draft, LibraryElement &element)
{
    constexpr qsizetype longest = 255;
    if (!draft.uid.isEmpty())
        element.uid = draft.uid;
    if (const auto problem = problemWithUid(element.uid))
        return fail(ErrorCode::InvalidInput, *problem);
    if (!draft.name.trimmed().isEmpty())
        element.name = draft.name.trimmed();
    if (element.name.isEmpty() || element.name.size() > longest)
        return badRequestData(u"name: expected 1 to %1 characters, got %2"_s.arg(longest).arg(element.name.size()));
    if (draft.model.isNull())
        return {};
    BodyReader model(draft.model, u"model"_s);
    element.model = draft.model.json();
    element.type = model.text("type");
    element.description = model.text("description");
    if (element.type.size() > longest)
        model.refuse("type", u"at most %1 characters"_s.arg(longest));
    return model.done();
}

tl::unexpected<Error> libraryElementInUse(const QString &sentence, const QString &reason)
{
    return fail(ErrorCode::Forbidden, sentence, u"library.inUse"_s, refuse(sentence, reason).value().extra);
}

Result<LibraryPage> LibraryService::search(const Principal &caller, LibrarySearch wanted)
{
    const auto folders = m_rights.folders(caller);
    if (!folders)
        return tl::unexpected(folders.error());
    const auto isWanted = [&](const ContentRight &folder) {
        return (wanted.folderIds ? wanted.folderIds->contains(folder.id) : wanted.folderUids.isEmpty()) ||
               std::ranges::any_of(wanted.folderUids, [&](const QString &uid) { return isLibraryFolderNamed(folder, uid); });
    };
    std::set<qint64> ids;
    for (const auto &[id, folder] : *folders) {
        if (folder.right >= Right::View && isWanted(folder))
            ids.insert(id);
    }
    wanted.folderIds = ids.size() == folders->size() ? std::nullopt : std::optional(ids);
    auto found = m_store.search(caller.orgId, wanted);
    if (!found)
        return tl::unexpected(found.error());
    for (LibraryElement &element : *found)
        element.folder = libraryFolderIn(*folders, element.folder.id);
    const qint64 shown = std::ssize(*found);
    const auto total = wanted.offset == 0 && shown < wanted.limit ? shown : m_store.count(caller.orgId, wanted);
    return total.map([&](qint64 all) { return LibraryPage{std::move(*found), all}; });
}

Result<LibraryElement> LibraryService::get(const Principal &caller, const QString &uid)
{
    return search(caller, {.uid = uid}).and_then([](LibraryPage page) -> Result<LibraryElement> {
        if (page.elements.empty())
            return noSuchLibraryElement();
        return std::move(page.elements.front());
    });
}

Result<std::vector<LibraryElement>> LibraryService::named(const Principal &caller, const QString &name)
{
    auto found = search(caller, {.name = name, .limit = 5'000}).map([](LibraryPage page) { return std::move(page.elements); });
    if (found && found->empty())
        return noSuchLibraryElement();
    return found;
}

Result<std::vector<LibraryConnection>> LibraryService::connections(const Principal &caller, const LibraryElement &element)
{
    auto found = m_store.connections(caller.orgId, element.uid);
    if (!found)
        return found;
    std::set<qint64> ids;
    for (const LibraryConnection &each : *found)
        ids.insert(each.dashboard.id);
    return m_rights.dashboards(caller, ids).map([&](ContentRights dashboards) {
        for (LibraryConnection &each : *found)
            each.dashboard = dashboards[each.dashboard.id];
        std::erase_if(*found, [](const LibraryConnection &each) { return each.dashboard.right < Right::View; });
        return std::move(*found);
    });
}

Result<std::vector<LibraryVersion>> LibraryService::versions(const Principal &caller, const QStringList &uids)
{
    auto found = m_store.versions(caller.orgId, uids);
    if (!found)
        return found;
    std::set<qint64> ids;
    for (const LibraryVersion &each : *found)
        ids.insert(each.folderId);
    ids.erase(0); // what lies in General is for all who see a dashboard
    if (ids.empty())
        return found;
    return m_rights.folders(caller, ids).map([&](const ContentRights &folders) {
        std::erase_if(*found, [&](const LibraryVersion &each) {
            return each.folderId != 0 && libraryFolderIn(folders, each.folderId).right < Right::View;
        });
        return std::move(*found);
    });
}

Result<ContentRight> LibraryService::targetFolder(const Principal &caller, const LibraryDraft &draft)
{
    const auto folders = m_rights.folders(caller);
    if (!folders)
        return tl::unexpected(folders.error());
    const QString uid = draft.folderUid.value_or(QString());
    for (const auto &[id, folder] : *folders) {
        if (uid.isEmpty() ? id != draft.folderId.value_or(0) : !isLibraryFolderNamed(folder, uid))
            continue;
        if (folder.right < Right::Edit)
            return tl::unexpected(accessDenied(u"library.panels:create"_s));
        return folder;
    }
    const QString given = uid.isEmpty() ? u"folderId %1"_s.arg(draft.folderId.value_or(0)) : u"folderUid \"%1\""_s.arg(uid.left(100));
    return refuse(u"failed to get folder"_s, given + u": no such folder"_s);
}

Result<LibraryElement> LibraryService::create(const Principal &caller, const LibraryDraft &draft)
{
    const auto folder = targetFolder(caller, draft);
    if (!folder)
        return tl::unexpected(folder.error());
    LibraryElement element{.uid = randomUid(), .name = draft.model["title"].text().trimmed(), .kind = draft.kind, .folder = *folder};
    return applyLibraryDraft(draft, element)
        .and_then([&] { return m_store.insert(caller.orgId, element, caller.userId); })
        .and_then([&] { return get(caller, element.uid); })
        .map_error(asLibraryNameTaken);
}

Result<LibraryElement> LibraryService::change(const Principal &caller, const QString &uid, const LibraryDraft &draft)
{
    auto element = get(caller, uid);
    if (!element)
        return element;
    if (element->folder.right < Right::Edit)
        return tl::unexpected(accessDenied(u"library.panels:write"_s));
    const auto folder = draft.folderUid || draft.folderId ? targetFolder(caller, draft) : element->folder;
    if (!folder)
        return tl::unexpected(folder.error());
    element->folder = *folder;
    const bool keepsUid = draft.uid.isEmpty() || draft.uid == uid;
    const auto isWritten =
        (keepsUid ? Result<void>() : requireUnused(caller, *element))
            .and_then([&] { return applyLibraryDraft(draft, *element); })
            .and_then([&] { return draft.version == element->version ? m_store.update(*element, caller.userId) : false; });
    if (!isWritten)
        return tl::unexpected(asLibraryNameTaken(isWritten.error()));
    if (!*isWritten)
        return fail(ErrorCode::PreconditionFailed, u"the library element has been changed by someone else"_s, u"library.versionMismatch"_s);
    return get(caller, element->uid);
}

Result<void> LibraryService::requireUnused(const Principal &caller, const LibraryElement &element)
{
    if (element.connections == 0)
        return {};
    return connections(caller, element).and_then([&](const std::vector<LibraryConnection> &visible) -> Result<void> {
        constexpr qsizetype mostNamed = 10;
        QStringList titles;
        for (const LibraryConnection &each : visible)
            titles << u"\"%1\""_s.arg(each.dashboard.title);
        titles = titles.mid(0, mostNamed);
        if (titles.size() < element.connections)
            titles << u"%1 not named here"_s.arg(element.connections - titles.size());
        return libraryElementInUse(u"the library element has connections"_s, u"dashboards that show it: "_s + titles.join(u", "));
    });
}

Result<qint64> LibraryService::remove(const Principal &caller, const QString &uid)
{
    return get(caller, uid).and_then([&](const LibraryElement &element) -> Result<qint64> {
        if (element.folder.right < Right::Edit)
            return tl::unexpected(accessDenied(u"library.panels:delete"_s));
        return requireUnused(caller, element).and_then([&] { return m_store.remove(element.id); }).map([&] { return element.id; });
    });
}

} // namespace mdash
