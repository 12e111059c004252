#pragma once

#include "base/error.h"
#include "features/identity/people/signinpolicy.h"

#include <QStringList>

namespace mdash {

/// A user's links to other systems, and what they mean under the current sign-in settings.
struct ExternalAccount
{
    QStringList methods{}; // as in LinkedIdentity, including methods that are not enabled
    bool isExternal = false; // the user has no local password, and the provider sets the login and e-mail address
    bool syncsRoles = false, syncsServerAdmin = false;
};

[[nodiscard]] ExternalAccount externalAccountOf(const SignInPolicy &policy, QStringList methods, const QString &login, bool isServerAdmin);

/// A column for a SELECT from `user_account u`, which saves a second statement. Read it with splitLinkedMethods().
inline constexpr QLatin1StringView linkedMethodsSql("(SELECT {joined ui.method} FROM user_identity ui WHERE ui.user_id = u.id)");
/// Sorted, without duplicates.
[[nodiscard]] QStringList splitLinkedMethods(const QString &column);

/// Grafana's names for the methods, such as "GitHub".
[[nodiscard]] QStringList authLabelsOf(const QStringList &methods);

/// Whether users can sign in with a local password on the sign-in page.
[[nodiscard]] bool allowsPasswordSignIn(const SignInPolicy &policy);
/// Fails with @p code if they cannot.
[[nodiscard]] Result<void> requirePasswordResets(const SignInPolicy &policy, ErrorCode code);

/// For the response that adds this user to an organisation.
[[nodiscard]] UserTextList membershipWarnings(const ExternalAccount &account);

} // namespace mdash
