#include "models/auditmessages.h"

#include "models/peoplerows.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct AuditMessages
{
    Q_DECLARE_TR_FUNCTIONS(AuditMessages)
};

struct AuditKind
{
    QLatin1StringView id;
    const char *title;
    const char *phrase; // inflected as a direct object; %1 is the name
};

/// Placeholders in `text`: %1 is the actor, %2 the object's name, %3 the related name, %4 and %5 the old and new value of `field`, %6 the
/// kind's phrase, and %7 the sign-in method.
struct AuditWording
{
    const char *kind, *action; // patterns
    const char *text;
    const char *field = nullptr; // matches only if the write changed this field
    const char *value = nullptr; // matches only if the field now has this value
};

// clang-format off
constexpr AuditKind auditKindList[] = {
    {"alert-rule"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Alert rule"), QT_TRANSLATE_NOOP("AuditMessages", "the alert rule %1")},
    {"alerting"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Alerting configuration"), QT_TRANSLATE_NOOP("AuditMessages", "the alerting configuration")},
    {"annotation"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Annotation"), QT_TRANSLATE_NOOP("AuditMessages", "the annotation %1")},
    {"api-key"_L1, QT_TRANSLATE_NOOP("AuditMessages", "API key"), QT_TRANSLATE_NOOP("AuditMessages", "the API key %1")},
    {"cluster"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Cluster"), QT_TRANSLATE_NOOP("AuditMessages", "the cluster")},
    {"cluster-check"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Survival check"), QT_TRANSLATE_NOOP("AuditMessages", "the check %1")},
    {"contact-point"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Contact point"), QT_TRANSLATE_NOOP("AuditMessages", "the contact point %1")},
    {"content"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Folders and dashboards"), QT_TRANSLATE_NOOP("AuditMessages", "folders and dashboards")},
    {"dashboard"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Dashboard"), QT_TRANSLATE_NOOP("AuditMessages", "the dashboard %1")},
    {"data-source"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Data source"), QT_TRANSLATE_NOOP("AuditMessages", "the data source %1")},
    {"database"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Database"), QT_TRANSLATE_NOOP("AuditMessages", "the database")},
    {"folder"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Folder"), QT_TRANSLATE_NOOP("AuditMessages", "the folder %1")},
    {"invitation"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Invitation"), QT_TRANSLATE_NOOP("AuditMessages", "the invitation for %1")},
    {"job"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Background job"), QT_TRANSLATE_NOOP("AuditMessages", "the background job %1")},
    {"library-element"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Library element"), QT_TRANSLATE_NOOP("AuditMessages", "the library element %1")},
    {"licence"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Licence"), QT_TRANSLATE_NOOP("AuditMessages", "the licence")},
    {"mute-timing"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Mute timing"), QT_TRANSLATE_NOOP("AuditMessages", "the mute timing %1")},
    {"node"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Node"), QT_TRANSLATE_NOOP("AuditMessages", "the node %1")},
    {"notification"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Notification"), QT_TRANSLATE_NOOP("AuditMessages", "a notification")},
    {"organisation"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Organisation"), QT_TRANSLATE_NOOP("AuditMessages", "the organisation %1")},
    {"permissions"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Permissions"), QT_TRANSLATE_NOOP("AuditMessages", "the permissions of %1")},
    {"playlist"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Playlist"), QT_TRANSLATE_NOOP("AuditMessages", "the playlist %1")},
    {"policies"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Notification policies"), QT_TRANSLATE_NOOP("AuditMessages", "the notification policies")},
    {"preferences"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Preferences"), QT_TRANSLATE_NOOP("AuditMessages", "their preferences")},
    {"provisioning"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Provisioning"), QT_TRANSLATE_NOOP("AuditMessages", "the provisioned configuration")},
    {"public-dashboard"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Public link"), QT_TRANSLATE_NOOP("AuditMessages", "the public link of %1")},
    {"report"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Report"), QT_TRANSLATE_NOOP("AuditMessages", "the report %1")},
    {"rule-group"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Rule group"), QT_TRANSLATE_NOOP("AuditMessages", "the rule group %1")},
    {"secret-key"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Secret key"), QT_TRANSLATE_NOOP("AuditMessages", "the secret key")},
    {"service-account"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Service account"), QT_TRANSLATE_NOOP("AuditMessages", "the service account %1")},
    {"session"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Session"), QT_TRANSLATE_NOOP("AuditMessages", "a session")},
    {"silence"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Silence"), QT_TRANSLATE_NOOP("AuditMessages", "the silence %1")},
    {"snapshot"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Snapshot"), QT_TRANSLATE_NOOP("AuditMessages", "the snapshot %1")},
    {"sso-settings"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Sign-in settings"), QT_TRANSLATE_NOOP("AuditMessages", "the sign-in settings of %1")},
    {"team"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Team"), QT_TRANSLATE_NOOP("AuditMessages", "the team %1")},
    {"template"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Notification template"), QT_TRANSLATE_NOOP("AuditMessages", "the notification template %1")},
    {"user"_L1, QT_TRANSLATE_NOOP("AuditMessages", "User"), QT_TRANSLATE_NOOP("AuditMessages", "the user %1")},
    {"write-window"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Write access"), QT_TRANSLATE_NOOP("AuditMessages", "the write access of their session")},
    {"other"_L1, QT_TRANSLATE_NOOP("AuditMessages", "Other"), QT_TRANSLATE_NOOP("AuditMessages", "other data")}};

/// The first match wins.
constexpr AuditWording auditWordings[] = {
    // Single sign-on
    {"session", "sign in with .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 signed in with %7")},
    {"session", "sign out with .*", QT_TRANSLATE_NOOP("AuditMessages", "The provider %7 ended a session of %1")},
    {"user", "sync with .*", QT_TRANSLATE_NOOP("AuditMessages", "The user %2 was synced with %7")},
    {"user", "POST .*/ldap/sync/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 synced %6 with LDAP")},
    {".*", "POST /api/admin/ldap/reload", QT_TRANSLATE_NOOP("AuditMessages", "%1 reloaded the LDAP configuration")},
    {".*", "POST /api/admin/sign-in/conflicts/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 linked an external identity to the user %2")},
    {".*", "DELETE /api/admin/sign-in/conflicts/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 dismissed an identity conflict")},
    {"sso-settings", "DELETE .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 reverted %6 to the configuration file")},
    {"sso-settings", "(PUT|PATCH) .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed %6")},
    {"team", "POST .*/groups", QT_TRANSLATE_NOOP("AuditMessages", "%1 added an external group to the team %2")},
    {"team", "DELETE .*/groups.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 removed an external group from the team %2")},
    // Users and sessions
    {"user", "PATCH /api/orgs?/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed the role of %2 from %4 to %5"), "role"},
    {"user", "POST /api/orgs?/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 added %2 to the organisation %3")},
    {"user", "DELETE /api/orgs?/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 removed %2 from the organisation %3")},
    {"user", ".*/permissions", QT_TRANSLATE_NOOP("AuditMessages", "%1 made %2 a server administrator"), "isGrafanaAdmin", "true"},
    {"user", ".*/permissions", QT_TRANSLATE_NOOP("AuditMessages", "%1 removed the server administrator role from %2"), "isGrafanaAdmin", "false"},
    {"user", ".*/logout", QT_TRANSLATE_NOOP("AuditMessages", "%1 signed %2 out everywhere")},
    {"user", ".*/revoke-auth-token", QT_TRANSLATE_NOOP("AuditMessages", "%1 revoked a session of %2")},
    {"user", ".*/user/password/reset", QT_TRANSLATE_NOOP("AuditMessages", "A password was reset with an e-mailed link")},
    {"user", ".*password", QT_TRANSLATE_NOOP("AuditMessages", "%1 set a new password for %2")},
    {"user", ".*/using/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 switched %2 to the organisation %3")},
    {"user", "POST .*/invite", QT_TRANSLATE_NOOP("AuditMessages", "%1 invited %2")},
    {"user", ".*/offboarding/revoke", QT_TRANSLATE_NOOP("AuditMessages", "%1 revoked an item of %2")},
    {"user", ".*/offboarding/transfer", QT_TRANSLATE_NOOP("AuditMessages", "%1 transferred an item of %2")},
    {"user", "POST .*/disable", QT_TRANSLATE_NOOP("AuditMessages", "%1 disabled %6")},
    {"user", "POST .*/enable", QT_TRANSLATE_NOOP("AuditMessages", "%1 enabled %6")},
    {"session", ".*(/logout|/console/end)", QT_TRANSLATE_NOOP("AuditMessages", "%1 signed out")},
    {"session", ".*(/login/code|sign-in-code)", QT_TRANSLATE_NOOP("AuditMessages", "%1 created a one-time sign-in code")},
    {"session", ".*/revoke-auth-token", QT_TRANSLATE_NOOP("AuditMessages", "%1 revoked one of their sessions")},
    {"session", ".*/login(/console)?", QT_TRANSLATE_NOOP("AuditMessages", "%1 signed in")},
    {"write-window", "PUT .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 enabled write access for their session")},
    {"write-window", "DELETE .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 disabled write access for their session")},
    {"invitation", ".*/revoke", QT_TRANSLATE_NOOP("AuditMessages", "%1 revoked %6")},
    {"invitation", ".*/complete", QT_TRANSLATE_NOOP("AuditMessages", "An invitation was accepted")},
    {"invitation", "POST .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 invited %2")},
    // Teams, service accounts and permissions
    {"team", "POST .*/members", QT_TRANSLATE_NOOP("AuditMessages", "%1 added %3 to the team %2")},
    {"team", "DELETE .*/members/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 removed %3 from the team %2")},
    {"team", "PUT .*/members/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed the role of %3 in the team %2")},
    {"team", "PUT .*/members", QT_TRANSLATE_NOOP("AuditMessages", "%1 replaced the members of the team %2")},
    {"service-account", "POST .*/tokens", QT_TRANSLATE_NOOP("AuditMessages", "%1 created the token %3 for %6")},
    {"service-account", "DELETE .*/tokens/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 revoked the token %3 of the service account %2")},
    {"service-account", "PATCH .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 disabled %6"), "isDisabled", "true"},
    {"service-account", "PATCH .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 enabled %6"), "isDisabled", "false"},
    {"service-account", "PATCH .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed the role of %2 from %4 to %5"), "role"},
    {"permissions", ".*/(users|teams|builtInRoles)/[^/]+", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed the permission of %3 on %2 from %4 to %5"), "permission"},
    {"(user|organisation)", ".*/quotas/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed a quota for %6")},
    {"(team|organisation)", ".*/preferences", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed the preferences for %6")},
    // Content
    {"(dashboard|folder)", "POST /api/.*/permissions", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed the permissions for %6")},
    {"(dashboard|folder|alert-rule)", "POST /api/(trash|alerting/bin)/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 restored %6 from the trash")},
    {"(dashboard|folder)", "DELETE /api/trash/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 permanently deleted %6")},
    {"(dashboard|alert-rule)", "POST .*/restore", QT_TRANSLATE_NOOP("AuditMessages", "%1 restored %6 to an earlier version")},
    {"(dashboard|content)", "POST .*/import", QT_TRANSLATE_NOOP("AuditMessages", "%1 imported %6")},
    {"dashboard", "PUT .*/uid/[^/]+/datasources", QT_TRANSLATE_NOOP("AuditMessages", "%1 chose data sources for %6")},
    {"dashboard", "(?!DELETE).*", QT_TRANSLATE_NOOP("AuditMessages", "%1 saved %6 as version %5"), "version"},
    {"folder", "POST .*/move", QT_TRANSLATE_NOOP("AuditMessages", "%1 moved %6 to the top level"), "parentUid", ""},
    {"folder", "POST .*/move", QT_TRANSLATE_NOOP("AuditMessages", "%1 moved %6 into the folder %3")},
    {"data-source", ".*/uid/[^/]+/correlations.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed the correlations for %6")},
    {"data-source", ".*/(proxy|resources)(/.*)?", QT_TRANSLATE_NOOP("AuditMessages", "%1 sent a write request to %6")},
    {"annotation", ".*/mass-delete", QT_TRANSLATE_NOOP("AuditMessages", "%1 deleted the annotations of a panel")},
    {"snapshot", "GET .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 deleted %6")},
    {"report", ".*/email", QT_TRANSLATE_NOOP("AuditMessages", "%1 sent %6")},
    // Alerting
    {"alert-rule", ".*/bulk-edit", QT_TRANSLATE_NOOP("AuditMessages", "%1 changed several alert rules")},
    {"alert-rule", "DELETE /api/alerting/bin/.*", QT_TRANSLATE_NOOP("AuditMessages", "%1 permanently deleted %6")},
    {"alert-rule", ".*", QT_TRANSLATE_NOOP("AuditMessages", "%1 paused %6"), "isPaused", "true"},
    {"alert-rule", ".*", QT_TRANSLATE_NOOP("AuditMessages", "%1 resumed %6"), "isPaused", "false"},
    {"rule-group", "DELETE /api/ruler/grafana/api/v1/rules/[^/]+", QT_TRANSLATE_NOOP("AuditMessages", "%1 deleted all alert rules in the folder %3")},
    {"rule-group", "(PUT|POST) .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 saved %6")},
    {"contact-point", "POST .*/test", QT_TRANSLATE_NOOP("AuditMessages", "%1 tested %6")},
    {"silence", ".*/acknowledge", QT_TRANSLATE_NOOP("AuditMessages", "%1 acknowledged an alert")},
    {"silence", "POST .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 saved %6")},
    {"silence", "DELETE .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 expired %6")},
    {"notification", ".*/notifications/dismiss", QT_TRANSLATE_NOOP("AuditMessages", "%1 dismissed the failed notifications")},
    {"notification", ".*/dismiss", QT_TRANSLATE_NOOP("AuditMessages", "%1 dismissed a failed notification")},
    {"notification", ".*/retry", QT_TRANSLATE_NOOP("AuditMessages", "%1 retried a failed notification")},
    {"notification", ".*/settle", QT_TRANSLATE_NOOP("AuditMessages", "%1 resolved a notification manually")},
    {"alerting", ".*(/import|import-alerts)", QT_TRANSLATE_NOOP("AuditMessages", "%1 imported alert rules or their routing")},
    {"alerting", ".*/trial/promote", QT_TRANSLATE_NOOP("AuditMessages", "%1 promoted shadow mode")},
    {"alerting", ".*/trial/revert", QT_TRANSLATE_NOOP("AuditMessages", "%1 returned to shadow mode")},
    {"alerting", "POST .*/trial", QT_TRANSLATE_NOOP("AuditMessages", "%1 started shadow mode")},
    {"alerting", "DELETE .*/trial", QT_TRANSLATE_NOOP("AuditMessages", "%1 ended shadow mode")},
    {"alerting", ".*/_?activate", QT_TRANSLATE_NOOP("AuditMessages", "%1 restored %6 to an earlier version")},
    {"(alerting|policies)", "DELETE .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 reset %6")},
    // The cluster
    {"node", ".*/drain", QT_TRANSLATE_NOOP("AuditMessages", "%1 drained %6")},
    {"node", ".*/resume", QT_TRANSLATE_NOOP("AuditMessages", "%1 resumed %6")},
    {"node", ".*/cancel", QT_TRANSLATE_NOOP("AuditMessages", "%1 cancelled a query on the node %2")},
    {"node", ".*/retire", QT_TRANSLATE_NOOP("AuditMessages", "%1 retired %6")},
    {"node", ".*/restart", QT_TRANSLATE_NOOP("AuditMessages", "%1 restarted %6")},
    {"cluster", ".*/restart", QT_TRANSLATE_NOOP("AuditMessages", "%1 started a rolling restart")},
    {"cluster", ".*/expected-nodes", QT_TRANSLATE_NOOP("AuditMessages", "%1 set the expected number of nodes")},
    {"cluster-check", "PUT .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 marked %6 as handled elsewhere")},
    {"cluster-check", "DELETE .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 resumed %6")},
    {"database", ".*backup", QT_TRANSLATE_NOOP("AuditMessages", "%1 started a backup")},
    {"database", "restore", QT_TRANSLATE_NOOP("AuditMessages", "%1 restored a backup")},
    {"job", ".*/cancel", QT_TRANSLATE_NOOP("AuditMessages", "%1 cancelled %6")},
    {"job", ".*/confirm", QT_TRANSLATE_NOOP("AuditMessages", "%1 confirmed that a backup was saved")},
    {"job", ".*", QT_TRANSLATE_NOOP("AuditMessages", "%1 started %6")},
    {"licence", "POST .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 installed a licence")},
    {"database", "DELETE .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 cancelled the database migration")},
    {"database", ".*", QT_TRANSLATE_NOOP("AuditMessages", "%1 tested or started a database migration")},
    {"provisioning", ".*", QT_TRANSLATE_NOOP("AuditMessages", "%1 applied the provisioning files")},
    {"other", "import-database", QT_TRANSLATE_NOOP("AuditMessages", "%1 imported a Grafana database")},
    // Any kind
    {".*", "(PUT|PATCH) .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 renamed %6 to %5"), "title"},
    {"user", "PUT .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 renamed %6 to %5"), "login"},
    {"(?!user).*", "(PUT|PATCH) .*", QT_TRANSLATE_NOOP("AuditMessages", "%1 renamed %6 to %5"), "name"},
};
// clang-format on

/// Returns an empty string if @p state lacks the field. If the state is an array, reads its first element.
QString recordedField(const std::optional<RawJson> &state, const char *field)
{
    const QJsonDocument document = QJsonDocument::fromJson(state && field ? QByteArray::fromStdString(state->text) : QByteArray());
    const QJsonObject object = document.isArray() ? document.array().at(0).toObject() : document.object();
    return object[QLatin1StringView(field)].toVariant().toString();
}

const AuditWording *wordingOf(const AuditEvent &event)
{
    static const std::vector<QRegularExpression> patterns = [] {
        std::vector<QRegularExpression> all;
        for (const AuditWording &each : auditWordings)
            all.emplace_back(
                QRegularExpression::anchoredPattern(u"%1\n%2"_s.arg(QLatin1StringView(each.kind), QLatin1StringView(each.action))));
        return all;
    }();
    const QString subject = event.kind + u'\n' + event.action;
    for (std::size_t i = 0; i < patterns.size(); ++i) {
        const AuditWording &each = auditWordings[i];
        if (!subject.contains(patterns[i]))
            continue;
        const QString after = recordedField(event.after, each.field);
        const bool isChanged = event.before && event.after && after != recordedField(event.before, each.field);
        if (!each.field || (isChanged && (!each.value || after == QLatin1StringView(each.value))))
            return &each;
    }
    return nullptr;
}

const AuditKind *auditKindOf(const QString &id)
{
    const auto *found = std::ranges::find_if(auditKindList, [&id](const AuditKind &each) { return each.id == id; });
    return found == std::end(auditKindList) ? nullptr : found;
}

/// Unlike QString::arg(), substitutes by exact placeholder number, even if the text skips some numbers.
QString filledAuditText(const QString &text, const QStringList &values)
{
    QString filled;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const int number = text[i] == u'%' && i + 1 < text.size() ? text[i + 1].digitValue() : 0;
        filled += number > 0 ? values.value(text[++i].digitValue() - 1) : QString(text[i]);
    }
    return filled.simplified();
}

QString auditActorText(const AuditEvent &event)
{
    if (event.actorKind == "provisioning"_L1)
        return AuditMessages::tr("Provisioning");
    return event.actor.isEmpty() ? AuditMessages::tr("An anonymous user") : event.actor;
}

QString auditValueText(const std::optional<RawJson> &state, const char *field)
{
    const QString value = recordedField(state, field);
    return QLatin1StringView(field) == "role"_L1 ? roleText(value) : value.isEmpty() ? AuditMessages::tr("none") : value;
}

/// Generic text for a write that has no specific wording or did not succeed.
QString generalAuditText(const AuditEvent &event, const AuditWording *wording)
{
    const AuditKind *kind = auditKindOf(event.kind);
    const bool hasName = kind && QLatin1StringView(kind->phrase).contains("%1"_L1);
    const bool isSave = event.kind == "dashboard"_L1 && !event.action.startsWith("DELETE"_L1) && !wording;
    const bool deletes = event.action.startsWith("DELETE"_L1) && !wording;
    const bool isNew = (!event.before || event.before->text == "[]") && !event.action.contains(u'/' + event.object + u'/');
    const bool creates = hasName && isNew && !wording && event.action.startsWith("POST"_L1) && event.kind != "permissions"_L1;
    const auto isRestored = [&](const AffectedObject &each) { return each.object == event.object && each.change == "restored"_L1; };
    if (std::ranges::any_of(event.affected, isRestored))
        return AuditMessages::tr("%1 restored %6 from the trash");
    if (event.result == "ok"_L1)
        return deletes   ? AuditMessages::tr("%1 deleted %6")
               : creates ? AuditMessages::tr("%1 created %6")
                         : AuditMessages::tr("%1 changed %6");
    if (event.action.startsWith("sign in with "_L1))
        return AuditMessages::tr("%1 tried to sign in with %7");
    if (event.action.endsWith("/login"_L1) || event.action.endsWith("/login/console"_L1))
        return AuditMessages::tr("%1 tried to sign in");
    return isSave                              ? AuditMessages::tr("%1 tried to save %6")
           : deletes                           ? AuditMessages::tr("%1 tried to delete %6")
           : creates && event.object.isEmpty() ? AuditMessages::tr("%1 tried to create %6")
                                               : AuditMessages::tr("%1 tried to change %6");
}

} // namespace

QStringList auditKinds()
{
    QStringList ids;
    for (const AuditKind &kind : auditKindList)
        ids.append(kind.id);
    return ids;
}

QString auditKindText(const QString &kind)
{
    const AuditKind *known = auditKindOf(kind);
    return known ? AuditMessages::tr(known->title) : kind;
}

QString auditObjectName(const AuditEvent &event)
{
    return event.objectName.isEmpty() ? event.object : event.objectName;
}

QString auditMessage(const AuditEvent &event)
{
    const AuditKind *kind = auditKindOf(event.kind);
    const QString name = auditObjectName(event);
    const QString phrase = kind ? filledAuditText(AuditMessages::tr(kind->phrase), {name}) : QString(event.kind + u' ' + name);
    const AuditWording *wording = wordingOf(event);
    const bool isWorded = wording && event.result == "ok"_L1;
    const char *field = isWorded ? wording->field : nullptr;
    const QString method = event.action.section(event.action.contains(" with oauth_"_L1) ? u" with oauth_"_s : u" with "_s, 1);
    const QString message = filledAuditText(isWorded ? AuditMessages::tr(wording->text) : generalAuditText(event, wording),
                                            {auditActorText(event), name,
                                             event.relatedName.isEmpty() ? AuditMessages::tr("(name not recorded)") : event.relatedName,
                                             auditValueText(event.before, field), auditValueText(event.after, field), phrase, method});
    return event.action.endsWith("?dryRun"_L1) ? AuditMessages::tr("Dry run, nothing was changed: %1").arg(message) : message;
}

} // namespace mdash::console
