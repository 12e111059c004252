#pragma once

#include "platform/storage/database.h"
#include "platform/work/knowncrashes.h"

namespace mdash {

/// Lifts the refusals of rules whose end KnownCrashes cannot tell from a label: the rule is deleted, or another rule with the refused query
/// is saved. One call at a time.
class RuleRefusals
{
public:
    explicit RuleRefusals(KnownCrashes &known) : m_known(known) {}

    /// Asks the database only while a rule is refused, and reads rules only after a change.
    Result<void> liftOutdated(Database &database);

private:
    KnownCrashes &m_known;
    std::pair<qint64, qint64> m_checked{-1, -1}; // the revision of the crashes, and the last change of the rules
};

} // namespace mdash
