#pragma once

#include "panels/layout.h"
#include "panels/variables/variableresolver.h"

namespace mdash {

inline constexpr int largestRepeatIndex = 1'000'000'000;

/// How a viewer looks at a dashboard that has sections.
struct SectionChoice
{
    std::map<qint64, bool> openRows; // against what is saved
    std::map<std::string, std::string> tabs; // slugs by parameter: `dtab`, and within sections `<their slugs>-dtab`
    std::optional<PanelInstance::Row> revealed; // a panel whose rows and tabs are open whatever else is chosen
    bool everyTab = false; // all tabs, one under another
    Millis range{};
    std::optional<double> width; // of the window in pixels, for the columns of automatic grids
};

/// The values of the repeats of @p instance over the variables that hold where it stands.
[[nodiscard]] Scope scopeOfInstance(const PanelInstance &instance, const VariableResolver &variables);

/// As layOut(), for rows and tabs within each other: what their rules hide and what is in closed ones is left out. A clone has the same
/// repeatIndex whichever tabs are open.
[[nodiscard]] Layout layOutSections(const DashboardModel &dashboard, const VariableResolver &variables, const SectionChoice &choice);

/// Those of the panels @p wanted that exist, wherever they stand and whatever rules say.
[[nodiscard]] std::vector<PanelInstance> findInSections(const DashboardModel &dashboard, const VariableResolver &variables,
                                                        const std::vector<PanelInstance::Row> &wanted);

} // namespace mdash
