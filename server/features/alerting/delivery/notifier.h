#pragma once

#include "features/alerting/delivery/groupflusher.h"
#include "features/alerting/delivery/messagesender.h"

namespace mdash {

/// What a node knows that decides.
struct NotifierMeans
{
    FlushNode node; // room and what can be sent are the sender's
    const BootClock &boot;
    DeliveryMetrics &metrics;
};

/// Looks once in a while what is due: decides what is told of groups, and takes messages that wait or whose node is late. One thread, with
/// the connection of that thread.
class Notifier
{
public:
    static constexpr Millis interval{1'000};
    static constexpr Millis hold{10'000}; // of unbroken connection, before messages of other nodes are taken
    static constexpr Millis clockJump{2'000}, suspension{38'000}; // a database's clock that jumped ends leases too early

    Notifier(Database &database, MessageSender &sender, NotifierMeans means);

    /// One look. True if there is more to do at once. Fails if the database is away; call again later.
    Result<bool> run();

private:
    Result<void> recover();
    Result<bool> flushDue(const GroupFlusher::DueGroups &due);
    Result<void> postpone(const std::string &groupId, const Error &error);
    Result<bool> takeDue(qint64 databaseTime);
    Result<void> take(const std::vector<WaitingMessage> &messages);
    Result<void> send(const ClaimedMessage &message);
    [[nodiscard]] bool takesOver(qint64 databaseTime);

    Database &m_database;
    MessageSender &m_sender;
    const NotifierMeans m_means;
    GroupFlusher m_flusher;
    OutboxStore m_outbox;
    int m_openings = 0; // of the connection
    std::optional<Millis> m_healthySince; // by the boot clock; none before the first look, and after a failure
    std::optional<qint64> m_databaseLead; // of its clock before the boot clock, ms
    Millis m_suspendedTo{0};
    bool m_hasRecovered = false;
    std::pair<std::string, int> m_refused; // a group, and how often in a row its flush found the database unavailable
};

} // namespace mdash
