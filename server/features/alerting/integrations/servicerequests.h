#pragma once

#include "features/alerting/integrations/outgoingmessage.h"

namespace mdash {

// What each service is sent. Those that say more in the body of an answer than by its status also correct the outcome.

[[nodiscard]] ServiceRequests alertmanagerRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests discordRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests googleChatRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests opsgenieRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests pagerDutyRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests pushoverRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests slackRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests teamsRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests telegramRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests victorOpsRequests(const OutgoingMessage &message);
[[nodiscard]] ServiceRequests webhookRequests(const OutgoingMessage &message);

struct ServiceAnswer
{
    const OutgoingMessage &message;
    std::string_view body;
    JsonValue json; // of the body, if it is that
};

void readPushoverAnswer(const ServiceAnswer &answer, SendOutcome &outcome);
void readSlackAnswer(const ServiceAnswer &answer, SendOutcome &outcome);
void readTeamsAnswer(const ServiceAnswer &answer, SendOutcome &outcome);
void readTelegramAnswer(const ServiceAnswer &answer, SendOutcome &outcome);
void readVictorOpsAnswer(const ServiceAnswer &answer, SendOutcome &outcome);

} // namespace mdash
