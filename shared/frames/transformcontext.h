#pragma once

#include "base/error.h"
#include "base/json.h"
#include "frames/fieldmatcher.h"
#include "frames/reducers.h"
#include "frames/transformations.h"

#include <span>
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
    std::vector<Notice> *notices = nullptr; // for what a step that succeeds has to say about its result

    /// The option @p name as text with its variables replaced.
    [[nodiscard]] std::string text(std::string_view name, std::string_view fallback = {}) const;
    [[nodiscard]] std::string replaced(const JsonValue &json) const;
    /// The strings of an array, with their variables replaced.
    [[nodiscard]] std::vector<std::string> texts(const JsonValue &json) const;
    /// A number, or a string that is one after its variables are replaced; @p fallback for null and "". Fails for other values.
    [[nodiscard]] Result<double> number(const JsonValue &json, std::string_view name, double fallback) const;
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
Result<Frames> filterFrames(Frames frames, const TransformContext &context);
Result<Frames> heatmapCells(Frames frames, const TransformContext &context);
Result<Frames> regression(Frames frames, const TransformContext &context);
Result<Frames> smoothing(Frames frames, const TransformContext &context);
Result<Frames> fieldLookup(Frames frames, const TransformContext &context);
Result<Frames> spatial(Frames frames, const TransformContext &context);

/// Fails if an option of the step @p id has a value that is not known.
[[nodiscard]] Result<void> checkStepChoices(std::string_view id, const TransformContext &context);
/// Nothing if @p json has no matcher. Fails if it is unknown or wrong.
[[nodiscard]] Result<std::optional<FieldMatcher>> optionalMatcher(const JsonValue &json);

/// Joins on the field @p byField, or without it on the first time field. @p mode is outer, inner or outerTabular.
[[nodiscard]] Result<Frames> joinedFrames(Frames frames, const std::string &byField, std::string_view mode);
/// Joins frames whose time fields have the same name; returns others unchanged.
[[nodiscard]] Result<Frames> joinedOnTime(Frames frames);
/// `merge-A-B`: the refId of a frame that the step @p id makes of @p frames.
[[nodiscard]] std::string combinedRefId(std::string_view id, const Frames &frames);

/// The most cells that a step may give; larger results fail with TooLarge before they cost memory.
inline constexpr std::size_t mostCells = 1'000'000;
/// What a field weighs without its rows, where a step turns rows into fields.
inline constexpr std::size_t cellsPerField = 5;
/// Fails if a result of that size is too large.
[[nodiscard]] Result<void> checkSize(std::size_t rows, std::size_t columns);

/// Adds up the cells of a step's result, so that the step can fail before it has built them all.
class CellLimit
{
public:
    /// A result may always be as large as the @p input.
    explicit CellLimit(const Frames &input);
    [[nodiscard]] Result<void> add(std::size_t cells);

private:
    std::size_t m_left;
};
[[nodiscard]] std::size_t cellsIn(std::span<const Frame> frames);

/// Unlike a list in braces, it does not copy @p frame.
[[nodiscard]] Frames onlyFrame(Frame frame);

/// A cell of another column. Without a column it is absent.
struct SourceCell
{
    const Column *column = nullptr;
    std::size_t row = 0;
};
/// A column of @p cells, of @p type if all have that type, else as columnOf() decides.
[[nodiscard]] Column gatheredColumn(const std::vector<SourceCell> &cells, FieldType type);
/// A column of @p values: numbers, truths, or text if they are mixed. Nothing becomes null. @p type is used if there is
/// no value.
[[nodiscard]] Column columnOf(const std::vector<Reduced> &values, FieldType type = FieldType::Number);
/// A value as text that tells it from others: for grouping and for comparing rows.
[[nodiscard]] std::string keyOf(const Column &column, std::size_t row);
/// A value as people would write it.
[[nodiscard]] std::string wordOf(const Column &column, std::size_t row);
/// The rows in which both columns have a finite number.
[[nodiscard]] std::vector<std::pair<double, double>> finitePairs(const Column &x, const Column &y);

/// The value as JavaScript's arithmetic takes it: null is 0; what is absent or not a number is NaN.
[[nodiscard]] double operandAt(const Column &column, std::size_t row);

/// The names of the labels of @p fields, in the order of first appearance.
[[nodiscard]] std::vector<std::string> labelNamesOf(const std::vector<const Field *> &fields);
/// A field with a row for each of @p fields: its value of @p label.
[[nodiscard]] Field labelField(const std::vector<const Field *> &fields, const std::string &label);

[[nodiscard]] std::optional<std::size_t> firstFieldOf(const Frame &frame, FieldType type);
/// Whether @p frame has a number field and a time field whose first times ascend.
[[nodiscard]] bool isTimeSeries(const Frame &frame);
/// The rows of @p frame, grouped by the values of the fields @p keys in the order of first appearance. Null is the same as "".
[[nodiscard]] std::vector<std::vector<std::size_t>> rowsByValues(const Frame &frame, const std::vector<std::size_t> &keys);
/// The rows in the order of @p keys; those with NaN come last, and equal ones keep their order.
[[nodiscard]] std::vector<std::size_t> orderOfKeys(const std::vector<double> &keys, bool descending = false);
/// A key for each row that orders as its operandAt() does, and also tells long numbers apart.
[[nodiscard]] std::vector<double> sortKeysOf(const Column &column);
/// The rows in the order of sortKeysOf().
[[nodiscard]] std::vector<std::size_t> orderOfNumbers(const Column &column, bool descending = false);
/// @p frame with only the rows of @p order, in that order.
[[nodiscard]] Frame withRows(const Frame &frame, const std::vector<std::size_t> &order);
/// The fields of @p frame that @p matcher accepts; @p names are their display names.
[[nodiscard]] std::vector<std::size_t> matchingFields(const FieldMatcher &matcher, const Frame &frame,
                                                      const std::vector<std::string> &names);
/// The field that people call @p name: by its shown name, of @p names, or its own. None for an empty name.
[[nodiscard]] std::optional<std::size_t> fieldNamed(const Frame &frame, const std::vector<std::string> &names, const std::string &name);

} // namespace mdash
