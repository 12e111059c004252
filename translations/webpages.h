// Ids and English texts of the pages for content, sources and preferences; the notation is explained in web.h.

// home
//: heading over what a new installation needs next
//% "Getting started"
qtTrId("start.title");
//% "Hide"
qtTrId("start.hide");
//% "View a live dashboard"
qtTrId("start.look");
//% "The bundled dashboard shows this server’s own metrics and needs no setup."
qtTrId("start.lookText");
//% "Open “This cluster”"
qtTrId("start.lookDo");
//% "Connect your data"
qtTrId("start.connect");
//% "Enter the URL of your Prometheus, Loki, database or other data source. The connection is tested immediately."
qtTrId("start.connectText");
//% "Import your dashboards"
qtTrId("start.bring");
//% "Import existing dashboards as JSON. A preview lists anything that is not supported."
qtTrId("start.bringText");
//% "Import a dashboard"
qtTrId("start.bringDo");
//% "Needs attention"
qtTrId("home.attention");
//% "Nothing needs attention."
qtTrId("home.quiet");
//% "Data source “%1” is failing"
qtTrId("home.sourceDown");
//% "Data source “%1” works, but not all of its servers do"
qtTrId("home.sourcePartlyDown");
//% "%n alert rule(s) firing"
//~ one %n alert rule is firing
//~ other %n alert rules are firing
qtTrId("home.firing", n);
//% "The cluster is not healthy"
qtTrId("home.clusterProblem");
//% "The current status is unknown"
qtTrId("home.statusUnknown");
//% "Undelivered notifications: %1"
qtTrId("home.undelivered");
//% "Recent dashboards"
qtTrId("home.recent");
//% "Dashboards"
qtTrId("home.dashboards");
//% "All dashboards"
qtTrId("home.all");
//% "Last viewed"
qtTrId("home.opened");
//% "Starred"
qtTrId("home.starred");
//% "Star a dashboard to find it here."
qtTrId("home.noStars");
//% "No dashboards yet"
qtTrId("home.none");
//% "Import one from a file, or add a data source first."
qtTrId("home.noneEditor");
//% "There are no dashboards that you have permission to view."
qtTrId("home.noneViewer");

// dashboards and folders
//% "Dashboards"
qtTrId("browse.root");
//% "Folders"
qtTrId("browse.folders");
//% "Breadcrumbs"
qtTrId("browse.crumbs");
//% "Import"
qtTrId("browse.import");
//% "New folder"
qtTrId("browse.newFolder");
//% "Parent folder"
qtTrId("browse.parent");
//% "Create folder"
qtTrId("browse.create");
//% "Created %1"
qtTrId("browse.created");
//% "Folder actions"
qtTrId("browse.folderMenu");
//% "Rename…"
qtTrId("browse.rename");
//% "Rename folder"
qtTrId("browse.renameTitle");
//% "Rename"
qtTrId("browse.renameAct");
//% "Renamed to %1"
qtTrId("browse.renamed");
//% "Enter a folder name."
qtTrId("browse.nameMissing");
//% "Move…"
qtTrId("browse.move");
//% "Move %n items"
//~ one Move %n item
//~ other Move %n items
qtTrId("browse.moveTitle", n);
//% "Move %1"
qtTrId("browse.moveFolder");
//% "To: %1"
qtTrId("browse.moveTo");
//% "Choose a folder first"
qtTrId("browse.chooseFolder");
//% "%1 and %2 more"
qtTrId("browse.andMore");
//% "The move widens access"
qtTrId("browse.moreAccess");
//% "Accounts that gain access: %1."
qtTrId("browse.gain");
//% "Accounts with a higher permission: %1."
qtTrId("browse.raised");
//% "Anonymous visitors gain access."
qtTrId("browse.gainAnonymous");
//% "Nobody gains access."
qtTrId("browse.noGain");
//% "Who gains access is unknown"
qtTrId("browse.gainUnknown");
//% "Move here"
qtTrId("browse.moveHere");
//% "Moved to %1"
qtTrId("browse.moveMessage");
//% "Moved %n items to %1"
//~ one Moved %n item to %1
//~ other Moved %n items to %1
qtTrId("browse.moved", n);
//% "Delete"
qtTrId("browse.delete");
//% "Delete…"
qtTrId("browse.deleteAsk");
//% "Delete folder…"
qtTrId("browse.deleteFolder");
//% "Delete folder %1"
qtTrId("browse.deleteFolderTitle");
//% "Delete dashboard %1"
qtTrId("browse.deleteDashboardTitle");
//% "Delete %n items"
//~ one Delete %n item
//~ other Delete %n items
qtTrId("browse.deleteTitle", n);
//% "Deleted dashboards can be restored from Recently deleted for 30 days."
qtTrId("browse.deleteEffect");
//% "Everything in the folders is deleted too. You can restore it from Recently deleted for 30 days."
qtTrId("browse.deleteEffectFolders");
//% "Deleted %n items"
//~ one Deleted %n item
//~ other Deleted %n items
qtTrId("browse.deleted", n);
//% "%n items were not changed. The first is %1. %2"
//~ one %n item was not changed: %1. %2
//~ other %n items were not changed. The first is %1. %2
qtTrId("browse.someFailed", n);
//% "Actions for the selected items"
qtTrId("browse.bulk");
//% "%n selected"
//~ one %n selected
//~ other %n selected
qtTrId("browse.selected", n);
//% "Clear selection"
qtTrId("browse.unselect");
//% "Search here"
qtTrId("browse.search");
//% "Search all dashboards"
qtTrId("browse.searchAll");
//% "Search in %1"
qtTrId("browse.searchIn");
//% "Clear the search"
qtTrId("browse.clear");
//% "Clear filters"
qtTrId("browse.clearFilter");
//% "Nothing found"
qtTrId("browse.noneFound");
//% "No title or tag matches. Shorten the search or remove a filter."
qtTrId("browse.noneFoundDo");
//% "This folder is empty"
qtTrId("browse.emptyFolder");
//% "%1, %n items"
//~ one %1, %n item
//~ other %1, %n items
qtTrId("browse.said", n);

// a new dashboard
//% "New dashboard"
qtTrId("newDashboard.title");
//% "Name and folder"
qtTrId("newDashboard.about");
//% "Create dashboard"
qtTrId("newDashboard.create");
//% "Not created."
qtTrId("newDashboard.failed");
//% "The dashboard starts with the panel that you added."
qtTrId("newDashboard.panels");
//% "You need the Editor role to create dashboards."
qtTrId("newDashboard.notPermitted");

// data sources
//% "Add data source"
qtTrId("datasources.add");
//% "Add and test"
qtTrId("datasources.addTest");
//% "Save and test"
qtTrId("datasources.saveTest");
//% "Saved %1"
qtTrId("datasources.saved");
//% "Test"
qtTrId("datasources.test");
//% "Warning."
qtTrId("datasources.warningWord");
//% "Type"
qtTrId("datasources.kind");
//% "Search types"
qtTrId("datasources.searchKinds");
//% "SQL databases"
qtTrId("datasources.sqlKinds");
//% "Cloud services"
qtTrId("datasources.cloudKinds");
//% "Other types"
qtTrId("datasources.otherKinds");
//% "Links from exemplars"
qtTrId("links.fromExemplars");
//% "Links from logs"
qtTrId("links.fromLogs");
//% "Link from spans to logs"
qtTrId("links.spansToLogs");
//% "Links from spans to metrics"
qtTrId("links.spansToMetrics");
//% "Link text"
qtTrId("links.text");
//% "Query or URL"
qtTrId("links.queryOrUrl");
//% "Label with the trace ID"
qtTrId("links.traceLabel");
//% "Match against"
qtTrId("links.findIn");
//% "Log line"
qtTrId("links.inLine");
//% "Label name"
qtTrId("links.inLabel");
//% "Name in the query"
qtTrId("links.tagInQuery");
//% "Add tag"
qtTrId("links.addTag");
//% "Without tags, the link uses cluster, hostname, namespace, pod, service.name and service.namespace."
qtTrId("links.tagsHelp");
//% "Shift the start"
qtTrId("links.shiftStart");
//% "Shift the end"
qtTrId("links.shiftEnd");
//% "Filter by trace ID"
qtTrId("links.filterByTrace");
//% "Filter by span ID"
qtTrId("links.filterBySpan");
//% "Use a custom query"
qtTrId("links.customQuery");
//% "Example log line"
qtTrId("links.exampleLine");
//% "Preview with example values"
qtTrId("links.preview");
//% "The data source %1 does not exist. Choose another one."
qtTrId("links.noSource");
//% "Choose a data source, or enter a URL that starts with http, https or a slash."
qtTrId("links.noTarget");
//% "The regular expression finds nothing in the example. Put the value in parentheses."
qtTrId("links.noMatch");
//% "The regular expression matches no label name in the example. Write labels there as name=value."
qtTrId("links.noLabel");
//% "URL"
qtTrId("datasources.url");
//% "The server connects to this address, not your browser."
qtTrId("datasources.urlHelp");
//% "Expected a URL such as http://localhost:9090."
qtTrId("datasources.urlExpected");
//% "Editable"
qtTrId("datasources.editable");
//% "Only in its provisioning file"
qtTrId("datasources.editableInFile");
//% "Yes"
qtTrId("datasources.editableHere");
//% "Default"
qtTrId("datasources.default");
//% "Default"
qtTrId("datasources.isDefault");
//% "Dashboards and alert rules get their data from data sources."
qtTrId("datasources.noneDo");
//% "Connection"
qtTrId("datasources.connection");
//% "Authentication"
qtTrId("datasources.credentials");
//% "Basic authentication"
qtTrId("datasources.basicAuth");
//% "A password is stored. Leave this empty to keep it."
qtTrId("datasources.passwordKept");
//% "Skip TLS verify"
qtTrId("datasources.skipTls");
//% "Database"
qtTrId("datasources.database");
//% "Organisation"
qtTrId("datasources.organization");
//% "Stored. Leave this empty to keep it."
qtTrId("datasources.valueKept");
//% "An address points to another server. Enter this value again."
qtTrId("datasources.again");
//% "Header"
qtTrId("datasources.header");
//% "Value"
qtTrId("datasources.headerValue");
//% "Expected a header name, such as X-Scope-OrgID."
qtTrId("datasources.headerExpected");
//% "Add a header"
qtTrId("datasources.addHeader");
//% "Remove the header %1"
qtTrId("datasources.removeHeader");
//% "Bearer token"
qtTrId("datasources.bearer");
//% "Add a bearer token"
qtTrId("datasources.addBearer");
//% "Use a custom CA certificate"
qtTrId("datasources.withCa");
//% "CA certificate"
qtTrId("datasources.caCertificate");
//% "TLS client authentication"
qtTrId("datasources.withClient");
//% "Client certificate"
qtTrId("datasources.clientCertificate");
//% "Client key"
qtTrId("datasources.clientKey");
//% "TLS server name"
qtTrId("datasources.serverName");
//% "Expected PEM text, which has a line that starts with -----BEGIN."
qtTrId("datasources.pemExpected");
//% "Expected a duration like 15s or 1m."
qtTrId("datasources.intervalExpected");
//% "Correct the marked fields."
qtTrId("datasources.mend");
//% "The data source is working."
qtTrId("datasources.works");
//% "Explore this data source"
qtTrId("datasources.explore");
//% "Build a dashboard"
qtTrId("datasources.build");
//% "Test passed."
qtTrId("datasources.worksWord");
//% "Test failed."
qtTrId("datasources.failsWord");
//% "Nothing was changed."
qtTrId("datasources.unchangedWord");
//% "Rename %1"
qtTrId("datasources.renameTitle");
//% "With the new name, these would use or offer other data sources."
qtTrId("datasources.renameEffect");
//% "Read-only."
qtTrId("datasources.readOnlyWord");
//% "This data source is provisioned from a file. Change it there."
qtTrId("datasources.readOnly");
//% "This version cannot query data sources of this type."
qtTrId("datasources.unknownKind");
//% "Delete…"
qtTrId("datasources.deleteAsk");
//% "Delete %1"
qtTrId("datasources.deleteTitle");
//% "Panels that query it will show an error, and variables will select another one. The data itself is not deleted."
qtTrId("datasources.deleteEffect");
//% "Deleted %1"
qtTrId("datasources.deleted");

// preferences
//% "In this browser"
qtTrId("preferences.here");
//% "In all browsers"
qtTrId("preferences.everywhere");
//% "List density"
qtTrId("preferences.density");
//% "Dashboards are always compact."
qtTrId("preferences.densityHelp");
//% "Comfortable"
qtTrId("preferences.comfortable");
//% "Compact"
qtTrId("preferences.compact");
//% "Default theme"
qtTrId("preferences.theme");
//% "A theme that you choose in a browser overrides this default there."
qtTrId("preferences.themeHelp");
//% "Time zone"
qtTrId("preferences.zone");
//% "Browser default"
qtTrId("preferences.zoneBrowser");
//% "Week start"
qtTrId("preferences.week");
//% "Default (Monday)"
qtTrId("preferences.weekDefault");
//% "Monday"
qtTrId("preferences.monday");
//% "Saturday"
qtTrId("preferences.saturday");
//% "Sunday"
qtTrId("preferences.sunday");
//% "Home"
qtTrId("preferences.home");
//% "Language"
qtTrId("preferences.language");
//% "Applies to pages and e-mails. Content such as dashboard titles is not translated."
qtTrId("preferences.languageHelp");
//% "Save"
qtTrId("preferences.save");
//% "Preferences saved"
qtTrId("preferences.saved");
//% "Current password"
qtTrId("password.old");
//% "New password"
qtTrId("password.new");
//% "Enter a password of at least %1 characters."
qtTrId("password.tooShort");
//% "Changing the password signs you out of your other sessions."
qtTrId("password.help");
//% "Change password"
qtTrId("password.change");
//% "Password changed"
qtTrId("password.changed");
//% "The current password is incorrect."
qtTrId("password.wrongOld");
//% "Device"
qtTrId("sessions.device");
//% "%1 on %2"
qtTrId("sessions.browserOn");
//% "Unknown device"
qtTrId("sessions.unknownDevice");
//% "This session"
qtTrId("sessions.this");
//% "IP address"
qtTrId("sessions.address");
//% "Last seen"
qtTrId("sessions.seen");
//% "Signed in"
qtTrId("sessions.created");
//% "Revoke session"
qtTrId("sessions.end");
//% "Revoke the session of %1"
qtTrId("sessions.endTitle");
//% "Revoke %n other sessions"
//~ one Revoke %n other session
//~ other Revoke %n other sessions
qtTrId("sessions.endAllTitle", n);
//% "Anyone who uses it must sign in again."
qtTrId("sessions.endEffect");
//% "Revoke all others…"
qtTrId("sessions.endOthers");

// import
//% "Source"
qtTrId("import.source");
//% "File"
qtTrId("import.file");
//% "JSON or YAML, classic or schema v2. Or drop a file on this page."
qtTrId("import.fileHelp");
//% "Or enter a grafana.com dashboard ID or URL"
qtTrId("import.byId");
//% "Expected an ID such as 1860, or the URL of a dashboard on grafana.com."
qtTrId("import.idExpected");
//% "Load"
qtTrId("import.load");
//% "The dashboard is loaded, but is too long to show here."
qtTrId("import.notShown");
//% "Or paste the dashboard JSON"
qtTrId("import.paste");
//% "This is not valid JSON: %1"
qtTrId("import.notJson");
//% "Not a valid dashboard: it has neither panels nor a title."
qtTrId("import.notDashboard");
//% "Could not read the dashboard: %1"
qtTrId("import.unreadable");
//% "The file is larger than 16 MiB."
qtTrId("import.tooLarge");
//% "Import preview"
qtTrId("import.report");
//% "All %n panels and their features are supported."
//~ one The panel and its features are supported.
//~ other All %n panels and their features are supported.
qtTrId("import.allFine", n);
//% "%n of %1 panels are not supported. Their data is shown as a table."
//~ one %n of %1 panels is not supported. Its data is shown as a table.
//~ other %n of %1 panels are not supported. Their data is shown as a table.
qtTrId("import.panelsLost", n);
//% "All panels can be shown, but some of their features are not supported."
qtTrId("import.partsLost");
//% "Panels"
qtTrId("import.panels");
//% "Data sources"
qtTrId("import.datasources");
//% "Variables"
qtTrId("import.variables");
//% "Transformations"
qtTrId("import.transformations");
//% "not supported"
qtTrId("import.unsupported");
//% "Options"
qtTrId("import.target");
//% "Title"
qtTrId("import.title");
//% "Choose a data source"
qtTrId("import.choose");
//% "No data source of type %1"
qtTrId("import.noSource");
//% "The data source “%1” does not exist. %n panels will show no data until you choose another."
//~ one The data source “%1” does not exist. %n panel will show no data until you choose another.
//~ other The data source “%1” does not exist. %n panels will show no data until you choose another.
qtTrId("import.sourceLacks", n);
//% "The file is not valid UTF-8, and may use a code page such as Windows-1252. Save it as UTF-8."
qtTrId("import.encoding");
//% "Choose a value for %1 first."
qtTrId("import.inputMissing");
//% "Overwrite the existing dashboard “%1”"
qtTrId("import.overwrite");
//% "The import creates a copy with a new UID."
qtTrId("import.asCopy");
//% "“%1” in %2 has the same UID as this file."
qtTrId("import.sameUid");
//% "Import"
qtTrId("import.run");
//% "Imported %1"
qtTrId("import.done");
//% "Not imported."
qtTrId("import.failed");

// explore
//% "You need the Editor role to use Explore. An administrator can grant it."
qtTrId("explore.notPermitted");
//% "Data source"
qtTrId("explore.source");
//% "Expected a start time before the end, such as now-6h."
qtTrId("explore.rangeExpected");
//% "Zoom out"
qtTrId("explore.zoomOut");
//% "Query"
qtTrId("explore.query");
//% "Run"
qtTrId("explore.run");
//% "Result"
qtTrId("explore.answer");
//% "Show as"
qtTrId("explore.view");
//% "Graph"
qtTrId("explore.graph");
//% "Table"
qtTrId("explore.table");
//% "Graph and table"
qtTrId("explore.graphAndTable");
//% "%n series"
//~ one %n series
//~ other %n series
qtTrId("explore.answered", n);
//% "No query to run"
qtTrId("explore.ask");
//% "Write or build a query, then run it."
qtTrId("explore.askDo");
//% "No data in this range"
qtTrId("explore.nothing");
//% "The query returned no values. Choose a longer time range or other labels."
qtTrId("explore.nothingDo");

// explore, refused
//% "You can import without it, and choose a data source on the dashboard later."
qtTrId("import.sourceLater");
