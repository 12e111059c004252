#include "features/alerting/delivery/alertdeliveryfeature.h"

#include "features/alerting/delivery/notificationhistory.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/identity/people/authproxyheaders.h"
#include "platform/config/alertingswitches.h"
#include "platform/net/awsidentity.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/sqlfailure.h"
#include "platform/work/stuckthreads.h"

#include <QLoggingCategory>

#include <pthread.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

Q_DECLARE_LOGGING_CATEGORY(lcNotify)

namespace mdash {
namespace {

constexpr Millis idleGroupsRetention = 24h, undeliveredCountInterval = 10s, configsLifetime = 1min;

} // namespace

/// Objects owned by the polling thread.
struct AlertDeliveryNode::Context
{
    Context(std::unique_ptr<Database> connection, KeyRing &keys, ContentCatalogue &catalogue, const Settings &settings)
        : database(std::move(connection)), dataKeys(*database), secrets(keys, dataKeys), configs(*database, secrets),
          images(*database, catalogue, settings)
    {}

    /// The cache needs that exact version, because a version that the database lost in a failover is no longer valid.
    Result<NotificationConfigPtr> configOf(OrgId orgId, qint64 version)
    {
        const auto known = configsByOrg.find(orgId);
        if (known != configsByOrg.end() && known->second->version == version)
            return known->second;
        return configs.find(orgId).map([&](const NotificationConfigPtr &found) { return configsByOrg[orgId] = found; });
    }

    const std::unique_ptr<Database> database;
    DataKeysStore dataKeys;
    SecretBox secrets;
    NotificationConfigStore configs;
    ImageAccess images;
    std::map<OrgId, NotificationConfigPtr> configsByOrg;
    Millis configsStaleAt{0}; // by the boot clock; a restore can give a version other contents
    std::unique_ptr<Notifier> notifier;
};

AlertDeliveryNode::AlertDeliveryNode(NodeBase &node, Dependencies deps)
    : m_node(node), m_keys(deps.get<SecretsNode>().keys), m_catalogue(deps.get<ContentNode>().catalogue),
      m_images(deps.get<AlertImagesNode>()), m_metrics(*node.registry), m_journalFolder(node.settings->path(u"paths"_s, u"data"_s))
{}

AlertDeliveryNode::~AlertDeliveryNode()
{
    stop();
}

void AlertDeliveryNode::journalTo(const QString &folder, AttemptListener listener)
{
    m_journalFolder = folder;
    m_onAttempts = std::move(listener);
}

Result<void> AlertDeliveryNode::start()
{
    if (!AlertingSwitches::of(*m_node.settings).isOn)
        return {};
    EgressOptions egress;
    egress.ownPorts = {static_cast<int>(m_node.settings->integer(u"server"_s, u"http_port"_s))};
    egress.authProxyHeaders = authProxyHeaderNames(*m_node.settings);
    egress.awsIdentity = awsIdentityForReceivers(*m_node.settings);
    m_sender = std::make_unique<NotificationSender>(
        SenderDependencies{.database = m_node.database,
                           .owner = m_node.leases->owner(),
                           .dataFolder = m_journalFolder,
                           .egress = std::move(egress),
                           .mailer = m_node.mailer,
                           .clock = m_node.clock,
                           .boot = m_node.boot,
                           .metrics = m_metrics,
                           .imageAt = std::bind_front(&AlertImagesNode::png, &m_images),
                           .timeouts = ReceiverTimeouts::of(*m_node.settings),
                           .secretKey = m_node.secretKey,
                           .onProgress = [this] { wake(); },
                           .onAttempts = m_onAttempts,
                           .countInProgress = [this](int change) { m_node.outage.countAttempts(change); },
                           .work = m_node.outage.work});
    m_thread = std::thread([this] { run(); });
    return {};
}

void AlertDeliveryNode::stop()
{
    if (!m_thread.joinable())
        return;
    {
        const std::lock_guard lock(m_mutex);
        m_isStopping = true;
    }
    m_changed.notify_all();
    m_thread.join();
    m_sender.reset();
}

void AlertDeliveryNode::wake()
{
    const std::lock_guard lock(m_mutex);
    m_isWoken = true;
    m_changed.notify_all();
}

std::unique_ptr<AlertDeliveryNode::Context> AlertDeliveryNode::connect()
{
    DatabaseOptions options = m_node.database;
    if (options.kind != DatabaseKind::Sqlite)
        options.lockTimeout = Notifier::lockTimeout;
    auto connection = Database::open(options);
    if (!connection)
        return nullptr;
    auto context = std::make_unique<Context>(*std::move(connection), m_keys, m_catalogue, *m_node.settings);
    const auto state = SchemaStore(*context->database).state();
    if (!state)
        return nullptr;
    Context &created = *context;
    FlushNode node{.owner = m_node.leases->owner(),
                   .clusterId = state->clusterId,
                   .rootUrl = m_node.rootUrl.toString(QUrl::FullyEncoded).toStdString(),
                   .configOf = [&created](OrgId orgId, qint64 version) { return created.configOf(orgId, version); },
                   .unsendableReason = {},
                   .takeSlot = {},
                   .imageUrlOf = std::bind_front(&AlertImagesNode::urlOf, &m_images, std::ref(created.images)),
                   .isOnlyForPanels = AlertingSwitches::of(*m_node.settings).isOnlyForPanels};
    context->notifier = std::make_unique<Notifier>(
        *context->database, *m_sender,
        NotifierDependencies{.node = std::move(node), .boot = m_node.boot, .metrics = m_metrics, .control = m_node.outage});
    return context;
}

/// Returns true if more work is due immediately.
bool AlertDeliveryNode::poll(std::unique_ptr<Context> &context)
{
    const bool isReady = m_node.health.state() == NodeState::Ready;
    if (!context && isReady)
        context = connect();
    m_connecting.report(context || !isReady ? Result<void>() : tl::unexpected(toError(SqlFailure::ConnectionLost)));
    if (!context && !isReady)
        return false;
    if (context && (m_areConfigsStale.exchange(false) || m_node.boot.now() >= context->configsStaleAt)) {
        context->configsByOrg.clear();
        context->configsStaleAt = m_node.boot.now() + configsLifetime;
    }
    const auto polled =
        context ? context->notifier->poll(isReady)
                : fail(ErrorCode::Unavailable, userText("notifications.databaseUnreachable", u"the database cannot be reached"_s));
    if (!polled && !std::exchange(m_wasUnavailable, true))
        qCWarning(lcNotify).noquote() << "notifications are paused until the database is available:" << polled.error().detail;
    if (!m_node.outage.work->isWaiting(WorkMonitor::Work::Flushes) && std::exchange(m_wasUnavailable, false))
        qCInfo(lcNotify) << "notifications have resumed";
    return polled.value_or(false);
}

void AlertDeliveryNode::countUndelivered(Context *context)
{
    if (!context || m_wasUnavailable || m_node.outage.work->isSuspended || m_node.health.state() != NodeState::Ready) {
        m_nextCountAt = {};
        return m_metrics.setUndelivered(nullptr);
    }
    if (m_node.boot.now() < m_nextCountAt)
        return;
    m_nextCountAt = m_node.boot.now() + undeliveredCountInterval;
    const auto status = DeliveryTotals(*context->database).ofAllOrganisations();
    m_metrics.setUndelivered(status ? &*status : nullptr);
}

void AlertDeliveryNode::run()
{
    pthread_setname_np(pthread_self(), "alert-delivery");
    watchThisThread("alert delivery");
    std::unique_ptr<Context> context;
    std::unique_lock lock(m_mutex);
    while (!m_isStopping) {
        m_isWoken = false;
        lock.unlock();
        const bool isMore = poll(context);
        countUndelivered(context.get());
        noteThreadProgress();
        lock.lock();
        if (!isMore)
            m_changed.wait_for(lock, context ? context->notifier->takeIdleTime() : Notifier::interval,
                               [this] { return m_isStopping || m_isWoken; });
    }
}

AlertDeliveryWorker::AlertDeliveryWorker(WorkerBase &worker) : status(worker.database) {}

void AlertDeliveryWorker::declare(Router &router)
{
    status.declare(router);
}

std::vector<PeriodicJob> AlertDeliveryWorker::jobs(NodeBase &node)
{
    const Millis retention = node.settings->duration(u"unified_alerting"_s, u"notification_log_retention"_s);
    return {
        guardedJob(u"alert-messages"_s, 1h,
                   [retention](Database &database) { return NotificationHistory(database).removeMessages(retention, Jobs::batchRows); }),
        guardedJob(u"alert-groups"_s, 1h,
                   [](Database &database) { return NotificationHistory(database).removeIdleGroups(idleGroupsRetention, Jobs::batchRows); }),
    };
}

} // namespace mdash
