#pragma once

#include "api/described.h"

#include <QStringList>

#include <map>
#include <vector>

// What an edit would do: answers of /api/alerting/preview, routes and rehearse. Times and durations are ms.

namespace mdash {

struct PreviewedInstance
{
    std::map<std::string, std::string> labels, annotations;
    std::string state, value;
};
template<>
inline constexpr auto members<PreviewedInstance> =
    std::tuple{member("labels", &PreviewedInstance::labels), member("annotations", &PreviewedInstance::annotations),
               member("state", &PreviewedInstance::state), member("value", &PreviewedInstance::value)};

struct RulePreview
{
    std::string health;
    std::string error;
    std::vector<PreviewedInstance> instances;
};
template<>
inline constexpr auto members<RulePreview> =
    std::tuple{member("health", &RulePreview::health), sparse("error", &RulePreview::error), member("instances", &RulePreview::instances)};

struct PreviewedRoute
{
    std::vector<qint64> path; // places among the children, from the root
    bool isOwn = false; // of the rule, not of the tree
    QString receiver;
    std::map<std::string, std::string> groupLabels;
    qint64 groupWait = 0, groupInterval = 0, repeatInterval = 0;
    std::vector<std::string> muteTimings, activeTimings;
};
template<>
inline constexpr auto members<PreviewedRoute> = std::tuple{member("path", &PreviewedRoute::path),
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
inline constexpr auto members<RoutePreview> = std::tuple{member("routes", &RoutePreview::routes)};

struct RehearsedMessage
{
    qint64 at = 0;
    QString receiver, integration, kind, title;
    qint64 firing = 0, resolved = 0;
    bool differs = false; // the other side has none like it
    QString integrationName{}; // as in NotificationEntry
};
template<>
inline constexpr auto members<RehearsedMessage> = std::tuple{member("at", &RehearsedMessage::at),
                                                             member("receiver", &RehearsedMessage::receiver),
                                                             member("integration", &RehearsedMessage::integration),
                                                             member("kind", &RehearsedMessage::kind),
                                                             member("title", &RehearsedMessage::title),
                                                             member("firing", &RehearsedMessage::firing),
                                                             member("resolved", &RehearsedMessage::resolved),
                                                             member("differs", &RehearsedMessage::differs),
                                                             sparse("integrationName", &RehearsedMessage::integrationName)};

struct RehearsedReceiver
{
    QString name;
    qint64 before = 0, after = 0; // messages
};
template<>
inline constexpr auto members<RehearsedReceiver> = std::tuple{
    member("name", &RehearsedReceiver::name), member("before", &RehearsedReceiver::before), member("after", &RehearsedReceiver::after)};

struct RehearsalReport
{
    qint64 from = 0, to = 0, queries = 0;
    QStringList notes; // what is not exact, or left out
    std::vector<RehearsedReceiver> receivers;
    std::vector<RehearsedMessage> before, after; // oldest first
};
template<>
inline constexpr auto members<RehearsalReport> =
    std::tuple{member("from", &RehearsalReport::from),           member("to", &RehearsalReport::to),
               member("queries", &RehearsalReport::queries),     member("notes", &RehearsalReport::notes),
               member("receivers", &RehearsalReport::receivers), member("before", &RehearsalReport::before),
               member("after", &RehearsalReport::after)};

} // namespace mdash
