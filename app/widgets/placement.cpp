#include "widgets/placement.h"

#include <QApplication>
#include <QBoxLayout>
#include <QScreen>

namespace mdash::console {

void placeBelowContent(QWidget &notice)
{
    auto *column = notice.parentWidget() ? qobject_cast<QVBoxLayout *>(notice.parentWidget()->layout()) : nullptr;
    const int position = column ? column->indexOf(&notice) : -1;
    if (position < 0)
        return;
    constexpr int farthest = 600; // px
    const QWidget *parent = notice.parentWidget(), *focus = QApplication::focusWidget();
    const bool isByKeyboard = focus && notice.window()->testAttribute(Qt::WA_KeyboardFocusChange) && !parent->underMouse();
    const int origin = parent->mapFromGlobal(isByKeyboard ? focus->mapToGlobal(QPoint()) : QCursor::pos()).y();
    for (int last = column->count() - 1; last >= 0; --last) {
        QLayoutItem *content = column->itemAt(last);
        if (last == position || (column->stretch(last) == 0 && !content->expandingDirections().testFlag(Qt::Vertical)))
            continue;
        const bool isAbove = content->geometry().bottom() - std::max(origin, content->geometry().top()) > farthest;
        if (isAbove != (position < last))
            column->insertItem(last, column->takeAt(position));
        return;
    }
}

void resizeWithinScreen(QWidget &window, QSize wanted)
{
    constexpr QSize frame(8, 40); // its real size is unknown until the window is shown
    const bool hasRealScreen = QGuiApplication::platformName() != QLatin1StringView("offscreen");
    window.resize(hasRealScreen ? wanted.boundedTo(window.screen()->availableSize() - frame) : wanted);
}

} // namespace mdash::console
