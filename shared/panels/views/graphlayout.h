#pragma once

#include "panels/panelview.h"

namespace mdash {

/// Places the nodes in columns, so that edges point to the right unless a cycle prevents it.
void layOutInLayers(view::GraphBody &graph);

/// Places the nodes in rows, in their order.
void layOutInGrid(view::GraphBody &graph);

} // namespace mdash
