#include "pages/datasources/datasourcespage.h"

#include "models/orders.h"
#include "models/sourcekinds.h"
#include "pages/datasources/querybox.h"
#include "pages/datasources/sourceform.h"
#include "widgets/banner.h"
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
    : Page({u"data-sources"_s, tr("Data sources"), tr("Content"), u"database"_s}, parent), m_client(client), m_jobs(jobs),
      m_health(
          client, this, [](const QString &uid) -> QString { return dataSourcePath(uid) + "/health/nodes"_L1; }, [this] { showSources(); }),
      m_usage(
          client, this, [](const QString &uid) -> QString { return dataSourcePath(uid) + "/usage"_L1; }, [this] { showSources(); }),
      m_rows(sourceColumns()), m_healthRows(sourceHealthColumns()), m_usageRows(sourceUsageColumns()), m_question(new Banner(this)),
      m_view(new RowsView(m_rows, this)), m_tabs(new QTabWidget(this)), m_healthView(new RowsView(m_healthRows, this)),
      m_usageView(new RowsView(m_usageRows, this)), m_query(new QueryBox(client, this)), m_form(new SourceForm(client, jobs, this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as type:prometheus"), this);
    makeActs(*bar);
    makeTabs();
    m_view->setAccessibleName(tr("Data sources"));
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setWideColumn(2);
    m_view->setEmptyText(tr("No data sources. Add the first one."));
    auto *splitter = new QSplitter(Qt::Vertical, this);
    for (QWidget *part : std::initializer_list<QWidget *>{m_view, m_tabs, m_form})
        splitter->addWidget(part);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({300, 400, 700});
    m_form->hide();
    body().addWidget(bar);
    body().addWidget(m_question);
    body().addWidget(splitter, 1);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_wanted.clear();
        m_doomed = {};
        m_question->clear();
        showSelected();
        Q_EMIT objectChanged(selected().uid, selected().name);
    });
    connect(m_view, &RowsView::activated, m_edit, &QAction::trigger);
    connect(m_question, &Banner::acted, this, &DataSourcesPage::deleteDoomed);
    connect(m_form, &SourceForm::closed, this, [this] {
        m_form->hide();
        m_tabs->show();
        m_view->setFocus();
    });
    connect(m_form, &SourceForm::saved, this, [this](const QString &uid) {
        showObject(uid);
        test(uid);
        refresh();
    });
    showSelected();
}

void DataSourcesPage::makeActs(FilterBar &bar)
{
    const auto act = [&](const QString &text, const QString &iconName, const std::function<void()> &run) {
        auto *action = new QAction(icon(iconName), text, this);
        connect(action, &QAction::triggered, this, run);
        addAction(action);
        bar.add(action);
        return action;
    };
    changesCluster(act(tr("Add data source…"), u"plus"_s, [this] { edit({}); }));
    m_edit = changesCluster(act(tr("Edit…"), u"pencil"_s, [this] { edit(selected().uid); }));
    m_test = act(tr("Test from all nodes"), u"activity"_s, [this] { test(selected().uid); });
    m_delete = changesCluster(act(tr("Delete…"), u"trash-2"_s, [this] { askToDelete(); }));
}

void DataSourcesPage::makeTabs()
{
    m_healthView->setAccessibleName(tr("Health by node"));
    m_healthView->setWideColumn(6);
    m_usageView->setAccessibleName(tr("Used by"));
    m_usageView->setWideColumn(1);
    m_tabs->setAccessibleName(tr("Data source"));
    m_tabs->addTab(m_healthView, tr("Health by node"));
    m_tabs->addTab(m_usageView, tr("Used by"));
    m_tabs->addTab(m_query, tr("Query"));
    connect(m_usageView, &RowsView::activated, this, [this](const QModelIndex &row) {
        if (const QStringList place = row.data(KeyedModel::ValueRole).toStringList(); !place.value(0).isEmpty())
            Q_EMIT pageWanted(place.value(0), place.value(1));
    });
}

void DataSourcesPage::refresh()
{
    m_client.ask<std::vector<ListedSource>>({.path = u"/api/datasources"_s}, this,
                                            [this](const Result<std::vector<ListedSource>> &sources) {
                                                if (!sources)
                                                    return setFailed(sources.error());
                                                for (const ListedSource &source : *sources) {
                                                    const auto known = std::ranges::find(m_sources, source.uid, &ListedSource::uid);
                                                    if (known != m_sources.end() && *known != source)
                                                        m_health.askAnew(source.uid);
                                                }
                                                if (m_sources.empty() && m_wanted.isEmpty() && !sources->empty())
                                                    m_wanted = sources->front().uid;
                                                m_sources = *sources;
                                                showSources();
                                                setReady();
                                            });
}

void DataSourcesPage::showSources()
{
    std::vector<Row> rows;
    QStringList uids;
    int troubled = 0;
    for (const ListedSource &source : m_sources) {
        rows.push_back(sourceRow(source, m_usage.of(source.uid), m_health.of(source.uid)));
        const State state = sourceState(m_health.of(source.uid));
        troubled += state == State::Down || state == State::Degraded ? 1 : 0;
        uids.append(source.uid);
    }
    const QString wanted = m_wanted; // a row that comes above the selected one counts as a move of the selection
    m_rows.setRows(rows);
    if (!wanted.isEmpty())
        showObject(wanted);
    showSelected();
    Q_EMIT badgeChanged(troubled > 0 ? Badge{QString::number(troubled), State::Warning, u"health:!"_s}
                                     : Badge{QString::number(rows.size())});
    if (!isVisible())
        return;
    if (const QString first = selected().uid; !first.isEmpty())
        uids.prepend(first);
    m_health.goOn(uids);
    m_usage.goOn(uids);
}

void DataSourcesPage::showObject(const QString &object)
{
    m_wanted = m_view->selectKey(object) ? QString() : object;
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
    const auto whyEmpty = [isOne](const auto &entry, const QString &waiting, const QString &none) {
        return !isOne ? tr("Select a data source.") : !entry.report ? waiting : *entry.report ? none : entry.report->error().detail;
    };
    m_healthRows.setRows(sourceHealthRows(m_health.of(source.uid)));
    m_healthView->setEmptyText(whyEmpty(m_health.of(source.uid), tr("Each node tries it. That takes up to 12 s."), {}));
    m_usageRows.setRows(sourceUsageRows(m_usage.of(source.uid)));
    m_usageView->setEmptyText(
        whyEmpty(m_usage.of(source.uid), tr("Loading"), tr("No dashboard, library panel or alert rule was found that uses it.")));
    m_query->open(source);
    if (const auto usage = m_usage.of(m_doomed.uid).report; usage && !std::exchange(m_isImpactSaid, true))
        sayImpact(m_doomed, *usage);
    m_test->setEnabled(isOne);
    m_edit->setEnabled(isOne && !source.readOnly);
    m_delete->setEnabled(isOne && !source.readOnly);
}

void DataSourcesPage::edit(const QString &uid)
{
    m_tabs->hide();
    m_form->show();
    m_form->open(uid);
}

void DataSourcesPage::test(const QString &uid)
{
    m_tabs->setCurrentWidget(m_healthView);
    m_health.askAnew(uid);
    showSources();
}

void DataSourcesPage::askToDelete()
{
    m_doomed = selected();
    m_isImpactSaid = false;
    m_question->say(State::Info, {}, tr("Looking what depends on %1").arg(m_doomed.name));
    m_usage.askAnew(m_doomed.uid);
    m_tabs->setCurrentWidget(m_usageView);
}

void DataSourcesPage::sayImpact(const ListedSource &source, const Result<SourceUsage> &usage)
{
    if (!usage)
        return m_question->say(State::Down, {}, tr("It is not deleted while nobody knows what uses it: %1").arg(usage.error().detail));
    const QString users = sourceUsageText(*usage);
    QStringList sentences{users.isEmpty() ? tr("Nothing uses it.") : tr("What uses it gets no data any more (%1).").arg(users)};
    if (source.isDefault)
        sentences.append(tr("It is the default data source."));
    sentences.append(tr("Its secrets go with it, so this cannot be undone."));
    m_question->askToDestroy(tr("Delete %1?").arg(source.name), sentences.join(u' '), tr("Delete"), source.name);
}

void DataSourcesPage::keyPressEvent(QKeyEvent *event)
{
    if (!event->matches(QKeySequence::Cancel))
        return Page::keyPressEvent(event);
    m_doomed = {};
    m_question->clear();
}

void DataSourcesPage::deleteDoomed()
{
    m_question->clear();
    const ListedSource source = std::exchange(m_doomed, {});
    runOrders(m_client, m_jobs, this, tr("Delete %1").arg(source.name),
              {{.about = source.name, .call = ApiCall::order("DELETE", dataSourcePath(source.uid)), .twice = Order::Twice::FindsNothing}},
              [this](const OrderResults &) { refresh(); });
}

} // namespace mdash::console

#include "moc_datasourcespage.cpp"
