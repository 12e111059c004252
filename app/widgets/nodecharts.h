#pragma once

#include "client/clusterclient.h"
#include "models/nodemetrics.h"

#include <QTimer>
#include <QWidget>

class QComboBox;

namespace mdash::console {

class Chart;
class StateLabel;

struct NodeMetric
{
    /// A Counter is drawn as a per-second rate, and a Share as that rate divided by the rate of `whole`. Time and Share values cannot be
    /// summed across nodes.
    enum class Kind { Level, Counter, Time, Share };

    QString title;
    std::string metric;
    double factor = 1;
    Kind kind = Kind::Level;
    std::string whole = {};
};

/// Key metrics of a chosen range, with one chart per metric and one line per node. The charts share their crosshair and zoom.
class NodeCharts final : public QWidget
{
    Q_OBJECT

public:
    /// Overview shows four workload charts in one row. Node shows six load and resource charts in two rows. The node table serves as the
    /// legend.
    enum class Choice { Overview, Node };
    NodeCharts(ClusterClient &client, Choice choice, QWidget *parent = nullptr);

    /// Requests the metrics, unless the last response is for the chosen range and still recent.
    void refresh();
    /// Whether a response has been drawn, or the request has failed.
    [[nodiscard]] bool hasResponse() const { return m_hasResponse; }
    /// Lines use the colours of the node table. The line of the node @p chosen is highlighted, and the headline numbers show its values.
    void showNodes(const ClusterReport &cluster, const QString &chosen = {});

Q_SIGNALS:
    void responseReceived();
    void failed(const mdash::Error &error);

private:
    struct Tile
    {
        NodeMetric metric;
        Chart *chart = nullptr;
        StateLabel *newest = nullptr;
    };

    void fetch(const QStringList &names, qint64 to);
    [[nodiscard]] QWidget *createCard(const NodeMetric &metric);
    /// Draws one chart per event loop iteration, because drawing all at once would block the UI.
    void drawIncrementally();
    void drawNext();
    void showUnavailable(const Error &error);
    void draw(const Tile &card);

    ClusterClient &m_client;
    QComboBox *m_range;
    std::vector<Tile> m_cards;
    QStringList m_order; // node names; the index is the series number
    QStringList m_down; // their last values are not current
    QString m_chosen;
    MetricReport m_metrics;
    qint64 m_rangeMs = 0; // of m_metrics
    qint64 m_respondedAt = 0; // epoch ms
    bool m_hasResponse = false; // set once the response is drawn
    std::size_t m_drawn = 0; // cards drawn since the data last changed
    QTimer m_drawing;
};

} // namespace mdash::console
