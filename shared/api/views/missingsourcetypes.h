#pragma once

#include "api/codec/described.h"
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
inline constexpr auto members<DataSourceEntry> = MemberList{member("uid", &DataSourceEntry::uid), member("name", &DataSourceEntry::name)};
template<>
inline constexpr auto members<MissingSource> =
    MemberList{member("name", &MissingSource::name),     member("type", &MissingSource::type),
               member("panels", &MissingSource::panels), member("candidates", &MissingSource::candidates),
               member("uid", &MissingSource::uid),       member("isChosen", &MissingSource::isChosen)};
template<>
inline constexpr auto members<MissingSourceList> = MemberList{member("missing", &MissingSourceList::missing)};
template<>
inline constexpr auto members<SourceChoice> =
    MemberList{sparse("name", &SourceChoice::name), sparse("type", &SourceChoice::type), member("uid", &SourceChoice::uid)};
template<>
inline constexpr auto members<SourceChoiceList> = MemberList{member("choices", &SourceChoiceList::choices)};

} // namespace mdash
