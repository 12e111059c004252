#pragma once

#include "base/secret.h"
#include "pages/access/accesspage.h"

class QLineEdit;

namespace mdash::console {

/// The accounts of programs, their tokens and permissions.
class ServiceAccountsPage final : public AccessPage
{
    Q_OBJECT

public:
    ServiceAccountsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refreshBadge() override;

private:
    void load() override;
    [[nodiscard]] Badge badgeOf(const std::vector<Row> &rows) const override;
    void offerAdding();
    void offerRenaming();
    void addTokensTab();
    void showKey(const QString &token, const Secret &key);

    AccessForm *m_keyForm;
    QLineEdit *m_key;
};

} // namespace mdash::console
