#include "base/commontexts.h"
#include "features/dashboards/dashboards/dashboarderrors.h"
#include "features/dashboards/dashboards/dashboardsservice.h"

#include "api/codec/bodyreader.h"
#include "base/duration.h"
#include "base/failpoint.h"
#include "features/dashboards/content/slug.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// What a save knows while it resolves what the client meant, in the order in which clients expect the refusals.
struct DashboardsService::Draft
{
    bool locksLast = false;
    JsonValue model;
    QString title, uid;
    bool hasAlerts = false;
    QStringList tags;
    std::optional<qint64> id, version;        // as sent
    std::string refresh;                      // JSON text of a raised refresh; empty: as it is
    std::optional<DashboardRecord> existing;  // that the save changes
    QString folderUid;
    std::vector<FolderEntry> folders;         // that hold it, root first
    DashboardEntry entry;                     // as written
};

namespace {

Result<JsonDocument> parseModel(const std::string &model)
{
    auto document = JsonDocument::parse(model);
    if (document && !document->root().isObject())
        return badRequestData(withLabel(u"dashboard"_s, userText("validation.objectRequired", u"expected an object"_s)));
    return document;
}

/// The refresh to store instead of one that is shorter than @p shortest, as JSON text; else empty.
std::string raisedRefresh(const JsonValue &model, Millis shortest)
{
    const auto interval = parseDuration(model["refresh"].string());
    if (!interval || interval->count() == 0 || *interval >= shortest)
        return {};
    std::string text;
    JsonWriter(text).value(formatDuration(shortest));
    return text;
}

/// 0 and null mean a new dashboard.
std::optional<qint64> idOf(const JsonValue &model)
{
    const qint64 id = model["id"].integer(0);
    return id != 0 ? std::optional(id) : std::nullopt;
}

/// Fails if a member that decides what a save does is no such thing as dashboards have there.
Result<void> checkTypes(const JsonValue &model)
{
    BodyReader dashboard(model, u"dashboard"_s);
    static_cast<void>(dashboard.text("title"));
    static_cast<void>(dashboard.text("uid"));
    static_cast<void>(dashboard.integer("id"));
    static_cast<void>(dashboard.version("version"));
    static_cast<void>(dashboard.texts("tags"));
    return dashboard.done();
}

} // namespace

QStringList dashboardTagsOf(const JsonValue &model)
{
    QStringList tags;
    for (const JsonValue &tag : model["tags"].elements()) {
        if (tag.isString() && !tag.string().empty())
            tags.append(tag.text());
    }
    tags.sort();
    tags.removeDuplicates();
    return tags;
}

Result<SavedDashboard> DashboardsService::save(const Principal &caller, const SaveDashboard &command)
{
    if (command.parsed.exists())
        return saveAnyForm(caller, command, command.parsed);
    const auto document = parseModel(command.model);
    if (!document)
        return tl::unexpected(document.error());
    return saveAnyForm(caller, command, document->root());
}

Result<SavedDashboard> DashboardsService::save(const Principal &caller, const SaveDashboard &command, const JsonValue &model)
{
    constexpr qsizetype longestTitle = 255;
    if (const auto readable = checkTypes(model); !readable)
        return tl::unexpected(readable.error());
    Draft draft;
    draft.model = model;
    draft.title = model["title"].text().trimmed();
    draft.uid = model["uid"].text();
    draft.id = idOf(model);
    draft.version = model["version"].isNumber() ? std::optional(model["version"].integer()) : std::nullopt;
    draft.tags = dashboardTagsOf(model);
    draft.hasAlerts = hasPanelAlerts(model);
    draft.refresh = raisedRefresh(model, m_settings.minRefreshInterval);
    if (draft.title.isEmpty())
        return dashboardTitleEmpty();
    if (draft.title.size() > longestTitle)
        return fail(ErrorCode::InvalidInput,
                    userText("dashboards.titleTooLong", u"dashboard title has %1 characters: at most %2 are accepted"_s, draft.title.size(),
                             longestTitle));
    if (const auto problem = problemWithUid(draft.uid))
        return fail(ErrorCode::InvalidInput, *problem);
    const bool mayLockLast = m_database.isPipelined() && !command.isProvisioning && !command.beforeCommit && !m_settings.hasQuota;
    auto saved = mayLockLast ? saveLockingLast(caller, command, draft) : saveLockingFirst(caller, command, draft);
    if (!saved && saved.error().code == ErrorCode::Conflict)
        return dashboardTitleTaken(); // somebody took it between our look and our write
    if (saved) {
        if (const auto goOn = failPoint(FailPoint::DashboardSaved); !goOn)
            return tl::unexpected(goOn.error());
    }
    return saved;
}

Result<SavedDashboard> DashboardsService::saveLockingFirst(const Principal &caller, const SaveDashboard &command, const Draft &draft)
{
    return m_database.transact([&](Transaction &transaction) {
        Draft attempt = draft;
        return saveInTransaction(caller, command, attempt, transaction);
    });
}

/// Decides without the organisation's lock, and holds it for one exchange. A refusal may rest on what changed meanwhile, so it is
/// decided again under the lock.
Result<SavedDashboard> DashboardsService::saveLockingLast(const Principal &caller, const SaveDashboard &command, const Draft &draft)
{
    m_database.readAhead([&] {
        const QString folderUid = command.folderUid.value_or(QString());
        std::ignore = m_content.sequence(caller.orgId);
        if (draft.id)
            std::ignore = m_dashboards.findToSave(caller.orgId, DashboardId{*draft.id});
        if (!draft.uid.isEmpty())
            std::ignore = m_dashboards.findToSave(caller.orgId, draft.uid);
        std::ignore = m_folders.path(caller.orgId, folderUid);
        std::ignore = m_folders.findByTitle(caller.orgId, folderUid, draft.title);
        if (!command.overwrite || draft.uid.isEmpty())
            std::ignore = m_dashboards.findByTitle(caller.orgId, folderUid, draft.title);
    });
    auto saved = m_database.transact([&](Transaction &transaction) {
        Draft attempt = draft;
        attempt.locksLast = true;
        return saveInTransaction(caller, command, attempt, transaction);
    });
    m_database.readAhead({});
    return saved || saved.error().code == ErrorCode::Unavailable ? saved : saveLockingFirst(caller, command, draft);
}

Result<SavedDashboard> DashboardsService::saveInTransaction(const Principal &caller, const SaveDashboard &command, Draft &draft, Transaction &transaction)
{
    const auto seq = draft.locksLast ? m_content.sequence(caller.orgId) : m_content.nextSequence(caller.orgId);
    if (!seq)
        return tl::unexpected(seq.error());
    auto done = resolveExisting(caller, command, draft)
                    .and_then([&] { return resolveFolder(caller, command, draft); })
                    .and_then([&] { return resolveTitle(caller, command, draft); })
                    .and_then([&] { return command.isProvisioning ? Result<void>() : requireSave(caller, draft); })
                    .and_then([&] { return write(caller, command, draft, *seq); });
    if (done && m_alerts && (draft.hasAlerts || (draft.existing && draft.existing->hasAlerts)))
        done = m_alerts->follow(transaction, caller.orgId, draft.entry, command.model, caller.login);
    const bool isMoved = draft.existing && draft.existing->entry.folderUid != draft.entry.folderUid;
    for (DashboardObserver *observer : m_observers)
        done = done.and_then([&] { return observer->saved(transaction, caller, draft.entry, draft.model, isMoved); });
    if (done && command.beforeCommit)
        done = command.beforeCommit(transaction, draft.entry);
    if (!done)
        return tl::unexpected(done.error());
    transaction.publish(u"dashboard"_s, draft.entry.uid + u" 0 %1 %2"_s.arg(caller.orgId.value).arg(draft.entry.version));
    return SavedDashboard{std::move(draft.entry), std::move(draft.folders)};
}

Result<void> DashboardsService::resolveExisting(const Principal &caller, const SaveDashboard &command, Draft &draft)
{
    if (draft.id) {
        auto byId = m_dashboards.findToSave(caller.orgId, DashboardId{*draft.id});
        if (!byId)
            return tl::unexpected(byId.error());
        if (!*byId && !command.isProvisioning)
            return unknownDashboardId();
        draft.existing = std::move(*byId);
    }
    if (!draft.uid.isEmpty()) {
        auto byUid = m_dashboards.findToSave(caller.orgId, draft.uid);
        if (!byUid)
            return tl::unexpected(byUid.error());
        if (*byUid && draft.existing && draft.existing->entry.id != (*byUid)->entry.id)
            return fail(ErrorCode::InvalidInput, userText("dashboards.uidExists", u"A dashboard with the same uid already exists"_s));
        if (*byUid)
            draft.existing = std::move(*byUid);
    }
    if (draft.existing && !command.overwrite && !command.isProvisioning && draft.version.value_or(0) != draft.existing->entry.version)
        return dashboardVersionMismatch();
    return {};
}

Result<void> DashboardsService::resolveFolder(const Principal &caller, const SaveDashboard &command, Draft &draft)
{
    if (command.folderUid && !command.folderUid->isEmpty() && *command.folderUid != "general"_L1) {
        draft.folderUid = *command.folderUid;
    } else if (command.folderId && command.folderId->isSet()) {
        auto folder = m_folders.find(caller.orgId, *command.folderId);
        if (!folder)
            return tl::unexpected(folder.error());
        if (!*folder)
            return fail(ErrorCode::NotFound, userText("dashboards.folderNotFound", u"Folder not found"_s));
        draft.folderUid = (*folder)->uid;
    } else if (!command.folderUid && !command.folderId && draft.id && draft.existing) {
        draft.folderUid = draft.existing->entry.folderUid; // a script posts back what it has read, which does not name the folder
    }
    auto folders = m_folders.path(caller.orgId, draft.folderUid);
    if (!folders)
        return tl::unexpected(folders.error());
    if (folders->empty() && !draft.folderUid.isEmpty())
        return fail(ErrorCode::InvalidInput, userText("dashboards.folderNotFound", u"Folder not found"_s));
    draft.folders = std::move(*folders);
    return {};
}

/// Titles may be equal in a folder where somebody wants it so by `overwrite`; a save never replaces a dashboard that it does not mean.
Result<void> DashboardsService::resolveTitle(const Principal &caller, const SaveDashboard &command, Draft &draft)
{
    if (m_settings.allowsEqualTitles && !command.isProvisioning) // a file without a uid is still matched by its title
        return {};
    const auto folder = m_folders.findByTitle(caller.orgId, draft.folderUid, draft.title);
    if (!folder)
        return tl::unexpected(folder.error());
    const bool keepsItsPlace =
        draft.existing && draft.existing->entry.title == draft.title && draft.existing->entry.folderUid == draft.folderUid;
    if (*folder && !keepsItsPlace && !m_settings.allowsEqualTitles)
        return dashboardTitleOfFolder();
    const bool isMeantByTitle = !draft.existing && draft.uid.isEmpty();
    if (keepsItsPlace || (command.overwrite && !isMeantByTitle))
        return {};
    const auto other = m_dashboards.findByTitle(caller.orgId, draft.folderUid, draft.title);
    if (!other)
        return tl::unexpected(other.error());
    if (!*other)
        return {};
    if (!command.overwrite)
        return dashboardTitleTaken();
    auto record = m_dashboards.findToSave(caller.orgId, (*other)->id);
    if (!record)
        return tl::unexpected(record.error());
    draft.existing = std::move(*record);
    return {};
}

Result<void> DashboardsService::requireSave(const Principal &caller, const Draft &draft)
{
    const auto denied = fail(ErrorCode::Forbidden, userText("dashboards.saveDenied", u"Access denied to save dashboard"_s));
    const bool isMoved = !draft.existing || draft.existing->entry.folderUid != draft.folderUid;
    if (draft.existing) {
        if (!draft.existing->allowsChanges)
            return fail(ErrorCode::InvalidInput, userText("dashboards.provisionedSave", u"Cannot save provisioned dashboard"_s));
        DashboardView view{.record = *draft.existing, .folders = draft.folders};
        if (isMoved) {
            auto folders = m_folders.path(caller.orgId, draft.existing->entry.folderUid);
            if (!folders)
                return tl::unexpected(folders.error());
            view.folders = std::move(*folders);
        }
        const auto right = m_permissions.rightOn(caller, secured(view));
        if (!right)
            return tl::unexpected(right.error());
        if (*right < Right::Edit)
            return denied;
    }
    if (!isMoved)
        return {};
    if (draft.folders.empty())
        return caller.role >= OrgRole::Editor ? Result<void>() : Result<void>(denied);
    std::vector<FolderId> parents;
    for (const FolderEntry &folder : draft.folders)
        parents.push_back(folder.id);
    const FolderId target = parents.back();
    parents.pop_back();
    const auto right = m_permissions.rightOn(caller, SecuredObject::folder(target, std::move(parents)));
    if (!right)
        return tl::unexpected(right.error());
    return *right >= Right::Edit ? Result<void>() : Result<void>(denied);
}

Result<void> DashboardsService::write(const Principal &caller, const SaveDashboard &command, Draft &draft, qint64 seq)
{
    DashboardEntry &entry = draft.entry;
    if (draft.existing)
        entry = draft.existing->entry;
    if (!draft.uid.isEmpty())
        entry.uid = draft.uid;
    else if (entry.uid.isEmpty())
        entry.uid = randomUid();
    entry.folderUid = draft.folderUid;
    entry.title = draft.title;
    entry.tags = draft.tags;
    entry.version = draft.existing ? entry.version + 1 : command.firstVersion;
    entry.updatedBy = caller.userId;
    return writeRow(caller, command, draft, seq).and_then([&] { return writeVersion(caller, command, draft); });
}

Result<void> DashboardsService::writeRow(const Principal &caller, const SaveDashboard &command, Draft &draft, qint64 seq)
{
    DashboardEntry &entry = draft.entry;
    const auto lock = [&] { return draft.locksLast ? m_content.nextSequenceIfUntouched(caller.orgId, seq, entry) : Result<void>(); };
    if (draft.existing) {
        const ObjectRef former{ObjectRef::Kind::Dashboard, draft.existing->entry.uid};
        auto done =
            entry.uid == former.uid ? Result<void>() : TrashStore(m_database).checkUidChange(caller, ContentKind::Dashboard, entry.uid);
        done = done.and_then(lock).and_then([&] { return m_dashboards.update(caller.orgId, entry); });
        if (done && entry.uid != former.uid) // lists and searches know it by its uid
            done = m_content.sequence(caller.orgId).and_then([&](qint64 now) { return m_content.noteDeleted(caller.orgId, now, former); });
        if (done && entry.folderUid.isEmpty() && !draft.existing->entry.folderUid.isEmpty()) {
            done = m_folders.path(caller.orgId, draft.existing->entry.folderUid).and_then([&](std::vector<FolderEntry> path) {
                return m_permissions.keepAccess(caller.orgId, secured({.record = *draft.existing, .folders = std::move(path)}));
            });
        }
        return done;
    }
    if (auto fits = command.isProvisioning ? Result<void>() : m_settings.requireRoom(caller); !fits)
        return fits;
    const auto id = m_dashboards.insert(caller.orgId, entry, seq);
    if (!id)
        return tl::unexpected(id.error());
    entry.id = *id;
    auto done = draft.folders.empty() && !command.isProvisioning ? m_permissions.grantCreator(caller, SecuredObject::dashboard(*id))
                                                                 : Result<void>();
    return done && draft.locksLast ? lock().and_then([&] { return m_dashboards.markChanged(caller.orgId, *id); }) : done;
}

Result<void> DashboardsService::writeVersion(const Principal &caller, const SaveDashboard &command, const Draft &draft)
{
    const DashboardEntry &entry = draft.entry;
    std::vector<std::pair<std::string, std::string>> members{{"id", std::to_string(entry.id.value)}, {"uid", {}}, {"version", std::to_string(entry.version)}};
    JsonWriter(members[1].second).value(entry.uid);
    if (!draft.refresh.empty())
        members.emplace_back("refresh", draft.refresh);
    const std::string data = withMembersOfObject(command.model, members);
    constexpr qsizetype longestMessage = 500;
    const QString message =
        draft.existing ? UserText(command.message.left(longestMessage)) : userText("dashboards.initialSave", u"Initial save"_s);
    const DashboardVersion version{0, entry.id, entry.version, entry.version - 1, command.restoredFrom, 0, caller.userId, {}, message};
    auto done = m_dashboards.insertVersion(version, data);
    if (done && entry.version > m_settings.versionsToKeep)
        done = m_dashboards.pruneVersions(entry.id, entry.version - m_settings.versionsToKeep);
    return done;
}

} // namespace mdash
