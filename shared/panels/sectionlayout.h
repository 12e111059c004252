#pragma once

#include "panels/layout.h"
#include "panels/variables/variableresolver.h"

namespace mdash {

inline constexpr int maxRepeatIndex = 1'000'000'000;

/// A viewer's selections in a dashboard with sections.
struct SectionChoice
{
    std::map<qint64, bool> openRows; // overrides the saved state
    std::map<std::string, std::string> tabs; // slugs by URL parameter: `dtab`, or `<section slugs>-dtab` inside sections
    std::optional<PanelInstance::Row> revealed; // a panel whose rows and tabs are opened regardless of other selections
    bool everyTab = false; // lay out all tabs, one below the other
    Millis range{};
    std::optional<double> width; // window width in pixels, for the columns of automatic grids
    RowCloneState cloneState{};
};

/// Returns the variables that apply at the position of @p instance, overridden by the values of its repeats.
[[nodiscard]] Scope scopeOfInstance(const PanelInstance &instance, const VariableResolver &variables);

/// Like layOut(), but for nested rows and tabs. Omits what show rules hide and the contents of closed sections. A clone's repeatIndex does
/// not depend on which tabs are open.
[[nodiscard]] Layout layOutSections(const DashboardModel &dashboard, const VariableResolver &variables, const SectionChoice &choice);

/// Returns those of the @p wanted panels that exist, regardless of their section and of show rules.
[[nodiscard]] std::vector<PanelInstance> findInSections(const DashboardModel &dashboard, const VariableResolver &variables,
                                                        const std::vector<PanelInstance::Row> &wanted);

} // namespace mdash
