#pragma once

#include "frames/unittable.h"

#include <QPointF>
#include <QWidget>

#include <optional>
#include <vector>

namespace mdash::console {

/// One line of a chart.
struct ChartLine
{
    QString name;
    QString colour; // as panelColour() takes it
    std::vector<QPointF> points; // epoch ms, value; a NaN is a gap
    double width = 1.5;
    double fill = 0; // 0…1: how dense the ground below it is
    friend bool operator==(const ChartLine &, const ChartLine &) = default;
};

struct ChartContent
{
    qint64 from = 0, to = 0; // epoch ms
    std::vector<ChartLine> lines;
    Unit unit;
    std::optional<double> min, max; // of the values' axis; absent: as the lines need it
    friend bool operator==(const ChartContent &, const ChartContent &) = default;
};

/// Values over time. What draws it stands in one source file, so that another library can take its place.
class Chart : public QWidget
{
    Q_OBJECT

public:
    /// Never animates; keeps what is drawn until it is called again.
    virtual void show(const ChartContent &content) = 0;
    using QWidget::show;

    [[nodiscard]] static Chart *make(QWidget *parent = nullptr);

protected:
    using QWidget::QWidget;
};

} // namespace mdash::console
