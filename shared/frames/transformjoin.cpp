#include "base/computation.h"
#include "base/try.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <unordered_map>

namespace mdash {
namespace {

constexpr std::size_t noRow = static_cast<std::size_t>(-1);

/// A frame that takes part in a join, and where its key is.
struct Side
{
    Frame *frame; // its labels move into the result
    std::size_t key;

    [[nodiscard]] const Column &keys() const { return frame->fields[key].values; }
};

template<class T>
std::vector<T> pickedRows(const std::vector<T> &values, const std::vector<std::size_t> &order, T missing)
{
    checkpoint();
    std::vector<T> picked;
    picked.reserve(order.size());
    for (const std::size_t row : order)
        picked.push_back(row == noRow ? missing : values[row]);
    return picked;
}

/// The result of a join before its cells are copied.
struct JoinPlan
{
    std::vector<SourceCell> keys;
    std::vector<std::vector<std::size_t>> rows; // by side and row of the result: the side's row, or noRow

    /// Keeps the rows of @p order, where noRow is a new row with nothing in it.
    void select(const std::vector<std::size_t> &order)
    {
        keys = pickedRows(keys, order, SourceCell());
        for (std::vector<std::size_t> &side : rows)
            side = pickedRows(side, order, noRow);
    }
};

/// Row i of the first @p count sides is row i of the result.
JoinPlan rowByRow(const std::vector<Side> &sides, std::size_t count)
{
    const Column &keys = sides.front().keys();
    std::vector<std::size_t> rows(keys.size());
    std::iota(rows.begin(), rows.end(), std::size_t(0));
    JoinPlan plan;
    while (plan.rows.size() < count) {
        checkpoint();
        plan.rows.push_back(rows);
    }
    for (const std::size_t row : rows)
        plan.keys.push_back({&keys, row});
    return plan;
}

/// One row a key; of a side's rows with equal keys the last one counts.
Result<JoinPlan> oneRowPerKey(const std::vector<Side> &sides, std::size_t columns)
{
    JoinPlan plan;
    std::unordered_map<std::string, std::size_t> places;
    for (const Side &side : sides) {
        std::vector<std::size_t> &rows = plan.rows.emplace_back(plan.keys.size(), noRow);
        for (std::size_t row = 0; row < side.keys().size(); ++row) {
            const auto [place, isNew] = places.emplace(keyOf(side.keys(), row), plan.keys.size());
            if (isNew)
                plan.keys.push_back({&side.keys(), row});
            rows.resize(plan.keys.size(), noRow);
            rows[place->second] = row;
        }
        if (const auto fits = checkSize(plan.keys.size(), columns); !fits)
            return tl::unexpected(fits.error());
    }
    for (std::vector<std::size_t> &rows : plan.rows) {
        checkpoint();
        rows.resize(plan.keys.size(), noRow);
    }
    return plan;
}

/// Keys that are all numbers come in ascending order, others in the order of first appearance.
Result<JoinPlan> outerPlan(const std::vector<Side> &sides, std::size_t columns)
{
    const bool haveSameKeys = std::ranges::all_of(sides, [&](const Side &side) { return side.keys() == sides.front().keys(); });
    Result<JoinPlan> plan = haveSameKeys ? rowByRow(sides, sides.size()) : oneRowPerKey(sides, columns);
    if (!plan)
        return plan;
    std::vector<double> numbers;
    for (const SourceCell &key : plan->keys)
        numbers.push_back(operandAt(*key.column, key.row));
    if (std::ranges::any_of(sides, [](const Side &side) { return side.keys().hasDigits(); }))
        numbers = sortKeysOf(gatheredColumn(plan->keys, FieldType::Number));
    if (std::ranges::none_of(numbers, [](double number) { return std::isnan(number); }) && !std::ranges::is_sorted(numbers))
        plan->select(orderOfKeys(numbers));
    return plan;
}

/// Adds @p side as SQL does: every pair of rows with equal keys; then, unless @p inner, the other rows of the left and of the right.
/// Leaves the rows of earlier sides as they are, and returns for each new row the one that it continues.
Result<std::vector<std::size_t>> addTable(JoinPlan &plan, const Side &side, bool inner, std::size_t columns)
{
    std::unordered_map<std::string, std::vector<std::size_t>> rowsOfKey;
    for (std::size_t row = 0; row < side.keys().size(); ++row) {
        if (!side.keys().isNull(row))
            rowsOfKey[wordOf(side.keys(), row)].push_back(row);
    }
    std::vector<std::size_t> left, right, unmatched;
    std::vector<bool> isMatched(side.keys().size());
    for (std::size_t row = 0; row < plan.keys.size(); ++row) {
        const SourceCell &key = plan.keys[row];
        const auto found = key.column->isNull(key.row) ? rowsOfKey.end() : rowsOfKey.find(wordOf(*key.column, key.row));
        if (found == rowsOfKey.end()) {
            unmatched.push_back(row);
            continue;
        }
        TRY(checkSize(left.size() + found->second.size(), columns));
        for (const std::size_t other : found->second) {
            left.push_back(row);
            right.push_back(other);
            isMatched[other] = true;
        }
    }
    if (!inner) {
        left.insert(left.end(), unmatched.begin(), unmatched.end());
        right.resize(left.size(), noRow);
        for (const std::vector<std::size_t> &rows : rowsByValues(*side.frame, {side.key}))
            std::ranges::copy_if(rows, std::back_inserter(right), [&](std::size_t row) { return !isMatched[row]; });
        left.resize(right.size(), noRow);
    }
    plan.keys = pickedRows(plan.keys, left, SourceCell());
    for (std::size_t row = 0; row < left.size(); ++row) {
        if (left[row] == noRow)
            plan.keys[row] = {&side.keys(), right[row]};
    }
    plan.rows.push_back(std::move(right));
    TRY(checkSize(plan.keys.size(), columns));
    return left;
}

Result<JoinPlan> tablePlan(const std::vector<Side> &sides, bool inner, std::size_t columns)
{
    JoinPlan plan = rowByRow(sides, 1);
    std::vector<std::vector<std::size_t>> continued(sides.size());
    for (std::size_t i = 1; i < sides.size(); ++i)
        continued[i] = TRY(addTable(plan, sides[i], inner, columns));
    // Following the final rows backwards rearranges each side only once.
    for (std::size_t i = sides.size() - 1; i > 0; --i) {
        plan.rows[i - 1] = pickedRows(plan.rows[i - 1], continued[i], noRow);
        if (i > 1)
            continued[i - 1] = pickedRows(continued[i - 1], continued[i], noRow);
    }
    return plan;
}

/// In a join of series a missing row is absent, unless it is next to a null: the gap then covers it too.
Column joinedColumn(const Column &column, const std::vector<std::size_t> &rows, bool ofSeries)
{
    const auto isGap = [&](std::size_t at) { return column.isNull(rows[at]) && !column.isAbsent(rows[at]); };
    Column result(column.type());
    result.reserve(rows.size());
    for (std::size_t begin = 0, end = 0; begin < rows.size(); begin = end) {
        if (rows[begin] != noRow) {
            result.appendFrom(column, rows[end++]);
            continue;
        }
        while (end < rows.size() && rows[end] == noRow)
            ++end;
        const bool isNull = !ofSeries || (begin > 0 && isGap(begin - 1)) || (end < rows.size() && isGap(end));
        for (std::size_t row = begin; row < end; ++row)
            isNull ? result.appendNull() : result.appendAbsent();
    }
    return result;
}

/// A field keeps its frame's name, as its own or as a label, so that equal fields stay apart.
Field joinedField(Field &field, const std::string &frameName, Column values)
{
    Field joined{field.name, std::move(field.labels).value_or(Labels{}), std::move(values), field.config};
    if (!frameName.empty() && field.name == "Value")
        joined.name = frameName;
    else if (!frameName.empty())
        joined.labels->emplace("name", frameName);
    return joined;
}

Frame plannedFrame(const std::vector<Side> &sides, const JoinPlan &plan, bool ofSeries)
{
    Frame joined;
    Field &key = joined.fields.emplace_back(sides.front().frame->fields[sides.front().key]);
    key.values = gatheredColumn(plan.keys, key.type());
    for (std::size_t s = 0; s < sides.size(); ++s) {
        Frame &frame = *sides[s].frame;
        for (std::size_t i = 0; i < frame.fields.size(); ++i) {
            if (i != sides[s].key)
                joined.fields.push_back(
                    joinedField(frame.fields[i], frame.name, joinedColumn(frame.fields[i].values, plan.rows[s], ofSeries)));
        }
    }
    return joined;
}

} // namespace

Result<Frames> joinedFrames(Frames frames, const std::string &byField, std::string_view mode)
{
    if (frames.size() < 2)
        return frames;
    const auto names = rememberedNames(frames);
    const FieldMatcher matcher = FieldMatcher::ofNames({byField});
    std::vector<Side> sides;
    std::size_t columns = 1;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const std::vector<std::size_t> named = matchingFields(matcher, frames[i], names[i]);
        const auto key = byField.empty() ? firstFieldOf(frames[i], FieldType::Time)
                         : named.empty() ? std::nullopt
                                         : std::optional(named[0]);
        if (key) {
            sides.push_back({&frames[i], *key});
            columns += frames[i].fields.size() - 1;
        }
    }
    Frame joined;
    if (!sides.empty()) {
        const bool ofSeries = mode != "inner" && mode != "outerTabular";
        auto plan = ofSeries ? outerPlan(sides, columns) : tablePlan(sides, mode == "inner", columns);
        if (!plan)
            return tl::unexpected(plan.error());
        if (mode == "inner" && sides.size() < frames.size())
            plan->select({});
        joined = plannedFrame(sides, *plan, ofSeries);
    }
    joined.refId = combinedRefId("joinByField", frames);
    return onlyFrame(std::move(joined));
}

Result<Frames> joinedOnTime(Frames frames)
{
    std::string name;
    for (const Frame &frame : frames) {
        const auto time = firstFieldOf(frame, FieldType::Time);
        if (!time || (!name.empty() && frame.fields[*time].name != name))
            return frames;
        name = frame.fields[*time].name;
    }
    return joinedFrames(std::move(frames), name, "outer");
}

Result<Frames> joinByField(Frames frames, const TransformContext &context)
{
    return joinedFrames(std::move(frames), context.text("byField"), context.text("mode"));
}

} // namespace mdash
