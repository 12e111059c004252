#include "commands/importdatabase.h"

#include "base/try.h"
#include "commands/commandlock.h"
#include "commands/commandnode.h"
#include "features/grafanaimport/grafanaimport.h"
#include "features/grafanaimport/grafanaimportstore.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "platform/crypto/random.h"
#include "platform/storage/databaseurl.h"
#include "platform/storage/schemastore.h"
#include "runtime/administration.h"
#include "runtime/secretkey.h"

#include <QFile>
#include <QTextStream>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<DatabaseOptions> importedDatabaseAt(const QString &place)
{
    DatabaseOptions file;
    file.path = place;
    if (!place.contains("://"_L1))
        return file;
    DatabaseOptions server = TRY(parseDatabaseUrl(place));
    applyDefaultTlsMode(server);
    return server;
}

Result<Secret> importedSecretKeyIn(const QString &path)
{
    if (path.isEmpty())
        return Secret("SW2YcwTIb9zpOOhoPsMm"_ba); // in Grafana's defaults.ini
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::InvalidInput, u"--secret-key-file: %1 cannot be read: %2"_s.arg(path, file.errorString()));
    constexpr qint64 maxLength = 4'096;
    const Secret key(file.read(maxLength).trimmed());
    if (key.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    u"--secret-key-file: expected the value of Grafana's secret_key in %1, got nothing"_s.arg(path));
    return key;
}

GrafanaImportDependencies importDependenciesOf(WorkerFeatureParts &parts, Database &database, const QUrl &rootUrl, const Secret &secretKey)
{
    return {database,
            parts.get<FoldersWorker>().service,
            parts.get<DashboardsWorker>().service,
            parts.get<PermissionsWorker>().service,
            parts.get<DataSourcesWorker>().service,
            parts.get<AlertImportWorker>().service,
            parts.get<PeopleWorker>().signInPolicy.get(),
            parts.get<AlertShadowWorker>().service,
            parts.get<AlertImportWorker>().deps.configs,
            parts.get<PreferencesWorker>().service,
            parts.get<PublicDashboardsWorker>().service,
            rootUrl,
            secretKey};
}

Result<std::unique_ptr<ForeignDatabase>> openImportSource(const Secret &from)
{
    auto source = importedDatabaseAt(QString::fromUtf8(from.reveal())).and_then(ForeignDatabase::open);
    if (!source)
        return fail(source.error().code, u"--from: "_s + source.error().detail);
    return source;
}

enum class ImportTarget { New, InUse, Imported };

/// Works with the schema of any release, because an init container also runs before an upgrade.
Result<ImportTarget> importTargetOf(const NodeOptions &options)
{
    auto opened = openServedDatabase(options);
    if (!opened && opened.error().code == ErrorCode::NotFound)
        return ImportTarget::New;
    const auto database = TRY(std::move(opened));
    const QString keyCheck = TRY(SchemaStore(*database).keyCheck());
    if (keyCheck.isEmpty())
        return ImportTarget::New;
    const QStringList tables = TRY(readTableNames(*database));
    const bool isImported = TRY(tables.contains("org_origin"_L1) ? GrafanaImportStore(*database).hasCompletedImport() : false);
    return isImported ? ImportTarget::Imported : ImportTarget::InUse;
}

/// A dry run must not create the schema, so it uses a stand-in for a new database.
NodeOptions withDatabaseInMemory(NodeOptions options)
{
    options.database = {.path = u":memory:"_s};
    options.security.secretKey = Secret(randomBytes(32).toHex());
    return options;
}

Result<void> runDatabaseImport(const NodeOptions &options, const Secret &from, const QString &keyFile, const GrafanaImportOptions &wanted,
                               GrafanaImportReport &report)
{
    const ImportTarget target = TRY(importTargetOf(options));
    if (wanted.isOnlyOnce && target == ImportTarget::Imported) {
        report.isComplete = report.wasImportedBefore = true;
        return {};
    }
    const Secret key = TRY(importedSecretKeyIn(keyFile));
    const auto work = [&](WorkerFeatureParts &parts, Database &database) -> Result<void> {
        const auto source = TRY(openImportSource(from));
        const Secret ownKey = TRY(existingSecretKey(options.security.secretKey, options.dataPath));
        GrafanaImportOptions chosen = wanted;
        chosen.takesAdminPassword = target == ImportTarget::New && !options.settings->isConfigured(u"security"_s, u"admin_password"_s);
        return importGrafanaDatabase(*source, key, importDependenciesOf(parts, database, options.server.rootUrl, ownKey), chosen, report);
    };
    if (target != ImportTarget::New)
        return runOnCommandNode(options, {}, work);
    QString passwordNotice;
    if (!wanted.applies)
        return runOnNewCommandNode(withDatabaseInMemory(options), work, passwordNotice);
    TRY(openImportSource(from).and_then([&](const auto &source) { return checkGrafanaDatabase(*source, key, wanted); }));
    auto done = runOnNewCommandNode(options, work, passwordNotice);
    if (!passwordNotice.isEmpty() && !report.tookAdminPassword)
        QTextStream(stderr) << passwordNotice << '\n';
    return done;
}

} // namespace

Result<void> importDatabase(const NodeOptions &options, const Secret &from, const QString &keyFile, const GrafanaImportOptions &wanted,
                            GrafanaImportReport &report)
{
    const auto run = [&] { return runDatabaseImport(options, from, keyFile, wanted, report); };
    return wanted.applies ? withCommandLock(options, run) : run();
}

} // namespace mdash
