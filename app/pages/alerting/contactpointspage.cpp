#include "pages/alerting/contactpointspage.h"

#include "models/alertingrows.h"
#include "pages/alerting/alertingpaths.h"
#include "pages/alerting/alertingwidgets.h"
#include "pages/alerting/alertrulerows.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"

#include <QAction>
#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString keyOf(const ListedContactPoint &point, std::size_t place)
{
    return point.name + u'\n' + (place < point.integrations.size() ? point.integrations[place].uid : QString());
}

} // namespace

ContactPointsPage::ContactPointsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/contact-points"_s, tr("Contact points"), tr("Alerting"), u"mail"_s}, parent), m_client(client),
      m_rows({{u"name"_s, tr("Contact point")},
              {u"type"_s, tr("Integration")},
              {u"used"_s, tr("In a policy")},
              {u"origin"_s, tr("Origin")},
              {u"time"_s, tr("Last message")},
              {u"took"_s, tr("Duration"), true},
              {u"result"_s, tr("Result")}}),
      m_view(alertingTable(m_rows, tr("Contact points"), 6,
                           tr("No contact point is found. New ones are made in the browser, under Alerting."), this)),
      m_test(new ReceiverTestView(client, jobs, this))
{
    using From = ReceiverTestView::From;
    auto *bar = new FilterBar(*m_view, tr("Filter, such as type:webhook -result:delivered"), this);
    m_acts = {addAction(icon(u"send"_s), tr("Test"), this, [this] { m_test->test(selected(), From::OneNode); }),
              addAction(icon(u"network"_s), tr("Test from each node"), this, [this] { m_test->test(selected(), From::EachNode); })};
    for (QAction *action : std::as_const(m_acts))
        bar->add(changesCluster(action));
    body().addWidget(bar);
    body().addWidget(m_view, 3);
    body().addWidget(alertingHeading(tr("Results of the test"), this));
    body().addWidget(m_test, 2);
    connect(m_view, &RowsView::selectionMoved, this, &ContactPointsPage::onSelection);
    connect(m_test, &ReceiverTestView::ended, this, &ContactPointsPage::refresh);
    onSelection();
}

void ContactPointsPage::refresh()
{
    using Deliveries = std::vector<ListedDeliveries>;
    m_client.ask<ListedRouting>({.path = alertRoutingPath + u"/alerts"_s}, this, [this](const Result<ListedRouting> &routing) {
        if (!routing)
            return setFailed(routing.error());
        m_client.ask<Deliveries>({.path = alertRoutingPath + u"/receivers"_s}, this,
                                 [this, points = routing->config.contactPoints](const Result<Deliveries> &deliveries) {
                                     if (!deliveries)
                                         return setFailed(deliveries.error());
                                     m_points = points;
                                     showPoints(*deliveries);
                                     setReady();
                                 });
    });
}

void ContactPointsPage::showPoints(const std::vector<ListedDeliveries> &deliveries)
{
    std::vector<Row> rows;
    for (const ListedContactPoint &point : m_points) {
        const auto found = std::ranges::find(deliveries, point.name, &ListedDeliveries::name);
        const ListedDeliveries known = found == deliveries.end() ? ListedDeliveries() : *found;
        const Cell name{point.name, {}}, used{known.isUsed ? tr("Yes") : tr("No"), {}};
        if (point.integrations.empty())
            rows.push_back({keyOf(point, 0), {name, {u"–"_s, {}}, used, {}, alertTimeCell(0), {}, {tr("Tells nobody"), {}, State::Info}}});
        for (std::size_t i = 0; i < point.integrations.size(); ++i) {
            const ListedIntegration &integration = point.integrations[i];
            const ListedDeliveries::Try last = i < known.integrations.size() ? known.integrations[i] : ListedDeliveries::Try();
            const qint64 at = alertingTimeOf(last.at);
            const Cell result = !last.error.isEmpty() ? Cell{last.error, {}, State::Down, last.error}
                                : at > 0              ? Cell{tr("Delivered"), {}, State::Ok}
                                                      : Cell{tr("Nothing sent yet"), {}, State::Unknown};
            rows.push_back({keyOf(point, i),
                            {name,
                             {integration.type, {}, State::None, integration.uid},
                             used,
                             {alertingOriginText(integration.provenance), {}},
                             alertTimeCell(at),
                             {at > 0 ? last.took : u"–"_s, {}},
                             result}});
        }
    }
    m_rows.setRows(rows);
    if (!m_wanted.isEmpty())
        showObject(m_wanted);
}

void ContactPointsPage::showObject(const QString &name)
{
    const auto point = std::ranges::find(m_points, name, &ListedContactPoint::name);
    m_wanted = point != m_points.end() && selectAlertingRow(*m_view, m_rows, keyOf(*point, 0)) ? QString() : name;
}

std::vector<ListedContactPoint> ContactPointsPage::selected() const
{
    const QStringList keys = m_view->selectedKeys();
    std::vector<ListedContactPoint> points;
    for (const ListedContactPoint &point : m_points) {
        ListedContactPoint part{point.name, {}};
        for (std::size_t i = 0; i < point.integrations.size(); ++i) {
            if (keys.contains(keyOf(point, i)))
                part.integrations.push_back(point.integrations[i]);
        }
        if (!part.integrations.empty() || keys.contains(keyOf(point, 0)))
            points.push_back(part);
    }
    return points;
}

void ContactPointsPage::onSelection()
{
    const auto points = selected();
    for (QAction *action : std::as_const(m_acts))
        action->setEnabled(!points.empty());
    const QString name = points.size() == 1 ? points.front().name : QString();
    Q_EMIT objectChanged(name, name);
}

} // namespace mdash::console

#include "moc_contactpointspage.cpp"
