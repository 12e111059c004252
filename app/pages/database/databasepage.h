#pragma once

#include "api/databasemove.h"
#include "client/clusterclient.h"
#include "widgets/page.h"

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace mdash::console {

/// Which database the cluster uses, and moving to another one while it serves.
class DatabasePage final : public Page
{
    Q_OBJECT

public:
    explicit DatabasePage(ClusterClient &client, QWidget *parent = nullptr);

    void refresh() override;

private:
    QWidget *makeForm();
    void order(bool isDryRun);
    void cancel();
    void showMove(const MoveReport &move);
    void enableActs();

    ClusterClient &m_client;
    DatabaseInUse m_database;
    KeyedModel m_tables;
    QLabel *m_name;
    QLineEdit *m_url;
    QPushButton *m_check, *m_move, *m_cancel;
    Banner *m_verdict, *m_news;
    QProgressBar *m_bar;
    QTimer m_soon; // asks each second while a move runs
    bool m_isChecked = false; // what is typed
    bool m_isOrdering = false;
};

} // namespace mdash::console
