#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "base/secret.h"

#include <QMap>

#include <memory>
#include <vector>

namespace mdash {

enum class MethodKind { GenericOAuth, GitHub, GitLab, Google, AzureAd, Okta, Ldap, Proxy, Jwt };

/// The settings of one sign-in method, from the configuration file or the database. Keys are those of the file.
struct MethodSettings
{
    MethodKind kind = MethodKind::GenericOAuth;
    QString provider; // the section without "auth."
    QMap<QString, QString> values; // paths are absolute
    bool isStored = false;
    UserText problem; // why the method cannot be used, such as a missing client_id or an invalid expression; empty if it can

    [[nodiscard]] bool isOAuth() const { return kind < MethodKind::Ldap; }
    [[nodiscard]] bool isUsable() const { return boolean("enabled") && problem.isEmpty(); }
    /// Whether anyone can get an account at the provider, and no setting says who of them may sign in here.
    [[nodiscard]] bool admitsThePublic() const;
    /// Google's `hosted_domain`, if it names one.
    [[nodiscard]] QString hostedDomain() const;
    /// Whether a JWT's `expect_claims` has `aud`.
    [[nodiscard]] bool expectsAudience() const;
    /// The name in user_identity.
    [[nodiscard]] QString method() const;
    /// The `name` of an OAuth provider, or "LDAP", "Auth Proxy" or "JWT".
    [[nodiscard]] QString displayName() const;

    // A key that the method does not have is empty, false or 0.
    [[nodiscard]] QString text(const char *key) const;
    [[nodiscard]] Secret secret(const char *key) const;
    [[nodiscard]] bool boolean(const char *key) const;
    [[nodiscard]] qint64 integer(const char *key) const;
    [[nodiscard]] Millis duration(const char *key) const;
    /// Split at commas and spaces outside quotes, or read as a JSON array.
    [[nodiscard]] QStringList list(const char *key) const;
};

/// The settings of all methods at one time, including disabled ones.
struct SignInSettings
{
    std::vector<MethodSettings> methods;

    /// Null if there is no such provider.
    [[nodiscard]] const MethodSettings *find(const QString &provider) const;
    /// Null unless the provider is usable.
    [[nodiscard]] const MethodSettings *usable(const QString &provider) const;
};

} // namespace mdash
