#pragma once

#include "api/alerting/alertbacktest.h"
#include "api/alerting/alertmanagerresponses.h"
#include "models/keyedmodel.h"

namespace mdash::console {

/// A policy's row key encodes its path in the tree.
[[nodiscard]] QString policyKeyOf(const std::vector<qint64> &path);
[[nodiscard]] std::vector<qint64> policyPathOf(const QString &key);

/// The settings that apply if a policy does not override them. The defaults match the server's.
struct InheritedSettings
{
    /// Returns the settings that the children of @p policy inherit.
    [[nodiscard]] InheritedSettings below(const ListedPolicy &policy) const;

    QString receiver, groupBy;
    QString groupWait = QStringLiteral("30s"), groupInterval = QStringLiteral("5m"), repeatInterval = QStringLiteral("4h");
};

/// The policy tree in matching order, with the policies in @p taken marked. Inherited values are in parentheses. Each row's value is its
/// contact point.
[[nodiscard]] std::vector<Column> policyColumns();
[[nodiscard]] std::vector<Row> policyRows(const ListedPolicy &root, const RoutePreview &taken);

/// The matched routes with their effective settings, including inherited ones.
[[nodiscard]] std::vector<Column> matchedRouteColumns();
[[nodiscard]] std::vector<Row> matchedRouteRows(const RoutePreview &taken);

[[nodiscard]] std::vector<Column> muteTimingColumns();
[[nodiscard]] std::vector<Row> muteTimingRows(const std::vector<ListedMuteTiming> &muteTimings);

} // namespace mdash::console
