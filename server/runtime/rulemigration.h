#pragma once

#include "platform/storage/database.h"

// The part of the migration to schema release 5 that rewrites the definitions of rules. 0.5.0 reads the result alike.
namespace mdash {

/// Writes out what 0.5.0 assumed each time that it read a rule: the defaults for invalid fields of expressions, which 0.2.0 accepted, and
/// the days of waits in months, which 0.4.0 accepted.
[[nodiscard]] std::string migratedRuleDefinition(const std::string &definition);
/// Does that once to all rules and their versions. Call it after the schema is migrated, and before a rule is read.
[[nodiscard]] Result<void> migrateRules(Database &database);

} // namespace mdash
