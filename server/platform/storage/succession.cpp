#include "platform/storage/succession.h"

#include "base/json.h"
#include "platform/storage/sqlfailure.h"

#include <QDebug>
#include <QFileInfo>
#include <QSaveFile>

#include <unistd.h>

namespace mdash {

constexpr std::chrono::seconds confirmationTime{10};

Succession::Succession(QString file, QStringList addresses, AskPeers askPeers)
    : m_file(std::move(file)), m_addresses(std::move(addresses)), m_askPeers(std::move(askPeers))
{}

void Succession::readFile(const std::function<void(const QString &, const SuccessionEntry &)> &take) const
{
    QFile file(m_file);
    if (!file.open(QIODevice::ReadOnly))
        return;
    const auto document = JsonDocument::parse(file.readAll().toStdString());
    for (const JsonValue &row : document ? document->root().elements() : std::vector<JsonValue>()) {
        if (const auto entry = SuccessionEntry::fromJson(row["entry"]))
            take(row["address"].text(), *entry);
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
    const auto write = [&](const QString &address, const SuccessionEntry &entry) {
        json.beginObject().member("address", address).rawMember("entry", entry.json()).endObject();
    };
    readFile([&](const QString &address, const SuccessionEntry &entry) {
        if (m_addresses.contains(address))
            merge(entry);
        else
            write(address, entry);
    });
    for (const QString &address : m_addresses) {
        for (const SuccessionEntry &entry : std::as_const(m_newest))
            write(address, entry);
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
    if (before.since > 0)
        newest.replace(before);
    if (m_inUse && m_inUse->clusterId == entry.clusterId && m_inUse->instance != entry.instance) {
        m_confirmedUntil = QDeadlineTimer(0);
        ++m_generation;
    }
    return true;
}

void Succession::load()
{
    const std::lock_guard lock(m_mutex);
    readFile([this](const QString &address, const SuccessionEntry &entry) {
        if (m_addresses.contains(address))
            merge(entry);
    });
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

void Succession::learnFromPeer(const SuccessionEntry &entry)
{
    if (const auto known = newest(entry.clusterId); known && entry.replaced.contains(known->since))
        learn(entry);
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

std::vector<SuccessionEntry> Succession::ask(const Peers &peers, bool alsoLoadBalancer) const
{
    return peers.isEmpty() && !alsoLoadBalancer ? std::vector<SuccessionEntry>() : m_askPeers(peers, alsoLoadBalancer, entries());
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
