#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <cmath>

namespace mdash {
namespace {

/// Which fields are reduced: those that `fields` matches, else all but times, unless these are asked for.
struct ReducedFields
{
    std::optional<FieldMatcher> matcher;
    bool withTimes;

    [[nodiscard]] bool contains(const Frame &frame, std::size_t index, const std::string &name) const
    {
        return matcher ? matcher->matches(frame, index, name) : withTimes || frame.fields[index].type() != FieldType::Time;
    }
};

/// Where a field with rows has no result, Grafana writes NaN.
Column reducerColumn(const std::vector<const Field *> &fields, const std::string &reducer)
{
    std::vector<Reduced> values;
    for (const Field *field : fields) {
        const Column &column = field->values;
        const bool isAbsent =
            column.size() == 0 || (reducer == "first" && column.isAbsent(0)) || (reducer == "last" && column.isAbsent(column.size() - 1));
        if (values.emplace_back(reduce(column, reducer)) == Reduced() && !isAbsent)
            values.back() = std::nan("");
    }
    return columnOf(values);
}

/// One row a field: its name, its labels if asked for, and a column a reducer.
Result<Frames> rowsOfSeries(Frames frames, const std::vector<std::string> &reducers, const ReducedFields &fields, bool withLabels)
{
    const auto names = rememberedNames(frames);
    Column fieldNames(FieldType::String);
    std::vector<const Field *> reduced;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        for (std::size_t k = 0; k < names[i].size(); ++k) {
            if (!fields.contains(frames[i], k, names[i][k]))
                continue;
            reduced.push_back(&frames[i].fields[k]);
            fieldNames.append(withLabels ? frames[i].fields[k].name : names[i][k]);
        }
    }
    Frame result{{}, combinedRefId("reduce", frames), {}, {plainField("Field", std::move(fieldNames))}};
    const std::vector<std::string> labels = withLabels ? labelNamesOf(reduced) : std::vector<std::string>();
    if (const auto fits = checkSize(reduced.size(), labels.size() + reducers.size()); !fits)
        return tl::unexpected(fits.error());
    for (const std::string &label : labels)
        result.fields.push_back(labelField(reduced, label));
    for (const std::string &reducer : reducers)
        result.fields.push_back(plainField(reducerTitle(reducer), reducerColumn(reduced, reducer)));
    return onlyFrame(std::move(result));
}

/// Every frame as one row. The label `reducer` tells several results of a field apart.
Frame oneRow(const Frame &frame, const std::vector<std::string> &names, const std::vector<std::string> &reducers,
             const ReducedFields &fields)
{
    Frame result{frame.name, frame.refId, frame.meta, {}};
    for (std::size_t i = 0; i < frame.fields.size(); ++i) {
        if (!fields.contains(frame, i, names[i]))
            continue;
        const Field &field = frame.fields[i];
        Reduction reduction(field.values);
        for (const std::string &reducer : reducers) {
            const FieldType type = reducer.starts_with("first") || reducer.starts_with("last") ? field.type() : FieldType::Number;
            result.fields.push_back(
                {field.name, field.labels.value_or(Labels{}), columnOf({reduction.value(reducer)}, type), field.config});
            if (reducers.size() > 1)
                result.fields.back().labels->insert_or_assign("reducer", reducerTitle(reducer));
        }
    }
    return result;
}

} // namespace

Result<Frames> reduceFrames(Frames frames, const TransformContext &context)
{
    const JsonValue asked = context.options["reducers"];
    const std::vector<std::string> reducers = asked.exists() ? context.texts(asked) : std::vector<std::string>{"max"};
    if (reducers.empty() || frames.empty())
        return frames;
    const auto matcher = optionalMatcher(context.options["fields"]);
    if (!matcher)
        return tl::unexpected(matcher.error());
    if (context.text("mode") != "reduceFields")
        return rowsOfSeries(std::move(frames), reducers, {*matcher, false}, context.options["labelsToFields"].boolean());
    const ReducedFields fields{*matcher, context.options["includeTimeField"].boolean()};
    const auto names = rememberedNames(frames);
    Frames result;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        Frame row = oneRow(frames[i], names[i], reducers, fields);
        if (!row.fields.empty())
            result.push_back(std::move(row));
    }
    return result;
}

} // namespace mdash
