#include "pages/access/sessionspage.h"

#include "pages/access/accessrows.h"
#include "pages/access/rowactions.h"
#include "pages/access/userchanges.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

SessionsPage::SessionsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : AccessPage({u"sessions"_s, tr("Sessions"), tr("Access"), u"log-in"_s, u"users"_s},
                 {u"/api/admin/sessions"_s, sessionColumns(true), tr("Filter, for example client:firefox"), tr("No session matches.")},
                 client, jobs, parent)
{
    rowActions().forEach<SessionReport>(u"circle-x"_s, tr("Revoke session"), u"users.authtoken:write"_s, &sessionRevocation);
    rowActions().forEach<SessionReport>(u"log-out"_s, tr("Sign out everywhere"), u"users:logout"_s,
                                        [](const SessionReport &session) { return userSignOut(session.userId, session.login); });
    addDetailAction(rowActions().ofOne<SessionReport>(
        u"user"_s, tr("Show user"), [this](const SessionReport &session) { Q_EMIT pageRequested(u"users"_s, session.login); }));
}

void SessionsPage::load()
{
    loadPages(&SessionPage::sessions, &sessionRows);
}

} // namespace mdash::console

#include "moc_sessionspage.cpp"
