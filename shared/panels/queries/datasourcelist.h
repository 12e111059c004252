#pragma once

#include "panels/dashboardmodel.h"
#include "panels/variables/interpolate.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mdash {

/// A data source as dashboards refer to it.
struct DataSourceEntry
{
    std::string uid;
    std::string name;
    std::string type;
    bool isDefault = false;
    std::string minInterval{}; // least distance of points that makes sense, "15s"; empty = any
    std::int64_t id = 0, version = 0; // 0 for a built-in one
    std::int64_t createdAt = 0; // database ms
    std::vector<std::string> formerNames{};
    [[nodiscard]] bool wasNamed(const std::string &text) const { return std::ranges::count(formerNames, text) > 0; }
    friend bool operator==(const DataSourceEntry &, const DataSourceEntry &) = default;
};

/// The data sources of an organisation that a viewer's panels may use. A plain value, sorted by name.
class DataSourceList
{
public:
    DataSourceList() = default;
    explicit DataSourceList(std::vector<DataSourceEntry> entries);

    /// The source that @p ref means once its variables are replaced: by uid, name or else former name. An empty uid, and a variable that
    /// nobody could replace, mean the default source of its type. nullptr if there is none.
    [[nodiscard]] const DataSourceEntry *find(const SourceRef &ref) const;
    /// With the former ones of freeze().
    [[nodiscard]] std::vector<DataSourceEntry> ofType(std::string_view type) const;
    [[nodiscard]] const std::vector<DataSourceEntry> &all() const { return m_entries; }

    /// From now on @p ref means the source with @p uid, if there is one.
    void standIn(const SourceRef &ref, const std::string &uid);
    /// Keeps each implicit choice of a data source as it was at @p time, in database ms. One that would have chosen one of @p former finds
    /// nothing instead of the next one, and data sources that are newer come last.
    void freeze(std::vector<DataSourceEntry> former, std::int64_t time);

private:
    [[nodiscard]] const DataSourceEntry *defaultOf(std::string_view type) const;

    std::vector<DataSourceEntry> m_entries, m_former;
    std::optional<std::int64_t> m_frozenAt;
    std::map<std::pair<std::string, std::string>, std::size_t> m_standIns; // uid and type of a reference -> index of an entry
};

/// NotFound that names what @p ref asks for; for who got nothing from find().
[[nodiscard]] Error sourceNotFound(const SourceRef &ref);

[[nodiscard]] constexpr bool isSql(QueryLanguage language)
{
    return language == QueryLanguage::Sql || language == QueryLanguage::MySql || language == QueryLanguage::ClickHouseSql;
}

[[nodiscard]] constexpr bool isFormLanguage(QueryLanguage language)
{
    return language >= QueryLanguage::AlertMatchers;
}

/// One id for a kind of data source that has several.
[[nodiscard]] std::string_view plainSourceType(std::string_view type);

/// The language of the queries of a kind of data source.
[[nodiscard]] QueryLanguage queryLanguageOf(std::string_view dataSourceType);

} // namespace mdash
