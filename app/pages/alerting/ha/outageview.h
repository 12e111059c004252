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

/// Simulates a failure of the checked nodes. The server computes which nodes would evaluate rules and send notifications.
class OutageView final : public QWidget
{
    Q_OBJECT

public:
    OutageView(ClusterClient &client, QWidget *parent);

    /// Lists the live nodes of @p cluster. Checked nodes stay checked.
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
