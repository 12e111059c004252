#include "features/alerting/rules/selectedmetrics.h"

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "base/duration.h"
#include "base/json.h"
#include "features/alerting/rules/metricuse.h"
#include "panels/queries/promqlselectors.h"

namespace mdash {
namespace {

std::set<Millis> promQlOffsetsIn(const PromQlTokens &tokens)
{
    constexpr std::size_t maxSums = 64;
    std::set<Millis> offsets;
    for (std::size_t at = 0; at < tokens.size(); ++at) {
        if (lowered(tokens[at]) != "offset")
            continue;
        const Millis offset = parseDuration(tokens[at + 1]).value_or(Millis(0));
        if (offset <= Millis(0) || offset > std::chrono::years(1))
            continue;
        for (const Millis earlier : offsets.size() < maxSums ? offsets : std::set<Millis>()) // a copy
            offsets.insert(earlier + offset);
        offsets.insert(offset);
    }
    return offsets;
}

} // namespace

bool writesAlertsSeries(std::string_view jsonData)
{
    const auto options = JsonDocument::parse(jsonData);
    return options && asBoolean(options->root()["writeAlertsSeries"]) == true;
}

SelectedMetrics selectedMetricsOf(std::string_view expression)
{
    const PromQlTokens tokens(expression);
    SelectedMetrics selected;
    selected.offsets = promQlOffsetsIn(tokens);
    for (const PromQlSelector &selector : selectorsOf(tokens)) {
        if (const std::string_view name = metricNameOf(tokens, selector); name.empty())
            selected.hasUnnamed = true;
        else
            selected.names.emplace(name);
    }
    return selected;
}

SelectedMetrics selectedMetricsOf(const AlertRule &rule)
{
    SelectedMetrics all;
    for (const AlertQuery &query : rule.data) {
        if (query.datasourceUid == "__expr__")
            continue;
        const auto model = JsonDocument::parse(query.model);
        const std::string_view expression = model ? model->root()["expr"].string() : std::string_view();
        SelectedMetrics selected = selectedMetricsOf(expression);
        all.names.merge(selected.names);
        all.offsets.merge(selected.offsets);
        all.hasUnnamed |= selected.hasUnnamed || expression.empty();
    }
    return all;
}

} // namespace mdash
