#include "client/writeguard.h"

#include "api/audit.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

/// Sent like a read request, because it is safe to retry on another node.
ApiCall windowCall(QByteArray method, std::string body = {})
{
    return {.path = u"/api/user/write-window"_s, .method = std::move(method), .body = std::move(body), .deadline = 10s};
}

} // namespace

WriteGuard::WriteGuard(ClusterClient &client, Policy policy, std::chrono::milliseconds span)
    : m_client(client), m_policy(policy), m_span(span)
{
    if (policy == Policy::Unrestricted)
        return;
    client.setGate([this](const ClusterClient::Permit &permit) { authorise(permit); });
    m_end.setSingleShot(true);
    m_end.setTimerType(Qt::PreciseTimer); // a coarse timer can be off by 45 s
    m_again.setSingleShot(true);
    connect(&m_end, &QTimer::timeout, this, &WriteGuard::closed);
    connect(&m_again, &QTimer::timeout, this, &WriteGuard::guardSession);
    connect(&client, &ClusterClient::signedIn, this, &WriteGuard::close);
    connect(&client, &ClusterClient::writingRejected, this, &WriteGuard::closed);
    connect(&client, &ClusterClient::cancelled, this, &WriteGuard::onCancelled);
}

QStringList WriteGuard::waitingTitles() const
{
    QStringList titles = m_client.heldWrites();
    titles.removeAll(QString());
    titles.removeDuplicates();
    return titles;
}

void WriteGuard::onCancelled()
{
    if (hasPendingWrites() && m_client.heldWrites().isEmpty())
        decline();
    else
        Q_EMIT changed();
}

bool WriteGuard::isOpen() const
{
    return QDateTime::currentMSecsSinceEpoch() < m_closesAt; // timers do not run while the machine sleeps
}

void WriteGuard::authorise(const ClusterClient::Permit &permit)
{
    if (m_policy == Policy::Never)
        return permit(fail(ErrorCode::Forbidden, tr("Nothing was changed: this window is read-only."), rejection));
    if (isOpen())
        return permit({});
    m_waiting.push_back(permit);
    fetch();
}

void WriteGuard::fetch()
{
    m_isFetching = m_policy == Policy::RequiresReason;
    Q_EMIT changed();
}

void WriteGuard::open(const QString &reason)
{
    if (m_policy != Policy::RequiresReason)
        return;
    const QString text = reason.trimmed();
    m_problem.clear();
    if (text.isEmpty() || text.size() > maxReasonLength) {
        m_problem = tr("The reason has %1 characters, expected 1 to %2.").arg(text.size()).arg(maxReasonLength);
        Q_EMIT changed();
        return;
    }
    if (!m_client.hasSession() && m_client.state().phase == ConnectionState::Phase::Online)
        return opened(text, m_span);
    m_again.stop();
    m_client.fetch<WriteWindow>(windowCall("PUT", jsonOf(WriteWindowOpening{text})), this, [this, text](const Result<WriteWindow> &window) {
        if (window) {
            m_isAlone = false;
            const bool isWanted = m_isFetching || isOpen(); // otherwise the user cancelled meanwhile
            return isWanted ? opened(text, std::chrono::milliseconds(window->remainingMs)) : close();
        }
        m_problem = window.error().detail;
        guardSession();
    });
}

void WriteGuard::opened(const QString &reason, std::chrono::milliseconds span)
{
    m_reason = reason;
    m_closesAt = QDateTime::currentMSecsSinceEpoch() + span.count();
    m_end.start(span);
    resolveWaiting({});
}

void WriteGuard::decline()
{
    resolveWaiting(fail(ErrorCode::Forbidden, declinedText(), rejection));
}

void WriteGuard::resolveWaiting(const Result<void> &result)
{
    m_isFetching = false;
    m_problem.clear();
    for (const ClusterClient::Permit &permit : std::exchange(m_waiting, {}))
        permit(result);
    Q_EMIT changed();
}

void WriteGuard::close()
{
    if (m_policy == Policy::Unrestricted)
        return;
    closed();
    guardSession();
}

void WriteGuard::closed()
{
    m_closesAt = 0;
    m_end.stop();
    Q_EMIT changed();
}

void WriteGuard::guardSession()
{
    m_isAlone = m_isAlone || !m_client.hasSession();
    Q_EMIT changed();
    if (!m_client.hasSession())
        return;
    m_client.send(windowCall("DELETE"), this, [this](const Result<ApiResponse> &responded) {
        m_isAlone = !responded;
        if (!responded && !isOpen() && responded.error().code != ErrorCode::Unauthenticated)
            m_again.start(5s);
        Q_EMIT changed();
    });
}

} // namespace mdash::console

#include "moc_writeguard.cpp"
