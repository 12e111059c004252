#include "support/testdatabase.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

SharedReads::Instant arrivalOfNow()
{
    const auto arrival = std::chrono::steady_clock::now();
    while (std::chrono::steady_clock::now() == arrival) {
    }
    return arrival;
}

qint64 sharedCounter(Database &database)
{
    return newestEventId(database).value_or(-1);
}

const QString raiseSharedCounter = u"UPDATE cluster_event_seq SET last_id = last_id + 1"_s;

} // namespace

class TestSharedReads final : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void readerThatWaitedDuringTheQuery_sharesItsResult()
    {
        TEST_DATABASE(database);
        const auto other = database.connect();
        const auto arrival = arrivalOfNow();
        database->shareReadsSince(arrival);
        QCOMPARE(sharedCounter(database), 0);

        other->shareReadsSince(arrival);
        const qint64 statements = other->statementCount();
        QCOMPARE(sharedCounter(*other), 0);
        QCOMPARE(other->statementCount(), statements);
    }

    void laterReader_queriesAgain()
    {
        TEST_DATABASE(database);
        database->shareReadsSince(arrivalOfNow());
        QCOMPARE(sharedCounter(database), 0);
        QVERIFY(database.connect()->execute(raiseSharedCounter));

        database->shareReadsSince(arrivalOfNow());
        QCOMPARE(sharedCounter(database), 1);
    }

    void readAheadResult_isAsOldAsItsRoundTrip()
    {
        TEST_DATABASE(database);
        const auto other = database.connect();
        database->shareReadsSince(arrivalOfNow());
        database->readAhead([&] { sharedCounter(database); });
        QVERIFY(database->ping());
        QVERIFY(other->execute(raiseSharedCounter));
        other->shareReadsSince(arrivalOfNow());
        sharedCounter(database);

        QCOMPARE(sharedCounter(*other), 1);
    }

    void writer_readsItsOwnWrites()
    {
        TEST_DATABASE(database);
        database->shareReadsSince(arrivalOfNow());
        QCOMPARE(sharedCounter(database), 0);
        QVERIFY(database->execute(raiseSharedCounter));
        QCOMPARE(sharedCounter(database), 1);
    }

    void uncommittedData_isNotShared()
    {
        TEST_DATABASE(database);
        const auto other = database.connect();
        const auto arrival = arrivalOfNow();
        database->shareReadsSince(arrival);
        const auto transaction = Transaction::begin(database);
        QVERIFY(database->execute(raiseSharedCounter));
        QCOMPARE(sharedCounter(database), 1);

        other->shareReadsSince(arrival);
        QCOMPARE(sharedCounter(*other), 0);
    }

    void otherParameters_haveTheirOwnResult()
    {
        TEST_DATABASE(database);
        database->shareReadsSince(arrivalOfNow());
        for (qint64 number = 0; number < 600; ++number) {
            const auto sum = database->selectShared(u"SELECT last_id + ? FROM cluster_event_seq"_s, {number},
                                                    [](const Row &row) { return row.integer(0); });
            QCOMPARE(sum.value_or(-1), std::optional(number));
        }
    }
};

QTEST_GUILESS_MAIN(TestSharedReads)
#include "tst_sharedreads.moc"
