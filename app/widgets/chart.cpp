#include "widgets/chart.h"

#include "client/fileio.h"
#include "models/texts.h"
#include "widgets/chartcursor.h"
#include "widgets/chartlegend.h"
#include "widgets/chartvalues.h"
#include "widgets/filechoice.h"

#include <QBuffer>
#include <QContextMenuEvent>
#include <QMenu>
#include <QPainter>
#include <QStackedLayout>
#include <QSvgGenerator>
#include <QTableWidget>
#include <QToolTip>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Chart::Chart(QWidget *parent) : QWidget(parent), m_stack(new QStackedLayout), m_legend(new ChartLegend(this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(m_stack, 1);
    layout->addWidget(m_legend);
    connect(m_legend, &ChartLegend::toggled, this, [this](const QString &name) { hideLine(name, !m_hidden.contains(name)); });
}

void Chart::setCanvas(QWidget *canvas)
{
    m_canvas = canvas;
    m_stack->addWidget(canvas);
    m_cursor = new ChartCursor(m_visible, [this] { return plotArea(); }, canvas);
    connect(m_cursor, &ChartCursor::zoomRequested, this, &Chart::zoom);
}

void Chart::link(const std::vector<Chart *> &charts)
{
    for (const Chart *chart : charts) {
        for (Chart *other : charts) {
            if (other == chart)
                continue;
            connect(chart->m_cursor, &ChartCursor::pointed, other->m_cursor, &ChartCursor::showTime);
            connect(chart->m_cursor, &ChartCursor::zoomRequested, other, &Chart::zoom);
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
    const bool isFull = from >= to || (from <= m_whole.from && to >= m_whole.to);
    if (!isFull && to - from < narrowest)
        return;
    m_zoomFrom = isFull ? 0 : std::max(from, m_whole.from);
    m_zoomTo = isFull ? 0 : std::min(to, m_whole.to);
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
    m_legend->showLines(m_whole, m_hidden);
    showTable(m_stack->currentWidget() == m_table);
}

void Chart::showTable(bool isShown)
{
    constexpr int maxCells = 5'000;
    if (!isShown)
        return m_stack->setCurrentWidget(m_canvas);
    if (!m_table) {
        m_table = new QTableWidget(this);
        m_table->setAccessibleName(ChartCursor::tr("Chart values"));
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
    m_table->setRowCount(std::min(static_cast<int>(rows.size()), maxCells / std::max(1, columns)));
    for (auto row = rows.rbegin(); times.size() < m_table->rowCount(); ++row) {
        for (std::size_t column = 0; column < row->second.size(); ++column) {
            const QString text = chartValueText(m_visible, m_visible.lines[column], row->second[column]);
            m_table->setItem(static_cast<int>(times.size()), static_cast<int>(column), new QTableWidgetItem(text));
        }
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
        QSvgGenerator image;
        image.setOutputDevice(&file);
        image.setViewBox(rect());
        image.setResolution(logicalDpiX());
        QPainter painter(&image);
        render(&painter);
    } else {
        grab().save(&file, "PNG");
    }
    return writeAtomically(path, file.data().toStdString());
}

void Chart::chooseFile(const QString &ending)
{
    chooseFileToWrite(this, tr("Save the chart"), u"chart."_s + ending, [this](const QString &path) {
        if (const auto saved = saveAs(path); !saved)
            QToolTip::showText(mapToGlobal(rect().center()), plainTip(saved.error().detail), this);
    });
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
    menu->addAction(tr("Reset zoom"), this, [this] { Q_EMIT m_cursor->zoomRequested(0, 0); })->setEnabled(m_zoomFrom < m_zoomTo);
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
