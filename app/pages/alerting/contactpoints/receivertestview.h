#pragma once

#include "api/alerting/alertmanagerresponses.h"
#include "models/writerequests.h"
#include "widgets/factlist.h"

#include <QWidget>

namespace mdash::console {

class Banner;
class DetailPane;
class RowsView;

/// Sends test notifications, and shows the result for each integration and node beside the rendered message. A test shows the widget.
class ReceiverTestView final : public QWidget
{
    Q_OBJECT

public:
    enum class From { OneNode, EachNode };
    ReceiverTestView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Does nothing while another test is running.
    void test(const std::vector<ListedContactPoint> &points, From from);

Q_SIGNALS:
    void ended();

private:
    struct Outcome;

    [[nodiscard]] static Result<std::vector<Outcome>> outcomesIn(const ApiResponse &response, From from);
    [[nodiscard]] WriteRequest requestFor(const QString &point, const ListedIntegration &integration, From from);
    [[nodiscard]] QString closeText() const;
    void showSummary();
    void add(const QString &integration, const Outcome &outcome);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_model;
    Banner *m_summary;
    RowsView *m_view;
    DetailPane *m_detail;
    std::vector<Row> m_rows;
    std::vector<std::vector<Fact>> m_facts; // by row
    bool m_hasTemplateProblems = false;
    bool m_isClosable = false; // the view was hidden until a test showed it
    bool m_isRunning = false;
};

} // namespace mdash::console
