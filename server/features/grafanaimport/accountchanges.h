#pragma once

#include "features/grafanaimport/grafanaimportrun.h"

namespace mdash {

/// A user or service account as it is in Grafana.
struct SourceAccount
{
    QString key; // see keyOfSourceRow()
    User user; // with the local id
    QString passwordHash; // empty if it has none
    std::map<OrgId, OrgRole> roles;
    std::vector<ForeignRow> tokens;
};

[[nodiscard]] ImportRecordId accountRecordId(const QString &key);
Result<void> compareAccount(GrafanaImportRun &run, const GrafanaImportSubject &subject, const SourceAccount &account, Presence presence);
/// Call after all accounts have been compared. With `--update`, it disables deleted accounts, and ends memberships and tokens.
Result<void> compareDeletedAccounts(GrafanaImportRun &run);

/// Whether a row of Grafana's table api_key is neither revoked nor expired.
[[nodiscard]] bool isSourceTokenValid(const ForeignRow &token);
Result<void> insertImportedToken(Database &database, const ForeignRow &token, OrgId orgId, UserId owner);

} // namespace mdash
