#include "features/alerting/templates/syntaxcontext.h"

#include "base/asciitext.h"
#include "base/json.h"
#include "base/percentencoding.h"
#include "base/utf8.h"

#include <algorithm>

namespace mdash::tmpl {

namespace {

constexpr std::size_t notInText = std::string_view::npos;

bool hasAnyOf(std::string_view text, std::string_view characters)
{
    return text.find_first_of(characters) != notInText;
}

/// Also true for an empty text, because nothing follows then.
bool stopsAtAnyOf(std::string_view text, std::string_view characters)
{
    return text.empty() || hasAnyOf(text.substr(0, 1), characters);
}

std::string_view afterLastOf(std::string_view text, std::string_view characters)
{
    return text.substr(text.find_last_of(characters) + 1);
}

std::string_view beforeFirstOf(std::string_view text, std::string_view characters)
{
    return text.substr(0, text.find_first_of(characters));
}

/// Text, if the output turns out not to have the syntax that the setting may have.
Syntax syntaxOfOutput(const MarkedText &marked, Syntax expected)
{
    const std::string_view text = trimmed(marked.bytes());
    if (text.empty() || (expected == Syntax::Link && !beginsAsUrl(text) && !text.starts_with('/')))
        return Syntax::Text;
    if (expected != Syntax::Json)
        return expected;
    const Origin first = marked.originAt(static_cast<std::size_t>(text.data() - marked.bytes().data()));
    const std::string_view inner = trimmed(text.substr(1));
    const bool isObject = text.starts_with('{') && inner.starts_with('"');
    const bool isList = text.starts_with('[') && text.ends_with(']') && stopsAtAnyOf(inner, "\"{[-0123456789");
    return (isObject || isList) && (first == Origin::Author || first == Origin::Annotation) ? Syntax::Json : Syntax::Text;
}

/// @p before and @p rest are the URL around @p value.
std::string inUrlPart(std::string_view before, std::string_view value, Origin origin, std::string_view rest)
{
    const auto encoded = [&](const char *kept) { return origin == Origin::UrlEncoded ? std::string(value) : percentEncode(value, kept); };
    if (before.empty()) // the value is or begins the URL
        return std::string(value);
    if (hasAnyOf(before, "?"))
        return encoded("!$'()*,/:@");
    if (const std::size_t scheme = before.find("://"); scheme != notInText && !hasAnyOf(before.substr(scheme + 3), "/#")) {
        const bool followsHost = !before.ends_with("://") && value.starts_with('/') && stopsAtAnyOf(rest, "/?#|>) \n");
        return followsHost ? std::string(value) : encoded(":[]");
    }
    // Clients and servers resolve these segments even if they are encoded.
    const std::string segment = std::string(afterLastOf(before, "/")).append(value).append(beforeFirstOf(rest, "/?#|>) \r\n"));
    if (segment == "." || segment == "..")
        return "_";
    return encoded(hasAnyOf(before, "#") ? "!$'()*,:@" : "!$'()*+,:=@");
}

bool isInParameterValue(std::string_view url)
{
    return hasAnyOf(url, "?#") && hasAnyOf(afterLastOf(url, "?#&"), "=");
}

/// The URL so far, if @p written ends within `<url|text>` or `[text](url)`.
std::optional<std::string_view> openChatLink(std::string_view written)
{
    constexpr std::size_t maxUrlLength = 4u << 10; // bounds the search; values in a longer link are escaped as text
    written.remove_prefix(written.size() - std::min(written.size(), maxUrlLength));
    const std::string_view word = afterLastOf(written, " \t\n)"), url = afterLastOf(written, "<>|\n");
    if (const std::size_t bracket = word.rfind("]("); bracket != notInText)
        return word.substr(bracket + 2);
    const bool isOpen = written.substr(0, written.size() - url.size()).ends_with('<');
    return isOpen && (url.empty() || beginsAsUrl(url)) ? std::optional(url) : std::nullopt;
}

std::string withUnderscoresFor(std::string_view value, std::string_view characters)
{
    std::string text(value);
    std::ranges::replace_if(text, [&](char c) { return characters.find(c) != notInText || static_cast<unsigned char>(c) < ' '; }, '_');
    return text;
}

/// Lists of addresses have no escapes, so characters that would end the address are replaced.
std::string inAddressList(std::string_view before, std::string_view value, std::string_view rest)
{
    constexpr std::string_view separators = ",; \t\r\n";
    const bool isInComment = hasAnyOf(afterLastOf(before, ")"), "(");
    const bool isInName = isInComment || hasAnyOf(beforeFirstOf(rest, ",;\n"), "<") || std::ranges::count(before, '"') % 2 == 1;
    if (!isInName && afterLastOf(before, separators).empty() && stopsAtAnyOf(rest, separators)) // a whole list
        return std::string(value);
    const bool hasDomain = hasAnyOf(afterLastOf(before, separators), "@") || hasAnyOf(beforeFirstOf(rest, separators), "@");
    return withUnderscoresFor(value, isInName || hasDomain ? ",; <>\"():\\%!@" : ",; <>\"():\\%!");
}

std::string inNameList(std::string_view before, std::string_view value, std::string_view rest)
{
    const bool isWholeList = trimmed(afterLastOf(before, ",|")).empty() && trimmed(beforeFirstOf(rest, ",|")).empty();
    return isWholeList ? std::string(value) : withUnderscoresFor(value, ",|");
}

std::string withinJsonQuotes(std::string_view value)
{
    std::string quoted;
    JsonWriter(quoted).value(repairedUtf8(value));
    return quoted.substr(1, quoted.size() - 2);
}

bool isJsonValues(std::string_view text)
{
    return JsonDocument::parse('[' + std::string(text) + ']').has_value();
}

} // namespace

bool beginsAsUrl(std::string_view text)
{
    const std::string_view afterScheme(std::ranges::find_if_not(text, isWord), text.end());
    return text.starts_with("mailto:") || (afterScheme.size() < text.size() && afterScheme.starts_with("://"));
}

SyntaxContext::SyntaxContext(const MarkedText &text, Syntax syntax, Escape escape)
    : m_text(text), m_syntax(syntaxOfOutput(text, syntax)), m_escape(escape)
{}

bool SyntaxContext::advance()
{
    if (m_position == m_text.bytes().size())
        return false;
    const std::size_t end = m_syntax == Syntax::Text ? m_text.bytes().size() : m_text.endOfValue(m_position);
    if (const Origin origin = m_text.originAt(m_position); origin == Origin::Author || !keepsAnnotation()) {
        writeUpTo(end, origin);
        return true;
    }
    while (m_position < end) {
        const Origin origin = m_text.originAt(m_position);
        std::size_t next = m_position + 1;
        while (next < end && m_text.originAt(next) == origin)
            ++next;
        writeUpTo(next, origin == Origin::Annotation ? Origin::Author : origin);
    }
    return true;
}

/// Whether what a rule's author wrote may act as syntax here.
bool SyntaxContext::keepsAnnotation() const
{
    switch (m_syntax) {
    case Syntax::RequestUrl: return trimmed(m_written).empty();
    case Syntax::Link: return !isInParameterValue(m_written);
    case Syntax::Json: return !m_isInString;
    case Syntax::Chat: return !isInParameterValue(openChatLink(m_written).value_or(""));
    default: return false;
    }
}

void SyntaxContext::writeUpTo(std::size_t end, Origin origin)
{
    const std::string_view all = m_text.bytes(), value = all.substr(m_position, end - m_position);
    const std::string text = origin == Origin::Author ? std::string(value) : escaped(value, origin, all.substr(end));
    m_position = end;
    if (m_syntax != Syntax::Json) {
        m_written += text;
        return;
    }
    for (const char c : text) {
        if (m_isInString && static_cast<unsigned char>(c) < ' ') // such as the line breaks of a nested template
            m_written += withinJsonQuotes({&c, 1}).substr(m_followsBackslash ? 1 : 0);
        else
            m_written += c;
        m_isInString = m_isInString != (c == '"' && !m_followsBackslash);
        m_followsBackslash = m_isInString && c == '\\' && !m_followsBackslash;
    }
}

std::string SyntaxContext::escaped(std::string_view value, Origin origin, std::string_view rest) const
{
    switch (m_syntax) {
    case Syntax::RequestUrl:
    case Syntax::Link: return inUrlPart(trimmed(m_written), value, origin, rest);
    case Syntax::Json: return inJson(value, origin);
    case Syntax::Addresses: return inAddressList(m_written, value, rest);
    case Syntax::Names: return inNameList(m_written, value, rest);
    case Syntax::Chat: return inChat(value, origin, rest);
    case Syntax::Text: break;
    }
    return std::string(value);
}

std::string SyntaxContext::inJson(std::string_view value, Origin origin) const
{
    if (!m_isInString) { // a value that would add members or end the object becomes a string
        const bool isKept = origin == Origin::JsonEncoded || !hasAnyOf(value, "\",:[]{}") || isJsonValues(value);
        return isKept ? std::string(value) : '"' + withinJsonQuotes(value) + '"';
    }
    if (origin == Origin::JsonEncoded && !isJsonValues(value)) // from `js`, or the template has removed the quotes
        return std::string(value);
    if (m_followsBackslash && stopsAtAnyOf(value, "\"\\/")) // the template escapes this character itself
        return value.front() + withinJsonQuotes(value.substr(1));
    return withinJsonQuotes(value);
}

std::string SyntaxContext::inChat(std::string_view value, Origin origin, std::string_view rest) const
{
    const auto link = openChatLink(m_written);
    if (link && (!link->empty() || beginsAsUrl(value))) {
        const bool isInAngles = m_written[m_written.size() - link->size() - 1] == '<';
        std::string text;
        for (const char c : inUrlPart(*link, value, origin, rest))
            text += hasAnyOf({&c, 1}, isInAngles ? "<>| \n" : "<>() \n") ? percentEncode({&c, 1}) : std::string(1, c);
        return text;
    }
    std::string withoutAmpersands(value);
    std::erase(withoutAmpersands, '&');
    const bool isPlainUrl = beginsAsUrl(value) && !hasAnyOf(value, " \n") && m_escape(withoutAmpersands) == withoutAmpersands;
    if (isPlainUrl || origin == Origin::UrlEncoded || (origin == Origin::HtmlEncoded && !link))
        return std::string(value);
    const bool wouldMention = link && stopsAtAnyOf(value, "!@#"); // after the template's `<`
    return (wouldMention ? "\u200b" : "") + m_escape(value);
}

} // namespace mdash::tmpl
