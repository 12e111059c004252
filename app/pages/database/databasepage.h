#pragma once

#include "api/dbmigration.h"
#include "client/clusterstatusfeed.h"
#include "models/jobs.h"
#include "widgets/page.h"

class QProgressBar;
class QPushButton;
class QTabWidget;

namespace mdash::console {

class DatabaseSafety;
class FactList;
class TargetFields;

/// Shows the cluster's database with its standbys and backups, and runs an online migration to another one.
class DatabasePage final : public Page
{
    Q_OBJECT

public:
    DatabasePage(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;

private:
    QWidget *createForm();
    void confirmMigration();
    void submit(bool isDryRun);
    void cancel();
    void showMigration(const DbMigrationReport &migration);
    void enableActions();

    ClusterClient &m_client;
    DatabaseInUse m_database;
    KeyedModel m_tables;
    FactList *m_facts;
    TargetFields *m_target;
    QPushButton *m_check, *m_migration, *m_cancel;
    Banner *m_result, *m_prompt, *m_statusFeed;
    QProgressBar *m_bar;
    DatabaseSafety *m_safety;
    QTabWidget *m_tabs;
    QTimer m_soon; // polls every second during a migration
    QString m_checked; // the target URL without its password, once it has passed the check
    int m_edits = 0; // counts edits of the target, to detect a stale check result
    bool m_isSubmitting = false;
};

} // namespace mdash::console
