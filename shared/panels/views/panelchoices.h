#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"

#include <vector>

namespace mdash {

/// Adds a warning for each option of @p panel with an unknown value, because the panel is drawn as if the option were not set.
void warnUnknownChoices(const PanelModel &panel, std::vector<Notice> &notices);

struct ViewInput;

/// Adds a notice for each field that sets a size or colour on a map or canvas but is missing from all frames.
void warnMissingFields(const ViewInput &input, std::vector<Notice> &notices);
void warnMissingField(std::string_view name, std::vector<Notice> &notices);

} // namespace mdash
