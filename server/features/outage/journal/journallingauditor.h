#pragma once

#include "features/outage/journal/journalrows.h"
#include "features/outage/journal/outagejournal.h"
#include "platform/http/auditor.h"

namespace mdash {

/// On the working copy: journals the silences, the session and the audit event that a request has written, before it gets its response.
class JournallingAuditor final : public Auditor
{
public:
    JournallingAuditor(Auditor &auditor, Database &database, std::shared_ptr<OutageJournal> journal)
        : m_auditor(auditor), m_database(database), m_journal(std::move(journal))
    {}

    [[nodiscard]] Reply serve(const Route &route, const Request &request, const Principal &caller, const Handler &result) override;

private:
    Result<OutageEntries> entriesOfSession(const Principal &caller);

    Auditor &m_auditor;
    Database &m_database;
    JournalRows m_rows{m_database};
    const std::shared_ptr<OutageJournal> m_journal;
};

} // namespace mdash
