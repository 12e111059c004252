#include "pages/alerting/ha/notificationdetailview.h"

#include "languages/servertexts.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/ha/notificationtimeline.h"
#include "widgets/buttons.h"
#include "widgets/detailpane.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::size_t attemptsAtFirst = 10, moreAttempts = 50;

/// Returns an empty string if there is no rule. Uids in parentheses denote tests, data sources and received alerts.
QString firstRuleOf(const NotificationDetails &message)
{
    const auto rule = std::ranges::find_if(message.rules, [](const QString &uid) { return !uid.startsWith(u'('); });
    return rule == message.rules.end() ? QString() : *rule;
}

} // namespace

NotificationDetailView::NotificationDetailView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_pane(new DetailPane(tr("Select a notification to see its attempts."), this)),
      m_notice(new AlertingNotice(this)), m_messages(alertingText({}, this)), m_delay(new LaneChart(LaneChart::Axis::None, this)),
      m_steps(new FactList(this)), m_earlier(new QPushButton(tr("Show earlier attempts"), this))
{
    m_retry = primary(addWriteAction(u"send"_s, tr("Retry"), [this] { retry(); }));
    m_dismiss = addWriteAction(u"x"_s, tr("Dismiss"), [this] { post(tr("Dismiss the notification %1"), u"dismiss"_s); });
    m_arrived = addWriteAction(u"check"_s, tr("Mark as delivered"), [this] {
        post(tr("Mark the notification %1 as delivered"), u"resolve"_s, jsonOf(NotificationResolution{u"sent"_s}));
    });
    m_rule = addAction(icon(u"bell"_s), tr("Open rule"), this, [this] { Q_EMIT ruleRequested(firstRuleOf(m_message)); });
    for (QAction *action : actions())
        m_pane->addDetailAction(action);
    m_messages->setMinimumWidth(1);
    m_delay->setAccessibleName(tr("Delay by cause"));
    m_pane->addAboveFacts(m_delay);
    m_pane->addSection(tr("Timeline"), m_steps);
    m_pane->addSection(m_earlier);
    m_pane->addSection(tr("What happened"), m_messages);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_notice);
    layout->addWidget(m_pane, 1);
    connect(m_earlier, &QPushButton::clicked, this, [this] {
        m_shownAttempts += moreAttempts;
        showMessage(m_message);
    });
    showMessage({});
}

QAction *NotificationDetailView::addWriteAction(const QString &iconName, const QString &text, const std::function<void()> &run)
{
    return needsPermission(changesCluster(addAction(icon(iconName), text, this, run)), u"alert.notifications:write"_s);
}

void NotificationDetailView::addActionsIn(RowsView &list)
{
    for (QAction *action : actions())
        list.addRowAction(action);
    list.setDefaultAction(m_rule);
}

void NotificationDetailView::explain(const QString &idempotencyKey)
{
    if (std::exchange(m_pendingSelection, idempotencyKey) != idempotencyKey) {
        m_notice->hide();
        m_shownAttempts = attemptsAtFirst;
        setFreshness(*m_pane, idempotencyKey.isEmpty() ? Freshness::Fresh : Freshness::Loading);
        showMessage({});
    }
    if (idempotencyKey.isEmpty())
        return;
    m_client.fetch<NotificationDetails>({.path = u"/api/alerting/notifications/"_s + inAlertingPath(idempotencyKey)}, this,
                                        [this, idempotencyKey](const Result<NotificationDetails> &message) {
                                            if (idempotencyKey != m_pendingSelection)
                                                return;
                                            showOutcome(*m_pane, message);
                                            if (message)
                                                showMessage(*message);
                                            else if (message.error().code == ErrorCode::NotFound)
                                                m_notice->showMessage(State::Warning, message.error().detail);
                                            Q_EMIT responseReceived();
                                        });
}

void NotificationDetailView::showMessage(const NotificationDetails &message)
{
    m_message = message;
    enableActions();
    const NotificationEntry &entry = m_message.notification;
    if (entry.idempotencyKey.isEmpty())
        return m_pane->clear();
    const bool showsRejection = entry.kind != "test"_L1 && !m_message.retryRejection.isEmpty();
    std::vector<Fact> facts{{tr("Result"), deliveryStatusCell(entry)},
                            {tr("Waited"), totalWaitCell(m_message)},
                            {tr("Kind"), notificationKindCell(entry.kind)},
                            {tr("Contact point"), {entry.receiver, {}}},
                            {tr("Integration"), {integrationText(entry), {}}},
                            {tr("Title"), {entry.title, {}}},
                            {tr("Attempts"), alertCountCell(entry.attempts)},
                            {tr("Cannot retry"), {showsRejection ? serverText(m_message.retryRejection) : QString(), {}}}};
    std::ranges::move(waitTotalFacts(m_message), std::inserter(facts, facts.begin() + 2));
    m_pane->setDetail(notifiedRulesText(entry), facts);
    const std::vector<LaneChart::Band> causes = waitTotalBands(m_message);
    m_delay->setLanes({{{}, {}, causes}}, 0, causes.empty() ? 0 : causes.back().to);
    m_delay->setVisible(!causes.empty());
    QStringList messages;
    std::ranges::transform(m_message.explanation, std::back_inserter(messages), serverText);
    m_messages->setText(messages.join(u' '));
    m_steps->setFacts(notificationTimeline(m_message, m_shownAttempts));
    m_earlier->setVisible(m_message.attempts.size() > m_shownAttempts);
}

void NotificationDetailView::enableActions()
{
    const NotificationEntry &entry = m_message.notification;
    const bool isUnknown = entry.state == "unknown"_L1;
    m_retry->setVisible((isUnknown || entry.state == "dead"_L1) && entry.kind != "test"_L1);
    m_dismiss->setVisible(entry.problem == "failed"_L1);
    m_arrived->setVisible(isUnknown);
    m_retry->setEnabled(!m_isPosting && m_message.retryRejection.isEmpty());
    for (QAction *action : {m_dismiss, m_arrived})
        action->setEnabled(!m_isPosting);
    m_rule->setEnabled(!firstRuleOf(m_message).isEmpty());
}

void NotificationDetailView::retry()
{
    const QString title = tr("Retry the notification %1");
    if (m_message.notification.state != "unknown"_L1)
        return post(title, u"retry"_s);
    m_notice->confirm(tr("If the first attempt arrived, a retry sends a duplicate."), tr("Send again"),
                      [this, title] { post(title, u"resolve"_s, jsonOf(NotificationResolution{u"resend"_s})); });
}

/// %1 in @p title is replaced by the notification's title.
void NotificationDetailView::post(const QString &title, const QString &action, const std::string &body)
{
    const NotificationEntry &entry = m_message.notification;
    const ApiCall call =
        ApiCall::submit("POST", u"/api/alerting/notifications/%1/%2"_s.arg(inAlertingPath(entry.idempotencyKey), action), body);
    m_isPosting = true;
    enableActions();
    runBatch(m_client, m_jobs, this, title.arg(entry.title), {{entry.receiver, call}}, [this](const BatchResults &results) {
        m_isPosting = false;
        enableActions();
        m_notice->showFailure(results);
        Q_EMIT resolved();
    });
}

} // namespace mdash::console

#include "moc_notificationdetailview.cpp"
