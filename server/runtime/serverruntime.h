#pragma once

#include "base/error.h"
#include "runtime/nodeoptions.h"

#include <QObject>

#include <functional>
#include <memory>
#include <vector>

namespace mdash {

/// One node: builds everything in one visible place, in order, and stops it in the reverse one. Several may live in one
/// process, on port 0. Lives on the main thread, whose event loop it needs after start().
class ServerRuntime final : public QObject
{
    Q_OBJECT
public:
    explicit ServerRuntime(NodeOptions options);
    ~ServerRuntime() override;

    /// Who shows the operator what no log may have, such as a password that the first start made; call before start().
    void onMessage(std::function<void(const QString &)> tell);

    /// Listens, migrates the schema, joins the cluster, starts the workers; blocks until the node is ready, or stays starting
    /// for the reason of waitsFor(). Meanwhile health paths answer. Fails with a sentence for the operator, and
    /// with the id `databaseMigratedAway` where followDbMigrations() knows the way on.
    /// With @p sockets of the runtime before, connections wait until then, at most 3 s.
    [[nodiscard]] Result<void> start(const std::vector<int> &sockets = {});
    /// Stops the network and gives its sockets away, which go on listening: for the next runtime of this process.
    [[nodiscard]] std::vector<int> releaseSockets();
    [[nodiscard]] quint16 port() const;
    /// Why the node is not ready after start(), such as a secret key that the cluster does not have; empty if it is.
    [[nodiscard]] QString waitsFor() const;

    /// Stops: not ready at once, no new connections after `[server] drain_delay`, then waits for
    /// requests in flight, at most 30 s. Emits drained().
    void drain();
    /// True if a rolling restart began the drain, so the program is to be executed again.
    [[nodiscard]] bool isRestarting() const;

Q_SIGNALS:
    /// Emitted by a start() that succeeds, before a load balancer can see the node as ready.
    void aboutToServe();
    void drained();
    /// Another process runs as this node now: end at once, with status 5.
    void identityTaken();
    /// An administrator has given the database a new schema, or moved it: nothing that this object knows holds, so make another.
    void databaseReplaced();

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace mdash
