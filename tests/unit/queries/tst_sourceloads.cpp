#include "features/datasources/queries/sourceloads.h"

#include <QTest>

using namespace mdash;
using namespace std::chrono_literals;

class tst_SourceLoads : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void of_returnsThePercentileOfOneSourceAndDropsOldSamples()
    {
        SourceLoads loads;
        const SourceLoads::Time begin(1h);
        for (int ms = 1; ms <= 1'000; ++ms)
            loads.record(OrgId{1}, "a", ms * 1ms, ms % 100 == 0, begin);
        loads.record(OrgId{1}, "a", 1h, true, begin + 10min);
        loads.record(OrgId{2}, "a", 0ms, false, begin + 10min);

        const SourceLoads::Load load = loads.of(OrgId{1}, "a", begin + 14min);
        QCOMPARE(load.queries, 1'001);
        QCOMPARE(load.errors, 11);
        QVERIFY(load.p95Ms >= 951 && load.p95Ms <= 951 * 1.2);
        QCOMPARE(loads.of(OrgId{2}, "a", begin + 14min).p95Ms, 0);
        QCOMPARE(loads.of(OrgId{1}, "b", begin + 14min).queries, 0);
        QCOMPARE(loads.of(OrgId{1}, "a", begin + 15min).queries, 1);
        QCOMPARE(loads.of(OrgId{1}, "a", begin + 25min).queries, 0);
    }
};

QTEST_APPLESS_MAIN(tst_SourceLoads)
#include "tst_sourceloads.moc"
