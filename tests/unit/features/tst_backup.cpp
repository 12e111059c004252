#include "features/operations/backup/backup.h"
#include "support/testdatabase.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_Backup : public QObject
{
    Q_OBJECT

    /// Another connection runs @p statement once the backup has its snapshot.
    static Result<void> backUpDuring(TestDatabase &database, QString statement)
    {
        const auto other = database.connect();
        const auto discard = [](const QByteArray &) { return Result<void>(); };
        return streamBackup(database, discard, [&](qint64) {
            return statement.isEmpty() ? Result<void>() : other->execute(std::exchange(statement, {})).map([](qint64) {});
        });
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void backup_succeedsIfABackfillEndsMeanwhile()
    {
        TEST_DATABASE(database);
        QVERIFY(database->execute(u"DELETE FROM schema_step WHERE phase = 'backfill'"_s));
        QVERIFY(backUpDuring(database, u"INSERT INTO schema_step VALUES (5, 'backfill', 70, 'sum', 'done', 0, 'node', 0)"_s));
    }

    void backup_failsIfATableChangesMeanwhile()
    {
        TEST_DATABASE(database);
        const auto result = backUpDuring(database, u"INSERT INTO schema_step VALUES (99, 'expand', 1, 'sum', 'running', 0, 'node', 0)"_s);
        QVERIFY(!result);
        QVERIFY(result.error().detail.contains("a schema migration is in progress"_L1));
    }
};

QTEST_GUILESS_MAIN(tst_Backup)
#include "tst_backup.moc"
