#pragma once

#include "platform/net/transfer.h"

#include <deque>
#include <map>

namespace mdash {

/// Holds transfers until their host has a free connection, in order of arrival. curl can queue them too, but it visits all of its
/// transfers at every network event, so the cost of each would grow with the length of the queue. Used only on the egress thread.
class TransferQueue
{
public:
    using Transfers = std::vector<std::unique_ptr<Transfer>>;

    /// 0 means no limit.
    explicit TransferQueue(int maxPerHost) : m_maxPerHost(maxPerHost) {}

    void add(std::unique_ptr<Transfer> transfer);
    /// Each of the returned transfers counts against its host until release().
    [[nodiscard]] Transfers takeStartable();
    void release(const Transfer &transfer);
    /// Removes waiting transfers that will not be started.
    [[nodiscard]] Transfers takeIf(bool (*matches)(const Transfer &));

private:
    struct Host
    {
        int running = 0;
        std::deque<std::unique_ptr<Transfer>> waiting;
    };

    const int m_maxPerHost;
    std::map<std::string, Host> m_hosts; // by Transfer::destination()
};

} // namespace mdash
