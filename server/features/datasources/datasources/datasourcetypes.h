#pragma once

#include <QString>

#include <optional>
#include <vector>

namespace mdash {

/// A kind of data source that the product knows by name.
struct DataSourceType
{
    QString id, name;
    QString category;
};

[[nodiscard]] const std::vector<DataSourceType> &dataSourceTypes();
/// "Prometheus" for "prometheus"; the id itself for a kind we do not know.
[[nodiscard]] QString dataSourceTypeName(const QString &id);
/// Path of a picture for lists; the same for all kinds we have no own one for.
[[nodiscard]] QString dataSourceLogo(const QString &id);

/// The id of the known type that @p written is in any letter case; else @p written.
[[nodiscard]] QString canonicalSourceType(const QString &written);

} // namespace mdash
