#include "pages/access/accesspage.h"

#include "api/accesslists.h"
#include "models/auditrows.h"
#include "models/offthread.h"
#include "models/texts.h"
#include "pages/access/accessform.h"
#include "pages/access/planpanel.h"
#include "pages/access/relatedrows.h"
#include "pages/access/rowactions.h"
#include "pages/access/taskview.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/detailpane.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QDateTime>
#include <QPushButton>
#include <QSplitter>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AccessPage::AccessPage(PagePlacement place, const Listing &listing, ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page(std::move(place), parent), m_client(client), m_jobs(jobs), m_path(listing.path), m_rows(listing.columns),
      m_plan(client, jobs, this), m_view(new RowsView(m_rows, this)), m_bar(new FilterBar(*m_view, listing.filterHint, this)),
      m_rowActions(new RowActions(*m_view, *this, [this](QAction *action) { m_bar->add(action); })),
      m_pane(new DetailPane(tr("Select one row to see its details."), this)), m_lists(new QTabWidget(this)), m_tabs(new QTabWidget(this)),
      m_side(new QVBoxLayout(new QWidget(this)))
{
    m_view->setAccessibleName(Page::place().title);
    m_view->setWideColumn(0);
    m_bar->actionBar().showOnlyWithSelection(*m_view);
    m_view->setEmptyText(listing.emptyText, Page::place().icon);
    m_tabs->setDocumentMode(true);
    m_tabs->setElideMode(Qt::ElideRight);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setObjectName(u"details"_s);
    m_tabs->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_tabs->setMinimumHeight(fontMetrics().height() * 11);
    m_tabs->hide();
    m_pane->addSection(m_tabs, 1);
    m_side->setContentsMargins({});
    m_side->addWidget(m_pane);
    m_side->parentWidget()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // keeps a form from moving the splitter
    m_side->parentWidget()->setMinimumWidth(300);
    QSplitter *splitter = listAndDetail(m_view, m_side->parentWidget());
    splitter->setSizes({2'900, 2'100}); // the tabs need more width than other detail panes
    auto *first = new QVBoxLayout(new QWidget(this));
    first->setContentsMargins(0, 6, 0, 0);
    first->addWidget(m_bar);
    first->addWidget(splitter, 1);
    m_lists->setDocumentMode(true);
    m_lists->setTabBarAutoHide(true);
    m_lists->setFocusProxy(nullptr); // otherwise Tab would stop at the hidden tab bar
    m_lists->setFocusPolicy(Qt::NoFocus);
    m_lists->addTab(first->parentWidget(), tr("Accounts")); // only the users have a second list, which shows the tabs
    auto *prompt = new Banner(this);
    body().addWidget(prompt);
    body().addWidget(m_lists, 1);
    body().addWidget(new PlanPanel(m_plan, *this, *prompt));
    connect(m_view, &RowsView::selectionMoved, this, &AccessPage::onSelection);
    for (const QTabWidget *tabs : {m_lists, m_tabs})
        connect(tabs, &QTabWidget::currentChanged, this, &AccessPage::showDetails);
    connect(m_rowActions, &RowActions::requested, &m_plan, &ChangePlan::setResult);
    m_reload = addListAction(u"refresh-cw"_s, tr("Reload now"), [this] { reload(); });
    m_reload->setVisible(false);
    connect(&m_plan, &ChangePlan::ended, this, &AccessPage::reload);
}

AccessPage::~AccessPage()
{
    for (const QTabWidget *tabs : {m_lists, m_tabs})
        tabs->disconnect(this); // a tab widget emits currentChanged during its destruction
}

QStringList AccessPage::unsavedChanges() const
{
    const ChangePlan::Counts counts = m_plan.counts();
    QStringList changes;
    if (const int open = counts.planned + counts.underWay; open > 0)
        changes.append(tr("Pending changes: %1").arg(open));
    for (const AccessForm *form : m_forms)
        changes.append(form->unsavedTitle());
    changes.removeAll(QString());
    return changes;
}

qint64 AccessPage::refreshPauseMs() const
{
    constexpr int rowsPerStep = 5'000;
    constexpr qint64 step = 30'000;
    return std::max(0, m_rows.rowCount() - 1) / rowsPerStep * step;
}

void AccessPage::refresh()
{
    showDetails();
    const bool isThrottled = std::abs(QDateTime::currentMSecsSinceEpoch() - respondedAt()) < refreshPauseMs();
    if (!isThrottled && !std::exchange(m_isLoading, true))
        load();
}

void AccessPage::reload()
{
    if (m_task)
        m_task->reload();
    showDetails();
    m_isOutdated = std::exchange(m_isLoading, true);
    if (!m_isOutdated)
        load();
}

void AccessPage::showRows(std::function<std::vector<Row>()> create)
{
    const auto deduplicate = [createAll = std::move(create)] {
        std::vector<Row> rows = createAll();
        QHash<QString, int> seen;
        std::erase_if(rows, [&seen](const Row &row) { return seen[row.key]++ > 0; });
        return rows;
    };
    offThread(this, deduplicate, [this](const std::vector<Row> &rows) {
        m_rows.setRows(rows);
        m_rowActions->follow();
        selectRequested();
        showFacts();
        if (!m_isOutdated)
            m_pendingSelection.clear();
        m_reload->setVisible(refreshPauseMs() > 0);
        m_reload->setToolTip(tr("This long list is reloaded every %1 and after your own changes. The status bar shows its age.")
                                 .arg(durationText(refreshPauseMs())));
        showBadge(rows);
        setReady();
        loadEnded();
    });
}

void AccessPage::loadFailed(const Error &error)
{
    setFailed(error);
    loadEnded();
}

void AccessPage::loadEnded()
{
    m_isLoading = std::exchange(m_isOutdated, false);
    if (m_isLoading)
        load();
}

void AccessPage::showObject(const QString &object)
{
    if (!object.isEmpty() && object != selectedRow().data().toString())
        showTaskView(nullptr);
    m_pendingSelection = object;
    m_lists->setCurrentIndex(0);
    selectRequested();
}

void AccessPage::selectRequested()
{
    if (m_pendingSelection.isEmpty())
        return;
    if (selectedRow().data().toString() == m_pendingSelection)
        return m_pendingSelection.clear();
    const FilteredRows &rows = m_view->rows();
    const QModelIndexList found = rows.match(rows.index(0, 0), Qt::DisplayRole, m_pendingSelection, 1, Qt::MatchFixedString);
    if (found.isEmpty())
        return;
    m_pendingSelection.clear();
    m_view->selectionModel()->setCurrentIndex(found.front(), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_view->scrollTo(found.front());
}

QModelIndex AccessPage::selectedRow() const
{
    const QItemSelection selection = m_view->selectionModel()->selection();
    const auto isInFirstRow = [&selection](const QItemSelectionRange &range) {
        return range.height() == 1 && range.top() == selection.front().top();
    };
    return !selection.isEmpty() && std::ranges::all_of(selection, isInFirstRow) ? m_view->rows().index(selection.front().top(), 0)
                                                                                : QModelIndex();
}

QVariant AccessPage::selectedValue() const
{
    return selectedRow().data(KeyedModel::ValueRole);
}

void AccessPage::onSelection()
{
    const QString name = selectedRow().data().toString();
    showFacts();
    showDetails();
    Q_EMIT objectChanged(name, name);
}

void AccessPage::setFurtherFacts(std::vector<Fact> facts)
{
    m_furtherFacts = std::move(facts);
    showFacts();
}

void AccessPage::showFacts()
{
    const QString key = selectedRow().data(KeyedModel::KeyRole).toString();
    if (std::exchange(m_detailKey, key) != key)
        m_furtherFacts.clear();
    if (key.isEmpty())
        return m_pane->clear();
    const std::vector<Cell> &cells = m_rows.cells(m_view->rows().mapToSource(selectedRow()));
    std::vector<Fact> facts;
    for (std::size_t column = 1; column < cells.size(); ++column)
        facts.push_back({m_rows.columns()[column].title, cells[column]});
    constexpr qsizetype maxChips = 3; // leaves room for the tabs, which list all teams
    for (Fact &fact : facts) {
        if (QStringList &chips = fact.value.chips; chips.size() > maxChips)
            chips = chips.first(maxChips) << u"+%1"_s.arg(chips.size() - maxChips);
    }
    facts.insert(facts.end(), m_furtherFacts.begin(), m_furtherFacts.end());
    m_pane->setDetail(cells.front().text, facts);
}

void AccessPage::showDetails()
{
    const qint64 id = selectedRow().data(KeyedModel::KeyRole).toLongLong();
    for (RelatedRows *tab : std::as_const(m_details))
        tab->showFor(id); // hidden tabs only clear the rows of the previous selection
}

QAction *AccessPage::addListAction(const QString &iconName, const QString &text, const std::function<void()> &run)
{
    QAction *action = addAction(icon(iconName), text, this, run);
    addPageAction(action);
    return action;
}

void AccessPage::addDetailAction(QAction *action)
{
    m_pane->addDetailAction(action);
    m_view->addRowAction(action);
    if (!std::exchange(m_hasDefaultAction, true))
        m_view->setDefaultAction(action);
}

void AccessPage::addAboveList(QWidget *widget)
{
    body().insertWidget(body().indexOf(m_lists), widget);
}

void AccessPage::addTaskView(TaskView *view)
{
    body().insertWidget(body().indexOf(m_lists), view, 1);
    connect(view, &TaskView::opened, this, [this, view] {
        if (const ChangePlan::Counts counts = m_plan.counts(); counts.underWay + counts.failed == 0)
            m_plan.dismiss(); // an earlier "Done" would seem to be about this task
        showTaskView(view);
    });
    connect(view, &TaskView::closed, this, [this] {
        showTaskView(nullptr);
        m_view->setFocus();
    });
}

void AccessPage::showTaskView(TaskView *view)
{
    if (m_task)
        m_task->hide();
    m_task = view;
    m_lists->setVisible(!view);
    if (view)
        view->show();
}

AccessForm *AccessPage::addForm(const QString &actionText)
{
    auto *form = new AccessForm(actionText, this);
    changesCluster(form->actionButton());
    m_side->addWidget(form);
    m_forms.append(form);
    connect(form, &AccessForm::left, m_view, qOverload<>(&QWidget::setFocus));
    connect(form, &AccessForm::opened, this, [this, form] {
        for (AccessForm *other : std::as_const(m_forms))
            other->setVisible(other == form);
        m_pane->hide();
        showTaskView(nullptr);
        m_lists->setCurrentIndex(0);
    });
    connect(form, &AccessForm::closed, this, [this] {
        m_pane->setVisible(std::ranges::all_of(m_forms, &QWidget::isHidden));
        showDetails();
    });
    return form;
}

RelatedRows *AccessPage::addTab(RelatedRows *tab)
{
    m_tabs->addTab(tab, tab->windowTitle());
    m_tabs->show();
    if (m_tabs->count() > 4) // the tab titles need half of the page width
        m_lists->findChild<QSplitter *>()->setSizes({2'500, 2'500});
    m_details.append(tab);
    connect(&tab->rowActions(), &RowActions::requested, &m_plan, &ChangePlan::setResult);
    return tab;
}

void AccessPage::addHistoryTab(const QString &kind)
{
    RelatedRows *tab = addTab(new RelatedRows(m_client, *this, tr("History"), objectHistoryColumns(), tr("No changes are recorded.")));
    tab->readFrom<AuditPage>(u"/api/audit?limit=50&kind="_s + kind + u"&object=%1"_s, &objectHistoryRows);
    tab->view().setWideColumn(1);
    tab->view().sortByColumn(0, Qt::DescendingOrder);
    const auto showAll = [this, kind] {
        Q_EMIT pageRequested(u"audit"_s, kind + u'/' + selectedRow().data(KeyedModel::KeyRole).toString());
    };
    connect(&tab->view(), &RowsView::activated, this, showAll);
    tab->rowActions().place(
        m_rowActions->ofOne<QVariant>(u"scroll-text"_s, tr("Show in the audit log"), [showAll](const QVariant &) { showAll(); }));
}

RelatedRows *AccessPage::addSecondList(RelatedRows *list)
{
    m_lists->addTab(list, list->windowTitle());
    m_details.append(list);
    connect(&list->rowActions(), &RowActions::requested, &m_plan, &ChangePlan::setResult);
    return list;
}

void AccessPage::showList(RelatedRows *list)
{
    m_lists->setCurrentWidget(list);
}

void AccessPage::link(RowsView &view, const QString &id)
{
    connect(&view, &RowsView::activated, this,
            [this, id](const QModelIndex &index) { Q_EMIT pageRequested(id, index.siblingAtColumn(0).data().toString()); });
}

void AccessPage::perform(AccessForm &form, const AccessChange &change, const std::function<void()> &succeeded)
{
    form.wait();
    const auto ticket = std::make_shared<ChangeTicket>(ChangeTicket{change.title()});
    const Jobs::Number job = m_jobs.start(ticket->title, [&client = m_client, ticket] { client.cancel(*ticket); });
    runChangeSteps(m_client, this, ticket, change.steps, [this, &form, change, succeeded, job](const StepsOutcome &outcome) {
        m_jobs.report(job, outcome.result ? 1 : 0, 1);
        if (outcome.result)
            m_jobs.finish(job);
        else
            m_jobs.fail(job, outcome.result.error());
        if (!outcome.result && !outcome.hasChanged)
            return form.reject(outcome.result.error().detail);
        form.finish();
        m_plan.keep(change, outcome);
        if (outcome.result && succeeded)
            succeeded();
        reload();
    });
}

} // namespace mdash::console

#include "moc_accesspage.cpp"
