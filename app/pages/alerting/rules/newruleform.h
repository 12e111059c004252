#pragma once

#include "api/contentdetails.h"
#include "client/clusterclient.h"
#include "models/jobs.h"
#include "models/sourcekinds.h"
#include "pages/alerting/common/sideform.h"
#include "pages/alerting/routing/routingparts.h"

class QComboBox;
class QLineEdit;

namespace mdash::console {

class MatcherFields;

/// Creates a rule from one query and a threshold. The input is kept until the rule is saved.
class NewRuleForm final : public SideForm
{
    Q_OBJECT

public:
    NewRuleForm(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Preselects @p folderUid and @p group unless they are empty.
    void open(const QString &folderUid, const QString &group);
    [[nodiscard]] bool hasDraft() const;

Q_SIGNALS:
    void created(const QString &uid);

private:
    void fetchChoices(const QString &folderUid);
    void fillTrees(const JsonTree &root);
    void fillSources(const std::vector<ListedSource> &sources);
    [[nodiscard]] QString problem() const override;
    void submit() override;
    [[nodiscard]] std::string definition(double threshold) const;

    ClusterClient &m_client;
    Jobs &m_jobs;
    SourceKinds m_kinds;
    QLineEdit *m_title, *m_group, *m_query, *m_threshold, *m_pending;
    QComboBox *m_folder, *m_source, *m_comparison, *m_tree;
    MatcherFields *m_labels;
    std::vector<ListedSource> m_sources; // in the order of m_source's items
    QString m_uid; // reused for retries, so that a lost response cannot create a duplicate rule
    bool m_isSending = false;
};

} // namespace mdash::console
