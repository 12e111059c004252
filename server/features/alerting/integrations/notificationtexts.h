#pragma once

#include "features/alerting/integrations/notificationdata.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/templates/templaterun.h"

namespace mdash {

/// A field in NotificationTexts::others of an e-mail. Indicates that the organisation has redefined the built-in message.
inline constexpr std::string_view redefinedMessageMark = "redefinedMessage";

inline constexpr QLatin1StringView defaultTextNote{"This is the default text, because the usual one caused an internal error or a crash."};

/// The output of an integration's templates for one notification.
struct NotificationTexts
{
    std::string title; // plain text
    std::string message; // in the markup of the service; starts with the notes
    std::string others; // JSON object by setting name, pairs as [[name, value]]; empty if there are none
    QStringList notes; // the subject's notes, then one for each template that failed
};

/// Never fails. A template that fails is replaced by the built-in text.
[[nodiscard]] NotificationTexts notificationTexts(const NotificationData &data, const IntegrationSettings &settings);
/// The limits of one template run for @p data.
[[nodiscard]] tmpl::RunOptions messageRunOptions(const NotificationData &data, const tmpl::Definitions &definitions);

} // namespace mdash
