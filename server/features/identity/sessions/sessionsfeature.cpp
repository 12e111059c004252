#include "features/identity/sessions/sessionsfeature.h"

#include "features/identity/sessions/sessionnotices.h"
#include "features/identity/sessions/signedoutuser.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/outagetimers.h"
#include "platform/feature/registeredmetrics.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

SessionLifetimes lifetimesOf(const Settings &settings)
{
    constexpr qint64 minMinutes = 3; // between two rotations
    return {settings.duration(u"auth"_s, u"login_maximum_lifetime_duration"_s),
            settings.duration(u"auth"_s, u"login_maximum_inactive_lifetime_duration"_s),
            std::chrono::minutes(std::max(minMinutes, settings.integer(u"auth"_s, u"token_rotation_interval_minutes"_s))),
            settings.duration(u"server"_s, u"request_timeout"_s)};
}

std::string sameSiteOf(const QString &setting)
{
    if (setting == "strict"_L1)
        return "Strict";
    if (setting == "none"_L1)
        return "None";
    return setting == "disabled"_L1 ? std::string() : "Lax";
}

CookieOptions cookieOptions(const NodeBase &node)
{
    const Settings &settings = *node.settings;
    CookieOptions cookies;
    cookies.name = settings.text(u"auth"_s, u"login_cookie_name"_s).toStdString();
    const QString path = node.subUrl();
    cookies.path = path.isEmpty() ? "/" : path.toStdString();
    cookies.isSecure = settings.boolean(u"security"_s, u"cookie_secure"_s) || node.rootUrl.scheme() == "https"_L1;
    cookies.sameSite = sameSiteOf(settings.text(u"security"_s, u"cookie_samesite"_s).toLower());
    cookies.hasHostPrefix = settings.boolean(u"security"_s, u"cookie_host_prefix"_s);
    cookies.maxAge = std::chrono::duration_cast<std::chrono::seconds>(lifetimesOf(settings).absolute);
    return cookies;
}

AuthenticationOptions authenticationOptions(const NodeBase &node, AnswerDelay &delay)
{
    const Settings &settings = *node.settings;
    AuthenticationOptions authentication;
    authentication.basicIsEnabled = settings.boolean(u"auth.basic"_s, u"enabled"_s);
    authentication.anonymousIsEnabled = settings.boolean(u"auth.anonymous"_s, u"enabled"_s);
    authentication.anonymousOrg = settings.text(u"auth.anonymous"_s, u"org_name"_s);
    authentication.anonymousRole = parseRole(settings.text(u"auth.anonymous"_s, u"org_role"_s)).value_or(OrgRole::Viewer);
    authentication.lastSeenInterval = settings.duration(u"users"_s, u"last_seen_update_interval"_s);
    authentication.subUrl = node.subUrl().toStdString();
    authentication.isOnCopy = node.outage.isOnCopy();
    authentication.isInOutageMode = [&outage = node.outage] { return outage.isOnCopy() || outage.isReplacedByCopy; };
    authentication.awaitJournal = [&delay] { return delay.after(timers::outageRound * 3 / 2); };
    return authentication;
}

} // namespace

SessionsNode::SessionsNode(NodeBase &node, Dependencies deps)
    : tokens(node.secretKey), lifetimes(lifetimesOf(*node.settings)), cookies(cookieOptions(node)),
      passwords(deps.get<UsersNode>().hasher, node.clock), importedHashes(node.clock),
      throttleKey(deriveKey(node.secretKey, "login-throttle")),
      checked(node.clock, node.settings->boolean(u"database"_s, u"serve_stale"_s)), authentication(authenticationOptions(node, delay)),
      m_warnings(node.warnings), m_hasher(deps.get<UsersNode>().hasher),
      m_hashQueue(registeredGauge(*node.registry, "md_login_hash_queue", "Password hash computations that are running or queued.")),
      m_active(registeredGauge(*node.registry, "md_sessions_active", "Sessions in the cluster that were active in the last 15 minutes."))
{
    const auto add = [&](const char *name, const char *help, const std::atomic<std::int64_t> &count) {
        m_counts.emplace_back(&registeredCounter(*node.registry, name, help), &count);
    };
    add("md_sessions_rotations_total", "Session token rotations.", counters.rotations);
    add("md_sessions_rotation_races_total", "Token rotations that a concurrent request completed first.", counters.rotationRaces);
    add("md_sessions_stale_total", "Requests that had to be repeated with a newer token.", counters.stale);
    add("md_sessions_replays_total", "Sessions revoked because an outdated token was reused.", counters.replays);
    add("md_sessions_ahead_total", "Session tokens that were newer than the database state, after a database failover.", counters.ahead);
    add("md_sessions_auth_unavailable_total", "Requests that could not be authenticated because the database was unavailable.",
        counters.unavailable);
    auto &attempts =
        prometheus::BuildCounter().Name("md_login_attempts_total").Help("Sign-in attempts with a password.").Register(*node.registry);
    m_counts.emplace_back(&attempts.Add({{"result", "good"}}), &counters.loginsGood);
    m_counts.emplace_back(&attempts.Add({{"result", "wrong"}}), &counters.loginsWrong);
    m_counts.emplace_back(&attempts.Add({{"result", "throttled"}}), &counters.loginsThrottled);
}

Result<void> SessionsNode::check(const Settings &settings)
{
    const SessionLifetimes lifetimes = lifetimesOf(settings);
    if (lifetimes.grace >= lifetimes.rotation)
        return fail(ErrorCode::InvalidInput,
                    u"[server] request_timeout: expected less than [auth] token_rotation_interval_minutes, so that a token cannot expire "
                    "during a request"_s);
    const QUrl rootUrl(settings.text(u"server"_s, u"root_url"_s));
    const bool isRoot = rootUrl.path().isEmpty() || rootUrl.path() == "/"_L1;
    if (settings.boolean(u"security"_s, u"cookie_host_prefix"_s) && (rootUrl.scheme() != "https"_L1 || !isRoot))
        return fail(ErrorCode::InvalidInput, u"[security] cookie_host_prefix = true: expected a root_url with https and without a path"_s);
    return {};
}

std::vector<PeriodicJob> SessionsNode::jobs(NodeBase &node)
{
    const SessionLifetimes lifetimes = lifetimesOf(*node.settings);
    return {guardedJob(u"sessions"_s, 10min,
                       [lifetimes](Database &database) {
                           return SessionsStore(database).removeEnded(lifetimes, SessionsStore::endedRetention, Jobs::batchRows);
                       }),
            sessionNoticesJob(node.mailer, node.rootUrl.toString(QUrl::FullyEncoded), *node.settings),
            guardedJob(u"login-throttles"_s, 10min,
                       [](Database &database) { return LoginThrottleStore(database).removeOver(Jobs::batchRows); })};
}

/// Authenticated callers are cached for use while the database is unavailable, until a node publishes a change that may affect them.
void SessionsNode::follow(EventBus &bus)
{
    for (const QString &topic : {u"session"_s, u"team"_s, u"org"_s, u"permission"_s, u"folder"_s})
        bus.subscribe(topic, [this](const ReceivedEvent &) { checked.clear(); });
    bus.subscribe(u"session"_s, [this](const ReceivedEvent &event) {
        if (const UserId user = signedOutUser(event.payload); user.isSet())
            passwords.forgetDirectoryVerdicts(user);
    });
    bus.onResync([this] { checked.clear(); });
    authentication.ageOfMemory = [&bus] { return Millis(bus.age()); };
}

void SessionsNode::tick()
{
    m_hashQueue.Set(m_hasher.queueLength());
    m_active.Set(static_cast<double>(counters.active));
    for (const auto &[metric, count] : m_counts)
        moveTo(*metric, static_cast<double>(*count));
    warnAboutUnknownProxy();
}

void SessionsNode::warnAboutUnknownProxy()
{
    const QString proxy = QString::fromStdString(counters.signIns.strangeProxy());
    const Finding warning{
        u"proxy-untrusted"_s,
        FindingLevel::Yellow,
        u"trusted_proxies"_s,
        {},
        userText(
            "auth.untrustedProxy",
            u"Nearly all users sign in through %1, which is not a trusted proxy. They count as one client, so one user's wrong passwords slow down the others."_s,
            proxy),
        userText("auth.untrustedProxyAdvice",
                 u"If that is your load balancer, add it to [server] trusted_proxies on all nodes, and restart them."_s),
        0};
    m_warnings.set(warning, !proxy.isEmpty());
}

SessionsWorker::SessionsWorker(WorkerBase &worker, Dependencies deps)
    : store(worker.database, worker.node.outage.isOnCopy()), authenticationStore(worker.database), throttleStore(worker.database),
      signInCodes(worker.database),
      service(store, deps.get<SessionsNode>().tokens, deps.get<SessionsNode>().lifetimes, deps.get<SessionsNode>().checked,
              deps.get<SessionsNode>().counters, worker.node.outage.isOnCopy()),
      throttle(throttleStore, deps.get<SessionsNode>().throttleKey, deps.get<SessionsNode>().counters),
      passwords(
          authenticationStore, throttle, deps.get<SessionsNode>().passwords, deps.get<UsersNode>().hasher,
          [&delay = deps.get<SessionsNode>().delay](std::chrono::milliseconds time) { return delay.after(time); },
          deps.get<PeopleWorker>().signInPolicy, deps.get<SessionsNode>().directory),
      sessionAuthenticator(authenticationStore, service, deps.get<UsersWorker>().service, deps.get<SessionsNode>().cookies, passwords,
                           deps.get<SessionsNode>().importedHashes, deps.get<SessionsNode>().authentication),
      loginRoutes(passwords, signInCodes, service, deps.get<PeopleWorker>().users, deps.get<UsersNode>().hasher,
                  deps.get<SessionsNode>().cookies, worker.node.subUrl().toStdString(), worker.worker),
      routes(service, deps.get<UsersWorker>().service, worker.node.subUrl().toStdString())
{}

void SessionsWorker::declare(Router &router)
{
    loginRoutes.declare(router);
    routes.declare(router);
}

} // namespace mdash
