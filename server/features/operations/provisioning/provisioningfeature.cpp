#include "features/operations/provisioning/provisioningfeature.h"

#include "features/dashboards/trash/trashfeature.h"
#include "features/operations/audit/auditstore.h"
#include "platform/storage/sqlfailure.h"

#include <QDebug>
#include <QProcessEnvironment>

#include <future>
#include <thread>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QMap<QString, QString> environmentOfProcess()
{
    QMap<QString, QString> variables;
    const auto system = QProcessEnvironment::systemEnvironment();
    for (const QString &name : system.keys())
        variables.insert(name, system.value(name));
    return variables;
}

Finding provisioningFaultsWarning(const QStringList &faults)
{
    constexpr qsizetype maxNamed = 10, maxLength = 400; // sent in every heartbeat
    QStringList named;
    for (const QString &fault : faults.mid(0, maxNamed))
        named.append(fault.section(u", got \""_s, 0, 0).left(maxLength)); // a misplaced value may be a secret
    return {u"provisioning-faults"_s,
            FindingLevel::Yellow,
            {},
            {},
            userText("provisioning.itemsNotApplied", u"Some items in the provisioning files were not applied (%1): %2"_s, faults.size(),
                     named.join("; "_L1)),
            userText("provisioning.correctFilesAdvice", u"Correct the files. The log lists every item."_s)};
}

} // namespace

ProvisioningNode::ProvisioningNode(NodeBase &node)
    : fingerprints(node.secretKey), expectsSidecars(node.settings->boolean(u"provisioning"_s, u"accept_outvoted_reload"_s)), m_node(node),
      m_filledAt(node.boot.now() + node.settings->duration(u"dashboards"_s, u"missing_file_grace_period"_s))
{}

Result<void> ProvisioningNode::start()
{
    using Outcome = ProvisioningTurn::Outcome;
    m_ticks = 1;
    const auto givesUpAt = std::chrono::steady_clock::now() + ProvisioningTurn::maxWait;
    for (;;) {
        std::promise<Result<Outcome>> applied;
        const bool isPosted =
            m_post([this, &applied](Worker &worker) { applied.set_value(contained([&] { return poll(worker, true); })); });
        const auto outcome = isPosted ? applied.get_future().get() : Result<Outcome>(Outcome::Applied);
        const bool shouldRetry =
            outcome ? *outcome == Outcome::Busy && std::chrono::steady_clock::now() < givesUpAt : isAway(outcome.error(), m_node.database);
        if (!shouldRetry)
            return outcome.map([](Outcome) {});
        std::this_thread::sleep_for(ProvisioningTurn::pause);
    }
}

Result<ProvisioningTurn::Outcome> ProvisioningNode::poll(Worker &worker, bool areDashboardsDue)
{
    const std::unique_lock lock(m_polling, std::try_to_lock);
    if (!lock)
        return ProvisioningTurn::Outcome::Busy;
    const QString yaml = worker.service.yamlHash();
    const bool isChanged = std::exchange(m_yamlHash, yaml) != yaml;
    if (isChanged)
        m_updateSeconds = worker.service.updateSeconds();
    return isChanged || areDashboardsDue ? worker.turn.run() : worker.turn.resume();
}

void ProvisioningNode::tick()
{
    if (m_ticks == 0)
        return;
    const QStringList faults = hash.faults().texts;
    m_node.warnings.set(provisioningFaultsWarning(faults), !faults.isEmpty());
    const bool areDashboardsDue = ++m_ticks % m_updateSeconds == 0;
    if (!areDashboardsDue && m_ticks % usualUpdateSeconds != 0)
        return;
    static_cast<void>(m_post([this, areDashboardsDue](Worker &worker) {
        const auto applied = poll(worker, areDashboardsDue);
        if (!applied && applied.error().code != ErrorCode::Unavailable) // a database outage is logged once elsewhere
            qWarning().noquote() << applied.error().detail;
    }));
}

std::vector<MustMatch> ProvisioningNode::mustMatch() const
{
    const QString files = hash.value();
    return files.isEmpty() ? std::vector<MustMatch>() : std::vector<MustMatch>{{provisioningFilesName(), files}};
}

void ProvisioningNode::report(JsonWriter &json) const
{
    if (expectsSidecars && hash.hasChangedWithin(std::chrono::minutes(1)))
        json.member("filesSettling", true);
}

ProvisioningWorker::ProvisioningWorker(WorkerBase &worker, Dependencies deps)
    : fingerprints(deps.get<ProvisioningNode>().fingerprints),
      missingFiles(worker.database, deps.get<DashboardsWorker>().service, deps.get<TrashWorker>().service,
                   worker.node.settings->duration(u"dashboards"_s, u"missing_file_grace_period"_s)),
      folders(worker.database, deps.get<FoldersWorker>().service, deps.get<TrashWorker>().service, deps.get<PermissionsWorker>().service),
      places(worker.database, folders), flattened(worker.database, folders, deps.get<FoldersWorker>().service,
                                                  deps.get<DashboardsWorker>().service, deps.get<PermissionsWorker>().service),
      sources(worker.database, deps.get<DataSourcesWorker>().service, deps.get<CorrelationsWorker>().service, fingerprints),
      service(worker.database, sources, deps.get<DashboardsWorker>().service, places, flattened, missingFiles, kinds,
              deps.get<ProvisioningNode>().related, worker.node.settings->path(u"paths"_s, u"provisioning"_s), environmentOfProcess()),
      turn(
          worker.database, service, *worker.node.leases, worker.node.nodeId,
          [this](const QString &hash) { return fingerprints.print(provisioningFilesName(), hash); }, deps.get<ProvisioningNode>().hash),
      routes(turn, deps.get<ProvisioningNode>().plans, deps.get<ProvisioningNode>().expectsSidecars)
{
    turn.isFilling = [&node = deps.get<ProvisioningNode>()] { return node.isFilling(); };
    turn.onApplied = [&database = worker.database, node = worker.node.name()] {
        return AuditStore(database).insertFor(PendingEvent::Provisioning,
                                              localAuditEvent(node, u"provisioning"_s, u"apply the files"_s, u"provisioning"_s));
    };
}

} // namespace mdash
