#include "features/datasources/queries/expressions/mathvalue.h"

#include "base/utf8.h"
#include "features/datasources/queries/resultmemory.h"

#include <algorithm>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The fields of a frame by what an expression can do with them.
struct Shape
{
    const Field *time = nullptr;
    std::vector<const Field *> numbers;
    std::vector<const Field *> texts;

    explicit Shape(const Frame &frame)
    {
        for (const Field &field : frame.fields) {
            if (field.type() == FieldType::Time && !time)
                time = &field;
            else if (field.type() == FieldType::Number || field.type() == FieldType::Boolean)
                numbers.push_back(&field);
            else if (field.type() == FieldType::String)
                texts.push_back(&field);
        }
    }
};

Maybe cell(const Column &column, std::size_t row)
{
    return column.asNumber(row);
}

Labels rowLabels(const Shape &shape, const Field &number, std::size_t row)
{
    Labels labels = number.labels.value_or(Labels{});
    for (const Field *text : shape.texts)
        labels[text->name] = text->values.isNull(row) ? std::string() : text->values.strings()[row];
    return labels;
}

Series wideSeries(const Field &time, const Field &number)
{
    Series series{.labels = number.labels.value_or(Labels{}), .times = {}, .values = {}};
    series.times.reserve(time.values.size());
    series.values.reserve(time.values.size());
    for (std::size_t row = 0; row < time.values.size(); ++row) {
        if (time.values.isNull(row))
            continue;
        series.times.push_back(time.values.times()[row]);
        series.values.push_back(cell(number.values, row));
    }
    return series;
}

/// Tables may come in any order, but last, diff and resample depend on it.
Series sortedByTime(Series series)
{
    if (std::ranges::is_sorted(series.times))
        return series;
    std::vector<std::size_t> rows(series.times.size());
    std::iota(rows.begin(), rows.end(), std::size_t{0});
    std::ranges::stable_sort(rows, {}, [&series](std::size_t row) { return series.times[row]; });
    Series sorted{.labels = std::move(series.labels), .times = {}, .values = {}};
    for (const std::size_t row : rows) {
        sorted.times.push_back(series.times[row]);
        sorted.values.push_back(series.values[row]);
    }
    return sorted;
}

/// Rows of time, texts and numbers: one series for each combination of texts.
Result<void> appendLong(const Shape &shape, const Field &number, ValueSet &set)
{
    std::map<Labels, Series> byLabels;
    for (std::size_t row = 0; row < shape.time->values.size(); ++row) {
        if (shape.time->values.isNull(row))
            continue;
        const auto [place, isNew] = byLabels.try_emplace(rowLabels(shape, number, row));
        if (auto room = isNew ? set.memory.add(2 * sizeof(MathValue) + sizeOf(place->first)) : Result<void>(); !room)
            return room;
        place->second.times.push_back(shape.time->values.times()[row]);
        place->second.values.push_back(cell(number.values, row));
    }
    while (!byLabels.empty()) {
        auto one = byLabels.extract(byLabels.begin());
        one.mapped().labels = std::move(one.key());
        set.values.emplace_back(sortedByTime(std::move(one.mapped())));
    }
    return {};
}

Result<void> appendNumbers(const Shape &shape, const Field &number, ValueSet &set)
{
    for (std::size_t row = 0; row < number.values.size(); ++row) {
        set.values.emplace_back(Number{rowLabels(shape, number, row), cell(number.values, row)});
        if (auto room = set.memory.add(sizeOf(set.values.back())); !room)
            return room;
    }
    return {};
}

Result<void> appendValuesOfField(const Frame &frame, const Shape &shape, const Field &number, ValueSet &set)
{
    const bool isSample = frame.meta.resultType == "vector" || frame.meta.resultType == "scalar";
    if (!shape.time || (isSample && frame.rows() == 1))
        return appendNumbers(shape, number, set);
    const std::size_t head = sizeof(MathValue) + (number.labels ? sizeOf(*number.labels) : 0);
    if (auto room = set.memory.add(head + frame.rows() * bytesOfSeriesPoint); !room)
        return room;
    if (!shape.texts.empty())
        return appendLong(shape, number, set);
    set.values.emplace_back(sortedByTime(wideSeries(*shape.time, number)));
    return {};
}

Field outputField(const std::string &name, Column values)
{
    return {.name = name, .labels = {}, .values = std::move(values), .config = {}};
}

Column singleValue(const Maybe &value)
{
    Column column(FieldType::Number);
    value ? column.append(*value) : column.appendNull();
    return column;
}

Frame frameOf(const Series &series, const std::string &refId)
{
    Column values(FieldType::Number);
    values.reserve(series.values.size());
    for (const Maybe &value : series.values)
        value ? values.append(*value) : values.appendNull();
    Frame frame{.name = {}, .refId = refId, .meta = {}, .fields = {}};
    frame.meta.type = "timeseries-multi";
    frame.fields = {outputField("Time", Column::times(series.times)), outputField(refId, std::move(values))};
    frame.fields[1].labels = series.labels;
    return frame;
}

Frame frameOf(const Number &number, const std::string &refId)
{
    Frame frame{.name = {}, .refId = refId, .meta = {}, .fields = {outputField(refId, singleValue(number.value))}};
    frame.meta.type = "numeric-multi";
    frame.fields[0].labels = number.labels;
    return frame;
}

} // namespace

const Labels &labelsOf(const MathValue &value)
{
    static const Labels none;
    if (const auto *series = std::get_if<Series>(&value))
        return series->labels;
    if (const auto *number = std::get_if<Number>(&value))
        return number->labels;
    return none;
}

std::size_t sizeOf(const MathValue &value)
{
    const auto *series = std::get_if<Series>(&value);
    return sizeof(MathValue) + sizeOf(labelsOf(value)) + (series ? series->values.size() * bytesOfSeriesPoint : 0);
}

std::size_t sizeOf(const ValueSet &set)
{
    std::size_t bytes = set.customJson.size();
    for (const MathValue &value : set.values)
        bytes += sizeOf(value);
    return bytes;
}

Result<ValueSet> valuesOf(const Frames &frames, const std::string &refId, const MemoryBudget &budget)
{
    constexpr std::size_t longestName = 200;
    ValueSet set{.memory = MemoryCharge(budget)};
    for (const Frame &frame : frames) {
        if (frame.rows() == 0 || frame.meta.resultType == "exemplar")
            continue;
        const Shape shape(frame);
        if (shape.numbers.empty())
            return fail(ErrorCode::Unprocessable,
                        userText("expressions.noNumericColumn",
                                 u"The result of query %1 has no numeric column, so it cannot be used in an expression"_s, refId));
        for (const Field *number : shape.numbers) {
            if (const auto done = appendValuesOfField(frame, shape, *number, set); !done)
                return tl::unexpected(done.error());
            const std::string_view name = frame.name.empty() || !shape.time ? number->name : frame.name;
            set.names.resize(set.values.size(), repairedUtf8(name.substr(0, longestName)));
        }
    }
    if (set.values.empty())
        set.values.emplace_back(NoData{});
    return set;
}

Frames framesOf(const ValueSet &set, const std::string &refId)
{
    Frames frames;
    for (const MathValue &value : set.values) {
        if (const auto *series = std::get_if<Series>(&value)) {
            frames.push_back(frameOf(*series, refId));
        } else if (const auto *number = std::get_if<Number>(&value)) {
            frames.push_back(frameOf(*number, refId));
        } else if (const auto *scalar = std::get_if<Scalar>(&value)) {
            frames.push_back(frameOf(Number{{}, scalar->value}, refId));
            frames.back().fields[0].labels.reset();
        }
    }
    if (!set.notices.empty() && frames.empty())
        frames.push_back({.name = {}, .refId = refId, .meta = {}, .fields = {}});
    if (!set.notices.empty())
        frames.front().meta.notices = set.notices;
    if (!set.customJson.empty() && !frames.empty())
        frames.front().meta.customJson = set.customJson;
    return frames;
}

} // namespace mdash
