#include "features/datasources/queries/completeness.h"

#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr auto incompleteResultId = "query.incomplete"_L1;

/// Removes the parts of a warning or error in which names that a user has chosen can stand.
QString withoutUsersNames(QString text)
{
    static const QRegularExpression parts(uR"(remote query warning \(.*?\): )" // Thanos in distributed mode, with an address
                                          R"(|warning querying \w+ \S+: )" // Mimir and Cortex, with a tenant
                                          R"(|(^PromQL |\bPromQL (info|warning): )[\s\S]*)" // hints, which never mean that data is missing
                                          R"(|"\w+": ?"(\\.|[^"\\])*+"(*SKIP)(*FAIL))" // a string of a JSON response is the message itself
                                          R"(|"(\\.|[^"\\])*+"|`[^`]*+`|(?<!\w)'[^']*+'(?!\w))"_s);
    return text.replace(parts, u" "_s);
}

/// How servers name a part of their storage that did not respond, in warnings and in errors.
bool namesLostStorage(const QString &text)
{
    static const QRegularExpression phrases(
        u"receive series from|fetch series for|failed to receive any data|No StoreAPIs" // Thanos
        "|on vmstorage .*(dial|connection |i/o timeout|EOF)|vmstorage nodes" // VictoriaMetrics
        "|consistency.check|too many unhealthy (instances|ingesters)|live replicas required" // Mimir, Cortex and Loki
        "|missing shards" // Elasticsearch and OpenSearch
        "|remote_read: " // Prometheus
        "|from downstream servers" // Promxy
        "|partial (data|result|response)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return text.contains(phrases);
}

/// Whether the user's own URL parameters allow partial results. Nullopt if they do not say.
std::optional<bool> allowsPartialByParameter(const DataSourceSettings &source)
{
    static const QRegularExpression parameter(uR"([?&](deny_)?partial_response=(\w+))"_s);
    if (source.url.find("partial_response") == std::string::npos && source.jsonData.find("partial_response") == std::string::npos)
        return std::nullopt;
    const auto match = parameter.match(fromUtf8(source.url) + u'&' + jsonOrEmpty(source.jsonData).root()["customQueryParameters"].text());
    if (!match.hasMatch())
        return std::nullopt;
    const bool isOff = QStringList{u"0"_s, u"f"_s, u"false"_s, u"no"_s}.contains(match.captured(2), Qt::CaseInsensitive);
    return isOff == match.hasCaptured(1);
}

bool hasPartialResultsFlag(const std::string &json)
{
    return json.find(allowPartialResultsFlag) != std::string::npos && isSettingOn(jsonOrEmpty(json).root()[allowPartialResultsFlag]);
}

UserText missingDataOf(const QueryResult &result)
{
    if (const auto &error = result.error) {
        const bool isRefusal = error->messageId == "query.upstream"_L1 && namesLostStorage(withoutUsersNames(error->detail));
        return isRefusal ? missingDataNotice(error->detail) : UserText();
    }
    static const QString id = missingDataNotice({}).id();
    for (const Frame &frame : result.frames) {
        for (const Notice &notice : frame.meta.notices) {
            if (notice.text.id() == id)
                return notice.text;
        }
    }
    return {};
}

} // namespace

UserText missingDataNotice(const UserText &reason)
{
    return userText("queries.partialResponse", u"Partial response: %1"_s, reason);
}

UserText noticeOfWarning(const QString &warning)
{
    // Servers pass on any error of their storage as a warning, so it is enough that the text speaks of a failure.
    static const QRegularExpression failure(
        u"error|fail|unable|cannot|unavailable|refused|reset by|\\bEOF|timeout|timed out|exceeded|cancel|panic"
        "|truncated|incomplete|series .* reached|_limit_applied"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString words = withoutUsersNames(warning);
    return namesLostStorage(words) || words.contains(failure) ? missingDataNotice(warning) : UserText(warning);
}

bool mentionsMissingData(std::string_view message)
{
    static const std::string beginning = missingDataNotice({}).toStdString();
    return message.find(beginning) != std::string_view::npos;
}

bool refusesPartialResult(const DataSourceSettings &source, const DataQuery &query)
{
    return needsCompleteResponse(query) &&
           !allowsPartialByParameter(source).value_or(hasPartialResultsFlag(source.jsonData) || hasPartialResultsFlag(query.model));
}

std::string_view completeResultParameter(const DataSourceSettings &source, const DataQuery &query)
{
    if (!refusesPartialResult(source, query) || allowsPartialByParameter(source).has_value())
        return {};
    if (source.type.starts_with("victoriametrics") || source.url.find("/select/") != std::string::npos)
        return "deny_partial_response=1";
    return jsonOrEmpty(source.jsonData).root()["prometheusType"].string() == "Thanos" ? "partial_response=false" : "";
}

void requireComplete(QueryResult &result)
{
    if (const UserText missing = missingDataOf(result); !missing.isEmpty())
        result = {{}, Error{ErrorCode::Unprocessable, missing, incompleteResultId, {}, {}}, result.took};
}

bool isIncomplete(const Error &error)
{
    return error.messageId == incompleteResultId;
}

} // namespace mdash
