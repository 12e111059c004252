#include "widgets/stylepainter.h"

#include "widgets/buttons.h"
#include "widgets/colours.h"
#include "widgets/icons.h"

#include <QAbstractSpinBox>
#include <QToolBar>

namespace mdash::console {

StylePainter::StylePainter(const QStyle &style, const QStyleOption &option, QPainter &painter, const QWidget *widget)
    : m_style(style), m_option(option), m_painter(painter), m_widget(widget)
{
    m_painter.save();
    m_painter.setRenderHint(QPainter::Antialiasing);
}

StylePainter::~StylePainter()
{
    m_painter.restore();
}

QColor StylePainter::token(const char *name) const
{
    return colour(m_option.palette, QString::fromLatin1(name));
}

void StylePainter::box(const QRectF &place, const QColor &fill, const QColor &outline, qreal radius)
{
    m_painter.setPen(outline);
    m_painter.setBrush(fill);
    m_painter.drawRoundedRect(place.adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
}

void StylePainter::chevron(const QRectF &place, Qt::ArrowType direction, const QColor &textColour)
{
    const QPointF tip = direction == Qt::UpArrow     ? QPointF(0, -1.75)
                        : direction == Qt::DownArrow ? QPointF(0, 1.75)
                        : direction == Qt::LeftArrow ? QPointF(-1.75, 0)
                                                     : QPointF(1.75, 0);
    const QPointF side = 2 * QPointF(tip.y(), tip.x()), middle = place.center();
    const QColor defaultValue = token(has(QStyle::State_Enabled) ? "text2" : "textDisabled");
    m_painter.setPen(QPen(textColour.isValid() ? textColour : defaultValue, 1.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    m_painter.drawPolyline(QPolygonF{middle - tip - side, middle + tip, middle - tip + side});
}

void StylePainter::focusFrame()
{
    m_painter.setBrush(Qt::NoBrush);
    m_painter.setPen(QPen(token("focus"), 2));
    m_painter.drawRoundedRect(QRectF(m_option.rect).adjusted(1, 1, -1, -1), 3.5, 3.5);
    if (emphasisOf(m_widget) != Emphasis::Primary)
        return;
    m_painter.setPen(QPen(token("accentOn"), 2)); // the ring alone hardly differs from the fill
    m_painter.drawRoundedRect(QRectF(m_option.rect).adjusted(3, 3, -3, -3), 2, 2);
}

QColor StylePainter::buttonTextColour() const
{
    if (!has(QStyle::State_Enabled))
        return token("textDisabled");
    const Emphasis emphasis = emphasisOf(m_widget);
    return emphasis == Emphasis::Destructive ? stateColours(m_option.palette, State::Down).text
                                             : token(emphasis == Emphasis::Primary ? "accentOn" : "text");
}

void StylePainter::buttonPanel(bool isFlat)
{
    const bool isPressed = has(QStyle::State_Sunken), isActive = isPressed || isHovered();
    const Emphasis emphasis = has(QStyle::State_Enabled) ? emphasisOf(m_widget) : Emphasis::Normal;
    QColor fill = token(isPressed ? "selection" : has(QStyle::State_On) ? "selected" : isActive ? "hover" : "raised");
    QColor outline = token(isActive ? "borderControl" : "border");
    if (emphasis == Emphasis::Primary) {
        fill = outline = token(isActive ? "accentHover" : "accent");
    } else if (emphasis == Emphasis::Destructive && isActive) {
        const StateColours danger = stateColours(m_option.palette, State::Down);
        fill = danger.background;
        outline = danger.text;
    } else if (!has(QStyle::State_Enabled)) {
        fill = Qt::transparent;
    }
    if (!isFlat || isActive || has(QStyle::State_On))
        box(m_option.rect, fill, isFlat ? fill : outline);
    if (has(QStyle::State_HasFocus) && has(QStyle::State_KeyboardFocusChange))
        focusFrame();
}

void StylePainter::buttonLabel(QRect place, const QIcon &icon, const QSize &iconSize, const QString &text, bool hasMenu)
{
    const QColor textColour = buttonTextColour();
    if (hasMenu) {
        chevron(QRectF(place.right() - arrowWidth - 5, place.top(), arrowWidth, place.height()), Qt::DownArrow, textColour);
        place.setRight(place.right() - arrowWidth);
    }
    const int iconWidth = icon.isNull() ? 0 : iconSize.width() + (text.isEmpty() ? 0 : iconGap);
    const int textWidth = text.isEmpty() ? 0 : m_painter.fontMetrics().size(Qt::TextShowMnemonic, text).width();
    place.setLeft(place.left() + std::max(2, (place.width() - iconWidth - textWidth) / 2));
    if (!icon.isNull()) {
        QPixmap shape = icon.pixmap(iconSize, m_painter.device()->devicePixelRatio());
        QPainter tint(&shape);
        tint.setCompositionMode(QPainter::CompositionMode_SourceIn);
        if (icon.name() == lineIconName)
            tint.fillRect(shape.rect(), textColour);
        tint.end();
        m_painter.drawPixmap(QRect(QPoint(place.left(), place.top() + (place.height() - iconSize.height()) / 2), iconSize), shape);
    }
    m_painter.setPen(textColour);
    m_painter.drawText(place.adjusted(iconWidth, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter | Qt::TextShowMnemonic, text);
}

void StylePainter::pushButton(const QStyleOptionButton &button)
{
    buttonPanel(button.features.testFlag(QStyleOptionButton::Flat));
    buttonLabel(button.rect, button.icon, button.iconSize, button.text, button.features.testFlag(QStyleOptionButton::HasMenu));
}

void StylePainter::toolButton(const QStyleOptionToolButton &button)
{
    const bool isInToolBar = m_widget && qobject_cast<const QToolBar *>(m_widget->parentWidget());
    buttonPanel(has(QStyle::State_AutoRaise) && !isInToolBar);
    m_painter.setFont(button.font);
    QRect place = button.rect;
    const bool isIconOnly = button.toolButtonStyle == Qt::ToolButtonIconOnly;
    if (button.features.testFlag(QStyleOptionToolButton::Arrow)) {
        chevron(isIconOnly ? place : QRect(place.left() + 4, place.top(), 18, place.height()), button.arrowType);
        place.setLeft(place.left() + 16);
    }
    buttonLabel(place, button.toolButtonStyle == Qt::ToolButtonTextOnly ? QIcon() : button.icon, button.iconSize,
                isIconOnly ? QString() : button.text, button.features.testFlag(QStyleOptionToolButton::HasMenu));
}

void StylePainter::checkBox()
{
    const bool isMarked = has(QStyle::State_On) || has(QStyle::State_NoChange), isEnabled = has(QStyle::State_Enabled);
    const QColor outline = token(!isEnabled ? "textDisabled" : isMarked ? "accent" : "borderControl");
    const QRectF place = m_option.rect;
    box(place, isMarked ? outline : token("surface"), outline, 3);
    const auto at = [&place](qreal x, qreal y) { return place.topLeft() + QPointF(x * place.width(), y * place.height()); };
    m_painter.setPen(QPen(token("accentOn"), 1.8, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (has(QStyle::State_NoChange))
        m_painter.drawLine(at(0.27, 0.5), at(0.73, 0.5));
    else if (isMarked)
        m_painter.drawPolyline(QPolygonF{at(0.25, 0.52), at(0.43, 0.7), at(0.75, 0.32)});
}

void StylePainter::radioButton()
{
    const QColor outline = token(!has(QStyle::State_Enabled) ? "textDisabled" : has(QStyle::State_On) ? "accent" : "borderControl");
    const QRectF place = m_option.rect;
    box(place, token("surface"), outline, place.width() / 2);
    if (has(QStyle::State_On))
        box(place.adjusted(3, 3, -3, -3), outline, outline, place.width() / 2);
}

void StylePainter::field()
{
    const bool isEnabled = has(QStyle::State_Enabled);
    box(m_option.rect, token(isEnabled && !has(QStyle::State_ReadOnly) ? "surface" : "sunken"),
        token(isEnabled ? "borderControl" : "border"));
    if (has(QStyle::State_HasFocus))
        focusFrame();
}

void StylePainter::comboBox(const QStyleOptionComboBox &box)
{
    if (box.frame)
        field();
    chevron(m_style.subControlRect(QStyle::CC_ComboBox, &box, QStyle::SC_ComboBoxArrow, m_widget), Qt::DownArrow);
}

void StylePainter::spinBox(const QStyleOptionSpinBox &box)
{
    if (box.frame)
        field();
    if (box.buttonSymbols == QAbstractSpinBox::NoButtons)
        return;
    chevron(m_style.subControlRect(QStyle::CC_SpinBox, &box, QStyle::SC_SpinBoxUp, m_widget).translated(0, 2), Qt::UpArrow);
    chevron(m_style.subControlRect(QStyle::CC_SpinBox, &box, QStyle::SC_SpinBoxDown, m_widget).translated(0, -2), Qt::DownArrow);
}

void StylePainter::frame()
{
    const bool isEditor = m_widget && m_widget->property("readOnly").isValid() && !m_widget->property("readOnly").toBool();
    if (isEditor)
        return field();
    box(m_option.rect, token("surface"), token("border"));
}

void StylePainter::strip(const char *name, Qt::Edge edge)
{
    const QRect &place = m_option.rect;
    m_painter.fillRect(place, token(name));
    m_painter.fillRect(QRect(place.left(), edge == Qt::TopEdge ? place.top() : place.bottom(), place.width(), 1), token("border"));
}

void StylePainter::header(const QStyleOptionHeader &section)
{
    strip(isHovered() ? "hover" : "sunken", Qt::BottomEdge);
    const QRect &place = section.rect;
    if (section.position != QStyleOptionHeader::End && section.position != QStyleOptionHeader::OnlyOneSection)
        m_painter.fillRect(QRect(place.right(), place.top() + 6, 1, place.height() - 13), token("border"));
    const bool isSorted = section.sortIndicator != QStyleOptionHeader::None;
    if (isSorted) // Qt's SortDown is the ascending order
        chevron(QRect(place.right() - arrowWidth - 1, place.top(), arrowWidth, place.height()),
                section.sortIndicator == QStyleOptionHeader::SortDown ? Qt::UpArrow : Qt::DownArrow);
    const QRect label = place.adjusted(7, 0, isSorted ? -arrowWidth - 3 : -7, 0);
    m_painter.setPen(token("text2"));
    m_painter.drawText(label, static_cast<int>(section.textAlignment),
                       section.fontMetrics.elidedText(section.text, Qt::ElideRight, label.width()));
}

void StylePainter::tab()
{
    const QRect &place = m_option.rect;
    if (isHovered() && !has(QStyle::State_Selected))
        box(place.adjusted(0, 2, 0, -3), token("hover"), token("hover"));
    if (has(QStyle::State_Selected))
        m_painter.fillRect(QRect(place.left(), place.bottom() - 1, place.width(), 2), token("accent"));
}

void StylePainter::scrollBar(const QStyleOptionSlider &bar)
{
    m_painter.fillRect(bar.rect, token("surface"));
    if (bar.minimum == bar.maximum)
        return;
    QColor textColour = token("borderControl");
    textColour.setAlphaF(isHovered() || has(QStyle::State_Sunken) ? 1.0F : 0.6F);
    const QRect slider = m_style.subControlRect(QStyle::CC_ScrollBar, &bar, QStyle::SC_ScrollBarSlider, m_widget);
    box(slider.adjusted(2, 2, -2, -2), textColour, Qt::transparent, 3.5);
}

void StylePainter::progressBar(const QStyleOptionProgressBar &bar)
{
    box(bar.rect, token("sunken"), token("border"), 3);
    const double range = static_cast<double>(bar.maximum) - bar.minimum;
    QRectF done = QRectF(bar.rect).adjusted(1, 1, -1, -1);
    done.setWidth(done.width() * (range > 0 ? (bar.progress - bar.minimum) / range : 0));
    if (done.width() > 0)
        box(done, token("selection"), token("accent"), 2);
    m_painter.setPen(token("text"));
    m_painter.drawText(bar.rect, Qt::AlignCenter, bar.textVisible ? bar.text : QString());
}

void StylePainter::splitter()
{
    if (std::min(m_option.rect.width(), m_option.rect.height()) < 6) // a line between two areas
        return m_painter.fillRect(m_option.rect, token("border"));
    QRectF grip(0, 0, has(QStyle::State_Horizontal) ? 3 : 28, has(QStyle::State_Horizontal) ? 28 : 3);
    grip.moveCenter(QRectF(m_option.rect).center());
    const QColor textColour = token(isHovered() ? "accent" : "border");
    box(grip, textColour, textColour, 1);
}

} // namespace mdash::console
