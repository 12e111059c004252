#pragma once

#include <QString>

#include <string_view>

namespace mdash {

/// Whether @p token has the format of a service account token, with its checksum in Grafana's byte order.
[[nodiscard]] bool isGrafanaToken(std::string_view token);

/// Prefix of an imported token's stored hash until its first use. Sorts after every tokenHash().
inline constexpr QLatin1StringView importedTokenMark("z");
/// The stored form of a hash imported from Grafana.
[[nodiscard]] QString importedTokenHash(const QByteArray &theirHash);
/// The same form, computed from a token or legacy API key. Empty if Grafana cannot have issued it. Takes about 10 ms.
[[nodiscard]] QString importedHashOfToken(std::string_view token);

} // namespace mdash
