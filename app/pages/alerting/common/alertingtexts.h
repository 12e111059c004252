#pragma once

#include <QStringList>

namespace mdash::console {

/// Returns epoch ms, or 0 for the API's zero time.
[[nodiscard]] qint64 alertingTimeOf(const QString &stamp);
/// Describes how an object was provisioned. Empty if it was not provisioned.
[[nodiscard]] QString alertingOriginText(const QString &provenance);
/// Joins the first few items and replaces the rest with `…`.
[[nodiscard]] QString firstOfAll(const QStringList &all, const QString &between = QStringLiteral(", "));
/// The text to type on a production cluster to confirm deleting @p names: the name if there is one, otherwise the count.
[[nodiscard]] QString nameToConfirm(const QStringList &names);

} // namespace mdash::console
