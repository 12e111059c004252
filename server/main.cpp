// metrics-dashboard-server: parses the command line, wires, waits.
#include "api/codec/describedjson.h"
#include "base/failpoint.h"
#include "commands/acceptserver.h"
#include "commands/backupcommands.h"
#include "commands/checkconfig.h"
#include "commands/clustersetup.h"
#include "commands/commandline.h"
#include "commands/importalerts.h"
#include "commands/importdatabase.h"
#include "commands/migrations.h"
#include "commands/planclient.h"
#include "features/alerting/import/alertimportservice.h"
#include "features/identity/sessions/createsignincode.h"
#include "features/identity/users/resetpassword.h"
#include "features/identity/users/usersfeature.h"
#include "features/maintenance/checks/survivalreport.h"
#include "features/maintenance/problems/problemlist.h"
#include "features/maintenance/tasks/tasksstore.h"
#include "features/operations/audit/auditstore.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "features/outage/mode/outagecodes.h"
#include "features/outage/mode/readauthorisation.h"
#include "features/signin/settings/signinconfiguration.h"
#include "platform/crypto/opensslexit.h"
#include "platform/feature/buildinfo.h"
#include "platform/net/outboundproxy.h"
#include "platform/secrets/changesecretkey.h"
#include "runtime/administration.h"
#include "runtime/log.h"
#include "runtime/migrateddatabase.h"
#include "runtime/ownprogram.h"
#include "runtime/restarthost.h"
#include "runtime/secretkey.h"
#include "runtime/serverruntime.h"
#include "runtime/stopsignals.h"

#include <QCoreApplication>
#include <QFile>
#include <QProcessEnvironment>
#include <QTextStream>

#include <sys/resource.h>
#include <termios.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace {

int reportFatal(const mdash::Error &error)
{
    QTextStream(stderr) << "metrics-dashboard-server: " << error.detail << '\n';
    return 1;
}

int print(const QString &text)
{
    QTextStream(stdout) << text << (text.endsWith(u'\n') ? "" : "\n");
    return 0;
}

QMap<QString, QString> environment()
{
    QMap<QString, QString> variables;
    const auto system = QProcessEnvironment::systemEnvironment();
    for (const QString &name : system.keys())
        variables.insert(name, system.value(name));
    return variables;
}

QString operatorName()
{
    return qEnvironmentVariable("SUDO_USER", qEnvironmentVariable("USER", u"command-line"_s));
}

/// Each connection is a file descriptor, and the usual soft limit is 1024.
void raiseDescriptorLimit()
{
    rlimit limit{};
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return;
    limit.rlim_cur = limit.rlim_max;
    setrlimit(RLIMIT_NOFILE, &limit);
}

/// Where a person on this machine reaches the node.
QString addressOf(const mdash::ServerOptions &server, quint16 port)
{
    if (server.socket)
        return u"unix:"_s + server.socket->path;
    const QString host = server.address.isEmpty()        ? u"localhost"_s
                         : server.address.contains(u':') ? u"[%1]"_s.arg(server.address)
                                                         : server.address;
    return u"%1://%2:%3%4/"_s.arg(server.isHttps ? u"https"_s : u"http"_s, host).arg(port).arg(server.subPath);
}

constexpr int startsAgain = -2, executesAgain = -3; // no exit status

mdash::Result<int> serveOnce(mdash::ServerRuntime &runtime, const mdash::NodeOptions &options, const std::vector<int> &sockets,
                             mdash::StopSignals &signals)
{
    runtime.onMessage([](const QString &text) { print(text); });
    QObject::connect(&runtime, &mdash::ServerRuntime::aboutToServe, &signals, &mdash::StopSignals::watch);
    if (const auto started = runtime.start(sockets); !started)
        return started.error().messageId == mdash::databaseMigratedAway ? mdash::Result<int>(startsAgain) : tl::unexpected(started.error());
    QObject::connect(&signals, &mdash::StopSignals::stopRequested, &runtime, &mdash::ServerRuntime::drain);
    QObject::connect(&runtime, &mdash::ServerRuntime::drained, &runtime,
                     [&runtime] { QCoreApplication::exit(runtime.isRestarting() ? executesAgain : 0); });
    constexpr int identityIsTaken = 5;
    QObject::connect(&runtime, &mdash::ServerRuntime::identityTaken, &runtime, [] { QCoreApplication::exit(identityIsTaken); });
    QObject::connect(&runtime, &mdash::ServerRuntime::databaseReplaced, &runtime, [&signals] {
        if (signals.unwatch())
            QCoreApplication::exit(startsAgain);
    });
    if (const QString reason = runtime.waitsFor(); !reason.isEmpty()) {
        signals.watch();
        QTextStream(stderr) << "metrics-dashboard-server: the node cannot become ready: " << reason << '\n';
    } else {
        print(u"node is ready: %1"_s.arg(addressOf(options.server, runtime.port())));
    }
    return QCoreApplication::exec();
}

mdash::Result<int> serve(const mdash::NodeOptions &options, mdash::StopSignals &signals)
{
    if (mdash::failPointsAreOn)
        QTextStream(stderr) << "metrics-dashboard-server: MD_FAILPOINT is set, so this node will fail on purpose\n";
    mdash::setUpLog(options.log);
    if (options.log.file.isOn)
        qInfo("starting Metrics Dashboard %s", qPrintable(QString::fromUtf8(mdash::productVersion)));
    if (const std::string proxy = mdash::OutboundProxy::ofEnvironment().description(); !proxy.empty())
        qInfo("outbound HTTP requests use a proxy: %s", proxy.c_str());
    raiseDescriptorLimit();
    std::vector<int> sockets; // listen on between two runtimes
    for (mdash::NodeOptions present = options;;) {
        {
            mdash::ServerRuntime runtime(present);
            if (auto status = serveOnce(runtime, present, sockets, signals); status != startsAgain)
                return status;
            sockets = runtime.releaseSockets();
        }
        auto next = mdash::followDbMigrations(present);
        if (!next)
            return tl::unexpected(next.error());
        qWarning(next->followedMoves == present.followedMoves ? "the database was recreated; restarting the node"
                                                              : "the database was migrated; restarting the node on the new database");
        present = *std::move(next);
    }
}

/// A stop signal wins over a rolling restart.
int serveAndRestart(const mdash::NodeOptions &options, mdash::StopSignals &signals)
{
    const auto status = serve(options, signals);
    if (!status && mdash::isRestartedProgram())
        mdash::recordFailedRestart(options, status.error());
    if (status != executesAgain)
        return status ? *status : reportFatal(status.error());
    if (!signals.unwatch())
        return 0;
    qWarning("restarting the node for a rolling restart");
    signals.releaseHangup();
    const mdash::Error error = mdash::executeInstalledProgram();
    mdash::recordFailedRestart(options, error);
    return reportFatal(error);
}

int checkCluster(mdash::NodeOptions options)
{
    options.database.onlyLooks = true;
    const auto facts = mdash::openServedDatabase(options).and_then([](const auto &database) {
        return mdash::SurvivalStore(*database).facts().and_then(
            [&](const mdash::SurvivalFacts &survival) { return mdash::readProblemFacts(*database, survival, nullptr); });
    });
    if (!facts)
        return reportFatal(facts.error());
    const mdash::SurvivalReport report = mdash::survivalReportOf(*facts);
    const mdash::ProblemList problems = mdash::problemListOf(*facts);
    print(mdash::otherProblemsText(problems) + mdash::survivalReportText(report));
    constexpr int bad = 2, unknown = 3; // as monitoring plugins do
    if (report.state == mdash::CheckState::Bad || std::ranges::count(facts->warnings, mdash::FindingLevel::Red, &mdash::Finding::level) > 0)
        return bad;
    return report.state == mdash::CheckState::Unknown ? unknown : 0;
}

int checkConfig(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto report = mdash::checkConfiguration(options, command.connects);
    if (!report)
        return reportFatal(report.error());
    const auto text = command.printsJson ? mdash::configReportJson(options, *report) : report->text();
    if (!text)
        return reportFatal(text.error());
    print(*text);
    return command.isStrict && report->hasErrors() ? 1 : 0;
}

int migrate(const mdash::Command &command, const mdash::NodeOptions &options)
{
    if (!command.isDryRun) {
        if (const auto done = mdash::migrateNow(options, operatorName(), command.acceptsChanges); !done)
            return reportFatal(done.error());
    }
    const auto steps = mdash::pendingSteps(options);
    if (!steps)
        return reportFatal(steps.error());
    if (steps->isEmpty())
        return print(u"the schema is up to date"_s);
    return print((command.isDryRun ? QString() : u"nodes of this release can start; remaining steps:\n"_s) + steps->join(u'\n'));
}

/// A line of the standard input. A person is asked for it, and does not see it.
mdash::Secret readSecret(const QString &question)
{
    termios shown{};
    const bool isPerson = isatty(STDIN_FILENO) && tcgetattr(STDIN_FILENO, &shown) == 0;
    if (isPerson) {
        termios hidden = shown;
        hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
        tcsetattr(STDIN_FILENO, TCSAFLUSH, &hidden);
        QTextStream(stderr) << question << ": ";
    }
    const QString typed = QTextStream(stdin).readLine();
    if (isPerson) {
        tcsetattr(STDIN_FILENO, TCSAFLUSH, &shown);
        QTextStream(stderr) << '\n';
    }
    return mdash::Secret(typed.toUtf8());
}

/// The command has done its work, so it succeeds without this: the schema may be older than the audit log.
void audit(const mdash::NodeOptions &options, const QString &command, const QString &kind, const QString &object = {},
           std::optional<mdash::PendingEvent> pending = {})
{
    mdash::AuditEvent event = mdash::localAuditEvent(options.instanceName, u"command-line"_s, command, kind);
    event.actor = operatorName();
    event.object = object;
    const auto written = mdash::openServedDatabase(options).and_then([&](const auto &database) {
        mdash::AuditStore store(*database);
        return pending ? store.insertFor(*pending, event) : store.insert(event).map([](qint64) {});
    });
    if (!written)
        QTextStream(stderr) << "metrics-dashboard-server: failed to write to the audit log: " << written.error().detail << '\n';
}

int resetPassword(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto database = mdash::openServedDatabase(options);
    if (!database)
        return reportFatal(database.error());
    const auto stored = mdash::storedSignInMethods(options, **database);
    if (!stored)
        return reportFatal(stored.error());
    const auto policy = mdash::signInPolicyOf(*options.settings, mdash::signInSettingsOf(*options.settings, *stored));
    const auto login =
        mdash::resetPassword(**database, policy, mdash::newUserPolicy(*options.settings), command.login, readSecret(u"New password"_s));
    if (login)
        audit(options, u"admin reset-password"_s, u"user"_s, *login);
    return login ? print(u"changed the password of %1 and revoked that user's sessions"_s.arg(*login)) : reportFatal(login.error());
}

int printSignInCode(const mdash::Command &command, const mdash::NodeOptions &configured)
{
    const mdash::SystemClock clock;
    const mdash::OutageFiles files(configured.dataPath);
    if (const mdash::OutageCodes codes(files, clock); codes.areAccepted()) {
        const auto code = codes.create(command.login, operatorName());
        return code ? print(QString::fromLatin1(code->reveal())) : reportFatal(code.error());
    }
    if (QFile::exists(files.workingCopy))
        QTextStream(stderr) << "metrics-dashboard-server: this node serves no users from its local copy, so the code needs the database; "
                               "if that is unavailable, use another node, or see admin authorise-outage-reads\n";
    const auto options = mdash::followDbMigrations(configured);
    const auto database = options.and_then(mdash::openServedDatabase);
    if (!database)
        return reportFatal(database.error());
    const auto created = mdash::createSignInCode(**database, command.login, options->settings->text(u"security"_s, u"admin_user"_s));
    if (!created)
        return reportFatal(created.error());
    if (!created->createdLogin.isEmpty()) {
        audit(*options, u"admin sign-in-code"_s, u"user"_s, created->createdLogin);
        QTextStream(stderr) << "metrics-dashboard-server: created the server administrator " << created->createdLogin << '\n';
    }
    audit(*options, u"admin sign-in-code"_s, u"session"_s, command.login);
    return print(QString::fromLatin1(created->code.reveal()));
}

/// An older schema has no record of backups.
mdash::Result<void> changeBackupRecords(mdash::Database &database, const std::function<mdash::Result<void>(mdash::TasksStore &)> &change)
{
    mdash::TasksStore tasks(database);
    return mdash::readTableNames(database).and_then(
        [&](const QStringList &tables) { return tables.contains("cluster_task"_L1) ? change(tasks) : mdash::Result<void>(); });
}

int changeSecretKey(const mdash::NodeOptions &options)
{
    const auto former = readSecret(u"Previous secret key, or the word \"lost\""_s);
    const bool isLost = former.reveal() == "lost";
    const auto database = mdash::openServedDatabase(options);
    if (!database)
        return reportFatal(database.error());
    const auto changed = mdash::secretKeyOf(options.security.secretKey, options.dataPath).and_then([&](const mdash::Secret &present) {
        return mdash::changeSecretKey(**database, present, isLost ? std::nullopt : std::optional(former),
                                      [&] { return changeBackupRecords(**database, &mdash::TasksStore::outdateBackups); });
    });
    if (!changed)
        return reportFatal(changed.error());
    audit(options, u"admin change-secret-key"_s, u"secret-key"_s);
    print(isLost ? u"the cluster now uses the configured secret key; data source passwords are lost and must be entered again"_s
                 : u"the cluster now uses the configured secret key; all users must sign in again"_s);
    return print(u"make a new backup, because the earlier ones need the previous key"_s);
}

int authoriseOutageReads(const mdash::NodeOptions &options)
{
    if (const auto done = mdash::authoriseOutageReads(mdash::OutageFiles(options.dataPath), operatorName()); !done)
        return reportFatal(done.error());
    return print(u"this node may serve users from its local copy until it or a peer has the database; /readyz shows whether it does"_s);
}

int endOutageReads(const mdash::NodeOptions &options)
{
    const auto ended = mdash::endOutageReads(mdash::OutageFiles(options.dataPath));
    return ended ? print(u"this node serves no users from its local copy until the database is available"_s) : reportFatal(ended.error());
}

int acceptDatabaseServer(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto report = mdash::acceptDatabaseServer(options, command.operand, command.isDryRun);
    if (report && !command.isDryRun)
        audit(options, u"admin accept-database-server"_s, u"database"_s, command.operand);
    return report ? print(*report) : reportFatal(report.error());
}

int importAlerts(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto report = mdash::importAlerts(options, command.orgId, command.files,
                                            {{}, command.dataSource, command.folder, command.isDryRun, command.routes, command.replicas},
                                            command.readsFiles);
    if (!report)
        return reportFatal(report.error());
    if (!command.isDryRun)
        audit(options, u"import-alerts"_s, u"alerting"_s, {}, mdash::PendingEvent::AlertImport);
    print(mdash::importReportText(*report, command.isDryRun));
    return std::ranges::all_of(report->files, &QString::isEmpty, &mdash::AlertImportFileReport::error) ? 0 : 1;
}

int printPlan(const mdash::Command &command, const mdash::Result<mdash::ProvisioningPlan> &plan)
{
    if (!plan)
        return reportFatal(plan.error());
    print(command.printsJson ? QString::fromStdString(mdash::jsonOf(*plan)) : mdash::planText(*plan));
    return static_cast<int>(mdash::planStatusOf(*plan));
}

int move(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto url = command.moveTo.reveal() == "-" ? readSecret(u"URL of the new database"_s) : command.moveTo;
    if (const auto done = mdash::migrateDatabase(options, url, operatorName(), command.isDryRun); !done)
        return reportFatal(done.error());
    if (const auto moved = mdash::followDbMigrations(options); moved && !command.isDryRun)
        audit(*moved, u"move"_s, u"database"_s);
    return 0;
}

int importDatabase(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto &wanted = command.takeover;
    const auto from = wanted.from == "-"_L1 ? readSecret(u"URL of Grafana's database"_s) : mdash::Secret(wanted.from.toUtf8());
    mdash::GrafanaImportReport report;
    const auto done = mdash::importDatabase(options, from, wanted.keyFile,
                                            {wanted.applies, wanted.activatesRules, wanted.leavesSecrets, wanted.startsShadow,
                                             wanted.isOnlyOnce, wanted.silencesExisting, wanted.updates},
                                            report);
    if (report.applied)
        audit(options, u"import-database"_s, u"other"_s);
    if (done || report.applied)
        print(command.printsJson ? mdash::grafanaImportReportJson(report) : mdash::grafanaImportReportText(report));
    return done ? 0 : reportFatal(done.error());
}

int backUp(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto made = command.backupsToKeep > 0 ? mdash::backUpInTurn(options, command.operand, command.backupsToKeep)
                                                : mdash::backUpDatabase(options, command.operand);
    if (!made)
        return reportFatal(made.error());
    const auto recorded = mdash::openServedDatabase(options).and_then([&](const auto &database) {
        return changeBackupRecords(
            *database, [&](mdash::TasksStore &tasks) { return tasks.recordBackup(operatorName(), made->sha256, made->isSaved); });
    });
    if (!recorded) // as with a full disk; the backup is valid
        QTextStream(stderr) << "metrics-dashboard-server: failed to record the backup's time: " << recorded.error().detail << '\n';
    audit(options, u"backup"_s, u"database"_s);
    return 0;
}

int setUpCluster(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto ask = [](const QString &question) {
        if (isatty(STDIN_FILENO) == 0)
            return QString();
        QTextStream(stderr) << question << ": ";
        return QTextStream(stdin).readLine().trimmed();
    };
    mdash::ClusterSetupRequest request = command.cluster;
    if (request.database == "-"_L1)
        request.database = QString::fromUtf8(readSecret(u"URL of the database"_s).reveal());
    const auto done = command.kind == mdash::Command::Kind::ClusterInit ? mdash::initCluster(request, command.sources, options, ask)
                                                                        : mdash::joinCluster(request, command.sources, options, ask);
    return done ? print(*done) : reportFatal(done.error());
}

int confirmBackup(const mdash::Command &command, const mdash::NodeOptions &options)
{
    const auto confirmed = mdash::openServedDatabase(options).and_then(
        [&](const auto &database) { return mdash::TasksStore(*database).confirmBackup(command.operand); });
    if (!confirmed)
        return reportFatal(confirmed.error());
    audit(options, u"admin confirm-backup"_s, u"database"_s);
    return print(u"the backup is confirmed"_s);
}

int restore(const mdash::Command &command, const mdash::NodeOptions &options)
{
    if (const auto done = mdash::restoreDatabase(options, command.operand, operatorName()); !done)
        return reportFatal(done.error());
    audit(options, u"restore"_s, u"database"_s);
    return 0;
}

int run(const mdash::Command &command, mdash::StopSignals &signals)
{
    using Kind = mdash::Command::Kind;
    if (command.kind != Kind::Serve)
        signals.treatAsFailure();
    if (const auto problem = mdash::failPointProblem())
        return reportFatal({mdash::ErrorCode::InvalidInput, *problem, {}, {}});
    if (command.kind == Kind::Help)
        return print(command.helpText);
    if (command.kind == Kind::Version) // a build outside a Git checkout has no commit
        return print(u"Metrics Dashboard %1 (%2)"_s.arg(QString::fromUtf8(mdash::productVersion), QString::fromUtf8(mdash::productCommit))
                         .remove(" (unknown)"_L1));
    if (command.kind == Kind::ConfigDefaults)
        return print(mdash::SettingKeys::embeddedDefaults());
    if (command.kind == Kind::ConfigDocs) {
        const auto keys = mdash::SettingKeys::parse(mdash::SettingKeys::embeddedDefaults());
        return keys ? print(keys->markdown()) : reportFatal(keys.error());
    }
    if (command.kind == Kind::PlanProvisioning && !command.plan.url.isEmpty())
        return printPlan(command,
                         mdash::requestPlan(command.plan, command.login.isEmpty() ? u"admin"_s : command.login, readSecret(u"Password"_s)));
    const bool setsUpCluster = command.kind == Kind::ClusterInit || command.kind == Kind::ClusterJoin;
    mdash::SettingSources sources = command.sources;
    if (setsUpCluster && !sources.configFile.isEmpty() && !QFile::exists(sources.configFile)) // the command creates it
        sources.configFile = u"/dev/null"_s;
    const auto settings = mdash::Settings::load(sources);
    if (!settings)
        return reportFatal(settings.error());
    for (const QString &warning : settings->warnings())
        QTextStream(stderr) << "metrics-dashboard-server: " << warning << '\n';
    if (command.kind == Kind::ConfigShow)
        return print(settings->listing());
    auto options = mdash::readNodeOptions(*settings);
    if (const auto own = options.and_then([](const auto &read) { return mdash::refuseGrafanaFile(read.database); }); !own)
        return reportFatal(own.error());
    if (options && setsUpCluster)
        return setUpCluster(command, *options);
    if (options && command.kind == Kind::AuthoriseOutageReads)
        return authoriseOutageReads(*options);
    if (options && command.kind == Kind::EndOutageReads)
        return endOutageReads(*options);
    if (options && command.kind == Kind::SignInCode)
        return printSignInCode(command, *options);
    if (command.kind != Kind::Serve && command.kind != Kind::CheckConfig) // a node listens first, and then asks
        options = options.and_then(mdash::followDbMigrations);
    if (!options)
        return reportFatal(options.error());
    switch (command.kind) {
    case Kind::CheckConfig: return checkConfig(command, *options);
    case Kind::CheckCluster: return checkCluster(*options);
    case Kind::Migrate: return migrate(command, *options);
    case Kind::Move: return move(command, *options);
    case Kind::ImportAlerts: return importAlerts(command, *options);
    case Kind::ImportDatabase: return importDatabase(command, *options);
    case Kind::PlanProvisioning: return printPlan(command, mdash::planProvisioning(*options, command.plan));
    case Kind::Backup: return backUp(command, *options);
    case Kind::ConfirmBackup: return confirmBackup(command, *options);
    case Kind::Restore: return restore(command, *options);
    case Kind::ResetPassword: return resetPassword(command, *options);
    case Kind::AcceptDatabaseServer: return acceptDatabaseServer(command, *options);
    case Kind::ChangeSecretKey: return changeSecretKey(*options);
    default: return serveAndRestart(*options, signals);
    }
}

} // namespace

int main(int argc, char *argv[])
{
    mdash::keepOpenSslStateAtExit();
    const QCoreApplication application(argc, argv);
    mdash::StopSignals stopSignals;
    const auto command = mdash::parseCommandLine(QCoreApplication::arguments().mid(1), environment());
    return command ? run(*command, stopSignals) : reportFatal(command.error());
}
