#include "platform/storage/schemastore.h"

#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables schemaTables{
    {u"schema_state"_s, Copied::Empty},
    {u"schema_step"_s, Copied::Empty},
};

namespace {

const QString stepColumns = u"SELECT release_no, step, phase, checksum, state, progress, node FROM schema_step"_s;

RecordedStep readStep(const Row &row)
{
    return {static_cast<int>(row.integer(0)), static_cast<int>(row.integer(1)), row.text(2), row.text(3), row.text(4) == "done"_L1,
            row.integer(5), row.text(6)};
}

} // namespace

Result<bool> SchemaStore::exists()
{
    // The step's own record is the proof: MySQL commits the two tables one by one.
    return m_database.selectOne(m_database.dialect().tableExists(), {u"schema_step"_s}, [](const Row &) { return true; })
        .map([](const std::optional<bool> &row) { return row.has_value(); });
}

Result<std::vector<RecordedStep>> SchemaStore::steps()
{
    static const QString all = stepColumns + u" ORDER BY release_no, step"_s;
    return m_database.select(all, {}, readStep);
}

Result<SchemaState> SchemaStore::state()
{
    return m_database
        .selectOne(u"SELECT cluster_id, expanded, contracted FROM schema_state WHERE one = 1"_s, {},
                   [](const Row &row) {
                       return SchemaState{row.text(0), static_cast<int>(row.integer(1)), static_cast<int>(row.integer(2))};
                   })
        .map([](const std::optional<SchemaState> &row) { return row.value_or(SchemaState{}); });
}

Result<void> SchemaStore::createState(const QString &clusterId)
{
    return m_database
        .insertIfAbsent(u"schema_state"_s, {u"one"_s, u"cluster_id"_s, u"expanded"_s, u"contracted"_s, u"key_check"_s},
                        {1, clusterId, 0, 0, QString()})
        .map([](bool) {});
}

Result<void> SchemaStore::setExpanded(int release)
{
    return m_database
        .execute(u"UPDATE schema_state SET expanded = ? WHERE one = 1 AND expanded < ?"_s, {release, release})
        .map([](qint64) {});
}

Result<void> SchemaStore::setContracted(int release)
{
    const auto again = m_database.execute(u"UPDATE schema_step SET state = 'running', progress = 0, updated_at = DBNOW WHERE phase = 'backfill' AND release_no <= ?"
                                          " AND release_no > (SELECT contracted FROM schema_state WHERE one = 1)"_s,
                                          {release});
    if (!again)
        return tl::unexpected(again.error());
    return m_database
        .execute(u"UPDATE schema_state SET contracted = ? WHERE one = 1 AND contracted < ?"_s, {release, release})
        .map([](qint64) {});
}

Result<bool> SchemaStore::isDone(DataStep step)
{
    return m_database
        .selectOne(u"SELECT one FROM schema_state WHERE data_steps >= ?"_s, {std::to_underlying(step)}, [](const Row &) { return true; })
        .map([](const std::optional<bool> &row) { return row.has_value(); });
}

Result<void> SchemaStore::setDone(DataStep step)
{
    const int number = std::to_underlying(step);
    return m_database.execute(u"UPDATE schema_state SET data_steps = ? WHERE one = 1 AND data_steps = ?"_s, {number, number - 1})
        .map([](qint64) {});
}

Result<void> SchemaStore::claimKeyCheck(const QString &keyCheck)
{
    return m_database.execute(u"UPDATE schema_state SET key_check = ? WHERE one = 1 AND key_check = ''"_s, {keyCheck}).map([](qint64) {});
}

Result<QString> SchemaStore::keyCheck()
{
    return m_database.selectOne(u"SELECT key_check FROM schema_state WHERE one = 1"_s, {}, [](const Row &row) { return row.text(0); })
        .map([](const std::optional<QString> &known) { return known.value_or(QString()); });
}

Result<void> SchemaStore::replaceKeyCheck(const QString &keyCheck)
{
    return m_database.execute(u"UPDATE schema_state SET key_check = ? WHERE one = 1"_s, {keyCheck}).map([](qint64) {});
}

Result<void> SchemaStore::recordProgress(const MigrationStep &step, qint64 statements, bool done, const QString &node)
{
    const auto changed = m_database.execute(
        u"UPDATE schema_step SET checksum = ?, state = ?, progress = ?, node = ?, updated_at = DBNOW"
        " WHERE release_no = ? AND phase = ? AND step = ?"_s,
        {step.checksum, done ? u"done"_s : u"running"_s, statements, node.left(60), step.release, QString(phaseName(step.phase)), step.step});
    if (!changed || *changed > 0)
        return changed.map([](qint64) {});
    return insert(step, statements, done, node);
}

Result<void> SchemaStore::insert(const MigrationStep &step, qint64 statements, bool done, const QString &node)
{
    return m_database
        .execute(u"INSERT INTO schema_step (release_no, phase, step, checksum, state, progress, node, updated_at)"
                 " VALUES (?, ?, ?, ?, ?, ?, ?, DBNOW) {ifabsent release_no}"_s,
                 {step.release, QString(phaseName(step.phase)), step.step, step.checksum, done ? u"done"_s : u"running"_s, statements, node.left(60)})
        .map([](qint64) {});
}

Result<RecordedStep> SchemaStore::lock(const MigrationStep &step, const QString &node)
{
    static const QString one = stepColumns + u" WHERE release_no = ? AND phase = ? AND step = ? {forupdate}"_s;
    const auto find = [&] { return m_database.selectOne(one, {step.release, QString(phaseName(step.phase)), step.step}, readStep); };
    auto found = find();
    if (found && !*found) {
        if (const auto made = insert(step, 0, false, node); !made)
            return tl::unexpected(made.error());
        found = find();
    }
    return found.map([](const std::optional<RecordedStep> &row) { return row.value_or(RecordedStep{}); });
}

Result<qint64> SchemaStore::lastChange()
{
    return m_database
        .selectOne(u"SELECT MAX(updated_at) FROM schema_step"_s, {}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &time) { return time.value_or(0); });
}

} // namespace mdash
