#include "features/alerting/delivery/notifier.h"

#include "base/try.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcNotify)

namespace mdash {
namespace {

/// Flush times often coincide with evaluation times. This delay gets the results of that evaluation into the notification, whichever node
/// is faster.
constexpr Millis recordingTime{400};

NotifierDependencies withSender(NotifierDependencies deps, NotificationSender &sender)
{
    deps.node.unsendableReason = [&sender](const Integration &integration) { return sender.unsendableReason(integration); };
    deps.node.hasCapacity = [&sender](const Integration &integration) { return sender.hasCapacity(integration.uid, integration.type); };
    return deps;
}

} // namespace

Notifier::Notifier(Database &database, NotificationSender &sender, NotifierDependencies deps)
    : m_database(database), m_sender(sender), m_deps(withSender(std::move(deps), sender)), m_flusher(database, m_deps.node),
      m_outbox(database, m_deps.node.owner)
{}

Result<bool> Notifier::run()
{
    if (m_openings != m_database.openings()) { // the connection was lost in the meantime, perhaps in a failover
        m_openings = m_database.openings();
        m_healthySince.reset();
        m_hasRecovered = false;
    }
    const auto isMore = processDue();
    if (!isMore)
        m_healthySince.reset();
    return isMore;
}

Result<bool> Notifier::processDue()
{
    TRY(recover());
    const GroupFlusher::DueGroups due = TRY(m_flusher.findDue(recordingTime));
    const bool hasMoreGroups = TRY(flushDue(due));
    const bool hasMoreMessages = TRY(claimDue(due.now));
    return hasMoreGroups || hasMoreMessages;
}

/// Runs before anything else: records this node's journalled deliveries and takes over the claims of its previous incarnations.
Result<void> Notifier::recover()
{
    if (!m_healthySince)
        m_healthySince = m_deps.boot.now();
    if (m_hasRecovered)
        return {};
    TRY(m_sender.replayJournal(m_database));
    const auto messages = TRY(m_outbox.findOfPreviousIncarnations());
    m_hasRecovered = messages.size() < OutboxStore::maxFound;
    return claim(messages);
}

Result<bool> Notifier::flushDue(const GroupFlusher::DueGroups &due)
{
    m_deps.metrics.oldestPending.Set(due.groups.empty() ? 0 : std::chrono::duration<double>(due.groups.front().lateBy).count());
    for (const auto &[groupId, lateBy] : due.groups) {
        const auto flushed = m_flusher.flush(groupId);
        if (!flushed) {
            TRY(postpone(groupId, flushed.error()));
            continue;
        }
        if (m_rejected.first == groupId)
            m_rejected = {};
        if (!*flushed)
            continue;
        m_deps.metrics.decided.Increment((*flushed)->decided);
        m_deps.metrics.superseded.Increment((*flushed)->superseded);
        m_deps.metrics.failedPermanently.Increment((*flushed)->unsendable);
        for (const ClaimedNotification &message : (*flushed)->messages)
            TRY(send(message));
    }
    return due.groups.size() == GroupFlusher::maxDue;
}

/// Moves a group whose flush failed behind the others. A statement that always times out also looks like an unavailable database, so that
/// counts as the group's failure from the third time on.
Result<void> Notifier::postpone(const std::string &groupId, const Error &error)
{
    constexpr int maxRejections = 3;
    if (error.code == ErrorCode::Unavailable) {
        m_rejected = {groupId, m_rejected.first == groupId ? m_rejected.second + 1 : 1};
        if (m_rejected.second < maxRejections)
            return tl::unexpected(error);
    }
    return m_flusher.postpone(groupId, error).map([&](Millis pause) {
        m_deps.metrics.flushFailures.Increment();
        qCCritical(lcNotify).noquote() << "failed to flush alert group"
                                       << "group" << QString::fromStdString(groupId) << "retry_seconds" << pause.count() / 1'000 << "reason"
                                       << error.detail;
    });
}

bool Notifier::mayTakeOver(TimePoint databaseTime)
{
    const Millis now = m_deps.boot.now();
    return m_clockJumps.allowsTakeover(databaseTime, now) && m_healthySince && now - *m_healthySince >= minHealthyTime;
}

Result<bool> Notifier::claimDue(TimePoint databaseTime)
{
    const auto due = TRY(m_outbox.findDue(m_sender.busyIntegrations(), mayTakeOver(databaseTime)));
    return claim(due).map([&] { return due.size() == OutboxStore::maxFound; });
}

Result<void> Notifier::claim(const std::vector<PendingNotification> &messages)
{
    for (const PendingNotification &waiting : messages) {
        if (m_sender.busyIntegrations().contains(waiting.integrationUid))
            continue;
        const auto claimed = TRY(m_outbox.claim(waiting));
        if (!claimed)
            continue;
        if (waiting.state != NotificationState::Queued)
            (waiting.state == NotificationState::Sending ? m_deps.metrics.armedTakeOvers : m_deps.metrics.takeOvers).Increment();
        const auto sent = send(*claimed);
        if (!sent && sent.error().code == ErrorCode::Unavailable)
            return sent;
        if (!sent) // the claim expires, and the notification is then retried
            qCCritical(lcNotify).noquote() << "failed to send notification"
                                           << "nkey" << QString::fromStdString(claimed->idempotencyKey) << "reason" << sent.error().detail;
    }
    return {};
}

/// Uses the current URL and credentials, so that a correction also applies to queued notifications.
Result<void> Notifier::send(const ClaimedNotification &message)
{
    return m_deps.node.configOf(message.orgId, message.configVersion).map([&](const NotificationConfigPtr &config) {
        if (const Integration *integration = findIntegration(*config, message.integrationUid).second)
            m_sender.send(message, *integration, config->templates);
        else
            m_sender.failPermanently(message,
                                     userText("notifications.integrationRemoved", u"the integration was removed from its contact point"_s));
    });
}

} // namespace mdash
