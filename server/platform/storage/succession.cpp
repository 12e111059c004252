#include "platform/storage/succession.h"

#include "base/json.h"
#include "platform/storage/sqlfailure.h"

#include <QDebug>
#include <QFileInfo>
#include <QSaveFile>

#include <unistd.h>

namespace mdash {

constexpr std::chrono::seconds confirmationTime{10}, longestRestart{20};
constexpr std::chrono::seconds surveyLifetime{45}; // a node with one host that works asks it only every 30 s

Succession::Succession(QString file, QStringList addresses, AskPeers askPeers)
    : m_file(std::move(file)), m_addresses(std::move(addresses)), m_askPeers(std::move(askPeers)), m_rivalsWaitUntil(longestRestart)
{}

void Succession::readFile(const std::function<void(const JsonValue &, const SuccessionEntry &)> &take) const
{
    QFile file(m_file);
    if (!file.open(QIODevice::ReadOnly))
        return;
    const auto document = JsonDocument::parse(file.readAll().toStdString());
    if (!document && !m_isLoaded)
        qWarning().noquote() << m_file << "is damaged, so only the hosts and peers can tell which database server is current";
    for (const JsonValue &row : document ? document->root().elements() : std::vector<JsonValue>()) {
        if (const auto entry = SuccessionEntry::fromJson(row["entry"]))
            take(row, *entry);
    }
}

/// A command may run without a data directory. A node goes on if the file cannot be written, because its peers and hosts remember too.
void Succession::save()
{
    const QFileInfo directory(QFileInfo(m_file).path());
    if (!directory.exists())
        return;
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    readFile([&](const JsonValue &row, const SuccessionEntry &entry) {
        if (m_addresses.contains(row["address"].text()))
            merge(entry);
        else
            json.raw(row.json());
    });
    for (const QString &address : m_addresses) {
        for (const SuccessionEntry &entry : std::as_const(m_newest)) {
            json.beginObject().member("address", address).rawMember("entry", entry.json()).key("rivals").beginObject();
            for (const auto &[host, rival] : std::as_const(m_rivals).asKeyValueRange())
                json.member(host.toStdString(), static_cast<int>(rival));
            json.endObject().endObject();
        }
    }
    json.endArray();
    QSaveFile file(m_file);
    const bool isOpen = file.open(QIODevice::WriteOnly);
    if (isOpen) // root may have run the command
        std::ignore = fchown(file.handle(), directory.ownerId(), directory.groupId());
    if (!isOpen || file.write(text.c_str()) < 0 || !file.commit())
        qWarning().noquote() << m_file << "cannot be written, so a restart forgets which database server is current:" << file.errorString();
}

bool Succession::merge(const SuccessionEntry &entry)
{
    SuccessionEntry &newest = m_newest[entry.clusterId];
    if (entry.since <= newest.since)
        return false;
    const SuccessionEntry before = std::exchange(newest, entry);
    if (before.since > 0) {
        newest.replace(before);
        m_rivals.clear();
    }
    if (m_inUse && m_inUse->clusterId == entry.clusterId && m_inUse->instance != entry.instance) {
        m_confirmedUntil = QDeadlineTimer(0);
        ++m_generation;
    }
    return true;
}

void Succession::load()
{
    const std::lock_guard lock(m_mutex);
    readFile([this](const JsonValue &row, const SuccessionEntry &entry) {
        if (!m_addresses.contains(row["address"].text()) || !merge(entry))
            return;
        for (const JsonMember &each : row["rivals"].members())
            m_rivals.insert(QString::fromUtf8(each.key), static_cast<Rival>(each.value.integer()));
    });
    m_isLoaded = true;
}

std::vector<SuccessionEntry> Succession::entries() const
{
    const std::lock_guard lock(m_mutex);
    return {m_newest.begin(), m_newest.end()};
}

std::optional<SuccessionEntry> Succession::newest(const QString &clusterId) const
{
    const std::lock_guard lock(m_mutex);
    return m_newest.contains(clusterId) ? std::optional(m_newest[clusterId]) : std::nullopt;
}

void Succession::learn(const SuccessionEntry &entry)
{
    const std::lock_guard lock(m_mutex);
    if (merge(entry))
        save();
}

/// Two nodes that have missed each other's failover have entries with a common ancestor. A trial restore has that too, but the real nodes
/// do not list its node.
void Succession::learnFromPeer(const PeerEntry &peer)
{
    const auto known = newest(peer.entry.clusterId);
    const auto isReplaced = [&](qint64 since) { return peer.entry.replaced.contains(since); };
    if (known && (isReplaced(known->since) || (peer.listsUs && std::ranges::any_of(known->replaced, isReplaced))))
        learn(peer.entry);
}

Succession::Rival Succession::rival(const QString &host) const
{
    const std::lock_guard lock(m_mutex);
    return m_rivals.value(host, Rival::No);
}

void Succession::setRival(const QString &host, Rival rival)
{
    const std::lock_guard lock(m_mutex);
    if (m_rivals.value(host, Rival::No) == rival)
        return;
    m_rivals.insert(host, rival);
    save();
}

bool Succession::isHeldBack(const QString &host) const
{
    const std::lock_guard lock(m_mutex);
    const Rival rival = m_rivals.value(host, Rival::No);
    return rival == Rival::FarBehind || (rival == Rival::Recent && !m_rivalsWaitUntil.hasExpired());
}

Succession::Peers Succession::peers() const
{
    const std::lock_guard lock(m_mutex);
    return m_peers;
}

void Succession::setPeers(Peers peers)
{
    const std::lock_guard lock(m_mutex);
    m_peers = std::move(peers);
}

std::vector<Succession::PeerEntry> Succession::ask(const Peers &peers, bool alsoLoadBalancer, const QString &origin) const
{
    if (peers.isEmpty() && !alsoLoadBalancer)
        return {};
    return m_askPeers(peers, alsoLoadBalancer, origin.section(u'/', 0, 0), entries());
}

Succession::Survey Succession::recentSurvey() const
{
    const std::lock_guard lock(m_mutex);
    return m_surveyValidUntil.hasExpired() ? nullptr : m_survey;
}

void Succession::setSurvey(Survey survey)
{
    const std::lock_guard lock(m_mutex);
    m_survey = std::move(survey);
    m_surveyValidUntil.setRemainingTime(surveyLifetime);
}

std::optional<ServerFacts> Succession::serverInUse() const
{
    const std::lock_guard lock(m_mutex);
    return m_inUse;
}

bool Succession::isConfirmed() const
{
    const std::lock_guard lock(m_mutex);
    return !m_confirmedUntil.hasExpired();
}

void Succession::confirm()
{
    const std::lock_guard lock(m_mutex);
    m_obstacle = m_inUse->isWritable ? SqlFailure::None : SqlFailure::ReadOnly;
    if (m_inUse->isWritable)
        m_rivalsWaitUntil.setRemainingTime(longestRestart);
    if (!m_confirmedUntil.hasExpired()) // otherwise the peers may know more
        m_confirmedUntil.setRemainingTime(confirmationTime);
}

std::optional<quint64> Succession::use(const ServerFacts &server)
{
    const std::lock_guard lock(m_mutex);
    if (standingOf(server, m_newest.value(server.clusterId), {}) == Standing::Superseded)
        return std::nullopt;
    if (m_inUse && (!m_inUse->isSameServer(server) || m_inUse->isWritable != server.isWritable))
        ++m_generation;
    m_inUse = server;
    if (server.isWritable)
        m_rivalsWaitUntil.setRemainingTime(longestRestart);
    m_confirmedUntil.setRemainingTime(confirmationTime);
    m_obstacle = server.isWritable ? SqlFailure::None : SqlFailure::ReadOnly;
    return m_generation;
}

void Succession::leave()
{
    const std::lock_guard lock(m_mutex);
    m_confirmedUntil = QDeadlineTimer(0);
    ++m_generation;
}

void Succession::setObstacle(SqlFailure failure)
{
    const std::lock_guard lock(m_mutex);
    m_confirmedUntil = QDeadlineTimer(0);
    m_obstacle = failure;
}

} // namespace mdash
