#include "alertrules.h"
#include "features/alerting/evaluation/replicaoutcome.h"
#include "features/alerting/rules/alertrulecheck.h"

#include <QTest>

#include <cmath>

using namespace mdash;

/// Evaluation of a rule's query results, and expansion of its templates.
class tst_alertoutcome : public QObject
{
    Q_OBJECT

    static Frame series(const std::string &host, const std::vector<double> &values)
    {
        std::vector<std::int64_t> times;
        for (std::size_t i = 0; i < values.size(); ++i)
            times.push_back(static_cast<std::int64_t>(i) * 1'000);
        Frame frame;
        frame.fields = {plainField("Time", Column::times(times)), plainField("Value", Column::numbers(values))};
        frame.fields[1].labels = Labels{{"host", host}};
        return frame;
    }
    static QueryResults onResult(Frames frames)
    {
        QueryResults results;
        results["A"].frames = std::move(frames);
        return results;
    }
    static std::string expanded(std::string_view text)
    {
        const AlertValues values{{"B", {{"host", "a"}}, 1234.5}, {"C", {{"host", "a"}}, 1}, {"D", {}, std::nullopt}};
        return AlertTemplate(text).expand({{"host", "a"}, {"job", "node"}}, values);
    }

    static AlertRule ruleWith(const std::string &condition)
    {
        AlertRule rule = loadRule();
        rule.data[2].model = condition;
        return rule;
    }

private Q_SLOTS:
    void evaluateResults_returnsAResultForEachSeries()
    {
        const AlertOutcome outcome =
            evaluateResults(PreparedRule(loadRule()), fromEpochMillis(10'000), onResult({series("a", {1, 3}), series("b", {3, 1})}));
        QVERIFY(!outcome.error);
        QCOMPARE(outcome.series.size(), 2u);
        const auto &first = outcome.series[0];
        QCOMPARE(first.condition, AlertOutcome::Condition::Alerting);
        QCOMPARE(first.labels, (Labels{{"alertname", "High load"}, {"grafana_folder", "Ops"}, {"host", "a"}}));
        QCOMPARE(first.labelsHash, labelsHashOf(first.labels));
        QCOMPARE(writeAlertValues(first.values), "[ var='B' labels={host=a} value=3 ], [ var='C' labels={host=a} value=1 ]");
        QCOMPARE(outcome.series[1].condition, AlertOutcome::Condition::Normal);
    }

    void evaluateResults_reportsNoDataAndTheEmptyQuery()
    {
        const AlertOutcome outcome = evaluateResults(PreparedRule(loadRule()), fromEpochMillis(10'000), onResult({}));
        QVERIFY(outcome.error && !outcome.error->isError);
        QCOMPARE(outcome.error->refId, "A");
        QCOMPARE(outcome.error->datasourceUid, "prom");
    }

    void evaluateResults_namesTheQueryThatFailed()
    {
        QueryResults results;
        results["A"].error = Error{ErrorCode::BadGateway, QStringLiteral("refused"), {}, {}};
        const AlertOutcome outcome = evaluateResults(PreparedRule(loadRule()), fromEpochMillis(10'000), results);
        QVERIFY(outcome.error && outcome.error->isError);
        QCOMPARE(outcome.error->text.toStdString(), "query A: refused");
    }

    void evaluateResults_rejectsResultsOverTheLimit()
    {
        Frames frames(100'000, series("a", {1}));
        const AlertOutcome outcome = evaluateResults(PreparedRule(loadRule()), fromEpochMillis(10'000), onResult(std::move(frames)));
        QVERIFY(outcome.error && outcome.error->isError);
        QCOMPARE(outcome.error->text.toStdString(), "query A returned 100000 series: the limit for a rule is 10000");
    }

    void evaluateResults_rejectsIndistinguishableSeries()
    {
        const AlertOutcome outcome =
            evaluateResults(PreparedRule(loadRule()), fromEpochMillis(10'000), onResult({series("a", {1}), series("a", {2})}));
        QVERIFY(outcome.error && outcome.error->isError);
        QVERIFY(outcome.error->text.toStdString().find("two series with the labels") != std::string::npos);
    }

    void evaluateResults_reportsAMissingCondition()
    {
        AlertRule rule = loadRule();
        rule.condition = "Z";
        const AlertOutcome outcome = evaluateResults(PreparedRule(rule), fromEpochMillis(10'000), onResult({series("a", {1})}));
        QCOMPARE(outcome.error->text.toStdString(), "Z: the condition does not refer to a query or expression of the rule");
    }

    void evaluateResults_acceptsAQueryAsCondition()
    {
        AlertRule rule = loadRule();
        rule.condition = "A";
        const AlertOutcome outcome =
            evaluateResults(PreparedRule(rule), fromEpochMillis(10'000), onResult({series("a", {0, 1}), series("b", {1, 0})}));
        QCOMPARE(outcome.series.at(0).condition, AlertOutcome::Condition::Alerting);
        QCOMPARE(outcome.series.at(1).condition, AlertOutcome::Condition::Normal);
    }

    void ruleLabels_overrideSeriesLabels()
    {
        AlertRule rule = loadRule();
        rule.labels = {{"host", "fixed"}, {"level", "{{ $values.B }}"}, {"alertname", "other"}};
        const AlertOutcome outcome = evaluateResults(PreparedRule(rule), fromEpochMillis(10'000), onResult({series("a", {3})}));
        QCOMPARE(outcome.series.at(0).labels,
                 (Labels{{"alertname", "High load"}, {"grafana_folder", "Ops"}, {"host", "fixed"}, {"level", "3"}}));
    }

    void seriesMadeEqualByARuleLabel_areOneAlert()
    {
        AlertRule rule = loadRule();
        rule.labels = {{"host", "any"}};
        const QueryResults results = onResult({series("a", {1}), series("b", {3}), series("c", {1})});
        const AlertOutcome outcome = evaluateResults(PreparedRule(rule), fromEpochMillis(10'000), results);
        QCOMPARE(outcome.series.size(), 1u);
        QCOMPARE(outcome.series[0].condition, AlertOutcome::Condition::Alerting);
    }

    void emptyLabelsAndAnnotations_areOmitted()
    {
        AlertRule rule = loadRule();
        rule.labels = rule.annotations = {{"team", "{{ if false }}x{{ end }}"}};
        QVERIFY(!PreparedRule(rule).labelsFor({{"zone", ""}}, {}).contains("team"));
        QVERIFY(!PreparedRule(rule).labelsFor({{"zone", ""}}, {}).contains("zone"));
        QVERIFY(PreparedRule(rule).annotationsFor({}, {}).empty());
    }

    void annotations_seeTheLabelsOfTheSeries()
    {
        AlertRule rule = loadRule();
        rule.labels = {{"host", "fixed"}, {"team", "web"}};
        rule.annotations = {{"summary", "{{ $labels.alertname }} {{ $labels.host }} {{ $labels.team }}"}};
        const auto summary = [&] {
            const PreparedRule prepared(rule);
            const auto one = evaluateResults(prepared, fromEpochMillis(10'000), onResult({series("a", {3})})).series.at(0);
            return prepared.annotationsFor(one.labels, one.values, one.replaced).at("summary");
        };
        QCOMPARE(summary(), "High load a [no value]");
    }

    void labelsThatCannotBeStored_areRepairedAndStayDistinct()
    {
        const std::string longText(1'500'000, 'x');
        const AlertOutcome outcome =
            evaluateResults(PreparedRule(loadRule()), fromEpochMillis(10'000),
                            onResult({series(std::string("/\0\xff", 3), {3}), series(longText + 'a', {3}), series(longText + 'b', {3})}));
        QCOMPARE(outcome.series.size(), 3u);
        QCOMPARE(outcome.series[0].labels.at("host"), "/\uFFFD\uFFFD");
        QVERIFY(outcome.series[1].labels.at("host").find("… (cut from 1500001 bytes, ") == 1'024);
        QVERIFY(writeAlertValues(outcome.series[1].values).size() < 3'000);
    }

    void classicCondition_hasOnlyItsMatchesAsValues()
    {
        const std::string classic = R"({"type":"classic_conditions","conditions":[{"query":{"params":["A"]},"reducer":{"type":"last"},)"
                                    R"("evaluator":{"type":"gt","params":[5]}}]})";
        const auto values = [&] {
            const PreparedRule rule(ruleWith(classic));
            return writeAlertValues(
                evaluateResults(rule, fromEpochMillis(10'000), onResult({series("a", {7}), series("b", {1})})).series.at(0).values);
        };
        QCOMPARE(values(), "[ var='C0' metric='Value' labels={host=a} value=7 ]");
        QCOMPARE(readAlertValues(values()).at("C0"), 7.0);
    }

    void invalidThreshold_isAnErrorThatBlocksNoOtherEdit()
    {
        const AlertRule rule =
            ruleWith(R"({"type":"threshold","expression":"B","conditions":[{"evaluator":{"type":"gt","params":[null]}}]})");
        QVERIFY(evaluateResults(PreparedRule(rule), fromEpochMillis(10'000), onResult({series("a", {1})})).error->isError);
        QVERIFY(checkRuleExpressions(rule, nullptr)
                    .error()
                    .detail.endsWith(u"data[2].model.conditions[0].evaluator.params[0]: expected a number, got null"));
        QVERIFY(checkRuleExpressions(rule, &rule));
    }

    void queries_requestNoExemplars()
    {
        QCOMPARE(dataQueryOf({.model = R"({"expr":"up","exemplar":true})"}).model, R"({"expr":"up","exemplar":false})");
    }

    void templates_insertLabelsAndValues()
    {
        QCOMPARE(expanded("{{ $labels.host }} of {{$labels.job}} is at {{ $values.B.Value }}"), "a of node is at 1234.5");
        QCOMPARE(expanded("{{ .Labels.host }}: {{ .Values.B }}"), "a: 1234.5");
        QCOMPARE(expanded("{{ $values.B.Labels.host }}"), "a");
        QCOMPARE(expanded("{{ $value }}"),
                 "[ var='B' labels={host=a} value=1234.5 ], [ var='C' labels={host=a} value=1 ], [ var='D' labels={} value=null ]");
        QCOMPARE(expanded("{{ $labels.none }} {{ $values.Z }}"), "[no value] [no value]");
    }

    void templates_formatNumbers()
    {
        QCOMPARE(expanded("{{ printf \"%.1f%%\" $values.C.Value }}"), "1.0%");
        QCOMPARE(expanded("{{ $values.B.Value | printf \"%.1f ms\" }}"), "1234.5 ms");
        QCOMPARE(expanded("{{ $values.B.Value | humanize }}"), "1.234k");
        QCOMPARE(expanded("{{ $values.B.Value | humanizeDuration }}"), "20m 34s");
        QCOMPARE(expanded("{{ humanizePercentage $values.C.Value }}"), "100%");
        QCOMPARE(expanded("{{ $labels.host | toUpper }}"), "A");
    }

    void templates_supportTheWholeLanguage()
    {
        QCOMPARE(expanded("{{ $labels }}"), "host=a, job=node");
        QCOMPARE(expanded("{{ range $id, $v := $values }}{{ if gt $v.Value 1 }}{{ $id }}: {{ printf `%.0f` $v }}{{ end }}{{ end }}"),
                 "B: 1234");
        QCOMPARE(expanded("{{ removeLabelsRe $labels `^j` }} {{ mergeLabelValues $values }}"), "host=a host=a");
        QCOMPARE(AlertTemplate("{{ $labels.a.b }} {{ $labels.c-d }}").expand({{"a.b", "1"}, {"c-d", "2"}}, {}), "1 2");
        QVERIFY(AlertTemplate("{{ $labels.a }}{{ $labels.a }}").expand({{"a", std::string(40'000, 'x')}}, {}).ends_with("x…"));
    }

    void templates_ofPrometheusRules_printAsPrometheus()
    {
        const AlertTemplate text("{{ $values.query }} {{ $labels }}{{ $labels.none }}{{ $externalLabels.none }}");
        const AlertValues imported{{"query", {{"of", "series"}}, 1'234'567}, {"prometheus_math", {}, 1}};
        QCOMPARE(text.expand({{"a", "b"}}, imported), "1.234567e+06 map[of:series]");
        QCOMPARE(text.expand({{"a", "b"}}, {imported.front()}), "1234567 a=b[no value]");
        QCOMPARE(AlertTemplate("{{ $value | humanize }}").expand({}, imported), "1.235M");
    }

    void templates_keepInvalidTextAndReportIt()
    {
        QCOMPARE(expanded("{{ $labels.host }} {{ $values.B.Size }}"), "a {{ $values.B.Size }}");
        for (const char *text : {"{{ if $labels.host }}x", "{{ }}", "{{ $values.B | nope }}", "{{ range 999999999 }}{{ end }}", "a {{ b"}) {
            QCOMPARE(expanded(text), text);
            QVERIFY2(!AlertTemplate(text).unreadable().empty(), text);
        }
        AlertRule rule = loadRule();
        rule.annotations = {{"summary", "{{ range .Alerts }}"}};
        QCOMPARE(PreparedRule(rule).note, "annotation summary: {{ range .Alerts }} cannot be parsed and is left unexpanded");
    }

    void values_areReadBack()
    {
        const AlertValues values{{"B", {{"a", "x value=9 ], y"}}, 3}, {"C", {}, std::nan("")}, {"D", {}, -0.25}, {"E", {}, std::nullopt}};
        const auto read = readAlertValues(writeAlertValues(values));
        QCOMPARE(read.size(), 3u);
        QCOMPARE(read.at("B"), 3.0);
        QVERIFY(std::isnan(read.at("C")));
        QCOMPARE(read.at("D"), -0.25);
        QVERIFY(readAlertValues("").empty());
    }

    void schedule_isTheSameForAGroup()
    {
        AlertRule rule = loadRule();
        const EvaluationSchedule schedule = EvaluationSchedule::of(rule);
        rule.uid = QStringLiteral("other");
        QCOMPARE(EvaluationSchedule::of(rule).shard, schedule.shard);
        QCOMPARE(EvaluationSchedule::of(rule).offset, schedule.offset);
        QVERIFY(schedule.shard >= 0 && schedule.shard < EvaluationSchedule::shards && schedule.offset < Millis(10'000));
        const TimePoint tick = schedule.newest(fromEpochMillis(1'700'000'005'000));
        QVERIFY(epochMillisOf(tick) <= 1'700'000'005'000 && epochMillisOf(tick) > 1'699'999'995'000);
        QCOMPARE(schedule.newest(tick), tick);
        QCOMPARE(schedule.newest(tick - Millis(1)), tick - Millis(10'000));
    }
};

QTEST_APPLESS_MAIN(tst_alertoutcome)
#include "tst_alertoutcome.moc"
