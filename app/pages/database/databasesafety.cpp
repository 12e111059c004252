#include "pages/database/databasesafety.h"

#include "api/chain.h"
#include "api/clustertasks.h"
#include "models/clusterrows.h"
#include "pages/database/backupdownload.h"
#include "widgets/factlist.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/problemscard.h"

#include <QAction>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DatabaseSafety::DatabaseSafety(ClusterClient &client, const ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_hosts(new FactList(this)),
      m_checks(new ProblemsCard(client, statusFeed, jobs, this, u"database"_s)),
      m_backupHint(hintLabel(
          tr("Backups hold password hashes. To download them here, set [database] backup_api_enabled = true on all nodes."), this)),
      m_backUp(changesCluster(parent->addAction(icon(u"download"_s), tr("Back up…"))))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 8, 0, 0);
    column->addWidget(m_hosts);
    column->addWidget(m_checks);
    column->addWidget(m_backupHint);
    column->addStretch(1);
    m_backupHint->hide();
    connect(m_checks, &ProblemsCard::changeStored, this, &DatabaseSafety::refresh);
    connect(m_backUp, &QAction::triggered, this, [this, &jobs] {
        const QString name = u"metrics-dashboard-%1.backup"_s.arg(QDate::currentDate().toString(Qt::ISODate));
        chooseFileToWrite(this, tr("Save a backup"), name, [this, &jobs](const QString &path) { downloadBackup(m_client, jobs, path); });
    });
}

void DatabaseSafety::refresh()
{
    m_client.fetch<ProblemList>({.path = u"/api/cluster/problems"_s}, this, std::bind_front(&ProblemsCard::showList, m_checks));
    m_client.fetch<ChainReport>({.path = u"/api/cluster/chain"_s}, this, [this](const Result<ChainReport> &chain) {
        std::vector<Fact> hosts;
        for (const ChainReport report = chain.value_or(ChainReport()); const ChainPart &part : report.parts) {
            if (part.kind == ChainPart::Kind::Database && !part.name.isEmpty())
                hosts.push_back({part.name, chainPartCell(part)});
        }
        m_hosts->setFacts(std::move(hosts));
    });
    m_client.fetch<ClusterTaskList>({.path = u"/api/cluster/tasks"_s}, this, [this](const Result<ClusterTaskList> &list) {
        m_backUp->setEnabled(list && list->backupAllowed);
        m_backupHint->setVisible(list && !list->backupAllowed);
    });
}

} // namespace mdash::console

#include "moc_databasesafety.cpp"
