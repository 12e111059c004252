#include "features/alerting/delivery/sendslots.h"

namespace mdash {

SendSlots::Usage SendSlots::usageOf(const Key &key) const
{
    const auto found = m_integrations.find(key);
    return found == m_integrations.end() ? Usage() : found->second;
}

bool SendSlots::isFree(const Key &key, bool isMail, Millis now) const
{
    const auto organisation = m_organisations.find(key.first);
    if (m_open >= maxOpen || (isMail && m_openMails >= maxMails) ||
        (organisation != m_organisations.end() && organisation->second >= maxPerOrganisation))
        return false;
    const Usage usage = usageOf(key);
    const int limit = m_open >= shared ? 1 : std::min(usage.limit, isMail ? maxPerMailIntegration : maxClaimedPerIntegration);
    return usage.open < limit && now >= usage.pausedUntil;
}

void SendSlots::count(const Key &key, bool isMail, int change)
{
    int &open = m_integrations[key].open;
    const int counted = std::min(open + change, maxPerIntegration) - std::min(open, maxPerIntegration);
    open += change;
    m_organisations[key.first] += counted;
    m_open += counted;
    m_openMails += isMail ? change : 0;
}

void SendSlots::take(const Key &key, bool isMail)
{
    count(key, isMail, 1);
}

bool SendSlots::start(const Key &key)
{
    int &started = m_integrations[key].started;
    if (started >= maxPerIntegration)
        return false;
    ++started;
    ++m_started;
    return true;
}

void SendSlots::stop(const Key &key)
{
    --m_integrations[key].started;
    --m_started;
}

void SendSlots::release(const Key &key, bool isMail, Outcome outcome, Millis now)
{
    count(key, isMail, -1);
    Usage &usage = m_integrations[key];
    usage.releasedAt = now;
    constexpr int quickGrowth = 8;
    if (outcome == Outcome::DeliveredQuickly)
        usage.limit = std::min(usage.limit + quickGrowth, maxClaimedPerIntegration);
    else if (outcome != Outcome::NotAttempted)
        usage.limit = outcome == Outcome::Delivered ? std::min(usage.limit + 1, maxPerIntegration) : initialPerIntegration;
}

void SendSlots::pause(const Key &key, Millis until)
{
    Usage &usage = m_integrations[key];
    usage.pausedUntil = std::max(usage.pausedUntil, until);
    usage.limit = 1;
}

void SendSlots::removeIdle(Millis now)
{
    constexpr std::chrono::minutes idleTime{2}; // longer than the longest delay between attempts
    std::erase_if(m_integrations, [&](const auto &each) { return each.second.open == 0 && now - each.second.releasedAt > idleTime; });
    std::erase_if(m_organisations, [](const auto &each) { return each.second == 0; });
}

} // namespace mdash
