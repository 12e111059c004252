#include "features/signin/ldap/ldaproutes.h"

#include "base/timestamp.h"
#include "base/try.h"
#include "features/signin/settings/signinsettingsfeature.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// As in Grafana, the groups that grant nothing follow with an empty role.
void writeLdapRoles(JsonWriter &json, const LdapUser &found, const SignInReport &report)
{
    const auto write = [&](const LdapGroupMapping &mapping) {
        const auto role = std::ranges::find(report.roles, mapping.orgId.value, &SignInRole::orgId);
        json.beginObject().member("orgId", mapping.orgId.value).member("orgName", role == report.roles.end() ? QString() : role->orgName);
        json.member("orgRole", mapping.role ? roleName(*mapping.role) : QString()).member("groupDN", mapping.group).endObject();
    };
    QStringList mapped;
    json.key("roles").beginArray();
    for (const LdapGroupMapping &mapping : found.matches) {
        write(mapping);
        mapped.append(comparableLdapDn(mapping.group));
    }
    for (const QString &group : report.groups) {
        if (!mapped.contains(comparableLdapDn(group)))
            write({group});
    }
    json.endArray();
}

void writeLdapPreview(JsonWriter &json, const LdapUser &found, const SignInReport &report)
{
    const auto attribute = [&](std::string_view field, const QString &name) {
        json.key(field).beginObject().member("cfgAttrValue", name).member("ldapValue", found.entry.value(name)).endObject();
    };
    json.beginObject();
    attribute("name", found.attributes.name);
    attribute("surname", found.attributes.surname);
    attribute("email", found.attributes.email);
    attribute("login", found.attributes.username);
    json.member("isDisabled", !report.refusal.isEmpty()).key("isGrafanaAdmin");
    found.user.isServerAdmin ? json.value(*found.user.isServerAdmin) : json.null();
    writeLdapRoles(json, found, report);
    json.key("teams").beginArray();
    for (const SignInTeam &team : report.teams) {
        if (!team.group.isEmpty())
            json.beginObject().member("teamName", team.name).member("orgName", team.orgName).member("groupDN", team.group).endObject();
    }
    json.endArray().endObject();
}

} // namespace

void LdapRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/admin/ldap/status", Access::serverAdmin(), 0, handler(this, &LdapRoutes::status)}, OnCopy::Never);
    router.add({Method::Get, "/api/admin/ldap/:username", Access::serverAdmin(), 0, handler(this, &LdapRoutes::preview)}, OnCopy::Never);
    router.add({Method::Post, "/api/admin/ldap/sync/:id", Access::serverAdmin(),
                Effect::writes({"user", "id"}).worded(userText("auditAction.syncedLdap", u"{actor} synced {object} with LDAP"_s)), 1_KiB,
                handler(this, &LdapRoutes::sync)});
    router.add({Method::Post, "/api/admin/ldap/reload", Access::serverAdmin(),
                Effect::writes({"sso-settings"})
                    .worded(userText("auditAction.reloadedLdapConfiguration", u"{actor} reloaded the LDAP configuration"_s)),
                1_KiB, handler(this, &LdapRoutes::reload)});
    router.add({Method::Get, "/api/admin/ldap-sync-status", Access::serverAdmin(), 0, handler(this, &LdapRoutes::syncStatus)},
               OnCopy::Never);
}

Reply LdapRoutes::status(const Request &, const Principal &)
{
    return m_directory.run([](LdapClient &client) -> Result<Response> {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const LdapHostStatus &host : client.status()) {
                json.beginObject().member("host", host.host).member("port", host.port);
                json.member("available", host.error.isEmpty()).member("error", host.error.english()).endObject();
            }
            json.endArray();
        }));
    });
}

Reply LdapRoutes::preview(const Request &request, const Principal &)
{
    const QString login = request.param("username");
    const auto pending = m_directory.find(login, m_worker, m_accounts.store);
    return continueOn(m_worker, pending, [this, login](const LdapLookup &lookup) -> Result<Response> {
        const auto found = TRY(lookup);
        if (!found)
            return fail(ErrorCode::NotFound, userText("ldap.userNotFound", u"No LDAP server has the user \"%1\""_s, login));
        const SignInReport report = TRY(m_accounts.sync.preview(found->user, found->mapping));
        return Response::json(jsonBody([&](JsonWriter &json) { writeLdapPreview(json, *found, report); }));
    });
}

Result<LinkedLdapUser> LdapRoutes::linkedUser(const Request &request)
{
    const auto snapshot = m_directory.current();
    TRY(snapshot.config);
    const UserId id = TRY(UsersStore(m_database).idOf(request.param("id")));
    const auto linked = TRY(m_accounts.store.user(id));
    if (!linked)
        return fail(ErrorCode::NotFound, userText("ldap.notLinked", u"There is no LDAP user with the id %1"_s, id.value));
    return *linked;
}

Reply LdapRoutes::sync(const Request &request, const Principal &)
{
    const auto linked = linkedUser(request);
    if (!linked)
        return Result<Response>(tl::unexpected(linked.error()));
    const SyncCause cause{QString::fromStdString(request.clientAddress)};
    return continueOn(m_worker, m_directory.run([linked](LdapClient &client) { return client.find(*linked); }),
                      [this, linked, cause](const LdapLookup &lookup) { return applyLookup(*linked, lookup, cause); });
}

Result<Response> LdapRoutes::applyLookup(const LinkedLdapUser &linked, const LdapLookup &lookup, const SyncCause &cause)
{
    const auto found = TRY(lookup);
    const auto outcome = TRY(m_accounts.update(linked, found, cause));
    switch (outcome) {
    case LdapAccounts::Outcome::Updated: return Response::message("User synced successfully");
    case LdapAccounts::Outcome::SignedOut:
        return fail(ErrorCode::InvalidInput,
                    userText("ldap.userSignedOut", u"%1 is disabled or has expired in LDAP, and was signed out"_s, linked.login));
    case LdapAccounts::Outcome::OtherMethod:
        return fail(ErrorCode::InvalidInput,
                    userText("ldap.otherMethod", u"%1 last signed in with another method, and was not changed"_s, linked.login));
    case LdapAccounts::Outcome::NoAccess: break;
    }
    const bool isDisabled = TRY(m_accounts.disable(linked));
    return fail(ErrorCode::InvalidInput,
                isDisabled
                    ? userText("ldap.userDisabled", u"%1 is no longer in LDAP or in a mapped group, and was disabled"_s, linked.login)
                    : userText("ldap.administratorKept",
                               u"%1 is no longer in LDAP or in a mapped group, but stays enabled as the server's administrator"_s,
                               linked.login));
}

/// Validates the file first, so that a mistake in it does not switch LDAP off.
Result<Response> LdapRoutes::reload(const Request &, const Principal &)
{
    const auto settings = m_settings.current();
    const MethodSettings *current = TRY(enabledLdapSettings(*settings));
    if (current->isStored)
        return fail(ErrorCode::InvalidInput,
                    userText("ldap.fileNotUsed", u"The LDAP settings are stored in the database, so config_file is not used"_s));
    MethodSettings fromFile = *current;
    fromFile.values.remove(u"config"_s);
    TRY(parseLdapConfig(fromFile));
    TRY(m_database.transact([](Transaction &transaction) {
        transaction.publish(signInSettingsTopic, ldapMethod);
        return Result<void>();
    }));
    TRY(m_settings.reload(m_database));
    return Response::message("LDAP config reloaded");
}

Result<Response> LdapRoutes::syncStatus(const Request &, const Principal &)
{
    const auto snapshot = m_directory.current();
    const auto config = TRY(snapshot.config);
    const auto job = TRY(m_accounts.store.job());
    return Response::json(jsonBody([&](JsonWriter &json) {
        const auto &schedule = config->syncSchedule;
        json.beginObject().member("enabled", schedule.has_value()).member("schedule", schedule ? schedule->text() : QString());
        json.member("nextSync", formatTimestamp(schedule && job ? job->dueAt : 0));
        if (job && job->startedAt > 0) {
            const std::chrono::nanoseconds elapsed = Millis(std::max<qint64>(job->finishedAt - job->startedAt, 0));
            json.key("prevSync").beginObject().member("Started", formatTimestamp(job->startedAt));
            json.member("Elapsed", qint64{elapsed.count()}).member("result", job->result).member("message", job->message).endObject();
        }
        json.endObject();
    }));
}

} // namespace mdash
