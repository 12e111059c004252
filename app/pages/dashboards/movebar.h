#pragma once

#include "api/content.h"
#include "client/requestscope.h"
#include "models/writerequests.h"

#include <QWidget>

class QComboBox;

namespace mdash::console {

class Question;

/// Prompts for a destination folder, says whose access would change, and moves dashboards and folders there.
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
    [[nodiscard]] std::optional<QString> destination() const;
    void preview();
    void fetchImpact(std::function<void(const QString &)> done);
    void confirm();
    void ask(const QString &impact, bool mayMove);
    void run();

    ClusterClient &m_client;
    Jobs &m_jobs;
    Question *m_question;
    QComboBox *m_folder;
    std::vector<ContentHit> m_moved;
    RequestScope m_requests;
    QString m_impact; // as the user has seen it
};

} // namespace mdash::console
