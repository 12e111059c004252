#include "runtime/logfile.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_LogFile : public QObject
{
    Q_OBJECT

    const QDateTime m_noon{QDate(2030, 3, 1), QTime(12, 0)};

private Q_SLOTS:
    void write_startsAFileEachDayAndWhenOneIsFull()
    {
        const QTemporaryDir folder;
        LogFile log({.path = folder.filePath(u"log"_s), .maxBytes = 4, .retentionDays = 2});
        for (const int day : {0, 2, 2, 2, 3})
            QVERIFY(log.write("x\n", m_noon.addDays(day)));
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files).join(u' '), u"log log.2030-03-03.001 log.2030-03-03.002"_s);
    }

    void write_followsAFileThatWasMovedAway()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"log"_s);
        LogFile log({.path = path, .rotates = false});
        QVERIFY(log.write("before\n", m_noon) && QFile::rename(path, path + u'1') && log.write("x\n", m_noon));
        QCOMPARE(QFileInfo(path).size(), 2);
    }
};

QTEST_APPLESS_MAIN(tst_LogFile)
#include "tst_logfile.moc"
