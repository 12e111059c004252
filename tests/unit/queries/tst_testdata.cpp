#include "api/framejson.h"
#include "features/datasources/queries/testdata/csvframe.h"
#include "features/datasources/queries/testdata/scenario.h"
#include "features/datasources/queries/testdata/testdatabackend.h"
#include "support/jsontext.h"

#include <QTest>

#include <cmath>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

constexpr std::int64_t firstTime = 1'700'000'000'000;

DataQuery testQuery(const std::string &model, const std::string &refId = "A")
{
    DataQuery query;
    query.refId = refId;
    query.model = jsonText(model);
    query.range = {TimePoint(Millis(firstTime)), TimePoint(Millis(firstTime + 60'000))};
    query.interval = Millis(10'000);
    return query;
}

QueryResult ask(const std::string &model)
{
    std::vector<Millis> delays;
    TestDataBackend backend([](Millis, const std::function<void()> &job) { job(); }, [](const std::function<void()> &job) { job(); }, 1);
    return backend.query({}, {testQuery(model)}).result().at("A");
}

std::vector<double> numbersIn(const Frame &frame)
{
    return frame.fields.back().values.numbers();
}

} // namespace

class tst_TestData : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void csvMetricValues_spreadOverTheRange()
    {
        const auto result = ask("{'scenarioId':'csv_metric_values','stringInput':'1,20,null, 30,5,0'}");
        QVERIFY(!result.error);
        const Frame &frame = result.frames.at(0);
        for (std::size_t i = 0; i < 6; ++i)
            QCOMPARE(frame.fields[0].values.times()[i], firstTime + static_cast<std::int64_t>(i) * 12'000);
        QVERIFY(frame.fields[1].values.isNull(2));
        QCOMPARE(numbersIn(frame)[3], 30.0);
        QCOMPARE(ask("{'scenarioId':'csv_metric_values','stringInput':'LOW, null,HIGH'}").frames.at(0).fields[1].values.strings(), (std::vector<std::string>{"LOW", "", "HIGH"}));
        QVERIFY(ask("{'scenarioId':'csv_metric_values','stringInput':''}").frames.empty());
        QCOMPARE(numbersIn(ask("{'scenarioId':'csv_metric_values','stringInput':'7'}").frames.at(0)), std::vector<double>{7});
    }

    void randomWalk_stepsFromTheStart()
    {
        const auto result = ask("{'seriesCount':3,'labels':'n=$seriesIndex','min':'10','max':20,'startValue':15,'spread':50}");
        QCOMPARE(result.frames.size(), std::size_t(3));
        for (const Frame &frame : result.frames) {
            QCOMPARE(frame.rows(), std::size_t(6));
            QCOMPARE(frame.fields[0].values.times()[5], firstTime + 50'000);
            for (const double value : numbersIn(frame))
                QVERIFY(value >= 10 && value <= 20);
        }
        QCOMPARE(result.frames[2].name, std::string("A-series2"));
        QCOMPARE(*result.frames[2].fields[1].labels, (Labels{{"n", "2"}}));
        QCOMPARE(ask("{'drop':100}").frames.at(0).rows(), std::size_t(0));
    }

    void randomWalk_boundsWhatIsAsked()
    {
        QCOMPARE(ask("{'seriesCount':1e9}").frames.size(), std::size_t(100));
        auto query = testQuery("{}");
        query.interval = Millis(1);
        TestDataBackend backend({}, {}, 1);
        QCOMPARE(backend.query({}, {query}).result().at("A").frames.at(0).rows(), std::size_t(10'000));
    }

    void predictablePulse_isAlignedToTheEpoch()
    {
        const auto result = ask("{'scenarioId':'predictable_pulse','pulseWave':{'timeStep':10,'onCount':2,'onValue':5,'offCount':1,'offValue':1},"
                                "'alias':'load','labels':'job=api,instance=\\'a b\\''}");
        const Frame &frame = result.frames.at(0);
        QCOMPARE(frame.name, std::string("load"));
        QVERIFY(!frame.fields[0].config.intervalMs); // the wave's own step, not the query's: else panels would see gaps
        QCOMPARE(frame.rows(), std::size_t(6));
        for (std::size_t row = 0; row < frame.rows(); ++row)
            QCOMPARE(numbersIn(frame)[row], frame.fields[0].values.times()[row] / 1000 % 30 < 20 ? 5.0 : 1.0);
        QVERIFY(ask("{'scenarioId':'predictable_pulse','pulseWave':{'timeStep':0,'onCount':1}}").error);
        QVERIFY(ask("{'scenarioId':'predictable_pulse'}").error);
    }

    void predictableCsvWave_repeats()
    {
        const auto result = ask("{'scenarioId':'predictable_csv_wave','csvWave':[{'timeStep':10,'valuesCSV':'0,1,2'},{'timeStep':20,'valuesCSV':'7','name':'b','labels':'x=y'}]}");
        const Frame &frame = result.frames.at(0);
        for (std::size_t row = 0; row < frame.rows(); ++row) {
            const std::int64_t step = frame.fields[0].values.times()[row] / 1000 % 30 / 10;
            QCOMPARE(numbersIn(frame)[row], static_cast<double>(step));
        }
        QCOMPARE(result.frames.at(1).name, std::string("b"));
        QCOMPARE(*result.frames.at(1).fields[1].labels, (Labels{{"x", "y"}}));
    }

    void csvContent_getsTypedColumns()
    {
        const auto frame = frameFromCsv("name,size,ok,at,none\nalpha,1.5,true,2024-05-01T10:00:00Z,\n\"be,\"\"ta\",2,false,2024-05-01,null\n\n");
        QVERIFY(frame);
        QCOMPARE(frame->fields[0].values.strings(), (std::vector<std::string>{"alpha", "be,\"ta"}));
        QCOMPARE(frame->fields[1].values.numbers(), (std::vector<double>{1.5, 2}));
        QCOMPARE(frame->fields[2].values.booleans(), (std::vector<std::uint8_t>{1, 0}));
        QCOMPARE(frame->fields[3].values.times()[1], 1714521600000);
        QVERIFY(frame->fields[4].values.isNull(0) && frame->fields[4].values.isNull(1));
        QCOMPARE(frameFromCsv("Start Time,v\n1700000000000,1\n,2\n1e300,3\n")->fields[0].values, frameFromCsv("at,v\n2023-11-14T22:13:20Z,1\n,2\n,3\n")->fields[0].values);
        QVERIFY(!frameFromCsv("a\n1,2\n"));
        QVERIFY(frameFromCsv("  ")->fields.empty());
        QVERIFY(frameFromCsv("a,b\n1\n")->fields[1].values.isNull(0));
    }

    void csvIsReadAsSpreadsheetsSaveIt()
    {
        const auto plain = frameFromCsv("time,value,ok\n2024-05-31T14:30:00Z,1.5,true\n2024-06-01,2,false\n");
        for (const char *saved : {"time;value;ok\r\n31.05.2024 14:30;1,5;TRUE\r\n01.06.2024;2;FALSE\r\n",
                                  "\xEF\xBB\xBFtime\tvalue\tok\n2024/05/31 14:30:00\t1.5\ttrue\n2024/06/01\t2\tfalse",
                                  "\rtime,value,ok\r5/31/2024 2:30 PM,1.5,true\r6/1/2024,2,false\r",
                                  "sep=|\ntime|value|ok\n31/05/2024 14:30|1.5|true\n01/06/2024|2|false\n"})
            QVERIFY2(frameFromCsv(saved).value_or(Frame()) == *plain, saved);
        QCOMPARE(frameFromCsv("a;b,c\n1,2\n")->fields[0].name, "a;b");
    }

    void csvNumbersFollowTheNotationOfTheirFile()
    {
        const std::tuple<const char *, double, std::size_t> cases[] = {{"a;b\n1.200;2,5", 1200, 0},
                                                                       {"a;b\n1.200;x\n2,5;y", 1200, 0},
                                                                       {"a;b\n1.200;2.5", 1.2, 0},
                                                                       {"a;b\n1.200;x", 1.2, 1},
                                                                       {"a;b\n1,200;x", 1.2, 1},
                                                                       {"a;b\n0.200;2,5", 0.2, 0},
                                                                       {"a;b\n1.234.567,5;x", 1234567.5, 0},
                                                                       {"a;b\n1\u202f234,5;x", 1234.5, 0},
                                                                       {"a;b\n1'234.5;x", 1234.5, 0},
                                                                       {"a;b\n1,5E+3;x", 1500, 0},
                                                                       {"a,b\n1.200,x", 1.2, 0},
                                                                       {"a,b\n\u22123.5,x", -3.5, 0},
                                                                       {"a,b\n\"1,234.5\",x", 1234.5, 0},
                                                                       {"a,b\n\"12,34,567\",x", 1234567, 0},
                                                                       {"a,b\n\"1,200\",2.5", 1200, 0},
                                                                       {"a,b\n1.200,\"2,5\"", 1200, 1},
                                                                       {"a\tb\n1,200\tx", 1200, 1},
                                                                       {"a\tb\n1,200\t2,5", 1.2, 0},
                                                                       {"a,b\n1.200,192.168.100.200", 1.2, 0}};
        for (const auto &[text, first, notices] : cases) {
            const Frame frame = frameFromCsv(text).value();
            QVERIFY2(frame.fields[0].type() == FieldType::Number && frame.fields[0].values.numbers()[0] == first, text);
            QVERIFY2(frame.meta.notices.size() == notices, text);
        }
        for (const char *text : {"a\n192.168.100.200", "a\n1.2.3", "a\n1.20.300", "a\n030 123 456", "a;b\n1.5;x\n1,5;y"})
            QVERIFY2(frameFromCsv(text)->fields[0].type() == FieldType::String, text);
    }

    void csvThatMayBeMeantOtherwiseIsRefusedOrGetsANotice()
    {
        QVERIFY(frameFromCsv("Sales,,\nday,a,b\n1,2,3\n").error().detail.contains(u"title"));
        QVERIFY(frameFromCsv("a,b\n\"1,2\n").error().detail.contains(u"never closed"));
        for (const char *text : {"Sales\nday;a\n1;2\n", "date,a\n5/1/2024,1\n", "Time,a\n01-May-24,1\n", "a;b\n1.5;x\n1,5;y"})
            QVERIFY2(frameFromCsv(text)->meta.notices.size() == 1, text);
    }

    void anUnknownScenario_isNamedInAPanel()
    {
        const auto result = ask("{'scenarioId':'no-such-scenario'}");
        QVERIFY(result.error && result.error->detail.contains(u"no-such-scenario"_s));
    }

    void scenarios_data()
    {
        QTest::addColumn<QByteArray>("scenario");
        QTest::addColumn<int>("frames");
        QTest::addColumn<int>("fields");
        QTest::newRow("table") << "table_static"_ba << 1 << 4;
        QTest::newRow("walk table") << "random_walk_table"_ba << 1 << 5;
        QTest::newRow("exponential heatmap") << "exponential_heatmap_bucket_data"_ba << 1 << 11;
        QTest::newRow("linear heatmap") << "linear_heatmap_bucket_data"_ba << 1 << 11;
        QTest::newRow("none") << "no_data_points"_ba << 0 << 0;
        QTest::newRow("outside") << "datapoints_outside_range"_ba << 1 << 2;
        QTest::newRow("logs") << "logs"_ba << 1 << 4;
        QTest::newRow("node graph") << "node_graph"_ba << 2 << 5;
        QTest::newRow("slow") << "slow_query"_ba << 1 << 2;
    }
    void scenarios()
    {
        QFETCH(QByteArray, scenario);
        QFETCH(int, frames);
        QFETCH(int, fields);
        const auto result = ask("{'scenarioId':'" + scenario.toStdString() + "'}");
        QVERIFY(!result.error);
        QCOMPARE(static_cast<int>(result.frames.size()), frames);
        if (frames > 0) {
            QCOMPARE(static_cast<int>(result.frames[0].fields.size()), fields);
            for (const Field &field : result.frames[0].fields)
                QCOMPARE(field.values.size(), result.frames[0].rows());
        }
    }

    void errors_standBesideFrames()
    {
        const auto both = ask("{'scenarioId':'random_walk_with_error'}");
        QVERIFY(both.error->detail.startsWith(u"this is an error"_s));
        QCOMPARE(both.frames.size(), std::size_t(1));
        QCOMPARE(ask("{'scenarioId':'server_error_500'}").error->code, ErrorCode::Internal);
        QVERIFY(!ask("{'scenarioId':'server_error_500','stringInput':'1,2'}").error);
    }

    void rawFrame_givesTheFramesOfTheText()
    {
        const auto result = ask("{'scenarioId':'raw_frame','rawFrameContent':'[{\\'schema\\':{\\'fields\\':[{\\'name\\':\\'x\\',\\'type\\':\\'number\\'}]},"
                                "\\'data\\':{\\'values\\':[[1,2]]}}]'}");
        QVERIFY(!result.error);
        QCOMPARE(numbersIn(result.frames.at(0)), (std::vector<double>{1, 2}));
        QVERIFY(ask("{'scenarioId':'raw_frame','rawFrameContent':'{}'}").error);
        const auto held = ask("{'scenarioId':'raw_frame','rawFrameContent':'[{\\'fields\\':[{\\'name\\':\\'Time\\',\\'values\\':[5]},{\\'name\\':\\'x\\',\\'values\\':[7],\\'config\\':{\\'unit\\':\\'s\\'}}]}]'}");
        QCOMPARE(held.frames.at(0).fields[0].values, Column::times({5}));
        QCOMPARE(held.frames.at(0).fields[1].config.unit, std::string("s"));
    }

    void slowQuery_waitsAsLongAsItSays()
    {
        Millis waited{0};
        TestDataBackend backend([&](Millis delay, const std::function<void()> &job) { waited = delay; job(); }, [](const std::function<void()> &job) { job(); }, 1);
        QCOMPARE(backend.query({}, {testQuery("{'scenarioId':'slow_query','stringInput':'2s'}"), testQuery("{}", "B")}).result().size(),
                 std::size_t(2));
        QCOMPARE(waited, Millis(2'000));
        backend.query({}, {testQuery("{'scenarioId':'slow_query','stringInput':'2d'}")}).waitForFinished();
        QCOMPARE(waited, Millis(30'000));
    }

    void variableValues_walkATree()
    {
        TestDataBackend backend({}, {}, 1);
        const auto values = [&backend](const char *query) {
            std::string text;
            const auto found = backend.variableValues({}, jsonText(query), {}).result();
            for (const std::string &value : *found)
                text += value + ' ';
            return text;
        };
        QCOMPARE(values("'*'"), std::string("A B C D E F G H "));
        QCOMPARE(values("'A.AB.*'"), std::string("ABA ABB ABC ABD ABE ABF ABG ABH "));
        QCOMPARE(values("'B.{BA,BH}.*'").size(), std::size_t(16 * 4));
        QCOMPARE(values("'C'"), std::string("CA CB CC CD CE CF CG CH "));
        QCOMPARE(values("{'scenarioId':'variables-query','stringInput':'H.HA.x'}"), std::string());
        QCOMPARE(values("'value.1'"), std::string("value.1 "));
    }

    void scenariosJson_isValid()
    {
        const std::string text = TestDataBackend::scenariosJson();
        const auto document = JsonDocument::parse(text);
        QVERIFY(document);
        QCOMPARE(document->root().elements().front()["id"].string(), std::string_view("random_walk"));
    }

    void randomWalk_speed()
    {
        auto query = testQuery(
            "{'refId':'A','datasource':{'type':'testdata','uid':'bench'},'scenarioId':'random_walk','intervalMs':15000,'maxDataPoints':500}");
        query.range.to = query.range.from + Millis(3'600'000);
        query.interval = Millis(15'000);
        TestDataBackend backend({}, {}, 1);
        QBENCHMARK {
            const auto results = backend.query({}, {query}).result();
            std::string text;
            JsonWriter writer(text);
            writeFrame(writer, results.at("A").frames.at(0));
            QVERIFY(text.size() > 4000);
        }
    }
};

QTEST_APPLESS_MAIN(tst_TestData)
#include "tst_testdata.moc"
