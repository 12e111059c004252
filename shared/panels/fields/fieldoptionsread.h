#pragma once

#include "panels/fields/fieldoptions.h"

namespace mdash {

/// Sets one property of an override or of the defaults: `unit`, `color`, `custom.lineWidth` …; unknown ones change
/// nothing. Mappings and links go before those that are there.
void setFieldOption(FieldOptions &options, std::string_view id, const JsonValue &value);

/// The options that `defaults` of a field configuration say.
[[nodiscard]] FieldOptions readFieldDefaults(const JsonValue &defaults, const FieldDefaults &fallback);

[[nodiscard]] Thresholds readThresholds(const JsonValue &json);

} // namespace mdash
