#include "pages/alerting/ha/messagestory.h"

#include "client/servertext.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QAction>
#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool isOfRule(const NotificationDetails &message)
{
    return !message.rules.isEmpty() && !message.rules.first().startsWith(u'('); // those stand for tests, sources and received alerts
}

} // namespace

MessageStory::MessageStory(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_steps(messageStepColumns()), m_title(alertingHeading({}, this)),
      m_sentences(alertingText({}, this)), m_notice(new AlertingNotice(this)),
      m_rule(addAction(icon(u"bell"_s), tr("Open rule"), this, [this] { Q_EMIT ruleWanted(m_message.rules.value(0)); })),
      m_arrived(changesCluster(addAction(icon(u"check"_s), tr("It has arrived"), this, [this] { settle(u"sent"_s); }))),
      m_resend(changesCluster(addAction(icon(u"send"_s), tr("Send again…"), this, [this] {
          m_notice->ask(tr("If the first one did arrive, the receiver gets it twice."), tr("Send again"), [this] { settle(u"resend"_s); });
      })))
{
    RowsView *steps = alertingTable(m_steps, tr("Timeline"), 3, {}, this);
    steps->setSortingEnabled(false);
    auto *buttons = new QHBoxLayout;
    addAlertingButtons(*buttons, {m_rule, m_arrived, m_resend});
    buttons->addStretch();
    auto *words = new QVBoxLayout;
    words->addWidget(m_title);
    words->addWidget(m_sentences);
    words->addWidget(m_notice);
    words->addStretch();
    words->addLayout(buttons);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 6, 0, 0);
    layout->addLayout(words, 2);
    layout->addWidget(steps, 3);
    showMessage({}, {});
}

void MessageStory::explain(const QString &nkey)
{
    if (std::exchange(m_wanted, nkey) != nkey) {
        m_notice->hide();
        showMessage({}, {});
    }
    if (nkey.isEmpty())
        return;
    m_client.ask<NotificationDetails>({.path = u"/api/alerting/notifications/"_s + inAlertingPath(nkey)}, this,
                                      [this, nkey](const Result<NotificationDetails> &message) {
                                          if (nkey != m_wanted)
                                              return;
                                          if (message)
                                              return askChanges(*message);
                                          m_sentences->setText(message.error().detail);
                                          Q_EMIT answered();
                                      });
}

void MessageStory::askChanges(const NotificationDetails &message)
{
    const auto show = [this, message](const Result<StateChangeList> &changes) {
        if (message.notification.nkey != m_wanted)
            return;
        showMessage(message, changes.value_or(StateChangeList()).transitions);
        Q_EMIT answered();
    };
    if (!isOfRule(message))
        return show({});
    const QString path =
        u"/api/alerting/history?limit=3&to=%1&rule="_s.arg(message.notification.decidedAt) + inAlertingPath(message.rules.first());
    m_client.ask<StateChangeList>({.path = path}, this, show);
}

void MessageStory::showMessage(const NotificationDetails &message, const std::vector<StateChange> &changes)
{
    m_message = message;
    const bool isNone = message.notification.nkey.isEmpty();
    QStringList sentences;
    std::ranges::transform(message.explanation, std::back_inserter(sentences), serverText);
    m_title->setText(isNone ? tr("Why?") : message.notification.title);
    m_sentences->setText(isNone ? tr("Choose a notification to see who sent it, and why the other nodes did not.") : sentences.join(u'\n'));
    m_steps.setRows(isNone ? std::vector<Row>() : messageStepRows(message, changes));
    m_rule->setEnabled(isOfRule(message));
    for (QAction *action : {m_arrived, m_resend})
        action->setEnabled(message.notification.state == "unknown"_L1);
}

void MessageStory::settle(const QString &as)
{
    const NotificationEntry &entry = m_message.notification;
    const ApiCall call = ApiCall::order("POST", u"/api/alerting/notifications/"_s + inAlertingPath(entry.nkey) + u"/settle"_s,
                                        jsonOf(NotificationSettlement{as}));
    runOrders(m_client, m_jobs, this, tr("Settle the message %1").arg(entry.title), {{entry.receiver, call}},
              [this](const OrderResults &results) {
                  m_notice->tellFailure(results);
                  Q_EMIT settled();
              });
}

} // namespace mdash::console

#include "moc_messagestory.cpp"
