// Ids and English texts of single sign-on; the notation is explained in web.h.

// the sign-in page
//% "Sign in with %1"
qtTrId("login.with");
//% "or"
qtTrId("login.or");
//% "You cannot sign in on this page. Use the link that your organisation provides, or ask an administrator."
qtTrId("login.noMethod");
//% "Test finished"
qtTrId("login.testFinished");
//% "Return to the other window to see the result. You can close this page."
qtTrId("login.testReturn");

// sign-in methods
//% "Authentication"
qtTrId("auth.title");
//% "Single sign-on (SSO, OAuth, LDAP)"
qtTrId("auth.search");
//% "Sign-in methods"
qtTrId("auth.methods");
//% "Method"
qtTrId("auth.method");
//% "Section"
qtTrId("auth.section");
//% "Status"
qtTrId("auth.status");
//% "Enabled"
qtTrId("auth.enabled");
//% "Misconfigured"
qtTrId("auth.misconfigured");
//% "%1 cannot be used:"
qtTrId("auth.unusable");
//% "Settings from"
qtTrId("auth.source");
//% "Database"
qtTrId("auth.database");
//% "Configuration file"
qtTrId("auth.file");
//% "There is no sign-in method “%1”."
qtTrId("auth.unknown");

// their settings
//% "Settings"
qtTrId("auth.settings");
//% "To change these settings, edit the section [auth.%1] of the configuration file and restart each node."
qtTrId("auth.fileOnly");
//% "Saved settings apply to all nodes and override the configuration file."
qtTrId("auth.saveEffect");
//% "Revert to file"
qtTrId("auth.revert");
//% "Revert %1 to the configuration file?"
qtTrId("auth.revertTitle");
//% "The saved settings and their secrets are deleted. If the file does not enable this method, its users can no longer sign in with it."
qtTrId("auth.revertEffect");
//% "The configuration file applies again."
qtTrId("auth.reverted");
//% "Callback URL"
qtTrId("auth.callback");
//% "Register this URL with the provider."
qtTrId("auth.callbackHelp");
//% "Configured. Type to replace it."
qtTrId("auth.secretKept");
//% "Remove the secret"
qtTrId("auth.removeSecret");
//% "Advanced settings"
qtTrId("auth.advanced");
//% "Name on the sign-in button"
qtTrId("auth.buttonName");
//% "Client ID"
qtTrId("auth.clientId");
//% "Client secret"
qtTrId("auth.clientSecret");
//% "Issuer URL (discovery)"
qtTrId("auth.issuerUrl");
//% "Authorisation URL"
qtTrId("auth.authUrl");
//% "Token URL"
qtTrId("auth.tokenUrl");
//% "User info URL"
qtTrId("auth.apiUrl");
//% "Scopes"
qtTrId("auth.scopes");
//% "Role (JMESPath)"
qtTrId("auth.rolePath");
//% "Groups (JMESPath)"
qtTrId("auth.groupsPath");
//% "Organisation mapping"
qtTrId("auth.orgMapping");
//% "Allowed groups"
qtTrId("auth.allowedGroups");
//% "Allowed e-mail domains"
qtTrId("auth.allowedDomains");
//% "Allowed organisations at the provider"
qtTrId("auth.allowedOrganisations");
//% "Create users at their first sign-in"
qtTrId("auth.signUp");
//% "Skip the sign-in page"
qtTrId("auth.autoLogin");
//% "Refuse users without a role"
qtTrId("auth.strict");
//% "Do not sync roles"
qtTrId("auth.skipRoles");
//% "LDAP servers"
qtTrId("auth.servers");
//% "Add server"
qtTrId("auth.addServer");
//% "Remove server"
qtTrId("auth.removeServer");
//% "Host"
qtTrId("auth.host");
//% "Port"
qtTrId("auth.port");
//% "Use TLS"
qtTrId("auth.useTls");
//% "Bind DN"
qtTrId("auth.bindDn");
//% "Bind password"
qtTrId("auth.bindPassword");
//% "Search filter"
qtTrId("auth.searchFilter");
//% "Search base DNs"
qtTrId("auth.searchBases");
//% "One per line"
qtTrId("auth.onePerLine");
//% "Attributes"
qtTrId("auth.attributes");
//% "First name"
qtTrId("auth.givenName");
//% "Surname"
qtTrId("auth.surname");
//% "Group mappings"
qtTrId("auth.mappings");
//% "Add group mapping"
qtTrId("auth.addMapping");
//% "Remove group mapping"
qtTrId("auth.removeMapping");
//% "Group DN"
qtTrId("auth.groupDn");
//% "Organisation ID"
qtTrId("auth.orgId");
//% "Not set"
qtTrId("auth.notSet");
//% "No"
qtTrId("auth.no");

// test sign-in
//% "Test sign-in"
qtTrId("auth.test");
//% "Shows what a sign-in would do with the saved settings. The test changes nothing."
qtTrId("auth.testAbout");
//% "Save your changes first. The test uses the saved settings."
qtTrId("auth.testUnsaved");
//% "Token"
qtTrId("auth.token");
//% "Request headers"
qtTrId("auth.headers");
//% "Enter each header once, on its own line, as Name: value."
qtTrId("auth.headersExpected");
//% "Waiting for the provider."
qtTrId("auth.waiting");
//% "Sign in in the other window."
qtTrId("auth.waitingHelp");
//% "Open sign-in window"
qtTrId("auth.openProvider");
//% "The test has expired. Start it again."
qtTrId("auth.testExpired");
//% "The sign-in would succeed."
qtTrId("auth.wouldSucceed");
//% "The sign-in would be refused."
qtTrId("auth.wouldFail");
//% "A new user would be created."
qtTrId("auth.wouldCreate");
//% "An existing user would be signed in."
qtTrId("auth.wouldUpdate");
//% "Subject ID"
qtTrId("auth.subject");
//% "Groups"
qtTrId("auth.groups");
//% "Group"
qtTrId("auth.group");
//% "Mapping steps"
qtTrId("auth.steps");
//% "Setting"
qtTrId("auth.setting");
//% "Result"
qtTrId("auth.result");
//% "Roles"
qtTrId("auth.roles");
//% "Now"
qtTrId("auth.currentRole");
//% "After sign-in"
qtTrId("auth.newRole");
//% "Not a member"
qtTrId("auth.notMember");
//% "Member through %1"
qtTrId("auth.memberBy");
//% "Connectivity"
qtTrId("auth.connectivity");
//% "Check again"
qtTrId("auth.checkAgain");
//% "Node"
qtTrId("auth.node");
//% "Address"
qtTrId("auth.address");
//% "Reachable"
qtTrId("auth.reachable");
//% "Unreachable"
qtTrId("auth.unreachable");
//% "The node did not respond"
qtTrId("auth.noResponse");
//% "No address to check"
qtTrId("auth.noEndpoints");

// conflicts
//% "Identity conflicts"
qtTrId("auth.conflicts");
//% "These sign-ins were refused because an existing user has the same login or e-mail address."
qtTrId("auth.conflictsAbout");
//% "External identity"
qtTrId("auth.identity");
//% "Existing user"
qtTrId("auth.existingUser");
//% "Last attempt"
qtTrId("auth.lastAttempt");
//% "Link to user"
qtTrId("auth.link");
//% "Link this identity to the user %1?"
qtTrId("auth.linkTitle");
//% "The identity gets all permissions of this user, and the user's local password stops working. Link them only if they are the same person."
qtTrId("auth.linkEffect");
//% "%1 is a server administrator."
qtTrId("auth.linkAdmin");
//% "Linked to %1."
qtTrId("auth.linked");
//% "Dismiss"
qtTrId("auth.dismiss");
//% "Conflict dismissed."
qtTrId("auth.dismissed");

// external users and groups
//% "The profile and password are managed by %1 and cannot be changed here."
qtTrId("auth.managedProfile");
//% "Synced"
qtTrId("auth.synced");
//% "The identity provider sets this role at each sign-in."
qtTrId("auth.syncedHelp");
//% "External groups"
qtTrId("auth.teamGroups");
//% "Members of these groups join the team when they sign in. Members that you added manually stay in the team."
qtTrId("auth.teamGroupsAbout");
//% "Add group"
qtTrId("auth.addGroup");
//% "The name or ID that the provider sends, or the DN of an LDAP group."
qtTrId("auth.groupHelp");
//% "Users who joined only through this group leave the team at their next sign-in."
qtTrId("auth.removeGroupEffect");
//% "Forward the user's OAuth identity"
qtTrId("auth.passThrough");

// further OAuth providers
//% "Add OAuth provider"
qtTrId("auth.addProvider");
//% "Identifier"
qtTrId("auth.providerId");
//% "Lower-case letters and digits. It becomes part of the callback URL and cannot be changed."
qtTrId("auth.providerIdHelp");
//% "The provider %1 already exists."
qtTrId("auth.providerExists");
