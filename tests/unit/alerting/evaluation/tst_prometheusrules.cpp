#include "alertrules.h"
#include "features/alerting/evaluation/grouporder.h"
#include "features/alerting/evaluation/replicaoutcome.h"
#include "features/alerting/states/fingerprint.h"
#include "features/datasources/queries/prometheus/promframes.h"
#include "support/vectors.h"

#include <QTest>

#include <random>

using namespace mdash;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// The expected behaviour is that of Prometheus's package `rules`.
class tst_PrometheusRules : public QObject
{
    Q_OBJECT

    AlertRule m_rule;
    AlertStateUpdate m_state;

    /// A rule as schema release 3 imported it.
    static AlertRule imported(const QString &expression, const std::string &metric = {})
    {
        AlertRule rule = loadRule();
        rule.title = u"Down"_s;
        rule.noDataState = NoDataState::Ok;
        rule.execErrState = ExecErrState::KeepLast;
        rule.otherSettings = metric.empty() ? R"({"missing_series_evals_to_resolve":1})"
                                            : R"({"record":)" + writeLabels({{"from", "query"}, {"metric", metric}}) + '}';
        setPrometheusQuery(rule, expression, 0s);
        rule.data.front().datasourceUid = "prom";
        return rule;
    }
    static QueryResult returned(const std::vector<Labels> &series, const std::string &sample = R"("value":[1,"0"])")
    {
        std::string list;
        for (const Labels &labels : series)
            list += (list.empty() ? "" : ",") + (R"({"metric":)" + writeLabels(labels)) + ',' + sample + '}';
        PromTarget target;
        target.mostSeries = AlertOutcome::maxInstances;
        const std::string body = R"({"status":"success","data":{"resultType":"vector","result":[)" + list + "]}}";
        return {promFrames(parsePromAnswer(body, 200, target.mostSeries).value(), target), {}};
    }
    static QueryResult host(const std::string &name) { return returned({Labels{{"host", name}}}); }
    static QueryResult failed(ErrorCode code) { return {{}, Error{code, u"failed"_s, {}, {}}}; }

    /// Evaluates the rule, and returns the names and states of the alerts that are not Normal.
    std::string at(qint64 second, const QueryResult &result, decltype(advanceChanged) *step = mdash::advance)
    {
        const PreparedRule rule(m_rule);
        m_state =
            step(rule, m_state.instances, evaluateResults(rule, fromEpochMillis(second * 1'000), {{m_rule.data.front().refId, result}}));
        QStringList states;
        for (const auto &[hash, one] : m_state.instances) {
            if (one.state != AlertState::Normal)
                states.append(alertNameOf(one.labels) + u' ' + nameOf(one.state));
        }
        states.sort();
        return states.join(u", "_s).toStdString();
    }
    const AlertInstance &first() const { return m_state.instances.begin()->second; }

private Q_SLOTS:
    void init()
    {
        m_rule = imported(u"up == 0"_s);
        m_state = {};
    }

    void eachSeries_isAnAlert_whateverItsLabelsAndValue()
    {
        const std::vector<Labels> series{Labels(), Labels{{"host", "a"}}, Labels{{"host", "a"}, {"reason", "timeout"}}};
        for (const char *sample : {R"("value":[1,"0"])", R"("value":[1,"NaN"])", R"("histogram":[1,{"count":"0","sum":"0"}])"}) {
            QCOMPARE(at(10, returned(series, sample)), "Down Alerting, Down Alerting, Down Alerting");
            QCOMPARE(at(20, returned({})), "");
            QCOMPARE(m_state.health, "ok");
        }
    }

    void labels_areThoseOfPrometheus()
    {
        setPrometheusLabels(m_rule);
        m_rule.labels = {{"job", ""}, {"alertname", "other"}};
        at(10, returned({{{"__name__", "up"}, {"host", "a"}, {"job", "node"}}}));
        QCOMPARE(first().labels, (Labels{{"alertname", "Down"}, {"host", "a"}}));
        at(20, returned({{{"__name__", "probe_success"}, {"host", "a"}}}));
        QVERIFY(m_state.transitions.empty());
        QCOMPARE(at(30, returned({{{"__name__", "up"}, {"host", "b"}}, {{"__name__", "probe_success"}, {"host", "b"}}})), "Down Alerting");
        QCOMPARE(m_state.health, "error");
        at(40, returned({}));
        QCOMPARE(fingerprintOf(first()), alertmanagerFingerprint(first().labels));
    }

    void storedRule_keepsItsLabelsAndValues()
    {
        const QueryResult result = returned({{{"__name__", "up"}, {"host", "a"}}});
        at(10, result);
        QCOMPARE(first().labels, (Labels{{"__name__", "up"}, {"alertname", "Down"}, {"grafana_folder", "Ops"}, {"host", "a"}}));
        QCOMPARE(fingerprintOf(first()), first().labelsHash);
        m_rule.data.front().model = R"({"expr":"up == 0"})"; // runs the expressions, as schema release 3 does
        QCOMPARE(kindOf(m_rule), RuleKind::Grafana);
        at(20, result);
        QVERIFY(m_state.changed.empty());
    }

    void kind_followsFromTheSteps()
    {
        const JsonDocument cases = readVectorFile("rulekinds");
        for (const JsonValue &each : cases.root().elements()) {
            AlertRule rule = m_rule;
            for (AlertQuery &step : rule.data) {
                for (const JsonMember &edit : each["edits"][step.refId].members())
                    step.model = withMembersOfObject(step.model, {{std::string(edit.key), edit.value.json()}});
            }
            QVERIFY2((kindOf(rule) == RuleKind::Prometheus) == each["isPrometheus"].boolean(), each.json().c_str());
        }
    }

    void editedExpression_isEvaluated()
    {
        m_rule.data[1].model = R"({"type":"math","expression":"$query > 5"})";
        QCOMPARE(at(10, host("a")), "");
    }

    void pendingAlert_survivesErrorsAndEdits_butFiresOnlyWithAResult()
    {
        m_rule.pendingFor = 20s;
        at(10, host("a"));
        QCOMPARE(at(30, failed(ErrorCode::BadGateway)), "Down Pending");
        QCOMPARE(at(40, host("a"), advanceChanged), "Down Alerting");
        QCOMPARE(at(50, failed(ErrorCode::BadGateway)), "Down Alerting");
        QCOMPARE(at(5'000, failed(ErrorCode::BadGateway)), "Down Alerting");
    }

    void relabelledAlert_endsAsUpdated_onceItsSuccessorFires()
    {
        for (const Labels &labels : {Labels{{"team", "b"}}, Labels{}, Labels{{"team", "a"}, {"value", "{{ $value }}"}}}) {
            init();
            m_rule.labels = {{"team", "a"}};
            at(10, host("a"));
            const std::string former = first().labelsHash;
            m_rule.labels = labels;
            m_rule.pendingFor = 20s;
            QCOMPARE(at(20, host("a"), advanceChanged), "Down Alerting, Down Pending");
            QCOMPARE(at(30, host("a")), "Down Alerting, Down Pending");
            QCOMPARE(at(40, host("a")), "Down Alerting");
            QCOMPARE(m_state.instances.at(former).annotations.at(stateReasonAnnotation), "Updated");
        }
    }

    void heartbeat_resolvesThreeMinutesAfterItsDataSourceFails()
    {
        m_rule = imported(u"vector(1)"_s);
        const QueryResult alive = returned({Labels()}), dead = failed(ErrorCode::BadGateway);
        at(10, alive);
        at(20, dead);
        QCOMPARE(at(90, alive), "Down Alerting");
        QCOMPARE(first().startsAt, fromEpochMillis(10'000));
        at(100, dead);
        QCOMPARE(at(270, dead), "Down Recovering");
        QCOMPARE(at(280, dead), "");
        QCOMPARE(at(290, dead), "");
        QCOMPARE(at(300, alive), "Down Alerting");
    }

    void sizeLimit_alwaysNotifies()
    {
        for (const AlertRule &rule : {imported(u"up"_s), imported(u"up"_s, "recorded"), loadRule()}) {
            for (const ExecErrState policy : {ExecErrState::Error, ExecErrState::Ok, ExecErrState::KeepLast}) {
                m_rule = rule;
                m_rule.execErrState = policy;
                m_rule.pendingFor = 1h;
                m_state = {};
                QCOMPARE(at(10, failed(ErrorCode::TooLarge)), "DatasourceError Error");
                QVERIFY(!at(20, returned({})).starts_with("DatasourceError"));
            }
        }
    }

    void loadLimit_notifiesIfItRepeats()
    {
        for (const ErrorCode code : {ErrorCode::Timeout, ErrorCode::TooManyRequests}) {
            QCOMPARE(at(10, host("a")), "Down Alerting");
            QCOMPARE(at(20, failed(code)), "DatasourceError Pending, Down Alerting");
            QCOMPARE(at(30, failed(code)), "DatasourceError Error, Down Alerting");
            m_state = {};
        }
    }

    void unusableHistogram_isAnError()
    {
        const QueryResult custom = returned({Labels()}, R"("histogram":[1,{"count":"1","sum":"1","buckets":[[0,"0.1","0.3","1"]]}])");
        for (const AlertRule &rule : {imported(u"latency"_s, "recorded"), loadRule()}) {
            m_rule = rule;
            at(10, custom);
            QVERIFY2(m_state.error.find("native histogram") != std::string::npos, m_state.error.c_str());
        }
    }

    void selectedMetrics()
    {
        const std::pair<const char *, const char *> cases[] = {
            {"vector(1e3) > bool -Inf and on () hour() # up", ""},
            {"label_replace(vector(1), 'a', 'up{\\'', '', ``)", ""},
            {"SUM BY (job) (rate(a:b[5m:1m] offset 1h)) / ignoring (x) group_left c{d='}'}", "a:b c "},
            {R"({"my.rec", "a.b"="c"} or {job="x", __name__="ALERTS"})", "ALERTS my.rec "},
            {R"(a unless {__name__=~"b.*"})", "a *"},
            {"{a=`", "*"},
            {"a bitand 4 bitor b{c='d'} bitxor bitand", "a b bitand "},
            {"rate(a[5m] anchored) + fill(0) b", "a b "},
        };
        for (const auto &[expression, expected] : cases) {
            const SelectedMetrics selected = selectedMetricsOf(std::string_view(expression));
            std::string names;
            for (const std::string &name : selected.names)
                names += name + ' ';
            QCOMPARE(names + (selected.hasUnnamed ? "*" : ""), expected);
        }
    }

    void readerAndWriter_runInTheOrderOfTheirGroup()
    {
        const std::vector<std::string> metrics{"ALERTS", "a", "b", "c", "scraped", "{job='any'}"};
        for (unsigned seed = 0; seed < 50; ++seed) {
            std::mt19937 random(seed);
            std::vector<PreparedRulePtr> rules;
            std::vector<std::size_t> reads, writes;
            for (int i = 0; i < 8; ++i) {
                const std::size_t read = reads.emplace_back(random() % 6), written = writes.emplace_back(random() % 4);
                rules.push_back(
                    std::make_shared<const PreparedRule>(imported(QString::fromStdString(metrics[read]), written ? metrics[written] : "")));
            }
            const std::vector<GroupPosition> order = orderInGroup(rules);
            for (std::size_t reader = 0; reader < rules.size(); ++reader) {
                for (std::size_t writer = 0; writer < rules.size(); ++writer) {
                    if (reader == writer || (reads[reader] != 5 && reads[reader] != writes[writer]))
                        continue;
                    QVERIFY(order[reader].readsGroup && order[reader].stage && order[writer].stage);
                    QVERIFY(order[std::min(reader, writer)].stage < order[std::max(reader, writer)].stage);
                }
            }
        }
    }

    void independentRule_doesNotWait()
    {
        const auto order =
            orderInGroup({std::make_shared<const PreparedRule>(imported(u"slow"_s, "a")), std::make_shared<const PreparedRule>(m_rule)});
        QVERIFY(!order[1].stage && !order[1].readsGroup);
    }
};

QTEST_GUILESS_MAIN(tst_PrometheusRules)
#include "tst_prometheusrules.moc"
