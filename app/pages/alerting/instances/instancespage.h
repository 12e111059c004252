#pragma once

#include "client/clusterclient.h"
#include "models/jobs.h"
#include "pages/alerting/instances/acknowledgeform.h"
#include "pages/alerting/rules/alertrulerows.h"
#include "widgets/page.h"

namespace mdash::console {

class DetailPane;
class FilterBar;
class RowsView;
class SilenceForm;

/// Lists the alert instances of all rules that are not in the Normal state.
class InstancesPage final : public Page
{
    Q_OBJECT

public:
    InstancesPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    [[nodiscard]] QStringList unsavedChanges() const override;

private:
    void createActions(FilterBar &bar);
    void showInstances(const ListedRuleStates &states, const Result<std::vector<ListedAlert>> &quiet);
    void showSelected();
    [[nodiscard]] AcknowledgeForm::Instances selectedFiring() const;

    ClusterClient &m_client;
    KeyedModel m_rows;
    RowsView *m_view;
    DetailPane *m_detail;
    SilenceForm *m_silence;
    AcknowledgeForm *m_acknowledgement;
    Banner *m_cut;
    QAction *m_acknowledge = nullptr;
    QList<QAction *> m_actionsOnOne;
    bool m_isFetching = false, m_isStale = false;
};

} // namespace mdash::console
