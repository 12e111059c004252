#include "features/publicdashboards/publicdashboardsservice.h"

#include "features/content/slug.h"
#include "model/accessdenied.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype publicTokenBytes = 16;

tl::unexpected<Error> noSuchPublicDashboard()
{
    return publicDashboardError(ErrorCode::NotFound, u"notFound"_s, u"Public dashboard not found"_s);
}

/// A token is 32 hexadecimal digits, which may be written as a UUID.
Result<QString> publicTokenHash(const QString &token)
{
    const QByteArray digits = token.toLatin1().replace("-", "").toLower();
    if (token.size() > 36 || digits.size() != 2 * publicTokenBytes || QByteArray::fromHex(digits).toHex() != digits)
        return publicDashboardError(ErrorCode::InvalidInput, u"invalidAccessToken"_s,
                                    u"Invalid access token: expected 32 hexadecimal digits"_s);
    return QString::fromLatin1(sha256Hex(digits));
}

SecretPlace publicTokenPlace(const PublicDashboard &shared)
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

tl::unexpected<Error> publicDashboardError(ErrorCode code, const QString &kind, const QString &sentence)
{
    const int status = code == ErrorCode::NotFound ? 404 : code == ErrorCode::Forbidden ? 403 : 400;
    return fail(code, sentence, u"publicdashboards."_s + kind, R"("statusCode":)" + std::to_string(status));
}

Result<qint64> PublicDashboardsService::idOf(const Principal &caller, const QString &dashboardUid)
{
    const auto dashboard = checkPublicUid(dashboardUid).and_then([&] { return m_rights.dashboard(caller, dashboardUid); });
    if (!dashboard)
        return tl::unexpected(dashboard.error());
    if (dashboard->id == 0)
        return publicDashboardError(ErrorCode::NotFound, u"dashboardNotFound"_s, u"Dashboard not found"_s);
    if (dashboard->right < Right::View)
        return tl::unexpected(accessDenied(u"dashboards:read"_s));
    return dashboard->id;
}

Result<PublicDashboard> PublicDashboardsService::withToken(PublicDashboard shared)
{
    return m_secrets.open(publicTokenPlace(shared), shared.sealedToken).map([&](const Secret &token) {
        shared.token = QString::fromLatin1(token.reveal());
        return shared;
    });
}

Result<PublicDashboardPage> PublicDashboardsService::list(const Principal &caller, const QString &text, qint64 limit, qint64 offset)
{
    const auto all = m_store.list(caller.orgId, text);
    if (!all)
        return tl::unexpected(all.error());
    std::set<qint64> ids;
    for (const PublicDashboard &each : *all)
        ids.insert(each.dashboardId);
    auto rights = m_rights.dashboards(caller, ids);
    if (!rights)
        return tl::unexpected(rights.error());
    PublicDashboardPage page;
    for (const PublicDashboard &each : *all) {
        if ((*rights)[each.dashboardId].right < Right::View)
            continue;
        if (const qint64 place = page.total++; place < offset || place >= offset + limit)
            continue;
        const auto shown = withToken(each);
        if (!shown)
            return tl::unexpected(shown.error());
        page.dashboards.push_back(*shown);
    }
    return page;
}

Result<PublicDashboard> PublicDashboardsService::get(const Principal &caller, const QString &dashboardUid, const QString &uid)
{
    return checkPublicUid(uid)
        .and_then([&] { return idOf(caller, dashboardUid); })
        .and_then([&](qint64 id) { return m_store.find(id); })
        .and_then([&](const std::optional<PublicDashboard> &found) {
            return found && (uid.isEmpty() || found->uid == uid) ? withToken(*found) : noSuchPublicDashboard();
        });
}

Result<PublicDashboard> PublicDashboardsService::open(const QString &token)
{
    const auto found = publicTokenHash(token).and_then([&](const QString &hash) { return m_store.findByToken(hash); });
    if (!found)
        return tl::unexpected(found.error());
    if (!*found || !m_isEnabled)
        return noSuchPublicDashboard();
    if (!(*found)->isEnabled)
        return publicDashboardError(ErrorCode::Forbidden, u"notEnabled"_s, u"Public dashboard paused"_s);
    return **found;
}

Result<PublicDashboard> PublicDashboardsService::create(const Principal &caller, const QString &dashboardUid, const PublicDraft &draft)
{
    if (!m_isEnabled)
        return publicDashboardError(ErrorCode::Forbidden, u"disabled"_s,
                                    u"Public dashboards are switched off by [public_dashboards] enabled"_s);
    const QString token = draft.token.isEmpty() ? QString::fromLatin1(randomBytes(publicTokenBytes).toHex()) : draft.token;
    const auto id = checkPublicUid(draft.uid).and_then([&] { return idOf(caller, dashboardUid); });
    const auto hash = id.and_then([&](qint64) { return publicTokenHash(token); });
    if (!hash)
        return tl::unexpected(hash.error());
    PublicDashboard made{
        .dashboardId = *id, .orgId = caller.orgId, .uid = draft.uid.isEmpty() ? randomUid() : draft.uid, .createdBy = caller.userId};
    const auto done = m_secrets.seal(publicTokenPlace(made), Secret(token.toLatin1())).and_then([&](const QByteArray &sealed) {
        made.sealedToken = sealed;
        return m_store.insert(made, *hash, draft.switches);
    });
    if (done || done.error().code != ErrorCode::Conflict)
        return done.and_then([&] { return get(caller, dashboardUid); });
    if (get(caller, dashboardUid))
        return publicDashboardError(ErrorCode::InvalidInput, u"dashboardIsPublic"_s, u"Dashboard is already public"_s);
    return publicDashboardError(ErrorCode::InvalidInput, u"uidExists"_s, u"Another public dashboard has this uid or accessToken"_s);
}

Result<PublicDashboard> PublicDashboardsService::change(const Principal &caller, const QString &dashboardUid, const QString &uid,
                                                        const PublicSwitches &switches)
{
    return get(caller, dashboardUid, uid)
        .and_then([&](const PublicDashboard &shared) { return m_store.update(shared.dashboardId, switches, caller.userId); })
        .and_then([&] { return get(caller, dashboardUid, uid); });
}

Result<void> PublicDashboardsService::remove(const Principal &caller, const QString &dashboardUid, const QString &uid)
{
    return get(caller, dashboardUid, uid).and_then([&](const PublicDashboard &shared) { return m_store.remove(shared.dashboardId); });
}

} // namespace mdash
