#include "features/operations/provisioning/unusedfiles.h"

#include "features/operations/provisioning/filefacts.h"
#include "platform/config/spelling.h"

#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

struct UsedPaths
{
    /// Adds @p path and its parents.
    void add(const QString &path)
    {
        for (const QString &form : {QDir::cleanPath(path), QFileInfo(path).canonicalFilePath()}) {
            for (QString each = form; !each.isEmpty(); each = each.section(u'/', 0, -2))
                all.insert(each);
        }
    }

    void addWithReferences(const QString &path)
    {
        constexpr auto prefix = "$__file{"_L1;
        add(path);
        for (const QString &reference : referencesInFile(path)) {
            if (reference.startsWith(prefix))
                add(reference.sliced(prefix.size()).chopped(1));
        }
    }

    QSet<QString> all;
};

void addUnusedEntries(QFileInfoList &unused, const QString &folder, const UsedPaths &used)
{
    constexpr qsizetype maxNamed = 50;
    for (const QFileInfo &entry : QDir(folder).entryInfoList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot, QDir::Name)) {
        const QString path = entry.absoluteFilePath();
        if (entry.isDir() && used.all.contains(path))
            addUnusedEntries(unused, path, used);
        else if (!used.all.contains(entry.canonicalFilePath()) && !(entry.isDir() && QDir(path).isEmpty()) && unused.size() < maxNamed)
            unused.append(entry);
    }
}

QString whyUnused(const QFileInfo &entry, const QDir &root, const QStringList &folders)
{
    const QString path = root.relativeFilePath(entry.absoluteFilePath()), top = path.section(u'/', 0, 0);
    if (!entry.exists())
        return u"its link leads nowhere"_s;
    if (const QString nearest = nearestName(top, folders); path == top)
        return nearest.isEmpty() ? u"expected one of the directories %1"_s.arg(folders.join(u", "_s))
                                 : u"did you mean the directory %1?"_s.arg(nearest);
    if (top == "dashboards"_L1 || !folders.contains(top))
        return u"it holds no dashboard of a provider"_s;
    return entry.isDir() ? u"move its files into %1, because subdirectories are skipped"_s.arg(top)
                         : u"expected a name that ends in .yaml or .yml"_s;
}

} // namespace

QStringList unusedFileWarnings(const QString &root, const QMap<QString, QString> &environment, const QStringList &otherFolders,
                               const PathOverrides &overrides)
{
    const QDir directory(root);
    const QStringList folders = QStringList{u"datasources"_s, u"dashboards"_s} + otherFolders;
    UsedPaths used;
    for (const QString &folder : folders + QStringList{u"plugins"_s, u"access-control"_s}) { // those two have notices of their own
        used.add(directory.absoluteFilePath(folder));
        for (const QString &path : yamlFilesIn(directory.absoluteFilePath(folder)))
            used.addWithReferences(path);
    }
    UnreadItems unreported;
    for (const DashboardProvider &provider : readDashboardProviders(root, environment, unreported, overrides)) {
        for (const QString &path : dashboardFilesOf(provider))
            used.add(QDir(provider.path).filePath(path));
    }
    QFileInfoList unused;
    addUnusedEntries(unused, directory.absolutePath(), used);
    QStringList warnings;
    for (const QFileInfo &entry : std::as_const(unused))
        warnings.append(u"%1 is not read: %2"_s.arg(entry.absoluteFilePath(), whyUnused(entry, directory, folders)));
    return warnings;
}

} // namespace mdash
