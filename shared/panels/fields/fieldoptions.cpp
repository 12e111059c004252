#include "panels/fields/fieldoptions.h"

#include "base/computation.h"
#include "frames/comparisonframes.h"
#include "frames/fieldmatcher.h"
#include "frames/fieldnames.h"
#include "panels/fields/fieldoptionsread.h"
#include "panels/fields/viewmacros.h"
#include "panels/variables/interpolate.h"

#include <algorithm>
#include <cmath>
#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct Override
{
    FieldMatcher matcher;
    std::vector<std::pair<std::string, JsonValue>> properties;
};

std::vector<Override> readOverrides(const JsonValue &json, bool nested, std::vector<Notice> &notices)
{
    std::vector<Override> overrides;
    for (const JsonValue &one : json.elements()) {
        UserText error;
        auto matcher = FieldMatcher::read(one["matcher"], error);
        if (!error.isEmpty())
            notices.push_back({"warning", userText("panels.overrideIgnored", u"An override is ignored: %1"_s, error)});
        if (const std::string_view scope = one["matcher"]["scope"].string("series");
            !matcher || (scope != "series" && !(nested && scope == "nested")))
            continue;
        Override read{*std::move(matcher), {}};
        for (const JsonValue &property : one["properties"].elements())
            read.properties.emplace_back(property["id"].string(), property["value"]);
        overrides.push_back(std::move(read));
    }
    return overrides;
}

struct Extent
{
    double min = std::numeric_limits<double>::infinity();
    double max = -std::numeric_limits<double>::infinity();

    void add(const Column &column)
    {
        if (column.type() != FieldType::Number)
            return;
        const CheckedVector<double> &numbers = column.numbers();
        for (std::size_t row = 0; row < numbers.size(); ++row) {
            if (column.isNull(row) || !std::isfinite(numbers[row]))
                continue;
            min = std::min(min, numbers[row]);
            max = std::max(max, numbers[row]);
        }
    }
    [[nodiscard]] bool isEmpty() const { return min > max; }
};

/// Some defaults are only for number fields.
FieldOptions defaultsFor(FieldType type, FieldOptions options)
{
    if (type != FieldType::Number) {
        options.decimals.reset();
        options.min.reset();
        options.max.reset();
    }
    if (type == FieldType::Time)
        options.mappings = {};
    return options;
}

/// Steps that start with a value get the panel's base colour before them.
void takeSourceThresholds(Thresholds &thresholds, const JsonValue &json)
{
    const ThresholdStep base = thresholds.steps[0];
    const std::vector<JsonValue> steps = json["steps"].elements();
    thresholds = readThresholds(json);
    if (!thresholds.percentage && !steps.empty() && steps.front()["value"].isNumber()) {
        std::vector<ThresholdStep> all{base};
        all.insert(all.end(), thresholds.steps.begin(), thresholds.steps.end());
        all[1].from = steps.front()["value"].number();
        thresholds.steps = std::move(all);
    }
}

/// What the data source or a transformation says about a field counts more than the panel's defaults, less than its
/// overrides.
void takeFromSource(FieldOptions &options, const FieldConfig &config)
{
    if (!config.unit.empty())
        options.unit = config.unit;
    if (config.decimals)
        options.decimals = static_cast<int>(std::clamp(*config.decimals, -20.0, 20.0));
    if (config.min)
        options.min = config.min;
    if (config.max)
        options.max = config.max;
    if (!config.displayName.empty())
        options.displayName.clear(); // the field's name is that already
    if (config.extraJson.empty())
        return;
    const auto further = JsonDocument::parse(config.extraJson);
    const JsonValue json = further ? further->root() : JsonValue();
    if (!json["thresholds"].isNull())
        takeSourceThresholds(options.thresholds, json["thresholds"]);
    if (!json["mappings"].isNull())
        options.mappings = {};
    for (const std::string_view id : {"color", "mappings", "links", "noValue"}) {
        if (!json[id].isNull())
            setFieldOption(options, id, json[id]);
    }
}

/// Before overrides, as in Grafana: these may still set a min above the max.
void orderLimits(FieldOptions &options)
{
    if (options.min && options.max && *options.min > *options.max)
        options.min.swap(options.max);
}

void setRange(PanelField &field, const Extent &all)
{
    Extent extent = field.isNumber() ? all : Extent{0, 100};
    if (field.options.ownRange && field.isNumber()) {
        extent = {};
        extent.add(field.field.values);
    }
    field.min = field.options.min.value_or(extent.isEmpty() ? 0 : extent.min);
    field.max = field.options.max.value_or(extent.isEmpty() ? field.min : extent.max);
    if (field.options.min && !field.options.max)
        field.max = std::max(field.min, field.max);
}

/// A value passes the steps in their stored order and stops at the first that it does not reach. Only steps with variables are sorted.
void resolveThresholds(std::vector<ThresholdStep> &steps, const ViewContext &context)
{
    for (std::size_t i = 1; i < steps.size(); ++i) {
        if (steps[i].expression.empty())
            continue;
        bool isNumber = false;
        const double value = QByteArray::fromStdString(context.withValues(steps[i].expression)).toDouble(&isNumber);
        if (isNumber && std::isfinite(value))
            steps[i].from = value;
    }
    const auto hasNoValue = [](const ThresholdStep &step) { return std::isnan(step.from); };
    if (std::ranges::any_of(steps, [](const ThresholdStep &step) { return !step.expression.empty(); })) {
        std::erase_if(steps, hasNoValue);
        std::ranges::stable_sort(steps, {}, &ThresholdStep::from);
    }
    steps.erase(std::ranges::find_if(steps, hasNoValue), steps.end());
    for (std::size_t i = 1; i < steps.size(); ++i)
        steps[i].from = std::max(steps[i].from, steps[i - 1].from);
}

/// What the panel calls the field with the options it has so far.
std::string shownName(const PanelField &field, const Field &source, const std::string &frameName, const ViewContext &context)
{
    if (field.options.displayName.empty())
        return field.name;
    const Scope scope = fieldScope(context.scope, source, field.name, frameName);
    const std::string name = interpolate(field.options.displayName, scope, "text");
    return name.empty() ? field.name : name;
}

/// A comparison series takes the overrides of its original, and those for its own name or query.
bool overrideApplies(const FieldMatcher &matcher, const Frame &frame, const std::optional<Frame> &original, std::size_t index,
                     const std::string &name)
{
    if (!original)
        return matcher.matches(frame, index, name);
    const std::string ownName = name + std::string(comparisonNameSuffix);
    // A matcher such as "all except A" matches any unknown name. It must treat both periods of A alike.
    return matcher.matches(*original, index, name) || (matcher.matches(frame, index, ownName) && !matcher.matches(*original, index, "?"));
}

} // namespace

void ThresholdSteps::resolve(const ViewContext &context)
{
    resolveThresholds(m_steps, context);
}

const PanelField *PanelFrame::first(FieldType type) const
{
    for (const PanelField &field : fields) {
        if (field.field.type() == type)
            return &field;
    }
    return nullptr;
}

const PanelField *PanelFrame::named(std::string_view wanted) const
{
    checkpoint();
    const auto found = std::ranges::find_if(fields, [&](const PanelField &one) { return one.name == wanted || one.field.name == wanted; });
    return wanted.empty() || found == fields.end() ? nullptr : &*found;
}

Frame PanelFrame::plain() const
{
    Frame copy{name, refId, {}, {}};
    for (const PanelField &field : fields) {
        copy.fields.push_back(field.field);
        if (!field.isTime())
            copy.fields.back().config.displayName = field.name;
    }
    return copy;
}

std::optional<double> PanelField::numberAt(std::size_t row) const
{
    const auto number = field.values.asNumber(row);
    return number && std::isfinite(*number) ? number : std::nullopt;
}

std::string ViewContext::replaced(std::string_view text) const
{
    checkpoint();
    return scope ? interpolate(text, *scope, "text") : std::string(text);
}

std::string ViewContext::withValues(std::string_view text) const
{
    checkpoint();
    return scope ? interpolate(text, *scope) : std::string(text);
}

PanelFrames resolveFieldOptions(Frames frames, const JsonValue &fieldConfig, const FieldDefaults &defaults, const ViewContext &context,
                                std::vector<Notice> &notices)
{
    const FieldOptions base = readFieldDefaults(fieldConfig["defaults"], defaults);
    const std::vector<Override> overrides = readOverrides(fieldConfig["overrides"], defaults.nested, notices);
    std::vector<std::vector<std::string>> names = fieldDisplayNames(frames);
    Extent all;
    for (const Frame &frame : frames) {
        for (const Field &field : frame.fields)
            all.add(field.values);
    }

    PanelFrames resolved;
    std::size_t series = 0;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        Frame frame = std::move(frames[i]);
        const auto original = isComparisonFrame(frame) ? std::optional(withoutComparisonMarks(frame)) : std::nullopt;
        PanelFrame &target = resolved.emplace_back(PanelFrame{frame.name, frame.refId, frame.meta, {}});
        target.fields.reserve(frame.fields.size());
        for (std::size_t k = 0; k < frame.fields.size(); ++k) {
            PanelField field{.field = {.values = frame.fields[k].values},
                             .name = std::move(names[i][k]),
                             .series = series,
                             .options = defaultsFor(frame.fields[k].type(), base)};
            series += field.isTime() ? 0 : 1;
            takeFromSource(field.options, frame.fields[k].config);
            orderLimits(field.options);
            std::string name = shownName(field, frame.fields[k], frame.name, context);
            for (const Override &one : overrides) {
                if (!overrideApplies(one.matcher, frame, original, k, name))
                    continue;
                for (const auto &[id, value] : one.properties)
                    setFieldOption(field.options, id, value);
                name = shownName(field, frame.fields[k], frame.name, context);
            }
            setRange(field, all);
            field.options.thresholds.steps.resolve(context);
            field.name = std::move(name.append(original && !field.isTime() ? comparisonNameSuffix : ""));
            target.fields.push_back(std::move(field));
        }
        for (std::size_t k = 0; k < frame.fields.size(); ++k) // only now, because matchers look at the whole frame
            target.fields[k].field = std::move(frame.fields[k]);
    }
    return resolved;
}

} // namespace mdash
