#pragma once

#include "features/identity/preferences/preferencesservice.h"
#include "languages/language.h"
#include "platform/config/settings.h"

namespace mdash {

/// Chooses the language of the texts that are sent to a user. One per worker.
class PreferredLanguages
{
public:
    PreferredLanguages(Database &database, const Settings &settings);

    /// Uses the preferences. Falls back to `[users] default_language`, also if they cannot be read. Without a user, returns the
    /// organisation's language.
    [[nodiscard]] Language of(OrgId orgId, UserId userId = {});

private:
    PreferencesStore m_store;
    QString m_default;
};

} // namespace mdash
