#pragma once

#include "api/alerting/alertoutage.h"
#include "client/clusterstatusfeed.h"
#include "models/alertingrows.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class RowsView;

/// What each node evaluates and has sent, and which nodes would take over the rules of those that fail.
class AlertingFigures final : public QWidget
{
    Q_OBJECT

public:
    AlertingFigures(ClusterClient &client, const ClusterStatusFeed &statusFeed, QWidget *parent);

    /// @p down has the names of the nodes whose failure is simulated.
    void refresh(const QStringList &down);

private:
    void showNodes();
    void showOutage(const AlertOutage &outage);

    ClusterClient &m_client;
    const ClusterStatusFeed &m_statusFeed;
    KeyedModel m_evaluators, m_nodes, m_groups;
    QLabel *m_mode, *m_summary;
    RowsView *m_evaluatorsView;
    QWidget *m_simulation;
    QStringList m_down;
    std::optional<AlertShardsResponse> m_shards; // each is empty unless its last request succeeded
    std::optional<DeliveryStatus> m_totals;
};

/// Returns `?name=a&name=b`.
[[nodiscard]] QString repeatedParameter(const QString &name, const QStringList &values);

} // namespace mdash::console
