#include "features/outage/peers/hostfindings.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_HostFindings : public QObject
{
    Q_OBJECT

    using Progress = std::map<QString, qint64>;

private Q_SLOTS:
    void progressOfPosition_readsAWalLocation() { QCOMPARE(progressOfPosition(u"1/A0"_s), (Progress{{u"wal"_s, 0x1'0000'00A0}})); }

    void progressOfPosition_hasASequenceNumberForEachDomainOfMariadb()
    {
        QCOMPARE(progressOfPosition(u"0-1-120,7-2-3"_s), (Progress{{u"0"_s, 120}, {u"7"_s, 3}}));
    }

    void progressOfPosition_countsTheTransactionsOfEachSourceOfMysql()
    {
        const QString first = u"3e11fa47-71ca-11e1-9e33-c80aa9429562"_s, second = u"24da1670-0c0c-11e8-8442-00059a3c7b00"_s;

        QCOMPARE(progressOfPosition(u"%1:1-5:11:tag:1-2, %2:7"_s.arg(first, second)), (Progress{{first, 8}, {second, 1}}));
    }

    void progressOfPosition_isEmptyWithoutGtids() { QVERIFY(progressOfPosition({}).empty()); }
};

QTEST_APPLESS_MAIN(tst_HostFindings)
#include "tst_hostfindings.moc"
