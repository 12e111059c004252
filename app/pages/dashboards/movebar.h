#pragma once

#include "api/content.h"
#include "models/orders.h"

#include <QWidget>

class QComboBox;
class QLabel;

namespace mdash::console {

/// Asks where dashboards and folders shall go, and moves them there.
class MoveBar final : public QWidget
{
    Q_OBJECT

public:
    MoveBar(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Folders among @p moved take along what is in them. @p folderUid is proposed; empty: the top.
    void ask(const std::vector<ContentHit> &moved, const std::vector<ContentHit> &hits, const std::optional<QString> &folderUid = {});

Q_SIGNALS:
    void done();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void run();

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLabel *m_question;
    QComboBox *m_folder;
    std::vector<ContentHit> m_moved;
};

} // namespace mdash::console
