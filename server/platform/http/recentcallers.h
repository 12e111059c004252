#pragma once

#include "model/principal.h"
#include "platform/http/request.h"

#include <array>
#include <mutex>

namespace mdash {

/// Remembers the last caller for given credentials, to predict which rows to read ahead. It grants no permissions. Thread-safe.
class RecentCallers
{
public:
    /// Returns a principal without an organisation for unknown credentials.
    [[nodiscard]] Principal guess(const Request &request)
    {
        const std::lock_guard lock(m_mutex);
        const Caller &caller = slotOf(request);
        return {.userId = caller.userId, .orgId = caller.orgId, .role = caller.role};
    }

    void record(const Request &request, const Principal &caller)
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
