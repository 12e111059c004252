#include "features/identity/people/identifiersstore.h"

#include "base/try.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<IdentifiersStore::Names> IdentifiersStore::namesOf(UserId id)
{
    Names names;
    TRY(m_database.forEach(u"SELECT name, replaced_name FROM user_identifier WHERE user_id = ?"_s, {id},
                           [&](const Row &row) { names[row.text(0)] = row.optionalText(1); }));
    return names;
}

Result<QStringList> IdentifiersStore::unconfirmedOf(UserId id)
{
    const Names names = TRY(namesOf(id));
    QStringList unconfirmed;
    for (const auto &[name, replaced] : names) {
        if (replaced)
            unconfirmed.append(name);
    }
    return unconfirmed;
}

Result<void> IdentifiersStore::replace(const User &user, const UserProfile &profile, NameAuthor author)
{
    const Names present = TRY(namesOf(user.id));
    const auto replacedBy = [&](const QString &name, const QString &previous) -> std::optional<QString> {
        if (author == NameAuthor::Administrator)
            return std::nullopt;
        if (present.contains(name))
            return present.at(name);
        const bool isUndone = std::ranges::any_of(present, [&](const auto &each) { return each.second && each.second->toLower() == name; });
        if (author == NameAuthor::Provider || isUndone)
            return std::nullopt;
        const auto earlier = present.find(previous.toLower());
        return earlier == present.end() ? u""_s : earlier->second.value_or(previous);
    };
    Names wanted;
    for (const auto &[name, previous] : {std::pair(profile.login, user.login), std::pair(profile.email, user.email)}) {
        if (!name.isEmpty())
            wanted.emplace(name.toLower(), replacedBy(name.toLower(), previous));
    }
    for (const auto &[name, replaced] : present) {
        if (!wanted.contains(name) || wanted.at(name) != replaced)
            TRY(m_database.execute(u"DELETE FROM user_identifier WHERE name = ?"_s, {name}));
    }
    for (const auto &[name, replaced] : wanted) {
        if (present.contains(name) && present.at(name) == replaced)
            continue;
        // Otherwise any user could lock out another. An address is its owner's to take.
        TRY(release(name, wanted, author == NameAuthor::Self && !name.contains(u'@')));
        TRY(insert(user.id, name, replaced));
    }
    return {};
}

Result<void> IdentifiersStore::release(const QString &name, const Names &wanted, bool sparesLogin)
{
    QString previous;
    auto holder = TRY(m_database.selectOne(u"SELECT u.id, u.uid, u.login, u.email, i.replaced_name FROM user_identifier i"
                                           " JOIN user_account u ON u.id = i.user_id WHERE i.name = ? AND i.replaced_name IS NOT NULL"_s,
                                           {name}, [&](const Row &row) {
                                               previous = row.text(4);
                                               return User{row.id<UserId>(0), row.text(1), row.text(2), row.text(3)};
                                           }));
    const bool isLogin = holder && holder->login.toLower() == name;
    if (!holder || (isLogin && sparesLogin))
        return {};
    const auto owner = TRY(m_database.selectOne(u"SELECT user_id FROM user_identifier WHERE name = ?"_s, {previous.toLower()},
                                                [](const Row &row) { return row.id<UserId>(0); }));
    const bool isRestorable = !previous.isEmpty() && owner.value_or(holder->id) == holder->id && !wanted.contains(previous.toLower());
    const QString restored = isRestorable ? previous : isLogin ? u"user-"_s + holder->uid : u""_s;
    if (holder->email.toLower() == name)
        holder->email = isLogin ? u""_s : restored;
    if (isLogin)
        holder->login = restored;
    TRY(m_database.execute(u"UPDATE user_account SET login = ?, email = ?, updated_at = DBNOW WHERE id = ?"_s,
                           {holder->login, holder->email, holder->id}));
    TRY(m_database.execute(u"DELETE FROM password_reset WHERE user_id = ?"_s, {holder->id}));
    TRY(m_database.execute(u"DELETE FROM user_identifier WHERE name = ?"_s, {name}));
    const bool hasRow = isRestorable && owner;
    return restored.isEmpty() || hasRow ? Result<void>() : insert(holder->id, restored.toLower(), std::nullopt);
}

Result<void> IdentifiersStore::insert(UserId id, const QString &name, const std::optional<QString> &replaced)
{
    TRY(m_database.execute(u"INSERT INTO user_identifier (name, user_id, replaced_name) VALUES (?, ?, ?)"_s, {name, id, replaced}));
    return {};
}

Result<void> IdentifiersStore::setCode(const User &user, const QString &codeHash)
{
    TRY(m_database.execute(u"UPDATE user_identifier SET code_hash = ? WHERE name = ? AND user_id = ?"_s,
                           {codeHash, user.email.toLower(), user.id}));
    return {};
}

Result<bool> IdentifiersStore::confirmByCode(UserId id, const QString &codeHash)
{
    return m_database.execute(u"UPDATE user_identifier SET replaced_name = NULL WHERE user_id = ? AND code_hash = ?"_s, {id, codeHash})
        .map(anyRow);
}

Result<void> IdentifiersStore::confirmAddress(const User &user)
{
    TRY(m_database.execute(u"UPDATE user_identifier SET replaced_name = NULL WHERE name = ? AND user_id = ?"_s,
                           {user.email.toLower(), user.id}));
    return {};
}

} // namespace mdash
