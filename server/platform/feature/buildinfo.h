#pragma once

#include <string>

namespace mdash {

/// The version of Grafana that clients choose their code paths by. Thread-safe.
[[nodiscard]] std::string reportedVersion();
void setReportedVersion(const std::string &version);
inline constexpr const char *currentGrafanaVersion = "13.2.3";

/// This program's own version, and the commit it was built from; "unknown" outside a repository.
extern const char *const productVersion;
extern const char *const productCommit;

} // namespace mdash
