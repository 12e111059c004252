#pragma once

#include "base/error.h"

#include <QMap>
#include <QStringList>

namespace mdash {

/// Replaces $NAME, ${NAME} and $__env{NAME} by environment variables (nothing if unset) and $__file{/path} by the file's
/// trimmed content; `$$` is a dollar sign. Fails with InvalidInput if a file cannot be read.
/// In a template, a $NAME between `{{` and `}}` that is unset is the template's own variable, and stays.
/// The names of the other unset variables are added to @p unset.
enum class ReferringText { Plain, Template };
[[nodiscard]] Result<QString> withReferences(const QString &text, const QMap<QString, QString> &environment,
                                             ReferringText kind = ReferringText::Plain, QStringList *unset = nullptr);
/// The distinct references in @p text, as they are written.
[[nodiscard]] QStringList referencesIn(const QString &text);

} // namespace mdash
