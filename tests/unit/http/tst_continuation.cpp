#include "platform/work/continuation.h"

#include <QRegularExpression>
#include <QTest>

#include <atomic>
#include <stdexcept>
#include <thread>

using namespace mdash;

class tst_Continuation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void step_runsWhenTheResultIsReady()
    {
        QPromise<int> promise;
        promise.start();
        const QFuture<int> doubled = whenFinished(promise.future(), [](int number) { return 2 * number; });
        QVERIFY(!doubled.isFinished());
        promise.addResult(21);
        promise.finish();
        QVERIFY(doubled.isFinished());
        QCOMPARE(whenFinished(doubled, [](const QFuture<int> &done) { return done.result() + 1; }).result(), 43);
    }

    void step_runsOnceIfAttachedWhileTheFutureIsFinished()
    {
        QFutureInterface<int> state(QFutureInterfaceBase::Running);
        state.reportResult(1);
        state.QFutureInterfaceBase::reportFinished(); // the first half of finishing, after which the thread may be preempted
        int runs = 0;
        const QFuture<int> next = whenFinished(state.future(), [&](int number) { return runs += number; });
        state.reportFinished();
        QCOMPARE(runs, 1);
        QCOMPARE(next.result(), 1);
    }

    void steps_runOnceEachWhileAnotherThreadFinishes()
    {
        std::vector<QPromise<int>> promises(5'000);
        std::atomic<std::size_t> reached = 0, runs = 0;
        std::thread finishing([&] {
            for (QPromise<int> &promise : promises) {
                promise.start();
                promise.addResult(1);
                ++reached;
                promise.finish();
            }
        });
        for (std::size_t i = 0; i < promises.size(); ++i) {
            while (reached <= i)
                std::this_thread::yield();
            whenFinished(promises[i].future(), [&](int) { ++runs; });
        }
        finishing.join();
        QCOMPARE(runs.load(), promises.size());
    }

    void brokenPromise_cancelsAndFreesLaterSteps()
    {
        auto promise = std::make_unique<QPromise<int>>();
        const auto runs = std::make_shared<int>(0);
        const QFuture<int> next = whenFinished(promise->future(), [runs](int) { return ++*runs; });
        promise.reset();
        QVERIFY(next.isFinished() && next.isCanceled());
        QCOMPARE(*runs, 0);
        QCOMPARE(runs.use_count(), 1);
    }

    void exception_cancelsLaterSteps()
    {
        QTest::ignoreMessage(QtCriticalMsg, QRegularExpression(QStringLiteral("work failed.*a mistake")));
        const auto next = whenFinished(QtFuture::makeReadyFuture(1), [](int) -> int { throw std::runtime_error("a mistake"); });
        QVERIFY(next.isFinished() && next.isCanceled());
    }
};

QTEST_APPLESS_MAIN(tst_Continuation)
#include "tst_continuation.moc"
