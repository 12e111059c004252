#include "platform/cluster/newstart.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/cluster/mustmatch.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// The event's detail says whom it is for.
Result<void> recordNewStart(Database &database, const NewStart &start)
{
    const SchemaState state = TRY(SchemaStore(database).state());
    QString addressee;
    if (!start.clusterOfCopy.isEmpty())
        addressee = u"cluster "_s + start.clusterOfCopy;
    else if (start.command == NewStart::Command::Initialise && !start.secretKey.isEmpty())
        addressee = u"key "_s + Fingerprints(start.secretKey).keyCheck(state.clusterId);
    return recordHistory(database, start.command == NewStart::Command::Restore ? u"restore-run"_s : u"migrate-run"_s, {},
                         start.operatorName.left(190), addressee);
}

Result<bool> hasNewStartFor(Database &database, const QString &clusterId, const Secret &secretKey, TimePoint time)
{
    bool isFound = false;
    TRY(database.forEach(u"SELECT h.kind, h.detail, s.cluster_id, s.key_check FROM cluster_history h, schema_state s"
                         " WHERE h.happened_at >= ? AND h.kind IN ('restore-run', 'migrate-run')"_s,
                         {epochMillisOf(time)}, [&](const Row &row) {
                             const bool isRestore = row.text(0) == "restore-run"_L1, isOwn = row.text(2) == clusterId;
                             const QString addressee = row.text(1), keyCheck = Fingerprints(secretKey).keyCheck(row.text(2));
                             isFound |= addressee == u"cluster "_s + clusterId || addressee == u"key "_s + keyCheck ||
                                        (isRestore && (isOwn || (addressee.isEmpty() && row.text(3) == keyCheck)));
                         }));
    return isFound;
}

} // namespace mdash
