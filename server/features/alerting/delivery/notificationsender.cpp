#include "features/alerting/delivery/notificationsender.h"

#include "base/failpoint.h"
#include "features/alerting/delivery/attemptrecorder.h"
#include "features/alerting/delivery/notificationwork.h"
#include "features/alerting/integrations/alertmail.h"
#include "features/alerting/integrations/configerror.h"
#include "features/alerting/integrations/notificationpayload.h"
#include "features/alerting/integrations/serviceexchange.h"
#include "platform/work/stuckthreads.h"

#include <QLoggingCategory>

#include <pthread.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

Q_LOGGING_CATEGORY(lcNotify, "mdash.notify")

namespace mdash {
namespace {

constexpr Millis recorderPollInterval = 250ms;
constexpr Millis imageTimeout = 3s, imagePollInterval = 20ms;
constexpr Millis quickResponse = 250ms, maxWaitForTurn = 3s, batchingTime = 20ms;
constexpr Millis gracePeriod = 5s; // for in-flight notifications when the node stops
constexpr Millis maxArmingTime = 3s; // a receiver that waited longer for the body is not to blame for a broken connection

/// Receivers on the same host must not wait for each other's connections.
EgressOptions withoutHostLimit(EgressOptions options)
{
    options.maxConnectionsPerHost = SendSlots::maxOpen;
    return options;
}

SendSlots::Outcome slotOutcomeOf(const DeliveryAttempt &attempt)
{
    if (attempt.isAborted || attempt.skipped != DeliveryAttempt::Skipped::No)
        return SendSlots::Outcome::NotAttempted;
    const DeliveryReport &report = attempt.outcome.report;
    if (report.result != DeliveryResult::Delivered)
        return SendSlots::Outcome::Failed;
    // Outage mode must be able to end its attempts at short notice.
    const bool isQuick = report.armedAt && report.endedAt - *report.armedAt <= quickResponse && !attempt.message.isInOutage;
    return isQuick ? SendSlots::Outcome::DeliveredQuickly : SendSlots::Outcome::Delivered;
}

} // namespace

NotificationSender::NotificationSender(SenderDependencies deps)
    : m_deps(std::move(deps)), m_journal(m_deps.dataFolder, m_deps.clock), m_egress(withoutHostLimit(m_deps.egress)),
      m_thread([this] { run(); })
{
    m_link->sender = this;
}

NotificationSender::~NotificationSender()
{
    stop();
}

UserText NotificationSender::unsendableReason(const Integration &integration) const
{
    return integrationConfigError(integration, m_deps.mailer.isOn());
}

SendSlots NotificationSender::currentSlots()
{
    const std::lock_guard lock(m_mutex);
    m_slots.removeIdle(m_deps.boot.now());
    return m_slots;
}

bool NotificationSender::isSending(const std::string &idempotencyKey) const
{
    const std::lock_guard lock(m_mutex);
    return m_sending.contains(idempotencyKey);
}

void NotificationSender::send(const std::vector<Order> &orders)
{
    DeliveryAttempts accepted;
    CheckedIntegrations checked;
    m_deps.countInProgress(static_cast<int>(orders.size()));
    for (const Order &order : orders) {
        if (DeliveryAttemptPtr attempt = accept(order, checked))
            accepted.push_back(std::move(attempt));
    }
    post(&Work::accepted, accepted);
}

DeliveryAttemptPtr NotificationSender::attemptFor(const Order &order, const Integration &integration, bool usesDefaultText,
                                                  CheckedIntegrations &checked) const
{
    ClaimedNotification message = order.message;
    if (usesDefaultText)
        message.payload = payloadWithDefaultText(message.payload, *order.config, integration);
    auto attempt = std::make_shared<DeliveryAttempt>(std::move(message), integration, order.config->templates, m_deps.boot.now());
    if (!checked.contains(&integration))
        checked[&integration] = {unsendableReason(integration), rateLimitKey(integration)};
    const CheckedIntegration &known = checked[&integration];
    if (!known.problem.isEmpty() || !attempt->outgoing.urlProblem().isEmpty())
        return attempt;
    attempt->hasFixedTarget = !known.rateLimitKey.empty();
    if (const std::string key = attempt->hasFixedTarget ? known.rateLimitKey : rateLimitKey(attempt->outgoing); !key.empty())
        attempt->target = m_targetKey.sign(key).toHex().toStdString();
    return attempt;
}

/// Returns null if the attempt has already ended.
DeliveryAttemptPtr NotificationSender::accept(const Order &order, CheckedIntegrations &checked)
{
    const ClaimedNotification &message = order.message;
    const Integration *integration = findIntegration(*order.config, message.integrationUid).second;
    const auto prepared =
        integration
            ? withDefaultTextAsFallback(message, [&](bool isDefault) { return attemptFor(order, *integration, isDefault, checked); })
            : fail(ErrorCode::NotFound,
                   userText("notifications.integrationRemoved", u"the integration was removed from its contact point"_s));
    auto attempt =
        prepared ? *prepared : std::make_shared<DeliveryAttempt>(message, Integration(), order.config->templates, m_deps.boot.now());
    {
        const std::lock_guard lock(m_mutex);
        attempt->isClaimedAhead = m_slots.isBusy({message.orgId, message.integrationUid});
        m_slots.take({message.orgId, message.integrationUid}, attempt->isMail());
        m_sending.insert(message.idempotencyKey);
        m_deps.metrics.open.Set(m_slots.open());
    }
    static_cast<void>(failPoint(FailPoint::NotifyClaimed));
    const auto endAs = [&](DeliveryResult result, const UserText &detail) {
        end(attempt, {{.result = result, .detail = detail}});
        return nullptr;
    };
    if (m_journal.has(message.idempotencyKey))
        return endAs(DeliveryResult::Delivered, userText("notifications.alreadyDelivered", u"it had already been delivered"_s));
    if (!prepared)
        return endAs(prepared.error().messageId == workFailed ? DeliveryResult::NotDelivered : DeliveryResult::Rejected,
                     prepared.error().detail);
    const OutgoingNotification &outgoing = attempt->outgoing;
    for (const UserText &problem :
         UserTextList{checked[integration].problem, outgoing.payload()[renderingFailureField].text(), outgoing.urlProblem()}) {
        if (!problem.isEmpty())
            return endAs(DeliveryResult::Rejected, problem);
    }
    return attempt;
}

void NotificationSender::begin(AttemptRecorder &recorder, const DeliveryAttempts &attempts)
{
    const auto prepared = recorder.prepare(attempts);
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (attempt->skipped != DeliveryAttempt::Skipped::No) {
            end(attempt, attempt->outcome);
        } else if (!prepared) {
            end(attempt, {{.detail = prepared.error().detail}});
        } else {
            // Drawing the image may be what ended an abandoned attempt.
            static_cast<void>(attempt->work.attempt([&] {
                if (attempt->outgoing.wantsImage() && attempt->message.attempt == 0 && attempt->message.abandonedAttempts == 0)
                    attempt->image = m_deps.imageAt(QString::fromStdString(attempt->outgoing.imageUrl()));
            }));
            m_started.push_back(attempt);
        }
    }
}

bool NotificationSender::dispatch(const DeliveryAttemptPtr &attempt)
{
    if (!attempt->image.isFinished() && m_deps.boot.now() - attempt->startedAt < imageTimeout)
        return false;
    const SendSlots::Key key{attempt->message.orgId, attempt->message.integrationUid};
    std::unique_lock lock(m_mutex);
    if (attempt->isClaimedAhead && (*m_isStopping || !m_slots.isQuick(key) || m_deps.boot.now() - attempt->startedAt > maxWaitForTurn)) {
        lock.unlock();
        attempt->skipped = DeliveryAttempt::Skipped::Returned;
        end(attempt, {});
        return true;
    }
    if (!m_slots.start(key))
        return false;
    attempt->isDispatched = true;
    lock.unlock();
    transmit(attempt);
    return true;
}

void NotificationSender::transmit(const DeliveryAttemptPtr &attempt)
{
    const auto work = attempt->work.withFailurePath([link = m_link, weak = std::weak_ptr(attempt)](const Error &error) {
        const std::lock_guard lock(link->mutex);
        if (const auto failed = weak.lock(); failed && link->sender)
            link->sender->end(
                failed, {{.result = failed->isArmed() ? DeliveryResult::Ambiguous : DeliveryResult::NotDelivered, .detail = error.detail}});
    });
    const auto sendWith = [&](std::string image) {
        attempt->outgoing.image = std::move(image);
        workFailPoint(FailPoint::WorkNotification);
        attempt->isMail() ? sendMail(attempt) : sendRequests(attempt);
    };
    if (attempt->image.resultCount() == 0 || !work.attempt([&] { sendWith(attempt->image.result().value_or(std::string())); }))
        work.run([&] { sendWith({}); });
}

void NotificationSender::dispatchStarted()
{
    m_started.remove_if([this](const DeliveryAttemptPtr &attempt) { return dispatch(attempt); });
}

void NotificationSender::sendRequests(const DeliveryAttemptPtr &attempt)
{
    ServiceRequests requests = serviceRequests(attempt->outgoing);
    if (requests.empty())
        return end(attempt, {{.result = DeliveryResult::Delivered,
                              .detail = userText("notifications.nothingToSend", u"nothing to send with the integration's settings"_s)}});
    const std::weak_ptr weak = attempt;
    attempt->gate = std::make_shared<BodyGate>(
        [this, weak] {
            if (const auto alive = weak.lock())
                requestArming(alive);
        },
        [this, weak] {
            const auto alive = weak.lock();
            return alive && alive->mayWrite(m_deps.boot.now());
        });
    requests.front().gate = attempt->gate;
    for (EgressRequest &request : requests)
        request.isUnwanted = m_isStopping;
    m_client.deliver(
        {attempt, &attempt->outgoing}, std::move(requests), [attempt] { return attempt->isArmed(); },
        [this, attempt](SendOutcome outcome) { end(attempt, std::move(outcome)); });
}

void NotificationSender::sendMail(const DeliveryAttemptPtr &attempt)
{
    const auto withSender = [link = m_link](const std::function<void(NotificationSender &)> &job) {
        const std::lock_guard lock(link->mutex);
        if (link->sender)
            job(*link->sender);
        return link->sender != nullptr;
    };
    const auto mayWrite = [withSender, attempt] {
        if (attempt->connectedAt.load() == TimePoint() && withSender([&](NotificationSender &sender) { sender.requestArming(attempt); }))
            attempt->armingEnded.get_future().wait();
        bool isAllowed = false;
        withSender([&](NotificationSender &sender) { isAllowed = attempt->isArmed() && attempt->mayWrite(sender.m_deps.boot.now()); });
        return isAllowed;
    };
    sendAlertMails(m_deps.mailer, attempt->outgoing, mayWrite, [withSender, attempt](const SendOutcome &outcome) {
        withSender([&](NotificationSender &sender) { sender.end(attempt, outcome); });
    });
}

void NotificationSender::post(DeliveryAttempts Work::*step, const DeliveryAttempts &attempts)
{
    {
        const std::lock_guard lock(m_mutex);
        std::ranges::copy(attempts, std::back_inserter(m_work.*step));
    }
    m_changed.notify_all();
}

/// Called on a network thread when the headers have been sent.
void NotificationSender::requestArming(const DeliveryAttemptPtr &attempt)
{
    attempt->connectedAt = attempt->databaseTime(m_deps.boot.now());
    post(&Work::connected, {attempt});
}

void NotificationSender::releaseBodies(AttemptRecorder &recorder, const DeliveryAttempts &attempts)
{
    if (!*m_isStopping)
        recorder.arm(attempts);
    for (const DeliveryAttemptPtr &attempt : attempts) {
        if (!attempt->gate)
            attempt->armingEnded.set_value();
        else if (attempt->isArmed())
            attempt->gate->open();
        else
            attempt->gate->reject();
    }
    m_egress.resume();
}

/// Replaces the network's error if this node caused it.
void NotificationSender::explainAbort(DeliveryAttempt &attempt) const
{
    DeliveryReport &report = attempt.outcome.report;
    if (report.result == DeliveryResult::Delivered || report.result == DeliveryResult::Rejected || attempt.outcome.pause > 0ms)
        return;
    const TimePoint connectedAt = attempt.connectedAt;
    if (*m_isStopping || (connectedAt > TimePoint() && !report.armedAt && report.endedAt - connectedAt > maxArmingTime))
        attempt.isAborted = true;
    if (!attempt.isAborted)
        return;
    report.reason = {};
    report.detail = *m_isStopping
                        ? userText("notifications.abortedByShutdown", u"the node aborted the attempt because it was shutting down"_s)
                        : userText("notifications.abortedWithoutLease",
                                   u"the node aborted the attempt because it could not renew its lease in the database in time"_s);
}

/// Callable from any thread.
void NotificationSender::end(const DeliveryAttemptPtr &attempt, SendOutcome outcome)
{
    if (attempt->hasEnded.exchange(true))
        return;
    const Millis now = m_deps.boot.now();
    attempt->outcome = std::move(outcome);
    DeliveryReport &report = attempt->outcome.report;
    if (report.result == DeliveryResult::Rejected && attempt->isArmed() && !attempt->outgoing.image.empty())
        report.result = DeliveryResult::NotDelivered; // perhaps because of its image, which the next attempt omits
    report.armedAt = attempt->isArmed() ? std::optional(attempt->armedAt.load()) : std::nullopt;
    report.endedAt = attempt->databaseTime(now);
    explainAbort(*attempt);
    const SendSlots::Key key{attempt->message.orgId, attempt->message.integrationUid};
    const std::lock_guard lock(m_mutex);
    if (attempt->isDispatched)
        m_slots.stop(key);
    m_slots.release(key, attempt->isMail(), slotOutcomeOf(*attempt), now);
    if (attempt->hasFixedTarget && attempt->outcome.pause > 0ms)
        m_slots.pause(key, now + std::min(attempt->outcome.pause, AttemptRecorder::pauseCheckInterval));
    m_deps.metrics.open.Set(m_slots.open());
    m_work.ended.push_back(attempt);
    m_changed.notify_all();
}

void NotificationSender::record(AttemptRecorder &recorder, const DeliveryAttempts &ended)
{
    if (!ended.empty())
        m_deps.onProgress(); // their slots are free
    const DeliveryAttempts complete = recorder.record(ended);
    for (const DeliveryAttemptPtr &attempt : complete) {
        const std::lock_guard lock(m_mutex);
        m_sending.erase(m_sending.find(attempt->message.idempotencyKey));
    }
    if (!complete.empty())
        m_deps.onProgress(); // their groups may be waiting
}

NotificationSender::Work NotificationSender::waitForWork(bool isIdle)
{
    std::unique_lock lock(m_mutex);
    const auto hasWork = [this] { return !m_work.accepted.empty() || !m_work.connected.empty() || !m_work.ended.empty() || m_work.isLast; };
    if (isIdle)
        m_changed.wait(lock, hasWork);
    else
        m_changed.wait_for(lock, m_started.empty() ? recorderPollInterval : imagePollInterval, hasWork);
    if (!m_started.empty()) // in a storm, a short wait for the rest of a batch saves its commit
        m_changed.wait_for(lock, batchingTime, [this] { return std::ssize(m_work.connected) >= m_slots.started(); });
    return std::exchange(m_work, {});
}

void NotificationSender::run()
{
    pthread_setname_np(pthread_self(), "alert-sending");
    watchThisThread("alert sending");
    AttemptRecorder recorder(m_deps, m_journal);
    for (;;) {
        const Work work = waitForWork(recorder.isIdle());
        noteThreadProgress();
        recorder.renew();
        if (!work.connected.empty())
            releaseBodies(recorder, work.connected);
        dispatchStarted(); // they connect while the results are stored
        record(recorder, work.ended); // before new attempts begin, so that they see the pauses
        if (!work.accepted.empty())
            begin(recorder, work.accepted);
        dispatchStarted();
        if (work.isLast)
            return;
    }
}

void NotificationSender::stop()
{
    if (!m_thread.joinable())
        return;
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, gracePeriod, [this] { return m_slots.open() == 0; });
    }
    *m_isStopping = true; // requests are aborted and their results recorded; e-mails continue detached
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, [this] { return m_slots.open() == m_slots.openMails(); });
    lock.unlock();
    {
        const std::lock_guard link(m_link->mutex);
        m_link->sender = nullptr;
    }
    lock.lock();
    m_work.isLast = true;
    lock.unlock();
    m_changed.notify_all();
    m_thread.join();
}

} // namespace mdash
