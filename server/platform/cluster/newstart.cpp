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
    else if (!start.secretKey.isEmpty()) // a new database has no key check yet
        addressee = u"key "_s + Fingerprints(start.secretKey).keyCheck(state.clusterId);
    return recordHistory(database, start.command == NewStart::Command::Restore ? u"restore-run"_s : u"migrate-run"_s, {},
                         start.operatorName.left(190), addressee);
}

Result<bool> hasNewStartFor(Database &database, const QString &clusterId, const Secret &secretKey, TimePoint time)
{
    bool isNamed = false, isNew = false, hasOwnKey = false;
    TRY(database.forEach(u"SELECT h.kind, h.detail, s.cluster_id, s.key_check FROM cluster_history h, schema_state s"
                         " WHERE h.happened_at >= ? AND h.kind IN ('restore-run', 'migrate-run', 'schema-made')"_s,
                         {epochMillisOf(time)}, [&](const Row &row) {
                             const QString kind = row.text(0), addressee = row.text(1);
                             const QString keyCheck = Fingerprints(secretKey).keyCheck(row.text(2));
                             isNamed |= addressee == u"cluster "_s + clusterId || (kind == "restore-run"_L1 && row.text(2) == clusterId);
                             isNew |= kind != "migrate-run"_L1;
                             hasOwnKey |= addressee.isEmpty() ? row.text(3) == keyCheck : addressee == u"key "_s + keyCheck;
                         }));
    return isNamed || (isNew && hasOwnKey);
}

} // namespace mdash
