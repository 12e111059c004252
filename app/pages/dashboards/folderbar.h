#pragma once

#include "api/content.h"
#include "models/orders.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;

/// Asks for the title of a folder, and makes or renames it. It stays, with what was typed, until that is done.
class FolderBar final : public QWidget
{
    Q_OBJECT

public:
    FolderBar(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void askForNew(const QString &parentUid, const std::vector<ContentHit> &hits);
    void askToRename(const ContentHit &folder);

Q_SIGNALS:
    void done(const QString &uid);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void ask(const ContentHit &folder, const QString &question, const QString &act);
    void run();
    void rename(const QString &title);
    void give(const QString &act, const Order &order);
    void refuse(const QString &sentence);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QLabel *m_question;
    QLineEdit *m_title;
    QComboBox *m_parent;
    QPushButton *m_cancel, *m_go;
    Banner *m_problem;
    ContentHit m_folder; // a new one has no title
};

} // namespace mdash::console
