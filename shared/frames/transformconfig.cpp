#include "base/computation.h"
#include "frames/choices.h"
#include "frames/fieldnames.h"
#include "frames/numbertext.h"
#include "frames/transformcontext.h"

#include "base/asciitext.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace mdash {
namespace {

void setFurther(FieldConfig &config, const std::string &member, const std::string &json)
{
    config.extraJson = withMembersOfObject(config.extraJson.empty() ? "{}" : config.extraJson, {{member, json}});
}

/// Colours by the value from which they apply. The panel's own base colour comes before them.
std::string thresholdsJson(const std::multimap<double, std::string_view> &steps)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("mode", "absolute").key("steps").beginArray();
    for (const auto &[limit, colour] : steps)
        json.beginObject().member("color", colour).member("value", limit).endObject();
    json.endArray().endObject();
    return text;
}

std::string fixedColourJson(const std::string &colour)
{
    std::string text;
    JsonWriter(text).beginObject().member("mode", "fixed").member("fixedColor", colour).endObject();
    return text;
}

/// A column of the frame that configures others, and what it sets.
struct Setting
{
    std::string role; // a handlerKey, or empty
    std::string name;
    const Column *column;
    JsonValue mapping;
};

/// Columns named like a setting are that setting where `mappings` does not name them.
std::vector<Setting> settingsIn(Frame &frame, const JsonValue &mappings)
{
    const auto names = rememberedNames(frame);
    const std::vector<JsonValue> given = mappings.elements();
    std::vector<Setting> settings;
    for (std::size_t i = 0; i < names.size(); ++i) {
        checkpoint();
        const auto found = std::ranges::find_if(given, [&](const JsonValue &mapping) { return mapping["fieldName"].string() == names[i]; });
        const JsonValue mapping = found == given.end() ? JsonValue() : *found;
        const std::string own = lowered(names[i]);
        const std::string_view usual =
            !mapping.exists() && isListedIn(own, "unit|min|max|decimals|color|threshold1") ? std::string_view(own) : std::string_view();
        settings.push_back({std::string(mapping["handlerKey"].string(usual)), names[i], &frame.fields[i].values, mapping});
    }
    return settings;
}

const Column *columnFor(const std::vector<Setting> &settings, std::string_view role)
{
    const auto found = std::ranges::find(settings, role, &Setting::role);
    return found == settings.end() ? nullptr : found->column;
}

/// A value mapping of which each row of the settings is an entry.
std::string mappingsJson(const std::vector<Setting> &settings, const Column &values)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray().beginObject().member("type", "value").key("options").beginObject();
    for (std::size_t row = 0; row < values.size(); ++row) {
        if (values.isNull(row))
            continue;
        json.key(wordOf(values, row)).beginObject();
        for (const auto &[role, member] : {std::pair("mappings.text", "text"), std::pair("mappings.color", "color")}) {
            if (const Column *column = columnFor(settings, role); column && !column->isNull(row))
                json.member(member, wordOf(*column, row));
        }
        json.endObject();
    }
    json.endObject().endObject().endArray();
    return text;
}

/// What @p settings set, from their values in @p row, or without one from their reduced values.
FieldConfig configOf(const std::vector<Setting> &settings, std::optional<std::size_t> row)
{
    constexpr double mostDecimals = 15;
    FieldConfig config;
    std::multimap<double, std::string_view> steps;
    for (const auto &[role, name, column, mapping] : settings) {
        const std::string text = textOfValue(row ? valueAt(*column, *row) : reduce(*column, mapping["reducerId"].string("lastNotNull")));
        if (text.empty())
            continue;
        const double number = numberOfText(text);
        if (role == "unit")
            config.unit = text;
        else if (role == "displayName")
            config.displayName = text;
        else if (role == "color")
            setFurther(config, "color", fixedColourJson(text));
        else if (role == "min" && std::isfinite(number))
            config.min = number;
        else if (role == "max" && std::isfinite(number))
            config.max = number;
        else if (role == "decimals" && number >= 0 && number <= mostDecimals && std::trunc(number) == number)
            config.decimals = number;
        else if (role == "threshold1" && std::isfinite(number))
            steps.emplace(number, mapping["handlerArguments"]["threshold"]["color"].string("red"));
    }
    if (!steps.empty())
        setFurther(config, "thresholds", thresholdsJson(steps));
    if (const Column *values = columnFor(settings, "mappings.value"); values && !row)
        setFurther(config, "mappings", mappingsJson(settings, *values));
    return config;
}

void configure(Field &field, const FieldConfig &from)
{
    checkpoint();
    FieldConfig &config = field.config;
    config.unit = from.unit.empty() ? config.unit : from.unit;
    config.min = from.min ? from.min : config.min;
    config.max = from.max ? from.max : config.max;
    config.decimals = from.decimals ? from.decimals : config.decimals;
    if (!from.displayName.empty()) {
        config.displayName = from.displayName;
        field.remembered = {};
    }
    for (const char *member : {"color", "thresholds", "mappings"}) {
        if (const std::string_view json = from.extraJson.empty() ? "" : rawMember(from.extraJson, member); !json.empty())
            setFurther(config, member, std::string(json));
    }
}

/// The column with @p role. Unless one is mapped to it, the first of @p type that has no mapping and no role takes it.
const Column *claimRole(std::vector<Setting> &settings, const std::string &role, FieldType type, const JsonValue &mappings)
{
    const bool isMapped =
        std::ranges::any_of(mappings.elements(), [&](const JsonValue &one) { return one["handlerKey"].string() == role; });
    const auto free = std::ranges::find_if(
        settings, [&](const Setting &one) { return one.role.empty() && !one.mapping.exists() && one.column->type() == type; });
    if (!isMapped && free != settings.end())
        free->role = role;
    return columnFor(settings, role);
}

/// Columns without another role are labels.
Labels labelsOfRow(const std::vector<Setting> &settings, std::size_t row)
{
    Labels labels;
    for (const Setting &setting : settings) {
        if ((setting.role.empty() || setting.role == "field.label") && !setting.column->isNull(row))
            labels.insert_or_assign(setting.name, wordOf(*setting.column, row));
    }
    return labels;
}

} // namespace

Result<Frames> configFromData(Frames frames, const TransformContext &context)
{
    const auto source = std::ranges::find(frames, context.text("configRefId", "config"), &Frame::refId);
    if (source == frames.end())
        return frames;
    const auto target = optionalMatcher(context.options["applyTo"]);
    if (!target)
        return tl::unexpected(target.error());
    const FieldConfig config = configOf(settingsIn(*source, context.options["mappings"]), std::nullopt);
    const auto names = rememberedNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        for (std::size_t k = 0; k < names[i].size(); ++k) {
            if (*target ? (*target)->matches(frames[i], k, names[i][k]) : frames[i].fields[k].type() == FieldType::Number)
                configure(frames[i].fields[k], config);
        }
    }
    if (frames.size() > 1)
        frames.erase(source);
    return frames;
}

Result<Frames> rowsToFields(Frames frames, const TransformContext &context)
{
    const JsonValue mappings = context.options["mappings"];
    for (Frame &frame : frames) {
        std::vector<Setting> settings = settingsIn(frame, mappings);
        const Column *names = claimRole(settings, "field.name", FieldType::String, mappings);
        const Column *values = claimRole(settings, "field.value", FieldType::Number, mappings);
        if (!names || !values)
            continue;
        if (const auto fits = checkSize(frame.rows(), settings.size() + cellsPerField); !fits)
            return tl::unexpected(fits.error());
        Frame fields{{}, frame.refId, {}, {}};
        for (std::size_t row = 0; row < frame.rows(); ++row)
            fields.fields.push_back({wordOf(*names, row), labelsOfRow(settings, row), values->selected({row}), configOf(settings, row)});
        frame = std::move(fields);
    }
    return frames;
}

} // namespace mdash
