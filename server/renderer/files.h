#pragma once

#include "base/error.h"
#include "features/views/rendering/renderrequest.h"

namespace mdash::drawing {

/// Renders the @p lines of a view as PNG or PDF. Fails with NotFound if the requested panel is missing, and with InvalidInput if the output
/// would be too large.
[[nodiscard]] Result<QByteArray> renderFile(const RenderRequest &request, const QByteArray &lines);

} // namespace mdash::drawing
