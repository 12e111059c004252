#include "simulator/nodecopy.h"

#include "platform/storage/tabledeclaration.h"

#include <QDirIterator>

namespace mdash::simulator {

void NodeCopy::makeWay(const QString &clusterId)
{
    if (m_header->cluster.clusterId == m_world.database->usersCluster)
        m_world.violate(u"a node has given up its copy for a cluster that no operator has chosen"_s);
    write();
    must(makeWayForCopy(m_files, clusterId));
    if (!QDirIterator(m_files.dataDirectory + "/set-aside"_L1, {u"copy.db"_s}, QDir::Files, QDirIterator::Subdirectories).hasNext())
        m_world.violate(u"a copy was not set aside"_s);
    m_header.reset();
}

void NodeCopy::update(Database &source, CopyHeader header, const QString &clusterId)
{
    auto facts = readClusterFacts(source, Millis(header.cluster.clockOffset));
    if (!facts || facts->clusterId != clusterId)
        return;
    if (m_header && m_header->cluster.clusterId != clusterId)
        makeWay(clusterId);
    header.cluster = *std::move(facts);
    const bool hasStates = m_world.database->areStatesReadable();
    if (!hasStates && !m_header)
        return;
    m_image = m_world.database->image();
    if (hasStates)
        m_imageOfStates = m_image;
    else
        header.partlyUpdatedAt = std::exchange(header.cluster.time, m_header->cluster.time);
    m_header = std::make_shared<const CopyHeader>(std::move(header));
    m_isWritten = false;
    updatedAt = m_world.now();
}

void NodeCopy::keepOlderStates(Database &file)
{
    const QString older = m_world.directory + "/older.db"_L1;
    writeImage(m_imageOfStates, older);
    must(file.run(u"PRAGMA foreign_keys = OFF"_s));
    must(file.execute(u"ATTACH DATABASE ? AS older"_s, {older}));
    for (const TableDeclaration &table : declaredTables()) {
        if (!table.isAlertState())
            continue;
        must(file.run(u"DELETE FROM main."_s + table.name));
        must(file.run(u"INSERT INTO main.%1 SELECT * FROM older.%1"_s.arg(table.name)));
    }
}

void NodeCopy::write()
{
    if (std::exchange(m_isWritten, true))
        return;
    must(m_files.createDirectory());
    writeImage(m_image, m_files.copy);
    const auto file = must(Database::open(localFileOptions(m_files.copy)));
    if (m_imageOfStates != m_image)
        keepOlderStates(*file);
    auto transaction = must(Transaction::begin(*file));
    for (const TableDeclaration &table : declaredTables()) {
        const bool isFilledByMigrations = table.name.startsWith("schema_"_L1) || table.name == "cluster_event_seq"_L1;
        if (table.copied == Copied::Empty && !isFilledByMigrations)
            must(file->run(u"DELETE FROM "_s + table.name));
        else if (!table.rows.isEmpty() && table.alerting != AlertingUse::None)
            must(file->run(u"DELETE FROM %1 WHERE rowid NOT IN (SELECT t.rowid FROM %1 t %2)"_s.arg(table.name, table.rows)));
    }
    must(writeCopyHeader(*file, *m_header));
    must(transaction.commit());
}

} // namespace mdash::simulator
