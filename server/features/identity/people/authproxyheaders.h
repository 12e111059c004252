#pragma once

#include <QStringList>

#include <string>
#include <vector>

namespace mdash {

class Settings;

/// The names of the headers that the auth proxy sets. Empty unless it is enabled. A request that carried them to another node could sign in
/// as any user.
[[nodiscard]] std::vector<std::string> authProxyHeaderNames(const Settings &settings);
/// The same plus the header of `[auth.jwt]`, in lower case.
[[nodiscard]] std::vector<std::string> signInHeaderNames(const Settings &settings);

/// The fields of `[auth.proxy] headers`. Others are ignored, as in Grafana.
[[nodiscard]] QStringList authProxyFields();

} // namespace mdash
