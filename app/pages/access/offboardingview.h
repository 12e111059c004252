#pragma once

#include "client/requestscope.h"
#include "pages/access/accesschange.h"
#include "pages/access/allpeople.h"
#include "pages/access/taskview.h"

class QCheckBox;
class QLabel;

namespace mdash::console {

class AccessForm;
class Banner;
class RowActions;
class RowsView;

/// Lists what a user has created, owns or receives, and transfers or revokes it.
class OffboardingView final : public TaskView
{
    Q_OBJECT

public:
    /// @p people is kept by reference: the page updates it.
    OffboardingView(ClusterClient &client, const People &people, QWidget *parent);

    void open(const UserRow &user);
    void reload() override;
    /// Updates the state of the account. Call it when the list of people has changed.
    void showAccount();

Q_SIGNALS:
    void requested(const mdash::console::AccessChanges &changes);

private:
    void addTransferAction();
    void transferTo(const QString &loginOrEmail);
    void showRows();

    ClusterClient &m_client;
    const People &m_people;
    KeyedModel m_rows;
    std::vector<Row> m_all; // including those without a recorded creator
    Banner *m_account, *m_problem;
    RowsView *m_view;
    QCheckBox *m_showsUnknown;
    AccessForm *m_form;
    QLabel *m_notes;
    RowActions *m_actions = nullptr;
    QAction *m_disable = nullptr;
    UserRow m_user;
    RequestScope m_requests;
};

} // namespace mdash::console
