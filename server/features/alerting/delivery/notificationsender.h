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

/// What a node sends with. All of it outlives the sender.
struct SenderMeans
{
    DatabaseOptions database;
    QString owner; // "node id/incarnation"
    QString dataFolder;
    EgressOptions egress;
    Mailer &mailer;
    const Clock &clock;
    const BootClock &boot;
    DeliveryMetrics &metrics;
    std::function<QFuture<Result<std::string>>(const QString &url)> pictureAt;
};

/// Brings claimed messages to their receivers. A message's body is let go only after the database knows that it may arrive. One thread with
/// a connection of its own notes what happens; the network has others. A receiver that hangs or fails has few messages under way at a time,
/// so that others do not wait for it. Thread-safe.
class MessageSender
{
public:
    explicit MessageSender(SenderMeans means);
    ~MessageSender();
    MessageSender(const MessageSender &) = delete;
    MessageSender &operator=(const MessageSender &) = delete;

    /// Why nobody can send by @p integration as it is set up; empty if one can.
    [[nodiscard]] QString whyUnsendable(const Integration &integration) const;
    /// Whether a message of @p integration would go at once.
    [[nodiscard]] bool hasRoom(const QString &integrationUid, const std::string &type) const;
    /// Those that have no room.
    [[nodiscard]] QStringList busyIntegrations() const;

    /// @p templates are those of the organisation.
    void send(const ClaimedMessage &message, const Integration &integration, const TemplateLibrary::Files &templates = {});
    /// A message that was claimed and cannot be sent, since @p reason.
    void giveUp(const ClaimedMessage &message, const QString &reason);
    /// Notes in the database what was delivered and only the journal knows.
    Result<void> replayJournal(Database &database);

    /// Waits a moment for what is under way; then the rest ends, and other nodes go on with it.
    void stop();

private:
    struct Sending;
    using SendingPtr = std::shared_ptr<Sending>;
    struct Event
    {
        SendingPtr sending;
        std::optional<DeliveryReport> report; // none: it is to begin, or has, and its body is about to leave
    };
    /// What is known of an integration's receiver.
    struct Receiver
    {
        int open = 0;
        bool isMail = false;
        bool isTroubled = false; // the last message did not arrive
        Millis patience{30'000};
    };

    [[nodiscard]] int openMails() const; // with m_mutex

    void begin(const SendingPtr &sending);
    [[nodiscard]] bool isLeftToOthers(Database &database, OrgId orgId);
    /// False while it waits for its picture.
    bool dispatch(const SendingPtr &sending);
    void sendRequests(const SendingPtr &sending);
    void sendMail(const SendingPtr &sending);
    void post(Event event);
    void end(const SendingPtr &sending, SendOutcome outcome);
    [[nodiscard]] bool hasRoomFor(const Receiver &receiver, bool isMail) const; // with m_mutex

    void run();
    void arm(Sending &sending);
    void answer(Sending &sending, bool mayGo);
    void note(const SendingPtr &sending, const DeliveryReport &report);
    Result<void> store(const Sending &sending, const DeliveryReport &report);
    void count(const Sending &sending, const DeliveryReport &report, bool isOurs);
    [[nodiscard]] qint64 databaseTime(const Sending &sending) const;
    [[nodiscard]] Database *connection();

    /// How mails that the mail server is slow with find the sender, as long as there is one.
    struct Link
    {
        std::mutex mutex; // taken before m_mutex
        MessageSender *sender = nullptr;
    };

    const SenderMeans m_means;
    const std::shared_ptr<Link> m_link = std::make_shared<Link>();
    DeliveryJournal m_journal;

    // The noting thread's own:
    std::unique_ptr<Database> m_database;
    std::unique_ptr<OutboxStore> m_outbox;
    std::deque<Event> m_unstored; // results that the database has not taken yet
    std::list<SendingPtr> m_begun; // and not yet dispatched
    std::set<OrgId> m_leftToOthers; // their alerts go to external Alertmanagers only
    Millis m_leftToOthersUntil{0};

    mutable std::mutex m_mutex; // guards what follows
    std::condition_variable m_changed;
    std::deque<Event> m_events;
    std::map<QString, Receiver> m_receivers; // by integration
    int m_openCount = 0;
    bool m_isOver = false; // nothing is under way any more
    const std::shared_ptr<std::atomic<bool>> m_isEnding = std::make_shared<std::atomic<bool>>(false); // no body is let go any more
    Egress m_egress;
    const ServiceClient m_client{m_egress};
    std::thread m_thread;
};

} // namespace mdash
