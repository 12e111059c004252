#include "platform/cluster/clusterthread.h"

#include "platform/storage/idletimeout.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcClusterThread, "mdash.cluster")

namespace {

constexpr std::chrono::milliseconds roundEvery{750};
constexpr std::chrono::seconds transactionCheckInterval{4};
constexpr std::chrono::hours untilWoken{1};

/// Nothing here may take long: a database that hangs must not keep the node from ending.
DatabaseOptions impatient(DatabaseOptions options)
{
    options.statementTimeout = std::chrono::seconds(5);
    options.lockTimeout = std::chrono::seconds(2);
    options.probesWrites = true; // a heartbeat that hangs keeps its row locked, so the next ones leave no more behind
    return options;
}

} // namespace

ClusterThread::ClusterThread(DatabaseOptions options, ClusterRounds &rounds)
    : m_options(impatient(std::move(options))), m_rounds(rounds), m_thread(roundEvery, [this] { round(); }, [this] { end(); })
{
}

void ClusterThread::wake()
{
    m_rounds.beatSoon();
    m_thread.wake();
}

Result<bool> ClusterThread::roundWithConnection()
{
    if (!m_database) {
        auto opened = Database::open(m_options);
        if (!opened)
            return tl::unexpected(opened.error());
        m_database = std::move(*opened);
    }
    if (m_nextTransactionCheck.hasExpired() || *m_options.isPooled)
        m_database->confirmServer();
    if (m_nextTransactionCheck.hasExpired()) {
        m_nextTransactionCheck.setRemainingTime(transactionCheckInterval);
        endAbandonedTransactions(*m_database);
        m_pooler.check(*m_database, m_options);
    }
    return m_rounds.run(*m_database);
}

/// One sentence for each outage, and one for its end.
void ClusterThread::round()
{
    if (m_isTaken)
        return;
    const auto done = roundWithConnection();
    if (!done && !std::exchange(m_isAway, true))
        qCWarning(lcClusterThread).noquote() << "the cluster database is unavailable:" << done.error().detail;
    if (done && std::exchange(m_isAway, false))
        qCWarning(lcClusterThread) << "the cluster database is available again";
    m_isTaken = done && !*done;
}

void ClusterThread::end()
{
    if (m_database && !m_isTaken) {
        if (const auto left = m_rounds.leave(*m_database); !left)
            qCWarning(lcClusterThread).noquote()
                << "failed to record the shutdown; other nodes will notice it in 15 s:" << left.error().detail;
    }
    m_database.reset();
}

JobThread::JobThread(DatabaseOptions options, Jobs &jobs)
    : m_options(std::move(options)), m_jobs(jobs), m_thread(untilWoken, [this] { runDue(); })
{
}

JobThread::~JobThread()
{
    m_jobs.stop();
}

void JobThread::runDue()
{
    auto database = Database::open(m_options);
    Result<void> done = database.map([](const auto &) {});
    if (done && !m_areDeclared) {
        done = m_jobs.declare(**database);
        m_areDeclared = done.has_value();
    }
    if (done)
        done = m_jobs.runDue(**database);
    if (!done)
        qCWarning(lcClusterThread).noquote() << "background jobs are postponed:" << done.error().detail;
}

} // namespace mdash
