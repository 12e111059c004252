#include "features/dashboards/folders/folderrules.h"

#include "features/dashboards/content/slug.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const QString generalFolderUid = u"general"_s;

QString folderUidOf(const QString &wanted)
{
    return wanted == generalFolderUid ? QString() : wanted;
}

tl::unexpected<Error> folderNotFound()
{
    return fail(ErrorCode::NotFound, userText("folders.notFound", u"folder not found"_s), u"folders.notFound"_s, R"("status":"not-found")");
}

tl::unexpected<Error> folderChangedByOthers()
{
    return fail(ErrorCode::PreconditionFailed, userText("folders.versionConflict", u"the folder has been changed by someone else"_s),
                u"folders.versionMismatch"_s, R"("status":"version-mismatch")");
}

tl::unexpected<Error> folderNameTaken()
{
    return fail(ErrorCode::Conflict,
                userText("folders.nameExists", u"a folder or dashboard in the general folder with the same name already exists"_s),
                u"folders.nameTaken"_s);
}

tl::unexpected<Error> folderUidTaken()
{
    return fail(ErrorCode::Conflict, userText("folders.uidExists", u"a folder/dashboard with the same uid already exists"_s),
                u"folders.uidTaken"_s);
}

QStringList splitFolderPath(const QString &path)
{
    static const QRegularExpression separator(uR"((?<!\\)/)"_s);
    QStringList titles = path.split(separator);
    for (QString &title : titles)
        title = title.replace("\\/"_L1, "/"_L1).trimmed();
    titles.removeAll(QString());
    return titles;
}

Result<QString> checkedFolderTitle(const QString &title)
{
    constexpr qsizetype longest = 255;
    const QString trimmed = title.trimmed();
    if (trimmed.isEmpty())
        return fail(ErrorCode::InvalidInput, userText("folders.titleEmpty", u"folder title cannot be empty"_s));
    if (trimmed.size() > longest)
        return fail(ErrorCode::InvalidInput, userText("folders.titleTooLong", u"folder title has %1 characters: at most %2 are accepted"_s,
                                                      trimmed.size(), longest));
    return trimmed;
}

Result<void> checkFolderUid(const QString &uid)
{
    if (const auto problem = problemWithUid(uid))
        return fail(ErrorCode::InvalidInput, *problem);
    if (uid == generalFolderUid)
        return fail(ErrorCode::InvalidInput,
                    userText("folders.uidReserved", u"the uid \"general\" is reserved for the root folder: choose another uid"_s));
    return {};
}

std::size_t folderLevels(const FolderEntry &top, const std::vector<FolderEntry> &beneath)
{
    QHash<QString, std::size_t> levels{{top.uid, 1}};
    std::size_t most = 1;
    for (const FolderEntry &folder : beneath) {
        const std::size_t level = levels.value(folder.parentUid) + 1;
        levels.insert(folder.uid, level);
        most = std::max(most, level);
    }
    return most;
}

} // namespace mdash
