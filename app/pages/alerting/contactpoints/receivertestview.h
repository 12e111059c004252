#pragma once

#include "api/alertmanageranswers.h"
#include "models/orders.h"

#include <QWidget>

namespace mdash::console {

class Banner;

/// Sends test messages, and shows for each integration and node what came of it.
class ReceiverTestView final : public QWidget
{
    Q_OBJECT

public:
    enum class From { OneNode, EachNode };
    ReceiverTestView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Does nothing while a test runs.
    void test(const std::vector<ListedContactPoint> &points, From from);

Q_SIGNALS:
    void ended();

private:
    [[nodiscard]] Order orderFor(const QString &point, const ListedIntegration &integration, From from);
    void add(const QString &integration, const QString &node, const QString &status, const QString &message);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_model;
    Banner *m_summary;
    std::vector<Row> m_rows;
    bool m_isRunning = false;
};

} // namespace mdash::console
