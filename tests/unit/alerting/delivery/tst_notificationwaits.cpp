#include "features/alerting/history/notificationwaits.h"
#include "features/alerting/history/waittimeline.h"
#include "features/alerting/routing/notificationconfigstore.h"

#include <QRandomGenerator>
#include <QTest>

using namespace mdash;
using namespace Qt::StringLiterals;

namespace {

TimePoint waitTime(qint64 second)
{
    return fromEpochMillis(second * 1'000);
}

/// An alert that fires at second 100 under the default policy: group wait 30 s, group interval 5 min.
struct LateAlert
{
    LateAlert(qint64 createdAt, qint64 now)
    {
        past.start = past.change.emplace().instance.since = waitTime(100);
        past.now = waitTime(now);
        past.scheduleOrigin = waitTime(130);
        past.policies.push_back({past.start, waitTime(createdAt), configOf(OrgId{1}, defaultNotifications())});
        const NotificationConfig &config = past.policies.front().config;
        details.notification.integration = recipientsOf(config, config.root.receiver).at(0).integration.uid;
        details.notification.decidedAt = createdAt * 1'000;
    }
    /// Each reason with the second at which it ends.
    [[nodiscard]] QString waits() const
    {
        QStringList all;
        for (const NotificationWait &wait : waitsOf(details, past))
            all.append(u"%1 %2"_s.arg(wait.reason).arg(wait.to / 1'000));
        return all.join(u", "_s);
    }

    NotificationDetails details;
    NotificationPast past;
};

} // namespace

class tst_NotificationWaits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anyCausesCoverThePeriodExactlyOnce()
    {
        QRandomGenerator random(1);
        for (int round = 0; round < 500; ++round) {
            WaitTimeline timeline(waitTime(10), waitTime(40));
            for (int cause = 0; cause < round % 12; ++cause)
                timeline.add(waitTime(random.bounded(50)), waitTime(random.bounded(50)), QString::number(cause % 3), {});
            qint64 reached = 10'000;
            for (const NotificationWait &wait : timeline.finish()) {
                QVERIFY(wait.from == reached && wait.to > reached);
                reached = wait.to;
            }
            QCOMPARE(reached, 40'000);
        }
    }

    void afterASilenceTheAlertWaitsForTheNextFlush()
    {
        LateAlert alert(430, 431);
        alert.past.silences.push_back({.startsAt = waitTime(110), .endsAt = waitTime(300)});
        QCOMPARE(alert.waits(), u"grouping 110, silenced 300, grouping 430, queued 431"_s);
    }

    void aMissedFlushIsUnexplainedUnlessAnOutageIsRecorded()
    {
        LateAlert alert(900, 900);
        QCOMPARE(alert.waits(), u"grouping 130, grouping 135, unexplained 900"_s);
        alert.past.outages.push_back({PastOutage::Kind::Database, waitTime(120), waitTime(890)});
        QCOMPARE(alert.waits(), u"grouping 130, outage 890, outage 900"_s);
    }

    void anOutageThatDelayedNothingIsNotBlamed()
    {
        LateAlert alert(130, 140);
        alert.past.outages.push_back({PastOutage::Kind::Database, waitTime(10), waitTime(890)});
        QCOMPARE(alert.waits(), u"grouping 130, queued 140"_s);
    }

    void theTimeBeforeARestartIsNotBlamedOnAnEarlierOutage()
    {
        LateAlert alert(150, 150);
        alert.past.outages = {{PastOutage::Kind::Crash, {}, waitTime(148)}, {PastOutage::Kind::Database, waitTime(10), waitTime(125)}};
        QCOMPARE(alert.waits(), u"grouping 130, unexplained 148, outage 150"_s);
    }

    void aFallbackWaitsForTheFailingIntegration()
    {
        LateAlert alert(250, 250);
        alert.details.notification.fallbackFor = u"pager"_s;
        alert.past.earlier.push_back({waitTime(130), waitTime(250), u"other"_s, u"pager"_s, true});
        QCOMPARE(alert.waits(), u"grouping 130, standsBy 250"_s);
    }

    void withoutHistoryNothingIsGuessed()
    {
        LateAlert alert(130, 131);
        alert.past.change.reset();
        QCOMPARE(alert.waits(), u"unexplained 130, queued 131"_s);
    }
};

QTEST_APPLESS_MAIN(tst_NotificationWaits)
#include "tst_notificationwaits.moc"
