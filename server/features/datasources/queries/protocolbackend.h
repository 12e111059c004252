#pragma once

#include "base/json.h"
#include "features/datasources/queries/answeredqueries.h"

namespace mdash {

/// A query with its model and the data source's jsonData parsed. The values last only for the call that gets them.
struct SourceQuery
{
    const DataSourceSettings &source;
    const DataQuery &query;
    JsonValue settings, model;
};

/// A type of data source that speaks HTTP, as three functions that each return the first step. Any thread.
struct SourceProtocol
{
    using Begin = Result<QueryStep> (*)(const SourceQuery &);

    Begin query;
    Begin health; // has no model; a notice of the result replaces the usual message
    Begin variable; // the result is a table for optionsInTable()
};

[[nodiscard]] std::shared_ptr<DataSourceBackend> backendFor(SourceProtocol protocol, Egress &egress, Executor executor);

/// Fails with the server's own message unless @p response is a success with JSON.
[[nodiscard]] Result<JsonDocument> jsonOfResponse(const QString &product, const EgressResponse &response);
/// The error for @p response, with its text unless that is a web page.
[[nodiscard]] tl::unexpected<Error> responseFailure(const QString &product, const EgressResponse &response);

[[nodiscard]] Frames optionsFrame(std::vector<std::string> values);
[[nodiscard]] std::string epochSecondsText(TimePoint time);

/// The member @p name of each of @p list, or the element itself if that is a string.
[[nodiscard]] std::vector<std::string> textsIn(const std::vector<JsonValue> &list, std::string_view name);
/// Splits a variable's query such as `label_values(job)` into one of @p functions and the text between the parentheses.
[[nodiscard]] Result<std::pair<std::string, std::string>> readVariableCall(const JsonValue &model,
                                                                           std::initializer_list<std::string_view> functions);

[[nodiscard]] Frame emptyTable(std::initializer_list<std::pair<const char *, FieldType>> columns);
/// @p cells have the types of the first columns.
template<class... Cells>
void appendRow(Frame &frame, Cells... cells)
{
    auto field = frame.fields.begin();
    ((field++)->values.append(std::move(cells)), ...);
}

} // namespace mdash
