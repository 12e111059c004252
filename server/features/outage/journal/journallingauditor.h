#pragma once

#include "features/outage/journal/journalrows.h"
#include "features/outage/journal/outagejournal.h"
#include "platform/http/auditor.h"
#include "platform/work/workers.h"

namespace mdash {

/// On the working copy: journals the silences, the session and the audit event that a request has written, before it gets its response.
class JournallingAuditor final : public Auditor
{
public:
    JournallingAuditor(Auditor &auditor, Database &database, Worker &worker, std::shared_ptr<OutageJournal> journal)
        : m_auditor(auditor), m_database(database), m_worker(worker), m_journal(std::move(journal))
    {}

    [[nodiscard]] Reply serve(const Route &route, const Request &request, const Principal &caller, const Handler &result) override;

private:
    Reply journalSignIn(Reply reply, const std::string &traceId);
    Result<OutageEntries> entriesOfSession(const Principal &caller);
    Result<void> addWithAuditEvent(OutageEntries entries, const std::string &traceId);

    Auditor &m_auditor;
    Database &m_database;
    Worker &m_worker;
    JournalRows m_rows{m_database};
    const std::shared_ptr<OutageJournal> m_journal;
};

} // namespace mdash
