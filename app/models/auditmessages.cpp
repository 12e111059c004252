#include "models/auditmessages.h"

#include "languages/servertexts.h"
#include "models/peoplerows.h"

#include <QCoreApplication>
#include <QHash>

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
// clang-format on

const AuditKind *auditKindOf(const QString &id)
{
    const auto *found = std::ranges::find_if(auditKindList, [&id](const AuditKind &each) { return each.id == id; });
    return found == std::end(auditKindList) ? nullptr : found;
}

/// Replaces in one pass, so that a name which contains a placeholder stays as it is.
QString filledAuditText(const QString &text, const QHash<QString, QString> &values)
{
    QStringList parts = text.split(u'{');
    for (qsizetype i = 1; i < parts.size(); ++i)
        parts[i] = values.value(parts[i].section(u'}', 0, 0)) + parts[i].section(u'}', 1);
    return parts.join(QString()).simplified();
}

QString auditActorText(const AuditEvent &event)
{
    if (event.actorKind == "provisioning"_L1)
        return AuditMessages::tr("Provisioning");
    return event.actor.isEmpty() ? AuditMessages::tr("An anonymous user") : event.actor;
}

QString auditValueText(const QString &value, const QString &field)
{
    return field == "role"_L1 ? roleText(value) : value.isEmpty() ? AuditMessages::tr("none") : value;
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
    const QString phrase = kind ? AuditMessages::tr(kind->phrase).replace("%1"_L1, name) : QString(event.kind + u' ' + name);
    const AuditWording wording = event.wording.value_or(AuditWording{u"{actor}: {new} ({object})"_s, {}, {}, event.action});
    const QString related = event.relatedName.isEmpty() ? AuditMessages::tr("(name not recorded)") : event.relatedName;
    const QString message = filledAuditText(serverText(wording.text), {{u"actor"_s, auditActorText(event)},
                                                                       {u"name"_s, name},
                                                                       {u"object"_s, phrase},
                                                                       {u"related"_s, related},
                                                                       {u"old"_s, auditValueText(wording.oldValue, wording.field)},
                                                                       {u"new"_s, auditValueText(wording.newValue, wording.field)}});
    return event.action.endsWith("?dryRun"_L1) ? AuditMessages::tr("Dry run, nothing was changed: %1").arg(message) : message;
}

} // namespace mdash::console
