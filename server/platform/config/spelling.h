#pragma once

#include <QStringList>

namespace mdash {

/// The number of letters to insert, remove or replace, ignoring case.
[[nodiscard]] int editDistance(const QString &one, const QString &other);
/// Whether at most a third of the letters differ, or two of a short word, or one of three.
[[nodiscard]] bool isMistyped(const QString &written, const QString &meant);
/// The one of @p known that @p written probably means, or empty.
[[nodiscard]] QString nearestName(const QString &written, const QStringList &known);

} // namespace mdash
