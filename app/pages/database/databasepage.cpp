#include "pages/database/databasepage.h"

#include "models/clusterrows.h"
#include "models/texts.h"
#include "pages/database/databasesafety.h"
#include "pages/database/targetfields.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/databasehostscard.h"
#include "widgets/factlist.h"
#include "widgets/rowsview.h"

#include <QProgressBar>
#include <QPushButton>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const QString migrationPath = u"/api/admin/database/migration"_s;

QString countText(qint64 count)
{
    return numberText(static_cast<double>(count));
}

std::vector<Row> tableRows(const std::vector<MigratedTable> &tables)
{
    std::vector<Row> rows;
    for (const MigratedTable &table : tables)
        rows.push_back({table.name, {{table.name}, {countText(table.rows), table.rows}, {table.checksum, {}, State::Ok}}});
    return rows;
}

std::vector<Fact> databaseFacts(const DatabaseInUse &database)
{
    std::vector<Fact> facts{{DatabasePage::tr("Location"), {database.name}}};
    if (!database.usage) {
        facts.push_back({DatabasePage::tr("Size and version"), {DatabasePage::tr("Not reported by this node"), {}, State::Unknown}});
        return facts;
    }
    const DatabaseUsage &usage = *database.usage;
    facts.push_back({DatabasePage::tr("Version"), {databaseProductText(usage.kind, usage.version), {}, State::None, usage.version}});
    facts.push_back({DatabasePage::tr("Size"), {QLocale().formattedDataSize(usage.sizeBytes, 1, QLocale::DataSizeSIFormat)}});
    facts.push_back({DatabasePage::tr("Latency"), {DatabasePage::tr("%1 ms").arg(numberText(usage.latencyMs, 1)), {}, State::Ok}});
    if (usage.maxConnections > 0) {
        const QString text = DatabasePage::tr("%L1 open; the server allows %L2").arg(usage.connections).arg(usage.maxConnections);
        facts.push_back({DatabasePage::tr("Connections"),
                         {text, {}, usage.connections * 10 >= usage.maxConnections * 9 ? State::Warning : State::None}});
    }
    return facts;
}

QString stepText(const DbMigrationReport &migration)
{
    if (migration.step == "prepare"_L1)
        return DatabasePage::tr("Preparing both databases.");
    if (migration.step == "copy"_L1)
        return DatabasePage::tr("Copying %1 of about %2 rows.").arg(countText(migration.rowsDone), countText(migration.rows));
    if (migration.step == "compare"_L1)
        return DatabasePage::tr("Comparing %1 of about %2 rows.").arg(countText(migration.rowsDone), countText(migration.rows));
    return DatabasePage::tr("Copying the rows that changed during the migration.");
}

/// Copying and comparing each take about half of the time.
int percentOf(const DbMigrationReport &migration)
{
    const int ofStep = static_cast<int>(std::min<qint64>(45, 45 * migration.rowsDone / (migration.rows + 1)));
    return migration.step == "prepare"_L1   ? 0
           : migration.step == "copy"_L1    ? 5 + ofStep
           : migration.step == "compare"_L1 ? 50 + ofStep
                                            : 95;
}

} // namespace

DatabasePage::DatabasePage(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Page({u"database"_s, tr("Database"), tr("System"), u"database"_s}, parent), m_client(client),
      m_tables({{u"table"_s, tr("Table")}, {u"rows"_s, tr("Rows"), true}, {u"checksum"_s, tr("Checksum in both databases")}}),
      m_facts(new FactList(this)), m_target(new TargetFields(this)), m_check(changesCluster(new QPushButton(tr("Check"), this))),
      m_migration(primary(changesCluster(new QPushButton(tr("Migrate now…"), this)))),
      m_cancel(destructive(changesCluster(new QPushButton(tr("Cancel migration"), this)))), m_result(new Banner(this)),
      m_prompt(new Banner(this)), m_statusFeed(new Banner(this)), m_bar(new QProgressBar(this)),
      m_safety(new DatabaseSafety(client, statusFeed, jobs, this)), m_tabs(new QTabWidget(this))
{
    auto *current = new Card(tr("Current database"), this);
    current->body().addWidget(m_facts);
    m_bar->setAccessibleName(tr("Migration progress"));
    m_bar->hide();
    body().addWidget(new DatabaseHostsCard(statusFeed, this));
    body().addWidget(current);
    auto *migration = new QVBoxLayout(new QWidget(this));
    migration->setContentsMargins(0, 8, 0, 0);
    migration->addWidget(createForm());
    auto *view = new RowsView(m_tables, this);
    view->setWideColumn(0);
    view->sortByColumn(1, Qt::DescendingOrder);
    view->setAccessibleName(tr("Migrated tables"));
    view->setEmptyText(tr("After a migration, each table will appear here with its checksum."));
    migration->addWidget(view, 1);
    m_tabs->setDocumentMode(true);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setAccessibleName(place().title);
    m_tabs->addTab(scrollable(m_safety), tr("Standbys and backups"));
    m_tabs->addTab(migration->parentWidget(), tr("Migration"));
    body().addWidget(m_tabs, 1);
    auto *notice = hintLabel(tr("The size, checks, backups and migration cannot be shown until the database is back."), this);
    notice->setAlignment(Qt::AlignTop);
    body().addWidget(notice, 1);
    const auto showAvailableParts = [this, &statusFeed, current, notice] {
        const bool isAvailable = statusFeed.databaseFault().isEmpty() || progress() == Progress::Ready;
        current->setVisible(isAvailable);
        m_tabs->setVisible(isAvailable);
        notice->setVisible(!isAvailable);
    };
    connect(&statusFeed, &ClusterStatusFeed::changed, this, showAvailableParts);
    showAvailableParts();
    addPageAction(m_safety->backupAction());
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &DatabasePage::refresh);
    enableActions();
}

QWidget *DatabasePage::createForm()
{
    auto *form = new Card(tr("Migrate to another database"), this);
    form->body().addWidget(
        hintLabel(tr("Copies all data to an empty PostgreSQL, MySQL or MariaDB database while the cluster keeps serving. "
                     "Writes pause briefly at the end, then all nodes switch to the new database. Users stay signed in."),
                  form));
    auto *row = new QHBoxLayout;
    row->addWidget(m_target, 1);
    for (QWidget *each : {m_check, m_migration, m_cancel})
        row->addWidget(each);
    form->body().addLayout(row);
    for (QWidget *each : std::initializer_list<QWidget *>{m_result, m_prompt, m_statusFeed, m_bar})
        form->body().addWidget(each);
    connect(m_target, &TargetFields::changed, this, [this] {
        ++m_edits;
        m_checked.clear();
        m_result->clear();
        m_prompt->clear();
        enableActions();
    });
    connect(m_target, &TargetFields::entered, m_check, &QPushButton::click);
    connect(m_check, &QPushButton::clicked, this, [this] { submit(true); });
    connect(m_migration, &QPushButton::clicked, this, &DatabasePage::confirmMigration);
    connect(m_prompt, &Banner::actionTriggered, this, [this] { submit(false); });
    connect(m_cancel, &QPushButton::clicked, this, &DatabasePage::cancel);
    return form;
}

void DatabasePage::enableActions()
{
    const bool isRunning = m_database.migration && m_database.migration->state == "running"_L1;
    const bool isFree = m_database.allowsMigration && !isRunning && !m_isSubmitting;
    m_check->setEnabled(isFree && !m_target->isEmpty());
    m_migration->setEnabled(isFree && !m_checked.isEmpty());
    m_cancel->setVisible(isRunning);
    m_bar->setVisible(isRunning);
    if (isRunning && isVisible())
        m_soon.start(std::chrono::seconds(1));
}

void DatabasePage::refresh()
{
    m_safety->refresh();
    m_client.fetch<DatabaseInUse>({.path = u"/api/admin/database"_s}, this, [this](const Result<DatabaseInUse> &database) {
        if (database) {
            const bool isSqlite = database->usage && database->usage->maxConnections == 0; // which has no standbys
            if (respondedAt() == 0 && (isSqlite || (database->migration && database->migration->state == "running"_L1)))
                m_tabs->setCurrentIndex(1);
            m_database = *database;
            m_facts->setFacts(databaseFacts(*database));
            if (database->migration)
                showMigration(*database->migration);
            if (!database->allowsMigration)
                m_result->showMessage(
                    State::Info, {},
                    tr("[database] migration_api_enabled is off. Run metrics-dashboard-server migrate-database on the host of a node."));
        }
        enableActions();
        database ? setReady() : setFailed(database.error());
    });
}

void DatabasePage::showMigration(const DbMigrationReport &migration)
{
    m_tables.setRows(tableRows(migration.tables));
    m_bar->setValue(percentOf(migration));
    if (migration.state == "running"_L1)
        m_statusFeed->showMessage(State::Info, tr("Migrating to %1.").arg(migration.to), stepText(migration));
    else if (migration.state == "failed"_L1)
        m_statusFeed->showMessage(State::Warning, tr("The migration to %1 failed. No data was lost.").arg(migration.to), migration.error);
    else
        m_statusFeed->showMessage(
            State::Ok, tr("Migrated."),
            tr("%1 started the migration at %2, and writes paused for %3 ms. Set [database] url on each node before you remove %4. Every additional node needs the same [security] secret_key. If none is set, copy the file secret_key from the data directory.")
                .arg(migration.startedBy, timeText(migration.startedAt), countText(migration.pauseMs), migration.from));
}

void DatabasePage::confirmMigration()
{
    m_result->clear();
    m_prompt->confirmDestructive(tr("Migrate the cluster to %1?").arg(m_checked),
                                 tr("This cannot be undone: %1 accepts no writes afterwards.").arg(m_database.name), tr("Migrate database"),
                                 m_checked.section(u'?', 0, 0).section(u'/', -1));
}

void DatabasePage::submit(bool isDryRun)
{
    m_prompt->clear();
    const Result<Secret> url = m_target->url();
    if (!url)
        return m_result->showMessage(State::Warning, {}, url.error().detail);
    m_isSubmitting = true;
    enableActions();
    m_result->showMessage(State::Info, {}, tr("Checking the new database…"));
    const ApiCall call = ApiCall::submit("POST", migrationPath, jsonOf(DbMigrationBody{*url, isDryRun}));
    m_client.fetch<DbMigrationReport>(call, this, [this, isDryRun, edits = m_edits](const Result<DbMigrationReport> &migration) {
        m_isSubmitting = false;
        m_checked = migration && isDryRun && edits == m_edits ? migration->to : QString();
        if (!migration)
            m_result->showMessage(State::Warning, {}, migration.error().detail);
        else if (isDryRun)
            m_result->showMessage(State::Ok, {}, tr("%1 rows can be migrated to %2.").arg(countText(migration->rows), migration->to));
        else
            m_target->clear();
        enableActions();
        refresh();
    });
}

void DatabasePage::cancel()
{
    m_client.send(ApiCall::submit("DELETE", migrationPath), this, [this](const Result<ApiResponse> &response) {
        if (!response)
            m_result->showMessage(State::Warning, {}, response.error().detail);
        refresh();
    });
}

} // namespace mdash::console

#include "moc_databasepage.cpp"
