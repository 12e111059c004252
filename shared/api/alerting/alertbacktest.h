#pragma once

#include "api/codec/described.h"

#include <QStringList>

#include <map>
#include <vector>

// The effect that an edit would have: responses of /api/alerting/preview, routes and rehearse. Times and durations are in ms.

namespace mdash {

struct PreviewedInstance
{
    std::map<std::string, std::string> labels, annotations;
    std::string state, value;
};
template<>
inline constexpr auto members<PreviewedInstance> =
    MemberList{member("labels", &PreviewedInstance::labels), member("annotations", &PreviewedInstance::annotations),
               member("state", &PreviewedInstance::state), member("value", &PreviewedInstance::value)};

struct PreviewedValue
{
    std::map<std::string, std::string> labels;
    std::string value; // the last one of a series
};
template<>
inline constexpr auto members<PreviewedValue> =
    MemberList{member("labels", &PreviewedValue::labels), member("value", &PreviewedValue::value)};

/// The result of one query or expression.
struct PreviewedStep
{
    std::string refId;
    qint64 total = 0;
    std::vector<PreviewedValue> values{}; // the first 100
    UserText error{};
};
template<>
inline constexpr auto members<PreviewedStep> = MemberList{member("refId", &PreviewedStep::refId), member("total", &PreviewedStep::total),
                                                          member("values", &PreviewedStep::values), sparse("error", &PreviewedStep::error)};

struct RulePreview
{
    std::string health;
    UserText error;
    std::vector<PreviewedInstance> instances;
    UserText warning{}; // such as series that an expression has dropped
    std::vector<PreviewedStep> steps{};
};
template<>
inline constexpr auto members<RulePreview> =
    MemberList{member("health", &RulePreview::health), sparse("error", &RulePreview::error), member("instances", &RulePreview::instances),
               sparse("warning", &RulePreview::warning), sparse("steps", &RulePreview::steps)};

struct PreviewedRoute
{
    std::vector<qint64> path; // child indexes, starting at the root
    bool isOwn = false; // the rule's own route, not one of the policy tree
    QString receiver;
    std::map<std::string, std::string> groupLabels;
    qint64 groupWait = 0, groupInterval = 0, repeatInterval = 0;
    std::vector<std::string> muteTimings, activeTimings;
};
template<>
inline constexpr auto members<PreviewedRoute> = MemberList{member("path", &PreviewedRoute::path),
                                                           sparse("own", &PreviewedRoute::isOwn),
                                                           member("receiver", &PreviewedRoute::receiver),
                                                           member("groupLabels", &PreviewedRoute::groupLabels),
                                                           member("groupWait", &PreviewedRoute::groupWait),
                                                           member("groupInterval", &PreviewedRoute::groupInterval),
                                                           member("repeatInterval", &PreviewedRoute::repeatInterval),
                                                           member("muteTimings", &PreviewedRoute::muteTimings),
                                                           member("activeTimings", &PreviewedRoute::activeTimings)};

struct RoutePreview
{
    std::vector<PreviewedRoute> routes;
};
template<>
inline constexpr auto members<RoutePreview> = MemberList{member("routes", &RoutePreview::routes)};

struct SimulatedNotification
{
    qint64 at = 0;
    QString receiver, integration, kind, title;
    qint64 firing = 0, resolved = 0;
    bool differs = false; // the other list has no matching notification
    QString integrationName{}; // as in NotificationEntry
};
template<>
inline constexpr auto members<SimulatedNotification> = MemberList{member("at", &SimulatedNotification::at),
                                                                  member("receiver", &SimulatedNotification::receiver),
                                                                  member("integration", &SimulatedNotification::integration),
                                                                  member("kind", &SimulatedNotification::kind),
                                                                  member("title", &SimulatedNotification::title),
                                                                  member("firing", &SimulatedNotification::firing),
                                                                  member("resolved", &SimulatedNotification::resolved),
                                                                  member("differs", &SimulatedNotification::differs),
                                                                  sparse("integrationName", &SimulatedNotification::integrationName)};

struct BacktestReceiver
{
    QString name;
    qint64 before = 0, after = 0; // messages
};
template<>
inline constexpr auto members<BacktestReceiver> = MemberList{
    member("name", &BacktestReceiver::name), member("before", &BacktestReceiver::before), member("after", &BacktestReceiver::after)};

struct BacktestReport
{
    qint64 from = 0, to = 0, queries = 0;
    UserTextList notes; // what is approximate or omitted
    std::vector<BacktestReceiver> receivers;
    std::vector<SimulatedNotification> before, after; // oldest first
};
template<>
inline constexpr auto members<BacktestReport> =
    MemberList{member("from", &BacktestReport::from),           member("to", &BacktestReport::to),
               member("queries", &BacktestReport::queries),     member("notes", &BacktestReport::notes),
               member("receivers", &BacktestReport::receivers), member("before", &BacktestReport::before),
               member("after", &BacktestReport::after)};

} // namespace mdash
