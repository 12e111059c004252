#include "pages/access/accesspage.h"

#include "api/accesslists.h"
#include "models/auditrows.h"
#include "models/offthread.h"
#include "models/texts.h"
#include "pages/access/accessform.h"
#include "pages/access/planpanel.h"
#include "pages/access/relatedrows.h"
#include "pages/access/rowacts.h"
#include "widgets/banner.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QDateTime>
#include <QPushButton>
#include <QSplitter>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AccessPage::AccessPage(PagePlace place, const Listing &listing, ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page(std::move(place), parent), m_client(client), m_jobs(jobs), m_path(listing.path), m_rows(listing.columns), m_plan(client, jobs),
      m_restNote(new Banner(this)), m_view(new RowsView(m_rows, this)), m_bar(new FilterBar(*m_view, listing.filterHint, this)),
      m_acts(new RowActs(*m_view, *this)), m_splitter(new QSplitter(Qt::Vertical, this)), m_tabs(new QTabWidget(this))
{
    m_view->setAccessibleName(Page::place().title);
    m_view->setWideColumn(listing.wideColumn);
    m_view->setEmptyText(listing.emptyText);
    auto *upper = new QWidget(this);
    auto *layout = new QVBoxLayout(upper);
    layout->setContentsMargins({});
    layout->setSpacing(2);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_acts);
    m_tabs->setDocumentMode(true);
    m_splitter->addWidget(upper);
    m_splitter->addWidget(new PlanPanel(m_plan, *this));
    m_splitter->addWidget(m_tabs);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setHandleWidth(8);
    m_splitter->setSizes({460, 240, 280});
    m_tabs->hide();
    body().addWidget(m_bar);
    body().addWidget(m_restNote);
    body().addWidget(m_splitter, 1);
    connect(m_view, &RowsView::selectionMoved, this, &AccessPage::onSelection);
    connect(m_tabs, &QTabWidget::currentChanged, this, &AccessPage::showDetails);
    connect(m_acts, &RowActs::planned, &m_plan, &ChangePlan::take);
    connect(m_restNote, &Banner::acted, this, &AccessPage::reload);
    connect(&m_plan, &ChangePlan::ended, this, &AccessPage::reload);
}

AccessPage::~AccessPage()
{
    m_tabs->disconnect(this); // it changes its tab while it is deleted
}

qint64 AccessPage::restMs() const
{
    constexpr int rowsOfAStep = 5'000;
    constexpr qint64 step = 30'000;
    return std::max(0, m_rows.rowCount() - 1) / rowsOfAStep * step;
}

void AccessPage::refresh()
{
    showDetails();
    const bool isResting = std::abs(QDateTime::currentMSecsSinceEpoch() - answeredAt()) < restMs();
    if (!isResting && !std::exchange(m_isLoading, true))
        load();
}

void AccessPage::reload()
{
    showDetails();
    m_isOutdated = std::exchange(m_isLoading, true);
    if (!m_isOutdated)
        load();
}

void AccessPage::refreshBadge()
{
    m_client.ask<CountedPage>({.path = m_path + u"?perpage=1"_s}, this, [this](const Result<CountedPage> &page) {
        if (page)
            Q_EMIT badgeChanged({QString::number(page->totalCount)});
    });
}

Badge AccessPage::badgeOf(const std::vector<Row> &rows) const
{
    return {QString::number(rows.size())};
}

void AccessPage::showRows(std::function<std::vector<Row>()> make)
{
    const auto makeDistinct = [makeAll = std::move(make)] {
        std::vector<Row> rows = makeAll();
        QHash<QString, int> seen;
        std::erase_if(rows, [&seen](const Row &row) { return seen[row.key]++ > 0; });
        return rows;
    };
    offThread(this, makeDistinct, [this](const std::vector<Row> &rows) {
        m_rows.setRows(rows);
        m_acts->follow();
        selectWanted();
        if (!m_isOutdated)
            m_wanted.clear();
        if (restMs() > 0)
            m_restNote->say(State::Info, {},
                            tr("This long list is read anew each %1, and after your own changes. The status line says how old it is.")
                                .arg(durationText(restMs())),
                            tr("Read it now"));
        else
            m_restNote->clear();
        Q_EMIT badgeChanged(badgeOf(rows));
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
    m_wanted = object;
    selectWanted();
}

void AccessPage::selectWanted()
{
    if (m_wanted.isEmpty())
        return;
    if (selectedRow().data().toString() == m_wanted)
        return m_wanted.clear();
    const FilteredRows &rows = m_view->rows();
    const QModelIndexList found = rows.match(rows.index(0, 0), Qt::DisplayRole, m_wanted, 1, Qt::MatchFixedString);
    if (found.isEmpty())
        return;
    m_wanted.clear();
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
    showDetails();
    Q_EMIT objectChanged(name, name);
}

void AccessPage::showDetails()
{
    const qint64 id = selectedRow().data(KeyedModel::KeyRole).toLongLong();
    for (RelatedRows *tab : std::as_const(m_details))
        tab->showFor(id); // hidden ones only forget the rows of another thing
}

QAction *AccessPage::addListAct(const QString &iconName, const QString &text, const std::function<void()> &run)
{
    QAction *action = addAction(icon(iconName), text, this, run);
    m_bar->add(action);
    return action;
}

void AccessPage::addAboveList(QWidget *widget)
{
    body().insertWidget(body().indexOf(m_splitter), widget);
}

AccessForm *AccessPage::addForm(const QString &act)
{
    auto *form = new AccessForm(act, this);
    changesCluster(form->actButton());
    addAboveList(form);
    m_forms.append(form);
    connect(form, &AccessForm::left, m_view, qOverload<>(&QWidget::setFocus));
    connect(form, &AccessForm::opened, this, [this, form] {
        for (AccessForm *other : std::as_const(m_forms))
            other->setVisible(other == form);
    });
    return form;
}

RelatedRows *AccessPage::addTab(RelatedRows *tab)
{
    m_tabs->addTab(tab, tab->windowTitle());
    m_tabs->show();
    m_details.append(tab);
    connect(&tab->acts(), &RowActs::planned, &m_plan, &ChangePlan::take);
    return tab;
}

void AccessPage::addHistoryTab(const QString &kind)
{
    RelatedRows *tab =
        addTab(new RelatedRows(m_client, *this, tr("History"), objectHistoryColumns(), tr("The audit log has no change of it.")));
    tab->readFrom<AuditPage>(u"/api/audit?limit=50&kind="_s + kind + u"&object=%1"_s, &objectHistoryRows);
    tab->view().setWideColumn(3);
    tab->view().sortByColumn(0, Qt::DescendingOrder);
    const auto showAll = [this, kind] { Q_EMIT pageWanted(u"audit"_s, kind + u'/' + selectedRow().data(KeyedModel::KeyRole).toString()); };
    connect(&tab->view(), &RowsView::activated, this, showAll);
    tab->acts().place(m_acts->ofOne<QVariant>(u"scroll-text"_s, tr("Show in the audit log"), [showAll](const QVariant &) { showAll(); }));
}

void AccessPage::showTab(RelatedRows *tab)
{
    m_tabs->setCurrentWidget(tab);
}

void AccessPage::link(RowsView &view, const QString &id)
{
    connect(&view, &RowsView::activated, this,
            [this, id](const QModelIndex &index) { Q_EMIT pageWanted(id, index.siblingAtColumn(0).data().toString()); });
}

void AccessPage::perform(AccessForm &form, const AccessChange &change, const std::function<void()> &succeeded)
{
    form.wait();
    const Jobs::Number job = m_jobs.start(tr("%1: %2").arg(change.about, change.what));
    runChangeSteps(m_client, this, change.steps, [this, &form, change, succeeded, job](const StepsOutcome &outcome) {
        if (outcome.result)
            m_jobs.finish(job);
        else
            m_jobs.fail(job, outcome.result.error());
        if (!outcome.result && !outcome.hasChanged)
            return form.refuse(outcome.result.error().detail);
        form.finish();
        m_plan.keep(change, outcome);
        if (outcome.result && succeeded)
            succeeded();
        reload();
    });
}

} // namespace mdash::console

#include "moc_accesspage.cpp"
