#include "base/json.h"
#include "frames/fieldnames.h"
#include "frames/transformations.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

Column columnIn(const JsonValue &json)
{
    const std::string_view type = json["type"].string();
    Column column(type == "time" ? FieldType::Time : type == "number" ? FieldType::Number : type == "boolean" ? FieldType::Boolean : FieldType::String);
    for (const JsonValue &value : json["values"].elements()) {
        if (value.isNull())
            column.appendNull();
        else if (type == "time")
            column.append(static_cast<std::int64_t>(value.integer()));
        else if (type == "number")
            column.append(value.number());
        else if (type == "boolean")
            column.append(value.boolean());
        else
            column.append(std::string(value.string()));
    }
    return column;
}

Frames framesIn(const JsonValue &json)
{
    Frames frames;
    for (const JsonValue &one : json.elements()) {
        Frame frame;
        frame.refId = one["refId"].string();
        frame.name = one["name"].string();
        for (const JsonValue &field : one["fields"].elements()) {
            Field read;
            read.name = field["name"].string();
            read.values = columnIn(field);
            read.config.displayNameFromDS = field["title"].string();
            if (field["labels"].isObject()) {
                read.labels.emplace();
                for (const auto &[name, value] : field["labels"].members())
                    read.labels->emplace(name, value.string());
            }
            frame.fields.push_back(std::move(read));
        }
        frames.push_back(std::move(frame));
    }
    return frames;
}

void writeCell(JsonWriter &writer, const Column &column, std::size_t row)
{
    if (column.isNull(row))
        writer.null();
    else if (column.type() == FieldType::Time)
        writer.value(static_cast<qint64>(column.times()[row]));
    else if (column.type() == FieldType::Number)
        writer.value(column.numbers()[row]);
    else if (column.type() == FieldType::Boolean)
        writer.value(column.booleans()[row] != 0);
    else
        writer.value(column.strings()[row]);
}

/// `[{"names":[…],"types":[…],"values":[[…]]}]`, as the vectors have it.
std::string described(const Frames &frames)
{
    static constexpr const char *types[] = {"time", "number", "string", "boolean"};
    const auto names = fieldDisplayNames(frames);
    std::string text;
    JsonWriter writer(text);
    writer.beginArray();
    for (std::size_t i = 0; i < frames.size(); ++i) {
        writer.beginObject().key("names").beginArray();
        for (const std::string &name : names[i])
            writer.value(name);
        writer.endArray().key("types").beginArray();
        for (const Field &field : frames[i].fields)
            writer.value(types[static_cast<int>(field.type())]);
        writer.endArray().key("values").beginArray();
        for (const Field &field : frames[i].fields) {
            writer.beginArray();
            for (std::size_t row = 0; row < field.values.size(); ++row)
                writeCell(writer, field.values, row);
            writer.endArray();
        }
        writer.endArray().endObject();
    }
    writer.endArray();
    return text;
}

JsonDocument parsed(const std::string &text)
{
    return JsonDocument::parse(text).value();
}

JsonDocument vectors()
{
    QFile file(sourcePath(u"tests/vectors/transformations.json"));
    return file.open(QIODevice::ReadOnly) ? parsed(file.readAll().toStdString()) : parsed("[]");
}

Frame numbers(std::size_t rows, std::size_t fields)
{
    Frame frame;
    frame.refId = "A";
    std::vector<std::int64_t> times;
    for (std::size_t row = 0; row < rows; ++row)
        times.push_back(static_cast<std::int64_t>(row) * 1000);
    Field time;
    time.name = "Time";
    time.values = Column::times(times);
    frame.fields.push_back(time);
    for (std::size_t i = 0; i < fields; ++i) {
        Field field;
        field.name = "v" + std::to_string(i);
        field.values = Column::numbers(std::vector<double>(rows, static_cast<double>(i)));
        frame.fields.push_back(field);
    }
    return frame;
}

Frames ran(const Frames &frames, const std::string &steps, std::vector<Notice> &notices)
{
    const JsonDocument document = parsed(steps);
    return transformed(frames, document.root().elements(), {}, QTimeZone::utc(), notices);
}

} // namespace

class tst_Transformations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The first, middle and last value, from ASAP() of the npm package downsample 1.4.0, which Grafana interpolates.
    void smoothing_givesTheCurveOfGrafana()
    {
        struct Case
        {
            std::size_t rows, resolution, period;
            std::array<double, 3> expected;
        };
        for (const auto &[rows, resolution, period, expected] : std::vector<Case>{{5, 100, 3, {0, 12, 5}},
                                                                                  {5, 1, 3, {7, 7, 7}},
                                                                                  {100, 100, 2, {7.125, 48.0625, 7.125}},
                                                                                  {127, 100, 4, {10, 50.583333, 10.833333}},
                                                                                  {190, 100, 7, {14.052632, 55.684211, 15.368421}},
                                                                                  {1000, 100, 50, {79.44, 119.3095, 79.5}},
                                                                                  {1000, 1000, 24, {40.46875, 80.546875, 40.541667}},
                                                                                  {333, 50, 11, {19.7, 60.366667, 22.366667}}}) {
            Frame frame = numbers(rows, 1);
            for (std::size_t i = 0; i < rows; ++i)
                frame.fields[1].values.setNumber(
                    i, static_cast<double>(i % period * 3 + i * i * 7 % 11 + (i * 100 > rows * 40 && i * 100 < rows * 55 ? 40 : 0)));
            std::vector<Notice> notices;
            const Frames frames =
                ran({frame}, R"([{"id":"smoothing","options":{"resolution":)" + std::to_string(resolution) + "}}]", notices);
            QCOMPARE(fieldDisplayNames(frames).at(1).at(1), std::string("Smoothed v0"));
            const std::vector<double> &values = frames[1].fields[1].values.numbers();
            const std::array actual{values.front(), values[rows / 2], values.back()};
            for (std::size_t i = 0; i < actual.size(); ++i)
                QVERIFY2(std::abs(actual[i] - expected[i]) < 1e-5,
                         qPrintable(u"%1 rows: %2, not %3"_s.arg(rows).arg(actual[i]).arg(expected[i])));
        }
    }

    void regression_isNamedAfterItsModelAndReachesOverRowsWithoutY()
    {
        const JsonDocument input =
            parsed(R"([{"fields":[{"name":"x","type":"number","values":[0,1,4]},{"name":"y","type":"number","values":[1,3,null]}]}])");
        std::vector<Notice> notices;
        const Frames line = ran(framesIn(input.root()), R"([{"id":"regression","options":{"predictionCount":3}}])", notices);
        QCOMPARE(fieldDisplayNames(line).at(1).at(1), std::string("Linear regression y"));
        QCOMPARE(line[1].fields[0].values.numbers(), (std::vector<double>{0, 2, 4}));
        QCOMPARE(line[1].fields[1].values.numbers().back(), 9.0);
        const Frames cubic =
            ran(framesIn(input.root()), R"([{"id":"regression","options":{"modelType":"polynomial","degree":3}}])", notices);
        QCOMPARE(cubic.at(1).name, std::string("Cubic polynomial regression"));
    }

    void spatial_givesEachRowAHeadingAndSkipsFramesWithoutPlaces()
    {
        const JsonDocument input =
            parsed(R"([{"fields":[{"name":"lat","type":"number","values":[50,60]},{"name":"lon","type":"number","values":[0,10]}]},
                                              {"fields":[{"name":"a","type":"number","values":[1]}]}])");
        std::vector<Notice> notices;
        const Frames frames = ran(framesIn(input.root()), R"([{"id":"spatial","options":{"action":"calculate"}}])", notices);
        QVERIFY(notices.empty());
        const Field &heading = frames.at(0).fields.at(2);
        QCOMPARE(heading.values.numbers().front(), 45.0);
        QCOMPARE(heading.values.numbers().back(), 45.0);
        QCOMPARE(heading.config.unit, std::string("degree"));
    }

    void transformed_matchesTheVectors_data()
    {
        QTest::addColumn<int>("index");
        const JsonDocument document = vectors();
        int index = 0;
        for (const JsonValue &vector : document.root().elements())
            QTest::newRow(qPrintable(vector["name"].text())) << index++;
        QVERIFY(index > 50);
    }
    void transformed_matchesTheVectors()
    {
        QFETCH(int, index);
        const JsonDocument document = vectors();
        const JsonValue vector = document.root().elements().at(static_cast<std::size_t>(index));
        const Frames input = framesIn(vector["frames"]);
        const std::string before = described(input);
        std::vector<Notice> notices;

        const Frames output = transformed(input, vector["steps"].elements(), {}, QTimeZone::utc(), notices);

        QCOMPARE(described(output), vector["expected"].json());
        QCOMPARE(described(input), before); // a stage never changes its input
        QCOMPARE(notices.size(), vector["notices"].size());
        for (std::size_t i = 0; i < notices.size(); ++i)
            QCOMPARE(notices[i].text.toStdString(), std::string(vector["notices"].elements()[i].string()));
    }

    void transformed_replacesVariables()
    {
        const JsonDocument steps = parsed(R"([{"id":"organize","options":{"renameByName":{"v0":"$name"}}}])");
        std::vector<Notice> notices;
        const Frames frames = transformed({numbers(1, 1)}, steps.root().elements(), [](std::string_view text) { return text == "$name" ? std::string("CPU") : std::string(text); }, QTimeZone::utc(), notices);
        QCOMPARE(fieldDisplayNames(frames).at(0).at(1), std::string("CPU"));
    }

    void transformed_refusesWhatWouldBeTooLarge()
    {
        Frames frames;
        for (int i = 0; i < 60; ++i) {
            frames.push_back(numbers(1000, 20));
            std::vector<std::int64_t> times;
            for (int row = 0; row < 1000; ++row)
                times.push_back(row * 1000 + i); // no time in common
            frames.back().fields[0].values = Column::times(times);
        }
        std::vector<Notice> notices;
        const Frames result = ran(frames, R"([{"id":"joinByField","options":{}}])", notices);
        QCOMPARE(result.size(), frames.size());
        QCOMPARE(notices.size(), std::size_t(1));
        QVERIFY(notices[0].text.toStdString().find("the limit is 1000000 cells") != std::string::npos);
    }

    void joinByField_leavesASingleFrameAsItIs()
    {
        Frame frame;
        frame.fields = {{.name = "v", .values = Column::numbers({1, 2, 3})}, {.name = "host", .values = Column::strings({"a", "b", "a"})}};
        std::vector<Notice> notices;
        const Frames result = ran({frame}, R"([{"id":"joinByField","options":{"byField":"host"}}])", notices);
        QCOMPARE(result, Frames{frame});
    }

    void joinByField_keepsTheOrderOfTheFirstTable()
    {
        Frame values, zones;
        values.fields = {{.name = "host", .values = Column::strings({"a", "b", "a"})}, {.name = "v", .values = Column::numbers({1, 2, 3})}};
        zones.fields = {{.name = "host", .values = Column::strings({"b", "a"})}, {.name = "zone", .values = Column::strings({"us", "eu"})}};
        std::vector<Notice> notices;
        const Frames result = ran({values, zones}, R"([{"id":"joinByField","options":{"byField":"host","mode":"inner"}}])", notices);
        QCOMPARE(result[0].fields[1].values.numbers(), (std::vector<double>{1, 2, 3}));
        QCOMPARE(result[0].fields[2].values.strings(), (std::vector<std::string>{"eu", "us", "eu"}));
    }

    void filters_knowFieldsByTheirOwnNamesToo()
    {
        for (const char *step : {R"([{"id":"concatenate","options":{}},{"id":"filterFieldsByName","options":{"exclude":{"names":["Time"]}}}])",
                                 R"([{"id":"concatenate","options":{}},{"id":"organize","options":{"excludeByName":{"Time":true}}}])"}) {
            std::vector<Notice> notices;
            const Frames result = ran({numbers(2, 1), numbers(2, 1)}, step, notices); // they are shown as Time 1 and Time 2
            QCOMPARE(result[0].fields.size(), std::size_t(2));
        }
    }

    void values_areConvertedAndFormatted_data()
    {
        QTest::addColumn<QByteArray>("step");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const char *step, const char *expected) { QTest::newRow(name) << QByteArray(step) << QByteArray(expected); };
        row("day of a time", R"({"id":"convertFieldType","options":{"conversions":[{"targetField":"Time","destinationType":"string","dateFormat":"YYYY-MM-DD"}]}})", "2023-11-14");
        row("time as text", R"({"id":"convertFieldType","options":{"conversions":[{"targetField":"Time","destinationType":"string"}]}})", "2023-11-14T22:13:20+00:00");
        row("seconds", R"({"id":"convertFieldType","options":{"conversions":[{"targetField":"seconds","destinationType":"time","dateFormat":"X"}]}})", "1700000000000");
        row("date", R"({"id":"convertFieldType","options":{"conversions":[{"targetField":"date","destinationType":"time","dateFormat":"DD.MM.YYYY"}]}})", "1699920000000");
        row("thousands", R"({"id":"convertFieldType","options":{"conversions":[{"targetField":"much","destinationType":"number"}]}})", "1234.5");
        row("no number", R"({"id":"convertFieldType","options":{"conversions":[{"targetField":"words","destinationType":"number"}]}})", "null");
        row("formatTime", R"({"id":"formatTime","options":{"timeField":"Time","outputFormat":"HH:mm","timezone":"Europe/Berlin"}})", "23:13");
        row("upper case", R"({"id":"formatString","options":{"stringField":"words"}})", "3 BIG WORDS");
        row("camel case", R"({"id":"formatString","options":{"stringField":"words","outputFormat":"Camel Case"}})", "3BigWords");
        row("substring", R"({"id":"formatString","options":{"stringField":"words","outputFormat":"Substring","substringStart":2,"substringEnd":5}})", "big");
    }
    void values_areConvertedAndFormatted()
    {
        QFETCH(QByteArray, step);
        QFETCH(QByteArray, expected);
        Frame frame;
        frame.fields = {{.name = "Time", .values = Column::times({1'700'000'000'000})}, {.name = "seconds", .values = Column::numbers({1'700'000'000})},
                        {.name = "date", .values = Column::strings({"14.11.2023"})}, {.name = "much", .values = Column::strings({"1,234.5"})},
                        {.name = "words", .values = Column::strings({"3 big words"})}};
        std::vector<Notice> notices;
        const Frame result = ran({frame}, "[" + step.toStdString() + "]", notices).at(0);
        std::string changed;
        JsonWriter writer(changed);
        for (std::size_t i = 0; i < frame.fields.size(); ++i) {
            if (result.fields[i] != frame.fields[i])
                writeCell(writer, result.fields[i].values, 0);
        }
        std::erase(changed, '"');
        QCOMPARE(changed, expected.toStdString());
        QVERIFY(notices.empty());
    }

    void windows_standBehindOrAroundTheirRow()
    {
        Frame frame;
        frame.fields = {{.name = "v", .values = Column::numbers({1, 3, 8, 4})}};
        const auto moving = [&frame](const std::string &alignment, const std::string &reducer) {
            std::vector<Notice> notices;
            return ran({frame}, R"([{"id":"calculateField","options":{"mode":"windowFunctions","window":{"field":"v","windowSize":3,"windowSizeMode":"fixed","windowAlignment":")" + alignment
                                + R"(","reducer":")" + reducer + R"("}}}])", notices)[0].fields.back();
        };
        QCOMPARE(moving("trailing", "mean").values.numbers(), (std::vector<double>{1, 2, 4, 5}));
        QCOMPARE(moving("centered", "mean").values.numbers(), (std::vector<double>{2, 4, 5, 6}));
        QCOMPARE(moving("centered", "mean").name, std::string("centered moving mean(v)"));
        QCOMPARE(moving("trailing", "variance").values.numbers()[1], 1.0);
    }

    void rowsToFields_takesSettingsFromColumnsNamedLikeThem()
    {
        Frame frame;
        frame.fields = {{.name = "Name", .values = Column::strings({"disk"})}, {.name = "Value", .values = Column::numbers({70})},
                        {.name = "Unit", .values = Column::strings({"percent"})}, {.name = "Max", .values = Column::numbers({100})},
                        {.name = "threshold1", .values = Column::numbers({80})}, {.name = "Host", .values = Column::strings({"a"})}};
        std::vector<Notice> notices;
        const Field disk = ran({frame}, R"([{"id":"rowsToFields","options":{}}])", notices)[0].fields.at(0);
        QCOMPARE(disk.config.unit, std::string("percent"));
        QCOMPARE(disk.config.max, std::optional(100.0));
        QVERIFY(disk.config.extraJson.find(R"("value":80)") != std::string::npos);
        QCOMPARE(disk.labels, std::optional(Labels{{"Host", "a"}}));
    }

    void stepsOfTheApplication_data()
    {
        QTest::addColumn<QByteArray>("steps");
        QTest::addColumn<QByteArray>("names");
        QTest::addColumn<QByteArray>("lastValues"); // of the last frame
        const auto row = [](const char *name, const char *steps, const char *names, const char *values) {
            QTest::newRow(name) << QByteArray(steps) << QByteArray(names) << QByteArray(values);
        };
        row("pairs", R"({"id":"extractFields","options":{"source":"line","replace":true}})", R"(["at","who","late","n"])",
            R"([["12:30",null],["a b",null],["",null],[null,"[5]"]])");
        row("paths",
            R"({"id":"extractFields","options":{"source":"line","replace":true,"format":"json","jsonPaths":[{"path":"n[0]","alias":"x"}]}})",
            R"(["x"])", R"([["Not Found","5"]])");
        row("delimiter", R"({"id":"extractFields","options":{"source":"tags","replace":true,"format":"delimiter"}})", R"(["p","q"])",
            "[[1,null],[1,1]]");
        row("long", R"({"id":"prepareTimeSeries","options":{"format":"long"}})", R"(["Time","v","dc","line","tags"])",
            R"([[1,2],[8,7],["eu","eu"],)");
        row("names of parts", R"({"id":"partitionByValues","options":{"fields":["tags"],"naming":{"asLabels":false,"withNames":true}}})",
            R"(["tags=q Time","tags=q line","tags=q v eu"])", "[[1],");
        row("parts of a renamed field",
            R"({"id":"organize","options":{"excludeByName":{"line":true,"Time":true},"renameByName":{"v eu":"load"}}},{"id":"partitionByValues","options":{"fields":["tags"]}})",
            "[\"load {dc=\\\"eu\\\", tags=\\\"q\\\"}\"]", "[[8]]");
        row("other columns are labels", R"({"id":"rowsToFields","options":{"mappings":[{"fieldName":"line","handlerKey":"__ignore"}]}})",
            R"(["p, q 2","q 1"])", "[[7],[8]]");
        row("a table is not a trend", R"({"id":"timeSeriesTable"})", R"(["Time","line","tags","v eu"])", "[[2,1],");
        row("the current name of a field is accepted too",
            R"({"id":"organize","options":{"renameByName":{"none":"x"}}},{"id":"labelsToFields"},{"id":"organize","options":{"renameByName":{"v":"w"}}})",
            R"(["Time","line","tags","w","dc"])", "[[2,1],");
    }
    void stepsOfTheApplication()
    {
        QFETCH(QByteArray, steps);
        QFETCH(QByteArray, names);
        QFETCH(QByteArray, lastValues);
        Frame frame;
        frame.fields = {{.name = "Time", .values = Column::times({2, 1})},
                        {.name = "line", .values = Column::strings({"at=12:30&who='a b' late", R"({"n":[5]})"})},
                        {.name = "tags", .values = Column::strings({"p, q", "q"})},
                        {.name = "v", .labels = Labels{{"dc", "eu"}}, .values = Column::numbers({7, 8})}};
        std::vector<Notice> notices;
        const JsonDocument result = parsed(described(ran({frame}, "[" + steps.toStdString() + "]", notices)));
        const JsonValue last = result.root().elements().back();
        QCOMPARE(last["names"].json(), names.toStdString());
        QCOMPARE(last["values"].json().substr(0, static_cast<std::size_t>(lastValues.size())), lastValues.toStdString());
        QVERIFY(notices.empty());
    }

    void configFromData_collectsThresholdsAndReadsNumbersFromStrings()
    {
        Frame config;
        config.refId = "config";
        config.fields = {{.name = "alarm", .values = Column::numbers({9})},
                         {.name = "threshold1", .values = Column::numbers({5})},
                         {.name = "Max", .values = Column::strings({"12"})}};
        std::vector<Notice> notices;
        const Frames result =
            ran({numbers(1, 1), config},
                R"([{"id":"configFromData","options":{"mappings":[)"
                R"({"fieldName":"alarm","handlerKey":"threshold1","handlerArguments":{"threshold":{"color":"purple"}}}]}}])",
                notices);
        QCOMPARE(result.at(0).fields[1].config.max, std::optional(12.0));
        QCOMPARE(parsed(result[0].fields[1].config.extraJson).root()["thresholds"]["steps"].json(),
                 std::string(R"([{"color":"red","value":5},{"color":"purple","value":9}])"));
    }

    void reduce_keepsNumbersBesideTimes()
    {
        std::vector<Notice> notices;
        const Frames result =
            ran({numbers(2, 1)}, R"([{"id":"reduce","options":{"reducers":["max"],"fields":{"id":"byRegexp","options":"/./"}}}])", notices);
        QCOMPARE(result[0].fields[1].values.numbers(), (std::vector<double>{1'000, 0}));
    }

    void transformed_stopsAfterFiftySteps()
    {
        std::string steps = "[";
        for (int i = 0; i < 60; ++i)
            steps += std::string(i ? "," : "") + R"({"id":"limit","options":{"limitField":5}})";
        std::vector<Notice> notices;
        ran({numbers(10, 1)}, steps + "]", notices);
        QCOMPARE(notices.size(), std::size_t(1));
    }

    void transformed_survivesAnyOptions()
    {
        const std::vector<std::string> odd{"null", "[]", "{}", "5", "\"x\"", R"({"fields":[1],"sort":"x","reducers":"a","filters":{},"binary":7,"include":3,"mode":"binary","byField":"nope"})",
                                           R"x({"fields":{"v0":{"operation":"groupby"}},"sort":[{}],"reducers":["max","nope"],"filters":[{}],"mode":"unary","conversions":[{}],"mappings":[{}],"include":{},"value":"x","source":"v0","format":"regexp","regExp":"(?<a>.)"})x"};
        const std::vector<Frames> inputs{{}, {Frame{}}, {numbers(0, 2)}, {numbers(3, 2), Frame{}, numbers(2, 1)}, {numbers(3, 0)}};
        for (const std::string_view id : knownTransformations()) {
            for (const std::string &options : odd) {
                for (const Frames &input : inputs) {
                    std::vector<Notice> notices;
                    const std::string before = described(input);
                    ran(input, R"([{"id":")" + std::string(id) + R"(","options":)" + options + "}]", notices);
                    QCOMPARE(described(input), before);
                }
            }
        }
    }
};

QTEST_APPLESS_MAIN(tst_Transformations)
#include "tst_transformations.moc"
