#include "base/computation.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <optional>
#include <span>
#include <unordered_map>

namespace mdash {
namespace {

/// Distinct values in the order of their first appearance, with the row where each stands first.
struct Distinct
{
    std::unordered_map<std::string, std::size_t> places;
    std::vector<std::size_t> rows;

    explicit Distinct(const Column &column)
    {
        for (std::size_t row = 0; row < column.size(); ++row) {
            if (places.emplace(keyOf(column, row), rows.size()).second)
                rows.push_back(row);
        }
    }
};

/// What the option `emptyValue` puts into a column of @p type. Only a column of strings can hold an empty string.
Reduced emptyValue(const TransformContext &context, FieldType type)
{
    const std::string name = context.text("emptyValue");
    if (name == "true" || name == "false")
        return name == "true";
    if (name == "zero")
        return 0.0;
    return name == "null" || type != FieldType::String ? Reduced() : Reduced(std::string());
}

Result<Frames> matrixOf(const Field &columns, const Field &rows, const Field &values, std::string corner, const Reduced &empty)
{
    const Distinct across(columns.values);
    const Distinct down(rows.values);
    if (const auto fits = checkSize(down.rows.size(), across.rows.size() + 1); !fits)
        return tl::unexpected(fits.error());
    std::vector<std::vector<Reduced>> cells;
    while (cells.size() < across.rows.size()) {
        checkpoint();
        cells.emplace_back(down.rows.size(), empty);
    }
    for (std::size_t row = 0; row < values.values.size(); ++row)
        cells[across.places.at(keyOf(columns.values, row))][down.places.at(keyOf(rows.values, row))] =
            values.values.isNull(row) ? empty : valueAt(values.values, row);
    Frame matrix;
    matrix.fields.push_back({std::move(corner), std::nullopt, rows.values.selected(down.rows), rows.config});
    FieldConfig config = values.config;
    config.displayName.clear();
    config.displayNameFromDS.clear();
    for (std::size_t i = 0; i < cells.size(); ++i)
        matrix.fields.push_back({wordOf(columns.values, across.rows[i]), std::nullopt, columnOf(cells[i], values.type()), config});
    return onlyFrame(std::move(matrix));
}

/// A first field of strings or times labels the new fields; without one their row numbers do.
Frame transposed(const Frame &frame, const std::vector<std::string> &names, const TransformContext &context)
{
    const Field &first = frame.fields.front();
    const std::size_t skipped = first.type() == FieldType::String || first.type() == FieldType::Time ? 1 : 0;
    const std::span fields = std::span(frame.fields).subspan(skipped);
    const bool isMixed = fields.empty() || std::ranges::adjacent_find(fields, std::ranges::not_equal_to(), &Field::type) != fields.end();
    const FieldType type = isMixed ? FieldType::String : fields.front().type();
    const Reduced empty = emptyValue(context, FieldType::String);
    const auto nameOr = [&](std::string_view option, const char *usual) {
        return context.text(option).empty() ? usual : context.text(option);
    };
    const std::string restName = nameOr("restFieldsName", "Value");
    Frame turned{frame.name, "transpose-" + frame.refId, {}, {}};
    turned.fields.push_back(plainField(nameOr("firstFieldName", "Field"),
                                       Column::strings({names.begin() + static_cast<std::ptrdiff_t>(skipped), names.end()})));
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        const auto textAt = [&](const Column &column) { return column.isNull(row) ? textOfValue(empty) : wordOf(column, row); };
        Column values(type);
        for (const Field &field : fields) {
            if (type != FieldType::String)
                values.appendFrom(field.values, row);
            else if (field.values.isNull(row) && empty == Reduced())
                values.appendNull();
            else
                values.append(textAt(field.values));
        }
        const Labels labels{{skipped > 0 ? first.name : "row", skipped > 0 ? textAt(first.values) : std::to_string(row + 1)}};
        turned.fields.push_back({restName, labels, std::move(values), {}});
    }
    return turned;
}

} // namespace

Result<Frames> groupingToMatrix(Frames frames, const TransformContext &context)
{
    if (frames.size() != 1)
        return frames;
    Frame &frame = frames.front();
    const auto names = rememberedNames(frame);
    std::vector<std::string> wanted;
    std::vector<const Field *> found;
    for (const auto &[option, usual] :
         {std::pair("columnField", "Time"), std::pair("rowField", "Time"), std::pair("valueField", "Value")}) {
        wanted.push_back(context.text(option).empty() ? usual : context.text(option));
        const std::vector<std::size_t> matching = matchingFields(FieldMatcher::ofNames({wanted.back()}), frame, names);
        if (matching.empty())
            return frames;
        found.push_back(&frame.fields[matching.front()]);
    }
    return matrixOf(*found[0], *found[1], *found[2], wanted[1] + '\\' + wanted[0], emptyValue(context, found[2]->type()));
}

Result<Frames> transpose(Frames frames, const TransformContext &context)
{
    const auto names = rememberedNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        if (const auto fits = checkSize(frames[i].fields.size() + cellsPerField, frames[i].rows() + 1); !fits)
            return tl::unexpected(fits.error());
        if (!frames[i].fields.empty())
            frames[i] = transposed(frames[i], names[i], context);
    }
    return frames;
}

} // namespace mdash
