#pragma once

#include "features/alerting/alerts/silencesservice.h"
#include "features/outage/journal/outagejournal.h"
#include "platform/http/authenticator.h"

namespace mdash {

/// Checks the authors of journalled silences against the shared database. One per worker.
class SilenceAuthors
{
public:
    SilenceAuthors(Database &database, SilencesService &silences, Authorizer &authorizer)
        : m_database(database), m_silences(silences), m_authorizer(authorizer)
    {}

    /// Fails if the author of @p entry, whose parsed body is @p body, is no longer allowed to write the silence.
    Result<void> requireAccess(const OutageEntry &entry, const JsonValue &body);

private:
    Result<Principal> authorOf(const OutageEntry &entry, const JsonValue &body);

    Database &m_database;
    SilencesService &m_silences;
    Authorizer &m_authorizer;
};

} // namespace mdash
