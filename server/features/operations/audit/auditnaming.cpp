#include "features/operations/audit/auditnaming.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString kindOfPermissionResource(const QString &resource)
{
    return resource == "datasources"_L1       ? u"data-source"_s
           : resource == "serviceaccounts"_L1 ? u"service-account"_s
                                              : resource.left(resource.size() - 1);
}

bool isMembershipEvent(const AuditEvent &event)
{
    return event.kind == "user"_L1 && event.action.contains(" /api/org"_L1);
}

/// The key is `folder uid/group`. The ruler routes also accept the folder's title. When a group is saved, its name is in the body.
void nameRuleGroup(AuditNamesStore &names, AuditEvent &event, const Request &request, const JsonValue &body)
{
    const QString folder = event.object, title = names.current(u"folder"_s, event.orgId, folder);
    event.relatedName = title.isEmpty() ? folder : title;
    event.objectName = request.param("group").isEmpty() ? body["name"].text() : request.param("group");
    if (!event.objectName.isEmpty())
        event.object = folder + u'/' + event.objectName;
}

QString relatedNameOf(AuditNamesStore &names, const AuditEvent &event, const Request &request, const JsonValue &body)
{
    const auto nameOf = [&](const QString &kind, const QString &key) { return names.current(kind, event.orgId, key); };
    if (isMembershipEvent(event))
        return nameOf(u"organisation"_s, request.param("orgId").isEmpty() ? QString::number(event.orgId) : request.param("orgId"));
    if (event.action.contains("/using/"_L1))
        return nameOf(u"organisation"_s, request.param("orgId"));
    if (event.kind == "team"_L1 && body["userId"].isNumber())
        return nameOf(u"user"_s, QString::number(body["userId"].integer()));
    if (event.kind == "folder"_L1 && event.action.endsWith("/move"_L1))
        return nameOf(u"folder"_s, body["parentUid"].text());
    if (event.kind == "service-account"_L1 && event.action.endsWith("/tokens"_L1))
        return body["name"].text();
    return request.param("role") + nameOf(u"user"_s, request.param("userId")) + nameOf(u"team"_s, request.param("teamId")) +
           nameOf(u"api-key"_s, request.param("tokenId"));
}

QString storedNameOf(AuditNamesStore &names, const AuditEvent &event, const Request &request)
{
    if (event.kind == "permissions"_L1)
        return names.current(kindOfPermissionResource(request.param("resource")), event.orgId, event.object);
    if (event.kind == "invitation"_L1)
        return names.current(event.kind, event.orgId, request.param("code"));
    if (event.kind == "organisation"_L1 && event.object.isEmpty() && !event.action.endsWith("/api/orgs"_L1))
        return names.current(event.kind, event.orgId, QString::number(event.orgId));
    return names.lastKnown(event.kind, event.orgId, event.object);
}

} // namespace

void nameBeforeWrite(AuditNamesStore &names, AuditEvent &event, const Request &request, const JsonValue &body, const JsonValue &state)
{
    if (event.kind == "rule-group"_L1)
        return nameRuleGroup(names, event, request, body);
    if (!event.object.isEmpty() && event.object == request.param("id")) {
        if (const QString uid = names.uidOf(event.kind, event.orgId, event.object); !uid.isEmpty())
            event.object = uid;
    }
    event.relatedName = relatedNameOf(names, event, request, body);
    event.objectName = auditNameIn(state, event.kind);
    if (event.objectName.isEmpty())
        event.objectName = storedNameOf(names, event, request);
    if (event.objectName.isEmpty() && event.object.isEmpty())
        event.objectName = auditNameIn(body, event.kind);
}

void nameByCode(AuditNamesStore &names, AuditEvent &event, const JsonValue &body)
{
    if (event.kind == "invitation"_L1) {
        event.objectName = names.current(event.kind, event.orgId, body.member("inviteCode").text());
        event.relatedName = body.member("username").text();
    } else if (event.kind == "user"_L1) {
        event.object = names.userOfResetCode(body.member("code").text());
    }
}

void nameAfterWrite(AuditNamesStore &names, AuditEvent &event, const JsonValue &state)
{
    QString name = event.kind == "rule-group"_L1 ? QString() : auditNameIn(state, event.kind);
    if (event.kind == "contact-point"_L1 && state.isArray()) // the route lists all contact points; the diff has only this one
        name = auditNameIn(event.action.startsWith("DELETE"_L1) ? event.before : event.after, event.kind);
    if (name.isEmpty() && (event.objectName.isEmpty() || isMembershipEvent(event)))
        name = names.current(event.kind, event.orgId, event.object);
    if (name.isEmpty() || name == event.objectName)
        return;
    const bool isRenamed = !event.objectName.isEmpty() && event.relatedName.isEmpty() && event.before;
    (isRenamed ? event.relatedName : event.objectName) = name;
}

} // namespace mdash
