#pragma once

#include "api/signin.h"
#include "client/requestscope.h"
#include "models/writerequests.h"
#include "widgets/page.h"

#include <QDeadlineTimer>

class QCheckBox;

namespace mdash::console {

class DetailPane;
class IdentityConflictsView;
class RowsView;
class SignInTestView;

/// The external sign-in methods, with a test and the connectivity of the selected one, and the identity conflicts.
class AuthenticationPage final : public Page
{
    Q_OBJECT

public:
    AuthenticationPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void showObject(const QString &provider) override;

private:
    [[nodiscard]] QWidget *createLists(Jobs &jobs);
    void showOverview(const SignInOverview &overview);
    void showMethods();
    void showBadge(const SignInOverview &overview);
    /// Null if no method is selected.
    [[nodiscard]] const SignInMethod *selected() const;
    void onSelection();
    void showSelected();
    void resetConnectivity(Freshness freshness);
    void checkConnectivity();
    void editInBrowser();

    ClusterClient &m_client;
    KeyedModel m_rows, m_connectivityRows;
    std::vector<SignInMethod> m_methods;
    QString m_pendingSelection; // a provider to select once it is listed
    QDeadlineTimer m_nextCheck;
    RequestScope m_check;
    Banner *m_note;
    RowsView *m_view = nullptr, *m_connectivity = nullptr;
    IdentityConflictsView *m_conflicts = nullptr;
    QCheckBox *m_showsAll = nullptr;
    DetailPane *m_detail = nullptr;
    SignInTestView *m_test = nullptr;
    QAction *m_checkNow = nullptr;
};

} // namespace mdash::console
