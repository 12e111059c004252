#include "pages/access/sessionspage.h"

#include "pages/access/accessrows.h"
#include "pages/access/rowacts.h"
#include "pages/access/userchanges.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

SessionsPage::SessionsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : AccessPage({u"sessions"_s, tr("Sessions"), tr("Access"), u"log-in"_s},
                 {u"/api/admin/sessions"_s, sessionColumns(), 1, tr("Filter, such as user:ana client:firefox"), tr("No session matches.")},
                 client, jobs, parent)
{
    acts().forEach<SessionReport>(u"x"_s, tr("Revoke session"), &sessionRevocation);
    acts().forEach<SessionReport>(u"unplug"_s, tr("Sign out everywhere"),
                                  [](const SessionReport &session) { return userSignOut(session.userId, session.login); });
    acts().place(acts().ofOne<SessionReport>(u"users"_s, tr("Show the user"),
                                             [this](const SessionReport &session) { Q_EMIT pageWanted(u"users"_s, session.login); }));
}

void SessionsPage::load()
{
    loadPages(&SessionPage::sessions, &sessionRows);
}

} // namespace mdash::console

#include "moc_sessionspage.cpp"
