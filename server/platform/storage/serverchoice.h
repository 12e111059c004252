#pragma once

#include "platform/storage/hostsurvey.h"

namespace mdash {

struct ChosenConnection
{
    QSqlDatabase connection;
    quint64 generation = 0; // see Succession::generation()
};

/// As openConnection(), but never to a superseded server. A successor gets its entry first. With a gate, and while no host is writable,
/// the connection may lead to the last primary although that is read-only.
[[nodiscard]] tl::expected<ChosenConnection, ConnectFailure> openChosenServer(const DatabaseOptions &options, const QString &name);

/// As surveyHosts(), and acts on the result as a new connection would. Open connections do not show that a restore needs its entry, or
/// that the cluster's server is back beside an empty one.
[[nodiscard]] std::vector<SurveyedHost> reviewHosts(const DatabaseOptions &options);

/// Makes all connections reconnect unless @p connection still leads to the server in use. A proxy can change the server behind an open
/// connection, and a restore its data.
void confirmServer(const QSqlDatabase &connection, const DatabaseOptions &options);

/// Makes the writable @p host the current one, although it is superseded.
[[nodiscard]] tl::expected<void, ConnectFailure> acceptServer(const DatabaseOptions &options, const SurveyedHost &host);

} // namespace mdash
