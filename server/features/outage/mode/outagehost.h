#pragma once

#include "features/outage/copy/copyfile.h"
#include "features/outage/mode/outagesettings.h"
#include "features/outage/peers/peernetwork.h"
#include "platform/cluster/finding.h"
#include "platform/cluster/healthservice.h"
#include "platform/cluster/outagecontrol.h"

// Everything outside the protocol of outage mode. The node and the cluster simulator each provide it.

namespace mdash {

class JournalImport;
class PeerEvaluation;

/// What a job gets on a worker of either set of features.
struct OutageWork
{
    Database &database;
    JournalImport &import;
    QString owner; // "node id/incarnation"
};
/// Queues a job for a worker, and waits for its end for at most the given time. A job that cannot be queued is destroyed.
using RunOnWorker = std::function<void(std::function<void(OutageWork &)>, Millis patience)>;

/// Which requests the features on the working copy serve.
struct CopyAccess
{
    bool reads = false, silences = false, postedAlerts = false;
    bool alertStates = false; // and silences, for callers that the database admits
    bool signIns = false; // with a code, and the reads of those sessions
    Millis confirmedUntil{0}; // by the boot clock; reads and silences end then, because a node that was frozen must ask its peers first
};

/// The ordinary features, running on the working copy. Destroying it ends their requests and stops them.
class CopyServer
{
public:
    virtual ~CopyServer() = default;
    [[nodiscard]] virtual OutageControl &control() = 0;
    [[nodiscard]] virtual PeerEvaluation &evaluation() = 0;
    [[nodiscard]] virtual RunOnWorker workers() = 0;
    virtual void setAccess(CopyAccess access) = 0;
    /// Drops what the features have cached, because the working copy has changed without an event.
    virtual void forget() = 0;
};

enum class DatabaseAccess {
    Starting, // the node has not found a fault, but does not serve yet or any more
    Unreadable,
    Unwritable,
    Serving, // it stores heartbeats
};

/// What the node's heartbeats show.
struct DatabaseStatus
{
    /// Unwritable and Serving imply that the node has joined its cluster and that its workers run.
    DatabaseAccess access = DatabaseAccess::Starting;
    Millis roundTrip{0};
    std::optional<Millis> lead{}; // the database's clock minus the boot clock
};

/// What outage mode needs from the runtime. The functions are called on its threads.
struct OutageHost
{
    QString nodeId, url;
    QString loadBalancerUrl; // empty if it must not be requested
    QStringList databases; // "host/name"
    std::shared_ptr<DatabaseGate> gate;
    std::function<DatabaseStatus()> status;
    std::function<void()> sendHeartbeat;
    std::function<Result<std::unique_ptr<CopyServer>>(const DatabaseOptions &, const QString &nodeId, TimePoint copiedAt)> startCopyServer;
};

struct OutageContext
{
    OutageHost host;
    OutageSettings settings;
    const Clock &clock;
    const BootClock &boot;
    OutageControl &control; // of the node's own set of features
    PeerEvaluation &evaluation; // likewise
    const HealthService &health;
    OwnFindings &warnings;
    RunOnWorker workers;
    /// Null unless there is a complete copy that this node made of the configured database. Any thread.
    std::function<std::shared_ptr<const CopyHeader>()> copy;
    std::function<std::unique_ptr<PeerNetwork>()> openNetwork; // any thread
    Secret secretKey{};
    OutageFiles files{settings.dataDirectory};
};

} // namespace mdash
