#pragma once

#include "model/rights.h"
#include "model/roles.h"

namespace mdash {

/// The permissions of the Viewer and Editor roles on a folder or dashboard.
struct RolePermissions
{
    Right viewer = Right::None, editor = Right::None;

    [[nodiscard]] Right of(OrgRole role) const
    {
        switch (role) {
        case OrgRole::Viewer: return viewer;
        case OrgRole::Editor: return editor;
        case OrgRole::Admin: return Right::Admin;
        case OrgRole::None: break;
        }
        return Right::None;
    }
};

} // namespace mdash
