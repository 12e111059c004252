#pragma once

#include "features/alerting/alerts/ruleaccess.h"
#include "features/alerting/alerts/silencesstore.h"
#include "model/principal.h"

namespace mdash {

/// Manages silences with Alertmanager's semantics. A silence that is linked to a rule requires the permission on that rule. One per worker.
class SilencesService
{
public:
    SilencesService(Database &database, SilencesStore &store, RuleAccess &access) : m_database(database), m_store(store), m_access(access)
    {}

    struct Known
    {
        std::vector<Silence> silences; // includes those that ended in the last five days
        TimePoint now{};
    };
    [[nodiscard]] Result<Known> list(const Principal &caller);
    /// Additional data for a list of silences, by silence id.
    struct Details
    {
        std::map<QString, AlertRule> rules;
        std::set<QString> writable;
    };
    [[nodiscard]] Result<Details> details(const Principal &caller, const std::vector<Silence> &silences);
    /// Fails with NotFound "silence not found", or with Forbidden if the caller lacks @p minPermission.
    [[nodiscard]] Result<Known> find(const Principal &caller, const QString &id, Right minPermission = Right::View);
    /// Creates a silence, or updates the one with the id of @p wanted, and returns the id. The past is never rewritten: if the matchers or
    /// the start change, the old silence expires and a new one is created.
    Result<QString> put(const Principal &caller, Silence wanted);
    /// Expires the silence now. Fails with NotFound.
    Result<void> expire(const Principal &caller, const QString &id);

private:
    Result<Known> read(OrgId orgId, const QString &id);
    Result<void> requireWrite(const Principal &caller, Silence wanted);
    Result<void> expireAt(OrgId orgId, Silence silence, TimePoint now);
    Database &m_database;
    SilencesStore &m_store;
    RuleAccess &m_access;
};

} // namespace mdash
