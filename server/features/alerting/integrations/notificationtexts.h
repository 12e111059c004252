#pragma once

#include "features/alerting/integrations/messagedata.h"
#include "features/alerting/routing/integrationsettings.h"
#include "features/alerting/templates/templaterun.h"

namespace mdash {

/// A field of MessageTexts::others of an e-mail: the organisation has redefined the built-in message.
inline constexpr std::string_view redefinedMessageMark = "redefinedMessage";

/// What the templates of an integration make of one message.
struct MessageTexts
{
    std::string title; // plain text
    std::string message; // in the markup of the service; begins with the notes
    std::string others; // JSON object by name of the setting, pairs as [[name, value]]; empty if there are none
    QStringList notes; // those of the subject, then one for each template that failed
};

/// Never fails: where a template does, the built-in text stands in its place.
[[nodiscard]] MessageTexts messageTexts(const MessageData &data, const IntegrationSettings &settings);
/// The bounds of one template for @p data.
[[nodiscard]] tmpl::RunOptions messageRunOptions(const MessageData &data, const tmpl::Definitions &definitions);

} // namespace mdash
