#include "features/alerting/delivery/sendslots.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;
using namespace mdash;

class tst_SendSlots : public QObject
{
    Q_OBJECT

    static int takeAll(SendSlots &all, const SendSlots::Key &key, bool isMail = false)
    {
        int taken = 0;
        for (; all.isFree(key, isMail, 0ms); ++taken)
            all.take(key, isMail);
        return taken;
    }

private Q_SLOTS:
    void quickReceiver_isClaimedAheadButGetsNoMoreAtOnce()
    {
        SendSlots all;
        const SendSlots::Key hook{OrgId{1}, u"hook"_s};
        for (int i = 0; i < 40; ++i) {
            all.take(hook, false);
            all.release(hook, false, SendSlots::Outcome::DeliveredQuickly, 0ms);
        }
        QCOMPARE(takeAll(all, hook), 256);
        int started = 0;
        while (all.start(hook))
            ++started;
        QCOMPARE(started, 32);
        QCOMPARE(takeAll(all, {OrgId{1}, u"other"_s}), 8);
        all.release(hook, false, SendSlots::Outcome::Failed, 0ms);
        QVERIFY(!all.isQuick(hook));
    }

    void limit_followsTheResults()
    {
        using enum SendSlots::Outcome;
        SendSlots all;
        const SendSlots::Key hook{OrgId{1}, u"hook"_s};
        QList<int> limits;
        for (const auto outcome : {Delivered, Delivered, Delivered, NotAttempted, Failed, Failed, Delivered, Delivered}) {
            limits.append(takeAll(all, hook));
            while (all.open() > 0)
                all.release(hook, false, outcome, 0ms);
        }
        QCOMPARE(limits, (QList{8, 16, 32, 32, 32, 8, 8, 16}));
        all.pause(hook, 0ms);
        QCOMPARE(takeAll(all, hook), 1);
        QCOMPARE(takeAll(all, {OrgId{1}, u"mail"_s}, true), 4);
    }

    void hangingReceivers_leaveASlotForOthers()
    {
        SendSlots all;
        for (int i = 0; i < 1'000; ++i) {
            const int taken = takeAll(all, {OrgId{1}, QString::number(i)});
            QVERIFY(taken > 0 || i > 100);
        }
        QCOMPARE(all.open(), SendSlots::maxPerOrganisation);
        QCOMPARE(takeAll(all, {OrgId{2}, u"0"_s}), 1);
    }
};

QTEST_APPLESS_MAIN(tst_SendSlots)
#include "tst_sendslots.moc"
