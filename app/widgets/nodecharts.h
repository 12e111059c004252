#pragma once

#include "client/clusterclient.h"
#include "models/nodefigures.h"

#include <QTimer>
#include <QWidget>

class QLabel;

namespace mdash::console {

class Chart;

struct NodeFigure
{
    enum class Kind { Level, Counter, Time }; // a counter is drawn as its growth a second; times of nodes do not add up

    QString title;
    std::string metric;
    double factor = 1;
    Kind kind = Kind::Level;
};

/// Key figures of the last hour, a chart each with a line for each node. They share crosshair and zoom.
class NodeCharts final : public QWidget
{
    Q_OBJECT

public:
    /// The four of the overview, and with @p areAll two more in a second row, and legends.
    NodeCharts(ClusterClient &client, bool areAll, QWidget *parent = nullptr);

    /// Asks unless the last answer is younger than 15 s.
    void refresh();
    [[nodiscard]] bool hasAnswer() const { return m_hasAnswer; }
    /// Lines take the colours of the nodes' table. That of the node named @p chosen stands out, and the numbers are its own.
    void showNodes(const ClusterReport &cluster, const QString &chosen = {});

Q_SIGNALS:
    void answered();
    void failed(const mdash::Error &error);

private:
    struct Card
    {
        NodeFigure figure;
        Chart *chart = nullptr;
        QLabel *newest = nullptr;
    };

    [[nodiscard]] QWidget *makeCard(const NodeFigure &figure);
    /// A chart in each turn of the event loop: all at once would stall it.
    void drawInTurns();
    void drawNext();
    void draw(const Card &card);

    ClusterClient &m_client;
    const bool m_hasLegends;
    std::vector<Card> m_cards;
    QStringList m_order; // names of the nodes: the number of a line is the place in it
    QString m_chosen;
    MetricReport m_metrics;
    qint64 m_answeredAt = 0; // epoch ms
    bool m_hasAnswer = false; // and has drawn it
    std::size_t m_drawn = 0; // cards, since what they show has changed
    QTimer m_drawing;
};

} // namespace mdash::console
