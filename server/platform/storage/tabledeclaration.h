#pragma once

#include <QStringList>

#include <vector>

namespace mdash {

/// How a table gets into the local copy of outage mode. A request that needs a table which is not copied fails with 503 there.
enum class Copied {
    No,
    ReadOnly,
    AfterEvents, // as ReadOnly, but compared only after a cluster event, a change of accounts, or a minute, because it is large
    Writable, // by outage mode, in its working copy
    Empty, // no rows are copied, but outage mode needs the table
};

/// What alerting does with a table. A database that refuses this is as bad as one that is down.
enum class AlertingUse {
    None,
    Definitions, // what users have defined; it cannot be changed while the nodes notify from their copies
    Reads,
    Inserts,
    Updates, // and inserts
};

/// How the audit log finds the objects of one kind in a table. A key called "uid" is unique only within an organisation, and one called
/// "id" is a number.
struct AuditedAs
{
    QLatin1StringView kind, key, name;
    bool isNameInJson = false; // the column `name` holds an object with the field "name"
};

struct TableDeclaration
{
    QString name;
    Copied copied = Copied::No;
    AlertingUse alerting = AlertingUse::None;
    std::vector<AuditedAs> audited{};
    QStringList unhashed{}; // columns that are large and never change alone, or whose changes do not matter to the copy
    QString rows{}; // SQL after "FROM name t" that selects the rows to copy
    QStringList omittedColumns{}; // not copied; they must be nullable
    bool isAwaitedInRestore = false; // nobody is paged without its rows, so the nodes wait longer for them
    bool isAmendedByRules = false; // alerting reads it, and a rule may update rows of its own. A refusal then concerns only that rule

    [[nodiscard]] bool hasCopiedRows() const { return copied != Copied::No && copied != Copied::Empty; }
    [[nodiscard]] bool isAlertState() const { return alerting == AlertingUse::Inserts || alerting == AlertingUse::Updates; }
};

/// A constant of this type at namespace scope, beside a store, declares that store's tables.
struct DeclaredTables
{
    DeclaredTables(std::initializer_list<TableDeclaration> tables);
};

/// Sorted by name. Complete once main() has begun.
[[nodiscard]] const std::vector<TableDeclaration> &declaredTables();
/// An undeclared table has the defaults.
[[nodiscard]] const TableDeclaration &declarationOf(QStringView table);

} // namespace mdash
