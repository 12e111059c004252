#pragma once

#include "api/alerting/alertrules.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "widgets/panelcard.h"

#include <QDeadlineTimer>

namespace mdash::console {

/// The first query of a rule over the recent past, with the thresholds that its values are compared with.
class RuleGraph final : public QWidget
{
    Q_OBJECT

public:
    RuleGraph(ClusterClient &client, QWidget *parent);

    /// Hides the graph unless the rule is firing or pending. Queries the data source at most once a minute for the same rule.
    void showRule(const RuleListEntry &rule);

private:
    void query(const RuleForm &form);

    ClusterClient &m_client;
    PanelCard *m_card;
    QString m_uid;
    QDeadlineTimer m_next{0};
    RequestScope m_requests;
};

} // namespace mdash::console
