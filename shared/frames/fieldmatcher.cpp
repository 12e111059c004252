#include "frames/fieldmatcher.h"

#include "base/computation.h"
#include "frames/choices.h"
#include "frames/jsonnumber.h"
#include "frames/numbertext.h"
#include "frames/reducers.h"

#include <algorithm>
#include <cmath>

namespace mdash {
namespace {

std::string_view typeName(FieldType type)
{
    switch (type) {
    case FieldType::Time:
        return "time";
    case FieldType::Number:
        return "number";
    case FieldType::String:
        return "string";
    case FieldType::Boolean:
        break;
    }
    return "boolean";
}

bool contains(const std::vector<std::string> &names, std::string_view name)
{
    return std::ranges::find(names, name) != names.end();
}

} // namespace

std::optional<FieldMatcher> FieldMatcher::read(const JsonValue &json, UserText &error)
{
    checkpoint();
    const std::string_view id = json["id"].string();
    const JsonValue options = json["options"];
    FieldMatcher matcher;
    const auto named = [&](Kind kind, std::string_view name) {
        matcher.m_kind = kind;
        matcher.m_names = {std::string(name)};
    };
    if (id == "byName") {
        named(Kind::Names, options.isObject() ? options["name"].string() : options.string());
    } else if (id == "byRegexp" || id == "byRegexpOrNames") {
        const std::string_view pattern = options.isObject() ? options["pattern"].string() : options.string();
        const auto regex = Regex::fromDashboard(pattern);
        if (!regex)
            error = regex.error().detail;
        else
            matcher.m_kind = Kind::Pattern, matcher.m_regex = *regex;
        for (const JsonValue &name : options["names"].elements())
            matcher.m_names.emplace_back(name.string());
    } else if (id == "byNames") {
        matcher.m_kind = options["mode"].string() == "exclude" ? Kind::NotNames : Kind::Names;
        for (const JsonValue &name : (options.isArray() ? options : options["names"]).elements())
            matcher.m_names.emplace_back(name.string());
    } else if (id == "byType" || id == "byTypes") {
        named(Kind::Type, options.string());
        for (const JsonValue &type : options.elements())
            matcher.m_names.emplace_back(type.string());
    } else if (id == "byFrameRefID") {
        named(Kind::RefId, options.string());
    } else if (id == "numeric" || id == "time") {
        named(Kind::Type, id == "time" ? "time" : "number");
    } else if (id == "first" || id == "firstTimeField") {
        matcher.m_kind = id == "first" ? Kind::First : Kind::FirstTime;
    } else if (id == "byValue") {
        matcher.readValueTest(options, error);
    } else {
        constexpr std::string_view ids =
            "byName|byNames|byRegexp|byRegexpOrNames|byType|byTypes|byFrameRefID|byValue|numeric|time|first|firstTimeField";
        if (!id.empty())
            error = unknownChoiceText({{}, "matcher.id", ids}, id);
        return std::nullopt;
    }
    return matcher;
}

FieldMatcher FieldMatcher::ofNames(std::vector<std::string> names)
{
    FieldMatcher matcher;
    matcher.m_kind = Kind::Names;
    matcher.m_names = std::move(names);
    return matcher;
}

void FieldMatcher::readValueTest(const JsonValue &options, UserText &error)
{
    m_reducer = options["reducer"].string("last");
    m_operator = options["op"].string("eq");
    m_value = numberIn(options["value"]).value_or(0);
    UserText problem = unknownChoiceText({{}, "matcher.options.reducer", {}}, m_reducer);
    if (problem.isEmpty())
        problem = unknownChoiceText({{}, "matcher.options.op", "eq|neq|gt|gte|lt|lte|==|!=|>|>=|<|<="}, m_operator);
    if (problem.isEmpty())
        m_kind = Kind::Value;
    else
        error = std::move(problem);
}

/// Dashboards from before typed frames say "Value" for a field that is named after its metric, and "Time" for any time field.
bool FieldMatcher::matchesName(const Frame &frame, const Field &field, const std::string &name) const
{
    if (contains(m_names, name) || contains(m_names, field.name))
        return true;
    if (contains(m_names, "Value"))
        return field.labels && field.labels->contains("__name__") && field.labels->at("__name__") == field.name;
    const bool isTyped = !frame.meta.type.empty() && frame.meta.type != "table";
    return field.type() == FieldType::Time && !isTyped && (contains(m_names, "Time") || contains(m_names, "time"));
}

bool FieldMatcher::matches(const Frame &frame, std::size_t index, const std::string &name) const
{
    checkpoint();
    const Field &field = frame.fields[index];
    switch (m_kind) {
    case Kind::Names: return matchesName(frame, field, name);
    case Kind::NotNames: return !matchesName(frame, field, name);
    case Kind::Pattern: return m_regex->matches(name) || matchesName(frame, field, name);
    case Kind::Type:
        return contains(m_names, typeName(field.type()));
    case Kind::RefId:
        return frame.refId == m_names.front();
    case Kind::Value:
        return matchesValue(field.values);
    case Kind::First:
        return index == 0;
    case Kind::FirstTime:
        return field.type() == FieldType::Time &&
               std::none_of(frame.fields.begin(), frame.fields.begin() + static_cast<std::ptrdiff_t>(index),
                            [](const Field &before) { return before.type() == FieldType::Time; });
    case Kind::Nothing:
        break;
    }
    return false;
}

bool FieldMatcher::matchesValue(const Column &column) const
{
    const Reduced reduced = reduce(column, m_reducer);
    if (m_reducer == "allIsNull" || m_reducer == "allIsZero") // which dashboards compare with anything
        return reduced == Reduced(true);
    const std::string *text = std::get_if<std::string>(&reduced);
    const double number = numberOfValue(reduced).value_or(text && !text->empty() ? numberOfText(*text) : std::nan(""));
    if (m_operator == ">" || m_operator == "gt")
        return number > m_value;
    if (m_operator == ">=" || m_operator == "gte")
        return number >= m_value;
    if (m_operator == "<" || m_operator == "lt")
        return number < m_value;
    if (m_operator == "<=" || m_operator == "lte")
        return number <= m_value;
    if (m_operator == "!=" || m_operator == "neq")
        return number != m_value;
    return number == m_value;
}

Result<RefIdMatcher> RefIdMatcher::read(std::string text)
{
    RefIdMatcher matcher;
    if (text.starts_with('/')) {
        auto regex = Regex::fromDashboard(text);
        if (!regex)
            return tl::unexpected(regex.error());
        matcher.m_regex = *std::move(regex);
    }
    matcher.m_text = std::move(text);
    return matcher;
}

bool RefIdMatcher::matches(const std::string &refId) const
{
    return m_regex ? m_regex->matches(refId) : isListedIn(refId, m_text);
}

FrameMatcher::FrameMatcher(const JsonValue &json)
    : m_json(json), m_pattern(Regex::fromDashboard(json["options"].string())),
      m_refIds(RefIdMatcher::read(std::string(json["options"].string())))
{}

bool FrameMatcher::matches(const std::string &name, const std::string &refId, std::size_t index) const
{
    checkpoint();
    const std::string_view id = m_json["id"].string();
    if (id == "byIndex")
        return m_json["options"].integer() == static_cast<qint64>(index);
    if (id == "byRefId")
        return m_refIds && m_refIds->matches(refId);
    return id != "byName" || name == m_json["options"].string() || (m_pattern && m_pattern->matches(name));
}

} // namespace mdash
