#include "support/testdatabase.h"

#include "platform/storage/databaseurl.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QLoggingCategory>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

const char *variableOf(DatabaseKind kind)
{
    return kind == DatabaseKind::Postgres ? "MD_TEST_POSTGRES" : "MD_TEST_MYSQL";
}

std::unique_ptr<Database> openOrDie(const DatabaseOptions &options)
{
    auto database = Database::open(options);
    if (!database)
        qFatal("test database: %s", qPrintable(database.error().detail));
    return *std::move(database);
}

void runOrDie(Database &database, const QString &sql)
{
    if (const auto done = database.run(sql); !done)
        qFatal("test database: %s: %s", qPrintable(sql), qPrintable(database.lastDriverText()));
}

void migrateOrDie(Database &database)
{
    MigrationOptions options;
    options.nodeName = u"test"_s;
    if (const auto done = migrate(database, options); !done)
        qFatal("test database: %s", qPrintable(done.error().detail));
}

/// A migrated SQLite file's bytes, made once a program.
const QByteArray &migratedSqliteFile()
{
    static const QByteArray bytes = [] {
        const QTemporaryDir folder;
        DatabaseOptions options;
        options.path = folder.filePath(u"template.db"_s);
        auto database = openOrDie(options);
        migrateOrDie(*database);
        database.reset(); // moves the write-ahead log into the file
        QFile file(options.path);
        if (!file.open(QIODevice::ReadOnly))
            qFatal("test database: %s", qPrintable(file.errorString()));
        return file.readAll();
    }();
    return bytes;
}

QString newName()
{
    return "md_test_"_L1 + QUuid::createUuid().toString(QUuid::Id128);
}

/// Names the schema that the migrations make, so that programs of one build share it.
QString schemaFingerprint()
{
    QCryptographicHash hash(QCryptographicHash::Sha1);
    for (const QFileInfo &info : QDir(u":/migrations"_s).entryInfoList(QDir::Files, QDir::Name)) {
        QFile file(info.filePath());
        if (file.open(QIODevice::ReadOnly))
            hash.addData(file.readAll());
    }
    return QString::fromLatin1(hash.result().toHex().first(16));
}

/// A migrated PostgreSQL database that others are copied from; whoever needs it first makes it, and it stays as long as the server.
const QString &postgresTemplate()
{
    static const QString name = [] {
        DatabaseOptions options = TestDatabase::serverOptions(DatabaseKind::Postgres);
        const auto server = openOrDie(options);
        const QString shared = "md_test_template_"_L1 + schemaFingerprint();
        const auto exists = [&] {
            return server->selectOne(u"SELECT 1 FROM pg_database WHERE datname = ?"_s, {shared}, [](const Row &) { return true; })
                ->has_value();
        };
        if (exists())
            return shared;
        options.name = newName();
        runOrDie(*server, "CREATE DATABASE "_L1 + options.name);
        migrateOrDie(*openOrDie(options));
        if (!server->run(u"ALTER DATABASE %1 RENAME TO %2"_s.arg(options.name, shared))) {
            if (!exists()) // another program was quicker
                qFatal("test database: %s", qPrintable(server->lastDriverText()));
            runOrDie(*server, "DROP DATABASE "_L1 + options.name);
        }
        return shared;
    }();
    return name;
}

QStringList textsOrDie(Database &database, const QString &sql, const SqlValues &values, int column = 0)
{
    const auto texts = database.select(sql, values, [&](const Row &row) { return row.text(column); });
    if (!texts)
        qFatal("test database: %s: %s", qPrintable(sql), qPrintable(database.lastDriverText()));
    return {texts->begin(), texts->end()};
}

/// Migrates the MySQL database @p name unless another program has. It cannot be renamed, so a second one says that it is complete.
std::unique_ptr<Database> mysqlTemplate(const QString &name)
{
    DatabaseOptions options = TestDatabase::serverOptions(DatabaseKind::Mysql);
    const auto server = openOrDie(options); // holds the lock
    while (textsOrDie(*server, u"SELECT GET_LOCK(?, 1)"_s, {name}) != QStringList{u"1"_s})
        continue;
    options.name = name;
    if (textsOrDie(*server, u"SELECT schema_name FROM information_schema.schemata WHERE schema_name = ?"_s, {name + u"_done"_s})
            .isEmpty()) {
        runOrDie(*server, u"CREATE DATABASE IF NOT EXISTS %1 CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"_s.arg(name));
        migrateOrDie(*openOrDie(options));
        runOrDie(*server, u"CREATE DATABASE %1_done"_s.arg(name));
    }
    return openOrDie(options);
}

/// The statements that copy a migrated MySQL database, which takes a third of the time of the migrations.
const QStringList &mysqlCopyStatements()
{
    static const QStringList statements = [] {
        const QString name = "md_test_template_"_L1 + schemaFingerprint();
        const auto source = mysqlTemplate(name);
        QStringList found;
        for (const QString &table : textsOrDie(*source, u"SHOW TABLES"_s, {})) {
            found += textsOrDie(*source, u"SHOW CREATE TABLE `%1`"_s.arg(table), {}, 1);
            if (!textsOrDie(*source, u"SELECT 1 FROM `%1` LIMIT 1"_s.arg(table), {}).isEmpty())
                found += u"INSERT INTO `%1` SELECT * FROM %2.`%1`"_s.arg(table, name);
        }
        return found;
    }();
    return statements;
}

} // namespace

void TestDatabase::addRows()
{
    addServerRows();
    QTest::newRow("sqlite") << DatabaseKind::Sqlite;
}

void TestDatabase::addServerRows()
{
    QLoggingCategory::setFilterRules(u"mdash.migration.info=false"_s); // once a test would bury what matters
    QTest::addColumn<DatabaseKind>("databaseKind");
    QTest::newRow("postgres") << DatabaseKind::Postgres;
    QTest::newRow("mysql") << DatabaseKind::Mysql;
}

DatabaseOptions TestDatabase::serverOptions(DatabaseKind kind)
{
    const auto options = parseDatabaseUrl(qEnvironmentVariable(variableOf(kind)));
    if (!options)
        qFatal("%s: %s", variableOf(kind), qPrintable(options.error().detail));
    return *options;
}

DatabaseKind TestDatabase::presentKind()
{
    QFETCH_GLOBAL(DatabaseKind, databaseKind);
    return databaseKind;
}

QString TestDatabase::whyUnavailable(DatabaseKind kind)
{
    if (kind == DatabaseKind::Sqlite || !qEnvironmentVariableIsEmpty(variableOf(kind)))
        return {};
    return u"%1 names no server; tests/support/databases.py starts one"_s.arg(QLatin1StringView(variableOf(kind)));
}

bool TestDatabase::isRequired()
{
    return qEnvironmentVariableIntValue("MD_TEST_REQUIRE_DATABASES") == 1;
}

TestDatabase::TestDatabase(DatabaseKind kind, Contents contents)
{
    m_options.kind = kind;
    if (kind == DatabaseKind::Sqlite) {
        m_options.path = m_folder.filePath(u"test.db"_s);
        if (contents == Contents::Migrated) {
            QFile file(m_options.path);
            if (!file.open(QIODevice::WriteOnly) || file.write(migratedSqliteFile()) < 0)
                qFatal("test database: %s", qPrintable(file.errorString()));
        }
        m_database = openOrDie(m_options);
        return;
    }
    createOnServer(contents);
    m_database = openOrDie(m_options);
    if (contents == Contents::Migrated && kind == DatabaseKind::Mysql) {
        for (const QString &statement : mysqlCopyStatements())
            runOrDie(*m_database, statement);
    }
}

TestDatabase::~TestDatabase()
{
    m_database.reset();
    if (m_options.kind == DatabaseKind::Sqlite)
        return;
    const auto server = openOrDie(serverOptions(m_options.kind));
    const QString force = m_options.kind == DatabaseKind::Postgres ? u" WITH (FORCE)"_s : QString();
    runOrDie(*server, "DROP DATABASE "_L1 + m_options.name + force);
}

std::unique_ptr<Database> TestDatabase::connect() const
{
    return openOrDie(m_options);
}

void TestDatabase::createOnServer(Contents contents)
{
    m_options = serverOptions(m_options.kind);
    const auto server = openOrDie(m_options);
    m_options.name = newName();
    QString how;
    if (m_options.kind == DatabaseKind::Mysql)
        how = u" CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"_s;
    else if (contents == Contents::Migrated)
        how = " STRATEGY FILE_COPY TEMPLATE "_L1 + postgresTemplate();
    runOrDie(*server, "CREATE DATABASE "_L1 + m_options.name + how);
}

} // namespace mdash
