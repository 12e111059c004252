#include "widgets/placement.h"

#include <QBoxLayout>
#include <QGuiApplication>
#include <QScreen>

namespace mdash::console {

void placeBelowContent(QWidget &question)
{
    auto *column = question.parentWidget() ? qobject_cast<QVBoxLayout *>(question.parentWidget()->layout()) : nullptr;
    const int position = column ? column->indexOf(&question) : -1;
    if (position < 0)
        return;
    for (int last = column->count() - 1; last > position; --last) {
        if (column->stretch(last) > 0 || column->itemAt(last)->expandingDirections().testFlag(Qt::Vertical))
            return column->insertItem(last, column->takeAt(position));
    }
}

void resizeWithinScreen(QWidget &window, QSize wanted)
{
    constexpr QSize frame(8, 40); // its real size is unknown until the window is shown
    const bool hasRealScreen = QGuiApplication::platformName() != QLatin1StringView("offscreen");
    window.resize(hasRealScreen ? wanted.boundedTo(window.screen()->availableSize() - frame) : wanted);
}

} // namespace mdash::console
