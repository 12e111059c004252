#include "features/operations/audit/accounthistorystore.h"

#include "base/json.h"
#include "base/try.h"

#include <QSet>

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// A provider changes an address while the user signs in, so that event is of the kind "session".
Result<QStringList> AccountHistoryStore::formerAddressesOf(UserId user)
{
    QStringList former;
    TRY(m_database.forEach(u"SELECT old_state FROM audit_event WHERE object_key = ? AND old_state IS NOT NULL"
                           " AND (object_kind = 'user' OR (object_kind = 'session' AND user_id = ?))"_s,
                           {QString::number(user.value), user}, [&](const Row &row) {
                               if (const auto before = JsonDocument::parse(row.utf8(0)))
                                   former += {before->root()["email"].text().toLower(), before->root()["login"].text().toLower()};
                           }));
    former.removeDuplicates();
    former.removeAll(QString());
    QStringList unused;
    for (const QString &address : std::as_const(former)) {
        const auto owner = TRY(m_database.selectOne(u"SELECT user_id FROM user_identifier WHERE name = ?"_s, {address},
                                                    [](const Row &row) { return row.integer(0); }));
        if (!owner)
            unused.append(address);
    }
    return unused;
}

/// An event's name is the invited address. Its key is the id of the account that joined, by accepting or because it existed already.
Result<OwnedKind::Items> AccountHistoryStore::invitedBy(const Principal &inviter)
{
    QSet<QString> open; // the addresses whose invitation is the inviter's
    std::set<qint64> accounts;
    const auto follow = [&](const Row &row) {
        const QString address = row.text(1).toLower(), operation = row.text(4);
        const qint64 account = row.text(2).toLongLong();
        const bool wasOpen = open.remove(address); // any later event ends it
        const bool isSent = operation == "POST /api/org/invites"_L1 && row.id<UserId>(3) == inviter.userId;
        const bool isAccepted = operation == "POST /api/user/invite/complete"_L1 && wasOpen;
        if (account > 0 && (isSent || isAccepted))
            accounts.insert(account);
        else if (isSent)
            open.insert(address);
    };
    // With the status 502, the invitation was stored but not mailed.
    TRY(m_database.forEach(u"SELECT id, object_name, object_key, user_id, operation FROM audit_event WHERE object_kind = 'invitation'"
                           " AND status IN (200, 502) AND (org_id = ? OR operation = 'POST /api/user/invite/complete') ORDER BY id"_s,
                           {inviter.orgId}, follow));
    OwnedKind::Items items;
    for (const qint64 id : accounts) {
        TRY(m_database.forEach(u"SELECT u.login, m.role FROM user_account u JOIN org_user m ON m.user_id = u.id"
                               " WHERE u.id = ? AND m.org_id = ? AND u.is_disabled = 0"_s,
                               {id, inviter.orgId}, [&](const Row &row) {
                                   items.push_back(
                                       {.id = QString::number(id),
                                        .name = row.text(0),
                                        .detail = userText("offboarding.invitedAccount",
                                                           u"Role: %1. Disable the account if it is the user's own."_s, row.text(1)),
                                        .canRevoke = false,
                                        .canTransfer = false});
                               }));
    }
    return items;
}

} // namespace mdash
