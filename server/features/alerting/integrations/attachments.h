#pragma once

#include "base/json.h"
#include "features/alerting/integrationtypes/integrationtypes.h"

#include <optional>

namespace mdash {

// Slack's attachment format, which Mattermost and Rocket.Chat also use.

[[nodiscard]] IntegrationOption fieldsOption();
[[nodiscard]] IntegrationOption shortFieldsOption();
[[nodiscard]] IntegrationOption buttonsOption();

/// @p isShort applies to the fields that do not say.
void writeAttachmentFields(JsonWriter &json, const std::vector<JsonValue> &fields, std::optional<bool> isShort);
/// Omits a button that would do nothing, such as that of a runbook which the alert lacks.
void writeAttachmentButtons(JsonWriter &json, std::vector<JsonValue> buttons);

} // namespace mdash
