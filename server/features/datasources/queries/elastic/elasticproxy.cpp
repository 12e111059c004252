#include "features/datasources/queries/elastic/elasticproxy.h"

#include "base/utf8.h"
#include "platform/http/takeuntil.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The indices of a data source, such as `logs-*,audit`.
class OwnIndices
{
public:
    explicit OwnIndices(const QString &list) : m_list(list)
    {
        QStringList patterns;
        for (const QString &name : list.split(u',')) {
            m_hasExclusions = m_hasExclusions || name.trimmed().startsWith(u'-');
            patterns.append(QRegularExpression::escape(name.trimmed()).replace("\\*"_L1, "[^:<]*"_L1)); // no other cluster, no date math
        }
        m_name.setPattern(QRegularExpression::anchoredPattern(patterns.join(u'|')));
    }

    [[nodiscard]] bool cover(const QString &list) const
    {
        const auto isOwn = [this](const QString &name) { return name.contains(m_name); };
        return list == m_list || (!m_hasExclusions && std::ranges::all_of(list.split(u','), isOwn));
    }

    /// An empty list stands for all indices.
    [[nodiscard]] bool cover(const JsonValue &list) const
    {
        QStringList names;
        for (const JsonValue &name : list.elements())
            names.append(name.text());
        return cover(list.isArray() ? names.join(u',') : list.text());
    }

    /// A query can fetch terms, shapes and fields from another index, and `wrapper` hides a query in Base64.
    [[nodiscard]] bool coverLookupsIn(const JsonValue &query) const
    {
        const bool isLookup = query["id"].exists() || query["path"].exists();
        const auto isCovered = [&](const JsonMember &member) {
            const bool namesIndex = member.key == "_index" || member.key == "target_index" || (isLookup && member.key == "index");
            if (namesIndex && (member.value.isString() || member.value.isArray()))
                return cover(member.value);
            return !(member.key == "wrapper" && member.value["query"].exists()) && coverLookupsIn(member.value);
        };
        return std::ranges::all_of(query.members(), isCovered) &&
               std::ranges::all_of(query.elements(), [this](const JsonValue &one) { return coverLookupsIn(one); });
    }

    [[nodiscard]] bool coverSearch(std::string_view body) const
    {
        const auto search = JsonDocument::parse(body);
        return search && coverLookupsIn(search->root());
    }

    [[nodiscard]] bool coverHeader(std::string_view line, bool hasIndexInPath) const
    {
        const auto header = JsonDocument::parse(line);
        if (!header)
            return false;
        bool hasIndex = hasIndexInPath;
        for (const auto &[key, value] : header->root().members()) {
            if (key != "index" && key != "indices")
                continue;
            if (!cover(value))
                return false;
            hasIndex = true;
        }
        return hasIndex;
    }

    /// Its lines are a header and a search in turn. An empty line is refused, because versions differ in how they count it.
    [[nodiscard]] bool coverMultiSearch(std::string_view body, bool hasIndexInPath) const
    {
        for (bool isHeader = true; !body.empty(); isHeader = !isHeader) {
            const std::string_view line = takeUntil(body, '\n');
            if (!(isHeader ? coverHeader(line, hasIndexInPath) : coverSearch(line)))
                return false;
        }
        return true;
    }

private:
    QString m_list;
    QRegularExpression m_name;
    bool m_hasExclusions = false; // then only the whole list is safe
};

/// These parameters replace the body and the indices. Some versions also separate parameters at semicolons.
bool hasElasticOverride(std::string query)
{
    std::ranges::replace(query, ';', '&');
    const Request split{.rawQuery = std::move(query)};
    return split.query("source") || split.query("index");
}

bool readsOnlyOwnIndices(const OwnIndices &own, const Request &request, std::string_view path)
{
    if (path.empty()) // the server's version
        return true;
    if (hasElasticOverride(request.rawQuery))
        return false;
    if (path == "_msearch")
        return own.coverMultiSearch(request.body, false);
    if (!own.cover(fromUtf8(takeUntil(path, '/'))) || path.ends_with("/template") || path.ends_with("/scroll"))
        return false;
    if (path.ends_with("_msearch"))
        return own.coverMultiSearch(request.body, true);
    return request.body.empty() || own.coverSearch(request.body);
}

} // namespace

Result<void> checkOnlyOwnIndices(const ElasticOptions &options, const Request &request, std::string_view path)
{
    const QString indices = fromUtf8(options.allIndices());
    if (indices == "*"_L1 || indices == "_all"_L1 || readsOnlyOwnIndices(OwnIndices(indices), request, path))
        return {};
    return fail(ErrorCode::Forbidden,
                userText("elasticsearch.otherIndices",
                         u"Expected a request that names only indices of the data source (%1). Others need the Editor role"_s, indices));
}

} // namespace mdash
