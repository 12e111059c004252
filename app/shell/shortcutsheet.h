#pragma once

#include "shell/pagetabs.h"
#include "shell/preferences.h"

#include <QDockWidget>

namespace mdash::console {

/// Which keys do what: those of the page that is shown, then those of the window.
class KeySheet final : public QDockWidget
{
    Q_OBJECT

public:
    KeySheet(const Preferences &preferences, const PageTabs &tabs, QWidget *parent);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void list();

    const Preferences &m_preferences;
    const PageTabs &m_tabs;
    KeyedModel m_rows;
};

} // namespace mdash::console
