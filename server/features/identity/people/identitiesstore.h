#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// A user's account in another system.
struct LinkedIdentity
{
    QString method; // as in Grafana's user_auth: "oauth_<provider>", "ldap", "authproxy" or "jwt"
    QString subject; // empty if it was imported without one, or if another identity now has it
    UserId userId;
    bool isDisabledBySync = false;
    QString stableId{}; // survives a change of the subject; empty if the method has none
};

/// Accesses the table user_identity. Opens no transactions.
class IdentitiesStore
{
public:
    explicit IdentitiesStore(Database &database) : m_database(database) {}

    [[nodiscard]] static QString hashOf(const QString &subject);

    [[nodiscard]] Result<std::optional<LinkedIdentity>> find(const QString &method, const QString &subject);
    [[nodiscard]] Result<std::optional<LinkedIdentity>> findByStableId(const QString &method, const QString &stableId);
    [[nodiscard]] Result<std::vector<LinkedIdentity>> ofUser(UserId userId);
    /// Returns false if the subject is already linked.
    Result<bool> link(const LinkedIdentity &identity);
    Result<void> unlink(const LinkedIdentity &identity);
    Result<void> setSubject(const LinkedIdentity &identity, const QString &subject, const QString &stableId);
    Result<void> setDisabledBySync(UserId userId, const QString &method, bool isDisabled);

private:
    [[nodiscard]] Result<std::vector<LinkedIdentity>> where(const QString &condition, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash
