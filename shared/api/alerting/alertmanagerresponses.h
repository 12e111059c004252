#pragma once

#include "api/codec/described.h"

#include <QStringList>

#include <map>
#include <vector>

// The parts of the Prometheus- and Alertmanager-compatible responses that the console reads. Times are RFC 3339 strings.

namespace mdash {

struct ListedMatcher
{
    QString name, value;
    bool isRegex = false, isEqual = true;
};
template<>
inline constexpr auto members<ListedMatcher> =
    MemberList{member("name", &ListedMatcher::name), member("value", &ListedMatcher::value), member("isRegex", &ListedMatcher::isRegex),
               sparse("isEqual", &ListedMatcher::isEqual)};

struct ListedStatus
{
    QString state;
    QStringList silencedBy; // only for alerts
};
template<>
inline constexpr auto members<ListedStatus> =
    MemberList{sparse("state", &ListedStatus::state), sparse("silencedBy", &ListedStatus::silencedBy)};

/// An element of /api/alertmanager/grafana/api/v2/silences, and the body that is posted there.
struct ListedSilence
{
    QString id, comment, createdBy, startsAt, endsAt;
    std::vector<ListedMatcher> matchers;
    ListedStatus status; // pending, active or expired
    bool isAcknowledgement = false;
};
template<>
inline constexpr auto members<ListedSilence> = MemberList{sparse("id", &ListedSilence::id),
                                                          member("comment", &ListedSilence::comment),
                                                          sparse("createdBy", &ListedSilence::createdBy),
                                                          member("startsAt", &ListedSilence::startsAt),
                                                          member("endsAt", &ListedSilence::endsAt),
                                                          member("matchers", &ListedSilence::matchers),
                                                          member("status", &ListedSilence::status),
                                                          sparse("acknowledgement", &ListedSilence::isAcknowledgement)};

/// An element of /api/alertmanager/grafana/api/v2/alerts.
struct ListedAlert
{
    QString ruleUid, fingerprint, startsAt;
    std::map<std::string, std::string> labels;
    ListedStatus status;
    bool isAcknowledged = false, isMuted = false; // only with `details=true`
};
template<>
inline constexpr auto members<ListedAlert> =
    MemberList{sparse("ruleUid", &ListedAlert::ruleUid),   member("fingerprint", &ListedAlert::fingerprint),
               member("startsAt", &ListedAlert::startsAt), member("labels", &ListedAlert::labels),
               member("status", &ListedAlert::status),     sparse("acknowledged", &ListedAlert::isAcknowledged),
               sparse("muted", &ListedAlert::isMuted)};

struct ListedInstance
{
    std::map<std::string, std::string> labels;
    QString state, activeAt, value; // state: such as `Alerting` or `Normal (MissingSeries)`
    std::map<std::string, std::string> annotations, measured; // `measured` is keyed by refId
};
template<>
inline constexpr auto members<ListedInstance> =
    MemberList{member("labels", &ListedInstance::labels),           member("state", &ListedInstance::state),
               member("activeAt", &ListedInstance::activeAt),       member("value", &ListedInstance::value),
               sparse("annotations", &ListedInstance::annotations), sparse("measured", &ListedInstance::measured)};

struct ListedRuleState
{
    QString uid, title, lastEvaluation;
    double pendingSeconds = 0;
    std::vector<ListedInstance> alerts;
    std::map<QString, qint64> totals; // number of instances by state
    QStringList sources; // uids
};
template<>
inline constexpr auto members<ListedRuleState> = MemberList{member("uid", &ListedRuleState::uid),
                                                            member("name", &ListedRuleState::title),
                                                            member("lastEvaluation", &ListedRuleState::lastEvaluation),
                                                            sparse("duration", &ListedRuleState::pendingSeconds),
                                                            sparse("alerts", &ListedRuleState::alerts),
                                                            sparse("totals", &ListedRuleState::totals),
                                                            sparse("queriedDatasourceUIDs", &ListedRuleState::sources)};

/// GET /api/prometheus/grafana/api/v1/rules
struct ListedRuleStates
{
    struct Group
    {
        std::vector<ListedRuleState> rules;
    };
    struct Data
    {
        std::vector<Group> groups;
    };
    Data data;
};
template<>
inline constexpr auto members<ListedRuleStates::Group> = MemberList{member("rules", &ListedRuleStates::Group::rules)};
template<>
inline constexpr auto members<ListedRuleStates::Data> = MemberList{member("groups", &ListedRuleStates::Data::groups)};
template<>
inline constexpr auto members<ListedRuleStates> = MemberList{member("data", &ListedRuleStates::data)};

struct ListedIntegration
{
    QString uid, type, provenance;
    RawJson settings; // without secrets
    RawJson secureFields, secureSettings; // secureFields: which secrets are stored; secureSettings: new secrets, for a test
};
template<>
inline constexpr auto members<ListedIntegration> = MemberList{member("uid", &ListedIntegration::uid),
                                                              member("type", &ListedIntegration::type),
                                                              sparse("provenance", &ListedIntegration::provenance),
                                                              member("settings", &ListedIntegration::settings),
                                                              sparse("secureFields", &ListedIntegration::secureFields),
                                                              sparse("secureSettings", &ListedIntegration::secureSettings)};

struct ListedContactPoint
{
    QString name;
    std::vector<ListedIntegration> integrations;
    QStringList warnings{}; // why it notifies nobody
};
template<>
inline constexpr auto members<ListedContactPoint> =
    MemberList{member("name", &ListedContactPoint::name), sparse("grafana_managed_receiver_configs", &ListedContactPoint::integrations),
               sparse("warnings", &ListedContactPoint::warnings)};

struct ListedPolicy
{
    QString receiver, groupWait, groupInterval, repeatInterval, provenance; // the first four are inherited from the parent policy if empty
    QStringList groupBy, muteTimings, activeTimings;
    std::vector<QStringList> matchers; // label, operator, value
    bool continues = false;
    std::vector<ListedPolicy> routes;
};
template<>
inline constexpr auto members<ListedPolicy> = MemberList{sparse("receiver", &ListedPolicy::receiver),
                                                         sparse("group_wait", &ListedPolicy::groupWait),
                                                         sparse("group_interval", &ListedPolicy::groupInterval),
                                                         sparse("repeat_interval", &ListedPolicy::repeatInterval),
                                                         sparse("provenance", &ListedPolicy::provenance),
                                                         sparse("group_by", &ListedPolicy::groupBy),
                                                         sparse("mute_time_intervals", &ListedPolicy::muteTimings),
                                                         sparse("active_time_intervals", &ListedPolicy::activeTimings),
                                                         sparse("object_matchers", &ListedPolicy::matchers),
                                                         sparse("continue", &ListedPolicy::continues),
                                                         sparse("routes", &ListedPolicy::routes)};

struct ListedMuteTiming
{
    QString name, provenance;
    RawJson intervals;
};
template<>
inline constexpr auto members<ListedMuteTiming> =
    MemberList{member("name", &ListedMuteTiming::name), sparse("provenance", &ListedMuteTiming::provenance),
               member("time_intervals", &ListedMuteTiming::intervals)};

/// GET /api/alertmanager/grafana/config/api/v1/alerts
struct ListedRouting
{
    struct Config
    {
        ListedPolicy root;
        std::vector<ListedContactPoint> contactPoints;
        std::vector<ListedMuteTiming> muteTimings;
    };
    Config config;
};
template<>
inline constexpr auto members<ListedRouting::Config> =
    MemberList{member("route", &ListedRouting::Config::root), member("receivers", &ListedRouting::Config::contactPoints),
               sparse("mute_time_intervals", &ListedRouting::Config::muteTimings)};
template<>
inline constexpr auto members<ListedRouting> = MemberList{member("alertmanager_config", &ListedRouting::config)};

/// An element of /api/alertmanager/grafana/config/api/v1/receivers: the latest attempt of each integration, in contact point order.
struct ListedDeliveries
{
    struct Attempt
    {
        QString at, took, error;
    };
    QString name;
    bool isUsed = false; // a policy refers to the contact point
    std::vector<Attempt> integrations;
};
template<>
inline constexpr auto members<ListedDeliveries::Attempt> = MemberList{member("lastNotifyAttempt", &ListedDeliveries::Attempt::at),
                                                                      member("lastNotifyAttemptDuration", &ListedDeliveries::Attempt::took),
                                                                      sparse("lastNotifyAttemptError", &ListedDeliveries::Attempt::error)};
template<>
inline constexpr auto members<ListedDeliveries> =
    MemberList{member("name", &ListedDeliveries::name), member("active", &ListedDeliveries::isUsed),
               member("integrations", &ListedDeliveries::integrations)};

} // namespace mdash
