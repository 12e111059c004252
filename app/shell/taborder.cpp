#include "shell/taborder.h"

#include <QLayout>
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

} // namespace

bool moveFocusByLayout(QWidget &window, bool isNext)
{
    QWidget *focused = window.focusWidget();
    const QWidgetList stops = focused && focused->isVisible() ? tabStopsIn(window) : QWidgetList();
    const qsizetype position = stops.indexOf(focused);
    if (position < 0)
        return false;
    window.setAttribute(Qt::WA_KeyboardFocusChange);
    stops[(position + stops.size() + (isNext ? 1 : -1)) % stops.size()]->setFocus(isNext ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

} // namespace mdash::console
