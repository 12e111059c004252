#pragma once

#include "features/datasources/datasources/datasource.h"
#include "model/principal.h"

namespace mdash {

[[nodiscard]] QString redactedSourceUrl(const QString &url);

/// @p source as @p reader may see it. Only administrators, who can change it, see what may hold a key: the credentials in its
/// URL, and the parameters that are added to its calls.
[[nodiscard]] DataSource shownTo(const Principal &reader, DataSource source);
/// Gives @p draft the credentials of the URLs that it has in the form of shownTo().
void restoreRedactedUrls(DataSource &draft, const DataSource &stored);

} // namespace mdash
