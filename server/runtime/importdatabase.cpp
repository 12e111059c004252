#include "runtime/importdatabase.h"

#include "base/try.h"
#include "features/api/grafanaimport/grafanaimport.h"
#include "platform/storage/databaseurl.h"
#include "runtime/commandnode.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<DatabaseOptions> importedDatabaseAt(const QString &place)
{
    DatabaseOptions file;
    file.path = place;
    return place.contains("://"_L1) ? parseDatabaseUrl(place) : file;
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

GrafanaImportDependencies importDependenciesOf(WorkerFeatureParts &parts, Database &database)
{
    return {database,
            parts.get<FoldersWorker>().service,
            parts.get<DashboardsWorker>().service,
            parts.get<PermissionsWorker>().service,
            parts.get<DataSourcesWorker>().service,
            parts.get<AlertImportWorker>().service,
            parts.get<PeopleWorker>().signInPolicy.get()};
}

} // namespace

Result<void> importDatabase(const NodeOptions &options, const Secret &from, const QString &keyFile, const GrafanaImportOptions &wanted,
                            GrafanaImportReport &report)
{
    const auto key = TRY(importedSecretKeyIn(keyFile));
    return runOnCommandNode(options, {}, [&](WorkerFeatureParts &parts, Database &database) -> Result<void> {
        const auto source = importedDatabaseAt(QString::fromUtf8(from.reveal())).and_then(ForeignDatabase::open);
        if (!source)
            return fail(source.error().code, u"--from: "_s + source.error().detail);
        return importGrafanaDatabase(**source, key, importDependenciesOf(parts, database), wanted, report);
    });
}

} // namespace mdash
