#include "features/datasources/queries/framevalues.h"

#include "base/utf8.h"
#include "features/datasources/queries/responselimits.h"
#include "frames/reducers.h"
#include "panels/queries/namedvalue.h"
#include "panels/variables/properties.h"

#include <set>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

const Column *optionColumn(const Frame &table, std::string_view name)
{
    const auto found = std::ranges::find(table.fields, name, &Field::name);
    return name.empty() || found == table.fields.end() ? nullptr : &found->values;
}

/// Each of @p fields becomes a property of the options.
void appendColumnOptions(std::vector<std::string> &options, const Column &texts, const Column &values,
                         const std::vector<Field> &fields = {})
{
    for (std::size_t row = 0; row < values.size(); ++row) {
        if (values.isNull(row))
            continue;
        const std::string text = optionTextAt(texts.isNull(row) ? values : texts, row), value = optionTextAt(values, row);
        std::string properties;
        if (!fields.empty()) {
            appendProperty(properties, "text", text);
            appendProperty(properties, "value", value);
        }
        for (const Field &field : fields) {
            if (field.name != "__text" && field.name != "__value")
                appendProperty(properties, field.name, field.values.isNull(row) ? std::string() : optionTextAt(field.values, row));
        }
        options.push_back(NamedValue{text, value, properties}.written());
    }
}

} // namespace

std::string optionTextAt(const Column &column, std::size_t row)
{
    return textOfValue(valueAt(column, row));
}

Result<std::vector<std::string>> optionsInTable(const Frame &table, const JsonValue &meta)
{
    std::vector<std::string> options;
    const std::string_view textField = meta["textField"].string(), valueField = meta["valueField"].string();
    const bool isChosen = !textField.empty() || !valueField.empty();
    const Column *texts = optionColumn(table, isChosen ? textField : "__text");
    const Column *values = optionColumn(table, isChosen ? valueField : "__value");
    if (isChosen ? texts || values : texts && values) {
        appendColumnOptions(options, texts ? *texts : *values, values ? *values : *texts, table.fields);
    } else if (!isChosen) {
        for (const Field &field : table.fields)
            appendColumnOptions(options, field.values, field.values);
    } else if (table.rows() > 0) {
        return fail(ErrorCode::InvalidInput, userText("queries.variableColumnMissing", u"Variable query: the result has no column \"%1\""_s,
                                                      valueField.empty() ? textField : valueField));
    }
    if (mayBeIncomplete(table))
        options.emplace_back(cutValuesMark);
    return options;
}

} // namespace mdash
