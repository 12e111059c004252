#pragma once

#include "features/views/panels/panelrun.h"
#include "features/views/panels/viewcache.h"
#include "platform/work/work.h"

namespace mdash {

/// What the panels of one view have in common. It does not change, so any thread may read it.
struct ViewInputs
{
    const ViewSubject &subject;
    const DataSourceList &sources;
    const BuiltInValues &builtIns;
    TimePoint begun;
};

[[nodiscard]] PanelPlan planOf(const ViewInputs &view, const PanelModel &panel, int width, const Scope &scope);

/// A panel whose queries have ended. It shares nothing that the view still changes, so it can be drawn on another thread.
struct PanelDrawing
{
    WantedPanel wanted;
    PanelInstance instance;
    Scope scope;
    PanelPlan plan;
    QueryResults answers;
    ExploreTargets exploreTargets;
    MemoryCharge memory; // of the Computation that draws it
};

struct DrawnPanel
{
    std::string precedingLines; // its raw data and rows
    EncodedPanel panel;
    bool hasFailed = false;
};

/// Takes the answers of @p drawing.
[[nodiscard]] DrawnPanel drawPanel(const ViewInputs &view, PanelDrawing &drawing);
/// Runs none of the panel's options, which may be what has failed.
[[nodiscard]] EncodedPanel failedPanel(const WantedPanel &wanted, const PanelModel &panel, std::string title, const Error &error);

} // namespace mdash
