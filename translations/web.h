// Ids and English texts of the browser UI, in the notation of lupdate: //% text, //: note for translators,
// //~ one and //~ other for texts with the number %n. Parts with %1 are filled in. Sign-in and pages have headers of their own.

// frame
//% "Metrics Dashboard"
qtTrId("app.name");
//: %1: name of the page, in the browser's tab
//% "%1 – Metrics Dashboard"
qtTrId("app.documentTitle");
//% "This page needs JavaScript. Enable it for this site and reload the page."
qtTrId("app.needsScript");
//: spoken when a page can be used; %1: its name
//% "%1 ready"
qtTrId("app.pageReady");
//% "Skip to content"
qtTrId("app.skip");
//% "Main"
qtTrId("nav.main");
//% "Home"
qtTrId("nav.home");
//% "Dashboards"
qtTrId("nav.dashboards");
//% "Explore"
qtTrId("nav.explore");
//% "Alerting"
qtTrId("nav.alerting");
//: stands where a node's name would, when the node has none
//% "This node"
qtTrId("status.thisNode");
//% "not responding"
qtTrId("status.noAnswer");
//: %1: "not responding" or "database unavailable", %2: minutes
//% "%1 for %2 min"
qtTrId("status.forMinutes");
//% "last response %1 min ago"
qtTrId("status.lastResponse");
//: %1: milliseconds
//% "%1 ms"
qtTrId("status.ms");
//% "System"
qtTrId("theme.system");
//% "Light"
qtTrId("theme.light");
//% "Dark"
qtTrId("theme.dark");
//% "High contrast"
qtTrId("theme.contrast");
//: spoken; %1: name of the theme
//% "Theme: %1"
qtTrId("theme.now");

// pages that say why there is nothing
//% "Page not found"
qtTrId("notFound.title");
//: %1: path of the address
//% "There is no page at %1. It may have been moved or deleted."
qtTrId("notFound.sentence");
//% "Go to home page"
qtTrId("notFound.home");
//% "No organisation"
qtTrId("outside.title");
//% "Your account is not a member of any organisation. Ask an administrator to add you."
qtTrId("outside.none");
//% "This link leads to an organisation that you are not a member of. Ask its administrator to add you."
qtTrId("outside.foreign");

// frame
//% "Menu"
qtTrId("nav.menu");
//% "Data sources"
qtTrId("nav.datasources");
//% "Theme"
qtTrId("theme.menu");
//% "Account"
qtTrId("account.menu");
//% "Signed in as %1"
qtTrId("account.signedInAs");
//% "Preferences"
qtTrId("account.preferences");
//% "Password"
qtTrId("account.password");
//% "Sessions"
qtTrId("account.sessions");
//% "Sign out"
qtTrId("account.signOut");
//% "Connection lost."
qtTrId("connection.word");
//% "The node is down or the network is unavailable. The data shown may be outdated. The page reconnects automatically."
qtTrId("connection.sentence");
//% "Reconnecting."
qtTrId("connection.busyWord");
//% "The database is unavailable. The data shown may be outdated. The page reconnects automatically."
qtTrId("connection.busy");
//% "Retry now"
qtTrId("connection.try");
//: first word of a banner
//% "Outdated data."
qtTrId("connection.oldWord");
//: %1: a date with its time of the day
//% "The database is unavailable. Dashboard definitions are from %1. You cannot save until it is back."
qtTrId("connection.old");
//% "Outage mode."
qtTrId("outage.word");
//% "The database has been unavailable since %1."
qtTrId("outage.since");
//% "Alerting has been unable to use the database since %1."
qtTrId("outage.alertingSince");
//% "Dashboards, silences and signing in work. Changes to alert rules, notification settings and data sources do not."
qtTrId("outage.alertingOnly");
//% "Dashboards, alerts and silences work. Saving, passwords and history do not."
qtTrId("outage.readsAndSilences");
//% "Dashboards work. Silences and other changes do not."
qtTrId("outage.reads");
//% "This node serves no dashboards until it is back."
qtTrId("outage.noReads");
//% "An operator has authorised this node to serve without a majority of the nodes."
qtTrId("outage.authorised");
//% "%1 sends the notifications."
qtTrId("outage.sender");
//% "This node reaches no other node, and sends only firing alerts."
qtTrId("outage.isolated");
//% "Reconnected to %1"
qtTrId("connection.back");
//% "Up"
qtTrId("state.up");
//% "Cluster"
qtTrId("cluster.title");
//% "Cluster %1"
qtTrId("cluster.titleOf");
//% "Open"
qtTrId("cluster.open");
//% "Nodes"
qtTrId("cluster.nodes");
//% "%1 of %2 nodes up"
qtTrId("cluster.upOf");
//% "Connected node"
qtTrId("cluster.youAreHere");
//% "Data sources"
qtTrId("cluster.sources");
//% "Version"
qtTrId("cluster.version");

// search palette
//% "Search or jump to"
qtTrId("palette.open");
//% "Search or jump to…"
qtTrId("palette.hint");
//% "Results"
qtTrId("palette.results");
//% "Actions"
qtTrId("palette.acts");
//% "Pages"
qtTrId("palette.places");
//% "Dashboards"
qtTrId("palette.dashboards");
//% "Folders"
qtTrId("palette.folders");
//% "Recent"
qtTrId("palette.recent");
//% "Starred"
qtTrId("palette.starred");
//% "Alert history"
qtTrId("palette.history");
//% "Notification policies"
qtTrId("palette.policies");
//% "Mute timings"
qtTrId("palette.muteTimings");
//% "Inhibition rules"
qtTrId("palette.inhibitions");
//% "Recently deleted alert rules"
qtTrId("palette.deletedRules");
//% "Settings"
qtTrId("palette.settings");
//% "New alert rule"
qtTrId("palette.newRule");
//% "New silence"
qtTrId("palette.newSilence");
//% "Alert rules and contact points could not be searched."
qtTrId("palette.incomplete");
//% "No results."
qtTrId("palette.nothing");
//% "%n results"
//~ one %n result
//~ other %n results
qtTrId("palette.found", n);
//% "Theme: %1"
qtTrId("palette.theme");
//% "Use compact lists"
qtTrId("palette.compact");
//% "Use comfortable lists"
qtTrId("palette.comfortable");

// keys
//% "Keyboard"
qtTrId("help.title");
//% "Show keyboard shortcuts"
qtTrId("help.open");
//% "Global"
qtTrId("help.everywhere");
//% "Search actions"
qtTrId("help.acts");
//% "Go to home page"
qtTrId("help.goHome");
//% "Go to dashboards"
qtTrId("help.goDashboards");
//% "Go to Explore"
qtTrId("help.goExplore");
//% "Go to alerting"
qtTrId("help.goAlerting");
//% "Go to preferences"
qtTrId("help.goProfile");
//% "Toggle light and dark theme"
qtTrId("help.theme");
//% "Enable shortcuts without Ctrl or Alt"
qtTrId("help.singleKeys");

// components
//% "Type to search"
qtTrId("choice.search");
//% "Custom value"
qtTrId("choice.custom");
//% "Only this"
qtTrId("choice.only");
//% "No options found."
qtTrId("choice.nothing");
//% "%n more, type to filter"
//~ one %n more, type to filter
//~ other %n more, type to filter
qtTrId("choice.more", n);
//% "%n selected"
//~ one %n selected
//~ other %n selected
qtTrId("choice.count", n);
//% "Done"
qtTrId("choice.done");
//% "Close"
qtTrId("dialog.close");
//% "Cancel"
qtTrId("dialog.cancel");
//% "Type “%1” to confirm"
qtTrId("dialog.typeFirst");
//% "Close message"
qtTrId("toast.close");
//% "Show password"
qtTrId("field.show");
//% "Hide password"
qtTrId("field.hide");
//% "This field is required."
qtTrId("field.missing");
//% "Loading"
qtTrId("states.loading");
//% "Retry"
qtTrId("states.retry");
//% "Details"
qtTrId("states.details");
//% "Response"
qtTrId("states.answer");
//% "Request"
qtTrId("states.requestId");
//% "Name"
qtTrId("table.name");
//% "Folder"
qtTrId("table.folder");
//% "Tags"
qtTrId("table.tags");
//% "Select %1"
qtTrId("table.select");
//% "Select all"
qtTrId("table.selectAll");
//% "+ %1"
qtTrId("tags.more");
//% "Open"
qtTrId("tree.open");
//% "Close"
qtTrId("tree.close");
//% "Star %1"
qtTrId("star.add");
//% "Unstar %1"
qtTrId("star.remove");

// what a failed request is called
//% "No node is responding"
qtTrId("error.unreachable");
//% "The node is down or the network is unavailable. Retry in a moment."
qtTrId("error.unreachableDo");
//% "Service unavailable"
qtTrId("error.busy");
//% "The database or an upstream server is not responding. Retry in a moment."
qtTrId("error.busyDo");
//% "You are signed out"
qtTrId("error.signedOut");
//% "Sign in again to continue."
qtTrId("error.signedOutDo");
//% "Permission denied"
qtTrId("error.forbidden");
//% "You do not have permission for this. An administrator can grant it."
qtTrId("error.forbiddenDo");
//% "Not found"
qtTrId("error.missing");
//% "It may have been moved or deleted."
qtTrId("error.missingDo");
//% "Someone else changed this"
qtTrId("error.conflict");
//% "The form will show their changes, so that you can check them before you go on. Yours stay, except in fields that both of you changed."
qtTrId("form.mergeEffect");
//% "Show their changes"
qtTrId("form.merge");
//% "Too many requests"
qtTrId("error.throttled");
//% "Wait %1 s, then retry."
qtTrId("error.throttledFor");
//% "Wait a moment, then retry."
qtTrId("error.throttledDo");
//% "Request rejected"
qtTrId("error.refused");
//% "The origin %1 is not allowed to make changes. Open the URL in [server] root_url, or add this origin to [security] csrf_trusted_origins."
qtTrId("error.otherAddress");
//% "Unexpected response"
qtTrId("error.malformed");
//% "The node may run a different version than this page. Reload the page."
qtTrId("error.malformedDo");
//% "Internal server error"
qtTrId("error.broken");
//% "Retry. If the error persists, give the request ID below to an administrator."
qtTrId("error.brokenDo");

// frame, spoken names
//% "Connection"
qtTrId("connection.label");
//% "Messages"
qtTrId("toast.label");

// more
//% "database unavailable"
qtTrId("status.waits");

// pages that a role may not use
//% "You need the Editor role to import dashboards. An administrator can grant it."
qtTrId("import.notPermitted");
//% "You need the Admin role to add data sources. An administrator can grant it."
qtTrId("datasources.notPermitted");
//% "The Alertmanager is unavailable"
qtTrId("error.alertmanager");
//% "Panels could not be searched."
qtTrId("palette.panelsFailed");
//% "Panels"
qtTrId("palette.panels");
//% "Panel titles"
qtTrId("browse.panelTitles");
//% "The panel uses the time zone %1, and Explore %2. Dates in the query and daily steps can differ."
qtTrId("explore.otherZone");
//% "Nothing at the top level"
qtTrId("browse.noneAtTop");
//% "What is shared with you is in subfolders. Choose one in the folder tree, or search."
qtTrId("browse.noneAtTopDo");
//% "The node's own identity"
qtTrId("sigv4.nodeIdentity");
