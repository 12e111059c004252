#include "features/outage/copy/workingcopy.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "platform/storage/sqlitesubstitute.h"
#include "platform/storage/tabledeclaration.h"

#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<void> adaptToOneNode(Database &copy, const CopyHeader &header, TimePoint now)
{
    TRY(copy.execute(u"UPDATE schema_state SET cluster_id = ?, key_check = ?"_s, {header.cluster.clusterId, header.cluster.keyCheck}));
    TRY(copy.execute(u"UPDATE cluster_event_seq SET last_id = ?"_s, {header.cluster.lastEvent}));
    const QString addNode = u"INSERT INTO cluster_node (node_id, incarnation, host_id, name, address, release_no, version, state,"
                            " started_at, heartbeat_at, clock_offset, last_event, fingerprints, detail)"
                            " VALUES (?, ?, '', ?, '', 0, '', 'gone', 0, 0, 0, 0, '{}', '{}')"_s;
    // The journal tells attempts apart by their owner, so this incarnation must differ from all others of the node.
    TRY(copy.execute(addNode, {header.nodeId, epochMillisOf(now), u""_s}));
    for (const ListedNode &peer : header.cluster.nodes) { // so that the list of notifications can name their sender
        if (peer.id != header.nodeId)
            TRY(copy.execute(addNode, {peer.id, 0, peer.name}));
    }
    // Posted alerts expire again once a post has shown that their sender reaches outage mode.
    TRY(copy.execute(u"UPDATE alert_received SET look_at = ?"_s, {epochMillisOf(TimePoint::max())}));
    return {};
}

Result<CopyHeader> createWorkingCopy(const OutageFiles &files, TimePoint now)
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
    TRY(file->transact([&](Transaction &) { return adaptToOneNode(*file, *header, now); }));
    file.reset();
    if (!QFile::rename(unfinished, files.workingCopy))
        return cannotCreate;
    return *header;
}

Result<SqliteSubstitute> restrictionsOf(Database &copy)
{
    SqliteSubstitute restrictions;
    // The program that made the copy may have left out the rows of a table.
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

Result<WorkingCopy> WorkingCopy::open(const OutageFiles &files, const CopyHeader &current, std::function<TimePoint()> now)
{
    const auto earlier = verifyCopy(files.workingCopy).value_or(std::nullopt);
    CopyHeader header = TRY(earlier && earlier->copiedAt() == current.copiedAt() ? *earlier : createWorkingCopy(files, now()));
    if (header.cluster.clusterId != current.cluster.clusterId)
        return fail(ErrorCode::Internal, u"%1 is from another cluster"_s.arg(files.copy));
    DatabaseOptions options = localFileOptions(files.workingCopy);
    const auto copy = TRY(Database::open(options));
    TRY(migrateCopy(*copy)); // the program may have been upgraded during the outage
    TRY(copy->run(u"UPDATE cluster_node SET state = 'gone', ended = 'left'"_s));
    TRY(copy->run(u"UPDATE alert_shard SET owner = '', lease_until = 1, resumed_at = 0"_s)); // long expired, so OutageRecovery begins
    SqliteSubstitute substitute = TRY(restrictionsOf(*copy));
    substitute.now = std::move(now);
    options.substitute = std::make_shared<const SqliteSubstitute>(std::move(substitute));
    return WorkingCopy{std::move(header), std::move(options)};
}

Result<CopyHeader> WorkingCopy::refresh(const OutageFiles &files, const CopyHeader &present)
{
    const auto file = TRY(Database::open(localFileOptions(files.workingCopy))); // closing it rolls back
    TRY(file->execute(u"ATTACH DATABASE ? AS newer"_s, {files.copy}));
    TRY(file->run(u"BEGIN"_s)); // a Transaction would lock the local copy too
    TRY(writeCopyHeader(*file, present)); // waits for the lock
    const auto text = TRY(file->selectOne(u"SELECT body FROM newer.copy_header"_s, {}, [](const Row &row) { return row.utf8(0); }));
    CopyHeader header = TRY(readResponse<CopyHeader>(text.value_or(std::string())));
    if (header.cluster.clusterId != present.cluster.clusterId || header.layout != present.layout)
        return fail(ErrorCode::Conflict, u"the local copy is of another cluster or release"_s);
    for (const TableDeclaration &table : declaredTables()) {
        if (!table.hasCopiedRows() || table.isAlertState() || (table.alerting == AlertingUse::Reads && table.copied == Copied::Writable))
            continue;
        TRY(file->run(
            u"DELETE FROM main.%1 WHERE copy_hash IS NOT NULL AND copy_hash NOT IN (SELECT copy_hash FROM newer.%1)"_s.arg(table.name)));
        TRY(file->run(u"INSERT OR REPLACE INTO main.%1 SELECT * FROM newer.%1"
                      " WHERE copy_hash NOT IN (SELECT copy_hash FROM main.%1 WHERE copy_hash IS NOT NULL)"_s.arg(table.name)));
    }
    header.partlyUpdatedAt = epochMillisOf(header.copiedAt());
    header.cluster.time = present.cluster.time;
    TRY(writeCopyHeader(*file, header));
    TRY(file->run(u"COMMIT"_s));
    return header;
}

void WorkingCopy::remove(const OutageFiles &files)
{
    QDir(files.workingDirectory).removeRecursively();
}

} // namespace mdash
