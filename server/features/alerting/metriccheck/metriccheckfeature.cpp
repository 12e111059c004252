#include "features/alerting/metriccheck/metriccheckfeature.h"

#include "api/alerting/policytreelabel.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/alerting/rules/unknownmetricsstore.h"
#include "platform/cluster/eventbus.h"
#include "platform/config/alertingswitches.h"
#include "platform/feature/registeredmetrics.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString metricCheckDue = u"metric-check-due"_s; // payload: the id of the node that checks
const QString metricCheckDone = u"metric-check-done"_s; // payload: the number of rules with an unknown metric

Millis metricCheckInterval(const Settings &settings)
{
    return settings.duration(u"unified_alerting"_s, u"metric_check_interval"_s);
}

/// It has the rule's fixed labels and its policy tree, so that the policies route it to the same people.
ReceivedAlert unknownMetricAlert(const AlertRule &rule, const std::vector<UnknownMetric> &metrics, const QUrl &rootUrl)
{
    ReceivedAlert alert{withoutInternal(rule.labels), {}};
    std::erase_if(alert.labels, [](const auto &label) { return label.second.empty() || label.second.find("{{") != std::string::npos; });
    if (const QString tree = chosenTreeOf(rule); !tree.isEmpty())
        alert.labels[namedTreeLabel] = tree.toStdString();
    alert.labels["alertname"] = "UnknownMetric";
    alert.labels["rulename"] = rule.title.toStdString();
    alert.labels["rule_uid"] = rule.uid.toStdString();
    for (const UnknownMetric &each : metrics)
        alert.annotations["summary"] += (&each == &metrics.front() ? "" : "; ") + each.notice.toStdString();
    alert.annotations["__generatorURL__"] =
        u"%1alerting/grafana/%2/view?orgId=%3"_s.arg(rootUrl.toString(), rule.uid, QString::number(rule.orgId.value)).toStdString();
    return alert;
}

} // namespace

struct MetricCheckNode::Pass
{
    std::vector<OrgId> remaining; // the last one is being checked
    MetricCheck::Findings findings{}; // of that organisation
    std::map<QString, int> versions{}; // of its rules, when they were read
};

std::vector<PeriodicJob> MetricCheckNode::jobs(NodeBase &node)
{
    if (!AlertingSwitches::of(*node.settings).isOn)
        return {};
    return {{u"metric-check"_s, metricCheckInterval(*node.settings), [&node](Database &database, const JobGuard &guard) {
                 return database.transact([&](Transaction &transaction) {
                     transaction.publish(metricCheckDue, node.nodeId);
                     return guard().map([] { return qint64{0}; });
                 });
             }}};
}

void MetricCheckNode::follow(EventBus &bus)
{
    bus.subscribe(metricCheckDue, [this](const ReceivedEvent &event) {
        if (event.payload == m_node.nodeId)
            post([this](Worker &worker) -> Result<void> {
                auto all = TRY(UnknownMetricsStore(worker.database).organisations());
                return checkNext(worker, std::make_shared<Pass>(Pass{std::move(all)}));
            });
    });
    bus.subscribe(metricCheckDone, [this](const ReceivedEvent &event) {
        if (!m_rules)
            m_rules = &registeredGauge(*m_node.registry, "md_alert_rules_with_unknown_metrics",
                                       "Alert rules that read a metric without recent samples, as of the last check.");
        m_rules->Set(event.payload.toDouble());
    });
}

void MetricCheckNode::post(std::function<Result<void>(Worker &)> step)
{
    const auto run = [step = std::move(step)](Worker &worker) {
        if (const auto done = contained([&] { return step(worker); }); !done)
            qWarning().noquote() << "the check of the rules' metrics has failed:" << done.error().detail;
    };
    if (!m_post || !m_post(run))
        qWarning() << "the check of the rules' metrics is skipped, because all workers are busy";
}

/// With the check switched off, a pass only removes the earlier findings.
Result<void> MetricCheckNode::checkNext(Worker &worker, const std::shared_ptr<Pass> &pass)
{
    UnknownMetricsStore store(worker.database);
    if (pass->remaining.empty()) {
        const qint64 count = TRY(store.count());
        return worker.database.transact([&](Transaction &transaction) {
            transaction.publish(metricCheckDone, QString::number(count));
            return Result<void>();
        });
    }
    const OrgId orgId = pass->remaining.back();
    auto earlier = TRY(store.of(orgId));
    const auto check = std::make_shared<MetricCheck>(worker.queries, orgId, withoutSession, std::chrono::seconds(30), m_searches);
    const auto add = [&](const std::vector<AlertRule> &rules) {
        for (const AlertRule &rule : rules) {
            pass->versions[rule.uid] = rule.version;
            if (!rule.isPaused)
                check->add(rule, earlier[rule.id].ruleVersion == rule.version ? earlier[rule.id].metrics() : std::vector<UnknownMetric>());
        }
        return Result<void>();
    };
    TRY(MetricCheck::isOn(*m_node.settings) ? worker.alerting.rulesStore.forEachPage(orgId, {}, add) : Result<void>());
    check->run(m_node.clock.now() + m_node.clockOffset(), [this, pass](MetricCheck::Findings findings) {
        pass->findings = std::move(findings);
        post([this, pass](Worker &other) -> Result<void> {
            TRY(finish(other, *pass));
            pass->remaining.pop_back();
            return checkNext(other, std::make_shared<Pass>(Pass{pass->remaining}));
        });
    });
    return {};
}

/// An alert that is not posted again resolves after three checks.
Result<void> MetricCheckNode::finish(Worker &worker, const Pass &pass)
{
    const OrgId orgId = pass.remaining.back();
    QStringList uids;
    for (const auto &[uid, metrics] : pass.findings)
        uids.append(uid);
    const auto rules = TRY(worker.alerting.rulesStore.findEach(orgId, uids));
    UnknownMetricsStore::Findings stored;
    std::vector<ReceivedAlert> alerts;
    for (const AlertRule &rule : rules) {
        stored[rule.id].ruleVersion = pass.versions.at(rule.uid);
        std::vector<UnknownMetric> absent;
        for (const UnknownMetric &each : pass.findings.at(rule.uid)) {
            stored[rule.id].lastSeen[each.name] = each.lastSeen;
            if (each.lastSeen != metricNotChecked)
                absent.push_back(each);
        }
        if (!absent.empty() && m_node.settings->boolean(u"unified_alerting"_s, u"metric_check_alerts"_s))
            alerts.emplace_back(unknownMetricAlert(rule, absent, m_node.rootUrl)).endsAt =
                m_node.clock.now() + m_node.clockOffset() + 3 * metricCheckInterval(*m_node.settings);
    }
    TRY(worker.database.transact([&](Transaction &) { return UnknownMetricsStore(worker.database).replace(orgId, stored); }));
    return alerts.empty() ? Result<void>() : worker.received.receive(orgId, alerts, ReceivedAlertsService::Address::Default);
}

} // namespace mdash
