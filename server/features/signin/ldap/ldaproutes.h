#pragma once

#include "features/signin/ldap/ldapaccounts.h"
#include "features/signin/ldap/ldapdirectory.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// Grafana's LDAP routes for server administrators. One per worker.
class LdapRoutes
{
public:
    LdapRoutes(WorkerBase &worker, LdapDirectory &directory, LdapAccounts &accounts, SignInSettingsNode &settings)
        : m_worker(worker.worker), m_database(worker.database), m_directory(directory), m_accounts(accounts), m_settings(settings)
    {}
    void declare(Router &router);

private:
    Reply status(const Request &, const Principal &);
    Reply preview(const Request &request, const Principal &);
    Reply sync(const Request &request, const Principal &);
    Result<Response> reload(const Request &, const Principal &);
    Result<Response> syncStatus(const Request &, const Principal &);

    Result<LinkedLdapUser> linkedUser(const Request &request);
    Result<Response> applyLookup(const LinkedLdapUser &linked, const LdapLookup &lookup, const SyncCause &cause);

    Worker &m_worker;
    Database &m_database;
    LdapDirectory &m_directory;
    LdapAccounts &m_accounts;
    SignInSettingsNode &m_settings;
};

} // namespace mdash
