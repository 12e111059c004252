#include "panels/fields/fieldoptionsread.h"

#include "base/computation.h"
#include "frames/numbertext.h"
#include "panels/fields/viewcolours.h"
#include "panels/links/linkrule.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace mdash {
namespace {

constexpr double lowest = -std::numeric_limits<double>::infinity();

/// The links of @p json before @p present; none if it is not an array.
std::vector<LinkTemplate> readLinks(const JsonValue &json, const std::vector<LinkTemplate> &present)
{
    std::vector<LinkTemplate> links;
    for (const JsonValue &link : json.elements())
        links.push_back(
            {std::string(link["title"].string()), std::string(link["url"].string()), link["targetBlank"].boolean(), readLinkRule(link)});
    if (json.isArray())
        links.insert(links.end(), present.begin(), present.end());
    return links;
}

void readColour(ColourMode &colour, const JsonValue &json)
{
    if (json.isNull()) // an override removes the defaults' colour
        colour.id = "thresholds";
    if (json["mode"].isString())
        colour.id = json["mode"].string();
    if (json["fixedColor"].isString())
        colour.fixed = colourNamed(json["fixedColor"].string());
    if (json["gradientColorTo"].isString())
        colour.gradientTo = colourNamed(json["gradientColorTo"].string());
    if (json["seriesBy"].isString())
        colour.seriesBy = json["seriesBy"].string();
}

std::optional<int> readDecimals(const JsonValue &json)
{
    const auto number = numberIn(json);
    return number && std::abs(*number) <= 1000 ? std::optional(static_cast<int>(*number)) : std::nullopt;
}

/// As JavaScript compares it: null is 0, and nothing reaches a step without a value.
double stepValue(const JsonValue &json)
{
    return json.isString() ? numberOfText(json.string()) : json.exists() ? json.number() : std::nan("");
}

std::string readText(const JsonValue &json)
{
    return json.isString() ? std::string(json.string()) : json.isNull() ? std::string() : json.json();
}

} // namespace

ThresholdSteps::ThresholdSteps(std::vector<ThresholdStep> steps) : m_steps(std::move(steps))
{
    if (m_steps.empty())
        m_steps.push_back({.colour = noStepColour});
    m_steps.front().from = lowest;
}

const view::Colour &Thresholds::colourAt(double value, double ratio) const
{
    const double place = percentage ? ratio * 100 : value;
    const ThresholdStep *active = &steps[0];
    for (const ThresholdStep &step : steps) {
        if (!(place >= step.from))
            break;
        active = &step;
    }
    return active->colour;
}

Thresholds readThresholds(const JsonValue &json)
{
    std::vector<ThresholdStep> steps;
    for (const JsonValue &step : json["steps"].elements())
        steps.push_back({stepValue(step["value"]), colourNamed(step["color"].string(ThresholdSteps::noStepColour)),
                         std::string(step["valueExpr"].string())});
    if (!json["steps"].exists())
        steps = {{lowest, "green"}, {80, "red"}};
    return {json["mode"].string() == "percentage", std::move(steps)};
}

JsonValue CustomOptions::operator[](std::string_view path) const
{
    checkpoint();
    const auto descend = [](JsonValue value, std::string_view rest) {
        while (!rest.empty()) {
            const std::size_t dot = std::min(rest.find('.'), rest.size());
            value = value[rest.substr(0, dot)];
            rest.remove_prefix(std::min(dot + 1, rest.size()));
        }
        return value;
    };
    for (auto it = m_overrides.rbegin(); it != m_overrides.rend(); ++it) {
        if (it->first == path)
            return it->second;
        if (path.starts_with(it->first) && path.size() > it->first.size() && path[it->first.size()] == '.')
            return descend(it->second, path.substr(it->first.size() + 1));
    }
    return descend(m_base, path);
}

void setFieldOption(FieldOptions &options, std::string_view id, const JsonValue &value)
{
    checkpoint();
    if (id.starts_with("custom."))
        options.custom.set(id.substr(7), value);
    else if (id == "unit")
        options.unit = readText(value);
    else if (id == "decimals")
        options.decimals = readDecimals(value);
    else if (id == "min")
        options.min = numberIn(value);
    else if (id == "max")
        options.max = numberIn(value);
    else if (id == "fieldMinMax")
        options.ownRange = value.boolean();
    else if (id == "displayName")
        options.displayName = readText(value);
    else if (id == "noValue")
        options.noValue = readText(value);
    else if (id == "color")
        readColour(options.colour, value);
    else if (id == "thresholds")
        options.thresholds = value.isNull() ? Thresholds() : readThresholds(value);
    else if (id == "mappings")
        options.mappings = value.isArray() ? ValueMappings::read(value).followedBy(options.mappings) : ValueMappings();
    else if (id == "links")
        options.links = readLinks(value, options.links);
    else if (id == "filterable")
        options.custom.set("filterable", value);
}

FieldOptions readFieldDefaults(const JsonValue &defaults, const FieldDefaults &fallback)
{
    FieldOptions options;
    options.colour.id = fallback.colourMode;
    options.thresholds = readThresholds(JsonValue());
    options.custom = CustomOptions(defaults["custom"]);
    for (const auto &[id, value] : defaults.members()) {
        if (id != "custom" && !value.isNull())
            setFieldOption(options, id, value);
    }
    return options;
}

} // namespace mdash
