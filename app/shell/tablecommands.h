#pragma once

#include "shell/activetable.h"
#include "shell/windowmenus.h"

namespace mdash::console {

/// Connects the copy, column and sort commands to the active table.
void connectTableCommands(WindowMenus &menus, const ActiveTable &table);

} // namespace mdash::console
