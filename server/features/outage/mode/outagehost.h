#pragma once

#include "platform/feature/nodebase.h"
#include "platform/feature/part.h"
#include "platform/http/copybackend.h"

namespace mdash {

class JournalImport;

/// What a job gets on a worker of either set of features.
struct OutageWork
{
    NodeBase &node;
    Database &database;
    JournalImport &import;
};

/// The ordinary features, running on the working copy. Destroying it ends their requests and stops them.
class CopyServer
{
public:
    virtual ~CopyServer() = default;
    [[nodiscard]] virtual OutageControl &control() = 0;
    [[nodiscard]] virtual CopyBackend &backend() = 0;
    [[nodiscard]] virtual PostTo<OutageWork> workers() = 0;
};

enum class DatabaseAccess {
    Starting, // the node has not found a fault, but does not serve yet or any more
    Unreadable,
    Unwritable,
    Working,
};

/// What outage mode needs from the runtime. The functions are called on its threads.
struct OutageHost
{
    QString nodeId, url;
    QString balancerUrl; // empty if it must not be requested
    QStringList databases; // "host/name"
    /// Unwritable and Working imply that the node has joined its cluster and that its workers run.
    std::function<DatabaseAccess()> access;
    std::function<void()> sendHeartbeat;
    std::function<Result<std::unique_ptr<CopyServer>>(const DatabaseOptions &, const QString &nodeId, TimePoint copiedAt)> startCopyServer;
};

} // namespace mdash
