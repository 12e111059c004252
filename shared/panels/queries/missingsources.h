#pragma once

#include "panels/queries/datasourcelist.h"

#include <set>

namespace mdash {

/// A dashboard's reference to a data source.
struct NamedSource
{
    SourceRef ref;
    std::string type; // given in any reference with that name, or inferred from the query language; may be empty
    std::set<qint64> panels;
};

/// A data source that a dashboard refers to but that does not exist here, as is common in published dashboards.
struct MissingSource
{
    std::string name, type;
    std::size_t panels = 0;
    std::vector<DataSourceEntry> candidates;
    std::string uid; // uid of the substitute; empty if there is none, or if a user has to choose
    bool isChosen = false;
};

/// A user's choice of the data source `uid` as the substitute for a missing one.
struct SourceChoice
{
    std::string name, type, uid;
};

/// Returns the distinct data sources of the queries, variables and annotations of @p dashboard, except those selected by a variable.
[[nodiscard]] std::vector<NamedSource> namedSources(const DashboardModel &dashboard);

/// A data source as it was before it was deleted or renamed.
struct FormerSource : DataSourceEntry
{
    std::int64_t removedAt = 0; // database ms
};

/// What decides about substitutes.
struct SubstituteRules
{
    /// If they are unknown, the default data source is not guessed, because it might contradict a choice.
    std::optional<std::vector<SourceChoice>> choices;
    std::vector<FormerSource> former{}; // nothing is guessed for the uid or name of one of these
    bool guesses = true;
};

/// Adds a substitute to @p sources for each of @p named that is missing. It is the chosen data source, or else a guess: the only one of the
/// type, or else the default one of the type.
std::vector<MissingSource> addSubstitutes(DataSourceList &sources, const std::vector<NamedSource> &named, const SubstituteRules &rules);

} // namespace mdash
