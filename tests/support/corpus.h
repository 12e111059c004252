#pragma once

#include "support/sourcepath.h"

#include <QByteArray>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QStringList>
#include <QTest>

namespace mdash {

inline QString ownCorpus()
{
    return sourcePath(u"tests/corpus");
}

inline QString publishedCorpus()
{
    return qEnvironmentVariable("MDASH_CORPUS", sourcePath(u"../shared/corpus/dashboards"));
}

/// Paths of our own dashboards and of the published ones that are at hand (tests/corpus/README.md), sorted.
inline QStringList corpusFiles()
{
    QStringList files;
    for (const QString &folder : {ownCorpus(), publishedCorpus()}) {
        for (QDirIterator found(folder, {QStringLiteral("*.json")}, QDir::Files, QDirIterator::Subdirectories); found.hasNext();)
            files << found.next();
    }
    files.sort();
    return files;
}

/// The body of a test function, which reports that the other functions run without the published dashboards.
inline void verifyPublishedCorpusIsUsed()
{
    if (!QDir(publishedCorpus()).exists())
        QSKIP("only our own dashboards are tested: set MDASH_CORPUS as tests/corpus/README.md describes");
    QVERIFY(!corpusFiles().filter(publishedCorpus()).isEmpty());
}

inline QByteArray fileContent(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace mdash
