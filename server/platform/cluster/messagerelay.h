#pragma once

#include "platform/cluster/redisbell.h"
#include "platform/cluster/wakeup.h"
#include "platform/storage/database.h"

#include <atomic>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <thread>

namespace mdash {

/// Carries messages that need not survive to the other nodes, past the table of events: through Redis where there is one, else as
/// notifications of PostgreSQL, else by rows of `live_message`, which a node reads once it is told of new ones. Each node's messages
/// keep their order. What comes faster than it can be sent, or while the database is away, is lost, the newest of each topic last.
/// One thread with a connection of its own; without messages it asks nothing.
class MessageRelay
{
public:
    /// On the relay's thread; must be quick.
    using Callback = std::function<void(const std::string &topic, const std::string &text)>;

    /// @p isAwaited says whether anybody here waits for messages: then rows are read four times a second while there are some.
    MessageRelay(DatabaseOptions database, std::optional<RedisOptions> redis, Callback callback, std::function<bool()> isAwaited);
    ~MessageRelay();
    MessageRelay(const MessageRelay &) = delete;
    MessageRelay &operator=(const MessageRelay &) = delete;

    void start();
    /// After the callback under way; nothing is called any more.
    void stop();

    // Any thread:
    /// @p topic has no white space and @p text no line breaks.
    void send(std::string topic, std::string text);
    /// The newest row of `live_message` by the word of somebody who asks the database anyway.
    void tell(qint64 newestRow);
    [[nodiscard]] qint64 lostCount() const { return m_lostCount; }

private:
    /// A pooler would swallow notifications.
    [[nodiscard]] bool notifies() const { return m_options.kind == DatabaseKind::Postgres && !*m_options.isPooled; }
    struct Message
    {
        std::string topic, text;
    };
    void run();
    void work();
    [[nodiscard]] bool isConnected();
    [[nodiscard]] std::string takeWaiting();
    [[nodiscard]] Result<void> sendBatch(const std::string &batch);
    Result<void> notify(const std::string &batch);
    void takeFromRedis();
    void takeNotifications();
    void takePiece(std::string_view piece);
    Result<void> readRows();
    Result<void> removeOldRows();
    bool receive(std::string_view batch);
    void waitForWork();

    const DatabaseOptions m_options;
    const Callback m_callback;
    const std::function<bool()> m_isAwaited;
    const std::string m_origin; // of this process

    // The thread's own
    std::unique_ptr<RedisBell> m_redis;
    std::unique_ptr<Database> m_database;
    int m_listenedOpening = 0;                   // of the connection that LISTEN was said on
    std::map<std::string, std::string> m_pieces; // by origin: what has come of a batch
    qint64 m_readUpTo = -1;                      // all rows up to this one were read, or are older than this node
    std::set<qint64> m_readBeyond;               // rows after it: others may be committed between them
    std::chrono::steady_clock::time_point m_workedAt{}, m_heardAt{};
    std::optional<std::chrono::steady_clock::time_point> m_cleansAt;

    Wakeup m_wakeup;
    std::atomic<bool> m_isStopping = false;
    std::atomic<qint64> m_newestRow = 0, m_lostCount = 0;
    std::mutex m_mutex;
    std::deque<Message> m_waiting; // guarded by m_mutex
    std::size_t m_waitingBytes = 0;
    std::thread m_thread;
};

} // namespace mdash
