#pragma once

#include "features/preferences/preferencesservice.h"
#include "languages/language.h"
#include "platform/config/settings.h"

namespace mdash {

/// In which language somebody is written to. One per worker.
class PreferredLanguages
{
public:
    PreferredLanguages(Database &database, const Settings &settings);

    /// By the preferences, else `[users] default_language`, which also serves when those cannot be read. Without a user: the
    /// organisation's.
    [[nodiscard]] Language of(OrgId orgId, UserId userId = {});

private:
    PreferencesStore m_store;
    QString m_default;
};

} // namespace mdash
