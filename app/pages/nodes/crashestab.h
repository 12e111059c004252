#pragma once

#include "client/clusterclient.h"
#include "models/jobs.h"
#include "models/keyedmodel.h"
#include "pages/nodes/nodetab.h"

class QPlainTextEdit;

namespace mdash::console {

class DetailPane;
class RowsView;

/// The crash reports of all nodes, and the work that they refuse.
class CrashesTab final : public NodeTab
{
    Q_OBJECT

public:
    CrashesTab(ClusterClient &client, Jobs &jobs, QWidget *parent);
    void refresh(const ClusterReport &, const MemberReport &) override { fetch(); }

private:
    void createRefusals();
    void createReport();
    void fetch();
    void showReport();
    void confirmLift();
    void lift();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_refusals, m_crashes;
    Banner *m_prompt;
    QWidget *m_refusalsPart;
    RowsView *m_refusalsView, *m_crashesView;
    DetailPane *m_detail;
    QPlainTextEdit *m_report;
    QString m_reportText;
    QString m_confirmingId, m_confirmingWork; // a refresh can move the selection while the question is open
    bool m_isFetching = false;
};

} // namespace mdash::console
