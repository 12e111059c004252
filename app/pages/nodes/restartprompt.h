#pragma once

#include "api/restartplan.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "models/jobs.h"

#include <QWidget>

namespace mdash::console {

class FactList;
class Question;

/// Shows the plan of a restart, and starts it once the user agrees. Hidden otherwise.
class RestartPrompt final : public QWidget
{
    Q_OBJECT

public:
    RestartPrompt(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// For the node @p nodeId, or for all if that is empty.
    void open(const QString &nodeId);

Q_SIGNALS:
    void openChanged(bool isOpen);
    void started();

private:
    void showPlan(const Result<RestartPlan> &plan);
    void start();
    void dismiss();

    ClusterClient &m_client;
    Jobs &m_jobs;
    FactList *m_facts;
    Question *m_question;
    QString m_nodeId, m_title;
    QString m_planId; // empty unless the restart can start
    RequestScope m_request;
};

} // namespace mdash::console
