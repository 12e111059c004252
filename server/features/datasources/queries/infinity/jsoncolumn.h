#pragma once

#include "base/json.h"
#include "features/datasources/queries/cellformats.h"
#include "features/datasources/queries/datasourcequery.h"
#include "features/datasources/queries/infinity/plainpath.h"
#include "features/datasources/queries/modelreader.h"
#include "frames/frame.h"

namespace mdash {

struct JsonColumn
{
    std::string name, selector;
    PlainPath path;
    std::string_view type; // string, number, boolean, timestamp, timestamp_epoch or timestamp_epoch_s; empty: that of the values
    std::string timeLayout{}; // Go's
    bool isJsonata = false; // the path enters lists, and a list that it finds is its elements
};

/// Reports a path that is not plain to @p reader.
[[nodiscard]] PlainPath readPlainPath(ModelReader &reader, std::string_view name, const JsonValue &value);

[[nodiscard]] CellFormats::Texts textsOfCells(const std::vector<JsonValue> &cells);
/// Adds a field for @p cells to @p frame. Values that do not fit the type become null, with a warning.
void addJsonColumn(Frame &frame, const JsonColumn &column, const std::vector<JsonValue> &cells, CellFormats formats);
/// For a rule, turns the first warning of @p frame into that of an incomplete result.
void markIncompleteForRule(Frame &frame, const DataQuery &query);

/// Charges @p memory for the document.
[[nodiscard]] Result<JsonDocument> jsonOfText(const std::string &text, const MemoryCharge &memory, const JsonLimits &limits = {});

} // namespace mdash
