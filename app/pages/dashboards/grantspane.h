#pragma once

#include "api/content.h"
#include "models/writerequests.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class AudiencePane;
class Banner;
class RowsView;

/// Lists, grants and revokes the View, Edit and Admin permissions on a dashboard or folder. A second tab shows who can see it.
class GrantsPane final : public QWidget
{
    Q_OBJECT

public:
    GrantsPane(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// An empty uid clears the pane.
    void open(const ContentHit &object);
    void refresh();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] QLayout *createForm();
    void onSelection();
    void grant();
    /// @p subject is the end of the API path, such as `users/7`. An empty @p permission revokes it.
    void submit(const ContentHit &object, const QString &subject, const QString &permission);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_grants;
    QLabel *m_heading; // shown only for folders; a dashboard already has a heading
    RowsView *m_view;
    Banner *m_prompt;
    AudiencePane *m_audience;
    QComboBox *m_who = nullptr, *m_right = nullptr;
    QLineEdit *m_name = nullptr;
    QPushButton *m_grant = nullptr, *m_remove = nullptr;
    QAction *m_revoke = nullptr; // context menu equivalent of m_remove
    ContentHit m_object;
};

} // namespace mdash::console
