<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name></name>
    <message id="app.name">
        <source>Metrics Dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="app.documentTitle">
        <source>%1 – Metrics Dashboard</source>
        <extracomment>%1: name of the page, in the browser&apos;s tab</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="app.needsScript">
        <source>This page needs JavaScript. Allow it for this address and load the page again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="app.pageReady">
        <source>%1 ready</source>
        <extracomment>spoken when a page can be used; %1: its name</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="app.skip">
        <source>Skip to content</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.main">
        <source>Main</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.home">
        <source>Home</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.dashboards">
        <source>Dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.explore">
        <source>Explore</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.alerting">
        <source>Alerting</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="status.thisNode">
        <source>This node</source>
        <extracomment>stands where a node&apos;s name would, when the node has none</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="status.noAnswer">
        <source>does not answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="status.ms">
        <source>%1 ms</source>
        <extracomment>%1: milliseconds</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="theme.system">
        <source>System</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="theme.light">
        <source>Light</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="theme.dark">
        <source>Dark</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="theme.contrast">
        <source>High contrast</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="theme.now">
        <source>Theme: %1</source>
        <extracomment>spoken; %1: name of the theme</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notFound.title">
        <source>No such page</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="notFound.sentence">
        <source>Nothing is at %1. It may have been moved or deleted.</source>
        <extracomment>%1: path of the address</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notFound.home">
        <source>Go home</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.menu">
        <source>Menu</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.datasources">
        <source>Data sources</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="theme.menu">
        <source>Theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.menu">
        <source>Account</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.signedInAs">
        <source>Signed in as %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.preferences">
        <source>Preferences</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.password">
        <source>Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.sessions">
        <source>Sessions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.signOut">
        <source>Sign out</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.word">
        <source>No answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.sentence">
        <source>The node has gone away or the network is cut. What you see stays, and the page goes on by itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.busyWord">
        <source>Waiting.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.busy">
        <source>The node cannot reach its database. What you see stays, and the page goes on by itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.try">
        <source>Try now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.oldWord">
        <source>Old data.</source>
        <extracomment>first word of a banner</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.old">
        <source>The database does not answer. Dashboards are shown as they were at %1; saving waits until it is back.</source>
        <extracomment>%1: a date with its time of the day</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.back">
        <source>%1 answers again</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="state.up">
        <source>Up</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="state.down">
        <source>Down</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.title">
        <source>Cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.titleOf">
        <source>Cluster %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.open">
        <source>Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.nodes">
        <source>Nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.upOf">
        <source>%1 of %2 nodes up</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.youAreHere">
        <source>Answering node</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.sources">
        <source>Data sources</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.version">
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.open">
        <source>Search or jump to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.hint">
        <source>Search or jump to…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.results">
        <source>Results</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.acts">
        <source>Actions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.places">
        <source>Places</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.dashboards">
        <source>Dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.folders">
        <source>Folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.recent">
        <source>Recent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.starred">
        <source>Starred</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.nothing">
        <source>Nothing has these letters.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.found" numerus="yes">
        <source>%n results</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n result</extra-one>
        <extra-other>%n results</extra-other>
    </message>
    <message id="palette.theme">
        <source>Theme: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.compact">
        <source>Make lists compact</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="palette.comfortable">
        <source>Make lists comfortable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.title">
        <source>Keyboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.open">
        <source>Show the keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.everywhere">
        <source>Everywhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.acts">
        <source>Search actions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.goHome">
        <source>Go home</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.goDashboards">
        <source>Go to dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.goExplore">
        <source>Go to explore</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.goAlerting">
        <source>Go to alerting</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.goProfile">
        <source>Go to preferences</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.theme">
        <source>Change between light and dark</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="help.singleKeys">
        <source>Use keys without Ctrl or Alt</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="choice.search">
        <source>Type to search</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="choice.only">
        <source>Only this</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="choice.nothing">
        <source>Nothing has these letters.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="choice.more" numerus="yes">
        <source>%n more, type to narrow</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n more, type to narrow</extra-one>
        <extra-other>%n more, type to narrow</extra-other>
    </message>
    <message id="choice.count" numerus="yes">
        <source>%n selected</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n selected</extra-one>
        <extra-other>%n selected</extra-other>
    </message>
    <message id="choice.done">
        <source>Done</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dialog.close">
        <source>Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dialog.cancel">
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dialog.typeFirst">
        <source>Type “%1” to go on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="toast.close">
        <source>Close message</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="field.show">
        <source>Show password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="field.hide">
        <source>Hide password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="field.missing">
        <source>Something is expected here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="states.loading">
        <source>Loading</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="states.retry">
        <source>Retry</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="states.details">
        <source>Details</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="states.answer">
        <source>Answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="states.requestId">
        <source>Request</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.name">
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.folder">
        <source>Folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.tags">
        <source>Tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.select">
        <source>Select %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.selectAll">
        <source>Select all</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="tags.more">
        <source>+ %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="tree.open">
        <source>Open</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="tree.close">
        <source>Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="star.add">
        <source>Star %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="star.remove">
        <source>Remove the star of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.unreachable">
        <source>No node answers</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.unreachableDo">
        <source>The node has gone away or the network is cut. Retry in a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.busy">
        <source>The node cannot serve this now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.busyDo">
        <source>Its database or a server behind it does not answer. Retry in a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.signedOut">
        <source>You are signed out</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.signedOutDo">
        <source>Sign in again to go on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.forbidden">
        <source>You may not see this</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.forbiddenDo">
        <source>Your role has no right to it. An administrator can grant it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.missing">
        <source>This does not exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.missingDo">
        <source>It may have been moved or deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.conflict">
        <source>Somebody else changed this</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.throttled">
        <source>Too many requests</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.throttledFor">
        <source>Wait %1 s, then retry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.throttledDo">
        <source>Wait a moment, then retry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.refused">
        <source>The node refused this</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.otherAddress">
        <source>It takes changes only from its own address, not from %1. Open the address of [server] root_url, or name this one in [security] csrf_trusted_origins.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.malformed">
        <source>The answer was not understood</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.malformedDo">
        <source>The node may be of another release than this page. Load the page again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.broken">
        <source>Something failed in the node</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="error.brokenDo">
        <source>Retry. If it stays, give the request number below to an administrator.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="connection.label">
        <source>Connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="toast.label">
        <source>Messages</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="status.waits">
        <source>waits for its database</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.notPermitted">
        <source>Importing needs the role Editor. An administrator can grant it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.notPermitted">
        <source>Adding data sources needs the role Admin. An administrator can grant it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.switchOrganisation">
        <source>Switch organisation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="role.viewer">
        <source>Viewer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="role.editor">
        <source>Editor</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="role.admin">
        <source>Admin</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="role.none">
        <source>No role</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.role">
        <source>Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.roleHelp">
        <source>Viewers look, editors also make dashboards and alerts, admins also keep people and data sources.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.never">
        <source>Never</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.login">
        <source>User name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.disabled">
        <source>Disabled</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.email">
        <source>E-mail</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.copied">
        <source>Copied</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.copyLink">
        <source>Copy link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.tokens">
        <source>Tokens</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.rules">
        <source>Alert rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.folderPermissions">
        <source>Permissions on folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.dashboardPermissions">
        <source>Permissions on dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.rulesInside">
        <source>Alert rules, which then tell nobody any more</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.homes">
        <source>Home dashboard of</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.counted">
        <source>%1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.more">
        <source>%1: %2 and %3 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.removed">
        <source>Removed %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.removeTitle">
        <source>Remove “%1”?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.remove">
        <source>Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.notChosen">
        <source>%1: nothing is chosen.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.edit">
        <source>Edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.member">
        <source>Member</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.view">
        <source>View</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.of">
        <source>Permission, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.leaveEffect">
        <source>What the team is permitted no longer holds for this member.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.removeEffect">
        <source>This entry ends at once. What other entries permit stays.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.level">
        <source>Permission</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.for">
        <source>For</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.linkEnds">
        <source>Its link stops working, for everybody who has it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.mailed">
        <source>Sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.invitedBy">
        <source>Invited by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.created">
        <source>Created</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.invitationsAbout">
        <source>An invitation is a link by which somebody makes an account and joins this organisation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.invitationSent">
        <source>Sent an invitation to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.invited">
        <source>Invited %1. Copy the link and pass it on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.inviteTitle">
        <source>Invite to this organisation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.joined">
        <source>%1 has an account and is a member now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.emailOrLogin">
        <source>E-mail or user name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.inviteHelp">
        <source>Who has an account already becomes a member at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.sendMail">
        <source>Send the link by e-mail</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.noMail">
        <source>This server sends no e-mail: you get a link to pass on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.access">
        <source>Access</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.addMember">
        <source>Add member</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.user">
        <source>User</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.of">
        <source>What may %1 do, and why?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.ownRoleTitle">
        <source>Change your own role?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.ownRoleEffect">
        <source>Only an administrator can change it back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.ownRole">
        <source>Change my role</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.roleOf">
        <source>Role, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.removeMemberEffect">
        <source>The user leaves this organisation and its teams, and loses all permissions in it. The account stays.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.add">
        <source>Add</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.current">
        <source>Current</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.id">
        <source>Id</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.organisationAbout">
        <source>It has dashboards, data sources and alerts of its own, which no other sees. You become its admin.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.deleteOrganisationEffect">
        <source>Everything in it is deleted, for everybody. The accounts of people stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.leaveFirst">
        <source>Switch to another organisation first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.defaults">
        <source>Preferences of members who have none of their own</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="nav.admin">
        <source>Administration</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.title">
        <source>Permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.keepers">
        <source>Who keeps it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.inherited">
        <source>From a folder above</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.add">
        <source>Add permission</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="permission.rule">
        <source>The strongest entry counts. What a folder permits holds for everything in it. Changes hold at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.title">
        <source>Who may do what, and why</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.members">
        <source>Members</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.invitations">
        <source>Invitations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.invite">
        <source>Invite</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.teams">
        <source>Teams</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.newTeam">
        <source>New team</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.accounts">
        <source>Service accounts</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.newAccount">
        <source>New service account</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.thisOrganisation">
        <source>This organisation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.users">
        <source>All users</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.newUser">
        <source>New user</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.organisations">
        <source>Organisations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.newOrganisation">
        <source>New organisation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.apiDocs">
        <source>HTTP API</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.browse">
        <source>Browse</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.playlists">
        <source>Playlists</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.newPlaylist">
        <source>New playlist</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.library">
        <source>Library panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.newPanel">
        <source>New library panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.snapshots">
        <source>Snapshots</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.public">
        <source>Public dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.accountsAbout">
        <source>A program signs in with a token of a service account, not with the password of a person.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.deleteAccountEffect">
        <source>Programs that use its tokens are refused from now on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.account">
        <source>Service account</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.accountDisabled">
        <source>Disabled: its tokens are refused</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.teamsAbout">
        <source>A team gets permissions on folders and dashboards for all its members at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.deleteTeamEffect">
        <source>Its members lose what the team was permitted. Their accounts stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.team">
        <source>Team</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.tokenUsed">
        <source>It was last used %1. Programs that have it are refused from now on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.tokenUnused">
        <source>It was never used.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.revoked">
        <source>Revoked</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.expired">
        <source>Expired</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.lastUsed">
        <source>Last used</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.expires">
        <source>Expires</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.newToken">
        <source>New token</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.days">
        <source>Days until it expires</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.daysHelp">
        <source>Empty: it never does.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.yourToken">
        <source>Your new token</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.tokenOnce">
        <source>Copy it now: it is shown this once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.copy">
        <source>Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.demote">
        <source>End server administration</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.promote">
        <source>Make server administrator</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.promoteEffect">
        <source>Server administrators keep all users and organisations, and the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.disableEffect">
        <source>All sessions end, and nobody can sign in with this account. Its roles and permissions stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.disable">
        <source>Disable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.deleteUserEffect">
        <source>The account goes with its memberships, permissions and stars. Dashboards that it made stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.enable">
        <source>Enable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.passwordHelp">
        <source>The sessions of this user end.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.join">
        <source>Add to an organisation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.serverAdmin">
        <source>Server administrator</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.yes">
        <source>Yes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.create">
        <source>Create</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.viewersSwitch">
        <source>Viewers need no right to query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.viewersHelp">
        <source>On: viewers see their dashboards as before, and cannot send data sources queries of their own. Programs that query with a viewer&apos;s token then need the role Editor.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.person">
        <source>Check a user</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.thing">
        <source>Folder or dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.admin">
        <source>%1 may view, edit and delete it, and give permissions on it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.edit">
        <source>%1 may view, edit and delete it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.view">
        <source>%1 may view it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.none">
        <source>%1 cannot see it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.team">
        <source>%1, as a member of the team “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.personal">
        <source>%1, given to this account</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.roleAdmin">
        <source>%1, as every admin of the organisation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.lowerRole">
        <source>%1, by the role %2, which the role %3 includes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.default">
        <source>%1, by the default of the role %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.role">
        <source>%1, given to the role %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.disabled">
        <source>The account is disabled, so none of its permissions holds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.noEntry">
        <source>No entry here or on a folder above names this account, one of its teams, or its role (%1).</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.folder">
        <source>on the folder “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.serverAdmin">
        <source>A server administrator can take any role.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="why.queries">
        <source>Apart from that, this account may send queries of its own to every data source.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.openFolder">
        <source>Open folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.deleteEffectFolder">
        <source>Everything in it is deleted with it, for everybody.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.hostExpected">
        <source>Expected a host and a port, like localhost:5432.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.countExpected">
        <source>Expected a whole number above 0.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.unset">
        <source>Not set</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.host">
        <source>Host and port</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.settings">
        <source>Settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.timeout">
        <source>Timeout in seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.step">
        <source>Smallest interval</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.rowLimit">
        <source>Most rows of an answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.connections">
        <source>Most connections of a node</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.allowWrites">
        <source>Let queries change data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.allowWritesHelp">
        <source>Off: each query runs read-only. Give the database user no more rights than everybody who may query should have.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.sslmode">
        <source>TLS mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.timescale">
        <source>It has TimescaleDB</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.timezone">
        <source>Time zone of the session</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.index">
        <source>Index</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.indexHelp">
        <source>A name such as logs-*, or with a period below such as [logs-]YYYY.MM.DD.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.period">
        <source>Period of an index</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.timeField">
        <source>Time field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.messageField">
        <source>Field of a log line&apos;s text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.levelField">
        <source>Field of a log line&apos;s level</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.sql">
        <source>Tables and series by SQL</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.graphite">
        <source>Series by paths and functions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.search">
        <source>Logs and aggregations of documents</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.reaches">
        <source>Reaches it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.silent">
        <source>Did not say</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.cannotReach">
        <source>Cannot use it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.node">
        <source>Node</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="source.fromNodes">
        <source>From each node</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.hidden" numerus="yes">
        <source>%n dashboards that you may not see</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n dashboard that you may not see</extra-one>
        <extra-other>%n dashboards that you may not see</extra-other>
    </message>
    <message id="collections.panel">
        <source>Library panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.saveFor" numerus="yes">
        <source>Save for %n dashboards</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Save for %n dashboard</extra-one>
        <extra-other>Save for %n dashboards</extra-other>
    </message>
    <message id="collections.model">
        <source>Panel as JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.unused">
        <source>No dashboard uses it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.usedBy">
        <source>Used by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.dashboards" numerus="yes">
        <source>%n dashboards</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n dashboard</extra-one>
        <extra-other>%n dashboards</extra-other>
    </message>
    <message id="collections.libraryAbout">
        <source>A library panel is kept once and shown in many dashboards.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.inUse">
        <source>“%1” is in use</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.inUseDo">
        <source>It can be deleted when no dashboard shows it any more.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.noItems">
        <source>A playlist needs a dashboard or a tag.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.addDashboard">
        <source>Add a dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.addTag">
        <source>Add all dashboards with a tag</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.tagged">
        <source>All with the tag “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.numbered">
        <source>Dashboard number %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.gone">
        <source>%1 (deleted, or not for you to see)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.up">
        <source>Up</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.down">
        <source>Down</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.play">
        <source>Play</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.kiosk">
        <source>Kiosk</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.deletePlaylistEffect">
        <source>Screens can no longer play it. Its dashboards stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.interval">
        <source>Time for each dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.playlistsAbout">
        <source>A playlist shows dashboards in turn, as on a screen at the wall.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.switch">
        <source>Switch to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.memberships">
        <source>Organisations and teams</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.profile">
        <source>Profile</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="account.changeProfile">
        <source>Change profile</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.endAll">
        <source>Sign out everywhere…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.none">
        <source>Signed in nowhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.snapshotsAbout">
        <source>A snapshot keeps what a dashboard showed, for everybody who has its link. Make one with Share on a dashboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.revokeEffect">
        <source>Its public link stops working for good. The dashboard stays.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.dashboard">
        <source>Dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.paused">
        <source>Paused</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.publish">
        <source>Make a dashboard public</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.publicAbout">
        <source>Everybody who has the link of a public dashboard sees its live data, without signing in.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.enabled">
        <source>The link works</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.timeSelection">
        <source>Visitors choose the time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="collections.annotations">
        <source>Visitors see annotations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="admin.saved">
        <source>Saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.search">
        <source>Search: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.none">
        <source>None yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.range">
        <source>%1–%2 of %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.rows">
        <source>%1–%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.previous">
        <source>Previous</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.first">
        <source>This is the first page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.next">
        <source>Next</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="paged.last">
        <source>This is the last page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.others">
        <source>Others</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="uses.unsearched">
        <source>there may be more than could be listed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rules">
        <source>Rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.notifications">
        <source>Notifications</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.silences">
        <source>Silences</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.notPermitted">
        <source>Alerts are for people who are signed in.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.show">
        <source>Show</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.all">
        <source>All</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.showAll">
        <source>Show all</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.firing">
        <source>Firing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.pending">
        <source>Pending</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.normal">
        <source>Normal</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.recovering">
        <source>Recovering</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.paused">
        <source>Paused</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noData">
        <source>No data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.error">
        <source>Error</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.healthy">
        <source>Works</source>
        <extracomment>whether a rule&apos;s queries work</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.failing">
        <source>Fails</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.notYet">
        <source>Not evaluated yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.searchRules">
        <source>Search rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.state">
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rule">
        <source>Rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.group">
        <source>Group</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.instances">
        <source>Instances</source>
        <extracomment>label sets that a rule found</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.instance">
        <source>Instance</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.evaluated">
        <source>Last evaluation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.health">
        <source>Evaluation</source>
        <extracomment>column: whether it works</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noRules">
        <source>No alert rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noRuleFits">
        <source>No rule fits the search</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.ruleGone">
        <source>No such rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.ruleGoneDo">
        <source>It was deleted, or you may not see its folder.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.failsWord">
        <source>The evaluation fails.</source>
        <extracomment>first words of a banner</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.evaluatedEvery">
        <source>Evaluated every</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.firesAfter">
        <source>Fires after</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.labels">
        <source>Labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.runbook">
        <source>What to do</source>
        <extracomment>link of a rule</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.value">
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.since">
        <source>Since</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noInstances">
        <source>Nothing was found at the last evaluation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.moreInstances" numerus="yes">
        <source>and %n more instances</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>and %n more instance</extra-one>
        <extra-other>and %n more instances</extra-other>
    </message>
    <message id="alerting.silenceRule">
        <source>Silence this rule…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.searchMessages">
        <source>Search notifications</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sent">
        <source>Sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.open">
        <source>Under way</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.problems">
        <source>Problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noMessages">
        <source>Nobody was told anything yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noMessagesDo">
        <source>Once an alert fires, a row here says who was told, by which node, and why.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noMessageFits">
        <source>No notification fits the search</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.older">
        <source>Older notifications</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.decided">
        <source>Decided</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.about">
        <source>About</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.message">
        <source>Notification</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.kind">
        <source>Kind</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.receiver">
        <source>Receiver</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sentBy">
        <source>Sent by</source>
        <extracomment>column: name of a node</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.tries">
        <source>Tries</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.result">
        <source>Result</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.note">
        <source>Note</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.resolved">
        <source>Resolved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.repeat">
        <source>Repeat</source>
        <extracomment>a message that says once more what still fires</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.test">
        <source>Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.waiting">
        <source>Waits</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sending">
        <source>Is sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.unsure">
        <source>Unknown</source>
        <extracomment>nobody knows whether the message arrived</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.notDelivered">
        <source>Not delivered</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.replaced">
        <source>Replaced</source>
        <extracomment>by a newer message</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.maybeTwice">
        <source>Maybe twice</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.untold">
        <source>Not told, and why</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.untoldAbout">
        <source>what the last look at each group decided</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.whyNot">
        <source>Why not</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nextLook">
        <source>Next look</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.untoldSilences">
        <source>What is silenced stands under</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.why">
        <source>Why</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.triesOf">
        <source>Who tried what</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noTries">
        <source>No node has tried to send it yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.delivered">
        <source>Delivered</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.tryFailed">
        <source>Failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rejected">
        <source>Refused by the receiver</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noAnswer">
        <source>No answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nodeLost">
        <source>The node was gone before it said what happened</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.settled">
        <source>Settled by a person</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.within">
        <source>within %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.unsureAbout">
        <source>It may have arrived; the node that sent it could not tell.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.itArrived">
        <source>It arrived</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sendAgain">
        <source>Send it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.settledSent">
        <source>Noted as sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.settledResend">
        <source>It will be sent again</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.firingResolved">
        <source>%1 firing, %2 resolved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.key">
        <source>Key</source>
        <extracomment>name of a message that stays the same when it is repeated</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.payload">
        <source>What the receiver got</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endsItself">
        <source>Ends by itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.heldNow">
        <source>Silenced now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.acknowledged">
        <source>Acknowledged</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.active">
        <source>Holds</source>
        <extracomment>a silence that is in force</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.begins">
        <source>Begins later</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.ended">
        <source>Ended</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.alerts">
        <source>Alerts</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.comment">
        <source>Reason</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.from">
        <source>From</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.until">
        <source>Until</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.change">
        <source>Change</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.end">
        <source>End</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endTitle">
        <source>End the silence?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endEffect">
        <source>Alerts with %1 are told again from the next look at their groups on.</source>
        <extracomment>%1: conditions such as team=&quot;core&quot;</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endDone">
        <source>The silence has ended</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newSilence">
        <source>New silence</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.changeSilence">
        <source>Change the silence</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noSilences">
        <source>Nothing is silenced</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noSilencesDo">
        <source>A silence keeps alerts from being told for a while, on all nodes. They go on firing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.silence">
        <source>Silence</source>
        <extracomment>button that makes a silence</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.save">
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.silenceWhich">
        <source>Alerts with all of these labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.label">
        <source>Label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.operator">
        <source>Is</source>
        <extracomment>column between a label and its value: =, !=, =~, !~</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addMatcher">
        <source>Another label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.removeMatcher">
        <source>Remove this label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.matcherMissing">
        <source>A silence needs a label at least.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.matcherTooWide">
        <source>These labels fit every alert. Name one that only those have that you mean.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.commentMissing">
        <source>Say why, so that others know whether it may end.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.commentHelp">
        <source>Others see it with your name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.howLong">
        <source>For</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.asItIs">
        <source>Until it was to end anyway</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endsAt">
        <source>Ends %1</source>
        <extracomment>%1: date and time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.affects" numerus="yes">
        <source>Silences %n alerts that fire now.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Silences %n alert that fires now.</extra-one>
        <extra-other>Silences %n alerts that fire now.</extra-other>
    </message>
    <message id="alerting.affectsLater">
        <source>The alerts that it silences show here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.silenceMade">
        <source>Silenced</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.silenceChanged">
        <source>The silence was changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nothingToWatch">
        <source>This panel has no query that a rule could watch.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newFromPanel">
        <source>New alert rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.export">
        <source>Export</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.asOfTitle">
        <source>Alerting as of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.truncatedWord">
        <source>This is not all.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.truncated">
        <source>There was more than one answer holds. The page of a rule explains its alerts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noSilenceThen">
        <source>Nothing was silenced.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noMessageThen">
        <source>Nobody was told anything.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.policyVersion">
        <source>Policies, version %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.editNamed">
        <source>Edit “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.unsaved">
        <source>Not saved yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.shortForm">
        <source>Short form</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.tooLong">
        <source>The short form has one query and one threshold.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.longForm">
        <source>Long form</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.conflictWord">
        <source>%1 saved this rule meanwhile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.somebody">
        <source>Somebody</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.overwrite">
        <source>Save mine over it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.conflict">
        <source>What you typed is still here. Their version stays in the history.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.upperEnd">
        <source>Upper end</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.firesWhen">
        <source>Fires when it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.ownRecovery">
        <source>Recover at another value, so that it does not flap</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.recoversWhen">
        <source>Recovers when it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.recoveryValue">
        <source>Recovery value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.take">
        <source>Take</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.input">
        <source>Input</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inputMissing">
        <source>Expected a query or an expression of this rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.gaps">
        <source>Gaps</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.classicAbout">
        <source>One alert for all series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addCondition">
        <source>Add condition</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.join">
        <source>Joined by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.formula">
        <source>Formula</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.formulaHelp">
        <source>Such as $A / $B &gt; 0.05. Series are paired by their labels.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.asJson">
        <source>As JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.summaryHelp">
        <source>{{ $labels.instance }} and {{ $values.B }} are replaced for each alert.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.runbookAddress">
        <source>Address of the runbook</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.annotations">
        <source>Other annotations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.annotation">
        <source>Annotation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addAnnotation">
        <source>Add annotation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.none">
        <source>None</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.panel">
        <source>Panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nobody">
        <source>Nobody</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.preview">
        <source>Preview</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.wouldFire">
        <source>The condition holds for %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.whoIsTold">
        <source>Who would be told</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.ofFirst">
        <source>of the first %1 alerts</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.queryNamed">
        <source>Query %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.chartLater">
        <source>The query shows here as you type</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.randomWalk">
        <source>Random walk</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.givenValues">
        <source>Given values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.asksFor">
        <source>Asks for</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.instant">
        <source>The newest value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.range">
        <source>A range of time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.leavesOut">
        <source>Leaves out the last</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.scenario">
        <source>Scenario</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.values">
        <source>Values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.moreSettings">
        <source>More settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.alertName">
        <source>Its alerts are called %1, as in the file that it came from (alert_name in YAML).</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addPoint">
        <source>Add contact point</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.name">
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.folderAndLabels">
        <source>Folder and labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.messageText">
        <source>Message</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.alertRule">
        <source>Alert rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.recordingRule">
        <source>Recording rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.writtenTo">
        <source>Written to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.default">
        <source>Default</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.folderHelp">
        <source>Who may see or edit the folder may see or edit the rule.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.folderMissing">
        <source>Expected a folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newFolder">
        <source>New folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.firesAfterHelp">
        <source>Until then it is pending.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.intervalSharedWord">
        <source>This changes the whole group.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.intervalShared">
        <source>Its other rules are evaluated every %1 so far.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.keepLast">
        <source>The state before</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.missingSeries">
        <source>Evaluations until a missing series resolves</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.onNoData">
        <source>State without data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.onError">
        <source>State when the query fails</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.copyOf">
        <source>%1 (copy)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.provisionedRule">
        <source>This rule is provisioned: change it where it comes from.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.queryMissing">
        <source>Expected a query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.removeNamed">
        <source>Remove %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addQuery">
        <source>Add query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addExpression">
        <source>Add expression</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.recorded">
        <source>What is recorded</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.condition">
        <source>Condition</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.conditionHelp">
        <source>An alert fires for each of its series that is not 0.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.reduce">
        <source>Reduce</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.math">
        <source>Maths</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.threshold">
        <source>Threshold</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.resample">
        <source>Resample</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.classic">
        <source>Classic conditions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.last">
        <source>Last value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.min">
        <source>Minimum</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.max">
        <source>Maximum</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sum">
        <source>Sum</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.mean">
        <source>Mean</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.median">
        <source>Median</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.count">
        <source>Count</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.countValues">
        <source>Count without gaps</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.diff">
        <source>Difference</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.diffAbs">
        <source>Absolute difference</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.percentDiff">
        <source>Difference in percent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.percentDiffAbs">
        <source>Absolute difference in percent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.leaveEmpty">
        <source>Stay empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.pad">
        <source>Get the value before</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.backfill">
        <source>Get the value after</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.strict">
        <source>Spoil the result</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.dropGaps">
        <source>Are left out</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.replaceGaps">
        <source>Are replaced</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.above">
        <source>is above</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.below">
        <source>is below</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inRange">
        <source>is between</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.outOfRange">
        <source>is outside</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.atLeast">
        <source>is at least</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.atMost">
        <source>is at most</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.equals">
        <source>equals</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.differs">
        <source>is not</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inRangeOrOn">
        <source>is between or on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.outOfRangeOrOn">
        <source>is outside or on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noValue">
        <source>has no value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.and">
        <source>and</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.or">
        <source>or</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.reduced">
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.resampled">
        <source>%1 of %2 for each %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.untilRecovered">
        <source>%1, until %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.expectedIn">
        <source>Expected %1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.asYaml">
        <source>The rule as YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.choose">
        <source>Choose…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.numberExpected">
        <source>Expected a number like 0.95</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.durationExpected">
        <source>Expected a duration like 30s, 5m or 1h</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.labelsExpected">
        <source>Expected labels like team=core, with commas between them</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.jsonExpected">
        <source>Expected JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.at">
        <source>At</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.atExamples">
        <source>now, 03:12, now-2h</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.momentExpected">
        <source>Expected a time like 03:12, now-2h or 2026-01-31 03:12</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nameMissing">
        <source>Expected a name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addLabel">
        <source>Add label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nameTaken">
        <source>This name is taken</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.remove">
        <source>Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.deleteTitle">
        <source>Delete “%1”?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.delete">
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.discardTitle">
        <source>Discard your changes?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.discardEffect">
        <source>They have not been saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.discard">
        <source>Discard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.onlyOfRule">
        <source>Only the notifications of one rule.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.onlyResult">
        <source>Only notifications with the result “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inPlaceOf">
        <source>in place of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.contactPoints">
        <source>Contact points</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.policies">
        <source>Policies</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.templates">
        <source>Templates</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.asOf">
        <source>As of</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.import">
        <source>Import</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.trial">
        <source>Trial</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.byFile">
        <source>Provisioned by a file</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.byApi">
        <source>Provisioned by the API</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.byDashboard">
        <source>Part of a dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.provisioned">
        <source>Provisioned</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.showMore">
        <source>Show more (%n left)</source>
        <translation type="unfinished"></translation>
        <extra-one>Show more (%n left)</extra-one>
        <extra-other>Show more (%n left)</extra-other>
    </message>
    <message id="alerting.rehearse">
        <source>Rehearse</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rehearsal">
        <source>Rehearsal</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rehearsalAbout">
        <source>Your edit, run over the past. Nothing is saved or sent.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.lookBack">
        <source>Looks back</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.wouldSend">
        <source>%n messages with your edit,</source>
        <translation type="unfinished"></translation>
        <extra-one>%n message with your edit,</extra-one>
        <extra-other>%n messages with your edit,</extra-other>
    </message>
    <message id="alerting.withoutEdit">
        <source>%1 without it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.onlyDifferent">
        <source>Only what differs</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.before">
        <source>Before</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.dropped">
        <source>Dropped</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.after">
        <source>After</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.added">
        <source>New</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.configConflict">
        <source>Somebody changed this meanwhile. What you typed is still here; saving again replaces their change.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.searchPoints">
        <source>Search contact points</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newPoint">
        <source>New contact point</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noPointFits">
        <source>No contact point fits the search</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noIntegrations">
        <source>Without an integration it tells nobody.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.usedBy">
        <source>Used by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.unused">
        <source>Not used</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.policyCount">
        <source>%n policies</source>
        <translation type="unfinished"></translation>
        <extra-one>%n policy</extra-one>
        <extra-other>%n policies</extra-other>
    </message>
    <message id="alerting.ruleCount">
        <source>%n rules</source>
        <translation type="unfinished"></translation>
        <extra-one>%n rule</extra-one>
        <extra-other>%n rules</extra-other>
    </message>
    <message id="alerting.asFallback">
        <source>%1, as its fallback</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sendsNothing">
        <source>Stored only: it sends nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.lastDelivery">
        <source>Last delivery</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.fallsBackTo">
        <source>After %1, %2 is told in its place.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.fallsBack">
        <source>After %1, the next one is told in its place.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.deleteEffect">
        <source>This holds on all nodes at once and cannot be undone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inUse">
        <source>It is in use.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.groupBy">
        <source>Group by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.groupByHelp">
        <source>Alerts that agree in these labels share a message. Three dots stand for all labels.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.groupWait">
        <source>Group wait</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.groupWaitHelp">
        <source>Before the first message</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.groupInterval">
        <source>Group interval</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.groupIntervalHelp">
        <source>Between messages about changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.repeatInterval">
        <source>Repeat interval</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.repeatIntervalHelp">
        <source>Between reminders</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.mutedDuring">
        <source>Muted during</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.activeDuring">
        <source>Active only during</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rootPolicy">
        <source>Default policy</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.policyNumbered">
        <source>Policy %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.ownSettings">
        <source>The rule’s own settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inhibitions">
        <source>Inhibit rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newInhibition">
        <source>New inhibit rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noInhibitions">
        <source>An inhibit rule holds back some alerts while another one fires.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.whileFiring">
        <source>While this fires</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.holdBack">
        <source>Hold back</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.equalIn">
        <source>If equal in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sourceMissing">
        <source>Name a label of the alert that holds back the others.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inhibition">
        <source>Inhibit rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.integrations">
        <source>Integrations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addIntegration">
        <source>Add integration</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.type">
        <source>Type</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.sendTest">
        <source>Send a test</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.testAccepted">
        <source>The test was accepted</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.deliveryAndFallback">
        <source>Delivery and fallback</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.tellResolved">
        <source>Tell when alerts resolve</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.atLeastOnce">
        <source>Send again when nobody knows whether it arrived</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.mayRepeat">
        <source>%1 cannot recognise a second copy, and would show both.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.fallbackAfter">
        <source>Fall back after</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.fallbackHelp">
        <source>Such as 5m. The fallback is told only of what this one has not accepted by then.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.fallbackTo">
        <source>Fall back to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nextIntegration">
        <source>The next integration</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.secretStored">
        <source>Stored, and not shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.clearSecret">
        <source>Clear</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.policiesAbout">
        <source>An alert follows the first policy that fits it, as deep as it can.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.whoTakes">
        <source>Who takes this alert?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.itsLabels">
        <source>Its labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.moveUp">
        <source>Move up</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.moveDown">
        <source>Move down</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addPolicy">
        <source>Add policy</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.apply">
        <source>Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.asAbove">
        <source>As above: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.continue">
        <source>Continue with the policies after this one</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.allAlerts">
        <source>All alerts</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.continues">
        <source>Continues</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.takesIt">
        <source>Takes this alert</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.templatesAbout">
        <source>A contact point uses what is defined here as {{ template &quot;name&quot; . }}.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newTemplate">
        <source>New template</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noTemplates">
        <source>No templates</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noTemplatesDo">
        <source>Messages have the built-in text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.template">
        <source>Template</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.templatePreview">
        <source>Preview, with an example alert</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.always">
        <source>Always</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.timings">
        <source>Timings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newTiming">
        <source>New timing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noTimings">
        <source>A timing names times, such as weekends, during which a policy is muted or active.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.when">
        <source>When</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.periods">
        <source>During any of these; an empty field fits always</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.addPeriod">
        <source>Add period</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.times">
        <source>Times of day</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.timesExpected">
        <source>Expected times like 09:00-17:00</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.weekdays">
        <source>Weekdays</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.zone">
        <source>Time zone</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.days">
        <source>Days of the month</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.months">
        <source>Months</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.years">
        <source>Years</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.purgeEffect">
        <source>The rule and its versions cannot be brought back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.deleted">
        <source>Deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.binAbout">
        <source>Deleted rules are kept for 30 days.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.binEmpty">
        <source>The bin is empty.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.restore">
        <source>Restore</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.purge">
        <source>Delete for good</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.restoreTitle">
        <source>Restore “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.whereItWas">
        <source>Where it was</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rulesChanged">
        <source>%n rules were changed</source>
        <translation type="unfinished"></translation>
        <extra-one>%n rule was changed</extra-one>
        <extra-other>%n rules were changed</extra-other>
    </message>
    <message id="alerting.rulesChosen">
        <source>%n rules selected</source>
        <translation type="unfinished"></translation>
        <extra-one>%n rule selected</extra-one>
        <extra-other>%n rules selected</extra-other>
    </message>
    <message id="alerting.selectAll">
        <source>Select all %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.pause">
        <source>Pause</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.resume">
        <source>Resume</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.editMany">
        <source>Edit…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.selectNone">
        <source>Select none</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.editRules">
        <source>Edit %n rules</source>
        <translation type="unfinished"></translation>
        <extra-one>Edit %n rule</extra-one>
        <extra-other>Edit %n rules</extra-other>
    </message>
    <message id="alerting.setLabels">
        <source>Set labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.removeLabels">
        <source>Remove labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.replaceSource">
        <source>Replace the data source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.any">
        <source>Any</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.replaceWith">
        <source>With</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.unchanged">
        <source>Leave as it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.byPolicies">
        <source>As the policies say</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.wouldChange">
        <source>This changes %n rules.</source>
        <translation type="unfinished"></translation>
        <extra-one>This changes %n rule.</extra-one>
        <extra-other>This changes %n rules.</extra-other>
    </message>
    <message id="alerting.queryAndCondition">
        <source>Query and condition</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.keepsFiring">
        <source>Keeps firing for</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.metric">
        <source>Metric</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.openPanel">
        <source>Open the panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.summary">
        <source>Summary</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.description">
        <source>Description</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.bin">
        <source>Bin</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.newRule">
        <source>New rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rulesAbout">
        <source>A rule watches a query, and somebody is told when its condition holds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.folder">
        <source>Folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.dashboard">
        <source>Dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.contactPoint">
        <source>Contact point</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noMorePages">
        <source>There are no more rules this way.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.pageOf">
        <source>%1 to %2 of %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.previous">
        <source>Previous</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.next">
        <source>Next</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.every">
        <source>Every</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.duplicate">
        <source>Duplicate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.deleteRuleEffect">
        <source>Its alerts resolve. It stays in the bin for 30 days.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.inBin">
        <source>The rule is in the bin</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.saved">
        <source>Saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.edit">
        <source>Edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.history">
        <source>History</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.transitions">
        <source>%n changes of state</source>
        <translation type="unfinished"></translation>
        <extra-one>%n change of state</extra-one>
        <extra-other>%n changes of state</extra-other>
    </message>
    <message id="alerting.newestTransitions">
        <source>The newest %1 changes of state</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noTransitions">
        <source>Nothing changed in this time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.explain">
        <source>Explain</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.restoreVersion">
        <source>Restore version %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.restoreEffect">
        <source>It is saved as a new version and holds on all nodes at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.versions">
        <source>Versions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noVersions">
        <source>No earlier version is kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.version">
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.changes">
        <source>Changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.current">
        <source>Current</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.otherLength">
        <source>Another length</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.length">
        <source>Length</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.taken">
        <source>What was taken over</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.importMore">
        <source>Import more</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.fromFiles">
        <source>From files</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.importAbout">
        <source>What is imported runs and sends at once. A trial compares first, and sends nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.fromDashboards">
        <source>From dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.legacyAbout">
        <source>Alerts within the panels of dashboards run as they are. As rules of their own they are edited here, and no longer follow their panels.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.legacyImport">
        <source>Make them rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.rulesMade">
        <source>%n rules were made</source>
        <translation type="unfinished"></translation>
        <extra-one>%n rule was made</extra-one>
        <extra-other>%n rules were made</extra-other>
    </message>
    <message id="alerting.recordingRules">
        <source>Recording rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noteCount">
        <source>%n notes</source>
        <translation type="unfinished"></translation>
        <extra-one>%n note</extra-one>
        <extra-other>%n notes</extra-other>
    </message>
    <message id="alerting.whole">
        <source>Complete</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.trialTitle">
        <source>Try it beside your old system</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.trialAbout">
        <source>It gets the same alerts, sends nothing, and compares what it would have sent with what the old system did send.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.startTrial">
        <source>Start the trial</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.compared">
        <source>Messages since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.paired">
        <source>The same in both</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.awaited">
        <source>Waiting for their twin</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.onlyOurs">
        <source>Only here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.onlyTheirs">
        <source>Only in the old system</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endRealEffect">
        <source>What it brought stays and goes on sending. The comparison is deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endTrialEffect">
        <source>What it brought is removed, and the comparison with it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.endTrial">
        <source>End the trial</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.revert">
        <source>Take it back</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.promote">
        <source>Make it real</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.realWord">
        <source>It is real.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.runningWord">
        <source>The trial runs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.real">
        <source>Messages are sent from here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.running">
        <source>Messages are decided and withheld.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.wiring">
        <source>Add this to the old system</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.wiringAbout">
        <source>Copy it now: the token in it is shown only once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.copy">
        <source>Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.copied">
        <source>Copied</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noDifference">
        <source>None so far.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.unreadable">
        <source>%1 cannot be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.files">
        <source>Files</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.filesHelp">
        <source>Prometheus rule files, alertmanager.yml with its templates, or an exported configuration</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.pasted">
        <source>Or the text of one</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.filesMissing">
        <source>Choose a file first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.wouldTake">
        <source>What would be taken over</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.reportLater">
        <source>Files are checked as you add them. Nothing changes by that.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.undeliveredWord">
        <source>Not everybody was told.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.undelivered">
        <source>Messages to %1 need a look.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.whoWasTold">
        <source>Who was told, and why</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.allMessages">
        <source>All its notifications</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.nothingFired">
        <source>No alert is pending or firing at this moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.acknowledge">
        <source>Acknowledge</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.told">
        <source>Told</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.notTold">
        <source>Not told</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.acknowledgeTitle">
        <source>Acknowledge the alert</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.acknowledgeAbout">
        <source>Nobody is told again until it resolves or gets worse.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.worseBy">
        <source>Ends when worse by (%)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.idleFor">
        <source>Ends when gone for (min)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.recording">
        <source>Recording</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.withheld">
        <source>Withheld</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.noAlertFits">
        <source>No alert fits the filter</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="alerting.andMore">
        <source>and %n more</source>
        <translation type="unfinished"></translation>
        <extra-one>and %n more</extra-one>
        <extra-other>and %n more</extra-other>
    </message>
    <message id="apidocs.title">
        <source>HTTP API</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.download">
        <source>Download OpenAPI</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.credentials">
        <source>Programs send the token of a service account in the header Authorization: Bearer TOKEN.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.search">
        <source>Find a route</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.none">
        <source>No route has these words.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.who">
        <source>Who may ask</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.query">
        <source>Query parameters</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.body">
        <source>Request body</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.answer">
        <source>Answer %1</source>
        <extracomment>%1: an HTTP status</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.otherwise">
        <source>Other answers</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="apidocs.noBody">
        <source>No body</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.here">
        <source>You are here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.notPermitted">
        <source>The cluster page is for server administrators.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.pause">
        <source>Pause</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.resumeLive">
        <source>Go on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.liveAge">
        <source>live, %1 s old</source>
        <extracomment>%1: seconds since the page heard of the cluster</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.pausedAge">
        <source>paused, %1 s old</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.oldWord">
        <source>Old data.</source>
        <extracomment>first word of a banner</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.old">
        <source>%1. What stands below is from before; the page asks again by itself.</source>
        <extracomment>%1: why, such as &quot;No node answers&quot;</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.healthUp">
        <source>Up.</source>
        <extracomment>first word of the banner about the cluster&apos;s health</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.healthDegraded">
        <source>Degraded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.healthDown">
        <source>Down.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.topology">
        <source>Nodes and their database</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.latency">
        <source>answers %2 in %1 ms</source>
        <extracomment>%1: milliseconds, %2: name of the node that asked</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.databaseSince">
        <source>without a break for %1</source>
        <extracomment>how long the database has answered without a break; %1: a length of time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.leases" numerus="yes">
        <source>%n leases held</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n lease held</extra-one>
        <extra-other>%n leases held</extra-other>
    </message>
    <message id="cluster.upGone">
        <source>%1 up, %2 gone</source>
        <extracomment>%1, %2: numbers of nodes</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.findings">
        <source>Findings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.noFindings">
        <source>Nothing is wrong with the set-up of the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.severe">
        <source>Severe: </source>
        <extracomment>spoken before a finding</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.mild">
        <source>Mild: </source>
        <extracomment>spoken before a finding</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.sinceFor">
        <source>for %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.jobs">
        <source>Jobs</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.noJobs">
        <source>No job has been registered yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.events">
        <source>Events</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.allEvents">
        <source>All</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.fewEvents">
        <source>Fewer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.noEvents">
        <source>Nothing has happened yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.history">
        <source>History</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.lastHour">
        <source>1 hour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.lastSixHours">
        <source>6 hours</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.lastDay">
        <source>24 hours</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.latencyP95">
        <source>Latency, p95</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="cluster.memory">
        <source>Memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.node">
        <source>Node</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.state">
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.ready">
        <source>Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.starting">
        <source>Starting</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.draining">
        <source>Draining</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.gone">
        <source>Gone</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.heartbeat">
        <source>heartbeat %1 ago</source>
        <extracomment>%1: a length of time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.heartbeatShort">
        <source>Heartbeat</source>
        <extracomment>column: how long ago the last heartbeat was</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.silentFor">
        <source>no heartbeat for %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.lastHeard">
        <source>Last heard of %1.</source>
        <extracomment>%1: a moment</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.waitsFor">
        <source>Not ready: %1</source>
        <extracomment>%1: why a node does not serve, in the server&apos;s words</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.requests">
        <source>Requests</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.requestsPerSecond">
        <source>Requests/s</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.cpu">
        <source>CPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.cpuPercent">
        <source>CPU, %</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.memory">
        <source>Memory, MB</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.sessions">
        <source>Sessions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.leases">
        <source>Leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.clock">
        <source>Clock, ms</source>
        <extracomment>how far a node&apos;s clock is from the database&apos;s</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.upFor">
        <source>Up for</source>
        <extracomment>how long the node has been running</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.acts">
        <source>Actions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.actsOf">
        <source>Actions for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.settings">
        <source>Configuration</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.drainAsk">
        <source>Drain…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.drainTitle">
        <source>Drain %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.drainEffect">
        <source>It finishes what it does, gives its leases to other nodes and takes no new requests. It keeps running until it is resumed or stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.drainLast">
        <source>It is the last node that serves: nobody can use the cluster until a node is resumed or started.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.drain">
        <source>Drain</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.drainAsked">
        <source>%1 has been asked to drain</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.resumeAsk">
        <source>Resume…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.resumeTitle">
        <source>Resume %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.resumeEffect">
        <source>It takes requests and leases again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.resume">
        <source>Resume</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="node.resumeAsked">
        <source>%1 has been asked to resume</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.of">
        <source>Configuration of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.key">
        <source>Setting</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.value">
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.origin">
        <source>Origin</source>
        <extracomment>where a value comes from: a file, the environment, the default</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.others">
        <source>Other nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.differs">
        <source>Differs</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.same">
        <source>the same</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.search">
        <source>Search settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.onlyDiffering">
        <source>Only what differs from other nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="setting.allSame">
        <source>Every node has the same settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.job">
        <source>Job</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.running">
        <source>Running</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.never">
        <source>Never ran</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.done">
        <source>Done</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.failed">
        <source>Failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.runningOn">
        <source>for %1 on %2</source>
        <extracomment>%1: a length of time, %2: a node</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.last">
        <source>%1 ago on %2, took %3</source>
        <extracomment>%1: a length of time, %2: a node, %3: a length of time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.due">
        <source>Next</source>
        <extracomment>column: when a job runs next</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.dueNow">
        <source>now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.dueIn">
        <source>in %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.run">
        <source>Run now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.runNamed">
        <source>Run now: %1</source>
        <extracomment>spoken name of the button; %1: a job</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.asked">
        <source>%1 has been started</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="job.runsAlready">
        <source>%1 is running already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.node-joined">
        <source>%1 started (%2).</source>
        <extracomment>%1: a node, %2: its version</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.node-restarted">
        <source>%1 started again (%2); it had ended without a word.</source>
        <extracomment>%1: a node, %2: its version</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.node-left">
        <source>%1 ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.node-lost">
        <source>%1 has not been heard of for 15 s.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.node-returned">
        <source>%1 is back after a silence.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.node-id-copied">
        <source>%1 had the identity of a node that runs elsewhere, and got a new one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.licence-installed">
        <source>%1 installed a licence for %2.</source>
        <extracomment>%1: a user, or a node and its setting, %2: the customer of the licence</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.licence-removed">
        <source>%1 removed the licence.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.drain-ordered">
        <source>%2 had %1 drained.</source>
        <extracomment>%1: a node, %2: who ordered it</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.resume-ordered">
        <source>%2 had %1 serve again.</source>
        <extracomment>%1: a node, %2: who ordered it</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.lease-taken-over">
        <source>%1 took over %2.</source>
        <extracomment>%1: a node, %2: what it does now</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.schema-made">
        <source>%1 made the tables of release %2.</source>
        <extracomment>%1: a node, %2: number of a release</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.schema-migrated">
        <source>%1 migrated the schema from release %2 to %3.</source>
        <extracomment>%1: a node, %2 and %3: numbers of releases</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.schema-contracted">
        <source>%1 removes from the schema what releases before %2 need.</source>
        <extracomment>%1: a node, %2: number of a release</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="server.cluster.event.session-replayed">
        <source>A session of %1 was ended: an old token of it came from %2, so somebody may have copied the cookie.</source>
        <extracomment>%1: who was signed in, %2: an address</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.ready">
        <source>Dashboard ready, %1</source>
        <extracomment>%1: counts of panels and errors; spoken when the page can be used</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.panels">
        <source>%n panels</source>
        <translation type="unfinished"></translation>
        <extra-one>%n panel</extra-one>
        <extra-other>%n panels</extra-other>
    </message>
    <message id="dash.errors">
        <source>%n errors</source>
        <translation type="unfinished"></translation>
        <extra-one>%n error</extra-one>
        <extra-other>%n errors</extra-other>
    </message>
    <message id="dash.panelsErrors">
        <source>%1, %2</source>
        <extracomment>%1: count of panels, %2: count of errors</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.age">
        <source>Data %1 s old</source>
        <extracomment>%1: seconds</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.more">
        <source>More</source>
        <extracomment>name of the menu with further acts</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.links">
        <source>Links of this dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.keys">
        <source>Keyboard shortcuts</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.kiosk">
        <source>Kiosk mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.kioskFull">
        <source>Panels only</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.bottomBar">
        <source>Time and refresh</source>
        <extracomment>name of the bar at the foot of a phone&apos;s screen</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.empty">
        <source>This dashboard has no panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.emptyDo">
        <source>Panels that are added to it stand here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.noPanel">
        <source>This dashboard has no such panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.toList">
        <source>All dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.asSaved">
        <source>Open it as it was saved</source>
        <extracomment>opens a dashboard without the range and the values that its address asked for</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="row.untitled">
        <source>Row</source>
        <extracomment>a row of panels without a title</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="row.panels">
        <source>%n panels</source>
        <translation type="unfinished"></translation>
        <extra-one>%n panel</extra-one>
        <extra-other>%n panels</extra-other>
    </message>
    <message id="notice.error">
        <source>Error.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.warning">
        <source>Warning.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.info">
        <source>Note.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.old">
        <source>Old copy.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.oldSince">
        <source>The database does not answer. The dashboard is shown as it was at %1.</source>
        <extracomment>%1: date and time</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.somebody">
        <source>somebody</source>
        <extracomment>who saved or deleted the dashboard, where no name is known</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.changedBy">
        <source>Changed by %1.</source>
        <extracomment>banner; %1: name of who saved the dashboard that is open</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.reload">
        <source>Reload</source>
        <extracomment>button in that banner: shows the dashboard as it is now</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.deletedBy">
        <source>Deleted by %1.</source>
        <extracomment>banner; %1: name of who deleted the dashboard that is open</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.deleted">
        <source>The page keeps what it shows.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="notice.more">
        <source>%n more</source>
        <translation type="unfinished"></translation>
        <extra-one>%n more</extra-one>
        <extra-other>%n more</extra-other>
    </message>
    <message id="panel.noData">
        <source>No data in this range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.failed">
        <source>The data could not be fetched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.failedTitle">
        <source>No data was fetched</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.queryFailed">
        <source>Query %1 was not answered</source>
        <extracomment>%1: letter of the query</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.unanswered">
        <source>The node gave no answer for this panel. Retry, or load the page again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.retry">
        <source>Retry</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.details">
        <source>Details</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.old">
        <source>%1 s old</source>
        <extracomment>%1: seconds</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="list.none">
        <source>No dashboards found.</source>
        <extracomment>panel that lists dashboards</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="list.noAnnotations">
        <source>No annotations in this range</source>
        <extracomment>panel that lists annotations</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.unsupported">
        <source>panels cannot be drawn here.</source>
        <extracomment>follows the name of a panel type</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="panel.notDrawn">
        <source>Not drawn</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.of">
        <source>Menu of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.view">
        <source>View</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.back">
        <source>Back to the dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.inspect">
        <source>Inspect data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.asTable">
        <source>Show as table</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.asDrawing">
        <source>Show as drawn</source>
        <extracomment>the panel as it is usually drawn</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.copyLink">
        <source>Copy link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.csv">
        <source>Download CSV</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.picture">
        <source>Download PNG</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.noPicture">
        <source>This browser cannot make a picture of this panel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.timeseries">
        <source>Time series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.stat">
        <source>Stat</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.gauge">
        <source>Gauge</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.bargauge">
        <source>Bar gauge</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.table">
        <source>Table</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.text">
        <source>Text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.piechart">
        <source>Pie chart</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.barchart">
        <source>Bar chart</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.histogram">
        <source>Histogram</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.heatmap">
        <source>Heatmap</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.stateTimeline">
        <source>State timeline</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.statusHistory">
        <source>Status history</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.logs">
        <source>Logs</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.nodeGraph">
        <source>Node graph</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.geomap">
        <source>Map</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.canvas">
        <source>Canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.dashlist">
        <source>Dashboard list</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.alertlist">
        <source>Alert list</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.annolist">
        <source>Annotation list</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.news">
        <source>News</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.trend">
        <source>Trend</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.xychart">
        <source>XY chart</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.candlestick">
        <source>Candlestick</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.traces">
        <source>Traces</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="panelType.flamegraph">
        <source>Flame graph</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="chart.role">
        <source>chart</source>
        <extracomment>spoken kind of a chart that has the focus</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="chart.spoken">
        <source>%1, %2: %3</source>
        <extracomment>%1: series, %2: time, %3: value; spoken as the cursor moves</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="chart.summary">
        <source>%n series from %1 to %2.</source>
        <extracomment>%1 and %2: first and last moment of the chart</extracomment>
        <translation type="unfinished"></translation>
        <extra-one>%n series from %1 to %2.</extra-one>
        <extra-other>%n series from %1 to %2.</extra-other>
    </message>
    <message id="chart.seriesSummary">
        <source>%1: last %2, from %3 to %4.</source>
        <extracomment>%1: series, %2: last, %3: least, %4: greatest value</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="chart.summaryMore">
        <source>%n more series.</source>
        <translation type="unfinished"></translation>
        <extra-one>%n more series.</extra-one>
        <extra-other>%n more series.</extra-other>
    </message>
    <message id="heatmap.summary">
        <source>Heatmap of %1 columns and %2 rows, values from %3 to %4.</source>
        <extracomment>%1: columns, %2: rows, %3 and %4: least and greatest value</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="spans.summary">
        <source>%n lanes. Last states: %1</source>
        <extracomment>%1: the last state of each of the first lanes</extracomment>
        <translation type="unfinished"></translation>
        <extra-one>%n lane. Last states: %1</extra-one>
        <extra-other>%n lanes. Last states: %1</extra-other>
    </message>
    <message id="bars.of">
        <source>%1, %2 categories, %3 series</source>
        <extracomment>%1: title, %2: count of categories, %3: count of series</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="legend.of">
        <source>Legend of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="legend.name">
        <source>Name</source>
        <extracomment>heading of the column with the names of series</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="legend.off">
        <source>switched off</source>
        <extracomment>a series that has been switched off</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="legend.search">
        <source>Search series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="legend.more">
        <source>%n more series, search to find them</source>
        <translation type="unfinished"></translation>
        <extra-one>%n more series, search to find it</extra-one>
        <extra-other>%n more series, search to find them</extra-other>
    </message>
    <message id="tip.count">
        <source>%1 of %2</source>
        <extracomment>%1 of %2 series are listed</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="tip.more">
        <source>%n more</source>
        <translation type="unfinished"></translation>
        <extra-one>%n more</extra-one>
        <extra-other>%n more</extra-other>
    </message>
    <message id="table.of">
        <source>Table of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.filter">
        <source>Filter %1</source>
        <extracomment>%1: name of a column</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.filterShort">
        <source>Filter</source>
        <extracomment>placeholder of a filter field</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.cut">
        <source>%1 of %2 rows</source>
        <extracomment>%1 of %2 rows</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.before">
        <source>Previous</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.next">
        <source>Next</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.page">
        <source>Page %1 of %2</source>
        <extracomment>%1 of %2</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="logs.detail">
        <source>Detail</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="logs.more">
        <source>%n more lines</source>
        <translation type="unfinished"></translation>
        <extra-one>%n more line</extra-one>
        <extra-other>%n more lines</extra-other>
    </message>
    <message id="time.range">
        <source>Time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.from">
        <source>From</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.to">
        <source>To</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.apply">
        <source>Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.copy">
        <source>Copy time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.paste">
        <source>Paste time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.nothingToPaste">
        <source>The clipboard holds no time range.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.recent">
        <source>Recent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.quick">
        <source>Quick ranges</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.searchQuick">
        <source>Search quick ranges</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.zone">
        <source>Time zone</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.zoomOut">
        <source>Zoom out</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.expectedFrom">
        <source>Expected a time like now-6h, now/d or 2026-11-24 10:00</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.expectedTo">
        <source>Expected a time like now, now/d or 2026-11-24 11:00</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.expectedOrder">
        <source>Expected a time after the beginning</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.expectedZone">
        <source>Expected a zone like Europe/Berlin or utc</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.lastSeconds">
        <source>Last %n seconds</source>
        <translation type="unfinished"></translation>
        <extra-one>Last %n second</extra-one>
        <extra-other>Last %n seconds</extra-other>
    </message>
    <message id="time.lastMinutes">
        <source>Last %n minutes</source>
        <translation type="unfinished"></translation>
        <extra-one>Last %n minute</extra-one>
        <extra-other>Last %n minutes</extra-other>
    </message>
    <message id="time.lastHours">
        <source>Last %n hours</source>
        <translation type="unfinished"></translation>
        <extra-one>Last %n hour</extra-one>
        <extra-other>Last %n hours</extra-other>
    </message>
    <message id="time.lastDays">
        <source>Last %n days</source>
        <translation type="unfinished"></translation>
        <extra-one>Last %n day</extra-one>
        <extra-other>Last %n days</extra-other>
    </message>
    <message id="time.lastWeeks">
        <source>Last %n weeks</source>
        <translation type="unfinished"></translation>
        <extra-one>Last %n week</extra-one>
        <extra-other>Last %n weeks</extra-other>
    </message>
    <message id="time.lastMonths">
        <source>Last %n months</source>
        <translation type="unfinished"></translation>
        <extra-one>Last %n month</extra-one>
        <extra-other>Last %n months</extra-other>
    </message>
    <message id="time.lastYears">
        <source>Last %n years</source>
        <translation type="unfinished"></translation>
        <extra-one>Last %n year</extra-one>
        <extra-other>Last %n years</extra-other>
    </message>
    <message id="time.yesterday">
        <source>Yesterday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.beforeYesterday">
        <source>Day before yesterday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.weekAgo">
        <source>This day last week</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.lastWeek">
        <source>Previous week</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.lastMonth">
        <source>Previous month</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.lastYear">
        <source>Previous year</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.today">
        <source>Today</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.todaySoFar">
        <source>Today so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.thisWeek">
        <source>This week</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.weekSoFar">
        <source>This week so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.thisMonth">
        <source>This month</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.monthSoFar">
        <source>This month so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.thisYear">
        <source>This year</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="time.yearSoFar">
        <source>This year so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="refresh.now">
        <source>Refresh</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="refresh.every">
        <source>Refresh period</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="refresh.everyNow">
        <source>Refresh period: %1</source>
        <extracomment>%1: period, such as 10s, or Off</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="refresh.off">
        <source>Off</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="refresh.offShort">
        <source>Off</source>
        <extracomment>on the button, when nothing is refreshed by itself</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="variable.bar">
        <source>Variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="variable.all">
        <source>All</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="variable.none">
        <source>None</source>
        <extracomment>a variable without a value</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.add">
        <source>Add filter</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.change">
        <source>Change filter %1</source>
        <extracomment>%1: the filter, such as job = api</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.remove">
        <source>Remove filter %1</source>
        <extracomment>%1: the filter, such as job = api</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.label">
        <source>Label</source>
        <extracomment>the name of a label of the data, such as job</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.comparison">
        <source>Comparison</source>
        <extracomment>how a label is compared with a value</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.equals">
        <source>equals</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.differs">
        <source>differs from</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.matches">
        <source>matches</source>
        <extracomment>a regular expression</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.notMatches">
        <source>does not match</source>
        <extracomment>a regular expression</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.value">
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.expectedLabel">
        <source>Expected the name of a label, such as job</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.noList">
        <source>The data source did not list what there is. A typed name works too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="filter.apply">
        <source>Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.open">
        <source>Share</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.title">
        <source>Share this dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.link">
        <source>Link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.locked">
        <source>Keep the range as it is now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.theme">
        <source>Theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.themeTheirs">
        <source>As the reader has chosen</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.copy">
        <source>Copy link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.cancel">
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.copied">
        <source>The link is in the clipboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.notCopied">
        <source>The browser does not let this page write to the clipboard. Copy this:</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="share.pasteHere">
        <source>The browser does not let this page read the clipboard. Paste here:</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="dash.export">
        <source>Export as JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="menu.nothingToExplore">
        <source>This panel gave no query that Explore can ask.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="inspect.title">
        <source>Data of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="inspect.queries">
        <source>Queries</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="inspect.facts">
        <source>%1, %2 ms, %3 points</source>
        <extracomment>%1: data source, %2: milliseconds, %3: count of points</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.time">
        <source>Time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.dashboard">
        <source>Dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.panel">
        <source>Panel with the focus or under the pointer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.zoomIn">
        <source>Zoom in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.earlier">
        <source>Earlier</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.later">
        <source>Later</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.absolute">
        <source>Make the range absolute</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.leave">
        <source>Leave the full view or kiosk mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.noPanel">
        <source>Point at a panel first, or move the focus into one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.sharing">
        <source>Crosshair: alone, shared, with tooltips</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.openRows">
        <source>Open all rows</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.closeRows">
        <source>Close all rows</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.sharingOff">
        <source>Crosshair not shared</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.sharingCross">
        <source>Crosshair shared</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="keys.sharingTips">
        <source>Tooltips shared</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.word">
        <source>Other data sources.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.shownFrom">
        <source>“%1” is not here; its data is shown from “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.severalFit">
        <source>“%1” is not here. Which data source is meant? Somebody who may edit the dashboard can choose.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.noneFits">
        <source>“%1” is not here, nor any other data source of the kind %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.unnamed">
        <source>default</source>
        <extracomment>in the place of a name, where a dashboard means the default data source</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.choose">
        <source>Choose data sources</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.insteadOf">
        <source>Instead of “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.effect">
        <source>This holds for all panels and for everybody, also for later versions of the dashboard. Its JSON stays as it is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sources.keep">
        <source>Use these</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addPanel">
        <source>Add panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.newPanel">
        <source>New panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.nothingCopied">
        <source>No panel has been copied.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.duplicateNamed">
        <source>Duplicate “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.removeNamed">
        <source>Remove “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.removedSaid">
        <source>“%1” is removed. Ctrl+Z brings it back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.resizeNamed">
        <source>Resize “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.moveNamed">
        <source>Move “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.toV2">
        <source>Change to schema v2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.toV2Effect">
        <source>Tabs, the automatic grid, rules that show a part and variables of a section exist in schema v2 only. The dashboard will be saved in that form, without members that it has no place for; tools that know only the classic form get a simplified view.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tabNumber">
        <source>Tab %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rowNumber">
        <source>Row %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addTab">
        <source>Add tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addRow">
        <source>Add row</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.copied">
        <source>“%1” is copied. Paste it while editing any dashboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.placeOf">
        <source>%1: column %2, line %3, %4 wide, %5 high</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.panel">
        <source>Panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tab">
        <source>Tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.row">
        <source>Row</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.variable">
        <source>Variable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.annotation">
        <source>Annotation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.link">
        <source>Link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.settings">
        <source>Settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.place">
        <source>place</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.panelNumber">
        <source>Panel %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.dashboard">
        <source>Dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaMissing">
        <source>%1 is missing: expected %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaWrong">
        <source>%1 is %2: expected %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaText">
        <source>text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaWord">
        <source>text that is not empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaFlag">
        <source>true or false</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaNumber">
        <source>a number</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaBetween">
        <source>a number from %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaOneOf">
        <source>one of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaList">
        <source>a list</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaEntry">
        <source>an entry</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaObject">
        <source>an object</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaTwice">
        <source>%1 is %2 more than once: expected each to have its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaDeep">
        <source>The JSON is nested deeper than %1 levels.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.schemaElement">
        <source>the panel that the layout names</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.takeDraft">
        <source>Continue the draft</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.undone">
        <source>Undone: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.redone">
        <source>Redone: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.pasteKey">
        <source>Paste panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.held">
        <source>Held. Arrows move, Shift with arrows resizes, Enter puts down, Esc cancels.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.putDown">
        <source>Put down.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.putBack">
        <source>Put back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.autoSized">
        <source>The automatic grid sets the size of its panels.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.heldAt">
        <source>Column %1, line %2, %3 wide, %4 high</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.move">
        <source>Move</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.section">
        <source>Row or tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.edit">
        <source>Edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.duplicate">
        <source>Duplicate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.copy">
        <source>Copy panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.moveTo">
        <source>Move to a row or tab…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rules">
        <source>Show or hide by a rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.unlink">
        <source>Unlink from the library</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.toLibrary">
        <source>Make a library panel…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.remove">
        <source>Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.fromQuestion">
        <source>From a question…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.fromLibrary">
        <source>Library panel…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.paste">
        <source>Copied panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rowInside">
        <source>Add a row inside</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tabInside">
        <source>Add a tab inside</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sectionSettings">
        <source>Title and settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.moveLeft">
        <source>Move left</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.moveUp">
        <source>Move up</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.moveRight">
        <source>Move right</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.moveDown">
        <source>Move down</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.copyOf">
        <source>%1 (copy)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.dissolve">
        <source>Remove, keep its panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.removeAll">
        <source>Remove with its panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.untitled">
        <source>Untitled</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sectionMenu">
        <source>Change “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.hideHeader">
        <source>Header hidden</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.collapse">
        <source>Closed at first</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.repeats">
        <source>Repeats by %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.hasRule">
        <source>Shown by a rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.grip">
        <source>Move or resize “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editNamed">
        <source>Edit “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.libraryPanel">
        <source>Library panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.discardTitle">
        <source>Discard the draft</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.discardEffect">
        <source>All changes since the last save are lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.undo">
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.redo">
        <source>Redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editing">
        <source>Editing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.close">
        <source>Close editor</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.back">
        <source>Back to the panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.undoNamed">
        <source>Undo: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noUndo">
        <source>Nothing to undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.redoNamed">
        <source>Redo: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noRedo">
        <source>Nothing to redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.draftFailed">
        <source>Draft, which this browser cannot keep</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.draft">
        <source>Draft, kept in this browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.saveDots">
        <source>Save…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.makeLibraryPanel">
        <source>Make a library panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addToLibrary">
        <source>Add to the library</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.name">
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.libraryEffect">
        <source>It is in the library at once. A change to it shows on every dashboard that uses it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kind">
        <source>Kind</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.add">
        <source>Add</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addNamed">
        <source>Add “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addLibraryPanel">
        <source>Add a library panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.search">
        <source>Search</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.shownOf">
        <source>%1 of %2 are shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.libraryNone">
        <source>No library panel was found. The menu of a panel makes one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.libraryClash">
        <source>Somebody else changed %2 of the library panel “%1”. Undo that change, or unlink the panel to keep yours.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.otherDraft">
        <source>Unsaved draft of %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.otherDraftFrom">
        <source>It is from another tab, or from one that was closed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.willMerge">
        <source>Saving shows those changes and merges them with yours.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.lockedWord">
        <source>Not saved here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.provisionedWord">
        <source>Provisioned.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.provisioned">
        <source>The next change of the file %1 replaces what is saved here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.twiceWord">
        <source>A panel stands in several places.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.twice">
        <source>Saving gives each place a copy of its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.upgradedWord">
        <source>Older form.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.upgraded">
        <source>Its panels lack ids or places on the grid. Saving writes the whole dashboard in today’s classic form.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.libraryWord">
        <source>Library panel “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.libraryUsers" numerus="yes">
        <source>Saving changes it wherever it is used: on %n dashboards so far.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Saving changes it wherever it is used: on %n dashboard so far.</extra-one>
        <extra-other>Saving changes it wherever it is used: on %n dashboards so far.</extra-other>
    </message>
    <message id="edit.lockedRight">
        <source>You may not change this dashboard. You can save a copy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.lockedFile">
        <source>This dashboard is provisioned from the file %1. Download the JSON to replace that file, or save a copy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.lockedTool">
        <source>This dashboard is managed by %1. Download the JSON to change it there, or save a copy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tooLarge">
        <source>Too large to arrange here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tooLargeDo">
        <source>The grid takes %1 panels, rows and tabs; this dashboard has %2. Edit a panel from its menu on the dashboard, or change the JSON in the settings.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.makeEditable">
        <source>Make editable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.readOnly">
        <source>This dashboard is marked as read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.notPermitted">
        <source>Changing this dashboard takes the right to edit it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.questionTitle">
        <source>Add panels from a question</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noMetric" numerus="yes">
        <source>None of the source’s %n metrics fits “%1”. Try fewer words, or words of a metric’s name.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>The source has %n metric, and it does not fit “%1”.</extra-one>
        <extra-other>None of the source’s %n metrics fits “%1”. Try fewer words, or words of a metric’s name.</extra-other>
    </message>
    <message id="edit.noneTicked">
        <source>Ask a question, and tick at least one panel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.question">
        <source>Question</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.questionHelp">
        <source>In English, such as “CPU by host”, “p99 latency by route” or “top 5 memory by pod”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.suggested">
        <source>Panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noLabel">
        <source>It has no label for “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.cpuBusy">
        <source>CPU busy</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.cpuCores">
        <source>CPU cores used</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.memoryUsed">
        <source>Memory used</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.diskUsed">
        <source>Disk space used</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.received">
        <source>Network received</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sent">
        <source>Network sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.targetsUp">
        <source>Targets up</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.titleBy">
        <source>%1 by %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.added">
        <source>Added</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.removed">
        <source>Removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.changed">
        <source>Changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.moved">
        <source>Moved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noDifference">
        <source>Nothing differs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.bothChanged">
        <source>Both changed %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.mine">
        <source>Keep mine</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.theirs">
        <source>Take the saved one</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.discard">
        <source>Discard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.savedCopy">
        <source>Saved as “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.copyTitle">
        <source>Save as a new dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.title">
        <source>Title</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.copyLibrary">
        <source>Changes to library panels stay in the draft of this dashboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.libraryUnsaved">
        <source>The dashboard is saved, the library panel “%1” is not. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.takeSaved">
        <source>Take over what was saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.download">
        <source>Download JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.saveAs">
        <source>Save as…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.youSaved">
        <source>You saved version %1 elsewhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.theySaved">
        <source>%1 saved version %2 meanwhile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.choose" numerus="yes">
        <source>Both changed %n things: choose what holds. The rest is merged.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Both changed %n thing: choose what holds. The rest is merged.</extra-one>
        <extra-other>Both changed %n things: choose what holds. The rest is merged.</extra-other>
    </message>
    <message id="edit.mergedWell">
        <source>The changes of both are kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.theirChanges">
        <source>Saved meanwhile</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.saveTitle">
        <source>Save dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.mergeAndSave">
        <source>Merge and save</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.save">
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.saved">
        <source>Saved as version %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.message">
        <source>Message</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.messageHint">
        <source>What changed, and why</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.keepView">
        <source>Open with the time range and the variables that are chosen now</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.otherForm">
        <source>Another form.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.savedAsV2">
        <source>The dashboard is saved as schema v2 from now on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.savedAsClassic">
        <source>The dashboard is saved in the classic form from now on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.myChanges">
        <source>What this save changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.gone">
        <source>This dashboard has been deleted. Your draft can be saved as a new one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.colour">
        <source>Colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.enabled">
        <source>Enabled</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.storedHere">
        <source>Annotations stored here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.which">
        <source>Which ones</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.ofDashboard">
        <source>Those of this dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.withTags">
        <source>Those with tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.limit">
        <source>At most</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tags">
        <source>Tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.matchAny">
        <source>One of the tags is enough</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.text">
        <source>Text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tagKeys">
        <source>Labels as tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.onPanels">
        <source>Only on these panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.exceptPanels">
        <source>On all but these instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editAnnotations">
        <source>Edit annotations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addAnnotation">
        <source>Add annotation query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.standard">
        <source>Standard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.inPixels">
        <source>In pixels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.fillScreen">
        <source>Fill the screen</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.columns">
        <source>Columns at most</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.columnWidth">
        <source>Least width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.narrow">
        <source>Narrow</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.wide">
        <source>Wide</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.widthPixels">
        <source>Width in pixels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rowHeight">
        <source>Height</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.short">
        <source>Short</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tall">
        <source>Tall</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.heightPixels">
        <source>Height in pixels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editLayout">
        <source>Edit layout</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.classicWord">
        <source>Classic dashboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.classicLacks">
        <source>Tabs, the automatic grid, rules that show a part and variables of a section need schema v2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.grid">
        <source>Grid of 24 columns</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.autoGrid">
        <source>Automatic grid</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rows">
        <source>Rows</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tabs">
        <source>Tabs</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.arrangedIn">
        <source>Arranged in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.flattens">
        <source>A grid takes all panels; the rows or tabs go, with their rules and variables.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.onVariable">
        <source>A variable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.onRange">
        <source>The time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.onData">
        <source>The panel’s data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.dependsOn">
        <source>Depends on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.comparison">
        <source>Comparison</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.equals">
        <source>is</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.notEquals">
        <source>is not</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.matches">
        <source>matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.notMatches">
        <source>does not match</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.hasData">
        <source>There is data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.shorterThan">
        <source>Shorter than</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.conditions">
        <source>Conditions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addCondition">
        <source>Add condition</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.then">
        <source>Then</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.showIt">
        <source>Show it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.hideIt">
        <source>Hide it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.when">
        <source>When</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.allHold">
        <source>All conditions hold</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.oneHolds">
        <source>One condition holds</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.fixedWord">
        <source>Fixed place.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.useAutoGrid">
        <source>Use an automatic grid</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rulesNeedAuto">
        <source>A single panel comes and goes only in an automatic grid. Whole rows and tabs can have rules in any layout.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rulesOf">
        <source>When “%1” is shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noSection">
        <source>This row or tab is no longer there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.repeat">
        <source>Repeat for each value of</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noRepeat">
        <source>No variable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.ownVariables">
        <source>Variables that hold only here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.cursor">
        <source>Charts share</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.cursorOff">
        <source>Nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.cursorLine">
        <source>The crosshair</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.cursorTips">
        <source>Crosshair and tooltip</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editable">
        <source>Editable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.zone">
        <source>Time zone</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.readers">
        <source>The reader’s</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.browsers">
        <source>The browser’s</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.weekStart">
        <source>First day of the week</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.monday">
        <source>Monday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.saturday">
        <source>Saturday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sunday">
        <source>Sunday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.fiscal">
        <source>First month of the fiscal year</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.refreshChoices">
        <source>Refresh periods to choose from</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.hidePicker">
        <source>Hide the time picker</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editSettings">
        <source>Edit settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.momentExpected">
        <source>Expected a time such as now-6h or 2026-01-31 08:00.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.periodExpected">
        <source>Expected a period such as 30s or 5m, or nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.time">
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.refresh">
        <source>Refresh every</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.nowDelay">
        <source>Leave out the last</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.noJson">
        <source>This is not JSON: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editJson">
        <source>Edit JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.jsonV2">
        <source>Schema v2. What passes the check is in the draft at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.jsonClassic">
        <source>Classic schema. What passes the check is in the draft at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.jsonLabel">
        <source>JSON of the dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.problems" numerus="yes">
        <source>Not in the draft: %n problems</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Not in the draft: %n problem</extra-one>
        <extra-other>Not in the draft: %n problems</extra-other>
    </message>
    <message id="edit.leadsTo">
        <source>Leads to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.anAddress">
        <source>An address</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.taggedDashboards">
        <source>Dashboards with tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.address">
        <source>Address</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tooltip">
        <source>Tooltip</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.asMenu">
        <source>As a menu</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.keepTime">
        <source>With the time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.includeVars">
        <source>With the variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.newTab">
        <source>In a new tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.editLinks">
        <source>Edit links</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addLink">
        <source>Add link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.general">
        <source>General</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.variables">
        <source>Variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.annotations">
        <source>Annotations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.links">
        <source>Links</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.permissions">
        <source>Permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.json">
        <source>JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.label">
        <source>Label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.display">
        <source>Shown</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.withLabel">
        <source>With its label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.withoutLabel">
        <source>Without a label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.notShown">
        <source>Not at all</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.description">
        <source>Description</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.multi">
        <source>Several values at once</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.includeAll">
        <source>Offer “All”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.allValue">
        <source>Value of “All”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.regex">
        <source>Keep what matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sort">
        <source>Order</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortNone">
        <source>As they come</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortAz">
        <source>A to Z</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortZa">
        <source>Z to A</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortUp">
        <source>Numbers, rising</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortDown">
        <source>Numbers, falling</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortAzCase">
        <source>A to Z, whatever the case</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortZaCase">
        <source>Z to A, whatever the case</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortNatural">
        <source>Natural, rising</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortNaturalDown">
        <source>Natural, falling</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.query">
        <source>Query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.values">
        <source>Values, separated by commas</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindQuery">
        <source>Values of a query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindCustom">
        <source>List of values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindText">
        <source>Text box</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.value">
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindConstant">
        <source>Constant</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindSource">
        <source>Data source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sourceType">
        <source>Type of source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindInterval">
        <source>Interval</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.auto">
        <source>Offer “auto”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.autoCount">
        <source>Steps in the time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.autoMin">
        <source>Shortest step</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindFilters">
        <source>Label filters</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindGroupBy">
        <source>Group by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.kindSwitch">
        <source>Switch</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.whenOn">
        <source>Value when on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.whenOff">
        <source>Value when off</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.preview" numerus="yes">
        <source>Preview: %n values</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Preview: %n value</extra-one>
        <extra-other>Preview: %n values</extra-other>
    </message>
    <message id="edit.nameExpected">
        <source>Expected letters, digits and _, with no digit or __ in front.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.nameTaken">
        <source>Another variable has this name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.nameHelp">
        <source>Written as %1. Its uses follow a new name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rename">
        <source>Rename “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.layout">
        <source>Layout</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.usedBy" numerus="yes">
        <source>%n parts use it: %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n part uses it: %1</extra-one>
        <extra-other>%n parts use it: %1</extra-other>
    </message>
    <message id="edit.editVariables">
        <source>Edit variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addVariable">
        <source>Add variable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.restoreNumber">
        <source>Restore version %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.restoreOverDraft">
        <source>It is saved at once as a new version, and takes the place of your unsaved changes. Undo brings those back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.restoreEffect">
        <source>It is saved at once as a new version. The versions in between stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.restore">
        <source>Restore</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.compareTitle">
        <source>Compare versions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.from">
        <source>From</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.to">
        <source>To</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.between">
        <source>From version %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.compare">
        <source>Compare</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.compareNumber">
        <source>Compare version %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.version">
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.savedAt">
        <source>Saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.savedBy">
        <source>By</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.versions">
        <source>Versions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.older">
        <source>Show older ones</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startWith">
        <source>Begin with</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startEmpty">
        <source>An empty dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startEmptyAbout">
        <source>You add the panels in the editor.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startQuestion">
        <source>A question</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startQuestionAbout">
        <source>Panels are made of the metrics that your source has.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startHost">
        <source>Linux host</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startHostAbout">
        <source>Template for a Prometheus that scrapes node exporters.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startPrometheus">
        <source>Prometheus server</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startPrometheusAbout">
        <source>Template for a Prometheus that scrapes itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startCluster">
        <source>Nodes of this cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.startClusterAbout">
        <source>Template that needs no data source.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.timeField">
        <source>Field of the time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.endField">
        <source>Field of the end</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.textField">
        <source>Field of the text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.tagsField">
        <source>Field of the tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.notInLinks">
        <source>Leave it out of links</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.fixedValues">
        <source>Fixed values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addValue">
        <source>Add value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.fixedStand">
        <source>Fixed values stand</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.first">
        <source>First</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.last">
        <source>Last</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.sortedIn">
        <source>In order among the others</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.writtenAs">
        <source>Written as</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.rangeChoices">
        <source>Time ranges to choose from</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="edit.addRange">
        <source>Add time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.documentTitle">
        <source>Sign in – Metrics Dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.title">
        <source>Sign in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.titleOf">
        <source>Sign in to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.user">
        <source>User name or e-mail</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.password">
        <source>Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.submit">
        <source>Sign in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.userMissing">
        <source>Type your user name or e-mail address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.passwordMissing">
        <source>Type your password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.notSignedIn">
        <source>Not signed in.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.codeUsed">
        <source>This sign-in link does not work any more. Sign in with your password, or make another link.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.wrong">
        <source>User name and password do not fit together.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.disabled">
        <source>Signing in with a password is switched off here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.throttled">
        <source>Too many tries. Wait a moment, then try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.throttledFor">
        <source>Too many tries. Wait %1 s, then try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.noDatabase">
        <source>The node cannot reach its database. Try again in a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.unreachable">
        <source>No node answers. Try again in a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.broken">
        <source>Something failed in the node. Try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.forgotten">
        <source>Forgotten the password? An administrator can set a new one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.stateUp">
        <source>This node is up, sign-in works</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.stateNodes">
        <source>%1 of %2 nodes are up, sign-in works</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.stateAsking">
        <source>Asking the node</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.stateAway">
        <source>No node answers</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="login.stateNoDatabase">
        <source>The node waits for its database</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.forgotten">
        <source>Forgot your password?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.send">
        <source>Send a link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.underWay">
        <source>Asked for.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.sent">
        <source>If there is such a user with an e-mail address, a link is on its way. It works for 20 minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.back">
        <source>Back to sign-in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.title">
        <source>Choose a new password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.help">
        <source>All browsers are signed out when the password changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.done">
        <source>Sign in with it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.unchanged">
        <source>Not changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.expired">
        <source>This link does not work any more.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="reset.again">
        <source>Ask for a new link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.title">
        <source>Accept the invitation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.by">
        <source>%1 invites you.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.name">
        <source>Your name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.login">
        <source>User name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.accept">
        <source>Accept and sign in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.notOpen">
        <source>Not open.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.notAccepted">
        <source>Not accepted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="invitation.gone">
        <source>This invitation does not work any more. Ask who sent it for another.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.title">
        <source>First steps</source>
        <extracomment>heading over what a new installation needs next</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.hide">
        <source>Hide</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.look">
        <source>See it work</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.lookText">
        <source>This server measures itself: live figures, with no other program.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.lookDo">
        <source>Open “This cluster”</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.connect">
        <source>Connect your data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.connectText">
        <source>Say where your Prometheus, Loki, database or other source answers. The address is tested at once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.bring">
        <source>Bring your dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.bringText">
        <source>Import the JSON of dashboards that you have. You see beforehand what will be missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="start.bringDo">
        <source>Import a dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.attention">
        <source>Needs attention</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.quiet">
        <source>Nothing needs attention.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.sourceDown">
        <source>Data source “%1” does not work</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.firing" numerus="yes">
        <source>%n alert rule(s) firing</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n alert rule is firing</extra-one>
        <extra-other>%n alert rules are firing</extra-other>
    </message>
    <message id="home.nodesGone">
        <source>The other nodes do the work. Look at why one is gone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.recent">
        <source>Recent dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.dashboards">
        <source>Dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.all">
        <source>All dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.opened">
        <source>You opened</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.starred">
        <source>Starred</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.noStars">
        <source>Star a dashboard to find it here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.none">
        <source>No dashboards yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.noneEditor">
        <source>Import one from a file, or add a data source first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="home.noneViewer">
        <source>Nobody has made one that you may see.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.root">
        <source>Dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.folders">
        <source>Folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.crumbs">
        <source>Where this is</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.import">
        <source>Import</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.newFolder">
        <source>New folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.create">
        <source>Create folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.created">
        <source>Created %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.folderMenu">
        <source>More for this folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.rename">
        <source>Rename…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.renameTitle">
        <source>Rename folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.renameAct">
        <source>Rename</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.renamed">
        <source>Renamed to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.nameMissing">
        <source>A folder needs a name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.move">
        <source>Move…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.moveTitle" numerus="yes">
        <source>Move %n items</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Move %n item</extra-one>
        <extra-other>Move %n items</extra-other>
    </message>
    <message id="browse.moveFolder">
        <source>Move %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.moveTo">
        <source>To: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.moveHere">
        <source>Move here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.moveMessage">
        <source>Moved to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.moved" numerus="yes">
        <source>Moved %n items to %1</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Moved %n item to %1</extra-one>
        <extra-other>Moved %n items to %1</extra-other>
    </message>
    <message id="browse.delete">
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.deleteAsk">
        <source>Delete…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.deleteFolder">
        <source>Delete folder…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.deleteFolderTitle">
        <source>Delete folder %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.deleteTitle" numerus="yes">
        <source>Delete %n items</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Delete %n item</extra-one>
        <extra-other>Delete %n items</extra-other>
    </message>
    <message id="browse.deleteEffect">
        <source>Dashboards and their versions are deleted for everybody.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.deleteEffectFolders">
        <source>Everything inside the folders is deleted too, for everybody.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.deleted" numerus="yes">
        <source>Deleted %n items</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>Deleted %n item</extra-one>
        <extra-other>Deleted %n items</extra-other>
    </message>
    <message id="browse.someFailed" numerus="yes">
        <source>%n were left as they are, first %1. %2</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n was left as it is: %1. %2</extra-one>
        <extra-other>%n were left as they are, first %1. %2</extra-other>
    </message>
    <message id="browse.bulk">
        <source>Actions for the selected</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.selected" numerus="yes">
        <source>%n selected</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n selected</extra-one>
        <extra-other>%n selected</extra-other>
    </message>
    <message id="browse.unselect">
        <source>Select none</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.search">
        <source>Search here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.searchAll">
        <source>Search all dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.searchIn">
        <source>Search in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.clear">
        <source>Clear the search</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.clearFilter">
        <source>Show everything</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.noneFound">
        <source>Nothing found</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.noneFoundDo">
        <source>No title or tag fits. Type less, or take a filter away.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.emptyFolder">
        <source>This folder is empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="browse.said" numerus="yes">
        <source>%1, %n items</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%1, %n item</extra-one>
        <extra-other>%1, %n items</extra-other>
    </message>
    <message id="newDashboard.title">
        <source>New dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="newDashboard.about">
        <source>Name and place</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="newDashboard.create">
        <source>Create dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="newDashboard.failed">
        <source>Not created.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="newDashboard.panels">
        <source>It begins with the panel that you brought.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="newDashboard.notPermitted">
        <source>Making dashboards takes the role Editor.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.add">
        <source>Add data source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.addTest">
        <source>Add and test</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.saveTest">
        <source>Save and test</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.saved">
        <source>Saved %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.test">
        <source>Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.kind">
        <source>Kind</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.url">
        <source>Address</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.urlHelp">
        <source>As the node reaches it, not your browser.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.urlExpected">
        <source>Expected an address like http://localhost:9090.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.origin">
        <source>Origin</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.fromFile">
        <source>Provisioning file</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.byHand">
        <source>Made here</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.default">
        <source>Default</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.isDefault">
        <source>Use it where a panel names no data source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.noneDo">
        <source>A data source tells where the data of dashboards comes from.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.connection">
        <source>Connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.credentials">
        <source>Credentials</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.basicAuth">
        <source>Sign in with user name and password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.passwordKept">
        <source>A password is stored. Leave this empty to keep it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.skipTls">
        <source>Accept any certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.queries">
        <source>Queries</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.language">
        <source>Query language</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.database">
        <source>Database</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.organization">
        <source>Organisation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.bucket">
        <source>Default bucket</source>
        <extracomment>where InfluxDB 2 keeps series</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.token">
        <source>Token</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.tokenKept">
        <source>A token is stored. Leave this empty to keep it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.valueKept">
        <source>Stored. Leave this empty to keep it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.again">
        <source>The address leads to another server: enter this again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.header">
        <source>Header</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.headerValue">
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.headerExpected">
        <source>Expected the name of a header, such as X-Scope-OrgID.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.addHeader">
        <source>Add a header</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.removeHeader">
        <source>Remove the header %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.bearer">
        <source>Bearer token</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.addBearer">
        <source>Add a bearer token</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.withCa">
        <source>Trust a certificate authority of your own</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.caCertificate">
        <source>CA certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.withClient">
        <source>Show a client certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.clientCertificate">
        <source>Client certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.clientKey">
        <source>Client key</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.serverName">
        <source>Host in the server&apos;s certificate, if it is another</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.pemExpected">
        <source>Expected PEM text, which has a line that starts with -----BEGIN.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.interval">
        <source>Scrape interval</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.intervalHelp">
        <source>How often the values are collected. The smallest step of a query.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.intervalExpected">
        <source>Expected a duration like 15s or 1m.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.method">
        <source>Method</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.methodHelp">
        <source>POST takes longer queries.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.mend">
        <source>Some fields need another value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.works">
        <source>It answers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.worksWord">
        <source>Works.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.failsWord">
        <source>Does not work.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.readOnlyWord">
        <source>Read only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.readOnly">
        <source>A provisioning file keeps this data source. Change it there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.unknownKind">
        <source>This release cannot ask data sources of this kind.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.deleteAsk">
        <source>Delete…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.deleteTitle">
        <source>Delete %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.deleteEffect">
        <source>Panels that ask it will show an error. The data itself stays where it is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="datasources.deleted">
        <source>Deleted %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="kind.prometheus">
        <source>Metrics by PromQL; also servers that speak it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="kind.loki">
        <source>Logs by LogQL</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="kind.influxdb">
        <source>Series by InfluxQL or Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="kind.testdata">
        <source>Made-up data, to try panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.here">
        <source>In this browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.everywhere">
        <source>Wherever you sign in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.density">
        <source>Lists</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.densityHelp">
        <source>Dashboards are always compact.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.comfortable">
        <source>Comfortable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.compact">
        <source>Compact</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.theme">
        <source>Theme of a new browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.themeHelp">
        <source>A choice made in a browser wins there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.zone">
        <source>Time zone</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.zoneBrowser">
        <source>As the browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.week">
        <source>First day of the week</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.weekDefault">
        <source>Default (Monday)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.monday">
        <source>Monday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.saturday">
        <source>Saturday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.sunday">
        <source>Sunday</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.home">
        <source>Home</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.language">
        <source>Language</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.languageHelp">
        <source>More languages come in a later release.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.save">
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="preferences.saved">
        <source>Preferences saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="password.old">
        <source>Present password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="password.new">
        <source>New password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="password.help">
        <source>Your other sessions end when the password changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="password.change">
        <source>Change password</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="password.changed">
        <source>Password changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="password.wrongOld">
        <source>This is not your present password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.device">
        <source>Device</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.browserOn">
        <source>%1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.unknownDevice">
        <source>Unknown device</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.this">
        <source>This one</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.address">
        <source>Address</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.seen">
        <source>Seen</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.created">
        <source>Signed in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.end">
        <source>End session</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.endTitle">
        <source>End the session of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.endAllTitle" numerus="yes">
        <source>End %n other sessions</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>End %n other session</extra-one>
        <extra-other>End %n other sessions</extra-other>
    </message>
    <message id="sessions.endEffect">
        <source>Whoever uses it must sign in again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sessions.endOthers">
        <source>End all others…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.source">
        <source>Source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.file">
        <source>File</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.fileHelp">
        <source>JSON or YAML, classic or schema v2. Or drop a file on this page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.paste">
        <source>Or paste the JSON of a dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.notJson">
        <source>This is not JSON: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.notDashboard">
        <source>This is not a dashboard: it has neither panels nor a title.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.unreadable">
        <source>This cannot be read: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.tooLarge">
        <source>The file is larger than 16 MiB.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.report">
        <source>What will work</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.allFine" numerus="yes">
        <source>All %n panels and all that they use can be shown.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>The panel and all that it uses can be shown.</extra-one>
        <extra-other>All %n panels and all that they use can be shown.</extra-other>
    </message>
    <message id="import.panelsLost" numerus="yes">
        <source>%n of %1 panels cannot be drawn; their data is shown as a table.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n of %1 panels cannot be drawn; its data is shown as a table.</extra-one>
        <extra-other>%n of %1 panels cannot be drawn; their data is shown as a table.</extra-other>
    </message>
    <message id="import.partsLost">
        <source>All panels can be drawn, but some parts that they use are left out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.panels">
        <source>Panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.datasources">
        <source>Data sources</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.variables">
        <source>Variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.transformations">
        <source>Transformations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.unsupported">
        <source>not supported</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.target">
        <source>Where it goes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.title">
        <source>Title</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.choose">
        <source>Choose a data source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.noSource">
        <source>No data source of the kind %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.sourceLacks" numerus="yes">
        <source>The data source “%1” is not here: %n panel(s) will show no data until another is chosen.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>The data source “%1” is not here: %n panel will show no data until another is chosen.</extra-one>
        <extra-other>The data source “%1” is not here: %n panels will show no data until another is chosen.</extra-other>
    </message>
    <message id="import.encoding">
        <source>The encoding of the file is a code page such as Windows-1252, and it does not tell which. Save it as UTF-8.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.inputMissing">
        <source>Choose a value for %1 first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.overwrite">
        <source>Replace the dashboard that is there</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.run">
        <source>Import</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.done">
        <source>Imported %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="import.failed">
        <source>Not imported.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.notPermitted">
        <source>Asking data sources freely needs the role Editor. An administrator can grant it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.source">
        <source>Data source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.range">
        <source>Time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.custom">
        <source>Own range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.rangeExpected">
        <source>Expected a time like now-6h before the end.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.zoomOut">
        <source>Zoom out</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.query">
        <source>Query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.run">
        <source>Run</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.answer">
        <source>Answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.view">
        <source>Show as</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.graph">
        <source>Graph</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.table">
        <source>Table</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.answered" numerus="yes">
        <source>%n series</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
        <extra-one>%n series</extra-one>
        <extra-other>%n series</extra-other>
    </message>
    <message id="explore.ask">
        <source>Ask a data source</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.askDo">
        <source>Type a query and run it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.nothing">
        <source>No data in this range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.nothingDo">
        <source>The query was answered, but without values. Choose a longer range or other labels.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.addToDashboard">
        <source>Add to dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.bars">
        <source>Bars</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.chooseDashboard">
        <source>Choose a dashboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.closeThisPane">
        <source>Close this pane</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.comment">
        <source>Comment</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.copyFixed">
        <source>Copy link with fixed time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.copyLink">
        <source>Copy link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.copyShortFixed">
        <source>Copy short link with fixed time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.copyShortLink">
        <source>Copy short link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.dashboard">
        <source>Dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.delete">
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.findInLines">
        <source>Find in lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.history">
        <source>History</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.leftPane">
        <source>Left pane</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.levelAndLabels">
        <source>Level and labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.linesOverTime">
        <source>Lines over time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.linesShown">
        <source>Lines: %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.linkBroken">
        <source>The link is incomplete.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.linkCopied">
        <source>Link copied</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.linkExpected">
        <source>Expected JSON in its parameter “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.newDashboard">
        <source>New dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.newer">
        <source>Newer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.noQueriesFound">
        <source>No queries found</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.off">
        <source>Off</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.older">
        <source>Older</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.olderLines">
        <source>Older lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.openInEditor">
        <source>Open in the editor</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.points">
        <source>Points</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.queries">
        <source>Queries</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.refresh">
        <source>Refresh</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.rightPane">
        <source>Right pane</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.sameTimeRange">
        <source>Same time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.search">
        <source>Search</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.share">
        <source>Share</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.split">
        <source>Split</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.stacked">
        <source>Stacked</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.starred">
        <source>Starred</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.starredOnly">
        <source>Starred only</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.style">
        <source>Style</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.title">
        <source>Title</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="explore.wrapLines">
        <source>Wrap lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.absolute">
        <source>Absolute</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addConnection">
        <source>Add connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addElement">
        <source>Add element</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addFieldFrom">
        <source>Add field from calculation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addLayer">
        <source>Add layer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addLink">
        <source>Add link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addMapping">
        <source>Add mapping</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addOverride">
        <source>Add override</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addProperty">
        <source>Add property</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addSeries">
        <source>Add series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addThreshold">
        <source>Add threshold</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.addTransformation">
        <source>Add transformation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.africa">
        <source>Africa</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.after">
        <source>After</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.alignment">
        <source>Alignment</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.allConditions">
        <source>All conditions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.allNull">
        <source>All null</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.allSeries">
        <source>All series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.allZero">
        <source>All zero</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.always">
        <source>Always</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.anyCondition">
        <source>Any condition</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.arcs">
        <source>Arcs</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.areas">
        <source>Areas</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.arrow">
        <source>Arrow</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.asJson">
        <source>As JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.asLabels">
        <source>As labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.asTable">
        <source>As table</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.australia">
        <source>Australia</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.auto">
        <source>Auto</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.axis">
        <source>Axis</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.axisLabel">
        <source>Axis label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.axisPlacement">
        <source>Axis placement</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.axisWidth">
        <source>Axis width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.background">
        <source>Background</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.barWidth">
        <source>Bar width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.base">
        <source>Base</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.before">
        <source>Before</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.beforeAndAfter">
        <source>Before and after</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.belowZero">
        <source>Below zero</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.blueYellowRed">
        <source>Blue, yellow, red</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.blues">
        <source>Blues</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.boolean">
        <source>Boolean</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.borderColour">
        <source>Border colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.borderWidth">
        <source>Border width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.bottom">
        <source>Bottom</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.boundsExpected">
        <source>Expected a number from %1 to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.bucketCount">
        <source>Bucket count</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.bucketOffset">
        <source>Bucket offset</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.bucketSize">
        <source>Bucket size</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.buckets">
        <source>Buckets</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.calculateFromData">
        <source>Calculate from data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.calculation">
        <source>Calculation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.calculations">
        <source>Calculations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.candles">
        <source>Candles</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.cellType">
        <source>Cell type</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.cells">
        <source>Cells</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.centre">
        <source>Centre</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.changes">
        <source>Changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.circle">
        <source>Circle</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.closeField">
        <source>Close field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.cloud">
        <source>Cloud</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.code">
        <source>Code</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colour">
        <source>Colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colourByChange">
        <source>Colour by change</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colourField">
        <source>Colour field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colourMode">
        <source>Colour mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colourOfLeast">
        <source>Colour of the least value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colourScheme">
        <source>Colour scheme</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colourWholeRow">
        <source>Colour the whole row</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colouredBackground">
        <source>Coloured background</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colouredText">
        <source>Coloured text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.colours">
        <source>Colours</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.columnFilter">
        <source>Column filter</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.columnWidth">
        <source>Column width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.combineSeries">
        <source>Combine series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.concatenateFields">
        <source>Concatenate fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.connectNullValues">
        <source>Connect null values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.connections">
        <source>Connections</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.constant">
        <source>Constant</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.contains">
        <source>contains</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.content">
        <source>Content</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.convertFieldType">
        <source>Convert field type</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.coordinates">
        <source>Coordinates</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.countries">
        <source>Countries</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.cross">
        <source>Cross</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.cumulative">
        <source>Cumulative</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.dashed">
        <source>Dashed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.dashedAndAreas">
        <source>Dashed and areas</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.dataLinks">
        <source>Data links</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.decimals">
        <source>Decimals</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.decimalsOfAxis">
        <source>Decimals of the axis</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.degree">
        <source>Degree</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.description">
        <source>Description</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.difference">
        <source>Difference</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.differenceInPercent">
        <source>Difference in percent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.direction">
        <source>Direction</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.display">
        <source>Display</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.displayName">
        <source>Display name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.displayText">
        <source>Display text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.distance">
        <source>Distance</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.distinctValues">
        <source>Distinct values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.diverging">
        <source>Diverging</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.doesNotContain">
        <source>does not contain</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.donut">
        <source>Donut</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.dotted">
        <source>Dotted</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.drawOtherFields">
        <source>Draw other fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.eastAsia">
        <source>East Asia</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.elements">
        <source>Elements</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.ellipse">
        <source>Ellipse</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.error">
        <source>Error</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.europe">
        <source>Europe</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.exclude">
        <source>Exclude</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.exponent">
        <source>Exponent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.exponential">
        <source>Exponential</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.extractFields">
        <source>Extract fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.falling">
        <source>Falling</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.fieldsBy">
        <source>Fields by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.fillDownTo">
        <source>Fill down to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.fillOpacity">
        <source>Fill opacity</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.filterByQuery">
        <source>Filter by query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.filterFieldsBy">
        <source>Filter fields by name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.filterRowsBy">
        <source>Filter rows by value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.findOption">
        <source>Find an option</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.firing">
        <source>Firing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.first">
        <source>First</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.firstRows">
        <source>At most the first 100 rows are shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.firstValue">
        <source>First value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.fitToData">
        <source>Fit to data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.formatText">
        <source>Format text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.formatTime">
        <source>Format time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.forward">
        <source>Forward</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.frame">
        <source>Frame</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.framePerSeries">
        <source>A frame per series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.from">
        <source>From</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.fromThresholds">
        <source>From thresholds</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.gaugeStyle">
        <source>Gauge style</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.geohash">
        <source>Geohash</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.gradient">
        <source>Gradient</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.graph">
        <source>Graph</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.graphStyles">
        <source>Graph styles</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.greatestSize">
        <source>Greatest size</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.greenYellowRed">
        <source>Green, yellow, red</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.greens">
        <source>Greens</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.grid">
        <source>Grid</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.gridLines">
        <source>Grid lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.groupToNested">
        <source>Group to nested tables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.groupWidth">
        <source>Group width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.groupingLabels">
        <source>Grouping labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.groupingToMatrix">
        <source>Grouping to matrix</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.headings">
        <source>Headings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.height">
        <source>Height</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hideFrom">
        <source>Hide from</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hideInDrawing">
        <source>Hide in the drawing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hideInLegend">
        <source>Hide in the legend</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hideInTable">
        <source>Hide in the table</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hideInTooltip">
        <source>Hide in the tooltip</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hideTimeInfo">
        <source>Hide time info</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hideUpTo">
        <source>Hide up to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.highField">
        <source>High field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.horizontal">
        <source>Horizontal</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.html">
        <source>HTML</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.hue">
        <source>Hue</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.ignored">
        <source>Ignored</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.image">
        <source>Image</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.importance">
        <source>Importance</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.include">
        <source>Include</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.increase">
        <source>Increase</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.inner">
        <source>Inner</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.interpolation">
        <source>Interpolation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.isNotNull">
        <source>is not null</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.isNull">
        <source>is null</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.itIsFirst">
        <source>It is the first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.itIsLast">
        <source>It is the last.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.joinByField">
        <source>Join by field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.joinByLabels">
        <source>Join by labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.keepFields">
        <source>Keep fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.keepTime">
        <source>Keep time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.keepTimeRange">
        <source>Keep the time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.keepVariables">
        <source>Keep the variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.keysAndValues">
        <source>Keys and values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.kindOfPanel">
        <source>Kind of panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.label">
        <source>Label</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.labelThatNames">
        <source>Label that names values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.labelsToFields">
        <source>Labels to fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.large">
        <source>Large</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.last">
        <source>Last</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.lastValue">
        <source>Last value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.latitude">
        <source>Latitude</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.layers">
        <source>Layers</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.layout">
        <source>Layout</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.leastColumnWidth">
        <source>Least column width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.leastSize">
        <source>Least size</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.left">
        <source>Left</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.leftOperand">
        <source>Left operand</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.legendMode">
        <source>Legend mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.legendOrder">
        <source>Order legend by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.legendPlacement">
        <source>Legend placement</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.legendValues">
        <source>Legend values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.legendWidth">
        <source>Legend width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.lineStyle">
        <source>Line style</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.lineWidth">
        <source>Line width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.linear">
        <source>Linear</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.linesAndAreas">
        <source>Lines and areas</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.links">
        <source>Links</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.list">
        <source>List</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.listOfNames">
        <source>List of names</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.location">
        <source>Location</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.logarithmic">
        <source>Logarithmic</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.long">
        <source>Long</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.longitude">
        <source>Longitude</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.lookUpPlaces">
        <source>Look up places</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.lowField">
        <source>Low field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.magma">
        <source>Magma</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.manual">
        <source>Manual</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.map">
        <source>Map</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.mappings">
        <source>Mappings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.markdown">
        <source>Markdown</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.markers">
        <source>Markers</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.matches">
        <source>matches</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.maxDataPoints">
        <source>Max data points</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.mean">
        <source>Mean</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.median">
        <source>Median</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.medium">
        <source>Medium</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.mergeEqualValues">
        <source>Merge equal values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.mergeSeriesAnd">
        <source>Merge series and tables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.minAndMax">
        <source>Min and max per field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.minInterval">
        <source>Min interval</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.mode">
        <source>Mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.mostInRow">
        <source>Most in a row</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.moveDown">
        <source>Move %1 down</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.moveUp">
        <source>Move %1 up</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.movingWindow">
        <source>Moving window</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.nameOfFirst">
        <source>Name of the first field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.nameOfFrame">
        <source>Name of the frame</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.nameOfOthers">
        <source>Name of the others</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.nameOfPlace">
        <source>Name of a place</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.never">
        <source>Never</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.noData">
        <source>No data</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.noOptionFits">
        <source>No option fits.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.noValue">
        <source>No value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.normal">
        <source>Normal</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.northAmerica">
        <source>North America</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.number">
        <source>Number</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.oceania">
        <source>Oceania</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.ofThisDashboard">
        <source>Of this dashboard only</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.oneSeries">
        <source>One series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.onlyChangedOptions">
        <source>Only changed options, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.onlyForQueries">
        <source>Only for queries</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.onlyInTimeRange">
        <source>Only in the time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.opacity">
        <source>Opacity</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.openField">
        <source>Open field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.openInNew">
        <source>Open in a new tab</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.optionsFromQuery">
        <source>Options from query results</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.organizeFields">
        <source>Organize fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.orientation">
        <source>Orientation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.outerOfTables">
        <source>Outer, of tables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.outerOfTime">
        <source>Outer, of time series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.override">
        <source>Override %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.overrides">
        <source>Overrides</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.ownColour">
        <source>Own colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.ownUnit">
        <source>Own unit</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.pages">
        <source>Pages</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.palette">
        <source>Palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.paletteBySeries">
        <source>Palette by series name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.paletteForColour">
        <source>Palette for colour blindness</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.panel">
        <source>Panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.panelLinks">
        <source>Panel links</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.panelOptions">
        <source>Panel options</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.parallelogram">
        <source>Parallelogram</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.partitionByValues">
        <source>Partition by values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.path">
        <source>Path</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.pattern">
        <source>Pattern</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.pending">
        <source>Pending</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.percentage">
        <source>Percentage</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.pie">
        <source>Pie</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.places">
        <source>Places</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.pointShape">
        <source>Point shape</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.pointSize">
        <source>Point size</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.polynomial">
        <source>Polynomial</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.prepareTimeSeries">
        <source>Prepare time series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.preview">
        <source>Preview</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.queryOptions">
        <source>Query options</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.radius">
        <source>Radius</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.recentlyViewed">
        <source>Recently viewed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rectangle">
        <source>Rectangle</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.redYellowGreen">
        <source>Red, yellow, green</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.reds">
        <source>Reds</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.reduce">
        <source>Reduce</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.reduceEachRow">
        <source>Reduce each row</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.reduceFields">
        <source>Reduce fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.regression">
        <source>Regression</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.regularExpression">
        <source>Regular expression</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.relativeTime">
        <source>Relative time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.remove">
        <source>Remove %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.renameByPattern">
        <source>Rename by pattern</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.renameTo">
        <source>Rename to</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.repeat">
        <source>Repeat</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.repeatByVariable">
        <source>Repeat by variable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.replaceAllFields">
        <source>Replace all fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.reset">
        <source>Reset %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.reverse">
        <source>Reverse</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.right">
        <source>Right</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rightOperand">
        <source>Right operand</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rising">
        <source>Rising</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rotation">
        <source>Rotation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.route">
        <source>Route</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rowHeight">
        <source>Row height</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rowNumber">
        <source>Row number</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rows">
        <source>Rows</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rowsToFields">
        <source>Rows to fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.rule">
        <source>Rule</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.runQueries">
        <source>Run queries</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.scale">
        <source>Scale</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.secondUnitOfEdges">
        <source>Second unit of edges</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.secondUnitOfNodes">
        <source>Second unit of nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.segments">
        <source>Segments</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sequential">
        <source>Sequential</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.seriesMapping">
        <source>Series mapping</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.seriesToRows">
        <source>Series to rows</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.server">
        <source>Server</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.shadesOfColour">
        <source>Shades of a colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.shareOfAll">
        <source>Share of all rows</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showChangeIn">
        <source>Show change in percent</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showEveryRow">
        <source>Show every row</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showFooter">
        <source>Show footer</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showHeader">
        <source>Show header</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showLegend">
        <source>Show legend</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showMore">
        <source>Show more</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showPoints">
        <source>Show points</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showThresholds">
        <source>Show thresholds</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showUnfilledArea">
        <source>Show unfilled area</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.showValues">
        <source>Show values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sinceOpen">
        <source>Since open</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sincePriorClose">
        <source>Since prior close</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.singleColour">
        <source>Single colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.size">
        <source>Size</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sizeField">
        <source>Size field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sizeIn">
        <source>Size in</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sizeOfNames">
        <source>Size of names</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sizeOfValues">
        <source>Size of values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.small">
        <source>Small</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.smooth">
        <source>Smooth</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.smoothing">
        <source>Smoothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.softMax">
        <source>Soft max</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.softMin">
        <source>Soft min</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.solid">
        <source>Solid</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.solidBackground">
        <source>Solid background</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sortBy">
        <source>Sort by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.southAmerica">
        <source>South America</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.southAsia">
        <source>South Asia</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.southEastAsia">
        <source>Southeast Asia</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.sparkline">
        <source>Sparkline</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.spatialOperations">
        <source>Spatial operations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.special">
        <source>Special</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.square">
        <source>Square</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.stacking">
        <source>Stacking</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.stackingGroup">
        <source>Stacking group</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.standardDeviation">
        <source>Standard deviation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.standardOptions">
        <source>Standard options</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.star">
        <source>Star</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.states">
        <source>States</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.statesOfUsa">
        <source>States of the USA</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.stepAfter">
        <source>Step after</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.stepBefore">
        <source>Step before</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.switchOff">
        <source>Switch %1 off</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.symmetricLogarithm">
        <source>Symmetric logarithm</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.tags">
        <source>Tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.textColour">
        <source>Text colour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.textField">
        <source>Text field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.textSize">
        <source>Text size</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.thatMeet">
        <source>That meet</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.thresholdLabels">
        <source>Threshold labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.thresholdMarkers">
        <source>Threshold markers</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.thresholdSteps">
        <source>Threshold steps</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.thresholds">
        <source>Thresholds</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.thresholdsMode">
        <source>Thresholds mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.time">
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.timeBuckets">
        <source>Time buckets</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.timeBucketsBy">
        <source>Time buckets by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.timeSeriesTo">
        <source>Time series to table</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.timeShift">
        <source>Time shift</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.to">
        <source>To</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.tooltip">
        <source>Tooltip</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.tooltipMode">
        <source>Tooltip mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.tooltipOrder">
        <source>Tooltip order</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.top">
        <source>Top</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.total">
        <source>Total</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.trailing">
        <source>Trailing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.transform">
        <source>Transform</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.transformations">
        <source>Transformations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.transformationsAbout">
        <source>Transformations join, filter, rename and calculate what the queries return, before it is drawn.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.transparentBackground">
        <source>Transparent background</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.transpose">
        <source>Transpose</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.triangle">
        <source>Triangle</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.twoOperands">
        <source>Two operands</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.uidOfFolder">
        <source>UID of the folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.unit">
        <source>Unit</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.unitOfAxis">
        <source>Unit of the axis</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.unitOfEdges">
        <source>Unit of edges</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.unitOfNodes">
        <source>Unit of nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.url">
        <source>URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.useAs">
        <source>Use as</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.valueAndName">
        <source>Value and name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.valueBuckets">
        <source>Value buckets</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.valueBucketsBy">
        <source>Value buckets by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.valueMappings">
        <source>Value mappings</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.valueOptions">
        <source>Value options</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.variance">
        <source>Variance</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.vertical">
        <source>Vertical</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.view">
        <source>View</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.viridis">
        <source>Viridis</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.volume">
        <source>Volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.volumeField">
        <source>Volume field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.weightField">
        <source>Weight field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.westAsia">
        <source>West Asia</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.wide">
        <source>Wide</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.width">
        <source>Width</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.world">
        <source>World</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.xField">
        <source>X field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.yField">
        <source>Y field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.zeroInCentre">
        <source>Zero in the centre</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.zoom">
        <source>Zoom</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="option.zoomButtons">
        <source>Zoom buttons</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addColumn">
        <source>Add column</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addExpression">
        <source>Add expression</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addField">
        <source>Add field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addFilter">
        <source>Add filter</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addFunction">
        <source>Add function</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addGrouping">
        <source>Add grouping</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addMetric">
        <source>Add metric</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addQuery">
        <source>Add query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.addVariable">
        <source>Add variable</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.aggregation">
        <source>Aggregation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.alias">
        <source>Alias</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.arguments">
        <source>Arguments</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.ascending">
        <source>Ascending</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.beyondBuilder">
        <source>The builder cannot show this query.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.both">
        <source>Both</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.builder">
        <source>Builder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.chooseFirst">
        <source>Choose a metric or the value of a label.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.clear">
        <source>Clear</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.close">
        <source>Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.column">
        <source>Column</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.columns">
        <source>Columns</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.condition">
        <source>Condition</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.conditions">
        <source>Conditions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.count">
        <source>Count</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.csv">
        <source>CSV</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.delay">
        <source>Delay</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.descending">
        <source>Descending</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.duplicate">
        <source>Duplicate %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.editWith">
        <source>Edit with</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.expression">
        <source>Expression</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.facts">
        <source>Points: %1, in %2 ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.field">
        <source>Field</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.fields">
        <source>Fields</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.filters">
        <source>Filters</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.format">
        <source>Format</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.frames">
        <source>Frames</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.function">
        <source>Function</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.functions">
        <source>Functions</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.furtherCondition">
        <source>Further condition</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.groupBy">
        <source>Group by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.hidden">
        <source>Hidden</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.hide">
        <source>Hide</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.hideNamed">
        <source>Hide %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.idOfInput">
        <source>Id of the input</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.inspect">
        <source>Inspect %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.instant">
        <source>Instant</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.interval">
        <source>Interval</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.joinedBy">
        <source>Joined by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.keepText">
        <source>Keep the text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.labelBrowser">
        <source>Label browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.labels">
        <source>Labels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.legend">
        <source>Legend</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.limit">
        <source>Limit</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.lineLimit">
        <source>Line limit</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.lines">
        <source>Lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.listed">
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.luceneQuery">
        <source>Lucene query</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.max">
        <source>Max</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.measurement">
        <source>Measurement</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.metrics">
        <source>Metrics</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.metricsBrowser">
        <source>Metrics browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.min">
        <source>Min</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.minStep">
        <source>Min step</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.name">
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.nameExpected">
        <source>Expected an unused name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.named">
        <source>Query %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.newestFirst">
        <source>Newest first</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.none">
        <source>None</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.oldestFirst">
        <source>Oldest first</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.operation">
        <source>Operation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.operator">
        <source>Operator</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.order">
        <source>Order</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.orderBy">
        <source>Order by</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.percentiles">
        <source>Percentiles</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.precision">
        <source>Precision</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.range">
        <source>Range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.replaceText">
        <source>Replace the text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.retentionPolicy">
        <source>Retention policy</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.scenario">
        <source>Scenario</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.script">
        <source>Script</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.sentTo">
        <source>Sent to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.series">
        <source>Series</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.spread">
        <source>Spread</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.standsIn">
        <source>The data source %1 is not here; %2 answers in its place.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.startValue">
        <source>Start value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.step">
        <source>Step</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.stepsOff">
        <source>Steps off</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.stepsOn">
        <source>Steps on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.switchToBuilder">
        <source>Switch to the builder</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.table">
        <source>Table</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.tag">
        <source>Tag</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.text">
        <source>Text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.textIsLost">
        <source>The builder writes the query anew. What was changed as text is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.timeColumn">
        <source>Time column</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.type">
        <source>Type</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.use">
        <source>Use</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.useAsRate">
        <source>Use as rate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.useResultsOf">
        <source>Use the results of</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.value">
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.valueOff">
        <source>Value off</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.valueOn">
        <source>Value on</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.values">
        <source>Values</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.valuesOf">
        <source>Values of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.variables">
        <source>Variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.window">
        <source>Window</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="query.withItsTransformations">
        <source>With its transformations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="figure.summary">
        <source>%n items. The arrow keys lead from one to the next; Alt+T shows them as a table.</source>
        <extracomment>spoken; points, places, nodes, edges or elements</extracomment>
        <translation type="unfinished"></translation>
        <extra-one>%n item. An arrow key leads to it; Alt+T shows it as a table.</extra-one>
        <extra-other>%n items. The arrow keys lead from one to the next; Alt+T shows them as a table.</extra-other>
    </message>
    <message id="figure.zoomIn">
        <source>Zoom into %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation type="unfinished"></translation>
    </message>
    <message id="figure.zoomOut">
        <source>Zoom out of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="figure.reset">
        <source>Reset the view of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="figure.colours">
        <source>Colours of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="figure.mapCredit">
        <source>Made with Natural Earth</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="table.nested">
        <source>%n rows</source>
        <translation type="unfinished"></translation>
        <extra-one>%n row</extra-one>
        <extra-other>%n rows</extra-other>
    </message>
    <message id="table.allGroups">
        <source>Back to all groups</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="tab.list">
        <source>Tabs</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="tab.untitled">
        <source>Tab %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="tab.empty">
        <source>This tab has no panels to show.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="exportAs.open">
        <source>Export in another form…</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="exportAs.title">
        <source>Export the dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="exportAs.form">
        <source>Form</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="exportAs.v2">
        <source>Schema v2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="exportAs.classic">
        <source>Classic</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="exportAs.lost">
        <source>The file will differ.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="exportAs.download">
        <source>Download</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.ways">
        <source>Ways to share</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.embed">
        <source>Embed</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.snapshot">
        <source>Snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.public">
        <source>Public</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.short">
        <source>Shorten it</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.what">
        <source>What</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.whole">
        <source>The whole dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.untitled">
        <source>Panel %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.html">
        <source>HTML</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.copyHtml">
        <source>Copy HTML</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.embedNeeds">
        <source>Readers of the other page must be allowed to see this dashboard, and the server needs [security] allow_embedding.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.picture">
        <source>Picture (PNG)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.report">
        <source>Report (PDF)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.snapshotIs">
        <source>A snapshot keeps the data as it is now, without the queries. Anyone with its link sees it without signing in.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.name">
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.expires">
        <source>Expires</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.afterHour">
        <source>After an hour</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.afterDays">
        <source>After %n days</source>
        <translation type="unfinished"></translation>
        <extra-one>After %n day</extra-one>
        <extra-other>After %n days</extra-other>
    </message>
    <message id="sharing.never">
        <source>Never</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.take">
        <source>Take snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.deleteSnapshot">
        <source>Delete snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.snapshotDeleted">
        <source>The snapshot is deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.publicIs">
        <source>Anyone with the public link sees this dashboard with live data, without signing in. Visitors run the saved queries with the saved values of variables, and do not see their text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.publish">
        <source>Make public</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.selectsTime">
        <source>Visitors may choose the time range</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.showsAnnotations">
        <source>Visitors see annotations</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.paused">
        <source>Pause sharing</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.revoke">
        <source>Revoke link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.revokeTitle">
        <source>Revoke the public link?</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.revokeEffect">
        <source>It stops working for everybody who has it. The dashboard stays; made public again, it gets another link.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.revoked">
        <source>The dashboard is no longer public.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.publicDashboard">
        <source>Public dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.range">
        <source>%1 to %2 (%3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.pausedTitle">
        <source>Sharing is paused</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.askSender">
        <source>Ask the person who gave you the link.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.goneTitle">
        <source>Nothing is shared under this link</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.gone">
        <source>It has expired, was revoked, or is not complete.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="sharing.membersOnly">
        <source>This list is not shared</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.playlist">
        <source>Playlist</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.turn">
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.previous">
        <source>Previous dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.next">
        <source>Next dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.pause">
        <source>Pause</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.resume">
        <source>Resume</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.stop">
        <source>Stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.emptyTitle">
        <source>Nothing to play</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="player.empty">
        <source>This playlist names no dashboard that you may see.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.open">
        <source>Annotate</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.add">
        <source>Add annotation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.edit">
        <source>Edit annotation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.which">
        <source>Annotation</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.new">
        <source>A new one</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.text">
        <source>Text</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.tags">
        <source>Tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.tagsHelp">
        <source>Separated by commas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.from">
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.to">
        <source>Until</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.toHelp">
        <source>Makes it a region. Empty for a moment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.noTime">
        <source>Expected a time like 2025-03-01 14:30 or now-5m.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.ofAll">
        <source>Show it on all panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.saved">
        <source>The annotation is saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.deleted">
        <source>The annotation is deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message id="annotations.deleteEffect">
        <source>It goes from every dashboard that shows it.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Alerting</name>
    <message>
        <source>Sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Queued</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>About to be sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Being sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delivery unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Superseded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Firing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Still firing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not delivered</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No clear answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node fell silent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Settled by a person</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rules evaluated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shards written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group of rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>States written by</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Evaluated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nobody yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, perhaps twice</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Decided</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Message</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sent by</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tries</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Result</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sent at</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Canvas</name>
    <message>
        <source>%1 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This list is shown in the browser only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 rows</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ClusterRows</name>
    <message>
        <source>Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Draining</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gone, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>CPU, %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Memory, MB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Requests/s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>p95, ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clock, ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Up for</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. You are here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finding</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What to do</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>Usage: metrics-dashboard-console [options]

Shows and administers a cluster of Metrics Dashboard. Any of its nodes will do.

Options:
  --connect URL          a node, such as https://node-a:3000
  --user NAME            who signs in, with --password-file
  --password-file FILE   its first line is the password
  --token-file FILE      its first line is the token of a service account
  --code-file FILE       its first line is a one-time code; --code - reads it from standard input
  --page PAGE            %1
  --picture FILE         save the page as PNG as soon as its data is there, and end
  --size WIDTHxHEIGHT    of the window, such as 1600x1000
  --look NAME            light, dark or contrast; default: as the desktop
  --help, --version

Without a screen: QT_QPA_PLATFORM=offscreen
</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1: %2 cannot be read: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1: the first line of %2 is empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1 and --%2: expected one of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--code: expected -, since others see the arguments of programs; or use --code-file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--password-file: expected --user, too</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--size is &quot;%1&quot;, expected one like 1600x1000</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--look is &quot;%1&quot;, expected light, dark or contrast</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--page is &quot;%1&quot;, expected one of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--picture: expected a file, and --connect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unknown argument &quot;%1&quot;, see --help</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>DashboardFiles</name>
    <message>
        <source>The answer has no dashboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is no JSON: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expected a dashboard with a title.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Dashboards</name>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tags</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>HttpLine</name>
    <message>
        <source>%1 took longer than %2 s.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing listens at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name %1 is not known.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 closed the connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody vouches for the certificate of %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not speak TLS as this program does.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Licence</name>
    <message>
        <source>No licence.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Valid.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 day left</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 days left</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not valid yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expired.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not usable.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>People</name>
    <message>
        <source>never</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Admin</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Editor</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Viewer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Login</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last seen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, server administrator</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Active</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>SignIn</name>
    <message>
        <source>Too many failed tries. Wait some minutes, then sign in again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot check who you are now. It is asked again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>User or password is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The token is not known, or has expired.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The code was used before, or has expired. Make a new one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 answered in a way that this program does not know.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Texts</name>
    <message>
        <source>%1 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterClient</name>
    <message>
        <source>%1 answered with status %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another cluster was opened.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not ready, and no other node is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The session has ended. Sign in again; what you typed stays.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody knows whether it was done: look before you try again.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterMap</name>
    <message>
        <source>%1, you are here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>answers in %1 ms</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::CommandPalette</name>
    <message>
        <source>Search or run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search or run</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::ConnectPanel</name>
    <message>
        <source>&amp;User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Token of a service account</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One-time code</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Any &amp;node of the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in &amp;with</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Code</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Signing in…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unknown certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 showed another one before. Go on only if you know why it changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody vouches for %1. Compare the fingerprint with the one on its machine.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SHA-256: %1
Issued to: %2
Issued by: %3
Valid until: %4
Problem: %5</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardPreview</name>
    <message>
        <source>Preview</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a dashboard to see it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Loading %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no panels yet.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardsPage</name>
    <message>
        <source>%1 and %2 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Content</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter, such as tag:linux node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No dashboards. Import one, or drop its file here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dashboards (*.json)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is longer than 16 MB.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There already: %1. The versions that are there stay in their history.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export into a folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletion undone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete dashboards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted: %1. Undo brings the newest version back, without its history.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring deleted dashboards back</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::FilterBar</name>
    <message>
        <source>Filter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter the list</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::HaPage</name>
    <message>
        <source>HA</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody was told anything yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter notifications, such as receiver:ops result:sent cpu</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Groups of rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There are no alert rules yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Why?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a notification to see who sent it, and why the other nodes did not.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tries</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody has tried yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every node evaluates every rule; one of them writes what it found, and one sends each message.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each node evaluates its share of the rules, and one sends each message.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One node sends each message.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All told.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 waiting, %2 unknown, %3 dead.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::Jobs</name>
    <message>
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Job</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Result</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::LicencePage</name>
    <message>
        <source>Licence</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>System</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Customer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Valid from</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Installed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Paste the token here, or drop its file on the page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Licence token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From a &amp;file…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Install</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A licence that is installed here holds on all nodes. The present one stays until another is accepted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Licence file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is too long for a licence.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install a licence</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the licence of %1 from all nodes?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the licence</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::MainWindow</name>
    <message>
        <source>Looking for a node.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Now on %1; %2 stopped answering at %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Search or run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Colours of the &amp;desktop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>D&amp;ark</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Strong &amp;contrast</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Which node answers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search or run…   Ctrl+K</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Any node that is ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Jobs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What you order is listed here with its result.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Metrics Dashboard Console</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 – Metrics Dashboard Console</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not connected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>data %1 old</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs %2, and this program is %3. What one of them does not know is left out.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::Navigation</name>
    <message>
        <source>Pages</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::NewUserForm</name>
    <message>
        <source>Add user</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Login</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;E-mail</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expected a login or an e-mail address.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::NodeSearch</name>
    <message>
        <source>%1 sends elsewhere. Use the address it is reached at from outside.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What answers at %1 is not a node of Metrics Dashboard.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Findings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Requests/s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Latency p95, ms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>CPU, %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Memory, MB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Degraded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Down.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::Page</name>
    <message>
        <source>This node does not know what the page asks for. It may run an older version than this program.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not permitted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Old data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::PanelCard</name>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node could not work it out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No data in this range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shown in the browser only: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::Picture</name>
    <message>
        <source>The page had no data after 20 s.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody vouches for the certificate of %1 (SHA-256 %2). Trust it in the window first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Say who asks, see --help.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>mdash::console::UsersPage</name>
    <message>
        <source>Users</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter, such as role:admin -state:disabled ana</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nobody matches.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add user…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign out everywhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add user %1 as %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give %1 the role %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enable %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disable %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot sign in any more.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign out %1 everywhere</source>
        <translation type="unfinished"></translation>
    </message>
</context>
</TS>
