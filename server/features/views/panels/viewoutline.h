#pragma once

#include "base/error.h"
#include "platform/work/bodystream.h"

namespace mdash {

/// The output of a view other than its panels: the latest line of each kind.
struct ViewOutline
{
    std::string dashboard, annotations = "{}";
    std::vector<std::string> variables{}; // one line each
};

using OnViewOutline = std::function<void(const Result<ViewOutline> &)>;

/// Reads @p view as a client would, in steps scheduled with @p post. @p done receives Unavailable if the view ends early.
void readViewOutline(const std::shared_ptr<BodyStream> &view, std::function<void(std::function<void()>)> post, OnViewOutline done);

/// Fails if the last of a view's @p lines is an error.
[[nodiscard]] Result<void> failureAtEndOf(std::string_view lines);

} // namespace mdash
