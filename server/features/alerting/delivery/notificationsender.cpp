#include "features/alerting/delivery/notificationsender.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "features/alerting/integrations/alertmail.h"
#include "features/alerting/integrations/forwardingstore.h"
#include "features/alerting/integrations/receiptsstore.h"
#include "features/alerting/integrations/serviceexchange.h"
#include "features/operations/compatibility/compatibilitystore.h"
#include "platform/cluster/clockjumpguard.h"

#include <QLoggingCategory>

#include <pthread.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

Q_LOGGING_CATEGORY(lcNotify, "mdash.notify")

namespace mdash {
namespace {

constexpr Millis connectTimeout = 3s, guardTimeout = 5s;
constexpr Millis minTimeout = 30s, maxTimeout = 120s;
static_assert(connectTimeout + minTimeout + guardTimeout == ClockJumpGuard::takeoverPause);
constexpr int maxOpen = 50, maxPerReceiver = 8, maxMails = 4;
constexpr Millis storeRetryDelay = 1s;
constexpr Millis imageTimeout = 3s, imagePollInterval = 20ms;
static_assert(imageTimeout + connectTimeout < OutboxStore::claimDuration);
constexpr Millis gracePeriod = 5s; // for in-flight notifications when the node stops

} // namespace

/// An in-flight notification. Passed between its network thread and the sender's database thread.
struct NotificationSender::Sending
{
    Sending(const ClaimedNotification &claim, const Integration &integration, const TemplateLibrary::Files &templates, Millis now)
        : outgoing(claim, integration, templates), startedAt(now)
    {}

    OutgoingNotification outgoing;
    const ClaimedNotification &message = outgoing.claim;
    const Millis startedAt; // by the boot clock
    Millis timeout{}; // from the first byte of the body to the response
    bool hasStarted = false, isShadowed = false;
    std::atomic<TimePoint> armedAt{TimePoint()}; // by the database's clock; valid if isArmed()
    /// Whether the request body was released.
    [[nodiscard]] bool isArmed() const { return armedAt.load() > TimePoint(); }
    std::shared_ptr<BodyGate> gate; // for an HTTP request
    Behaviour behaviour = Behaviour::Current; // read for e-mail only
    std::promise<bool> mayStart; // for an e-mail
    std::string receipt; // produced by this attempt
    QFuture<Result<std::string>> image; // finished without a result if no image is wanted
};

NotificationSender::NotificationSender(SenderDependencies deps)
    : m_deps(std::move(deps)), m_journal(m_deps.dataFolder, m_deps.clock), m_egress(m_deps.egress), m_thread([this] { run(); })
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

bool NotificationSender::hasCapacityFor(const Receiver &receiver, bool isMail) const
{
    if (m_openCount >= maxOpen || receiver.open >= (receiver.isFailing ? 1 : maxPerReceiver))
        return false;
    return !isMail || openMails() < maxMails;
}

int NotificationSender::openMails() const
{
    int mails = 0;
    for (const auto &[uid, receiver] : m_receivers)
        mails += receiver.isMail ? receiver.open : 0;
    return mails;
}

bool NotificationSender::hasCapacity(const QString &integrationUid, const std::string &type) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_receivers.find(integrationUid);
    return hasCapacityFor(found == m_receivers.end() ? Receiver() : found->second, type == "email");
}

QStringList NotificationSender::busyIntegrations() const
{
    const std::lock_guard lock(m_mutex);
    QStringList busy;
    for (const auto &[uid, receiver] : m_receivers) {
        if (!hasCapacityFor(receiver, receiver.isMail))
            busy.append(uid);
    }
    return busy;
}

void NotificationSender::send(const ClaimedNotification &message, const Integration &integration, const TemplateLibrary::Files &templates)
{
    const auto sending = std::make_shared<Sending>(message, integration, templates, m_deps.boot.now());
    {
        const std::lock_guard lock(m_mutex);
        Receiver &receiver = m_receivers[integration.uid];
        receiver.isMail = integration.type == "email";
        sending->timeout = receiver.timeout;
        ++receiver.open;
        m_deps.metrics.open.Set(++m_openCount);
    }
    static_cast<void>(failPoint(FailPoint::NotifyClaimed));
    if (m_journal.has(message.idempotencyKey))
        end(sending, {{.result = DeliveryResult::Delivered,
                       .detail = userText("notifications.alreadyDelivered", u"it had already been delivered"_s)}});
    else if (const UserText problem = unsendableReason(integration); !problem.isEmpty())
        end(sending, {{.result = DeliveryResult::Rejected, .detail = problem}});
    else if (const QString ofUrl = sending->outgoing.urlProblem(); !ofUrl.isEmpty())
        end(sending, {{.result = DeliveryResult::Rejected, .detail = ofUrl}});
    else
        post({sending, std::nullopt});
}

void NotificationSender::failPermanently(const ClaimedNotification &message, const QString &reason)
{
    const auto sending = std::make_shared<Sending>(message, Integration(), TemplateLibrary::Files(), m_deps.boot.now());
    post({sending, DeliveryReport{.result = DeliveryResult::Rejected, .detail = reason}});
}

bool NotificationSender::isLeftToOthers(Database &database, OrgId orgId)
{
    if (const Millis now = m_deps.boot.now(); now >= m_leftToOthersUntil) {
        m_leftToOthersUntil = now + 2s;
        m_leftToOthers.clear();
        for (const AlertmanagerSource &source : ForwardingStore(database).sources().value_or(std::vector<AlertmanagerSource>())) {
            if (source.receivesAlertsExclusively())
                m_leftToOthers.insert(source.orgId);
        }
    }
    return m_leftToOthers.contains(orgId);
}

/// Runs on the database thread, because the request may depend on stored data.
void NotificationSender::begin(const SendingPtr &sending)
{
    sending->hasStarted = true;
    OutgoingNotification &outgoing = sending->outgoing;
    Database *database = connection();
    if (!database)
        return end(sending, {{.detail = userText("notifications.databaseUnavailable", u"the database is unavailable"_s)}});
    sending->isShadowed = isLeftToOthers(*database, outgoing.claim.orgId);
    if (sending->isShadowed)
        return end(sending, {});
    auto receipt =
        ReceiptsStore(*database).find(outgoing.claim, outgoing.settings.type().type == "slack" && outgoing.settings.isOn("editInPlace"));
    if (!receipt)
        return end(sending, {{.detail = receipt.error().detail}});
    outgoing.receipt = *std::move(receipt);
    if (outgoing.settings.type().type == "email") {
        const auto behaviour = CompatibilityStore(*database).behaviour();
        if (!behaviour)
            return end(sending, {{.detail = behaviour.error().detail}});
        sending->behaviour = *behaviour;
    }
    if (outgoing.wantsImage() && outgoing.claim.attempt == 0)
        sending->image = m_deps.imageAt(QString::fromStdString(outgoing.imageUrl()));
    if (!dispatch(sending))
        m_started.push_back(sending);
}

bool NotificationSender::dispatch(const SendingPtr &sending)
{
    if (!sending->image.isFinished() && m_deps.boot.now() - sending->startedAt < imageTimeout)
        return false;
    if (sending->image.resultCount() > 0)
        sending->outgoing.image = sending->image.result().value_or(std::string());
    if (sending->outgoing.settings.type().type == "email")
        sendMail(sending);
    else
        sendRequests(sending);
    return true;
}

void NotificationSender::sendRequests(const SendingPtr &sending)
{
    ServiceRequests requests = serviceRequests(sending->outgoing);
    if (requests.empty())
        return end(sending, {{.result = DeliveryResult::Delivered,
                              .detail = userText("notifications.nothingToSend", u"nothing to send with the integration's settings"_s)}});
    sending->gate = std::make_shared<BodyGate>([this, weak = std::weak_ptr(sending)] {
        if (auto still = weak.lock())
            post({std::move(still), std::nullopt});
    });
    requests.front().gate = sending->gate;
    for (EgressRequest &request : requests) {
        const bool counts = request.gate != nullptr;
        request.connectTimeout = connectTimeout;
        request.timeout = connectTimeout + sending->timeout;
        request.isUnwanted = m_isStopping;
        m_client.send(std::move(request), sending->outgoing.settings, [this, sending, counts](const Result<EgressResponse> &response) {
            if (counts)
                end(sending, serviceOutcome(sending->outgoing, response, sending->isArmed()));
        });
    }
}

void NotificationSender::sendMail(const SendingPtr &sending)
{
    const auto withSender = [link = m_link](const std::function<void(NotificationSender &)> &job) {
        const std::lock_guard lock(link->mutex);
        if (link->sender)
            job(*link->sender);
        return link->sender != nullptr;
    };
    const auto mayStart = [withSender, sending] {
        if (sending->isArmed())
            return true;
        return withSender([&](NotificationSender &sender) {
                   sender.post({sending, std::nullopt});
               }) &&
               sending->mayStart.get_future().get();
    };
    sendAlertMails(m_deps.mailer, sending->outgoing, sending->behaviour, mayStart, [withSender, sending](const SendOutcome &outcome) {
        withSender([&](NotificationSender &sender) { sender.end(sending, outcome); });
    });
}

void NotificationSender::post(Event event)
{
    {
        const std::lock_guard lock(m_mutex);
        m_events.push_back(std::move(event));
    }
    m_changed.notify_all();
}

/// Callable from any thread.
void NotificationSender::end(const SendingPtr &sending, SendOutcome outcome)
{
    DeliveryReport &report = outcome.report;
    sending->receipt = std::move(outcome.receipt);
    if (report.result == DeliveryResult::Rejected && sending->isArmed() && !sending->outgoing.image.empty())
        report.result = DeliveryResult::NotDelivered; // perhaps because of its image, which the next attempt omits
    report.armedAt = sending->isArmed() ? std::optional(sending->armedAt.load()) : std::nullopt;
    report.endedAt = databaseTime(*sending);
    {
        const std::lock_guard lock(m_mutex);
        Receiver &receiver = m_receivers[sending->message.integrationUid];
        const bool hasArrived = report.result == DeliveryResult::Delivered;
        receiver.isFailing = !hasArrived && !sending->isShadowed;
        if (report.isTimeout && report.armedAt)
            receiver.timeout = std::min(receiver.timeout * 2, maxTimeout);
        else if (hasArrived && report.armedAt && report.endedAt - *report.armedAt < minTimeout / 2)
            receiver.timeout = minTimeout;
        --receiver.open;
        m_deps.metrics.open.Set(--m_openCount);
        m_events.push_back({sending, std::move(report)});
    }
    m_changed.notify_all();
}

TimePoint NotificationSender::databaseTime(const Sending &sending) const
{
    return sending.message.claimedAt + (m_deps.boot.now() - sending.startedAt);
}

void NotificationSender::run()
{
    pthread_setname_np(pthread_self(), "alert-sending");
    std::unique_lock lock(m_mutex);
    for (;;) {
        const auto isWoken = [this] { return !m_events.empty() || m_isOver; };
        if (m_unstored.empty() && m_started.empty())
            m_changed.wait(lock, isWoken);
        else
            m_changed.wait_for(lock, m_started.empty() ? storeRetryDelay : imagePollInterval, isWoken);
        std::deque<Event> events;
        events.swap(m_events);
        const bool isOver = m_isOver;
        lock.unlock();
        for (const Event &event : events) {
            if (event.report)
                record(event.sending, *event.report);
            else if (event.sending->hasStarted)
                arm(*event.sending);
            else
                begin(event.sending);
        }
        m_started.remove_if([this](const SendingPtr &sending) { return dispatch(sending); });
        std::deque<Event> unstored;
        unstored.swap(m_unstored);
        for (Event &event : unstored) {
            if (!m_unstored.empty() || !store(*event.sending, *event.report)) // the database is still unavailable
                m_unstored.push_back(std::move(event));
        }
        if (isOver) {
            m_outbox.reset();
            m_database.reset();
            return;
        }
        lock.lock();
    }
}

/// Returns null while the database is unreachable.
Database *NotificationSender::connection()
{
    if (m_database)
        return m_database.get();
    auto opened = Database::open(m_deps.database);
    if (!opened)
        return nullptr;
    m_database = *std::move(opened);
    m_outbox = std::make_unique<OutboxStore>(*m_database, m_deps.owner);
    return m_database.get();
}

/// Called after the headers have been sent. Releases the body only if that has been recorded in the database and enough of the lease
/// remains.
void NotificationSender::arm(Sending &sending)
{
    static_cast<void>(failPoint(FailPoint::NotifyConnected));
    const Millis requestedAt = m_deps.boot.now(), lease = connectTimeout + sending.timeout + guardTimeout;
    const bool isArmed = !*m_isStopping && connection() && m_outbox->arm(sending.message, lease).value_or(false);
    if (!isArmed || m_deps.boot.now() - requestedAt > connectTimeout)
        return resolveGate(sending, false);
    sending.armedAt = databaseTime(sending);
    static_cast<void>(failPoint(FailPoint::NotifyArmed));
    resolveGate(sending, true);
}

void NotificationSender::resolveGate(Sending &sending, bool mayProceed)
{
    if (!sending.gate)
        return sending.mayStart.set_value(mayProceed);
    if (mayProceed)
        sending.gate->open();
    else
        sending.gate->reject();
    m_egress.resume();
}

void NotificationSender::record(const SendingPtr &sending, const DeliveryReport &report)
{
    if (report.result == DeliveryResult::Delivered) {
        if (const auto recorded = m_journal.add(sending->message.idempotencyKey, sending->message.fence); !recorded) {
            m_deps.metrics.journalErrors.Increment();
            qCWarning(lcNotify).noquote() << "cannot write to the delivery journal; the delivery is recorded in the database only:"
                                          << recorded.error().detail;
        }
        static_cast<void>(failPoint(FailPoint::NotifyAnswered));
    }
    if (!store(*sending, report))
        m_unstored.push_back({sending, report});
    else if (report.result == DeliveryResult::Delivered)
        static_cast<void>(failPoint(FailPoint::NotifyStored));
}

/// Fails only if a later retry may succeed.
Result<void> NotificationSender::store(const Sending &sending, const DeliveryReport &report)
{
    if (!connection())
        return fail(ErrorCode::Unavailable, userText("notifications.databaseUnavailable", u"the database is unavailable"_s));
    Result<void> recorded;
    if (sending.isShadowed)
        recorded = ForwardingStore(*m_database).markShadowed(sending.message);
    else if (!sending.receipt.empty()) // stored first, because the next notification may follow immediately
        recorded = ReceiptsStore(*m_database).write(sending.message, sending.receipt);
    if (!recorded && recorded.error().code == ErrorCode::Unavailable)
        return recorded;
    if (sending.isShadowed)
        return {};
    const auto isOwned = m_outbox->finish(sending.message, report);
    if (!isOwned && isOwned.error().code == ErrorCode::Unavailable)
        return tl::unexpected(isOwned.error());
    if (!isOwned)
        qCCritical(lcNotify).noquote() << "the delivery result of notification" << QString::fromStdString(sending.message.idempotencyKey)
                                       << "could not be stored:" << isOwned.error().detail;
    count(sending, report, isOwned.value_or(false));
    return {};
}

void NotificationSender::count(const Sending &sending, const DeliveryReport &report, bool isOwned)
{
    DeliveryMetrics &metrics = m_deps.metrics;
    if (!isOwned)
        metrics.fenced.Increment();
    if (report.result == DeliveryResult::Delivered) {
        metrics.sent.Increment();
        metrics.decideToSent.Observe(std::chrono::duration<double>(report.endedAt - sending.message.decidedAt).count());
        return;
    }
    metrics.failed.Increment();
    if (report.result == DeliveryResult::Rejected)
        metrics.failedPermanently.Increment();
    if (report.result == DeliveryResult::Ambiguous)
        (sending.message.isAtMostOnce ? metrics.unknown : metrics.possibleDuplicates).Increment();
    qCWarning(lcNotify).noquote() << "notification not delivered"
                                  << "integration" << sending.message.integrationUid << "message"
                                  << QString::fromStdString(sending.message.idempotencyKey) << "reason" << report.detail;
}

Result<void> NotificationSender::replayJournal(Database &database)
{
    OutboxStore outbox(database, m_deps.owner);
    for (const auto &[idempotencyKey, entry] : m_journal.entries())
        TRY(outbox.finishDelivered(idempotencyKey, entry.fence));
    return {};
}

void NotificationSender::stop()
{
    if (!m_thread.joinable())
        return;
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, gracePeriod, [this] { return m_openCount == 0; });
    }
    *m_isStopping = true; // requests are aborted and their results recorded; e-mails continue detached
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, [this] { return m_openCount == openMails(); });
    lock.unlock();
    {
        const std::lock_guard link(m_link->mutex);
        m_link->sender = nullptr;
    }
    lock.lock();
    m_isOver = true;
    lock.unlock();
    m_changed.notify_all();
    m_thread.join();
}

} // namespace mdash
