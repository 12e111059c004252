#include "pages/alerting/policiespage.h"

#include "pages/alerting/alertingpaths.h"
#include "pages/alerting/alertingwidgets.h"
#include "pages/alerting/matcherfields.h"
#include "widgets/banner.h"

#include <QHeaderView>
#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

PoliciesPage::PoliciesPage(ClusterClient &client, QWidget *parent)
    : Page({u"alerting/policies"_s, tr("Policies"), tr("Alerting"), u"share-2"_s}, parent), m_client(client), m_tree(policyColumns()),
      m_routes(takenRouteColumns()), m_timings(muteTimingColumns()), m_view(alertingTable(m_tree, tr("Policies"), -1, {}, this)),
      m_labels(new MatcherFields(MatcherFields::Kind::Labels, this)), m_problem(new Banner(this))
{
    m_view->setRootIsDecorated(true);
    m_view->setSortingEnabled(false); // their order decides
    m_view->setExpandsOnDoubleClick(false);
    m_view->header()->setStretchLastSection(true);
    auto *trial = new QHBoxLayout;
    trial->addWidget(m_labels, 2);
    trial->addWidget(alertingTable(m_routes, tr("Routes"), 1, tr("Type the labels of an alert to see who would be told."), this), 3);
    body().addWidget(m_view, 3);
    body().addWidget(alertingHeading(tr("Who takes this alert?"), this));
    body().addWidget(m_problem);
    body().addLayout(trial, 1);
    body().addWidget(alertingHeading(tr("Timings"), this));
    body().addWidget(
        alertingTable(m_timings, tr("Timings"), 1, tr("There is no timing. Timings name the hours in which a policy is muted."), this), 1);
    m_typing.setSingleShot(true);
    m_typing.setInterval(250);
    connect(m_labels, &MatcherFields::edited, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &PoliciesPage::findRoutes);
    connect(&m_view->rows(), &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex &above, int first, int last) {
        for (int row = first; row <= last; ++row)
            m_view->expandRecursively(m_view->rows().index(row, 0, above));
        for (int column = 0; column < m_tree.columnCount(); ++column) // the view has measured only what was open
            m_view->resizeColumnToContents(column);
    });
    connect(m_view, &RowsView::activated, this, [this](const QModelIndex &row) {
        Q_EMIT pageWanted(u"alerting/contact-points"_s, row.data(KeyedModel::ValueRole).toString());
    });
}

void PoliciesPage::refresh()
{
    m_client.ask<ListedRouting>({.path = alertRoutingPath + u"/alerts"_s}, this, [this](const Result<ListedRouting> &routing) {
        if (!routing)
            return setFailed(routing.error());
        m_root = routing->config.root;
        m_timings.setRows(muteTimingRows(routing->config.timings));
        showRoutes(m_taken);
        findRoutes();
        setReady();
    });
}

std::map<QString, QString> PoliciesPage::labels() const
{
    std::map<QString, QString> all;
    for (const ListedMatcher &label : m_labels->matchers())
        all[label.name] = label.value;
    return all;
}

void PoliciesPage::findRoutes()
{
    const auto asked = labels();
    if (asked.empty()) {
        m_problem->clear();
        return showRoutes({});
    }
    const ApiCall call{.path = u"/api/alerting/routes"_s, .method = "POST", .body = R"({"labels":)" + jsonOf(asked) + '}'};
    m_client.ask<RoutePreview>(call, this, [this, asked](const Result<RoutePreview> &taken) {
        if (asked != labels())
            return;
        taken ? m_problem->clear() : m_problem->say(State::Warning, {}, taken.error().detail);
        showRoutes(taken.value_or(RoutePreview()));
    });
}

void PoliciesPage::showRoutes(const RoutePreview &taken)
{
    m_taken = taken;
    m_routes.setRows(takenRouteRows(m_taken));
    if (m_root)
        m_tree.setRows(policyRows(*m_root, m_taken));
}

} // namespace mdash::console

#include "moc_policiespage.cpp"
