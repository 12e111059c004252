#include "shell/taborder.h"

#include <QAction>
#include <QApplication>
#include <QKeyEvent>
#include <QLayout>
#include <QScrollArea>
#include <QWidget>

#include <algorithm>

namespace mdash::console {
namespace {

QWidgetList widgetsInLayout(const QLayout *layout)
{
    QWidgetList widgets;
    for (int position = 0; layout && position < layout->count(); ++position) {
        QLayoutItem *item = layout->itemAt(position);
        widgets += item->widget() ? QWidgetList{item->widget()} : widgetsInLayout(item->layout());
    }
    return widgets;
}

void scrollIntoView(QWidget &control)
{
    for (QWidget *above = control.parentWidget(); above; above = above->parentWidget()) {
        if (auto *area = qobject_cast<QScrollArea *>(above))
            area->ensureWidgetVisible(&control, 0, 0);
    }
}

class ReservedShortcut final : public QObject
{
public:
    explicit ReservedShortcut(QAction &action) : QObject(&action), m_action(action) {}

    bool eventFilter(QObject *, QEvent *event) override
    {
        return event->type() == QEvent::ShortcutOverride && m_action.isVisible() &&
               m_action.shortcuts().contains(QKeySequence(static_cast<QKeyEvent *>(event)->keyCombination()));
    }

private:
    const QAction &m_action;
};

} // namespace

QWidgetList tabStopsIn(QWidget &part)
{
    QWidgetList stops;
    if ((part.focusPolicy() & Qt::TabFocus) != 0 && !part.focusProxy())
        stops.append(&part);
    const QWidgetList laidOut = widgetsInLayout(part.isWindow() ? nullptr : part.layout()); // docks and toolbars go by position
    QWidgetList children = part.findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    std::ranges::sort(children, {}, [&laidOut](QWidget *each) { return std::tuple(laidOut.indexOf(each), each->y(), each->x()); });
    for (QWidget *child : std::as_const(children)) {
        if (child->isVisible() && child->isEnabled() && !child->isWindow())
            stops += tabStopsIn(*child);
    }
    return stops;
}

void reserveShortcut(QAction &action, QWidget &window)
{
    auto *filter = new ReservedShortcut(action);
    QObject::connect(qApp, &QApplication::focusChanged, filter, [filter, &window](QWidget *, QWidget *now) {
        if (now && now->window() == &window && now->testAttribute(Qt::WA_InputMethodEnabled))
            now->installEventFilter(filter);
    });
}

bool moveFocusByLayout(QWidget &window, bool isNext)
{
    QWidget *focused = window.focusWidget();
    const QWidgetList stops = focused && focused->isVisible() ? tabStopsIn(window) : QWidgetList();
    const qsizetype position = stops.indexOf(focused);
    if (position < 0)
        return false;
    window.setAttribute(Qt::WA_KeyboardFocusChange);
    QWidget &next = *stops[(position + stops.size() + (isNext ? 1 : -1)) % stops.size()];
    scrollIntoView(next);
    next.setFocus(isNext ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

} // namespace mdash::console
