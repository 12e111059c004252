#include "pages/audit/auditlogpage.h"

#include "models/auditmessages.h"
#include "models/auditrows.h"
#include "models/filedownload.h"
#include "models/offthread.h"
#include "pages/audit/auditfilterform.h"
#include "pages/audit/revertprompt.h"
#include "widgets/banner.h"
#include "widgets/detailpane.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QDateTime>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AuditLogPage::AuditLogPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"audit"_s, tr("Audit log"), tr("System"), u"scroll-text"_s}, parent), m_client(client), m_jobs(jobs), m_events(auditColumns()),
      m_changes(changeColumns()), m_form(new AuditFilterForm(this)), m_problem(new Banner(this)),
      m_revert(new RevertPrompt(client, jobs, *this)), m_view(new RowsView(m_events, this)), m_changesView(new RowsView(m_changes, this)),
      m_pane(new DetailPane(tr("Select an event to see its details."), this)), m_count(hintLabel({}, this)),
      m_older(new QPushButton(tr("Load older events"), this))
{
    createActions();
    m_changesView->setAccessibleName(tr("Before and after"));
    m_changesView->setWideColumn(2);
    m_changesView->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_changesView->setMinimumHeight(fontMetrics().height() * 7);
    m_pane->addSection(m_changesView, 1);
    body().addWidget(m_form);
    body().addWidget(m_problem);
    body().addWidget(m_revert->banner());
    QSplitter *splitter = listAndDetail(createList(), m_pane);
    splitter->setSizes({3'100, 1'900}); // a trace id cannot be wrapped
    body().addWidget(splitter, 1);
    connect(m_revert, &RevertPrompt::ended, this, &AuditLogPage::load);
    connect(m_revert, &RevertPrompt::pageRequested, this, &Page::pageRequested);
    connect(m_form, &AuditFilterForm::changed, this, &AuditLogPage::applyFilter);
    connect(m_view, &RowsView::selectionMoved, this, &AuditLogPage::showSelected);
    connect(m_older, &QPushButton::clicked, this, &AuditLogPage::readOlder);
    showEvents();
}

void AuditLogPage::createActions()
{
    m_follow = addAction(icon(u"history"_s), tr("Object history"), this, [this] {
        if (const AuditEvent *event = selected())
            m_form->setFilter({.kind = event->kind, .object = event->object}, auditObjectName(*event));
    });
    m_followActor = addAction(icon(u"user"_s), tr("Events by this user"), this, [this] {
        if (const AuditEvent *event = selected())
            m_form->setFilter({.actor = event->actor});
    });
    for (QAction *action : {m_revert->action(), m_follow, m_followActor}) {
        m_pane->addDetailAction(action);
        m_view->addRowAction(action);
    }
    m_view->setDefaultAction(m_follow);
    m_view->enterFrom(*m_form);
    addAction(tr("Search the audit log"), QKeySequence::Find, m_form, [this] {
        m_form->setFocus();
    })->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_export = new QAction(icon(u"download"_s), tr("Export"), this);
    auto *formats = new QMenu(this);
    for (const QString &format : {u"csv"_s, u"json"_s}) {
        formats->addAction(addAction(tr("Export the audit log as %1…").arg(format.toUpper()), this, [this, format] {
            chooseFileToWrite(this, tr("Export the audit log"), u"audit."_s + format,
                              [this, format](const QString &path) { exportTo(path, format); });
        }));
    }
    m_export->setMenu(formats);
    addPageAction(m_export);
}

QWidget *AuditLogPage::createList()
{
    m_view->setWideColumn(1);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_view->setAccessibleName(tr("Audit log"));
    m_view->setEmptyText(tr("No event matches."), u"scroll-text"_s);
    auto *footer = new QHBoxLayout;
    footer->addWidget(m_count, 1);
    footer->addWidget(m_older);
    auto *column = new QVBoxLayout(new QWidget(this));
    column->setContentsMargins({});
    column->addWidget(m_view, 1);
    column->addLayout(footer);
    return column->parentWidget();
}

void AuditLogPage::applyFilter()
{
    const auto query = m_form->filter().query();
    m_export->setEnabled(query.has_value());
    if (!query)
        return m_problem->showMessage(State::Warning, {}, query.error().detail);
    m_problem->clear();
    if (std::exchange(m_query, *query) == *query)
        return;
    const AuditFilter filter = m_form->filter();
    Q_EMIT objectChanged(filter.object.isEmpty() ? QString() : filter.kind + u'/' + filter.object, filter.object);
    m_trail = {};
    m_sinceSearch.invalidate();
    setFreshness(*m_view, Freshness::Loading);
    showEvents();
    if (isVisible())
        load();
}

void AuditLogPage::showObject(const QString &object)
{
    const qsizetype slash = object.indexOf(u'/');
    m_form->setFilter({.kind = slash < 0 ? QString() : object.left(slash), .object = object.mid(slash + 1)});
}

void AuditLogPage::showFiltered(const QString &words)
{
    m_form->setFilter({.words = words});
}

/// A text search can scan the whole log, so it is refreshed less often.
void AuditLogPage::refresh()
{
    constexpr qint64 searchPauseMs = 30'000;
    if (!m_sinceSearch.isValid() || m_sinceSearch.hasExpired(searchPauseMs) || freshnessOf(*this) != Freshness::Fresh)
        load();
}

void AuditLogPage::load()
{
    m_client.fetch<AuditPage>({.path = u"/api/audit?limit=100"_s + m_query}, this, [this, query = m_query](const Result<AuditPage> &page) {
        if (query != m_query)
            return;
        const bool isSearch = query.startsWith("&query="_L1);
        showOutcome(*m_view, page);
        if (!page)
            return setFailed(page.error());
        if (isSearch)
            m_sinceSearch.start();
        const int offset = QDateTime::currentDateTime().offsetFromUtc();
        const bool isOtherZone = std::exchange(m_utcOffset, offset) != offset;
        if (m_trail.takeNewest(*page) || isOtherZone)
            showEvents();
        setReady();
    });
}

void AuditLogPage::readOlder()
{
    const qint64 next = m_trail.next();
    m_older->setEnabled(false);
    m_client.fetch<AuditPage>({.path = u"/api/audit?limit=100&next=%1"_s.arg(next) + m_query}, this,
                              [this, next, query = m_query](const Result<AuditPage> &page) {
                                  if (!page)
                                      setFailed(page.error());
                                  else if (query == m_query)
                                      m_trail.takeOlder(next, *page);
                                  showEvents();
                              });
}

void AuditLogPage::showEvents()
{
    const bool wasEmpty = m_events.rowCount() == 0;
    m_events.setRows(auditRows(m_trail.events()));
    m_older->setEnabled(m_trail.next() != 0);
    const QString count = m_trail.next() != 0 ? tr("The newest %1 events are shown.") : tr("All matching events are shown: %1.");
    m_count->setText(m_events.rowCount() == 0 ? QString() : count.arg(m_events.rowCount()));
    if (wasEmpty)
        m_view->setCurrentIndex(m_view->rows().index(0, 0));
    showSelected();
}

const AuditEvent *AuditLogPage::selected() const
{
    return m_trail.find(m_view->selectedKeys().value(0).toLongLong());
}

void AuditLogPage::showSelected()
{
    const AuditEvent *event = selected();
    m_follow->setEnabled(event && !event->object.isEmpty());
    m_followActor->setEnabled(event && !event->actor.isEmpty());
    m_revert->showFor(event);
    if (!event)
        return m_pane->clear();
    std::vector<Fact> facts;
    for (const auto &[label, value] : auditFacts(*event))
        facts.push_back({label, value});
    m_pane->setDetail(auditMessage(*event), facts);
    m_changes.setRows(changeRows(*event));
    m_changesView->setVisible(m_changes.rowCount() > 0);
}

void AuditLogPage::exportTo(const QString &path, const QString &format)
{
    const auto report = [](const std::shared_ptr<FileDownload> &file) { file->finish(file->sizeText()); };
    std::make_shared<FileDownload>(m_client, m_jobs, tr("Export the audit log to %1").arg(path), path)
        ->receive({.path = u"/api/audit/export?format="_s + format + m_query}, [report](const auto &file) { file->save(report); });
}

} // namespace mdash::console

#include "moc_auditlogpage.cpp"
