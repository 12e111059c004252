#include "panels/variables/interpolate.h"

#include "base/computation.h"
#include "base/percentencoding.h"
#include "panels/queries/querylexer.h"
#include "panels/queries/sqlvariables.h"
#include "panels/variables/interpolateformats.h"
#include "panels/variables/reference.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A text may name a long value ten thousand times. Beyond this many bytes its references stay as they stand.
constexpr std::size_t longestWritten = 4u << 20;

/// Calls @p replacement for each reference and puts what it gives in its place; nullopt leaves the reference.
/// @p literal sees the text between them.
template<class Replacement, class Literal>
std::string replaced(std::string_view text, Replacement replacement, Literal literal)
{
    std::string out;
    out.reserve(text.size() + 64);
    std::size_t at = 0;
    for (auto reference = nextReference(text, at); reference && out.size() < longestWritten; reference = nextReference(text, at)) {
        checkpoint();
        literal(text.substr(at, reference->begin - at));
        out += text.substr(at, reference->begin - at);
        if (const std::optional<std::string> value = replacement(*reference))
            out += *value;
        else
            out += text.substr(reference->begin, reference->end - reference->begin);
        at = reference->end;
    }
    out += text.substr(at);
    return out;
}

/// Follows an address from its begin, to know which part of it comes next.
class UrlPosition
{
public:
    void advance(std::string_view text)
    {
        for (const char c : text) {
            if (c == '?' || c == '#')
                m_part = Part::Query;
            else if (c == '/' && m_part != Part::Query)
                m_part = ++m_slashes == 2 && m_last == '/' ? Part::Origin : Part::Path;
            m_last = c;
        }
    }

    [[nodiscard]] std::string encoded(std::string_view value) const
    {
        if (m_part != Part::Origin)
            return percentEncode(value, m_part == Part::Path ? "/:@," : "");
        return QByteArray::fromStdString(percentEncode(value, "!*'();/?:@&=+$,#[]")).replace("%25", "%").toStdString();
    }

private:
    enum class Part { Origin, Path, Query };
    Part m_part = Part::Origin;
    int m_slashes = 0;
    char m_last = 0;
};

bool isUrlFormat(std::string_view format)
{
    return format == "raw" || format == "percentencode" || format == "uriencode" || format == "queryparam" ||
           format.starts_with("customqueryparam");
}

bool isUrlMacro(std::string_view name)
{
    return name == "__url_time_range" || name == "__all_variables";
}

} // namespace

std::string interpolate(std::string_view text, const Scope &scope, std::string_view format)
{
    const auto replacement = [&](const Reference &reference) -> std::optional<std::string> {
        const auto value = scope.find(reference.name, reference.path);
        if (!value)
            return std::nullopt;
        const std::string_view wanted = isUrlMacro(reference.name) ? "raw" : reference.format.empty() ? format : reference.format;
        return formatValue(reference.name, *value, wanted, scope.zone());
    };
    return replaced(text, replacement, [](std::string_view) {});
}

std::string interpolateUrl(std::string_view url, const Scope &scope)
{
    UrlPosition position;
    const auto replacement = [&](const Reference &reference) -> std::optional<std::string> {
        const auto value = scope.find(reference.name, reference.path);
        if (!value)
            return std::nullopt;
        const std::string_view format = isUrlMacro(reference.name) ? "raw" : reference.format;
        std::string text = formatValue(reference.name, *value, format, scope.zone());
        if (!isUrlFormat(format))
            text = position.encoded(text);
        position.advance(text);
        return text;
    };
    return replaced(url, replacement, [&](std::string_view literal) { position.advance(literal); });
}

Result<std::string> interpolateQuery(std::string_view text, const Scope &scope, QueryLanguage language)
{
    if (language == QueryLanguage::Sql || language == QueryLanguage::MySql)
        return interpolateSql(text, scope, language == QueryLanguage::MySql ? SqlDialect::MySql : SqlDialect::Postgres);
    if (language == QueryLanguage::ClickHouseSql)
        return interpolateSql(withConditionalAll(text, scope), scope, SqlDialect::ClickHouse);
    QueryLexer lexer(language);
    std::optional<Error> error;
    const auto replacement = [&](const Reference &reference) -> std::optional<std::string> {
        const auto value = scope.find(reference.name, reference.path);
        if (!value || error)
            return std::nullopt;
        auto written = lexer.write(reference, *value, scope.zone());
        if (written) {
            lexer.passValue();
            return std::move(*written);
        }
        error = written.error();
        return std::nullopt;
    };
    std::string out = replaced(text, replacement, [&](std::string_view literal) { lexer.advance(literal); });
    if (error)
        return tl::unexpected(*error);
    return out;
}

std::string_view typedName(std::string_view text, const Scope &scope)
{
    for (auto reference = nextReference(text, 0); reference; reference = nextReference(text, reference->end)) {
        const auto value = scope.find(reference->name, reference->path);
        if (value && !value->trusted)
            return reference->name;
    }
    return {};
}

Result<std::string> interpolateChoice(std::string_view text, const Scope &scope, std::string_view format)
{
    if (const std::string_view name = typedName(text, scope); !name.empty())
        return refuseTyped(name);
    return interpolate(text, scope, format);
}

std::vector<std::string> referencedNames(std::string_view text)
{
    std::vector<std::string> names;
    std::size_t at = 0;
    while (const auto reference = nextReference(text, at)) {
        if (std::find(names.begin(), names.end(), reference->name) == names.end())
            names.emplace_back(reference->name);
        at = reference->end;
    }
    return names;
}

} // namespace mdash
