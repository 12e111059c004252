#include "features/alerting/evaluation/transitionbacklog.h"

#include "features/datasources/queries/resultmemory.h"

namespace mdash {
namespace {

qint64 backlogBytesOf(const TransitionBacklog::Entry &entry)
{
    constexpr std::size_t allocations = 64;
    const AlertInstance &instance = entry.instance;
    const std::size_t each = sizeof(AlertTransition) + instance.value.size() + allocations;
    return static_cast<qint64>(sizeof(entry) + sizeOf(instance.labels) + sizeOf(instance.annotations) +
                               (entry.transitions.size() + 1) * each);
}

/// Removes the least important run of recent transitions that ends in the state in which it began, and returns its length. The first
/// firing period and the latest one stay, and two firing periods are never joined.
qint64 removeCycle(std::vector<AlertTransition> &all)
{
    constexpr std::ptrdiff_t alwaysKept = 8, latestKept = 3, searched = 16;
    if (std::ssize(all) <= alwaysKept)
        return 0;
    const auto firstFiring = std::ranges::find_if(all, &AlertTransition::startsFiring);
    const auto end = all.end() - latestKept;
    auto cheapest = std::pair(end, end);
    std::pair lowestCost(true, Millis::max());
    for (auto first = all.end() - std::min(searched, std::ssize(all)); first != end; ++first) {
        const auto last = std::ranges::find(first, end, first->from, &AlertTransition::to);
        if (last == end)
            continue;
        const bool fires = std::ranges::any_of(first, last + 1, &AlertTransition::startsFiring);
        if (fires && (isFiringState(first->from) || first <= firstFiring))
            continue;
        if (const std::pair<bool, Millis> cost(fires, last->tick - first->tick); cost < lowestCost) {
            lowestCost = cost;
            cheapest = {first, last + 1};
        }
    }
    const qint64 length = cheapest.second - cheapest.first;
    all.erase(cheapest.first, cheapest.second);
    return length;
}

} // namespace

BacklogBudget &BacklogBudget::ofProcess()
{
    static BacklogBudget budget;
    return budget;
}

void TransitionBacklog::charge(Entry &entry, qint64 bytes, bool hasVanished)
{
    m_budget.bytes += bytes - entry.bytes;
    m_budget.vanishedBytes += (hasVanished ? bytes : 0) - (entry.hasVanished ? entry.bytes : 0);
    entry.bytes = bytes;
    entry.hasVanished = hasVanished;
}

TransitionBacklog::Entries::iterator TransitionBacklog::erase(Entries::iterator entry)
{
    charge(entry->second, 0, false);
    return m_entries.erase(entry);
}

TransitionBacklog::Entries::iterator TransitionBacklog::discard(Entries::iterator entry)
{
    m_budget.droppedTransitions += std::ssize(entry->second.transitions);
    m_budget.droppedAlerts += entry->second.hasFired() ? 1 : 0;
    return erase(entry);
}

void TransitionBacklog::add(AlertTransition transition, const AlertInstance &instance)
{
    Entry &entry = m_entries[transition.labelsHash];
    AlertInstance before = std::exchange(entry.instance, instance);
    if (!instance.isFiring() && entry.hasFired()) { // its late notification must describe the problem, not the recovery
        entry.instance.annotations = std::move(before.annotations);
        entry.instance.value = std::move(before.value);
    }
    if (!instance.isFiring() && !instance.resolvedAt) { // the series was gone in between
        entry.instance.startsAt = before.startsAt;
        entry.instance.resolvedAt = before.resolvedAt;
    }
    entry.transitions.push_back(std::move(transition));
    if (m_budget.bytes > m_budget.maxHistoryBytes)
        m_budget.droppedTransitions += removeCycle(entry.transitions);
    charge(entry, backlogBytesOf(entry), false);
}

void TransitionBacklog::limit(const AlertInstances &present)
{
    constexpr std::ptrdiff_t alwaysKept = 10; // so that one rule's churn cannot keep another rule from notifying
    auto kept = std::ranges::count_if(m_entries, [](const auto &each) { return each.second.hasVanished && each.second.hasFired(); });
    for (auto it = m_entries.begin(); it != m_entries.end();) {
        Entry &entry = it->second;
        if (entry.hasVanished || entry.transitions.front().from != AlertState::Normal || present.contains(it->first)) {
            ++it;
            continue;
        }
        charge(entry, entry.bytes, true);
        const bool fits = entry.hasFired() ? ++kept <= alwaysKept || m_budget.vanishedBytes <= m_budget.maxVanishedBytes
                                           : m_budget.bytes <= m_budget.maxHistoryBytes;
        it = fits ? std::next(it) : discard(it);
    }
}

void TransitionBacklog::startFrom(const std::string &labelsHash, AlertState state)
{
    Entry &entry = m_entries.at(labelsHash);
    AlertTransition &first = entry.transitions.front();
    first.from = state;
    if (first.endsFiring() && !entry.instance.isFiring() && entry.instance.resolvedAt < first.tick)
        entry.instance.resolvedAt = first.tick;
    if (first.to == state)
        entry.transitions.erase(entry.transitions.begin());
    if (entry.transitions.empty())
        drop(labelsHash);
}

void TransitionBacklog::dropUpTo(TimePoint tick)
{
    for (auto it = m_entries.begin(); it != m_entries.end();) {
        std::erase_if(it->second.transitions, [tick](const AlertTransition &each) { return each.tick <= tick; });
        it = it->second.transitions.empty() ? erase(it) : std::next(it);
    }
}

void TransitionBacklog::drop(const std::string &labelsHash)
{
    if (const auto entry = m_entries.find(labelsHash); entry != m_entries.end())
        erase(entry);
}

void TransitionBacklog::dropEnded()
{
    for (auto it = m_entries.begin(); it != m_entries.end();) {
        const bool hasEnded = it->second.transitions.front().from == AlertState::Normal && it->second.instance.state == AlertState::Normal;
        it = hasEnded ? discard(it) : std::next(it);
    }
}

} // namespace mdash
