#include "runtime/databaseprobe.h"

#include "base/runningtime.h"
#include "platform/storage/certificateexpiry.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/serverchoice.h"
#include "platform/storage/sqlfailure.h"

#include <QLoggingCategory>

#include <filesystem>
#include <unistd.h>

using namespace std::chrono_literals;

Q_LOGGING_CATEGORY(lcProbe, "mdash.database", QtInfoMsg)

namespace mdash {

namespace {

constexpr auto betweenQuestions = 1'000ms; // more than from one round of the cluster thread to the next, so that those suffice
constexpr auto betweenTries = 50ms; // the connection's own back-off decides when one is made
constexpr auto shortestConnectTimeout = 1'000ms; // libpq counts its two seconds in whole ones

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
      m_watching([this] { watch(); }), m_asking([this] { run(); })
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
            m_isCertificateRejected = false;
            m_onAnswered();
            const WriteMonitor::State writes = m_gate.writes.state();
            if (writes == WriteMonitor::State::ReadOnly || (writes == WriteMonitor::State::Stalled && m_options.hosts.size() > 1))
                static_cast<void>(reviewHosts(m_options)); // turns to a host that has become writable
        } else {
            m_gate.silent(doubts);
            findCause();
        }
    } while (m_gate.waitForDoubt(doubts, answers ? betweenQuestions : betweenTries));
    m_database.reset();
}

/// Neither client library has a code for this. It runs rarely, because it delays the next attempt while the hosts do not respond.
void DatabaseProbe::findCause()
{
    if (!verifiesServerCertificate(m_options) || std::chrono::steady_clock::now() < m_seeksCauseAt)
        return;
    const auto expiry = readCertificateExpiry(m_options);
    m_isCertificateRejected = !expiry && expiry.error().detail.contains(QLatin1StringView("certificate"));
    m_seeksCauseAt = std::chrono::steady_clock::now() + 30s;
}

/// Fails only if the connection does.
Result<void> DatabaseProbe::checkCluster()
{
    const auto state = SchemaStore(*m_database).state();
    if (state ? state->clusterId != m_clusterId : state.error().messageId == databaseEmptied)
        m_gate.isForeign = true;
    return state || m_database->socket() >= 0 ? Result<void>() : tl::unexpected(state.error());
}

void DatabaseProbe::setTimeout(quint64 doubts, std::chrono::milliseconds timeout)
{
    {
        const std::lock_guard lock(m_mutex);
        m_doubts = doubts;
        m_timeout = timeout;
        ++m_step;
    }
    m_wake.notify_one();
}

Result<void> DatabaseProbe::ping()
{
    if (!m_database) {
        if (auto opened = Database::open(m_options))
            m_database = *std::move(opened);
    }
    return m_database ? m_database->ping() : tl::unexpected(toError(SqlFailure::ConnectionLost));
}

bool DatabaseProbe::ask(quint64 doubts)
{
    const auto begun = std::chrono::steady_clock::now();
    const bool isConnected = m_database && m_gate.isOpen();
    setTimeout(doubts, (isConnected ? 1 : 2) * DatabaseGate::probeTimeout);
    Result<void> pinged = ping();
    // The drivers give up connecting sooner than the probe, and also count time in which this node did not run.
    if (!pinged && m_gate.isOpen() && std::chrono::steady_clock::now() - begun >= shortestConnectTimeout) {
        std::this_thread::sleep_for(100ms); // the connection's first back-off
        pinged = ping();
    }
    if (pinged && m_options.kind != DatabaseKind::Sqlite && !m_clusterId.isEmpty() &&
        m_checked != std::pair(doubts, m_database->openings())) {
        setTimeout(doubts, 2 * DatabaseGate::probeTimeout);
        if ((pinged = checkCluster()))
            m_checked = {doubts, m_database->openings()};
    }
    m_isReadOnly = !pinged && pinged.error().detail == toError(SqlFailure::ReadOnly).detail;
    m_gate.writes.setReadOnly(pinged && m_options.succession && m_options.succession->obstacle() == SqlFailure::ReadOnly);
    setTimeout(doubts, 0ms);
    return pinged.has_value();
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
        const auto isOver = [this, step = m_step] { return m_isStopping || m_step != step; };
        if (m_timeout == 0ms) {
            m_wake.wait(lock, isOver);
        } else if (!waitWhileRunning(m_wake, lock, m_timeout, isOver)) {
            m_timeout = 0ms;
            const bool wasOpen = m_gate.isOpen();
            m_gate.silent(m_doubts); // under the lock, so that an answer that comes now opens the gate afterwards
            if (wasOpen)
                qCWarning(lcProbe) << "closed all database connections, because a health check timed out";
        }
    }
}

} // namespace mdash
