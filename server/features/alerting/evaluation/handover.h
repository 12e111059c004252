#pragma once

#include "features/alerting/evaluation/transitionbacklog.h"
#include "platform/storage/database.h"

namespace mdash {

/// The alerts of one rule that have fired but are not stored, as a stopping node leaves them to the next owner.
struct Handover
{
    qint64 stateVersion = 0; // it continues only this AlertRuleState::version, so any later write makes it void
    int ruleVersion = 0;
    TimePoint tick{};
    std::vector<TransitionBacklog::Entry> entries{};
};

/// Replaces the rule's earlier one.
Result<void> storeHandover(Database &database, OrgId orgId, const QString &ruleUid, const Handover &handover);
/// Those of the last day, by rule UID.
[[nodiscard]] Result<std::map<QString, Handover>> findHandovers(Database &database, OrgId orgId);

} // namespace mdash
