#include "features/datasources/queries/influx/fluxscanner.h"

#include "features/datasources/queries/influx/influxtokens.h"

#include <QRegularExpression>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The length of a time, a duration or a number, which a name can follow directly, as in `1hto`. Zero if it is too long to tell.
std::size_t fluxNumberLength(std::string_view text)
{
    constexpr std::size_t maxLength = 64;
    static const QRegularExpression number(uR"(\d{4}-\d\d-\d\d(T\d\d:\d\d:\d\d(\.\d*)?(Z|[+-]\d\d:\d\d)?)?)"
                                           uR"(|(\d+(mo|ms|us|\xC2\xB5s|ns|[ywdhms]))+|\d*\.\d*|\d+)"_s);
    const QString bytes = QString::fromLatin1(QByteArrayView(text.substr(0, 2 * maxLength)));
    const auto length = static_cast<std::size_t>(number.match(bytes).capturedLength());
    return length > maxLength ? 0 : length;
}

bool startsWithFluxEscape(std::string_view text)
{
    if (text.starts_with("\\x"))
        return text.size() > 3 && text.substr(2, 2).find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
    return text.starts_with("\\${") || text.substr(1, 1).find_first_of("nrt\\\"") == 0;
}

/// Keywords in some versions, and names in others.
bool isFormerFluxKeyword(std::string_view word)
{
    return word == "in" || word == "empty" || word == "test";
}

} // namespace

bool FluxToken::endsOperand() const
{
    return kind == Kind::Name || kind == Kind::Literal || text == ")" || text == "]" || text == "}";
}

FluxToken FluxScanner::next()
{
    if (m_hasEnded)
        return {};
    skipBlanksAndComments();
    const bool followsOperand = m_last.endsOperand();
    m_last = m_rest.empty() ? FluxToken() : scan();
    m_last.isMember = m_expectsMember;
    m_expectsMember = followsOperand && m_last.text == ".";
    m_hasEnded = m_last.kind == FluxToken::Kind::End;
    return m_last;
}

void FluxScanner::skipBlanksAndComments()
{
    const auto skipTo = [this](std::size_t end) { m_rest.remove_prefix(std::min(end, m_rest.size())); };
    constexpr std::string_view blanks = " \t\r\n\v\f";
    skipTo(m_rest.find_first_not_of(blanks));
    while (m_rest.starts_with("//")) {
        skipTo(m_rest.find('\n'));
        skipTo(m_rest.find_first_not_of(blanks));
    }
}

FluxToken FluxScanner::scan()
{
    using enum FluxToken::Kind;
    static const std::set<std::string_view> keywords{"and", "or", "not", "if", "then", "else", "exists", "return", "option", "import"};
    const auto isDigit = [this](std::size_t at) { return at < m_rest.size() && m_rest[at] >= '0' && m_rest[at] <= '9'; };
    const char first = m_rest.front();
    const std::string_view name = isInfluxNameByte(first) && !isDigit(0) ? m_rest.substr(0, influxNameLength(m_rest)) : "";
    const bool isKeyword = keywords.contains(name) || (isFormerFluxKeyword(name) && !m_expectsMember);
    if (m_last.text == "option" && (name.empty() || isKeyword)) // old parsers skip whatever stands there
        return {};
    if (first == '"' || (first == '}' && m_brackets.ends_with('"')))
        return scanString();
    if (first == '/')
        return scanSlash();
    if (isDigit(0) || (first == '.' && isDigit(1)))
        return take(Literal, fluxNumberLength(m_rest));
    if (name.empty())
        return scanPunctuation();
    if (name == "builtin" || name == "testcase") // after such a statement, a slash begins the next one
        return {};
    return take(isKeyword ? Keyword : Name, name.size());
}

/// Takes a string up to its end, or up to the next `${`.
FluxToken FluxScanner::scanString()
{
    const bool isResumed = m_rest.front() == '}';
    if (isResumed)
        m_brackets.pop_back();
    for (std::size_t at = 1; at < m_rest.size(); at += m_rest[at] == '\\' ? 2 : 1) {
        const std::string_view here = m_rest.substr(at);
        if (here.starts_with('"'))
            return take(FluxToken::Kind::Literal, at + 1);
        if (here.starts_with("${")) {
            m_brackets += '"';
            return take(FluxToken::Kind::Punctuation, at + 2);
        }
        if (here.starts_with('\\') && !startsWithFluxEscape(here)) // old parsers read on as code after an invalid escape
            return {};
        if (here.starts_with("$$") || here.starts_with("$\\") || (isResumed && here.starts_with("$\""))) // `$` can hide the next byte
            return {};
    }
    return {};
}

FluxToken FluxScanner::scanSlash()
{
    if (m_isInHeader) // the operand before it may be the end of that clause, so it need not divide
        return {};
    if (isFormerFluxKeyword(m_last.text) && !m_last.isMember)
        return {};
    if (m_last.endsOperand())
        return take(FluxToken::Kind::Punctuation, 1);
    const std::size_t length = influxRegexLength(m_rest);
    return length == std::string_view::npos ? FluxToken() : take(FluxToken::Kind::Literal, length);
}

FluxToken FluxScanner::scanPunctuation()
{
    const char first = m_rest.front();
    if (first == '@') // an attribute, after which a slash begins a statement
        return {};
    if (m_rest.starts_with("<-"))
        return take(FluxToken::Kind::Literal, 2);
    if (const std::size_t closing = std::string_view(")]}").find(first); closing != std::string_view::npos) {
        if (!m_brackets.ends_with("([{"[closing]))
            return {};
        m_brackets.pop_back();
    }
    const bool isPair = m_rest.starts_with("==") || m_rest.starts_with("=~") || m_rest.starts_with("=>");
    const FluxToken token = take(FluxToken::Kind::Punctuation, isPair ? 2 : 1);
    if (first == '(' || first == '[' || first == '{')
        m_brackets += first;
    return token;
}

/// A length of zero ends the scan.
FluxToken FluxScanner::take(FluxToken::Kind kind, std::size_t length)
{
    if (length == 0)
        return {};
    const FluxToken token{kind, m_rest.substr(0, length), m_brackets.empty() ? '\0' : m_brackets.back()};
    m_rest.remove_prefix(length);
    const bool startsHeader = token.text == "import" || token.text == "package" || token.text == "option" || token.text == "test";
    m_isInHeader = (startsHeader && !m_expectsMember) || (m_isInHeader && token.kind != FluxToken::Kind::Punctuation);
    return token;
}

} // namespace mdash
