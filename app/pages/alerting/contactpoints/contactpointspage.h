#pragma once

#include "api/alertnotifiers.h"
#include "pages/alerting/contactpoints/receivertestview.h"
#include "pages/alerting/routing/routingacts.h"
#include "widgets/page.h"

namespace mdash::console {

class RowsView;

/// The integrations of all contact points, what came of their last message, tests, and the templates of messages. Its objects
/// are names of contact points.
class ContactPointsPage final : public Page
{
    Q_OBJECT

public:
    ContactPointsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void showObject(const QString &name) override;

private:
    [[nodiscard]] RoutingActs::Kind pointKind();
    [[nodiscard]] RoutingActs::Kind templateKind();
    void connectParts();
    void askDeliveries(const RoutingDocument &document);
    void showTemplates();
    void testDraft(std::size_t integration);
    void showPoints(const std::vector<ListedDeliveries> &deliveries);
    void enableActs();
    void onSelection();
    /// Each with only its selected integrations.
    [[nodiscard]] std::vector<ListedContactPoint> selected() const;

    ClusterClient &m_client;
    JsonTree m_document;
    std::vector<ListedNotifier> m_notifiers;
    KeyedModel m_rows, m_templates;
    RowsView *m_view, *m_templatesView;
    RoutingEditor *m_editor;
    RoutingActs *m_pointActs, *m_templateActs;
    ReceiverTestView *m_test;
    QList<QAction *> m_acts;
    std::vector<ListedContactPoint> m_points;
    QString m_wanted, m_wantedTemplate; // names to select once they are listed
};

} // namespace mdash::console
