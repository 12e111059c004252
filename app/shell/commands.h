#pragma once

#include <QKeySequence>

#include <vector>

namespace mdash::console {

/// A command available in every window. The menus, the Ctrl+K palette, the shortcut sheet and the shortcut editor are built from these.
struct WindowCommand
{
    enum class Menu { File, Edit, View, Layouts, Go, Help };
    QString id;
    Menu menu = Menu::File;
    QString title; // including the mnemonic
    QString keys = {}; // default shortcut
    QString icon = {};
    bool endsGroup = false;
};

[[nodiscard]] std::vector<WindowCommand> windowCommands();

/// Shortcuts that cannot be changed.
struct FixedKeys
{
    QString title;
    QList<QKeySequence> keys;
};

[[nodiscard]] std::vector<FixedKeys> fixedKeys();

/// Removes the mnemonic and ellipsis from a menu title.
[[nodiscard]] QString bareTitle(QString title);

} // namespace mdash::console
