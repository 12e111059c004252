#pragma once

#include "base/json.h"

namespace mdash {

// A dashboard is classic or of schema v2, and comes bare, as a resource, or either within a wrapper of the API or of the operator.
// It is stored flat: its spec with `id`, `uid` and `version`, and before them `apiVersion` if it is of schema v2.

/// A dashboard without its wrappers.
struct DashboardForm
{
    JsonValue spec;
    JsonValue resource; // whose spec it is; does not exist for a bare one
    std::vector<std::string_view> path; // the members that lead to the spec
    bool isV2 = false;
};

[[nodiscard]] DashboardForm dashboardFormOf(const JsonValue &anyForm);

/// v0alpha1, v1beta1 and v1 are classic; v2alpha1, v2beta1 and v2 are the dialects of schema v2. Without a statement the shape decides.
[[nodiscard]] std::string storedVersionOf(const JsonValue &anyForm);

/// The spec in @p version, without `id`, `uid` and `version`; unchanged if it has that version. Fails with InvalidInput.
[[nodiscard]] Result<std::string> dashboardSpecAs(const JsonValue &anyForm, std::string_view version);

/// The form that is stored of @p anyForm, whose JSON is @p text: the spec stays byte for byte.
/// Fails with InvalidInput for a resource of another kind, or a member of schema v2 that has the wrong type.
[[nodiscard]] Result<std::string> flatDashboard(const JsonValue &anyForm, std::string_view text);

/// The dialect of @p stored, seen without parsing it; empty if it is classic.
[[nodiscard]] std::string_view storedDialectOf(std::string_view stored);
[[nodiscard]] inline bool isStoredAsV2(std::string_view stored)
{
    return !storedDialectOf(stored).empty();
}

/// @p spec with the `id`, `uid` and `version` that @p flat has.
[[nodiscard]] std::string withIdentityOf(const JsonValue &flat, std::string_view spec);

} // namespace mdash
