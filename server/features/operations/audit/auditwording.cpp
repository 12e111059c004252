#include "features/operations/audit/auditwording.h"

#include "base/utf8.h"
#include "platform/http/httpmetrics.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using AuditWordings = std::vector<AuditedObject::Wording>;

const AuditedObject *objectOfAction(const QString &action, const Router &router)
{
    const std::string name = action.section(u' ', 0, 0).toStdString(), path = action.section(u' ', 1).remove("?dryRun"_L1).toStdString();
    for (const Method method : {Method::Get, Method::Post, Method::Put, Method::Patch, Method::Delete}) {
        if (const auto match = methodName(method) == name ? router.match(method, path) : std::nullopt)
            return router.at(match->index).effect.audited();
    }
    return nullptr;
}

/// Empty if @p state lacks the field. If the state is an array, reads its first element.
QString recordedField(const RawJson &state, const std::string &field)
{
    const auto document = JsonDocument::parse(state.text);
    const JsonValue root = document ? document->root() : JsonValue();
    const JsonValue value = (root.isArray() && root.size() > 0 ? root.elements().front() : root)[field];
    if (value.isBool())
        return value.boolean() ? u"true"_s : u"false"_s;
    return value.isNumber() ? QString::number(value.integer()) : value.text();
}

std::optional<AuditWording> firstFitting(const AuditWordings &wordings, const AuditEvent &event)
{
    for (const auto &[text, field, value] : wordings) {
        if (field.empty())
            return AuditWording{text};
        if (!event.before || !event.after)
            continue;
        const QString before = recordedField(*event.before, field), after = recordedField(*event.after, field);
        if (before != after && (!value || after == fromUtf8(*value)))
            return AuditWording{text, fromUtf8(field), before, after};
    }
    return std::nullopt;
}

/// For fields that mean the same on every route.
AuditWordings fieldWordingsOf(const QString &kind)
{
    if (kind == "dashboard"_L1)
        return {{userText("auditAction.movedDashboard", u"{actor} moved {object} to another folder"_s), "moved", "true"},
                {userText("auditAction.savedVersion", u"{actor} saved {object} as version {new}"_s), "version", {}}};
    const UserText renamed = userText("auditAction.renamed", u"{actor} renamed {object} to {new}"_s);
    return {{userText("auditAction.paused", u"{actor} paused {object}"_s), "isPaused", "true"},
            {userText("auditAction.resumed", u"{actor} resumed {object}"_s), "isPaused", "false"},
            {userText("auditAction.disabled", u"{actor} disabled {object}"_s), "isDisabled", "true"},
            {userText("auditAction.enabled", u"{actor} enabled {object}"_s), "isDisabled", "false"},
            {userText("auditAction.changedRole", u"{actor} changed the role of {name} from {old} to {new}"_s), "role", {}},
            {renamed, "title", {}},
            {renamed, kind == "user"_L1 ? "login" : "name", {}}};
}

/// For single sign-on and commands, which have no route.
std::optional<AuditWording> wordingWithoutRoute(const AuditEvent &event, bool isDone)
{
    const QString action = event.action.section(u" with "_s, 0, 0);
    const QString method = event.action.section(event.action.contains(" with oauth_"_L1) ? u" with oauth_"_s : u" with "_s, 1);
    const QHash<QString, UserText> texts{
        {u"sign in"_s, userText("auditAction.signedInWith", u"{actor} signed in with {new}"_s)},
        {u"sign out"_s, userText("auditAction.providerEndedSession", u"The provider {new} ended a session of {actor}"_s)},
        {u"sync"_s, userText("auditAction.userSynced", u"The user {name} was synced with {new}"_s)},
        {u"backup"_s, userText("auditAction.startedBackup", u"{actor} started a backup"_s)},
        {u"move"_s, userText("auditAction.testedStartedDatabaseMigration", u"{actor} tested or started a database migration"_s)},
        {u"restore"_s, userText("auditAction.restoredBackup", u"{actor} restored a backup"_s)},
        {u"import-alerts"_s, userText("auditAction.importedAlertRulesRouting", u"{actor} imported alert rules or their routing"_s)},
        {u"import-database"_s, userText("auditAction.importedGrafanaDatabase", u"{actor} imported a Grafana database"_s)},
        {u"admin sign-in-code"_s, userText("auditAction.createdSignInCode", u"{actor} created a one-time sign-in code"_s)},
        {u"admin reset-password"_s, userText("auditAction.setNewPassword", u"{actor} set a new password for {name}"_s)}};
    if (!isDone && action == "sign in"_L1)
        return AuditWording{.text = userText("auditAction.triedSignInWith", u"{actor} tried to sign in with {new}"_s), .newValue = method};
    if (action == "admin sign-in-code"_L1 && event.kind == "user"_L1)
        return AuditWording{userText("auditAction.created", u"{actor} created {object}"_s)};
    if (isDone && event.kind == "provisioning"_L1)
        return AuditWording{userText("auditAction.appliedProvisioningFiles", u"{actor} applied the provisioning files"_s)};
    if (isDone && texts.contains(action) && event.kind != "dashboard"_L1)
        return AuditWording{.text = texts[action], .newValue = method};
    return std::nullopt;
}

bool createsObject(const AuditEvent &event, const AuditedObject *object)
{
    const bool isNew = (!event.before || event.before->text == "[]") && !event.action.contains(u'/' + event.object + u'/');
    return object && !object->keys.empty() && isNew && event.action.startsWith("POST"_L1) && event.kind != "permissions"_L1;
}

UserText attemptText(const AuditEvent &event, const AuditedObject *object)
{
    if (object && !object->attempt.isEmpty())
        return object->attempt;
    if (!object || object->wordings.empty()) {
        if (event.action.startsWith("DELETE"_L1))
            return userText("auditAction.triedDelete", u"{actor} tried to delete {object}"_s);
        if (event.kind == "dashboard"_L1)
            return userText("auditAction.triedSave", u"{actor} tried to save {object}"_s);
        if (createsObject(event, object) && event.object.isEmpty())
            return userText("auditAction.triedCreate", u"{actor} tried to create {object}"_s);
    }
    return userText("auditAction.triedChange", u"{actor} tried to change {object}"_s);
}

AuditWording generalWording(const AuditEvent &event, const AuditedObject *object)
{
    const auto isRestored = [&](const AffectedObject &each) { return each.object == event.object && each.change == "restored"_L1; };
    if (std::ranges::any_of(event.affected, isRestored))
        return {userText("auditAction.restoredFromTrash", u"{actor} restored {object} from the trash"_s)};
    if (object && event.action.startsWith("DELETE"_L1)) // without its route, it may have deleted only a part
        return {userText("auditAction.deleted", u"{actor} deleted {object}"_s)};
    if (createsObject(event, object))
        return {userText("auditAction.created", u"{actor} created {object}"_s)};
    return firstFitting(fieldWordingsOf(event.kind), event)
        .value_or(AuditWording{userText("auditAction.changed", u"{actor} changed {object}"_s)});
}

} // namespace

AuditWording wordingOf(const AuditEvent &event, const Router &router)
{
    const bool isDone = event.result == "ok"_L1;
    const AuditedObject *object = objectOfAction(event.action, router);
    if (const auto other = object ? std::nullopt : wordingWithoutRoute(event, isDone))
        return *other;
    if (!isDone)
        return {attemptText(event, object)};
    // A write can also record the dashboards that it saves.
    const auto declared = object && event.kind == fromUtf8(object->kind) ? firstFitting(object->wordings, event) : std::nullopt;
    return declared ? *declared : generalWording(event, object);
}

} // namespace mdash
