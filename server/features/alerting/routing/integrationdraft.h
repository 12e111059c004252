#pragma once

#include "api/codec/bodyreader.h"
#include "features/alerting/routing/notificationconfigstore.h"

#include <set>

namespace mdash {

/// An integration as a client sends it, with the secrets separated from the settings.
struct IntegrationDraft
{
    enum class Source { Api, Form, File };

    StoredIntegration integration; // without secrets
    std::map<std::string, Secret> secrets;
    std::set<std::string> kept; // secrets that keep their stored value
    bool mayHaveAnyType = false; // for files, which must not fail over a type that only a newer Grafana has
    bool isOneOfAll = false; // sent with the whole configuration, so the user may not have looked at it
    std::set<std::string> redacted{}; // those of `kept` of which the sender says that they are set
    Source source = Source::Api; // only the API may send kept secrets to another host: a form is refused, and a file loses them
};

/// The permissions of the user who saves or tests an integration.
struct IntegrationPermissions
{
    bool isAdministrator = false; // may set a proxy
    bool mayMoveSecrets = isAdministrator; // may change the URL without re-entering secrets; never the proxy or token URL
};

/// Reads the fields uid, type, settings, secureSettings and disableResolveMessage. Errors are recorded in @p body. With @p
/// keepsOmittedFields, omitted secrets are kept unless they are missing from the field secureFields.
[[nodiscard]] IntegrationDraft readIntegrationDraft(BodyReader &body, bool keepsOmittedFields);

/// Secrets of @p draft that equal those of @p stored keep their ciphertext, so that saving the same values is not a change.
Result<void> keepSameSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft, const StoredIntegration *stored);
/// Encrypts the secrets of @p draft. Call it before NotificationConfigStore::change().
Result<void> encryptSecrets(NotificationConfigStore &store, OrgId orgId, IntegrationDraft &draft);

/// Returns the integration to store: @p draft with the secrets and redacted values that it keeps from @p stored, which is null for a new
/// integration. Fails with InvalidInput if a setting is missing or invalid, or if kept secrets would go to another URL. Fails with
/// Forbidden if the caller may not set the proxy.
[[nodiscard]] Result<StoredIntegration> completed(const IntegrationDraft &draft, const StoredIntegration *stored,
                                                  const IntegrationPermissions &permissions);

/// What @p draft would be stored as, for checks that need only the names of its secrets.
[[nodiscard]] StoredIntegration withoutSecretValues(const IntegrationDraft &draft);
/// The warnings that @p draft would have if it were stored.
[[nodiscard]] UserTextList integrationWarnings(const IntegrationDraft &draft);

} // namespace mdash
