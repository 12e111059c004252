#include "features/identity/people/openlinksstore.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString invitationHasAuthor(const QString &alias)
{
    return u"((%1.invited_by = 0 AND (%1.api_key_id = 0 OR %1.api_key_id IN (SELECT id FROM api_token WHERE revoked_at IS NULL"
           " AND (expires_at IS NULL OR expires_at > DBNOW))))"
           " OR EXISTS (SELECT 1 FROM user_account a WHERE a.id = %1.invited_by AND a.is_disabled = 0 AND (a.is_admin = 1"
           " OR EXISTS (SELECT 1 FROM org_user o WHERE o.user_id = a.id AND o.org_id = %1.org_id AND o.role = 'Admin'))))"_s.arg(alias);
}

QString passwordLinkHasAuthor(const QString &alias)
{
    return u"(%1.invited_by = 0"
           " OR EXISTS (SELECT 1 FROM user_account a WHERE a.id = %1.invited_by AND a.is_disabled = 0 AND a.is_admin = 1))"_s.arg(alias);
}

Result<void> OpenLinksStore::endOfAuthor(UserId author)
{
    TRY(m_database.execute(u"DELETE FROM invitation WHERE invited_by = ? AND NOT "_s + invitationHasAuthor(u"invitation"_s), {author}));
    TRY(m_database.execute(u"DELETE FROM password_reset WHERE invited_by = ? AND NOT "_s + passwordLinkHasAuthor(u"password_reset"_s),
                           {author}));
    return {};
}

Result<void> OpenLinksStore::endInvitationsTo(UserId user, OrgId orgId)
{
    const QString sql = u"DELETE FROM invitation WHERE LOWER(email) IN"
                        " (SELECT name FROM user_identifier WHERE user_id = ? AND replaced_name IS NULL)"_s;
    TRY(orgId.isSet() ? m_database.execute(sql + u" AND org_id = ?"_s, {user, orgId}) : m_database.execute(sql, {user}));
    return {};
}

} // namespace mdash
