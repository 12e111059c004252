#include "features/alerting/received/receivedalertsstore.h"

#include "base/try.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables receivedAlertTables{{.name = u"alert_received"_s,
                                          .copied = Copied::Writable,
                                          .alerting = AlertingUse::Inserts,
                                          .unhashed = {u"labels"_s, u"ends_at"_s, u"look_at"_s}}};

namespace {

SqlValues receivedHashesOf(const ReceivedAlerts &alerts)
{
    SqlValues hashes;
    for (const auto &[hash, alert] : alerts)
        hashes.push_back(SqlValue::text(hash));
    return hashes;
}

} // namespace

Result<void> ReceivedAlertsStore::read(ReceivedAlerts &into, const QString &condition, const SqlValues &values)
{
    static constexpr Columns columns({"labels_hash", "labels", "annotations", "starts_at", "ends_at", "held_until"});
    const QString select = columns.select(u"FROM alert_received WHERE "_s);
    return m_database.forEach(select + condition, values, [&](const Row &row) {
        into[row.utf8(columns["labels_hash"])] = {.labels = readLabels(row.utf8(columns["labels"])),
                                                  .annotations = readLabels(row.utf8(columns["annotations"])),
                                                  .startsAt = fromEpochMillis(row.integer(columns["starts_at"])),
                                                  .endsAt = fromEpochMillis(row.integer(columns["ends_at"])),
                                                  .heldUntil = fromEpochMillis(row.integer(columns["held_until"]))};
    });
}

Result<ReceivedAlerts> ReceivedAlertsStore::find(OrgId orgId, const ReceivedAlerts &wanted)
{
    ReceivedAlerts found;
    TRY(forKeyBatches({orgId}, receivedHashesOf(wanted), [&](const QString &list, const SqlValues &values) {
        return read(found, u"org_id = ? AND labels_hash IN "_s + list, values);
    }));
    return found;
}

Result<ReceivedAlerts> ReceivedAlertsStore::due(OrgId orgId, TimePoint from, TimePoint to, qint64 limit)
{
    ReceivedAlerts found;
    TRY(read(found, u"org_id = ? AND look_at >= ? AND look_at <= ? ORDER BY look_at LIMIT ?"_s,
             {orgId, epochMillisOf(from), epochMillisOf(to), limit}));
    return found;
}

Result<std::set<std::string>> ReceivedAlertsStore::changedAfter(OrgId orgId, const ReceivedAlerts &wanted, TimePoint time)
{
    std::set<std::string> hashes;
    const QString stored = u"SELECT labels_hash FROM alert_instance WHERE org_id = ? AND rule_uid = ?"
                           " AND COALESCE(resolved_at, last_tick) > ? AND labels_hash IN %1"_s;
    // The instance is deleted once its resolution is sent.
    const QString deleted = u"SELECT labels_hash FROM alert_transition t WHERE org_id = ? AND rule_uid = ? AND tick > ?"
                            " AND to_state = 'Normal' AND NOT EXISTS (SELECT 1 FROM alert_instance i WHERE i.org_id = t.org_id"
                            " AND i.rule_uid = t.rule_uid AND i.labels_hash = t.labels_hash) AND labels_hash IN %1"_s;
    for (const QString &sql : {stored, deleted}) {
        TRY(selectByKeys(m_database, sql, {orgId, QString(receivedRuleUid), epochMillisOf(time)}, receivedHashesOf(wanted),
                         [&](const Row &row) { hashes.insert(row.utf8(0)); }));
    }
    return hashes;
}

Result<qint64> ReceivedAlertsStore::count(OrgId orgId)
{
    return m_database
        .selectOne(u"SELECT COUNT(*) FROM alert_received WHERE org_id = ?"_s, {orgId}, [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &number) { return number.value_or(0); });
}

Result<void> ReceivedAlertsStore::put(OrgId orgId, const ReceivedAlerts &alerts)
{
    std::vector<ColumnValues> rows;
    for (const auto &[hash, one] : alerts) {
        rows.push_back({
            {"org_id", orgId},
            {"labels_hash", SqlValue::text(hash)},
            {"labels", SqlValue::text(writeLabels(one.labels))},
            {"annotations", SqlValue::text(writeLabels(one.annotations))},
            {"starts_at", one.startsAt},
            {"ends_at", one.endsAt},
            {"held_until", one.heldUntil},
            {"look_at", one.heldUntil > TimePoint() ? std::min(one.heldUntil, one.endsAt) : one.endsAt},
        });
    }
    return writeRows(m_database, u"alert_received"_s, {.keyColumns = 2, .updatesExisting = true}, rows);
}

Result<void> ReceivedAlertsStore::remove(OrgId orgId, const ReceivedAlerts &alerts)
{
    return writeByKeys(m_database, u"DELETE FROM alert_received WHERE org_id = ? AND labels_hash IN %1"_s, {orgId},
                       receivedHashesOf(alerts));
}

Result<std::vector<Labels>> ReceivedAlertsStore::activeOfRule(OrgId orgId, const QString &ruleUid, TimePoint since)
{
    return m_database.select(
        u"SELECT labels FROM alert_instance WHERE org_id = ? AND rule_uid = ? AND (state <> 'Normal' OR resolved_at > ?)"_s,
        {orgId, ruleUid, epochMillisOf(since)}, [](const Row &row) { return readLabels(row.utf8(0)); });
}

Result<std::vector<ReceivedAlertsStore::Receiving>> ReceivedAlertsStore::organisations(TimePoint dueFrom)
{
    return m_database.select(
        u"SELECT o.org_id, o.config_version, (SELECT MAX(version) FROM alert_config c WHERE c.org_id = o.org_id),"
        " (SELECT MIN(look_at) FROM alert_received r WHERE r.org_id = o.org_id AND r.look_at >= ?), SCANNOW FROM alert_origin o"
        " WHERE EXISTS (SELECT 1 FROM alert_received r WHERE r.org_id = o.org_id)"
        " OR EXISTS (SELECT 1 FROM alert_group_member m WHERE m.org_id = o.org_id AND m.rule_uid = ?)"_s,
        {epochMillisOf(dueFrom), QString(receivedRuleUid)}, [](const Row &row) {
            return Receiving{row.id<OrgId>(0), row.integer(1) != row.integer(2) || (!row.isNull(3) && row.integer(3) <= row.integer(4))};
        });
}

} // namespace mdash
