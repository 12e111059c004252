#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/api/resources/alertingresource.h"
#include "features/api/resources/resourceselector.h"
#include "platform/crypto/digest.h"
#include "platform/http/resourcestatus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr QLatin1StringView provenanceAnnotation("grafana.com/provenance");

ResourceLabels labelsOfAlertingResource(const AlertingResource &resource)
{
    return resource.folder.isEmpty() ? ResourceLabels()
                                     : ResourceLabels{{folderAnnotation, resource.folder}, {ruleGroupLabel, resource.group}};
}

std::string alertingResourceJson(const ResourceCall &call, const AlertingResource &resource)
{
    ResourceLabels annotations{{provenanceAnnotation, grafanaProvenance(resource.provenance)}};
    if (!resource.folder.isEmpty())
        annotations.insert(folderAnnotation, resource.folder);
    else if (resource.provenance.isEmpty())
        annotations.insert(provenanceAnnotation, u"none"_s);
    return jsonBody([&](JsonWriter &json) {
        json.beginObject()
            .member("kind", call.type.group().kind)
            .member("apiVersion", call.type.apiVersion())
            .key("metadata")
            .beginObject();
        json.member("name", resource.name).member("namespace", namespaceOf(call.caller.orgId)).member("uid", resource.name);
        json.member("resourceVersion", resource.version).rawMember("labels", resourceLabelsJson(labelsOfAlertingResource(resource)));
        json.rawMember("annotations", resourceLabelsJson(annotations)).endObject().rawMember("spec", resource.spec).endObject();
    });
}

Result<AlertingResource> findAlertingResource(const AlertingKind &kind, const ResourceCall &call)
{
    const std::vector<AlertingResource> all = TRY(kind.list(call));
    const auto found = std::ranges::find(all, call.name, &AlertingResource::name);
    return found == all.end() ? Result<AlertingResource>(resourceNotFound(call.type.group(), call.name)) : *found;
}

Result<Response> listAlertingResources(const AlertingKind &kind, const ResourceCall &call)
{
    const auto labels = TRY(ResourceSelector::parse(u"labelSelector"_s, call.option("labelSelector")));
    const auto fields = TRY(
        ResourceSelector::parse(u"fieldSelector"_s, call.option("fieldSelector"), {u"metadata.name"_s, u"spec.title"_s, u"spec.name"_s}));
    std::vector<AlertingResource> all = TRY(kind.list(call));
    std::ranges::sort(all, {}, &AlertingResource::name);
    return Response::json(jsonBody([&](JsonWriter &json) { // a server may ignore `limit`, and each page would have to load all objects
        json.beginObject().member("kind", kind.kind + "List").member("apiVersion", call.type.apiVersion());
        json.rawMember("metadata", R"({"resourceVersion":""})").key("items").beginArray();
        for (const AlertingResource &each : all) {
            if (labels.matches(labelsOfAlertingResource(each)) &&
                fields.matches({{u"metadata.name"_s, each.name}, {u"spec.title"_s, each.title}, {u"spec.name"_s, each.title}}))
                json.raw(alertingResourceJson(call, each));
        }
        json.endArray().endObject();
    }));
}

Result<Response> readAlertingResources(const AlertingKind &kind, const ResourceCall &call)
{
    if (call.request.queryBoolean("watch"))
        return fail(ErrorCode::InvalidInput, u"alerting resources cannot be watched"_s, u"resources.MethodNotAllowed"_s);
    if (call.name.isEmpty())
        return listAlertingResources(kind, call);
    return findAlertingResource(kind, call).map([&](const AlertingResource &one) {
        return Response::json(alertingResourceJson(call, one));
    });
}

/// Only those who may use the provisioning API can set or lift a provenance.
Result<ChangedBy> changeSourceOfResource(const ResourceCall &call, const ResourceBody &body)
{
    const bool mayProvision = call.caller.role >= OrgRole::Admin, isDisabled = changeSourceOf(call.request) == ChangedBy::ApiUnmarked;
    const QString wanted = isDisabled ? QString() : body.annotations.value(provenanceAnnotation);
    if (wanted.isEmpty() || wanted == "none"_L1)
        return mayProvision && (isDisabled || body.annotations.contains(provenanceAnnotation)) ? ChangedBy::ApiUnmarked : ChangedBy::User;
    if (!mayProvision)
        return fail(ErrorCode::Forbidden,
                    u"%1: a provisioned object needs the permission alert.provisioning:write"_s.arg(provenanceAnnotation));
    return ChangedBy::Api;
}

Result<void> checkAlertingWrite(const AlertingWrite &write, const ResourcePreconditions &conditions)
{
    if (!write.present)
        return {};
    if (!conditions.resourceVersion.isEmpty() && conditions.resourceVersion != write.present->version)
        return alertingResourceChanged(*write.present);
    return checkProvenance(write.present->provenance, write.changedBy,
                           u"%1 \"%2\""_s.arg(fromUtf8(write.call.type.group().kind), write.present->title));
}

/// Unless the client asks otherwise, because a misspelt matcher would change who is notified.
Result<void> refuseUnknownFields(const ResourceCall &call, const std::vector<UnreadKey> &unknown)
{
    const QString validation = call.option("fieldValidation");
    if (unknown.empty() || validation == "Warn"_L1 || validation == "Ignore"_L1)
        return {};
    return fail(ErrorCode::InvalidInput, withLabel(unknown.front().field, unknown.front().text()));
}

Result<Response> saveAlertingResource(const AlertingKind &kind, const ResourceCall &call, const ResourceBody &body,
                                      const std::optional<AlertingResource> &present)
{
    const ChangedBy changedBy = TRY(changeSourceOfResource(call, body));
    const AlertingWrite write{call, changedBy, present};
    TRY(checkAlertingWrite(write, body.preconditions));
    const std::vector<YamlValue> documents = TRY(YamlValue::parseSent(R"({"spec":)" + body.spec.json() + '}'));
    const YamlValue spec = documents.at(0)["spec"];
    const AlertingKind::Save save = TRY(kind.read(write, body, spec));
    const std::vector<UnreadKey> unknown = spec.unreadKeys();
    TRY(refuseUnknownFields(call, unknown));
    const AlertingResource saved = TRY(save());
    Response response = Response::json(alertingResourceJson(call, saved), present ? 200 : 201);
    if (!unknown.empty() && call.option("fieldValidation") == "Warn"_L1)
        response.header("Warning", "299 - \"unknown field " + unknown.front().field.toUtf8().toPercentEncoding("[]").toStdString() + '"');
    for (QString warning : write.warnings.mid(0, 5)) // proxies limit the size of headers
        response.header("Warning",
                        "299 - \"" + warning.replace(u'"', u'\'').left(200).toUtf8().toPercentEncoding(" :;,'[]()").toStdString() + '"');
    return response;
}

Result<Response> createAlertingResource(const AlertingKind &kind, const ResourceCall &call)
{
    const ResourceBody body = TRY(resourceBodyOf(call, sentResourceDocument(call.request)));
    return saveAlertingResource(kind, call, body, std::nullopt);
}

Result<Response> replaceAlertingResource(const AlertingKind &kind, const ResourceCall &call)
{
    const ResourceBody body = TRY(resourceBodyOf(call, sentResourceDocument(call.request)));
    const AlertingResource present = TRY(findAlertingResource(kind, call));
    return saveAlertingResource(kind, call, body, present);
}

Result<Response> patchAlertingResource(const AlertingKind &kind, const ResourceCall &call)
{
    const ResourcePatch patch = TRY(ResourcePatch::of(call.request));
    const auto present = findAlertingResource(kind, call);
    if (!present)
        return patch.isApply && present.error().code == ErrorCode::NotFound ? createAlertingResource(kind, call)
                                                                            : tl::unexpected(present.error());
    const JsonDocument before = TRY(JsonDocument::parse(alertingResourceJson(call, *present)));
    const ResourceBody body = TRY(patch.appliedTo(call, before.root()));
    return saveAlertingResource(kind, call, body, *present);
}

Result<Response> removeAlertingResource(const AlertingKind &kind, const ResourceCall &call)
{
    const ResourcePreconditions conditions = TRY(deletionPreconditionsOf(call));
    const AlertingResource present = TRY(findAlertingResource(kind, call));
    const AlertingWrite write{call, call.caller.role >= OrgRole::Admin ? changeSourceOf(call.request) : ChangedBy::User, present};
    TRY(checkAlertingWrite(write, conditions));
    return kind.remove(write).map([&] { return deletionResponse(call, present.name); });
}

} // namespace

tl::unexpected<Error> alertingResourceChanged(const AlertingResource &present)
{
    return fail(ErrorCode::Conflict, u"resourceVersion: \"%1\" was changed by someone else; read it again"_s.arg(present.title));
}

void declareAlertingResources(Router &router, const std::vector<AlertingKind> &kinds)
{
    for (const AlertingKind &kind : kinds) {
        const ResourceGroup &group = *std::ranges::find(resourceGroups(), kind.kind, &ResourceGroup::kind);
        const std::string all = "/namespaces/:namespace/" + group.plural, one = all + "/:name";
        const auto add = [&](Method method, const std::string &path, auto respond) {
            addResourceRoute(
                router, group, {kind.auditKind, "name", "/apis/" + group.name + "/:version" + one},
                {method, path, Access::to(kind.actions + (method == Method::Get ? ":read" : ":write")), std::bind_front(respond, kind)});
        };
        for (const std::string &path : {'/' + group.plural, all, one})
            add(Method::Get, path, readAlertingResources);
        add(Method::Post, all, createAlertingResource);
        add(Method::Put, one, replaceAlertingResource);
        add(Method::Patch, one, patchAlertingResource);
        add(Method::Delete, one, removeAlertingResource);
    }
}

} // namespace mdash
