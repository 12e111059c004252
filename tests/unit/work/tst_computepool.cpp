#include "platform/work/computepool.h"

#include <QTest>

#include <future>
#include <latch>

using namespace mdash;
using namespace std::chrono_literals;

class tst_computepool : public QObject
{
    Q_OBJECT

    [[noreturn]] static void spin()
    {
        for (;;)
            checkpoint();
    }

    /// The future has the messageId of its failure, or "done".
    static std::future<QString> post(ComputePool &pool, WorkLabel label, const std::function<void()> &step, Work::Unwanted isUnwanted = {})
    {
        const auto end = std::make_shared<std::promise<QString>>();
        Work(
            makeLabel(std::move(label)), [end](const Error &error) { end->set_value(error.messageId); }, std::move(isUnwanted))
            .run([&] {
                pool.post([end, step] {
                    step();
                    end->set_value(QStringLiteral("done"));
                });
            });
        return end->get_future();
    }

private Q_SLOTS:
    void endlessTask_endsAtItsLimit()
    {
        ComputePool pool;
        pool.start(1, 20ms);
        QCOMPARE(post(pool, {}, spin).get(), Computation::tooSlow);
        QCOMPARE(post(pool, {}, [] { throw std::bad_cast(); }).get(), workFailed);
        QCOMPARE(post(pool, {}, [] {}).get(), u"done");
        QCOMPARE(post(pool, {}, [] { throw std::bad_alloc(); }).get(), workFailed);
    }

    void endlessTasksOfTwentyCallers_letOthersPassAndEndWhenNobodyWaits()
    {
        ComputePool pool;
        pool.start(2, 1h);
        const auto isUnwanted = std::make_shared<std::atomic<bool>>(false);
        std::vector<std::future<QString>> endless(60);
        for (std::size_t i = 0; i < endless.size(); ++i)
            endless[i] = post(pool, {.part = std::to_string(i), .caller = std::to_string(i % 20)}, spin, isUnwanted);
        QCOMPARE(post(pool, {.caller = "other"}, [] {}).get(), u"done");
        *isUnwanted = true;
        for (std::future<QString> &each : endless)
            QCOMPARE(each.get(), QString());
    }

    void endlessPanelOfManyVisitors_letsTheirOtherPanelsPass()
    {
        ComputePool pool;
        pool.start(3, 1h);
        for (int visitor = 0; visitor < 100; ++visitor)
            post(pool, {.part = "1", .caller = "link"}, spin);
        QCOMPARE(post(pool, {.part = "2", .caller = "link"}, [] {}).get(), u"done");
    }

    void shortTasks_allRunButOnlyAFewAtOnce()
    {
        std::latch done(2'000);
        std::atomic<int> running{0}, excess{0};
        ComputePool pool;
        pool.start(3, 1h);
        for (int i = 0; i < 2'000; ++i) {
            post(pool, {.caller = std::to_string(i % 7)}, [&] {
                excess += ++running > 3;
                --running;
                done.count_down();
            });
        }
        done.wait();
        QCOMPARE(excess.load(), 0);
    }
};

QTEST_GUILESS_MAIN(tst_computepool)
#include "tst_computepool.moc"
