#include "panels/queries/variablesite.h"

#include "base/json.h"
#include "panels/queries/querylexer.h"
#include "panels/variables/interpolateformats.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

struct QuoteScanner
{
    void take(std::string_view text)
    {
        for (const char c : text) {
            if (quote == 0 && quotes.find(c) != std::string_view::npos)
                quote = c;
            else if (!isAfterBackslash && c == (quote == '#' ? '\n' : quote))
                quote = 0;
            isAfterBackslash = c == '\\' && !isAfterBackslash && (quote == '"' || quote == '\'');
            isAfterPipe |= quote == 0 && c == '|';
        }
    }

    std::string_view quotes;
    char quote = 0;
    bool isAfterBackslash = false, isAfterPipe = false;
};

} // namespace

std::string doubleQuoted(std::string_view text)
{
    std::string json;
    JsonWriter(json).value(text);
    return json;
}

std::string VariableSite::formatted(std::string_view defaultFormat) const
{
    return formatValue(reference.name, value, reference.format.empty() ? defaultFormat : reference.format, scope.zone());
}

std::optional<std::string> VariableSite::inString(std::string_view text) const
{
    if (value.trusted && (value.verbatim || reference.format == "raw"))
        return std::string(text);
    if (quote == '`')
        return text.find('`') == std::string_view::npos ? std::optional<std::string>(text) : std::nullopt;
    if (quote == '\'')
        return escaped(text, "'\\", "\\");
    const std::string json = doubleQuoted(text);
    return json.substr(1, json.size() - 2);
}

Result<std::string> writeVariables(std::string_view text, const Scope &scope, std::string_view quotes, VariableWriter write)
{
    constexpr std::size_t maxLength = 4u << 20;
    QuoteScanner scanner{quotes};
    std::string out;
    while (const auto reference = nextReference(text, 0)) {
        const auto value = scope.find(reference->name, reference->path);
        const std::string_view literal = text.substr(0, value ? reference->begin : reference->end);
        scanner.take(literal);
        out += literal;
        text.remove_prefix(reference->end);
        if (!value || value->filters || scanner.quote == '#')
            continue;
        const std::string_view unread = text;
        const auto written = write({*reference, *value, scope, out, text, scanner.quote, scanner.isAfterPipe});
        if (!written || (scanner.isAfterBackslash && !value->trusted))
            return refuseTyped(reference->name);
        scanner.take(unread.substr(0, unread.size() - text.size())); // a closing quote that the writer has dropped
        scanner.take(*written);
        out += *written;
        if (out.size() > maxLength)
            return fail(ErrorCode::TooLarge,
                        userText("variables.queryTooLong",
                                 u"The query is longer than 4 MiB after its variables are expanded: select fewer values."_s));
    }
    return out.append(text);
}

} // namespace mdash
