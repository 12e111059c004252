#pragma once

#include <QPainter>
#include <QStyleOption>

namespace mdash::console {

/// Draws one element of ConsoleStyle. It restores the painter's state when it is destroyed.
class StylePainter
{
public:
    static constexpr int iconGap = 6; // between a button's icon and its text
    static constexpr int arrowWidth = 14; // of the menu or sort indicator

    /// @p widget may be null.
    StylePainter(const QStyle &style, const QStyleOption &option, QPainter &painter, const QWidget *widget);
    ~StylePainter();
    Q_DISABLE_COPY_MOVE(StylePainter)

    void buttonPanel(bool isFlat);
    void pushButton(const QStyleOptionButton &button);
    void toolButton(const QStyleOptionToolButton &button);
    void checkBox();
    void radioButton();
    void focusFrame();

    void field();
    void comboBox(const QStyleOptionComboBox &box);
    void spinBox(const QStyleOptionSpinBox &box);

    void frame();
    void header(const QStyleOptionHeader &section);
    void tab();
    void scrollBar(const QStyleOptionSlider &bar);
    void progressBar(const QStyleOptionProgressBar &bar);
    void splitter();
    void chevron(const QRectF &place, Qt::ArrowType direction, const QColor &textColour = {});
    /// Fills the element with the colour @p name, and draws a line along @p edge.
    void strip(const char *name, Qt::Edge edge);

private:
    [[nodiscard]] QColor token(const char *name) const;
    [[nodiscard]] bool has(QStyle::StateFlag flag) const { return m_option.state.testFlag(flag); }
    [[nodiscard]] bool isHovered() const { return has(QStyle::State_Enabled) && has(QStyle::State_MouseOver); }
    [[nodiscard]] QColor buttonTextColour() const;
    void box(const QRectF &place, const QColor &fill, const QColor &outline, qreal radius = 4);
    void buttonLabel(QRect place, const QIcon &icon, const QSize &iconSize, const QString &text, bool hasMenu);

    const QStyle &m_style;
    const QStyleOption &m_option;
    QPainter &m_painter;
    const QWidget *m_widget;
};

} // namespace mdash::console
