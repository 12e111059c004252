#pragma once

#include "features/dashboards/content/contentcatalogue.h"
#include "features/identity/permissions/securedobject.h"
#include "features/identity/references/referencetargets.h"

namespace mdash {

/// Finds what a question about a folder or dashboard covers.
struct ContentTargets
{
    ContentStore &store;
    ContentCatalogue &catalogue;

    /// The dashboard, or the folder with its subfolders and dashboards at any depth. Fails with NotFound.
    [[nodiscard]] Result<ReferenceTargets> of(OrgId orgId, const SecuredObject &object) const;
};

} // namespace mdash
