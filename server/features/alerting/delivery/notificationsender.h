#pragma once

#include "features/alerting/delivery/deliveryjournal.h"
#include "features/alerting/delivery/deliverymetrics.h"
#include "features/alerting/integrations/serviceclient.h"
#include "features/alerting/outbox/outboxstore.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/cluster/bootclock.h"
#include "platform/net/egress.h"
#include "platform/net/mailer.h"

#include <condition_variable>
#include <deque>
#include <future>
#include <list>
#include <mutex>
#include <set>
#include <thread>

namespace mdash {

struct SendOutcome;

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
};

/// Delivers claimed notifications. A request body is released only after the database has recorded that it may arrive. One thread with its
/// own database connection records progress, and network I/O runs on other threads. A hanging or failing receiver is limited to a few
/// in-flight notifications, so that it does not delay others. Thread-safe.
class NotificationSender
{
public:
    explicit NotificationSender(SenderDependencies deps);
    ~NotificationSender();
    NotificationSender(const NotificationSender &) = delete;
    NotificationSender &operator=(const NotificationSender &) = delete;

    /// The reason why @p integration cannot send as configured, or empty if it can.
    [[nodiscard]] UserText unsendableReason(const Integration &integration) const;
    /// Whether a notification for the integration would be sent immediately.
    [[nodiscard]] bool hasCapacity(const QString &integrationUid, const std::string &type) const;
    /// The integrations that have no free capacity.
    [[nodiscard]] QStringList busyIntegrations() const;

    /// @p templates are the organisation's templates.
    void send(const ClaimedNotification &message, const Integration &integration, const TemplateLibrary::Files &templates = {});
    /// Fails a claimed notification permanently with @p reason.
    void failPermanently(const ClaimedNotification &message, const QString &reason);
    /// Writes deliveries that only the journal contains to the database.
    Result<void> replayJournal(Database &database);

    /// Waits briefly for in-flight notifications, then aborts the rest. Other nodes take them over.
    void stop();

private:
    struct Sending;
    using SendingPtr = std::shared_ptr<Sending>;
    struct Event
    {
        SendingPtr sending;
        std::optional<DeliveryReport> report; // nullopt: the attempt is about to start, or to release its body
    };
    /// The state of an integration's receiver.
    struct Receiver
    {
        int open = 0;
        bool isMail = false;
        bool isFailing = false; // the last notification was not delivered
        Millis timeout{30'000};
    };

    [[nodiscard]] int openMails() const; // requires m_mutex

    void begin(const SendingPtr &sending);
    [[nodiscard]] bool isLeftToOthers(Database &database, OrgId orgId);
    /// Returns false while the notification waits for its image.
    bool dispatch(const SendingPtr &sending);
    void sendRequests(const SendingPtr &sending);
    void sendMail(const SendingPtr &sending);
    void post(Event event);
    void end(const SendingPtr &sending, SendOutcome outcome);
    [[nodiscard]] bool hasCapacityFor(const Receiver &receiver, bool isMail) const; // requires m_mutex

    void run();
    void arm(Sending &sending);
    void resolveGate(Sending &sending, bool mayProceed);
    void record(const SendingPtr &sending, const DeliveryReport &report);
    Result<void> store(const Sending &sending, const DeliveryReport &report);
    void count(const Sending &sending, const DeliveryReport &report, bool isOwned);
    [[nodiscard]] TimePoint databaseTime(const Sending &sending) const;
    [[nodiscard]] Database *connection();

    /// Lets slow e-mail deliveries reach the sender for as long as it exists.
    struct Link
    {
        std::mutex mutex; // lock before m_mutex
        NotificationSender *sender = nullptr;
    };

    const SenderDependencies m_deps;
    const std::shared_ptr<Link> m_link = std::make_shared<Link>();
    DeliveryJournal m_journal;

    // Used only by the database thread:
    std::unique_ptr<Database> m_database;
    std::unique_ptr<OutboxStore> m_outbox;
    std::deque<Event> m_unstored; // results not yet written to the database
    std::list<SendingPtr> m_started; // started but not yet dispatched
    std::set<OrgId> m_leftToOthers; // organisations whose alerts go only to external Alertmanagers
    Millis m_leftToOthersUntil{0};

    mutable std::mutex m_mutex; // guards the members below
    std::condition_variable m_changed;
    std::deque<Event> m_events;
    std::map<QString, Receiver> m_receivers; // by integration
    int m_openCount = 0;
    bool m_isOver = false; // nothing is in flight any more
    const std::shared_ptr<std::atomic<bool>> m_isStopping = std::make_shared<std::atomic<bool>>(false); // no more bodies are released
    Egress m_egress;
    const ServiceClient m_client{m_egress};
    std::thread m_thread;
};

} // namespace mdash
