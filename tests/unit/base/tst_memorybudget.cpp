#include "base/memorybudget.h"

#include <QTest>

using namespace mdash;

/// Uses the default limits: 256 MiB for each job and 768 MiB for the node. Nothing is allocated.
class tst_MemoryBudget : public QObject
{
    Q_OBJECT

    using Owner = MemoryBudget::Owner;
    static constexpr std::size_t MiB = 1u << 20;

    static MemoryCharge newJob(Owner owner) { return MemoryCharge(MemoryBudget(owner)); }

private Q_SLOTS:
    void cleanup() { QCOMPARE(MemoryBudget::usedByNode(), 0u); }

    void charges_ofOneJobAddUpAndEndWithTheirLastCopy()
    {
        const MemoryBudget budget(Owner::Request);
        std::optional<MemoryCharge> first(budget), copy(first);
        const MemoryCharge second(budget);
        QVERIFY(first->add(200 * MiB));
        first.reset();
        QCOMPARE(MemoryBudget::usedByNode(), 200 * MiB);
        copy.reset();
        QVERIFY(second.add(200 * MiB));
        QVERIFY(second.resize(MiB));
        QCOMPARE(MemoryBudget::usedByNode(), MiB);
    }

    void job_overItsLimitGetsNothingMore()
    {
        const MemoryCharge job(MemoryBudget(Owner::Node, 200 * MiB));
        QVERIFY(job.add(56 * MiB));
        QCOMPARE(job.add(1).error().code, ErrorCode::TooLarge);
        job.release(56 * MiB);
        QVERIFY(!job.add(1));
        QVERIFY(newJob(Owner::Node).add(MiB));
    }

    void largeRequests_leaveRoomForSmallOnesAndForRules()
    {
        const MemoryCharge first = newJob(Owner::Request), second = newJob(Owner::Request), third = newJob(Owner::Request);
        QVERIFY(first.add(224 * MiB) && second.add(224 * MiB));
        QCOMPARE(third.add(9 * MiB).error().messageId, MemoryCharge::nodeIsFull);
        QVERIFY(third.add(8 * MiB));

        const MemoryCharge rule = newJob(Owner::Node);
        QVERIFY(rule.add(216 * MiB));
        QCOMPARE(newJob(Owner::Node).add(9 * MiB).error().code, ErrorCode::TooManyRequests);
        QVERIFY(newJob(Owner::Node).add(8 * MiB));
    }
};

QTEST_APPLESS_MAIN(tst_MemoryBudget)
#include "tst_memorybudget.moc"
