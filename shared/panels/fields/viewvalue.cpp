#include "panels/fields/viewvalue.h"

#include "base/computation.h"
#include "frames/numbertext.h"
#include "panels/fields/viewcolours.h"

#include <QDateTime>

#include <algorithm>
#include <cmath>
#include <limits>

namespace mdash {
namespace {

constexpr double belowAll = -std::numeric_limits<double>::infinity(); // gets the base colour
constexpr std::string_view defaultDate = "dateTimeAsSystem";
constexpr std::string_view dateWithMillis = "time:YYYY-MM-DD HH:mm:ss.SSS";

/// Times closer together than a minute in all are shown with milliseconds.
bool isShort(const Column &times)
{
    return times.size() > 1 && std::abs(times.times().back() - times.times().front()) < 60'000;
}

std::string unitFor(const PanelField &field)
{
    checkpoint();
    const std::string &unit = field.options.unit;
    const UnitDefinition definition = unitDefinition(unit);
    switch (field.field.type()) {
    case FieldType::Time:
        if (definition.unit.kernel == "datetime" || definition.unit.kernel == "fromnow")
            return unit;
        return std::string(isShort(field.field.values) ? dateWithMillis : defaultDate);
    case FieldType::Boolean:
        return definition.unit.kernel == "bool" ? unit : "bool";
    case FieldType::String:
        return unit.empty() ? "string" : unit;
    case FieldType::Number:
        break;
    }
    return unit;
}

std::string unitFor(const PanelField &field, const DateFormats *formats)
{
    const std::string unit = unitFor(field);
    const bool isOneMoment =
        unit == dateWithMillis && unit != field.options.unit && field.field.values.times().front() == field.field.values.times().back();
    return (unit == defaultDate || isOneMoment) && formats && !formats->fullDate.empty() ? "time:" + formats->fullDate : unit;
}

} // namespace

double ratioOf(double value, double min, double max)
{
    if (std::isnan(value))
        return 0;
    if (!(max > min))
        return value >= max ? 1 : 0;
    return std::clamp((value - min) / (max - min), 0.0, 1.0);
}

ValueDisplay::ValueDisplay(const PanelField &field, const ViewContext &context)
    : m_field(field), m_format(unitFor(field, context.dateFormats), field.options.decimals, context.format()),
      m_asText(m_format.unit().kernel == "text")
{}

std::optional<double> ValueDisplay::numberIn(const Reduced &value) const
{
    if (const auto number = numberOfValue(value))
        return number;
    if (const bool *truth = std::get_if<bool>(&value))
        return *truth ? 1.0 : 0.0;
    const std::string *text = std::get_if<std::string>(&value);
    if (!text || m_asText || text->empty() || m_field.field.type() != FieldType::String) // of another field it is a list
        return std::nullopt;
    if (const double number = numberOfText(*text); !std::isnan(number))
        return number;
    QDateTime time = m_format.isDateTime() ? QDateTime::fromString(QString::fromStdString(*text), Qt::ISODateWithMs) : QDateTime();
    if (time.timeSpec() == Qt::LocalTime)
        time.setTimeSpec(Qt::UTC);
    return time.isValid() ? std::optional(static_cast<double>(time.toMSecsSinceEpoch())) : std::nullopt;
}

ShownValue ValueDisplay::show(const Reduced &value) const
{
    return show(value, m_field.min, m_field.max);
}

ShownValue ValueDisplay::show(const Reduced &value, double min, double max) const
{
    checkpoint();
    ShownValue shown;
    shown.number = numberIn(value);
    const bool isNumber = shown.number && !std::isnan(*shown.number) && !m_asText;
    if (shown.number && !std::holds_alternative<double>(value))
        shown.digits = longDigits(*shown.number, textOfValue(value));
    const auto mapped = m_field.options.mappings.find(value);
    if (mapped && mapped->text) {
        shown.text = *mapped->text;
    } else if (isNumber && !std::holds_alternative<bool>(value)) {
        FormattedValue formatted = m_format.format(*shown.number, shown.digits);
        shown.prefix = std::move(formatted.prefix);
        shown.text = std::move(formatted.text);
        shown.suffix = std::move(formatted.suffix);
    } else if (shown.text = textOfValue(value); shown.text.empty()) {
        shown.text = m_field.options.noValue;
    }
    shown.ratio = shown.number ? ratioOf(*shown.number, min, max) : 0;
    if (mapped && !mapped->colour.empty())
        shown.colour = colourNamed(mapped->colour);
    else if (m_field.field.type() == FieldType::Boolean)
        shown.colour = booleanColour(value);
    else
        shown.colour = colourOf(isNumber ? *shown.number : belowAll, min, max);
    return shown;
}

view::Colour ValueDisplay::booleanColour(const Reduced &value) const
{
    const auto number = numberIn(value);
    if (!number)
        return "text";
    const std::string &mode = m_field.options.colour.id;
    return isContinuous(mode) ? continuousColour(mode, *number != 0 ? 1 : 0) : *number != 0 ? "green" : "red";
}

view::Colour ValueDisplay::colourOf(double number, double min, double max) const
{
    const double ratio = number == belowAll ? 0 : ratioOf(number, min, max);
    const ColourMode &colour = m_field.options.colour;
    if (colour.id == "fixed")
        return colour.fixed;
    if (colour.id == "shades")
        return shadeOf(colour.fixed, m_field.series);
    if (colour.id.starts_with("palette-"))
        return paletteColour(colour.id, m_field.series, m_field.name);
    if (colour.id == "gradient")
        return blendedColour(colour.gradientTo, colour.fixed, ratio);
    if (isContinuous(colour.id))
        return continuousColour(colour.id, ratio);
    const double share = (number - min) / (max - min);
    return m_field.options.thresholds.colourAt(number, number == belowAll || std::isnan(share) ? 0 : share);
}

view::Colour ValueDisplay::seriesColour() const
{
    const ColourMode &colour = m_field.options.colour;
    if (!colour.byValue())
        return colourOf(0, 0, 1);
    const auto number =
        Reduction(m_field.field.values).number(colour.seriesBy == "last" ? "lastNotNull" : colour.seriesBy);
    return colourOf(number.value_or(belowAll), m_field.min, m_field.max);
}

} // namespace mdash
