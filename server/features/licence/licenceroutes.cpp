#include "features/licence/licenceroutes.h"

#include "api/describedjson.h"
#include "api/licence.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString stateName(const LicenceStatus &status)
{
    if (!status.state)
        return status.isInstalled ? u"unreadable"_s : u"none"_s;
    switch (*status.state) {
    case LicenceState::Valid: return u"valid"_s;
    case LicenceState::NotYetValid: return u"notYetValid"_s;
    case LicenceState::Expired: return u"expired"_s;
    case LicenceState::OtherHost: break;
    }
    return u"otherHost"_s;
}

} // namespace

void LicenceRoutes::declare(Router &router)
{
    const std::string token = "/api/licensing/token";
    router.add({Method::Get, "/api/licensing/check", Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::check)});
    router.add({Method::Get, token, Access::to("licensing:read"), 0, handler(this, &LicenceRoutes::show)});
    router.add({Method::Post, token, Access::to("licensing:write"), 16_KiB, handler(this, &LicenceRoutes::install)});
    router.add({Method::Delete, token, Access::to("licensing:delete"), 4_KiB, handler(this, &LicenceRoutes::remove)});
}

/// A bare boolean, as clients expect.
Result<Response> LicenceRoutes::check(const Request &, const Principal &)
{
    return m_licences.current().map([](const LicenceStatus &status) { return Response::json(status.isValid() ? "true" : "false"); });
}

Result<Response> LicenceRoutes::show(const Request &, const Principal &)
{
    return m_licences.current().map([this](const LicenceStatus &status) { return answer(status); });
}

Result<Response> LicenceRoutes::install(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &document) { return readBody<NewLicence>(document.root()); })
        .and_then([&](const NewLicence &given) { return m_licences.install(given.token, caller.login); })
        .map([this](const LicenceStatus &status) { return answer(status); });
}

Result<Response> LicenceRoutes::remove(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &document) { return readBody<LicenceRemoval>(document.root()); })
        .and_then([&](const LicenceRemoval &wanted) { return m_licences.remove(wanted.instance, caller.login); })
        .map([] {
            Response done = Response::message("The licence is removed");
            done.status = 202;
            return done;
        });
}

Response LicenceRoutes::answer(const LicenceStatus &status) const
{
    LicenceReport report{.state = stateName(status),
                         .message = status.sentence,
                         .warning = status.warning,
                         .instance = m_rootUrl,
                         .version = status.version,
                         .installedAt = status.installedAt,
                         .installedBy = status.installedBy};
    if (const auto &licence = status.licence) {
        report.jti = licence->id;
        report.sub = licence->url;
        report.company = licence->customer;
        report.iat = licence->issuedAt;
        report.nbf = licence->validFrom;
        report.exp = licence->validUntil;
    }
    return Response::json(jsonOf(report));
}

} // namespace mdash
