#include "features/operations/licence/licencefeature.h"

#include "base/textfile.h"
#include "base/try.h"
#include "features/operations/licence/licencenodestatus.h"
#include "features/operations/licence/licencewarnings.h"

#include <QDir>
#include <QFileInfo>
#include <QScopeGuard>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString section = u"enterprise"_s, pathKey = u"license_path"_s, textKey = u"license_text"_s;
constexpr int ticksWithLicence = 10, ticksWithoutLicence = 60; // between polls; an event triggers one at once

QString pathIn(const Settings &settings)
{
    const QString configured = settings.path(section, pathKey);
    return configured.isEmpty() ? QDir(settings.path(u"paths"_s, u"data"_s)).filePath(u"license.jwt"_s) : configured;
}

Result<std::vector<VerifyingKey>> licenceKeysIn(const Settings &settings)
{
    return trustedLicenceKeys(settings.text(section, u"license_public_keys"_s));
}

} // namespace

Result<void> LicenceNode::check(const Settings &settings)
{
    if (const auto keys = licenceKeysIn(settings); !keys)
        return fail(ErrorCode::InvalidInput, u"[enterprise] license_public_keys: %1"_s.arg(keys.error().detail));
    return {};
}

LicenceNode::LicenceNode(NodeBase &node)
    : m_node(node), m_rootUrl(node.rootUrl.toString(QUrl::FullyEncoded)),
      m_text(QString::fromUtf8(node.settings->secret(section, textKey).reveal())), m_path(pathIn(*node.settings)),
      m_isPathConfigured(!node.settings->path(section, pathKey).isEmpty()),
      m_trusted(licenceKeysIn(*node.settings).value_or(std::vector<VerifyingKey>())), m_cache(node.clock)
{}

void LicenceNode::follow(EventBus &bus)
{
    bus.subscribe(licenceTopic, [this](const ReceivedEvent &) { m_ticksUntilCheck = 0; });
    bus.onResync([this] { m_ticksUntilCheck = 0; });
}

void LicenceNode::report(JsonWriter &heartbeat) const
{
    if (const auto status = m_cache.last())
        writeLicenceNodeStatus(heartbeat, *status, m_rootUrl);
}

void LicenceNode::tick()
{
    const QFileInfo file(m_path);
    if (const std::pair now(file.lastModified(), file.size()); now != m_seen) {
        m_seen = now;
        m_isInstallDue = true;
    }
    if (!m_isStarted || (--m_ticksUntilCheck > 0 && !m_isInstallDue) || m_isPolling.exchange(true))
        return;
    m_ticksUntilCheck = m_cache.last().value_or(LicenceStatus{}).isInstalled ? ticksWithLicence : ticksWithoutLicence;
    const auto pollOnce = [this](Worker &worker) {
        const auto done = qScopeGuard([this] { m_isPolling = false; });
        checkLicence(worker);
    };
    if (m_post(pollOnce))
        return;
    m_isPolling = false;
    m_ticksUntilCheck = 0;
}

void LicenceNode::checkLicence(Worker &worker)
{
    if (m_isInstallDue.exchange(false) && !installConfigured(worker.service))
        m_isInstallDue = true;
    const auto status = worker.service.fresh();
    const auto cluster = status && status->isInstalled ? worker.nodes.state() : Result<ClusterState>();
    if (!status || status->isInstalled)
        m_ticksUntilCheck = std::min(m_ticksUntilCheck.load(), ticksWithLicence);
    if (status && cluster)
        setLicenceWarnings(m_node.warnings, *status, licenceNodeStatuses(*cluster, m_node.nodeId, *status, m_rootUrl));
}

Result<void> LicenceNode::installConfigured(LicenceService &licences)
{
    QFile file(m_path);
    const bool isReadable = file.open(QIODevice::ReadOnly);
    if (!isReadable && m_isPathConfigured)
        m_node.warnings.raise(
            rejectedLicence(pathKey, userText("licence.fileUnreadable", u"\"%1\" cannot be read: %2"_s, m_path, file.errorString())));
    constexpr qint64 maxBytes = 65'536;
    TRY((isReadable ? installIfNewer(licences, QString::fromUtf8(decodeMarked(file.read(maxBytes))), pathKey) : Result<void>()));
    return m_text.isEmpty() ? Result<void>() : installIfNewer(licences, m_text, textKey);
}

Result<void> LicenceNode::installIfNewer(LicenceService &licences, const QString &token, const QString &setting)
{
    const QString by = u"%1 ([enterprise] %2)"_s.arg(m_node.name(), setting);
    const auto offered = licences.installIfNewer(token, by);
    if (!offered && offered.error().code == ErrorCode::Unavailable)
        return tl::unexpected(offered.error());
    m_node.warnings.set(rejectedLicence(setting, offered ? UserText() : offered.error().detail), !offered);
    return {};
}

/// Users are counted even without a licence, so that a new licence shows earlier usage.
std::vector<PeriodicJob> LicenceWorker::jobs(NodeBase &)
{
    return {guardedJob(u"active-users"_s, std::chrono::hours(1), [](Database &database) { return LicenceUsageStore(database).record(); })};
}

} // namespace mdash
