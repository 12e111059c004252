#pragma once

#include <QStringList>

namespace mdash::console {

/// Epoch ms; 0 for the API's unset time.
[[nodiscard]] qint64 alertingTimeOf(const QString &stamp);
/// Where something was provisioned; empty for what people made.
[[nodiscard]] QString alertingOriginText(const QString &provenance);
/// As many as a sentence can hold, and `…` for the others.
[[nodiscard]] QString firstOfAll(const QStringList &all, const QString &between = QStringLiteral(", "));
/// What has to be typed in production before @p names are destroyed: the one name, or their number.
[[nodiscard]] QString nameToConfirm(const QStringList &names);

} // namespace mdash::console
