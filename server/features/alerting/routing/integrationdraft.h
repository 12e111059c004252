#pragma once

#include "api/bodyreader.h"
#include "features/alerting/routing/notificationconfigstore.h"

#include <set>

namespace mdash {

/// An integration as people send it, its secrets taken out of the settings.
struct IntegrationDraft
{
    StoredIntegration integration; // without secrets
    std::map<std::string, Secret> secrets;
    std::set<std::string> kept; // secrets that stay as they are stored
    bool mayHaveAnyType = false; // of a file, whose other content must not be lost over a type that only a newer Grafana has
};

/// What the person who saves or tests an integration may do.
struct IntegrationPermissions
{
    bool isAdministrator = false; // may set a proxy
    bool mayMoveSecrets = isAdministrator; // to another URL without entering them again; never to another proxy or token URL
};

/// Reads the members uid, type, settings, secureSettings, disableResolveMessage. Problems are noted in @p body. With
/// @p keepsWhatIsUnsaid secrets that are not mentioned stay, unless the member secureFields lacks them.
[[nodiscard]] IntegrationDraft readIntegrationDraft(BodyReader &body, bool keepsWhatIsUnsaid);

/// Secrets of @p draft that are as @p stored has them stay as they are sealed, so that the same again is no change.
Result<void> keepSameSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft, const StoredIntegration *stored);
/// Seals the secrets of @p draft. Call it before NotificationConfigStore::change().
Result<void> sealSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft);

/// What is to be stored: @p draft with the secrets and redacted values of @p stored that it keeps; null for a new one. Fails with
/// InvalidInput if a setting is missing or wrong, or if kept secrets would go to another address; with Forbidden for a proxy.
[[nodiscard]] Result<StoredIntegration> completed(const IntegrationDraft &draft, const StoredIntegration *stored,
                                                  const IntegrationPermissions &permissions);

} // namespace mdash
