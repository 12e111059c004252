#include "models/alarms.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;

namespace {

/// What rings at each of @p looks, as `look:title`. A look has a letter for each cluster: `.` well, `n` no node, `d` no database.
QString ringsAt(const QString &looks)
{
    Alarms alarms;
    QStringList heard;
    for (int number = 1; const QString &look : looks.split(u' ')) {
        std::vector<Sighting> sightings;
        for (char name = 'a'; const QChar letter : look) {
            const QString id(QChar::fromLatin1(name++));
            sightings.push_back({id, id, letter == u'n' ? Trouble::NoNode : letter == u'd' ? Trouble::NoDatabase : Trouble::None});
        }
        for (const Ring &ring : alarms.judge(sightings))
            heard.append(u"%1:%2%3"_s.arg(number).arg(ring.title, ring.state == State::Ok ? u" over"_s : QString()));
        ++number;
    }
    return heard.join(u", "_s);
}

} // namespace

class tst_Alarms : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void judge_data()
    {
        QTest::addColumn<QString>("looks");
        QTest::addColumn<QString>("rings");
        QTest::newRow("one bad look is nothing") << u". n . n ."_s << QString();
        QTest::newRow("once, and once when it is over") << u"n n n n . . ."_s << u"2:a, 6:a over"_s;
        QTest::newRow("another trouble rings again") << u"d d n n"_s << u"2:a, 4:a"_s;
        QTest::newRow("one of two") << u"n. n."_s << u"2:a"_s;
        QTest::newRow("all at once") << u".. nn nn nn .. .."_s << u"3:Local network problem, 5:Local network problem over"_s;
        QTest::newRow("cut in the middle of a look") << u"n. nn nn"_s << u"2:Local network problem"_s;
        QTest::newRow("one after the other") << u"n. n. nn nn"_s << u"2:a, 4:b"_s;
        QTest::newRow("one stays away") << u"nn nn n. n."_s << u"2:Local network problem, 3:Local network problem over, 4:a"_s;
        QTest::newRow("databases are not my network") << u"dd dd"_s << u"2:a, 2:b"_s;
    }
    void judge()
    {
        QFETCH(const QString, looks);
        QTEST(ringsAt(looks), "rings");
    }

    void standing_forgetsWhatIsNotWatchedAnyMore()
    {
        Alarms alarms;
        for (int look = 0; look < 2; ++look)
            std::ignore = alarms.judge({{u"a"_s, u"a"_s, Trouble::NoDatabase}});
        QCOMPARE(alarms.standing().at(0).text, u"The database is unavailable."_s);

        QVERIFY(alarms.judge({}).empty());
        QVERIFY(alarms.standing().empty());
    }
};

QTEST_APPLESS_MAIN(tst_Alarms)
#include "tst_alarms.moc"
