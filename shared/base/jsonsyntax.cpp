#include "base/jsonsyntax.h"

#include "base/usertext.h"

#include <simdjson.h>

#include <algorithm>
#include <charconv>
#include <string>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isUtf8Continuation(char c)
{
    return (static_cast<unsigned char>(c) & 0xC0) == 0x80;
}

/// Scans JSON without recursion. Each step returns what it expected at position(), or an empty text on success.
class JsonSyntaxCheck
{
public:
    JsonSyntaxCheck(std::string_view text, std::size_t maxDepth) : m_text(text), m_maxDepth(maxDepth) {}

    [[nodiscard]] std::size_t position() const { return m_at; }
    UserText run()
    {
        for (bool wantsValue = true; wantsValue || !m_closers.empty();) {
            if (UserText expected = wantsValue ? value(wantsValue) : afterValue(wantsValue); !expected.isEmpty())
                return expected;
        }
        skipSpace();
        return m_at == m_text.size() ? UserText() : userText("expected.endOfInput", u"the end of the input"_s);
    }

private:
    [[nodiscard]] char next() const { return m_at < m_text.size() ? m_text[m_at] : '\0'; }
    void skipSpace() { m_at = std::min(m_text.find_first_not_of(" \t\r\n", m_at), m_text.size()); }
    bool take(std::string_view word)
    {
        const bool exists = m_text.substr(m_at).starts_with(word);
        m_at += exists ? word.size() : 0;
        return exists;
    }
    bool takeDigits()
    {
        const std::size_t start = m_at;
        m_at = std::min(m_text.find_first_not_of("0123456789", m_at), m_text.size());
        return m_at > start;
    }

    /// @p wantsValue stays true after the start of an object or array that is not empty.
    UserText value(bool &wantsValue)
    {
        skipSpace();
        const char first = next();
        wantsValue = false;
        if (first == '"')
            return string();
        if (first == '-' || (first >= '0' && first <= '9'))
            return number();
        if (first != '{' && first != '[')
            return take("true") || take("false") || take("null") ? UserText() : userText("expected.value", u"a value"_s);
        const std::size_t start = m_at++;
        const char closer = first == '{' ? '}' : ']';
        skipSpace();
        if (take({&closer, 1}))
            return {};
        if (m_closers.size() + 1 >= m_maxDepth) {
            m_at = start;
            return userText("expected.maxNesting", u"at most %1 levels of nesting"_s, m_maxDepth);
        }
        m_closers += closer;
        wantsValue = true;
        return first == '{' ? name() : UserText();
    }

    UserText afterValue(bool &wantsValue)
    {
        skipSpace();
        const char closer = m_closers.back();
        wantsValue = take(",");
        if (wantsValue)
            return closer == '}' ? name() : UserText();
        if (!take({&closer, 1}))
            return userText("expected.commaOr", u"a comma or %1"_s, QLatin1Char(closer));
        m_closers.pop_back();
        return {};
    }

    UserText name()
    {
        skipSpace();
        if (next() != '"')
            return userText("expected.quotedFieldName", u"a field name in double quotes"_s);
        if (UserText expected = string(); !expected.isEmpty())
            return expected;
        skipSpace();
        return take(":") ? UserText() : userText("expected.colon", u"a colon"_s);
    }

    UserText number()
    {
        const std::size_t start = m_at;
        take("-");
        bool isValid = take("0") || takeDigits();
        if (isValid && take("."))
            isValid = takeDigits();
        if (isValid && (take("e") || take("E"))) {
            std::ignore = take("+") || take("-");
            isValid = takeDigits();
        }
        if (!isValid)
            return userText("expected.digit", u"a digit"_s);
        const std::string_view digits = m_text.substr(start, m_at - start);
        double parsed = 0;
        const bool isTiny = digits.find('-', 1) != digits.npos; // the parser reads it as 0
        if (std::from_chars(digits.data(), digits.data() + digits.size(), parsed).ec == std::errc::result_out_of_range && !isTiny) {
            m_at = start;
            return userText("expected.finiteNumber", u"a number below 1.8e308"_s);
        }
        return {};
    }

    UserText string()
    {
        for (++m_at; !take("\"");) {
            const auto c = static_cast<unsigned char>(next());
            if (c < 0x20)
                return userText("expected.closingDoubleQuote", u"a closing double quote, or an escaped control character"_s);
            if (c == '\\' && !takeEscape())
                return userText("expected.escapeSequence", u"a valid escape sequence"_s);
            if (c != '\\' && !takeCharacter())
                return userText("expected.utf8", u"valid UTF-8"_s);
        }
        return {};
    }

    bool takeCharacter()
    {
        const auto lead = static_cast<unsigned char>(next());
        const std::size_t size = lead < 0x80 ? 1 : lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
        const bool isValid = size == 1 || (m_at + size <= m_text.size() && simdjson::validate_utf8(m_text.data() + m_at, size));
        m_at += isValid ? size : 0;
        return isValid;
    }

    /// Returns the value of the escape `\uXXXX` at @p at, or -1 if there is none.
    [[nodiscard]] int codeUnitAt(std::size_t at) const
    {
        const std::string_view escape = m_text.substr(std::min(at, m_text.size()), 6);
        const bool isValid =
            escape.size() == 6 && escape.starts_with("\\u") && escape.find_first_not_of("0123456789abcdefABCDEF", 2) == escape.npos;
        return isValid ? std::stoi(std::string(escape.substr(2)), nullptr, 16) : -1;
    }

    bool takeEscape()
    {
        const int unit = codeUnitAt(m_at);
        std::size_t size = 0;
        if (unit < 0)
            size = m_text.find_first_of("\"\\/bfnrt", m_at + 1) == m_at + 1 ? 2 : 0;
        else if (QChar::isHighSurrogate(static_cast<char32_t>(unit)))
            size = QChar::isLowSurrogate(static_cast<char32_t>(codeUnitAt(m_at + 6))) ? 12 : 0;
        else
            size = QChar::isLowSurrogate(static_cast<char32_t>(unit)) ? 0 : 6;
        m_at += size;
        return size > 0;
    }

    const std::string_view m_text;
    const std::size_t m_maxDepth;
    std::size_t m_at = 0;
    std::string m_closers; // closing brackets of the open objects and arrays
};

} // namespace

std::optional<UserText> firstJsonSyntaxError(std::string_view text, std::size_t maxDepth)
{
    JsonSyntaxCheck check(text, maxDepth);
    const UserText expected = check.run();
    if (expected.isEmpty())
        return std::nullopt;
    qint64 line = 1, column = 1;
    for (std::size_t at = 0; at < check.position(); ++at) {
        const bool endsLine = text[at] == '\n' || (text[at] == '\r' && !text.substr(at).starts_with("\r\n"));
        line += endsLine;
        column = endsLine ? 1 : column + !isUtf8Continuation(text[at]);
    }
    return userText("json.syntaxError", u"line %1, column %2: expected %3"_s, line, column, expected);
}

} // namespace mdash
