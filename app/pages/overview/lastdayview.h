#pragma once

#include "api/chain.h"
#include "client/clusterclient.h"
#include "widgets/card.h"

#include <QDeadlineTimer>

namespace mdash::console {

class LaneChart;
class RowsView;

/// The last day of each node, the database and the notifications.
class LastDayView final : public Card
{
    Q_OBJECT

public:
    LastDayView(ClusterClient &client, QWidget *parent);

    /// Without a newer cluster event than at the last call, it requests the timeline only twice a minute.
    void refresh(qint64 lastEventId);
    /// The same as text. The caller puts it into a layout.
    [[nodiscard]] RowsView *table() const { return m_table; }

private:
    void showTimeline(const ClusterTimeline &timeline);

    ClusterClient &m_client;
    LaneChart *m_chart;
    QLabel *m_note;
    KeyedModel m_rows;
    RowsView *m_table;
    QDeadlineTimer m_next{0};
    qint64 m_lastEventId = 0;
};

} // namespace mdash::console
