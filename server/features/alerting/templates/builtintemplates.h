#pragma once

#include "features/alerting/templates/templatetree.h"

namespace mdash::tmpl {

/// The templates that Grafana and Alertmanager configurations use without defining them: `default.title`, `__subject`,
/// `slack.default.text`, …
[[nodiscard]] const Definitions &builtInDefinitions();

} // namespace mdash::tmpl
