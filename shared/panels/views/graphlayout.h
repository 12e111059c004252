#pragma once

#include "panels/panelview.h"

namespace mdash {

/// Places the nodes in columns, so that edges lead to the right wherever no circle prevents it.
void layOutInLayers(view::GraphBody &graph);

/// Places the nodes in rows, in their order.
void layOutInGrid(view::GraphBody &graph);

} // namespace mdash
