#include "features/datasources/queries/expressions/expressionengine.h"
#include "support/jsontext.h"

#include <QTest>

#include <cmath>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

DataQuery expression(const std::string &refId, const std::string &model)
{
    DataQuery query;
    query.refId = refId;
    query.datasourceUid = "__expr__";
    query.model = jsonText(model);
    query.range = {TimePoint(Millis(0)), TimePoint(Millis(60'000))};
    return query;
}

Frame seriesOf(std::vector<double> values, std::optional<Labels> labels = {})
{
    std::vector<std::int64_t> times;
    for (std::size_t i = 0; i < values.size(); ++i)
        times.push_back(static_cast<std::int64_t>(i) * 10'000);
    Frame frame;
    frame.fields = {{.name = "time", .labels = {}, .values = Column::times(times), .config = {}},
                    {.name = "value", .labels = std::move(labels), .values = Column::numbers(std::move(values)), .config = {}}};
    return frame;
}

QueryResults data(Frames frames)
{
    QueryResults results;
    results["A"].frames = std::move(frames);
    return results;
}

std::vector<double> numbers(const QueryResult &result)
{
    return result.frames.at(0).fields.back().values.numbers();
}

const char *classicAbove2 = "{'type':'classic_conditions','conditions':[{'type':'query','query':{'params':['A']},'reducer':{'type':'avg'},"
                            "'evaluator':{'type':'gt','params':[2]},'operator':{'type':'and'}}]}";

} // namespace

class tst_Expressions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void chain_runsInTheOrderOfNeed()
    {
        const auto results = evaluateExpressions({expression("C", "{'type':'math','expression':'$A / ${B}'}"),
                                                  expression("B", "{'type':'reduce','expression':'$A','reducer':'max'}"),
                                                  expression("D", "{'type':'threshold','expression':'C','conditions':[{'evaluator':{'type':'gt','params':[0.5]}}]}")},
                                                 data({seriesOf({1, 2, 4}, Labels{{"job", "api"}})}), {});
        QCOMPARE(numbers(results.at("C")), (std::vector<double>{0.25, 0.5, 1}));
        QCOMPARE(results.at("C").frames[0].fields[1].name, std::string("C"));
        QCOMPARE(*results.at("B").frames[0].fields[0].labels, (Labels{{"job", "api"}}));
        QCOMPARE(numbers(results.at("D")), (std::vector<double>{0, 0, 1}));
        QCOMPARE(results.at("A").frames.size(), std::size_t(1));
    }

    void hidden_areLeftOut()
    {
        const auto results = evaluateExpressions({expression("B", "{'type':'reduce','expression':'A','reducer':'sum'}")}, data({seriesOf({1, 2})}), {"A"});
        QCOMPARE(results.size(), std::size_t(1));
        QCOMPARE(numbers(results.at("B")), std::vector<double>{3});
    }

    void resample_usesTheQuerysRange()
    {
        const auto results = evaluateExpressions({expression("B", "{'type':'resample','expression':'A','window':'30s','downsampler':'sum','upsampler':'fillna'}")},
                                                 data({seriesOf({1, 2, 3, 4, 5, 6, 7})}), {});
        QCOMPARE(numbers(results.at("B")), (std::vector<double>{1, 9, 18}));
    }

    void errors_data()
    {
        QTest::addColumn<QByteArray>("model");
        QTest::addColumn<QString>("part");
        const auto row = [](const char *model, const char *part) { QTest::newRow(part) << QByteArray(model) << QString::fromLatin1(part); };
        row("{'type':'math','expression':'$B + 1'}", "expression 'B' cannot reference itself");
        row("{'type':'math','expression':'$Missing + 1'}", "unable to find dependent node 'Missing'");
        row("{'type':'math','expression':'1 +'}", "failed to parse expression 'B'");
        row("{'type':'no-such-kind','expression':'A'}", "type: 'no-such-kind' is not a recognized expression type");
        row("{'type':'sql','expression':'SELECT 1'}", "type: SQL expressions are not supported");
        row("{'type':'reduce','expression':'A','reducer':'nope'}", "reducer: expected one of sum, mean");
        row("{'type':'reduce','reducer':'sum'}", "expression: expected the name of a query or expression, got nothing");
        row("{'type':'reduce','expression':'A','reducer':'sum','settings':{'mode':'replaceNN'}}",
            "settings.replaceWithValue: expected a number");
        row("{'type':'reduce','expression':'A','reducer':'sum','settings':{'mode':'drop'}}",
            "settings.mode: expected one of strict, dropNN");
        row("{'type':'reduce','expression':'A','reducer':'sum','settings':'dropNN'}", "settings: expected an object");
        row("{'type':'resample','expression':'A','window':'x'}", "window: expected a duration such as 10s, got \"x\"");
        row("{'type':'resample','expression':'A','window':'1s','downsampler':'sum','upsampler':'no'}", "upsampler: expected one of pad");
        row("{'type':'resample','expression':'A','window':'1s','downsampler':'count','upsampler':'pad'}",
            "downsampler: expected one of sum");
        row("{'type':'threshold','expression':'A','conditions':[]}", "exactly one condition");
        row("{'type':'threshold','expression':'A','conditions':[{'evaluator':{'type':'within_range','params':[1]}}]}", "needs two numbers");
        row("{'type':'threshold','expression':'A','conditions':[{'evaluator':{'type':'above','params':[1]}}]}",
            "evaluator.type: expected one of gt");
        row("{'type':'threshold','expression':'A','conditions':[{'evaluator':{'type':'gt','params':['90%']}}]}",
            "conditions[0].evaluator.params[0]: expected a number, got \"90%\"");
        row("{'type':'threshold','expression':'A','conditions':[{'evaluator':{'type':'gt','params':[1]},'unloadEvaluator':{'type':'lt','params':[null]}}]}",
            "conditions[0].unloadEvaluator.params[0]: expected a number, got null");
        row("{'type':'classic_conditions'}", "expected at least one");
        row("{'type':'classic_conditions','conditions':[{'query':{'params':['A']},'evaluator':{'type':'no_value'}},"
            "{'query':{'params':['A']},'evaluator':{'type':'no_value'},'operator':{'type':'xor'}}]}",
            "conditions[1].operator.type: expected one of and, or, logic-or, got \"xor\"");
        row("{}", "no expression command type in query");
    }
    void errors()
    {
        QFETCH(QByteArray, model);
        QFETCH(QString, part);
        const auto results = evaluateExpressions({expression("B", model.toStdString())}, data({seriesOf({1, 2})}), {});
        QVERIFY(results.at("B").error);
        QVERIFY2(results.at("B").error->detail.contains(part), qPrintable(results.at("B").error->detail));
        QVERIFY(!results.at("A").error);
    }

    void otherTypes_areConvertedWhereThatIsUnambiguous()
    {
        const auto results = evaluateExpressions(
            {expression("B", "{'type':'reduce','expression':'A','reducer':'Last','settings':{'mode':'replaceNN','replaceWithValue':'91'}}"),
             expression("C", "{'type':'threshold','expression':'A','conditions':[{'evaluator':{'type':'gt','params':['90',null]}}]}"),
             expression("D", "{'type':'math','expression':1}")},
            data({seriesOf({1, 95, notANumber})}), {});
        QCOMPARE(numbers(results.at("B")), std::vector<double>{91});
        QCOMPARE(numbers(results.at("C")), (std::vector<double>{0, 1, 0}));
        QCOMPARE(numbers(results.at("D")), std::vector<double>{1});
    }

    void rowsOfTables_areSortedByTime()
    {
        Frame wide = seriesOf({99, 10});
        wide.fields[0].values = Column::times({5'000, 1'000});
        Frame withHosts = wide;
        withHosts.fields.push_back(plainField("host", Column::strings({"a", "a"})));
        for (const Frame &table : {wide, withHosts}) {
            const auto results =
                evaluateExpressions({expression("B", "{'type':'reduce','expression':'A','reducer':'last'}")}, data({table}), {});
            QCOMPARE(numbers(results.at("B")), std::vector<double>{99});
        }
    }

    void exemplars_areNoSeries()
    {
        Frame exemplars = seriesOf({500}, Labels{{"trace_id", "t"}});
        exemplars.meta.resultType = "exemplar";
        QCOMPARE(valuesOf({seriesOf({1}), exemplars}, "A")->values.size(), std::size_t(1));
    }

    void allSteps_shareOneMemoryBudget()
    {
        std::vector<DataQuery> steps;
        for (int i = 10; i < 30; ++i)
            steps.push_back(
                expression(std::to_string(i), "{'type':'resample','expression':'A','window':'1ms','downsampler':'sum','upsampler':'pad'}"));
        MemoryBudget::setLimits({.each = 4u << 20}); // each step has 60,001 points of 24 bytes
        const auto few = evaluateExpressions({steps.front()}, data({seriesOf({1})}), {});
        const auto many = evaluateExpressions(steps, data({seriesOf({1})}), {});
        MemoryBudget::setLimits({});
        QVERIFY(!few.at("10").error);
        QCOMPARE(many.at("29").error->detail,
                 u"The request needs more than 4 MiB of memory ([memory] request_limit_mb): query less data"_s);
    }

    void circles_areErrorsOnAllOfThem()
    {
        const auto results = evaluateExpressions({expression("B", "{'type':'math','expression':'$C'}"), expression("C", "{'type':'math','expression':'$D'}"),
                                                  expression("D", "{'type':'math','expression':'$B'}"), expression("E", "{'type':'math','expression':'$A + 1'}")},
                                                 data({seriesOf({1})}), {});
        for (const char *refId : {"B", "C", "D"})
            QVERIFY(results.at(refId).error);
        QVERIFY(!results.at("E").error);
    }

    void failedQueries_failWhatNeedsThem()
    {
        QueryResults failed;
        failed["A"].error = Error{ErrorCode::BadGateway, u"down"_s, {}, {}};
        const auto results = evaluateExpressions({expression("B", "{'type':'math','expression':'$A'}"), expression("C", "{'type':'math','expression':'$B'}")}, failed, {});
        QCOMPARE(results.at("A").error->detail, u"down"_s);
        QCOMPARE(results.at("B").error->detail, u"[sse.dependencyError] did not execute expression [B] due to a failure of the dependent expression or query [A]"_s);
        QVERIFY(results.at("C").error->detail.contains(u"query [B]"_s));
    }

    void dataWithoutNumbers_saysSo()
    {
        Frame texts;
        texts.fields = {{.name = "host", .labels = {}, .values = Column::strings({"a"}), .config = {}}};
        const auto results = evaluateExpressions({expression("B", "{'type':'math','expression':'$A'}")}, data({texts}), {});
        QVERIFY2(results.at("B").error->detail.contains(u"query A has no numeric column"_s), qPrintable(results.at("B").error->detail));
    }

    void classic_data()
    {
        QTest::addColumn<double>("value");
        QTest::addColumn<double>("expected");
        QTest::newRow("above") << 3.0 << 1.0;
        QTest::newRow("below") << 1.0 << 0.0;
    }
    void classic()
    {
        QFETCH(double, value);
        QFETCH(double, expected);
        const auto results = evaluateExpressions({expression("B", classicAbove2)}, data({seriesOf({value}, Labels{{"job", "a"}})}), {});
        QCOMPARE(numbers(results.at("B")), std::vector<double>{expected});
        QCOMPARE(results.at("B").frames[0].meta.customJson,
                 expected == 1 ? jsonText("[{'value':'3','metric':'value','labels':{'job':'a'}}]") : std::string("[]"));
    }

    void classic_withoutDataHasNoValue()
    {
        const auto results = evaluateExpressions({expression("B", classicAbove2)}, data({}), {});
        QVERIFY(results.at("B").frames.at(0).fields[0].values.isNull(0));
        QCOMPARE(results.at("B").frames.at(0).meta.customJson, jsonText("[{'value':'','metric':'NoData','labels':null}]"));
    }

    void classic_joinsFromLeftToRight()
    {
        const auto condition = [](const char *evaluator, const char *joiner) {
            return std::string("{'query':{'params':['A']},'reducer':{'type':'last'},'evaluator':") + evaluator + ",'operator':{'type':'" + joiner + "'}}";
        };
        const std::string yes = "{'type':'gt','params':[0]}", no = "{'type':'gt','params':[100]}";
        const auto value = [&](const std::string &conditions) {
            const auto results = evaluateExpressions({expression("B", "{'type':'classic_conditions','conditions':[" + conditions + "]}")}, data({seriesOf({5})}), {});
            return numbers(results.at("B")).at(0);
        };
        QCOMPARE(value(condition(no.c_str(), "and") + "," + condition(yes.c_str(), "or")), 1.0);
        QCOMPARE(value(condition(yes.c_str(), "or") + "," + condition(no.c_str(), "and")), 0.0);
        QCOMPARE(value(condition(yes.c_str(), "and") + "," + condition(yes.c_str(), "or") + "," + condition(no.c_str(), "and")), 0.0);
        QCOMPARE(value(condition("{'type':'no_value','params':[]}", "and")), 0.0);
        // logic-or ends the evaluation if what stands before it holds.
        QCOMPARE(value(condition(yes.c_str(), "and") + "," + condition(no.c_str(), "logic-or") + "," + condition(no.c_str(), "and")), 1.0);
        QCOMPARE(value(condition(no.c_str(), "and") + "," + condition(yes.c_str(), "logic-or") + "," + condition(no.c_str(), "and")), 0.0);
        QCOMPARE(value(condition(no.c_str(), "and") + "," + condition(yes.c_str(), "logic-or")), 1.0);
        for (const char *holds : {"'eq','params':[5]", "'ne','params':[4]", "'gte','params':['5']", "'lte','params':[5]",
                                  "'within_range_included','params':[9,5]", "'outside_range_included','params':[1,5]"})
            QVERIFY2(value(condition((std::string("{'type':") + holds + '}').c_str(), "and")) == 1.0, holds);
    }

    void valuesOf_shapes()
    {
        Frame table;
        table.fields = {{.name = "job", .labels = {}, .values = Column::strings({"a", "b"}), .config = {}},
                        {.name = "n", .labels = {}, .values = Column::numbers({1, 2}), .config = {}}};
        const auto rows = evaluateExpressions({expression("B", "{'type':'math','expression':'$A + 1'}")}, data({table}), {});
        QCOMPARE(rows.at("B").frames.size(), std::size_t(2));
        QCOMPARE(*rows.at("B").frames[1].fields[0].labels, (Labels{{"job", "b"}}));

        Frame sample = seriesOf({7}, Labels{{"x", "y"}});
        sample.meta.resultType = "vector";
        const auto number = evaluateExpressions({expression("B", "{'type':'math','expression':'$A + 1'}")}, data({sample}), {});
        QCOMPARE(number.at("B").frames[0].fields.size(), std::size_t(1));

        Frame lines = seriesOf({1, 2, 3});
        lines.fields.push_back({.name = "host", .labels = {}, .values = Column::strings({"a", "b", "a"}), .config = {}});
        const auto split = evaluateExpressions({expression("B", "{'type':'reduce','expression':'A','reducer':'sum'}")}, data({lines}), {});
        QCOMPARE(split.at("B").frames.size(), std::size_t(2));
        QCOMPARE(numbers(split.at("B")), std::vector<double>{4});

        Frame text;
        text.fields = {{.name = "s", .labels = {}, .values = Column::strings({"a"}), .config = {}}};
        QVERIFY(evaluateExpressions({expression("B", "{'type':'math','expression':'$A'}")}, data({text}), {}).at("B").error);
    }

    void strictSumOfAGap_isNotANumber()
    {
        Frame gap = seriesOf({1, 2, 3});
        gap.fields[1].values.setNull(1);
        const auto results = evaluateExpressions({expression("B", "{'type':'reduce','expression':'A','reducer':'sum'}")}, data({gap}), {});
        QVERIFY(std::isnan(numbers(results.at("B")).at(0)));
        QVERIFY(!results.at("B").frames[0].fields[0].values.isNull(0));
    }
};

QTEST_APPLESS_MAIN(tst_Expressions)
#include "tst_expressions.moc"
