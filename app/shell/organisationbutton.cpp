#include "shell/organisationbutton.h"

#include "models/peoplerows.h"
#include "models/texts.h"
#include "widgets/banner.h"
#include "widgets/discardprompt.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QMenu>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

OrganisationButton::OrganisationButton(ClusterClient &client, Jobs &jobs, QWidget &window)
    : QToolButton(&window), m_client(client), m_jobs(jobs), m_window(window), m_account(client), m_banner(new Banner(&window))
{
    setObjectName(u"organisation"_s);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setPopupMode(InstantPopup);
    setMenu(new QMenu(this));
    window.addAction(tr("Switch organisation…"), this, &QToolButton::showMenu); // for the command search
    connect(menu(), &QMenu::aboutToShow, this, &OrganisationButton::listOrganisations);
    connect(&m_account, &UserAccount::changed, this, &OrganisationButton::follow);
    connect(&m_account, &UserAccount::switched, this, &OrganisationButton::switched);
    connect(&m_account, &UserAccount::permissionsChanged, this, [&window](const QStringList &all) { markPermissions(window, all); });
    connect(m_banner, &Banner::cancelled, this, [this] { m_wanted = 0; });
    connect(m_banner, &Banner::actionTriggered, this, [this] { m_wanted ? switchTo(m_wanted) : m_banner->clear(); });
    follow();
}

void OrganisationButton::follow()
{
    const qint64 id = m_client.organisation();
    const QString known = m_account.organisationName();
    const QString name = !known.isEmpty() ? known : id ? tr("Organisation %1").arg(id) : tr("No organisation");
    const bool hasLostAccess = m_account.hasLostAccess();
    setText(plainCaption(fontMetrics().elidedText(name, Qt::ElideRight, 26 * fontMetrics().averageCharWidth())));
    setToolTip(plainTip(tr("Organisation: %1").arg(name)));
    setAccessibleName(tr("Organisation: %1").arg(name));
    setIcon(console::icon(hasLostAccess ? u"triangle-alert"_s : u"building-2"_s));
    setEnabled(!m_account.memberships().empty());
    if (std::exchange(m_hadLostAccess, hasLostAccess) == hasLostAccess)
        return;
    m_wanted = 0;
    if (hasLostAccess)
        m_banner->showMessage(State::Down, tr("No access to the organisation."),
                              tr("You are not a member of it, or it was deleted. Choose another one in the toolbar."));
    else
        m_banner->clear();
}

void OrganisationButton::listOrganisations()
{
    menu()->clear();
    for (const MembershipReport &each : m_account.memberships()) {
        QAction *entry =
            menu()->addAction(plainCaption(u"%1 (%2)"_s.arg(each.name, roleText(each.role))), this, [this, each] { choose(each); });
        entry->setCheckable(true);
        entry->setChecked(each.orgId == m_client.organisation());
    }
}

void OrganisationButton::choose(const MembershipReport &organisation)
{
    if (organisation.orgId == m_client.organisation())
        return;
    const QStringList unsaved = unsavedChangesIn(m_window);
    if (unsaved.isEmpty() || m_jobs.running() > 0)
        return switchTo(organisation.orgId);
    m_wanted = organisation.orgId;
    m_banner->confirm(tr("Switch to %1 and lose these unsaved changes?").arg(organisation.name), unsaved.join(u'\n'),
                      tr("Discard and switch"));
}

/// Does not switch while a job runs. The rest of the job would go to the other organisation, or be destroyed with its page.
void OrganisationButton::switchTo(qint64 orgId)
{
    m_wanted = 0;
    if (m_jobs.running() > 0)
        return m_banner->showMessage(State::Warning, tr("The organisation was not switched."),
                                     tr("A job is still running. Wait until it ends, or cancel it."), tr("Close"));
    m_banner->clear();
    m_account.switchTo(orgId);
}

} // namespace mdash::console

#include "moc_organisationbutton.cpp"
