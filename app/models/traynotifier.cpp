#include "models/alarms.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QString troubleText(Trouble trouble)
{
    switch (trouble) {
    case Trouble::None: break;
    case Trouble::NoNode: return Alarms::tr("No node responds");
    case Trouble::NoDatabase: return Alarms::tr("The database is unavailable");
    case Trouble::NotReady: return Alarms::tr("No node is ready");
    case Trouble::Untrusted: return Alarms::tr("Certificate not trusted");
    case Trouble::LateMessage: return Alarms::tr("Notifications are not delivered");
    }
    return Alarms::tr("Up");
}

Ring Alarms::networkRing()
{
    return {State::Warning, tr("Local network problem"),
            tr("All clusters became unreachable at once, so this computer has probably lost its network connection.")};
}

/// Those that had rung before did not vanish now, and one alone is no sign.
bool Alarms::isNetworkLost(const std::vector<Sighting> &sightings)
{
    if (sightings.size() < 2 || std::ranges::any_of(sightings, [](const Sighting &each) { return each.trouble != Trouble::NoNode; }))
        return false;
    int vanished = 0, confirmed = 0;
    for (const Sighting &each : sightings) {
        const Known &known = m_known[each.id];
        vanished += known.rung != Trouble::NoNode;
        confirmed += known.rung != Trouble::NoNode && known.seen == Trouble::NoNode;
    }
    return m_isNetworkLost || (vanished >= 2 && confirmed > 0);
}

std::vector<Ring> Alarms::judge(const std::vector<Sighting> &sightings)
{
    std::erase_if(m_known, [&](const auto &known) { return std::ranges::count(sightings, known.first, &Sighting::id) == 0; });
    std::vector<Ring> rings;
    const bool wasLost = std::exchange(m_isNetworkLost, isNetworkLost(sightings));
    if (m_isNetworkLost)
        return wasLost ? rings : std::vector{networkRing()};
    if (wasLost && std::ranges::any_of(sightings, [](const Sighting &each) { return each.trouble != Trouble::NoNode; }))
        rings.push_back({State::Ok, tr("Local network problem"), tr("The connection is restored.")});
    for (const Sighting &each : sightings) {
        Known &known = m_known[each.id];
        const bool isConfirmed = std::exchange(known.seen, each.trouble) == each.trouble && !wasLost;
        if (!isConfirmed || known.rung == each.trouble)
            continue;
        known.rung = each.trouble;
        known.ring = each.trouble == Trouble::None
                         ? Ring{State::Ok, each.name, tr("The problem is resolved.")}
                         : Ring{State::Down, each.name, tr("%1. %2").arg(troubleText(each.trouble), each.detail).trimmed()};
        rings.push_back(known.ring);
    }
    return rings;
}

std::vector<Ring> Alarms::standing() const
{
    if (m_isNetworkLost)
        return {networkRing()};
    std::vector<Ring> rings;
    for (const auto &[id, known] : m_known) {
        if (known.rung != Trouble::None)
            rings.push_back(known.ring);
    }
    return rings;
}

} // namespace mdash::console
