#include "simulator/databaseserver.h"

#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/identity/people/organisationsstore.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "features/outage/copy/copyfile.h"
#include "platform/cluster/lostcommits.h"
#include "platform/cluster/newstart.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/sqlitesubstitute.h"
#include "platform/storage/tabledeclaration.h"
#include "simulator/alertingfeatures.h"
#include "simulator/team.h"
#include "unit/alerting/evaluation/alertrules.h"

#include <QFile>
#include <QRegularExpression>

#include <sqlite3.h>

namespace mdash::simulator {
namespace {

using enum Fault::Kind;

bool mayLock(const QString &sql)
{
    return !sql.startsWith("SELECT"_L1) || sql.contains("{forupdate}"_L1);
}

sqlite3 *openFile(const QString &path)
{
    sqlite3 *file = nullptr;
    sqlite3_open(qPrintable(path), &file);
    return file;
}

/// Its pages are small, because most tables are empty and the file is copied often.
void createFile(const QString &path)
{
    sqlite3 *file = openFile(path);
    sqlite3_exec(file, "PRAGMA page_size = 1024; PRAGMA user_version = 1", nullptr, nullptr, nullptr);
    sqlite3_close(file);
}

Image imageOf(sqlite3 *file)
{
    sqlite3_int64 size = 0;
    unsigned char *bytes = sqlite3_serialize(file, "main", &size, 0);
    auto image = std::make_shared<const QByteArray>(reinterpret_cast<const char *>(bytes), size);
    sqlite3_free(bytes);
    return image;
}

/// Each new connection parses the schema, so the tables that the simulated features do not use lose their columns and indexes.
void reduceUnusedTables(Database &database)
{
    static const QRegularExpression used(u"^(alert|audit|cluster|copy|data|folder|live|move|org$|schema)"_s);
    must(database.run(u"PRAGMA foreign_keys = OFF"_s));
    for (const QString &table : must(readTableNames(database))) {
        if (used.match(table).hasMatch() || declarationOf(table).alerting != AlertingUse::None)
            continue;
        must(database.run(u"DROP TABLE "_s + table));
        must(database.run(u"CREATE TABLE %1 (id INTEGER PRIMARY KEY)"_s.arg(table)));
    }
    must(database.run(u"VACUUM"_s));
}

/// The schema and an organisation. It has the columns of a local copy too, so that an image of it can become one.
Image makeNewDatabase(const QString &path)
{
    createFile(path);
    auto database = must(Database::open(localFileOptions(path)));
    must(migrateCopy(*database));
    must(OrganisationsStore(*database).insertRow(u"Main"_s));
    reduceUnusedTables(*database);
    for (const TableDeclaration &table : declaredTables()) {
        if (table.hasCopiedRows())
            must(database->run(u"ALTER TABLE %1 ADD COLUMN copy_hash BIGINT"_s.arg(table.name)));
    }
    database.reset();
    sqlite3 *file = openFile(path);
    Image image = imageOf(file);
    sqlite3_close(file);
    return image;
}

AlertRule ruleOf(const Signal &signal)
{
    AlertRule rule = loadRule();
    rule.uid = rule.title = rule.group = signal.name;
    rule.pendingFor = std::chrono::duration_cast<std::chrono::seconds>(signal.pendingFor);
    rule.execErrState = ExecErrState::KeepLast;
    rule.data[0].datasourceUid = signal.source.toStdString();
    rule.data[0].model = R"({"expr":")" + signal.name.toStdString() + "\"}";
    rule.data[2].model = R"({"type":"math","expression":"$B % 2 == 1"})";
    return rule;
}

/// The probe of a half-working database knows only the declared tables. Returns one that @p sql uses beyond its declaration.
QString undeclaredTableIn(const QString &sql)
{
    static QSet<QString> checked;
    static const QStringList polled{u"schema_state"_s, u"alert_change"_s, u"database_timeline"_s,
                                    u"alert_rule_version"_s}; // a failure shows without the probe
    static const QRegularExpression use(uR"((INTO|UPDATE|DELETE FROM|FROM|JOIN) (\w+))"_s);
    if (checked.contains(sql))
        return {};
    for (const QRegularExpressionMatch &match : use.globalMatch(sql)) {
        const TableDeclaration &table = declarationOf(match.capturedView(2));
        const bool reads = match.capturedView(1) == u"FROM" || match.capturedView(1) == u"JOIN";
        const bool isPolled = table.name.startsWith("cluster_"_L1) || polled.contains(table.name);
        if (!table.name.isEmpty() && !isPolled &&
            (reads ? table.alerting == AlertingUse::None : !table.isAlertState() && !table.isAmendedByRules))
            return match.captured();
    }
    checked.insert(sql);
    return {};
}

} // namespace

struct DatabaseServer::Connection
{
    int node;
    Purpose purpose;
    std::shared_ptr<DatabaseGate> gate;
    int content;
    QString clusterId; // that it found first
    std::ptrdiff_t faults; // of the world, at its last statement
};

DatabaseServer::DatabaseServer(World &world) : m_world(world), m_options(localFileOptions(world.directory + "/shared.db"_L1))
{
    m_options.isProbe = true; // no thread opens the gate
    m_options.lockTimeout = 0ms; // a fiber that held the lock could not run meanwhile
    m_options.substitute = std::make_shared<const SqliteSubstitute>(SqliteSubstitute{.now = [&world] { return world.databaseTime(); }});
    createFile(m_options.path);
    m_admin = must(Database::open(m_options));
    m_file = openFile(m_options.path);
    initialise(true);
}

DatabaseServer::~DatabaseServer()
{
    sqlite3_close(m_file);
}

bool DatabaseServer::isReachable(int node) const
{
    return !m_world.active(Down, node) && !m_world.active(ReadOnly);
}

bool DatabaseServer::serves(int node, const QString &clusterId) const
{
    return isReachable(node) && !m_world.active(Stalled) && clusterId == m_clusterId && !clusterId.isEmpty();
}

bool DatabaseServer::worksFor(int node, const QString &clusterId) const
{
    return serves(node, clusterId) &&
           !m_world.faultSince({Slow, LockedTable, Hanging, FailingWrites, NoConnections, LateRows}, m_world.now() + 1ms, node);
}

bool DatabaseServer::areStatesReadable() const
{
    const Fault *lock = m_world.active(LockedTable);
    return !(lock && lock->how == u"reads") && !m_world.active(Hanging);
}

bool DatabaseServer::hasFailedNotification(const QString &alert, int value) const
{
    const QString sql = u"SELECT 1 FROM alert_outbox WHERE state = 'dead' AND firing > 0 AND payload ->> '$.alerts[0].labels.alertname' = ?"
                        " AND COALESCE(payload ->> '$.alerts[0].annotations.value', payload ->> '$.alerts[0].values.B') + 0 >= ?"_s;
    return !m_clusterId.isEmpty() && must(m_admin->selectOne(sql, {alert, value}, [](const Row &) { return true; }));
}

bool DatabaseServer::reportsUnresolvedAlert() const
{
    const QString sql = u"SELECT 1 FROM cluster_history WHERE kind = 'outage-alert-unresolved' AND happened_at > DBNOW - 120000"_s;
    return !m_clusterId.isEmpty() && must(m_admin->selectOne(sql, {}, [](const Row &) { return true; }));
}

SqlFailure DatabaseServer::refusalOf(const Connection &connection, const QString &sql) const
{
    const Fault *limit = m_world.active(NoConnections);
    if (!isReachable(connection.node) || (limit && limit->refuses(connection.node, connection.purpose)))
        return SqlFailure::ConnectionLost;
    if (m_clusterId.isEmpty() && sql.contains("FROM"_L1) && !sql.contains("sqlite_master"_L1))
        return SqlFailure::Emptied;
    return m_world.active(Stalled) && mayLock(sql) ? SqlFailure::Stalled : SqlFailure::None;
}

const Fault *DatabaseServer::obstacleOf(const QString &sql, bool isInTransaction)
{
    if (const Fault *ofRow = m_rows.takeFault(); ofRow && isInTransaction)
        return ofRow;
    return m_world.findFault([&](const Fault &fault) {
        if (fault.to() <= m_world.now() || fault.table.isEmpty() || !sql.contains(fault.table))
            return false;
        if (fault.kind == FailingWrites)
            return !isInTransaction && sql.startsWith(u"UPDATE "_s + fault.table);
        return fault.kind == Hanging || (fault.kind == LockedTable && (mayLock(sql) || fault.how == u"reads"));
    });
}

SqlFailure DatabaseServer::waitFor(const Fault &obstacle, const Connection &connection, bool isInTransaction)
{
    if (obstacle.how == u"error")
        return SqlFailure::Mistake;
    const bool hangs = obstacle.kind == Hanging;
    const bool storesStates = connection.purpose == Purpose::States;
    const Millis timeout = hangs ? (storesStates ? 15s : 35s) : (storesStates || connection.purpose == Purpose::Flushes ? 1s : 5s);
    if (isInTransaction) // it would lock the whole file meanwhile
        m_rows.rollBack();
    for (const Millis end = std::min(m_world.now() + timeout, obstacle.to());
         m_world.scheduler.current() && m_world.now() < end && isReachable(connection.node);)
        m_world.scheduler.sleep(std::min<Millis>(1s, end - m_world.now()));
    if (m_world.now() >= obstacle.to() && !isInTransaction)
        return SqlFailure::None;
    return hangs ? SqlFailure::ConnectionLost : SqlFailure::LockTimeout;
}

SqlFailure DatabaseServer::failureOf(Connection &connection, const QString &sql, bool isInTransaction)
{
    const bool isAlerting = connection.purpose >= Purpose::Shards && connection.purpose <= Purpose::Attempts;
    if (const QString use = isAlerting ? undeclaredTableIn(sql) : QString(); !use.isEmpty())
        m_world.violate(u"alerting runs \"%1\", which the table's AlertingUse does not declare"_s.arg(use));
    const Fault *slow = m_world.active(Slow, connection.node);
    if (slow)
        m_world.scheduler.owe(slow->delay, slow->to());
    if (!isInTransaction)
        m_world.scheduler.sleep(0ms);
    const auto isCut = [&](const Fault &fault) { return fault.kind == Down && fault.concerns(connection.node); };
    const auto newFaults = m_world.faults.begin() + std::exchange(connection.faults, std::ssize(m_world.faults));
    const bool isReplaced = std::exchange(connection.content, m_content) != m_content;
    if (isReplaced && connection.gate && connection.purpose != Purpose::Heartbeat && connection.clusterId != m_clusterId)
        connection.gate->isForeign = true; // as DatabaseProbe does
    if (isReplaced || std::any_of(newFaults, m_world.faults.end(), isCut))
        return SqlFailure::ConnectionLost;
    const SqlFailure failure = refusalOf(connection, sql);
    const Fault *obstacle = obstacleOf(sql, isInTransaction);
    return failure == SqlFailure::None && obstacle ? waitFor(*obstacle, connection, isInTransaction) : failure;
}

DatabaseOptions DatabaseServer::optionsFor(int node, Purpose purpose, std::shared_ptr<DatabaseGate> gate)
{
    DatabaseOptions options = m_options;
    options.gate = gate;
    options.writers = std::make_shared<WriterQueue>();
    options.probesWrites = purpose == Purpose::Heartbeat;
    const auto connection =
        std::make_shared<Connection>(Connection{node, purpose, std::move(gate), m_content, m_clusterId, std::ssize(m_world.faults)});
    options.substitute = std::make_shared<const SqliteSubstitute>(
        SqliteSubstitute{.now = m_options.substitute->now, .failureOf = [this, connection](const QString &sql, bool isInTransaction) {
                             return failureOf(*connection, sql, isInTransaction);
                         }});
    return options;
}

Image DatabaseServer::image() const
{
    return imageOf(m_file);
}

void DatabaseServer::replace(const Image &image)
{
    const QString path = m_world.directory + "/replacement.db"_L1;
    writeImage(image ? image : std::make_shared<const QByteArray>(), path);
    createFile(path);
    sqlite3 *source = openFile(path);
    sqlite3_backup *backup = sqlite3_backup_init(m_file, "main", source, "main");
    if (sqlite3_backup_step(backup, -1) != SQLITE_DONE)
        qFatal("the database could not be replaced: %s", sqlite3_errmsg(m_file));
    sqlite3_backup_finish(backup);
    sqlite3_close(source);
    ++m_content;
    m_clusterId = image ? must(SchemaStore(*m_admin).state()).clusterId : QString();
}

void DatabaseServer::restoreWithout(const Image &image, const QString &table)
{
    replace(image);
    must(m_admin->run(u"DELETE FROM "_s + table));
    m_world.note(u"the restore has loaded all rows but those of "_s + table);
}

void DatabaseServer::restoreRows(const Image &image, const QString &table)
{
    const QString path = m_world.directory + "/dump.db"_L1;
    writeImage(image, path);
    must(m_admin->execute(u"ATTACH DATABASE ? AS dump"_s, {path}));
    must(m_admin->run(u"INSERT OR IGNORE INTO main.%1 SELECT * FROM dump.%1"_s.arg(table)));
    must(m_admin->run(u"DETACH DATABASE dump"_s));
}

void DatabaseServer::initialise(bool hasRules)
{
    static const Image newDatabase = makeNewDatabase(m_world.directory + "/new.db"_L1);
    replace(newDatabase);
    m_clusterId = u"%1"_s.arg(++m_clusters, 32, 16, QChar(u'0'));
    must(m_admin->execute(u"UPDATE schema_state SET cluster_id = ?"_s, {m_clusterId}));
    must(m_admin->execute(u"UPDATE database_timeline SET started_at = DBNOW"_s));
    if (hasRules)
        addRules();
}

void DatabaseServer::addRules()
{
    usersCluster = m_clusterId;
    Services services(must(Database::open(m_options)));
    for (const QString &uid : {u"near"_s, u"far"_s}) {
        DataSourceDraft draft;
        draft.source.uid = draft.source.name = uid;
        draft.source.type = u"testdata"_s;
        must(services.context.sources.create(mainOrg, draft));
    }
    if (m_world.team) {
        DataSourceDraft draft;
        draft.source.uid = draft.source.name = u"pair"_s;
        draft.source.type = u"prometheus"_s;
        draft.source.url = u"http://one.invalid"_s;
        draft.source.jsonData = R"({"replicas":["http://two.invalid"]})";
        must(services.context.sources.create(mainOrg, draft));
    }
    must(services.context.configs.change(mainOrg, {}, [this](NotificationDocument &document) {
        document.contactPoints = {{u"pager"_s, {{.uid = u"pager"_s, .type = "webhook", .settings = R"({"url":"http://pager/"})"}}}};
        document.policies = {.receiver = u"pager"_s, .groupBy = {"alertname"}, .groupWait = 2s, .groupInterval = 10s, .repeatInterval = 4h};
        if (m_world.team)
            Team::define(document);
        return Result<void>();
    }));
    if (!m_world.schedule.problem.changes.empty())
        must(ClusterReceiverStore(*m_admin).set({mainOrg, u"pager"_s}));
    must(m_admin->transact([&](Transaction &transaction) {
        AlertRulesStore store(*m_admin);
        const qint64 change = must(store.nextChange(transaction, mainOrg));
        for (const Signal &signal : m_world.schedule.series) {
            if (signal.kind != Signal::Kind::Posted)
                must(store.insert(ruleOf(signal), change, u"user"_s));
        }
        for (const Signal &signal : m_world.team ? m_world.schedule.teamSeries : std::vector<Signal>())
            must(store.insert(Team::ruleOf(signal), change, u"team"_s));
        return Result<void>();
    }));
}

void DatabaseServer::recordCommand(bool isRestore, const QString &clusterOfCopy)
{
    if (isRestore)
        must(startNewTimeline(*m_admin));
    must(recordNewStart(*m_admin, {isRestore ? NewStart::Command::Restore : NewStart::Command::Migrate, u"operator"_s, clusterOfCopy, {}}));
}

void writeImage(const Image &image, const QString &path)
{
    removeSqliteFile(path);
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(*image) != image->size())
        qFatal("%s cannot be written", qPrintable(path));
}

} // namespace mdash::simulator
