#pragma once

#include "base/commontexts.h"
#include "base/utf8.h"
#include "features/alerting/integrations/serviceexchange.h"
#include "features/alerting/integrations/servicetext.h"
#include "features/alerting/routing/integrationcheck.h"

namespace mdash {

// What the files in types/ share.

/// For a function of IntegrationType whose result does not depend on the settings.
template<auto value>
[[nodiscard]] decltype(value) always(const IntegrationSettings &)
{
    return value;
}

[[nodiscard]] IntegrationOption titleOption();
[[nodiscard]] IntegrationOption messageOption();
[[nodiscard]] IntegrationOption descriptionOption();
[[nodiscard]] IntegrationOption secretWebhookOption();
[[nodiscard]] IntegrationOption matchReOption();
[[nodiscard]] IntegrationOption incidentKeyOption();
/// The description of a type that needs no more words.
[[nodiscard]] UserText sendsTo(std::string_view service);
/// The problem with the first of @p names that is not set, or empty.
[[nodiscard]] UserText firstMissing(const IntegrationSettings &settings, std::initializer_list<std::string_view> names);

[[nodiscard]] std::string urlWithPath(const std::string &base, std::string_view path);
/// Encodes @p text so that a label in it cannot lead to another path.
[[nodiscard]] std::string asPathSegment(std::string_view text);
/// Replaces a header with the same name. Headers that frame the request cannot be overridden.
void setRequestHeader(EgressRequest &request, const std::string &name, std::string value);
/// Adds the headers by which a receiver can drop duplicates.
void setDeliveryHeaders(EgressRequest &request, const ClaimedNotification &claim);
/// Applies `username` and `password`, or `authorization_scheme` and `authorization_credentials`.
void setAuthorization(EgressRequest &request, const IntegrationSettings &settings);
/// Writes each of the settings @p names whose rendered text is not empty.
void writeRendered(JsonWriter &json, const OutgoingNotification &message, std::initializer_list<std::string_view> names);

[[nodiscard]] inline bool isAccepted(const SendOutcome &outcome)
{
    return outcome.report.result == DeliveryResult::Delivered;
}
/// Turns a success into a rejection unless @p isConfirmed.
void requireConfirmation(SendOutcome &outcome, bool isConfirmed);
/// For a service that confirms by its status alone: rejects a success that holds an error or a web page, such as a proxy's sign-in form.
void rejectErrorInSuccess(const ServiceResponse &result, SendOutcome &outcome);

} // namespace mdash
