#include "features/datasources/queries/loki/lokianswer.h"
#include "features/datasources/queries/loki/lokibackend.h"
#include "support/fakeupstream.h"
#include "support/jsontext.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::FakeUpstream;

namespace {

const std::string lines = jsonText("{'status':'success','data':{'resultType':'streams','result':[{'stream':{'job':'a'},'values':[['1700000002000000000','second'],"
                                   "['1700000001500000000','first']]},{'stream':{'job':'b'},'values':[['1700000003000000000','third']]}]}}");
const std::string logCounts =
    jsonText("{'status':'success','data':{'resultType':'matrix','result':[{'metric':{'job':'a'},'values':[[1700000000,'1']]}]}}");

DataQuery lokiQuery(const std::string &model)
{
    DataQuery query;
    query.model = jsonText(model);
    query.range = {TimePoint(Millis(1'700'000'000'000)), TimePoint(Millis(1'700'000'060'000))};
    query.interval = Millis(15'000);
    return query;
}

struct LokiFixture
{
    LokiFixture() { source.url = upstream.url(); }
    QueryResult ask(const std::string &model) { return backend.query(source, {lokiQuery(model)}).result().at("A"); }

    FakeUpstream upstream;
    Egress egress{EgressOptions{}};
    LokiBackend backend{egress, [](const std::function<void()> &job) { job(); }};
    DataSourceSettings source;
};

} // namespace

class tst_Loki : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void query_linesAreOneFrameLatestFirst()
    {
        LokiFixture f;
        f.upstream.answer("/loki/api/v1/query_range", lines);
        const auto result = f.ask("{'expr':'{job=~\\'.+\\'}','maxLines':50}");
        QVERIFY(!result.error);
        const Frame &frame = result.frames.at(0);
        QCOMPARE(frame.fields[2].values.strings(), (std::vector<std::string>{"third", "second", "first"}));
        QCOMPARE(frame.fields[1].values.times()[2], 1700000001500);
        QCOMPARE(frame.fields[0].values.strings()[0], jsonText("{'job':'b'}"));
        QCOMPARE(frame.fields[3].values.strings()[0], std::string("1700000003000000000"));
        QVERIFY(f.upstream.last().query.find("direction=backward&limit=50&start=1700000000000000000&end=1700000060000000000&step=15") != std::string::npos);
    }

    void query_forwardGoesTheOtherWay()
    {
        LokiFixture f;
        f.upstream.answer("/loki/api/v1/query_range", lines);
        QCOMPARE(f.ask("{'expr':'{}','direction':'forward'}").frames.at(0).fields[2].values.strings().front(), std::string("first"));
    }

    void query_numbersAreSeries()
    {
        LokiFixture f;
        f.upstream.answer("/loki/api/v1/query_range", logCounts);
        const auto result = f.ask("{'expr':'sum by (job) (rate({job=\\'a\\'}[$__interval]))','legendFormat':'{{job}}'}");
        QCOMPARE(result.frames.at(0).name, std::string("a"));
        QVERIFY(f.upstream.last().query.find("%5B15s%5D") != std::string::npos);
        f.upstream.answer("/loki/api/v1/query", logCounts);
        QVERIFY(!f.ask("{'expr':'x','queryType':'instant'}").error);
        QVERIFY(f.upstream.last().query.find("time=1700000060000000000") != std::string::npos);
    }

    /// The range is 60 s, the interval 15 s.
    void query_macrosAndSettingsAreLokis()
    {
        LokiFixture f;
        f.source.jsonData = jsonText("{'maxLines':'50'}");
        f.upstream.answer("/loki/api/v1/query_range", logCounts);
        f.upstream.answer("/loki/api/v1/query", logCounts);
        for (const auto &[model, sent] :
             {std::pair{"'expr':'$__auto','queryType':'instant'", "query=60s&direction=backward&limit=50&time="},
              {"'expr':'$__auto','instant':'true'", "query=60s&"},
              {"'expr':'$__auto','instant':true,'queryType':'range'", "query=15s&"},
              {"'expr':'$__auto','queryType':'randomWalk','resolution':'2'", "query=30s&"},
              {"'expr':'$__auto-${__interval}-$__interval_ms','step':'1h'", "query=1h-15s-15000&"},
              {"'expr':'$__auto','step':'10s','resolution':3", "query=30s&"},
              {"'expr':'$__auto','step':'$__range'", "query=1m&"},
              {"'expr':'$__range_s','maxLines':'7','direction':'FORWARD'", "query=60&direction=forward&limit=7&"}}) {
            QVERIFY2(!f.ask('{' + std::string(model) + '}').error, model);
            QVERIFY2(f.upstream.last().query.starts_with(sent), f.upstream.last().query.c_str());
        }
    }

    void query_refusesWhatItDoesNotUnderstand()
    {
        LokiFixture f;
        for (const std::string field : {"queryType", "direction", "step", "maxLines", "resolution", "instant"}) {
            const auto result = f.ask("{'expr':'x','" + field + "':'odd'}");
            QVERIFY2(result.error && result.error->detail.startsWith(QString::fromStdString("Query A: " + field + ": expected")),
                     field.c_str());
        }
    }

    void query_errorsAreLokisWords()
    {
        LokiFixture f;
        f.upstream.answer("/loki/api/v1/query_range", "parse error at line 1, col 2: syntax error\n", 400);
        QCOMPARE(f.ask("{'expr':'{'}").error->detail, u"parse error at line 1, col 2: syntax error"_s);
        f.upstream.answer("/loki/api/v1/query_range", "<html>", 200);
        QCOMPARE(f.ask("{'expr':'{}'}").error->code, ErrorCode::BadGateway);
        QCOMPARE(f.ask("{}").error->code, ErrorCode::InvalidInput);
    }

    void variableValues_knowsTheForms()
    {
        LokiFixture f;
        f.upstream.answer("/loki/api/v1/labels", jsonText("{'status':'success','data':['job']}"));
        f.upstream.answer("/loki/api/v1/label/job/values", jsonText("{'status':'success','data':['a','b']}"));
        const auto values = [&](const std::string &query) { return f.backend.variableValues(f.source, jsonText(query), {}).result().value_or(std::vector<std::string>{"failed"}); };
        QCOMPARE(values("label_names()"), std::vector<std::string>{"job"});
        QCOMPARE(values("label_values({x='y'}, job)"), (std::vector<std::string>{"a", "b"}));
        QVERIFY(f.upstream.last().query.find("query=%7Bx%3D%22y%22%7D") != std::string::npos);
        QCOMPARE(values("{'type':1,'label':'job','stream':''}"), (std::vector<std::string>{"a", "b"}));
        QCOMPARE(values("query_result(x)"), std::vector<std::string>{"failed"});
        QCOMPARE(f.backend.checkHealth(f.source).result()->toStdString(), std::string("Data source successfully connected."));
    }
};

QTEST_APPLESS_MAIN(tst_Loki)
#include "tst_loki.moc"
