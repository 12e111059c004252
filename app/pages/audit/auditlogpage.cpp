#include "pages/audit/auditlogpage.h"

#include "client/wholefile.h"
#include "models/auditrows.h"
#include "models/offthread.h"
#include "pages/audit/auditfilterform.h"
#include "pages/audit/revertquestion.h"
#include "widgets/banner.h"
#include "widgets/filechoice.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QDateTime>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AuditLogPage::AuditLogPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"audit"_s, tr("Audit log"), tr("System"), u"scroll-text"_s}, parent), m_client(client), m_jobs(jobs), m_events(auditColumns()),
      m_changes(changeColumns()), m_form(new AuditFilterForm(this)), m_problem(new Banner(this)),
      m_revert(new RevertQuestion(client, jobs, *this)), m_view(new RowsView(m_events, this)), m_changesView(new RowsView(m_changes, this)),
      m_facts(new QLabel(this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter the rows that are shown, such as reason:ticket"), this);
    makeActs(*bar);
    m_view->setWideColumn(6);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_view->setAccessibleName(tr("Audit log"));
    m_view->setEmptyText(tr("No change matches. The fields above match whole values."));
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->addWidget(m_view);
    splitter->addWidget(makeDetails());
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(10);
    splitter->setSizes({460, 220});
    body().addWidget(m_form);
    body().addWidget(m_problem);
    body().addWidget(bar);
    body().addWidget(m_revert->banner());
    body().addWidget(splitter, 1);
    connect(m_revert, &RevertQuestion::ended, this, &AuditLogPage::refresh);
    connect(m_revert, &RevertQuestion::pageWanted, this, &Page::pageWanted);
    connect(m_form, &AuditFilterForm::changed, this, &AuditLogPage::applyFilter);
    connect(m_view, &RowsView::selectionMoved, this, &AuditLogPage::showSelected);
    showEvents();
}

void AuditLogPage::makeActs(FilterBar &bar)
{
    m_follow = addAction(icon(u"history"_s), tr("All changes of this object"), this, &AuditLogPage::followObject);
    m_older = addAction(icon(u"chevron-down"_s), tr("Older ones"), this, &AuditLogPage::readOlder);
    m_export = new QAction(icon(u"download"_s), tr("Export"), this);
    auto *formats = new QMenu(this);
    for (const QString &format : {u"csv"_s, u"json"_s}) {
        formats->addAction(addAction(tr("Export the audit log as %1…").arg(format.toUpper()), this, [this, format] {
            chooseFileToWrite(this, tr("Export the audit log"), u"audit."_s + format,
                              [this, format](const QString &path) { exportTo(path, format); });
        }));
    }
    m_export->setMenu(formats);
    for (QAction *action : {m_revert->action(), m_follow, m_older, m_export})
        bar.add(action);
}

QWidget *AuditLogPage::makeDetails()
{
    m_facts->setTextFormat(Qt::PlainText);
    m_facts->setWordWrap(true);
    m_facts->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_facts->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_facts->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_facts->setFrameShape(QFrame::StyledPanel);
    m_facts->setMargin(8);
    m_facts->setAutoFillBackground(true);
    m_facts->setBackgroundRole(QPalette::Base);
    m_changesView->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_changesView->setAccessibleName(tr("Before and after"));
    auto *details = new QWidget(this);
    auto *layout = new QHBoxLayout(details);
    layout->setContentsMargins({});
    layout->setSpacing(10);
    layout->addWidget(m_facts, 2);
    layout->addWidget(m_changesView, 3);
    return details;
}

void AuditLogPage::applyFilter()
{
    const auto query = m_form->filter().query();
    m_export->setEnabled(query.has_value());
    if (!query)
        return m_problem->say(State::Warning, {}, query.error().detail);
    m_problem->clear();
    if (std::exchange(m_query, *query) == *query)
        return;
    const AuditFilter filter = m_form->filter();
    Q_EMIT objectChanged(filter.object.isEmpty() ? QString() : filter.kind + u'/' + filter.object, filter.object);
    m_trail = {};
    showEvents();
    if (isVisible())
        refresh();
}

void AuditLogPage::showObject(const QString &object)
{
    const qsizetype slash = object.indexOf(u'/');
    m_form->setFilter({.kind = slash < 0 ? QString() : object.left(slash), .object = object.mid(slash + 1)});
}

void AuditLogPage::refresh()
{
    m_client.ask<AuditPage>({.path = u"/api/audit?limit=100"_s + m_query}, this, [this, query = m_query](const Result<AuditPage> &page) {
        if (query != m_query)
            return;
        if (!page)
            return setFailed(page.error());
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
    m_client.ask<AuditPage>({.path = u"/api/audit?limit=100&next=%1"_s.arg(next) + m_query}, this,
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
    m_revert->offerFor(event);
    m_facts->setText(event ? auditFacts(*event) : tr("Choose a change to see what it did."));
    m_changes.setRows(event ? changeRows(*event) : std::vector<Row>());
    m_changesView->setEmptyText(event ? tr("No value changed, or none is kept for this kind of change.") : QString());
}

void AuditLogPage::followObject()
{
    if (const AuditEvent *event = selected())
        m_form->setFilter({.kind = event->kind, .object = event->object});
}

void AuditLogPage::exportTo(const QString &path, const QString &format)
{
    const ApiCall call{.path = u"/api/audit/export?format="_s + format + m_query, .deadline = std::chrono::minutes(5)};
    const Jobs::Number job = m_jobs.start(tr("Export the audit log to %1").arg(path));
    const auto save = [path](const ApiAnswer &answer) {
        return writeWhole(path, {answer.body.constData(), static_cast<std::size_t>(answer.body.size())});
    };
    const auto report = [&jobs = m_jobs, job](const Result<void> &saved) { saved ? jobs.finish(job) : jobs.fail(job, saved.error()); };
    m_client.send(call, &m_jobs, [&jobs = m_jobs, save, report](const Result<ApiAnswer> &answer) {
        offThread(
            &jobs, [answer, save] { return answer.and_then(save); }, report);
    });
}

} // namespace mdash::console

#include "moc_auditlogpage.cpp"
