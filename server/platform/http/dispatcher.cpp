#include "platform/http/dispatcher.h"

#include "base/try.h"
#include "model/accessdenied.h"
#include "model/failurereason.h"
#include "platform/http/compression.h"
#include "platform/http/copybackend.h"
#include "platform/http/httpmetrics.h"
#include "platform/http/resourcestatus.h"
#include "platform/http/takeuntil.h"
#include "platform/http/uri.h"
#include "platform/http/websocket.h"
#include "platform/work/cpulimit.h"
#include "platform/work/knowncrashes.h"
#include "platform/work/workers.h"

#include <QScopeGuard>

#include <algorithm>
#include <exception>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr int MostWaits = 3; // for a password's hash: another node may replace it while we verify it

/// Public routes know people by their cookie; an Authorization header is for the route itself, such as that of /metrics, and no try to
/// sign in. Only /bootdata tells programs something about themselves.
bool asksWhoCalls(const Route &route, const Request &request)
{
    return route.access.kind != Access::Kind::Public || (request.hasHeader("cookie") && !request.hasHeader("authorization")) ||
           route.pattern == "/bootdata";
}

/// The namespace in an address chooses the organisation, unless a header does.
void chooseOrganisationByNamespace(Request &request)
{
    if (!isResourcePath(request.path) || request.hasHeader("x-grafana-org-id"))
        return;
    if (const OrgId orgId = organisationOfNamespace(request.param("namespace")); orgId.isSet())
        request.headers.emplace_back("x-grafana-org-id", std::to_string(orgId.value));
}

Result<bool> hasAnyAction(Authorizer &authorizer, const Principal &caller, std::string_view actions)
{
    Result<bool> has = false;
    while (has && !*has && !actions.empty())
        has = authorizer.hasAction(caller, takeUntil(actions, '|'));
    return has;
}

/// "any of a, b" for "a|b".
UserText namesOf(const std::string &actions)
{
    const QString names = QString::fromStdString(actions);
    return names.contains('|'_L1) ? userText("access.anyOf", u"any of %1"_s, QString(names).replace('|'_L1, ", "_L1)) : UserText(names);
}

Authentication unauthenticated(const Error &error)
{
    Authentication who;
    who.error = error;
    return who;
}

/// Adds what authentication wants to set, unless the handler sets the same cookie: a new sign-in wins over an old one.
void addCookies(Response &response, const std::vector<std::string> &cookies)
{
    for (const std::string &cookie : cookies) {
        const std::string_view name = std::string_view(cookie).substr(0, cookie.find('=') + 1);
        const bool isSet = std::ranges::any_of(response.headers, [&](const auto &header) {
            return header.first == "Set-Cookie" && header.second.starts_with(name);
        });
        if (!isSet)
            response.header("Set-Cookie", cookie);
    }
}

/// Whether @p route can be answered although authentication failed with @p who's error.
bool copes(const Route &route, const Authentication &who)
{
    if (route.access.kind == Access::Kind::Public)
        return true;
    if (who.error->code != ErrorCode::Unavailable)
        return false;
    return route.withoutDatabase == WithoutDatabase::Serves || (route.withoutDatabase == WithoutDatabase::Remembers && who.principal.staleFor);
}

bool isOfLink(const Route &route)
{
    return route.access.kind == Access::Kind::Public && route.pattern.find("/:code") != std::string::npos;
}

/// Whether @p route gets only the viewers' share of the workers.
bool sharesWorkers(const Route &route)
{
    if (route.effect.kind() != Effect::Kind::Read)
        return route.limits == RouteLimits::ForViewers;
    if (route.access.kind == Access::Kind::Public) // sign-in and metrics need a worker under any load
        return isOfLink(route);
    // So do sessions, silences, and the pages on which an operator finds the cause of the load.
    return route.onCopy != OnCopy::OwnSession && route.onCopy != OnCopy::Silences && route.access.action != "cluster:read";
}

Computation::Limits limitsOfRead(const Route &route, const Job &job)
{
    constexpr Computation::Micros cpuTimeInBulk = std::chrono::minutes(2);
    constexpr std::chrono::milliseconds grace(500); // a client that has closed only its sending side still reads a quick response
    const auto hasClientLeft = [&job, grace] {
        return job.request.isUnwanted && *job.request.isUnwanted && std::chrono::steady_clock::now() > job.arrival + grace;
    };
    if (route.limits == RouteLimits::InBulk)
        return {.cpuTime = std::max(cpuTimeInBulk, cpuTimeLimit.load()), .isUnwanted = hasClientLeft};
    return {.cpuTime = cpuTimeLimit, .memory = MemoryCharge(MemoryBudget(MemoryBudget::Owner::Request)), .isUnwanted = hasClientLeft};
}

/// False for what goes on after the handler has returned, and so cannot simply be dropped.
bool isComplete(const Reply &reply)
{
    const auto *ready = std::get_if<Result<Response>>(&reply);
    return ready && (!*ready || (!(*ready)->upgrade && !std::holds_alternative<std::shared_ptr<BodyStream>>((*ready)->body)));
}

/// The visitors of one public link are one caller, whoever they are and however they spell its token.
std::optional<std::string> linkOf(const Route &route, const Request &request)
{
    if (!isOfLink(route) || !sharesWorkers(route))
        return std::nullopt;
    return "link:" + shortHashOf(request.param("code").toLower().remove(u'-').toStdString());
}

std::string nameOfCaller(const Principal &caller)
{
    if (caller.userId.isSet())
        return "user:" + std::to_string(caller.userId.value);
    return caller.tokenId.isSet() ? "key:" + std::to_string(caller.tokenId.value) : "anonymous";
}

/// A link's visitors cannot choose their queries, and would each bring another time range.
std::string variantOf(const Request &request, bool isVisitor)
{
    return shortHashOf(isVisitor ? request.param("panelId").toStdString() : request.path + request.rawQuery + shortHashOf(request.body));
}

/// The response to an exception has always had the code's own messageId.
Error asRequestError(Error error)
{
    if (error.messageId == workFailed)
        error.messageId.clear();
    return error;
}

/// Runs the handler of @p route. Its exception becomes a reply here, so that the audit log sees it.
Reply guarded(const Route &route, const Request &request, const Principal &caller)
{
    const auto link = linkOf(route, request);
    const bool isForViewer = sharesWorkers(route);
    const auto label = makeLabel({.kind = WorkKind::Request,
                                  .orgId = link ? 0 : caller.orgId.value,
                                  .object = route.pattern,
                                  .variant = isForViewer ? variantOf(request, link.has_value()) : std::string(),
                                  .caller = link.value_or(nameOfCaller(caller)),
                                  .isForViewer = isForViewer});
    auto reply = containedUnlessRefused(label, [&] {
        workFailPoint(FailPoint::WorkRequest);
        Result<Reply> handled(tl::in_place, route.handler(request, caller));
        if (route.effect.kind() == Effect::Kind::Read && isComplete(*handled))
            Computation::current()->check(); // the handler may have done without what a limit has cut off
        return handled;
    });
    return reply ? *std::move(reply) : Reply(tl::unexpected(asRequestError(reply.error())));
}

} // namespace

Work Dispatcher::workOf(const Job &job, const Route *route) const
{
    const Request &request = job.request;
    WorkLabel label{.kind = WorkKind::Request, .object = route ? route->pattern : "unknown", .isForViewer = route && sharesWorkers(*route)};
    if (label.isForViewer)
        label.caller = linkOf(*route, request).value_or(nameOfCaller(m_recentCallers.guess(request)));
    const auto respond = [reply = std::weak_ptr(job.reply), path = request.path, trace = request.traceId](const Error &error) {
        if (const auto sink = reply.lock())
            sink->answer(toResponseAt(path, asRequestError(error), trace));
    };
    return {makeLabel(std::move(label)), respond, request.isUnwanted};
}

bool isApiPath(std::string_view path)
{
    const auto isAt = [&](std::string_view root) {
        return path.starts_with(root) && (path.size() == root.size() || path[root.size()] == '/');
    };
    return isAt("/api") || isAt("/apis") || isAt("/openapi") || isAt("/version");
}

Dispatcher::Dispatcher(const HttpOptions &options, std::string subUrl, HttpMetrics &metrics)
    : m_origins(OriginPolicy::of(options)), m_webSocketOrigins(OriginPolicy::ofWebSockets(options)), m_subUrl(std::move(subUrl)),
      m_secureCookies(options.rootUrl.starts_with("https:")), m_compresses(options.compress), m_metrics(metrics)
{
}

/// Pages send people to the sign-in page, which brings them back.
Response Dispatcher::toSignIn(const Request &request) const
{
    Response response = Response::redirect(m_subUrl + "/login");
    std::string target = m_subUrl + request.rawPath.substr(request.rawPath.starts_with("//") ? 1 : 0); // as after .ExternalURL
    if (!request.rawQuery.empty())
        target += "?" + request.rawQuery;
    if (request.path != "/" && target.size() < 2048) {
        std::string cookie = "redirect_to=" + percentEncode(target) + "; Path=" + (m_subUrl.empty() ? "/" : m_subUrl)
            + "; HttpOnly; SameSite=Lax";
        if (m_secureCookies)
            cookie += "; Secure";
        response.header("Set-Cookie", std::move(cookie));
    }
    return response;
}

Response Dispatcher::refused(const Error &error, const Request &request) const
{
    const bool isPageLoad = !isApiPath(request.path) && (request.method == Method::Get || request.method == Method::Head);
    if (error.code == ErrorCode::Unauthenticated && isPageLoad && request.path != "/login")
        return toSignIn(request);
    return toResponseAt(request.path, error, request.traceId);
}

std::optional<Error> Dispatcher::refusal(HandlerContext &context, const Route &route, const Principal &caller) const
{
    const Error unauthenticated{ErrorCode::Unauthenticated, u"Unauthorized"_s, {}, {}};
    if (route.access.kind == Access::Kind::Public)
        return std::nullopt;
    if (!caller.isSignedIn() || (route.access.kind == Access::Kind::User && !caller.isUser()))
        return unauthenticated;
    if (route.access.kind == Access::Kind::Member && !caller.orgId.isSet())
        return accessDenied(userText("access.orgMember", u"member of the organisation"_s));
    if (route.access.kind == Access::Kind::ServerAdmin && !caller.isServerAdmin)
        return accessDenied(userText("access.serverAdmin", u"server administrator"_s));
    if (route.access.kind == Access::Kind::Action) {
        const auto isAllowed = hasAnyAction(context.authorizer(), caller, route.access.action);
        if (!isAllowed)
            return isAllowed.error();
        if (!*isAllowed)
            return accessDenied(namesOf(route.access.action));
    }
    const auto hasRoom = route.quota.empty() ? Result<void>() : context.authorizer().requireRoom(caller, route.quota);
    return hasRoom ? std::nullopt : std::optional(hasRoom.error());
}

const Route &Dispatcher::routeOf(HandlerContext &context, const Job &job)
{
    static const Route Unknown{Method::Other, {}, Access::signedIn(), Effect::reads(), 0, [](const Request &, const Principal &) -> Reply {
                                   return Reply(fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s)));
                               }};
    return job.route ? context.router().at(*job.route) : Unknown;
}

/// Only what a browser adds by itself can be abused: cookies, and for WebSockets the network it is in.
bool Dispatcher::isFromForeignSite(const Request &request, const Authentication &who) const
{
    if (wantsWebSocket(request))
        return !webSocketOriginAllowed(m_webSocketOrigins, request);
    const bool isByCookie = who.principal.sessionId.isSet() && !who.isByHeader;
    return (isByCookie || who.isByProxy) && !originAllowed(m_origins, request);
}

Result<Reply> Dispatcher::reply(HandlerContext &context, const Job &job, Authentication &who) const
{
    const Route &route = routeOf(context, job);
    const bool isPublic = route.access.kind == Access::Kind::Public;
    std::optional<Computation> limited;
    if (route.effect.kind() == Effect::Kind::Read)
        limited.emplace(limitsOfRead(route, job), Computation::OfAnyCode());
    if (who.error && !copes(route, who))
        return tl::unexpected(*who.error);
    if (!who.redirect.empty() && !isPublic)
        return Reply(Result<Response>(Response::redirect(who.redirect)));
    if (who.error && route.withoutDatabase != WithoutDatabase::Remembers)
        return isPublic ? run(context, route, job.request, Principal{}) : guarded(route, job.request, Principal{});
    if (isFromForeignSite(job.request, who)) {
        m_metrics.refusedOrigins.Increment();
        return fail(ErrorCode::Forbidden, userText("http.originNotAllowed", u"origin not allowed"_s), u"origin.notAllowed"_s);
    }
    const Principal caller = std::move(who.principal);
    return run(context, route, job.request, caller);
}

Reply Dispatcher::run(HandlerContext &context, const Route &route, const Request &request, const Principal &caller) const
{
    const bool isWrite = route.effect.isWrite(request, caller);
    const bool needsDatabase = route.onCopy == OnCopy::PostedAlerts ? caller.sessionId.isSet() : isWrite && route.onCopy == OnCopy::Reads;
    if (needsDatabase && context.copyAge())
        return tl::unexpected(refusal(context, route, caller).value_or(notPossibleInOutage()));
    const auto ifAllowed = [&](const Request &, const Principal &) -> Reply {
        if (isWrite && caller.isReadOnly && !route.effect.isAllowedIfReadOnly())
            return fail(ErrorCode::Forbidden,
                        userText("audit.sessionReadOnly", u"This session is read-only: enable write access and give a reason first"_s),
                        u"session.readOnly"_s);
        if (auto error = refusal(context, route, caller))
            return tl::unexpected(std::move(*error));
        if (isWrite)
            TRY(route.effect.refuseDryRun(request));
        return guarded(route, request, caller);
    };
    Auditor *const auditor = isWrite && route.effect.audited() ? context.auditor() : nullptr;
    return auditor ? auditor->serve(route, request, caller, ifAllowed) : ifAllowed(request, caller);
}

void Dispatcher::serve(Worker &worker, const std::shared_ptr<Job> &job) const
{
    chooseOrganisationByNamespace(job->request);
    auto &context = worker.graph<HandlerContext>();
    context.shareReadsSince(job->arrival);
    const auto endSharing = qScopeGuard([&] { context.shareReadsSince(std::nullopt); });
    authenticate(worker, job, MostWaits);
}

void Dispatcher::authenticate(Worker &worker, const std::shared_ptr<Job> &job, int waits) const
{
    auto &context = worker.graph<HandlerContext>();
    Authentication who;
    const Route &route = routeOf(context, *job);
    const auto forgetReads = qScopeGuard([&] { context.readAhead({}); });
    if (route.readAhead)
        context.readAhead([&] { route.readAhead(job->request, m_recentCallers.guess(job->request)); });
    if (asksWhoCalls(route, job->request))
        who = context.authenticator().authenticate(job->request);
    if (who.principal.isSignedIn())
        m_recentCallers.record(job->request, who.principal);
    if (who.wait && who.error && leaveSessionToCopy(job))
        return;
    if (who.error && waits == 0)
        who.wait.reset();
    if (who.wait && waits == 0)
        who = unauthenticated({ErrorCode::TooManyRequests,
                               userText("auth.tooManySignIns", u"Too many sign-ins at once, please try again"_s),
                               u"login.busy"_s,
                               {}});
    if (!who.wait && passToCopy(context, job, who))
        return;
    if (!who.wait)
        return serveAs(context, job, std::move(who));
    whenFinished(*who.wait, [this, &worker, job, waits](const Result<void> &done) {
        worker.post([this, &worker, job, waits, done] {
            if (done)
                authenticate(worker, job, waits - 1);
            else
                serveAs(worker.graph<HandlerContext>(), job, unauthenticated(done.error()));
        });
    });
}

/// The database has decided who calls, and what they may do, so its revocations apply at once.
bool Dispatcher::passToCopy(HandlerContext &context, const std::shared_ptr<Job> &job, const Authentication &who) const
{
    const auto copy = job->offeredCopy.lock();
    const bool isOffered = copy && copy->completes(routeOf(context, *job)); // the outage may have ended since
    const auto match = isOffered ? copy->router.match(job->request.method, job->request.path) : std::nullopt;
    if (!match || who.error || refusal(context, routeOf(context, *job), who.principal))
        return false;
    job->copy = copy;
    job->route = match->index;
    static_cast<void>(copy->workers.post([this, job, who](Worker &worker) { serveAs(worker.graph<HandlerContext>(), job, who); }));
    return true; // the sink of a job that was not taken responds by itself
}

/// For a session that began in outage mode. A database that only responds to reads cannot store it.
bool Dispatcher::leaveSessionToCopy(const std::shared_ptr<Job> &job) const
{
    const auto copy = job->offeredCopy.lock();
    if (!copy || !copy->servesSignIns)
        return false;
    const auto match = copy->router.match(job->request.method, job->request.path);
    if (!match || !copy->serves(copy->router.at(match->index), true)) {
        job->reply->answer(refused(notPossibleInOutage(), job->request));
        return true;
    }
    job->offeredCopy.reset();
    job->copy = copy;
    job->route = match->index;
    static_cast<void>(copy->workers.post([this, job](Worker &worker) { serve(worker, job); }));
    return true;
}

void Dispatcher::serveAs(HandlerContext &context, const std::shared_ptr<Job> &job, Authentication who) const
{
    if (routeOf(context, *job).access.kind != Access::Kind::Public) // the sign-in page reads them itself
        context.authenticator().stripCredentials(job->request);
    const std::vector<std::string> cookies = std::move(who.setCookies);
    if (const auto age = context.copyAge(); age && !who.error)
        who.principal.staleFor = age;
    const auto staleFor = who.principal.staleFor;
    const auto failed = [this, job, isServerAdmin = who.principal.isServerAdmin](const Error &error) {
        return refused(withFailureReason(error, isServerAdmin), job->request);
    };
    auto reached = reply(context, *job, who);
    const auto send = [this, job, cookies, staleFor](Response response) {
        addCookies(response, cookies);
        if (staleFor && response.status < 400)
            response.header("X-MD-Stale", std::to_string(std::chrono::ceil<std::chrono::seconds>(*staleFor).count()));
        if (m_compresses)
            compress(response, job->request);
        job->reply->answer(std::move(response));
    };
    if (!reached)
        return send(refused(reached.error(), job->request));
    if (auto *ready = std::get_if<Result<Response>>(&*reached))
        return send(ready->has_value() ? std::move(**ready) : failed(ready->error()));
    whenFinished(std::get<QFuture<Result<Response>>>(*reached),
                 [send, failed](const Result<Response> &result) { send(result ? *result : failed(result.error())); });
}

} // namespace mdash
