#pragma once

#include "models/keyedmodel.h"
#include "widgets/card.h"

namespace mdash::console {

class ClusterStatusFeed;
class RowsView;

/// What each node finds at each database host, and what to do. It shows itself only while no node can use the database.
class DatabaseHostsCard final : public Card
{
    Q_OBJECT

public:
    DatabaseHostsCard(const ClusterStatusFeed &statusFeed, QWidget *parent);

private:
    void follow(const ClusterStatusFeed &statusFeed);

    KeyedModel m_rows;
    QLabel *m_advice;
    RowsView *m_view;
};

} // namespace mdash::console
