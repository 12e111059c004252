#pragma once

#include "frames/frame.h"
#include "panels/dashboardmodel.h"

#include <vector>

namespace mdash {

/// Adds a warning for each option of @p panel whose value is not known, since the panel is then drawn as if it were not set.
void noticeUnknownChoices(const PanelModel &panel, std::vector<Notice> &notices);

struct ViewInput;

/// Adds a notice for each field that should give a size or colour on a map or canvas, and that no frame has.
void noticeMissingFields(const ViewInput &input, std::vector<Notice> &notices);
void noticeMissingField(std::string_view name, std::vector<Notice> &notices);

} // namespace mdash
