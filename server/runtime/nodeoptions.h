#pragma once

#include "platform/cluster/redisbell.h"
#include "platform/config/settings.h"
#include "platform/http/httpoptions.h"
#include "platform/net/mailer.h"
#include "platform/storage/databaseoptions.h"
#include "runtime/log.h"

#include <QUrl>

namespace mdash {

/// The settings of one node as typed values, read once at the start. Plain data; parts are handed to who needs them.
struct ServerOptions
{
    bool isHttps = false;
    QString address; // empty = all
    quint16 port = 3000;
    std::optional<UnixSocketOptions> socket; // instead of address and port
    QString domain;
    bool enforceDomain = false;
    QUrl rootUrl;           // path ends with '/'
    QUrl advertisedUrl; // of this node alone; empty: as it listens
    bool isRootUrlConfigured = false;
    QString subPath;        // path of rootUrl without the last '/', if served from it; else empty
    bool logsRequests = false;
    bool compresses = false;
    QString certFile, certKey;
    Secret certPass;
    Millis certsWatchInterval{};
    bool needsTls13 = false;
    int workerThreads = 4;
    int ioThreads = 2;
    Millis drainDelay{5'000};
    Millis requestTimeout{120'000};
    QStringList trustedProxies;
    std::vector<std::pair<QString, QString>> customHeaders;
};

struct SecurityOptions
{
    Secret secretKey;
    bool allowsEmbedding = false;
    QStringList csrfTrustedOrigins, csrfAdditionalHeaders;
    bool isCsrfStrict = false;
    bool sendsContentSecurityPolicy = true;
    QString contentSecurityPolicyTemplate;
    QString strictTransportSecurity; // value of the header; empty = none
    bool sendsNosniff = true;
};

struct NodeOptions
{
    QString instanceName;
    QString dataPath;
    ServerOptions server;
    DatabaseOptions database;
    QStringList followedMoves; // ids of those that led from the configured database to that one
    std::chrono::seconds migrationPatience{300};
    std::optional<RedisOptions> redis; // wakes the readers of events
    QStringList webSocketOrigins;
    SecurityOptions security;
    SmtpOptions smtp;
    LogOptions log;
    std::shared_ptr<const Settings> settings; // all of them, with their origins; features read theirs here. Never null
};

/// Fails with InvalidInput for settings that contradict each other: https without a certificate, a rotation interval
/// shorter than a request may live, a short secret key, __Host- cookies without https, mail from no address.
[[nodiscard]] Result<NodeOptions> readNodeOptions(const Settings &settings);

} // namespace mdash
