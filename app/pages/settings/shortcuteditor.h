#pragma once

#include "models/keyedmodel.h"
#include "shell/preferences.h"

#include <QWidget>

namespace mdash::console {

class Banner;
class RowsView;

/// The commands of the window with their keys. Enter on one of them takes the next keys that are pressed.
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
