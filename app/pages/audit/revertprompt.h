#pragma once

#include "pages/audit/reversal.h"

#include <QObject>

class QAction;
class QWidget;

namespace mdash::console {

class Banner;

/// Asks before a change is taken back, looks whether its object is still as that left it, and says what came of it.
class RevertQuestion final : public QObject
{
    Q_OBJECT

public:
    /// @p page gets the action.
    RevertQuestion(ClusterClient &client, Jobs &jobs, QWidget &page);

    [[nodiscard]] QAction *action() const { return m_action; }
    [[nodiscard]] Banner *banner() const { return m_banner; }
    /// The selected change; may be null. A question about another one is dropped.
    void offerFor(const AuditEvent *event);

Q_SIGNALS:
    void ended();
    void pageWanted(const QString &id, const QString &object);

private:
    enum class Stage { Idle, Asking, Working };

    void ask();
    void onAnswer();
    void compareAndOrder(const Reversal &reversal, const QString &title);
    void end(const Result<void> &result);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QAction *m_action;
    Banner *m_banner;
    Stage m_stage = Stage::Idle;
    qint64 m_eventId = 0;
    QString m_object; // its name
    std::optional<Reversal> m_reversal;
};

} // namespace mdash::console
