#include "features/alerting/convert/convertroutes.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/files/yamltext.h"
#include "features/alerting/routing/provenance.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "platform/config/settings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// One of the headers X-Grafana-Alerting-*.
class ConversionHeader
{
public:
    ConversionHeader(const Request &request, const std::string &suffix)
        : m_name("X-Grafana-Alerting-" + suffix), m_value(fromUtf8(request.headerList(lowered(m_name))).trimmed())
    {}

    [[nodiscard]] QString text(const QString &fallback = {}) const { return m_value.isEmpty() ? fallback : m_value; }

    [[nodiscard]] Result<bool> boolean() const
    {
        const bool isTrue = QStringList{u"true"_s, u"t"_s, u"1"_s}.contains(m_value, Qt::CaseInsensitive);
        if (isTrue || QStringList{u"false"_s, u"f"_s, u"0"_s, QString()}.contains(m_value, Qt::CaseInsensitive))
            return isTrue;
        return expected(u"true | false"_s);
    }

    [[nodiscard]] Result<Labels> labels() const
    {
        Labels labels;
        for (const QString &pair : m_value.split(u',', Qt::SkipEmptyParts)) {
            const QString name = pair.section(u'=', 0, 0).trimmed(), value = pair.section(u'=', 1).trimmed();
            if (name.isEmpty() || value.isEmpty())
                return expected(u"key=value,key2=value2"_s);
            labels[name.toStdString()] = value.toStdString();
        }
        return labels;
    }

    [[nodiscard]] Result<std::string> notificationSettings() const
    {
        if (m_value.isEmpty())
            return std::string();
        if (const auto json = JsonDocument::parse(m_value.toStdString()); json && json->root().isObject())
            return json->root().json();
        return expected(uR"({"receiver": "…"})"_s);
    }

private:
    [[nodiscard]] tl::unexpected<Error> expected(const QString &form) const
    {
        return fail(ErrorCode::InvalidInput,
                    withLabel(fromUtf8(m_name), userText("validation.expectedGot", u"expected %1, got %2"_s, form, m_value.left(100))),
                    u"alerting.invalidHeaderValue"_s);
    }

    std::string m_name;
    QString m_value;
};

Result<ConversionOptions> readConversionOptions(const Request &request, ConversionOptions options)
{
    options.sourceUid = ConversionHeader(request, "Datasource-UID").text(options.sourceUid);
    if (options.sourceUid.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    userText("convert.sourceMissing", u"Missing datasource UID header: X-Grafana-Alerting-Datasource-UID"_s),
                    u"alerting.datasourceUIDHeaderMissing"_s);
    options.targetUid = ConversionHeader(request, "Target-Datasource-UID").text(options.sourceUid);
    options.pausesAlertRules = TRY(ConversionHeader(request, "Alert-Rules-Paused").boolean());
    options.pausesRecordingRules = TRY(ConversionHeader(request, "Recording-Rules-Paused").boolean());
    options.extraLabels = TRY(ConversionHeader(request, "Extra-Labels").labels());
    options.notificationSettings = TRY(ConversionHeader(request, "Notification-Settings").notificationSettings());
    options.isEditable = changeSourceOf(request) == ChangedBy::ApiUnmarked;
    return options;
}

ConvertService::Selection selectedGroups(const Request &request)
{
    return {ConversionHeader(request, "Folder-UID").text(), request.param("namespace"), request.param("group")};
}

/// The body is one group if the path has a namespace, and otherwise lists of groups by namespace.
Result<ConvertService::ByNamespace<YamlValue>> readPostedGroups(const Request &request)
{
    const auto json = JsonDocument::parse(request.body); // YAML lacks JSON's escapes for surrogate pairs
    const std::vector<YamlValue> documents = TRY(YamlValue::parseSent(json ? json->root().json() : request.body));
    if (documents.size() != 1)
        return fail(ErrorCode::InvalidInput,
                    userText("convert.notOneDocument", u"expected one YAML or JSON document, got %1"_s, documents.size()));
    if (const QString name = request.param("namespace"); !name.isEmpty())
        return ConvertService::ByNamespace<YamlValue>{{name, documents}};
    ConvertService::ByNamespace<YamlValue> groups;
    const auto namespaces = TRY(documents.front().mapping());
    for (const auto &[name, list] : namespaces)
        groups[name] = TRY(list.list());
    return groups;
}

void writeNamespaces(JsonWriter &json, const ConvertService::ByNamespace<AlertRuleGroup> &namespaces)
{
    json.beginObject();
    for (const auto &[name, groups] : namespaces) {
        json.key(name.toStdString()).beginArray();
        for (const AlertRuleGroup &group : groups)
            writePrometheusGroup(json, group);
        json.endArray();
    }
    json.endObject();
}

Response conversionAccepted()
{
    return Response::json(R"({"status":"success","errorType":"","error":""})", 202);
}

} // namespace

ConvertRoutes::ConvertRoutes(ConvertService &service, const Settings &settings) : m_service(service)
{
    const QString section = u"unified_alerting.prometheus_conversion"_s;
    m_defaults.sourceUid = settings.text(section, u"default_datasource_uid"_s);
    m_defaults.queryOffset = std::chrono::ceil<std::chrono::seconds>(settings.duration(section, u"rule_query_offset"_s));
}

void ConvertRoutes::declare(Router &router)
{
    const auto read = Access::to("alert.rules:read"), write = Access::to("alert.rules:write");
    const Effect changes = Effect::writes({"rule-group", "namespace"});
    for (const std::string all : {"/api/convert/prometheus/config/v1/rules", "/api/convert/api/prom/rules"}) {
        const std::string oneNamespace = all + "/:namespace", oneGroup = oneNamespace + "/:group";
        for (const std::string &path : {all, oneNamespace, oneGroup})
            router.add(inBulk({Method::Get, path, read, 1_KiB, handler(this, &ConvertRoutes::get)}));
        for (const std::string &path : {all, oneNamespace})
            router.add({Method::Post, path, write, changes.worded(userText("auditAction.saved", u"{actor} saved {object}"_s)), 16_MiB,
                        handler(this, &ConvertRoutes::post)});
        for (const std::string &path : {oneNamespace, oneGroup})
            router.add({Method::Delete, path, write, changes, 1_KiB, handler(this, &ConvertRoutes::remove)});
    }
}

Result<Response> ConvertRoutes::get(const Request &request, const Principal &caller)
{
    const ConvertService::Selection selection = selectedGroups(request);
    const auto namespaces = TRY(m_service.list(caller, selection));
    std::string text = jsonBody([&](JsonWriter &json) {
        if (selection.group.isEmpty())
            writeNamespaces(json, namespaces);
        else
            writePrometheusGroup(json, namespaces.begin()->second.front());
    });
    if (lowered(request.headerList("accept")).find("application/json") != std::string::npos)
        return Response::json(std::move(text));
    const JsonDocument document = TRY(parseWithRules(text));
    return Response{.contentType = "text/yaml; charset=utf-8", .body = yamlText(document.root())};
}

Result<Response> ConvertRoutes::post(const Request &request, const Principal &caller)
{
    const ConversionOptions options = TRY(readConversionOptions(request, m_defaults));
    const auto groups = TRY(readPostedGroups(request));
    return m_service.save(caller, selectedGroups(request).parentUid, groups, options).map(conversionAccepted);
}

Result<Response> ConvertRoutes::remove(const Request &request, const Principal &caller)
{
    return m_service.remove(caller, selectedGroups(request)).map(conversionAccepted);
}

} // namespace mdash
