#include "features/outage/journal/journallingauditor.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> JournallingAuditor::addSilences(OutageEntries &entries, const Route &route, const Principal &caller, qint64 since)
{
    auto changed =
        TRY(m_database.select(u"SELECT id, updated_at FROM alert_silence WHERE org_id = ? AND updated_at >= ?"_s, {caller.orgId, since},
                              [](const Row &row) { return OutageEntry{OutageEntry::silence, row.text(0), row.integer(1)}; }));
    for (OutageEntry &entry : changed) {
        const RawJson row = TRY(m_rows.read(u"alert_silence"_s, entry.key));
        entry.body.text = jsonBody([&](JsonWriter &json) {
            json.beginObject().rawMember("row", row.text).member("userId", caller.userId.value).member("tokenId", caller.tokenId.value);
            json.member("author", caller.login.isEmpty() ? caller.name : caller.login).member("actions", route.access.action).endObject();
        });
        entries.push_back(std::move(entry));
    }
    return {};
}

/// A sign-out has a key of its own, so that no later change replaces it.
Result<void> JournallingAuditor::addSession(OutageEntries &entries, const Principal &caller)
{
    auto changed =
        TRY(m_database.select(u"SELECT sid_hash || COALESCE(revoked_at, ''), DBNOW FROM user_session WHERE id = ?"_s, {caller.sessionId},
                              [](const Row &row) { return OutageEntry{OutageEntry::session, row.text(0), row.integer(1)}; }));
    for (OutageEntry &entry : changed) {
        entry.body = TRY(m_rows.read(u"user_session"_s, caller.sessionId));
        entries.push_back(std::move(entry));
    }
    return {};
}

Result<void> JournallingAuditor::addAuditEvent(OutageEntries &entries, const Request &request)
{
    const QString traceId = QString::fromStdString(request.traceId);
    const auto event = TRY(m_database.selectOne(u"SELECT id, created_at FROM audit_event WHERE trace_id = ? ORDER BY id DESC LIMIT 1"_s,
                                                {traceId}, [](const Row &row) { return std::pair(row.integer(0), row.integer(1)); }));
    if (!event)
        return {};
    RawJson row = TRY(m_rows.read(u"audit_event"_s, event->first));
    entries.push_back({OutageEntry::audit, traceId, event->second, std::move(row)});
    return {};
}

Reply JournallingAuditor::serve(const Route &route, const Request &request, const Principal &caller, const Handler &result)
{
    static std::mutex oneWriter; // so that each changed silence belongs to this caller
    const std::lock_guard lock(oneWriter);
    const TimePoint startedAt = TRY(SilencesStore(m_database).now());
    Reply reply = m_auditor.serve(route, request, caller, result);
    OutageEntries entries;
    TRY(route.onCopy == OnCopy::Silences ? addSilences(entries, route, caller, epochMillisOf(startedAt)) : addSession(entries, caller));
    TRY(addAuditEvent(entries, request));
    TRY(m_journal->add(entries));
    return reply;
}

} // namespace mdash
