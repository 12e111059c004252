#include "platform/cluster/healthservice.h"

#include "base/json.h"
#include "base/usertextjson.h"
#include "platform/work/stuckthreads.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr qint64 MaxTickMs = 10'000;
constexpr qint64 MaxStallMs = 60'000;
constexpr std::chrono::seconds maxCpuTimeWithoutProgress{60};
constexpr qint64 DatabaseReadyMs = 10'000;

} // namespace

void HealthService::setStallProbe(std::function<qint64()> stalledForMs)
{
    const std::lock_guard lock(m_mutex);
    m_stalledForMs = std::move(stalledForMs);
}

void HealthService::setState(NodeState state)
{
    m_drainingSince = now();
    m_state = state;
}

void HealthService::beginEnd()
{
    m_isEnding = true;
    setState(NodeState::Draining);
}

void HealthService::setProgress(const UserText &waitingFor, const QString &schema)
{
    const std::lock_guard lock(m_mutex);
    m_waitingFor = waitingFor;
    m_schema = schema;
}

QString HealthService::waitingFor() const
{
    const std::lock_guard lock(m_mutex);
    return m_waitingFor;
}

bool HealthService::isAlive() const
{
    const auto stuck = findStuckThread(maxCpuTimeWithoutProgress); // also in outage mode, while the node is still starting
    if (!m_wasStuck.exchange(stuck.has_value()) && stuck)
        qCritical().noquote() << "a thread is stuck in a computation:" << *stuck;
    if (stuck)
        return false;
    if (m_state == NodeState::Starting)
        return true; // a migration may take long; the migrator aborts if it stalls
    const std::lock_guard lock(m_mutex);
    return now() - m_tickedAt <= MaxTickMs && (!m_stalledForMs || m_stalledForMs() <= MaxStallMs);
}

bool HealthService::setDatabaseProblem(std::string_view reason, const UserText &problem)
{
    const std::lock_guard lock(m_mutex);
    m_databaseReason = reason;
    return std::exchange(m_databaseProblem, problem) != problem;
}

bool HealthService::isReady() const
{
    const std::lock_guard lock(m_mutex);
    return m_databaseProblem.isEmpty() && m_state == NodeState::Ready && now() - m_databaseAt <= DatabaseReadyMs;
}

std::pair<std::string_view, UserText> HealthService::obstacle() const
{
    if (m_state == NodeState::Starting)
        return {"starting", m_waitingFor.isEmpty() ? userText("cluster.nodeStarting", u"the node is starting"_s) : m_waitingFor};
    if (!m_databaseProblem.isEmpty())
        return {m_databaseReason, m_databaseProblem};
    if (!isDatabaseFine() && m_isDatabaseReadOnly)
        return {"database-read-only", userText("cluster.databaseReadOnly", u"the database is read-only"_s)};
    if (!isDatabaseFine() && m_isCertificateRejected)
        return {"database-certificate",
                userText("cluster.databaseCertificate", u"the database's certificate has expired or is not trusted"_s)};
    if (!isDatabaseFine())
        return {"database-unreachable", userText("cluster.databaseUnreachable", u"the database is unreachable"_s)};
    if (m_isEnding)
        return {"stopping", userText("cluster.nodeShuttingDown", u"the node is shutting down"_s)};
    if (m_state == NodeState::Draining)
        return {"draining", m_waitingFor.isEmpty() ? userText("cluster.nodeDraining", u"the node is draining"_s) : m_waitingFor};
    return {};
}

std::string HealthService::readiness(const std::function<void(JsonWriter &)> &addFields) const
{
    const std::lock_guard lock(m_mutex);
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("state", std::string_view(nodeStateName(m_state).data()));
    json.member("database", isDatabaseFine() && m_databaseProblem.isEmpty() ? "ok" : "failing").member("schema", m_schema);
    const auto [reason, message] = obstacle();
    writeUserText(json.member("reason", reason), "waitingFor", message);
    json.member("eventLagSeconds", static_cast<double>(m_eventLagMs) / 1000);
    if (addFields)
        addFields(json);
    json.endObject();
    return body;
}

} // namespace mdash
