#pragma once

#include "platform/config/settings.h"

#include <QRegularExpression>

namespace mdash {

/// Matches `scheme://user:password@`. The second group is the password.
[[nodiscard]] inline const QRegularExpression &urlPassword()
{
    static const QRegularExpression pattern(QStringLiteral(R"((://[^\s:/]*:)(\S+)@)"));
    return pattern;
}

[[nodiscard]] inline QString withoutUrlPasswords(QString text)
{
    return text.replace(urlPassword(), QStringLiteral("\\1") + maskedSecret() + u'@');
}

/// The value of @p setting for display, with secrets masked.
[[nodiscard]] inline QString shownValue(const Setting &setting)
{
    return setting.key->type == SettingKey::Type::Secret && !setting.value.isEmpty() ? maskedSecret() : withoutUrlPasswords(setting.value);
}

} // namespace mdash
