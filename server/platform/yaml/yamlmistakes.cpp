#include "platform/yaml/yamlmistakes.h"

#include "base/utf8.h"

#include <QRegularExpression>

#include <bit>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view yamlSpaces = " \t\r\n";

/// Of the quote with which @p text begins.
std::size_t closingYamlQuote(std::string_view text)
{
    const bool isDouble = text.front() == '"';
    for (std::size_t at = 1; at < text.size(); ++at) {
        if (text.substr(at).starts_with(isDouble ? "\\" : "''"))
            ++at;
        else if (text[at] == text.front())
            return at;
    }
    return text.npos;
}

/// @p visits bounds the comparison, because a node may contain itself.
bool isSameYaml(const YamlNode &a, const YamlNode &b, int &visits)
{
    const auto isSame = [&](const YamlNode *first, const YamlNode *second) { return isSameYaml(*first, *second, visits); };
    return &a == &b || (--visits > 0 && a.kind == b.kind && a.text == b.text && std::ranges::equal(a.children, b.children, isSame));
}

} // namespace

UserText withLikelyYamlCause(const std::string &message, std::string_view text, int position)
{
    if (position >= 0 && position < std::ssize(text) && text[static_cast<std::size_t>(position)] == '?')
        return userText("yaml.questionMark", u"%1; between brackets or braces, a value with a question mark must be in quotes"_s, message);
    if (text.starts_with("```"))
        return userText("yaml.markdownFence", u"%1; the file starts with a Markdown code fence (```)"_s, message);
    if (text.find("\n\t") != text.npos)
        return userText("yaml.tabIndentation", u"%1; lines are indented with tabs, expected spaces"_s, message);
    return text.find("\u00a0") != text.npos
               ? userText("yaml.noBreakSpaces", u"%1; the file contains no-break spaces (U+00A0), expected ordinary spaces"_s, message)
               : UserText(fromUtf8(message));
}

UserText textAfterYamlDocument()
{
    return userText("yaml.textAfterDocument",
                    u"the document ends before this line: give it the same indentation as the first key, or put --- before it"_s);
}

UserText yamlColonMissing()
{
    return userText("yaml.colonMissing", u"expected a key, a colon and a space"_s);
}

std::string_view quotedYamlAt(std::string_view text, std::size_t position, int line)
{
    constexpr std::string_view byteOrderMark = "\ufeff"; // which positions do not count
    text.remove_prefix(std::min(text.size(), position + (text.starts_with(byteOrderMark) ? byteOrderMark.size() : 0)));
    while (text.starts_with('&') || text.starts_with('!')) // an anchor or a tag
        text.remove_prefix(std::min(text.size(), text.find_first_not_of(yamlSpaces, text.find_first_of(yamlSpaces))));
    if (!text.starts_with('"') && !text.starts_with('\''))
        return {};
    const std::size_t close = closingYamlQuote(text);
    const std::string_view quoted = text.substr(0, close == text.npos ? close : close + 1);
    // Otherwise the opening quote of a later value has closed it.
    const bool endsValue = quoted.size() == text.size() || std::string_view(" \t\r\n,]}").find(text[quoted.size()]) != text.npos;
    if (close == text.npos || (!endsValue && quoted.find('\n') != quoted.npos))
        throw YamlSyntaxError(line, userText("yaml.unclosedQuote", u"the quote that begins in this line is not closed"_s));
    return quoted;
}

std::string withYamlEscapesInUtf8(const std::string &value, std::string_view written)
{
    if (written.find("\\_") == written.npos && written.find("\\N") == written.npos)
        return value;
    std::string text;
    int awaited = 0; // bytes of the present character
    for (const char byte : value) {
        const int ones = std::countl_one(static_cast<unsigned char>(byte));
        if (ones == 1 && awaited <= 0)
            text += '\xC2';
        awaited = ones > 1 ? ones - 1 : awaited - 1;
        text += byte;
    }
    return text;
}

void requireSeparateYamlItem(std::string_view text, std::size_t position, const std::string &value, int line, std::string_view listKey)
{
    const bool hasLabelNames = listKey == "group_by" || listKey == "equal";
    if (!hasLabelNames && !listKey.ends_with("matchers"))
        return;
    const std::string_view start = text.substr(std::min(position, text.size()), value.size());
    const std::string_view first = trimmed(start.substr(0, start.find('\n')));
    if (start.find('\n') == start.npos || first.empty() || !value.starts_with(first) || first.size() + 1 >= value.size())
        return;
    const std::string_view rest = std::string_view(value).substr(first.size() + 1);
    if (first.find_last_of(",=~") == first.size() - 1 || rest.find_first_of("=!") == 0) // within one matcher, or a list of them
        return;
    static const QRegularExpression matcher(uR"(\A(- +)?"?[\w.]+"? *(=|!=|!~))"_s);
    if (hasLabelNames || (fromUtf8(first).contains(matcher) && fromUtf8(rest.substr(0, 200)).contains(matcher)))
        throw YamlSyntaxError(
            line + 1,
            userText(
                "yaml.joinedItems",
                u"this line would continue the item above it: begin it with a dash in the same column, or put the whole text in quotes"_s));
}

UserText yamlQuotesMissing(char first)
{
    return userText("yaml.quotesMissing", u"a value that begins with %1 must be in quotes"_s, std::string(1, first));
}

void requireIntendedYamlTag(std::string_view text, std::size_t position, const std::string &tag, int line)
{
    if (tag.size() < 2 || !tag.starts_with('!'))
        return;
    const std::size_t after = text.find_first_not_of(" \t", text.find_first_of(yamlSpaces, text.find('!', position)));
    if (after == text.npos || std::string_view("\"'|>").find(text[after]) == text.npos)
        throw YamlSyntaxError(line, yamlQuotesMissing('!'));
}

bool hasYamlCommentForValue(std::string_view text, std::size_t position, bool isSecret)
{
    const std::string_view rest = text.substr(std::min(position, text.size()), 200), written = trimmed(rest.substr(0, rest.find('\n')));
    const std::size_t word = written.find('#'), end = std::min(written.size(), written.find_first_of(" \t", word));
    return word != written.npos && word + 1 < end && (isSecret || end == written.size()) && trimmed(written.substr(0, word)).ends_with(':');
}

void requireDistinctYamlKeys(const YamlNode &mapping)
{
    std::unordered_map<std::string_view, std::size_t> positions;
    for (std::size_t i = 0; i + 1 < mapping.children.size(); i += 2) {
        const YamlNode &key = *mapping.children[i];
        if (key.kind != YamlNode::Kind::Scalar || key.text == "<<")
            continue;
        const std::size_t first = positions.try_emplace(key.text, i).first->second;
        if (int visits = 2'000; !isSameYaml(*mapping.children[first + 1], *mapping.children[i + 1], visits))
            throw YamlSyntaxError(
                key.line,
                userText("yaml.conflictingKey",
                         u"the key %1 is written twice, first in line %2: remove one, or begin the next item of a list with a dash"_s,
                         fromUtf8(key.text).left(100), mapping.children[first]->line));
    }
}

} // namespace mdash
