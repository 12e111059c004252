#pragma once

#include "api/contentdetails.h"
#include "client/clusterclient.h"
#include "models/jobs.h"

#include <QFrame>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;
class MatcherFields;

/// Makes a rule of one query and a threshold. What was typed stays until the cluster has taken it.
class NewRuleForm final : public QFrame
{
    Q_OBJECT

public:
    NewRuleForm(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Proposes @p folderUid and @p group, unless they are empty.
    void open(const QString &folderUid, const QString &group);

Q_SIGNALS:
    void made(const QString &uid);

private:
    [[nodiscard]] QLayout *makeFields();
    void askChoices(const QString &folderUid);
    void offerSources(const std::vector<ListedSource> &sources);
    void submit();
    [[nodiscard]] std::string definition(double threshold) const;
    void refuse(const QString &sentence, QWidget *field);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLineEdit *m_title, *m_group, *m_query, *m_threshold, *m_pending;
    QComboBox *m_folder, *m_source, *m_comparison;
    MatcherFields *m_labels;
    Banner *m_problem;
    QPushButton *m_submit;
    std::vector<ListedSource> m_sources; // as m_source lists them
    QString m_uid; // the same for each try, so that a lost answer makes no second rule
    bool m_isSending = false;
};

} // namespace mdash::console
