#include "pages/datasources/datasourcespage.h"

#include "models/writerequests.h"
#include "pages/datasources/querybox.h"
#include "pages/datasources/sourceform.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/detailpane.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QKeyEvent>
#include <QSplitter>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DataSourcesPage::DataSourcesPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"data-sources"_s, tr("Data sources"), tr("Content"), u"plug"_s}, parent), m_client(client), m_jobs(jobs),
      m_health(
          client, [](const QString &uid) -> QString { return dataSourcePath(uid) + "/health/nodes"_L1; }, [this] { showSources(); }),
      m_usage(
          client, [](const QString &uid) -> QString { return dataSourcePath(uid) + "/usage"_L1; }, [this] { showSources(); }),
      m_rows(sourceColumns()), m_usageRows(sourceUsageColumns()), m_prompt(new Banner(this)), m_view(new RowsView(m_rows, this)),
      m_tabs(new QTabWidget(this)), m_detail(new DetailPane(tr("Select a data source."), this)), m_connectivity(new FactList(this)),
      m_usageView(new RowsView(m_usageRows, this)), m_query(new QueryBox(client, this)), m_form(new SourceForm(client, jobs, m_kinds, this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as type:prometheus"), this);
    createActions(*bar);
    createTabs();
    m_view->setAccessibleName(tr("Data sources"));
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setWideColumn(0);
    for (int column = 3; column < m_rows.columnCount(); ++column) // leaves room for the URL; the detail pane shows these columns
        m_view->hideColumn(column);
    m_view->setEmptyText(tr("No data sources. Add the first one."), u"plug"_s);
    auto *side = new QWidget(this);
    auto *either = new QVBoxLayout(side);
    either->setContentsMargins({});
    either->addWidget(m_detail);
    either->addWidget(m_form);
    QSplitter *splitter = listAndDetail(m_view, side);
    splitter->setSizes({1'200, 1'000});
    m_form->hide();
    body().addWidget(bar);
    body().addWidget(m_prompt);
    body().addWidget(splitter, 1);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_pendingSelection.clear();
        m_toDelete = {};
        m_prompt->clear();
        showSelected();
        Q_EMIT objectChanged(selected().uid, selected().name);
    });
    m_view->setDefaultAction(m_edit);
    connect(m_prompt, &Banner::cancelled, this, [this] { m_toDelete = {}; });
    connect(m_prompt, &Banner::actionTriggered, this, &DataSourcesPage::deleteSelected);
    connect(m_form, &SourceForm::closed, this, [this] {
        m_form->hide();
        m_detail->show();
        m_view->setFocus();
    });
    connect(m_form, &SourceForm::saved, this, [this](const QString &uid) {
        showObject(uid);
        test(uid);
        refresh();
    });
    showSelected();
}

void DataSourcesPage::createActions(FilterBar &bar)
{
    const auto actionText = [&](const QString &text, const QString &iconName, const std::function<void()> &run) {
        auto *action = new QAction(icon(iconName), text, this);
        connect(action, &QAction::triggered, this, run);
        addAction(action);
        return action;
    };
    QAction *add = changesCluster(actionText(tr("Add data source…"), u"plus"_s, [this] { edit({}); }));
    addPageAction(primary(needsPermission(add, u"datasources:create"_s)));
    m_edit = changesCluster(actionText(tr("Edit…"), u"pencil"_s, [this] { edit(selected().uid); }));
    m_test = actionText(tr("Test from all nodes"), u"activity"_s, [this] { test(selected().uid); });
    m_delete = changesCluster(actionText(tr("Delete…"), u"trash-2"_s, [this] { confirmDelete(); }));
    bar.add(needsPermission(m_edit, u"datasources:write"_s));
    bar.add(needsPermission(m_test, u"datasources:write"_s));
    bar.add(destructive(needsPermission(m_delete, u"datasources:delete"_s)));
}

void DataSourcesPage::createTabs()
{
    auto *nodes = new QVBoxLayout(new QWidget(this));
    nodes->setContentsMargins(0, 10, 0, 0);
    nodes->addWidget(m_connectivity);
    nodes->addStretch();
    m_tabs->setDocumentMode(true);
    m_detail->addSection(m_tabs, 1);
    m_usageView->setEmptyText(tr("No dashboard, library panel or alert rule uses it."));
    m_usageView->setAccessibleName(tr("Used by"));
    m_usageView->setWideColumn(1);
    m_tabs->setAccessibleName(tr("Data source"));
    m_tabs->addTab(nodes->parentWidget(), tr("Connectivity"));
    m_tabs->addTab(m_usageView, tr("Used by"));
    m_tabs->addTab(m_query, tr("Query"));
    connect(m_usageView, &RowsView::activated, this, [this](const QModelIndex &row) {
        if (const QStringList place = row.data(KeyedModel::ValueRole).toStringList(); !place.value(0).isEmpty())
            Q_EMIT pageRequested(place.value(0), place.value(1));
    });
}

void DataSourcesPage::refresh()
{
    m_kinds.fetch(m_client, this);
    using Sources = std::vector<ListedSource>;
    m_client.fetch<Sources>({.path = u"/api/datasources"_s}, this, [this](const Result<Sources> &sources) {
        if (!sources)
            return setFailed(sources.error());
        apply(*sources);
        setReady();
    });
}

void DataSourcesPage::refreshBadge()
{
    using Sources = std::vector<ListedSource>;
    m_client.fetch<Sources>({.path = u"/api/datasources"_s}, this, [this](const Result<Sources> &sources) {
        if (sources)
            apply(*sources);
    });
}

QStringList DataSourcesPage::unsavedChanges() const
{
    return m_form->unsavedDraft();
}

void DataSourcesPage::apply(const std::vector<ListedSource> &sources)
{
    for (const ListedSource &source : sources) {
        const auto known = std::ranges::find(m_sources, source.uid, &ListedSource::uid);
        if (known != m_sources.end() && *known != source)
            m_health.refetch(source.uid);
    }
    if (m_sources.empty() && m_pendingSelection.isEmpty() && !sources.empty())
        m_pendingSelection = sources.front().uid;
    m_sources = sources;
    showSources();
}

void DataSourcesPage::showSources()
{
    std::vector<Row> rows;
    QStringList uids;
    int failing = 0;
    for (const ListedSource &source : m_sources) {
        rows.push_back(sourceRow(source, m_usage.of(source.uid), m_health.of(source.uid)));
        const State state = sourceState(m_health.of(source.uid));
        failing += state == State::Down || state == State::Degraded ? 1 : 0;
        uids.append(source.uid);
    }
    const QString wanted = m_pendingSelection; // inserting a row above the selection emits selectionMoved, which clears m_pendingSelection
    m_rows.setRows(rows);
    if (!wanted.isEmpty())
        showObject(wanted);
    showSelected();
    Q_EMIT badgeChanged(failing > 0 ? Badge{QString::number(failing), State::Warning, u"health:!"_s} : Badge());
    constexpr qint64 minute = 60'000;
    if (const QString first = selected().uid; !first.isEmpty())
        uids.prepend(first);
    m_health.proceed(uids, minute);
    if (isVisible())
        m_usage.proceed(uids, 5 * minute);
}

void DataSourcesPage::showObject(const QString &object)
{
    m_pendingSelection = m_view->selectKey(object) ? QString() : object;
}

ListedSource DataSourcesPage::selected() const
{
    const auto found = std::ranges::find(m_sources, m_view->selectedKeys().value(0), &ListedSource::uid);
    return found == m_sources.end() ? ListedSource() : *found;
}

void DataSourcesPage::showSelected()
{
    const ListedSource source = selected();
    const bool isOne = !source.uid.isEmpty();
    const SourceUsageEntry users = m_usage.of(source.uid);
    m_connectivity->setFacts(sourceHealthFacts(source, m_health.of(source.uid)));
    m_usageRows.setRows(sourceUsageRows(users));
    setFreshness(*m_usageView, Freshness::Loading);
    if (users.report)
        showOutcome(*m_usageView, *users.report);
    if (isOne) {
        const std::vector<Cell> &cells = m_rows.cells(m_rows.find(source.uid));
        m_detail->setDetail(cells.at(0).text,
                            {{tr("Type"), cells.at(3)},
                             {tr("Address"), cells.at(1)},
                             {tr("Provisioned"), {source.readOnly ? tr("Yes, so it is read-only here") : QString(), {}}}});
    } else {
        m_detail->clear();
    }
    m_query->open(source, m_kinds.of(source.type));
    if (const auto usage = m_usage.of(m_toDelete.uid).report; usage && !std::exchange(m_isImpactShown, true))
        showImpact(m_toDelete, *usage);
    m_test->setEnabled(isOne);
    m_edit->setEnabled(isOne && !source.readOnly);
    m_delete->setEnabled(isOne && !source.readOnly);
}

void DataSourcesPage::edit(const QString &uid)
{
    m_detail->hide();
    m_form->show();
    m_form->open(uid);
}

void DataSourcesPage::test(const QString &uid)
{
    m_tabs->setCurrentIndex(0);
    m_health.refetch(uid);
    showSources();
}

void DataSourcesPage::confirmDelete()
{
    m_toDelete = selected();
    m_isImpactShown = false;
    m_prompt->showMessage(State::Info, {}, tr("Checking what depends on %1…").arg(m_toDelete.name));
    m_usage.refetch(m_toDelete.uid);
    m_tabs->setCurrentWidget(m_usageView);
}

void DataSourcesPage::showImpact(const ListedSource &source, const Result<SourceUsage> &usage)
{
    if (!usage)
        return m_prompt->showMessage(
            State::Down, {}, tr("Nothing was deleted, because its dependencies could not be checked: %1").arg(usage.error().detail));
    const QString users = sourceUsageText(*usage);
    QStringList messages{users.isEmpty() ? tr("Nothing uses it.") : tr("Everything that uses it will show no data (%1).").arg(users)};
    if (source.isDefault)
        messages.append(tr("It is the default data source."));
    messages.append(tr("Its secrets are deleted too, so you cannot undo this."));
    m_prompt->confirmDestructive(tr("Delete %1?").arg(source.name), messages.join(u'\n'), tr("Delete"), source.name);
}

void DataSourcesPage::keyPressEvent(QKeyEvent *event)
{
    if (!event->matches(QKeySequence::Cancel))
        return Page::keyPressEvent(event);
    m_toDelete = {};
    m_prompt->clear();
}

void DataSourcesPage::deleteSelected()
{
    m_prompt->clear();
    const ListedSource source = std::exchange(m_toDelete, {});
    runBatch(m_client, m_jobs, this, tr("Delete %1").arg(source.name),
             {{.subject = source.name,
               .call = ApiCall::submit("DELETE", dataSourcePath(source.uid)),
               .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat}},
             [this](const BatchResults &results) {
                 if (!results.empty() && !results.front())
                     m_prompt->showMessage(State::Down, {}, results.front().error().detail);
                 refresh();
             });
}

} // namespace mdash::console

#include "moc_datasourcespage.cpp"
