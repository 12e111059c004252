#include "features/outage/copy/workingcopy.h"

#include "base/try.h"
#include "platform/storage/tabledeclaration.h"

#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<void> adaptToOneNode(Database &copy, const CopyHeader &header)
{
    TRY(copy.execute(u"UPDATE schema_state SET cluster_id = ?, key_check = ?"_s, {header.cluster.clusterId, header.cluster.keyCheck}));
    TRY(copy.execute(u"UPDATE cluster_event_seq SET last_id = ?"_s, {header.cluster.lastEvent}));
    // The journal tells attempts apart by their owner, so this incarnation must differ from all others of the node.
    TRY(copy.execute(
        u"INSERT INTO cluster_node (node_id, incarnation, host_id, name, address, release_no, version, state, started_at,"
        " heartbeat_at, clock_offset, last_event, fingerprints, detail) VALUES (?, DBNOW, '', '', '', 0, '', 'gone', 0, 0, 0, 0,"
        " '{}', '{}')"_s,
        {header.nodeId}));
    // Posted alerts expire again once a post has shown that their sender reaches outage mode.
    TRY(copy.execute(u"UPDATE alert_received SET look_at = ?"_s, {epochMillisOf(TimePoint::max())}));
    // The heartbeat of resources/heartbeat must stop, so that its receiver reports the outage even if nothing else arrives.
    return copy.run(u"UPDATE alert_rule SET is_paused = 1 WHERE definition LIKE '%predictable_pulse%'"
                    " AND (uid = 'heartbeat' OR definition LIKE '%\"datasourceUid\":\"heartbeat\"%')"_s);
}

Result<CopyHeader> createWorkingCopy(const OutageFiles &files)
{
    const QString unfinished = files.workingCopy + ".new"_L1;
    const auto cannotCreate = fail(ErrorCode::Unavailable, userText("outage.cannotCreate", u"%1 cannot be created"_s, files.workingCopy));
    WorkingCopy::remove(files);
    if (!QDir().mkdir(files.workingDirectory) || !QFile(unfinished).open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
        return cannotCreate;
    auto file = TRY(Database::open(localFileOptions(files.copy)));
    TRY(file->execute(u"VACUUM INTO ?"_s, {unfinished}));
    file = TRY(Database::open(localFileOptions(unfinished)));
    const auto header = TRY(readCopyHeader(*file));
    if (!header)
        return cannotCreate;
    TRY(file->transact([&](Transaction &) { return adaptToOneNode(*file, *header); }));
    file.reset();
    if (!QFile::rename(unfinished, files.workingCopy))
        return cannotCreate;
    return *header;
}

Result<CopyRestrictions> restrictionsOf(Database &copy, const CopyHeader &header)
{
    CopyRestrictions restrictions{.clockOffset = Millis(header.cluster.clockOffset)};
    // An earlier release may have made the copy without the rows of a table.
    const auto restrict = [&](const Row &row) {
        const Copied copied = declarationOf(row.text(0)).copied;
        if (copied != Copied::Empty && (copied == Copied::No || !row.truth(1)))
            restrictions.omitted.insert(row.utf8(0));
        else if (copied == Copied::ReadOnly || copied == Copied::AfterEvents)
            restrictions.readOnly.insert(row.utf8(0));
    };
    TRY(copy.forEach(u"SELECT name, sql LIKE '%copy_hash%' FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"_s, {},
                     restrict));
    return restrictions;
}

} // namespace

Result<WorkingCopy> WorkingCopy::open(const OutageFiles &files, const CopyHeader &current)
{
    const auto earlier = verifyCopy(files.workingCopy).value_or(std::nullopt);
    CopyHeader header = TRY(earlier && earlier->cluster.time == current.cluster.time ? *earlier : createWorkingCopy(files));
    if (header.cluster.clusterId != current.cluster.clusterId)
        return fail(ErrorCode::Internal, u"%1 is from another cluster"_s.arg(files.copy));
    DatabaseOptions options = localFileOptions(files.workingCopy);
    const auto copy = TRY(Database::open(options));
    TRY(migrateCopy(*copy)); // the program may have been upgraded during the outage
    TRY(copy->run(u"UPDATE cluster_node SET state = 'gone', ended = 'left'"_s));
    TRY(copy->run(u"UPDATE alert_shard SET owner = '', lease_until = 1, resumed_at = 0"_s)); // long expired, so OutageRecovery begins
    CopyRestrictions restrictions = TRY(restrictionsOf(*copy, header));
    options.restrictions = std::make_shared<const CopyRestrictions>(std::move(restrictions));
    return WorkingCopy{std::move(header), std::move(options)};
}

void WorkingCopy::remove(const OutageFiles &files)
{
    QDir(files.workingDirectory).removeRecursively();
}

} // namespace mdash
