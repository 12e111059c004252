#include "features/operations/licence/licenceroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/operations/licence/licencenodestatus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::vector<QString> licenceChanges(const LicenceReport &a, const LicenceReport &b)
{
    const std::pair<QString, bool> compared[] = {{u"state"_s, a.state != b.state},
                                                 {u"jti"_s, a.jti != b.jti},
                                                 {u"company"_s, a.company != b.company},
                                                 {u"sub"_s, a.sub != b.sub},
                                                 {u"nbf"_s, a.nbf != b.nbf},
                                                 {u"exp"_s, a.exp != b.exp},
                                                 {u"graceUntil"_s, a.graceUntil != b.graceUntil},
                                                 {u"features"_s, a.features != b.features}};
    std::vector<QString> changes;
    for (const auto &[name, differs] : compared) {
        if (differs)
            changes.push_back(name);
    }
    return changes;
}

} // namespace

void LicenceRoutes::declare(Router &router)
{
    const std::string token = "/api/licensing/token";
    const Effect changes = Effect::writes({"licence", {}, token});
    router.add({Method::Get, "/api/licensing/check", Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::check)});
    router.add({Method::Get, token, Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::show)});
    router.add({Method::Post, token, Access::to("licensing:write"),
                changes.worded(userText("auditAction.installedLicence", u"{actor} installed a licence"_s)), 16_KiB,
                handler(this, &LicenceRoutes::install)});
    router.add({Method::Delete, token, Access::to("licensing:delete"), changes, 4_KiB, handler(this, &LicenceRoutes::remove)});
    router.add(
        {Method::Post, token + "/preview", Access::to("licensing:read"), Effect::reads(), 16_KiB, handler(this, &LicenceRoutes::preview)});
    router.add({Method::Get, "/api/licensing/nodes", Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::nodeStatuses)},
               OnCopy::Never);
    router.add({Method::Get, "/api/licensing/history", Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::history)});
    router.add({Method::Get, "/api/licensing/request", Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::requestFile)});
    router.add({Method::Get, "/api/licensing/usage", Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::usage)});
}

/// A bare boolean, as clients expect.
Result<Response> LicenceRoutes::check(const Request &, const Principal &)
{
    return m_licences.current().map([](const LicenceStatus &status) { return Response::json(status.isValid() ? "true" : "false"); });
}

Result<Response> LicenceRoutes::show(const Request &, const Principal &)
{
    return m_licences.current().map([this](const LicenceStatus &status) { return toResponse(status); });
}

Result<Response> LicenceRoutes::install(const Request &request, const Principal &caller)
{
    const JsonDocument document = TRY(request.json());
    const NewLicence given = TRY(readBody<NewLicence>(document.root()));
    return m_licences.install(given.token, caller.login).map([this](const LicenceStatus &status) { return toResponse(status); });
}

Result<Response> LicenceRoutes::remove(const Request &request, const Principal &caller)
{
    const JsonDocument document = TRY(request.json());
    const LicenceRemoval wanted = TRY(readBody<LicenceRemoval>(document.root()));
    return m_licences.remove(wanted.instance, caller.login).map([] {
        Response done = Response::message("Licence removed");
        done.status = 202;
        return done;
    });
}

Result<Response> LicenceRoutes::preview(const Request &request, const Principal &)
{
    const JsonDocument document = TRY(request.json());
    const NewLicence given = TRY(readBody<NewLicence>(document.root()));
    const auto preview = TRY(m_licences.preview(given.token));
    return m_licences.current().map([&](const LicenceStatus &present) {
        LicencePreview seen{!preview.rejection,
                            preview.rejection ? preview.rejection->detail : UserText(),
                            reportOf(present),
                            reportOf(preview.status),
                            {}};
        seen.changes = licenceChanges(seen.present, seen.offered);
        return Response::json(jsonOf(seen));
    });
}

Result<Response> LicenceRoutes::nodeStatuses(const Request &, const Principal &)
{
    const LicenceStatus own = TRY(m_licences.current());
    return m_nodes.state().map([&](const ClusterState &cluster) {
        return Response::json(jsonOf(LicenceNodeStatusList{licenceNodeStatuses(cluster, m_node.nodeId, own, m_rootUrl)}));
    });
}

Result<Response> LicenceRoutes::history(const Request &, const Principal &)
{
    return m_licences.history().map([](const LicenceHistory &events) { return Response::json(jsonOf(events)); });
}

Result<Response> LicenceRoutes::requestFile(const Request &, const Principal &)
{
    const auto cluster = TRY(m_nodes.state());
    const auto today = TRY(m_usage.today());
    return m_licences.request().map([&](LicenceRequest wanted) {
        wanted.clusterId = cluster.clusterId;
        wanted.activeUsers = today.activeUsers;
        Response file = Response::json(writeLicenceRequest(wanted));
        file.header("Content-Disposition", "attachment; filename=\"licence-request.json\"");
        return file;
    });
}

Result<Response> LicenceRoutes::usage(const Request &, const Principal &)
{
    const LicenceStatus status = TRY(m_licences.current());
    if (!status.isValid())
        return fail(ErrorCode::Forbidden,
                    userText("licence.historyNeedsLicence", u"The history of active users requires a valid licence."_s),
                    u"licence.needed"_s);
    return m_usage.days().map([](std::vector<LicenceUsageDay> days) { return Response::json(jsonOf(LicenceUsage{std::move(days)})); });
}

Response LicenceRoutes::toResponse(const LicenceStatus &status) const
{
    return Response::json(jsonOf(reportOf(status)));
}

LicenceReport LicenceRoutes::reportOf(const LicenceStatus &status) const
{
    LicenceReport report{.state = status.stateName(),
                         .message = status.message,
                         .warning = status.warning,
                         .instance = m_rootUrl,
                         .version = status.version,
                         .installedAt = status.installedAt,
                         .installedBy = status.installedBy,
                         .graceUntil = status.graceUntil,
                         .daysLeft = status.daysLeft,
                         .next = status.next};
    for (const VerifyingKey &key : m_licences.trustedKeys())
        report.trustedKeys.push_back(keyIdOf(key));
    if (status.isValid())
        report.features = {u"usage-history"_s, u"reports"_s};
    if (const auto &licence = status.licence) {
        report.jti = licence->id;
        report.sub = licence->url;
        report.company = licence->customer;
        report.iat = licence->issuedAt;
        report.nbf = licence->validFrom;
        report.exp = licence->validUntil;
    }
    return report;
}

} // namespace mdash
