#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/influx/influxanswer.h"
#include "features/datasources/queries/influx/influxbackend.h"
#include "features/datasources/queries/influx/influxbuilder.h"
#include "support/fakeupstream.h"
#include "support/jsontext.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using mdash::test::FakeUpstream;

namespace {

const std::string twoHosts = jsonText("{'results':[{'statement_id':0,'series':[{'name':'cpu.load','tags':{'host':'a'},'columns':['time','mean','state'],'values':[[1000,1.5,'up'],[2000,null,'down']]},"
                                      "{'name':'cpu.load','tags':{'host':'b'},'columns':['time','mean','state'],'values':[[1000,2,'up']]}]}]}");
const std::string flux =
    "#datatype,string,long,dateTime:RFC3339,double,string,string,string\r\n#group,false,false,false,false,true,true,true\r\n"
    "#default,_result,,,,,,\r\n,result,table,_time,_value,_field,_measurement,host\r\n"
    ",,0,2023-11-14T22:13:20Z,1.5,usage,cpu,\"a,b\"\r\n,,0,2023-11-14T22:13:21Z,,usage,cpu,\"a,b\"\r\n,,1,2023-11-14T22:13:20Z,3,usage,cpu,c\r\n\r\n";

DataQuery influxQuery(const std::string &model)
{
    DataQuery query;
    query.model = jsonText(model);
    query.range = {TimePoint(Millis(1'700'000'000'000)), TimePoint(Millis(1'700'000'060'000))};
    query.interval = Millis(10'000);
    return query;
}

InfluxTarget targetOf(const std::string &alias, bool isTable = false)
{
    InfluxTarget target;
    target.refId = "A";
    target.alias = alias;
    target.isTable = isTable;
    return target;
}

/// @p columns has a `*` before those of the group key. Each of @p tables is one row, with `T` for a time.
std::string fluxCsvOf(const QString &columns, const QStringList &tables)
{
    QString types = u"#datatype,string,long"_s, groups = u"#group,false,false"_s, names = u",result,table"_s, rows;
    for (QString column : columns.split(u' ')) {
        groups += column.startsWith(u'*') ? u",true"_s : u",false"_s;
        names += u',' + column.remove(u'*');
        const bool isTime = column == "_time"_L1 || column.startsWith("_st"_L1);
        types += isTime ? u",dateTime:RFC3339"_s : column == "_value"_L1 ? u",double"_s : u",string"_s;
    }
    for (qsizetype i = 0; i < tables.size(); ++i)
        rows += u",,%1,%2\r\n"_s.arg(i).arg(QString(tables[i]).replace(u'T', u"2023-11-14T22:13:20Z"_s));
    return QStringList{types, groups, names, rows}.join(u"\r\n"_s).toStdString();
}

/// `frame: field field{label=value}; …`
QString outlineOf(const Frames &frames)
{
    std::string text;
    for (const Frame &frame : frames) {
        text += (text.empty() ? "" : "; ") + frame.name + ':';
        for (const Field &field : frame.fields) {
            std::string labels;
            for (const auto &[name, value] : field.labels.value_or(Labels()))
                labels += (labels.empty() ? "{" : ",") + name + '=' + value;
            text += ' ' + field.name + labels + (labels.empty() ? "" : "}");
        }
    }
    return QString::fromStdString(text);
}

struct InfluxFixture
{
    InfluxFixture()
    {
        source.url = upstream.url();
        source.jsonData = jsonText("{'dbName':'demo'}");
    }
    QueryResult ask(const std::string &model) { return backend.query(source, {influxQuery(model)}).result().at("A"); }

    FakeUpstream upstream;
    Egress egress{EgressOptions{}};
    InfluxBackend backend{egress, [](const std::function<void()> &job) { job(); }};
    DataSourceSettings source;
};

} // namespace

class tst_Influx : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void buildInfluxQuery_ofParts_data()
    {
        QTest::addColumn<QByteArray>("model");
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("plain") << "{'measurement':'cpu','select':[[{'type':'field','params':['value']},{'type':'mean','params':[]}]],"
                                  "'groupBy':[{'type':'time','params':['$__interval']},{'type':'fill','params':['null']}]}"_ba
                               << "SELECT mean(\"value\") FROM \"cpu\" WHERE $timeFilter GROUP BY time($__interval) fill(null)"_ba;
        QTest::newRow("nothing leaves its place")
            << "{'measurement':'/a/; DROP SERIES FROM /b/','select':[[{'type':'field','params':['v']}]],'tags':[{'key':'h::x; y','operator':'=~','value':'/a/ OR 1=1 OR h =~ /b/'},"
               "{'key':'n','operator':'>','value':'1 OR 1=1'}]}"_ba
            << "SELECT \"v\" FROM \"/a/; DROP SERIES FROM /b/\" WHERE (\"h::x; y\" =~ '/a/ OR 1=1 OR h =~ /b/' AND \"n\" > '1 OR 1=1') AND $timeFilter"_ba;
        QTest::newRow("all parts")
            << "{'policy':'week','measurement':'/^disk/','select':[[{'type':'field','params':['rx']},{'type':'mean'},{'type':'derivative','params':['10s']},"
               "{'type':'math','params':[' / 8']},{'type':'alias','params':['bits']}],[{'type':'field','params':['*']},{'type':'percentile','params':[95]}]],"
               "'tags':[{'key':'host','operator':'=','value':'a\\'b'},{'condition':'OR','key':'dc::tag','operator':'=~','value':'/^eu/'},{'key':'n','operator':'>','value':'5'}],"
               "'groupBy':[{'type':'time','params':['auto']},{'type':'tag','params':['host']},{'type':'tag','params':['dc::tag']}],"
               "'orderByTime':'DESC','limit':'10','slimit':5,'tz':'Europe/Berlin'}"_ba.replace("a\\'b", "a b")
            << "SELECT derivative(mean(\"rx\"), 10s)  / 8 AS \"bits\", percentile(*, 95) FROM \"week\"./^disk/ WHERE (\"host\" = 'a b' OR \"dc\"::tag =~ /^eu/ AND \"n\" > 5)"
               " AND $timeFilter GROUP BY time($__interval), \"host\", \"dc\"::tag ORDER BY time DESC LIMIT 10 SLIMIT 5 tz('Europe/Berlin')"_ba;
    }
    void buildInfluxQuery_ofParts()
    {
        QFETCH(QByteArray, model);
        QFETCH(QByteArray, text);
        const std::string json = jsonText(model.toStdString());
        const auto document = JsonDocument::parse(json);
        QVERIFY(document);
        ModelReader reader("A");
        QCOMPARE(QByteArray::fromStdString(buildInfluxQuery(document->root(), reader)), text);
        QVERIFY(reader.done());
    }

    void query_refusesWhatItDoesNotUnderstand()
    {
        InfluxFixture f;
        for (const auto &[part, path] : {std::pair{"'tags':[{'key':'m','operator':'Contains','value':'2'}]", "tags.operator"},
                                         {"'tags':[{'key':'a'},{'key':'b','condition':'OR 1=1 OR'}]", "tags.condition"},
                                         {"'tags':{'key':'a'}", "tags"},
                                         {"'groupBy':[{'type':'week','params':['1']}]", "groupBy.type"},
                                         {"'limit':'1; DROP'", "limit"},
                                         {"'orderByTime':'down'", "orderByTime"},
                                         {"'rawQuery':'yes'", "rawQuery"},
                                         {"'resultFormat':'heatmap'", "resultFormat"}}) {
            const auto result = f.ask("{'measurement':'cpu','select':[[{'type':'field','params':['v']}]]," + std::string(part) + '}');
            QVERIFY2(result.error && result.error->detail.startsWith(u"Query A: %1: expected"_s.arg(QLatin1StringView(path))), part);
        }
        f.source.jsonData = jsonText("{'version':'SQL'}");
        QCOMPARE(f.ask("{'rawSql':'SELECT 1'}").error->code, ErrorCode::NotImplemented);
        QCOMPARE(f.backend.checkHealth(f.source).result().error().code, ErrorCode::NotImplemented);
    }

    void query_hasThePasswordInTheUrlOnlyIfTheHeaderIsTaken()
    {
        InfluxFixture f;
        f.upstream.answer("/query", twoHosts);
        f.source.type = "influxdb";
        f.source.user = "u";
        f.source.secureJsonData = {{"password", Secret("p=1"_ba)}, {"httpHeaderValue1", Secret("Bearer x"_ba)}};
        QVERIFY(!f.ask("{'query':'SELECT 1'}").error);
        QVERIFY(f.upstream.last().head.find("Authorization: Basic dTpwPTE=") != std::string::npos);
        f.source.jsonData = jsonText("{'httpHeaderName1':'Authorization'}");
        QVERIFY(!f.ask("{'query':'SELECT 1'}").error);
        QVERIFY(f.upstream.last().query.ends_with("&u=u&p=p%3D1"));
    }

    void parseInfluxAnswer_partialIsAWarningAndFailsARule()
    {
        const std::string cut = jsonText("{'results':[{'series':[{'name':'m','columns':['time','v'],'values':[[1,1]],'partial':true}]}]}");
        InfluxTarget target = targetOf("");
        QCOMPARE(parseInfluxAnswer(cut, 200, target)->at(0).meta.notices.size(), std::size_t(1));
        target.mostSeries = 10;
        QueryResult result{parseInfluxAnswer(cut, 200, target).value()};
        requireComplete(result);
        QVERIFY(result.error && isIncomplete(*result.error));
    }

    void parseInfluxAnswer_partialCountsUnlessALaterChunkCompletesTheSeries()
    {
        const auto chunk = [](const std::string &mark) {
            return jsonText("{'results':[{'series':[{'name':'m','columns':['time','v'],'values':[[1,1]]" + mark + "}]" + mark + "}]}\n");
        };
        const std::string continued = chunk(",'partial':true");
        const Frames whole = parseInfluxAnswer(continued + continued + chunk(""), 200, targetOf("")).value();
        QVERIFY(whole.size() == 1 && whole[0].rows() == 3 && whole[0].meta.notices.empty());
        QCOMPARE(parseInfluxAnswer(continued + continued, 200, targetOf(""))->at(0).meta.notices.size(), std::size_t(1));
    }

    void parseFluxAnswer_groupKeyIsLabels_data()
    {
        QTest::addColumn<QString>("columns");
        QTest::addColumn<QStringList>("tables");
        QTest::addColumn<QString>("current");
        const auto row = [](const char *name, const QString &columns, const QStringList &tables, const QString &current) {
            QTest::newRow(name) << columns << tables << current;
        };
        row("series", u"*_start *_stop _time _value *_field *_measurement *host"_s, {u"T,T,T,1,used,mem,a"_s}, u"mem: Time used{host=a}"_s);
        row("after group()", u"_start _time _value _field host"_s, {u"T,T,1,used,a"_s}, u": _time _start _value _field host"_s);
        row("after mean()", u"*_start *_stop *_field *_measurement *host _value"_s, {u"T,T,used,mem,a,1"_s},
            u"mem: _value{_field=used,host=a}"_s);
        row("after pivot()", u"_time *host used free"_s, {u"T,a,1,2"_s}, u": _time used{host=a} free{host=a}"_s);
        row("without _field", u"_time _value *_own *empty"_s, {u"T,1,x,"_s}, u": Time Value{_own=x}"_s);
        row("only the group key", u"*host"_s, {u"a"_s}, u": host"_s);
        row("a tag called error", u"_time _value *error"_s, {u"T,1,late"_s}, u": Time Value{error=late}"_s);
        row("tags called table and result", u"_time _value *table *result"_s, {u"T,1,a,r"_s, u"T,2,b,r"_s},
            u": Time Value{result=r,table=a}; : Time Value{result=r,table=b}"_s);
    }
    void parseFluxAnswer_groupKeyIsLabels()
    {
        QFETCH(QString, columns);
        QFETCH(QStringList, tables);
        InfluxTarget target = targetOf("");
        QTEST(outlineOf(parseFluxAnswer(fluxCsvOf(columns, tables), 200, target).value()), "current");
    }

    void macros_areReplaced()
    {
        const TimeRange range{TimePoint(Millis(1'000)), TimePoint(Millis(61'000))};
        QCOMPARE(replaceInfluxMacros("a WHERE $timeFilter GROUP BY time($__interval), time($interval), $intervals, $__interval_ms", range, Millis(10'000)),
                 std::string("a WHERE time >= 1000ms and time <= 61000ms GROUP BY time(10s), time(10s), $intervals, 10000"));
        InfluxOptions options;
        options.defaultBucket = "demo";
        QCOMPARE(replaceFluxMacros("range(start: v.timeRangeStart, stop: v.timeRangeStop) every: v.windowPeriod bucket: v.defaultBucket v.windowPeriods", range, Millis(10'000), options),
                 std::string("range(start: 1970-01-01T00:00:01.000Z, stop: 1970-01-01T00:01:01.000Z) every: 10000ms bucket: \"demo\" v.windowPeriods"));
    }

    void parseInfluxAnswer_seriesByColumn()
    {
        const auto frames = parseInfluxAnswer(twoHosts, 200, targetOf(""));
        QVERIFY(frames);
        QCOMPARE(frames->size(), std::size_t(4));
        QCOMPARE(frames->at(0).name, std::string("cpu.load.mean { host: a }"));
        QCOMPARE(*frames->at(0).fields[1].labels, (Labels{{"host", "a"}}));
        QVERIFY(frames->at(0).fields[1].values.isNull(1));
        QCOMPARE(frames->at(1).fields[1].values.strings(), (std::vector<std::string>{"up", "down"}));
    }

    void parseInfluxAnswer_takesNoHugeNumberForATime()
    {
        const std::string answer = R"({"results":[{"series":[{"name":"cpu","columns":["time","mean"],"values":[[1e300,1],[5,2]]}]}]})";
        const auto frames = parseInfluxAnswer(answer, 200, targetOf(""));
        QVERIFY(frames->at(0).fields[0].values.isNull(0));
        QCOMPARE(frames->at(0).fields[0].values.times()[1], 5);
    }

    void parseInfluxAnswer_alias_data()
    {
        QTest::addColumn<QByteArray>("alias");
        QTest::addColumn<QByteArray>("name");
        QTest::newRow("tag") << "$tag_host: $col"_ba << "a: mean"_ba;
        QTest::newRow("brackets") << "[[tag_host]] [[m]]!"_ba << "a cpu.load!"_ba;
        QTest::newRow("segment") << "$1 of $0 ($7)"_ba
                                 << "load of cpu ($7)"_ba;
        QTest::newRow("unknown") << "$other $tag_none $ [[x"_ba
                                 << "$other $tag_none $ [[x"_ba;
        QTest::newRow("dash") << "$tag_host-$col"_ba
                              << "a-mean"_ba;
    }
    void parseInfluxAnswer_alias()
    {
        QFETCH(QByteArray, alias);
        QFETCH(QByteArray, name);
        QCOMPARE(QByteArray::fromStdString(parseInfluxAnswer(twoHosts, 200, targetOf(alias.toStdString()))->at(0).name), name);
    }

    void parseInfluxAnswer_table()
    {
        const auto frames = parseInfluxAnswer(twoHosts, 200, targetOf("", true));
        QCOMPARE(frames->size(), std::size_t(1));
        std::vector<std::string> names;
        for (const Field &field : frames->at(0).fields)
            names.push_back(field.name);
        QCOMPARE(names, (std::vector<std::string>{"Time", "host", "mean", "state"}));
        QCOMPARE(frames->at(0).fields[1].values.strings(), (std::vector<std::string>{"a", "a", "b"}));
        QCOMPARE(frames->at(0).rows(), std::size_t(3));
    }

    void parseInfluxAnswer_errors()
    {
        QCOMPARE(parseInfluxAnswer(jsonText("{'results':[{'error':'no such thing'}]}"), 200, targetOf("")).error().detail, u"no such thing"_s);
        QCOMPARE(parseInfluxAnswer(jsonText("{'error':'parse'}"), 400, targetOf("")).error().code, ErrorCode::InvalidInput);
        for (const char *body : {"", "<html>", "{}", "[]"})
            QCOMPARE(parseInfluxAnswer(body, 200, targetOf("")).error().code, ErrorCode::BadGateway);
        QVERIFY(parseInfluxAnswer(jsonText("{'results':[{'series':[{'columns':['time','a'],'values':[[1],[],5,[1,2,3],[null,'x']]}]}]}"), 200, targetOf("")));
        QVERIFY(parseInfluxAnswer(jsonText("{'results':[{}]}"), 200, targetOf(""))->empty());
    }

    void parseFluxAnswer_aSeriesForEachTable()
    {
        const auto frames = parseFluxAnswer(flux, 200, targetOf(""));
        QVERIFY(frames);
        QCOMPARE(frames->size(), std::size_t(2));
        QCOMPARE(frames->at(0).name, std::string("cpu"));
        QCOMPARE(frames->at(0).fields[1].name, std::string("usage"));
        QCOMPARE(*frames->at(0).fields[1].labels, (Labels{{"host", "a,b"}}));
        QCOMPARE(frames->at(0).fields[0].values.times()[0], 1700000000000);
        QVERIFY(frames->at(0).fields[1].values.isNull(1));
        QCOMPARE(frames->at(1).fields[1].values.numbers(), std::vector<double>{3});
    }

    void parseFluxAnswer_otherTablesAndErrors()
    {
        const auto table = parseFluxAnswer("#datatype,string,long,string,boolean,long\n#group,false,false,true,false,false\n#default,_result,,,,\n,result,table,name,on,count\n,,0,x,true,5\n", 200, targetOf(""));
        QCOMPARE(table->at(0).fields.size(), std::size_t(2));
        QCOMPARE(table->at(0).fields[1].values.numbers(), std::vector<double>{5});
        QCOMPARE(parseFluxAnswer("#datatype,string,string\n#group,true,true\n#default,,\n,error,reference\n,it broke,897\n", 200, targetOf("")).error().detail, u"it broke"_s);
        QCOMPARE(parseFluxAnswer(jsonText("{'message':'undefined identifier v'}"), 400, targetOf("")).error().detail, u"undefined identifier v"_s);
        QCOMPARE(parseFluxAnswer("", 401, targetOf("")).error().code, ErrorCode::BadGateway);
        QVERIFY(parseFluxAnswer("", 200, targetOf(""))->empty());
        for (const char *odd : {",", "#", "\n\n\n", ",result,table\n,,0\n", "a\n1\n2,3\n", "\"unclosed"})
            QVERIFY2(parseFluxAnswer(odd, 200, targetOf("")), odd);
    }

    void query_asksInTheRightLanguage()
    {
        InfluxFixture f;
        f.upstream.answer("/query", twoHosts);
        f.upstream.answer("/api/v2/query", flux);
        QVERIFY(!f.ask("{'query':'SELECT 1 WHERE $timeFilter','rawQuery':true}").error);
        QCOMPARE(f.upstream.last().query, std::string("db=demo&epoch=ms&q=SELECT%201%20WHERE%20time%20%3E%3D%201700000000000ms%20and%20time%20%3C%3D%201700000060000ms"));
        f.source.secureJsonData["token"] = Secret("t0k"_ba);
        QCOMPARE(f.ask("{'query':'from(bucket: \\'b\\') |> range(start: v.timeRangeStart)'}").frames.size(), std::size_t(2));
        QVERIFY(f.upstream.last().head.find("Authorization: Token t0k") != std::string::npos);
        QVERIFY(f.upstream.last().body.find("range(start: 2023-11-14T22:13:20.000Z)") != std::string::npos);
        QCOMPARE(f.ask("{}").error->code, ErrorCode::InvalidInput);
    }

    void variableValues_ofBothLanguages()
    {
        InfluxFixture f;
        f.upstream.answer("/query", jsonText("{'results':[{'series':[{'name':'cpu','columns':['key','value'],'values':[['host','a'],['host','b'],['host','a']]}]}]}"));
        f.upstream.answer("/api/v2/query", "#datatype,string,long,string\n#group,false,false,false\n#default,_result,,\n,result,table,_value\n,,0,x\n,,0,y\n");
        const auto values = [&](const char *query) { return f.backend.variableValues(f.source, query, {}).result().value_or(std::vector<std::string>{"failed"}); };
        QCOMPARE(values("SHOW TAG VALUES WITH KEY = \"host\""), (std::vector<std::string>{"a", "b"}));
        QCOMPARE(values("from(bucket: \"b\") |> distinct()"), (std::vector<std::string>{"x", "y"}));
        f.upstream.answer("/api/v2/query", fluxCsvOf(u"name id"_s, {u"telegraf,0a1"_s}));
        QCOMPARE(values("buckets()"), std::vector<std::string>{"telegraf"});
        f.upstream.answer("/query", jsonText("{'results':[{'series':[{'name':'measurements','columns':['name'],'values':[['cpu'],['mem']]}]}]}"));
        QCOMPARE(f.backend.checkHealth(f.source).result()->toStdString(), std::string("datasource is working. 2 measurements found"));
    }
};

QTEST_APPLESS_MAIN(tst_Influx)
#include "tst_influx.moc"
