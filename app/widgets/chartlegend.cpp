#include "widgets/chartlegend.h"

#include "models/texts.h"
#include "widgets/colours.h"

#include <QKeyEvent>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int lineNameRole = Qt::UserRole, lineColourRole = Qt::UserRole + 1;
constexpr QSize lineSampleSize(12, 4);

} // namespace

ChartLegend::ChartLegend(QWidget *parent) : QListWidget(parent)
{
    setAccessibleName(Chart::tr("Lines"));
    setFlow(LeftToRight);
    setWrapping(true);
    setResizeMode(Adjust);
    setFrameShape(NoFrame);
    setSelectionMode(NoSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setIconSize(lineSampleSize);
    hide();
    connect(this, &QListWidget::itemClicked, this,
            [this](const QListWidgetItem *item) { Q_EMIT toggled(item->data(lineNameRole).toString()); });
}

void ChartLegend::showLines(const ChartContent &content, const QSet<QString> &hidden)
{
    int row = 0;
    for (const ChartLine &line : content.lines) {
        if (!content.hasLegend || line.style.hidden.legend)
            continue;
        QListWidgetItem *entry = row++ < count() ? item(row - 1) : new QListWidgetItem(this);
        const bool isHidden = hidden.contains(line.name);
        QFont letters;
        letters.setStrikeOut(isHidden);
        entry->setFont(letters);
        entry->setText(line.legendValues.isEmpty() ? line.name : line.name + u"   "_s + line.legendValues);
        entry->setToolTip(plainTip(entry->text()));
        entry->setData(lineNameRole, line.name);
        entry->setData(lineColourRole, line.colour);
        entry->setData(Qt::AccessibleDescriptionRole, isHidden ? tr("Hidden") : QString());
    }
    while (count() > row)
        delete takeItem(row);
    paintSamples();
    fitHeight();
    setVisible(row > 0);
}

void ChartLegend::paintSamples()
{
    for (int row = 0; row < count(); ++row) {
        QPixmap sample(lineSampleSize);
        sample.fill(item(row)->font().strikeOut() ? palette().color(QPalette::Mid)
                                                  : panelColour(palette(), item(row)->data(lineColourRole).toString(), true));
        item(row)->setIcon(sample);
    }
}

void ChartLegend::fitHeight()
{
    constexpr int maxRows = 3, sampleRoom = 30;
    const int rowHeight = fontMetrics().height() + 2;
    int rows = 1, x = 0;
    for (int row = 0; row < count(); ++row) {
        const int wide = std::min(fontMetrics().horizontalAdvance(item(row)->text()) + sampleRoom, std::max(1, viewport()->width() - 2));
        item(row)->setSizeHint({wide, rowHeight});
        if (x > 0 && x + wide >= viewport()->width()) {
            ++rows;
            x = 0;
        }
        x += wide;
    }
    setFixedHeight(std::min(rows, std::clamp(parentWidget()->height() / 3 / rowHeight, 1, maxRows)) * rowHeight + 2);
}

void ChartLegend::changeEvent(QEvent *event)
{
    QListWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        paintSamples();
    if (event->type() == QEvent::FontChange)
        fitHeight();
}

void ChartLegend::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Space && currentItem())
        Q_EMIT toggled(currentItem()->data(lineNameRole).toString());
    else
        QListWidget::keyPressEvent(event);
}

void ChartLegend::resizeEvent(QResizeEvent *event)
{
    QListWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitHeight();
}

} // namespace mdash::console

#include "moc_chartlegend.cpp"
