#include "features/api/resources/resourcebody.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/dashboards/dashboards/requestbody.h"
#include "platform/crypto/random.h"
#include "platform/http/resourcestatus.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<ResourceLabels> sentResourceLabels(const JsonValue &metadata, std::string_view member)
{
    constexpr std::size_t maxBytes = 1u << 20;
    static const QString word = u"[A-Za-z0-9]([\\w.-]{0,61}[A-Za-z0-9])?"_s;
    static const QRegularExpression keyForm(u"\\A([A-Za-z0-9.-]{1,253}/)?%1\\z"_s.arg(word)), valueForm(u"\\A(%1)?\\z"_s.arg(word));
    const QString field = u"metadata."_s + fromUtf8(member), expected = u"at most 63 letters, digits and inner '-', '_', '.'"_s;
    ResourceLabels labels;
    std::size_t bytes = 0;
    for (const auto &[key, value] : metadata[member].members()) {
        const QString name = fromUtf8(key);
        bytes += key.size() + value.string().size();
        if (bytes > maxBytes)
            return resourceInvalid(field, u"expected at most 1 MiB, got more"_s);
        if (member == "annotations" && name.startsWith("grafana.com/"_L1) &&
            name.count(u'/') > 1) // derived by Grafana, such as inUse/routes
            continue;
        if (!keyForm.match(name).hasMatch())
            return resourceInvalid(field, u"expected keys of %1 after an optional domain/, got \"%2\""_s.arg(expected, name.left(80)));
        if (!value.isString() && !value.isNull())
            return badRequestData(u"%1.%2: expected a string, got %3"_s.arg(field, name, shownValue(key, value)));
        if (member == "labels" && name != ruleGroupLabel && !valueForm.match(value.text()).hasMatch())
            return resourceInvalid(field, u"%1: expected %2, got %3"_s.arg(name, expected, shownValue(key, value)));
        labels.insert(name, value.text());
    }
    return labels;
}

void takeServerMetadata(ResourceBody &body, ContentKind kind)
{
    body.labels.remove(internalIdLabel);
    if (kind != ContentKind::Playlist)
        body.folder = body.annotations.take(folderAnnotation);
    if (body.folder == "general"_L1)
        body.folder.clear();
    if (kind == ContentKind::Dashboard)
        body.message = body.annotations.take(messageAnnotation).left(500);
    QStringList derived{u"createdBy"_s, u"updatedBy"_s, u"updatedTimestamp"_s};
    if (body.annotations.value(managerAnnotation) == fileManager)
        derived << u"managedBy"_s << u"managerId"_s << u"managerAllowsEdits"_s << u"sourcePath"_s;
    for (const QString &name : derived)
        body.annotations.remove(u"grafana.app/"_s + name);
}

} // namespace

Result<ResourceBody> ResourceBody::read(const ResourceType &type, OrgId orgId, const QString &named, const JsonDocument &document)
{
    ResourceBody body{document};
    BodyReader root(document.root());
    if (const QString version = root.text("apiVersion"); !version.isEmpty() && version != fromUtf8(type.apiVersion()))
        root.refuse("apiVersion", fromUtf8(type.apiVersion()));
    if (const QString kind = root.text("kind").remove("WithAccessInfo"_L1); !kind.isEmpty() && kind != fromUtf8(type.group().kind))
        root.refuse("kind", fromUtf8(type.group().kind));
    body.spec = root.requiredObject("spec");
    const JsonValue metadata = root.object("metadata");
    BodyReader meta(metadata, u"metadata"_s);
    body.name = meta.text("name");
    if (!named.isEmpty() && !body.name.isEmpty() && body.name != named)
        meta.refuse("name", u"\"%1\" as in the URL"_s.arg(named));
    if (const QString space = meta.text("namespace"); !space.isEmpty() && organisationOfNamespace(space) != orgId)
        meta.refuse("namespace", u"\"%1\" as in the URL"_s.arg(fromUtf8(namespaceOf(orgId))));
    const QString prefix = meta.text("generateName");
    body.preconditions = {meta.text("uid"), meta.text("resourceVersion")};
    static_cast<void>(meta.object("labels"));
    static_cast<void>(meta.object("annotations"));
    TRY(root.done());
    if (metadata.isObject())
        TRY(meta.done());

    if (!named.isEmpty())
        body.name = named;
    if (body.name.isEmpty() && prefix.isEmpty() && !type.alertingKind)
        return resourceInvalid(u"metadata.name"_s, u"expected a name or a generateName, got neither"_s);
    if (body.name.isEmpty() && !prefix.isEmpty())
        body.name = prefix.left(30) + randomUid().left(10).toLower();
    const auto labels = TRY(sentResourceLabels(metadata, "labels"));
    const auto annotations = TRY(sentResourceLabels(metadata, "annotations"));
    body.labels = labels;
    body.annotations = annotations;
    takeServerMetadata(body, type.content);
    return body;
}

QString sentMediaType(const Request &request)
{
    return fromUtf8(request.header("content-type")).section(u';', 0, 0).trimmed().toLower();
}

Result<JsonDocument> sentResourceDocument(const Request &request)
{
    const QString media = sentMediaType(request);
    if (media.endsWith("json"_L1))
        return request.json();
    if (!media.isEmpty() && !media.endsWith("yaml"_L1)) // Kubernetes clients may omit the media type
        return fail(ErrorCode::UnsupportedMedia, u"Content-Type: expected application/json or application/yaml, got "_s + media.left(80));
    if (auto json = JsonDocument::parse(request.body); json || media.isEmpty())
        return json;
    return jsonOrYamlOf(request);
}

} // namespace mdash
