#pragma once

#include <QList>
#include <QStringList>

#include <optional>
#include <string>

namespace mdash {

class JsonValue;

/// The cluster has begun to write to a server. The entry is stored there before anything else, so it is replicated with the data.
struct SuccessionEntry
{
    QString clusterId;
    qint64 since = 0; // epoch ms by the database's clock, but later than all entries before it; also its id
    QString identity, instance, host; // as in ServerFacts
    QList<qint64> replaced{}; // the entries before it, the oldest first

    /// Adds @p earlier, and what that has replaced.
    void replace(const SuccessionEntry &earlier);
    [[nodiscard]] std::string json() const;
    [[nodiscard]] static std::optional<SuccessionEntry> fromJson(const JsonValue &json);
    friend bool operator==(const SuccessionEntry &, const SuccessionEntry &) = default;
};

/// What a database server reveals. Only `host` and `isWritable` are set if it has no cluster, or reveals too little.
struct ServerFacts
{
    QString host; // as in `[database] host`
    bool isWritable = false;
    QString identity{}; // survives a restart and a new address, but not a promotion or a move of the data to another server
    QString instance{}; // differs between servers that run at the same time, and may change at a restart
    QString clusterId{};
    QString storedEntry{}; // JSON
    qint64 time = 0;
    bool hasEarlierSchema = false; // which cannot store an entry

    [[nodiscard]] std::optional<SuccessionEntry> entry() const;
    [[nodiscard]] bool isSameServer(const ServerFacts &other) const;
};

/// In the order in which writable servers are preferred.
enum class Standing {
    Current, // the newest entry was made there
    Successor, // it has its data from elsewhere: a standby, promoted or not, or a restore
    Unknown,
    Superseded, // the cluster has written there, and to another server since
};

/// @p newest is the newest entry that is known of the server's cluster. @p hosts are all that are configured.
[[nodiscard]] Standing standingOf(const ServerFacts &server, const std::optional<SuccessionEntry> &newest, const QStringList &hosts);

/// The entry that makes @p server current.
[[nodiscard]] SuccessionEntry nextEntry(const ServerFacts &server, const std::optional<SuccessionEntry> &newest);

} // namespace mdash
