#pragma once

#include "panels/views/viewbuilders.h"

namespace mdash {

[[nodiscard]] bool drawsExemplars(std::string_view panelType);
[[nodiscard]] bool isExemplarFrame(const Frame &frame);

/// Removes the exemplars from @p frames. They are not series, so expressions, transformations and downloads must not see them.
[[nodiscard]] Frames takeExemplarFrames(Frames &frames);

/// Adds @p frames to the graph or heatmap that was built from @p input.
void addExemplars(const Frames &frames, const ViewInput &input, PanelView &view);

} // namespace mdash
