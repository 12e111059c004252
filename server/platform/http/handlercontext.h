#pragma once

#include "platform/http/auditor.h"
#include "platform/http/authenticator.h"
#include "platform/http/router.h"

namespace mdash {

/// What a worker offers to the HTTP server. One per worker, on its thread; implemented by the runtime.
class HandlerContext
{
public:
    virtual ~HandlerContext() = default;
    [[nodiscard]] virtual const Router &router() const = 0;
    [[nodiscard]] virtual Authenticator &authenticator() = 0;
    [[nodiscard]] virtual Authorizer &authorizer() = 0;
    /// As Database::readAhead().
    virtual void readAhead(const std::function<void()> &) {}
    /// As Database::shareReadsSince().
    virtual void shareReadsSince(std::optional<std::chrono::steady_clock::time_point>) {}
    /// Set if the worker runs on the local copy.
    [[nodiscard]] virtual std::optional<std::chrono::milliseconds> copyAge() const { return std::nullopt; }
    /// Null if writes are not recorded.
    [[nodiscard]] virtual Auditor *auditor() { return nullptr; }
};

} // namespace mdash
