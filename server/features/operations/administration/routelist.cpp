#include "features/operations/administration/routelist.h"

#include "api/codec/describedjson.h"
#include "api/routereport.h"
#include "platform/http/httpmetrics.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString requiredAccess(const Access &access)
{
    switch (access.kind) {
    case Access::Kind::Public: return u"everybody"_s;
    case Access::Kind::SignedIn: return userText("access.signedIn", u"signed in"_s);
    case Access::Kind::Member: return u"members"_s;
    case Access::Kind::User: return userText("access.anyUser", u"any user"_s);
    case Access::Kind::ServerAdmin: return userText("access.serverAdmins", u"server administrators"_s);
    case Access::Kind::Action: break;
    }
    return QString::fromStdString(access.action).replace(u"|"_s, u" or "_s);
}

namespace {

QString withoutDatabase(WithoutDatabase what)
{
    switch (what) {
    case WithoutDatabase::Remembers: return u"remembers"_s;
    case WithoutDatabase::Serves: return u"serves"_s;
    case WithoutDatabase::Fails: break;
    }
    return u"fails"_s;
}

QString effectName(const Effect &effect)
{
    switch (effect.kind()) {
    case Effect::Kind::Read: return u"read"_s;
    case Effect::Kind::Write: return u"write"_s;
    case Effect::Kind::PerRequest: break;
    }
    return u"per-request"_s;
}

} // namespace

void declareRouteList(Router &router)
{
    router.add({Method::Get, "/api/routes", Access::signedIn(), 1_KiB,
                [&router](const Request &, const Principal &) -> Reply {
                    std::vector<RouteReport> routes;
                    for (std::size_t i = 0; i < router.size(); ++i) {
                        const Route &route = router.at(i);
                        const std::string_view method = methodName(route.method);
                        routes.push_back({QString::fromLatin1(method.data(), static_cast<qsizetype>(method.size())),
                                          QString::fromStdString(route.pattern), requiredAccess(route.access),
                                          withoutDatabase(route.withoutDatabase), effectName(route.effect)});
                        routes.back().mayWidenAccess = route.effect.mayWidenAccess();
                        if (const AuditedObject *object = route.effect.audited())
                            routes.back().auditKind = QString::fromStdString(object->kind);
                    }
                    return Result<Response>(Response::json(jsonOf(routes)));
                },
                WithoutDatabase::Serves});
}

} // namespace mdash
