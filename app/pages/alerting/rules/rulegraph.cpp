#include "pages/alerting/rules/rulegraph.h"

#include "models/panelpreview.h"
#include "pages/alerting/common/alertingpaths.h"

#include <QVBoxLayout>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool keepsScale(std::string_view function)
{
    return std::ranges::count(std::array{"last", "mean", "avg", "min", "max", "median"}, function) > 0;
}

/// The numbers that the values of the query @p refId are compared with, also after a reduction that keeps their scale.
std::set<double> thresholdsOfQuery(const JsonTree &rule, std::string_view refId)
{
    std::set<std::string_view> alike{refId};
    std::set<double> thresholds;
    for (std::size_t known = 0; std::exchange(known, alike.size()) != alike.size();) {
        for (const JsonTree &step : rule["data"].elements()) {
            const JsonTree &model = step["model"];
            const std::string_view input = model["expression"].text(), type = model["type"].text();
            const bool readsAlike = alike.contains(input.substr(input.starts_with('$') ? 1 : 0));
            if (readsAlike && keepsScale(model[type == "reduce" ? "reducer" : "downsampler"].text()))
                alike.insert(step["refId"].text());
            for (const JsonTree &condition : model["conditions"].elements()) {
                const JsonTree::Array &queries = condition["query"]["params"].elements(),
                                      &numbers = condition["evaluator"]["params"].elements();
                const bool isClassic = type == "classic_conditions" && !queries.empty() && alike.contains(queries.front().text()) &&
                                       keepsScale(condition["reducer"]["type"].text());
                const std::string_view comparison = condition["evaluator"]["type"].text();
                const std::size_t count = comparison == "no_value" ? 0 : comparison.find("range") == std::string_view::npos ? 1 : 2;
                for (std::size_t i = 0; i < std::min(count, numbers.size()) && (isClassic || (type == "threshold" && readsAlike)); ++i)
                    thresholds.insert(numbers[i].number(0));
            }
        }
    }
    return thresholds;
}

JsonTree graphPanelOf(const JsonTree &step, const std::set<double> &thresholds)
{
    JsonTree query = step["model"];
    query.set("refId", "A");
    query.set("hide", false);
    query.set("datasource", JsonTree::object({{"uid", step["datasourceUid"]}}));
    for (const char *flag : {"instant", "maxDataPoints", "intervalMs"})
        query.remove(flag);
    query.set("range", true);
    if (query["queryType"].text() == "instant")
        query.set("queryType", "range");
    JsonTree steps = JsonTree::array({JsonTree::object({{"color", "transparent"}, {"value", {}}})});
    for (const double value : thresholds)
        steps.append(JsonTree::object({{"color", "red"}, {"value", value}}));
    JsonTree custom = JsonTree::object({{"thresholdsStyle", JsonTree::object({{"mode", "dashed"}})}});
    if (!thresholds.empty()) { // so that the axis includes them, however far they are from the values
        const double margin = std::max(std::abs(*thresholds.begin()), std::abs(*thresholds.rbegin())) / 20;
        custom.set("axisSoftMin", *thresholds.begin() - margin);
        custom.set("axisSoftMax", *thresholds.rbegin() + margin);
    }
    JsonTree panel = previewPanelOf("timeseries", query);
    panel.at("fieldConfig")
        .set("defaults",
             JsonTree::object({{"custom", custom}, {"thresholds", JsonTree::object({{"mode", "absolute"}, {"steps", steps}})}}));
    panel.at("options").at("legend").set("showLegend", false);
    return panel;
}

} // namespace

RuleGraph::RuleGraph(ClusterClient &client, QWidget *parent) : QWidget(parent), m_client(client), m_card(new PanelCard({}, this))
{
    (new QVBoxLayout(this))->setContentsMargins({});
    layout()->addWidget(m_card);
    m_card->setAccessibleName(tr("Graph of the rule"));
    setFixedHeight(11 * fontMetrics().height());
    hide();
}

void RuleGraph::showRule(const RuleListEntry &rule)
{
    const QString uid = rule.firing + rule.pending > 0 ? rule.uid : QString();
    setVisible(!uid.isEmpty());
    if (uid == m_uid && (uid.isEmpty() || !m_next.hasExpired()))
        return;
    if (std::exchange(m_uid, uid) != uid)
        m_card->showMessage(tr("Loading…"), false);
    m_next.setRemainingTime(std::chrono::minutes(1));
    m_requests.restart();
    if (!uid.isEmpty()) {
        m_client.fetch<RuleForm>({.path = alertRulePath(uid)}, m_requests.context(), [this](const Result<RuleForm> &form) {
            form ? query(*form) : m_card->showMessage(form.error().detail, true);
        });
    }
}

void RuleGraph::query(const RuleForm &form)
{
    constexpr std::int64_t shortestRangeSeconds = 3'600;
    const auto document = JsonDocument::parse(form.rule.text);
    const JsonTree rule = document ? JsonTree(document->root()) : JsonTree();
    const JsonTree::Array &steps = rule["data"].elements();
    const auto step = std::ranges::find_if(steps, [](const JsonTree &each) { return each["datasourceUid"].text() != "__expr__"; });
    if (step == steps.end())
        return m_card->showMessage(tr("The rule queries no data source."), false);
    const std::int64_t seconds = std::max(shortestRangeSeconds, (*step)["relativeTimeRange"]["from"].integer());
    previewPanel(m_client, m_requests.context(),
                 {graphPanelOf(*step, thresholdsOfQuery(rule, (*step)["refId"].text())), u"now-%1s"_s.arg(seconds)},
                 [this](const Result<PanelView> &view) { view ? m_card->show(*view) : m_card->showMessage(view.error().detail, true); });
}

} // namespace mdash::console

#include "moc_rulegraph.cpp"
