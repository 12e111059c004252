#pragma once

#include "api/content.h"
#include "models/writerequests.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;

/// Prompts for a folder title, then creates or renames the folder. Stays open with its input until the request succeeds.
class FolderBar final : public QWidget
{
    Q_OBJECT

public:
    FolderBar(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void promptForNew(const QString &parentUid, const std::vector<ContentHit> &hits);
    void promptForRename(const ContentHit &folder);

Q_SIGNALS:
    void done(const QString &uid);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void prompt(const ContentHit &folder, const QString &promptText, const QString &actionText);
    void run();
    void rename(const QString &title);
    void submit(const QString &actionText, const WriteRequest &request);
    void reject(const QString &message);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLabel *m_promptText;
    QLineEdit *m_title;
    QComboBox *m_parent;
    QPushButton *m_cancel, *m_go;
    Banner *m_problem;
    ContentHit m_folder; // the title is empty for a new folder
};

} // namespace mdash::console
