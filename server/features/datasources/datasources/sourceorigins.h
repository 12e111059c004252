#pragma once

#include "features/datasources/datasources/datasource.h"
#include "panels/sourcetypes/sourceorigins.h"

namespace mdash {

[[nodiscard]] inline bool hasNewOrigin(const DataSource &wanted, const DataSource &stored)
{
    return hasNewOrigin(SourceAddresses{wanted.url, wanted.jsonData}, SourceAddresses{stored.url, stored.jsonData});
}

} // namespace mdash
