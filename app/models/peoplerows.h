#pragma once

#include "api/accesssummaries.h"
#include "api/people.h"
#include "models/keyedmodel.h"

namespace mdash::console {

/// A user, as shown and edited on the Users page.
struct UserRow
{
    qint64 id = 0;
    QString login, name, email, role; // `role` is the organisation role; empty for non-members
    QString lastSeenAt;
    bool isServerAdmin = false, isDisabled = false;
    std::optional<QStringList> teams = {}; // teams in the organisation; unset if unknown
    std::optional<qint64> sessions = {};
    QStringList authLabels = {}; // the user's external sign-in methods
    bool isRoleSynced = false; // a provider sets the role, so the server rejects changes
    friend bool operator==(const UserRow &, const UserRow &) = default;
};

struct UserLists
{
    std::vector<OrgUserReport> inside; // members of the organisation
    std::vector<UserReport> all;
    std::optional<std::vector<TeamRoster>> teams;
    std::optional<std::vector<SessionCount>> sessions;
};

/// The organisation's members, plus all other users that the caller can see.
[[nodiscard]] std::vector<UserRow> userRowsOf(const UserLists &lists);

/// Shows the time since @p isoTime. The most recent sorts first.
[[nodiscard]] Cell lastSeenCell(const QString &isoTime);
[[nodiscard]] Cell accountStateCell(bool isDisabled);
/// The organisation roles, by their API names.
[[nodiscard]] QStringList organisationRoles();
[[nodiscard]] QString roleText(const QString &role);
[[nodiscard]] std::vector<Column> peopleColumns();
/// Each row's value is its UserRow.
[[nodiscard]] std::vector<Row> peopleRows(const std::vector<UserRow> &people);

} // namespace mdash::console

Q_DECLARE_METATYPE(mdash::console::UserRow)
