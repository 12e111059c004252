#pragma once

#include "features/identity/people/peoplefeature.h"
#include "features/identity/references/references.h"

namespace mdash {

/// Lists, revokes and transfers what a user leaves behind. Callers are Admins of their organisation, or server administrators. One per
/// worker.
class OffboardingService
{
public:
    OffboardingService(const References &references, PeopleWorker &people) : m_references(references), m_people(people) {}

    /// An Admin gets NotFound for a user who neither is a member nor has left anything in the organisation.
    [[nodiscard]] Result<Offboarding> of(const Principal &caller, UserId userId);
    enum class Action { Revoke, Transfer };
    Result<void> change(const Principal &caller, UserId userId, const OffboardingRequest &request, Action action);
    /// What deleting the user affects in one organisation, or in all of them if @p orgId is 0.
    [[nodiscard]] Result<DependantsReport> dependantsOf(UserId userId, OrgId orgId);

private:
    [[nodiscard]] Result<Leaver> leaverOf(const User &user, OrgId orgId);
    [[nodiscard]] Result<User> userOf(UserId id);
    /// All organisations if @p only is 0.
    [[nodiscard]] Result<std::vector<Organisation>> organisations(OrgId only);
    [[nodiscard]] Result<Principal> successorOf(const Principal &leaver, UserId id);
    /// Returns false, and adds nothing, if the user has no connection with @p org. An @p org without id adds the server-wide kinds.
    Result<bool> addGroups(Offboarding &view, const User &user, const Organisation &org);

    const References &m_references;
    PeopleWorker &m_people;
};

} // namespace mdash
