#include "base/computation.h"
#include "base/try.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include "base/regex.h"
#include "base/utf8.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace mdash {
namespace {

/// The parts that one text gave: name and value.
using Parts = std::vector<std::pair<std::string, Reduced>>;

constexpr std::size_t mostGroups = 200; // of a pattern

Reduced valueOf(const JsonValue &json)
{
    checkpoint();
    if (json.isNumber())
        return exactNumber(json);
    if (json.isBool())
        return json.boolean();
    if (json.isNull())
        return {};
    return json.isString() ? std::string(json.string()) : json.json();
}

/// The field that a path such as `a.b[0]["c.d"]` leads to.
JsonValue atPath(JsonValue json, std::string_view path)
{
    checkpoint();
    if (json[path].exists())
        return json[path];
    while (!path.empty()) {
        const bool inBrackets = path.starts_with('[');
        const std::size_t end = std::min(inBrackets ? path.find(']') : path.find_first_of(".["), path.size());
        const std::string_view key = inBrackets ? trimmed(path.substr(1, end - 1), "\"'") : path.substr(0, end);
        if (json.isArray()) {
            const bool isIndex = !key.empty() && key.size() < 9 && key.find_first_not_of("0123456789") == std::string_view::npos;
            const std::size_t index = isIndex ? std::stoul(std::string(key)) : json.size();
            json = index < json.size() ? json.elements()[index] : JsonValue();
        } else {
            json = json[key];
        }
        path.remove_prefix(std::min(end + (inBrackets ? 1 : 0), path.size()));
        if (path.starts_with('.'))
            path.remove_prefix(1);
    }
    return json;
}

/// Names and paths.
using JsonPaths = std::vector<std::pair<std::string, std::string>>;

Parts fromJson(const JsonValue &json, const JsonPaths &paths)
{
    Parts parts;
    for (const auto &[name, path] : paths) {
        const JsonValue value = atPath(json, path);
        parts.emplace_back(name, value.isNull() ? Reduced("Not Found") : valueOf(value));
    }
    if (!paths.empty())
        return parts;
    for (const auto &[name, value] : json.members())
        parts.emplace_back(name, valueOf(value));
    for (const JsonValue &element : json.elements())
        parts.emplace_back(std::to_string(parts.size()), valueOf(element));
    return parts;
}

/// Reads `a=1 b="two words"`, `{a: 1, b: 2}` and `a=1&b=2`. A word without a value is a name with an empty one.
class PairReader
{
public:
    Parts read(std::string_view text) &&
    {
        char quote = 0;
        for (std::size_t i = 0; i < text.size(); ++i) {
            const char c = text[i];
            if (c == '\\' && i + 1 < text.size())
                m_word += text[++i];
            else if (quote != 0 && c == quote)
                quote = 0;
            else if (quote != 0)
                m_word += c;
            else if (take(c); c == '"' || c == '\'')
                quote = c;
        }
        if (!m_name.empty() || !m_word.empty())
            endPair();
        return std::move(m_parts);
    }

private:
    void take(char c)
    {
        checkpoint();
        const bool isInValue = c == ':' && m_hasEqualsSign && !m_name.empty(); // at=12:30
        if ((c == '=' || c == ':') && !isInValue) {
            if (!m_word.empty() && !m_name.empty())
                m_parts.emplace_back(m_name, std::string());
            if (!m_word.empty())
                m_name = std::exchange(m_word, {});
            m_hasEqualsSign = c == '=';
        } else if (std::string_view(" \t\r\n\"',;&{}").find(c) == std::string_view::npos) {
            m_word += c;
        } else if (!m_word.empty()) {
            endPair();
        }
    }

    void endPair()
    {
        if (m_name.empty())
            m_name.swap(m_word);
        m_parts.emplace_back(std::exchange(m_name, {}), std::exchange(m_word, {}));
    }

    Parts m_parts;
    std::string m_name;
    std::string m_word;
    bool m_hasEqualsSign = false;
};

/// Each item of a list is a name with the value 1.
Parts fromList(std::string_view text, std::string_view delimiter)
{
    Parts parts;
    while (!text.empty()) {
        checkpoint();
        const std::size_t end = std::min(text.find(delimiter), text.size());
        parts.emplace_back(trimmed(text.substr(0, end)), 1.0);
        text.remove_prefix(std::min(end + delimiter.size(), text.size()));
    }
    return parts;
}

Parts fromExpression(const std::string &text, const Regex &regex, const std::vector<std::string> &groups)
{
    Parts parts;
    const auto found = regex.match(text);
    for (const std::string &name : groups) {
        checkpoint();
        const auto number = regex.groupNamed(name);
        if (found && number)
            parts.emplace_back(name, *number < found->groups.size() && found->groups[*number] ? Reduced(std::string(found->group(*number)))
                                                                                              : Reduced());
    }
    return parts;
}

/// The names of `(?<name>…)` in an expression.
std::vector<std::string> groupNames(const std::string &expression)
{
    static const auto group = Regex::compile(R"re(\(\?<([A-Za-z_]\w*)>)re");
    std::vector<std::string> names;
    for (const RegexMatch &found : group->matchAll(expression, mostGroups))
        names.emplace_back(found.group(1));
    return names;
}

using Extractor = std::function<Parts(const std::string &text)>;

Result<Extractor> extractorOf(const TransformContext &context)
{
    const std::string format = context.text("format");
    if (format == "regexp") {
        const std::string expression = context.text("regExp").empty() ? "/(?<NewField>.*)/" : context.text("regExp");
        const auto regex = Regex::fromDashboard(expression);
        if (!regex)
            return tl::unexpected(regex.error());
        return Extractor(
            [regex, groups = groupNames(expression)](const std::string &text) { return fromExpression(text, *regex, groups); });
    }
    if (format == "delimiter") {
        const std::string delimiter = context.text("delimiter").empty() ? "," : context.text("delimiter");
        return Extractor([delimiter](const std::string &text) { return fromList(text, delimiter); });
    }
    if (format == "kvp")
        return Extractor([](const std::string &text) { return PairReader().read(text); });
    JsonPaths paths;
    for (const JsonValue &one : format == "json" ? context.options["jsonPaths"].elements() : std::vector<JsonValue>()) {
        if (const std::string path = context.replaced(one["path"]); !path.empty())
            paths.emplace_back(one["alias"].string().empty() ? path : context.replaced(one["alias"]), path);
    }
    return Extractor([paths, onlyJson = format == "json"](const std::string &text) {
        const auto document = JsonDocument::parse(text, {.bytes = 16u << 20, .depth = 64});
        return document ? fromJson(document->root(), paths) : onlyJson ? fromJson({}, paths) : PairReader().read(text);
    });
}

Result<std::vector<Field>> extracted(const Column &column, const Extractor &extractor)
{
    std::vector<std::string> order;
    std::map<std::string, std::vector<Reduced>> values;
    for (std::size_t row = 0; column.type() == FieldType::String && row < column.size(); ++row) {
        checkpoint();
        for (auto &[name, value] : column.isNull(row) ? Parts() : extractor(column.strings()[row])) {
            if (!values.contains(name)) {
                if (const auto fits = checkSize(column.size() + cellsPerField, order.size() + 1); !fits)
                    return tl::unexpected(fits.error());
                order.push_back(name);
                values[name].resize(column.size());
            }
            values[name][row] = std::move(value);
        }
    }
    std::vector<Field> fields;
    for (const std::string &name : order)
        fields.push_back(plainField(name, columnOf(values[name])));
    return fields;
}

} // namespace

Result<Frames> extractFields(Frames frames, const TransformContext &context)
{
    const auto extractor = extractorOf(context);
    if (!extractor)
        return tl::unexpected(extractor.error());
    const auto names = rememberedNames(frames);
    CellLimit limit(frames);
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const auto source = fieldNamed(frames[i], names[i], context.text("source"));
        if (!source)
            continue;
        auto fields = extracted(frames[i].fields[*source].values, *extractor);
        if (!fields)
            return tl::unexpected(fields.error());
        if (context.options["replace"].boolean()) {
            const bool keepTime = context.options["keepTime"].boolean();
            std::erase_if(frames[i].fields, [&](const Field &field) { return !keepTime || field.type() != FieldType::Time; });
        }
        std::ranges::move(*fields, std::back_inserter(frames[i].fields));
        TRY(limit.add(cellsIn({&frames[i], 1})));
    }
    return frames;
}

} // namespace mdash
