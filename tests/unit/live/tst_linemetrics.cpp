#include "features/operations/live/linemetrics.h"

#include <QTest>

using namespace mdash;

namespace {

constexpr TimePoint now{Millis(5'000)};

std::vector<std::string> namesOf(const Frame &frame)
{
    std::vector<std::string> names;
    for (const Field &field : frame.fields)
        names.push_back(field.name);
    return names;
}

} // namespace

class tst_linemetrics : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void labelsColumn_hasARowForEachLine()
    {
        const auto frames = readLineMetrics("# comment\ncpu,host=a,cell=1 load=1.5,up=true 2000000000\ncpu,host=b load=2i,name=\"x \\\"y\\\"\"\n\nmem free=3u 1000000\n",
                                            LineForm::LabelsColumn, now);
        QVERIFY(frames);
        QCOMPARE(frames->size(), std::size_t(2));
        const Frame &cpu = frames->front();
        QCOMPARE(namesOf(cpu), (std::vector<std::string>{"labels", "time", "load", "up", "name"}));
        QCOMPARE(cpu.fields[0].values.strings(), (std::vector<std::string>{"cell=1, host=a", "host=b"}));
        QCOMPARE(cpu.fields[1].values.times(), (std::vector<std::int64_t>{2'000, 5'000}));
        QCOMPARE(cpu.fields[2].values.numbers(), (std::vector<double>{1.5, 2}));
        QVERIFY(cpu.fields[3].values.isNull(1) && cpu.fields[4].values.isNull(0));
        QCOMPARE(cpu.fields[4].values.strings()[1], std::string("x \"y\""));
    }

    void wide_hasARowForEachTime()
    {
        const auto frames = readLineMetrics("cpu,host=a load=1 2000000\ncpu,host=b load=2 2000000\ncpu,host=a load=3 1000000", LineForm::Wide, now);
        QVERIFY(frames);
        const Frame &cpu = frames->front();
        QCOMPARE(namesOf(cpu), (std::vector<std::string>{"time", "load", "load"}));
        QCOMPARE(cpu.fields[0].values.times(), (std::vector<std::int64_t>{1, 2}));
        QCOMPARE(cpu.fields[1].labels.value().at("host"), std::string("a"));
        QCOMPARE(cpu.fields[1].values.numbers(), (std::vector<double>{3, 1}));
        QVERIFY(cpu.fields[2].values.isNull(0) && !cpu.fields[2].values.isNull(1));
    }

    void malformedLine_isNamed_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char *text : {"!!! not a line", "cpu", "cpu ", "cpu load", "cpu load=", "cpu load=x", "cpu load=1 time", "cpu load=1 1 2", "cpu,host load=1", ",a=b load=1",
                                 "cpu name=\"open", "cpu load=1 99999999999999999999"})
            QTest::newRow(text) << QByteArray(text);
    }
    void malformedLine_isNamed()
    {
        QFETCH(QByteArray, text);
        const auto frames = readLineMetrics("good value=1\n" + text.toStdString(), LineForm::LabelsColumn, now);
        QVERIFY(!frames);
        QVERIFY(frames.error().detail.startsWith(QStringLiteral("line 2:")));
    }

    void blanksAndLineBreaksInStrings_areAccepted()
    {
        const auto frames =
            readLineMetrics(" log  text=\"a\n# b\"\t1000000 \r\n \t\n  # note\nlog text=\"c\" ", LineForm::LabelsColumn, now);
        QVERIFY(frames);
        QCOMPARE(frames->front().fields[1].values.times(), (std::vector<std::int64_t>{1, 5'000}));
        QCOMPARE(frames->front().fields[2].values.strings(), (std::vector<std::string>{"a\n# b", "c"}));
        QVERIFY(readLineMetrics("log text=\"a\nb\"\nlog", LineForm::Wide, now).error().detail.startsWith(QStringLiteral("line 3:")));
    }

    void field_mayHaveAnyNameAndSeveralTypes()
    {
        const auto frames = readLineMetrics("ping time=5,labels=\"x\"\nping time=\"lost\"", LineForm::LabelsColumn, now);
        QVERIFY(frames);
        const Frame &ping = frames->front();
        QCOMPARE(namesOf(ping), (std::vector<std::string>{"labels", "time", "time", "labels", "time"}));
        QCOMPARE(ping.fields[2].values.numbers()[0], 5.0);
        QCOMPARE(ping.fields[4].values.strings()[1], std::string("lost"));
    }

    void repeatedField_hasItsLastValue()
    {
        const auto frames = readLineMetrics("cpu load=1,load=2", LineForm::LabelsColumn, now);
        QVERIFY(frames);
        QCOMPARE(frames->front().fields[2].values.numbers(), (std::vector<double>{2}));
    }
};

QTEST_APPLESS_MAIN(tst_linemetrics)
#include "tst_linemetrics.moc"
