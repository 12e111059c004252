#pragma once

#include "api/alerting/alertnotifications.h"

// Types of /api/alerting/history, explain, as-of and acknowledge. Times are epoch ms by the database clock.

namespace mdash {

struct StateChange
{
    QString ruleUid;
    std::string fingerprint;
    std::map<std::string, std::string> labels;
    qint64 at = 0;
    QString from, to;
    std::string reason, value;
    qint64 panelId = 0;
};
template<>
inline constexpr auto members<StateChange> =
    MemberList{member("ruleUid", &StateChange::ruleUid), member("fingerprint", &StateChange::fingerprint),
               member("labels", &StateChange::labels),   member("at", &StateChange::at),
               member("from", &StateChange::from),       member("to", &StateChange::to),
               member("reason", &StateChange::reason),   member("value", &StateChange::value),
               sparse("panelId", &StateChange::panelId)};

struct StateChangeList
{
    std::vector<StateChange> transitions; // newest first
};
template<>
inline constexpr auto members<StateChangeList> = MemberList{member("transitions", &StateChangeList::transitions)};

/// Why an integration was or was not notified of an alert.
struct ExplainedReceiver
{
    QString receiver, integration; // empty if no route leads to an integration
    std::string type;
    bool isNotified = false;
    QString reason; // docs/reference/notification-details.md lists the reasons
    UserText message;
    std::optional<QString> idempotencyKey;
    QString integrationName{}; // as in NotificationEntry
};
template<>
inline constexpr auto members<ExplainedReceiver> =
    MemberList{member("receiver", &ExplainedReceiver::receiver),   member("integration", &ExplainedReceiver::integration),
               member("type", &ExplainedReceiver::type),           member("told", &ExplainedReceiver::isNotified),
               member("reason", &ExplainedReceiver::reason),       member("sentence", &ExplainedReceiver::message),
               member("nkey", &ExplainedReceiver::idempotencyKey), sparse("integrationName", &ExplainedReceiver::integrationName)};

struct ExplainedAlert
{
    QString ruleUid;
    std::string fingerprint;
    std::map<std::string, std::string> labels;
    QString state;
    qint64 since = 0;
    std::vector<ExplainedReceiver> receivers;
    std::string reason{}; // of the state, such as Paused, Updated or RuleDeleted
};
template<>
inline constexpr auto members<ExplainedAlert> =
    MemberList{member("ruleUid", &ExplainedAlert::ruleUid), member("fingerprint", &ExplainedAlert::fingerprint),
               member("labels", &ExplainedAlert::labels),   member("state", &ExplainedAlert::state),
               member("since", &ExplainedAlert::since),     member("receivers", &ExplainedAlert::receivers),
               sparse("reason", &ExplainedAlert::reason)};

struct AlertExplanation
{
    qint64 at = 0;
    std::vector<ExplainedAlert> alerts;
    bool isTruncated = false;
};
template<>
inline constexpr auto members<AlertExplanation> = MemberList{
    member("at", &AlertExplanation::at), member("alerts", &AlertExplanation::alerts), sparse("truncated", &AlertExplanation::isTruncated)};

struct PolicyAsOf
{
    qint64 version = 0, updatedAt = 0; // 0 if the default policy applied
    QString updatedBy;
    RawJson route;
};
template<>
inline constexpr auto members<PolicyAsOf> = MemberList{member("version", &PolicyAsOf::version), member("updatedAt", &PolicyAsOf::updatedAt),
                                                       member("updatedBy", &PolicyAsOf::updatedBy), member("route", &PolicyAsOf::route)};

struct SilenceAsOf
{
    QString id;
    std::vector<std::string> matchers;
    QString createdBy, comment;
    qint64 startsAt = 0, endsAt = 0;
};
template<>
inline constexpr auto members<SilenceAsOf> = MemberList{
    member("id", &SilenceAsOf::id),           member("matchers", &SilenceAsOf::matchers), member("createdBy", &SilenceAsOf::createdBy),
    member("comment", &SilenceAsOf::comment), member("startsAt", &SilenceAsOf::startsAt), member("endsAt", &SilenceAsOf::endsAt)};

struct AlertingAsOf
{
    qint64 at = 0;
    PolicyAsOf policy;
    std::vector<ExplainedAlert> alerts; // alerts that were firing or pending
    std::vector<SilenceAsOf> silences; // silences that were active
    std::vector<NotificationEntry> notifications; // from the preceding day, newest first
    bool isTruncated = false;
};
template<>
inline constexpr auto members<AlertingAsOf> = MemberList{member("at", &AlertingAsOf::at),
                                                         member("policy", &AlertingAsOf::policy),
                                                         member("alerts", &AlertingAsOf::alerts),
                                                         member("silences", &AlertingAsOf::silences),
                                                         member("notifications", &AlertingAsOf::notifications),
                                                         sparse("truncated", &AlertingAsOf::isTruncated)};

struct AcknowledgeRequest
{
    QString ruleUid;
    std::string fingerprint;
    QString comment;
    double worseByPercent = 10;
    double idleMinutes = 10;
};
template<>
inline constexpr auto members<AcknowledgeRequest> =
    MemberList{member("ruleUid", &AcknowledgeRequest::ruleUid), member("fingerprint", &AcknowledgeRequest::fingerprint),
               sparse("comment", &AcknowledgeRequest::comment), sparse("worseByPercent", &AcknowledgeRequest::worseByPercent),
               sparse("idleMinutes", &AcknowledgeRequest::idleMinutes)};

} // namespace mdash
