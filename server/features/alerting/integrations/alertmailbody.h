#pragma once

#include "features/alerting/integrations/outgoingnotification.h"

namespace mdash {

/// The HTML part of an alert e-mail: the contact point's own document, or the built-in layout. Labels and annotations are escaped.
[[nodiscard]] QString alertMailHtml(const OutgoingNotification &message);
/// The plain-text part: the output of the contact point's message template, or the same content as the built-in layout.
[[nodiscard]] QString alertMailText(const OutgoingNotification &message);

} // namespace mdash
