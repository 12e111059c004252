#pragma once

#include "features/api/accesscontrol/contenttargets.h"
#include "features/api/accesscontrol/grantlistsstore.h"
#include "features/identity/permissions/permissionsservice.h"
#include "features/identity/references/references.h"

namespace mdash {

class AudienceBuilder;

/// Lists who can see a folder or dashboard, with a fixed number of statements. One per worker.
class AudienceService
{
public:
    AudienceService(const References &references, PermissionsService &permissions, ContentTargets content)
        : m_references(references), m_permissions(permissions), m_content(content), m_grants(references.database()),
          m_lists(references.database())
    {}

    /// Does not check the caller's permission on @p object. @p parents are the folders above it.
    [[nodiscard]] Result<Audience> of(const Principal &caller, const SecuredObject &object, const std::vector<FolderEntry> &parents);
    /// Checks no permission. @p destination is the new folder with those above it, the root first.
    [[nodiscard]] Result<MovePreview> previewMove(const Principal &caller, const std::vector<SecuredObject> &objects,
                                                  const std::vector<FolderId> &destination, bool showsNames);

private:
    Result<UserTextList> effectsOfMoving(const Principal &caller, const std::vector<SecuredObject> &objects,
                                         const std::vector<FolderId> &destination);
    Result<void> addContentGrants(AudienceBuilder &builder, const SecuredObject &folder, const ReferenceTargets &targets);

    const References &m_references;
    PermissionsService &m_permissions;
    ContentTargets m_content;
    PermissionsStore m_grants;
    GrantListsStore m_lists;
};

} // namespace mdash
