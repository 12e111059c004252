#pragma once

#include "panels/upgrade/jsontree.h"

#include <map>

/// Dashboards of schema v2. Pure functions that take any JSON; but for the first three, a spec is one of the dialect `v2`.
namespace mdash::v2 {

/// The oldest dialect that something in @p spec is written in.
[[nodiscard]] std::string_view dialectOf(const JsonValue &spec);
/// @p spec, of any dialect or a mixture, in the dialect `v2`; without what a stored dashboard has beside its spec.
[[nodiscard]] JsonTree readSpec(const JsonValue &spec);
/// Rewrites @p spec in @p dialect. What that one does not know stays.
void writeDialect(JsonTree &spec, std::string_view dialect);

struct Converted
{
    JsonTree dashboard;
    std::vector<std::string> lost; // sentences
    std::map<std::int64_t, std::string> elements; // their names by the id of the classic panel
};

/// For whom classic JSON is made.
enum class Reader {
    Client, // who may post it back: says `derivedFrom`
    File, // must work alone: variables of rows and tabs become the dashboard's
    Engine, // loses nothing: every row and tab is a row, and the member `v2` of panels, rows and variables says the rest
};

[[nodiscard]] Converted toClassic(const JsonTree &spec, Reader reader);
/// @p classic is of today's schema, see upgradedClassic().
[[nodiscard]] Converted fromClassic(const JsonTree &classic);
/// For each row that fromClassic() makes, the id of the classic one; 0 for panels that stand under none.
[[nodiscard]] std::vector<std::int64_t> rowIdsOf(const JsonTree &classic);

/// @p spec with the changes by which @p posted differs from its classic view; what that view does not show stays.
/// Fails with PreconditionFailed if rows were rearranged that stand for more than classic rows can say.
[[nodiscard]] Result<JsonTree> withClassicChanges(JsonTree spec, const JsonValue &posted);

/// A data source that an export for sharing leaves open.
struct ExportedSource
{
    std::string type, formerName;
};
/// By their labels.
[[nodiscard]] std::map<std::string, ExportedSource> exportedSources(JsonTree spec);
/// Gives each query whose label is among @p uids that data source.
void chooseExportedSources(JsonTree &spec, const std::map<std::string, std::string> &uids);
/// The other way round: each query of a data source whose uid is among @p names loses it, and gets a label that stands for it.
void leaveSourcesOpen(JsonTree &spec, const std::map<std::string, std::string> &names);

} // namespace mdash::v2
