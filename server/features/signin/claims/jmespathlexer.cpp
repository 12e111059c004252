#include "features/signin/claims/jmespathlexer.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::jmespath {
namespace {

bool isDecimal(QChar c)
{
    return c >= u'0' && c <= u'9';
}

bool isNamePart(QChar c)
{
    return c == u'_' || (c.unicode() < 128 && c.isLetterOrNumber());
}

/// In a raw string, a backslash escapes only the quote.
Result<void> readQuoted(Lexeme &lexeme, QStringView rest, Budget &budget)
{
    const QChar quote = rest.front();
    const bool isRaw = quote == u'\'', isName = quote == u'"';
    qsizetype end = 1;
    while (end < rest.size() && rest[end] != quote)
        end += rest[end] == u'\\' && (!isRaw || rest.mid(end + 1).startsWith(quote)) ? 2 : 1;
    if (end >= rest.size())
        return expectedAt({.position = lexeme.position + rest.size()}, QString(quote));
    lexeme.kind = isName ? Lexeme::Kind::QuotedName : Lexeme::Kind::Literal;
    lexeme.source = rest.first(end + 1);
    const QString content = isName ? lexeme.source.toString() : rest.mid(1, end - 1).toString().replace(u"\\"_s + quote, quote);
    if (isRaw) {
        lexeme.value = TRY(budget.string(content.toStdString()));
        return {};
    }
    const auto json = JsonDocument::parse(content.toStdString());
    if (!json)
        return expectedAt(lexeme, userText("jmespath.expectedJson", u"valid JSON, or a string in single quotes"_s));
    lexeme.value = TRY(budget.read(json->root()));
    return {};
}

Result<Lexeme> lexemeAt(QStringView text, qsizetype position, Budget &budget)
{
    static constexpr QStringView pairs[] = {u"[]", u"[?", u"||", u"&&", u"==", u"!=", u"<=", u">="};
    const QStringView rest = text.mid(position);
    const QChar first = rest.front();
    const auto runOf = [&](bool (*belongs)(QChar)) {
        return QStringView(rest.begin(), std::find_if_not(rest.begin() + 1, rest.end(), belongs));
    };
    Lexeme lexeme{Lexeme::Kind::Symbol, position, rest.first(1)};
    if (first == u'-' || isDecimal(first)) {
        bool isValid = false;
        lexeme = {Lexeme::Kind::Integer, position, runOf(isDecimal)};
        lexeme.integer = lexeme.source.toLongLong(&isValid);
        if (!isValid)
            return expectedAt(lexeme, userText("jmespath.expectedInteger", u"a 64-bit integer"_s));
    } else if (isNamePart(first)) {
        lexeme = {Lexeme::Kind::Name, position, runOf(isNamePart)};
        lexeme.value = TRY(budget.string(lexeme.source.toString().toStdString()));
    } else if (QStringView(u"'\"`").contains(first)) {
        TRY(readQuoted(lexeme, rest, budget));
    } else if (first.isHighSurrogate() || std::ranges::count(pairs, rest.left(2)) > 0) {
        lexeme.source = rest.left(2);
    }
    return lexeme;
}

} // namespace

tl::unexpected<Error> expectedAt(const Lexeme &found, const UserText &expected)
{
    const UserText shown =
        found.kind == Lexeme::Kind::End ? userText("jmespath.end", u"the end of the expression"_s) : UserText::from(found.source.left(40));
    return fail(ErrorCode::InvalidInput,
                userText("jmespath.syntax", u"position %1: expected %2, got %3"_s, found.position + 1, expected, shown));
}

Result<std::vector<Lexeme>> splitExpression(QStringView text)
{
    constexpr qsizetype maxCharacters = 65'536;
    if (text.size() > maxCharacters)
        return fail(ErrorCode::InvalidInput, userText("jmespath.tooLong", u"the expression is longer than %1 characters"_s, maxCharacters));
    Budget budget;
    std::vector<Lexeme> lexemes;
    for (qsizetype position = 0; position < text.size();) {
        if (QStringView(u" \t\r\n").contains(text[position])) {
            ++position;
            continue;
        }
        lexemes.emplace_back() = TRY(lexemeAt(text, position, budget));
        position += lexemes.back().source.size();
    }
    lexemes.push_back({.position = text.size()});
    return lexemes;
}

} // namespace mdash::jmespath
