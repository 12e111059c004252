#pragma once

#include "features/datasources/datasources/datasource.h"

#include <QStringList>

namespace mdash {

inline constexpr char replicasSetting[] = "replicas", replicaLabelsSetting[] = "replicaLabels"; // in jsonData

[[nodiscard]] bool mayHaveReplicas(const DataSource &source);
/// The URLs in `jsonData.replicas`, unless the type has no such setting.
[[nodiscard]] QStringList replicaUrlsOf(const DataSource &source);
/// Changes nothing if they are the same. An empty list removes the setting's value.
void setReplicaUrls(DataSource &source, const QStringList &urls);

} // namespace mdash
