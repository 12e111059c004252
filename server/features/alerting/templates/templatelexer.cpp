#include "features/alerting/templates/templatelexer.h"

#include "base/asciitext.h"
#include "base/usertext.h"
#include "base/utf8.h"

#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

constexpr std::string_view whiteSpace = " \t\r\n";

bool isDigitAt(std::string_view text, std::size_t at)
{
    return at < text.size() && text[at] >= '0' && text[at] <= '9';
}

bool isNameAt(std::string_view text, std::size_t at)
{
    return at < text.size() && (isWord(text[at]) || static_cast<unsigned char>(text[at]) >= 0x80u);
}

/// Appends the value of the escape sequence at the start of @p text, which follows the backslash. Returns the length of the sequence.
std::size_t appendEscape(std::string &out, std::string_view text)
{
    constexpr std::string_view letters = "abfnrtv\\\"'", meant = "\a\b\f\n\r\t\v\\\"'";
    const char letter = text.front();
    if (const std::size_t position = letters.find(letter); position != std::string_view::npos) {
        out += meant[position];
        return 1;
    }
    const bool isUnicode = letter == 'u' || letter == 'U', isHex = isUnicode || letter == 'x';
    const std::size_t length = letter == 'U' ? 9 : letter == 'u' ? 5 : 3;
    quint32 code = 0;
    if (text.size() < length ||
        std::from_chars(text.data() + (isHex ? 1 : 0), text.data() + length, code, isHex ? 16 : 8).ptr != text.data() + length)
        throw Failure{userText("templates.invalidEscape", u"\\%1 is not a valid escape sequence: write \\\\ for a backslash"_s,
                               repairedUtf8(text.substr(0, 1)))};
    const char32_t character = code;
    out += isUnicode ? QString::fromUcs4(&character, 1).toStdString() : std::string(1, static_cast<char>(code));
    return length;
}

} // namespace

std::string_view Lexer::take(std::size_t count)
{
    const std::string_view taken = m_rest.substr(0, count);
    m_rest.remove_prefix(taken.size());
    m_lineOfRest += static_cast<int>(std::ranges::count(taken, '\n'));
    return taken;
}

bool Lexer::skipSpace()
{
    return !take(m_rest.find_first_not_of(whiteSpace)).empty();
}

bool Lexer::takeClose()
{
    const bool trims = m_rest.starts_with("-}}");
    if (!trims && !m_rest.starts_with("}}"))
        return false;
    take(trims ? 3 : 2);
    if (trims)
        skipSpace();
    return true;
}

std::string_view Lexer::action() const
{
    const std::size_t close = m_fromAction.find("}}");
    return close == std::string_view::npos ? m_fromAction : m_fromAction.substr(0, close + 2);
}

Segment Lexer::next()
{
    Segment segment{take(m_rest.find("{{"))};
    if (isOver())
        return segment;
    m_fromAction = m_rest;
    m_line = m_lineOfRest;
    take(2);
    if (m_rest.size() > 1 && m_rest[0] == '-' && whiteSpace.find(m_rest[1]) != std::string_view::npos) {
        segment.text = segment.text.substr(0, segment.text.find_last_not_of(whiteSpace) + 1);
        take(1);
    }
    skipSpace();
    if (m_rest.starts_with("/*")) {
        take(m_rest.find("*/", 2));
        take(2);
        skipSpace();
        if (!takeClose())
            throw Failure{userText("templates.unclosedComment", u"expected */}} at the end of the comment"_s)};
        return segment;
    }
    for (bool followsSpace = true; !takeClose(); followsSpace = skipSpace())
        segment.tokens.emplace_back(token()).followsSpace = followsSpace;
    segment.tokens.push_back({Token::Kind::End, "}}"});
    return segment;
}

/// The characters in @p joints are allowed between letters.
std::size_t Lexer::endOfName(std::size_t from, std::string_view joints) const
{
    while (isNameAt(m_rest, from) || (isNameAt(m_rest, from + 1) && joints.find(m_rest[from]) != std::string_view::npos))
        ++from;
    return from;
}

Token Lexer::token()
{
    using enum Token::Kind;
    if (isOver() || m_rest.starts_with("{{"))
        throw Failure{userText("templates.unclosedAction", u"{{ is not closed: expected }}"_s)};
    const char first = m_rest.front();
    const bool followsName = isNameAt(m_fromAction, m_fromAction.size() - m_rest.size() - 1);
    if (first == '"' || first == '`' || first == '\'')
        return quoted();
    if (isDigitAt(m_rest, 0) || first == '-' || first == '+' || (first == '.' && !followsName && isDigitAt(m_rest, 1)))
        return number();
    if (first == '.')
        return isNameAt(m_rest, 1) ? Token{Field, take(endOfName(1, "-/:"))} : Token{Dot, take(1)};
    if (first == '$' || isNameAt(m_rest, 0))
        return {first == '$' ? Variable : Name, take(endOfName(1, ""))};
    return {Sign, take(m_rest.starts_with(":=") ? 2 : 1)};
}

Token Lexer::quoted()
{
    const char quote = m_rest.front();
    std::string text;
    std::size_t at = 1;
    for (; at < m_rest.size() && m_rest[at] != quote && (quote == '`' || m_rest[at] != '\n'); ++at) {
        if (quote != '`' && m_rest[at] == '\\' && at + 1 < m_rest.size())
            at += appendEscape(text, m_rest.substr(at + 1));
        else if (m_rest[at] != '\r')
            text += m_rest[at];
    }
    if (at >= m_rest.size() || m_rest[at] != quote)
        throw Failure{userText("templates.unclosedString", u"unterminated string: expected %1"_s, quote)};
    if (quote != '\'')
        return {Token::Kind::Constant, take(at + 1), {std::move(text)}};
    const auto characters = fromUtf8(text).toUcs4();
    if (characters.size() != 1)
        throw Failure{
            userText("templates.invalidCharacterConstant", u"expected one character in single quotes: use double quotes for strings"_s)};
    return {Token::Kind::Constant, take(at + 1), {qint64{characters.front()}}};
}

Token Lexer::number()
{
    std::size_t end = endOfName(1, ".+-");
    if (m_rest.substr(end).starts_with('.'))
        ++end;
    const std::string_view written = take(end);
    QByteArray digits = QByteArray::fromStdString(lowered(written)).replace("_", "").replace("0o", "0");
    bool isRead = false;
    if (const qint64 whole = digits.toLongLong(&isRead, 0); isRead)
        return {Token::Kind::Constant, written, {whole}};
    if (const double real = digits.toDouble(&isRead); isRead)
        return {Token::Kind::Constant, written, {real}};
    const qsizetype prefix = digits.indexOf("0x");
    if (double real = 0;
        (prefix == 0 || prefix == 1) && digits.contains('p') &&
        std::from_chars(digits.constBegin() + prefix + 2, digits.constEnd(), real, std::chars_format::hex).ptr == digits.constEnd())
        return {Token::Kind::Constant, written, {digits.startsWith('-') ? -real : real}};
    throw Failure{userText("validation.notNumber", u"expected a number, got %1"_s, std::string(written))};
}

} // namespace mdash::tmpl
