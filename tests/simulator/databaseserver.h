#pragma once

#include "platform/storage/database.h"
#include "platform/storage/sqlfailure.h"
#include "simulator/rowfaults.h"
#include "simulator/world.h"

struct sqlite3;

namespace mdash::simulator {

using Image = std::shared_ptr<const QByteArray>; // of a SQLite file

/// The shared database: a SQLite file on the simulated clock, whose statements are delayed and refused as the faults demand.
class DatabaseServer
{
public:
    explicit DatabaseServer(World &world);
    ~DatabaseServer();

    /// For one connection of @p node.
    [[nodiscard]] DatabaseOptions optionsFor(int node, Purpose purpose, std::shared_ptr<DatabaseGate> gate);
    /// Whether @p node gets a connection to a server that accepts writes, whatever that holds.
    [[nodiscard]] bool isReachable(int node) const;
    /// Whether a node of @p clusterId can store heartbeats.
    [[nodiscard]] bool serves(int node, const QString &clusterId) const;
    /// Whether it can also do its alerting there.
    [[nodiscard]] bool worksFor(int node, const QString &clusterId) const;
    [[nodiscard]] bool areStatesReadable() const;
    /// How often it was replaced, which cuts all connections.
    [[nodiscard]] int replacements() const { return m_content; }
    [[nodiscard]] bool hasFailedNotification(const QString &alert, int value) const;
    /// Whether a recent event tells the operator to resolve DatabaseUnavailable by hand.
    [[nodiscard]] bool reportsUnresolvedAlert() const;

    [[nodiscard]] Image image() const;
    /// Ends all connections. Null empties the database.
    void replace(const Image &image);
    void restoreWithout(const Image &image, const QString &table);
    void restoreRows(const Image &image, const QString &table);
    /// Puts a new cluster there, with the users' rules if @p hasRules.
    void initialise(bool hasRules);
    /// As the command `migrate` or `restore` does at its end.
    void recordCommand(bool isRestore, const QString &clusterOfCopy);

    /// Empty without tables.
    [[nodiscard]] const QString &clusterId() const { return m_clusterId; }
    QString usersCluster; // the one that has their rules

private:
    struct Connection;
    [[nodiscard]] SqlFailure failureOf(Connection &connection, const QString &sql, bool isInTransaction);
    [[nodiscard]] SqlFailure refusalOf(const Connection &connection, const QString &sql) const;
    /// The fault for which the statement must wait, or null.
    [[nodiscard]] const Fault *obstacleOf(const QString &sql, bool isInTransaction);
    [[nodiscard]] SqlFailure waitFor(const Fault &obstacle, const Connection &connection, bool isInTransaction);
    void addRules();

    World &m_world;
    DatabaseOptions m_options;
    RowFaults m_rows{m_world};
    std::unique_ptr<Database> m_admin; // without faults
    sqlite3 *m_file = nullptr;
    QString m_clusterId;
    int m_content = 0, m_clusters = 0; // counters
};

void writeImage(const Image &image, const QString &path);
/// Ends the simulator if @p result is an error: the set-up has failed, not the product.
template<class T>
T must(Result<T> result)
{
    if (!result)
        qFatal("%s", qPrintable(result.error().detail));
    if constexpr (!std::is_void_v<T>)
        return *std::move(result);
}

} // namespace mdash::simulator
