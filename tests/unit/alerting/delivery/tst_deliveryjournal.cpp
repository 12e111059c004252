#include "features/alerting/delivery/deliveryjournal.h"
#include "support/testclock.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

Result<void> addKey(DeliveryJournal &journal, const std::string &key, bool isConfirmed = true)
{
    const ClaimedNotification message{.idempotencyKey = key, .fence = 2, .journalRecord = QByteArray::fromStdString("record of\n" + key)};
    return journal.add(std::array{DeliveryJournal::Delivery{&message, TimePoint(7ms), "a receipt", isConfirmed}});
}

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void replaceFile(const QString &path, const QByteArray &content)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(content);
}

} // namespace

class tst_DeliveryJournal : public QObject
{
    Q_OBJECT
    TestClock m_clock;

private Q_SLOTS:
    void entries_surviveARestart()
    {
        const QTemporaryDir folder;
        DeliveryJournal before(folder.path(), m_clock);
        QVERIFY(addKey(before, "one") && addKey(before, "two", false));
        QCOMPARE(before.recordOf("two"), "record of\ntwo"_ba);
        const DeliveryJournal journal(folder.path(), m_clock);
        QVERIFY(journal.has("one") && !journal.has("two"));
        QCOMPARE(journal.recordOf("one"), "record of\none"_ba);
        const auto newest = journal.entriesAfter(0).at(0);
        QVERIFY(newest.idempotencyKey == "two" && newest.fence == 2 && newest.receipt == "a receipt" && newest.endedAt == TimePoint(7ms));
        QVERIFY(!QFile::permissions(folder.filePath(u"notify-0.journal"_s)).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    }

    void damageAtAnyByte_losesOnlyThatEntry()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"notify-0.journal"_s);
        DeliveryJournal original(folder.path(), m_clock);
        QVERIFY(addKey(original, "before"));
        const qsizetype intact = contentOf(path).size();
        QVERIFY(addKey(original, "damaged"));
        const QByteArray whole = contentOf(path);
        for (qsizetype at = intact; at < whole.size() - 1; ++at) {
            for (const QByteArray &content : {whole.first(at), QByteArray(whole).replace(at, 1, "#")}) {
                replaceFile(path, content);
                DeliveryJournal restarted(folder.path(), m_clock);
                QVERIFY(addKey(restarted, "after"));
                const DeliveryJournal journal(folder.path(), m_clock);
                QCOMPARE(journal.recordOf("before"), "record of\nbefore"_ba);
                QCOMPARE(journal.recordOf("damaged"), QByteArray());
                QCOMPARE(journal.recordOf("after"), "record of\nafter"_ba);
            }
        }
    }

    void size_isBoundedAcrossRestarts()
    {
        const QTemporaryDir folder;
        for (int i = 0; i < 100; ++i) {
            m_clock.advance(1s);
            DeliveryJournal journal(folder.path(), m_clock, 500);
            QVERIFY(addKey(journal, std::to_string(i)));
            QVERIFY(!journal.recordOf(std::to_string(std::max(0, i - 5))).isEmpty());
            QVERIFY(journal.entriesAfter(0).size() <= 20);
        }
        for (const QFileInfo &file : QDir(folder.path()).entryInfoList(QDir::Files))
            QVERIFY(file.size() < 600);
    }

    void entries_expireAfterTwoPeriods()
    {
        const QTemporaryDir folder;
        DeliveryJournal journal(folder.path(), m_clock);
        for (const char *key : {"first", "second", "third"}) {
            QVERIFY(addKey(journal, key));
            m_clock.advance(DeliveryJournal::retention + 1s);
        }
        QVERIFY(!journal.has("first") && journal.has("second"));
        QCOMPARE(DeliveryJournal(folder.path(), m_clock).entriesAfter(0).size(), 2u);
    }

    void unwritableFiles_keepABoundedJournalInMemory()
    {
        const QTemporaryDir folder;
        DeliveryJournal journal(folder.filePath(u"missing"_s), m_clock, 500);
        for (int i = 0; i < 100; ++i)
            QVERIFY(!addKey(journal, std::to_string(i)));
        QCOMPARE(journal.recordOf("99"), "record of\n99"_ba);
        QVERIFY(journal.entriesAfter(0).size() <= 20);
    }
};

QTEST_APPLESS_MAIN(tst_DeliveryJournal)
#include "tst_deliveryjournal.moc"
