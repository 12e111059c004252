#include "widgets/chart.h"

#include "drawing/seriesparts.h"
#include "widgets/chartgeometry.h"
#include "widgets/chartvalues.h"
#include "widgets/colours.h"

#include <QAreaSeries>
#include <QCategoryAxis>
#include <QChart>
#include <QChartView>
#include <QEvent>
#include <QGraphicsLayout>
#include <QLineSeries>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Every axis ranges from 0 to 1, with custom labels at round values.
QCategoryAxis *createAxis(QChart &chart, Qt::Alignment side)
{
    auto *axis = new QCategoryAxis(&chart);
    axis->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
    axis->setTruncateLabels(false);
    axis->setLineVisible(false);
    axis->setRange(0, 1);
    chart.addAxis(axis, side);
    return axis;
}

void setTicks(QCategoryAxis &axis, const drawing::Scale &scale)
{
    for (const QString &label : axis.categoriesLabels())
        axis.remove(label);
    axis.setStartValue(-1e-3);
    QString unique; // QCategoryAxis requires unique labels
    for (const drawing::Tick &tick : scale.ticks) {
        const bool isTaken = axis.categoriesLabels().contains(tick.text.toHtmlEscaped());
        unique += isTaken ? u"\u200b"_s : QString();
        axis.append(tick.text.toHtmlEscaped() + (isTaken ? unique : QString()), std::clamp(scale.share(tick.at), 0.0, 1.0));
    }
}

/// Draws thresholds, time regions and annotations over the chart.
class MarkedChartView final : public QChartView
{
public:
    using QChartView::QChartView;

    std::function<void(QPainter &)> drawMarks;

protected:
    void drawForeground(QPainter *painter, const QRectF &) override { drawMarks(*painter); }
};

class QtChart final : public Chart
{
public:
    explicit QtChart(QWidget *parent) : Chart(parent), m_chart(new QChart), m_view(new MarkedChartView(m_chart, this))
    {
        setCanvas(m_view);
        m_view->drawMarks = [this](QPainter &painter) { drawMarks(painter); };
        m_view->setContextMenuPolicy(Qt::NoContextMenu);
        m_view->setRenderHint(QPainter::Antialiasing);
        m_view->setFrameShape(QFrame::NoFrame);
        m_view->setFocusPolicy(Qt::NoFocus);
        m_view->installEventFilter(this);
        m_chart->setAnimationOptions(QChart::NoAnimation);
        m_chart->legend()->hide();
        m_chart->setMargins({0, 8, 8, 0});
        m_chart->setBackgroundRoundness(0);
        m_chart->layout()->setContentsMargins(0, 0, 0, 0);
        m_time = createAxis(*m_chart, Qt::AlignBottom);
        m_left = createAxis(*m_chart, Qt::AlignLeft);
        m_right = createAxis(*m_chart, Qt::AlignRight);
        m_time->setGridLineVisible(false);
        m_right->hide();
        setMinimumSize(120, 80);
        repaintAll();
    }

protected:
    [[nodiscard]] QRectF plotArea() const override { return m_chart->plotArea(); }
    void draw(const ChartContent &content) override
    {
        if (content == m_content)
            return;
        m_content = content;
        m_geometry = {};
        m_chart->removeAllSeries();
        layOut();
    }
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Resize)
            layOut();
        return Chart::eventFilter(watched, event);
    }
    void changeEvent(QEvent *event) override
    {
        if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
            repaintAll();
        Chart::changeEvent(event);
    }

private:
    /// The series are rebuilt only if an axis range has changed.
    void layOut()
    {
        if (m_content.to <= m_content.from)
            return;
        const auto ends = [](const drawing::Scale &scale) { return std::pair(scale.low, scale.high); };
        const ChartGeometry before = std::exchange(m_geometry, chartGeometry(m_content, m_view->size()));
        placeValueTicks();
        placeTimeTicks();
        if (std::ranges::equal(before.scales, m_geometry.scales, {}, ends, ends))
            return;
        m_chart->removeAllSeries();
        for (const ChartSegment &segment : m_geometry.segments)
            addSegment(segment);
        repaintAll();
    }
    void addSegment(const ChartSegment &segment)
    {
        const auto lineThrough = [this](const QPolygonF &points) {
            auto *series = new QLineSeries(m_chart);
            series->replace(points);
            return series;
        };
        if (!segment.base.isEmpty()) {
            auto *area = new QAreaSeries(lineThrough(segment.top), lineThrough(segment.base));
            area->upperSeries()->setParent(area);
            area->lowerSeries()->setParent(area);
            area->setPen(Qt::NoPen);
            attach(area, segment);
        }
        QLineSeries *line = lineThrough(segment.top);
        line->setPointsVisible(segment.showsPoints);
        attach(line, segment);
    }
    void attach(QAbstractSeries *series, const ChartSegment &segment)
    {
        series->setName(m_content.lines[segment.line].name);
        series->setProperty("line", static_cast<qulonglong>(segment.line));
        m_chart->addSeries(series);
        series->attachAxis(m_time);
        series->attachAxis(m_left);
    }
    void placeValueTicks()
    {
        for (const auto &[axis, side] : {std::pair(m_left, "left"), std::pair(m_right, "right")}) {
            const auto scale = std::ranges::find(m_geometry.scales, side, [](const drawing::Scale &each) { return each.axis.side; });
            axis->setVisible(scale != m_geometry.scales.end());
            if (!axis->isVisible())
                continue;
            axis->setGridLineVisible(scale == m_geometry.scales.begin() && scale->axis.grid);
            axis->setTitleText(QString::fromStdString(scale->axis.label).toHtmlEscaped());
            drawing::Scale localised = *scale;
            for (drawing::Tick &tick : localised.ticks)
                tick.text = withLocalSeparators(tick.text);
            setTicks(*axis, localised);
        }
    }
    [[nodiscard]] drawing::Scale timeScale() const { return {static_cast<double>(m_content.from), static_cast<double>(m_content.to)}; }
    /// Omits a tick whose label would overflow on the right.
    void placeTimeTicks()
    {
        drawing::Scale time = timeScale();
        time.ticks = drawing::timeTicks(m_content.from, m_content.to, std::clamp(width() / 75, 1, 10));
        std::erase_if(time.ticks, [&](const drawing::Tick &tick) {
            const double remaining =
                (1 - time.share(tick.at)) * width() * 0.8 + m_chart->margins().right(); // the value axis takes the remaining width
            return remaining < fontMetrics().horizontalAdvance(tick.text) / 2.0;
        });
        setTicks(*m_time, time);
    }
    void drawMarks(QPainter &painter) const
    {
        drawing::Canvas canvas{painter, drawingTheme(palette()), QTimeZone::systemTimeZone()};
        for (const view::TimeRegion &mark : m_content.annotations)
            canvas.annotations.push_back({.time = mark.from, .timeEnd = mark.to, .colour = mark.colour});
        const drawing::Clip clip(canvas, plotArea());
        const drawing::Scale time = timeScale(), height;
        for (const drawing::Scale &scale : m_geometry.scales) {
            for (const view::ThresholdBand &band : m_content.thresholds) {
                if (band.axis == scale.axis.id)
                    drawing::drawThreshold(canvas, {plotArea(), time, scale}, band);
            }
        }
        drawing::drawTimeMarks(canvas, {plotArea(), time, height}, m_content.regions);
    }
    void repaintAll()
    {
        const QPalette palette = this->palette();
        m_chart->setBackgroundBrush(palette.color(QPalette::Base));
        m_chart->setBackgroundPen(Qt::NoPen);
        m_view->setBackgroundBrush(palette.color(QPalette::Base));
        QFont small = font();
        small.setPointSizeF(QFontInfo(font()).pointSizeF() * 0.85);
        for (QCategoryAxis *axis : {m_time, m_left, m_right}) {
            axis->setLabelsFont(small);
            axis->setTitleFont(small);
            axis->setLabelsColor(console::colour(palette, u"axisText"_s));
            axis->setTitleBrush(axis->labelsColor());
            axis->setGridLineColor(console::colour(palette, u"gridLine"_s));
        }
        for (QAbstractSeries *series : m_chart->series()) {
            const ChartLine &line = m_content.lines.at(series->property("line").toULongLong());
            const QColor textColour = panelColour(palette, line.colour, true);
            if (auto *path = qobject_cast<QLineSeries *>(series)) {
                path->setPen(drawing::strokeOf(textColour, line.width, line.style.dash));
                path->setMarkerSize(line.style.pointSize.value_or(5) / 2);
            } else if (auto *area = qobject_cast<QAreaSeries *>(series)) {
                area->setBrush(drawing::faded(textColour, line.fill));
            }
        }
    }

    QChart *m_chart; // owned by the view
    MarkedChartView *m_view;
    QCategoryAxis *m_time = nullptr, *m_left = nullptr, *m_right = nullptr;
    ChartContent m_content;
    ChartGeometry m_geometry;
};

} // namespace

Chart *Chart::build(QWidget *parent)
{
    return new QtChart(parent);
}

} // namespace mdash::console
