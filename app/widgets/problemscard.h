#pragma once

#include "api/problems.h"
#include "client/clusterstatusfeed.h"
#include "models/jobs.h"
#include "widgets/card.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QSpinBox>

namespace mdash::console {

class RowsView;

/// The cluster's problems, the worst first, each with what to do. The selected one shows its actions.
class ProblemsCard final : public Card
{
    Q_OBJECT

public:
    /// With a @p group, it has only the checks of that group, including the good ones.
    ProblemsCard(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent, QString group = {});

    void showList(const Result<ProblemList> &list);
    [[nodiscard]] const RowsView *view() const { return m_view; }

Q_SIGNALS:
    void changeStored();
    void crashesRequested();

private:
    void createActions();
    void createDetail();
    void showRows();
    void showSelected();
    [[nodiscard]] const ClusterProblem *selected() const;
    [[nodiscard]] std::vector<MemberReport> stoppedNodes() const;
    void toggleHandled();
    void retireStoppedNodes();
    void chooseContactPoint(const ClusterContactPoint &stored);
    void submit(const QString &title, const std::vector<ApiCall> &calls);

    ClusterClient &m_client;
    const ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    const QString m_group;
    ProblemList m_list;
    KeyedModel m_rows;
    RowsView *m_view;
    QCheckBox *m_showsGood;
    QWidget *m_detail;
    QWidget *m_absence = nullptr;
    QLineEdit *m_note;
    QSpinBox *m_expected;
    QAction *m_handle = nullptr, *m_retire = nullptr, *m_setExpected = nullptr, *m_crashes = nullptr, *m_notify = nullptr;
};

} // namespace mdash::console
