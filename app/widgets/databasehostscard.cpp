#include "widgets/databasehostscard.h"

#include "client/clusterstatusfeed.h"
#include "models/hostdiagnosis.h"
#include "widgets/freshness.h"
#include "widgets/rowsview.h"

namespace mdash::console {

DatabaseHostsCard::DatabaseHostsCard(const ClusterStatusFeed &statusFeed, QWidget *parent)
    : Card(tr("Database servers"), parent), m_rows(hostFindingColumns()), m_advice(hintLabel({}, this)), m_view(new RowsView(m_rows, this))
{
    detachFreshness(*this); // the feed drops findings that it cannot renew
    m_advice->setForegroundRole(QPalette::WindowText);
    m_advice->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_view->setAccessibleName(tr("Database servers"));
    m_view->sortByColumn(0, Qt::AscendingOrder);
    m_view->showInFull();
    body().addWidget(m_advice);
    body().addWidget(m_view);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, [this, &statusFeed] { follow(statusFeed); });
    follow(statusFeed);
}

void DatabaseHostsCard::follow(const ClusterStatusFeed &statusFeed)
{
    const HostDiagnosis diagnosis = diagnoseHosts(statusFeed.findings());
    const bool isFile = statusFeed.cluster() && statusFeed.cluster()->database.kind.startsWith(u"sqlite");
    m_rows.setRows(diagnosis.rows);
    m_view->setVisible(!diagnosis.rows.empty());
    m_advice->setText(
        diagnosis.rows.empty()
            ? tr("The state of the servers is unknown, because the connected node does not report it now. To see what a node finds at each server, run \"metrics-dashboard-server check-cluster\" there.")
            : diagnosis.advice);
    setVisible(!statusFeed.databaseFault().isEmpty() && !isFile);
}

} // namespace mdash::console

#include "moc_databasehostscard.cpp"
