#pragma once

#include "api/alerting/alertmanagerresponses.h"
#include "models/writerequests.h"
#include "pages/alerting/common/sideform.h"

#include <set>

class QLabel;
class QLineEdit;
class QSpinBox;

namespace mdash::console {

/// Acknowledges firing alerts, which silences each of them until it resolves or gets worse.
class AcknowledgeForm final : public SideForm
{
    Q_OBJECT

public:
    /// Pairs of a rule's uid and the alertLabelsText() of an instance.
    using Instances = std::set<std::pair<QString, QString>>;

    AcknowledgeForm(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void open(const Instances &instances);
    [[nodiscard]] QStringList unsavedDraft() const;

Q_SIGNALS:
    void acknowledged();

protected:
    [[nodiscard]] QString problem() const override { return {}; }
    void submit() override;

private:
    void send(const std::vector<ListedAlert> &firing, const Instances &instances);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLabel *m_subject;
    QLineEdit *m_comment;
    QSpinBox *m_worseBy, *m_missingFor;
    Instances m_instances;
    bool m_isSending = false;
};

} // namespace mdash::console
