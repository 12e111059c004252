#pragma once

#include "features/alerting/integrations/outgoingmessage.h"

namespace mdash {

/// Why nobody can send by @p integration as it is set up; empty if one can.
[[nodiscard]] QString whyIntegrationFails(const Integration &integration, bool hasMailServer);
/// For each type that is reached by HTTP.
[[nodiscard]] ServiceRequests serviceRequests(const OutgoingMessage &message);
/// What an answer, or its absence, says of the message. @p hasBegun: its body was let go.
[[nodiscard]] SendOutcome serviceOutcome(const OutgoingMessage &message, const Result<EgressResponse> &answer, bool hasBegun);

} // namespace mdash
