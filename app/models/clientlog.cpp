#include "models/clientlog.h"

#include "models/errortext.h"
#include "models/texts.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::size_t maxLogEntries = 500;
constexpr qsizetype maxLogTextLength = 1'000;

} // namespace

ClientLog::ClientLog(ClusterClient &client, QObject *parent) : QObject(parent)
{
    connect(&client, &ClusterClient::stateChanged, this, [this, &client] { follow(client.state()); });
    connect(&client, &ClusterClient::writeSent, this, [this](const RequestInfo &request) { add(State::Ok, tr("Done"), request); });
    connect(&client, &ClusterClient::failed, this,
            [this](const Error &error) { add(State::Down, error.detail, requestOf(error).value_or(RequestInfo())); });
}

QString ClientLog::connectionText(const ConnectionState &state)
{
    using Phase = ConnectionState::Phase;
    switch (state.phase) {
    case Phase::Searching: return tr("Searching for a node.");
    case Phase::CertificateNeeded: return tr("Certificate not trusted.");
    case Phase::SignInNeeded: return tr("Not signed in.");
    case Phase::Online: return tr("Connected to %1.").arg(state.nodeName);
    case Phase::Closed:
    case Phase::SigningIn: break;
    }
    return {};
}

void ClientLog::follow(const ConnectionState &state)
{
    const QString phase = connectionText(state), text = (phase + u' ' + state.problem).trimmed();
    if (!phase.isEmpty() && std::exchange(m_connection, text) != text)
        add(state.problem.isEmpty() ? State::Info : State::Warning, text, {.at = QDateTime::currentMSecsSinceEpoch()});
}

void ClientLog::add(State state, const QString &text, const RequestInfo &request)
{
    m_entries.push_back({m_entries.empty() ? 1 : m_entries.back().number + 1, state, withoutSecrets(text).left(maxLogTextLength), request});
    if (m_entries.size() > maxLogEntries)
        m_entries.pop_front();
    Q_EMIT changed();
}

std::vector<Column> ClientLog::columns()
{
    return {{u"time"_s, tr("Time")}, {u"event"_s, tr("Event")}, {u"request"_s, tr("Request")}};
}

std::vector<Row> ClientLog::rows() const
{
    std::vector<Row> all;
    for (const Entry &entry : m_entries)
        all.push_back(
            {QString::number(entry.number),
             {{timeText(entry.request.at), entry.number}, {entry.text, {}, entry.state, entry.text}, {requestText(entry.request), {}}}});
    return all;
}

} // namespace mdash::console

#include "moc_clientlog.cpp"
