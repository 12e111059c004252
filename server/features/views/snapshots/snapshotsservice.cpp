#include "features/views/snapshots/snapshotsservice.h"

#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> snapshotNotFound()
{
    return fail(ErrorCode::NotFound, userText("snapshots.notFound", u"Snapshot not found"_s), u"dashboardsnapshots.not-found"_s,
                R"("statusCode":404)");
}

tl::unexpected<Error> snapshotsDisabled()
{
    return fail(ErrorCode::Forbidden, userText("snapshots.disabled", u"Dashboard Snapshots are disabled"_s),
                u"dashboardsnapshots.disabled"_s, R"("statusCode":403)");
}

QString snapshotKeyHash(const QString &key)
{
    return QString::fromLatin1(sha256Hex(key.toUtf8()));
}

SecretPlace snapshotKeyContext(const DashboardSnapshot &snapshot)
{
    return {snapshot.orgId, u"dashboard_snapshot"_s, snapshot.keyHash, u"key"_s};
}

} // namespace

Result<SnapshotPage> SnapshotsService::list(const Principal &caller, const QString &text, qint64 limit, qint64 offset)
{
    if (caller.kind == Principal::Kind::Anonymous)
        return SnapshotPage();
    auto page =
        TRY(m_store.list(caller.orgId, caller.role == OrgRole::Admin ? std::nullopt : std::optional(caller.userId), text, limit, offset));
    for (DashboardSnapshot &snapshot : page.snapshots) {
        const auto key = TRY(m_secrets.open(snapshotKeyContext(snapshot), snapshot.encryptedKey));
        snapshot.key = QString::fromUtf8(key.reveal());
    }
    return page;
}

Result<DashboardSnapshot> SnapshotsService::find(SnapshotsStore::By which, const QString &key)
{
    const auto found = TRY(m_store.find(which, snapshotKeyHash(key)));
    return found ? Result<DashboardSnapshot>(*found) : snapshotNotFound();
}

Result<DashboardSnapshot> SnapshotsService::open(const QString &key)
{
    return m_isEnabled ? find(SnapshotsStore::By::Key, key) : snapshotsDisabled();
}

Result<std::string> SnapshotsService::dashboardOf(const DashboardSnapshot &snapshot)
{
    auto json = TRY(m_store.data(snapshot.id));
    return json ? Result<std::string>(std::move(*json)) : snapshotNotFound();
}

Result<DashboardSnapshot> SnapshotsService::create(const Principal &caller, const NewSnapshot &wanted, std::string_view dashboard)
{
    constexpr qint64 fiftyYears = 50LL * 365 * 86'400; // the value that clients treat as "never"
    if (!m_isEnabled)
        return snapshotsDisabled();
    if (caller.kind == Principal::Kind::Anonymous)
        return fail(ErrorCode::Unauthenticated, u"Unauthorized"_s);
    const auto original = TRY(m_permissions.dashboard(caller, wanted.dashboardUid, wanted.dashboardId));
    const auto keyOr = [](const QString &given) { return given.isEmpty() ? QString::fromStdString(randomAlphanumeric(32)) : given; };
    DashboardSnapshot created{.orgId = caller.orgId,
                              .userId = caller.userId,
                              .dashboardId = original.id,
                              .name = wanted.name.isEmpty() ? u"Unnamed snapshot"_s : wanted.name,
                              .key = keyOr(wanted.key),
                              .deleteKey = keyOr(wanted.deleteKey)};
    created.keyHash = snapshotKeyHash(created.key);
    const qint64 lifetime = wanted.expires > 0 ? std::min(wanted.expires, fiftyYears) : fiftyYears;
    const auto id = m_secrets.seal(snapshotKeyContext(created), Secret(created.key.toUtf8())).and_then([&](const QByteArray &encrypted) {
        created.encryptedKey = encrypted;
        return m_store.insert(created, snapshotKeyHash(created.deleteKey), lifetime * 1'000, dashboard);
    });
    if (!id && id.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::Conflict, userText("snapshots.keyExists", u"A snapshot with this key or deleteKey already exists"_s));
    created.id = id.value_or(0);
    return id.map([&](qint64) { return created; });
}

Result<void> SnapshotsService::requireDeletion(const Principal &caller, const DashboardSnapshot &snapshot)
{
    if (snapshot.orgId != caller.orgId)
        return snapshotNotFound();
    if (caller.userId.isSet() && snapshot.userId == caller.userId)
        return {};
    const ContentPermission original = TRY(m_permissions.dashboard(caller, {}, snapshot.dashboardId));
    if (original.id != 0 ? original.permission < Right::Edit : caller.role < OrgRole::Editor)
        return fail(ErrorCode::Forbidden, userText("snapshots.accessDenied", u"Access denied to this snapshot"_s));
    return {};
}

Result<qint64> SnapshotsService::remove(const Principal &caller, SnapshotsStore::By which, const QString &key)
{
    const DashboardSnapshot snapshot = TRY(find(which, key));
    TRY((which == SnapshotsStore::By::Key ? requireDeletion(caller, snapshot) : Result<void>()));
    return m_store.remove(snapshot.id).map([&] { return snapshot.id; });
}

} // namespace mdash
