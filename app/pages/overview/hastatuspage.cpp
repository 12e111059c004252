#include "pages/overview/hastatuspage.h"

#include "languages/servertexts.h"
#include "models/clusterrows.h"
#include "models/texts.h"
#include "pages/overview/printablereport.h"
#include "widgets/banner.h"
#include "widgets/card.h"
#include "widgets/chart.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/rangechoice.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct HaFigure
{
    qint64 HaFigures::*count;
    QString state, title, colour;
};

std::vector<HaFigure> haFigures()
{
    return {{&HaFigures::due, u"due"_s, HaStatusPage::tr("Due"), {}},
            {&HaFigures::once, u"once"_s, HaStatusPage::tr("Once and on time"), u"green"_s},
            {&HaFigures::repeated, u"repeated"_s, HaStatusPage::tr("Repeated"), u"purple"_s},
            {&HaFigures::possiblyRepeated, u"possiblyRepeated"_s, HaStatusPage::tr("Possibly repeated"), u"orange"_s},
            {&HaFigures::late, u"late"_s, HaStatusPage::tr("Late"), u"yellow"_s},
            {&HaFigures::undelivered, u"undelivered"_s, HaStatusPage::tr("Failed"), u"red"_s},
            {&HaFigures::pending, u"pending"_s, HaStatusPage::tr("Waiting"), u"blue"_s}};
}

QString haStatusText(const HaStatus &status)
{
    QStringList sentences{serverText(status.summary)};
    std::ranges::transform(status.gaps, std::back_inserter(sentences), serverText);
    return sentences.join(u' ');
}

/// A figure that is zero has no line, which would hide the others.
ChartContent haChartOf(const HaStatus &status)
{
    ChartContent content{.from = status.from, .to = status.to, .min = 0, .hasLegend = true};
    for (const HaFigure &figure : haFigures()) {
        if (figure.colour.isEmpty() || (status.total.*figure.count == 0 && figure.count != &HaFigures::once))
            continue;
        ChartLine &line = content.lines.emplace_back(ChartLine{figure.title, figure.colour, {}, 1.5, 0.2});
        for (const HaFigures &step : status.steps) {
            for (const qint64 time : {step.time, step.time + status.step - 1})
                line.points.emplace_back(static_cast<double>(std::clamp(time, status.from, status.to)),
                                         static_cast<double>(step.*figure.count));
        }
    }
    if (constexpr int lowestTop = 5; std::ranges::all_of(status.steps, [](const HaFigures &step) { return step.due < lowestTop; }))
        content.max = lowestTop; // the axis would show fractions
    for (const EventReport &event : status.events)
        content.annotations.push_back({event.time, event.time, event.kind.startsWith("node-"_L1) ? "red" : "blue"});
    return content;
}

std::vector<Row> haNodeRows(const HaStatus &status)
{
    std::vector<Row> rows;
    const auto count = [](qint64 number) { return Cell{QLocale().toString(number), number}; };
    for (const HaNode &node : status.nodes) {
        const Cell state = node.state == "gone"_L1 ? Cell{HaStatusPage::tr("Down"), {}, State::Down}
                                                   : stateCell({.state = node.state, .heartbeatAt = status.to}, status.to);
        rows.push_back({QString::number(rows.size()), {{node.name, {}}, state, count(node.rules), count(node.sent)}});
    }
    return rows;
}

} // namespace

void addHaStatus(PrintableReport &report, const HaStatus &status)
{
    std::vector<Column> columns;
    Row counts;
    for (const HaFigure &figure : haFigures()) {
        columns.push_back({figure.state, figure.title});
        counts.cells.push_back({QLocale().toString(status.total.*figure.count), {}});
    }
    KeyedModel table(columns);
    table.setRows({counts});
    report.addTable(HaStatusPage::tr("Notifications from %1 to %2").arg(exactTimeText(status.from), exactTimeText(status.to)), table);
    report.addText(haStatusText(status));
}

HaStatusPage::HaStatusPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/status"_s, tr("HA status"), tr("Alerting"), u"circle-check"_s}, parent), m_client(client), m_jobs(jobs),
      m_period(createRangeChoice(this)), m_summary(new Banner(this)), m_chart(Chart::build(this)),
      m_nodes({{u"node"_s, tr("Node")}, {u"state"_s, tr("State")}, {u"rules"_s, tr("Rules"), true}, {u"sent"_s, tr("Sent"), true}}),
      m_events(eventColumns()), m_nodesView(new RowsView(m_nodes, this)), m_eventsView(new RowsView(m_events, this))
{
    m_period->setCurrentIndex(m_period->findData(u"now-24h"_s));
    m_chart->setAccessibleName(tr("Notifications over time"));
    m_nodesView->setAccessibleName(tr("Nodes that evaluate and send"));
    m_nodesView->setWideColumn(0);
    m_nodesView->setEmptyText(tr("Only a server administrator sees the nodes."));
    m_eventsView->setAccessibleName(tr("Node losses, failovers and outages"));
    m_eventsView->setWideColumn(2);
    m_eventsView->setEmptyText(tr("No node loss, failover or outage is shown for this period."));
    m_eventsView->sortByColumn(0, Qt::DescendingOrder);
    auto *tables = new QGridLayout;
    tables->addWidget(new Heading(m_nodesView->accessibleName(), this), 0, 0);
    tables->addWidget(hintLabel(tr("The graph marks losses of nodes in red, and events of the database in blue."), this), 0, 1);
    tables->addWidget(m_nodesView, 1, 0);
    tables->addWidget(m_eventsView, 1, 1);
    tables->setColumnStretch(0, 2);
    tables->setColumnStretch(1, 3);
    body().addWidget(m_summary);
    body().addLayout(createFigures());
    body().addWidget(m_chart, 2);
    body().addLayout(tables, 3);
    QAction *pdf = addAction(icon(u"file-text"_s), tr("Save as PDF…"), this, [this] {
        chooseFileToWrite(this, tr("Save the alert HA status"), u"alert-ha-status.pdf"_s, [this](const QString &path) { savePdf(path); });
    });
    pdf->setShortcut(QKeySequence::Print);
    addPageAction(pdf);
    connect(m_period, &QComboBox::currentIndexChanged, this, &HaStatusPage::refresh);
}

QLayout *HaStatusPage::createFigures()
{
    auto *row = new QHBoxLayout;
    row->addWidget(m_period);
    for (const HaFigure &figure : haFigures()) {
        QPushButton *button = m_figures.emplace_back(new QPushButton(u"–\n"_s + figure.title, this));
        button->setEnabled(false);
        button->setMinimumHeight(3 * fontMetrics().height());
        row->addWidget(button, 1);
        connect(button, &QPushButton::clicked, this, [this, figure] {
            Q_EMIT pageRequested(u"alerting/ha"_s, u"figure:%1:%2:%3"_s.arg(figure.state).arg(m_status.from).arg(figure.title));
        });
    }
    return row;
}

void HaStatusPage::refresh()
{
    m_client.fetch<HaStatus>({.path = u"/api/alerting/ha-status?from="_s + m_period->currentData().toString()}, m_requests.restart(),
                             [this](const Result<HaStatus> &status) { status ? showStatus(*status) : setFailed(status.error()); });
}

void HaStatusPage::showStatus(const HaStatus &status)
{
    m_status = status;
    m_summary->showMessage(stateOfLevel(status.level), {}, haStatusText(status));
    for (std::size_t i = 0; const HaFigure &figure : haFigures()) {
        m_figures[i]->setText(QLocale().toString(status.total.*figure.count) + u'\n' + figure.title);
        m_figures[i++]->setEnabled(true);
    }
    m_chart->show(haChartOf(status));
    m_nodes.setRows(haNodeRows(status));
    m_events.setRows(eventRows({status.events}));
    setReady();
}

void HaStatusPage::savePdf(const QString &path)
{
    PrintableReport report(tr("Alert HA status"));
    respondedAt() > 0 ? addHaStatus(report, m_status) : report.addText(tr("No data was received."));
    report.addImage(*m_chart);
    for (const RowsView *view : {m_nodesView, m_eventsView})
        report.addTable(view->accessibleName(), view->rows());
    report.saveAsJob(m_jobs, tr("Save the alert HA status to %1").arg(path), path);
}

} // namespace mdash::console

#include "moc_hastatuspage.cpp"
