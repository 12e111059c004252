#pragma once

#include "platform/storage/database.h"

namespace mdash {

class DatabaseGate;

/// A node need not see the database empty before a restore, and would then take the rules that have not arrived for deleted. This closes
/// the gate once instead, so that outage mode compares the database with the local copy. Not thread-safe.
class MissingRulesCheck
{
public:
    /// Whether there is no rule at all, but the state of one that nobody has deleted.
    [[nodiscard]] static Result<bool> areRulesMissing(Database &database);
    /// Call before the rules are read. Does nothing if @p gate is null.
    Result<void> run(Database &database, DatabaseGate *gate);

private:
    bool m_wereMissing = false;
};

} // namespace mdash
