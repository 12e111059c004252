#pragma once

#include "client/clusterstatusfeed.h"
#include "models/jobs.h"

#include <QLabel>

namespace mdash::console {

class FactList;
class ProblemsCard;

/// The checks of the database's standbys and backups, and the action that makes a backup.
class DatabaseSafety final : public QWidget
{
    Q_OBJECT

public:
    DatabaseSafety(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent);

    void refresh();
    [[nodiscard]] QAction *backupAction() const { return m_backUp; }

private:
    ClusterClient &m_client;
    FactList *m_hosts;
    ProblemsCard *m_checks;
    QLabel *m_backupHint;
    QAction *m_backUp;
};

} // namespace mdash::console
