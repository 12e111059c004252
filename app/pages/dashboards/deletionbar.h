#pragma once

#include "api/administration.h"
#include "api/content.h"
#include "api/contentdetails.h"
#include "client/requestscope.h"
#include "models/writerequests.h"

#include <QWidget>

class QPushButton;

namespace mdash::console {

class Banner;

/// Shows the impact of deleting dashboards and folders, deletes them, and offers to restore them from the trash.
class DeletionBar final : public QWidget
{
    Q_OBJECT

public:
    DeletionBar(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// No item of @p toDelete may be inside another one. @p hits is all current folders and dashboards.
    void prompt(const std::vector<ContentHit> &toDelete, const std::vector<ContentHit> &hits);

Q_SIGNALS:
    void done();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void fetchContent(std::size_t next);
    void fetchUses(std::size_t next);
    void showImpact();
    void run();
    void showUndo(const std::vector<ContentHit> &deleted, const std::vector<ContentHit> &hits);

    ClusterClient &m_client;
    Jobs &m_jobs;
    Banner *m_banner;
    QPushButton *m_close;
    std::function<void()> m_action;
    std::vector<ContentHit> m_toDelete, m_hits;
    std::map<QString, FolderContent> m_contents; // by uid
    std::vector<Dependants> m_uses;
    QString m_warning;
    RequestScope m_requests;
};

} // namespace mdash::console
