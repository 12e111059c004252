#include "base/try.h"
#include "features/identity/references/references.h"
#include "features/views/snapshots/snapshotsfeature.h"
#include "platform/storage/conditions.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

const QString liveSnapshotsSql = u"SELECT %1 AS target, name, id FROM dashboard_snapshot WHERE org_id = ? AND expires_at > SCANNOW"_s;

Result<void> findSnapshotShares(Database &database, const Principal &, const ReferenceTargets &targets, DashboardShares &shares)
{
    const SqlConditions untraced(u"org_id = ? AND expires_at > SCANNOW AND dashboard_id NOT IN (SELECT id FROM dashboard)"_s,
                                 {targets.orgId});
    const qint64 count = TRY(untraced.count(database, u"dashboard_snapshot"_s));
    if (count > 0)
        shares.notes.append(userText("audience.untracedSnapshots",
                                     u"Snapshots of unknown or deleted dashboards are not listed. The organisation has %1."_s, count));
    return ReferencesStore(database).forEachReferring(
        liveSnapshotsSql.arg(u"dashboard_id"_s), targets, Referent::Dashboard, [&](const Row &row) {
            const QString &title = targets.of(Referent::Dashboard).at(row.integer(0)).title;
            shares.entries.emplace_back(AudienceMember{.kind = u"snapshot"_s, .id = row.integer(2), .name = row.text(1)},
                                        userText("audience.snapshot", u"Anyone who has the link to this snapshot of \"%1\""_s, title));
        });
}

} // namespace

void SnapshotsWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"dashboard_snapshot.user_id", "dashboard_snapshot.dashboard_id"});
    const DependantKind kept{u"snapshots"_s, userText("references.keptSnapshots", u"Snapshots, which stay available"_s)};
    references.addDependants({kept.kind, userText("references.snapshots", u"Snapshots"_s)}, Referent::Organisation,
                             liveSnapshotsSql.arg(u"org_id"_s));
    references.addDependants(kept, Referent::Dashboard, liveSnapshotsSql.arg(u"dashboard_id"_s));
    // A transfer would reveal the key to the new owner.
    references.addOwned({kept.kind, "snapshot", kept.label, userText("offboarding.revokeSnapshot", u"The snapshot is deleted."_s)},
                        {.table = u"dashboard_snapshot"_s,
                         .idColumn = u"id"_s,
                         .creatorColumn = u"user_id"_s,
                         .name = u"r.name"_s,
                         .condition = u"r.expires_at > DBNOW"_s,
                         .canTransfer = false});
    if (service.isEnabled())
        references.addShares(std::bind_front(findSnapshotShares, std::ref(references.database())));
}

} // namespace mdash
