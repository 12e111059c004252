#pragma once

#include "api/content.h"
#include "api/contentdetails.h"
#include "models/orders.h"

#include <QWidget>

class QPushButton;

namespace mdash::console {

class Banner;

/// Says what deleting dashboards and folders would concern, deletes them, and brings them back from the bin.
class DeletionBar final : public QWidget
{
    Q_OBJECT

public:
    DeletionBar(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// None of @p doomed is in a folder among them. @p hits is all that the cluster has.
    void ask(const std::vector<ContentHit> &doomed, const std::vector<ContentHit> &hits);

Q_SIGNALS:
    void done();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void askForContent(std::size_t next);
    void askForUses(std::size_t next);
    void sayImpact();
    void run();
    void offerUndo(const std::vector<ContentHit> &deleted, const std::vector<ContentHit> &hits);

    ClusterClient &m_client;
    Jobs &m_jobs;
    Banner *m_banner;
    QPushButton *m_close;
    std::function<void()> m_act;
    std::vector<ContentHit> m_doomed, m_hits;
    std::map<QString, FolderContent> m_contents; // by uid
    std::map<QString, qint64> m_uses; // by kind
    QString m_caveat;
    int m_question = 0; // the newest; answers of older ones are dropped
};

} // namespace mdash::console
