#pragma once

#include "base/error.h"

#include <memory>

namespace mdash {

/// The memory limit of one request, rule evaluation or parsed file, within the node's limit for all of them. A Computation measures its
/// use. Other code charges estimates before or while it allocates. Copies share one account. Thread-safe.
class MemoryBudget
{
public:
    enum class Owner {
        Request, // all requests together get two thirds of the node's limit, so they cannot starve alert rules
        Node, // alert rules and provisioning files
    };
    struct Limits
    {
        std::size_t each = 256u << 20, node = 768u << 20; // bytes
    };

    /// Tracks nothing and has no limit.
    MemoryBudget() = default;
    /// @p held bytes of the same job are charged to another budget. They count toward this budget's limit, but not twice for the node.
    explicit MemoryBudget(Owner owner, std::size_t held = 0);

    /// Sets the limits for the whole process. Call it before other threads use a budget.
    static void setLimits(Limits limits);
    [[nodiscard]] static std::size_t usedByNode();
    /// The budgets that this thread creates for requests count towards the share of @p caller, which must stay valid until the next call.
    static void setCallerOfThread(std::string_view caller);

private:
    friend class MemoryCharge;
    class Account;

    std::shared_ptr<Account> m_account;
};

/// A part of a budget. Store it beside the data that it accounts for. It is released with its last copy. Thread-safe.
class MemoryCharge
{
public:
    /// The messageId of a rejection that other jobs caused, so a retry may succeed.
    static constexpr QLatin1StringView nodeIsFull{"memory.nodeLimit"};

    /// Tracks nothing and has no limit.
    MemoryCharge() = default;
    explicit MemoryCharge(const MemoryBudget &budget);

    [[nodiscard]] explicit operator bool() const { return m_part != nullptr; }
    [[nodiscard]] std::size_t bytes() const;
    /// A new, empty part of the same budget.
    [[nodiscard]] MemoryCharge sibling() const;

    /// Fails with TooLarge over the budget's own limit, and from then on for any size, so that the rest of the job ends quickly. Fails with
    /// TooManyRequests over the node's limit. A rejected size is not charged.
    [[nodiscard]] Result<void> add(std::size_t bytes) const;
    /// How many more bytes the budget's own limit allows.
    [[nodiscard]] std::size_t room() const;
    /// Releases at most what is charged.
    void release(std::size_t bytes) const;
    /// Adds or releases the difference. No other thread may use the charge meanwhile.
    [[nodiscard]] Result<void> resize(std::size_t bytes) const;

private:
    struct Part;

    std::shared_ptr<Part> m_part;
};

} // namespace mdash
