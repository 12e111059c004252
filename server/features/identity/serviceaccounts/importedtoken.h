#pragma once

#include <QString>

#include <string_view>

namespace mdash {

/// Whether @p token has the shape of a service account's, and its checksum in Grafana's order of bytes.
[[nodiscard]] bool isGrafanaToken(std::string_view token);

/// Begins what the table holds of an imported token until its first use, and sorts behind every tokenHash().
inline constexpr QLatin1StringView importedTokenMark("z");
/// That text, of the hash which Grafana has stored.
[[nodiscard]] QString importedTokenHash(const QByteArray &theirHash);
/// The same of a token or legacy key itself; empty if Grafana cannot have made it. Takes about 10 ms.
[[nodiscard]] QString importedHashOfToken(std::string_view token);

} // namespace mdash
