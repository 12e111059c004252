#pragma once

#include "client/useraccount.h"
#include "models/jobs.h"

#include <QToolButton>

namespace mdash::console {

class Banner;

/// Shows and switches the window's organisation. Also disables the window's actions that the user has no permission for.
class OrganisationButton final : public QToolButton
{
    Q_OBJECT

public:
    OrganisationButton(ClusterClient &client, Jobs &jobs, QWidget &window);

    /// The banner for this button's prompts and warnings. The window places it above the page.
    [[nodiscard]] Banner *banner() const { return m_banner; }

Q_SIGNALS:
    /// The organisation has changed, and the pages still show the previous one.
    void switched();

private:
    void follow();
    void listOrganisations();
    void choose(const MembershipReport &organisation);
    void switchTo(qint64 orgId);

    ClusterClient &m_client;
    Jobs &m_jobs;
    QWidget &m_window;
    UserAccount m_account;
    Banner *m_banner;
    qint64 m_wanted = 0; // the organisation to switch to, while the banner asks for confirmation
    bool m_hadLostAccess = false;
};

} // namespace mdash::console
