#include "shell/focusreturn.h"

#include <QApplication>

#include <algorithm>

namespace mdash::console {

FocusReturn::FocusReturn(QWidget &window) : m_window(window)
{
    connect(qApp, &QApplication::focusChanged, this, &FocusReturn::follow);
}

void FocusReturn::follow(const QWidget *left, QWidget *entered)
{
    if (!entered || entered->window() != &m_window)
        return;
    m_visited.removeAll(nullptr);
    const auto isUsable = [](const QWidget *each) { return each->isVisible() && each->isEnabled(); };
    if (left && left == m_visited.value(0) && !isUsable(left)) {
        const auto before = std::ranges::find_if(m_visited, isUsable);
        if (before != m_visited.end() && *before != entered)
            return (*before)->setFocus();
    }
    m_visited.removeAll(entered);
    if (entered->isVisible() && entered->focusPolicy() != Qt::NoFocus)
        m_visited.prepend(entered);
}

} // namespace mdash::console
