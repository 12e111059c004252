#include "base/timezone.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QHash>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Debian 13 has no files for older names such as Asia/Calcutta, but lists them in @p path as `L target name`.
void addZoneLinks(QHash<QByteArray, QByteArray> &names, const QString &path)
{
    QFile file(path);
    const QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    for (const QByteArray &line : text.split('\n')) {
        const QByteArrayList words = line.startsWith("L ") ? line.toLower().split(' ') : QByteArrayList();
        if (words.size() == 3 && names.contains(words[1]) && !names.contains(words[2]))
            names.insert(words[2], names.value(words[1]));
    }
}

/// The machine's zone files, keyed by their names and aliases in lower case. Qt's own list lacks links, and QTimeZone's constructor accepts
/// any word as a POSIX rule.
QHash<QByteArray, QByteArray> installedZoneNames()
{
    const QDir root(u"/usr/share/zoneinfo"_s);
    QHash<QByteArray, QByteArray> names;
    for (QDirIterator files(root.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        QFile file(files.next());
        const QByteArray name = root.relativeFilePath(file.fileName()).toUtf8();
        const bool isZoneName = name.front() >= 'A' && name.front() <= 'Z'; // not localtime, posix/ or right/
        if (isZoneName && file.open(QIODevice::ReadOnly) && file.read(4) == "TZif")
            names.insert(name.toLower(), name);
    }
    addZoneLinks(names, root.filePath(u"tzdata.zi"_s));
    return names;
}

tl::unexpected<Error> unknownZone(std::string_view name)
{
    const QString shown = QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())).left(60);
    return fail(ErrorCode::InvalidInput,
                userText("timeRange.invalidTimeZone", u"expected a time zone such as Europe/Berlin or UTC, got \"%1\""_s, shown));
}

} // namespace

Result<QTimeZone> parseTimeZone(std::string_view name)
{
    const QByteArray lowerCase = QByteArray(name.data(), static_cast<qsizetype>(name.size())).toLower();
    if (lowerCase == "utc")
        return QTimeZone::utc();
    if (lowerCase == "local")
        return QTimeZone::systemTimeZone();
    static const QHash<QByteArray, QByteArray> names = installedZoneNames();
    if (const auto known = names.constFind(lowerCase); known != names.cend()) {
        if (QTimeZone zone(*known); zone.isValid())
            return zone;
    }
    return unknownZone(name);
}

Result<QTimeZone> parseDashboardZone(std::string_view name)
{
    if (name.empty() || name == "browser" || name == "default")
        return QTimeZone::utc();
    const QByteArray id(name.data(), static_cast<qsizetype>(name.size()));
    if (const bool isOffset = name.starts_with("UTC+") || name.starts_with("UTC-"); isOffset && QTimeZone(id).isValid())
        return QTimeZone(id);
    if (id.toLower() == "local")
        return unknownZone(name);
    return parseTimeZone(name);
}

} // namespace mdash
