#pragma once

#include "api/survival.h"
#include "client/clusterstatusfeed.h"
#include "models/jobs.h"
#include "widgets/card.h"

#include <QLineEdit>
#include <QSpinBox>

namespace mdash::console {

class ActionBar;
class RowsView;
class StateLabel;

/// The server's survival checks, by kind of failure. The selected check shows its evidence, advice and actions.
class SurvivalCard final : public Card
{
    Q_OBJECT

public:
    SurvivalCard(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent);

    void showReport(const Result<SurvivalReport> &report);
    [[nodiscard]] const RowsView *view() const { return m_view; }

Q_SIGNALS:
    void changeStored();

private:
    void createActions();
    void createDetail();
    void showSelected();
    [[nodiscard]] const SurvivalCheck *selected() const;
    [[nodiscard]] std::vector<MemberReport> stoppedNodes() const;
    void toggleHandled();
    void retireStoppedNodes();
    void submit(const QString &title, const std::vector<ApiCall> &calls);

    ClusterClient &m_client;
    const ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    SurvivalReport m_report;
    KeyedModel m_rows;
    StateLabel *m_summary;
    RowsView *m_view;
    QWidget *m_detail;
    QLabel *m_explanation;
    QLineEdit *m_note;
    QSpinBox *m_expected;
    QAction *m_handle = nullptr, *m_retire = nullptr, *m_setExpected = nullptr;
};

} // namespace mdash::console
