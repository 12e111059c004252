#pragma once

#include "api/administration.h"
#include "pages/access/accesspage.h"
#include "pages/access/allpeople.h"

namespace mdash::console {

class OffboardingView;
class UserImportView;

/// Users with their organisations, teams, sessions and permissions.
class UsersPage final : public AccessPage
{
    Q_OBJECT

public:
    UsersPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    /// Opens the review of the file.
    void importFrom(const QString &path);
    /// Exports the selected users if there are several, otherwise all users that match the filter.
    void exportTo(const QString &path);

private:
    void load() override;
    void addCreateAction();
    void addFileActions();
    void addChangeActions();
    void addOffboardingAction();
    void addTeamActions();
    void addEditAction();
    void addPasswordAction();
    void followSelectedUsers();
    void loadProfile();
    void addOrganisationsTab();
    void addTeamsTab();
    void addSessionsTab();
    void addInvitationsTab();
    [[nodiscard]] UserRow selected() const { return selectedValue().value<UserRow>(); }

    Banner *m_fileNote;
    UserImportView *m_import;
    OrganisationHit m_organisation; // the caller's current organisation
    People m_people;
    OffboardingView *m_offboarding;
    ProfileReport m_profile; // of the selected user, once it has loaded
    bool m_areAllRolesSynced = false; // of the selected users. In a mixed selection, the server reports each rejected change.
};

} // namespace mdash::console
