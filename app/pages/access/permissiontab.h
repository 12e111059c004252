#pragma once

#include "api/access.h"
#include "pages/access/relatedrows.h"

class QComboBox;
class QLabel;
class QLineEdit;

namespace mdash::console {

/// Shows the effective permission of the selected user, team or service account on a folder or dashboard, and the grants that it comes
/// from.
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
    void showMessage(const GrantedAccess &access);

    QString m_grantees;
    qint64 m_id = 0;
    QLineEdit *m_search;
    QComboBox *m_objects;
    QLabel *m_result;
    QString m_explained; // API path of the displayed result
};

} // namespace mdash::console
