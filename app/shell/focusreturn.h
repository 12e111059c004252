#pragma once

#include <QPointer>
#include <QWidget>

namespace mdash::console {

/// When the focused widget is hidden or disabled, returns the focus to where it was before. Qt would move it to the next widget.
class FocusReturn final : public QObject
{
public:
    explicit FocusReturn(QWidget &window);

private:
    void follow(const QWidget *left, QWidget *entered);

    QWidget &m_window;
    QList<QPointer<QWidget>> m_visited; // the latest first
};

} // namespace mdash::console
