#include "platform/net/transferqueue.h"

namespace mdash {

void TransferQueue::add(std::unique_ptr<Transfer> transfer)
{
    Host &host = m_hosts[transfer->destination()];
    host.waiting.push_back(std::move(transfer));
}

TransferQueue::Transfers TransferQueue::takeStartable()
{
    Transfers taken;
    for (auto &[destination, host] : m_hosts) {
        for (; !host.waiting.empty() && (m_maxPerHost == 0 || host.running < m_maxPerHost); ++host.running) {
            taken.push_back(std::move(host.waiting.front()));
            host.waiting.pop_front();
        }
    }
    std::erase_if(m_hosts, [](const auto &entry) { return entry.second.running == 0; });
    return taken;
}

void TransferQueue::release(const Transfer &transfer)
{
    --m_hosts[transfer.destination()].running;
}

TransferQueue::Transfers TransferQueue::takeIf(bool (*matches)(const Transfer &))
{
    Transfers taken;
    for (auto &[destination, host] : m_hosts) {
        for (auto &transfer : host.waiting) {
            if (matches(*transfer))
                taken.push_back(std::move(transfer));
        }
        std::erase(host.waiting, nullptr);
    }
    return taken;
}

} // namespace mdash
