#include "features/alerting/templates/htmlcontext.h"

#include "base/asciitext.h"
#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/templates/templatefunctions.h"

#include <array>

namespace mdash::tmpl {
namespace {

constexpr const char *unsafeInHtml = "ZgotmplZ";
constexpr std::string_view htmlSpaces = " \t\n\f\r";

bool isHtmlSpace(char c)
{
    return htmlSpaces.find(c) != std::string_view::npos;
}

bool isUrlAttribute(std::string_view name)
{
    constexpr std::array<std::string_view, 14> parts{"href",     "src",  "url",      "uri",      "action", "archive", "background",
                                                     "codebase", "cite", "longdesc", "manifest", "poster", "profile", "usemap"};
    return name == "data" ||
           std::ranges::any_of(parts, [name](std::string_view part) { return name.find(part) != std::string_view::npos; });
}

/// Does not re-encode text that is already encoded, for example by `urlquery`.
std::string percentEncodedOnce(std::string_view value, const char *kept)
{
    return QByteArray::fromStdString(percentEncode(value, kept)).replace("%25", "%").toStdString();
}

/// @p before is the URL up to @p value.
std::string inHtmlUrl(std::string_view before, std::string_view value)
{
    if (before.find_first_of("?#") != std::string_view::npos)
        return percentEncodedOnce(value, "+");
    if (before.find_first_of(":/") == std::string_view::npos) {
        const std::string start = lowered(trimmed(before)) + lowered(value.substr(0, value.find('/')));
        const std::string scheme = start.substr(0, start.find(':'));
        if (scheme != start && scheme != "http" && scheme != "https" && scheme != "mailto")
            return std::string("#") + unsafeInHtml;
    }
    return percentEncodedOnce(value, "!#$&*+,/:;=?@[]");
}

std::string inHtmlStyle(std::string_view before, std::string_view value)
{
    const std::size_t bracket = before.find_last_of("()");
    if (bracket != std::string_view::npos && bracket >= 3 && lowered(before.substr(bracket - 3, 4)) == "url(")
        return inHtmlUrl(trimmed(before.substr(bracket + 1), " \"'"), value);
    const bool isPlain = value.find_first_of("\"'()/;@[\\]`{}<>") == std::string_view::npos && value.find("--") == std::string_view::npos &&
                         lowered(value).find("expression") == std::string::npos;
    return isPlain ? std::string(value) : unsafeInHtml;
}

/// The result is correct within a string literal. Elsewhere it can neither call nor assign.
std::string inHtmlScript(std::string_view value)
{
    std::string out;
    for (const char c : value) {
        const bool isPlain = isWord(c) || c == ' ' || c == '.' || c == '-' || static_cast<unsigned char>(c) >= 0x80;
        out += isPlain ? std::string(1, c) : "\\u00" + QByteArray(1, c).toHex().toStdString();
    }
    return out;
}

std::string inUnquotedAttribute(std::string_view escapedValue)
{
    std::string out;
    for (const char c : escapedValue)
        out += isHtmlSpace(c) || c == '=' || c == '`' ? "&#" + std::to_string(int{c}) + ';' : std::string(1, c);
    return out;
}

} // namespace

std::string HtmlContext::escaped(std::string_view written, std::string_view value)
{
    follow(written);
    switch (m_state) {
    case State::Text: return escapedHtml(value);
    case State::ScriptOrStyle: return m_tag == "style" ? inHtmlStyle(m_content, value) : inHtmlScript(value);
    case State::BeforeValue: return value.empty() ? unsafeInHtml : inUnquotedAttribute(inAttribute(value));
    case State::Value: return m_quote ? inAttribute(value) : inUnquotedAttribute(inAttribute(value));
    case State::TagName:
        if (m_tag.empty()) // the value would start a tag
            return value.empty() || !isWord(value.front()) ? escapedHtml(value) : ' ' + escapedHtml(value);
        break;
    default: break;
    }
    return std::ranges::all_of(value, isWord) ? std::string(value) : unsafeInHtml;
}

HtmlContext HtmlContext::after(std::string_view written)
{
    follow(written);
    HtmlContext inner = *this;
    inner.m_followed = 0;
    return inner;
}

std::string HtmlContext::inAttribute(std::string_view value) const
{
    if (m_attribute.starts_with("on"))
        return inHtmlScript(value);
    if (m_attribute == "style")
        return escapedHtml(inHtmlStyle(m_content, value));
    return isUrlAttribute(m_attribute) ? escapedHtml(inHtmlUrl(m_content, value)) : escapedHtml(value);
}

void HtmlContext::follow(std::string_view written)
{
    for (; m_followed < written.size(); ++m_followed)
        take(written[m_followed]);
}

/// Comments count as markup, because Outlook renders the content of conditional comments.
void HtmlContext::take(char c)
{
    if (m_state == State::Text) {
        m_tag.clear();
        m_state = c == '<' ? State::TagName : State::Text;
    } else if (m_state == State::ScriptOrStyle) {
        m_content += c;
        const std::size_t length = std::min(m_content.size(), m_tag.size() + 2);
        if (lowered(std::string_view(m_content).substr(m_content.size() - length)) == "</" + m_tag)
            m_state = State::Text;
    } else if (m_state == State::Value && (m_quote || (!isHtmlSpace(c) && c != '>'))) {
        m_content += c;
        m_state = c == m_quote ? State::Tag : State::Value;
    } else if (m_state == State::TagName && m_tag.empty() && !isWord(c)) {
        m_state = c == '<' ? State::TagName : State::Text;
    } else {
        takeInTag(c);
    }
}

void HtmlContext::takeInTag(char c)
{
    m_content.clear();
    if (c == '>') {
        m_state = m_tag == "script" || m_tag == "style" ? State::ScriptOrStyle : State::Text;
    } else if (m_state == State::BeforeValue) {
        m_quote = c == '"' || c == '\'' ? c : '\0';
        m_state = isHtmlSpace(c) ? State::BeforeValue : State::Value;
        if (!m_quote && !isHtmlSpace(c))
            m_content = c;
    } else if (isHtmlSpace(c) || c == '/') {
        m_state = State::Tag;
    } else if (m_state == State::TagName) {
        m_tag += lowered({&c, 1});
    } else if (c == '=') {
        m_state = State::BeforeValue;
    } else {
        if (m_state == State::Tag)
            m_attribute.clear();
        m_attribute += lowered({&c, 1});
        m_state = State::AttributeName;
    }
}

} // namespace mdash::tmpl
