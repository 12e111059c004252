#include "features/datasources/queries/traces/tempo/servicegraph.h"

#include "base/try.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/prometheus/promanswer.h"
#include "features/datasources/queries/prometheus/promtarget.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "panels/queries/datasourcelist.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::array serviceGraphMetrics{"total", "failed_total", "server_seconds_sum"};
using ServiceRates = std::array<double, serviceGraphMetrics.size()>;
using GraphService = std::pair<std::string, std::string>; // namespace and name

struct ServiceGraph
{
    std::vector<EgressRequest> requests; // one per metric
    std::map<GraphService, ServiceRates> nodes;
    std::map<std::pair<GraphService, GraphService>, ServiceRates> edges;
    std::vector<Notice> notices;
};

Frames serviceGraphFrames(const ServiceGraph &graph)
{
    const auto id = [](const GraphService &service) {
        return service.first.empty() ? service.second : service.first + '/' + service.second;
    };
    const auto text = [](const char *name) { return plainField(name, Column(FieldType::String)); };
    const auto arc = [](const std::string &name, const char *title, const std::string &colour) {
        return Field{"arc__" + name,
                     {},
                     Column(),
                     {.displayName = title, .extraJson = R"({"color":{"mode":"fixed","fixedColor":")" + colour + "\"}}"}};
    };
    const Field latency{"mainstat", {}, Column(), {.displayName = "Average response time", .unit = "ms/r"}},
        rate{"secondarystat", {}, Column(), {.displayName = "Requests per second", .unit = "r/sec"}};
    const FrameMeta meta{.preferredVisualisationType = "nodeGraph", .notices = graph.notices};
    Frame nodes{
        "Nodes",
        {},
        meta,
        {text("id"), text("title"), text("subtitle"), latency, rate, arc("success", "Success", "green"), arc("failed", "Failed", "red")}};
    Frame edges{"Edges", {}, meta, {text("id"), text("source"), text("target"), latency, rate}};
    const auto append = [](Frame &frame, const std::array<std::string, 3> &names, const ServiceRates &rates, auto... shares) {
        const auto [total, failed, seconds] = rates;
        appendRow(frame, names[0], names[1], names[2], seconds / total * 1'000, std::round(total * 100) / 100, shares...);
        for (std::size_t column = names.size(); total == 0 && column < names.size() + 2; ++column)
            frame.fields[column].values.setNull(frame.rows() - 1);
    };
    for (const auto &[service, rates] : graph.nodes) {
        const double failedShare = rates[0] > 0 ? std::min(rates[1] / rates[0], 1.0) : 0;
        append(nodes, {id(service), service.second, service.first}, rates, 1 - failedShare, failedShare);
    }
    for (const auto &[ends, rates] : graph.edges)
        append(edges, {id(ends.first) + '_' + id(ends.second), id(ends.first), id(ends.second)}, rates);
    return {std::move(nodes), std::move(edges)};
}

QueryStep serviceGraphStep(const std::shared_ptr<ServiceGraph> &graph, std::size_t metric)
{
    if (metric == graph->requests.size())
        return serviceGraphFrames(*graph);
    return {graph->requests[metric], [graph, metric](EgressResponse response) -> Result<QueryStep> {
                PromAnswer answer = TRY(parsePromAnswer(std::move(response.body), response.status));
                std::ranges::move(answer.notices, std::back_inserter(graph->notices));
                for (auto &[labels, times, values] : answer.series) {
                    const GraphService client{labels["client_service_namespace"], labels["client"]},
                        server{labels["server_service_namespace"], labels["server"]};
                    graph->nodes.try_emplace(client);
                    for (ServiceRates *rates : {&graph->nodes[server], &graph->edges[{client, server}]})
                        (*rates)[metric] += values.empty() ? 0 : values.back();
                }
                return serviceGraphStep(graph, metric + 1);
            }};
}

} // namespace

Result<QueryStep> askServiceGraph(const SourceQuery &asked)
{
    const auto &metrics = asked.source.serviceMapSource;
    if (!metrics || queryLanguageOf(metrics->type) != QueryLanguage::PromQl || metrics->forwardsOAuth)
        return fail(
            ErrorCode::InvalidInput,
            userText("tempo.noMetricsSource",
                     u"The service graph needs a Prometheus data source without oauthPassThru in jsonData.serviceMap.datasourceUid"_s));
    const JsonValue selectors = asked.model["serviceMapQuery"];
    const std::string labels =
        isSettingOn(asked.model["serviceMapIncludeNamespace"]) ? ", client_service_namespace, server_service_namespace" : "";
    const std::string window = '[' + std::to_string((asked.query.range.length().count() + 500) / 1'000) + "s]";
    const auto graph = std::make_shared<ServiceGraph>();
    for (const char *metric : serviceGraphMetrics) {
        std::string expr;
        for (const std::string &selector : textsIn(selectors.size() > 0 ? selectors.elements() : std::vector{selectors}, {}))
            expr += (expr.empty() ? "" : " OR ") + ("sum by (client, server" + labels + ") (rate(traces_service_graph_request_" + metric) +
                    selector + window + "))";
        FormText form;
        form.add("query", expr).add("time", epochSecondsText(asked.query.range.to)).addEncoded(readPromOptions(*metrics).customParameters);
        EgressRequest request = TRY(requestTo(*metrics, "api/v1/query", form.text()));
        graph->requests.push_back(std::move(request));
    }
    return serviceGraphStep(graph, 0);
}

} // namespace mdash
