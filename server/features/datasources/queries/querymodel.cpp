#include "features/datasources/queries/querymodel.h"

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "base/queryinterval.h"

#include <charconv>
#include <cmath>

namespace mdash {

JsonDocument jsonOrEmpty(std::string_view text)
{
    const auto document = JsonDocument::parse(text);
    return document ? *document : JsonDocument::parse("{}").value();
}

std::optional<double> numberInText(std::string_view text)
{
    double number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

qint64 integerSetting(const JsonValue &value, qint64 fallback)
{
    const double number = value.number(numberInText(value.string()).value_or(NAN));
    return std::abs(number) < 9e15 ? static_cast<qint64>(number) : fallback;
}

bool isSettingOn(const JsonValue &value)
{
    return value.exists() && asBoolean(value).value_or(false);
}

std::string textSetting(const JsonValue &value)
{
    return value.isString() || value.isNull() ? std::string(value.string()) : value.json();
}

Secret secretOf(const DataSourceSettings &source, const std::string &name)
{
    const auto found = source.secureJsonData.find(name);
    return found == source.secureJsonData.end() ? Secret() : found->second;
}

Millis intervalOf(const DataQuery &query, std::string_view ofSource, Millis fallback)
{
    return calculateInterval(query.range, query.maxDataPoints,
                             query.hasInterval ? query.interval : parseMinInterval(ofSource).value_or(fallback));
}

std::string withMacros(std::string_view text, const MacroValues &macros)
{
    std::string result;
    while (!text.empty()) {
        const auto found = std::ranges::find_if(macros, [text](const auto &macro) {
            return text.starts_with(macro.first) && (macro.first.ends_with('}') || !startsWithWord(text.substr(macro.first.size())));
        });
        result += found == macros.end() ? text.substr(0, 1) : std::string_view(found->second);
        text.remove_prefix(found == macros.end() ? 1 : found->first.size());
    }
    return result;
}

void addBuiltInMacro(MacroValues &macros, const std::string &name, const std::string &value)
{
    macros.emplace_back("$__" + name, value);
    macros.emplace_back("${__" + name + '}', value);
}

std::string withoutSearchFilter(std::string_view text, const std::string &wildcard)
{
    MacroValues macros;
    addBuiltInMacro(macros, "searchFilter", wildcard);
    return withMacros(text, macros);
}

} // namespace mdash
