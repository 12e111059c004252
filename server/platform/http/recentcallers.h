#pragma once

#include "model/principal.h"
#include "platform/http/request.h"

#include <array>
#include <mutex>

namespace mdash {

/// Who came with such credentials last time: a guess at what will be read, which gives no right. Thread-safe.
class RecentCallers
{
public:
    /// Without an organisation if nobody did.
    [[nodiscard]] Principal guess(const Request &request)
    {
        const std::lock_guard lock(m_mutex);
        const Caller &caller = slotOf(request);
        return {.userId = caller.userId, .orgId = caller.orgId, .role = caller.role};
    }

    void note(const Request &request, const Principal &caller)
    {
        const std::lock_guard lock(m_mutex);
        slotOf(request) = {caller.userId, caller.orgId, caller.role};
    }

private:
    struct Caller
    {
        UserId userId;
        OrgId orgId;
        OrgRole role = OrgRole::None;
    };

    Caller &slotOf(const Request &request)
    {
        const std::hash<std::string_view> hash;
        return m_slots[(hash(request.header("authorization")) + hash(request.header("cookie"))) % m_slots.size()];
    }

    std::mutex m_mutex;
    std::array<Caller, 4096> m_slots{};
};

} // namespace mdash
