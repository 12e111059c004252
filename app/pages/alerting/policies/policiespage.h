#pragma once

#include "api/alerting/alertbacktest.h"
#include "pages/alerting/routing/routingactions.h"
#include "widgets/page.h"

namespace mdash::console {

class MatcherFields;
class PolicyTree;
class RowsView;

/// The policy tree, the mute timings, and a routing test for a set of labels.
class PoliciesPage final : public Page
{
    Q_OBJECT

public:
    PoliciesPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    [[nodiscard]] QStringList unsavedChanges() const override;

private:
    void layOut();
    void connectParts();
    /// Returns the body for POST /api/alerting/routes, or an empty string if no label is entered.
    [[nodiscard]] std::string requestBody() const;
    void findRoutes();
    void showRoutes(const RoutePreview &taken);

    ClusterClient &m_client;
    JsonTree m_document;
    KeyedModel m_routes, m_muteTimings;
    RoutingEditor *m_editor;
    PolicyTree *m_tree;
    MatcherFields *m_labels;
    Banner *m_problem;
    RowsView *m_routesView;
    RoutingActions *m_muteTimingActions;
    RowsView *m_muteTimingsView;
    QTimer m_typing;
    RoutePreview m_taken;
    QString m_wantedMuteTiming; // name to select once it is listed
};

} // namespace mdash::console
