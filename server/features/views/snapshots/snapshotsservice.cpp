#include "features/snapshots/snapshotsservice.h"

#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> noSuchSnapshot()
{
    return fail(ErrorCode::NotFound, u"Snapshot not found"_s, u"dashboardsnapshots.not-found"_s, R"("statusCode":404)");
}

tl::unexpected<Error> snapshotsDisabled()
{
    return fail(ErrorCode::Forbidden, u"Dashboard Snapshots are disabled"_s, u"dashboardsnapshots.disabled"_s, R"("statusCode":403)");
}

QString snapshotKeyHash(const QString &key)
{
    return QString::fromLatin1(sha256Hex(key.toUtf8()));
}

SecretPlace snapshotKeyPlace(const DashboardSnapshot &snapshot)
{
    return {snapshot.orgId, u"dashboard_snapshot"_s, snapshot.keyHash, u"key"_s};
}

} // namespace

Result<SnapshotPage> SnapshotsService::list(const Principal &caller, const QString &text, qint64 limit, qint64 offset)
{
    if (caller.kind == Principal::Kind::Anonymous)
        return SnapshotPage();
    auto page =
        m_store.list(caller.orgId, caller.role == OrgRole::Admin ? std::nullopt : std::optional(caller.userId), text, limit, offset);
    if (!page)
        return page;
    for (DashboardSnapshot &snapshot : page->snapshots) {
        const auto key = m_secrets.open(snapshotKeyPlace(snapshot), snapshot.sealedKey);
        if (!key)
            return tl::unexpected(key.error());
        snapshot.key = QString::fromUtf8(key->reveal());
    }
    return page;
}

Result<DashboardSnapshot> SnapshotsService::find(SnapshotsStore::By which, const QString &key)
{
    return m_store.find(which, snapshotKeyHash(key)).and_then([](const std::optional<DashboardSnapshot> &found) {
        return found ? Result<DashboardSnapshot>(*found) : noSuchSnapshot();
    });
}

Result<DashboardSnapshot> SnapshotsService::open(const QString &key)
{
    return m_isEnabled ? find(SnapshotsStore::By::Key, key) : snapshotsDisabled();
}

Result<std::string> SnapshotsService::dashboardOf(const DashboardSnapshot &snapshot)
{
    return m_store.data(snapshot.id).and_then([](std::optional<std::string> json) {
        return json ? Result<std::string>(std::move(*json)) : noSuchSnapshot();
    });
}

Result<DashboardSnapshot> SnapshotsService::create(const Principal &caller, const NewSnapshot &wanted, std::string_view dashboard)
{
    constexpr qint64 fiftyYears = 50LL * 365 * 86'400; // "never", as clients know it
    if (!m_isEnabled)
        return snapshotsDisabled();
    if (caller.kind == Principal::Kind::Anonymous)
        return fail(ErrorCode::Unauthenticated, u"Unauthorized"_s);
    const auto original = m_rights.dashboard(caller, wanted.dashboardUid, wanted.dashboardId);
    if (!original)
        return tl::unexpected(original.error());
    const auto keyOr = [](const QString &given) { return given.isEmpty() ? QString::fromStdString(randomAlphanumeric(32)) : given; };
    DashboardSnapshot made{.orgId = caller.orgId,
                           .userId = caller.userId,
                           .dashboardId = original->id,
                           .name = wanted.name.isEmpty() ? u"Unnamed snapshot"_s : wanted.name,
                           .key = keyOr(wanted.key),
                           .deleteKey = keyOr(wanted.deleteKey)};
    made.keyHash = snapshotKeyHash(made.key);
    const qint64 life = wanted.expires > 0 ? std::min(wanted.expires, fiftyYears) : fiftyYears;
    const auto id = m_secrets.seal(snapshotKeyPlace(made), Secret(made.key.toUtf8())).and_then([&](const QByteArray &sealed) {
        made.sealedKey = sealed;
        return m_store.insert(made, snapshotKeyHash(made.deleteKey), life * 1'000, dashboard);
    });
    if (!id && id.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::Conflict, u"A snapshot with this key or deleteKey already exists"_s);
    made.id = id.value_or(0);
    return id.map([&](qint64) { return made; });
}

Result<void> SnapshotsService::requireDeletion(const Principal &caller, const DashboardSnapshot &snapshot)
{
    if (snapshot.orgId != caller.orgId)
        return noSuchSnapshot();
    if (caller.userId.isSet() && snapshot.userId == caller.userId)
        return {};
    return m_rights.dashboard(caller, {}, snapshot.dashboardId).and_then([&](const ContentRight &original) -> Result<void> {
        if (original.id != 0 ? original.right < Right::Edit : caller.role < OrgRole::Editor)
            return fail(ErrorCode::Forbidden, u"Access denied to this snapshot"_s);
        return {};
    });
}

Result<qint64> SnapshotsService::remove(const Principal &caller, SnapshotsStore::By which, const QString &key)
{
    return find(which, key).and_then([&](const DashboardSnapshot &snapshot) {
        return (which == SnapshotsStore::By::Key ? requireDeletion(caller, snapshot) : Result<void>())
            .and_then([&] { return m_store.remove(snapshot.id); })
            .map([&] { return snapshot.id; });
    });
}

} // namespace mdash
