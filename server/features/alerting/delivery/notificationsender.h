#pragma once

#include "features/alerting/delivery/deliveryattempt.h"
#include "features/alerting/delivery/deliverymetrics.h"
#include "features/alerting/delivery/notificationoutlet.h"
#include "features/alerting/integrations/serviceclient.h"
#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/cluster/bootclock.h"
#include "platform/cluster/workmonitor.h"
#include "platform/crypto/digest.h"
#include "platform/net/egress.h"
#include "platform/net/mailer.h"

#include <condition_variable>
#include <list>
#include <mutex>
#include <set>
#include <thread>

namespace mdash {

class AttemptRecorder;

/// Called on the sender's thread with ambiguous results before the bodies leave, which a failure prevents, and again with the results.
using AttemptListener = std::function<Result<void>(const std::vector<FinishedAttempt> &)>;

/// All dependencies must outlive the sender.
struct SenderDependencies
{
    DatabaseOptions database;
    QString owner; // "node id/incarnation"
    QString dataFolder;
    EgressOptions egress;
    Mailer &mailer;
    const Clock &clock;
    const BootClock &boot;
    DeliveryMetrics &metrics;
    std::function<QFuture<Result<std::string>>(const QString &url)> imageAt;
    ReceiverTimeouts timeouts{};
    Secret secretKey{QByteArray("-")}; // the cluster's; keeps credentials from being guessed from stored pauses
    std::function<void()> onProgress = [] {}; // called on the sender's thread when attempts have ended
    AttemptListener onAttempts{};
    std::function<void(int change)> countInProgress = [](int) {}; // attempts whose result is not journalled yet
    std::shared_ptr<WorkMonitor> work = std::make_shared<WorkMonitor>();
};

/// Delivers claimed notifications. A request body is released only after the database has recorded that it may arrive. One thread with its
/// own database connection records progress, and network I/O runs on other threads. A hanging or failing receiver is limited to a few
/// in-flight notifications, so that it does not delay others. Thread-safe.
class NotificationSender final : public NotificationOutlet
{
public:
    explicit NotificationSender(SenderDependencies deps);
    ~NotificationSender() override;
    NotificationSender(const NotificationSender &) = delete;
    NotificationSender &operator=(const NotificationSender &) = delete;

    [[nodiscard]] UserText unsendableReason(const Integration &integration) const override;
    [[nodiscard]] SendSlots currentSlots() override;
    [[nodiscard]] bool isSending(const std::string &idempotencyKey) const override;
    [[nodiscard]] DeliveryJournal &journal() override { return m_journal; }
    void send(const std::vector<Order> &orders) override;

    /// Waits briefly for in-flight notifications, then aborts the rest. Other nodes take them over.
    void stop();

private:
    /// The attempts that wait for the database thread, by the step that they have completed.
    struct Work
    {
        DeliveryAttempts accepted, connected, ended;
        bool isLast = false;
    };
    /// What is the same for all notifications of an integration.
    struct CheckedIntegration
    {
        UserText problem;
        std::string rateLimitKey; // empty if it depends on the notification
    };
    using CheckedIntegrations = std::map<const Integration *, CheckedIntegration>;

    [[nodiscard]] DeliveryAttemptPtr accept(const Order &order, CheckedIntegrations &checked);
    /// Also computes what can fail because of the notification's content.
    [[nodiscard]] DeliveryAttemptPtr attemptFor(const Order &order, const Integration &integration, bool usesDefaultText,
                                                CheckedIntegrations &checked) const;
    void post(DeliveryAttempts Work::*step, const DeliveryAttempts &attempts);
    void requestArming(const DeliveryAttemptPtr &attempt);
    void explainAbort(DeliveryAttempt &attempt) const;
    void end(const DeliveryAttemptPtr &attempt, SendOutcome outcome);

    // On the database thread:
    void run();
    [[nodiscard]] Work waitForWork(bool isIdle);
    void begin(AttemptRecorder &recorder, const DeliveryAttempts &attempts);
    /// Returns false while the notification waits for its image or its turn.
    bool dispatch(const DeliveryAttemptPtr &attempt);
    void dispatchStarted();
    void transmit(const DeliveryAttemptPtr &attempt);
    void sendRequests(const DeliveryAttemptPtr &attempt);
    void sendMail(const DeliveryAttemptPtr &attempt);
    void releaseBodies(AttemptRecorder &recorder, const DeliveryAttempts &attempts);
    void record(AttemptRecorder &recorder, const DeliveryAttempts &ended);

    /// Lets slow e-mail deliveries reach the sender for as long as it exists.
    struct Link
    {
        std::mutex mutex; // lock before m_mutex
        NotificationSender *sender = nullptr;
    };

    const SenderDependencies m_deps;
    const std::shared_ptr<Link> m_link = std::make_shared<Link>();
    DeliveryJournal m_journal;
    const HmacKey m_targetKey{deriveKey(m_deps.secretKey, "notification pauses")};
    std::list<DeliveryAttemptPtr> m_started; // not yet dispatched; used only by the database thread

    mutable std::mutex m_mutex; // guards the members below
    std::condition_variable m_changed;
    Work m_work;
    SendSlots m_slots;
    std::multiset<std::string> m_sending; // idempotency keys
    const std::shared_ptr<std::atomic<bool>> m_isStopping = std::make_shared<std::atomic<bool>>(false); // no more bodies are released
    Egress m_egress;
    const ServiceClient m_client{m_egress, m_deps.timeouts};
    std::thread m_thread;
};

} // namespace mdash
