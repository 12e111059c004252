#include "base/computation.h"
#include "platform/work/executor.h"
#include "platform/work/stuckthreads.h"
#include "platform/work/workers.h"

#include <QTest>

#include <future>
#include <latch>

using namespace mdash;
using namespace std::chrono_literals;

class tst_work : public QObject
{
    Q_OBJECT

    static std::shared_ptr<void> graph(Worker &) { return std::make_shared<int>(); }

    static bool postAs(const char *viewer, WorkerPool &pool, const std::function<void()> &job)
    {
        const auto post = [&] { return Result<bool>(pool.post([job](Worker &) { job(); })); };
        return *contained(makeLabel({.caller = viewer, .isForViewer = true}), post);
    }

private Q_SLOTS:
    void exception_becomesAnErrorWithoutItsTextAndIsCounted()
    {
        const auto failed = contained(makeLabel({WorkKind::Report}), []() -> Result<int> { throw std::runtime_error("secret"); });
        QCOMPARE(failed.error().messageId, workFailed);
        QVERIFY(failed.error().detail.contains(u"trace id") && !failed.error().detail.contains(u"secret"));
        QCOMPARE(Work::failureCount(WorkKind::Report), 1);
        QVERIFY(!Work::current());
    }

    void laterStep_failsItsOwnItemAndNotTheOneThatWokeIt()
    {
        std::promise<std::string> failed;
        const auto item = [&](const char *name) {
            return Work(makeLabel({.object = name}), [&, name](const Error &) { failed.set_value(name); });
        };
        WorkerPool pool(1, 10, graph);
        const Executor executor = [&](const std::function<void()> &step) { std::ignore = pool.post([step](Worker &) { step(); }); };
        QPromise<int> response;
        response.start();
        item("waiting").run([&] { thenOn(executor, response.future(), [](int) -> int { throw std::bad_cast(); }); });
        item("waking").run([&] {
            response.addResult(1);
            response.finish();
        });
        QCOMPARE(failed.get_future().get(), "waiting");
    }

    void memory_countsWhatIsHeldAndNotWhatWasFreed()
    {
        const auto hold = [](std::size_t blocks, std::size_t bytes) {
            return Work().attempt([=] {
                const Computation computation({.memory = MemoryCharge(MemoryBudget(MemoryBudget::Owner::Request, 248u << 20))});
                std::vector<std::string> held(blocks);
                for (std::size_t i = 0; i < 1'000; ++i, checkpoint())
                    held[i % blocks] = std::string(bytes, 'x');
            });
        };
        QVERIFY(hold(60, 100'000));
        QCOMPARE(hold(100, 100'000).error().messageId, u"memory.requestLimit");
        QCOMPARE(hold(1, std::size_t{1} << 40).error().messageId, u"memory.requestLimit");
        QCOMPARE(MemoryBudget::usedByNode(), 0u);
    }

    void oneCaller_leavesMemoryForTheOthers()
    {
        std::vector<MemoryCharge> held;
        const auto take = [&](const char *caller) {
            return contained(makeLabel({.caller = caller}),
                             [&] { return held.emplace_back(MemoryBudget(MemoryBudget::Owner::Request)).add(1u << 20); });
        };
        while (take("greedy")) {
        }
        QVERIFY(take("other"));
    }

    void viewers_leaveAWorkerAndTakeTurns()
    {
        std::latch isBlocking(1), mayGoOn(1), isServed(1), areDone(5);
        std::string order;
        WorkerPool pool(2, 4, graph, [] { return 0ms; });
        pool.limitViewers(1, 1h);
        const auto note = [&](char name) {
            order += name;
            areDone.count_down();
        };
        postAs("a", pool, [&] {
            isBlocking.count_down();
            mayGoOn.wait();
        });
        isBlocking.wait();
        while (postAs("a", pool, [&] { note('a'); })) {
        }
        postAs("b", pool, [&] { note('b'); });
        std::ignore = pool.post([&](Worker &) { isServed.count_down(); });
        isServed.wait();
        mayGoOn.count_down();
        areDone.wait();
        QCOMPARE(order, "abaaa");
    }

    void thread_isStuckOnlyWhileItComputesWithoutProgress()
    {
        const auto compute = [] {
            for (const auto end = threadTime() + 20ms; threadTime() < end;) {
            }
        };
        watchThisThread("evaluation");
        QVERIFY(!findStuckThread(10ms));
        std::thread(compute).join();
        QVERIFY(!findStuckThread(10ms));
        compute();
        Work().withLabel(makeLabel({WorkKind::Rule, 0, "abc"})).run([] {
            QCOMPARE(findStuckThread(10ms).value_or(QString()), u"evaluation: alert rule abc (version 0)");
        });
        noteThreadProgress();
        QVERIFY(!findStuckThread(10ms));
    }
};

QTEST_GUILESS_MAIN(tst_work)
#include "tst_work.moc"
