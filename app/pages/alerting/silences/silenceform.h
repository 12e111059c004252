#pragma once

#include "api/alertmanageranswers.h"
#include "client/clusterclient.h"
#include "models/jobs.h"

#include <QFrame>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;
class MatcherFields;

/// Makes a silence, and says while one types how many alerts it would hold. What was typed stays until the cluster has taken it.
class SilenceForm final : public QFrame
{
    Q_OBJECT

public:
    SilenceForm(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// An empty @p comment leaves the one that was typed.
    void open(const std::vector<ListedMatcher> &matchers, const QString &comment = {});
    /// Counts anew, if it is open.
    void refresh();

Q_SIGNALS:
    void made(const QString &id);

private:
    void showCount(std::size_t matching, std::size_t all);
    void submit();
    void refuse(const QString &sentence, QWidget *field);

    ClusterClient &m_client;
    Jobs &m_jobs;
    MatcherFields *m_matchers;
    QComboBox *m_duration;
    QLineEdit *m_comment;
    Banner *m_count, *m_problem;
    QPushButton *m_submit;
    QTimer m_typing;
    int m_question = 0; // the newest; answers to others are dropped
    bool m_isSending = false;
};

} // namespace mdash::console
