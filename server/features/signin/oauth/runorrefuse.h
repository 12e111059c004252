#pragma once

#include "base/error.h"
#include "platform/work/blockingpool.h"
#include "platform/work/executor.h"

namespace mdash {

[[nodiscard]] inline tl::unexpected<Error> tooBusyForSignIn()
{
    return fail(ErrorCode::Unavailable, userText("signIn.busy", QStringLiteral("The server is busy. Try again in a moment.")));
}

/// Runs @p task, which returns a Result, on @p pool. Fails with Unavailable if the pool is full.
template<class Task>
[[nodiscard]] auto runOrRefuse(BlockingPool &pool, Task task)
{
    const auto started = pool.run(std::move(task));
    return started ? *started : readyFuture<std::invoke_result_t<Task>>(tooBusyForSignIn());
}

} // namespace mdash
