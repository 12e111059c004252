#include "platform/config/settinglist.h"

namespace mdash {

QStringList splitSettingList(const QString &value)
{
    QStringList items;
    bool isInQuotes = false, isInItem = false;
    for (const QChar character : value) {
        if (!isInQuotes && (character == u',' || character.isSpace())) {
            isInItem = false;
            continue;
        }
        if (!std::exchange(isInItem, true))
            items.emplaceBack();
        if (character == u'"')
            isInQuotes = !isInQuotes;
        else
            items.last().append(character);
    }
    return items;
}

QString valueWithQuotedGroup(const IniEntry &entry)
{
    const QString &value = entry.value;
    const bool namesGroups = entry.key == u"allowed_groups" || (entry.key == u"org_mapping" && value.count(u':') <= 2);
    const bool isOneItem = entry.wasQuoted && value.contains(u' ') && !value.contains(u',') && !value.contains(u'"');
    return namesGroups && isOneItem ? QString(u'"' + value + u'"') : value;
}

} // namespace mdash
