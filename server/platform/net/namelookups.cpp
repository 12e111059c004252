#include "platform/net/namelookups.h"

#include "base/utf8.h"

#include <QUrl>

#include <netdb.h>

#include <algorithm>
#include <thread>

namespace mdash {
namespace {

std::vector<IpAddress> resolvedAddresses(const std::string &host)
{
    addrinfo hints{}, *found = nullptr;
    hints.ai_socktype = SOCK_STREAM;
    std::vector<IpAddress> addresses;
    if (getaddrinfo(host.c_str(), nullptr, &hints, &found) != 0)
        return addresses;
    for (const addrinfo *each = found; each; each = each->ai_next) {
        if (const auto address = IpAddress::from(*each->ai_addr))
            addresses.push_back(*address);
    }
    freeaddrinfo(found);
    return addresses;
}

} // namespace

std::optional<std::vector<IpAddress>> NameLookups::addressesOf(const std::string &host)
{
    constexpr std::chrono::seconds retention{30}, timeout{2}; // behind a proxy, name servers often do not respond at all
    constexpr std::ptrdiff_t maxRunning = 64;
    const QByteArray ascii = QUrl::toAce(fromUtf8(host));
    const std::string name = ascii.isEmpty() ? host : ascii.toStdString();
    if (const auto literal = IpAddress::parse(name.c_str()))
        return std::vector{*literal};
    const auto now = std::chrono::steady_clock::now();
    std::erase_if(m_lookups, [&](const auto &each) { return now - each.second.startedAt > retention && each.second.isDone(); });
    if (!m_lookups.contains(name)) {
        if (std::ranges::count_if(m_lookups, [](const auto &each) { return !each.second.isDone(); }) >= maxRunning)
            return std::nullopt;
        std::packaged_task<std::vector<IpAddress>()> task([name] { return resolvedAddresses(name); });
        m_lookups[name] = {task.get_future().share(), now};
        std::thread(std::move(task)).detach(); // getaddrinfo() cannot be cancelled, and must not delay a shutdown
    }
    const Lookup &lookup = m_lookups.at(name);
    if (lookup.isDone())
        return lookup.addresses.get();
    return now - lookup.startedAt < timeout ? std::nullopt : std::optional(std::vector<IpAddress>());
}

} // namespace mdash
