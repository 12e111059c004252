#include "pages/access/userimport.h"

#include "pages/access/accesstexts.h"
#include "pages/access/teamchanges.h"
#include "pages/access/userchanges.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

UserRow withListedProfile(UserRow user, const ListedUser &listed)
{
    if (!listed.name.isEmpty())
        user.name = listed.name;
    if (!listed.email.isEmpty() && listed.email.compare(user.email, Qt::CaseInsensitive) != 0)
        user.email = listed.email;
    user.isDisabled = listed.isDisabled.value_or(user.isDisabled);
    return user;
}

AccessChanges accountDiffs(const UserRow &known, const UserRow &wanted, const ListedUser &listed, const OrganisationHit &organisation)
{
    AccessChanges changes;
    if (wanted.name != known.name || wanted.email != known.email)
        changes.push_back(userEdit(known, wanted));
    const QString role = listed.role.isEmpty() ? known.role : listed.role;
    for (const MaybeChange &change :
         {membershipChange(known, {organisation.id, organisation.name, known.role}, role), userSwitch(known, wanted.isDisabled)}) {
        if (change)
            changes.push_back(*change);
    }
    return changes;
}

/// The server mails nothing if the user already has a valid invitation, or if their address is not @p email.
AccessChange accountInvitation(const QString &login, const QString &email, const FoundId &id)
{
    const auto invite = [id, email] { return updateRequest("POST", u"/api/admin/users/%1/invite"_s.arg(*id), {{u"email"_s, email}}); };
    return {u"invite "_s + login, login, AccessTexts::tr("Send an invitation"), {invite}};
}

Cell reviewCell(const QString &text, State state = State::None)
{
    return {text, {}, state, text};
}

QSet<QString> lowerCaseSet(const QStringList &texts)
{
    QSet<QString> set;
    for (const QString &text : texts)
        set.insert(text.toLower());
    return set;
}

class UserImportPlanner
{
public:
    UserImportPlanner(const UserImportTarget &target, bool sendsMail)
        : m_target(target), m_sendsMail(sendsMail), m_invitedUsers(lowerCaseSet(target.onboarding.invitedUsers)),
          m_invitedGuests(lowerCaseSet(target.onboarding.invitedGuests))
    {
        for (const TeamReport &team : target.teams)
            m_teams.insert(team.name.toLower(), team);
        for (const UserRow &user : *target.people) {
            m_users.insert(user.email.toLower(), &user);
            m_users.insert(user.login.toLower(), &user);
        }
        m_users.remove({});
    }

    void add(const ListedUser &user)
    {
        const UserRow *known = accountOf(user);
        for (const QString &team : user.teams) {
            if (!m_teams.contains(team.toLower()) && !m_plan.missingTeams.contains(team, Qt::CaseInsensitive))
                m_plan.missingTeams.append(team);
        }
        Outcome outcome;
        if (const QString problem = problemOf(user, known); !problem.isEmpty()) {
            m_plan.problems.append(AccessTexts::tr("Line %1: %2").arg(QString::number(user.line), problem));
            outcome.change = reviewCell(problem, State::Down);
        } else {
            outcome = known ? update(user, *known) : m_target.onboarding.createsUsers ? create(user) : inviteGuest(user);
        }
        m_plan.rows.push_back({QString::number(user.line),
                               {{QString::number(user.line), user.line},
                                {user.login, {}},
                                {user.name, {}},
                                {user.email, {}},
                                {roleText(user.role), {}},
                                chipCell(user.teams),
                                outcome.change,
                                outcome.invitation}});
    }

    [[nodiscard]] UserImportPlan take() { return std::move(m_plan); }

private:
    struct Outcome
    {
        Cell change, invitation;
    };

    /// Someone who accepted an invitation to the organisation chose their own login, so their address identifies them.
    [[nodiscard]] const UserRow *accountOf(const ListedUser &user) const
    {
        const bool usesAddress = user.login.isEmpty() || (!m_target.onboarding.createsUsers && !user.email.isEmpty());
        return m_users.value((usesAddress ? user.email : user.login).toLower());
    }

    [[nodiscard]] QString problemOf(const ListedUser &user, const UserRow *known) const
    {
        if (!user.problem.isEmpty())
            return user.problem;
        for (const QString &team : user.teams) {
            if (!m_teams.contains(team.toLower()))
                return AccessTexts::tr("There is no team “%1”.").arg(team);
        }
        if (!user.email.isEmpty() && !isEmailAddress(user.email) && !(known && known->email == user.email))
            return AccessTexts::tr("“%1” is not a valid e-mail address.").arg(user.email);
        if (const UserRow *owner = m_users.value(user.email.toLower()); owner && owner != known)
            return AccessTexts::tr("%1 is the address of the user %2.").arg(user.email, owner->login);
        if (!known && !user.password.isEmpty() && !newPasswordProblem(user.password).isEmpty())
            return newPasswordProblem(user.password);
        const bool canBeGuest = m_target.onboarding.allowsPasswords && !user.email.isEmpty() && user.isDisabled != true;
        if (!known && !m_target.onboarding.createsUsers && !canBeGuest)
            return AccessTexts::tr("Only a server administrator can add a user who cannot be invited.");
        return {};
    }

    /// Returns why the account @p user gets no invitation, or nullopt if it gets one. Counts the outcome.
    std::optional<Cell> withholdInvitation(const UserRow &user, const ListedUser &listed)
    {
        const bool staysOutside = user.id != 0 && user.role.isEmpty() && listed.role.isEmpty();
        if (hasSignedIn(user) || staysOutside || !m_target.onboarding.createsUsers)
            return reviewCell(u"–"_s);
        if (user.isDisabled)
            return reviewCell(AccessTexts::tr("None: disabled"));
        if (!m_target.onboarding.allowsPasswords || !user.authLabels.isEmpty())
            return reviewCell(AccessTexts::tr("None: single sign-on"));
        if (!listed.password.isEmpty())
            return reviewCell(AccessTexts::tr("None: has a password"));
        if (m_invitedUsers.contains(user.email.toLower()))
            return reviewCell(AccessTexts::tr("Already invited"));
        if (m_sendsMail && isEmailAddress(user.email)) {
            ++m_plan.invited;
            return {};
        }
        ++m_plan.uninvited;
        return reviewCell(m_sendsMail ? AccessTexts::tr("None: no address") : AccessTexts::tr("Not sent"), State::Warning);
    }

    static Cell mailedCell() { return reviewCell(AccessTexts::tr("By e-mail"), State::Planned); }

    Outcome create(const ListedUser &user)
    {
        const UserRow wanted{
            .login = user.login, .name = user.name, .email = user.email, .role = user.role, .isDisabled = user.isDisabled.value_or(false)};
        std::vector<TeamReport> teams;
        for (const QString &name : user.teams)
            teams.push_back(m_teams.value(name.toLower()));
        const auto id = std::make_shared<qint64>();
        AccessChange change = userCreation(wanted, user.password, m_target.organisation.id, teams, id);
        const std::optional<Cell> withheld = withholdInvitation(wanted, user);
        if (!withheld)
            change.steps.push_back(accountInvitation(change.about, user.email, id).steps.front());
        m_plan.changes.push_back(std::move(change));
        ++m_plan.added;
        return {reviewCell(AccessTexts::tr("Add user"), State::Planned), withheld.value_or(mailedCell())};
    }

    Outcome inviteGuest(const ListedUser &user)
    {
        if (m_invitedGuests.contains(user.email.toLower()))
            return {reviewCell(AccessTexts::tr("No change")), reviewCell(AccessTexts::tr("Already invited"))};
        m_plan.changes.push_back(userInvitation(user.email, user.name, user.role.isEmpty() ? u"Viewer"_s : user.role, m_sendsMail));
        ++m_plan.added;
        m_plan.invited += m_sendsMail;
        return {reviewCell(m_plan.changes.back().what, State::Planned),
                m_sendsMail ? mailedCell() : reviewCell(AccessTexts::tr("Not sent"), State::Warning)};
    }

    Outcome update(const ListedUser &user, const UserRow &known)
    {
        const UserRow wanted = m_target.onboarding.createsUsers ? withListedProfile(known, user) : known;
        const auto id = std::make_shared<qint64>(known.id);
        AccessChanges changes = accountDiffs(known, wanted, user, m_target.organisation);
        for (const QString &name : user.teams) {
            if (!known.teams || !known.teams->contains(name, Qt::CaseInsensitive))
                changes.push_back(teamJoining(m_teams.value(name.toLower()), known.login, id));
        }
        QStringList texts;
        for (const AccessChange &change : changes)
            texts.append(change.what);
        m_plan.changed += !changes.empty();
        const std::optional<Cell> withheld = withholdInvitation(wanted, user);
        if (!withheld)
            changes.push_back(accountInvitation(known.login, wanted.email, id));
        m_plan.changes.insert(m_plan.changes.end(), changes.begin(), changes.end());
        return {texts.isEmpty() ? reviewCell(AccessTexts::tr("No change")) : reviewCell(texts.join(u"; "_s), State::Planned),
                withheld.value_or(mailedCell())};
    }

    const UserImportTarget &m_target;
    bool m_sendsMail;
    QSet<QString> m_invitedUsers, m_invitedGuests;
    QHash<QString, TeamReport> m_teams; // by lower-case name
    QHash<QString, const UserRow *> m_users; // by lower-case login and address
    UserImportPlan m_plan;
};

} // namespace

UserImportPlan planUserImport(const std::vector<ListedUser> &listed, const UserImportTarget &target, bool sendsMail)
{
    UserImportPlanner planner(target, sendsMail);
    for (const ListedUser &user : listed)
        planner.add(user);
    return planner.take();
}

std::vector<Column> userImportColumns()
{
    return {{u"line"_s, AccessTexts::tr("Line"), true}, {u"login"_s, AccessTexts::tr("Login")},
            {u"name"_s, AccessTexts::tr("Name")},       {u"email"_s, AccessTexts::tr("E-mail")},
            {u"role"_s, AccessTexts::tr("Role")},       {u"teams"_s, AccessTexts::tr("Teams")},
            {u"change"_s, AccessTexts::tr("Change")},   {u"invitation"_s, AccessTexts::tr("Invitation")}};
}

} // namespace mdash::console
