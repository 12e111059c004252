#include "features/signin/headers/headersfeature.h"

#include "api/codec/describedjson.h"
#include "base/epochtime.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/accounts/orgmapping.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

/// Covers everything that decides the result of a sync. All nodes must get the same hash, or they would sync on every request.
QString syncHashOf(const ClaimedUser &user, const MethodSettings &settings)
{
    QStringList fields{user.login,
                       user.email,
                       user.name,
                       user.role ? roleName(user.role->role) : QString(),
                       QString::number(user.role && user.role->isServerAdmin),
                       user.roles ? roleName(user.roles->begin()->second) : QString()};
    if (user.areRolesUnknown)
        fields.append(u"unknown roles"_s);
    if (!user.groups && !settings.text("groups_attribute_path").isEmpty())
        fields.append(u"unknown groups"_s);
    QStringList values;
    for (const auto &[key, value] : settings.values.asKeyValueRange()) {
        if (key != "groups_separator"_L1) // the groups already show its effect
            values.append(value);
    }
    return IdentitiesStore::hashOf(fromUtf8(jsonOf(std::vector{fields, user.groups.value_or(QStringList()), user.orgGroups, values})));
}

} // namespace

struct HeaderSignInWorker::Caller
{
    [[nodiscard]] bool isUnchanged() const { return linked && linked->syncHash == hash; }
    /// A refusal repeats with each request. Applying it clears the hash, after which it is applied only once a minute.
    [[nodiscard]] bool isRefusalDue(RefusalLimit &limit) const
    {
        return limit.admit(user.method + user.subject, true) || (linked && !linked->syncHash.isEmpty());
    }
    [[nodiscard]] Result<HeaderAuthentication> accept() const
    {
        if (!linked || linked->identity.isDisabled)
            return refuseDisabledUser();
        return HeaderAuthentication{.identity = linked->identity, .now = epochMillisOf(linked->now), .validFor = validFor};
    }

    ClaimedUser user;
    QString address;
    OrgId wantedOrg;
    std::optional<Millis> validFor;
    // Set by isSynced():
    QString hash;
    std::optional<HeaderUsersStore::Linked> linked;
};

HeaderSignInNode::HeaderSignInNode(NodeBase &, Dependencies deps)
    : proxy(*deps.get<SignInSettingsNode>().current()->find(u"proxy"_s)),
      jwt(*deps.get<SignInSettingsNode>().current()->find(u"jwt"_s), deps.get<OAuthNode>().connections)
{}

Result<HeaderAuthentication> HeaderSignInWorker::byJwt(const Request &request, OrgId wantedOrg)
{
    const auto token = m_node.jwt.tokenOf(request);
    if (!token)
        return {};
    const auto all = m_deps.get<SignInSettingsNode>().current();
    const MethodSettings *settings = all->usable(u"jwt"_s);
    if (!settings)
        return {};
    Caller caller{{{settings->method()}}, fromUtf8(request.clientAddress), wantedOrg};
    if (token->claims()["sub"].string().empty()) { // as in Grafana, other methods may still succeed
        m_accounts.recordRefusal(caller.user, {ErrorCode::Unauthenticated, u"The token is ignored, because it has no claim sub."_s},
                                 caller.address);
        return {};
    }
    if (request.path == "/api/login/code")
        return fail(ErrorCode::Forbidden,
                    userText("signIn.noSessionForJwt", u"A JWT cannot be exchanged for a session, which would outlive it."_s));
    return authenticateJwt(*token, *settings, caller).map_error([&](const Error &error) { return audited(caller, error); });
}

Result<HeaderAuthentication> HeaderSignInWorker::authenticateJwt(const Jwt &token, const MethodSettings &settings, Caller &caller)
{
    const auto keys = TRY(m_node.jwt.verify(token));
    if (keys) {
        return HeaderAuthentication{.wait = continueOn(m_worker.worker, *keys, [this, caller](const Result<void> &loaded) {
                                        if (!loaded)
                                            m_accounts.recordRefusal(caller.user, loaded.error(), caller.address);
                                        return loaded;
                                    })};
    }
    const TimePoint now = estimatedDatabaseTime(m_worker.node);
    TRY(m_node.jwt.read(token, now, caller.user));
    caller.validFor = token.validFor(now);
    const bool isCurrent = TRY(isSynced(caller, settings, 1min));
    if (isCurrent)
        return caller.accept();
    const auto mapped = mapOrgRoles(m_worker.database, m_options, settings, caller.user);
    caller.user.isRefusedByPolicy = caller.user.isRefusedByPolicy && caller.isRefusalDue(*m_options.refusals);
    TRY(mapped);
    return syncAndAccept(caller);
}

Result<HeaderAuthentication> HeaderSignInWorker::byProxy(const Request &request, OrgId wantedOrg)
{
    if (!m_node.proxy.isPresent(request))
        return {};
    Caller caller{{{m_node.proxy.settings().method()}}, fromUtf8(request.clientAddress), wantedOrg};
    if (const auto trusted = m_node.proxy.checkPeer(request); !trusted)
        return HeaderAuthentication{.ignoredBecause = audited(caller, trusted.error())};
    return authenticateProxy(request, caller).map_error([&](const Error &error) { return audited(caller, error); });
}

Result<HeaderAuthentication> HeaderSignInWorker::authenticateProxy(const Request &request, Caller &caller)
{
    const MethodSettings &settings = m_node.proxy.settings();
    TRY(m_node.proxy.read(request, m_options.defaultOrg(), caller.user));
    if (caller.user.subject.isEmpty())
        return {};
    const bool usesLdap = m_deps.get<SignInSettingsNode>().current()->usable(u"ldap"_s) != nullptr;
    // After an LDAP lookup, the request is authenticated again and must find its result.
    const Millis ttl = std::max<Millis>(std::chrono::minutes(settings.integer("sync_ttl")), usesLdap ? 2s : 0s);
    caller.validFor = std::max<Millis>(ttl, 1min);
    const bool isCurrent = TRY(isSynced(caller, settings, ttl));
    if (isCurrent)
        return caller.accept();
    if (!usesLdap)
        return syncAndAccept(caller);
    const auto apply = [this, caller](const Result<std::optional<LdapUser>> &found) {
        return syncWithDirectory(caller, found).map_error([&](const Error &error) { return audited(caller, error); });
    };
    return HeaderAuthentication{.wait = continueOn(m_worker.worker, m_deps.get<LdapNode>().find(caller.user.subject, m_worker), apply)};
}

/// A read must not depend on a write, so an unchanged user stays synced while nothing can be stored.
Result<bool> HeaderSignInWorker::isSynced(Caller &caller, const MethodSettings &settings, Millis ttl)
{
    caller.hash = syncHashOf(caller.user, settings);
    caller.linked = TRY(m_store.find(caller.user.method, caller.user.subject, caller.wantedOrg));
    const NodeBase &node = m_worker.node;
    const bool cannotSync = node.outage.isOnCopy() || node.database.gate->writes.state() != WriteMonitor::State::Ok;
    return caller.isUnchanged() && (cannotSync || caller.linked->now - caller.linked->syncedAt < ttl);
}

Result<void> HeaderSignInWorker::sync(const Caller &caller)
{
    // One transaction keeps the hash and the roles together if parallel requests have different headers.
    const auto markSynced = [&] { return m_store.markSynced(caller.user.method, caller.user.subject, caller.hash); };
    TRY(m_accounts.apply(caller.user, {.address = caller.address, .beforeCommit = markSynced}));
    return {};
}

Result<HeaderAuthentication> HeaderSignInWorker::syncAndAccept(Caller &caller)
{
    const auto write = [&] { return sync(caller); };
    const auto synced = caller.isUnchanged() ? m_worker.database.writeUnlessLocked(u"user_account"_s, write) : write();
    const bool isDatabaseAtFault = !synced && (synced.error().code == ErrorCode::Unavailable || synced.error().code == ErrorCode::Internal);
    if (isDatabaseAtFault && caller.isUnchanged())
        return caller.accept();
    TRY(synced);
    caller.linked = TRY(m_store.find(caller.user.method, caller.user.subject, caller.wantedOrg));
    return caller.accept();
}

/// The headers apply only to a user whom the directory does not have. While it is down, known users keep their roles.
Result<void> HeaderSignInWorker::syncWithDirectory(const Caller &caller, const Result<std::optional<LdapUser>> &found)
{
    const bool cannotSearch = !found && found.error().code == ErrorCode::InvalidInput;
    if (cannotSearch || (found && !*found))
        return sync(caller);
    if (found) {
        if (!(*found)->mapping && caller.isRefusalDue(*m_options.refusals))
            TRY(m_accounts.applyRefusal((*found)->user, caller.address));
        TRY((*found)->mapping);
        const UserId userId = TRY(m_accounts.apply((*found)->user, {caller.address}));
        IdentitiesStore identities(m_worker.database);
        const LinkedIdentity identity{caller.user.method, caller.user.subject, userId};
        if (caller.linked && caller.linked->identity.userId != userId)
            TRY(identities.unlink(identity));
        if (const auto linked = identities.link(identity); !linked && linked.error().code != ErrorCode::Conflict)
            return tl::unexpected(linked.error());
    } else if (!caller.isUnchanged()) {
        return tl::unexpected(found.error());
    }
    return m_store.markSynced(caller.user.method, caller.user.subject, caller.hash);
}

Error HeaderSignInWorker::audited(const Caller &caller, const Error &error)
{
    if (error.code != ErrorCode::Unavailable)
        m_accounts.recordRefusal(caller.user, error, caller.address);
    return error;
}

} // namespace mdash
