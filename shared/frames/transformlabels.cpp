#include "base/computation.h"
#include "base/try.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include "base/utf8.h"

#include <algorithm>
#include <map>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using LabelColumns = std::vector<std::pair<std::string, std::string>>; // label, value

/// Removes the labels of the fields of @p frame, and returns each value of each label.
LabelColumns takeLabelColumns(Frame &frame, const std::vector<std::string> &keep, const std::string &valueLabel)
{
    std::map<std::string, std::size_t> places; // by first appearance
    std::set<std::pair<std::string, std::string>> seen;
    LabelColumns columns;
    for (Field &field : frame.fields) {
        checkpoint();
        if (!field.labels)
            continue;
        for (const auto &[label, value] : *field.labels) {
            if (!keep.empty() && std::ranges::count(keep, label) == 0)
                continue;
            places.emplace(label, places.size());
            if (label == valueLabel)
                field.name = value;
            else if (seen.emplace(label, value).second)
                columns.emplace_back(label, value);
        }
        field.labels.reset();
        field.config.displayName.clear();
        field.config.displayNameFromDS.clear();
    }
    std::ranges::stable_sort(columns, {}, [&](const auto &column) { return places.at(column.first); });
    return columns;
}

/// A table of label and value for every field that has labels.
Frames labelTables(Frames frames, const std::vector<std::string> &keep)
{
    const auto names = rememberedNames(frames);
    Frames tables;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        for (std::size_t k = 0; k < names[i].size(); ++k) {
            const Field &field = frames[i].fields[k];
            const std::vector<std::string> labels = keep.empty() ? labelNamesOf({&field}) : keep;
            if (!field.labels || labels.empty())
                continue;
            std::vector<Reduced> values;
            for (const std::string &label : labels) {
                checkpoint();
                values.push_back(field.labels->contains(label) ? Reduced(field.labels->at(label)) : Reduced());
            }
            tables.push_back({names[i][k],
                              frames[i].refId,
                              {},
                              {plainField("label", Column::strings(labels)), plainField("value", columnOf(values, FieldType::String))}});
        }
    }
    return tables;
}

/// The series of joinByLabels() that have the same values of the labels to join on.
struct LabelGroup
{
    const Field *first;
    std::map<std::string, std::vector<SourceCell>> cells; // by the value of the label that names columns
    std::size_t height = 1;
};

std::vector<LabelGroup> labelGroups(const std::vector<const Field *> &fields, const std::string &valueLabel,
                                    const std::vector<std::string> &join)
{
    std::vector<LabelGroup> groups;
    std::map<std::vector<std::string>, std::size_t> places;
    for (const Field *field : fields) {
        checkpoint();
        std::vector<std::string> key;
        for (const std::string &label : join) {
            checkpoint();
            key.push_back(field->labels->contains(label) ? field->labels->at(label) : std::string());
        }
        const auto [place, isNew] = places.emplace(std::move(key), groups.size());
        if (isNew)
            groups.push_back({field, {}});
        LabelGroup &group = groups[place->second];
        std::vector<SourceCell> &cells = group.cells[field->labels->at(valueLabel)];
        for (std::size_t row = 0; row < field->values.size(); ++row)
            cells.push_back({&field->values, row});
        group.height = std::max(group.height, cells.size());
    }
    return groups;
}

Result<Frames> joinedOnLabels(const std::vector<const Field *> &fields, const std::string &valueLabel, const std::vector<std::string> &join)
{
    const std::vector<LabelGroup> groups = labelGroups(fields, valueLabel, join);
    std::vector<const Field *> rows;
    for (const LabelGroup &group : groups)
        rows.insert(rows.end(), group.height, group.first);
    Frame result;
    if (const auto fits = checkSize(rows.size(), join.size()); !fits)
        return tl::unexpected(fits.error());
    for (const std::string &label : join)
        result.fields.push_back(labelField(rows, label));
    std::set<std::string> done;
    for (const Field *field : fields) {
        const std::string &name = field->labels->at(valueLabel);
        if (!done.insert(name).second)
            continue;
        if (const auto fits = checkSize(rows.size(), result.fields.size() + 1); !fits)
            return tl::unexpected(fits.error());
        std::vector<SourceCell> cells;
        for (const LabelGroup &group : groups) {
            const std::size_t end = cells.size() + group.height;
            if (const auto own = group.cells.find(name); own != group.cells.end())
                cells.insert(cells.end(), own->second.begin(), own->second.end());
            cells.resize(end);
        }
        result.fields.push_back(plainField(name, gatheredColumn(cells, field->type())));
    }
    return onlyFrame(std::move(result));
}

} // namespace

std::vector<std::string> labelNamesOf(const std::vector<const Field *> &fields)
{
    std::vector<std::string> names;
    std::set<std::string_view> seen;
    for (const Field *field : fields) {
        if (!field->labels)
            continue;
        for (const auto &[name, value] : *field->labels) {
            if (seen.insert(name).second)
                names.push_back(name);
        }
    }
    return names;
}

Field labelField(const std::vector<const Field *> &fields, const std::string &label)
{
    Column column(FieldType::String);
    for (const Field *field : fields) {
        if (field->labels && field->labels->contains(label))
            column.append(field->labels->at(label));
        else
            column.appendAbsent();
    }
    return plainField(label, std::move(column));
}

Result<Frames> labelsToFields(Frames frames, const TransformContext &context)
{
    const std::vector<std::string> keep = context.texts(context.options["keepLabels"]);
    if (context.text("mode") == "rows")
        return labelTables(std::move(frames), keep);
    const std::string valueLabel = context.text("valueLabel");
    CellLimit limit(frames);
    std::size_t cells = cellsIn(frames);
    std::vector<LabelColumns> columns;
    for (Frame &frame : frames) {
        columns.push_back(takeLabelColumns(frame, keep, valueLabel));
        TRY(checkSize(frame.rows(), columns.back().size()));
        cells += frame.rows() * columns.back().size();
    }
    TRY(limit.add(cells));
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const std::vector<std::size_t> firstRow(frames[i].rows(), 0);
        frames[i].fields.reserve(frames[i].fields.size() + columns[i].size());
        for (const auto &[label, value] : std::exchange(columns[i], {}))
            frames[i].fields.push_back(plainField(label, Column::strings({value}).selected(firstRow)));
    }
    return frames;
}

Result<Frames> joinByLabels(Frames frames, const TransformContext &context)
{
    const std::string valueLabel = context.text("value");
    if (valueLabel.empty())
        return fail(ErrorCode::InvalidInput,
                    userText("transformations.labelMissing", u"it needs the name of the label whose values become columns"_s));
    std::vector<const Field *> fields;
    for (const Frame &frame : frames) {
        for (const Field &field : frame.fields) {
            if (field.labels && field.type() != FieldType::Time && field.labels->contains(valueLabel))
                fields.push_back(&field);
        }
    }
    if (std::ranges::none_of(frames, [](const Frame &frame) { return frame.rows() > 0; }))
        return frames;
    if (fields.empty())
        return fail(ErrorCode::InvalidInput, userText("transformations.labelNotFound", u"no series has the label %1"_s, valueLabel));
    std::vector<std::string> join = context.texts(context.options["join"]);
    if (join.empty())
        join = labelNamesOf(fields);
    std::erase(join, valueLabel);
    return joinedOnLabels(fields, valueLabel, join);
}

} // namespace mdash
