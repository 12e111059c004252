#include "features/datasources/datasources/builtinsources.h"

namespace mdash {
namespace {

DataSourceSettings create(std::string uid, std::string type, std::string name, std::string jsonData)
{
    DataSourceSettings settings;
    settings.uid = std::move(uid);
    settings.type = std::move(type);
    settings.name = std::move(name);
    settings.jsonData = std::move(jsonData);
    return settings;
}

} // namespace

const std::vector<DataSourceSettings> &builtInDataSources()
{
    static const std::vector<DataSourceSettings> sources{
        create("self", selfMetricsType, "Self metrics", R"({"timeInterval":"15s"})"),
        create("grafana", "datasource", "-- Grafana --", "{}"),
    };
    return sources;
}

DataSourceRegistry::Settings builtInDataSource(OrgId orgId, const DataSourceRef &ref)
{
    if (ref.id.isSet() || ref.uid.empty())
        return nullptr;
    for (const DataSourceSettings &source : builtInDataSources()) {
        if (source.uid != ref.uid && source.name != ref.uid)
            continue;
        auto settings = std::make_shared<DataSourceSettings>(source);
        settings->orgId = orgId;
        return settings;
    }
    return nullptr;
}

} // namespace mdash
