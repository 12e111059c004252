#include "platform/cluster/messagerelay.h"

#include "platform/storage/tabledeclaration.h"

#include <QLoggingCategory>
#include <QUuid>

#include <algorithm>
#include <array>
#include <poll.h>
#include <pthread.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

const DeclaredTables liveMessageTables{{u"live_message"_s, Copied::Empty}};

Q_LOGGING_CATEGORY(lcRelay, "mdash.relay", QtInfoMsg)

namespace {

using SteadyClock = std::chrono::steady_clock;

const QString relayChannel = u"md_live"_s;
constexpr std::size_t mostWaiting = 200, mostWaitingBytes = 16u << 20;
constexpr std::size_t pieceBytes = 7'500;    // PostgreSQL takes less than 8,000
constexpr auto betweenNotifications = 20ms;  // many messages, one batch
constexpr auto betweenRows = 250ms;
constexpr auto eagerFor = 10s;               // after a message that came by a row
constexpr auto rowsKeptFor = 30s;
constexpr qint64 commitPatience = 1'000;     // ms, within which a row with a lower id may appear
constexpr qint64 lostHistory = 10'000;       // rows that a restored database may lack

DatabaseOptions withShortStatements(DatabaseOptions options)
{
    options.statementTimeout = 5s;
    return options;
}

/// Length of the first piece of @p text: no character of UTF-8 is cut.
std::size_t pieceLength(std::string_view text)
{
    std::size_t length = std::min(text.size(), pieceBytes);
    while (length < text.size() && (static_cast<unsigned char>(text[length]) & 0xC0u) == 0x80u)
        --length;
    return length;
}

std::string_view takeWord(std::string_view &rest, char end)
{
    const std::string_view word = rest.substr(0, rest.find(end));
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
    return word;
}

QString toText(std::string_view utf8)
{
    return QString::fromUtf8(utf8.data(), static_cast<qsizetype>(utf8.size()));
}

} // namespace

MessageRelay::MessageRelay(DatabaseOptions database, std::optional<RedisOptions> redis, Callback callback, std::function<bool()> isAwaited)
    : m_options(withShortStatements(std::move(database))), m_callback(std::move(callback)), m_isAwaited(std::move(isAwaited)),
      m_origin(QUuid::createUuid().toString(QUuid::WithoutBraces).toStdString())
{
    if (redis)
        m_redis = std::make_unique<RedisBell>(*std::move(redis), "messages");
}

MessageRelay::~MessageRelay()
{
    stop();
}

void MessageRelay::start()
{
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "relay");
        run();
    });
}

void MessageRelay::stop()
{
    m_isStopping = true;
    m_wakeup.ring();
    if (m_thread.joinable())
        m_thread.join();
}

void MessageRelay::send(std::string topic, std::string text)
{
    {
        const std::lock_guard lock(m_mutex);
        while (m_waiting.size() >= mostWaiting || (m_waitingBytes > mostWaitingBytes && !m_waiting.empty())) {
            auto older = std::ranges::find(m_waiting, topic, &Message::topic);
            if (older == m_waiting.end())
                older = m_waiting.begin();
            m_waitingBytes -= older->text.size();
            m_waiting.erase(older);
            ++m_lostCount;
        }
        m_waitingBytes += text.size();
        m_waiting.push_back({std::move(topic), std::move(text)});
    }
    m_wakeup.ring();
}

void MessageRelay::tell(qint64 newestRow)
{
    if (m_newestRow.exchange(newestRow) != newestRow)
        m_wakeup.ring();
}

void MessageRelay::run()
{
    while (!m_isStopping) {
        m_workedAt = SteadyClock::now();
        work();
        waitForWork();
    }
    m_database.reset();
}

void MessageRelay::work()
{
    if (m_redis)
        m_redis->keepConnected();
    if (const std::string batch = takeWaiting(); !batch.empty()) {
        if (const auto sent = sendBatch(batch); !sent)
            ++m_lostCount;
    }
    const qint64 newest = m_newestRow;
    if (m_readUpTo < 0 || newest < m_readUpTo - lostHistory)
        m_readUpTo = newest;
    const bool isEager = m_heardAt + eagerFor > m_workedAt && m_isAwaited();
    const qint64 read = m_readBeyond.empty() ? m_readUpTo : *m_readBeyond.rbegin();
    if ((newest > read || isEager) && isConnected())
        static_cast<void>(readRows());
    if (m_cleansAt && *m_cleansAt <= m_workedAt && isConnected() && removeOldRows())
        m_cleansAt.reset();
    if (notifies() && isConnected())
        takeNotifications(); // last: those that came with an answer make the socket ready no more
}

/// Says LISTEN once for each connection.
bool MessageRelay::isConnected()
{
    if (!m_database) {
        auto opened = Database::open(m_options);
        if (!opened)
            return false;
        m_database = *std::move(opened);
    }
    if (!notifies() || (m_listenedOpening == m_database->openings() && m_database->socket() >= 0))
        return true;
    if (!m_database->listen(relayChannel))
        return false;
    m_listenedOpening = m_database->openings();
    return true;
}

/// All that waits, a line each: topic, tabulator, text. The first line says who sends it.
std::string MessageRelay::takeWaiting()
{
    std::deque<Message> messages;
    {
        const std::lock_guard lock(m_mutex);
        messages.swap(m_waiting);
        m_waitingBytes = 0;
    }
    std::string batch;
    for (const Message &message : messages)
        batch += (batch.empty() ? m_origin + "\n" : std::string()) + message.topic + "\t" + message.text + "\n";
    return batch;
}

Result<void> MessageRelay::sendBatch(const std::string &batch)
{
    if (m_redis && m_redis->isConnected() && m_redis->ring(QByteArray::fromStdString(batch)))
        return {};
    if (!isConnected())
        return fail(ErrorCode::Unavailable, userText("cluster.databaseNotResponding", u"the database is not responding"_s));
    if (notifies())
        return notify(batch);
    if (!m_cleansAt)
        m_cleansAt = m_workedAt + rowsKeptFor;
    return m_database
        ->execute(u"INSERT INTO live_message (origin, body, created_at) VALUES (?, ?, DBNOW)"_s, {toText(m_origin), SqlValue::text(batch)})
        .map([](qint64) {});
}

/// In pieces, each with its sender, its place and "." if it is the last one. One transaction keeps them together.
Result<void> MessageRelay::notify(const std::string &batch)
{
    return m_database->transact([&](Transaction &) -> Result<void> {
        std::string_view rest = batch;
        for (int place = 0; !rest.empty(); ++place) {
            const std::string_view piece = rest.substr(0, pieceLength(rest));
            rest.remove_prefix(piece.size());
            const std::string payload = m_origin + " " + std::to_string(place) + (rest.empty() ? ". " : " ") + std::string(piece);
            if (auto done = m_database->forEach(u"SELECT pg_notify('md_live', ?)"_s, {SqlValue::text(payload)}, [](const Row &) {}); !done)
                return done;
        }
        return {};
    });
}

void MessageRelay::takeFromRedis()
{
    std::vector<QByteArray> batches;
    static_cast<void>(m_redis->take(&batches));
    for (const QByteArray &batch : batches)
        receive({batch.constData(), static_cast<std::size_t>(batch.size())});
}

void MessageRelay::takeNotifications()
{
    const auto pieces = m_database->takeNotifications();
    for (const QByteArray &piece : pieces.value_or(std::vector<QByteArray>()))
        takePiece({piece.constData(), static_cast<std::size_t>(piece.size())});
}

void MessageRelay::takePiece(std::string_view piece)
{
    const std::string origin(takeWord(piece, ' '));
    const std::string_view place = takeWord(piece, ' ');
    std::string &batch = m_pieces[origin];
    if (place.starts_with('0'))
        batch.clear(); // one before it may have lost its end
    batch += piece;
    if (!place.ends_with('.'))
        return;
    receive(batch);
    m_pieces.erase(origin);
}

/// Ids are given before rows are committed, so rows of the last second are read again for those that came between them.
Result<void> MessageRelay::readRows()
{
    const auto read = m_database->forEach(
        u"SELECT id, body, DBNOW - created_at FROM live_message WHERE id > ? ORDER BY id"_s, {m_readUpTo}, [this](const Row &row) {
            const qint64 id = row.integer(0);
            if (m_readBeyond.insert(id).second && receive(row.text(1).toStdString()))
                m_heardAt = m_workedAt;
            if (row.integer(2) > commitPatience)
                m_readUpTo = id;
        });
    m_readBeyond.erase(m_readBeyond.begin(), m_readBeyond.upper_bound(m_readUpTo));
    return read;
}

Result<void> MessageRelay::removeOldRows()
{
    const auto age = std::chrono::duration_cast<std::chrono::milliseconds>(rowsKeptFor).count();
    return m_database->execute(u"DELETE FROM live_message WHERE created_at <= SCANNOW - ?"_s, {static_cast<qint64>(age)}).map([](qint64) {});
}

/// False if this node sent it.
bool MessageRelay::receive(std::string_view batch)
{
    if (takeWord(batch, '\n') == m_origin)
        return false;
    while (!batch.empty()) {
        std::string_view line = takeWord(batch, '\n');
        const std::string_view topic = takeWord(line, '\t');
        m_callback(std::string(topic), std::string(line));
    }
    return true;
}

void MessageRelay::waitForWork()
{
    constexpr std::chrono::milliseconds redisCheck = 5s, reconnect = 1s, longest = 60s;
    std::chrono::milliseconds patience = m_redis ? redisCheck : longest;
    if (m_heardAt + eagerFor > m_workedAt && m_isAwaited())
        patience = betweenRows;
    const bool isDeaf = notifies() && (!m_database || m_database->socket() < 0);
    if (isDeaf)
        patience = std::min(patience, reconnect);
    if (m_cleansAt)
        patience = std::min(patience, std::max(reconnect, std::chrono::ceil<std::chrono::milliseconds>(*m_cleansAt - SteadyClock::now())));
    std::array<pollfd, 3> descriptors{pollfd{m_wakeup.descriptor(), POLLIN, 0},
                                      pollfd{notifies() && m_database ? m_database->socket() : -1, POLLIN, 0},
                                      pollfd{m_redis ? m_redis->descriptor() : -1, POLLIN, 0}};
    ::poll(descriptors.data(), descriptors.size(), static_cast<int>(patience.count()));
    m_wakeup.clear();
    if (descriptors[2].revents != 0)
        takeFromRedis();
    const bool writesRows = !notifies() && !(m_redis && m_redis->isConnected());
    if (!m_isStopping)
        std::this_thread::sleep_until(m_workedAt + (writesRows ? betweenRows : betweenNotifications));
}

} // namespace mdash
