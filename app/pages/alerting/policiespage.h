#pragma once

#include "client/clusterclient.h"
#include "pages/alerting/policyrows.h"
#include "widgets/page.h"

namespace mdash::console {

class Banner;
class MatcherFields;
class RowsView;

/// The tree of policies, the timings, and the routes that the node finds for labels.
class PoliciesPage final : public Page
{
    Q_OBJECT

public:
    explicit PoliciesPage(ClusterClient &client, QWidget *parent = nullptr);

    void refresh() override;

private:
    [[nodiscard]] std::map<QString, QString> labels() const;
    void findRoutes();
    void showRoutes(const RoutePreview &taken);

    ClusterClient &m_client;
    KeyedModel m_tree, m_routes, m_timings;
    RowsView *m_view;
    MatcherFields *m_labels;
    Banner *m_problem;
    QTimer m_typing;
    std::optional<ListedPolicy> m_root;
    RoutePreview m_taken;
};

} // namespace mdash::console
