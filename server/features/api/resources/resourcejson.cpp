#include "features/api/resources/resourcejson.h"

#include "api/codec/jsonmembers.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "panels/upgrade/dashboardforms.h"
#include "platform/http/resourcestatus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

ResourceLabels shownResourceAnnotations(ContentKind kind, const Resource &resource)
{
    ResourceLabels annotations = resource.annotations;
    const auto add = [&](const QString &key, const QString &value) {
        if (!value.isEmpty())
            annotations.insert(key, value);
    };
    add(folderAnnotation, resource.folder);
    add(u"grafana.app/createdBy"_s, resource.createdBy);
    add(u"grafana.app/updatedBy"_s, resource.updatedBy);
    add(u"grafana.app/updatedTimestamp"_s, fromUtf8(formatTimestamp(resource.updatedAt)));
    if (kind == ContentKind::Dashboard && resource.note != "Initial save"_L1)
        add(messageAnnotation, resource.note);
    if (!resource.provider.isEmpty()) {
        add(managerAnnotation, fileManager);
        add(u"grafana.app/managerId"_s, resource.provider);
        add(u"grafana.app/sourcePath"_s, resource.file);
        add(u"grafana.app/managerAllowsEdits"_s, resource.allowsChanges ? u"true"_s : QString());
    }
    return annotations;
}

void writeDashboardResource(JsonWriter &json, const std::string &version, const Resource &resource, const JsonValue &stored)
{
    const auto spec = dashboardSpecAs(stored, version);
    if (spec)
        json.rawMember("spec", *spec);
    else
        json.key("spec").beginObject().member("title", resource.title).endObject();
    const std::string storedVersion = storedVersionOf(stored);
    json.key("status").beginObject();
    const bool isAllClassic = !storedVersion.starts_with("v2") && !version.starts_with("v2"); // classic versions are identical
    if (!spec || (storedVersion != version && !isAllClassic)) {
        json.key("conversion").beginObject().member("failed", !spec).member("storedVersion", storedVersion);
        if (!spec)
            json.member("error", spec.error().detail);
        json.endObject();
    }
    json.endObject();
}

void writePlaylistResource(JsonWriter &json, const Resource &resource, const JsonValue &items)
{
    json.key("spec").beginObject().member("title", resource.title).member("interval", resource.note).key("items").beginArray();
    for (const JsonValue &item : items.elements())
        json.beginObject().member("type", item["type"].string()).member("value", item["value"].string()).endObject();
    json.endArray().endObject().rawMember("status", "{}");
}

void writeResourceSpec(JsonWriter &json, const ResourceType &type, const Resource &resource)
{
    if (resource.data && type.content == ContentKind::Folder) {
        writeText(json.key("spec").beginObject().member("title", resource.title), "description", *resource.data);
        json.endObject().rawMember("status", "{}");
        return;
    }
    const auto data = JsonDocument::parse(resource.data ? std::string_view(*resource.data) : std::string_view(""));
    if (!data)
        json.rawMember("spec", "{}");
    else if (type.content == ContentKind::Dashboard)
        writeDashboardResource(json, type.version, resource, data->root());
    else
        writePlaylistResource(json, resource, data->root());
}

} // namespace

ResourceLabels shownResourceLabels(const Resource &resource)
{
    ResourceLabels labels = resource.labels;
    labels.insert(internalIdLabel, QString::number(resource.id));
    return labels;
}

std::string specWithoutIdentity(const JsonValue &spec)
{
    return jsonBody([&](JsonWriter &json) {
        json.beginObject();
        for (const auto &[key, value] : spec.members()) {
            if (key != "id" && key != "uid" && key != "version")
                json.rawMember(key, value.json());
        }
        json.endObject();
    });
}

std::string resourceJson(const ResourceType &type, OrgId orgId, const Resource &resource)
{
    return jsonBody([&](JsonWriter &json) {
        json.beginObject().member("kind", type.group().kind).member("apiVersion", type.apiVersion()).key("metadata").beginObject();
        json.member("name", resource.name).member("namespace", namespaceOf(orgId));
        if (resource.seq != 0)
            json.member("resourceVersion", std::to_string(resource.seq));
        if (resource.id != 0) {
            json.member("uid", resource.uid(type.content)).member("generation", resource.generation);
            json.member("creationTimestamp", formatTimestamp(resource.createdAt));
            if (resource.isDeleted())
                json.member("deletionTimestamp", formatTimestamp(resource.updatedAt));
            json.rawMember("labels", resourceLabelsJson(shownResourceLabels(resource)));
            json.rawMember("annotations", resourceLabelsJson(shownResourceAnnotations(type.content, resource)));
        }
        writeResourceSpec(json.endObject(), type, resource);
        json.endObject();
    });
}

} // namespace mdash
