#include "models/traynotifier.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;

namespace {

/// The desktop notifications for a sequence of polls, as `poll:title`. A poll has one letter for each cluster: `.` healthy, `n` no node,
/// `d` no database.
QString notificationsAt(const QString &looks)
{
    TrayNotifier notifier;
    QStringList received;
    for (int number = 1; const QString &theme : looks.split(u' ')) {
        std::vector<ProbeResult> probes;
        for (char name = 'a'; const QChar letter : theme) {
            const QString id(QChar::fromLatin1(name++));
            probes.push_back({id, id,
                              letter == u'n'   ? HealthProblem::NoNode
                              : letter == u'd' ? HealthProblem::NoDatabase
                                               : HealthProblem::None});
        }
        for (const DesktopNotification &notification : notifier.update(probes))
            received.append(u"%1:%2%3"_s.arg(number).arg(notification.title, notification.state == State::Ok ? u" over"_s : QString()));
        ++number;
    }
    return received.join(u", "_s);
}

} // namespace

class tst_TrayNotifier : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void evaluate_data()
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
    void evaluate()
    {
        QFETCH(const QString, looks);
        QTEST(notificationsAt(looks), "rings");
    }

    void activeNotifications_dropClustersThatAreNoLongerMonitored()
    {
        TrayNotifier notifier;
        for (int look = 0; look < 2; ++look)
            std::ignore = notifier.update({{u"a"_s, u"a"_s, HealthProblem::NoDatabase}});
        QCOMPARE(notifier.activeNotifications().at(0).text, u"The database is unavailable."_s);

        QVERIFY(notifier.update({}).empty());
        QVERIFY(notifier.activeNotifications().empty());
    }
};

QTEST_APPLESS_MAIN(tst_TrayNotifier)
#include "tst_traynotifier.moc"
