#pragma once

#include "api/signin.h"
#include "models/keyedmodel.h"
#include "models/writerequests.h"

#include <QWidget>

namespace mdash::console {

class Banner;
class RowsView;

/// Sign-ins that were refused because another user has their login or e-mail address, with the actions that resolve them.
class IdentityConflictsView final : public QWidget
{
    Q_OBJECT

public:
    IdentityConflictsView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void setConflicts(const std::vector<IdentityConflict> &conflicts);

Q_SIGNALS:
    void changed();

private:
    void enableActions();
    void confirmLink();
    void dismiss();
    void run(const QString &title, std::vector<WriteRequest> requests);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows;
    Banner *m_prompt;
    RowsView *m_view;
    QAction *m_link = nullptr, *m_dismiss = nullptr;
    WriteRequest m_pendingLink; // sent when the user confirms m_prompt
};

} // namespace mdash::console
