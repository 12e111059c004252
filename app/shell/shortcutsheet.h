#pragma once

#include "shell/pagetabs.h"
#include "shell/preferences.h"

#include <QDockWidget>

namespace mdash::console {

/// Lists the keyboard shortcuts of the current page, followed by those of the window.
class ShortcutSheet final : public QDockWidget
{
    Q_OBJECT

public:
    ShortcutSheet(const Preferences &preferences, const PageTabs &tabs, QWidget *parent);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void list();

    const Preferences &m_preferences;
    const PageTabs &m_tabs;
    KeyedModel m_rows;
};

} // namespace mdash::console
