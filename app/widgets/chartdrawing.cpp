#include "widgets/chart.h"

#include "drawing/ticks.h"
#include "frames/valueformat.h"
#include "widgets/colours.h"

#include <QAreaSeries>
#include <QCategoryAxis>
#include <QChart>
#include <QChartView>
#include <QEvent>
#include <QGraphicsLayout>
#include <QLineSeries>

#include <cmath>
#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct Bounds
{
    double low = std::numeric_limits<double>::infinity();
    double high = -std::numeric_limits<double>::infinity();
};

/// Of the values' axis: from 0 where that is near enough.
Bounds boundsOf(const ChartContent &content)
{
    Bounds bounds;
    for (const ChartLine &line : content.lines) {
        for (const QPointF &point : line.points) {
            if (std::isfinite(point.y()))
                bounds = {std::min(bounds.low, point.y()), std::max(bounds.high, point.y())};
        }
    }
    if (bounds.low > bounds.high)
        bounds = {0, 1};
    if (bounds.low > 0 && bounds.low < bounds.high * 0.7)
        bounds.low = 0;
    bounds = {content.min.value_or(bounds.low), content.max.value_or(bounds.high)};
    if (bounds.high <= bounds.low)
        bounds.high = bounds.low + std::max(1.0, std::abs(bounds.low) * 0.1);
    return bounds;
}

/// Both axes carry texts of ours at round places.
QCategoryAxis *makeAxis(QChart &chart, Qt::Alignment side)
{
    auto *axis = new QCategoryAxis(&chart);
    axis->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
    axis->setTruncateLabels(false);
    axis->setLineVisible(false);
    chart.addAxis(axis, side);
    return axis;
}

void setTicks(QCategoryAxis &axis, const std::vector<drawing::Tick> &ticks, double low, double high)
{
    for (const QString &label : axis.categoriesLabels())
        axis.remove(label);
    axis.setRange(low, high);
    axis.setStartValue(low - (high - low) * 1e-3);
    QString unique; // the axis knows its texts by their names
    for (const drawing::Tick &tick : ticks) {
        const bool isTaken = axis.categoriesLabels().contains(tick.text);
        unique += isTaken ? u"\u200b"_s : QString();
        axis.append(isTaken ? tick.text + unique : tick.text, tick.at);
    }
}

class QtChart final : public Chart
{
public:
    explicit QtChart(QWidget *parent) : Chart(parent), m_chart(new QChart), m_view(new QChartView(m_chart, this))
    {
        setCanvas(m_view);
        m_view->setContextMenuPolicy(Qt::NoContextMenu);
        m_view->setRenderHint(QPainter::Antialiasing);
        m_view->setFrameShape(QFrame::NoFrame);
        m_view->setFocusPolicy(Qt::NoFocus);
        m_chart->setAnimationOptions(QChart::NoAnimation);
        m_chart->legend()->hide();
        m_chart->setMargins({0, 8, 8, 0});
        m_chart->setBackgroundRoundness(0);
        m_chart->layout()->setContentsMargins(0, 0, 0, 0);
        m_time = makeAxis(*m_chart, Qt::AlignBottom);
        m_value = makeAxis(*m_chart, Qt::AlignLeft);
        m_time->setGridLineVisible(false);
        setMinimumSize(120, 80);
        paintAnew();
    }

protected:
    [[nodiscard]] QRectF plotArea() const override { return m_chart->plotArea(); }
    void draw(const ChartContent &content) override
    {
        if (content == m_content)
            return;
        m_content = content;
        m_chart->removeAllSeries();
        for (const ChartLine &line : content.lines)
            addLine(line);
        placeTicks();
        paintAnew();
    }
    void resizeEvent(QResizeEvent *event) override
    {
        Chart::resizeEvent(event);
        placeTicks();
    }
    void changeEvent(QEvent *event) override
    {
        if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
            paintAnew();
        Chart::changeEvent(event);
    }

private:
    /// A gap ends a line; the next one has the same colour.
    void addLine(const ChartLine &line)
    {
        QList<QPointF> run;
        const auto flush = [&] {
            if (run.isEmpty())
                return;
            auto *series = new QLineSeries(m_chart);
            series->setName(line.name);
            series->setProperty("colour", line.colour);
            series->setProperty("width", line.width);
            series->setPointsVisible(run.size() == 1);
            series->replace(run);
            if (line.fill > 0)
                addGround(*series, line);
            attach(series);
            run.clear();
        };
        for (const QPointF &point : line.points) {
            if (std::isfinite(point.y()))
                run.append(point);
            else
                flush();
        }
        flush();
    }
    void addGround(const QLineSeries &top, const ChartLine &line)
    {
        auto *upper = new QLineSeries(m_chart);
        upper->replace(top.points());
        auto *area = new QAreaSeries(upper);
        upper->setParent(area);
        area->setProperty("colour", line.colour);
        area->setProperty("fill", line.fill);
        area->setPen(Qt::NoPen);
        attach(area);
    }
    void attach(QAbstractSeries *series)
    {
        m_chart->addSeries(series);
        series->attachAxis(m_time);
        series->attachAxis(m_value);
    }
    void placeTicks()
    {
        if (m_content.to <= m_content.from)
            return;
        const Bounds bounds = boundsOf(m_content);
        const auto numbers = drawing::roundNumbers(bounds.low, bounds.high, std::clamp(height() / 45, 1, 5));
        const ValueFormat format(m_content.unit.id, m_content.unit.decimals);
        std::vector<drawing::Tick> ticks;
        for (const double number : numbers)
            ticks.push_back({number, QString::fromStdString(format.format(number).joined())});
        setTicks(*m_value, ticks, m_content.min.value_or(numbers.front()), m_content.max.value_or(numbers.back()));
        placeTimeTicks();
    }
    /// Without one whose text would stand out at the right.
    void placeTimeTicks()
    {
        const auto from = static_cast<double>(m_content.from), to = static_cast<double>(m_content.to);
        auto ticks = drawing::timeTicks(m_content.from, m_content.to, std::clamp(width() / 75, 1, 10));
        std::erase_if(ticks, [&](const drawing::Tick &tick) {
            const double room =
                (to - tick.at) / (to - from) * width() * 0.8 + m_chart->margins().right(); // the values' axis takes the rest
            return room < fontMetrics().horizontalAdvance(tick.text) / 2.0;
        });
        setTicks(*m_time, ticks, from, to);
    }
    void paintAnew()
    {
        const QPalette palette = this->palette();
        m_chart->setBackgroundBrush(palette.color(QPalette::Base));
        m_chart->setBackgroundPen(Qt::NoPen);
        m_view->setBackgroundBrush(palette.color(QPalette::Base));
        QFont small = font();
        small.setPointSizeF(font().pointSizeF() * 0.85);
        for (QCategoryAxis *axis : {m_time, m_value}) {
            axis->setLabelsFont(small);
            axis->setLabelsColor(console::colour(palette, u"axisText"_s));
            axis->setGridLineColor(console::colour(palette, u"gridLine"_s));
        }
        for (QAbstractSeries *series : m_chart->series()) {
            QColor ink = panelColour(palette, series->property("colour").toString());
            if (auto *line = qobject_cast<QLineSeries *>(series)) {
                line->setPen(QPen(ink, series->property("width").toDouble()));
            } else if (auto *area = qobject_cast<QAreaSeries *>(series)) {
                ink.setAlphaF(static_cast<float>(series->property("fill").toDouble()));
                area->setBrush(ink);
            }
        }
    }

    QChart *m_chart; // the view owns it
    QChartView *m_view;
    QCategoryAxis *m_time = nullptr, *m_value = nullptr;
    ChartContent m_content;
};

} // namespace

Chart *Chart::make(QWidget *parent)
{
    return new QtChart(parent);
}

} // namespace mdash::console
