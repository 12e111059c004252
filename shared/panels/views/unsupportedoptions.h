#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"

#include <vector>

namespace mdash {

/// Adds one notice that names the options of @p panel that take effect in Grafana but not here.
/// tests/reference/options.test.mjs checks them against `@grafana/schema`.
void noteUnsupportedOptions(const PanelModel &panel, std::vector<Notice> &notices);

} // namespace mdash
