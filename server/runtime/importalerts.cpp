#include "runtime/importalerts.h"

#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"
#include "runtime/administration.h"
#include "runtime/nodefeatures.h"
#include "runtime/secretkey.h"
#include "runtime/workergraph.h"

#include <QDirIterator>

#include <future>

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
    constexpr qint64 mostRead = (8 << 20) + 1; // enough to be refused
    for (const QString &given : paths) {
        for (const QString &path : importedPathsAt(given)) {
            QFile file(path);
            if (!(path == "-"_L1 ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
                return fail(ErrorCode::InvalidInput, u"%1 cannot be read: %2"_s.arg(path, file.errorString()));
            request.files.push_back({path, file.read(mostRead).toStdString(), {}});
        }
    }
    return {};
}

/// Gives @p node the secret key, if it may write to @p database: the nodes could not open what another key has sealed.
Result<void> prepareImportingNode(NodeBase &node, const NodeOptions &options, Database &database, OrgId orgId)
{
    const auto pending = pendingMigrations(database, {});
    if (pending && !pending->now.empty())
        return fail(ErrorCode::InvalidInput, u"the schema is that of an older release: expected migrate first"_s);
    const auto state = pending ? SchemaStore(database).state() : tl::unexpected(pending.error());
    const auto key = state ? secretKeyOf(options.security.secretKey, options.dataPath) : tl::unexpected(state.error());
    const auto organisation = key ? OrganisationsStore(database).find(orgId) : tl::unexpected(key.error());
    if (!organisation)
        return tl::unexpected(organisation.error());
    if (!*organisation)
        return fail(ErrorCode::NotFound,
                    u"--org: expected the id of an organisation, got %1; the first node makes the first"_s.arg(orgId.value));
    if (Fingerprints(*key).keyCheck(state->clusterId) != SchemaStore(database).keyCheck().value_or(QString()))
        return fail(ErrorCode::InvalidInput, u"[security] secret_key is not the cluster's: expected the settings of a node"_s);
    node.secretKey = *key;
    return {};
}

/// With the parts of a node that is never started and joins no cluster.
Result<AlertImportReport> importOnWorker(Worker &worker, const NodeOptions &options, OrgId orgId, const AlertImportRequest &request)
{
    NodeBase node(options.settings, options.server.rootUrl, options.smtp);
    Leases leases({}, {}, node.boot);
    node.leases = &leases;
    auto database = openServedDatabase(options);
    const auto prepared = database ? prepareImportingNode(node, options, **database, orgId) : tl::unexpected(database.error());
    if (!prepared)
        return tl::unexpected(prepared.error());
    NodeFeatures features(node);
    WorkerGraph graph(node, features.parts(), *std::move(database), nullptr, worker);
    Principal caller = provisioner(orgId);
    caller.login = u"import-alerts"_s;
    return graph.parts().get<AlertImportWorker>().service.import(caller, request);
}

} // namespace

Result<AlertImportReport> importAlerts(const NodeOptions &options, qint64 orgId, const QStringList &paths, AlertImportRequest request)
{
    return addImportedFiles(request, paths).and_then([&] {
        std::promise<Result<AlertImportReport>> report;
        auto done = report.get_future();
        const WorkerPool pool(1, 1, [&](Worker &worker) {
            report.set_value(importOnWorker(worker, options, OrgId{orgId}, request));
            return std::shared_ptr<void>();
        });
        return done.get();
    });
}

} // namespace mdash
