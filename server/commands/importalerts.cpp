#include "commands/importalerts.h"

#include "base/try.h"
#include "commands/commandnode.h"
#include "platform/storage/affectedobjects.h"

#include <QDirIterator>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QStringList importedPathsAt(const QString &path)
{
    if (!QFileInfo(path).isDir())
        return {path};
    QStringList paths;
    const QStringList patterns = u"*.yml *.yaml *.json *.rules *.alerts *.tmpl *.tpl"_s.split(u' ');
    for (QDirIterator each(path, patterns, QDir::Files, QDirIterator::Subdirectories); each.hasNext();)
        paths.append(each.next());
    paths.sort();
    return paths;
}

Result<void> addImportedFiles(AlertImportRequest &request, const QStringList &paths)
{
    constexpr qint64 maxRead = (8 << 20) + 1; // enough to exceed the size limit
    for (const QString &given : paths) {
        for (const QString &path : importedPathsAt(given)) {
            QFile file(path);
            if (!(path == "-"_L1 ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
                return fail(ErrorCode::InvalidInput, u"%1 cannot be read: %2"_s.arg(path, file.errorString()));
            request.files.push_back({path, file.read(maxRead).toStdString(), {}});
        }
    }
    return {};
}

} // namespace

Result<AlertImportReport> importAlerts(const NodeOptions &options, qint64 orgId, const QStringList &paths, AlertImportRequest request,
                                       bool readsFiles)
{
    using enum AlertImportService::Purpose;
    AlertImportReport report;
    const auto work = [&](WorkerFeatureParts &parts, Database &) {
        const AuditScope audit(PendingEvent::AlertImport);
        Principal caller = provisioner(OrgId{orgId});
        caller.login = u"import-alerts"_s;
        return parts.get<AlertImportWorker>()
            .service.importAndCheck(caller, request, readsFiles ? ImportWithLocalFiles : Import)
            .map([&](const QFuture<AlertImportReport> &checked) { report = checked.result(); });
    };
    TRY(addImportedFiles(request, paths));
    TRY(runOnCommandNode(options, OrgId{orgId}, work));
    return report;
}

} // namespace mdash
