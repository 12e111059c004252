#include "widgets/chart.h"

#include "client/wholefile.h"
#include "models/texts.h"
#include "widgets/chartcursor.h"
#include "widgets/chartvalues.h"
#include "widgets/colours.h"
#include "widgets/filechoice.h"

#include <QBuffer>
#include <QContextMenuEvent>
#include <QListWidget>
#include <QMenu>
#include <QPainter>
#include <QStackedLayout>
#include <QSvgGenerator>
#include <QTableWidget>
#include <QToolTip>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Chart::Chart(QWidget *parent) : QWidget(parent), m_stack(new QStackedLayout), m_legend(new QListWidget(this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(m_stack, 1);
    layout->addWidget(m_legend);
    m_legend->setAccessibleName(tr("Lines"));
    m_legend->setFlow(QListView::LeftToRight);
    m_legend->setWrapping(true);
    m_legend->setResizeMode(QListView::Adjust);
    m_legend->setFrameShape(QFrame::NoFrame);
    m_legend->setSelectionMode(QAbstractItemView::NoSelection);
    m_legend->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_legend->hide();
    connect(m_legend, &QListWidget::itemChanged, this,
            [this](const QListWidgetItem *item) { hideLine(item->text(), item->checkState() == Qt::Unchecked); });
}

void Chart::setCanvas(QWidget *canvas)
{
    m_canvas = canvas;
    m_stack->addWidget(canvas);
    m_cursor = new ChartCursor(
        m_visible, [this] { return plotArea(); }, canvas);
    connect(m_cursor, &ChartCursor::zoomWanted, this, &Chart::zoom);
}

void Chart::link(const std::vector<Chart *> &charts)
{
    for (const Chart *chart : charts) {
        for (Chart *other : charts) {
            if (other == chart)
                continue;
            connect(chart->m_cursor, &ChartCursor::pointed, other->m_cursor, &ChartCursor::showTime);
            connect(chart->m_cursor, &ChartCursor::zoomWanted, other, &Chart::zoom);
        }
    }
}

void Chart::show(const ChartContent &content)
{
    if (content == m_whole)
        return;
    m_whole = content;
    if (m_zoomTo <= content.from || m_zoomFrom >= content.to)
        m_zoomFrom = m_zoomTo = 0;
    redraw();
}

void Chart::zoom(qint64 from, qint64 to)
{
    constexpr qint64 narrowest = 100;
    const bool isWhole = from >= to || (from <= m_whole.from && to >= m_whole.to);
    if (!isWhole && to - from < narrowest)
        return;
    m_zoomFrom = isWhole ? 0 : std::max(from, m_whole.from);
    m_zoomTo = isWhole ? 0 : std::min(to, m_whole.to);
    redraw();
}

void Chart::hideLine(const QString &name, bool isHidden)
{
    if (isHidden)
        m_hidden.insert(name);
    else
        m_hidden.remove(name);
    redraw();
}

void Chart::redraw()
{
    m_visible = partOfChart(m_whole, m_hidden, m_zoomFrom, m_zoomTo);
    draw(m_visible);
    setAccessibleDescription(chartSummary(m_visible));
    m_canvas->setAccessibleDescription(accessibleDescription());
    m_cursor->follow(m_zoomFrom < m_zoomTo);
    fillLegend();
    showTable(m_stack->currentWidget() == m_table);
}

void Chart::fillLegend()
{
    const QSignalBlocker quiet(m_legend);
    const int count = m_whole.hasLegend ? static_cast<int>(m_whole.lines.size()) : 0;
    while (m_legend->count() > count)
        delete m_legend->takeItem(count);
    for (int row = 0; row < count; ++row) {
        const ChartLine &line = m_whole.lines[static_cast<std::size_t>(row)];
        QListWidgetItem *item = row < m_legend->count() ? m_legend->item(row) : new QListWidgetItem(m_legend);
        QPixmap sample(12, 3);
        sample.fill(panelColour(palette(), line.colour));
        item->setIcon(sample);
        item->setText(line.name);
        item->setCheckState(m_hidden.contains(line.name) ? Qt::Unchecked : Qt::Checked);
    }
    m_legend->setFixedHeight((count > 4 ? 2 : 1) * std::max(m_legend->sizeHintForRow(0), fontMetrics().height()) + 2);
    m_legend->setVisible(count > 0);
}

void Chart::showTable(bool isShown)
{
    constexpr int mostCells = 5'000;
    if (!isShown)
        return m_stack->setCurrentWidget(m_canvas);
    if (!m_table) {
        m_table = new QTableWidget(this);
        m_table->setAccessibleName(ChartCursor::tr("Values of the chart"));
        m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
        m_table->setTabKeyNavigation(false);
        m_stack->addWidget(m_table);
    }
    const auto rows = chartRows(m_visible);
    QStringList names, times;
    for (const ChartLine &line : m_visible.lines)
        names.append(line.name);
    const auto columns = static_cast<int>(names.size());
    m_table->setColumnCount(columns);
    m_table->setRowCount(std::min(static_cast<int>(rows.size()), mostCells / std::max(1, columns)));
    for (auto row = rows.rbegin(); times.size() < m_table->rowCount(); ++row) {
        for (int column = 0; const double value : row->second)
            m_table->setItem(static_cast<int>(times.size()), column++, new QTableWidgetItem(chartValueText(m_visible, value)));
        times.append(timeText(row->first));
    }
    m_table->setHorizontalHeaderLabels(names);
    m_table->setVerticalHeaderLabels(times);
    m_stack->setCurrentWidget(m_table);
}

Result<void> Chart::saveAs(const QString &path)
{
    QBuffer file;
    m_cursor->showTime(std::nullopt);
    if (path.endsWith(".csv"_L1, Qt::CaseInsensitive)) {
        file.setData(chartCsv(m_visible));
    } else if (path.endsWith(".svg"_L1, Qt::CaseInsensitive)) {
        QSvgGenerator picture;
        picture.setOutputDevice(&file);
        picture.setViewBox(rect());
        picture.setResolution(logicalDpiX());
        QPainter painter(&picture);
        render(&painter);
    } else {
        grab().save(&file, "PNG");
    }
    return writeWhole(path, file.data().toStdString());
}

void Chart::chooseFile(const QString &ending)
{
    chooseFileToWrite(this, tr("Save the chart"), u"chart."_s + ending, [this](const QString &path) {
        if (const auto saved = saveAs(path); !saved)
            QToolTip::showText(mapToGlobal(rect().center()), plainTip(saved.error().detail), this);
    });
}

void Chart::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        fillLegend();
    QWidget::changeEvent(event);
}

void Chart::contextMenuEvent(QContextMenuEvent *event)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto addSwitch = [this](QMenu &to, const QString &text, bool isOn, const std::function<void(bool)> &switched) {
        auto *action = new QAction(text, &to);
        action->setCheckable(true);
        action->setChecked(isOn);
        connect(action, &QAction::toggled, this, switched);
        to.addAction(action);
    };
    menu->addAction(tr("Reset zoom"), this, [this] { Q_EMIT m_cursor->zoomWanted(0, 0); })->setEnabled(m_zoomFrom < m_zoomTo);
    auto *lines = new QMenu(tr("Lines"), menu);
    menu->addMenu(lines);
    for (const ChartLine &line : m_whole.lines)
        addSwitch(*lines, plainCaption(line.name), !m_hidden.contains(line.name),
                  [this, name = line.name](bool isOn) { hideLine(name, !isOn); });
    addSwitch(*menu, tr("Show as a table"), m_stack->currentWidget() == m_table, [this](bool isOn) { showTable(isOn); });
    menu->addSeparator();
    for (const QString &ending : {u"png"_s, u"svg"_s, u"csv"_s})
        menu->addAction(tr("Save as %1…").arg(ending.toUpper()), this, [this, ending] { chooseFile(ending); });
    menu->popup(event->globalPos());
}

} // namespace mdash::console

#include "moc_chart.cpp"
