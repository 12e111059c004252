#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"
#include "panels/fields/viewcontext.h"

namespace mdash {

struct VisibleData
{
    Frames frames;
    bool isChanged = false; // something was transformed or withheld
};

/// What may be published of a panel's @p frames: the result of its transformations, without what its options hide. Drawn without the
/// transformations, it gives the same view. Pure.
[[nodiscard]] VisibleData visibleDataOf(PanelModel panel, Frames frames, const ViewContext &context);

} // namespace mdash
