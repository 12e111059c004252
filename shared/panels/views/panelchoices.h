#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"

#include <vector>

namespace mdash {

/// Adds a warning for each option of @p panel whose value is not known, since the panel is then drawn as if it were not set.
void noticeUnknownChoices(const PanelModel &panel, std::vector<Notice> &notices);

} // namespace mdash
