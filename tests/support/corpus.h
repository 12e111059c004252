#pragma once

#include <QByteArray>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QStringList>

namespace mdash {

inline QString ownCorpus()
{
    return QString::fromUtf8(MDASH_SOURCE_DIR "/tests/corpus");
}

/// Paths of our own dashboards and of the published ones that are at hand (tests/corpus/README.md), sorted.
inline QStringList corpusFiles()
{
    const QString published = qEnvironmentVariable("MDASH_CORPUS", QString::fromUtf8(MDASH_SOURCE_DIR "/../shared/corpus/dashboards"));
    QStringList files;
    for (const QString &folder : {ownCorpus(), published}) {
        for (QDirIterator found(folder, {QStringLiteral("*.json")}, QDir::Files, QDirIterator::Subdirectories); found.hasNext();)
            files << found.next();
    }
    files.sort();
    return files;
}

inline QByteArray fileContent(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace mdash
