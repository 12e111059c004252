#pragma once

#include "base/error.h"
#include "panels/upgrade/jsontree.h"

#include <QStringList>

#include <vector>

namespace mdash::console {

/// How a panel, a variable, the layout or the rest of a dashboard differs between two versions.
struct PartChange
{
    enum class Kind { Added, Removed, Changed };
    QString key; // unique in one comparison
    QString name; // such as `Panel CPU`
    Kind kind = Kind::Changed;
    QStringList what; // of a changed one: `query A`, and names of members
    QString lines; // see lineDifference()
};

/// The order of members does not count.
[[nodiscard]] bool isSameJson(const JsonTree &a, const JsonTree &b);

/// Of two dashboards, classic or of schema v2; the order of members does not count. Fails with InvalidInput.
[[nodiscard]] Result<std::vector<PartChange>> changesBetween(std::string_view before, std::string_view after);

/// Lines that begin with `-`, `+` or a space; `…` stands for equal ones that are left out, and for all beyond 2,000.
[[nodiscard]] QString lineDifference(const QString &before, const QString &after);
/// Such lines as the text before and the text after, with empty lines so that what is equal stands level.
[[nodiscard]] std::pair<QString, QString> sidesOf(const QString &lines);

} // namespace mdash::console
