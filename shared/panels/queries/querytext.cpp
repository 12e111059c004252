#include "panels/queries/querytext.h"

#include "base/utf8.h"
#include "panels/queries/datasourcelist.h"
#include "panels/queries/formvariables.h"
#include "panels/queries/querylexer.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Members of a query that are text of its language, for all languages.
bool holdsQueryText(std::string_view key)
{
    static constexpr std::array<std::string_view, 7> keys = {"expr", "query", "rawSql", "queryText", "expression", "stream", ""};
    return std::find(keys.begin(), keys.end(), key) != keys.end();
}

/// Flux has no statements, InfluxQL nothing but statements.
bool isFlux(std::string_view text)
{
    const auto begin = std::min(text.find_first_not_of(" \t\r\n("), text.size());
    const QString first = QString::fromUtf8(text.data() + begin, static_cast<qsizetype>(std::min<std::size_t>(text.size() - begin, 8))).toUpper();
    const bool isStatement = first.startsWith("SELECT"_L1) || first.startsWith("SHOW"_L1) || first.startsWith("EXPLAIN"_L1) || first.startsWith("--"_L1);
    return text.find("|>") != std::string_view::npos || !isStatement;
}

class Interpolation
{
public:
    Interpolation(const Scope &scope, QueryLanguage language) : m_scope(scope), m_language(language) {}

    /// Writes @p value, found under @p key, with its variables replaced.
    void write(JsonWriter &writer, const JsonValue &value, std::string_view key)
    {
        if (value.isObject() && m_language == QueryLanguage::AwsMetrics && (key == "dimensions" || key == "dimensionFilters")) {
            writer.raw(noted(interpolateDimensions(value, m_scope)));
        } else if (value.isObject()) {
            writer.beginObject();
            for (const auto &[name, member] : value.members()) {
                writer.key(name);
                m_operator = value["operator"].string();
                write(writer, member, name);
            }
            writer.endObject();
        } else if (value.isArray()) {
            writer.beginArray();
            for (const JsonValue &element : value.elements())
                write(writer, element, key);
            writer.endArray();
        } else if (value.isString()) {
            writer.value(replaced(value.string(), key));
        } else {
            writer.raw(value.json());
        }
    }

    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

private:
    std::string replaced(std::string_view text, std::string_view key)
    {
        if (text.find('$') == std::string_view::npos && text.find("[[") == std::string_view::npos)
            return std::string(text);
        if (isFormLanguage(m_language))
            return noted(interpolateFormMember(text, key, m_scope, m_language));
        if (m_language == QueryLanguage::Lucene)
            return inSearch(text, key);
        if (m_language == QueryLanguage::Graphite && key == "target")
            return noted(interpolateQuery(text, m_scope, m_language));
        const bool isInflux = m_language == QueryLanguage::InfluxQl;
        if (isInflux && !holdsQueryText(key))
            return inInfluxBuilder(text, key);
        if (m_language == QueryLanguage::None || !holdsQueryText(key))
            return interpolate(text, m_scope);
        return noted(interpolateQuery(text, m_scope, isInflux && isFlux(text) ? QueryLanguage::Flux : m_language));
    }

    /// The backend quotes the builder's names and values, so they are only escaped within a regular expression. Parameters become query
    /// text as they are. Names are not for viewers to type.
    std::string inInfluxBuilder(std::string_view text, std::string_view key)
    {
        const bool isRegex = text.size() > 1 && text.starts_with('/') && text.ends_with('/');
        if (key == "value")
            return isRegex && (m_operator.empty() || m_operator.ends_with('~')) ? inInfluxQlAfter("=~", text) : interpolate(text, m_scope);
        if (key != "measurement" && key != "policy" && key != "key" && key != "params")
            return interpolate(text, m_scope);
        if (isRegex)
            return inInfluxQlAfter("FROM ", text);
        if (key != "params")
            return noted(interpolateChoice(text, m_scope));
        std::string plain = interpolate(text, m_scope);
        return isAmount(plain) ? plain : inInfluxQlAfter("field ", text); // a slash at its start divides
    }

    /// @p text as it would be written after @p context in a statement.
    std::string inInfluxQlAfter(const std::string &context, std::string_view text)
    {
        return noted(interpolateQuery(context + std::string(text), m_scope, QueryLanguage::InfluxQl).map([&](const std::string &written) {
            return written.substr(context.size());
        }));
    }

    /// The query of an Elasticsearch variable is JSON within a text. Fields and scripts are not for viewers to type.
    std::string inSearch(std::string_view text, std::string_view key)
    {
        if (!holdsQueryText(key)) {
            std::string plain = interpolate(text, m_scope);
            return key == "alias" || isAmount(plain) ? plain : noted(interpolateChoice(text, m_scope));
        }
        if (!trimmed(text).starts_with('{') || text.find("\"find\"") == std::string_view::npos)
            return noted(interpolateQuery(text, m_scope, m_language));
        const auto inner = JsonDocument::parse(text);
        return noted(inner ? interpolateJson(inner->root(), m_scope, m_language) : interpolateChoice(text, m_scope));
    }

    std::string noted(Result<std::string> written)
    {
        if (!written && !m_error)
            m_error = written.error();
        return written ? std::move(*written) : std::string();
    }

    const Scope &m_scope;
    QueryLanguage m_language;
    std::string_view m_operator; // of the object whose member is being written
    std::optional<Error> m_error;
};

void collectNames(const JsonValue &value, std::vector<std::string> &names)
{
    for (const auto &member : value.members())
        collectNames(member.value, names);
    for (const JsonValue &element : value.elements())
        collectNames(element, names);
    for (std::string &name : referencedNames(value.string())) {
        if (std::find(names.begin(), names.end(), name) == names.end())
            names.push_back(std::move(name));
    }
}

} // namespace

Result<std::string> interpolateJson(const JsonValue &json, const Scope &scope, QueryLanguage language, std::span<const std::string_view> without)
{
    std::string out;
    JsonWriter writer(out);
    Interpolation interpolation(scope, language);
    if (json.isObject()) {
        writer.beginObject();
        for (const auto &[name, member] : json.members()) {
            if (std::find(without.begin(), without.end(), name) != without.end())
                continue;
            writer.key(name);
            interpolation.write(writer, member, name);
        }
        writer.endObject();
    } else {
        interpolation.write(writer, json, {});
    }
    if (interpolation.error())
        return tl::unexpected(*interpolation.error());
    return out;
}

Result<std::string> interpolateJson(std::string_view json, const Scope &scope, QueryLanguage language)
{
    const auto document = JsonDocument::parse(json);
    if (!document)
        return tl::unexpected(document.error());
    return interpolateJson(document->root(), scope, language);
}

std::vector<std::string> referencedNamesIn(const JsonValue &json)
{
    std::vector<std::string> names;
    collectNames(json, names);
    return names;
}

} // namespace mdash
