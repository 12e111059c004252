#include "features/views/publicdashboards/publicdashboardsservice.h"

#include "base/try.h"
#include "features/dashboards/content/slug.h"
#include "model/accessdenied.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype publicTokenBytes = 16;

tl::unexpected<Error> publicDashboardNotFound()
{
    return publicDashboardError(ErrorCode::NotFound, u"notFound"_s, userText("publicDashboards.notFound", u"Public dashboard not found"_s));
}

/// A token is 32 hexadecimal digits, which may be written as a UUID.
Result<QString> publicTokenHash(const QString &token)
{
    const QByteArray digits = token.toLatin1().replace("-", "").toLower();
    if (token.size() > 36 || digits.size() != 2 * publicTokenBytes || QByteArray::fromHex(digits).toHex() != digits)
        return publicDashboardError(
            ErrorCode::InvalidInput, u"invalidAccessToken"_s,
            userText("publicDashboards.invalidAccessToken", u"Invalid access token: expected 32 hexadecimal digits"_s));
    return QString::fromLatin1(sha256Hex(digits));
}

SecretPlace publicTokenContext(const PublicDashboard &shared)
{
    return {shared.orgId, u"public_dashboard"_s, shared.uid, u"token"_s};
}

Result<void> checkPublicUid(const QString &uid)
{
    if (const auto problem = problemWithUid(uid))
        return publicDashboardError(ErrorCode::InvalidInput, u"invalidUid"_s, *problem);
    return {};
}

} // namespace

tl::unexpected<Error> publicDashboardError(ErrorCode code, const QString &kind, const UserText &message)
{
    const int status = code == ErrorCode::NotFound ? 404 : code == ErrorCode::Forbidden ? 403 : 400;
    return fail(code, message, u"publicdashboards."_s + kind, R"("statusCode":)" + std::to_string(status));
}

Result<qint64> PublicDashboardsService::idOf(const Principal &caller, const QString &dashboardUid)
{
    TRY(checkPublicUid(dashboardUid));
    const auto dashboard = TRY(m_permissions.dashboard(caller, dashboardUid));
    if (dashboard.id == 0)
        return publicDashboardError(ErrorCode::NotFound, u"dashboardNotFound"_s, userText("dashboards.notFound", u"Dashboard not found"_s));
    if (dashboard.permission < Right::View)
        return tl::unexpected(accessDenied(u"dashboards:read"_s));
    return dashboard.id;
}

Result<PublicDashboard> PublicDashboardsService::withToken(PublicDashboard shared)
{
    return m_secrets.open(publicTokenContext(shared), shared.encryptedToken).map([&](const Secret &token) {
        shared.token = QString::fromLatin1(token.reveal());
        return shared;
    });
}

Result<PublicDashboardPage> PublicDashboardsService::list(const Principal &caller, const QString &text, qint64 limit, qint64 offset)
{
    const auto all = TRY(m_store.list(caller.orgId, text));
    std::set<qint64> ids;
    for (const PublicDashboard &each : all)
        ids.insert(each.dashboardId);
    auto permissions = TRY(m_permissions.dashboards(caller, ids));
    PublicDashboardPage page;
    for (const PublicDashboard &each : all) {
        if (permissions[each.dashboardId].permission < Right::View)
            continue;
        if (const qint64 position = page.total++; position < offset || position >= offset + limit)
            continue;
        const auto shown = TRY(withToken(each));
        page.dashboards.push_back(shown);
    }
    return page;
}

Result<PublicDashboard> PublicDashboardsService::get(const Principal &caller, const QString &dashboardUid, const QString &uid)
{
    TRY(checkPublicUid(uid));
    const qint64 id = TRY(idOf(caller, dashboardUid));
    const auto found = TRY(m_store.find(id));
    return found && (uid.isEmpty() || found->uid == uid) ? withToken(*found) : publicDashboardNotFound();
}

Result<PublicDashboard> PublicDashboardsService::open(const QString &token)
{
    const QString hash = TRY(publicTokenHash(token));
    const auto found = TRY(m_store.findByToken(hash));
    if (!found || !m_isEnabled)
        return publicDashboardNotFound();
    if (!found->isEnabled)
        return publicDashboardError(ErrorCode::Forbidden, u"notEnabled"_s,
                                    userText("publicDashboards.paused", u"Public dashboard paused"_s));
    return *found;
}

Result<PublicDashboard> PublicDashboardsService::create(const Principal &caller, const QString &dashboardUid, const PublicDraft &draft)
{
    if (!m_isEnabled)
        return publicDashboardError(
            ErrorCode::Forbidden, u"disabled"_s,
            userText("publicDashboards.disabled", u"Public dashboards are disabled: see [public_dashboards] enabled"_s));
    const QString token = draft.token.isEmpty() ? QString::fromLatin1(randomBytes(publicTokenBytes).toHex()) : draft.token;
    TRY(checkPublicUid(draft.uid));
    const auto id = TRY(idOf(caller, dashboardUid));
    const auto hash = TRY(publicTokenHash(token));
    PublicDashboard created{
        .dashboardId = id, .orgId = caller.orgId, .uid = draft.uid.isEmpty() ? randomUid() : draft.uid, .createdBy = caller.userId};
    const auto done = m_secrets.seal(publicTokenContext(created), Secret(token.toLatin1())).and_then([&](const QByteArray &encrypted) {
        created.encryptedToken = encrypted;
        return m_store.insert(created, hash, draft.switches);
    });
    if (done || done.error().code != ErrorCode::Conflict)
        return done.and_then([&] { return get(caller, dashboardUid); });
    if (get(caller, dashboardUid))
        return publicDashboardError(ErrorCode::InvalidInput, u"dashboardIsPublic"_s,
                                    userText("publicDashboards.alreadyPublic", u"Dashboard is already public"_s));
    return publicDashboardError(ErrorCode::InvalidInput, u"uidExists"_s,
                                userText("publicDashboards.uidExists", u"Another public dashboard has this uid or accessToken"_s));
}

Result<PublicDashboard> PublicDashboardsService::change(const Principal &caller, const QString &dashboardUid, const QString &uid,
                                                        const PublicSwitches &switches)
{
    const PublicDashboard shared = TRY(get(caller, dashboardUid, uid));
    TRY(m_store.update(shared.dashboardId, switches, caller.userId));
    return get(caller, dashboardUid, uid);
}

Result<void> PublicDashboardsService::remove(const Principal &caller, const QString &dashboardUid, const QString &uid)
{
    return get(caller, dashboardUid, uid).and_then([&](const PublicDashboard &shared) { return m_store.remove(shared.dashboardId); });
}

} // namespace mdash
