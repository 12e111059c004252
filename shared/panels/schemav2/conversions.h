#pragma once

#include "panels/upgrade/jsontree.h"

#include <map>

/// Conversions of schema v2 dashboards. The functions are pure and accept any JSON. Except in the first three, a spec is in the dialect
/// `v2`.
namespace mdash::v2 {

/// Returns the oldest dialect that any part of @p spec uses.
[[nodiscard]] std::string_view dialectOf(const JsonValue &spec);
/// Converts @p spec from any dialect or mixture to `v2`. Removes the fields that a stored dashboard has in addition to its spec.
[[nodiscard]] JsonTree readSpec(const JsonValue &spec);
/// Rewrites @p spec in @p dialect. Fields that the dialect does not define are kept.
void writeDialect(JsonTree &spec, std::string_view dialect);

struct Converted
{
    JsonTree dashboard;
    UserTextList lost; // sentences
    std::map<std::int64_t, std::string> elements; // element names by classic panel id
};

/// The consumer of the classic JSON.
enum class Reader {
    Client, // may post it back, so the JSON has `derivedFrom`
    File, // must be self-contained, so variables of rows and tabs become dashboard variables
    Engine, // lossless: every row and tab becomes a row, and the field `v2` of panels, rows and variables holds the rest
};

[[nodiscard]] Converted toClassic(const JsonTree &spec, Reader reader);
/// @p classic must be in the current schema, see upgradedClassic().
[[nodiscard]] Converted fromClassic(const JsonTree &classic);
/// Returns the classic row id for each row that fromClassic() creates, or 0 for panels that are not in a row.
[[nodiscard]] std::vector<std::int64_t> rowIdsOf(const JsonTree &classic);

/// Applies the differences between @p posted and the classic view to @p spec. Whatever that view does not show is kept. Fails with
/// PreconditionFailed if rows were rearranged that hold more than classic rows can express.
[[nodiscard]] Result<JsonTree> withClassicChanges(JsonTree spec, const JsonValue &posted);

/// A placeholder for a data source in an export for sharing.
struct ExportedSource
{
    std::string type, previousName;
};
/// Returns the placeholders by label.
[[nodiscard]] std::map<std::string, ExportedSource> exportedSources(JsonTree spec);
/// Assigns a data source to each query whose label is a key of @p uids.
void chooseExportedSources(JsonTree &spec, const std::map<std::string, std::string> &uids);
/// The inverse. In each query whose data source uid is a key of @p names, replaces the data source with a placeholder label.
void leaveSourcesOpen(JsonTree &spec, const std::map<std::string, std::string> &names);

} // namespace mdash::v2
