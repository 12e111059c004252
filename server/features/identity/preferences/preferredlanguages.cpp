#include "features/identity/preferences/preferredlanguages.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

PreferredLanguages::PreferredLanguages(Database &database, const Settings &settings)
    : m_store(database), m_default(settings.text(u"users"_s, u"default_language"_s))
{}

Language PreferredLanguages::of(OrgId orgId, UserId userId)
{
    const auto chosen = PreferencesService(m_store).effectiveFor({.userId = userId, .orgId = orgId});
    return Language({chosen && !chosen->language.isEmpty() ? chosen->language : m_default});
}

} // namespace mdash
