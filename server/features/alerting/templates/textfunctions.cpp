#include "features/alerting/templates/templatefunctions.h"

#include "base/utf8.h"
#include "features/alerting/templates/scalarformat.h"
#include "features/alerting/templates/templatepattern.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

Value printedByFormat(const Call &call)
{
    const MarkedText format = call.markedText(0);
    const auto uses = 1 + static_cast<std::size_t>(std::ranges::count(format.bytes(), '[')); // %[1]s reuses a value
    for (const Value &value : call.values.subspan(1))
        call.run.spendBytes(uses * value.weight());
    return formatted(format, call.values.subspan(1), call.run.options().printing).value();
}

/// Applies @p change to each character of the first argument.
template<class Change>
Value withEachCharacter(const Call &call, Change change)
{
    const std::string text = call.text(0), &origins = call.at(0).origins;
    std::u32string characters = fromUtf8(text).toStdU32String();
    for (char32_t &character : characters)
        character = change(character);
    const std::string changed = QString::fromStdU32String(characters).toStdString();
    // The origins of single bytes no longer apply if a character has changed its length.
    const bool staysAligned = std::ranges::equal(text, changed, [](char a, char b) { return ((a ^ b) & 0x80) == 0; });
    return {.content = changed, .origins = staysAligned || origins.size() == 1 ? origins : std::string()};
}

/// Maps characters one to one, as Go does. QString would turn ß into SS.
Value inOtherCase(const Call &call)
{
    const bool isUpper = call.name == "toUpper";
    return withEachCharacter(call, [isUpper](char32_t c) { return isUpper ? QChar::toUpper(c) : QChar::toLower(c); });
}

Value escapedScript(const Call &call)
{
    QString out;
    for (const char32_t c : fromUtf8(allPrinted(call).bytes()).toStdU32String()) {
        if (c == '\\' || c == '\'' || c == '"')
            out += u'\\';
        if (c == '<' || c == '>' || c == '&' || c == '=' || (c != 0x7f && !isPrintable(c)))
            out += QString::asprintf("\\u%04X", static_cast<unsigned>(c));
        else
            out += QString::fromUcs4(&c, 1);
    }
    return marked({out.toStdString()}, Origin::JsonEncoded);
}

/// Like Go's strings.Title. Rules keep this behaviour, because a different result would change the labels of firing alerts.
Value withCapitalInitials(const Call &call)
{
    bool isInWord = false;
    return withEachCharacter(
        call, [&](char32_t c) { return std::exchange(isInWord, QChar::isLetterOrNumber(c) || c == '_') ? c : QChar::toTitleCase(c); });
}

/// As in Alertmanager: the rest of each word becomes lower case, and a single apostrophe, dot or colon does not end a word.
Value inTitleCase(const Call &call)
{
    bool isInWord = false, followsJoint = false;
    return withEachCharacter(call, [&](char32_t c) {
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
    return marked({QByteArray::fromStdString(call.text(0)).toBase64(QByteArray::Base64UrlEncoding).toStdString()}, Origin::UrlEncoded);
}

Value withoutOuterSpace(const Call &call)
{
    const MarkedText text = call.markedText(0);
    const std::string inner = fromUtf8(text.bytes()).trimmed().toStdString();
    const std::size_t from = text.bytes().find(inner);
    if (from == std::string::npos) // invalid UTF-8 was replaced
        return {inner};
    MarkedText part;
    part.append(text, from, inner.size());
    return part.value();
}

Value withReplacements(const Call &call)
{
    const MarkedText subject = call.markedText(2), result = Pattern(call, 0).replaced(subject, call.markedText(1));
    // A URL from the data remains one value, for example when the template replaces its host.
    const bool isOneUrl = beginsAsUrl(subject.bytes()) && subject.originAt(0) != Origin::Author &&
                          subject.endOfValue(0) == subject.bytes().size() && subject.bytes().find_first_of(" \n\"\\") == std::string::npos;
    return isOneUrl && (beginsAsUrl(result.bytes()) || result.bytes().starts_with('/')) ? Value{result.bytes()} : result.value();
}

constexpr Function textTable[] = {
    {"print", 0, Function::any, [](const Call &call) { return allPrinted(call).value(); }},
    {"println", 0, Function::any, [](const Call &call) { return allPrinted(call, true).value(); }},
    {"printf", 1, Function::any, printedByFormat},
    {"html", 0, Function::any, [](const Call &call) { return marked({escapedHtml(allPrinted(call).bytes()), true}, Origin::HtmlEncoded); }},
    {"js", 0, Function::any, escapedScript},
    {"safeHtml", 1, 1, [](const Call &call) { return marked({call.text(0), true}, Origin::Author); }},
    {"safeUrl", 1, 1, [](const Call &call) { return marked({call.text(0)}, Origin::Author); }},
    {"toUpper", 1, 1, inOtherCase},
    {"toLower", 1, 1, inOtherCase},
    {"title", 1, 1, [](const Call &call) { return (call.run.options().isOfRule ? withCapitalInitials : inTitleCase)(call); }},
    {"base64encode", 1, 1, toBase64},
    {"base64decode", 1, 1, fromBase64},
    {"tenantID", 0, 0, [](const Call &call) { return Value{std::to_string(call.run.options().orgId)}; }},
    {"linksAlertPages", 0, 0, [](const Call &) { return Value{true}; }},
    {"routeLabels", 1, 1, [](const Call &) { return Value{std::string()}; }}, // Grafana's policies have no labels
    {"trimSpace", 1, 1, withoutOuterSpace},
    {"match", 2, 2, [](const Call &call) { return Value{Pattern(call, 0).matches(call.text(1))}; }},
    {"reReplaceAll", 3, 3, withReplacements},
};

} // namespace

MarkedText allPrinted(const Call &call, bool isLine)
{
    MarkedText text;
    for (std::size_t i = 0; i < call.values.size(); ++i) {
        if (i > 0 && (isLine || (!call.at(i - 1).as<std::string>() && !call.at(i).as<std::string>())))
            text.append(" ", originsOf(Origin::Author));
        text.append(call.text(i), call.at(i).origins);
    }
    text.append(isLine ? "\n" : "", originsOf(Origin::Author));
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
