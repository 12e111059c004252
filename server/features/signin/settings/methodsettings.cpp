#include "features/signin/settings/methodsettings.h"

#include "base/duration.h"
#include "base/json.h"
#include "base/utf8.h"
#include "platform/config/settingkeys.h"
#include "platform/config/settinglist.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString MethodSettings::method() const
{
    if (isOAuth())
        return u"oauth_"_s + provider;
    return kind == MethodKind::Proxy ? u"authproxy"_s : provider;
}

QString MethodSettings::displayName() const
{
    if (isOAuth())
        return text("name");
    return kind == MethodKind::Proxy ? u"Auth Proxy"_s : provider.toUpper();
}

QString MethodSettings::text(const char *key) const
{
    return values.value(QString::fromLatin1(key));
}

Secret MethodSettings::secret(const char *key) const
{
    return Secret(text(key).toUtf8());
}

bool MethodSettings::boolean(const char *key) const
{
    return settingBoolean(text(key)).value_or(false);
}

qint64 MethodSettings::integer(const char *key) const
{
    return text(key).toLongLong();
}

Millis MethodSettings::duration(const char *key) const
{
    return parseDuration(text(key).toStdString()).value_or(Millis(0));
}

QStringList MethodSettings::list(const char *key) const
{
    const QString value = text(key).trimmed();
    if (!value.startsWith(u'['))
        return splitSettingList(value);
    const auto array = JsonDocument::parse(value.toStdString());
    if (!array)
        return {value}; // an empty list would lift a restriction
    QStringList items;
    for (const JsonValue &item : array->root().elements())
        items.append(item.isString() ? item.text() : fromUtf8(item.json()));
    return items;
}

const MethodSettings *SignInSettings::find(const QString &provider) const
{
    const auto found = std::ranges::find(methods, provider, &MethodSettings::provider);
    return found == methods.end() ? nullptr : &*found;
}

const MethodSettings *SignInSettings::usable(const QString &provider) const
{
    const MethodSettings *found = find(provider);
    return found && found->isUsable() ? found : nullptr;
}

} // namespace mdash
