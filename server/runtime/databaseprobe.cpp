#include "runtime/databaseprobe.h"

#include "platform/storage/schemastore.h"
#include "platform/storage/sqlfailure.h"

#include <QLoggingCategory>

#include <algorithm>
#include <filesystem>
#include <unistd.h>

using namespace std::chrono_literals;

Q_LOGGING_CATEGORY(lcProbe, "mdash.database", QtInfoMsg)

namespace mdash {

namespace {

constexpr auto betweenQuestions = 1'000ms; // more than from one round of the cluster thread to the next, so that those suffice
constexpr auto betweenTries = 50ms; // the connection's own back-off decides when one is made
// A database that has always been slow is no outage: the time it gets grows with its answers. The first question gets the most,
// because it also opens the connection, while the starting node opens all its others.
constexpr auto shortestPatience = 1'000ms;
constexpr auto longestPatience = 5'000ms;

/// SQLite goes on writing heartbeats into the room that its log has, long after a dashboard would fit.
bool isDiskFull(const QString &file)
{
    constexpr std::uintmax_t leastRoom = 256u << 10;
    std::error_code error;
    const auto space = std::filesystem::space(file.toStdString(), error);
    return !error && space.capacity > 0 && (geteuid() == 0 ? space.free : space.available) < leastRoom;
}

DatabaseOptions optionsOfProbe(DatabaseOptions options)
{
    options.isProbe = options.probesWrites = true;
    return options;
}

} // namespace

DatabaseProbe::DatabaseProbe(const DatabaseOptions &options, QString clusterId, std::function<void()> onAnswered)
    : m_options(optionsOfProbe(options)), m_clusterId(std::move(clusterId)), m_gate(*m_options.gate), m_onAnswered(std::move(onAnswered)),
      m_patience(longestPatience), m_watching([this] { watch(); }), m_asking([this] { run(); })
{
}

DatabaseProbe::~DatabaseProbe()
{
    m_gate.stop();
    m_asking.join();
    {
        const std::lock_guard lock(m_mutex);
        m_isStopping = true;
    }
    m_wake.notify_one();
    m_watching.join();
}

void DatabaseProbe::run()
{
    bool answers = true;
    quint64 doubts = 0;
    do {
        doubts = m_gate.doubts();
        const bool before = std::exchange(answers, ask(doubts));
        if (answers != before)
            qCWarning(lcProbe) << (answers ? "the database is responding again" : "the database is not responding");
        if (answers) {
            m_gate.answered(doubts);
            m_onAnswered();
        } else {
            m_gate.silent(doubts);
        }
    } while (m_gate.waitForDoubt(doubts, answers ? betweenQuestions : betweenTries));
    m_database.reset();
}

/// Fails only if the connection does.
Result<void> DatabaseProbe::checkCluster()
{
    const auto state = SchemaStore(*m_database).state();
    if (state ? state->clusterId != m_clusterId : state.error().messageId == databaseEmptied)
        m_gate.isForeign = true;
    return state || m_database->socket() >= 0 ? Result<void>() : tl::unexpected(state.error());
}

bool DatabaseProbe::ask(quint64 doubts)
{
    const Instant begun = std::chrono::steady_clock::now();
    {
        const std::lock_guard lock(m_mutex);
        m_doubts = doubts;
        m_deadline = begun + m_patience;
    }
    m_wake.notify_one();
    if (!m_database) {
        if (auto opened = Database::open(m_options))
            m_database = *std::move(opened);
    }
    Result<void> pinged = m_database ? m_database->ping() : tl::unexpected(toError(SqlFailure::ConnectionLost));
    if (pinged && m_options.kind != DatabaseKind::Sqlite && !m_clusterId.isEmpty() &&
        m_checked != std::pair(doubts, m_database->openings())) {
        {
            const std::lock_guard lock(m_mutex);
            m_deadline = std::chrono::steady_clock::now() + 2 * m_patience; // the statement may have to be prepared
        }
        m_wake.notify_one();
        if ((pinged = checkCluster()))
            m_checked = {doubts, m_database->openings()};
    }
    const bool answers = pinged.has_value();
    m_isReadOnly = !answers && pinged.error().detail == toError(SqlFailure::ReadOnly).detail;
    const std::lock_guard lock(m_mutex);
    m_deadline.reset();
    if (answers) {
        const auto took = std::chrono::ceil<std::chrono::milliseconds>(std::chrono::steady_clock::now() - begun);
        m_patience = std::clamp<std::chrono::milliseconds>(4 * took, shortestPatience, longestPatience);
    }
    return answers;
}

void DatabaseProbe::watchWrites()
{
    m_gate.writes.tick();
    if (m_options.kind == DatabaseKind::Sqlite && isDiskFull(m_options.path))
        m_gate.writes.recordFull();
}

void DatabaseProbe::watch()
{
    std::unique_lock lock(m_mutex);
    while (!m_isStopping) {
        const auto deadline = m_deadline;
        const auto isOver = [&] { return m_isStopping || m_deadline != deadline; };
        if (!deadline) {
            m_wake.wait(lock, isOver);
        } else if (!m_wake.wait_until(lock, *deadline, isOver)) {
            m_deadline.reset();
            const bool wasOpen = m_gate.isOpen();
            m_patience = std::min<std::chrono::milliseconds>(2 * m_patience, longestPatience);
            m_gate.silent(m_doubts); // under the lock, so that an answer that comes now opens the gate afterwards
            if (wasOpen)
                qCWarning(lcProbe) << "closed all database connections, because a health check timed out";
        }
    }
}

} // namespace mdash
