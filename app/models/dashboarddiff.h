#pragma once

#include "base/error.h"
#include "panels/upgrade/jsontree.h"

#include <QStringList>

#include <vector>

namespace mdash::console {

/// A change to one part of a dashboard between two versions: a panel, a variable, the layout or the remaining settings.
struct PartChange
{
    enum class Kind { Added, Removed, Changed };
    QString key; // unique within one comparison
    QString name; // such as `Panel CPU`
    Kind kind = Kind::Changed;
    QStringList what; // for Kind::Changed: the changed queries, such as `query A`, and field names
    QString lines; // see lineDiff()
};

/// Compares JSON values, ignoring the order of object fields.
[[nodiscard]] bool isSameJson(const JsonTree &a, const JsonTree &b);

/// Compares two dashboards, classic or schema v2, ignoring the order of object fields. Fails with InvalidInput.
[[nodiscard]] Result<std::vector<PartChange>> changesBetween(std::string_view before, std::string_view after);

/// Returns diff lines that start with `-`, `+` or a space. `…` replaces omitted unchanged lines, and all lines after the first 2,000.
[[nodiscard]] QString lineDiff(const QString &before, const QString &after);
/// Splits diff lines into the old and the new text, padded with empty lines so that unchanged lines are aligned.
[[nodiscard]] std::pair<QString, QString> sidesOf(const QString &lines);

} // namespace mdash::console
