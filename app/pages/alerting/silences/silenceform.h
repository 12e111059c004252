#pragma once

#include "api/alerting/alertmanagerresponses.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "models/jobs.h"
#include "pages/alerting/common/sideform.h"

class QCheckBox;
class QComboBox;
class QDateTimeEdit;
class QLineEdit;

namespace mdash::console {

class MatcherFields;

/// Creates a silence and shows, as the user types, how many alerts it would match. The input is kept until the silence is saved.
class SilenceForm final : public SideForm
{
    Q_OBJECT

public:
    SilenceForm(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// @p ruleTitle is shown instead of a matcher that selects one rule. An empty @p comment keeps the current comment.
    void open(const std::vector<ListedMatcher> &matchers, const QString &ruleTitle = {}, const QString &comment = {});
    /// For Page::unsavedChanges().
    [[nodiscard]] QStringList unsavedDraft() const;
    /// Recounts the matching alerts if the form is open.
    void refresh();

Q_SIGNALS:
    void created(const QString &id);

private:
    void showCount(std::size_t matching, std::size_t all);
    [[nodiscard]] std::vector<ListedMatcher> matchers() const;
    [[nodiscard]] QString problem() const override;
    void submit() override;
    void send(const ListedSilence &silence, const QString &title);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QString m_ruleUid;
    QCheckBox *m_onlyRule;
    MatcherFields *m_matchers;
    QComboBox *m_start;
    QDateTimeEdit *m_startTime;
    QComboBox *m_duration;
    QLineEdit *m_comment;
    Banner *m_count;
    QTimer m_typing;
    RequestScope m_requests;
    bool m_isSending = false;
};

} // namespace mdash::console
