#include "frames/choices.h"

#include "base/utf8.h"
#include "frames/reducers.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool isListedIn(std::string_view word, std::string_view list)
{
    while (!list.empty()) {
        const std::size_t bar = std::min(list.find('|'), list.size());
        if (list.substr(0, bar) == word)
            return true;
        list.remove_prefix(std::min(bar + 1, list.size()));
    }
    return false;
}

std::vector<JsonValue> valuesAtPath(const JsonValue &json, std::string_view path)
{
    if (json.isNull() || (json.isString() && json.string().empty()))
        return {};
    if (path.empty())
        return {json};
    const std::size_t dot = std::min(path.find('.'), path.size());
    const std::string_view rest = path.substr(std::min(dot + 1, path.size()));
    if (path.substr(0, dot) != "*")
        return valuesAtPath(json[path.substr(0, dot)], rest);
    std::vector<JsonValue> children = json.elements();
    for (const JsonMember &member : json.members())
        children.push_back(member.value);
    std::vector<JsonValue> found;
    for (const JsonValue &child : children)
        std::ranges::copy(valuesAtPath(child, rest), std::back_inserter(found));
    return found;
}

UserText unknownChoiceText(const OptionChoice &choice, std::string_view value)
{
    constexpr std::size_t maxValueLength = 100;
    if (choice.known.empty() ? isReducer(value) : isListedIn(value, choice.known))
        return {};
    const QString known = fromUtf8(choice.known).replace(u'|', QStringLiteral(", "));
    const std::string_view name = choice.path.substr(0, choice.path.size() - (choice.path.ends_with(".*") ? 2 : 0));
    const std::string_view shown = value.substr(0, maxValueLength);
    return known.isEmpty() ? userText("transformations.unknownCalculation",
                                      u"%1 is \"%2\", expected a calculation such as last, mean or max"_s, name, shown)
                           : userText("transformations.invalidOption", u"%1 is \"%2\", expected one of %3"_s, name, shown, known);
}

} // namespace mdash
