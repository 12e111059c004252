#pragma once

#include "base/json.h"
#include "panels/dashboardmodel.h"
#include "panels/variables/scope.h"

namespace mdash {

// The properties of a variable's option, as in `${site.env}`, are one string of paths and values. Each ends with U+0000.

void appendProperty(std::string &properties, std::string_view path, std::string_view value);

/// Nested members get paths such as `owner.name` and `zones.0`.
[[nodiscard]] std::string propertiesOfObject(const JsonValue &object);

/// The properties of each of @p values. Empty if none of @p options has any.
[[nodiscard]] std::vector<std::string> propertiesOfValues(const std::vector<std::string> &values,
                                                          const std::vector<VariableOption> &options);

/// `${variable.path}`: one value of a list by its index, or a property of each value. A missing property is empty, as in Grafana.
/// nullptr if the variable has no properties.
[[nodiscard]] std::shared_ptr<const ScopeValue> valueAtPath(const ScopeValue &variable, std::string_view path);

/// Fails with InvalidInput if a property is referred to that a chosen value does not have.
[[nodiscard]] Result<void> checkProperties(std::string_view text, const Scope &scope);
[[nodiscard]] Result<void> checkProperties(const JsonValue &json, const Scope &scope);

} // namespace mdash
