#include "features/alerting/rules/folderpath.h"

#include "base/try.h"
#include "features/dashboards/folders/foldersservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString joinFolderPath(QStringList titles)
{
    return titles.replaceInStrings(u"/"_s, u"\\/"_s).join(u'/');
}

Result<QString> createMissingFolders(FoldersService &folders, const Principal &caller, FolderPlace place, const QString &uid)
{
    while (!place.missing.isEmpty()) {
        const QString title = place.missing.takeFirst();
        const QString ownUid = place.missing.isEmpty() ? uid : QString();
        const auto created =
            TRY(folders.create(caller, {.uid = ownUid, .title = title, .parentUid = place.uid, .needsUniqueTitle = ownUid.isEmpty()}));
        place.uid = created.folder.uid;
    }
    return place.uid;
}

} // namespace mdash
