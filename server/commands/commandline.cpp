#include "commands/commandline.h"

#include "base/try.h"

#include <QCommandLineParser>
#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct Verb
{
    QString words;
    Command::Kind kind;
    QString sentence;
};

const std::vector<Verb> &verbs()
{
    using Kind = Command::Kind;
    static const std::vector<Verb> all{
        {u"serve"_s, Kind::Serve, u"run the node (default)"_s},
        {u"check-config"_s, Kind::CheckConfig, u"check that the node will start, and list what a switch from Grafana would lose"_s},
        {u"check-cluster"_s, Kind::CheckCluster,
         u"check whether the cluster would survive a failure; the exit status is 0 if good, 2 if bad and 3 if unknown"_s},
        {u"cluster init"_s, Kind::ClusterInit,
         u"set up the first node of a cluster, and write the files for its other machines; asks for what is missing"_s},
        {u"cluster join"_s, Kind::ClusterJoin, u"set up a further node from the FILE cluster.join that cluster init has written"_s},
        {u"config show"_s, Kind::ConfigShow, u"print every effective setting and its source; secrets are masked"_s},
        {u"config defaults"_s, Kind::ConfigDefaults, u"print the default configuration"_s},
        {u"config docs"_s, Kind::ConfigDocs, u"print the configuration reference as Markdown"_s},
        {u"migrate"_s, Kind::Migrate,
         u"upgrade the database schema to this release, or start again after the database was emptied; --dry-run only lists the steps"_s},
        {u"migrate-database"_s, Kind::Move,
         u"copy all data to an empty PostgreSQL, MySQL or MariaDB database while the nodes keep serving, then switch them to it"_s},
        {u"import-alerts"_s, Kind::ImportAlerts,
         u"import Prometheus rules, alertmanager.yml, templates and Grafana exports from files, directories or - (standard input)"_s},
        {u"import-database"_s, Kind::ImportDatabase,
         u"import users, data sources, dashboards and alerting from a Grafana database; a dry run unless --apply is given"_s},
        {u"plan-provisioning"_s, Kind::PlanProvisioning,
         u"show what the provisioning files in DIR would change; the exit status is 0 if nothing, 2 if something and 3 on mistakes"_s},
        {u"backup"_s, Kind::Backup,
         u"write a consistent copy of the database to FILE or - (standard output) while the nodes keep serving"_s},
        {u"restore"_s, Kind::Restore,
         u"verify the backup FILE or - (standard input) and copy it into the configured database, which must be empty"_s},
        {u"admin reset-password"_s, Kind::ResetPassword, u"read a new password from standard input and revoke the user's sessions"_s},
        {u"admin sign-in-code"_s, Kind::SignInCode,
         u"print a one-time sign-in code, valid on any node for 90 seconds, for the console or a browser at /login?code=CODE"_s},
        {u"admin authorise-outage-reads"_s, Kind::AuthoriseOutageReads,
         u"let the node of this data directory serve users in outage mode without a majority, until any node has the database"_s},
        {u"admin end-outage-reads"_s, Kind::EndOutageReads,
         u"make the node of this data directory refuse all users until the database is back; it goes on notifying"_s},
        {u"admin accept-database-server"_s, Kind::AcceptDatabaseServer,
         u"make all nodes use HOST although a failover has superseded it, and lose the changes since; --dry-run only says which"_s},
        {u"admin confirm-backup"_s, Kind::ConfirmBackup, u"count the backup that went into a pipe, given the SHA256 of the saved file"_s},
        {u"admin change-secret-key"_s, Kind::ChangeSecretKey,
         u"switch the cluster to the configured secret_key; reads the previous key, or the word \"lost\", from standard input"_s},
        {u"version"_s, Kind::Version, u"print the version"_s},
    };
    return all;
}

bool takesDryRun(Command::Kind kind)
{
    return kind == Command::Kind::Migrate || kind == Command::Kind::Move || kind == Command::Kind::ImportAlerts ||
           kind == Command::Kind::AcceptDatabaseServer;
}

/// The name of the one argument that the command @p verb needs, or empty.
QString operandOf(const QString &verb)
{
    if (verb == "admin confirm-backup"_L1)
        return u"SHA256"_s;
    if (verb == "admin accept-database-server"_L1)
        return u"HOST"_s;
    if (verb == "plan-provisioning"_L1)
        return u"DIR"_s;
    return verb == "backup"_L1 || verb == "restore"_L1 || verb == "cluster join"_L1 ? u"FILE"_s : QString();
}

bool takesJson(Command::Kind kind)
{
    return kind == Command::Kind::CheckConfig || kind == Command::Kind::ImportDatabase || kind == Command::Kind::PlanProvisioning;
}

bool takesUser(Command::Kind kind)
{
    return kind == Command::Kind::ResetPassword || kind == Command::Kind::SignInCode || kind == Command::Kind::PlanProvisioning;
}

/// Help for the command @p words, or for all if there is none of that name.
QString helpText(const QString &words)
{
    const auto asked = std::ranges::find(verbs(), words, &Verb::words);
    const bool isOne = asked != verbs().end();
    const bool isImport = isOne && asked->kind == Command::Kind::ImportAlerts;
    const QString operands = isImport ? u"FILE …"_s : operandOf(words);
    QString text =
        u"Usage: metrics-dashboard-server %1 [options] [cfg:section.key=value …] %2"_s.arg(isOne ? words : u"[command]"_s, operands)
            .trimmed() +
        "\n\n"_L1;
    if (isOne) {
        text += u"%1: %2\n"_s.arg(words, asked->sentence);
    } else {
        text += u"Commands:\n"_s;
        for (const Verb &verb : verbs())
            text += u"  %1 %2\n"_s.arg(verb.words, -28).arg(verb.sentence);
    }
    text += u"\n"
            "Options:\n"
            "  --config FILE          configuration file; default: conf/metrics-dashboard.ini or metrics-dashboard.ini in the home\n"
            "                         path, otherwise etc/metrics-dashboard/metrics-dashboard.ini under the installation prefix or /\n"
            "  --homepath DIR         base directory for relative paths; default: the working directory\n"_s;
    if (!isOne || asked->kind == Command::Kind::CheckConfig)
        text += u"  --strict               check-config: also fail on a lost protection or a sign-in problem\n"
                "  --connect              check-config: also connect to the database and the sign-in providers\n"_s;
    if (!isOne || words.startsWith("cluster "_L1))
        text +=
            u"  --database URL         cluster init: postgres://[user[:password]@]host[,host…][/name] or mysql://…; - reads standard input\n"
            "  --database-ca FILE     cluster init: certificate of the database's CA; default: TLS without verification\n"
            "  --patroni              cluster init: write the files of Patroni and etcd for the database's hosts, with their own CA\n"
            "  --url URL              cluster init: the URL in the users' browsers\n"
            "  --nodes HOST,…         cluster init: the addresses of all nodes, with a port unless it is 3000\n"
            "  --proxies IP,…         cluster init: the addresses of the load balancers\n"
            "  --backup-api           cluster init: let server administrators download backups\n"
            "  --replace              cluster init, cluster join: replace an ini file that has settings of your own\n"_s;
    if (!isOne || asked->kind == Command::Kind::Backup)
        text += u"  --keep N               backup: FILE is a directory; add a dated backup, verify it, and then keep only the newest N\n"_s;
    if (!isOne || takesDryRun(asked->kind))
        text += u"  --dry-run              migrate, migrate-database, import-alerts, admin accept-database-server: show what would be\n"
                "                         done without changing anything\n"_s;
    if (!isOne || asked->kind == Command::Kind::Migrate)
        text += u"  --accept-changes       migrate: also if that changes the labels of alerts or people's teams; --dry-run says how\n"_s;
    if (!isOne || asked->kind == Command::Kind::Move)
        text +=
            u"  --to URL               migrate-database: postgres://user:password@host/name or mysql://…; - reads it from standard input\n"_s;
    if (!isOne || isImport)
        text += u"  --datasource UID       import-alerts: uid or name of the rules' data source; default: the only or default Prometheus\n"
                "  --folder UID           import-alerts: uid or title of the target folder; default: the rules' own folder, or Imported\n"
                "  --routes MODE          import-alerts: how routes are added to the policy tree: separate (default), merge or replace\n"
                "  --replica URL          import-alerts: another server of that data source, which rules then ask too; repeatable\n"
                "  --read-files           import-alerts: read the files that settings such as webhook_url_file name\n"
                "  --org ID               import-alerts: target organisation; default: 1\n"_s;
    if (!isOne || asked->kind == Command::Kind::ImportDatabase)
        text += u"  --from PATH|URL|-      import-database: grafana.db, postgres://… or mysql://…; - reads it from standard input\n"
                "  --secret-key-file FILE import-database: file with Grafana's [security] secret_key; default: Grafana's default key\n"
                "  --without-secrets      import-database: skip the secrets of data sources and contact points\n"
                "  --activate-rules       import-database: evaluate alert rules and send notifications immediately; default: paused\n"
                "  --shadow               import-database: evaluate alert rules in shadow mode, which sends no notifications\n"
                "  --silence-existing     import-database: allow --shadow in organisations that already send notifications\n"
                "  --update               import-database: follow what has changed in Grafana since an earlier import\n"
                "  --if-empty             import-database: do nothing if an import has already completed\n"
                "  --apply                import-database: write the changes; default: dry run\n"_s;
    if (!isOne || asked->kind == Command::Kind::PlanProvisioning)
        text += u"  --url URL              plan-provisioning: let this node make the plan; reads the user's password from standard input\n"
                "  --with DIR=PATH        plan-provisioning: read DIR in place of the node's PATH, such as a provider's; repeatable\n"_s;
    if (!isOne || takesJson(asked->kind))
        text += u"  --json                 check-config, import-database, plan-provisioning: print the report as JSON\n"_s;
    if (!isOne || takesUser(asked->kind))
        text +=
            u"  --user NAME, --login NAME\n"
            "                         admin reset-password, sign-in-code: the user; default: the first server administrator,\n"
            "                         whom sign-in-code creates if there is none. plan-provisioning: a server administrator; default: admin\n"_s;
    return text + u"  --help                 show this help, or the help of a command\n"
                  "  --version              print the version\n\n"
                  "Environment variables override settings: MD_SERVER_HTTP_PORT=3001 or GF_SERVER_HTTP_PORT=3001.\n"_s;
}

Result<Command::Kind> kindOf(const QStringList &words)
{
    if (words.isEmpty())
        return Command::Kind::Serve;
    for (const Verb &verb : verbs()) {
        if (words.join(u' ') == verb.words)
            return verb.kind;
    }
    QStringList known;
    for (const Verb &verb : verbs())
        known.append(verb.words);
    return fail(ErrorCode::InvalidInput, u"unknown command \"%1\": expected one of %2"_s.arg(words.join(u' '), known.join(u", "_s)));
}

/// An option that means nothing to a command is a mistake of who typed it.
Result<void> optionsFit(Command::Kind kind, bool isDryRun, bool hasLogin, bool hasTarget)
{
    if (isDryRun && !takesDryRun(kind))
        return fail(ErrorCode::InvalidInput,
                    u"--dry-run is valid only with migrate, migrate-database, import-alerts and admin accept-database-server"_s);
    if (hasTarget != (kind == Command::Kind::Move))
        return fail(ErrorCode::InvalidInput, hasTarget ? u"--to is valid only with migrate-database"_s
                                                       : u"migrate-database: expected --to with the URL of the new database"_s);
    if (hasLogin && !takesUser(kind))
        return fail(ErrorCode::InvalidInput,
                    u"--login is valid only with admin reset-password, admin sign-in-code and plan-provisioning"_s);
    return {};
}

const QStringList importOptions{u"datasource"_s, u"folder"_s, u"org"_s, u"replica"_s, u"routes"_s};

Result<Command> withImportOptions(Command command, const QCommandLineParser &parser)
{
    const bool isImport = command.kind == Command::Kind::ImportAlerts;
    for (const QString &option : importOptions + QStringList{u"read-files"_s}) {
        if (!isImport && parser.isSet(option))
            return fail(ErrorCode::InvalidInput, u"--%1 is valid only with import-alerts"_s.arg(option));
    }
    if (isImport && command.files.isEmpty())
        return fail(ErrorCode::InvalidInput, u"import-alerts: expected files or directories, got none. See --help."_s);
    command.dataSource = parser.value(u"datasource"_s);
    command.replicas = parser.values(u"replica"_s);
    command.readsFiles = parser.isSet(u"read-files"_s);
    command.routes = parser.value(u"routes"_s);
    command.folder = parser.value(u"folder"_s);
    command.orgId = parser.isSet(u"org"_s) ? parser.value(u"org"_s).toLongLong() : 1;
    if (command.orgId <= 0)
        return fail(ErrorCode::InvalidInput, u"--org: expected the id of an organisation, got \"%1\""_s.arg(parser.value(u"org"_s)));
    return command;
}

const QList<QCommandLineOption> takeoverOptions{{u"from"_s, {}, u"PLACE"_s},
                                                {u"secret-key-file"_s, {}, u"FILE"_s},
                                                QCommandLineOption(u"without-secrets"_s),
                                                QCommandLineOption(u"activate-rules"_s),
                                                QCommandLineOption(u"shadow"_s),
                                                QCommandLineOption(u"silence-existing"_s),
                                                QCommandLineOption(u"update"_s),
                                                QCommandLineOption(u"if-empty"_s),
                                                QCommandLineOption(u"apply"_s)};

Result<void> readTakeoverOptions(Command &command, const QCommandLineParser &parser)
{
    const bool isTakeover = command.kind == Command::Kind::ImportDatabase;
    for (const QCommandLineOption &option : takeoverOptions) {
        if (!isTakeover && parser.isSet(option))
            return fail(ErrorCode::InvalidInput, u"--%1 is valid only with import-database"_s.arg(option.names().value(0)));
    }
    command.takeover = {parser.value(u"from"_s),           parser.value(u"secret-key-file"_s),  parser.isSet(u"apply"_s),
                        parser.isSet(u"activate-rules"_s), parser.isSet(u"without-secrets"_s),  parser.isSet(u"shadow"_s),
                        parser.isSet(u"if-empty"_s),       parser.isSet(u"silence-existing"_s), parser.isSet(u"update"_s)};
    if (command.takeover.silencesExisting && !command.takeover.startsShadow)
        return fail(ErrorCode::InvalidInput, u"import-database: expected --silence-existing only with --shadow"_s);
    if (command.takeover.startsShadow && command.takeover.activatesRules)
        return fail(ErrorCode::InvalidInput, u"import-database: expected --shadow or --activate-rules, got both"_s);
    if (isTakeover && command.takeover.from.isEmpty())
        return fail(ErrorCode::InvalidInput, u"import-database: expected --from with a path or URL, got none. See --help."_s);
    return {};
}

const QList<QCommandLineOption> clusterOptions{
    {u"database"_s, {}, u"URL"_s}, {u"database-ca"_s, {}, u"FILE"_s},   {u"url"_s, {}, u"URL"_s},         {u"nodes"_s, {}, u"LIST"_s},
    {u"proxies"_s, {}, u"LIST"_s}, QCommandLineOption(u"backup-api"_s), QCommandLineOption(u"replace"_s), QCommandLineOption(u"patroni"_s)};

Result<void> readClusterOptions(Command &command, const QCommandLineParser &parser)
{
    for (const QCommandLineOption &option : clusterOptions) {
        const QString name = option.names().value(0);
        const bool fits = command.kind == Command::Kind::ClusterInit ||
                          (command.kind == Command::Kind::ClusterJoin && name == "replace"_L1) ||
                          (command.kind == Command::Kind::PlanProvisioning && name == "url"_L1);
        if (!fits && parser.isSet(option))
            return fail(ErrorCode::InvalidInput, u"--%1 is valid only with cluster init"_s.arg(name));
    }
    const auto list = [&](const QString &name) { return parser.values(name).join(u',').remove(u' ').split(u',', Qt::SkipEmptyParts); };
    command.cluster = {parser.value(u"database"_s),
                       parser.value(u"database-ca"_s),
                       parser.value(u"url"_s),
                       command.operand,
                       list(u"nodes"_s),
                       list(u"proxies"_s),
                       parser.isSet(u"backup-api"_s),
                       parser.isSet(u"replace"_s),
                       parser.isSet(u"patroni"_s)};
    return {};
}

Result<void> readPlanOptions(Command &command, const QCommandLineParser &parser)
{
    const QStringList others = parser.values(u"with"_s);
    if (command.kind != Command::Kind::PlanProvisioning)
        return others.isEmpty() ? Result<void>() : fail(ErrorCode::InvalidInput, u"--with is valid only with plan-provisioning"_s);
    command.plan = {{{QString(), command.operand}}, parser.value(u"url"_s)};
    for (const QString &pair : others) {
        if (!pair.section(u'=', 1).startsWith(u'/'))
            return fail(ErrorCode::InvalidInput, u"--with: expected DIR=PATH with an absolute PATH, got \"%1\""_s.arg(pair));
        command.plan.directories[QDir::cleanPath(pair.section(u'=', 1))] = pair.section(u'=', 0, 0);
    }
    for (auto &[onNode, local] : command.plan.directories) {
        if (!QFileInfo(local).isDir())
            return fail(ErrorCode::InvalidInput, u"plan-provisioning: expected a directory, got \"%1\""_s.arg(local));
        local = QDir(local).absolutePath();
    }
    command.sources.overrides.append(u"cfg:dashboards.missing_file_grace_period=0s"_s); // the plan shows where a missing file leads
    return {};
}

Result<void> readBackupOptions(Command &command, const QCommandLineParser &parser)
{
    if (!parser.isSet(u"keep"_s))
        return {};
    if (command.kind != Command::Kind::Backup)
        return fail(ErrorCode::InvalidInput, u"--keep is valid only with backup"_s);
    command.backupsToKeep = parser.value(u"keep"_s).toInt();
    if (command.backupsToKeep < 1)
        return fail(ErrorCode::InvalidInput, u"--keep: expected a number from 1, got \"%1\""_s.arg(parser.value(u"keep"_s)));
    if (!QFileInfo(command.operand).isDir())
        return fail(ErrorCode::InvalidInput, u"backup --keep: expected a directory, got \"%1\""_s.arg(command.operand));
    return {};
}

Result<void> readCheckOptions(Command &command, const QCommandLineParser &parser)
{
    command.isStrict = parser.isSet(u"strict"_s);
    command.connects = parser.isSet(u"connect"_s);
    if ((command.isStrict || command.connects) && command.kind != Command::Kind::CheckConfig)
        return fail(ErrorCode::InvalidInput, u"--strict and --connect are valid only with check-config"_s);
    command.printsJson = parser.isSet(u"json"_s);
    if (command.printsJson && !takesJson(command.kind))
        return fail(ErrorCode::InvalidInput, u"--json is valid only with import-database, check-config and plan-provisioning"_s);
    return {};
}

} // namespace

Result<Command> parseCommandLine(const QStringList &arguments, const QMap<QString, QString> &environment)
{
    QCommandLineParser parser;
    const QCommandLineOption config(u"config"_s, {}, u"FILE"_s);
    const QCommandLineOption home({u"homepath"_s, u"home"_s}, {}, u"FOLDER"_s);
    const QCommandLineOption dryRun(u"dry-run"_s), acceptChanges(u"accept-changes"_s);
    const QCommandLineOption login({u"login"_s, u"user"_s}, {}, u"NAME"_s);
    const QCommandLineOption help(QStringList{u"h"_s, u"help"_s});
    const QCommandLineOption version(QStringList{u"v"_s, u"version"_s});
    const QCommandLineOption target(u"to"_s, {}, u"URL"_s);
    parser.addOptions({config, home, dryRun, acceptChanges, target, login, help, version});
    parser.addOptions({QCommandLineOption(u"strict"_s), QCommandLineOption(u"connect"_s), QCommandLineOption(u"json"_s)});
    parser.addOptions({QCommandLineOption(u"read-files"_s), {u"with"_s, {}, u"DIR=PATH"_s}, {u"keep"_s, {}, u"N"_s}});
    parser.addOptions(takeoverOptions + clusterOptions);
    for (const QString &option : importOptions)
        parser.addOption({option, {}, u"VALUE"_s});
    if (!parser.parse(QStringList{u"metrics-dashboard-server"_s} + arguments))
        return fail(ErrorCode::InvalidInput, parser.errorText() + u" See --help."_s);

    Command command;
    QStringList words;
    if (parser.isSet(version))
        words.append(u"version"_s);
    for (const QString &argument : parser.positionalArguments())
        (argument.startsWith("cfg:"_L1) ? command.sources.overrides : words).append(argument);
    if (words.value(0) == "import-alerts"_L1)
        command.files = std::exchange(words, words.first(1)).mid(1);
    for (const qsizetype length : {1, 2}) {
        const QString verb = words.mid(0, length).join(u' '), operand = operandOf(verb);
        if (operand.isEmpty() || words.size() < length)
            continue;
        if (!parser.isSet(help) && (words.size() != length + 1 || words.back().isEmpty()))
            return fail(ErrorCode::InvalidInput,
                        u"%1: expected %2, got \"%3\""_s.arg(
                            verb, length == 1 && operand == "FILE"_L1 ? u"the path of one file or -"_s : u"one "_s + operand,
                            words.mid(length).join(u' ')));
        command.operand = std::exchange(words, words.first(length)).value(length);
    }
    if (parser.isSet(help)) {
        command.kind = Command::Kind::Help;
        command.helpText = helpText(words.join(u' '));
        return command;
    }
    const auto kind = kindOf(words);
    if (!kind)
        return tl::unexpected(kind.error());
    command.kind = *kind;
    if (const auto fits = optionsFit(*kind, parser.isSet(dryRun), parser.isSet(login), parser.isSet(target)); !fits)
        return tl::unexpected(fits.error());
    if (const auto read = readTakeoverOptions(command, parser); !read)
        return tl::unexpected(read.error());
    TRY(readCheckOptions(command, parser));
    TRY(readBackupOptions(command, parser));
    TRY(readClusterOptions(command, parser));
    TRY(readPlanOptions(command, parser));
    command.sources.configFile = parser.value(config);
    command.sources.homePath = parser.value(home);
    command.sources.environment = environment;
    command.isDryRun = parser.isSet(dryRun);
    command.acceptsChanges = parser.isSet(acceptChanges);
    if (command.acceptsChanges && command.kind != Command::Kind::Migrate)
        return fail(ErrorCode::InvalidInput, u"--accept-changes is valid only with migrate"_s);
    command.moveTo = Secret(parser.value(target).toUtf8());
    command.login = parser.value(login);
    return withImportOptions(std::move(command), parser);
}

} // namespace mdash
