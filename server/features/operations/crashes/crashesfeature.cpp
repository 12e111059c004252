#include "features/operations/crashes/crashesfeature.h"

#include "base/try.h"
#include "platform/cluster/eventbus.h"
#include "platform/feature/buildinfo.h"
#include "platform/feature/registeredmetrics.h"
#include "platform/work/crashhandler.h"

#include <QFile>
#include <QScopeGuard>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr QLatin1StringView knownCrashesFile{"/crashes.json"};

} // namespace

CrashesNode::CrashesNode(NodeBase &node)
    : m_node(node), m_dataDirectory(node.settings->path(u"paths"_s, u"data"_s)),
      m_failures(prometheus::BuildCounter()
                     .Name("md_work_failures_total")
                     .Help("Items of work that failed with an internal error, by kind.")
                     .Register(*node.registry))
{}

void CrashesNode::begin()
{
    const QString version = u"%1 (%2)"_s.arg(QString::fromUtf8(productVersion), QString::fromUtf8(productCommit));
    m_known.setVersion(version);
    if (const auto loaded = loadCrashes(m_dataDirectory + knownCrashesFile, m_known); !loaded)
        qWarning().noquote() << "failed to read crashes.json in the data directory:" << loaded.error().detail;
    QFile report(m_dataDirectory + "/crash-report.txt"_L1);
    if (auto crash = Crash::parse(report.open(QIODevice::ReadOnly) ? QString::fromUtf8(report.read(64 << 10)) : QString())) {
        qCritical() << "the previous run of this node crashed"
                    << "signal" << crash->signal << "cause" << crash->cause().english() << "report" << crash->text;
        crash->at = std::min(crash->at, m_known.now());
        crash->isOwn = true;
        m_known.add({*crash});
    }
    if (saveIfChanged())
        report.remove();
    reportCrashesTo(report.fileName(), m_node.name(), version);
}

bool CrashesNode::saveIfChanged()
{
    const qint64 revision = m_known.revision();
    if (revision == m_savedRevision)
        return true;
    const auto saved = saveCrashes(m_dataDirectory + knownCrashesFile, m_known);
    if (saved)
        m_savedRevision = revision;
    else if (revision != m_triedRevision) // it is tried at each tick, but reported once
        qWarning().noquote() << "failed to write crashes.json in the data directory:" << saved.error().detail;
    m_triedRevision = revision;
    return saved.has_value();
}

void CrashesNode::follow(EventBus &bus)
{
    bus.subscribe(crashTopic, [this](const ReceivedEvent &) {
        m_isSyncDue = true;
        syncIfDue();
    });
}

/// The node evaluates and serves only afterwards, unless the database is too slow for that.
Result<void> CrashesNode::start()
{
    m_isStarted = true;
    syncIfDue().wait_for(1s);
    warn();
    return {};
}

std::future<void> CrashesNode::syncIfDue()
{
    const auto ended = std::make_shared<std::promise<void>>();
    const auto sync = [this, ended](Worker &worker) {
        const auto done = qScopeGuard([this] { m_isSyncing = false; });
        m_isSyncDue = false;
        if (!contained([&] { return worker.sync(); }))
            m_isSyncDue = true;
    };
    if (m_isStarted && m_isSyncDue && !m_isSyncing.exchange(true) && !m_post(sync))
        m_isSyncing = false;
    return ended->get_future();
}

void CrashesNode::tick()
{
    if (m_triedRevision != m_known.revision())
        m_isSyncDue = true;
    if (m_node.health.isDatabaseFine())
        syncIfDue();
    saveIfChanged();
    warn();
    for (std::size_t kind = 0; kind < workKindNames.size(); ++kind)
        moveTo(m_failures.Add({{"kind", std::string(workKindNames[kind])}}),
               static_cast<double>(Work::failureCount(static_cast<WorkKind>(kind))));
}

void CrashesNode::warn()
{
    std::vector<Crash> recent = m_known.all();
    std::erase_if(recent, [&](const Crash &crash) { return m_known.now() - crash.at > 1h; });
    const UserText advice =
        userText("crashes.advice", u"Read the reports under Crashes, and send them to the maintainers. They hold no secrets."_s);
    Finding repeated{.kind = u"repeated-crashes"_s, .level = FindingLevel::Red, .advice = advice};
    if (recent.size() > 1)
        repeated.text = userText("crashes.repeated", u"Nodes crashed %1 times in the last hour, most recently %2 with %3. %4"_s,
                                 recent.size(), recent.back().node, recent.back().signal, recent.back().cause());
    m_node.warnings.set(repeated, !repeated.text.isEmpty());
    Finding refused{.kind = u"work-refused"_s, .advice = advice};
    if (const auto refusals = m_known.refusals(); !refusals.empty())
        refused.text = userText("crashes.refused", u"Work that has crashed a node is refused: %1."_s,
                                refusals.front().work.description() + (refusals.size() > 1 ? u", …"_s : QString()));
    m_node.warnings.set(refused, !refused.text.isEmpty());
}

Result<std::vector<Crash>> CrashesWorker::readStored()
{
    const auto records = TRY(m_store.newest(KnownCrashes::retention, KnownCrashes::maxCount));
    auto stored = crashesOf(records, m_known.now());
    m_known.add(stored);
    return stored;
}

Result<void> CrashesWorker::sync()
{
    const auto stored = TRY(readStored());
    QStringList liftedBySaving;
    for (const Crash &crash : m_known.all()) {
        const auto record = std::ranges::find(stored, crash.id, &Crash::id);
        if (crash.isOwn && record == stored.end())
            TRY(m_store.add(crash.id, crash.node, {crash.text, (m_known.now() - crash.at).count()}));
        if (crash.isLifted && record != stored.end() && !record->isLifted)
            liftedBySaving.append(crash.id);
    }
    return liftedBySaving.isEmpty() ? Result<void>() : m_store.lift(liftedBySaving, {});
}

} // namespace mdash
