#include "frames/fieldmatcher.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include "base/regex.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <set>

namespace mdash {
namespace {

/// Which fields filterFieldsByName is about: by their names, an expression, or both.
class NameFilter
{
public:
    static Result<NameFilter> read(const JsonValue &json, const TransformContext &context)
    {
        NameFilter filter;
        if (json.isNull())
            return filter;
        filter.m_active = true;
        for (const JsonValue &name : (json.isArray() ? json : json["names"]).elements())
            filter.m_names.insert(context.replaced(name));
        const JsonValue matcherOptions = json["options"].isString() ? json["options"] : json["pattern"];
        std::string pattern = context.replaced(json.isString() ? json : matcherOptions);
        if (json["variable"].isString()) { // `$names`: values of a variable, separated by commas, in braces or not
            std::string values = context.replaced(json["variable"]);
            filter.addList(values);
        }
        if (!pattern.empty()) {
            auto regex = Regex::fromDashboard(pattern);
            if (!regex)
                return tl::unexpected(regex.error());
            filter.m_regex = *std::move(regex);
        }
        filter.m_active = filter.m_regex || !filter.m_names.empty();
        return filter;
    }

    [[nodiscard]] bool isActive() const { return m_active; }
    /// @p shown is the name as people see it; equal fields of joined frames have a number there.
    [[nodiscard]] bool matches(const std::string &shown, const Field &field) const
    {
        return m_names.contains(shown) || m_names.contains(field.name) || (m_regex && m_regex->matches(shown));
    }

private:
    void addList(std::string_view values)
    {
        if (values.starts_with('{') && values.ends_with('}'))
            values = values.substr(1, values.size() - 2);
        while (!values.empty()) {
            const std::size_t comma = std::min(values.find(','), values.size());
            m_names.emplace(values.substr(0, comma));
            values.remove_prefix(std::min(comma + 1, values.size()));
        }
    }

    bool m_active = false;
    std::set<std::string> m_names;
    std::optional<Regex> m_regex;
};

void keepFields(Frame &frame, const std::vector<std::string> &names,
                const std::function<bool(const std::string &, const Field &)> &keep)
{
    std::vector<Field> kept;
    for (std::size_t i = 0; i < frame.fields.size(); ++i) {
        if (keep(names[i], frame.fields[i]))
            kept.push_back(std::move(frame.fields[i]));
    }
    frame.fields = std::move(kept);
}

void dropEmpty(Frames &frames)
{
    std::erase_if(frames, [](const Frame &frame) { return frame.fields.empty(); });
}

using NamedField = std::pair<std::string, Field>;

/// Puts the fields in the order that `indexByName` says; fields without an index come last, in their own order.
void orderFields(std::vector<NamedField> &fields, const JsonValue &indexByName)
{
    std::ranges::stable_sort(fields, {}, [&](const NamedField &field) {
        return indexByName[field.first].number(std::numeric_limits<double>::max());
    });
}

} // namespace

Result<Frames> organize(Frames frames, const TransformContext &context)
{
    const JsonValue exclude = context.options["excludeByName"];
    const JsonValue include = context.options["includeByName"];
    const JsonValue rename = context.options["renameByName"];
    const bool onlyIncluded =
        std::ranges::any_of(include.members(), [](const JsonMember &member) { return member.value.boolean(); });
    const auto names = fieldDisplayNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        std::vector<NamedField> fields;
        for (std::size_t k = 0; k < names[i].size(); ++k) {
            const std::string &name = names[i][k];
            const bool isExcluded = exclude[name].boolean() || exclude[frames[i].fields[k].name].boolean();
            if (!isExcluded && (!onlyIncluded || include[name].boolean()))
                fields.emplace_back(name, std::move(frames[i].fields[k]));
        }
        orderFields(fields, context.options["indexByName"]);
        frames[i].fields.clear();
        for (auto &[name, field] : fields) {
            if (std::string renamed = context.replaced(rename[name]); !renamed.empty())
                field.config.displayName = std::move(renamed);
            frames[i].fields.push_back(std::move(field));
        }
    }
    dropEmpty(frames);
    return frames;
}

Result<Frames> filterFieldsByName(Frames frames, const TransformContext &context)
{
    const auto include = NameFilter::read(context.options["include"], context);
    if (!include)
        return tl::unexpected(include.error());
    const auto exclude = NameFilter::read(context.options["exclude"], context);
    if (!exclude)
        return tl::unexpected(exclude.error());
    if (!include->isActive() && !exclude->isActive())
        return frames;
    const auto names = fieldDisplayNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        keepFields(frames[i], names[i], [&](const std::string &shown, const Field &field) {
            return (!include->isActive() || include->matches(shown, field)) && !exclude->matches(shown, field);
        });
    }
    dropEmpty(frames);
    return frames;
}

Result<Frames> filterFields(Frames frames, const TransformContext &context)
{
    std::string error;
    const auto include = FieldMatcher::read(context.options["include"], error);
    const auto exclude = FieldMatcher::read(context.options["exclude"], error);
    if (!error.empty())
        return fail(ErrorCode::InvalidInput, QString::fromStdString(error));
    if (!include && !exclude)
        return filterFieldsByName(std::move(frames), context);
    const auto shown = fieldDisplayNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        std::vector<Field> kept;
        for (std::size_t k = 0; k < shown[i].size(); ++k) {
            if ((!include || include->matches(frames[i], k, shown[i][k])) && !(exclude && exclude->matches(frames[i], k, shown[i][k])))
                kept.push_back(frames[i].fields[k]);
        }
        frames[i].fields = std::move(kept);
    }
    dropEmpty(frames);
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
        const auto regex = Regex::fromDashboard(wanted);
        if (!regex)
            return tl::unexpected(regex.error());
        std::erase_if(frames, [&](const Frame &frame) {
            return (frame.refId == wanted || regex->matches(frame.refId)) != keeps;
        });
    }
    return frames;
}

Result<Frames> renameByRegex(Frames frames, const TransformContext &context)
{
    const std::string pattern = context.text("regex");
    const std::string replacement = context.text("renamePattern");
    if (pattern.empty())
        return frames;
    const auto regex = Regex::fromDashboard(pattern);
    if (!regex)
        return tl::unexpected(regex.error());
    const auto names = fieldDisplayNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        for (std::size_t k = 0; k < frames[i].fields.size(); ++k) {
            std::string renamed = regex->replace(names[i][k], replacement);
            if (renamed != names[i][k])
                frames[i].fields[k].config.displayName = std::move(renamed);
        }
    }
    return frames;
}

} // namespace mdash
