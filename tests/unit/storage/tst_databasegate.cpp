#include "platform/storage/databasegate.h"
#include "support/timelimits.h"

#include <QElapsedTimer>
#include <QTest>
#include <QThread>

#include <atomic>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

using namespace mdash;
using namespace std::chrono_literals;

class tst_databasegate : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pass_waitsForTheProbesWord()
    {
        DatabaseGate gate;
        std::thread probe([&] {
            QVERIFY(gate.waitForDoubt(0, 5s));
            gate.answered(gate.doubts());
        });
        QElapsedTimer timer;
        timer.start();
        QVERIFY(gate.pass());
        VERIFY_WITHIN(timer.elapsed(), 1'000);
        probe.join();
    }

    void lockedTable_isTriedByOneCallerPerPause()
    {
        LockedTables tables;
        const QString locked = QStringLiteral("locked");
        const LockedTables::Instant start{}, later = start + LockedTables::pause;
        tables.record(locked, true, start);
        QVERIFY(!tables.mayTry(locked, later - 1s));
        QVERIFY(tables.mayTry(QStringLiteral("other"), start));
        QVERIFY(tables.mayTry(locked, later));
        QVERIFY(!tables.mayTry(locked, later));
        tables.record(locked, false, later);
        QVERIFY(tables.mayTry(locked, later));
    }

    void heard_putsTheNextQuestionOff()
    {
        DatabaseGate gate;
        QElapsedTimer timer;
        timer.start();
        std::thread other([&] {
            QThread::msleep(100);
            gate.heard();
        });
        QVERIFY(gate.waitForDoubt(0, 200ms));
        QVERIFY2(timer.elapsed() >= 299, qPrintable(QString::number(timer.elapsed())));
        other.join();
    }

    void heard_isNoWordOfTheProbe()
    {
        DatabaseGate gate;
        gate.silent(0);
        gate.heard();
        QVERIFY(!gate.isOpen());
    }

    void pass_givesUpAfterTheLastAnswersPatience()
    {
        DatabaseGate gate;
        gate.silent(0);
        QElapsedTimer timer;
        timer.start();
        QVERIFY(!gate.pass());
        VERIFY_WITHIN(timer.elapsed(), DatabaseGate::patience.count() + 500);
        timer.restart();
        QVERIFY(!gate.pass());
        VERIFY_WITHIN(timer.elapsed(), 100);
    }

    void pass_goesOnWhenTheDatabaseIsBack()
    {
        DatabaseGate gate;
        gate.silent(0);
        std::atomic<bool> passed = false;
        std::thread waiting([&] { passed = gate.pass(); });
        QTRY_COMPARE(gate.doubts(), quint64{1});
        gate.answered(gate.doubts());
        waiting.join();
        QVERIFY(passed);
    }

    void timeWithoutPauses_standsStillUntilTheGateCloses()
    {
        DatabaseGate gate;
        const auto steadyTime = [] { return std::chrono::steady_clock::now().time_since_epoch(); };
        QTRY_VERIFY(steadyTime() - gate.timeWithoutPauses() > 100ms);
        const auto stoppedAt = gate.timeWithoutPauses();
        QTRY_VERIFY(steadyTime() - stoppedAt > 200ms);
        QCOMPARE(gate.timeWithoutPauses(), stoppedAt);

        gate.silent(0);
        QVERIFY(gate.timeWithoutPauses() >= stoppedAt + 200ms);
    }

    void answer_toAnEarlierQuestionIsNoNews()
    {
        DatabaseGate gate;
        std::atomic<int> passed = -1;
        std::thread waiting([&] { passed = gate.pass(); });
        QTRY_COMPARE(gate.doubts(), quint64{1});
        gate.answered(0); // asked before the doubt
        QCOMPARE(passed.load(), -1);
        gate.answered(1);
        waiting.join();
        QCOMPARE(passed.load(), 1);
    }

    void change_isToldOnceAndBeforeTheGateOpens()
    {
        DatabaseGate gate;
        std::vector<bool> told;
        std::vector<bool> wasOpen;
        gate.onChange([&](bool isOpen) {
            told.push_back(isOpen);
            wasOpen.push_back(gate.isOpen());
        });
        gate.answered(0);
        gate.silent(0);
        gate.silent(0);
        gate.answered(0);
        gate.answered(0);
        QCOMPARE(told, (std::vector<bool>{false, true}));
        QCOMPARE(wasOpen, (std::vector<bool>{false, false}));
    }

    void stop_letsEverybodyGo()
    {
        DatabaseGate gate;
        gate.silent(0);
        std::thread waiting([&] { QVERIFY(!gate.pass()); });
        QTRY_COMPARE(gate.doubts(), quint64{1});
        gate.stop();
        waiting.join();
        QVERIFY(!gate.waitForDoubt(0, 5s));
    }

    void turns_areTenInAHundredMilliseconds()
    {
        DatabaseGate gate;
        QElapsedTimer timer;
        timer.start();
        std::vector<std::thread> openers;
        for (int i = 0; i < 31; ++i)
            openers.emplace_back([&] { gate.waitForTurn(); });
        for (std::thread &opener : openers)
            opener.join();
        QVERIFY2(timer.elapsed() >= 299, qPrintable(QString::number(timer.elapsed())));
    }

    void cutAll_endsAReadThatWaits()
    {
        int pair[2];
        QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
        ConnectionSockets sockets;
        {
            const auto held = sockets.hold(pair[0]);
            std::thread reader([&] {
                char byte = 0;
                QCOMPARE(::read(pair[0], &byte, 1), ssize_t{0});
            });
            sockets.cutAll();
            reader.join();
        }
        ::close(pair[0]);
        sockets.cutAll(); // forgotten by now
        ::close(pair[1]);
    }

    void cutAll_leavesAConnectionThatGotTheNumberOfAClosedOne()
    {
        int lost[2], other[2];
        QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM, 0, lost), 0);
        ConnectionSockets sockets;
        const auto held = sockets.hold(lost[0]);
        ::close(lost[0]); // by the driver, which saw first that the server is gone
        QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM, 0, other), 0);
        QCOMPARE(other[0], lost[0]);
        sockets.cutAll();
        QCOMPARE(::write(other[0], "x", 1), ssize_t{1});
        for (const int descriptor : {lost[1], other[0], other[1]})
            ::close(descriptor);
    }
};

QTEST_GUILESS_MAIN(tst_databasegate)
#include "tst_databasegate.moc"
