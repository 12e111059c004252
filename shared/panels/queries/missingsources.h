#pragma once

#include "panels/queries/datasourcelist.h"

#include <set>

namespace mdash {

/// A data source as a dashboard names it.
struct NamedSource
{
    SourceRef ref;
    std::string type; // stated anywhere with that name, or told by the language of its queries; may be empty
    std::set<qint64> panels;
};

/// A data source that a dashboard names and that is not here, as those of a published dashboard's author.
struct MissingSource
{
    std::string name, type;
    std::size_t panels = 0;
    std::vector<DataSourceEntry> candidates;
    std::string uid; // of the candidate that stands in; empty if there is none, or if somebody has to choose
    bool isChosen = false;
};

/// Somebody's word that the data source `uid` stands in for a missing one.
struct SourceChoice
{
    std::string name, type, uid;
};

/// What the queries, variables and annotations of @p dashboard name, each once; not what a data source variable chooses.
[[nodiscard]] std::vector<NamedSource> namedSources(const DashboardModel &dashboard);

/// Gives each of @p named that @p sources lacks a stand-in there: the chosen one, else the only, else the default data source of its
/// type. Where @p choices are not known, the default is not taken, since it may be against a choice.
std::vector<MissingSource> addStandIns(DataSourceList &sources, const std::vector<NamedSource> &named,
                                       const std::optional<std::vector<SourceChoice>> &choices);

} // namespace mdash
