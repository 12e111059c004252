#pragma once

#include "widgets/chart.h"

#include <QListWidget>

namespace mdash::console {

/// Lists a chart's lines by colour and name. A click or Space toggles a line, and hidden lines are struck through. Scrolls if there are
/// more than three rows.
class ChartLegend final : public QListWidget
{
    Q_OBJECT

public:
    explicit ChartLegend(QWidget *parent);

    /// Hides itself if @p content has no legend.
    void showLines(const ChartContent &content, const QSet<QString> &hidden);

Q_SIGNALS:
    void toggled(const QString &name);

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void paintSamples();
    void fitHeight();
};

} // namespace mdash::console
