#include "features/signin/headers/groupsheader.h"

#include "base/json.h"
#include "base/try.h"
#include "features/operations/compatibility/compatibilitystore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<QStringList> GroupsHeader::split(const QString &value, Database &database) const
{
    if (value.startsWith(u'[') && JsonDocument::parse(value.toStdString()))
        return MethodSettings{.values = {{u"groups"_s, value}}}.list("groups");
    QStringList groups;
    for (const QString &part : value.split(u',')) {
        const QString name = part.trimmed();
        bool isSplit = false;
        if (std::ranges::any_of(name, [](QChar character) { return character.isSpace(); }))
            isSplit = TRY(m_separator == "auto"_L1 ? splitsByDefault(name, database) : Result<bool>(m_separator != "comma"_L1));
        if (isSplit)
            groups.append(name.simplified().split(u' '));
        else if (!name.isEmpty())
            groups.append(name);
    }
    return groups;
}

Result<bool> GroupsHeader::splitsByDefault(const QString &name, Database &database) const
{
    if (m_default != DatabaseDefault::NotRead)
        return m_default == DatabaseDefault::CommasAndSpaces;
    const bool splits = TRY(CompatibilityStore(database).splitsGroupsAtSpaces());
    m_default = splits ? DatabaseDefault::CommasAndSpaces : DatabaseDefault::Commas;
    m_warnings.set({.kind = u"groups-header-split"_s,
                    .text = userText("signIn.groupsHeaderSplit", u"The auth proxy sent the group \"%1\", which is split at its spaces."_s,
                                     name.left(100)),
                    .advice = userText("signIn.groupsHeaderSplitAdvice",
                                       u"Set [auth.proxy] groups_separator to comma, or to comma_or_space if this is intended."_s)},
                   splits);
    return splits;
}

} // namespace mdash
