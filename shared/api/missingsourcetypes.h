#pragma once

#include "api/described.h"
#include "panels/queries/missingsources.h"

namespace mdash {

/// Response of POST /api/dashboards/missing-datasources.
struct MissingSourceList
{
    std::vector<MissingSource> missing;
};

/// PUT /api/dashboards/uid/:uid/datasources: replaces all data source choices of the dashboard.
struct SourceChoiceList
{
    std::vector<SourceChoice> choices;
};

template<>
inline constexpr auto members<DataSourceEntry> = std::tuple{member("uid", &DataSourceEntry::uid), member("name", &DataSourceEntry::name)};
template<>
inline constexpr auto members<MissingSource> =
    std::tuple{member("name", &MissingSource::name),     member("type", &MissingSource::type),
               member("panels", &MissingSource::panels), member("candidates", &MissingSource::candidates),
               member("uid", &MissingSource::uid),       member("isChosen", &MissingSource::isChosen)};
template<>
inline constexpr auto members<MissingSourceList> = std::tuple{member("missing", &MissingSourceList::missing)};
template<>
inline constexpr auto members<SourceChoice> =
    std::tuple{sparse("name", &SourceChoice::name), sparse("type", &SourceChoice::type), member("uid", &SourceChoice::uid)};
template<>
inline constexpr auto members<SourceChoiceList> = std::tuple{member("choices", &SourceChoiceList::choices)};

} // namespace mdash
