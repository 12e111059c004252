#pragma once

#include "pages/alerting/receivertestview.h"
#include "widgets/page.h"

namespace mdash::console {

class RowsView;

/// The integrations of all contact points, what came of their last message, and tests. Its objects are names of contact points.
class ContactPointsPage final : public Page
{
    Q_OBJECT

public:
    ContactPointsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void showObject(const QString &name) override;

private:
    void showPoints(const std::vector<ListedDeliveries> &deliveries);
    void onSelection();
    /// Each with only its selected integrations.
    [[nodiscard]] std::vector<ListedContactPoint> selected() const;

    ClusterClient &m_client;
    KeyedModel m_rows;
    RowsView *m_view;
    ReceiverTestView *m_test;
    QList<QAction *> m_acts;
    std::vector<ListedContactPoint> m_points;
    QString m_wanted; // name to select once it is listed
};

} // namespace mdash::console
