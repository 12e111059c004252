#pragma once

#include <QString>

namespace mdash {

/// "Prometheus" for "prometheus"; the id itself for a kind we do not know.
[[nodiscard]] QString dataSourceTypeName(const QString &id);
/// Path of a picture for lists; the same for all kinds we have no own one for.
[[nodiscard]] QString dataSourceLogo(const QString &id);

/// The id of the known type that @p written is in any letter case; else @p written.
[[nodiscard]] QString canonicalSourceType(const QString &written);

} // namespace mdash
