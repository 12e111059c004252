#include "base/computation.h"
#include "frames/fieldnames.h"
#include "frames/textorder.h"
#include "frames/transformcontext.h"

#include "base/regex.h"

#include <algorithm>
#include <limits>
#include <optional>

namespace mdash {
namespace {

/// The fields that a filter means: by a matcher, a pattern, or both.
struct NameFilter
{
    std::optional<FieldMatcher> matcher;
    std::optional<Regex> pattern;

    [[nodiscard]] bool isActive() const { return matcher || pattern; }
    [[nodiscard]] bool matches(const Frame &frame, std::size_t index, const std::string &name) const
    {
        return (matcher && matcher->matches(frame, index, name)) || (pattern && pattern->matches(name));
    }
};

NameFilter filterOfNames(std::vector<std::string> names)
{
    return {names.empty() ? std::nullopt : std::optional(FieldMatcher::ofNames(std::move(names))), std::nullopt};
}

/// The values of a variable: separated by commas, in braces or not.
std::vector<std::string> listedNames(std::string_view values)
{
    if (values.starts_with('{') && values.ends_with('}'))
        values = values.substr(1, values.size() - 2);
    std::vector<std::string> names;
    while (!values.empty()) {
        const std::size_t comma = std::min(values.find(','), values.size());
        names.emplace_back(values.substr(0, comma));
        values.remove_prefix(std::min(comma + 1, values.size()));
    }
    return names;
}

Result<NameFilter> readNameFilter(const JsonValue &json, const TransformContext &context)
{
    if (json["id"].isString())
        return optionalMatcher(json).map([](const std::optional<FieldMatcher> &matcher) { return NameFilter{matcher, std::nullopt}; });
    if (context.options["byVariable"].boolean() && !json["variable"].string().empty())
        return filterOfNames(listedNames(context.replaced(json["variable"])));
    NameFilter filter = filterOfNames(context.texts(json.isArray() ? json : json["names"]));
    if (const std::string pattern = context.replaced(json.isString() ? json : json["pattern"]); !pattern.empty()) {
        auto regex = Regex::fromDashboard(pattern);
        if (!regex)
            return tl::unexpected(regex.error());
        filter.pattern = *std::move(regex);
    }
    return filter;
}

/// Frames of which nothing is left are removed.
void keepFields(Frames &frames, const NameFilter &include, const NameFilter &exclude)
{
    if (!include.isActive() && !exclude.isActive())
        return;
    const auto names = rememberedNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        std::vector<Field> kept;
        for (std::size_t k = 0; k < names[i].size(); ++k) {
            if ((!include.isActive() || include.matches(frames[i], k, names[i][k])) && !exclude.matches(frames[i], k, names[i][k]))
                kept.push_back(frames[i].fields[k]);
        }
        frames[i].fields = std::move(kept);
    }
    std::erase_if(frames, [](const Frame &frame) { return frame.fields.empty(); });
}

/// The names that are true in `{"a":true,"b":false}`.
NameFilter flaggedNames(const JsonValue &json)
{
    std::vector<std::string> names;
    for (const auto &[name, flag] : json.members()) {
        if (flag.boolean() || flag.number() != 0 || !flag.string().empty())
            names.emplace_back(name);
    }
    return filterOfNames(std::move(names));
}

/// Sort keys of the fields, the most important first: the first time field, then the rules of `orderBy`.
std::vector<std::vector<double>> automaticOrder(const Frame &frame, const std::vector<std::string> &names, const JsonValue &orderBy)
{
    std::vector<std::vector<double>> keys(1, std::vector(names.size(), 1.0));
    if (const auto time = firstFieldOf(frame, FieldType::Time))
        keys[0][*time] = 0;
    for (const JsonValue &rule : orderBy.elements()) {
        const std::string label(rule["name"].string());
        std::vector<std::string> texts = names;
        for (std::size_t i = 0; rule["type"].string() != "name" && i < texts.size(); ++i) {
            checkpoint();
            const std::optional<Labels> &labels = frame.fields[i].labels;
            texts[i] = labels && labels->contains(label) ? labels->at(label) : std::string();
        }
        for (double &rank : keys.emplace_back(alphabeticalRanks(texts, Digits::AsNumbers)))
            rank *= rule["desc"].boolean() ? -1 : 1;
    }
    return keys;
}

/// Fields without an index in `indexByName` come last, in their own order.
void orderFields(Frame &frame, const std::vector<std::string> &names, const JsonValue &options)
{
    std::vector<std::vector<double>> keys(1);
    for (const std::string &name : names)
        keys[0].push_back(options["indexByName"][name].number(std::numeric_limits<double>::max()));
    if (options["orderByMode"].string() == "auto")
        keys = automaticOrder(frame, names, options["orderBy"]);
    std::vector<std::size_t> order = orderOfKeys(keys.back());
    for (auto key = keys.rbegin() + 1; key != keys.rend(); ++key)
        std::ranges::stable_sort(order, {}, [&key](std::size_t field) { return (*key)[field]; });
    std::vector<Field> ordered;
    for (const std::size_t field : order)
        ordered.push_back(std::move(frame.fields[field]));
    frame.fields = std::move(ordered);
}

/// @p newName returns the name for a display name, or nothing to keep it. Grafana renames by the names of a frame seen alone, and
/// the editor offers those among all frames: these are tried second if @p triesBoth.
void renameFields(Frames &frames, bool triesBoth, const std::function<std::optional<std::string>(const std::string &)> &newName)
{
    const auto amongAll = fieldDisplayNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const std::vector<std::string> names = rememberedNames(frames[i]);
        for (std::size_t k = 0; k < names.size(); ++k) {
            checkpoint();
            std::optional<std::string> name = newName(names[k]);
            if (!name && triesBoth && frames.size() > 1)
                name = newName(amongAll[i][k]);
            if (name)
                frames[i].fields[k].config.displayName = frames[i].fields[k].remembered.text = *name;
        }
    }
}

} // namespace

Result<Frames> organize(Frames frames, const TransformContext &context)
{
    keepFields(frames, flaggedNames(context.options["includeByName"]), flaggedNames(context.options["excludeByName"]));
    const auto names = rememberedNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i)
        orderFields(frames[i], names[i], context.options);
    if (const JsonValue renames = context.options["renameByName"]; renames.size() > 0) {
        renameFields(frames, true, [&](const std::string &name) {
            const std::string renamed = context.replaced(renames[name]);
            return renamed.empty() ? std::nullopt : std::optional(renamed);
        });
    }
    return frames;
}

Result<Frames> filterFieldsByName(Frames frames, const TransformContext &context)
{
    const auto include = readNameFilter(context.options["include"], context);
    const auto exclude = readNameFilter(context.options["exclude"], context);
    if (!include || !exclude)
        return tl::unexpected(include ? exclude.error() : include.error());
    keepFields(frames, *include, *exclude);
    return frames;
}

Result<Frames> filterFrames(Frames frames, const TransformContext &context)
{
    const FrameMatcher include(context.options["include"]);
    const FrameMatcher exclude(context.options["exclude"]);
    const bool excludes = context.options["exclude"]["id"].isString();
    Frames kept;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        if (include.matches(frames[i].name, frames[i].refId, i) && !(excludes && exclude.matches(frames[i].name, frames[i].refId, i)))
            kept.push_back(std::move(frames[i]));
    }
    return kept;
}

Result<Frames> filterByRefId(Frames frames, const TransformContext &context)
{
    for (const bool keeps : {true, false}) {
        const std::string wanted = context.text(keeps ? "include" : "exclude");
        if (wanted.empty())
            continue;
        const auto refIds = RefIdMatcher::read(wanted);
        if (!refIds)
            return tl::unexpected(refIds.error());
        std::erase_if(frames, [&](const Frame &frame) { return refIds->matches(frame.refId) != keeps; });
    }
    return frames;
}

Result<Frames> renameByRegex(Frames frames, const TransformContext &context)
{
    const std::string replacement = context.text("renamePattern", "$1");
    const auto regex = Regex::fromDashboard(context.text("regex", "(.*)"));
    if (!regex)
        return tl::unexpected(regex.error());
    renameFields(frames, false, [&](const std::string &name) {
        return regex->matches(name) ? std::optional(regex->replace(name, replacement)) : std::nullopt;
    });
    return frames;
}

} // namespace mdash
