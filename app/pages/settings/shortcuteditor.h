#pragma once

#include "models/keyedmodel.h"
#include "shell/preferences.h"

#include <QWidget>

namespace mdash::console {

class Banner;
class RowsView;

/// Lists the window's commands with their shortcuts. Enter on a command records the next key combination as its shortcut.
class ShortcutEditor final : public QWidget
{
    Q_OBJECT

public:
    ShortcutEditor(Preferences &preferences, QWidget *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void list();
    void record();
    void assign(const QKeySequence &keys);

    Preferences &m_preferences;
    KeyedModel m_rows;
    RowsView *m_view;
    Banner *m_banner;
    bool m_isRecording = false;
};

} // namespace mdash::console
