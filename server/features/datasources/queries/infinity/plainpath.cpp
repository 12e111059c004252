#include "features/datasources/queries/infinity/plainpath.h"

#include "base/utf8.h"

#include <QRegularExpression>
#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

void addPathMatches(std::vector<JsonValue> &matches, const JsonValue &value, const std::optional<std::string> &step, bool entersLists,
                    bool keepsMissing)
{
    std::size_t index = 0;
    if (!step) {
        std::ranges::copy(value.elements(), std::back_inserter(matches));
        std::ranges::transform(value.members(), std::back_inserter(matches), &JsonMember::value);
    } else if (value[*step].exists()) {
        matches.push_back(value[*step]);
    } else if (const char *end = step->data() + step->size();
               std::from_chars(step->data(), end, index) == std::from_chars_result{end, {}}) {
        if (const std::vector<JsonValue> elements = value.elements(); index < elements.size())
            matches.push_back(elements[index]);
    } else if (entersLists && value.isArray()) {
        for (const JsonValue &element : value.elements())
            addPathMatches(matches, element, step, entersLists, keepsMissing);
    } else if (keepsMissing) {
        matches.emplace_back();
    }
}

} // namespace

std::optional<PlainPath> PlainPath::parse(std::string_view text)
{
    static const QRegularExpression step(
        uR"re(\G(?|\.?\[(?:\*|:)?\]|\.(?:\*|#(?=\.))|\.?\[(\d+)\]|\.?\['([^']*)'\]|\.?\["([^"]*)"\]|\.`([^`]*)`)re"
        uR"re(|\.((?:\\.|[^.\[\]{}()|?*#$=<>!&,"'`~^\\]| \([\w /%]+\))+?)(?=[.\[]|\z)))re"_s),
        escape(uR"(\\(.))"_s);
    const QString given = fromUtf8(trimmed(text));
    const QString rest = given.startsWith(u'$') ? given.mid(1) : given.isEmpty() ? given : u'.' + given;
    PlainPath path;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : step.globalMatch(rest)) {
        path.m_steps.push_back(match.hasCaptured(1) ? std::optional(match.captured(1).replace(escape, u"\\1"_s).toStdString())
                                                    : std::nullopt);
        end = match.capturedEnd();
    }
    return end == rest.size() ? std::optional(path) : std::nullopt;
}

PlainPath PlainPath::ofName(std::string_view name)
{
    PlainPath path;
    path.m_steps.emplace_back(name);
    return path;
}

bool PlainPath::hasWildcard() const
{
    return !std::ranges::all_of(m_steps, [](const auto &step) { return step.has_value(); });
}

std::vector<JsonValue> PlainPath::select(const JsonValue &root, bool entersLists, bool keepsMissing) const
{
    std::vector<JsonValue> matches{root};
    for (const auto &step : m_steps) {
        for (const JsonValue &value : std::exchange(matches, {}))
            addPathMatches(matches, value, step, entersLists, keepsMissing);
    }
    return matches;
}

bool PlainPath::isMissingIn(const JsonValue &root, bool entersLists) const
{
    PlainPath start = *this;
    bool lacksName = false;
    for (; start.select(root, entersLists).empty(); start.m_steps.pop_back())
        lacksName = start.m_steps.back().has_value();
    return lacksName && !std::ranges::all_of(start.select(root, entersLists),
                                             [](const JsonValue &value) { return value.isArray() && value.size() == 0; });
}

} // namespace mdash
