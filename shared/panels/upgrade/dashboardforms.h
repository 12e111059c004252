#pragma once

#include "base/json.h"

namespace mdash {

// A dashboard is classic or schema v2. It arrives bare or as a resource, and either form may be inside a wrapper of the API or of the
// operator. It is stored flat: its spec with `id`, `uid` and `version`, preceded by `apiVersion` for schema v2.

/// A dashboard without its wrappers.
struct DashboardForm
{
    JsonValue spec;
    JsonValue resource; // the resource that contains the spec; does not exist for a bare dashboard
    std::vector<std::string_view> path; // the field names that lead to the spec
    bool isV2 = false;
};

[[nodiscard]] DashboardForm dashboardFormOf(const JsonValue &anyForm);

/// v0alpha1, v1beta1 and v1 are classic. v2alpha1, v2beta1 and v2 are the dialects of schema v2. If no version is stated, it is inferred
/// from the structure.
[[nodiscard]] std::string storedVersionOf(const JsonValue &anyForm);

/// Converts the spec to @p version, without `id`, `uid` and `version`. A spec in that version is unchanged. Fails with InvalidInput.
[[nodiscard]] Result<std::string> dashboardSpecAs(const JsonValue &anyForm, std::string_view version);

/// Returns the stored form of @p anyForm, whose JSON is @p text. The spec is kept byte for byte. Fails with InvalidInput for a resource of
/// another kind, or for a schema v2 field of the wrong type.
[[nodiscard]] Result<std::string> flatDashboard(const JsonValue &anyForm, std::string_view text);

/// Returns the dialect of @p stored without parsing it, or an empty string if it is classic.
[[nodiscard]] std::string_view storedDialectOf(std::string_view stored);
[[nodiscard]] inline bool isStoredAsV2(std::string_view stored)
{
    return !storedDialectOf(stored).empty();
}

/// Returns @p spec with the `id`, `uid` and `version` of @p flat.
[[nodiscard]] std::string withIdentityOf(const JsonValue &flat, std::string_view spec);

} // namespace mdash
