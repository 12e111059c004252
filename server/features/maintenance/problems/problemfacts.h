#pragma once

#include "features/maintenance/checks/survivalstore.h"
#include "platform/cluster/finding.h"

namespace mdash {

class DatabaseGate;

/// Everything that the list of problems is made of. Like the checks, it comes from the database.
struct ProblemFacts : SurvivalFacts
{
    std::vector<Finding> warnings{};
    QMap<QString, qint64> failedAt{}; // by name: the nodes that crashed or were killed in the last hour, and have started again
    bool isRestarting = false;
    UserText whyNobodyIsTold{}; // empty if a contact point that can send is chosen
    bool isOutageUnheard = false; // although one is chosen: DatabaseUnavailable follows the policies, and they lead to none that can send
};

/// @p gate is that of this node, and may be null.
[[nodiscard]] Result<ProblemFacts> readProblemFacts(Database &database, SurvivalFacts survival, const DatabaseGate *gate);

} // namespace mdash
