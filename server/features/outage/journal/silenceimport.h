#pragma once

#include "features/alerting/alerts/silencesservice.h"
#include "features/outage/journal/journalrows.h"
#include "features/outage/journal/outagejournal.h"
#include "platform/http/authenticator.h"

namespace mdash {

/// Stores the silences of JournallingAuditor. One per worker.
class SilenceImport
{
public:
    SilenceImport(Database &database, SilencesService &silences, Authorizer &authorizer)
        : m_database(database), m_silences(silences), m_authorizer(authorizer)
    {}

    /// Keeps a later change. Ends the silence if @p checksAuthor, and its author is no longer allowed to write it.
    Result<void> apply(const OutageEntry &entry, const JsonValue &body, bool checksAuthor);

private:
    Result<Principal> authorOf(const OutageEntry &entry, const JsonValue &body);
    Result<void> requireAccess(const OutageEntry &entry, const JsonValue &body);
    Result<void> end(const OutageEntry &entry, const QString &author);

    Database &m_database;
    JournalRows m_rows{m_database};
    SilencesService &m_silences;
    Authorizer &m_authorizer;
};

} // namespace mdash
