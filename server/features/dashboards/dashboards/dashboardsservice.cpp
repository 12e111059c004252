#include "features/dashboards/dashboards/dashboardsservice.h"

#include "base/try.h"
#include "features/dashboards/dashboards/dashboarderrors.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

DashboardsService::DashboardsService(Database &database, DashboardsStore &dashboards, FoldersStore &folders, ContentStore &content,
                                     PermissionsService &permissions, DashboardMemory &memory, DashboardSettings settings)
    : m_database(database), m_dashboards(dashboards), m_folders(folders), m_content(content), m_permissions(permissions),
      m_memory(memory), m_settings(settings)
{
}

SecuredObject DashboardsService::secured(const DashboardView &view)
{
    std::vector<FolderId> folders;
    for (const FolderEntry &folder : view.folders)
        folders.push_back(folder.id);
    return SecuredObject::dashboard(view.record.entry.id, std::move(folders));
}

Result<void> DashboardsService::require(const Principal &caller, const DashboardView &dashboard, Right least, const QString &action)
{
    return m_permissions.require(caller, secured(dashboard), least, action);
}

Result<DashboardBodies::Body> DashboardsService::bodyOf(DashboardId id, int version)
{
    if (auto body = m_memory.bodies.find(id, version))
        return body;
    auto data = m_dashboards.data(id, version);
    if (!data)
        return tl::unexpected(data.error());
    if (!*data)
        return fail(ErrorCode::Internal, u"dashboard %1 has no version %2"_s.arg(id.value).arg(version));
    auto body = std::make_shared<const std::string>(std::move(**data));
    m_memory.bodies.put(id, version, body);
    return body;
}

Result<DashboardView> DashboardsService::view(const Principal &caller, std::optional<DashboardRecord> record)
{
    if (!record)
        return dashboardNotFound();
    DashboardView view;
    view.record = std::move(*record);
    if (view.record.folder && view.record.folder->parentUid.isEmpty()) {
        view.folders = {*view.record.folder};
    } else if (view.record.folder) {
        auto folders = m_folders.path(caller.orgId, view.record.entry.folderUid);
        if (!folders)
            return tl::unexpected(folders.error());
        view.folders = std::move(*folders);
    }
    const auto right = m_permissions.rightOn(caller, secured(view));
    if (!right)
        return tl::unexpected(right.error());
    if (*right < Right::View)
        return fail(ErrorCode::Forbidden, userText("dashboards.accessDenied", u"Access denied to this dashboard"_s));
    view.right = *right;
    return completed(std::move(view));
}

Result<DashboardView> DashboardsService::completed(DashboardView view)
{
    auto body = bodyOf(view.record.entry.id, view.record.entry.version);
    if (!body)
        return tl::unexpected(body.error());
    view.body = std::move(*body);
    auto creator = m_logins.loginOf(view.record.entry.createdBy);
    auto editor = m_logins.loginOf(view.record.entry.updatedBy);
    if (!creator || !editor)
        return tl::unexpected(!creator ? creator.error() : editor.error());
    view.createdBy = std::move(*creator);
    view.updatedBy = std::move(*editor);
    return view;
}

/// Whatever changes a view publishes an event, so what the caller saw still holds while the newest event is the same.
Result<DashboardView> DashboardsService::read(const Principal &caller, const QString &uid)
{
    const bool isCommitted = m_database.isSharingReads(); // else this connection may see writes that are undone later
    if (const auto seen = isCommitted ? m_memory.seen.find(caller, uid) : nullptr; seen && m_memory.seen.mayBeCurrent(*seen, caller)) {
        const auto newest = newestEventId(m_database);
        if (!newest)
            return tl::unexpected(newest.error());
        if (*newest == seen->view.record.eventId)
            return completed(seen->view);
        m_memory.seen.noteEvent(*newest);
    }
    auto found = m_dashboards.find(caller.orgId, uid, caller.userId).and_then([&](std::optional<DashboardRecord> record) {
        return view(caller, std::move(record));
    });
    if (found)
        m_memory.seen.put(caller, *found, isCommitted);
    return found;
}

Result<DashboardView> DashboardsService::get(const Principal &caller, const QString &uid)
{
    auto found = read(caller, uid);
    if (!found && caller.staleFor && found.error().code == ErrorCode::Unavailable) {
        if (auto seen = recall(caller, uid))
            return *std::move(seen);
    }
    return found;
}

void DashboardsService::readAhead(const Principal &caller, const QString &uid)
{
    if (!caller.orgId.isSet())
        return;
    const auto seen = m_memory.seen.find(caller, uid);
    if (seen && m_memory.seen.mayBeCurrent(*seen, caller)) {
        std::ignore = newestEventId(m_database);
        return;
    }
    std::ignore = m_dashboards.find(caller.orgId, uid, caller.userId);
    if (!seen)
        return;
    const std::vector<FolderEntry> &folders = seen->view.folders;
    std::ignore = m_permissions.rightOn(caller, secured(seen->view));
    for (std::size_t i = 0; folders.size() > 1 && i < folders.size(); ++i)
        std::ignore = m_folders.find(caller.orgId, folders[i].uid);
}

std::optional<DashboardView> DashboardsService::recall(const Principal &caller, const QString &uid)
{
    const auto seen = m_memory.seen.find(caller, uid);
    if (!seen)
        return std::nullopt;
    DashboardView view = seen->view;
    view.body = m_memory.bodies.find(view.record.entry.id, view.record.entry.version);
    return view.body ? std::optional(std::move(view)) : std::nullopt;
}

Result<DashboardView> DashboardsService::getById(const Principal &caller, DashboardId id)
{
    return m_dashboards.find(caller.orgId, id, caller.userId).and_then([&](std::optional<DashboardRecord> record) {
        return view(caller, std::move(record));
    });
}

Result<void> DashboardsService::moveToTrash(Transaction &transaction, const Principal &by, const QString &uid)
{
    transaction.publish(u"dashboard"_s, uid + u" %1 %2"_s.arg(by.userId.value).arg(by.orgId.value)); // nothing else says who it was
    const auto seq = m_content.nextSequence(by.orgId);
    const auto record = seq.and_then([&](qint64) { return m_dashboards.findToSave(by.orgId, uid); });
    if (!record || !*record)
        return record.map([](const auto &) {});
    const DashboardId id = (*record)->entry.id;
    auto path = TRY(m_folders.path(by.orgId, (*record)->entry.folderUid));
    const SecuredObject object = secured({.record = **record, .folders = std::move(path)});
    const auto roles = TRY(m_permissions.suspend(by.orgId, {&object, 1}));
    TRY(TrashStore(m_database).add({by.orgId, *seq, by.userId}, ContentKind::Dashboard, roles));
    TRY(m_dashboards.remove(by.orgId, {id}));
    return m_alerts ? m_alerts->remove(transaction, by.orgId, id, by.login) : Result<void>();
}

Result<UserTextList> DashboardsService::followRestored(Transaction &transaction, const Principal &caller, const DashboardEntry &entry,
                                                       std::string_view json, const JsonValue &model)
{
    transaction.publish(u"dashboard"_s, entry.uid + u" 0 %1 %2"_s.arg(caller.orgId.value).arg(entry.version));
    TRY(m_alerts && hasPanelAlerts(model) ? m_alerts->follow(transaction, caller.orgId, entry, json, caller.login) : Result<void>());
    UserTextList warnings;
    for (DashboardObserver *observer : m_observers) {
        TRY(observer->saved(transaction, caller, entry, model, false));
        warnings += TRY(observer->restored(caller, model));
    }
    return warnings;
}

Result<DashboardEntry> DashboardsService::remove(const Principal &caller, const QString &uid, const BeforeCommit &last)
{
    const auto dashboard = get(caller, uid);
    if (!dashboard)
        return tl::unexpected(dashboard.error());
    if (auto allowed = require(caller, *dashboard, Right::Edit, u"dashboards:delete"_s); !allowed)
        return tl::unexpected(allowed.error());
    if (dashboard->record.isProvisioned)
        return fail(ErrorCode::InvalidInput, userText("dashboards.provisionedDelete", u"provisioned dashboard cannot be deleted"_s));
    const auto done = m_database.transact([&](Transaction &transaction) {
        const auto removed = moveToTrash(transaction, caller, uid);
        return removed && last ? last() : removed;
    });
    if (!done)
        return tl::unexpected(done.error());
    return dashboard->record.entry;
}

Result<void> DashboardsService::removeProvisioned(OrgId orgId, const QString &uid)
{
    return m_database.transact([&](Transaction &transaction) { return moveToTrash(transaction, {.orgId = orgId}, uid); });
}

Result<void> DashboardsService::releaseProvisioned(DashboardId id, const QString &uid)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(u"dashboard"_s, uid);
        return m_dashboards.clearProvisioned({id});
    });
}

Result<std::vector<DashboardVersion>> DashboardsService::versions(const Principal &caller, const DashboardView &dashboard, qint64 limit, qint64 start)
{
    return require(caller, dashboard, Right::Edit, u"dashboards:write"_s).and_then([&] {
        return m_dashboards.versions(dashboard.record.entry.id, limit, start);
    });
}

Result<std::pair<DashboardVersion, std::string>> DashboardsService::version(const Principal &caller, const DashboardView &dashboard, int number)
{
    if (auto allowed = require(caller, dashboard, Right::Edit, u"dashboards:write"_s); !allowed)
        return tl::unexpected(allowed.error());
    const DashboardId id = dashboard.record.entry.id;
    auto version = m_dashboards.version(id, number);
    if (!version)
        return tl::unexpected(version.error());
    auto data = m_dashboards.data(id, number);
    if (!data)
        return tl::unexpected(data.error());
    if (!*version || !*data)
        return fail(ErrorCode::NotFound, userText("dashboards.versionNotFound", u"Dashboard version not found"_s));
    return std::pair(std::move(**version), std::move(**data));
}

Result<SavedDashboard> DashboardsService::restore(const Principal &caller, const DashboardView &dashboard, int number)
{
    auto old = version(caller, dashboard, number);
    if (!old)
        return tl::unexpected(old.error());
    const DashboardEntry &entry = dashboard.record.entry;
    std::string uid; // it may have had another then
    JsonWriter(uid).value(entry.uid);
    auto model = withTopLevelMembers(old->second, {{"id", std::to_string(entry.id.value)}, {"uid", uid}, {"version", std::to_string(entry.version)}});
    if (!model)
        return tl::unexpected(model.error());
    SaveDashboard command;
    command.model = std::move(*model);
    command.folderUid = entry.folderUid;
    command.message = userText("dashboards.restoredFromVersion", u"Restored from version %1"_s, number);
    command.restoredFrom = number;
    return save(caller, command);
}

} // namespace mdash
