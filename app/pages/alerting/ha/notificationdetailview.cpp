#include "pages/alerting/ha/messagestory.h"

#include "client/servertext.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/ha/messagetimeline.h"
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

/// Empty if it has none: uids in brackets stand for tests, data sources and received alerts.
QString firstRuleOf(const NotificationDetails &message)
{
    const auto rule = std::ranges::find_if(message.rules, [](const QString &uid) { return !uid.startsWith(u'('); });
    return rule == message.rules.end() ? QString() : *rule;
}

} // namespace

MessageStory::MessageStory(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_pane(new DetailPane(tr("Select a notification to see its attempts."), this)),
      m_notice(new AlertingNotice(this)), m_sentences(alertingText({}, this)), m_steps(new FactList(this)),
      m_earlier(new QPushButton(tr("Show earlier attempts"), this))
{
    m_retry = primary(addWriteAction(u"send"_s, tr("Retry"), [this] { retry(); }));
    m_dismiss = addWriteAction(u"x"_s, tr("Dismiss"), [this] { post(tr("Dismiss the notification %1"), u"dismiss"_s); });
    m_arrived = addWriteAction(u"check"_s, tr("Mark as delivered"), [this] {
        post(tr("Mark the notification %1 as delivered"), u"settle"_s, jsonOf(NotificationSettlement{u"sent"_s}));
    });
    m_rule = addAction(icon(u"bell"_s), tr("Open rule"), this, [this] { Q_EMIT ruleWanted(firstRuleOf(m_message)); });
    for (QAction *action : actions())
        m_pane->addDetailAction(action);
    m_sentences->setMinimumWidth(1);
    m_pane->addSection(tr("What happened"), m_sentences);
    m_pane->addSection(tr("Timeline"), m_steps);
    m_pane->addSection(m_earlier);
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

QAction *MessageStory::addWriteAction(const QString &iconName, const QString &text, const std::function<void()> &run)
{
    return needsPermission(changesCluster(addAction(icon(iconName), text, this, run)), u"alert.notifications:write"_s);
}

void MessageStory::offerActionsIn(RowsView &list)
{
    for (QAction *action : actions())
        list.addRowAction(action);
    list.setDefaultAction(m_rule);
}

void MessageStory::explain(const QString &nkey)
{
    if (std::exchange(m_wanted, nkey) != nkey) {
        m_notice->hide();
        m_shownAttempts = attemptsAtFirst;
        setFreshness(*m_pane, nkey.isEmpty() ? Freshness::Fresh : Freshness::Loading);
        showMessage({});
    }
    if (nkey.isEmpty())
        return;
    m_client.ask<NotificationDetails>({.path = u"/api/alerting/notifications/"_s + inAlertingPath(nkey)}, this,
                                      [this, nkey](const Result<NotificationDetails> &message) {
                                          if (nkey != m_wanted)
                                              return;
                                          showOutcome(*m_pane, message);
                                          if (message)
                                              showMessage(*message);
                                          else if (message.error().code == ErrorCode::NotFound)
                                              m_notice->tell(State::Warning, message.error().detail);
                                          Q_EMIT answered();
                                      });
}

void MessageStory::showMessage(const NotificationDetails &message)
{
    m_message = message;
    enableActions();
    const NotificationEntry &entry = m_message.notification;
    if (entry.nkey.isEmpty())
        return m_pane->clear();
    const bool showsRefusal = entry.kind != "test"_L1 && !m_message.retryRefusal.isEmpty();
    m_pane->setDetail(notifiedRulesText(entry),
                      {{tr("Result"), fateCell(entry)},
                       {tr("Kind"), messageKindCell(entry.kind)},
                       {tr("Contact point"), {entry.receiver, {}}},
                       {tr("Integration"), {integrationText(entry), {}}},
                       {tr("Title"), {entry.title, {}}},
                       {tr("Attempts"), alertCountCell(entry.attempts)},
                       {tr("Cannot retry"), {showsRefusal ? serverText(m_message.retryRefusal) : QString(), {}}}});
    QStringList sentences;
    std::ranges::transform(m_message.explanation, std::back_inserter(sentences), serverText);
    m_sentences->setText(sentences.join(u' '));
    m_steps->setFacts(messageTimeline(m_message, m_shownAttempts));
    m_earlier->setVisible(m_message.attempts.size() > m_shownAttempts);
}

void MessageStory::enableActions()
{
    const NotificationEntry &entry = m_message.notification;
    const bool isUnknown = entry.state == "unknown"_L1;
    m_retry->setVisible((isUnknown || entry.state == "dead"_L1) && entry.kind != "test"_L1);
    m_dismiss->setVisible(entry.problem == "failed"_L1);
    m_arrived->setVisible(isUnknown);
    m_retry->setEnabled(!m_isPosting && m_message.retryRefusal.isEmpty());
    for (QAction *action : {m_dismiss, m_arrived})
        action->setEnabled(!m_isPosting);
    m_rule->setEnabled(!firstRuleOf(m_message).isEmpty());
}

void MessageStory::retry()
{
    const QString title = tr("Retry the notification %1");
    if (m_message.notification.state != "unknown"_L1)
        return post(title, u"retry"_s);
    // By the route that older nodes have too.
    m_notice->ask(tr("If the first attempt arrived, a retry sends a duplicate."), tr("Send again"),
                  [this, title] { post(title, u"settle"_s, jsonOf(NotificationSettlement{u"resend"_s})); });
}

/// @p title has %1 for the notification's title.
void MessageStory::post(const QString &title, const QString &action, const std::string &body)
{
    const NotificationEntry &entry = m_message.notification;
    const ApiCall call = ApiCall::order("POST", u"/api/alerting/notifications/%1/%2"_s.arg(inAlertingPath(entry.nkey), action), body);
    m_isPosting = true;
    enableActions();
    runOrders(m_client, m_jobs, this, title.arg(entry.title), {{entry.receiver, call}}, [this](const OrderResults &results) {
        m_isPosting = false;
        enableActions();
        if (!results.empty() && !results.front() && results.front().error().code == ErrorCode::NotFound)
            m_notice->tell(State::Down, tr("The notification was removed, or this node's version does not support the action."));
        else
            m_notice->tellFailure(results);
        Q_EMIT settled();
    });
}

} // namespace mdash::console

#include "moc_messagestory.cpp"
