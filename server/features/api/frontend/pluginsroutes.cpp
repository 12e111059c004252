#include "features/api/frontend/pluginsroutes.h"

#include "base/utf8.h"
#include "features/api/frontend/panelkinds.h"
#include "features/datasources/datasources/datasourcetypes.h"
#include "panels/queries/datasourcelist.h"
#include "panels/sourcetypes/sourcetype.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct Plugin
{
    std::string id, name;
    std::string_view type; // "datasource" or "panel"
    std::string category;
    QString logo;
};

const std::vector<Plugin> &plugins()
{
    static const std::vector<Plugin> all = [] {
        std::vector<Plugin> made;
        for (const SourceType &source : sourceTypes()) {
            if (source.isSupported() && !source.category.empty())
                made.push_back({source.id, source.name.toStdString(), "datasource", source.category, dataSourceLogo(fromUtf8(source.id))});
        }
        for (const PanelKind &panel : panelKinds)
            made.push_back({std::string(panel.id), std::string(panel.name), "panel", {}, u"public/img/panel.svg"_s});
        std::ranges::sort(made, {}, &Plugin::name);
        return made;
    }();
    return all;
}

/// The members that the list and a single answer share; leaves the object open.
void beginPlugin(JsonWriter &json, const Plugin &plugin, const std::string &version)
{
    json.beginObject().member("name", plugin.name).member("type", plugin.type).member("id", plugin.id).member("enabled", true).member("pinned", false);
    json.key("info").beginObject().rawMember("author", R"({"name":"Metrics Dashboard","url":""})").member("description", "");
    json.rawMember("links", "[]").key("logos").beginObject().member("small", plugin.logo).member("large", plugin.logo).endObject();
    json.rawMember("build", "{}").rawMember("screenshots", "[]").member("version", version).member("updated", "").endObject();
    json.rawMember("dependencies", R"({"grafanaDependency":"","grafanaVersion":"*","plugins":[]})").member("latestVersion", "");
    json.member("hasUpdate", false).member("defaultNavUrl", "/plugins/" + plugin.id + "/").member("category", plugin.category).member("state", "");
    json.member("signature", "internal").member("signatureType", "").member("signatureOrg", "");
}

} // namespace

void PluginsRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/plugins", Access::signedIn(), 0, handler(this, &PluginsRoutes::list)});
    router.add({Method::Get, "/api/plugins/:id/settings", Access::signedIn(), 0, handler(this, &PluginsRoutes::one)});
    router.add({Method::Get, "/api/datasource-types", Access::signedIn(), 0,
                [](const Request &, const Principal &) { return Result<Response>(Response::json(sourceTypesJson())); }});
}

Result<Response> PluginsRoutes::list(const Request &request, const Principal &caller)
{
    const std::string type = request.query("type").value_or(QString()).toStdString();
    const bool isForeignOnly = request.query("core") == u"0"_s;
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginArray();
        for (const Plugin &plugin : plugins()) {
            if (isForeignOnly || (!type.empty() && plugin.type != type))
                continue;
            beginPlugin(json, plugin, m_visibility.shown(m_version, caller));
            json.endObject();
        }
        json.endArray();
    }));
}

Result<Response> PluginsRoutes::one(const Request &request, const Principal &caller)
{
    const std::string id = request.param("id").toStdString();
    const auto found = std::ranges::find(plugins(), plainSourceType(id), &Plugin::id);
    if (found == plugins().end())
        return fail(ErrorCode::NotFound, userText("plugins.notFound", u"Plugin not found, no installed plugin with that id"_s));
    return Response::json(jsonBody([&](JsonWriter &json) {
        beginPlugin(json, *found, m_visibility.shown(m_version, caller));
        json.member("module", "").member("baseUrl", "public").rawMember("includes", "null").rawMember("jsonData", "{}");
        json.rawMember("secureJsonFields", "{}").endObject();
    }));
}

} // namespace mdash
