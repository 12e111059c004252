#pragma once

#include "api/access.h"
#include "pages/access/relatedrows.h"

class QComboBox;
class QLabel;
class QLineEdit;

namespace mdash::console {

/// What the selected user, team or service account may do with a folder or dashboard, and the entries that it comes from.
class PermissionTab final : public RelatedRows
{
    Q_OBJECT

public:
    /// @p grantees is `users` or `teams`, as in the API.
    PermissionTab(ClusterClient &client, QWidget &page, QString grantees);

    void showFor(qint64 id) override;

private:
    void search();
    void explain();
    void say(const GrantedAccess &access);

    QString m_grantees;
    qint64 m_id = 0;
    QLineEdit *m_search;
    QComboBox *m_things;
    QLabel *m_verdict;
    QString m_explained; // path of what is shown
};

} // namespace mdash::console
