// Ids and English texts of the pages of administration; the notation is that of web.h.

//% "Switch organisation"
qtTrId("account.switchOrganisation");
//% "Viewer"
qtTrId("role.viewer");
//% "Editor"
qtTrId("role.editor");
//% "Admin"
qtTrId("role.admin");
//% "No role"
qtTrId("role.none");
//% "Role"
qtTrId("admin.role");
//% "Viewers can view dashboards. Editors can also create dashboards and alerts. Admins can also manage users and data sources."
qtTrId("admin.roleHelp");
//% "Never"
qtTrId("admin.never");
//% "User name"
qtTrId("admin.login");
//% "Disabled"
qtTrId("admin.disabled");
//% "E-mail"
qtTrId("admin.email");
//% "Copied"
qtTrId("admin.copied");
//% "Copy link"
qtTrId("admin.copyLink");
//% "Tokens"
qtTrId("admin.tokens");
//% "Alert rules"
qtTrId("uses.rules");
//% "Alert rules that are deleted too and stop sending notifications"
qtTrId("uses.rulesInside");
//% "Linked alert rules (they keep running unless their folder is deleted)"
qtTrId("uses.linkedRules");
//% "Selected"
qtTrId("uses.selected");
//% "%1: %2"
qtTrId("uses.counted");
//% "%1: %2 and %3 more"
qtTrId("uses.more");
//% "Removed %1"
qtTrId("admin.removed");
//% "Remove “%1”?"
qtTrId("admin.removeTitle");
//% "Remove"
qtTrId("admin.remove");
//% "%1 is required."
qtTrId("admin.notChosen");
//% "Edit"
qtTrId("permission.edit");
//% "Member"
qtTrId("permission.member");
//% "View"
qtTrId("permission.view");
//% "Permission, %1"
qtTrId("permission.of");
//% "The user loses this team’s permissions."
qtTrId("permission.leaveEffect");
//% "This permission is removed immediately. Other permissions still apply."
qtTrId("permission.removeEffect");
//% "Permission"
qtTrId("permission.level");
//% "Granted to"
qtTrId("permission.for");
//% "The link stops working for everyone."
qtTrId("admin.linkEnds");
//% "Sent"
qtTrId("admin.mailed");
//% "Invited by"
qtTrId("admin.invitedBy");
//% "Created"
qtTrId("admin.created");
//% "An invitation is a link that lets someone create an account and join this organisation."
qtTrId("admin.invitationsAbout");
//% "Sent an invitation to %1"
qtTrId("admin.invitationSent");
//% "Invited %1. Copy the link and send it to them."
qtTrId("admin.invited");
//% "Invite to this organisation"
qtTrId("admin.inviteTitle");
//% "%1 already has an account and is now a member"
qtTrId("admin.joined");
//% "E-mail or user name"
qtTrId("admin.emailOrLogin");
//% "Anyone who already has an account becomes a member immediately."
qtTrId("admin.inviteHelp");
//% "Send the link by e-mail"
qtTrId("admin.sendMail");
//% "E-mail is not configured on this server. You get a link to share instead."
qtTrId("admin.noMail");
//% "Access"
qtTrId("admin.access");
//% "Existing user"
qtTrId("admin.existingUser");
//% "%1 was created with the default role, because the role could not be set. %2"
qtTrId("admin.roleNotSet");
//% "Add member"
qtTrId("admin.addMember");
//% "User"
qtTrId("admin.user");
//% "Effective permissions of %1"
qtTrId("why.of");
//% "Change your own role?"
qtTrId("admin.ownRoleTitle");
//% "Only an administrator can change it back."
qtTrId("admin.ownRoleEffect");
//% "Change my role"
qtTrId("admin.ownRole");
//% "Role, %1"
qtTrId("admin.roleOf");
//% "The user leaves this organisation and its teams, and loses all permissions in it. The account stays."
qtTrId("admin.removeMemberEffect");
//% "Add"
qtTrId("admin.add");
//% "Current"
qtTrId("admin.current");
//% "ID"
qtTrId("admin.id");
//% "An organisation has its own dashboards, data sources and alerts, which other organisations cannot see. You become its admin."
qtTrId("admin.organisationAbout");
//% "Everything in the organisation is deleted. User accounts are kept."
qtTrId("admin.deleteOrganisationEffect");
//% "Switch to another organisation first."
qtTrId("admin.leaveFirst");
//% "Default preferences for members"
qtTrId("admin.defaults");
//% "Administration"
qtTrId("nav.admin");
//% "Permissions"
qtTrId("permission.title");
//% "Permissions"
qtTrId("permission.keepers");
//% "Inherited from a parent folder"
qtTrId("permission.inherited");
//% "Add permission"
qtTrId("permission.add");
//% "The highest permission applies. A folder’s permissions apply to everything in it. Changes take effect immediately."
qtTrId("permission.rule");
//% "Who can see this?"
qtTrId("audience.title");
//% "The Admin role, links, reports and permissions inside a folder give access too. The list names everyone, with the reason."
qtTrId("audience.about");
//% "Show list"
qtTrId("audience.show");
//% "Hide list"
qtTrId("audience.hide");
//% "Filter by name, kind or reason"
qtTrId("audience.filter");
//% "Download all as CSV"
qtTrId("audience.csv");
//% "Name"
qtTrId("audience.name");
//% "Reason"
qtTrId("audience.reason");
//% "Some contents"
qtTrId("audience.contents");
//% "Anonymous"
qtTrId("audience.anonymous");
//% "Public link"
qtTrId("audience.publicLink");
//% "Snapshot"
qtTrId("audience.snapshot");
//% "Report recipient"
qtTrId("audience.recipient");
//% "API key"
qtTrId("audience.apiKey");
//% "This is not possible because of the following."
qtTrId("uses.blocked");
//% "Effective permissions"
qtTrId("why.title");
//% "Members"
qtTrId("admin.members");
//% "Invitations"
qtTrId("admin.invitations");
//% "Invite"
qtTrId("admin.invite");
//% "Teams"
qtTrId("admin.teams");
//% "New team"
qtTrId("admin.newTeam");
//% "Service accounts"
qtTrId("admin.accounts");
//% "New service account"
qtTrId("admin.newAccount");
//% "This organisation"
qtTrId("admin.thisOrganisation");
//% "All users"
qtTrId("admin.users");
//% "New user"
qtTrId("admin.newUser");
//% "Organisations"
qtTrId("admin.organisations");
//% "New organisation"
qtTrId("admin.newOrganisation");
//% "HTTP API"
qtTrId("admin.apiDocs");
//% "Browse"
qtTrId("collections.browse");
//% "Playlists"
qtTrId("collections.playlists");
//% "New playlist"
qtTrId("collections.newPlaylist");
//% "Library panels"
qtTrId("collections.library");
//% "New library panel"
qtTrId("collections.newPanel");
//% "Snapshots"
qtTrId("collections.snapshots");
//% "Public dashboards"
qtTrId("collections.public");
//% "Recently deleted"
qtTrId("trash.title");
//% "Programs authenticate with a service account token instead of a user’s password."
qtTrId("admin.accountsAbout");
//% "Programs that use its tokens lose access immediately."
qtTrId("admin.deleteAccountEffect");
//% "Service account"
qtTrId("admin.account");
//% "Disabled: its tokens are rejected"
qtTrId("admin.accountDisabled");
//% "Permissions that you grant to a team apply to all its members."
qtTrId("admin.teamsAbout");
//% "Its members lose the team’s permissions. Their accounts are kept."
qtTrId("admin.deleteTeamEffect");
//% "Team"
qtTrId("admin.team");
//% "The token was last used %1. Programs that use it lose access immediately."
qtTrId("admin.tokenUsed");
//% "The token was never used."
qtTrId("admin.tokenUnused");
//% "Revoked"
qtTrId("admin.revoked");
//% "Expired"
qtTrId("admin.expired");
//% "Last used"
qtTrId("admin.lastUsed");
//% "Expires"
qtTrId("admin.expires");
//% "New token"
qtTrId("admin.newToken");
//% "Expires in (days)"
qtTrId("admin.days");
//% "Leave empty for no expiry."
qtTrId("admin.daysHelp");
//% "Your new token"
qtTrId("admin.yourToken");
//% "Copy it now. It will not be shown again."
qtTrId("admin.tokenOnce");
//% "Copy"
qtTrId("admin.copy");
//% "Remove server administrator role"
qtTrId("admin.demote");
//% "Make server administrator"
qtTrId("admin.promote");
//% "Server administrators manage all users, all organisations and the cluster."
qtTrId("admin.promoteEffect");
//% "The user is signed out everywhere and cannot sign in. Their roles and permissions are kept."
qtTrId("admin.disableEffect");
//% "Disable"
qtTrId("admin.disable");
//% "The account is deleted with its memberships, permissions and stars. Its dashboards are kept."
qtTrId("admin.deleteUserEffect");
//% "Enable"
qtTrId("admin.enable");
//% "The user is signed out everywhere."
qtTrId("admin.passwordHelp");
//% "Not confirmed: %1."
qtTrId("unconfirmed.word");
//% "An unconfirmed name works for signing in, but matches no invitation and no single sign-on."
qtTrId("unconfirmed.effect");
//% "Open the link that was sent to the address. To get a new link, save your profile again."
qtTrId("unconfirmed.byMail");
//% "Ask a server administrator to confirm it."
qtTrId("unconfirmed.byAdministrator");
//% "The user chose it. Saving this profile confirms it, so check first that it is theirs."
qtTrId("unconfirmed.bySaving");
//% "E-mail address confirmed"
qtTrId("unconfirmed.confirmed");
//% "Add to an organisation"
qtTrId("admin.join");
//% "Server administrator"
qtTrId("admin.serverAdmin");
//% "Yes"
qtTrId("admin.yes");
//% "Create"
qtTrId("admin.create");
//% "Viewers who may send their own queries"
qtTrId("admin.viewerQueries");
//% "Other viewers get only what saved panels show. Whoever sends queries can read all data of every data source, whatever the folder permissions."
qtTrId("admin.viewerQueriesHelp");
//% "No viewers"
qtTrId("admin.viewersNone");
//% "Service accounts and API keys (default)"
qtTrId("admin.viewersTokens");
//% "All viewers, including anonymous users"
qtTrId("admin.viewersAll");
//% "Change access"
qtTrId("admin.changeAccess");
//% "Check a user"
qtTrId("why.person");
//% "Folder or dashboard"
qtTrId("why.thing");
//% "%1 can view, edit and delete it, and manage its permissions."
qtTrId("why.admin");
//% "%1 can view, edit and delete it."
qtTrId("why.edit");
//% "%1 can view it."
qtTrId("why.view");
//% "%1 cannot view it."
qtTrId("why.none");
//% "%1, as a member of the team “%2”"
qtTrId("why.team");
//% "%1, granted to this account"
qtTrId("why.personal");
//% "%1, as an organisation admin"
qtTrId("why.roleAdmin");
//% "%1, from the role %2, which the role %3 includes"
qtTrId("why.lowerRole");
//% "%1, by default for the role %2"
qtTrId("why.default");
//% "%1, granted to the role %2"
qtTrId("why.role");
//% "The account is disabled, so none of its permissions apply."
qtTrId("why.disabled");
//% "Neither this item nor a parent folder gives a permission to this account, its teams or its role (%1)."
qtTrId("why.noEntry");
//% "on the folder “%1”"
qtTrId("why.folder");
//% "A server administrator can assign themselves any role."
qtTrId("why.serverAdmin");
//% "This account can also send its own queries to every data source."
qtTrId("why.queries");
//% "Open folder"
qtTrId("collections.openFolder");
//% "Everything in the folder is deleted too. You can restore it from Recently deleted for 30 days."
qtTrId("browse.deleteEffectFolder");
//% "Expected a host and a port, such as localhost:5432."
qtTrId("source.hostExpected");
//% "Expected a whole number above 0."
qtTrId("source.countExpected");
//% "Not set"
qtTrId("source.unset");
//% "Host and port"
qtTrId("source.host");
//% "Settings"
qtTrId("source.settings");
//% "Working"
qtTrId("source.reaches");
//% "No response"
qtTrId("source.silent");
//% "Failing"
qtTrId("source.cannotReach");
//% "Partly working"
qtTrId("source.partlyFailing");
//% "Health"
qtTrId("source.health");
//% "Not tested"
qtTrId("source.notTested");
//% "Unknown"
qtTrId("source.unknown");
//% "Testing…"
qtTrId("source.testing");
//% "tested %1"
qtTrId("source.tested");
//% "Node"
qtTrId("source.node");
//% "Status per node"
qtTrId("source.fromNodes");
//% "%n dashboards that you cannot view"
//~ one %n dashboard that you cannot view
//~ other %n dashboards that you cannot view
qtTrId("collections.hidden", n);
//% "Library panel"
qtTrId("collections.panel");
//% "Save for %n dashboards"
//~ one Save for %n dashboard
//~ other Save for %n dashboards
qtTrId("collections.saveFor", n);
//% "Panel as JSON"
qtTrId("collections.model");
//% "No dashboard uses it."
qtTrId("collections.unused");
//% "%n deleted dashboards use it. Restoring one of them also restores the panel."
//~ one %n deleted dashboard uses it. Restoring that dashboard also restores the panel.
//~ other %n deleted dashboards use it. Restoring one of them also restores the panel.
qtTrId("collections.usedInTrash", n);
//% "%1, and %2 in Recently deleted"
qtTrId("collections.andDeleted");
//% "Value of %1 in the preview"
qtTrId("collections.previewValue");
//% "Used by"
qtTrId("collections.usedBy");
//% "%n dashboards"
//~ one %n dashboard
//~ other %n dashboards
qtTrId("collections.dashboards", n);
//% "A library panel is a reusable panel that you can add to many dashboards."
qtTrId("collections.libraryAbout");
//% "“%1” is in use"
qtTrId("collections.inUse");
//% "Remove it from all dashboards before you delete it."
qtTrId("collections.inUseDo");
//% "A playlist needs a dashboard or a tag."
qtTrId("collections.noItems");
//% "Add a dashboard"
qtTrId("collections.addDashboard");
//% "Add all dashboards with a tag"
qtTrId("collections.addTag");
//% "All dashboards tagged “%1”"
qtTrId("collections.tagged");
//% "Dashboard with ID %1"
qtTrId("collections.numbered");
//% "%1 (deleted, or you cannot view it)"
qtTrId("collections.gone");
//% "Up"
qtTrId("collections.up");
//% "Down"
qtTrId("collections.down");
//% "Play"
qtTrId("collections.play");
//% "Kiosk"
qtTrId("collections.kiosk");
//% "The playlist can no longer be played. Its dashboards are kept."
qtTrId("collections.deletePlaylistEffect");
//% "Time per dashboard"
qtTrId("collections.interval");
//% "A playlist cycles through dashboards, for example on a wall display."
qtTrId("collections.playlistsAbout");
//% "Switch to"
qtTrId("account.switch");
//% "Organisations and teams"
qtTrId("account.memberships");
//% "Profile"
qtTrId("account.profile");
//% "Edit profile"
qtTrId("account.changeProfile");
//% "Sign out everywhere…"
qtTrId("sessions.endAll");
//% "No active sessions."
qtTrId("sessions.none");
//% "A snapshot shares a dashboard’s data at one point in time with anyone who has the link. To create one, choose Share on a dashboard."
qtTrId("collections.snapshotsAbout");
//% "The public link stops working permanently. The dashboard is kept."
qtTrId("collections.revokeEffect");
//% "Dashboard"
qtTrId("collections.dashboard");
//% "Paused"
qtTrId("collections.paused");
//% "Deleted dashboards and folders can be restored for 30 days."
qtTrId("trash.about");
//% "Folder"
qtTrId("trash.folder");
//% "Deleted"
qtTrId("trash.deletedAt");
//% "Deleted by"
qtTrId("trash.deletedBy");
//% "Deleted permanently in"
qtTrId("trash.keptFor");
//% "%n days"
//~ one %n day
//~ other %n days
qtTrId("trash.days", n);
//% "Restore"
qtTrId("trash.restore");
//% "Restore “%1”?"
qtTrId("trash.restoreTitle");
//% "Its permissions, versions, annotations and stars are restored too."
qtTrId("trash.effect");
//% "Also restored: %1"
qtTrId("trash.others");
//% "Public links that work again: %1"
qtTrId("trash.links");
//% "Public links that stay paused: %1"
qtTrId("trash.pausedLinks");
//% "Alert rules that are restored: %1"
qtTrId("trash.rules");
//% "Restored with a new UID and address, because the former UID is in use: %1"
qtTrId("trash.newUids");
//% "Its former place"
qtTrId("trash.formerPlace");
//% "Restored “%1”"
qtTrId("trash.restored");
//% "Restore %n items?"
//~ one Restore %n item?
//~ other Restore %n items?
qtTrId("trash.restoreSelected", n);
//% "They return to their former places, with their permissions, versions, annotations and stars."
qtTrId("trash.selectedEffect");
//% "Restore selected"
qtTrId("trash.restoreTicked");
//% "Restored %n items"
//~ one Restored %n item
//~ other Restored %n items
qtTrId("trash.restoredSelected", n);
//% "Delete permanently"
qtTrId("trash.delete");
//% "Permanently delete “%1”?"
qtTrId("trash.deleteTitle");
//% "Versions, annotations, public links and library panels in folders are deleted too. You cannot undo this."
qtTrId("trash.deleteEffect");
//% "Also deleted: %1"
qtTrId("trash.alsoDeleted");
//% "Make a dashboard public"
qtTrId("collections.publish");
//% "Anyone with the link to a public dashboard can view its live data without signing in."
qtTrId("collections.publicAbout");
//% "Link enabled"
qtTrId("collections.enabled");
//% "Visitors can change the time range"
qtTrId("collections.timeSelection");
//% "Visitors see annotations"
qtTrId("collections.annotations");
//% "Saved"
qtTrId("admin.saved");
//% "Search: %1"
qtTrId("paged.search");
//% "None yet"
qtTrId("paged.none");
//% "%1–%2 of %3"
qtTrId("paged.range");
//% "%1–%2"
qtTrId("paged.rows");
//% "Previous"
qtTrId("paged.previous");
//% "This is the first page."
qtTrId("paged.first");
//% "Next"
qtTrId("paged.next");
//% "This is the last page."
qtTrId("paged.last");
//% "Others"
qtTrId("uses.others");
//% "the list may be incomplete"
qtTrId("uses.unsearched");
//% "%1 (not supported)"
qtTrId("source.unsupported");
//% "Sign requests with AWS SigV4"
qtTrId("sigv4.enable");
//% "Access key and secret key"
qtTrId("sigv4.keys");
//% "Authentication provider"
qtTrId("sigv4.provider");
//% "Assume role ARN"
qtTrId("sigv4.role");
//% "AWS region"
qtTrId("sigv4.region");
//% "Access key ID"
qtTrId("sigv4.accessKey");
//% "Secret access key"
qtTrId("sigv4.secretKey");
//% "The keys are temporary"
qtTrId("sigv4.temporary");
//% "Session token"
qtTrId("sigv4.sessionToken");
