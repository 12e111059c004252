#pragma once

#include "widgets/chart.h"

class QToolButton;

namespace mdash::console {

/// Overlay on a chart that handles mouse and keyboard input. Draws the crosshair with its read-out, and the dragged range.
class ChartCursor final : public QWidget
{
    Q_OBJECT

public:
    /// @p content must outlive the cursor.
    ChartCursor(const ChartContent &content, std::function<QRectF()> plotArea, QWidget *canvas);

    /// Call this when the content has changed.
    void follow(bool isZoomed);
    /// Moves the crosshair to @p time, or hides it if the time is outside the range.
    void showTime(std::optional<qint64> time);

Q_SIGNALS:
    /// The user moved the crosshair with the mouse or keyboard.
    void pointed(std::optional<qint64> time);
    /// If both values are 0, the zoom is reset.
    void zoomRequested(qint64 from, qint64 to);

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
    [[nodiscard]] QStringList readOut(qint64 time, std::size_t maxLines) const;
    void paintReadOut(QPainter &painter, qint64 time) const;
    void point(std::optional<qint64> time);

    const ChartContent &m_content;
    std::function<QRectF()> m_plotArea;
    QToolButton *m_reset;
    std::optional<qint64> m_time, m_dragStart;
};

} // namespace mdash::console
