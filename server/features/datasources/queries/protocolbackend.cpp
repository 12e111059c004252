#include "features/datasources/queries/protocolbackend.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/framevalues.h"
#include "features/datasources/queries/httpbackend.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "panels/queries/metricmath.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<QueryStep> firstStep(SourceProtocol::Begin begin, const DataSourceSettings &source, const DataQuery &query)
{
    const JsonDocument settings = jsonOrEmpty(source.jsonData), model = jsonOrEmpty(query.model);
    return begin({source, query, settings.root(), model.root()});
}

AnsweredQuery checkedAnswer(QueryResult result, const std::string &refId, std::size_t maxSeries)
{
    if (result.frames.size() > maxSeries)
        return {refId, {{}, tooManySeries(maxSeries).value(), result.took}};
    for (Frame &frame : result.frames)
        frame.refId = refId;
    return {refId, std::move(result)};
}

class ProtocolBackend final : public HttpBackend
{
public:
    ProtocolBackend(SourceProtocol protocol, Egress &egress, Executor executor)
        : HttpBackend(egress, std::move(executor)), m_protocol(protocol)
    {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override
    {
        const auto models = [&queries] {
            std::map<std::string, std::string> all;
            for (const DataQuery &each : queries)
                all.emplace(each.refId, each.model);
            return all;
        };
        std::vector<QFuture<AnsweredQuery>> answers;
        for (DataQuery each : queries) {
            each.model = withReferencedMetrics(each.model, models).value_or(each.model);
            answers.push_back(whenFinished(runSteps(m_egress, m_executor, each, firstStep(m_protocol.query, source, each)),
                                           [refId = each.refId, maxSeries = each.mostSeries](const QFuture<QueryResult> &done) {
                                               return checkedAnswer(takeResultOf(done), refId, maxSeries);
                                           }));
        }
        return gatherAnswers(std::move(answers), {});
    }

    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override
    {
        const DataQuery probe{.memory = MemoryCharge(MemoryBudget(MemoryBudget::Owner::Request))};
        auto step = firstStep(m_protocol.health, source, probe);
        if (step)
            step->request = *hurried(std::move(step->request));
        return whenFinished(runSteps(m_egress, m_executor, probe, std::move(step)), [](const QueryResult &result) -> Result<UserText> {
            if (result.error)
                return tl::unexpected(*result.error);
            return result.frames.empty() || result.frames.front().meta.notices.empty()
                       ? userText("loki.healthy", u"Data source successfully connected."_s)
                       : result.frames.front().meta.notices.front().text;
        });
    }

    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string model, TimeRange range) override
    {
        const DataQuery asked{.model = std::move(model),
                              .range = range,
                              .appliesFormat = false,
                              .memory = MemoryCharge(MemoryBudget(MemoryBudget::Owner::Request))};
        return whenFinished(runSteps(m_egress, m_executor, asked, firstStep(m_protocol.variable, source, asked)),
                            [document = jsonOrEmpty(asked.model)](const QueryResult &result) -> Result<std::vector<std::string>> {
                                if (result.error)
                                    return tl::unexpected(*result.error);
                                return optionsInTable(result.frames.empty() ? Frame() : result.frames.front(), document.root()["meta"]);
                            });
    }

private:
    const SourceProtocol m_protocol;
};

} // namespace

std::shared_ptr<DataSourceBackend> backendFor(SourceProtocol protocol, Egress &egress, Executor executor)
{
    return std::make_shared<ProtocolBackend>(protocol, egress, std::move(executor));
}

tl::unexpected<Error> responseFailure(const QString &product, const EgressResponse &response)
{
    const std::string_view body = trimmed(response.body);
    if (response.status < 400 || response.status == 404 || body.starts_with('<'))
        return upstreamFailure(product, response.status);
    const JsonDocument document = jsonOrEmpty(body);
    const JsonValue error = document.root()["error"];
    const std::vector<JsonValue> errors = document.root()["errors"].elements();
    return upstreamFailure(product, response.status,
                           errors.empty() ? error.string(error["message"].string(document.root().string(body)))
                                          : errors.front()["msg"].string(body));
}

Result<JsonDocument> jsonOfResponse(const QString &product, const EgressResponse &response)
{
    auto document = JsonDocument::parse(response.body, {.bytes = response.body.size()});
    return response.status / 100 == 2 && document ? std::move(document) : responseFailure(product, response);
}

Frames optionsFrame(std::vector<std::string> values)
{
    return {Frame{.fields = {plainField("value", Column::strings(std::move(values)))}}};
}

std::string epochSecondsText(TimePoint time)
{
    return std::to_string(epochMillisOf(time) / 1'000);
}

std::vector<std::string> textsIn(const std::vector<JsonValue> &list, std::string_view name)
{
    std::vector<std::string> texts;
    for (const JsonValue &element : list)
        texts.emplace_back(element.string(element[name].string()));
    return texts;
}

Result<std::pair<std::string, std::string>> readVariableCall(const JsonValue &model, std::initializer_list<std::string_view> functions)
{
    const JsonValue query = model.isString() ? model : model["query"];
    const std::string_view text = trimmed(query.string()), name = text.substr(0, text.find('('));
    if (text.ends_with(')') && std::ranges::count(functions, name) > 0)
        return std::pair<std::string, std::string>(name, trimmed(text.substr(name.size() + 1, text.size() - name.size() - 2)));
    QStringList calls;
    for (const std::string_view function : functions)
        calls.append(fromUtf8(function) + u"(…)"_s);
    ModelReader reader("A");
    reader.reject("query", query, userText("expected.oneOf", u"one of %1"_s, calls.join(u", "_s)));
    return tl::unexpected(reader.done().error());
}

Frame emptyTable(std::initializer_list<std::pair<const char *, FieldType>> columns)
{
    Frame frame;
    for (const auto &[name, type] : columns)
        frame.fields.push_back(plainField(name, Column(type)));
    return frame;
}

} // namespace mdash
