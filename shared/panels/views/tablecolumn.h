#pragma once

#include "panels/views/viewbuilders.h"

namespace mdash {

/// The value for view::TableColumn::cell.
[[nodiscard]] std::string cellKind(const CustomOptions &custom);
/// The column of @p field with the panel's table options.
[[nodiscard]] view::TableColumn styledTableColumn(const PanelField &field);

} // namespace mdash
