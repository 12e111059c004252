#include "panels/views/panelchoices.h"

#include "base/commontexts.h"
#include "base/computation.h"
#include "base/regex.h"
#include "panels/views/builtinoptions.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view everyPanel;

/// Under `fieldConfig.defaults` and in overrides. They also apply to panel types that have no declaration.
constexpr auto fieldOptionChoices = std::to_array<OptionChoice>({
    {everyPanel, "color.mode",
     "thresholds|fixed|shades|gradient|palette-classic|palette-classic-by-name|palette-saturated|palette-colorblind|palette-categorical-next|"
     "palette-categorical-next-2|palette-categorical-next-3|continuous-GrYlRd|continuous-RdYlGr|continuous-BlYlRd|continuous-YlRd|"
     "continuous-BlPu|continuous-YlBl|continuous-blues|continuous-reds|continuous-greens|continuous-purples|continuous-oranges|"
     "continuous-viridis|continuous-magma|continuous-plasma|continuous-inferno|continuous-cividis"},
    {everyPanel, "color.seriesBy", {}},
    {everyPanel, "thresholds.mode", "absolute|percentage"},
    {everyPanel, "mappings.*.type", "value|range|regex|special|1|2"},
    {everyPanel, "mappings.*.options.match", "null|nan|null+nan|true|false|empty"},
});

/// Panel types, and the options in which they name an optional field.
constexpr auto fieldNameOptions = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"barchart", "colorByField"},
    {"table", "custom.tooltip.field"},
    {"geomap", "layers.*.config.style.size.field"},
    {"geomap", "layers.*.config.style.color.field"},
    {"geomap", "layers.*.config.weight.field"},
    {"canvas", "root.elements.*.background.color.field"},
    {"canvas", "root.elements.*.border.color.field"},
    {"canvas", "root.elements.*.config.color.field"},
    {"canvas", "root.elements.*.connections.*.color.field"},
    {"canvas", "root.elements.*.connections.*.size.field"},
});

void addIgnoredNotice(const UserText &problem, std::vector<Notice> &notices)
{
    checkpoint();
    constexpr std::size_t maxNotices = 20;
    const Notice notice{"warning", userText("panels.optionIgnored", u"An option is ignored: %1."_s, problem)};
    if (!problem.isEmpty() && notices.size() < maxNotices && std::ranges::find(notices, notice) == notices.end())
        notices.push_back(notice);
}

void warnValues(const OptionChoice &choice, const std::vector<JsonValue> &values, std::vector<Notice> &notices)
{
    for (const JsonValue &value : values) {
        if (const UserText problem = unknownChoiceText(choice, value.isString() ? std::string(value.string()) : value.json());
            !problem.isEmpty())
            addIgnoredNotice(problem, notices);
    }
}

/// A value stops at the first step that it does not reach. Steps with variables are sorted instead.
void warnUnorderedThresholds(const std::vector<JsonValue> &steps, std::vector<Notice> &notices)
{
    if (std::ranges::any_of(steps, [](const JsonValue &step) { return !step["valueExpr"].string().empty(); }))
        return;
    for (std::size_t i = 2; i < steps.size(); ++i) {
        const JsonValue previous = steps[i - 1]["value"], value = steps[i]["value"];
        if (previous.isNumber() && value.isNumber() && value.number() < previous.number())
            addIgnoredNotice(userText("panels.thresholdsUnordered", u"the threshold %1 comes before %2, expected ascending order"_s,
                                      previous.number(), value.number()),
                             notices);
    }
}

} // namespace

std::vector<JsonValue> fieldOptionValues(const JsonValue &fieldConfig, std::string_view path)
{
    std::vector<JsonValue> values = valuesAtPath(fieldConfig["defaults"], path);
    for (const JsonValue &property : valuesAtPath(fieldConfig["overrides"], "*.properties.*")) {
        const std::string_view id = property["id"].string();
        if (path == id || (path.starts_with(id) && path[id.size()] == '.'))
            std::ranges::copy(valuesAtPath(property["value"], path.substr(std::min(id.size() + 1, path.size()))),
                              std::back_inserter(values));
    }
    return values;
}

std::vector<JsonValue> optionValues(const PanelModel &panel, std::string_view path)
{
    return path.starts_with("custom.") ? fieldOptionValues(panel.fieldConfig, path) : valuesAtPath(panel.options, path);
}

void warnMissingField(std::string_view name, std::vector<Notice> &notices)
{
    addIgnoredNotice(userText("panels.fieldNotFound", u"no field is named \"%1\""_s, std::string(name)), notices);
}

void warnMissingFields(const ViewInput &input, std::vector<Notice> &notices)
{
    for (const auto &[type, path] : fieldNameOptions) {
        if (type != input.panel.type || input.frames.empty())
            continue;
        for (const JsonValue &option : optionValues(input.panel, path)) {
            const std::string name = input.context.replaced(option.string());
            if (!name.empty() && std::ranges::none_of(input.frames, [&](const PanelFrame &frame) { return frame.named(name) != nullptr; }))
                warnMissingField(name, notices);
        }
    }
}

void warnUnknownChoices(const PanelModel &panel, std::vector<Notice> &notices)
{
    for (const OptionChoice &choice : declaredOptionsOf(panel.type).choices)
        warnValues(choice, optionValues(panel, choice.path), notices);
    for (const OptionChoice &choice : fieldOptionChoices)
        warnValues(choice, fieldOptionValues(panel.fieldConfig, choice.path), notices);
    for (const JsonValue &steps : fieldOptionValues(panel.fieldConfig, "thresholds.steps"))
        warnUnorderedThresholds(steps.elements(), notices);
    for (const JsonValue &pattern : fieldOptionValues(panel.fieldConfig, "mappings.*.options.pattern")) {
        if (const auto regex = Regex::fromDashboard(pattern.string()); !regex)
            addIgnoredNotice(withLabel("mappings.*.options.pattern", regex.error().detail), notices);
    }
}

} // namespace mdash
