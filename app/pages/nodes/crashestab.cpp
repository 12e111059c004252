#include "pages/nodes/crashestab.h"

#include "api/crashes.h"
#include "languages/servertexts.h"
#include "models/texts.h"
#include "models/writerequests.h"
#include "widgets/banner.h"
#include "widgets/detailpane.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QClipboard>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Row refusalRow(const RefusedWork &refusal)
{
    const QString work = serverText(refusal.work);
    return {refusal.id,
            {{work, {}, State::None, work}, {QString::number(refusal.crashes), refusal.crashes}, {timeText(refusal.until), refusal.until}},
            {},
            work};
}

Row crashRow(const CrashReport &crash)
{
    const QString cause = serverText(crash.cause);
    return {crash.id,
            {{timeText(crash.at), crash.at}, {crash.node, {}}, {crash.version, {}}, {crash.signal, {}}, {cause, {}, State::None, cause}},
            {},
            crash.text};
}

} // namespace

CrashesTab::CrashesTab(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : NodeTab(parent), m_client(client), m_jobs(jobs),
      m_refusals({{u"work"_s, tr("Refused work")}, {u"crashes"_s, tr("Crashes"), true}, {u"until"_s, tr("Until")}}),
      m_crashes({{u"time"_s, tr("Time")},
                 {u"node"_s, tr("Node")},
                 {u"version"_s, tr("Version")},
                 {u"signal"_s, tr("Signal")},
                 {u"cause"_s, tr("Cause")}}),
      m_prompt(new Banner(this)), m_refusalsPart(new QWidget(this)), m_refusalsView(new RowsView(m_refusals, this)),
      m_crashesView(new RowsView(m_crashes, this)), m_detail(new DetailPane({}, this)), m_report(new QPlainTextEdit(this))
{
    createRefusals();
    createReport();
    m_crashesView->setAccessibleName(tr("Crashes"));
    m_crashesView->setSelectionMode(QAbstractItemView::SingleSelection);
    m_crashesView->wrapTexts();
    m_crashesView->sortByColumn(0, Qt::DescendingOrder);
    auto *lists = new QVBoxLayout(new QWidget(this));
    lists->setContentsMargins({});
    lists->addWidget(m_refusalsPart);
    lists->addWidget(m_crashesView, 1);
    QSplitter *splitter = listAndDetail(lists->parentWidget(), m_detail);
    splitter->setSizes({3'000, 2'000});
    body().addWidget(m_prompt);
    body().addWidget(splitter, 1);
    setFreshness(*this, Freshness::Loading);
}

void CrashesTab::createRefusals()
{
    auto *button = changesCluster(new QPushButton(tr("Lift…"), this));
    m_refusalsView->setAccessibleName(tr("Refused work"));
    m_refusalsView->setSelectionMode(QAbstractItemView::SingleSelection);
    m_refusalsView->setWideColumn(0);
    m_refusalsView->wrapTexts();
    auto *row = new QHBoxLayout(m_refusalsPart);
    row->setContentsMargins({});
    row->addWidget(m_refusalsView, 1);
    row->addWidget(button, 0, Qt::AlignTop);
    m_refusalsPart->hide();
    connect(m_refusalsView, &RowsView::selectionMoved, button,
            [this, button] { button->setEnabled(!m_refusalsView->selectedKeys().isEmpty()); });
    connect(button, &QPushButton::clicked, this, &CrashesTab::confirmLift);
    connect(m_prompt, &Banner::actionTriggered, this, &CrashesTab::lift);
    connect(m_prompt, &Banner::cancelled, m_refusalsView, qOverload<>(&QWidget::setFocus));
}

void CrashesTab::createReport()
{
    m_report->setAccessibleName(tr("Crash report"));
    m_report->setReadOnly(true);
    m_report->setTabChangesFocus(true);
    m_report->setFont(QFont(QFontDatabase::systemFont(QFontDatabase::FixedFont).family()));
    m_detail->addDetailAction(
        addAction(icon(u"copy"_s), tr("Copy"), this, [this] { QGuiApplication::clipboard()->setText(m_reportText); }));
    m_detail->addSection(m_report, 1);
    connect(m_crashesView, &RowsView::selectionMoved, this, &CrashesTab::showReport);
}

void CrashesTab::fetch()
{
    if (std::exchange(m_isFetching, true))
        return;
    m_client.fetch<CrashList>({.path = u"/api/cluster/crashes"_s}, this, [this](const Result<CrashList> &list) {
        m_isFetching = false;
        if (!list)
            return showProblem(list.error());
        clearProblem();
        std::vector<Row> refusals, crashes;
        std::ranges::transform(list->refusals, std::back_inserter(refusals), refusalRow);
        std::ranges::transform(list->crashes, std::back_inserter(crashes), crashRow);
        m_refusals.setRows(refusals);
        m_crashes.setRows(crashes);
        m_refusalsPart->setVisible(!refusals.empty());
        m_crashesView->setEmptyText(tr("No crashes were reported in the last seven days."));
        for (RowsView *view : {m_refusalsView, m_crashesView}) {
            if (!view->currentIndex().isValid())
                view->setCurrentIndex(view->rows().index(0, 0));
        }
        showReport();
    });
}

void CrashesTab::showReport()
{
    const QString text = m_crashesView->selectedValues().value(0).toString();
    if (std::exchange(m_reportText, text) != text) // keeps the scroll position during a refresh
        m_report->setPlainText(text);
    text.isEmpty() ? m_detail->clear() : m_detail->setDetail(tr("Crash report"), {});
}

void CrashesTab::confirmLift()
{
    m_confirmingId = m_refusalsView->selectedKeys().value(0);
    m_confirmingWork = m_refusalsView->selectedValues().value(0).toString();
    m_prompt->confirm(tr("Lift the refusal?"), tr("A node may crash again when it runs this work: %1.").arg(m_confirmingWork),
                      tr("Lift refusal"));
}

void CrashesTab::lift()
{
    m_prompt->clear();
    m_crashesView->setFocus();
    const ApiCall call =
        ApiCall::submit("DELETE", u"/api/cluster/refusals/"_s + QString::fromLatin1(QUrl::toPercentEncoding(m_confirmingId)));
    runBatch(m_client, m_jobs, this, tr("Lift refusal"),
             {{.subject = m_confirmingWork, .call = call, .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat}},
             [this](const BatchResults &) { fetch(); });
}

} // namespace mdash::console

#include "moc_crashestab.cpp"
