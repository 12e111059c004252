#pragma once

#include "base/error.h"
#include "base/json.h"
#include "frames/reducers.h"
#include "frames/transformations.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// What one step of a transformation works with.
struct TransformContext
{
    const JsonValue &options;
    const Replace &replace;
    const QTimeZone &zone; // for times as texts

    /// The option @p name as text with its variables replaced.
    [[nodiscard]] std::string text(std::string_view name, std::string_view fallback = {}) const;
    [[nodiscard]] std::string replaced(const JsonValue &json) const;
};

/// One step: it takes all frames and gives the new ones, or says why it cannot.
using Transform = Result<Frames> (*)(Frames frames, const TransformContext &context);

Result<Frames> organize(Frames frames, const TransformContext &context);
Result<Frames> filterFieldsByName(Frames frames, const TransformContext &context);
Result<Frames> filterByRefId(Frames frames, const TransformContext &context);
Result<Frames> renameByRegex(Frames frames, const TransformContext &context);
Result<Frames> convertFieldType(Frames frames, const TransformContext &context);
Result<Frames> formatTime(Frames frames, const TransformContext &context);
Result<Frames> formatString(Frames frames, const TransformContext &context);
Result<Frames> merge(Frames frames, const TransformContext &context);
Result<Frames> joinByField(Frames frames, const TransformContext &context);
Result<Frames> concatenate(Frames frames, const TransformContext &context);
Result<Frames> joinByLabels(Frames frames, const TransformContext &context);
Result<Frames> sortBy(Frames frames, const TransformContext &context);
Result<Frames> limitRows(Frames frames, const TransformContext &context);
Result<Frames> filterByValue(Frames frames, const TransformContext &context);
Result<Frames> groupBy(Frames frames, const TransformContext &context);
Result<Frames> reduceFrames(Frames frames, const TransformContext &context);
Result<Frames> labelsToFields(Frames frames, const TransformContext &context);
Result<Frames> seriesToRows(Frames frames, const TransformContext &context);
Result<Frames> calculateField(Frames frames, const TransformContext &context);
Result<Frames> groupingToMatrix(Frames frames, const TransformContext &context);
Result<Frames> rowsToFields(Frames frames, const TransformContext &context);
Result<Frames> transpose(Frames frames, const TransformContext &context);
Result<Frames> partitionByValues(Frames frames, const TransformContext &context);
Result<Frames> prepareTimeSeries(Frames frames, const TransformContext &context);
Result<Frames> extractFields(Frames frames, const TransformContext &context);
Result<Frames> histogram(Frames frames, const TransformContext &context);
Result<Frames> configFromData(Frames frames, const TransformContext &context);
Result<Frames> timeSeriesTable(Frames frames, const TransformContext &context);
Result<Frames> groupToNestedTable(Frames frames, const TransformContext &context);
Result<Frames> filterFields(Frames frames, const TransformContext &context);
Result<Frames> filterFrames(Frames frames, const TransformContext &context);
Result<Frames> heatmapCells(Frames frames, const TransformContext &context);
Result<Frames> regression(Frames frames, const TransformContext &context);
Result<Frames> smoothing(Frames frames, const TransformContext &context);
Result<Frames> fieldLookup(Frames frames, const TransformContext &context);
Result<Frames> spatial(Frames frames, const TransformContext &context);

/// The most cells that a step may give; larger results fail with TooLarge before they cost memory.
inline constexpr std::size_t mostCells = 1'000'000;
/// Fails if a result of that size is too large.
[[nodiscard]] Result<void> checkSize(std::size_t rows, std::size_t columns);

/// Whether a column with that name, in small letters, configures fields by itself.
[[nodiscard]] bool isSetting(std::string_view role);
/// Sets what @p role names: unit, displayName, min, max, decimals, color, or threshold1 with the colour from there on; another
/// role, or a value of another type, sets nothing.
void applySetting(FieldConfig &config, std::string_view role, const Reduced &value, std::string_view thresholdColour = "red");
/// A column of @p values: numbers, truths, or text if they are mixed. Nothing becomes null. @p type is used if there is
/// no value.
[[nodiscard]] Column columnOf(const std::vector<Reduced> &values, FieldType type = FieldType::Number);
/// A value as text that tells it from others: for grouping and for comparing rows.
[[nodiscard]] std::string keyOf(const Column &column, std::size_t row);
/// A value as people would write it.
[[nodiscard]] std::string wordOf(const Column &column, std::size_t row);
/// The rows in which both columns have a finite number.
[[nodiscard]] std::vector<std::pair<double, double>> finitePairs(const Column &x, const Column &y);

/// @p frame with only the rows of @p order, in that order.
[[nodiscard]] Frame withRows(const Frame &frame, const std::vector<std::size_t> &order);
/// The field that people call @p name: by its shown name, of @p names, or its own. None for an empty name.
[[nodiscard]] std::optional<std::size_t> fieldNamed(const Frame &frame, const std::vector<std::string> &names, const std::string &name);

} // namespace mdash
