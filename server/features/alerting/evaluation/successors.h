#pragma once

#include "features/alerting/evaluation/alertstateupdate.h"

namespace mdash {

/// Whether @p rule would give another title, folder or fixed label to @p one.
[[nodiscard]] bool hasOutdatedLabels(const PreparedRule &rule, const AlertInstance &one);

/// Finds the alert that an edited rule makes of the series of an earlier one.
class Successors
{
public:
    /// Those of @p instances that were seen at @p tick are the candidates. They must outlive this object.
    Successors(const PreparedRule &rule, const AlertInstances &instances, TimePoint tick);
    /// Null if there is none.
    [[nodiscard]] const AlertInstance *of(const AlertInstance &earlier) const;

private:
    std::map<std::vector<std::string>, std::map<Labels, const AlertInstance *>> m_bySeries; // by the names of its labels first
};

} // namespace mdash
