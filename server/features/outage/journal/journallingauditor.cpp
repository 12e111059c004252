#include "features/outage/journal/journallingauditor.h"

#include "base/try.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/outage/journal/outageentries.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// A sign-out has a key of its own, so that no later change replaces it. It follows the sign-in even if the clocks differ.
Result<OutageEntries> JournallingAuditor::entriesOfSession(const Principal &caller)
{
    auto changed = TRY(m_database.select(
        u"SELECT sid_hash || COALESCE(revoked_at, ''), MAX(DBNOW, created_at + 1) FROM user_session WHERE id = ?"_s, {caller.sessionId},
        [](const Row &row) { return OutageEntry{OutageEntry::session, row.text(0), row.integer(1)}; }));
    for (OutageEntry &entry : changed)
        entry.body = TRY(m_rows.read(u"user_session"_s, caller.sessionId));
    return changed;
}

Result<void> JournallingAuditor::addWithAuditEvent(OutageEntries entries, const std::string &traceId)
{
    const OutageEntries audited = TRY(entriesOfAuditEvent(m_database, QString::fromStdString(traceId)));
    entries.insert(entries.end(), audited.begin(), audited.end());
    return m_journal->add(entries);
}

Reply JournallingAuditor::journalSignIn(Reply reply, const std::string &traceId)
{
    const auto *pending = std::get_if<QFuture<Result<Response>>>(&reply);
    if (!pending) // it was refused without a look at a code
        return reply;
    return continueOn(m_worker, *pending, [this, traceId](const Result<Response> &response) -> Result<Response> {
        OutageEntries entries = TRY(response ? entriesOfSignIns(m_database) : OutageEntries());
        TRY(addWithAuditEvent(std::move(entries), traceId));
        return response;
    });
}

Reply JournallingAuditor::serve(const Route &route, const Request &request, const Principal &caller, const Handler &result)
{
    if (route.effect.audited()->recording == AuditedObject::Recording::SignIn)
        return journalSignIn(m_auditor.serve(route, request, caller, result), request.traceId);
    static std::mutex oneWriter; // so that each changed silence belongs to this caller
    const std::lock_guard lock(oneWriter);
    const TimePoint startedAt = TRY(SilencesStore(m_database).now());
    Reply reply = m_auditor.serve(route, request, caller, result);
    const SilenceAuthor author{caller.userId, caller.tokenId, caller.login.isEmpty() ? caller.name : caller.login,
                               QString::fromStdString(route.access.action)};
    OutageEntries entries =
        TRY(route.onCopy == OnCopy::Silences ? entriesOfSilences(m_database, caller.orgId, startedAt, author) : entriesOfSession(caller));
    TRY(addWithAuditEvent(std::move(entries), request.traceId));
    return reply;
}

} // namespace mdash
