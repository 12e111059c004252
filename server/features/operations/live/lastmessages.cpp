#include "features/operations/live/lastmessages.h"

#include "base/json.h"

#include <algorithm>

namespace mdash {
namespace {

constexpr std::size_t mostChannels = 1'000, mostMessageBytes = 32u << 20;

} // namespace

std::string LastMessages::put(const std::string &channel, const std::string &dataJson, TimePoint now)
{
    Held &held = m_held[channel];
    const std::string_view schema = dataJson.starts_with('{') ? rawMember(dataJson, "schema") : std::string_view();
    const bool isSameShape = !schema.empty() && held.dataJson.starts_with('{') && rawMember(held.dataJson, "schema") == schema;
    held.rate.add(now);
    held.at = now;
    m_bytes += dataJson.size() - held.dataJson.size();
    held.dataJson = dataJson;
    std::string seen = isSameShape ? "{\"data\":" + std::string(rawMember(dataJson, "data")) + "}" : dataJson;
    makeRoom();
    return seen;
}

void LastMessages::makeRoom()
{
    while (m_held.size() > mostChannels || m_bytes > mostMessageBytes) {
        const auto oldest = std::ranges::min_element(m_held, {}, [](const auto &one) { return one.second.at; });
        m_bytes -= oldest->second.dataJson.size();
        m_held.erase(oldest);
    }
}

std::string LastMessages::find(const std::string &channel) const
{
    const auto found = m_held.find(channel);
    return found == m_held.end() ? std::string() : found->second.dataJson;
}

std::vector<LastMessages::Entry> LastMessages::list(const std::string &prefix, TimePoint now) const
{
    std::vector<Entry> entries;
    for (const auto &[channel, held] : m_held) {
        if (channel.starts_with(prefix))
            entries.push_back({channel, held.dataJson, held.rate.at(now)});
    }
    return entries;
}

} // namespace mdash
