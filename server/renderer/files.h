#pragma once

#include "base/error.h"
#include "features/rendering/renderorder.h"

namespace mdash::drawing {

/// The PNG or PDF of the @p lines of a view. Fails with NotFound without the ordered panel, with InvalidInput if it would be too large.
[[nodiscard]] Result<QByteArray> renderFile(const RenderOrder &order, const QByteArray &lines);

} // namespace mdash::drawing
