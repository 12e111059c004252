#include "platform/storage/successionentry.h"

#include "base/json.h"

#include <algorithm>

namespace mdash {
namespace {

/// For PostgreSQL's identities, which are "system:table:timeline".
bool isOnEarlierTimeline(const QString &identity, const QString &other)
{
    return identity.count(u':') == 2 && identity.section(u':', 0, 1) == other.section(u':', 0, 1) && identity < other;
}

} // namespace

void SuccessionEntry::replace(const SuccessionEntry &earlier)
{
    constexpr qsizetype mostKept = 64;
    replaced << earlier.replaced << earlier.since;
    replaced.removeAll(since);
    std::ranges::sort(replaced);
    replaced.erase(std::unique(replaced.begin(), replaced.end()), replaced.end());
    replaced = replaced.last(std::min(replaced.size(), mostKept));
}

std::string SuccessionEntry::json() const
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("cluster", clusterId).member("since", since).member("identity", identity).member("instance", instance);
    json.member("host", host).key("replaced").beginArray();
    for (const qint64 each : replaced)
        json.value(each);
    json.endArray().endObject();
    return text;
}

std::optional<SuccessionEntry> SuccessionEntry::fromJson(const JsonValue &json)
{
    SuccessionEntry entry{json["cluster"].text(), json["since"].integer(), json["identity"].text(), json["instance"].text(),
                          json["host"].text()};
    for (const JsonValue &each : json["replaced"].elements())
        entry.replaced.append(each.integer());
    return entry.since > 0 ? std::optional(entry) : std::nullopt;
}

std::optional<SuccessionEntry> ServerFacts::entry() const
{
    const auto document = JsonDocument::parse(storedEntry.toStdString());
    auto stored = document ? SuccessionEntry::fromJson(document->root()) : std::nullopt;
    return stored && stored->clusterId == clusterId ? stored : std::nullopt; // a restore changes the cluster's id
}

bool ServerFacts::isSameServer(const ServerFacts &other) const
{
    return instance.isEmpty() || other.instance.isEmpty() ? host == other.host : instance == other.instance;
}

Standing standingOf(const ServerFacts &server, const std::optional<SuccessionEntry> &newest, const QStringList &hosts)
{
    if (server.identity.isEmpty())
        return Standing::Unknown;
    const auto stored = server.entry();
    if (!stored && newest && isOnEarlierTimeline(server.identity, newest->identity)) // it failed before the first entry was made
        return Standing::Superseded;
    if (server.hasEarlierSchema)
        return Standing::Unknown;
    if (!stored || stored->identity != server.identity)
        return Standing::Successor;
    if (newest && newest->since > stored->since) {
        const bool hasLostCommits = newest->identity == server.identity && newest->instance == server.instance;
        return hasLostCommits ? Standing::Successor : Standing::Superseded;
    }
    // A copy of the files has the same identity, and so has a standby that was made writable without a promotion.
    const bool isCopy = stored->instance != server.instance && stored->host != server.host && hosts.contains(stored->host);
    return isCopy ? Standing::Successor : Standing::Current;
}

SuccessionEntry nextEntry(const ServerFacts &server, const std::optional<SuccessionEntry> &newest)
{
    SuccessionEntry next{server.clusterId, 0, server.identity, server.instance, server.host};
    for (const auto &earlier : {server.entry(), newest}) {
        if (earlier)
            next.replace(*earlier);
    }
    next.since = std::max(server.time, next.replaced.isEmpty() ? 1 : next.replaced.last() + 1);
    return next;
}

} // namespace mdash
