#include "commands/checkconfig.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/grafanaimport/grafanaimportfeature.h"
#include "features/identity/people/organisationsstore.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "features/signin/ldap/ldapfeature.h"
#include "features/signin/oauth/providerclient.h"
#include "features/signin/settings/ldapconfig.h"
#include "features/signin/settings/methodchecks.h"
#include "features/signin/settings/signinconfiguration.h"
#include "features/signin/settings/signinwarnings.h"
#include "platform/cluster/nodeidentity.h"
#include "platform/cluster/nodesstore.h"
#include "platform/config/protections.h"
#include "platform/http/httpserver.h"
#include "platform/storage/foreigndatabase.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"
#include "runtime/administration.h"
#include "runtime/confignotices.h"
#include "runtime/datafolder.h"
#include "runtime/httpoptionsof.h"
#include "runtime/migrateddatabase.h"
#include "runtime/restarthost.h"
#include "runtime/secretkey.h"
#include "runtime/sharedsecretkey.h"
#include <QCoreApplication>
#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What the checks know of the database.
struct CheckedDatabase
{
    StoredMethods methods;
    SignInAccounts accounts;
    qint64 heartbeatAt = 0;
    bool hasStarted = false;
    std::unique_ptr<Database> connection{};
};

bool isMissingDatabaseFile(const DatabaseOptions &database)
{
    return database.kind == DatabaseKind::Sqlite && !QFile::exists(database.path);
}

Result<void> checkLocalFiles(const NodeOptions &options)
{
    TRY(HttpServer::check(httpOptionsOf(options)));
    TRY(checkDataFolder(options.dataPath));
    TRY(existingNodeId(options.dataPath));
    TRY(checkRequiredKey(options));
    if (options.database.kind == DatabaseKind::Sqlite && !isMissingDatabaseFile(options.database))
        TRY(ForeignDatabase::open(options.database));
    return {};
}

Result<void> checkClusterKey(Database &database, const NodeOptions &options)
{
    SchemaStore schema(database);
    const SchemaState state = TRY(schema.state());
    const QString known = TRY(schema.keyCheck());
    const Secret key = TRY(existingSecretKey(options.security.secretKey, options.dataPath));
    if (!known.isEmpty() && (key.isEmpty() || Fingerprints(key).keyCheck(state.clusterId) != known))
        return fail(ErrorCode::InvalidInput, u"[security] secret_key differs from the cluster's key"_s);
    return {};
}

/// The statements affect no row, but need the same privileges as those that do.
Result<void> checkWriteAccess(Database &database)
{
    const std::vector<TableSchema> tables = TRY(describeMigratedTables(database));
    const auto rolledBack = TRY(Transaction::begin(database));
    for (const TableSchema &table : tables) {
        const TableColumn &column = table.columns.front().name == "id"_L1 ? table.columns.back() : table.columns.front(); // no serial
        for (const QString &write : {u"INSERT INTO %1 {ownid} SELECT * FROM %1"_s.arg(table.name), u"DELETE FROM %1"_s.arg(table.name),
                                     u"UPDATE %1 SET %2 = %2"_s.arg(table.name, column.name)}) {
            if (const auto done = database.execute(write + u" WHERE 1 = 0"_s); !done)
                return fail(ErrorCode::PreconditionFailed, u"the [database] user cannot run %1 on the table %2: %3"_s.arg(
                                                               write.section(u' ', 0, 0), table.name, done.error().detail));
        }
    }
    return {};
}

Result<void> checkConnectedDatabase(const NodeOptions &configured, CheckedDatabase &checked)
{
    const NodeOptions options = TRY(followDbMigrations(configured));
    auto database = TRY(Database::open(options.database.forLooking()));
    TRY(requireOwnDatabase(*database));
    TRY(pendingMigrations(*database, {}));
    TRY(requireKeyForNewCluster(options, *database));
    const bool hasSchema = TRY(SchemaStore(*database).exists());
    if (!hasSchema)
        return {};
    TRY(checkClusterKey(*database, options));
    if (options.database.kind != DatabaseKind::Sqlite)
        TRY(checkWriteAccess(*database));
    const QString nodeId = TRY(existingNodeId(options.dataPath));
    const auto node = TRY(NodesStore(*database).node(nodeId));
    checked.heartbeatAt = node && node->isLive() ? node->heartbeatAt : 0;
    checked.methods = TRY(storedSignInMethods(options, *database));
    checked.hasStarted = TRY(OrganisationsStore(*database).hasAny());
    if (checked.hasStarted)
        checked.accounts = TRY(SignInAccounts::read(*options.settings, *database));
    checked.connection = std::move(database);
    return {};
}

void checkUsableMethod(ConfigReport &report, const MethodSettings &method, bool connects)
{
    using Level = ConfigNotice::Level;
    const QString subject = u"[auth.%1]"_s.arg(method.provider);
    if (method.admitsThePublic() && method.boolean("allow_sign_up"))
        report.notices.push_back({Level::LostFunction, subject, publicSignUpProblem()});
    if (method.kind == MethodKind::Jwt && !method.expectsAudience())
        report.notices.push_back(
            {Level::LostFunction, subject, u"tokens that have an aud are refused, because expect_claims names none"_s});
    if (method.kind == MethodKind::Ldap) {
        const LdapConfig ldap = parseLdapConfig(method).value_or(LdapConfig());
        for (const UserText &warning : ldap.warnings)
            report.notices.push_back({Level::LostFunction, subject, warning});
    }
    if (!connects || method.kind == MethodKind::Proxy)
        return;
    for (const SignInEndpoint &endpoint : method.kind == MethodKind::Ldap ? probeLdap(method) : probeProvider(method)) {
        if (endpoint.error.isEmpty())
            report.reached.append(subject + u' ' + endpoint.address);
        else
            report.notices.push_back({Level::Error, subject + u' ' + endpoint.address, endpoint.error});
    }
}

void addUnknownSettings(ConfigReport &report, const Settings &settings)
{
    QStringList names;
    for (const IgnoredSetting &setting : settings.ignored()) {
        if (!setting.warning.isEmpty())
            names.append(setting.name);
    }
    if (!names.isEmpty())
        report.notices.push_back({ConfigNotice::Level::LostFunction, names.join(u", "_s), u"unknown settings have no effect"_s});
}

} // namespace

bool ConfigReport::hasErrors() const
{
    return std::ranges::count(notices, ConfigNotice::Level::Error, &ConfigNotice::level) > 0;
}

QString ConfigReport::text() const
{
    using Level = ConfigNotice::Level;
    std::map<Level, QStringList> lines;
    for (const ConfigNotice &notice : notices)
        lines[notice.level].append(notice.line());
    const auto section = [](const QString &heading, const QStringList &items) {
        return items.isEmpty() ? QString() : u"%1:\n  - %2\n\n"_s.arg(heading, items.join(u"\n  - "_s));
    };
    const QStringList lost = lines[Level::LostFunction], errors = lines[Level::Error];
    const QString verdict =
        lost.isEmpty() && errors.isEmpty()
            ? u"the configuration is valid"_s
            : u"the node will start, but not work as Grafana would (lost functions: %1, lost protections and sign-in problems: %2)"_s
                  .arg(lost.size())
                  .arg(errors.size());
    return section(u"Reached"_s, reached) + section(u"Notes"_s, lines[Level::Note]) + section(u"Lost functions"_s, lost) +
           section(u"Lost protections and sign-in problems"_s, errors) + verdict;
}

Result<ConfigReport> checkConfiguration(const NodeOptions &options, bool connects)
{
    TRY(checkLocalFiles(options));
    const Settings &settings = *options.settings;
    CheckedDatabase database{{}, SignInAccounts::assumed(settings)};
    const bool isMissing = isMissingDatabaseFile(options.database);
    if (connects && !isMissing)
        TRY(checkConnectedDatabase(options, database));
    if ((connects || isMissing) && !database.hasStarted)
        TRY(requireWholeProtections(settings));
    ConfigReport report{configNoticesOf(settings, connects || isMissing ? std::optional(database.connection.get()) : std::nullopt)};
    addUnknownSettings(report, settings);
    if (const auto warning = generatedKeyWarning(options))
        report.notices.push_back({ConfigNotice::Level::Error, {}, warning->text + u' ' + warning->advice});
    if (const QString file = grafanaFileOf(settings); !file.isEmpty())
        report.notices.push_back(
            {ConfigNotice::Level::Note, file, u"nodes do not use Grafana's database; import-database copies its data"_s});
    if (connects && !isMissing) {
        report.reached.append(u"the database"_s);
        report.heartbeatAt = database.heartbeatAt;
    }
    if (database.hasStarted && !settings.secret(u"security"_s, u"admin_password"_s).isEmpty())
        report.notices.push_back({ConfigNotice::Level::Note, u"[security] admin_password"_s,
                                  u"applies only to a new database; to change the password, run: admin reset-password"_s});
    const SignInSettings signIn = signInSettingsOf(settings, database.methods);
    for (const SignInWarning &warning : signInWarningsOf(settings, signIn, database.accounts))
        report.notices.push_back(warning.notice());
    for (const MethodSettings &method : signIn.methods) {
        if (method.isUsable())
            checkUsableMethod(report, method, connects);
    }
    return report;
}

Result<QString> configReportJson(const NodeOptions &options, const ConfigReport &report)
{
    StartDescription start = TRY(describeStart(options, QCoreApplication::applicationFilePath()));
    start.heartbeatAt = report.heartbeatAt;
    for (const ConfigNotice &notice : report.notices) {
        if (notice.level != ConfigNotice::Level::Note)
            start.findings.append(notice.line());
    }
    return QString::fromStdString(jsonOf(start));
}

} // namespace mdash
