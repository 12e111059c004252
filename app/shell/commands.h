#pragma once

#include <QKeySequence>

#include <vector>

namespace mdash::console {

/// What any window does. Menus, Ctrl+K, the sheet of keys and their editor are all made of these.
struct WindowCommand
{
    enum class Menu { File, Edit, View, Layouts, Go, Help };
    QString id;
    Menu menu = Menu::File;
    QString title; // with its mnemonic
    QString keys = {}; // unless a person chose others
    QString icon = {};
    bool endsGroup = false;
};

[[nodiscard]] std::vector<WindowCommand> windowCommands();

/// Keys that cannot be changed.
struct FixedKeys
{
    QString title;
    QList<QKeySequence> keys;
};

[[nodiscard]] std::vector<FixedKeys> fixedKeys();

/// Of a menu's entry, without mnemonic and dots.
[[nodiscard]] QString bareTitle(QString title);

} // namespace mdash::console
