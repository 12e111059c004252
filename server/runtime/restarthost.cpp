#include "runtime/restarthost.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/maintenance/checks/certificatefacts.h"
#include "features/maintenance/restart/rollingrestart.h"
#include "platform/cluster/nodeidentity.h"
#include "platform/feature/buildinfo.h"
#include "platform/feature/recentlog.h"
#include "platform/http/httpserver.h"
#include "runtime/administration.h"
#include "runtime/migrateddatabase.h"
#include "runtime/ownprogram.h"
#include "runtime/publishedsettings.h"
#include "runtime/secretkey.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

bool hasPublicCertificate(const ServerOptions &server)
{
    QFile file(server.certFile);
    if (!server.isHttps || !file.open(QIODevice::ReadOnly))
        return false;
    const auto certificate = certificateFactsOf(file.readAll().toStdString(), server.rootUrl);
    return certificate && certificate->namesHost && certificate->hasBegun && certificate->expiresAt > QDateTime::currentMSecsSinceEpoch();
}

Result<StartDescription> describeInstalledStart()
{
    const QByteArray text = TRY(runInstalledProgram({u"check-config"_s, u"--connect"_s, u"--json"_s}, std::chrono::minutes(1)));
    // A wrapper script may print lines of its own first.
    return readResponse<StartDescription>(text.trimmed().split('\n').back().toStdString());
}

Result<void> tryOtherListener(const ServerOptions &running, const StartListener &listener)
{
    HttpOptions wanted;
    wanted.address = listener.address;
    wanted.port = static_cast<quint16>(listener.port);
    if (!listener.socket.isEmpty())
        wanted.socket = UnixSocketOptions{.path = listener.socket};
    return HttpServer::tryAddress(wanted, !running.socket && wanted.port == running.port);
}

} // namespace

Result<StartDescription> describeStart(const NodeOptions &options, const QString &programPath)
{
    const ServerOptions &server = options.server;
    const Secret key = TRY(existingSecretKey(options.security.secretKey, options.dataPath));
    StartDescription start;
    start.program = {programPath, QString::fromUtf8(productVersion), QString::fromUtf8(productCommit)};
    start.settings = TRY(readResponse<std::vector<StartSetting>>(publishedSettings(options, Fingerprints(key)).toStdString()));
    for (StartSetting &setting : start.settings) {
        if (key.isEmpty()) // anyone could test guesses against it
            setting.print.clear();
    }
    start.listener = server.socket ? StartListener{{}, 0, server.socket->path} : StartListener{server.address, server.port, {}};
    start.workerThreads = server.workerThreads;
    start.hasPublicCertificate = hasPublicCertificate(server);
    start.refusesPublicHost = server.enforceDomain && server.rootUrl.host() != QUrl("//"_L1 + server.domain).host();
    start.nodeId = TRY(existingNodeId(options.dataPath));
    return start;
}

RestartHost restartHostOf(const NodeOptions &options)
{
    return {.describeRunning = std::bind_front(describeStart, std::cref(options), QCoreApplication::applicationFilePath()),
            .describeInstalled = describeInstalledStart,
            .tryListener = std::bind_front(tryOtherListener, std::cref(options.server))};
}

void recordFailedRestart(const NodeOptions &options, const Error &error)
{
    constexpr qsizetype mostLines = 5;
    QStringList lines;
    for (const RecentLog::Line &line : RecentLog::ofProcess().after(0, LogLevel::Warn))
        lines.append(QString::fromUtf8(line.message));
    lines.append(error.detail);
    const auto recorded = followDbMigrations(options).and_then(openServedDatabase).and_then([&](const auto &database) -> Result<void> {
        const QString nodeId = TRY(existingNodeId(options.dataPath));
        return reportFailedRestart(*database, nodeId, lines.last(std::min(mostLines, lines.size())).join(u'\n'));
    });
    if (!recorded)
        qWarning().noquote() << "failed to record the failure of the restart:" << recorded.error().detail;
}

} // namespace mdash
