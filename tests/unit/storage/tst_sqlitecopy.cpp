#include "platform/storage/sqlitecopy.h"

#include "platform/storage/database.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_SqliteCopy : public QObject
{
    Q_OBJECT

    QTemporaryDir m_directory;
    DatabaseOptions m_file;

    void overwrite(qint64 offset) const
    {
        QFile file(m_file.path);
        QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(offset) && file.write(QByteArray(64, 'x')) == 64);
    }

private Q_SLOTS:
    void init()
    {
        m_file.path = m_directory.filePath(QString::fromLatin1(QTest::currentTestFunction()));
        QVERIFY(Database::open(m_file).value()->run(u"CREATE TABLE thing (id INTEGER)"_s));
    }

    void anIntactFile_hasNoDamage() { QVERIFY(!findSqliteDamage(m_file).value()); }

    void aBrokenHeader_isDamage()
    {
        overwrite(0);
        QVERIFY(findSqliteDamage(m_file).value());
    }

    void aBrokenPage_isDamage()
    {
        overwrite(4096);
        QVERIFY(findSqliteDamage(m_file).value());
    }

    void aCheckThatCannotRun_isAnErrorAndNoDamage()
    {
        const auto holder = Database::open(m_file).value();
        QVERIFY(holder->forEach(u"PRAGMA locking_mode = EXCLUSIVE"_s, {}, [](const Row &) {}));
        QVERIFY(holder->run(u"INSERT INTO thing VALUES (1)"_s));
        DatabaseOptions impatient = m_file;
        impatient.lockTimeout = std::chrono::milliseconds(1);
        QVERIFY(!findSqliteDamage(impatient));
    }
};

QTEST_GUILESS_MAIN(tst_SqliteCopy)
#include "tst_sqlitecopy.moc"
