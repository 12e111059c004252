#pragma once

#include "panels/views/viewbuilders.h"

namespace mdash {

/// Calculates the footer of the columns @p fields, over the rows that the viewer's filters leave.
void addTableFooter(const std::vector<const PanelField *> &fields, const ViewInput &input, view::TableBody &body);

} // namespace mdash
