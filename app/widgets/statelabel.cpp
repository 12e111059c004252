#include "widgets/statelabel.h"

#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QPainter>

namespace mdash::console {
namespace {

constexpr int mark = 18;

} // namespace

void StateLabel::showMessage(State state, const QString &text)
{
    if (state == m_state && text == this->text())
        return;
    m_state = state;
    setTextFormat(Qt::PlainText);
    setText(text);
    updateGeometry();
    update();
}

QSize StateLabel::sizeHint() const
{
    const QMargins margins = contentsMargins();
    return {fontMetrics().horizontalAdvance(text()) + (m_state == State::None ? 0 : mark) + margins.left() + margins.right() + 2,
            fontMetrics().height() + 6};
}

void StateLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const State state = shownState(*this, m_state);
    QRect place = contentsRect();
    if (state != State::None) {
        drawState(painter, QRectF(place.left(), place.center().y() - 5.5, 12, 12), state, palette());
        place.setLeft(place.left() + mark);
    }
    const bool isNeutral = state == State::None || state == State::Ok;
    const auto neutral = freshnessOf(*this) == Freshness::Fresh ? QPalette::WindowText : QPalette::PlaceholderText;
    painter.setPen(isNeutral ? palette().color(neutral) : stateColours(palette(), state).text);
    painter.drawText(place, Qt::AlignVCenter | Qt::AlignLeft, text());
}

} // namespace mdash::console

#include "moc_statelabel.cpp"
