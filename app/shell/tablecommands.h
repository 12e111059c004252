#pragma once

#include "shell/tableinuse.h"
#include "shell/windowmenus.h"

namespace mdash::console {

/// Has the commands that copy rows, choose columns and sort act on the table in use.
void connectTableCommands(WindowMenus &menus, const TableInUse &table);

} // namespace mdash::console
