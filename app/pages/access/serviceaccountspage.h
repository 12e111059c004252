#pragma once

#include "base/secret.h"
#include "pages/access/accesspage.h"

class QLineEdit;

namespace mdash::console {

/// Service accounts with their tokens and permissions.
class ServiceAccountsPage final : public AccessPage
{
    Q_OBJECT

public:
    ServiceAccountsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refreshBadge() override;

private:
    void load() override;
    void showBadge(const std::vector<Row> &rows) override;
    void addCreateAction();
    void addRenameAction();
    void addTokensTab();
    void showKey(const QString &token, const Secret &key);

    AccessForm *m_keyForm;
    QLineEdit *m_key;
};

} // namespace mdash::console
