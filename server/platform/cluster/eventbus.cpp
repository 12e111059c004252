#include "platform/cluster/eventbus.h"

#include "platform/cluster/lostcommits.h"
#include "platform/storage/dialect.h"

#include <QLoggingCategory>
#include <QRandomGenerator>

#include <array>
#include <future>
#include <poll.h>
#include <pthread.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

Q_LOGGING_CATEGORY(lcEvents, "mdash.events", QtInfoMsg)

namespace {

constexpr auto sureInterval = 5'000ms;   // something wakes us
constexpr auto unsureInterval = 850ms;   // nothing does, and nobody tells us
constexpr auto toldFor = 1'000ms;        // the word of who asks anyway
constexpr auto betweenLooks = 50ms;      // many commits, one look
constexpr auto echoPatience = 1'000ms;   // of LISTEN, heard on one connection what another says
constexpr auto betweenEchoes = 60'000ms; // where none came: the pooler may be gone, or the machine was only slow
constexpr auto startPatience = 3 * echoPatience;
const QString channel = u"md"_s;

qint64 steadyMs()
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

/// So that many nodes do not ask at one moment.
int jitterPercent()
{
    return QRandomGenerator::global()->bounded(90, 111);
}

} // namespace

EventBus::EventBus(DatabaseOptions database, std::optional<RedisOptions> redis) : m_options(std::move(database))
{
    if (redis)
        m_redis = std::make_unique<RedisBell>(*std::move(redis));
}

EventBus::~EventBus()
{
    stop();
}

void EventBus::stop()
{
    m_isStopping = true;
    m_wakeup.ring();
    if (m_thread.joinable())
        m_thread.join();
}

void EventBus::start()
{
    m_caughtUpAt = steadyMs();
    // What the node reads after this call must not be older than the first event that it gets.
    const auto waitEnd = std::chrono::steady_clock::now() + startPatience;
    std::promise<void> firstLook;
    const std::future<void> hasLooked = firstLook.get_future();
    m_thread = std::thread([this, waitEnd, firstLook = std::move(firstLook)]() mutable {
        pthread_setname_np(pthread_self(), "events");
        const bool isInTime = look() && std::chrono::steady_clock::now() < waitEnd;
        firstLook.set_value();
        while (!isInTime && !m_isStopping && !look())
            waitForBell();
        if (!isInTime && !m_isStopping)
            apply({.lostPlace = true});
        run();
    });
    hasLooked.wait_until(waitEnd);
}

void EventBus::announce(qint64 id)
{
    m_announced = id;
    m_wakeup.ring();
}

void EventBus::tell(qint64 newest)
{
    m_toldAt = steadyMs();
    if (newest == m_position)
        m_caughtUpAt = m_toldAt.load();
    else
        m_wakeup.ring();
}

std::chrono::milliseconds EventBus::age() const
{
    return std::chrono::milliseconds(std::max<qint64>(0, steadyMs() - m_caughtUpAt));
}

std::chrono::milliseconds EventBus::lag() const
{
    const auto inTime = interval() * 2;
    return age() > inTime ? age() : 0ms;
}

std::chrono::milliseconds EventBus::interval() const
{
    const bool isTold = steadyMs() - m_toldAt < toldFor.count();
    return m_isBellSure || isTold ? sureInterval : unsureInterval;
}

void EventBus::run()
{
    qint64 unread = 0; // the newest event that this node has committed since it last read the log
    while (!m_isStopping) {
        if (m_redis)
            m_redis->keepConnected();
        const qint64 announced = m_announced.exchange(0);
        unread = std::max(unread, announced);
        if (announced > 0 && m_redis)
            m_redis->ring(QByteArray::number(announced));
        m_lookedAt = std::chrono::steady_clock::now();
        if (look()) {
            m_caughtUpAt = steadyMs();
            if (unread <= m_position || recordLostCommits(*m_database, u"a change that this node made"_s))
                unread = 0;
        }
        m_isRedisAway = m_redis && !m_redis->isConnected();
        m_isBellSure = isListening() || (m_redis && m_redis->isConnected());
        waitForBell();
    }
    m_log.reset();
    m_database.reset();
}

/// True if every event of this moment is known.
bool EventBus::look()
{
    if (!m_database) {
        auto opened = Database::open(m_options);
        if (!opened)
            return false;
        m_database = *std::move(opened);
        m_log = std::make_unique<EventLog>(*m_database);
    }
    listen();
    return readAll();
}

bool EventBus::readAll()
{
    for (;;) {
        const auto batch = m_log->read();
        if (!batch)
            return false;
        apply(*batch);
        if (!batch->hasMore)
            return true;
    }
}

bool EventBus::isListening() const
{
    return m_database && m_database->socket() >= 0 && m_heardOpening == m_database->openings();
}

/// LISTEN, once for each connection, before the log is read: what is committed later is heard.
void EventBus::listen()
{
    if (!m_database->dialect().hasNotify() || isListening() || std::chrono::steady_clock::now() < m_listensAgainAt)
        return;
    if (!m_database->listen(channel))
        return;
    const auto hears = hearsItself();
    if (!hears || m_isStopping)
        return; // says nothing of poolers: the database is away, or has no connection left
    if (*hears)
        m_heardOpening = m_database->openings();
    else
        m_listensAgainAt = std::chrono::steady_clock::now() + betweenEchoes;
    if (m_isListenSwallowed.exchange(!*hears) == !*hears)
        return;
    if (*hears)
        qCWarning(lcEvents) << "LISTEN/NOTIFY works again";
    else
        qCWarning(lcEvents) << "LISTEN/NOTIFY does not work, probably because of a pooler in transaction mode; polling for events "
                               "about once a second instead";
}

/// Whether a notification of another connection comes through.
Result<bool> EventBus::hearsItself()
{
    const auto other = Database::open(m_options);
    if (!other)
        return tl::unexpected(other.error());
    if (const auto said = (*other)->forEach(u"SELECT pg_notify('md', '')"_s, {}, [](const Row &) {}); !said)
        return tl::unexpected(said.error());
    const auto until = std::chrono::steady_clock::now() + echoPatience;
    while (std::chrono::steady_clock::now() < until && !m_isStopping) {
        const auto heard = m_database->takeNotifications();
        if (!heard)
            return tl::unexpected(heard.error());
        if (!heard->empty())
            return true;
        pollfd descriptor{m_database->socket(), POLLIN, 0};
        ::poll(&descriptor, 1, static_cast<int>(betweenLooks.count()));
    }
    return false;
}

void EventBus::apply(const EventBatch &batch)
{
    if (batch.lostPlace) {
        ++m_resyncCount;
        qCWarning(lcEvents) << "cluster events were lost or too many are pending; reloading all state"
                            << "position" << m_log->position();
        for (const auto &resync : m_resyncs)
            resync();
    }
    for (const ReceivedEvent &event : batch.events) {
        for (const QString &topic : {event.topic, QString()}) {
            const auto [first, last] = m_callbacks.equal_range(topic);
            for (auto it = first; it != last; ++it)
                it->second(event);
        }
        m_position = event.id;
    }
    m_position = m_log->position();
}

/// Whether the database notified us, or is lost.
bool EventBus::wasNotified()
{
    if (!isListening())
        return false;
    const auto heard = m_database->takeNotifications();
    return !heard || !heard->empty();
}

void EventBus::waitForBell()
{
    const int percent = jitterPercent();
    bool rang = wasNotified(); // one that came with a row of the last look makes the socket ready no more
    while (!rang && !m_isStopping) {
        const auto until = m_lookedAt + interval() * percent / 100;
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now());
        if (left <= 0ms)
            return;
        const auto patience = std::min<std::chrono::milliseconds>(left, unsureInterval); // who told us may have fallen silent
        std::array<pollfd, 3> descriptors{pollfd{m_wakeup.descriptor(), POLLIN, 0}, pollfd{isListening() ? m_database->socket() : -1, POLLIN, 0},
                                          pollfd{m_redis ? m_redis->descriptor() : -1, POLLIN, 0}};
        ::poll(descriptors.data(), descriptors.size(), static_cast<int>(patience.count()));
        rang = descriptors[0].revents != 0;
        m_wakeup.clear();
        if (descriptors[1].revents != 0)
            rang = wasNotified() || rang;
        if (descriptors[2].revents != 0)
            rang = m_redis->take() || rang;
    }
    if (!m_isStopping)
        std::this_thread::sleep_until(m_lookedAt + betweenLooks);
}

} // namespace mdash
