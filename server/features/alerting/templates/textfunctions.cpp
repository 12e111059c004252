#include "features/alerting/templates/templatefunctions.h"

#include "base/utf8.h"
#include "features/alerting/templates/scalarformat.h"
#include "features/alerting/templates/templatepattern.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

Value printedByFormat(const Call &call)
{
    const std::string format = call.text(0);
    const auto uses = 1 + static_cast<std::size_t>(std::ranges::count(format, '[')); // %[1]s reuses a value
    for (const Value &value : call.values.subspan(1))
        call.run.spendBytes(uses * value.weight());
    return {formatted(format, call.values.subspan(1), call.run.options().printing)};
}

/// Applies @p change to each character of @p text.
template<class Change>
Value withEachCharacter(const std::string &text, Change change)
{
    std::u32string characters = fromUtf8(text).toStdU32String();
    for (char32_t &character : characters)
        character = change(character);
    return {QString::fromStdU32String(characters).toStdString()};
}

/// Maps characters one to one, as Go does. QString would turn ß into SS.
Value inOtherCase(const Call &call)
{
    const bool isUpper = call.name == "toUpper";
    return withEachCharacter(call.text(0), [isUpper](char32_t c) { return isUpper ? QChar::toUpper(c) : QChar::toLower(c); });
}

Value escapedScript(const Call &call)
{
    QString out;
    for (const char32_t c : fromUtf8(allPrinted(call)).toStdU32String()) {
        if (c == '\\' || c == '\'' || c == '"')
            out += u'\\';
        if (c == '<' || c == '>' || c == '&' || c == '=' || (c != 0x7f && !isPrintable(c)))
            out += QString::asprintf("\\u%04X", static_cast<unsigned>(c));
        else
            out += QString::fromUcs4(&c, 1);
    }
    return {out.toStdString()};
}

/// Like Go's strings.Title. Rules keep this behaviour, because a different result would change the labels of firing alerts.
Value withCapitalInitials(const std::string &text)
{
    bool isInWord = false;
    return withEachCharacter(
        text, [&](char32_t c) { return std::exchange(isInWord, QChar::isLetterOrNumber(c) || c == '_') ? c : QChar::toTitleCase(c); });
}

/// As in Alertmanager: the rest of each word becomes lower case, and a single apostrophe, dot or colon does not end a word.
Value inTitleCase(const std::string &text)
{
    bool isInWord = false, followsJoint = false;
    return withEachCharacter(text, [&](char32_t c) {
        const bool isJoint = std::u32string_view(U"'.:·‘’").find(c) != std::u32string_view::npos;
        if (std::exchange(followsJoint, isJoint) && isJoint)
            isInWord = false;
        if (QChar::isLower(c) || QChar::isUpper(c) || QChar::isTitleCase(c))
            return std::exchange(isInWord, true) ? QChar::toLower(c) : QChar::toTitleCase(c);
        isInWord = isInWord && (isJoint || c == '_' || QChar::isDigit(c) || QChar::isMark(c));
        return c;
    });
}

Value fromBase64(const Call &call)
{
    const auto bytes = QByteArray::fromBase64Encoding(QByteArray::fromStdString(call.text(0)).replace('\n', "").replace('\r', ""),
                                                      QByteArray::Base64UrlEncoding | QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes)
        call.reject(userText("expected.base64Url", u"URL-safe Base64"_s), u'"' + fromUtf8(call.text(0)) + u'"');
    return {bytes.decoded.toStdString()};
}

Value toBase64(const Call &call)
{
    return {QByteArray::fromStdString(call.text(0)).toBase64(QByteArray::Base64UrlEncoding).toStdString()};
}

constexpr Function textTable[] = {
    {"print", 0, Function::any, [](const Call &call) { return Value{allPrinted(call)}; }},
    {"println", 0, Function::any, [](const Call &call) { return Value{allPrinted(call, true) + '\n'}; }},
    {"printf", 1, Function::any, printedByFormat},
    {"html", 0, Function::any, [](const Call &call) { return Value{escapedHtml(allPrinted(call)), true}; }},
    {"js", 0, Function::any, escapedScript},
    {"safeHtml", 1, 1, [](const Call &call) { return Value{call.text(0), true}; }},
    {"safeUrl", 1, 1, [](const Call &call) { return Value{call.text(0)}; }},
    {"toUpper", 1, 1, inOtherCase},
    {"toLower", 1, 1, inOtherCase},
    {"title", 1, 1, [](const Call &call) { return (call.run.options().isOfRule ? withCapitalInitials : inTitleCase)(call.text(0)); }},
    {"base64encode", 1, 1, toBase64},
    {"base64decode", 1, 1, fromBase64},
    {"tenantID", 0, 0, [](const Call &call) { return Value{std::to_string(call.run.options().orgId)}; }},
    {"linksAlertPages", 0, 0, [](const Call &) { return Value{true}; }},
    {"routeLabels", 1, 1, [](const Call &) { return Value{std::string()}; }}, // Grafana's policies have no labels
    {"trimSpace", 1, 1, [](const Call &call) { return Value{fromUtf8(call.text(0)).trimmed().toStdString()}; }},
    {"match", 2, 2, [](const Call &call) { return Value{Pattern(call, 0).matches(call.text(1))}; }},
    {"reReplaceAll", 3, 3, [](const Call &call) { return Value{Pattern(call, 0).replaced(call.text(2), call.text(1))}; }},
};

} // namespace

std::string allPrinted(const Call &call, bool isSpaced)
{
    std::string text;
    for (std::size_t i = 0; i < call.values.size(); ++i) {
        if (i > 0 && (isSpaced || (!call.at(i - 1).as<std::string>() && !call.at(i).as<std::string>())))
            text += ' ';
        text += call.text(i);
    }
    return text;
}

std::string escapedHtml(std::string_view text)
{
    std::string out;
    for (const char c : text) {
        switch (c) {
        case '<': out += "&lt;"; break;
        case '>': out += "&gt;"; break;
        case '&': out += "&amp;"; break;
        case '"': out += "&#34;"; break;
        case '\'': out += "&#39;"; break;
        case '\0': out += "\uFFFD"; break;
        default: out += c;
        }
    }
    return out;
}

std::span<const Function> textFunctions()
{
    return textTable;
}

} // namespace mdash::tmpl
