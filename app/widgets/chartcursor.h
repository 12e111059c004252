#pragma once

#include "widgets/chart.h"

class QToolButton;

namespace mdash::console {

/// Lies over what a chart draws and takes mouse and keys: the crosshair with its read-out, and the range that is dragged.
class ChartCursor final : public QWidget
{
    Q_OBJECT

public:
    /// @p content outlives it.
    ChartCursor(const ChartContent &content, std::function<QRectF()> plotArea, QWidget *canvas);

    /// The content has changed.
    void follow(bool isZoomed);
    /// Puts the crosshair there; none outside the range.
    void showTime(std::optional<qint64> time);

Q_SIGNALS:
    /// By mouse or keys.
    void pointed(std::optional<qint64> time);
    /// Both 0: the whole range.
    void zoomWanted(qint64 from, qint64 to);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] qint64 timeAt(double x) const;
    [[nodiscard]] double placeOf(qint64 time) const;
    [[nodiscard]] QStringList readOut(qint64 time, std::size_t mostLines) const;
    void paintReadOut(QPainter &painter, qint64 time) const;
    void point(std::optional<qint64> time);

    const ChartContent &m_content;
    std::function<QRectF()> m_plotArea;
    QToolButton *m_reset;
    std::optional<qint64> m_time, m_dragStart;
};

} // namespace mdash::console
