#pragma once

#include "base/id.h"
#include "features/signin/settings/cronschedule.h"
#include "features/signin/settings/ldaptls.h"
#include "features/signin/settings/methodsettings.h"
#include "model/roles.h"

namespace mdash {

struct LdapGroupMapping
{
    QString group; // "*" matches all users
    OrgId orgId;
    std::optional<OrgRole> role;
    bool grantsServerAdmin = false;
};

/// The names of the attributes of a user's entry. Each may be empty.
struct LdapAttributes
{
    QString username, name, surname, email, memberOf;
};

/// One `[[servers]]` table. Its hosts are replicas of one directory.
struct LdapServer
{
    QStringList hosts;
    int port = 0;
    Millis timeout{}; // of each operation
    LdapTls tls;
    QString bindDn;
    Secret bindPassword;
    QString searchFilter, groupFilter, groupFilterAttribute;
    QStringList searchBases, groupBases;
    bool hasNestedGroups = false;
    LdapAttributes attributes;
    std::vector<LdapGroupMapping> mappings;

    /// Such a server can be searched only with the password of the user who signs in.
    [[nodiscard]] bool bindsAsUser() const { return bindPassword.isEmpty() && bindDn.contains(u"%s"); }
};

struct LdapConfig
{
    std::vector<LdapServer> servers;
    bool allowsSignUp = false, skipsRoleSync = false;
    std::optional<CronSchedule> syncSchedule; // empty if there is no background sync
    UserTextList warnings; // about mistakes that do not prevent sign-ins, such as unknown keys

    /// Whether the directory decides the roles and the server administrator flag.
    [[nodiscard]] bool syncsRoles() const;
};

/// The servers as `{"servers": […]}`, with secrets and not validated: the value `config`, or else the content of `config_file`.
[[nodiscard]] Result<std::string> ldapConfigJson(const MethodSettings &settings);
/// Validates ldapConfigJson() and the certificates that it names, without connecting. Fails with InvalidInput, which names the key.
[[nodiscard]] Result<LdapConfig> parseLdapConfig(const MethodSettings &settings);

/// The result of ldapConfigJson() with @p mask in place of each secret, and of the value of each unknown key.
[[nodiscard]] std::string maskLdapSecrets(std::string_view json, std::string_view mask);
/// Replaces each @p mask by the value in @p previous. Fails with InvalidInput if that would send a secret to another address, or over a
/// connection with other TLS settings.
[[nodiscard]] Result<std::string> restoreLdapSecrets(std::string_view json, std::string_view previous, std::string_view mask);

/// Whether a `[[servers]]` table can have @p key.
[[nodiscard]] bool isLdapServerKey(std::string_view key);

} // namespace mdash
