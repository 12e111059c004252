#include "features/sessions/sessionsfeature.h"

#include "features/sessions/sessionnotices.h"
#include "platform/cluster/eventbus.h"
#include "platform/feature/registeredmetrics.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

SessionLifetimes lifetimesOf(const Settings &settings)
{
    constexpr qint64 shortestMinutes = 3; // between two rotations
    return {settings.duration(u"auth"_s, u"login_maximum_lifetime_duration"_s),
            settings.duration(u"auth"_s, u"login_maximum_inactive_lifetime_duration"_s),
            std::chrono::minutes(std::max(shortestMinutes, settings.integer(u"auth"_s, u"token_rotation_interval_minutes"_s))),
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

AuthenticationOptions authenticationOptions(const NodeBase &node)
{
    const Settings &settings = *node.settings;
    AuthenticationOptions authentication;
    authentication.basicIsEnabled = settings.boolean(u"auth.basic"_s, u"enabled"_s);
    authentication.anonymousIsEnabled = settings.boolean(u"auth.anonymous"_s, u"enabled"_s);
    authentication.anonymousOrg = settings.text(u"auth.anonymous"_s, u"org_name"_s);
    authentication.anonymousRole = parseRole(settings.text(u"auth.anonymous"_s, u"org_role"_s)).value_or(OrgRole::Viewer);
    authentication.lastSeenInterval = settings.duration(u"users"_s, u"last_seen_update_interval"_s);
    authentication.subUrl = node.subUrl().toStdString();
    return authentication;
}

} // namespace

SessionsNode::SessionsNode(NodeBase &node, Needs needs)
    : tokens(node.secretKey), lifetimes(lifetimesOf(*node.settings)), cookies(cookieOptions(node)),
      passwords(needs.get<UsersNode>().hasher, node.clock), importedHashes(node.clock),
      throttleKey(deriveKey(node.secretKey, "login-throttle")),
      checked(node.clock, node.settings->boolean(u"database"_s, u"serve_stale"_s)), authentication(authenticationOptions(node)),
      m_cookieName(node.settings->text(u"auth"_s, u"login_cookie_name"_s)), m_findings(node.findings),
      m_hasher(needs.get<UsersNode>().hasher),
      m_hashQueue(registeredGauge(*node.registry, "md_login_hash_queue", "Password hashes that run or wait.")),
      m_active(
          registeredGauge(*node.registry, "md_sessions_active", "Sessions of the whole cluster that were seen in the last 15 minutes."))
{
    const auto add = [&](const char *name, const char *help, const std::atomic<std::int64_t> &count) {
        m_counts.emplace_back(&registeredCounter(*node.registry, name, help), &count);
    };
    add("md_sessions_rotations_total", "Session tokens that were replaced.", counters.rotations);
    add("md_sessions_rotation_races_total", "Rotations that another request won.", counters.rotationRaces);
    add("md_sessions_stale_total", "Requests that had to be repeated with a newer token.", counters.stale);
    add("md_sessions_replays_total", "Sessions ended since an old token was used again.", counters.replays);
    add("md_sessions_ahead_total", "Tokens newer than the database, after a fail-over.", counters.ahead);
    add("md_sessions_auth_unavailable_total", "Requests whose sender the database did not name.", counters.unavailable);
    auto &attempts = prometheus::BuildCounter().Name("md_login_attempts_total").Help("Sign-ins by password.").Register(*node.registry);
    m_counts.emplace_back(&attempts.Add({{"result", "good"}}), &counters.loginsGood);
    m_counts.emplace_back(&attempts.Add({{"result", "wrong"}}), &counters.loginsWrong);
    m_counts.emplace_back(&attempts.Add({{"result", "throttled"}}), &counters.loginsThrottled);
}

Result<void> SessionsNode::check(const Settings &settings)
{
    const SessionLifetimes lifetimes = lifetimesOf(settings);
    if (lifetimes.grace >= lifetimes.rotation)
        return fail(
            ErrorCode::InvalidInput,
            u"[server] request_timeout: expected less than [auth] token_rotation_interval_minutes, or a rotation could overtake a request"_s);
    const QUrl rootUrl(settings.text(u"server"_s, u"root_url"_s));
    const bool isRoot = rootUrl.path().isEmpty() || rootUrl.path() == "/"_L1;
    if (settings.boolean(u"security"_s, u"cookie_host_prefix"_s) && (rootUrl.scheme() != "https"_L1 || !isRoot))
        return fail(ErrorCode::InvalidInput, u"[security] cookie_host_prefix = true: expected a root_url with https and without a path"_s);
    return {};
}

std::vector<PeriodicJob> SessionsNode::jobs(NodeBase &node)
{
    static constexpr Millis endedSessionsKeptFor = 24h;
    const SessionLifetimes lifetimes = lifetimesOf(*node.settings);
    return {guardedJob(u"sessions"_s, 10min,
                       [lifetimes](Database &database) {
                           return SessionsStore(database).removeEnded(lifetimes, endedSessionsKeptFor, Jobs::batchRows);
                       }),
            sessionNoticesJob(node.mailer, node.rootUrl.toString(QUrl::FullyEncoded), *node.settings),
            guardedJob(u"login-throttles"_s, 10min,
                       [](Database &database) { return LoginThrottleStore(database).removeOver(Jobs::batchRows); })};
}

/// Who was seen is remembered for while the database is away, until a node changes something about it.
void SessionsNode::follow(EventBus &bus)
{
    for (const QString &topic : {u"session"_s, u"team"_s, u"org"_s, u"permission"_s, u"folder"_s})
        bus.subscribe(topic, [this](const ReceivedEvent &) { checked.clear(); });
    bus.onResync([this] { checked.clear(); });
    authentication.ageOfMemory = [&bus] { return Millis(bus.age()); };
}

void SessionsNode::tick()
{
    m_hashQueue.Set(m_hasher.queueLength());
    m_active.Set(static_cast<double>(counters.active));
    for (const auto &[metric, count] : m_counts)
        moveTo(*metric, static_cast<double>(*count));
    tellStrangeProxy();
}

std::vector<MustMatch> SessionsNode::mustMatch() const
{
    const auto text = [](Millis time) { return QString::number(time.count()); };
    return {{u"auth.login_cookie_name"_s, m_cookieName},
            {u"auth.login_maximum_inactive_lifetime_duration"_s, text(lifetimes.idle)},
            {u"auth.login_maximum_lifetime_duration"_s, text(lifetimes.absolute)},
            {u"auth.token_rotation_interval_minutes"_s, text(lifetimes.rotation)}};
}

void SessionsNode::tellStrangeProxy()
{
    const QString proxy = QString::fromStdString(counters.signIns.strangeProxy());
    const Finding finding{
        u"proxy-untrusted"_s,
        FindingLevel::Yellow,
        u"trusted_proxies"_s,
        {},
        u"Nearly all users sign in through %1, which is not a trusted proxy. They count as one client, so one user's wrong passwords"
        " slow down the others."_s.arg(proxy),
        u"If that is your load balancer, add it to [server] trusted_proxies on all nodes, and restart them."_s,
        0};
    m_findings.set(finding, !proxy.isEmpty());
}

SessionsWorker::SessionsWorker(WorkerBase &worker, Needs needs)
    : store(worker.database), authenticationStore(worker.database), throttleStore(worker.database), signInCodes(worker.database),
      service(store, needs.get<SessionsNode>().tokens, needs.get<SessionsNode>().lifetimes, needs.get<SessionsNode>().checked,
              needs.get<SessionsNode>().counters),
      throttle(throttleStore, needs.get<SessionsNode>().throttleKey, needs.get<SessionsNode>().counters),
      passwords(authenticationStore, throttle, needs.get<SessionsNode>().passwords, needs.get<UsersNode>().hasher,
                [&delay = needs.get<SessionsNode>().delay](std::chrono::milliseconds time) { return delay.after(time); }),
      sessionAuthenticator(authenticationStore, service, needs.get<UsersWorker>().service, needs.get<SessionsNode>().cookies, passwords,
                           needs.get<SessionsNode>().importedHashes, needs.get<SessionsNode>().authentication),
      loginRoutes(passwords, signInCodes, service, needs.get<PeopleWorker>().users, needs.get<UsersNode>().hasher,
                  needs.get<SessionsNode>().cookies, worker.node.subUrl().toStdString(), worker.worker),
      routes(service, needs.get<UsersWorker>().service, worker.node.subUrl().toStdString())
{}

void SessionsWorker::declare(Router &router)
{
    loginRoutes.declare(router);
    routes.declare(router);
}

} // namespace mdash
