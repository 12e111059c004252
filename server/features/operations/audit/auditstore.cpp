#include "features/operations/audit/auditstore.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/urlcredentials.h"
#include "features/operations/audit/affectedstore.h"
#include "features/operations/audit/auditnamesstore.h"
#include "features/operations/audit/receiversettings.h"
#include "features/operations/audit/statecredentials.h"
#include "platform/storage/columns.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables auditTables{
    {u"audit_event"_s, Copied::Empty},
    {u"audit_object"_s, Copied::Empty},
};

namespace {

SqlValue auditStateValue(const std::optional<RawJson> &state)
{
    return state ? SqlValue::text(state->text) : SqlValue(std::nullopt);
}

ColumnValues auditOutcomeValues(AuditEvent event)
{
    hideReceiverSettings(event);
    return {
        {"object_key", fittedToColumn(event.object, 190)},
        {"object_name", fittedToColumn(event.objectName, 255)},
        {"related_name", fittedToColumn(event.relatedName, 255)},
        {"status", event.status},
        {"message", fittedToColumn(event.message, 500)},
        {"old_state", auditStateValue(event.before)},
        {"new_state", auditStateValue(event.after)},
    };
}

ColumnValues auditEventValues(const AuditEvent &event)
{
    return auditOutcomeValues(event).with({
        {"actor", fittedToColumn(event.actor, 190)},
        {"actor_kind", event.actorKind},
        {"user_id", event.userId},
        {"org_id", event.orgId},
        {"node", fittedToColumn(event.node, 190)},
        {"address", fittedToColumn(event.address, 64)},
        {"operation", fittedToColumn(event.action, 500)},
        {"reason", fittedToColumn(event.reason, 500)},
        {"trace_id", fittedToColumn(event.traceId, 32)},
        {"object_kind", event.kind},
        {"created_at", SqlExpression("DBNOW")},
    });
}

constexpr Columns auditEventColumns({"id", "created_at", "actor", "actor_kind", "user_id", "org_id", "node", "address", "operation",
                                     "object_kind", "object_key", "status", "message", "reason", "trace_id", "old_state", "new_state",
                                     "object_name", "related_name"});

/// Only the resource API heeds this parameter, but stored events of other routes can have the mark.
QString withoutFalseDryRun(const QString &action)
{
    constexpr auto mark = "?dryRun"_L1;
    return action.endsWith(mark) && !action.section(u' ', 1).startsWith("/apis/"_L1) ? action.chopped(mark.size()) : action;
}

AuditEvent readAuditEvent(const Row &row)
{
    const auto state = [&](int column) { return row.isNull(column) ? std::nullopt : std::optional(RawJson{row.utf8(column)}); };
    const int status = static_cast<int>(row.integer(auditEventColumns["status"]));
    return {.id = row.integer(auditEventColumns["id"]),
            .time = row.integer(auditEventColumns["created_at"]),
            .actor = row.text(auditEventColumns["actor"]),
            .actorKind = row.text(auditEventColumns["actor_kind"]),
            .userId = row.integer(auditEventColumns["user_id"]),
            .orgId = row.integer(auditEventColumns["org_id"]),
            .node = row.text(auditEventColumns["node"]),
            .address = row.text(auditEventColumns["address"]),
            .action = withoutFalseDryRun(row.text(auditEventColumns["operation"])),
            .kind = row.text(auditEventColumns["object_kind"]),
            .object = row.text(auditEventColumns["object_key"]),
            .result = status == 0 ? u"unknown"_s : (status < 400 ? u"ok"_s : u"failed"_s),
            .status = status,
            .message = row.text(auditEventColumns["message"]),
            .reason = row.text(auditEventColumns["reason"]),
            .traceId = row.text(auditEventColumns["trace_id"]),
            .before = state(auditEventColumns["old_state"]),
            .after = state(auditEventColumns["new_state"]),
            .objectName = row.text(auditEventColumns["object_name"]),
            .relatedName = row.text(auditEventColumns["related_name"])};
}

/// Returns whether there were any.
bool hideStoredCredentials(AuditEvent &event)
{
    event.message = QString::fromStdString(withoutUrlCredentials(event.message.toStdString(), hiddenInAudit));
    bool hasAny = hideReceiverSettings(event);
    for (std::optional<RawJson> *state : {&event.before, &event.after}) {
        if (!*state)
            continue;
        const std::string stored = std::exchange((*state)->text, withoutStateCredentials((*state)->text));
        hasAny = hasAny || stored != (*state)->text;
    }
    return hasAny;
}

bool showsAllWords(const AuditEvent &event, const QStringList &words)
{
    const QString shown = QString::fromStdString(jsonOf(event));
    return std::ranges::all_of(words, [&](const QString &word) { return shown.contains(word, Qt::CaseInsensitive); });
}

void requireAuditedObject(SqlConditions &where, const AuditFilter &filter)
{
    if (!filter.object.isEmpty()) {
        SqlConditions object(u"object_key = ?"_s, {filter.object});
        if (!filter.kind.isEmpty())
            object.add(u"object_kind = ?"_s, {filter.kind});
        SqlValues twice = object.values;
        twice.insert(twice.end(), object.values.begin(), object.values.end());
        where.add(
            u"id IN (SELECT id FROM (SELECT id FROM audit_event%1 UNION SELECT event_id FROM audit_object%1) AS about)"_s.arg(object.sql),
            twice);
    } else if (!filter.kind.isEmpty() && filter.words.isEmpty()) {
        where.add(u"{unindexed object_kind} = ?"_s, {filter.kind}); // a page follows the primary key
    } else if (!filter.kind.isEmpty()) {
        where.add(u"object_kind = ? OR id IN (SELECT o.event_id FROM audit_object o WHERE o.object_kind = ?)"_s,
                  {filter.kind, filter.kind});
    }
}

SqlConditions auditConditions(const AuditFilter &filter)
{
    SqlConditions where(u"1 = 1"_s, {});
    if (!filter.actor.isEmpty())
        where.add(u"actor = ?"_s, {filter.actor});
    requireAuditedObject(where, filter);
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
    const ColumnValues row = auditEventValues(event);
    return m_database.insert(row.insertInto(u"audit_event"_s), row.values());
}

Result<void> AuditStore::insertWithCommit(const AuditEvent &event)
{
    const ColumnValues row = auditEventValues(event);
    return m_database.defer(row.insertInto(u"audit_event"_s), row.values());
}

Result<void> AuditStore::insertFor(PendingEvent pending, const AuditEvent &event)
{
    const qint64 id = TRY(insert(event));
    return m_database.defer(u"UPDATE audit_object SET event_id = ? WHERE event_id = ?"_s, {id, static_cast<qint64>(pending)});
}

Result<void> AuditStore::complete(const AuditEvent &event)
{
    const ColumnValues row = auditOutcomeValues(event);
    TRY(m_database.execute(row.update(u"audit_event"_s, u"id = ? AND status = 0"_s), row.values({event.id})));
    return {};
}

Result<std::vector<AuditEvent>> AuditStore::newest(const AuditFilter &filter, qint64 limit)
{
    AuditNamesStore names(m_database);
    SqlConditions where = auditConditions(filter);
    for (const QString &word : filter.words)
        names.requireWord(where, word);
    const QString sql = auditEventColumns.select(u"FROM audit_event%1 ORDER BY id DESC LIMIT ? OFFSET ?"_s);
    auto events = TRY(m_database.select(sql.arg(where.sql), where.paged(limit, 0), readAuditEvent));
    names.complete(events);
    TRY(readAffectedObjects(m_database, events, filter));
    return events;
}

Result<AuditPage> AuditStore::page(const AuditFilter &filter, qint64 limit)
{
    AuditPage page{.query = filter.words.join(u' ')};
    for (AuditFilter rest = filter;;) {
        auto events = TRY(newest(rest, limit + 1));
        for (AuditEvent &event : events) {
            rest.below = event.id;
            if (hideStoredCredentials(event) && !showsAllWords(event, filter.words))
                continue; // the search would confirm a guessed credential
            if (std::ssize(page.events) == limit) {
                page.next = page.events.back().id;
                return page;
            }
            page.events.push_back(std::move(event));
        }
        if (std::ssize(events) <= limit)
            return page;
    }
}

Result<qint64> AuditStore::prune(std::chrono::milliseconds kept, qint64 limit)
{
    const qint64 events =
        TRY(pruneRows(m_database, {u"audit_event"_s, u"created_at < SCANNOW - ?"_s, {static_cast<qint64>(kept.count())}}, limit));
    const QString lacksEvent = u"event_id > 0 AND event_id < (SELECT COALESCE(MIN(e.id), ?) FROM audit_event e)"_s;
    const qint64 objects = TRY(pruneRows(m_database, {u"audit_object"_s, lacksEvent, {std::numeric_limits<qint64>::max()}}, limit));
    // Provisioning that keeps failing notes the same objects again and again, without an event.
    const qint64 repeated = TRY(deleteSelected(m_database, u"audit_object"_s, {u"id"_s},
                                               u"SELECT id FROM audit_object WHERE event_id < 0 AND id NOT IN (SELECT MAX(id) FROM"
                                               " audit_object WHERE event_id < 0 GROUP BY event_id, object_kind, object_name) LIMIT ?"_s,
                                               {limit}));
    return events + objects + repeated;
}

AuditEvent localAuditEvent(const QString &node, const QString &actorKind, const QString &action, const QString &kind)
{
    return {.actor = actorKind, .actorKind = actorKind, .node = node, .action = action, .kind = kind, .status = 200};
}

} // namespace mdash
