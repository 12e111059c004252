#include "models/dashboardfolders.h"

#include "models/dashboardtext.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString duplicateKey(const ContentHit &folder)
{
    return folder.folderUid.value_or(QString()) + u'/' + safeNameOf(folder.title).toCaseFolded();
}

} // namespace

bool isFolderHit(const ContentHit &hit)
{
    return hit.type == "dash-folder"_L1;
}

QString contentPath(const ContentHit &hit)
{
    return isFolderHit(hit) ? u"/api/folders/"_s + QString::fromLatin1(QUrl::toPercentEncoding(hit.uid)) : dashboardPath(hit.uid);
}

QString companionNameOf(const QString &uid)
{
    return u".%1.export.json"_s.arg(safeNameOf(uid));
}

DashboardFolders::DashboardFolders(const std::vector<ContentHit> &hits)
{
    for (const ContentHit &hit : hits) {
        if (isFolderHit(hit)) {
            m_folders.insert(hit.uid, hit);
            ++m_duplicates[duplicateKey(hit)];
        }
    }
}

std::vector<ContentHit> DashboardFolders::chainTo(const QString &uid) const
{
    std::vector<ContentHit> chain;
    for (QString next = uid; m_folders.contains(next) && std::ssize(chain) < m_folders.size();) {
        chain.insert(chain.begin(), m_folders.value(next));
        next = m_folders.value(next).folderUid.value_or(QString());
    }
    return chain;
}

QString DashboardFolders::pathText(const QString &uid) const
{
    QStringList titles;
    for (const ContentHit &folder : chainTo(uid))
        titles.append(folder.title);
    return titles.join(u" / "_s);
}

QString DashboardFolders::directoryOf(const ContentHit &folder) const
{
    const QString name = safeNameOf(folder.title);
    return m_duplicates.value(duplicateKey(folder)) > 1 ? u"%1 (%2)"_s.arg(name, safeNameOf(folder.uid)) : name;
}

} // namespace mdash::console
