#include "features/library/libraryreferences.h"

#include "features/content/slug.h"

namespace mdash {
namespace {

void gatherLibraryUids(const JsonValue &holder, QStringList &uids)
{
    if (!holder.isObject())
        return;
    if (const QString uid = holder["libraryPanel"]["uid"].text(); !uid.isEmpty() && !problemWithUid(uid))
        uids << uid;
    for (const char *list : {"panels", "rows"}) {
        for (const JsonValue &each : holder[list].elements())
            gatherLibraryUids(each, uids);
    }
    for (const JsonMember &element : holder["elements"].members())
        gatherLibraryUids(element.value, uids);
    gatherLibraryUids(holder["spec"], uids);
}

} // namespace

QStringList libraryUidsIn(const JsonValue &dashboard)
{
    constexpr qsizetype most = 5'000; // each is a parameter of a statement
    QStringList uids;
    gatherLibraryUids(dashboard, uids);
    uids.removeDuplicates();
    return uids.mid(0, most);
}

} // namespace mdash
