#pragma once

#include "api/content.h"
#include "models/orders.h"

#include <QWidget>

class QPushButton;

namespace mdash::console {

class Banner;

/// Says what deleting dashboards would concern, deletes them, and brings them back.
class DeletionBar final : public QWidget
{
    Q_OBJECT

public:
    DeletionBar(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void ask(const std::vector<ContentHit> &dashboards);

Q_SIGNALS:
    void done();

private:
    void askForUses(std::size_t next);
    void sayImpact(const QString &caveat);
    void run();
    void undo();

    ClusterClient &m_client;
    Jobs &m_jobs;
    Banner *m_banner;
    QPushButton *m_close;
    std::vector<ContentHit> m_doomed;
    std::map<QString, qint64> m_uses; // by kind
    std::vector<Order> m_undoing;
    int m_question = 0; // the newest; answers of older ones are dropped
};

} // namespace mdash::console
