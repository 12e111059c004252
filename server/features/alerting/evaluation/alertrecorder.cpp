#include "features/alerting/evaluation/alertrecorder.h"

#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/evaluation/alertgrouping.h"
#include "features/alerting/evaluation/severalrows.h"
#include "features/alerting/states/storabletext.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString fenced = u"alerting.fenced"_s;

bool touchesGroups(const AlertTransition &transition)
{
    const auto fires = [](AlertState state) { return state != AlertState::Normal && state != AlertState::Pending; };
    return fires(transition.from) != fires(transition.to);
}

} // namespace

Result<bool> AlertRecorder::claim(const ShardHold &hold, const AlertRecord &record, qint64 configVersion)
{
    if (record.version == 0) {
        const auto made = m_database.insertIfAbsent(u"alert_rule_state"_s,
                                                    {u"org_id"_s, u"rule_uid"_s, u"version"_s, u"epoch"_s, u"last_tick"_s,
                                                     u"rule_version"_s, u"config_version"_s, u"health"_s, u"last_error"_s, u"normal"_s},
                                                    {record.orgId, record.ruleUid, 0, 0, 0, 0, 0, QString(), QString(), QByteArray("")});
        if (!made || !*made)
            return made;
    }
    return m_database
        .execute(
            u"UPDATE alert_rule_state SET version = version + 1, epoch = ?, last_tick = ?, rule_version = ?, config_version = ?, health = ?,"
            " last_error = ?, error_reason = ?, reason_version = ?, normal = ?"
            " WHERE org_id = ? AND rule_uid = ? AND version = ? AND epoch <= ? AND last_tick < ?"
            " AND rule_version <= ? AND config_version <= ?"
            " AND EXISTS (SELECT 1 FROM alert_shard WHERE shard = ? AND owner = ? AND epoch = ?)"_s,
            {hold.epoch, record.tick, record.ruleVersion, configVersion, SqlValue::text(record.health),
             SqlValue::text(storableText(record.error)), SqlValue::text(storableText(record.errorReason.toStdString())), record.version + 1,
             packNormal(record.normal), record.orgId, record.ruleUid, record.version, hold.epoch, record.tick, record.ruleVersion,
             configVersion, hold.shard, m_owner, hold.epoch})
        .map(anyRow);
}

Result<void> AlertRecorder::writeInstances(const AlertRecord &record)
{
    std::vector<SqlValues> rows;
    for (const AlertInstance *one : record.instances) {
        rows.push_back({record.orgId, record.ruleUid, SqlValue::text(one->labelsHash), SqlValue::text(writeLabels(one->labels)),
                        SqlValue::text(writeLabels(one->annotations)), nameOf(one->state), SqlValue::text(one->reason),
                        SqlValue::text(storableText(one->value)), one->startsAt, one->since, SqlValue(one->resolvedAt), one->lastTick});
    }
    return writeRows(m_database, rows, [](const Dialect &dialect, qsizetype count) {
        return dialect.upsert(u"alert_instance"_s, {u"org_id"_s, u"rule_uid"_s, u"labels_hash"_s},
                              {u"labels"_s, u"annotations"_s, u"state"_s, u"reason"_s, u"value"_s, u"starts_at"_s, u"since"_s,
                               u"resolved_at"_s, u"last_tick"_s},
                              count);
    });
}

Result<void> AlertRecorder::writeTransitions(const AlertRecord &record)
{
    std::vector<SqlValues> rows;
    std::map<std::string_view, const Labels *> labels;
    for (const AlertInstance *one : record.instances)
        labels.emplace(one->labelsHash, &one->labels);
    const SqlValue routes = SqlValue::text(ownRoutesText(record.routes));
    for (const AlertTransition &one : record.transitions) {
        const Labels *known = labels[one.labelsHash];
        rows.push_back({record.orgId, record.ruleUid, SqlValue::text(one.labelsHash), record.tick, nameOf(one.from), nameOf(one.to),
                        SqlValue::text(one.reason), SqlValue::text(storableText(one.value)),
                        known ? SqlValue::text(writeLabels(*known)) : SqlValue(std::nullopt), routes});
    }
    return writeRows(m_database, rows, [](const Dialect &dialect, qsizetype count) {
        return dialect.insertIfAbsent(u"alert_transition"_s, {u"org_id"_s, u"rule_uid"_s, u"labels_hash"_s, u"tick"_s},
                                      {u"from_state"_s, u"to_state"_s, u"reason"_s, u"value"_s, u"labels"_s, u"routes"_s}, count);
    });
}

Result<void> AlertRecorder::write(const AlertRecord &record, const NotificationConfig &config)
{
    AlertGrouping grouping(m_database, config, record.routes);
    std::set<std::string_view> concerned;
    for (const AlertTransition &transition : record.transitions) {
        if (touchesGroups(transition))
            concerned.insert(transition.labelsHash);
    }
    for (const AlertInstance *one : record.instances) {
        if (concerned.contains(one->labelsHash))
            grouping.add(*one);
    }
    const auto regrouped = record.isRegrouped ? grouping.regroup(record.orgId, record.ruleUid) : Result<void>();
    return regrouped.and_then([&] { return grouping.touch(record.tick); })
        .and_then([&] { return writeInstances(record); })
        .and_then([&] { return grouping.join(); })
        .and_then([&] { return writeTransitions(record); })
        .and_then([&] {
            return SilencesStore(m_database).followAcknowledged(record.orgId, record.ruleUid, record.instances, record.isMissingWell);
        });
}

Result<bool> AlertRecorder::claimed(const ShardHold &hold, const AlertRecord &record, qint64 configVersion,
                                    const std::function<Result<void>()> &writeMore)
{
    const auto done = m_database.transact([&](Transaction &) -> Result<void> {
        const auto isOurs = claim(hold, record, configVersion);
        if (!isOurs)
            return tl::unexpected(isOurs.error());
        if (!*isOurs)
            return fail(ErrorCode::Conflict, u"another node has gone on with the rule"_s, fenced);
        return writeMore();
    });
    if (!done && done.error().messageId == fenced)
        return false;
    return done.map([] { return true; });
}

Result<bool> AlertRecorder::record(const ShardHold &hold, const AlertRecord &record, const NotificationConfig &config)
{
    const auto written = claimed(hold, record, config.version, [&] { return write(record, config); });
    if (written.value_or(false) && m_listener)
        m_listener(record);
    return written;
}

Result<bool> AlertRecorder::recordHealth(const ShardHold &hold, const AlertRecord &record, qint64 configVersion)
{
    return claimed(hold, record, configVersion, [] { return Result<void>(); });
}

bool AlertRecorder::isWritable(OrgId orgId, const QString &ruleUid)
{
    return m_database.execute(u"UPDATE alert_rule_state SET version = version WHERE org_id = ? AND rule_uid = ?"_s, {orgId, ruleUid})
        .has_value();
}

Result<bool> AlertRecorder::adopt(OrgId orgId, const QString &ruleUid, int ruleVersion)
{
    return m_database
        .execute(u"UPDATE alert_rule_state SET rule_version = 0 WHERE org_id = ? AND rule_uid = ?"
                 " AND EXISTS (SELECT 1 FROM alert_rule WHERE org_id = ? AND uid = ? AND version = ?)"_s,
                 {orgId, ruleUid, orgId, ruleUid, ruleVersion})
        .map(anyRow);
}

} // namespace mdash
