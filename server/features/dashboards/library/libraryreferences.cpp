#include "features/dashboards/library/libraryreferences.h"

#include "features/dashboards/content/slug.h"

namespace mdash {
namespace {

void collectLibraryUids(const JsonValue &owner, QStringList &uids)
{
    if (!owner.isObject())
        return;
    if (const QString uid = owner["libraryPanel"]["uid"].text(); !uid.isEmpty() && !problemWithUid(uid))
        uids << uid;
    for (const char *list : {"panels", "rows"}) {
        for (const JsonValue &each : owner[list].elements())
            collectLibraryUids(each, uids);
    }
    for (const JsonMember &element : owner["elements"].members())
        collectLibraryUids(element.value, uids);
    collectLibraryUids(owner["spec"], uids);
}

} // namespace

QStringList libraryUidsIn(const JsonValue &dashboard)
{
    constexpr qsizetype limit = 5'000; // each uid becomes a statement parameter
    QStringList uids;
    collectLibraryUids(dashboard, uids);
    uids.removeDuplicates();
    return uids.mid(0, limit);
}

} // namespace mdash
