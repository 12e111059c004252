#pragma once

#include "pages/alerting/contactpoints/integrationrows.h"
#include "pages/alerting/contactpoints/receivertestview.h"
#include "pages/alerting/routing/routingactions.h"
#include "widgets/page.h"

class QTabWidget;

namespace mdash::console {

class DetailPane;
class RowsView;

/// The integrations of all contact points with their delivery state and tests, and the notification templates. The page's objects are
/// contact point names.
class ContactPointsPage final : public Page
{
    Q_OBJECT

public:
    ContactPointsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void showObject(const QString &name) override;
    [[nodiscard]] QStringList unsavedChanges() const override;

private:
    [[nodiscard]] RoutingActions::Kind pointKind();
    [[nodiscard]] RoutingActions::Kind templateKind();
    [[nodiscard]] QWidget *createPointsTab();
    [[nodiscard]] QWidget *createTemplatesTab();
    void connectParts();
    void fetchDeliveries(const RoutingDocument &document);
    void showTemplates();
    void testDraft(std::size_t integration);
    void showBadge(const Result<DeliveryStatus> &totals);
    void showPoints();
    void showDetail();
    void enableActions();
    void onSelection();
    /// Returns the selected contact points, each with only its selected integrations.
    [[nodiscard]] std::vector<ListedContactPoint> selected() const;

    ClusterClient &m_client;
    JsonTree m_document;
    ContactPointReport m_report;
    KeyedModel m_rows, m_templates;
    RowsView *m_view, *m_templatesView;
    RoutingEditor *m_editor;
    RoutingActions *m_pointActions, *m_templateActions;
    ReceiverTestView *m_test;
    QTabWidget *m_tabs;
    DetailPane *m_detail;
    QAction *m_showProblems = nullptr;
    QList<QAction *> m_rowActions;
    QString m_pendingSelection, m_pendingTemplate; // names to select once they are listed
};

} // namespace mdash::console
