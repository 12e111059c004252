#pragma once

#include "client/clusterclient.h"

#include <QWidget>

class QGridLayout;

namespace mdash::console {

class StateLabel;

/// Licence, alerts and sessions in a line each, with the way to their pages.
class ClusterSummary final : public QWidget
{
    Q_OBJECT

public:
    ClusterSummary(ClusterClient &client, QWidget *parent);

    void refresh();
    /// Whether each line has been answered or refused.
    [[nodiscard]] bool hasAnswers() const;

Q_SIGNALS:
    void answered();
    void pageWanted(const QString &id);

private:
    [[nodiscard]] StateLabel *addLine(const QString &title, const QString &pageId);
    /// @p say gives the state and the words for an answer.
    template<typename Type, typename Say>
    void ask(const QString &path, StateLabel *line, Say say);

    ClusterClient &m_client;
    QGridLayout *m_layout;
    StateLabel *m_licence, *m_alerts, *m_sessions;
};

} // namespace mdash::console
