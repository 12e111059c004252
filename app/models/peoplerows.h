#pragma once

#include "api/holdings.h"
#include "api/people.h"
#include "models/keyedmodel.h"

namespace mdash::console {

/// Somebody as the users page shows and changes them.
struct Person
{
    qint64 id = 0;
    QString login, name, email, role; // role in the organisation; empty: not a member
    QString lastSeenAt;
    bool isServerAdmin = false, isDisabled = false;
    std::optional<QStringList> teams = {}; // of the organisation; nothing: not known
    std::optional<qint64> sessions = {};
    friend bool operator==(const Person &, const Person &) = default;
};

struct PeopleLists
{
    std::vector<OrgUserReport> inside; // the organisation
    std::vector<UserReport> all;
    std::optional<std::vector<TeamRoster>> teams;
    std::optional<std::vector<SessionCount>> sessions;
};

/// Members of the organisation, and everybody else as far as the caller may see them.
[[nodiscard]] std::vector<Person> peopleOf(const PeopleLists &lists);

/// How long ago; the latest sorts first.
[[nodiscard]] Cell lastSeenCell(const QString &isoTime);
[[nodiscard]] Cell accountStateCell(bool isDisabled);
/// As the API names them.
[[nodiscard]] QStringList organisationRoles();
[[nodiscard]] QString roleText(const QString &role);
[[nodiscard]] std::vector<Column> peopleColumns();
/// Each row stands for its Person.
[[nodiscard]] std::vector<Row> peopleRows(const std::vector<Person> &people);

} // namespace mdash::console

Q_DECLARE_METATYPE(mdash::console::Person)
