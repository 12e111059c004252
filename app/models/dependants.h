#pragma once

#include "api/administration.h"

namespace mdash::console {

[[nodiscard]] QString dependantsLabel(const Dependants &dependants);
/// The titles that the server has sent, followed by the number of the others.
[[nodiscard]] QStringList dependantNames(const Dependants &dependants);
/// One sentence per kind, such as `Reports: Weekly costs.` Empty if there are no dependants.
[[nodiscard]] QString dependantsText(const std::vector<Dependants> &uses);
/// The same for the kinds that make the server refuse the deletion.
[[nodiscard]] QString blockingDependantsText(std::vector<Dependants> uses);
/// Adds @p more to the entry of its kind.
void mergeDependants(std::vector<Dependants> &uses, const Dependants &more);

} // namespace mdash::console
