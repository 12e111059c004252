#pragma once

#include "base/json.h"
#include "features/alerting/rules/alertrule.h"

#include <QStringList>

namespace mdash {

/// One change to many rules. An empty field changes nothing.
struct BulkEdit
{
    QStringList uids; // no duplicates
    Labels setLabels;
    QStringList removeLabels;
    std::string fromDatasource; // empty: any data source
    std::string toDatasource;
    std::optional<QString> receiver; // an empty name: route by the policy tree
    std::optional<bool> paused;
    bool isDryRun = false;
};

/// Fails with InvalidInput that names the field.
[[nodiscard]] Result<BulkEdit> readBulkEdit(const JsonValue &object);
/// @p rule after @p edit, whether or not the edit lists its UID.
[[nodiscard]] AlertRule edited(AlertRule rule, const BulkEdit &edit);

} // namespace mdash
