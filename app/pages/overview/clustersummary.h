#pragma once

#include "api/problems.h"
#include "client/clusterclient.h"
#include "models/keyedmodel.h"
#include "widgets/card.h"

class QGridLayout;

namespace mdash::console {

class StateLabel;

/// One line each for database, alerts, notifications, sessions and licence, with links to their pages.
class ClusterSummary final : public Card
{
    Q_OBJECT

public:
    /// Only `text` is drawn in the colour of the state.
    struct Value
    {
        State state = State::None;
        QString text, rest = {};
    };

    ClusterSummary(ClusterClient &client, QWidget *parent);

    void refresh();
    /// @p checks has the counts of the other organisations.
    void refreshNotifications(const Result<ProblemList> &checks);
    void showDatabase(const Cell &database);
    /// Whether each request has succeeded or failed once.
    [[nodiscard]] bool hasResponses() const;
    /// Failed and overdue notifications of all organisations, as of the last response.
    [[nodiscard]] qint64 undelivered() const { return m_undelivered; }

Q_SIGNALS:
    void responseReceived();
    void pageRequested(const QString &id);

private:
    struct Line
    {
        StateLabel *value = nullptr;
        QLabel *rest = nullptr;
    };

    [[nodiscard]] Line addLine(const QString &title, const QString &pageId);
    /// @p describe converts a response to a Value.
    template<typename Type, typename Describe>
    void fetch(const QString &path, Line line, Describe describe);

    ClusterClient &m_client;
    QGridLayout *m_layout;
    Line m_database, m_alerts, m_notifications, m_sessions, m_licence;
    qint64 m_undelivered = 0;
};

} // namespace mdash::console
