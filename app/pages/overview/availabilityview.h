#pragma once

#include "client/clusterstatusfeed.h"
#include "pages/overview/chainboxes.h"

#include <QWidget>

class QAbstractButton;
class QLabel;

namespace mdash::console {

class AlertingFigures;
class Banner;
class ClusterMap;
class RowsView;

/// The picture of the chain, what the loss of the selected parts would do, and the same as tables.
class AvailabilityView final : public QWidget
{
    Q_OBJECT

public:
    AvailabilityView(ClusterClient &client, ClusterStatusFeed &statusFeed, QWidget *parent);

    void refresh();
    /// @p table is shown among the details, and takes this widget as its parent.
    void addDetail(QWidget *table);
    [[nodiscard]] ClusterMap &map() const { return *m_map; }
    [[nodiscard]] const RowsView &parts() const { return *m_partsView; }
    [[nodiscard]] bool hasResponse() const { return m_hasResponse; }

Q_SIGNALS:
    void responseReceived();
    void pageRequested(const QString &id, const QString &object);

private:
    [[nodiscard]] QStringList lostIds() const;
    void showBoxes();
    void showOutcome();
    void open(const ChainBox &box);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    ClusterMap *m_map;
    Banner *m_outcome;
    QLabel *m_hint;
    QWidget *m_details;
    AlertingFigures *m_figures;
    KeyedModel m_parts;
    RowsView *m_partsView;
    ChainReport m_chain; // the last one that arrived
    QStringList m_predictedIds; // what its outcome is for
    std::optional<Error> m_error; // of the last request
    bool m_hasResponse = false;
};

} // namespace mdash::console
