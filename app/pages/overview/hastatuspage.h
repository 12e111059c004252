#pragma once

#include "api/alerting/hastatus.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "models/jobs.h"
#include "widgets/page.h"

class QComboBox;
class QPushButton;

namespace mdash::console {

class Chart;
class PrintableReport;
class RowsView;

/// Whether each notification of a period was sent once, and what happened to the cluster meanwhile.
class HaStatusPage final : public Page
{
    Q_OBJECT

public:
    HaStatusPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    /// Starts a job that saves the page as a PDF.
    void savePdf(const QString &path);

private:
    QLayout *createFigures();
    void showStatus(const HaStatus &status);

    ClusterClient &m_client;
    Jobs &m_jobs;
    HaStatus m_status;
    QComboBox *m_period;
    Banner *m_summary;
    std::vector<QPushButton *> m_figures;
    Chart *m_chart;
    KeyedModel m_nodes, m_events;
    RowsView *m_nodesView, *m_eventsView;
    RequestScope m_requests;
};

/// Adds the period, the sentence and the figures of @p status.
void addHaStatus(PrintableReport &report, const HaStatus &status);

} // namespace mdash::console
