#pragma once

#include "base/error.h"
#include "platform/work/bodystream.h"

namespace mdash {

/// What a view said beside its panels: the newest line of each kind.
struct ViewOutline
{
    std::string dashboard, annotations = "{}";
    std::vector<std::string> variables{}; // a line each
};

using OnViewOutline = std::function<void(const Result<ViewOutline> &)>;

/// Reads @p view in place of a client, in steps that it gives to @p post. @p done gets Unavailable if the view ends early.
void readViewOutline(const std::shared_ptr<BodyStream> &view, std::function<void(std::function<void()>)> post, OnViewOutline done);

} // namespace mdash
