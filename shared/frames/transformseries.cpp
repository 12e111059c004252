#include "base/computation.h"
#include "base/try.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <map>
#include <set>

namespace mdash {
namespace {

/// Returns the frame's name, or else the names of its non-time fields.
std::string seriesNameOf(Frame &frame)
{
    if (!frame.name.empty())
        return frame.name;
    const std::vector<std::string> names = rememberedNames(frame);
    std::string name;
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (frame.fields[i].type() != FieldType::Time)
            name += (name.empty() ? "" : ", ") + names[i];
    }
    return name;
}

/// Creates a field from @p cells with the options of @p model, except its name.
Field fieldLike(const Field &model, std::string name, const std::vector<SourceCell> &cells)
{
    Field field{std::move(name), std::nullopt, gatheredColumn(cells, model.type()), model.config};
    field.config.displayName.clear();
    field.config.displayNameFromDS.clear();
    return field;
}

/// Groups rows by the first key, then by the second, and so on. Groups are in order of first appearance.
std::vector<std::vector<std::size_t>> nestedParts(const Frame &frame, const std::vector<std::size_t> &keys)
{
    std::vector<std::vector<std::size_t>> parts = rowsByValues(frame, {});
    for (const std::size_t key : keys) {
        for (const std::vector<std::size_t> &rows : std::exchange(parts, {})) {
            std::unordered_map<std::string, std::size_t> places;
            for (const std::size_t row : rows) {
                const auto [place, isNew] = places.try_emplace(wordOf(frame.fields[key].values, row), parts.size());
                (isNew ? parts.emplace_back() : parts[place->second]).push_back(row);
            }
        }
    }
    return parts;
}

/// A display name replaces the field's own name, so that labels are appended to it.
const std::string &givenNameOf(const Field &field)
{
    const FieldConfig &config = field.config;
    return !config.displayName.empty() ? config.displayName : !config.displayNameFromDS.empty() ? config.displayNameFromDS : field.name;
}

Frame partOf(const Frame &frame, const std::vector<std::size_t> &rows, const std::vector<std::size_t> &keys, const JsonValue &options)
{
    const JsonValue naming = options["naming"];
    Labels labels;
    std::string name;
    for (const std::size_t key : keys) {
        const Field &field = frame.fields[key];
        const std::string value = field.values.isNull(rows.front()) ? "null" : wordOf(field.values, rows.front());
        labels.insert_or_assign(givenNameOf(field), value);
        name += key == keys.front() ? "" : naming["separator2"].string(" ");
        name += naming["withNames"].boolean() ? givenNameOf(field) + std::string(naming["separator1"].string("=")) + value : value;
    }
    Frame part{frame.name, frame.refId, frame.meta, {}};
    if (!naming["asLabels"].boolean(true)) {
        part.name = naming["append"].boolean() && !frame.name.empty() ? frame.name + ' ' + name : name;
        labels.clear();
    }
    for (std::size_t i = 0; i < frame.fields.size(); ++i) {
        const Field &field = frame.fields[i];
        if (std::ranges::binary_search(keys, i) && !options["keepFields"].boolean())
            continue;
        part.fields.push_back({field.name, labels, field.values.selected(rows), field.config});
        if (field.labels)
            part.fields.back().labels->insert(field.labels->begin(), field.labels->end());
    }
    return part;
}

/// Appends the labels or the frame name to display names, which would otherwise be the same in all @p parts.
void distinguishGivenNames(Frames &parts)
{
    Frames renamed = parts;
    for (Frame &part : renamed) {
        for (Field &field : part.fields)
            field = {givenNameOf(field), field.labels, field.values, {}};
    }
    const auto names = fieldDisplayNames(renamed);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        checkpoint();
        for (std::size_t k = 0; k < names[i].size(); ++k) {
            if (FieldConfig &config = parts[i].fields[k].config; !config.displayName.empty() || !config.displayNameFromDS.empty())
                config.displayName = names[i][k];
        }
    }
}

Result<void> addParts(Frames &result, const Frame &frame, const std::vector<std::size_t> &keys, const JsonValue &options)
{
    if (keys.empty()) {
        result.push_back(frame);
        return {};
    }
    const auto groups = nestedParts(frame, keys);
    TRY(checkSize(result.size() + groups.size(), frame.fields.size() * cellsPerField));
    Frames parts;
    for (const std::vector<std::size_t> &rows : groups)
        parts.push_back(partOf(frame, rows, keys, options));
    distinguishGivenNames(parts);
    std::ranges::move(parts, std::back_inserter(result));
    return {};
}

std::vector<std::size_t> fieldsOfType(const Frame &frame, FieldType type)
{
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < frame.fields.size(); ++i) {
        if (frame.fields[i].type() == type)
            found.push_back(i);
    }
    return found;
}

/// The fields of a frame, arranged for conversion to the long format.
struct WideFields
{
    std::map<std::string, FieldType> valueTypes; // by name
    std::map<std::string, const Column *> factors; // strings and booleans; nullptr for labels
    std::map<Labels, std::map<std::string, const Column *>> series; // values by labels and name

    WideFields(const Frame &frame, std::size_t time)
    {
        for (std::size_t i = 0; i < frame.fields.size(); ++i) {
            checkpoint();
            const Field &field = frame.fields[i];
            if (field.type() == FieldType::String || field.type() == FieldType::Boolean) {
                factors[field.name] = &field.values;
            } else if (i != time) {
                const Labels labels = field.labels.value_or(Labels{});
                valueTypes.emplace(field.name, field.type());
                series[labels][field.name] = &field.values;
                for (const auto &[label, value] : labels)
                    factors.emplace(label, nullptr);
            }
        }
    }
};

/// Creates one row per time and label set. Columns are the time, then the values, then labels and strings. Both groups are sorted by name.
Result<Frame> longFrame(const Frame &frame, std::size_t time)
{
    const WideFields wide(frame, time);
    TRY(checkSize(frame.rows() * wide.series.size(), 1 + wide.valueTypes.size() + wide.factors.size()));
    const Field &times = frame.fields[time];
    const std::vector<std::size_t> order = orderOfNumbers(times.values);
    std::vector<std::size_t> rows;
    for (const std::size_t row : order)
        rows.insert(rows.end(), wide.series.size(), row);
    Frame result{frame.name, frame.refId, frame.meta, {plainField(times.name, times.values.selected(rows))}};
    result.meta.type = "timeseries-long";
    for (const auto &[name, type] : wide.valueTypes) {
        std::vector<SourceCell> cells;
        for (const std::size_t row : order) {
            for (const auto &[labels, columns] : wide.series)
                cells.push_back({columns.contains(name) ? columns.at(name) : nullptr, row});
        }
        result.fields.push_back(plainField(name, gatheredColumn(cells, type)));
    }
    for (const auto &[name, column] : wide.factors) {
        std::vector<Reduced> cells;
        for (const std::size_t row : order) {
            for (const auto &[labels, columns] : wide.series) {
                checkpoint();
                cells.push_back(labels.contains(name)            ? Reduced(labels.at(name))
                                : column && !column->isNull(row) ? Reduced(wordOf(*column, row))
                                                                 : Reduced());
            }
        }
        result.fields.push_back(plainField(name, columnOf(cells, FieldType::String)));
    }
    return result;
}

/// Adds a frame for each number field of the long @p frame and each combination of its strings.
Result<void> addSeriesFrames(Frames &result, const Frame &frame)
{
    const std::vector<std::size_t> texts = fieldsOfType(frame, FieldType::String);
    const auto groups = rowsByValues(frame, texts);
    for (const std::size_t number : fieldsOfType(frame, FieldType::Number)) {
        const Field &field = frame.fields[number];
        TRY(checkSize(result.size() + groups.size(), 2 * cellsPerField));
        for (std::vector<std::size_t> rows : groups) {
            std::erase_if(rows, [&](std::size_t row) { return field.values.isAbsent(row) || frame.fields[0].values.isNull(row); });
            if (rows.empty())
                continue;
            Frame &series = result.emplace_back(withRows({frame.name, frame.refId, frame.meta, {frame.fields[0], field}}, rows));
            series.meta.type = "timeseries-multi";
            Labels labels;
            for (const std::size_t text : texts) {
                if (!frame.fields[text].values.isNull(rows.front()))
                    labels.emplace(frame.fields[text].name, wordOf(frame.fields[text].values, rows.front()));
            }
            if (!texts.empty())
                series.fields[1].labels = std::move(labels);
        }
    }
    return {};
}

Result<Frames> wideFrames(const Frames &frames)
{
    Frames series;
    for (const Frame &frame : frames) {
        const auto keys = frame.meta.type == "timeseries-long" ? fieldsOfType(frame, FieldType::String) : std::vector<std::size_t>();
        TRY(addParts(series, frame, keys, {}));
    }
    auto wide = joinedFrames(std::move(series), {}, "outer");
    const auto time = wide && !wide->empty() ? firstFieldOf(wide->front(), FieldType::Time) : std::nullopt;
    if (time) {
        Frame &frame = wide->front() = withRows(wide->front(), orderOfNumbers(wide->front().fields[*time].values));
        frame.fields[*time].labels.reset();
        const auto it = frame.fields.begin() + static_cast<std::ptrdiff_t>(*time);
        std::rotate(frame.fields.begin(), it, it + 1);
        frame.meta.type = "timeseries-wide";
    }
    return wide;
}

/// Creates one row per number field of @p frames, which are the time series of one query.
Result<Frame> trendTable(const std::vector<const Frame *> &frames, const TransformContext &context)
{
    const std::string &refId = frames.front()->refId;
    const JsonValue options = context.options[refId];
    const std::string reducer = options["stat"].string().empty() ? "lastNotNull" : context.replaced(options["stat"]);
    std::vector<const Field *> fields;
    std::vector<const Field *> times;
    std::vector<Reduced> values;
    for (const Frame *frame : frames) {
        const auto named = std::ranges::find_if(frame->fields, [&](const Field &field) {
            return field.type() == FieldType::Time && field.name == options["timeField"].string();
        });
        for (const std::size_t number : fieldsOfType(*frame, FieldType::Number)) {
            fields.push_back(&frame->fields[number]);
            times.push_back(named != frame->fields.end() ? &*named : &frame->fields[*firstFieldOf(*frame, FieldType::Time)]);
            values.push_back(reduce(fields.back()->values, reducer));
        }
    }
    const std::vector<std::string> labels = labelNamesOf(fields);
    TRY(checkSize(fields.size(), labels.size()));
    Frame table{{}, refId, {}, {}};
    for (const std::string &label : labels)
        table.fields.push_back(labelField(fields, label));
    Field &trend = table.fields.emplace_back(plainField("Trend #" + refId, columnOf(values)));
    for (std::size_t row = 0; row < fields.size(); ++row)
        trend.values.setNested(row, std::make_shared<Frame>(Frame{{}, {}, {}, {*times[row], *fields[row]}}));
    return table;
}

} // namespace

Result<Frames> seriesToRows(Frames frames, const TransformContext &)
{
    std::erase_if(frames, [](const Frame &frame) { return frame.rows() == 0; });
    if (frames.empty() || !std::ranges::all_of(frames, isTimeSeries))
        return frames;
    const auto timeOf = [](const Frame &frame) -> const Field & { return frame.fields[*firstFieldOf(frame, FieldType::Time)]; };
    const auto valueOf = [](const Frame &frame) -> const Field & {
        return frame.fields[frame.fields[0].type() == FieldType::Time ? 1 : 0];
    };
    std::vector<SourceCell> times, values;
    Column names(FieldType::String);
    std::vector<std::size_t> nameOfRow;
    for (Frame &frame : frames) {
        TRY(checkSize(times.size() + frame.rows(), 3));
        names.append(seriesNameOf(frame));
        for (std::size_t row = 0; row < frame.rows(); ++row) {
            times.push_back({&timeOf(frame).values, row});
            values.push_back({&valueOf(frame).values, row});
            nameOfRow.push_back(names.size() - 1);
        }
    }
    Frame rows{{},
               combinedRefId("seriesToRows", frames),
               {},
               {fieldLike(timeOf(frames[0]), "Time", times), fieldLike(valueOf(frames[0]), "Value", values)}};
    std::vector<std::size_t> order = orderOfNumbers(rows.fields[0].values, true);
    rows = withRows(rows, order);
    for (std::size_t &row : order)
        row = nameOfRow[row];
    rows.fields.insert(rows.fields.begin() + 1, plainField("Metric", names.selected(order)));
    return onlyFrame(std::move(rows));
}

Result<Frames> partitionByValues(Frames frames, const TransformContext &context)
{
    const FieldMatcher matcher = FieldMatcher::ofNames(context.texts(context.options["fields"]));
    Frames parts;
    for (Frame &frame : frames) {
        const std::vector<std::size_t> keys = matchingFields(matcher, frame, rememberedNames(frame));
        TRY(addParts(parts, frame, keys, context.options));
    }
    return parts;
}

Result<Frames> prepareTimeSeries(Frames frames, const TransformContext &context)
{
    const std::string format = context.text("format");
    if (format.empty() || format == "wide")
        return wideFrames(frames);
    CellLimit limit(frames);
    Frames result;
    for (const Frame &frame : frames) {
        const auto time = firstFieldOf(frame, FieldType::Time);
        if (!time)
            continue;
        auto stacked = TRY(longFrame(frame, *time));
        if (format == "long") {
            TRY(limit.add(cellsIn({&stacked, 1})));
            result.push_back(std::move(stacked));
        } else {
            TRY(addSeriesFrames(result, stacked));
        }
    }
    return result;
}

Result<Frames> timeSeriesTable(Frames frames, const TransformContext &context)
{
    Frames result;
    std::vector<std::vector<const Frame *>> queries;
    std::map<std::string, std::size_t> places;
    for (const Frame &frame : frames) {
        if (!isTimeSeries(frame)) {
            if (!frame.fields.empty())
                result.push_back(frame);
            continue;
        }
        const std::size_t position = places.emplace(frame.refId, places.size()).first->second;
        queries.resize(places.size());
        queries[position].push_back(&frame);
    }
    for (const std::vector<const Frame *> &series : queries) {
        auto table = TRY(trendTable(series, context));
        result.push_back(std::move(table));
    }
    return result;
}

} // namespace mdash
