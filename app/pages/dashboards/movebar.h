#pragma once

#include "api/content.h"
#include "models/writerequests.h"

#include <QWidget>

class QComboBox;
class QLabel;

namespace mdash::console {

/// Prompts for a destination folder and moves dashboards and folders there.
class MoveBar final : public QWidget
{
    Q_OBJECT

public:
    MoveBar(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Folders in @p moved are moved with their contents. @p folderUid is preselected, and an empty uid means the root.
    void prompt(const std::vector<ContentHit> &moved, const std::vector<ContentHit> &hits, const std::optional<QString> &folderUid = {});

Q_SIGNALS:
    void done();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void run();

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLabel *m_promptText;
    QComboBox *m_folder;
    std::vector<ContentHit> m_moved;
};

} // namespace mdash::console
