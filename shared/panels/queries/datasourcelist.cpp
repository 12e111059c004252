#include "panels/queries/datasourcelist.h"

#include "base/utf8.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

DataSourceList::DataSourceList(std::vector<DataSourceEntry> entries) : m_entries(std::move(entries))
{
    std::stable_sort(m_entries.begin(), m_entries.end(), [](const auto &a, const auto &b) { return a.name < b.name; });
}

const DataSourceEntry *DataSourceList::find(const SourceRef &ref) const
{
    if (const auto found = m_standIns.find({ref.uid, ref.type}); found != m_standIns.end())
        return &m_entries[found->second];
    const bool isUnknownVariable = ref.uid.starts_with('$') || ref.uid.starts_with("[[");
    if (ref.uid.empty() || ref.uid == "default" || isUnknownVariable)
        return defaultOf(ref.type);
    for (const auto member : {&DataSourceEntry::uid, &DataSourceEntry::name}) {
        const auto found = std::find_if(m_entries.begin(), m_entries.end(), [&](const auto &entry) { return entry.*member == ref.uid; });
        if (found != m_entries.end())
            return &*found;
    }
    return nullptr;
}

void DataSourceList::standIn(const SourceRef &ref, const std::string &uid)
{
    if (const auto found = std::ranges::find(m_entries, uid, &DataSourceEntry::uid); found != m_entries.end())
        m_standIns[{ref.uid, ref.type}] = static_cast<std::size_t>(found - m_entries.begin());
}

std::vector<DataSourceEntry> DataSourceList::ofType(std::string_view type) const
{
    std::vector<DataSourceEntry> found;
    std::copy_if(m_entries.begin(), m_entries.end(), std::back_inserter(found),
                 [type](const auto &entry) { return plainSourceType(entry.type) == plainSourceType(type); });
    return found;
}

const DataSourceEntry *DataSourceList::defaultOf(std::string_view type) const
{
    const DataSourceEntry *first = nullptr;
    for (const DataSourceEntry &entry : m_entries) {
        if (!type.empty() && plainSourceType(entry.type) != plainSourceType(type))
            continue;
        if (entry.isDefault)
            return &entry;
        if (!first && !type.empty())
            first = &entry;
    }
    return first;
}

Error sourceNotFound(const SourceRef &ref)
{
    const std::string &named = ref.uid.empty() ? ref.type : ref.uid;
    return {ErrorCode::NotFound,
            named.empty() ? userText("datasources.notFound", u"Data source not found"_s)
                          : userText("panels.dataSourceNotFound", u"Data source not found: %1"_s, named),
            u"datasources.notFound"_s,
            {}};
}

std::string_view plainSourceType(std::string_view type)
{
    static const std::map<std::string_view, std::string_view> plain{{"grafana-postgresql-datasource", "postgres"},
                                                                    {"grafana-testdata-datasource", "testdata"},
                                                                    {"grafana-opensearch-datasource", "opensearch"},
                                                                    {"grafana-mysql-datasource", "mysql"},
                                                                    {"mariadb", "mysql"}};
    const auto found = plain.find(type);
    return found == plain.end() ? type : found->second;
}

QueryLanguage queryLanguageOf(std::string_view type)
{
    static constexpr std::array<std::pair<std::string_view, QueryLanguage>, 12> languages = {
        {{"prometheus", QueryLanguage::PromQl},
         {"victoriametrics-metrics-datasource", QueryLanguage::PromQl},
         {"metrics-dashboard-self", QueryLanguage::PromQl},
         {"loki", QueryLanguage::LogQl},
         {"influxdb", QueryLanguage::InfluxQl},
         {"postgres", QueryLanguage::Sql},
         {"graphite", QueryLanguage::Graphite},
         {"elasticsearch", QueryLanguage::Lucene},
         {"opensearch", QueryLanguage::Lucene},
         {"mysql", QueryLanguage::MySql},
         {"mssql", QueryLanguage::Sql},
         {"grafana-clickhouse-datasource", QueryLanguage::Sql}}};
    type = plainSourceType(type);
    const auto found = std::find_if(languages.begin(), languages.end(), [type](const auto &one) { return one.first == type; });
    return found == languages.end() ? QueryLanguage::None : found->second;
}

} // namespace mdash
