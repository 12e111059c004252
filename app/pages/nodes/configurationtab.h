#pragma once

#include "api/nodereports.h"
#include "client/clusterclient.h"
#include "models/keyedmodel.h"
#include "pages/nodes/nodetab.h"

class QCheckBox;

namespace mdash::console {

class RowsView;

/// The effective settings of the selected node, with the origin of each and any different values on other nodes.
class ConfigurationTab final : public NodeTab
{
    Q_OBJECT

public:
    ConfigurationTab(ClusterClient &client, QWidget *parent);
    void refresh(const ClusterReport &cluster, const MemberReport &selected) override;

private:
    void showSettings();

    ClusterClient &m_client;
    KeyedModel m_rows;
    RowsView *m_view;
    QCheckBox *m_onlyDifferent, *m_onlySet;
    QString m_nodeId;
    std::vector<NodeSettingReport> m_settings;
};

} // namespace mdash::console
