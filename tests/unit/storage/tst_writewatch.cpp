#include "platform/storage/writemonitor.h"

#include <QTest>

using namespace mdash;

class tst_WriteWatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void commitOverItsLimit_stallsWritesUntilOneIsStored()
    {
        WriteMonitor writes;
        auto commit = writes.watch(-1, std::chrono::seconds(1));
        writes.tick();
        QCOMPARE(writes.state(), WriteMonitor::State::Ok);
        writes.tick();
        commit.reset();
        writes.tick();
        QCOMPARE(writes.state(), WriteMonitor::State::Stalled);
        writes.recordStored();
        writes.tick();
        QCOMPARE(writes.state(), WriteMonitor::State::Ok);
    }

    void fullDisk_isNotClearedByAHeartbeatThatStillFits()
    {
        WriteMonitor writes;
        writes.recordFull();
        writes.recordStored();
        for (int second = 0; second < 7; ++second) {
            QCOMPARE(writes.state(), WriteMonitor::State::Full);
            writes.tick();
        }
        QCOMPARE(writes.state(), WriteMonitor::State::Ok);
    }
};

QTEST_APPLESS_MAIN(tst_WriteWatch)
#include "tst_writewatch.moc"
