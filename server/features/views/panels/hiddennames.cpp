#include "features/views/panels/hiddennames.h"

#include "frames/fieldnames.h"
#include "frames/transformations.h"
#include "panels/variables/interpolateformats.h"

#include <algorithm>

namespace mdash {
namespace {

std::string literalPattern(std::string_view text)
{
    return mdash::escaped(text, "\\^$*+?.()|[]{}/", "\\");
}

/// The name of the series @p name after the transformation @p step, given as JSON. Empty if the step removes the series.
std::optional<std::string> nameAfterStep(const std::string &step, const std::string &name)
{
    const auto document = JsonDocument::parse(step);
    if (!document)
        return name;
    std::vector<Notice> notices; // the panel shows them when it runs the step
    const Frames frames = transformed(
        {{{}, {}, {}, {plainField(name, Column::numbers({0}))}}}, {document->root()},
        [](std::string_view text) { return std::string(text); }, QTimeZone::utc(), notices);
    if (frames.empty() || frames.front().fields.empty())
        return std::nullopt;
    return fieldDisplayNames(frames.front()).front();
}

bool patternSelects(const std::string &pattern, const std::string &name)
{
    std::string step;
    JsonWriter json(step);
    json.beginObject().member("id", "filterFieldsByName").key("options").beginObject().key("include").beginObject();
    json.member("pattern", pattern).endObject().endObject().endObject();
    return nameAfterStep(step, name).has_value();
}

class AliasWriter
{
public:
    AliasWriter(std::string &out, HiddenNames names) : m_json(out), m_names(std::move(names)) {}

    void writeStyle(const JsonValue &style)
    {
        m_json.beginObject().key("transformations").beginArray();
        for (const JsonValue &step : style["transformations"].elements())
            writeStep(step);
        m_json.endArray();
        for (const auto &[key, value] : style.members()) { // after the steps, which may rename the series
            if (key == "options" || key == "fieldConfig")
                write(m_json.key(key), value, false);
            else if (key != "transformations")
                m_json.rawMember(key, value.json());
        }
        m_json.endObject();
    }

private:
    void write(JsonWriter &json, const JsonValue &value, bool isPattern) const
    {
        if (value.isString()) {
            const std::string text(value.string());
            json.value(isPattern ? patternForAliases(text) : withAliases(text, m_names));
        } else if (value.isArray()) {
            json.beginArray();
            for (const JsonValue &element : value.elements())
                write(json, element, false);
            json.endArray();
        } else if (value.isObject()) {
            json.beginObject();
            for (const auto &[key, field] : value.members()) {
                const bool selectsFields = (key == "options" && value["id"].string() == "byRegexp") || key == "fields" ||
                                           (key == "pattern" && !value["result"].exists()); // with `result` it is a value mapping
                write(json.key(withAliases(std::string(key), m_names)), field, selectsFields);
            }
            json.endObject();
        } else {
            json.raw(value.json());
        }
    }

    /// After `renameByRegex`, adds a step that gives each alias the name that its series would have received.
    void writeStep(const JsonValue &step)
    {
        std::string text;
        JsonWriter rewritten(text);
        write(rewritten, step, false);
        m_json.raw(text);
        if (step["id"].string() != "renameByRegex")
            return;
        std::map<std::string, std::string> corrections;
        for (const HiddenName &hidden : HiddenNames(m_names)) {
            const std::string renamed = nameAfterStep(step.json(), hidden.name).value_or(hidden.name);
            const std::string wanted = withAliases(renamed, m_names), got = nameAfterStep(text, hidden.alias).value_or(hidden.alias);
            if (got != wanted)
                corrections[got] = wanted;
            if (renamed != hidden.name && renamed != wanted && m_names.size() < maxNames)
                m_names.insert(m_names.begin(), {renamed, wanted});
        }
        if (corrections.empty())
            return;
        m_json.beginObject().member("id", "organize").key("options").beginObject().key("renameByName").beginObject();
        for (const auto &[got, wanted] : corrections)
            m_json.member(got, wanted);
        m_json.endObject().endObject().endObject();
    }

    /// A pattern that matches an alias if and only if @p original matches its name.
    [[nodiscard]] std::string patternForAliases(const std::string &original) const
    {
        std::string pattern = original, selected, left;
        for (const HiddenName &hidden : m_names)
            pattern = withAliases(pattern, {{literalPattern(hidden.name), literalPattern(hidden.alias)}});
        for (const HiddenName &hidden : m_names) {
            const bool isSelected = patternSelects(original, hidden.name);
            if (isSelected != patternSelects(pattern, hidden.alias))
                (isSelected ? selected : left) += '|' + literalPattern(hidden.alias);
        }
        if (selected.empty() && left.empty())
            return pattern;
        const std::size_t close = pattern.starts_with('/') ? pattern.rfind('/') : 0;
        const std::string body = close > 0 ? pattern.substr(1, close - 1) : '^' + pattern + '$';
        return '/' + (selected.empty() ? "" : "^(?:" + selected.substr(1) + ")$|") + '^' +
               (left.empty() ? "" : "(?!(?:" + left.substr(1) + ")$)") + ".*?(?:" + body + ')' + (close > 0 ? pattern.substr(close) : "/");
    }

    static constexpr std::size_t maxNames = 200; // each step could double them
    JsonWriter m_json;
    HiddenNames m_names;
};

} // namespace

std::string withAliases(std::string text, const HiddenNames &names)
{
    for (const auto &[name, alias] : names) {
        for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + alias.size()))
            text.replace(at, name.size(), alias);
    }
    return text;
}

std::string styleWithAliases(const JsonValue &style, HiddenNames names)
{
    std::string out;
    AliasWriter(out, std::move(names)).writeStyle(style);
    return out;
}

} // namespace mdash
