#pragma once

#include "features/alerting/delivery/journalrecord.h"

#include <set>

namespace mdash {

/// How a journalled notification relates to the stored ones of its group and integration.
enum class JournalPosition {
    Latest, // the receiver holds its set
    Earlier, // its successor has been restored from a journal, so it only completes the history
    Conflicting, // a later one was decided without knowing of it, so the receiver may hold either set
};

/// Makes the owners of all shards compare the states that they remember with the stored ones.
Result<void> requestStateComparison(Database &database);

/// Writes the alerts of a journalled notification again. An alert that was firing is restored as firing, so that it is neither resolved
/// falsely nor pending again, and its next evaluation resolves it if it has ended. If nothing would, it is restored as resolved.
/// Use within one transaction.
class AlertStateRepair
{
public:
    AlertStateRepair(Database &database, const JournalRecord &record) : m_database(database), m_record(record) {}

    /// For a record from outage mode, in which evaluation went on. Leaves alone the alerts whose stored state agrees with the record or is
    /// newer, so that their rules keep their timers and history. The other steps then do not wait for a locked rule. Call first.
    Result<void> keepEvaluatedStates();
    /// Fences the owners of the alerts' rules, which then reload and regroup them. Call before locking the group, as evaluation does.
    Result<void> lockRules();
    Result<void> restoreMembers(JournalPosition position);

private:
    Result<bool> lockRule(const QString &ruleUid, TimePoint changedAt);
    Result<std::map<quint64, AlertInstance>> readStoredInstances();
    Result<bool> isEvaluated(const AlertInstance &journalled, const AlertInstance &stored);
    Result<void> watchSource(const AlertInstance &alert);
    Result<void> restoreReceived(const AlertInstance &alert);

    Database &m_database;
    const JournalRecord &m_record;
    std::set<QString> m_existingRules;
    bool m_skipsLocks = false; // it fails instead of waiting for a rule's row
    std::set<quint64> m_kept; // by instanceHashOf()
};

} // namespace mdash
