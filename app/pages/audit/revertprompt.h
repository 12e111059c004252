#pragma once

#include "pages/audit/revertplan.h"

#include <QObject>

class QAction;
class QWidget;

namespace mdash::console {

class Banner;

/// Confirms a revert, checks that the object has not changed since the event, and shows the result.
class RevertPrompt final : public QObject
{
    Q_OBJECT

public:
    /// The action is added to @p page.
    RevertPrompt(ClusterClient &client, Jobs &jobs, QWidget &page);

    [[nodiscard]] QAction *action() const { return m_action; }
    [[nodiscard]] Banner *banner() const { return m_banner; }
    /// Sets the selected event, which can be null. Dismisses an open confirmation for a different event.
    void showFor(const AuditEvent *event);

Q_SIGNALS:
    void ended();
    void pageRequested(const QString &id, const QString &object);

private:
    enum class Stage { Idle, Confirming, Working };

    void prompt();
    void onResponse();
    void compareAndSubmit(const RevertPlan &revertPlan, const QString &title);
    void end(const Result<void> &result);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QAction *m_action;
    Banner *m_banner;
    Stage m_stage = Stage::Idle;
    qint64 m_eventId = 0;
    QString m_object; // display name of the event's object
    std::optional<RevertPlan> m_revertPlan;
};

} // namespace mdash::console
