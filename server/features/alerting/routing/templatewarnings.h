#pragma once

#include "features/alerting/routing/templatefiles.h"

namespace mdash {

/// One warning for each template call in the settings of @p integration that produces no text: a call of an undefined template, or of a
/// template group by its own name instead of a name that it defines.
[[nodiscard]] UserTextList templateWarnings(const StoredIntegration &integration, TemplateLibrary &library);

} // namespace mdash
