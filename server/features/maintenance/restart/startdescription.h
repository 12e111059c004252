#pragma once

#include "api/restartplan.h"

namespace mdash {

/// An element of publishedSettings().
struct StartSetting
{
    QString section, key, value, origin;
    QString print; // of a masked value
};
template<>
inline constexpr auto members<StartSetting> =
    MemberList{member("section", &StartSetting::section), member("key", &StartSetting::key), member("value", &StartSetting::value),
               member("origin", &StartSetting::origin), sparse("print", &StartSetting::print)};

struct StartListener
{
    QString address;
    int port = 0;
    QString socket; // instead of both
    friend bool operator==(const StartListener &, const StartListener &) = default;
};
template<>
inline constexpr auto members<StartListener> =
    MemberList{sparse("address", &StartListener::address), sparse("port", &StartListener::port), sparse("socket", &StartListener::socket)};

/// How a program would start: the output of `check-config --json`. Nodes of other releases read it.
struct StartDescription
{
    PlannedProgram program;
    std::vector<StartSetting> settings;
    StartListener listener;
    bool hasPublicCertificate = false; // it serves a current one for the host of root_url
    bool refusesPublicHost = false; // by enforce_domain
    QStringList findings{};
    QString nodeId{}; // in its data directory
    qint64 heartbeatAt = 0; // with --connect, if that node is running in its database
    int workerThreads = 0; // each has a database connection
};
template<>
inline constexpr auto members<StartDescription> = MemberList{member("program", &StartDescription::program),
                                                             member("settings", &StartDescription::settings),
                                                             member("listener", &StartDescription::listener),
                                                             sparse("hasPublicCertificate", &StartDescription::hasPublicCertificate),
                                                             sparse("refusesPublicHost", &StartDescription::refusesPublicHost),
                                                             member("findings", &StartDescription::findings),
                                                             sparse("nodeId", &StartDescription::nodeId),
                                                             sparse("heartbeatAt", &StartDescription::heartbeatAt),
                                                             sparse("workerThreads", &StartDescription::workerThreads)};

} // namespace mdash
