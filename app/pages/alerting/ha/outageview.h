#pragma once

#include "api/alertoutage.h"
#include "api/cluster.h"
#include "client/clusterclient.h"
#include "models/keyedmodel.h"

#include <QWidget>

class QCheckBox;
class QHBoxLayout;

namespace mdash::console {

class Banner;

/// Who would evaluate and who would send if the nodes that one ticks were down, as the cluster itself would decide it.
class OutageView final : public QWidget
{
    Q_OBJECT

public:
    OutageView(ClusterClient &client, QWidget *parent);

    /// Offers its live nodes; ticks stay.
    void setCluster(const ClusterReport &cluster);
    void refresh();

private:
    [[nodiscard]] QString query() const;
    void showOutage(const AlertOutage &outage);
    void showSummary(const AlertOutage &outage);

    ClusterClient &m_client;
    KeyedModel m_nodes, m_groups;
    QHBoxLayout *m_choices;
    Banner *m_summary;
    std::map<QString, QCheckBox *> m_boxes; // by name
};

} // namespace mdash::console
