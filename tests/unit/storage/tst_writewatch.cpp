#include "platform/storage/writewatch.h"

#include <QTest>

using namespace mdash;

class tst_WriteWatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void commitOverItsLimit_stallsWritesUntilOneIsStored()
    {
        WriteWatch writes;
        auto commit = writes.watch(-1, std::chrono::seconds(1));
        writes.tick();
        QCOMPARE(writes.state(), WriteWatch::State::Fine);
        writes.tick();
        commit.reset();
        writes.tick();
        QCOMPARE(writes.state(), WriteWatch::State::Stalled);
        writes.noteStored();
        writes.tick();
        QCOMPARE(writes.state(), WriteWatch::State::Fine);
    }

    void fullDisk_outlastsAHeartbeatThatStillFits()
    {
        WriteWatch writes;
        writes.noteFull();
        writes.noteStored();
        for (int second = 0; second < 7; ++second) {
            QCOMPARE(writes.state(), WriteWatch::State::Full);
            writes.tick();
        }
        QCOMPARE(writes.state(), WriteWatch::State::Fine);
    }
};

QTEST_APPLESS_MAIN(tst_WriteWatch)
#include "tst_writewatch.moc"
