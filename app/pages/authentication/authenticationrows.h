#pragma once

#include "api/signin.h"
#include "widgets/factlist.h"

#include <QUrl>

namespace mdash::console {

inline const QString signInAdminPath = QStringLiteral("/api/admin/sign-in");

[[nodiscard]] bool isMisconfigured(const SignInMethod &method);
/// Check each URL from a node before opening it, because another scheme could start a program.
[[nodiscard]] bool isWebUrl(const QUrl &url);

[[nodiscard]] std::vector<Column> signInMethodColumns();
/// The row's key is the provider.
[[nodiscard]] Row signInMethodRow(const SignInMethod &method);
[[nodiscard]] std::vector<Fact> signInMethodFacts(const SignInMethod &method);

[[nodiscard]] std::vector<Column> identityConflictColumns();
/// The row's value is the IdentityConflict.
[[nodiscard]] Row identityConflictRow(const IdentityConflict &conflict);

[[nodiscard]] std::vector<Column> signInConnectivityColumns();
[[nodiscard]] std::vector<Row> signInConnectivityRows(const SignInConnectivity &connectivity);

/// The resulting user, with their roles and teams.
[[nodiscard]] std::vector<Fact> signInUserFacts(const SignInReport &report);
[[nodiscard]] std::vector<Fact> signInStepFacts(const SignInReport &report);
/// The claims or the LDAP entry, as indented JSON.
[[nodiscard]] QString signInSourcesText(const SignInReport &report);

} // namespace mdash::console
