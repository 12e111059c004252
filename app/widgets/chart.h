#pragma once

#include "base/error.h"
#include "panels/panelview.h"

#include <QPointF>
#include <QSet>
#include <QWidget>

#include <optional>
#include <vector>

class QStackedLayout;
class QTableWidget;

namespace mdash::console {

class ChartCursor;
class ChartLegend;

/// One line of a chart.
struct ChartLine
{
    QString name;
    QString colour; // in the format of panelColour()
    std::vector<QPointF> points; // x is epoch ms and y the value; NaN is a gap
    double width = 1.5;
    double fill = 0; // opacity of the area below the line, 0 to 1
    view::Series style = {}; // panel series options such as axis, unit, stacking and dashes; its name, colour and values are ignored
    QString legendValues = {}; // such as `Mean: 3 s`
    friend bool operator==(const ChartLine &, const ChartLine &) = default;
};

struct ChartContent
{
    qint64 from = 0, to = 0; // epoch ms
    std::vector<ChartLine> lines;
    Unit unit;
    std::optional<double> min, max; // limits of the value axis; automatic if unset
    bool hasLegend = false;
    std::vector<view::Axis> axes = {}; // panel axes, which replace unit, min and max; at most one is shown per side
    std::vector<view::ThresholdBand> thresholds = {};
    std::vector<view::TimeRegion> regions = {}, annotations = {};
    friend bool operator==(const ChartContent &, const ChartContent &) = default;
};

/// A time series chart with a read-out, zoom, hideable lines, a table view and exports. The drawing code is in one source file, so that the
/// chart library can be replaced.
class Chart : public QWidget
{
    Q_OBJECT

public:
    /// Shows @p content without animation until the next call. The zoom and the hidden lines are kept.
    void show(const ChartContent &content);
    using QWidget::show;

    void resetZoom() { zoom(0, 0); }
    /// The content after applying the zoom and removing hidden lines.
    [[nodiscard]] const ChartContent &visible() const { return m_visible; }
    /// Saves as SVG or CSV, depending on the extension of @p path, and otherwise as PNG. An error names the path.
    [[nodiscard]] Result<void> saveAs(const QString &path);

    /// Makes @p charts share one crosshair and one zoom.
    static void link(const std::vector<Chart *> &charts);
    [[nodiscard]] static Chart *build(QWidget *parent = nullptr);

protected:
    explicit Chart(QWidget *parent);

    /// Must be called once, by the subclass constructor.
    void setCanvas(QWidget *canvas);
    virtual void draw(const ChartContent &content) = 0;
    /// The area between the axes, in canvas coordinates.
    [[nodiscard]] virtual QRectF plotArea() const = 0;

    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void zoom(qint64 from, qint64 to);
    void hideLine(const QString &name, bool isHidden);
    void redraw();
    void showTable(bool isShown);
    void chooseFile(const QString &ending);

    ChartContent m_whole, m_visible;
    qint64 m_zoomFrom = 0, m_zoomTo = 0;
    QSet<QString> m_hidden;
    QStackedLayout *m_stack;
    ChartLegend *m_legend;
    QWidget *m_canvas = nullptr;
    ChartCursor *m_cursor = nullptr;
    QTableWidget *m_table = nullptr;
};

} // namespace mdash::console
