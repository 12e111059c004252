#include "base/memorybudget.h"

#include "base/computation.h"

#include <algorithm>
#include <atomic>

#ifdef __GLIBC__
#include <malloc.h>

#include <QVarLengthArray>
#endif

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Counts the bytes in use. The last eighth of the pool is reserved for small jobs.
class MemoryPool
{
public:
    [[nodiscard]] bool take(std::size_t bytes, std::size_t limit, bool isSmallJob)
    {
        const std::size_t maximum = isSmallJob ? limit : limit - limit / 8;
        std::size_t used = m_used;
        while (used + bytes <= maximum) {
            if (m_used.compare_exchange_weak(used, used + bytes))
                return true;
        }
        return false;
    }
    void release(std::size_t bytes) { m_used -= bytes; }
    [[nodiscard]] std::size_t used() const { return m_used; }

private:
    std::atomic<std::size_t> m_used{0};
};

MemoryBudget::Limits memoryLimits;
MemoryPool memoryOfNode, memoryOfRequests;
std::array<MemoryPool, 4'096> memoryOfCallers; // by hash
constinit thread_local std::string_view callerOfThread;

struct LimitedPool
{
    MemoryPool *pool;
    std::size_t limit;
};
using LimitedPools = QVarLengthArray<LimitedPool, 3>;

LimitedPools poolsOf(MemoryBudget::Owner owner)
{
    if (Computation::current() && Computation::current()->measuresMemory())
        return {}; // the computation charges the node for the same bytes
    LimitedPools pools{{&memoryOfNode, memoryLimits.node}};
    if (owner == MemoryBudget::Owner::Node)
        return pools;
    const std::size_t ofRequests = memoryLimits.node / 3 * 2;
    pools.append({&memoryOfRequests, ofRequests});
    if (!callerOfThread.empty()) // a share always has room for one large job
        pools.append({&memoryOfCallers[std::hash<std::string_view>()(callerOfThread) % memoryOfCallers.size()],
                      std::max(ofRequests / 8 * 7, memoryLimits.each / 4 * 5)});
    return pools;
}

bool takeFromPools(std::size_t bytes, const LimitedPools &pools, bool isSmallJob)
{
    const auto full = std::ranges::find_if(pools, [&](const LimitedPool &each) { return !each.pool->take(bytes, each.limit, isSmallJob); });
    if (full == pools.end())
        return true;
    std::for_each(pools.begin(), full, [&](const LimitedPool &each) { each.pool->release(bytes); });
    return false;
}

} // namespace

class MemoryBudget::Account
{
public:
    Account(Owner owner, std::size_t held) : m_pools(poolsOf(owner)), m_used(held) {}
    Account(const Account &) = delete;
    Account &operator=(const Account &) = delete;

    ~Account() { trimHeap(); }

    Result<void> take(std::size_t bytes)
    {
        const std::size_t used = m_used += bytes;
        if (used > memoryLimits.each)
            m_isExceeded = true;
        const bool isExceeded = m_isExceeded;
        if (!isExceeded && takeFromPools(bytes, m_pools, used <= smallJob)) {
            if (used > largeJob)
                m_wasLarge = true;
            return {};
        }
        if ((m_used -= bytes) > smallJob)
            m_wasLarge = true;
        if (isExceeded)
            return fail(ErrorCode::TooLarge,
                        userText("memory.requestLimit",
                                 u"The request needs more than %1 MiB of memory ([memory] request_limit_mb): query less data"_s,
                                 memoryLimits.each >> 20),
                        u"memory.requestLimit"_s);
        return fail(ErrorCode::TooManyRequests,
                    userText("memory.nodeLimit", u"The node has reached its memory limit ([memory] node_limit_mb): try again later"_s),
                    MemoryCharge::nodeIsFull);
    }

    [[nodiscard]] std::size_t room() const { return memoryLimits.each - std::min(memoryLimits.each, m_used.load()); }

    void release(std::size_t bytes)
    {
        m_used -= bytes;
        if (bytes > smallJob) // before other threads may allocate as much
            trimHeap();
        for (const LimitedPool &each : m_pools)
            each.pool->release(bytes);
    }

private:
    static constexpr std::size_t smallJob = 8u << 20, largeJob = 96u << 20;

    void trimHeap() const
    {
#ifdef __GLIBC__
        if (m_wasLarge) // otherwise each thread's arena keeps the memory that its largest job freed
            malloc_trim(0);
#endif
    }

    const LimitedPools m_pools;
    std::atomic<std::size_t> m_used;
    std::atomic<bool> m_isExceeded{false}, m_wasLarge{false};
};

struct MemoryCharge::Part
{
    explicit Part(std::shared_ptr<MemoryBudget::Account> of) : account(std::move(of)) {}
    Part(const Part &) = delete;
    Part &operator=(const Part &) = delete;
    ~Part() { account->release(bytes); }

    const std::shared_ptr<MemoryBudget::Account> account;
    std::atomic<std::size_t> bytes{0};
};

MemoryBudget::MemoryBudget(Owner owner, std::size_t held) : m_account(std::make_shared<Account>(owner, held)) {}

void MemoryBudget::setLimits(Limits limits)
{
    memoryLimits = limits;
}

void MemoryBudget::setCallerOfThread(std::string_view caller)
{
    callerOfThread = caller;
}

std::size_t MemoryBudget::usedByNode()
{
    return memoryOfNode.used();
}

MemoryCharge::MemoryCharge(const MemoryBudget &budget) : m_part(budget.m_account ? std::make_shared<Part>(budget.m_account) : nullptr) {}

MemoryCharge MemoryCharge::sibling() const
{
    MemoryCharge other;
    other.m_part = m_part ? std::make_shared<Part>(m_part->account) : nullptr;
    return other;
}

std::size_t MemoryCharge::bytes() const
{
    return m_part ? m_part->bytes.load() : 0;
}

Result<void> MemoryCharge::add(std::size_t bytes) const
{
    if (!m_part)
        return {};
    auto taken = m_part->account->take(bytes);
    if (taken)
        m_part->bytes += bytes;
    return taken;
}

std::size_t MemoryCharge::room() const
{
    return m_part ? m_part->account->room() : SIZE_MAX;
}

void MemoryCharge::release(std::size_t bytes) const
{
    if (!m_part)
        return;
    std::size_t before = m_part->bytes;
    while (!m_part->bytes.compare_exchange_weak(before, before - std::min(before, bytes))) {
    }
    m_part->account->release(std::min(before, bytes));
}

Result<void> MemoryCharge::resize(std::size_t bytes) const
{
    const std::size_t before = this->bytes();
    if (bytes > before)
        return add(bytes - before);
    release(before - bytes);
    return {};
}

} // namespace mdash
