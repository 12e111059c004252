#include "widgets/card.h"

#include "widgets/colours.h"

#include <QApplication>
#include <QPainter>
#include <QScrollArea>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Heading::Heading(const QString &text, QWidget *parent, Level level) : QLabel(text, parent), m_level(level)
{
    setTextFormat(Qt::PlainText);
    followFont();
}

void Heading::followFont()
{
    const double factor = m_level == Level::Page ? 1.45 : m_level == Level::Detail ? 1.2 : 1;
    QFont font = QApplication::font();
    font.setWeight(QFont::DemiBold);
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * factor);
    else
        font.setPixelSize(qRound(font.pixelSize() * factor));
    setFont(font);
}

bool Heading::event(QEvent *event)
{
    if (event->type() == QEvent::ApplicationFontChange)
        followFont();
    return QLabel::event(event);
}

QLabel *hintLabel(const QString &text, QWidget *parent)
{
    auto *label = new QLabel(text, parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setForegroundRole(QPalette::PlaceholderText);
    return label;
}

QWidget *scrollable(QWidget *content)
{
    auto *area = new QScrollArea(content->parentWidget());
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(content);
    return area;
}

Card::Card(const QString &title, QWidget *parent) : QFrame(parent), m_body(new QVBoxLayout(this))
{
    m_body->setContentsMargins(14, 12, 14, 12);
    m_body->setSpacing(8);
    if (!title.isEmpty())
        m_body->addWidget(new Heading(title, this));
}

void Card::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colour(palette(), u"border"_s));
    painter.setBrush(palette().color(QPalette::Active, QPalette::Base));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
}

} // namespace mdash::console

#include "moc_card.cpp"
