#include "features/audit/auditstore.h"

#include "features/audit/auditnamesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString insertAuditEvent =
    u"INSERT INTO audit_event (object_key, object_name, related_name, status, message, old_state, new_state, actor, actor_kind, user_id,"
    " org_id, node, address, operation, reason, trace_id, object_kind, created_at)"
    " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, DBNOW)"_s;

/// No text of a client's may keep its write from being recorded.
QString fittedToColumn(const QString &text, qsizetype length)
{
    return text.left(length).replace(QChar::Null, QChar::ReplacementCharacter);
}

SqlValue auditStateValue(const std::optional<RawJson> &state)
{
    return state ? SqlValue::text(state->text) : SqlValue(std::nullopt);
}

SqlValues auditOutcomeValues(const AuditEvent &event)
{
    return {fittedToColumn(event.object, 190),
            fittedToColumn(event.objectName, 255),
            fittedToColumn(event.relatedName, 255),
            event.status,
            fittedToColumn(event.message, 500),
            auditStateValue(event.before),
            auditStateValue(event.after)};
}

SqlValues auditEventValues(const AuditEvent &event)
{
    SqlValues values = auditOutcomeValues(event);
    values.insert(values.end(), {fittedToColumn(event.actor, 190), event.actorKind, event.userId, event.orgId,
                                 fittedToColumn(event.node, 190), fittedToColumn(event.address, 64), fittedToColumn(event.action, 500),
                                 fittedToColumn(event.reason, 500), fittedToColumn(event.traceId, 32), event.kind});
    return values;
}

AuditEvent readAuditEvent(const Row &row)
{
    const auto state = [&](int column) { return row.isNull(column) ? std::nullopt : std::optional(RawJson{row.utf8(column)}); };
    const int status = static_cast<int>(row.integer(11));
    return {.id = row.integer(0),
            .time = row.integer(1),
            .actor = row.text(2),
            .actorKind = row.text(3),
            .userId = row.integer(4),
            .orgId = row.integer(5),
            .node = row.text(6),
            .address = row.text(7),
            .action = row.text(8),
            .kind = row.text(9),
            .object = row.text(10),
            .result = status == 0 ? u"unknown"_s : (status < 400 ? u"ok"_s : u"failed"_s),
            .status = status,
            .message = row.text(12),
            .reason = row.text(13),
            .traceId = row.text(14),
            .before = state(15),
            .after = state(16),
            .objectName = row.text(17),
            .relatedName = row.text(18)};
}

SqlConditions auditConditions(const AuditFilter &filter)
{
    SqlConditions where(u"1 = 1"_s, {});
    for (const auto &[condition, text] :
         {std::pair(u"actor = ?"_s, filter.actor), {u"object_kind = ?"_s, filter.kind}, {u"object_key = ?"_s, filter.object}}) {
        if (!text.isEmpty())
            where.add(condition, {text});
    }
    for (const auto &[condition, number] :
         {std::pair(u"created_at >= ?"_s, filter.from), {u"created_at <= ?"_s, filter.to}, {u"id < ?"_s, filter.below}}) {
        if (number > 0)
            where.add(condition, {number});
    }
    if (filter.result == "ok"_L1)
        where.add(u"status BETWEEN 1 AND 399"_s, {});
    else if (!filter.result.isEmpty())
        where.add(filter.result == "failed"_L1 ? u"status >= 400"_s : u"status = 0"_s, {});
    return where;
}

} // namespace

Result<qint64> AuditStore::insert(const AuditEvent &event)
{
    return m_database.insert(insertAuditEvent, auditEventValues(event));
}

Result<void> AuditStore::insertWithCommit(const AuditEvent &event)
{
    return m_database.defer(insertAuditEvent, auditEventValues(event));
}

Result<void> AuditStore::complete(const AuditEvent &event)
{
    SqlValues values = auditOutcomeValues(event);
    values.emplace_back(event.id);
    return m_database
        .execute(u"UPDATE audit_event SET object_key = ?, object_name = ?, related_name = ?, status = ?, message = ?, old_state = ?,"
                 " new_state = ? WHERE id = ? AND status = 0"_s,
                 values)
        .map([](qint64) {});
}

Result<AuditPage> AuditStore::page(const AuditFilter &filter, qint64 limit)
{
    AuditNamesStore names(m_database);
    SqlConditions where = auditConditions(filter);
    for (const QString &word : filter.words)
        names.requireWord(where, word);
    const QString sql = u"SELECT id, created_at, actor, actor_kind, user_id, org_id, node, address, operation, object_kind, object_key,"
                        " status, message, reason, trace_id, old_state, new_state, object_name, related_name"
                        " FROM audit_event%1 ORDER BY id DESC LIMIT ? OFFSET ?"_s;
    return m_database.select(sql.arg(where.sql), where.paged(limit + 1, 0), readAuditEvent).map([&](std::vector<AuditEvent> events) {
        const bool hasMore = std::ssize(events) > limit;
        if (hasMore)
            events.pop_back();
        const qint64 next = hasMore ? events.back().id : 0;
        names.complete(events);
        return AuditPage{std::move(events), next, filter.words.join(u' ')};
    });
}

Result<qint64> AuditStore::prune(std::chrono::milliseconds kept, qint64 most)
{
    return m_database.execute(u"DELETE FROM audit_event WHERE id IN (SELECT id FROM"
                              " (SELECT id FROM audit_event WHERE created_at < SCANNOW - ? LIMIT ?) AS aged)"_s,
                              {static_cast<qint64>(kept.count()), most});
}

AuditEvent localAuditEvent(const QString &node, const QString &actorKind, const QString &action, const QString &kind)
{
    return {.actor = actorKind, .actorKind = actorKind, .node = node, .action = action, .kind = kind, .status = 200};
}

} // namespace mdash
