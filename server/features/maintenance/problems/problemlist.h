#pragma once

#include "api/problems.h"
#include "features/maintenance/problems/problemfacts.h"

namespace mdash {

struct JudgedProblem : ClusterProblem
{
    Millis wait{}; // how long it must last before it notifies
    bool isCritical = false; // the severity of its alert, which must not change with its level
    bool isExplained = false; // by another problem or a rolling restart, so it starts no alert of its own
    bool isRestated = false; // other problems say the same, so it is not listed
    bool mayPersist = false; // its check cannot be judged now, so an alert that it has must go on
    QStringList subjects{}; // each has an alert of its own; without any, the problem has one
};

/// Each check and each warning once, the worst first. Pure.
[[nodiscard]] std::vector<JudgedProblem> problemsOf(const ProblemFacts &facts);
[[nodiscard]] ProblemList problemListOf(const ProblemFacts &facts);
/// For the command check-cluster: the problems that are not checks. Empty if there are none.
[[nodiscard]] QString otherProblemsText(const ProblemList &list);

} // namespace mdash
