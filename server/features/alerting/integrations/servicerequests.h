#pragma once

#include "features/alerting/integrations/outgoingnotification.h"

namespace mdash {

// The requests for each service. Services that report errors in the response body also have a function that corrects the outcome.

[[nodiscard]] ServiceRequests alertmanagerRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests discordRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests googleChatRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests opsgenieRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests pagerDutyRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests pushoverRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests slackRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests teamsRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests telegramRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests victorOpsRequests(const OutgoingNotification &message);
[[nodiscard]] ServiceRequests webhookRequests(const OutgoingNotification &message);

struct ServiceResponse
{
    const OutgoingNotification &message;
    std::string_view body;
    JsonValue json; // the parsed body, if it is JSON
    int status = 0;
};

/// Part of a response for an error message: short, on one line and without secrets.
[[nodiscard]] QString responseExcerpt(const OutgoingNotification &message, std::string_view text);

void readOpsgenieResponse(const ServiceResponse &result, SendOutcome &outcome);
void readPushoverResponse(const ServiceResponse &result, SendOutcome &outcome);
void readSlackResponse(const ServiceResponse &result, SendOutcome &outcome);
void readTeamsResponse(const ServiceResponse &result, SendOutcome &outcome);
void readTelegramResponse(const ServiceResponse &result, SendOutcome &outcome);
void readVictorOpsResponse(const ServiceResponse &result, SendOutcome &outcome);

} // namespace mdash
