#pragma once

#include "base/clock.h"
#include "base/id.h"
#include "model/principal.h"
#include "platform/storage/database.h"

#include <map>
#include <set>

namespace mdash {

/// Who holds the open sockets of a node.
struct LiveCallers
{
    struct Standing
    {
        bool isServerAdmin = false;
        std::map<OrgId, OrgRole> roles;

        [[nodiscard]] bool fits(OrgId orgId, OrgRole role, bool wasServerAdmin) const
        {
            const auto found = roles.find(orgId);
            return wasServerAdmin == isServerAdmin &&
                   (found == roles.end() ? isServerAdmin && role == OrgRole::None : role == found->second);
        }
    };
    std::set<SessionId> sessions;
    std::vector<SessionId> dueForRefresh; // of their OAuth tokens
    std::set<TokenId> tokens;
    std::map<UserId, Standing> users;

    void add(const Principal &caller)
    {
        if (caller.sessionId.isSet())
            sessions.insert(caller.sessionId);
        if (caller.tokenId.isSet())
            tokens.insert(caller.tokenId);
        if (caller.userId.isSet())
            users.try_emplace(caller.userId);
    }
    [[nodiscard]] bool has(const Principal &caller) const
    {
        return (!caller.sessionId.isSet() || sessions.contains(caller.sessionId)) &&
               (!caller.tokenId.isSet() || tokens.contains(caller.tokenId)) && (!caller.userId.isSet() || users.contains(caller.userId));
    }
    /// Of a caller that it has.
    [[nodiscard]] bool hasRoleOf(const Principal &caller) const
    {
        return !caller.userId.isSet() || users.at(caller.userId).fits(caller.orgId, caller.role, caller.isServerAdmin);
    }
};

/// What decides whether somebody who was let in may stay: read for all sockets together.
class LiveCallersStore
{
public:
    explicit LiveCallersStore(Database &database) : m_database(database) {}

    /// Those of @p callers whose session, token or account still serves, with their present roles.
    [[nodiscard]] Result<LiveCallers> living(const LiveCallers &callers, Millis absoluteLife, Millis idleLife);

private:
    Database &m_database;
};

} // namespace mdash
