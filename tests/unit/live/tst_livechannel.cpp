#include "features/operations/live/livechannel.h"

#include <QTest>

using namespace mdash;

class tst_livechannel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parseName_acceptsWhatIsWellFormed_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<bool>("isGood");
        QTest::newRow("dashboard") << QByteArray("1/grafana/dashboard/uid/abc") << true;
        QTest::newRow("stream") << QByteArray("23/stream/cpu/load.avg=1") << true;
        QTest::newRow("no organisation") << QByteArray("grafana/broadcast/x") << false;
        QTest::newRow("organisation 0") << QByteArray("0/grafana/broadcast/x") << false;
        QTest::newRow("organisation only") << QByteArray("1") << false;
        QTest::newRow("no path") << QByteArray("1/stream/cpu") << false;
        QTest::newRow("empty path") << QByteArray("1/stream/cpu/") << false;
        QTest::newRow("empty part") << QByteArray("1/stream//load") << false;
        QTest::newRow("line break") << QByteArray("1/stream/cpu/a\nb") << false;
        QTest::newRow("too long") << "1/stream/cpu/" + QByteArray(160, 'x') << false;
    }
    void parseName_acceptsWhatIsWellFormed()
    {
        QFETCH(QByteArray, name);
        QFETCH(bool, isGood);
        const auto channel = LiveChannel::parseName(name.toStdString());
        QCOMPARE(channel.has_value(), isGood);
        if (isGood)
            QCOMPARE(channel->name(), name.toStdString());
    }

    void dashboardUid_isThatOfADashboardsChannel()
    {
        const LiveChannel channel = LiveChannel::ofDashboard(OrgId{4}, "abc");
        QCOMPARE(channel.name(), std::string("4/grafana/dashboard/uid/abc"));
        QVERIFY(channel.dashboardUid() == "abc");
        QVERIFY(LiveChannel::parse(OrgId{4}, "grafana/broadcast/abc")->dashboardUid().empty());
    }
};

QTEST_APPLESS_MAIN(tst_livechannel)
#include "tst_livechannel.moc"
