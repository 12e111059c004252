#include "features/datasources/queries/victorialogs/victorialogs.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/victorialogs/logsqlframes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<EgressRequest> logsQlRequest(const SourceQuery &asked, const std::string &endpoint, FormText form)
{
    form.addEncoded(asked.settings["customQueryParameters"].string());
    const std::string path = "select/logsql/" + endpoint;
    if (lowered(asked.settings["httpMethod"].string()) == "post")
        return postTo(asked.source, path, "application/x-www-form-urlencoded", form.text());
    return requestTo(asked.source, path, form.text());
}

Result<QueryStep> sendLogsQl(const SourceQuery &asked, const LogsQlTarget &target)
{
    EgressRequest request = TRY(logsQlRequest(asked, target.endpoint, target.form));
    request.keepsBeginning = target.endpoint == "query";
    return QueryStep(std::move(request), [target](const EgressResponse &response) { return logsQlFrames(response, target); });
}

Result<QueryStep> victoriaLogsQuery(const SourceQuery &asked)
{
    if (trimmed(textSetting(asked.model["expr"])).empty())
        return Frames();
    const auto target = TRY(readLogsQlTarget(asked));
    return sendLogsQl(asked, target);
}

Result<QueryStep> victoriaLogsHealth(const SourceQuery &asked)
{
    return sendLogsQl(
        asked, {.endpoint = "query", .form = FormText().add("query", "*").add("limit", "1").add("start", "-5m"), .maxLines = INT_MAX});
}

Result<QueryStep> victoriaLogsVariable(const SourceQuery &asked)
{
    const auto &[source, query, settings, model] = asked;
    ModelReader reader(query.refId);
    const std::string_view type = reader.choice("type", model["type"], {"fieldName", "fieldValue"});
    if (type.empty())
        reader.reject("type", model["type"], userText("expected.oneOf", u"one of %1"_s, u"fieldName, fieldValue"_s));
    const std::string expr = withLogsQlMacros(reader.text("query", model["query"]), query.range, query.interval);
    FormText form;
    form.add("query", trimmed(expr).empty() ? "*" : expr)
        .add("start", epochSecondsText(query.range.from))
        .add("end", epochSecondsText(query.range.to));
    if (type == "fieldValue")
        form.add("field", reader.text("field", model["field"]));
    const qint64 given = reader.count("limit", model["limit"], 0), limit = type == "fieldValue" ? given : 0;
    if (limit > 0)
        form.add("limit", std::to_string(limit));
    TRY(reader.done());
    EgressRequest request = TRY(logsQlRequest(asked, type == "fieldName" ? "field_names" : "field_values", form));
    return QueryStep(std::move(request), [limit](const EgressResponse &response) {
        return jsonOfResponse(u"VictoriaLogs"_s, response).map([limit](const JsonDocument &list) {
            Frames options = optionsFrame(textsIn(list.root()["values"].elements(), "value"));
            if (limit > 0)
                noteLimitReached(options.front(), options.front().rows(), "limit", limit);
            return options;
        });
    });
}

} // namespace

SourceProtocol victoriaLogsProtocol()
{
    return {victoriaLogsQuery, victoriaLogsHealth, victoriaLogsVariable};
}

} // namespace mdash
