#pragma once

#include "api/access.h"
#include "api/accesslists.h"
#include "api/accesssummaries.h"
#include "api/people.h"
#include "models/keyedmodel.h"

namespace mdash::console {

/// Tables of the access pages. Each row's value is the report that it was built from.

[[nodiscard]] std::vector<Column> organisationColumns();
[[nodiscard]] std::vector<Row> organisationRows(const std::vector<OrganisationHit> &organisations, qint64 currentId);
[[nodiscard]] std::vector<Column> organisationMemberColumns();
[[nodiscard]] std::vector<Row> organisationMemberRows(const std::vector<OrgUserReport> &people);
[[nodiscard]] std::vector<Column> membershipColumns();
[[nodiscard]] std::vector<Row> membershipRows(const std::vector<MembershipReport> &memberships);
[[nodiscard]] std::vector<Column> invitationColumns();
[[nodiscard]] std::vector<Row> invitationRows(const std::vector<InvitationReport> &invitations);
[[nodiscard]] std::vector<Column> teamColumns();
[[nodiscard]] std::vector<Row> teamRows(const std::vector<TeamReport> &teams);
[[nodiscard]] std::vector<Column> teamMemberColumns();
[[nodiscard]] std::vector<Row> teamMemberRows(const std::vector<TeamMemberReport> &people);
[[nodiscard]] std::vector<Column> teamGrantColumns();
[[nodiscard]] std::vector<Row> teamGrantRows(const std::vector<TeamGrant> &grants);
[[nodiscard]] std::vector<Column> sessionColumns(bool namesUser);
[[nodiscard]] std::vector<Row> sessionRows(const std::vector<SessionReport> &sessions);
[[nodiscard]] std::vector<Row> sessionRowsOfOneUser(const std::vector<SessionReport> &sessions);
[[nodiscard]] std::vector<Column> serviceAccountColumns();
[[nodiscard]] std::vector<Row> serviceAccountRows(const std::vector<ServiceAccountReport> &accounts);
[[nodiscard]] std::vector<Column> tokenColumns();
[[nodiscard]] std::vector<Row> tokenRows(const std::vector<TokenReport> &tokens);
[[nodiscard]] std::vector<Column> reasonColumns();
[[nodiscard]] std::vector<Row> reasonRows(const std::vector<AccessReason> &reasons);

inline constexpr int teamAdministrator = 4;

[[nodiscard]] Cell momentCell(const QString &isoTime);
/// The state is Down if the token has expired, and Warning if it expires within 14 days.
[[nodiscard]] Cell tokenExpiryCell(const std::optional<QString> &isoTime);
[[nodiscard]] QString sessionClientText(const SessionReport &session);
[[nodiscard]] QString grantedPermissionText(const QString &permission);

} // namespace mdash::console
