#include "panels/fields/viewreduce.h"

#include "base/computation.h"
#include "base/regex.h"
#include "frames/fieldnames.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewmacros.h"
#include "panels/fields/viewvalue.h"
#include "panels/variables/interpolate.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t usualLimit = 25;
constexpr std::size_t mostValues = 2'000;

/// Which fields count: numbers, unless `fields` is an expression for their names.
class FieldChoice
{
public:
    explicit FieldChoice(std::string_view fields)
    {
        if (fields.empty())
            return;
        if (auto regex = Regex::fromDashboard(fields))
            m_regex = *std::move(regex);
        m_name = fields;
    }

    [[nodiscard]] bool matches(const PanelField &field) const
    {
        if (m_name.empty())
            return field.isNumber();
        return field.name == m_name || (m_regex && m_regex->matches(field.name));
    }

private:
    std::optional<Regex> m_regex;
    std::string m_name;
};

/// What the names of a frame's rows are made of.
struct RowNaming
{
    explicit RowNaming(const PanelFrame &frame)
    {
        Frame alone{frame.name, {}, {}, {}};
        for (const PanelField &field : frame.fields) {
            alone.fields.push_back(field.field);
            numbers += field.isNumber() ? 1 : 0;
            if (field.field.type() == FieldType::String)
                texts.push_back(&field);
        }
        ownNames = fieldDisplayNames(alone);
    }

    std::vector<std::string> ownNames;
    std::vector<const PanelField *> texts;
    int numbers = 0;
};

/// The name of a row: its texts, and the field's own name where a row has several numbers.
std::string rowName(const PanelFrame &frame, const PanelField &field, const RowNaming &naming, std::size_t row, const ViewContext &context)
{
    if (!field.options.displayName.empty()) {
        const RowMacros macros{frame, field, row, std::nullopt};
        return replacedForRow(field.options.displayName, macros, context);
    }
    if (!field.field.config.displayName.empty())
        return field.field.config.displayName;
    std::string name;
    for (const PanelField *other : naming.texts) {
        if (other == &field)
            continue;
        const std::string text = ValueDisplay(*other, context).show(textOfValue(valueAt(other->field.values, row))).text;
        name += (name.empty() || text.empty() ? "" : " ") + text;
    }
    if (naming.numbers > (field.isNumber() ? 1 : 0) || name.empty())
        name += (name.empty() ? "" : " ") + naming.ownNames[static_cast<std::size_t>(&field - frame.fields.data())];
    return name;
}

/// An override that names a row colours it, though no field has that name.
view::Colour colourForName(const JsonValue &overrides, std::string_view name)
{
    for (const JsonValue &one : overrides.elements()) {
        checkpoint();
        if (one["matcher"]["options"].string() != name)
            continue;
        for (const JsonValue &property : one["properties"].elements()) {
            if (property["id"].string() == "color" && property["value"]["mode"].string() == "fixed")
                return colourNamed(property["value"]["fixedColor"].string());
        }
    }
    return {};
}

/// The @p index th value of a panel is a row.
view::Colour rowColour(const SingleValue &single, std::size_t index, const ViewInput &input)
{
    if (view::Colour own = colourForName(input.panel.fieldConfig["overrides"], single.name); !own.empty())
        return own;
    const FieldOptions &options = single.field->options;
    if (const auto mapped = options.mappings.find(single.value); mapped && !mapped->colour.empty())
        return {};
    if (options.colour.id.starts_with("palette-"))
        return paletteColour(options.colour.id, index, single.name);
    return options.colour.id == "shades" ? shadeOf(options.colour.fixed, index) : view::Colour();
}

void addRows(const PanelFrame &frame, const PanelField &field, const RowNaming &naming, std::size_t limit, const ViewInput &input,
             std::vector<SingleValue> &values)
{
    for (std::size_t row = 0; row < field.field.values.size() && values.size() < limit; ++row) {
        SingleValue single{&frame, &field, row, valueAt(field.field.values, row), rowName(frame, field, naming, row, input.context), {}};
        single.colour = rowColour(single, values.size(), input);
        values.push_back(std::move(single));
    }
}

/// `${__calc}` in a field's name tells its values apart.
std::string calculatedName(const std::string &name, const std::string &calc)
{
    Scope scope;
    scope.set("__calc", ScopeValue::single(calc));
    return interpolate(name, scope);
}

std::vector<std::string> calcsOf(const JsonValue &json)
{
    std::vector<std::string> calcs;
    for (const JsonValue &calc : json.elements()) {
        if (isReducer(calc.string()))
            calcs.emplace_back(calc.string());
    }
    if (calcs.empty())
        calcs.emplace_back(json.isArray() && json.size() == 0 ? "last" : "lastNotNull");
    return calcs;
}

} // namespace

std::function<bool(const PanelField &)> reducedFieldsOf(const ViewInput &input)
{
    return std::bind_front(&FieldChoice::matches, FieldChoice(input.context.replaced(input.options()["reduceOptions"]["fields"].string())));
}

std::vector<SingleValue> singleValues(const ViewInput &input, std::vector<Notice> &notices)
{
    const JsonValue reduceOptions = input.options()["reduceOptions"];
    const bool rows = reduceOptions["values"].boolean();
    const auto isReduced = reducedFieldsOf(input);
    const std::vector<std::string> calcs = calcsOf(reduceOptions["calcs"]);
    const double asked = numberIn(reduceOptions["limit"]).value_or(0);
    const std::size_t limit = !rows ? mostValues : asked >= 1 ? static_cast<std::size_t>(std::min<double>(asked, mostValues)) : usualLimit;
    std::vector<SingleValue> values;
    std::size_t total = 0;
    for (const PanelFrame &frame : input.frames) {
        std::optional<RowNaming> naming;
        for (const PanelField &field : frame.fields) {
            if (!isReduced(field))
                continue;
            total += rows ? field.field.values.size() : calcs.size();
            if (rows) {
                if (values.size() < limit)
                    addRows(frame, field, naming ? *naming : naming.emplace(frame), limit, input, values);
                continue;
            }
            Reduction reduction(field.field.values);
            for (const std::string &calc : calcs) {
                if (values.size() < limit)
                    values.push_back({&frame, &field, std::nullopt, reduction.value(calc), calculatedName(field.name, calc), {}});
            }
        }
    }
    if (total > values.size()) {
        const bool isIntended = rows && asked >= 1 && asked <= mostValues;
        notices.push_back({isIntended ? "info" : "warning",
                           userText("panels.valuesLimited", u"The first %1 of %2 values are shown."_s, values.size(), total)});
    }
    return values;
}

} // namespace mdash
