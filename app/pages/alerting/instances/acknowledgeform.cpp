#include "pages/alerting/instances/acknowledgeform.h"

#include "models/alertingrows.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"

#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

namespace {

ExistenceCheck acknowledgementCheck(const AcknowledgeRequest &request)
{
    const auto exists = [request](const ApiResponse &response) {
        const auto all = readResponse<std::vector<ListedAlert>>(response.body.toStdString());
        return all && std::ranges::any_of(*all, [&request](const ListedAlert &each) {
                   return each.isAcknowledged && each.ruleUid == request.ruleUid && each.fingerprint.toStdString() == request.fingerprint;
               });
    };
    return {quietAlertsPath, exists, ExistenceCheck::IfExists::Impossible};
}

} // namespace

AcknowledgeForm::AcknowledgeForm(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : SideForm(tr("Acknowledge alerts"), tr("Acknowledge"), parent), m_client(client), m_jobs(jobs), m_subject(alertingText({}, this)),
      m_comment(new QLineEdit), m_worseBy(new QSpinBox), m_missingFor(new QSpinBox)
{
    constexpr int maxPercent = 100'000, minutesPerWeek = 10'080;
    const AcknowledgeRequest defaults{};
    m_subject->setMinimumWidth(1);
    m_worseBy->setMaximum(maxPercent);
    m_worseBy->setValue(qRound(defaults.worseByPercent));
    m_missingFor->setMaximum(minutesPerWeek);
    m_missingFor->setValue(qRound(defaults.idleMinutes));
    addField({}, m_subject);
    addField({}, alertingText(tr("No further notifications are sent until the alert resolves or gets worse."), this));
    addField(tr("Comment"), m_comment);
    addField(tr("End if worse by"), m_worseBy);
    addField(tr("End if missing for"), m_missingFor);
    m_worseBy->setSuffix(u" %"_s);
    m_missingFor->setSuffix(u' ' + tr("min"));
    addButtons();
}

void AcknowledgeForm::open(const Instances &instances)
{
    m_instances = instances;
    m_subject->setText(instances.size() == 1 ? instances.begin()->second : tr("Selected alerts: %1").arg(instances.size()));
    present();
    m_comment->setFocus();
}

QStringList AcknowledgeForm::unsavedDraft() const
{
    return isHidden() ? QStringList() : QStringList{tr("Acknowledge alerts")};
}

/// Reads the alerts first, because the list of instances has no fingerprints.
void AcknowledgeForm::submit()
{
    using Alerts = std::vector<ListedAlert>;
    if (std::exchange(m_isSending, true))
        return;
    m_client.fetch<Alerts>({.path = alertmanagerPath + u"/alerts?details=true"_s}, this,
                           [this, instances = m_instances](const Result<Alerts> &firing) {
                               m_isSending = false;
                               if (!isHidden())
                                   firing ? send(*firing, instances) : reject(firing.error().detail, m_comment);
                           });
}

void AcknowledgeForm::send(const std::vector<ListedAlert> &firing, const Instances &instances)
{
    std::vector<WriteRequest> requests;
    for (const ListedAlert &alert : firing) {
        const QString labels = alertLabelsText(alert.labels);
        if (alert.isAcknowledged || !instances.contains({alert.ruleUid, labels}))
            continue;
        const AcknowledgeRequest body{alert.ruleUid, alert.fingerprint.toStdString(), m_comment->text().trimmed(),
                                      static_cast<double>(m_worseBy->value()), static_cast<double>(m_missingFor->value())};
        requests.push_back({.subject = labels,
                            .call = ApiCall::submit("POST", u"/api/alerting/acknowledge"_s, jsonOf(body)),
                            .existenceCheck = acknowledgementCheck(body)});
    }
    if (requests.empty())
        return reject(tr("The selected alerts have resolved or are already acknowledged."), m_comment);
    m_isSending = true;
    runBatch(m_client, m_jobs, this, tr("Acknowledge alerts"), requests, [this, count = requests.size()](const BatchResults &results) {
        m_isSending = false;
        if (const auto failed = std::ranges::find_if(results, std::logical_not()); failed != results.end())
            return reject(failed->error().detail, m_comment);
        if (results.size() < count)
            return reject(tr("Cancelled"), m_comment);
        m_comment->clear();
        hide();
        Q_EMIT acknowledged();
    });
}

} // namespace mdash::console

#include "moc_acknowledgeform.cpp"
