#include "features/api/frontend/frontendsettingsroutes.h"

#include "api/codec/describedjson.h"
#include "base/duration.h"
#include "features/api/frontend/panelkinds.h"
#include "features/datasources/datasources/builtinsources.h"
#include "features/datasources/datasources/datasourcereader.h"
#include "features/datasources/datasources/datasourcetypes.h"
#include "features/datasources/datasources/replicaurls.h"
#include "features/views/rendering/rendererprogram.h"
#include "panels/sourcetypes/sourcetype.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void writePanels(JsonWriter &json)
{
    json.key("panels").beginObject();
    int sort = 1;
    for (const PanelKind &panel : panelKinds) {
        json.key(panel.id).beginObject().member("id", panel.id).member("name", panel.name).member("sort", sort++);
        json.member("hideFromList", panel.isOld()).rawMember("info", R"({"description":"","version":""})");
        json.member("skipDataQuery", panel.id == "text" || panel.id == "dashlist").member("baseUrl", "").member("signature", "internal");
        json.member("module", "").member("state", "").endObject();
    }
    json.endObject();
}

void writeBuiltInSource(JsonWriter &json, std::string_view name, std::string_view uid, std::string_view type)
{
    json.key(name).beginObject().member("id", -1).member("uid", uid).member("name", name).member("type", type);
    json.key("meta").beginObject().member("id", type).member("name", name).member("builtIn", true).endObject();
    json.member("isDefault", false).member("readOnly", true).rawMember("jsonData", "{}").endObject();
}

void writeSource(JsonWriter &json, DataSource source, const QString &subUrl)
{
    setReplicaUrls(source, {}); // hidden, as the URL is
    json.key(source.name.toStdString()).beginObject();
    json.member("id", source.id.value).member("uid", source.uid).member("name", source.name).member("type", source.type);
    json.key("meta").beginObject().member("id", source.type).member("name", dataSourceTypeName(source.type)).member("type", "datasource").endObject();
    json.member("isDefault", source.isDefault).member("readOnly", source.isReadOnly).member("access", source.access);
    json.member("url", u"%1/api/datasources/proxy/uid/%2"_s.arg(subUrl, source.uid)).member("preload", false).member("module", "");
    if (!source.formerNames.empty())
        json.rawMember("formerNames", jsonOf(source.formerNames));
    json.rawMember("jsonData", source.jsonData).endObject();
}

void writeBuild(JsonWriter &json, const FrontendFacts &facts, const Principal &caller)
{
    const auto shown = [&](const std::string &version) { return facts.visibility.shown(version, caller); };
    json.key("buildInfo").beginObject().member("hideVersion", facts.visibility.isHiddenFrom(caller));
    json.member("version", shown(facts.compatibilityVersion)).member("productVersion", shown(facts.productVersion));
    json.member("commit", shown(facts.commit)).member("buildstamp", 0).member("edition", "Open Source");
    json.member("latestVersion", "").member("hasUpdate", false).member("env", facts.isProduction ? "production" : "development").endObject();
}

void writeLicence(JsonWriter &json, const LicenceStatus &status)
{
    json.key("licenseInfo").beginObject().member("expiry", status.licence ? status.licence->validUntil : 0);
    json.member("stateInfo", status.isInstalled ? status.message : UserText()).member("licenseUrl", "");
    json.member("edition", status.isValid() ? "Licensed" : "Open Source").rawMember("enabledFeatures", "{}").endObject();
}

void writeSwitches(JsonWriter &json, const FrontendFacts &facts)
{
    json.member("appUrl", facts.appUrl).member("appSubUrl", facts.subUrl).member("allowOrgCreate", facts.allowsOrgCreate);
    json.member("autoAssignOrg", facts.autoAssignsOrg).member("anonymousEnabled", facts.acceptsAnonymous);
    json.member("disableUserSignUp", true).member("viewersCanEdit", facts.viewersCanEdit);
    json.member("editorsCanAdmin", facts.editorsCanAdmin).member("rbacEnabled", true).member("exploreEnabled", true);
    json.member("unifiedAlertingEnabled", true).member("alertingEnabled", false).member("liveEnabled", facts.hasLive);
    json.member("expressionsEnabled", true).member("rendererAvailable", !rendererProgram().isEmpty()).member("rendererVersion", "");
    json.member("minRefreshInterval", formatDuration(facts.minRefreshInterval)).rawMember("pluginsToPreload", "[]");
    facts.writeSignIn(json);
    json.key("featureToggles").beginObject();
    for (const QString &toggle : facts.featureToggles)
        json.member(toggle.toStdString(), true);
    json.endObject();
}

} // namespace

void FrontendSettingsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/frontend/settings", Access::signedIn(), 0, handler(this, &FrontendSettingsRoutes::settings)});
}

Result<Response> FrontendSettingsRoutes::settings(const Request &, const Principal &caller)
{
    return m_sources.list(caller.orgId).map([&](const std::vector<DataSource> &sources) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            QString defaultSource = u"-- Grafana --"_s; // the name that clients know the built-in source by
            json.beginObject().key("datasources").beginObject();
            writeBuiltInSource(json, "-- Grafana --", "grafana", "datasource");
            writeBuiltInSource(json, "Self metrics", "self", selfMetricsType);
            writeBuiltInSource(json, "-- Mixed --", "-- Mixed --", "mixed");
            writeBuiltInSource(json, "-- Dashboard --", "-- Dashboard --", "dashboard");
            for (const DataSource &source : sources) {
                if (caller.role == OrgRole::None)
                    break;
                writeSource(json, shownTo(caller, source), m_facts.subUrl);
                if (source.isDefault)
                    defaultSource = source.name;
            }
            json.endObject().member("defaultDatasource", defaultSource);
            json.rawMember("datasourceTypes", sourceTypeSummariesJson());
            writePanels(json);
            writeBuild(json, m_facts, caller);
            writeLicence(json, m_licences.current().value_or(LicenceStatus{})); // what is wrong with it stops nobody
            writeSwitches(json, m_facts);
            json.rawMember("dashboardCapabilities", m_facts.capabilities).endObject();
        }));
    });
}

} // namespace mdash
