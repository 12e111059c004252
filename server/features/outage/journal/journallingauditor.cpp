#include "features/outage/journal/journallingauditor.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/outage/journal/outageentries.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// A sign-out has a key of its own, so that no later change replaces it.
Result<OutageEntries> JournallingAuditor::entriesOfSession(const Principal &caller)
{
    auto changed =
        TRY(m_database.select(u"SELECT sid_hash || COALESCE(revoked_at, ''), DBNOW FROM user_session WHERE id = ?"_s, {caller.sessionId},
                              [](const Row &row) { return OutageEntry{OutageEntry::session, row.text(0), row.integer(1)}; }));
    for (OutageEntry &entry : changed)
        entry.body = TRY(m_rows.read(u"user_session"_s, caller.sessionId));
    return changed;
}

Reply JournallingAuditor::serve(const Route &route, const Request &request, const Principal &caller, const Handler &result)
{
    static std::mutex oneWriter; // so that each changed silence belongs to this caller
    const std::lock_guard lock(oneWriter);
    const TimePoint startedAt = TRY(SilencesStore(m_database).now());
    Reply reply = m_auditor.serve(route, request, caller, result);
    const SilenceAuthor author{caller.userId, caller.tokenId, caller.login.isEmpty() ? caller.name : caller.login,
                               QString::fromStdString(route.access.action)};
    OutageEntries entries =
        TRY(route.onCopy == OnCopy::Silences ? entriesOfSilences(m_database, caller.orgId, startedAt, author) : entriesOfSession(caller));
    const OutageEntries audited = TRY(entriesOfAuditEvent(m_database, QString::fromStdString(request.traceId)));
    entries.insert(entries.end(), audited.begin(), audited.end());
    TRY(m_journal->add(entries));
    return reply;
}

} // namespace mdash
