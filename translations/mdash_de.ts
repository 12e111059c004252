<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name></name>
    <message id="app.name">
        <source>Metrics Dashboard</source>
        <translation>Metrics Dashboard</translation>
    </message>
    <message id="app.documentTitle">
        <source>%1 – Metrics Dashboard</source>
        <extracomment>%1: name of the page, in the browser&apos;s tab</extracomment>
        <translation>%1 – Metrics Dashboard</translation>
    </message>
    <message id="app.needsScript">
        <source>This page needs JavaScript. Allow it for this address and load the page again.</source>
        <translation>Diese Seite braucht JavaScript. Erlauben Sie es für diese Adresse und laden Sie die Seite neu.</translation>
    </message>
    <message id="app.pageReady">
        <source>%1 ready</source>
        <extracomment>spoken when a page can be used; %1: its name</extracomment>
        <translation>%1 bereit</translation>
    </message>
    <message id="app.skip">
        <source>Skip to content</source>
        <translation>Zum Inhalt springen</translation>
    </message>
    <message id="nav.main">
        <source>Main</source>
        <translation>Hauptnavigation</translation>
    </message>
    <message id="nav.home">
        <source>Home</source>
        <translation>Start</translation>
    </message>
    <message id="nav.dashboards">
        <source>Dashboards</source>
        <translation>Dashboards</translation>
    </message>
    <message id="nav.explore">
        <source>Explore</source>
        <translation>Explore</translation>
    </message>
    <message id="nav.alerting">
        <source>Alerting</source>
        <translation>Alarmierung</translation>
    </message>
    <message id="status.thisNode">
        <source>This node</source>
        <extracomment>stands where a node&apos;s name would, when the node has none</extracomment>
        <translation>Dieser Knoten</translation>
    </message>
    <message id="status.noAnswer">
        <source>does not answer</source>
        <translation>antwortet nicht</translation>
    </message>
    <message id="status.ms">
        <source>%1 ms</source>
        <extracomment>%1: milliseconds</extracomment>
        <translation>%1 ms</translation>
    </message>
    <message id="theme.system">
        <source>System</source>
        <translation>System</translation>
    </message>
    <message id="theme.light">
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message id="theme.dark">
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message id="theme.contrast">
        <source>High contrast</source>
        <translation>Hoher Kontrast</translation>
    </message>
    <message id="theme.now">
        <source>Theme: %1</source>
        <extracomment>spoken; %1: name of the theme</extracomment>
        <translation>Design: %1</translation>
    </message>
    <message id="notFound.title">
        <source>No such page</source>
        <translation>Diese Seite gibt es nicht</translation>
    </message>
    <message id="notFound.sentence">
        <source>Nothing is at %1. It may have been moved or deleted.</source>
        <extracomment>%1: path of the address</extracomment>
        <translation>Unter %1 ist nichts zu finden. Vielleicht wurde es verschoben oder gelöscht.</translation>
    </message>
    <message id="notFound.home">
        <source>Go home</source>
        <translation>Zur Startseite</translation>
    </message>
    <message id="nav.menu">
        <source>Menu</source>
        <translation>Menü</translation>
    </message>
    <message id="nav.datasources">
        <source>Data sources</source>
        <translation>Datenquellen</translation>
    </message>
    <message id="theme.menu">
        <source>Theme</source>
        <translation>Design</translation>
    </message>
    <message id="account.menu">
        <source>Account</source>
        <translation>Konto</translation>
    </message>
    <message id="account.signedInAs">
        <source>Signed in as %1</source>
        <translation>Angemeldet als %1</translation>
    </message>
    <message id="account.preferences">
        <source>Preferences</source>
        <translation>Einstellungen</translation>
    </message>
    <message id="account.password">
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message id="account.sessions">
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message id="account.signOut">
        <source>Sign out</source>
        <translation>Abmelden</translation>
    </message>
    <message id="connection.word">
        <source>No answer.</source>
        <translation>Keine Antwort.</translation>
    </message>
    <message id="connection.sentence">
        <source>The node has gone away or the network is cut. What you see stays, and the page goes on by itself.</source>
        <translation>Der Knoten ist weg oder das Netz ist unterbrochen. Was Sie sehen, bleibt stehen, und die Seite macht von selbst weiter.</translation>
    </message>
    <message id="connection.busyWord">
        <source>Waiting.</source>
        <translation>Warten.</translation>
    </message>
    <message id="connection.busy">
        <source>The node cannot reach its database. What you see stays, and the page goes on by itself.</source>
        <translation>Der Knoten erreicht seine Datenbank nicht. Was Sie sehen, bleibt stehen, und die Seite macht von selbst weiter.</translation>
    </message>
    <message id="connection.try">
        <source>Try now</source>
        <translation>Jetzt versuchen</translation>
    </message>
    <message id="connection.oldWord">
        <source>Old data.</source>
        <extracomment>first word of a banner</extracomment>
        <translation>Alte Daten.</translation>
    </message>
    <message id="connection.old">
        <source>The database does not answer. Dashboards are shown as they were at %1; saving waits until it is back.</source>
        <extracomment>%1: a date with its time of the day</extracomment>
        <translation>Die Datenbank antwortet nicht. Dashboards zeigen den Stand vom %1; das Speichern wartet, bis sie wieder da ist.</translation>
    </message>
    <message id="connection.back">
        <source>%1 answers again</source>
        <translation>%1 antwortet wieder</translation>
    </message>
    <message id="state.up">
        <source>Up</source>
        <translation>In Betrieb</translation>
    </message>
    <message id="state.down">
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message id="cluster.title">
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message id="cluster.titleOf">
        <source>Cluster %1</source>
        <translation>Cluster %1</translation>
    </message>
    <message id="cluster.open">
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message id="cluster.nodes">
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message id="cluster.upOf">
        <source>%1 of %2 nodes up</source>
        <translation>%1 von %2 Knoten in Betrieb</translation>
    </message>
    <message id="cluster.youAreHere">
        <source>Answering node</source>
        <translation>Antwortender Knoten</translation>
    </message>
    <message id="cluster.sources">
        <source>Data sources</source>
        <translation>Datenquellen</translation>
    </message>
    <message id="cluster.version">
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message id="palette.open">
        <source>Search or jump to</source>
        <translation>Suchen oder springen</translation>
    </message>
    <message id="palette.hint">
        <source>Search or jump to…</source>
        <translation>Suchen…</translation>
    </message>
    <message id="palette.results">
        <source>Results</source>
        <translation>Ergebnisse</translation>
    </message>
    <message id="palette.acts">
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
    <message id="palette.places">
        <source>Places</source>
        <translation>Orte</translation>
    </message>
    <message id="palette.dashboards">
        <source>Dashboards</source>
        <translation>Dashboards</translation>
    </message>
    <message id="palette.folders">
        <source>Folders</source>
        <translation>Ordner</translation>
    </message>
    <message id="palette.recent">
        <source>Recent</source>
        <translation>Zuletzt verwendet</translation>
    </message>
    <message id="palette.starred">
        <source>Starred</source>
        <translation>Favoriten</translation>
    </message>
    <message id="palette.nothing">
        <source>Nothing has these letters.</source>
        <translation>Nichts enthält diese Zeichen.</translation>
    </message>
    <message id="palette.found" numerus="yes">
        <source>%n results</source>
        <translation>
            <numerusform>%n Ergebnis</numerusform>
            <numerusform>%n Ergebnisse</numerusform>
        </translation>
        <extra-one>%n result</extra-one>
        <extra-other>%n results</extra-other>
    </message>
    <message id="palette.theme">
        <source>Theme: %1</source>
        <translation>Design: %1</translation>
    </message>
    <message id="palette.compact">
        <source>Make lists compact</source>
        <translation>Listen kompakt darstellen</translation>
    </message>
    <message id="palette.comfortable">
        <source>Make lists comfortable</source>
        <translation>Listen luftig darstellen</translation>
    </message>
    <message id="help.title">
        <source>Keyboard</source>
        <translation>Tastatur</translation>
    </message>
    <message id="help.open">
        <source>Show the keys</source>
        <translation>Tastenkürzel anzeigen</translation>
    </message>
    <message id="help.everywhere">
        <source>Everywhere</source>
        <translation>Überall</translation>
    </message>
    <message id="help.acts">
        <source>Search actions</source>
        <translation>Aktionen suchen</translation>
    </message>
    <message id="help.goHome">
        <source>Go home</source>
        <translation>Zur Startseite</translation>
    </message>
    <message id="help.goDashboards">
        <source>Go to dashboards</source>
        <translation>Zu den Dashboards</translation>
    </message>
    <message id="help.goExplore">
        <source>Go to explore</source>
        <translation>Zu Explore</translation>
    </message>
    <message id="help.goAlerting">
        <source>Go to alerting</source>
        <translation>Zur Alarmierung</translation>
    </message>
    <message id="help.goProfile">
        <source>Go to preferences</source>
        <translation>Zu den Einstellungen</translation>
    </message>
    <message id="help.theme">
        <source>Change between light and dark</source>
        <translation>Zwischen Hell und Dunkel wechseln</translation>
    </message>
    <message id="help.singleKeys">
        <source>Use keys without Ctrl or Alt</source>
        <translation>Tastenkürzel ohne Strg oder Alt verwenden</translation>
    </message>
    <message id="choice.search">
        <source>Type to search</source>
        <translation>Zum Suchen tippen</translation>
    </message>
    <message id="choice.only">
        <source>Only this</source>
        <translation>Nur dies</translation>
    </message>
    <message id="choice.nothing">
        <source>Nothing has these letters.</source>
        <translation>Nichts enthält diese Zeichen.</translation>
    </message>
    <message id="choice.more" numerus="yes">
        <source>%n more, type to narrow</source>
        <translation>
            <numerusform>%n weiterer, zum Eingrenzen tippen</numerusform>
            <numerusform>%n weitere, zum Eingrenzen tippen</numerusform>
        </translation>
        <extra-one>%n more, type to narrow</extra-one>
        <extra-other>%n more, type to narrow</extra-other>
    </message>
    <message id="choice.count" numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>%n ausgewählt</numerusform>
            <numerusform>%n ausgewählt</numerusform>
        </translation>
        <extra-one>%n selected</extra-one>
        <extra-other>%n selected</extra-other>
    </message>
    <message id="choice.done">
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message id="dialog.close">
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message id="dialog.cancel">
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message id="dialog.typeFirst">
        <source>Type “%1” to go on</source>
        <translation>Geben Sie „%1“ ein, um fortzufahren</translation>
    </message>
    <message id="toast.close">
        <source>Close message</source>
        <translation>Meldung schließen</translation>
    </message>
    <message id="field.show">
        <source>Show password</source>
        <translation>Passwort anzeigen</translation>
    </message>
    <message id="field.hide">
        <source>Hide password</source>
        <translation>Passwort verbergen</translation>
    </message>
    <message id="field.missing">
        <source>Something is expected here.</source>
        <translation>Hier wird eine Eingabe erwartet.</translation>
    </message>
    <message id="states.loading">
        <source>Loading</source>
        <translation>Wird geladen</translation>
    </message>
    <message id="states.retry">
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message id="states.details">
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message id="states.answer">
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message id="states.requestId">
        <source>Request</source>
        <translation>Anfrage</translation>
    </message>
    <message id="table.name">
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message id="table.folder">
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message id="table.tags">
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message id="table.select">
        <source>Select %1</source>
        <translation>%1 auswählen</translation>
    </message>
    <message id="table.selectAll">
        <source>Select all</source>
        <translation>Alle auswählen</translation>
    </message>
    <message id="tags.more">
        <source>+ %1</source>
        <translation>+ %1</translation>
    </message>
    <message id="tree.open">
        <source>Open</source>
        <translation>Aufklappen</translation>
    </message>
    <message id="tree.close">
        <source>Close</source>
        <translation>Zuklappen</translation>
    </message>
    <message id="star.add">
        <source>Star %1</source>
        <translation>%1 zu den Favoriten hinzufügen</translation>
    </message>
    <message id="star.remove">
        <source>Remove the star of %1</source>
        <translation>%1 aus den Favoriten entfernen</translation>
    </message>
    <message id="error.unreachable">
        <source>No node answers</source>
        <translation>Kein Knoten antwortet</translation>
    </message>
    <message id="error.unreachableDo">
        <source>The node has gone away or the network is cut. Retry in a moment.</source>
        <translation>Der Knoten ist weg oder das Netz ist unterbrochen. Versuchen Sie es gleich noch einmal.</translation>
    </message>
    <message id="error.busy">
        <source>The node cannot serve this now</source>
        <translation>Der Knoten kann das gerade nicht liefern</translation>
    </message>
    <message id="error.busyDo">
        <source>Its database or a server behind it does not answer. Retry in a moment.</source>
        <translation>Seine Datenbank oder ein Server dahinter antwortet nicht. Versuchen Sie es gleich noch einmal.</translation>
    </message>
    <message id="error.signedOut">
        <source>You are signed out</source>
        <translation>Sie sind abgemeldet</translation>
    </message>
    <message id="error.signedOutDo">
        <source>Sign in again to go on.</source>
        <translation>Melden Sie sich erneut an, um fortzufahren.</translation>
    </message>
    <message id="error.forbidden">
        <source>You may not see this</source>
        <translation>Sie dürfen das nicht sehen</translation>
    </message>
    <message id="error.forbiddenDo">
        <source>Your role has no right to it. An administrator can grant it.</source>
        <translation>Ihrer Rolle fehlt das Recht dazu. Ein Administrator kann es vergeben.</translation>
    </message>
    <message id="error.missing">
        <source>This does not exist</source>
        <translation>Das gibt es nicht</translation>
    </message>
    <message id="error.missingDo">
        <source>It may have been moved or deleted.</source>
        <translation>Vielleicht wurde es verschoben oder gelöscht.</translation>
    </message>
    <message id="error.conflict">
        <source>Somebody else changed this</source>
        <translation>Jemand anderes hat das geändert</translation>
    </message>
    <message id="error.throttled">
        <source>Too many requests</source>
        <translation>Zu viele Anfragen</translation>
    </message>
    <message id="error.throttledFor">
        <source>Wait %1 s, then retry.</source>
        <translation>Warten Sie %1 s und versuchen Sie es dann erneut.</translation>
    </message>
    <message id="error.throttledDo">
        <source>Wait a moment, then retry.</source>
        <translation>Warten Sie einen Moment und versuchen Sie es dann erneut.</translation>
    </message>
    <message id="error.refused">
        <source>The node refused this</source>
        <translation>Der Knoten hat das abgelehnt</translation>
    </message>
    <message id="error.otherAddress">
        <source>It takes changes only from its own address, not from %1. Open the address of [server] root_url, or name this one in [security] csrf_trusted_origins.</source>
        <translation>Er nimmt Änderungen nur von seiner eigenen Adresse an, nicht von %1. Öffnen Sie die Adresse aus [server] root_url oder tragen Sie diese in [security] csrf_trusted_origins ein.</translation>
    </message>
    <message id="error.malformed">
        <source>The answer was not understood</source>
        <translation>Die Antwort war nicht verständlich</translation>
    </message>
    <message id="error.malformedDo">
        <source>The node may be of another release than this page. Load the page again.</source>
        <translation>Der Knoten hat vielleicht ein anderes Release als diese Seite. Laden Sie die Seite neu.</translation>
    </message>
    <message id="error.broken">
        <source>Something failed in the node</source>
        <translation>Im Knoten ist etwas fehlgeschlagen</translation>
    </message>
    <message id="error.brokenDo">
        <source>Retry. If it stays, give the request number below to an administrator.</source>
        <translation>Versuchen Sie es erneut. Bleibt der Fehler, nennen Sie einem Administrator die Nummer der Anfrage unten.</translation>
    </message>
    <message id="connection.label">
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message id="toast.label">
        <source>Messages</source>
        <translation>Meldungen</translation>
    </message>
    <message id="status.waits">
        <source>waits for its database</source>
        <translation>wartet auf seine Datenbank</translation>
    </message>
    <message id="import.notPermitted">
        <source>Importing needs the role Editor. An administrator can grant it.</source>
        <translation>Zum Importieren ist die Rolle Bearbeiter nötig. Ein Administrator kann sie vergeben.</translation>
    </message>
    <message id="datasources.notPermitted">
        <source>Adding data sources needs the role Admin. An administrator can grant it.</source>
        <translation>Zum Hinzufügen von Datenquellen ist die Rolle Admin nötig. Ein Administrator kann sie vergeben.</translation>
    </message>
    <message id="account.switchOrganisation">
        <source>Switch organisation</source>
        <translation>Organisation wechseln</translation>
    </message>
    <message id="role.viewer">
        <source>Viewer</source>
        <translation>Betrachter</translation>
    </message>
    <message id="role.editor">
        <source>Editor</source>
        <translation>Bearbeiter</translation>
    </message>
    <message id="role.admin">
        <source>Admin</source>
        <translation>Admin</translation>
    </message>
    <message id="role.none">
        <source>No role</source>
        <translation>Keine Rolle</translation>
    </message>
    <message id="admin.role">
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message id="admin.roleHelp">
        <source>Viewers look, editors also make dashboards and alerts, admins also keep people and data sources.</source>
        <translation>Betrachter sehen zu, Bearbeiter erstellen auch Dashboards und Alarme, Admins verwalten auch Personen und Datenquellen.</translation>
    </message>
    <message id="admin.never">
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message id="admin.login">
        <source>User name</source>
        <translation>Benutzername</translation>
    </message>
    <message id="admin.disabled">
        <source>Disabled</source>
        <translation>Deaktiviert</translation>
    </message>
    <message id="admin.email">
        <source>E-mail</source>
        <translation>E-Mail</translation>
    </message>
    <message id="admin.copied">
        <source>Copied</source>
        <translation>Kopiert</translation>
    </message>
    <message id="admin.copyLink">
        <source>Copy link</source>
        <translation>Link kopieren</translation>
    </message>
    <message id="admin.tokens">
        <source>Tokens</source>
        <translation>Tokens</translation>
    </message>
    <message id="uses.rules">
        <source>Alert rules</source>
        <translation>Alarmregeln</translation>
    </message>
    <message id="uses.folderPermissions">
        <source>Permissions on folders</source>
        <translation>Berechtigungen für Ordner</translation>
    </message>
    <message id="uses.dashboardPermissions">
        <source>Permissions on dashboards</source>
        <translation>Berechtigungen für Dashboards</translation>
    </message>
    <message id="uses.rulesInside">
        <source>Alert rules, which then tell nobody any more</source>
        <translation>Alarmregeln, die dann niemanden mehr benachrichtigen</translation>
    </message>
    <message id="uses.homes">
        <source>Home dashboard of</source>
        <translation>Start-Dashboard von</translation>
    </message>
    <message id="uses.counted">
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message id="uses.more">
        <source>%1: %2 and %3 more</source>
        <translation>%1: %2 und %3 weitere</translation>
    </message>
    <message id="admin.removed">
        <source>Removed %1</source>
        <translation>%1 entfernt</translation>
    </message>
    <message id="admin.removeTitle">
        <source>Remove “%1”?</source>
        <translation>„%1“ entfernen?</translation>
    </message>
    <message id="admin.remove">
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message id="admin.notChosen">
        <source>%1: nothing is chosen.</source>
        <translation>%1: Nichts ist ausgewählt.</translation>
    </message>
    <message id="permission.edit">
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message id="permission.member">
        <source>Member</source>
        <translation>Mitglied</translation>
    </message>
    <message id="permission.view">
        <source>View</source>
        <translation>Ansehen</translation>
    </message>
    <message id="permission.of">
        <source>Permission, %1</source>
        <translation>Berechtigung, %1</translation>
    </message>
    <message id="permission.leaveEffect">
        <source>What the team is permitted no longer holds for this member.</source>
        <translation>Die Berechtigungen des Teams gelten für dieses Mitglied nicht mehr.</translation>
    </message>
    <message id="permission.removeEffect">
        <source>This entry ends at once. What other entries permit stays.</source>
        <translation>Dieser Eintrag endet sofort. Was andere Einträge erlauben, bleibt.</translation>
    </message>
    <message id="permission.level">
        <source>Permission</source>
        <translation>Berechtigung</translation>
    </message>
    <message id="permission.for">
        <source>For</source>
        <translation>Für</translation>
    </message>
    <message id="admin.linkEnds">
        <source>Its link stops working, for everybody who has it.</source>
        <translation>Ihr Link funktioniert dann für niemanden mehr.</translation>
    </message>
    <message id="admin.mailed">
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message id="admin.invitedBy">
        <source>Invited by</source>
        <translation>Eingeladen von</translation>
    </message>
    <message id="admin.created">
        <source>Created</source>
        <translation>Erstellt</translation>
    </message>
    <message id="admin.invitationsAbout">
        <source>An invitation is a link by which somebody makes an account and joins this organisation.</source>
        <translation>Eine Einladung ist ein Link, über den jemand ein Konto anlegt und dieser Organisation beitritt.</translation>
    </message>
    <message id="admin.invitationSent">
        <source>Sent an invitation to %1</source>
        <translation>Einladung an %1 gesendet</translation>
    </message>
    <message id="admin.invited">
        <source>Invited %1. Copy the link and pass it on.</source>
        <translation>%1 ist eingeladen. Kopieren Sie den Link und geben Sie ihn weiter.</translation>
    </message>
    <message id="admin.inviteTitle">
        <source>Invite to this organisation</source>
        <translation>In diese Organisation einladen</translation>
    </message>
    <message id="admin.joined">
        <source>%1 has an account and is a member now</source>
        <translation>%1 hat ein Konto und ist jetzt Mitglied</translation>
    </message>
    <message id="admin.emailOrLogin">
        <source>E-mail or user name</source>
        <translation>E-Mail oder Benutzername</translation>
    </message>
    <message id="admin.inviteHelp">
        <source>Who has an account already becomes a member at once.</source>
        <translation>Wer schon ein Konto hat, wird sofort Mitglied.</translation>
    </message>
    <message id="admin.sendMail">
        <source>Send the link by e-mail</source>
        <translation>Link per E-Mail senden</translation>
    </message>
    <message id="admin.noMail">
        <source>This server sends no e-mail: you get a link to pass on.</source>
        <translation>Dieser Server sendet keine E-Mails: Sie erhalten einen Link zum Weitergeben.</translation>
    </message>
    <message id="admin.access">
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message id="admin.addMember">
        <source>Add member</source>
        <translation>Mitglied hinzufügen</translation>
    </message>
    <message id="admin.user">
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message id="why.of">
        <source>What may %1 do, and why?</source>
        <translation>Was darf %1, und warum?</translation>
    </message>
    <message id="admin.ownRoleTitle">
        <source>Change your own role?</source>
        <translation>Ihre eigene Rolle ändern?</translation>
    </message>
    <message id="admin.ownRoleEffect">
        <source>Only an administrator can change it back.</source>
        <translation>Nur ein Administrator kann das rückgängig machen.</translation>
    </message>
    <message id="admin.ownRole">
        <source>Change my role</source>
        <translation>Meine Rolle ändern</translation>
    </message>
    <message id="admin.roleOf">
        <source>Role, %1</source>
        <translation>Rolle, %1</translation>
    </message>
    <message id="admin.removeMemberEffect">
        <source>The user leaves this organisation and its teams, and loses all permissions in it. The account stays.</source>
        <translation>Der Benutzer verlässt diese Organisation und ihre Teams und verliert dort alle Berechtigungen. Das Konto bleibt.</translation>
    </message>
    <message id="admin.add">
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message id="admin.current">
        <source>Current</source>
        <translation>Aktuell</translation>
    </message>
    <message id="admin.id">
        <source>Id</source>
        <translation>ID</translation>
    </message>
    <message id="admin.organisationAbout">
        <source>It has dashboards, data sources and alerts of its own, which no other sees. You become its admin.</source>
        <translation>Sie hat eigene Dashboards, Datenquellen und Alarme, die keine andere sieht. Sie werden ihr Admin.</translation>
    </message>
    <message id="admin.deleteOrganisationEffect">
        <source>Everything in it is deleted, for everybody. The accounts of people stay.</source>
        <translation>Alles darin wird gelöscht, für alle. Die Konten der Personen bleiben.</translation>
    </message>
    <message id="admin.leaveFirst">
        <source>Switch to another organisation first.</source>
        <translation>Wechseln Sie zuerst zu einer anderen Organisation.</translation>
    </message>
    <message id="admin.defaults">
        <source>Preferences of members who have none of their own</source>
        <translation>Einstellungen der Mitglieder, die keine eigenen haben</translation>
    </message>
    <message id="nav.admin">
        <source>Administration</source>
        <translation>Verwaltung</translation>
    </message>
    <message id="permission.title">
        <source>Permissions</source>
        <translation>Berechtigungen</translation>
    </message>
    <message id="permission.keepers">
        <source>Who keeps it</source>
        <translation>Wer es verwaltet</translation>
    </message>
    <message id="permission.inherited">
        <source>From a folder above</source>
        <translation>Von einem übergeordneten Ordner</translation>
    </message>
    <message id="permission.add">
        <source>Add permission</source>
        <translation>Berechtigung hinzufügen</translation>
    </message>
    <message id="permission.rule">
        <source>The strongest entry counts. What a folder permits holds for everything in it. Changes hold at once.</source>
        <translation>Der stärkste Eintrag zählt. Was ein Ordner erlaubt, gilt für alles darin. Änderungen gelten sofort.</translation>
    </message>
    <message id="why.title">
        <source>Who may do what, and why</source>
        <translation>Wer was darf, und warum</translation>
    </message>
    <message id="admin.members">
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message id="admin.invitations">
        <source>Invitations</source>
        <translation>Einladungen</translation>
    </message>
    <message id="admin.invite">
        <source>Invite</source>
        <translation>Einladen</translation>
    </message>
    <message id="admin.teams">
        <source>Teams</source>
        <translation>Teams</translation>
    </message>
    <message id="admin.newTeam">
        <source>New team</source>
        <translation>Neues Team</translation>
    </message>
    <message id="admin.accounts">
        <source>Service accounts</source>
        <translation>Dienstkonten</translation>
    </message>
    <message id="admin.newAccount">
        <source>New service account</source>
        <translation>Neues Dienstkonto</translation>
    </message>
    <message id="admin.thisOrganisation">
        <source>This organisation</source>
        <translation>Diese Organisation</translation>
    </message>
    <message id="admin.users">
        <source>All users</source>
        <translation>Alle Benutzer</translation>
    </message>
    <message id="admin.newUser">
        <source>New user</source>
        <translation>Neuer Benutzer</translation>
    </message>
    <message id="admin.organisations">
        <source>Organisations</source>
        <translation>Organisationen</translation>
    </message>
    <message id="admin.newOrganisation">
        <source>New organisation</source>
        <translation>Neue Organisation</translation>
    </message>
    <message id="admin.apiDocs">
        <source>HTTP API</source>
        <translation>HTTP-API</translation>
    </message>
    <message id="collections.browse">
        <source>Browse</source>
        <translation>Durchsuchen</translation>
    </message>
    <message id="collections.playlists">
        <source>Playlists</source>
        <translation>Playlists</translation>
    </message>
    <message id="collections.newPlaylist">
        <source>New playlist</source>
        <translation>Neue Playlist</translation>
    </message>
    <message id="collections.library">
        <source>Library panels</source>
        <translation>Bibliothekspanels</translation>
    </message>
    <message id="collections.newPanel">
        <source>New library panel</source>
        <translation>Neues Bibliothekspanel</translation>
    </message>
    <message id="collections.snapshots">
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message id="collections.public">
        <source>Public dashboards</source>
        <translation>Öffentliche Dashboards</translation>
    </message>
    <message id="admin.accountsAbout">
        <source>A program signs in with a token of a service account, not with the password of a person.</source>
        <translation>Ein Programm meldet sich mit dem Token eines Dienstkontos an, nicht mit dem Passwort einer Person.</translation>
    </message>
    <message id="admin.deleteAccountEffect">
        <source>Programs that use its tokens are refused from now on.</source>
        <translation>Programme, die seine Tokens verwenden, werden ab jetzt abgewiesen.</translation>
    </message>
    <message id="admin.account">
        <source>Service account</source>
        <translation>Dienstkonto</translation>
    </message>
    <message id="admin.accountDisabled">
        <source>Disabled: its tokens are refused</source>
        <translation>Deaktiviert: Seine Tokens werden abgewiesen</translation>
    </message>
    <message id="admin.teamsAbout">
        <source>A team gets permissions on folders and dashboards for all its members at once.</source>
        <translation>Ein Team erhält Berechtigungen für Ordner und Dashboards für alle Mitglieder auf einmal.</translation>
    </message>
    <message id="admin.deleteTeamEffect">
        <source>Its members lose what the team was permitted. Their accounts stay.</source>
        <translation>Seine Mitglieder verlieren die Berechtigungen des Teams. Ihre Konten bleiben.</translation>
    </message>
    <message id="admin.team">
        <source>Team</source>
        <translation>Team</translation>
    </message>
    <message id="admin.tokenUsed">
        <source>It was last used %1. Programs that have it are refused from now on.</source>
        <translation>Es wurde zuletzt %1 verwendet. Programme, die es haben, werden ab jetzt abgewiesen.</translation>
    </message>
    <message id="admin.tokenUnused">
        <source>It was never used.</source>
        <translation>Es wurde nie verwendet.</translation>
    </message>
    <message id="admin.revoked">
        <source>Revoked</source>
        <translation>Widerrufen</translation>
    </message>
    <message id="admin.expired">
        <source>Expired</source>
        <translation>Abgelaufen</translation>
    </message>
    <message id="admin.lastUsed">
        <source>Last used</source>
        <translation>Zuletzt verwendet</translation>
    </message>
    <message id="admin.expires">
        <source>Expires</source>
        <translation>Läuft ab</translation>
    </message>
    <message id="admin.newToken">
        <source>New token</source>
        <translation>Neues Token</translation>
    </message>
    <message id="admin.days">
        <source>Days until it expires</source>
        <translation>Tage bis zum Ablauf</translation>
    </message>
    <message id="admin.daysHelp">
        <source>Empty: it never does.</source>
        <translation>Leer: Es läuft nie ab.</translation>
    </message>
    <message id="admin.yourToken">
        <source>Your new token</source>
        <translation>Ihr neues Token</translation>
    </message>
    <message id="admin.tokenOnce">
        <source>Copy it now: it is shown this once.</source>
        <translation>Kopieren Sie es jetzt: Es wird nur dieses eine Mal angezeigt.</translation>
    </message>
    <message id="admin.copy">
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message id="admin.demote">
        <source>End server administration</source>
        <translation>Serveradministration entziehen</translation>
    </message>
    <message id="admin.promote">
        <source>Make server administrator</source>
        <translation>Zum Serveradministrator machen</translation>
    </message>
    <message id="admin.promoteEffect">
        <source>Server administrators keep all users and organisations, and the cluster.</source>
        <translation>Serveradministratoren verwalten alle Benutzer und Organisationen sowie den Cluster.</translation>
    </message>
    <message id="admin.disableEffect">
        <source>All sessions end, and nobody can sign in with this account. Its roles and permissions stay.</source>
        <translation>Alle Sitzungen enden, und niemand kann sich mit diesem Konto anmelden. Seine Rollen und Berechtigungen bleiben.</translation>
    </message>
    <message id="admin.disable">
        <source>Disable</source>
        <translation>Deaktivieren</translation>
    </message>
    <message id="admin.deleteUserEffect">
        <source>The account goes with its memberships, permissions and stars. Dashboards that it made stay.</source>
        <translation>Das Konto wird samt Mitgliedschaften, Berechtigungen und Favoriten gelöscht. Von ihm erstellte Dashboards bleiben.</translation>
    </message>
    <message id="admin.enable">
        <source>Enable</source>
        <translation>Aktivieren</translation>
    </message>
    <message id="admin.passwordHelp">
        <source>The sessions of this user end.</source>
        <translation>Die Sitzungen dieses Benutzers enden.</translation>
    </message>
    <message id="admin.join">
        <source>Add to an organisation</source>
        <translation>Zu einer Organisation hinzufügen</translation>
    </message>
    <message id="admin.serverAdmin">
        <source>Server administrator</source>
        <translation>Serveradministrator</translation>
    </message>
    <message id="admin.yes">
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message id="admin.create">
        <source>Create</source>
        <translation>Erstellen</translation>
    </message>
    <message id="admin.viewersSwitch">
        <source>Viewers need no right to query</source>
        <translation>Betrachter brauchen kein Abfragerecht</translation>
    </message>
    <message id="admin.viewersHelp">
        <source>On: viewers see their dashboards as before, and cannot send data sources queries of their own. Programs that query with a viewer&apos;s token then need the role Editor.</source>
        <translation>Ein: Betrachter sehen ihre Dashboards wie bisher, können aber keine eigenen Abfragen an Datenquellen senden. Programme, die mit dem Token eines Betrachters abfragen, brauchen dann die Rolle Bearbeiter.</translation>
    </message>
    <message id="why.person">
        <source>Check a user</source>
        <translation>Benutzer prüfen</translation>
    </message>
    <message id="why.thing">
        <source>Folder or dashboard</source>
        <translation>Ordner oder Dashboard</translation>
    </message>
    <message id="why.admin">
        <source>%1 may view, edit and delete it, and give permissions on it.</source>
        <translation>%1 darf es ansehen, bearbeiten, löschen und Berechtigungen dafür vergeben.</translation>
    </message>
    <message id="why.edit">
        <source>%1 may view, edit and delete it.</source>
        <translation>%1 darf es ansehen, bearbeiten und löschen.</translation>
    </message>
    <message id="why.view">
        <source>%1 may view it.</source>
        <translation>%1 darf es ansehen.</translation>
    </message>
    <message id="why.none">
        <source>%1 cannot see it.</source>
        <translation>%1 kann es nicht sehen.</translation>
    </message>
    <message id="why.team">
        <source>%1, as a member of the team “%2”</source>
        <translation>%1, als Mitglied des Teams „%2“</translation>
    </message>
    <message id="why.personal">
        <source>%1, given to this account</source>
        <translation>%1, an dieses Konto vergeben</translation>
    </message>
    <message id="why.roleAdmin">
        <source>%1, as every admin of the organisation</source>
        <translation>%1, wie jeder Admin der Organisation</translation>
    </message>
    <message id="why.lowerRole">
        <source>%1, by the role %2, which the role %3 includes</source>
        <translation>%1, durch die Rolle %2, die in der Rolle %3 enthalten ist</translation>
    </message>
    <message id="why.default">
        <source>%1, by the default of the role %2</source>
        <translation>%1, durch den Standard der Rolle %2</translation>
    </message>
    <message id="why.role">
        <source>%1, given to the role %2</source>
        <translation>%1, an die Rolle %2 vergeben</translation>
    </message>
    <message id="why.disabled">
        <source>The account is disabled, so none of its permissions holds.</source>
        <translation>Das Konto ist deaktiviert, deshalb gilt keine seiner Berechtigungen.</translation>
    </message>
    <message id="why.noEntry">
        <source>No entry here or on a folder above names this account, one of its teams, or its role (%1).</source>
        <translation>Kein Eintrag hier oder in einem übergeordneten Ordner nennt dieses Konto, eines seiner Teams oder seine Rolle (%1).</translation>
    </message>
    <message id="why.folder">
        <source>on the folder “%1”</source>
        <translation>für den Ordner „%1“</translation>
    </message>
    <message id="why.serverAdmin">
        <source>A server administrator can take any role.</source>
        <translation>Ein Serveradministrator kann jede Rolle annehmen.</translation>
    </message>
    <message id="why.queries">
        <source>Apart from that, this account may send queries of its own to every data source.</source>
        <translation>Davon abgesehen darf dieses Konto eigene Abfragen an jede Datenquelle senden.</translation>
    </message>
    <message id="collections.openFolder">
        <source>Open folder</source>
        <translation>Ordner öffnen</translation>
    </message>
    <message id="browse.deleteEffectFolder">
        <source>Everything in it is deleted with it, for everybody.</source>
        <translation>Alles darin wird mitgelöscht, für alle.</translation>
    </message>
    <message id="source.hostExpected">
        <source>Expected a host and a port, like localhost:5432.</source>
        <translation>Erwartet werden Host und Port, etwa localhost:5432.</translation>
    </message>
    <message id="source.countExpected">
        <source>Expected a whole number above 0.</source>
        <translation>Erwartet wird eine ganze Zahl über 0.</translation>
    </message>
    <message id="source.unset">
        <source>Not set</source>
        <translation>Nicht gesetzt</translation>
    </message>
    <message id="source.host">
        <source>Host and port</source>
        <translation>Host und Port</translation>
    </message>
    <message id="source.settings">
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message id="source.timeout">
        <source>Timeout in seconds</source>
        <translation>Timeout in Sekunden</translation>
    </message>
    <message id="source.step">
        <source>Smallest interval</source>
        <translation>Kleinstes Intervall</translation>
    </message>
    <message id="source.rowLimit">
        <source>Most rows of an answer</source>
        <translation>Höchstzahl der Zeilen einer Antwort</translation>
    </message>
    <message id="source.connections">
        <source>Most connections of a node</source>
        <translation>Höchstzahl der Verbindungen eines Knotens</translation>
    </message>
    <message id="source.allowWrites">
        <source>Let queries change data</source>
        <translation>Abfragen dürfen Daten ändern</translation>
    </message>
    <message id="source.allowWritesHelp">
        <source>Off: each query runs read-only. Give the database user no more rights than everybody who may query should have.</source>
        <translation>Aus: Jede Abfrage läuft nur lesend. Geben Sie dem Datenbankbenutzer nicht mehr Rechte, als alle haben sollen, die abfragen dürfen.</translation>
    </message>
    <message id="source.sslmode">
        <source>TLS mode</source>
        <translation>TLS-Modus</translation>
    </message>
    <message id="source.timescale">
        <source>It has TimescaleDB</source>
        <translation>Mit TimescaleDB</translation>
    </message>
    <message id="source.timezone">
        <source>Time zone of the session</source>
        <translation>Zeitzone der Sitzung</translation>
    </message>
    <message id="source.index">
        <source>Index</source>
        <translation>Index</translation>
    </message>
    <message id="source.indexHelp">
        <source>A name such as logs-*, or with a period below such as [logs-]YYYY.MM.DD.</source>
        <translation>Ein Name wie logs-* oder, mit einer Periode unten, wie [logs-]YYYY.MM.DD.</translation>
    </message>
    <message id="source.period">
        <source>Period of an index</source>
        <translation>Periode eines Index</translation>
    </message>
    <message id="source.timeField">
        <source>Time field</source>
        <translation>Zeitfeld</translation>
    </message>
    <message id="source.messageField">
        <source>Field of a log line&apos;s text</source>
        <translation>Feld für den Text einer Logzeile</translation>
    </message>
    <message id="source.levelField">
        <source>Field of a log line&apos;s level</source>
        <translation>Feld für das Level einer Logzeile</translation>
    </message>
    <message id="source.sql">
        <source>Tables and series by SQL</source>
        <translation>Tabellen und Serien per SQL</translation>
    </message>
    <message id="source.graphite">
        <source>Series by paths and functions</source>
        <translation>Serien per Pfad und Funktion</translation>
    </message>
    <message id="source.search">
        <source>Logs and aggregations of documents</source>
        <translation>Logs und Aggregationen von Dokumenten</translation>
    </message>
    <message id="source.reaches">
        <source>Reaches it</source>
        <translation>Erreicht sie</translation>
    </message>
    <message id="source.silent">
        <source>Did not say</source>
        <translation>Keine Auskunft</translation>
    </message>
    <message id="source.cannotReach">
        <source>Cannot use it</source>
        <translation>Kann sie nicht nutzen</translation>
    </message>
    <message id="source.node">
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message id="source.fromNodes">
        <source>From each node</source>
        <translation>Von jedem Knoten aus</translation>
    </message>
    <message id="collections.hidden" numerus="yes">
        <source>%n dashboards that you may not see</source>
        <translation>
            <numerusform>%n Dashboard, das Sie nicht sehen dürfen</numerusform>
            <numerusform>%n Dashboards, die Sie nicht sehen dürfen</numerusform>
        </translation>
        <extra-one>%n dashboard that you may not see</extra-one>
        <extra-other>%n dashboards that you may not see</extra-other>
    </message>
    <message id="collections.panel">
        <source>Library panel</source>
        <translation>Bibliothekspanel</translation>
    </message>
    <message id="collections.saveFor" numerus="yes">
        <source>Save for %n dashboards</source>
        <translation>
            <numerusform>Für %n Dashboard speichern</numerusform>
            <numerusform>Für %n Dashboards speichern</numerusform>
        </translation>
        <extra-one>Save for %n dashboard</extra-one>
        <extra-other>Save for %n dashboards</extra-other>
    </message>
    <message id="collections.model">
        <source>Panel as JSON</source>
        <translation>Panel als JSON</translation>
    </message>
    <message id="collections.unused">
        <source>No dashboard uses it.</source>
        <translation>Kein Dashboard verwendet es.</translation>
    </message>
    <message id="collections.usedBy">
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message id="collections.dashboards" numerus="yes">
        <source>%n dashboards</source>
        <translation>
            <numerusform>%n Dashboard</numerusform>
            <numerusform>%n Dashboards</numerusform>
        </translation>
        <extra-one>%n dashboard</extra-one>
        <extra-other>%n dashboards</extra-other>
    </message>
    <message id="collections.libraryAbout">
        <source>A library panel is kept once and shown in many dashboards.</source>
        <translation>Ein Bibliothekspanel wird einmal gespeichert und in vielen Dashboards angezeigt.</translation>
    </message>
    <message id="collections.inUse">
        <source>“%1” is in use</source>
        <translation>„%1“ wird verwendet</translation>
    </message>
    <message id="collections.inUseDo">
        <source>It can be deleted when no dashboard shows it any more.</source>
        <translation>Es lässt sich löschen, sobald kein Dashboard es mehr anzeigt.</translation>
    </message>
    <message id="collections.noItems">
        <source>A playlist needs a dashboard or a tag.</source>
        <translation>Eine Playlist braucht ein Dashboard oder ein Tag.</translation>
    </message>
    <message id="collections.addDashboard">
        <source>Add a dashboard</source>
        <translation>Dashboard hinzufügen</translation>
    </message>
    <message id="collections.addTag">
        <source>Add all dashboards with a tag</source>
        <translation>Alle Dashboards mit einem Tag hinzufügen</translation>
    </message>
    <message id="collections.tagged">
        <source>All with the tag “%1”</source>
        <translation>Alle mit dem Tag „%1“</translation>
    </message>
    <message id="collections.numbered">
        <source>Dashboard number %1</source>
        <translation>Dashboard Nummer %1</translation>
    </message>
    <message id="collections.gone">
        <source>%1 (deleted, or not for you to see)</source>
        <translation>%1 (gelöscht oder für Sie nicht sichtbar)</translation>
    </message>
    <message id="collections.up">
        <source>Up</source>
        <translation>Nach oben</translation>
    </message>
    <message id="collections.down">
        <source>Down</source>
        <translation>Nach unten</translation>
    </message>
    <message id="collections.play">
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message id="collections.kiosk">
        <source>Kiosk</source>
        <translation>Kiosk</translation>
    </message>
    <message id="collections.deletePlaylistEffect">
        <source>Screens can no longer play it. Its dashboards stay.</source>
        <translation>Bildschirme können sie nicht mehr abspielen. Ihre Dashboards bleiben.</translation>
    </message>
    <message id="collections.interval">
        <source>Time for each dashboard</source>
        <translation>Zeit je Dashboard</translation>
    </message>
    <message id="collections.playlistsAbout">
        <source>A playlist shows dashboards in turn, as on a screen at the wall.</source>
        <translation>Eine Playlist zeigt Dashboards der Reihe nach, etwa auf einem Wandbildschirm.</translation>
    </message>
    <message id="account.switch">
        <source>Switch to</source>
        <translation>Wechseln</translation>
    </message>
    <message id="account.memberships">
        <source>Organisations and teams</source>
        <translation>Organisationen und Teams</translation>
    </message>
    <message id="account.profile">
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message id="account.changeProfile">
        <source>Change profile</source>
        <translation>Profil ändern</translation>
    </message>
    <message id="sessions.endAll">
        <source>Sign out everywhere…</source>
        <translation>Überall abmelden…</translation>
    </message>
    <message id="sessions.none">
        <source>Signed in nowhere.</source>
        <translation>Nirgends angemeldet.</translation>
    </message>
    <message id="collections.snapshotsAbout">
        <source>A snapshot keeps what a dashboard showed, for everybody who has its link. Make one with Share on a dashboard.</source>
        <translation>Ein Snapshot hält fest, was ein Dashboard gezeigt hat, für alle, die seinen Link haben. Sie erstellen ihn auf einem Dashboard mit „Teilen“.</translation>
    </message>
    <message id="collections.revokeEffect">
        <source>Its public link stops working for good. The dashboard stays.</source>
        <translation>Sein öffentlicher Link wird endgültig ungültig. Das Dashboard bleibt.</translation>
    </message>
    <message id="collections.dashboard">
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message id="collections.paused">
        <source>Paused</source>
        <translation>Pausiert</translation>
    </message>
    <message id="collections.publish">
        <source>Make a dashboard public</source>
        <translation>Dashboard veröffentlichen</translation>
    </message>
    <message id="collections.publicAbout">
        <source>Everybody who has the link of a public dashboard sees its live data, without signing in.</source>
        <translation>Wer den Link eines öffentlichen Dashboards hat, sieht dessen Live-Daten, ohne sich anzumelden.</translation>
    </message>
    <message id="collections.enabled">
        <source>The link works</source>
        <translation>Der Link ist aktiv</translation>
    </message>
    <message id="collections.timeSelection">
        <source>Visitors choose the time range</source>
        <translation>Besucher wählen den Zeitraum</translation>
    </message>
    <message id="collections.annotations">
        <source>Visitors see annotations</source>
        <translation>Besucher sehen Annotationen</translation>
    </message>
    <message id="admin.saved">
        <source>Saved</source>
        <translation>Gespeichert</translation>
    </message>
    <message id="paged.search">
        <source>Search: %1</source>
        <translation>Suchen: %1</translation>
    </message>
    <message id="paged.none">
        <source>None yet</source>
        <translation>Noch keine</translation>
    </message>
    <message id="paged.range">
        <source>%1–%2 of %3</source>
        <translation>%1–%2 von %3</translation>
    </message>
    <message id="paged.rows">
        <source>%1–%2</source>
        <translation>%1–%2</translation>
    </message>
    <message id="paged.previous">
        <source>Previous</source>
        <translation>Zurück</translation>
    </message>
    <message id="paged.first">
        <source>This is the first page.</source>
        <translation>Dies ist die erste Seite.</translation>
    </message>
    <message id="paged.next">
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message id="paged.last">
        <source>This is the last page.</source>
        <translation>Dies ist die letzte Seite.</translation>
    </message>
    <message id="uses.others">
        <source>Others</source>
        <translation>Andere</translation>
    </message>
    <message id="uses.unsearched">
        <source>there may be more than could be listed</source>
        <translation>vielleicht gibt es mehr, als sich auflisten ließ</translation>
    </message>
    <message id="alerting.rules">
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message id="alerting.notifications">
        <source>Notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message id="alerting.silences">
        <source>Silences</source>
        <translation>Stummschaltungen</translation>
    </message>
    <message id="alerting.notPermitted">
        <source>Alerts are for people who are signed in.</source>
        <translation>Alarme sind nur für angemeldete Personen sichtbar.</translation>
    </message>
    <message id="alerting.show">
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message id="alerting.all">
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message id="alerting.showAll">
        <source>Show all</source>
        <translation>Alle anzeigen</translation>
    </message>
    <message id="alerting.firing">
        <source>Firing</source>
        <translation>Ausgelöst</translation>
    </message>
    <message id="alerting.pending">
        <source>Pending</source>
        <translation>Ausstehend</translation>
    </message>
    <message id="alerting.normal">
        <source>Normal</source>
        <translation>Normal</translation>
    </message>
    <message id="alerting.recovering">
        <source>Recovering</source>
        <translation>Erholt sich</translation>
    </message>
    <message id="alerting.paused">
        <source>Paused</source>
        <translation>Pausiert</translation>
    </message>
    <message id="alerting.noData">
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
    <message id="alerting.error">
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message id="alerting.healthy">
        <source>Works</source>
        <extracomment>whether a rule&apos;s queries work</extracomment>
        <translation>Funktioniert</translation>
    </message>
    <message id="alerting.failing">
        <source>Fails</source>
        <translation>Schlägt fehl</translation>
    </message>
    <message id="alerting.notYet">
        <source>Not evaluated yet</source>
        <translation>Noch nicht ausgewertet</translation>
    </message>
    <message id="alerting.searchRules">
        <source>Search rules</source>
        <translation>Regeln suchen</translation>
    </message>
    <message id="alerting.state">
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message id="alerting.rule">
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message id="alerting.group">
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message id="alerting.instances">
        <source>Instances</source>
        <extracomment>label sets that a rule found</extracomment>
        <translation>Instanzen</translation>
    </message>
    <message id="alerting.instance">
        <source>Instance</source>
        <translation>Instanz</translation>
    </message>
    <message id="alerting.evaluated">
        <source>Last evaluation</source>
        <translation>Letzte Auswertung</translation>
    </message>
    <message id="alerting.health">
        <source>Evaluation</source>
        <extracomment>column: whether it works</extracomment>
        <translation>Auswertung</translation>
    </message>
    <message id="alerting.noRules">
        <source>No alert rules</source>
        <translation>Keine Alarmregeln</translation>
    </message>
    <message id="alerting.noRuleFits">
        <source>No rule fits the search</source>
        <translation>Keine Regel passt zur Suche</translation>
    </message>
    <message id="alerting.ruleGone">
        <source>No such rule</source>
        <translation>Diese Regel gibt es nicht</translation>
    </message>
    <message id="alerting.ruleGoneDo">
        <source>It was deleted, or you may not see its folder.</source>
        <translation>Sie wurde gelöscht, oder Sie dürfen ihren Ordner nicht sehen.</translation>
    </message>
    <message id="alerting.failsWord">
        <source>The evaluation fails.</source>
        <extracomment>first words of a banner</extracomment>
        <translation>Die Auswertung schlägt fehl.</translation>
    </message>
    <message id="alerting.evaluatedEvery">
        <source>Evaluated every</source>
        <translation>Ausgewertet alle</translation>
    </message>
    <message id="alerting.firesAfter">
        <source>Fires after</source>
        <translation>Löst aus nach</translation>
    </message>
    <message id="alerting.labels">
        <source>Labels</source>
        <translation>Labels</translation>
    </message>
    <message id="alerting.runbook">
        <source>What to do</source>
        <extracomment>link of a rule</extracomment>
        <translation>Was zu tun ist</translation>
    </message>
    <message id="alerting.value">
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message id="alerting.since">
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message id="alerting.noInstances">
        <source>Nothing was found at the last evaluation.</source>
        <translation>Bei der letzten Auswertung wurde nichts gefunden.</translation>
    </message>
    <message id="alerting.moreInstances" numerus="yes">
        <source>and %n more instances</source>
        <translation>
            <numerusform>und %n weitere Instanz</numerusform>
            <numerusform>und %n weitere Instanzen</numerusform>
        </translation>
        <extra-one>and %n more instance</extra-one>
        <extra-other>and %n more instances</extra-other>
    </message>
    <message id="alerting.silenceRule">
        <source>Silence this rule…</source>
        <translation>Diese Regel stummschalten…</translation>
    </message>
    <message id="alerting.searchMessages">
        <source>Search notifications</source>
        <translation>Benachrichtigungen suchen</translation>
    </message>
    <message id="alerting.sent">
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message id="alerting.open">
        <source>Under way</source>
        <translation>Unterwegs</translation>
    </message>
    <message id="alerting.problems">
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message id="alerting.noMessages">
        <source>Nobody was told anything yet</source>
        <translation>Bisher wurde niemand benachrichtigt</translation>
    </message>
    <message id="alerting.noMessagesDo">
        <source>Once an alert fires, a row here says who was told, by which node, and why.</source>
        <translation>Sobald ein Alarm auslöst, zeigt hier eine Zeile, wer von welchem Knoten benachrichtigt wurde und warum.</translation>
    </message>
    <message id="alerting.noMessageFits">
        <source>No notification fits the search</source>
        <translation>Keine Benachrichtigung passt zur Suche</translation>
    </message>
    <message id="alerting.older">
        <source>Older notifications</source>
        <translation>Ältere Benachrichtigungen</translation>
    </message>
    <message id="alerting.decided">
        <source>Decided</source>
        <translation>Beschlossen</translation>
    </message>
    <message id="alerting.about">
        <source>About</source>
        <translation>Betrifft</translation>
    </message>
    <message id="alerting.message">
        <source>Notification</source>
        <translation>Benachrichtigung</translation>
    </message>
    <message id="alerting.kind">
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message id="alerting.receiver">
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message id="alerting.sentBy">
        <source>Sent by</source>
        <extracomment>column: name of a node</extracomment>
        <translation>Gesendet von</translation>
    </message>
    <message id="alerting.tries">
        <source>Tries</source>
        <translation>Versuche</translation>
    </message>
    <message id="alerting.result">
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message id="alerting.note">
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message id="alerting.resolved">
        <source>Resolved</source>
        <translation>Behoben</translation>
    </message>
    <message id="alerting.repeat">
        <source>Repeat</source>
        <extracomment>a message that says once more what still fires</extracomment>
        <translation>Wiederholung</translation>
    </message>
    <message id="alerting.test">
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message id="alerting.waiting">
        <source>Waits</source>
        <translation>Wartet</translation>
    </message>
    <message id="alerting.sending">
        <source>Is sent</source>
        <translation>Wird gesendet</translation>
    </message>
    <message id="alerting.unsure">
        <source>Unknown</source>
        <extracomment>nobody knows whether the message arrived</extracomment>
        <translation>Unbekannt</translation>
    </message>
    <message id="alerting.notDelivered">
        <source>Not delivered</source>
        <translation>Nicht zugestellt</translation>
    </message>
    <message id="alerting.replaced">
        <source>Replaced</source>
        <extracomment>by a newer message</extracomment>
        <translation>Ersetzt</translation>
    </message>
    <message id="alerting.maybeTwice">
        <source>Maybe twice</source>
        <translation>Vielleicht doppelt</translation>
    </message>
    <message id="alerting.untold">
        <source>Not told, and why</source>
        <translation>Nicht gemeldet, und warum</translation>
    </message>
    <message id="alerting.untoldAbout">
        <source>what the last look at each group decided</source>
        <translation>was die letzte Prüfung jeder Gruppe ergab</translation>
    </message>
    <message id="alerting.whyNot">
        <source>Why not</source>
        <translation>Warum nicht</translation>
    </message>
    <message id="alerting.nextLook">
        <source>Next look</source>
        <translation>Nächste Prüfung</translation>
    </message>
    <message id="alerting.untoldSilences">
        <source>What is silenced stands under</source>
        <translation>Was stummgeschaltet ist, steht unter</translation>
    </message>
    <message id="alerting.why">
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message id="alerting.triesOf">
        <source>Who tried what</source>
        <translation>Wer was versucht hat</translation>
    </message>
    <message id="alerting.noTries">
        <source>No node has tried to send it yet.</source>
        <translation>Noch kein Knoten hat versucht, sie zu senden.</translation>
    </message>
    <message id="alerting.delivered">
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message id="alerting.tryFailed">
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message id="alerting.rejected">
        <source>Refused by the receiver</source>
        <translation>Vom Empfänger abgelehnt</translation>
    </message>
    <message id="alerting.noAnswer">
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message id="alerting.nodeLost">
        <source>The node was gone before it said what happened</source>
        <translation>Der Knoten fiel aus, bevor er das Ergebnis melden konnte</translation>
    </message>
    <message id="alerting.settled">
        <source>Settled by a person</source>
        <translation>Von einer Person geklärt</translation>
    </message>
    <message id="alerting.within">
        <source>within %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>innerhalb von %1</translation>
    </message>
    <message id="alerting.unsureAbout">
        <source>It may have arrived; the node that sent it could not tell.</source>
        <translation>Sie ist vielleicht angekommen; der sendende Knoten konnte es nicht feststellen.</translation>
    </message>
    <message id="alerting.itArrived">
        <source>It arrived</source>
        <translation>Sie ist angekommen</translation>
    </message>
    <message id="alerting.sendAgain">
        <source>Send it again</source>
        <translation>Erneut senden</translation>
    </message>
    <message id="alerting.settledSent">
        <source>Noted as sent</source>
        <translation>Als gesendet vermerkt</translation>
    </message>
    <message id="alerting.settledResend">
        <source>It will be sent again</source>
        <translation>Sie wird erneut gesendet</translation>
    </message>
    <message id="alerting.firingResolved">
        <source>%1 firing, %2 resolved</source>
        <translation>%1 ausgelöst, %2 behoben</translation>
    </message>
    <message id="alerting.key">
        <source>Key</source>
        <extracomment>name of a message that stays the same when it is repeated</extracomment>
        <translation>Schlüssel</translation>
    </message>
    <message id="alerting.payload">
        <source>What the receiver got</source>
        <translation>Was der Empfänger erhalten hat</translation>
    </message>
    <message id="alerting.endsItself">
        <source>Ends by itself</source>
        <translation>Endet von selbst</translation>
    </message>
    <message id="alerting.heldNow">
        <source>Silenced now</source>
        <translation>Derzeit stummgeschaltet</translation>
    </message>
    <message id="alerting.acknowledged">
        <source>Acknowledged</source>
        <translation>Quittiert</translation>
    </message>
    <message id="alerting.active">
        <source>Holds</source>
        <extracomment>a silence that is in force</extracomment>
        <translation>Aktiv</translation>
    </message>
    <message id="alerting.begins">
        <source>Begins later</source>
        <translation>Beginnt später</translation>
    </message>
    <message id="alerting.ended">
        <source>Ended</source>
        <translation>Beendet</translation>
    </message>
    <message id="alerting.alerts">
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message id="alerting.comment">
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message id="alerting.from">
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message id="alerting.until">
        <source>Until</source>
        <translation>Bis</translation>
    </message>
    <message id="alerting.change">
        <source>Change</source>
        <translation>Ändern</translation>
    </message>
    <message id="alerting.end">
        <source>End</source>
        <translation>Beenden</translation>
    </message>
    <message id="alerting.endTitle">
        <source>End the silence?</source>
        <translation>Stummschaltung beenden?</translation>
    </message>
    <message id="alerting.endEffect">
        <source>Alerts with %1 are told again from the next look at their groups on.</source>
        <extracomment>%1: conditions such as team=&quot;core&quot;</extracomment>
        <translation>Alarme mit %1 werden ab der nächsten Prüfung ihrer Gruppen wieder gemeldet.</translation>
    </message>
    <message id="alerting.endDone">
        <source>The silence has ended</source>
        <translation>Die Stummschaltung ist beendet</translation>
    </message>
    <message id="alerting.newSilence">
        <source>New silence</source>
        <translation>Neue Stummschaltung</translation>
    </message>
    <message id="alerting.changeSilence">
        <source>Change the silence</source>
        <translation>Stummschaltung ändern</translation>
    </message>
    <message id="alerting.noSilences">
        <source>Nothing is silenced</source>
        <translation>Nichts ist stummgeschaltet</translation>
    </message>
    <message id="alerting.noSilencesDo">
        <source>A silence keeps alerts from being told for a while, on all nodes. They go on firing.</source>
        <translation>Eine Stummschaltung verhindert eine Zeit lang auf allen Knoten, dass Alarme gemeldet werden. Ausgelöst bleiben sie.</translation>
    </message>
    <message id="alerting.silence">
        <source>Silence</source>
        <extracomment>button that makes a silence</extracomment>
        <translation>Stummschalten</translation>
    </message>
    <message id="alerting.save">
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message id="alerting.silenceWhich">
        <source>Alerts with all of these labels</source>
        <translation>Alarme mit all diesen Labels</translation>
    </message>
    <message id="alerting.label">
        <source>Label</source>
        <translation>Label</translation>
    </message>
    <message id="alerting.operator">
        <source>Is</source>
        <extracomment>column between a label and its value: =, !=, =~, !~</extracomment>
        <translation>Ist</translation>
    </message>
    <message id="alerting.addMatcher">
        <source>Another label</source>
        <translation>Weiteres Label</translation>
    </message>
    <message id="alerting.removeMatcher">
        <source>Remove this label</source>
        <translation>Dieses Label entfernen</translation>
    </message>
    <message id="alerting.matcherMissing">
        <source>A silence needs a label at least.</source>
        <translation>Eine Stummschaltung braucht mindestens ein Label.</translation>
    </message>
    <message id="alerting.matcherTooWide">
        <source>These labels fit every alert. Name one that only those have that you mean.</source>
        <translation>Diese Labels passen auf jeden Alarm. Nennen Sie eines, das nur die gemeinten haben.</translation>
    </message>
    <message id="alerting.commentMissing">
        <source>Say why, so that others know whether it may end.</source>
        <translation>Nennen Sie den Grund, damit andere wissen, ob sie enden darf.</translation>
    </message>
    <message id="alerting.commentHelp">
        <source>Others see it with your name.</source>
        <translation>Andere sehen ihn mit Ihrem Namen.</translation>
    </message>
    <message id="alerting.howLong">
        <source>For</source>
        <translation>Dauer</translation>
    </message>
    <message id="alerting.asItIs">
        <source>Until it was to end anyway</source>
        <translation>Bis zum bisherigen Ende</translation>
    </message>
    <message id="alerting.endsAt">
        <source>Ends %1</source>
        <extracomment>%1: date and time</extracomment>
        <translation>Endet %1</translation>
    </message>
    <message id="alerting.affects" numerus="yes">
        <source>Silences %n alerts that fire now.</source>
        <translation>
            <numerusform>Schaltet %n gerade ausgelösten Alarm stumm.</numerusform>
            <numerusform>Schaltet %n gerade ausgelöste Alarme stumm.</numerusform>
        </translation>
        <extra-one>Silences %n alert that fires now.</extra-one>
        <extra-other>Silences %n alerts that fire now.</extra-other>
    </message>
    <message id="alerting.affectsLater">
        <source>The alerts that it silences show here.</source>
        <translation>Hier erscheinen die Alarme, die sie stummschaltet.</translation>
    </message>
    <message id="alerting.silenceMade">
        <source>Silenced</source>
        <translation>Stummgeschaltet</translation>
    </message>
    <message id="alerting.silenceChanged">
        <source>The silence was changed</source>
        <translation>Die Stummschaltung wurde geändert</translation>
    </message>
    <message id="alerting.nothingToWatch">
        <source>This panel has no query that a rule could watch.</source>
        <translation>Dieses Panel hat keine Abfrage, die eine Regel überwachen könnte.</translation>
    </message>
    <message id="alerting.newFromPanel">
        <source>New alert rule</source>
        <translation>Neue Alarmregel</translation>
    </message>
    <message id="alerting.export">
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message id="alerting.asOfTitle">
        <source>Alerting as of %1</source>
        <translation>Alarmierung, Stand %1</translation>
    </message>
    <message id="alerting.truncatedWord">
        <source>This is not all.</source>
        <translation>Das ist nicht alles.</translation>
    </message>
    <message id="alerting.truncated">
        <source>There was more than one answer holds. The page of a rule explains its alerts.</source>
        <translation>Es gab mehr, als in eine Antwort passt. Die Seite einer Regel erklärt deren Alarme.</translation>
    </message>
    <message id="alerting.noSilenceThen">
        <source>Nothing was silenced.</source>
        <translation>Nichts war stummgeschaltet.</translation>
    </message>
    <message id="alerting.noMessageThen">
        <source>Nobody was told anything.</source>
        <translation>Niemand wurde benachrichtigt.</translation>
    </message>
    <message id="alerting.policyVersion">
        <source>Policies, version %1</source>
        <translation>Richtlinien, Version %1</translation>
    </message>
    <message id="alerting.editNamed">
        <source>Edit “%1”</source>
        <translation>„%1“ bearbeiten</translation>
    </message>
    <message id="alerting.unsaved">
        <source>Not saved yet</source>
        <translation>Noch nicht gespeichert</translation>
    </message>
    <message id="alerting.shortForm">
        <source>Short form</source>
        <translation>Kurzform</translation>
    </message>
    <message id="alerting.tooLong">
        <source>The short form has one query and one threshold.</source>
        <translation>Die Kurzform hat eine Abfrage und einen Schwellenwert.</translation>
    </message>
    <message id="alerting.longForm">
        <source>Long form</source>
        <translation>Langform</translation>
    </message>
    <message id="alerting.conflictWord">
        <source>%1 saved this rule meanwhile.</source>
        <translation>%1 hat diese Regel inzwischen gespeichert.</translation>
    </message>
    <message id="alerting.somebody">
        <source>Somebody</source>
        <translation>Jemand</translation>
    </message>
    <message id="alerting.overwrite">
        <source>Save mine over it</source>
        <translation>Mit meiner überschreiben</translation>
    </message>
    <message id="alerting.conflict">
        <source>What you typed is still here. Their version stays in the history.</source>
        <translation>Ihre Eingaben sind noch da. Die andere Version bleibt im Verlauf.</translation>
    </message>
    <message id="alerting.upperEnd">
        <source>Upper end</source>
        <translation>Obergrenze</translation>
    </message>
    <message id="alerting.firesWhen">
        <source>Fires when it</source>
        <translation>Löst aus: Wert</translation>
    </message>
    <message id="alerting.ownRecovery">
        <source>Recover at another value, so that it does not flap</source>
        <translation>Bei einem anderen Wert entwarnen, damit der Alarm nicht flattert</translation>
    </message>
    <message id="alerting.recoversWhen">
        <source>Recovers when it</source>
        <translation>Entwarnt: Wert</translation>
    </message>
    <message id="alerting.recoveryValue">
        <source>Recovery value</source>
        <translation>Wert der Entwarnung</translation>
    </message>
    <message id="alerting.take">
        <source>Take</source>
        <translation>Verwende</translation>
    </message>
    <message id="alerting.input">
        <source>Input</source>
        <translation>Eingabe</translation>
    </message>
    <message id="alerting.inputMissing">
        <source>Expected a query or an expression of this rule</source>
        <translation>Erwartet wird eine Abfrage oder ein Ausdruck dieser Regel</translation>
    </message>
    <message id="alerting.gaps">
        <source>Gaps</source>
        <translation>Lücken</translation>
    </message>
    <message id="alerting.classicAbout">
        <source>One alert for all series</source>
        <translation>Ein Alarm für alle Serien</translation>
    </message>
    <message id="alerting.addCondition">
        <source>Add condition</source>
        <translation>Bedingung hinzufügen</translation>
    </message>
    <message id="alerting.join">
        <source>Joined by</source>
        <translation>Verknüpft mit</translation>
    </message>
    <message id="alerting.formula">
        <source>Formula</source>
        <translation>Formel</translation>
    </message>
    <message id="alerting.formulaHelp">
        <source>Such as $A / $B &gt; 0.05. Series are paired by their labels.</source>
        <translation>Etwa $A / $B &gt; 0.05. Serien werden anhand ihrer Labels einander zugeordnet.</translation>
    </message>
    <message id="alerting.asJson">
        <source>As JSON</source>
        <translation>Als JSON</translation>
    </message>
    <message id="alerting.summaryHelp">
        <source>{{ $labels.instance }} and {{ $values.B }} are replaced for each alert.</source>
        <translation>{{ $labels.instance }} und {{ $values.B }} werden für jeden Alarm ersetzt.</translation>
    </message>
    <message id="alerting.runbookAddress">
        <source>Address of the runbook</source>
        <translation>Adresse des Runbooks</translation>
    </message>
    <message id="alerting.annotations">
        <source>Other annotations</source>
        <translation>Weitere Annotationen</translation>
    </message>
    <message id="alerting.annotation">
        <source>Annotation</source>
        <translation>Annotation</translation>
    </message>
    <message id="alerting.addAnnotation">
        <source>Add annotation</source>
        <translation>Annotation hinzufügen</translation>
    </message>
    <message id="alerting.none">
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message id="alerting.panel">
        <source>Panel</source>
        <translation>Panel</translation>
    </message>
    <message id="alerting.nobody">
        <source>Nobody</source>
        <translation>Niemand</translation>
    </message>
    <message id="alerting.preview">
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message id="alerting.wouldFire">
        <source>The condition holds for %1 of %2</source>
        <translation>Die Bedingung gilt für %1 von %2</translation>
    </message>
    <message id="alerting.whoIsTold">
        <source>Who would be told</source>
        <translation>Wer benachrichtigt würde</translation>
    </message>
    <message id="alerting.ofFirst">
        <source>of the first %1 alerts</source>
        <translation>von den ersten %1 Alarmen</translation>
    </message>
    <message id="alerting.queryNamed">
        <source>Query %1</source>
        <translation>Abfrage %1</translation>
    </message>
    <message id="alerting.chartLater">
        <source>The query shows here as you type</source>
        <translation>Die Abfrage erscheint hier, während Sie tippen</translation>
    </message>
    <message id="alerting.randomWalk">
        <source>Random walk</source>
        <translation>Zufallspfad</translation>
    </message>
    <message id="alerting.givenValues">
        <source>Given values</source>
        <translation>Vorgegebene Werte</translation>
    </message>
    <message id="alerting.asksFor">
        <source>Asks for</source>
        <translation>Fragt ab</translation>
    </message>
    <message id="alerting.instant">
        <source>The newest value</source>
        <translation>Den neuesten Wert</translation>
    </message>
    <message id="alerting.range">
        <source>A range of time</source>
        <translation>Einen Zeitraum</translation>
    </message>
    <message id="alerting.leavesOut">
        <source>Leaves out the last</source>
        <translation>Ohne die letzten</translation>
    </message>
    <message id="alerting.scenario">
        <source>Scenario</source>
        <translation>Szenario</translation>
    </message>
    <message id="alerting.values">
        <source>Values</source>
        <translation>Werte</translation>
    </message>
    <message id="alerting.moreSettings">
        <source>More settings</source>
        <translation>Weitere Einstellungen</translation>
    </message>
    <message id="alerting.alertName">
        <source>Its alerts are called %1, as in the file that it came from (alert_name in YAML).</source>
        <translation>Ihre Alarme heißen %1, wie in der Datei, aus der sie stammt (alert_name in YAML).</translation>
    </message>
    <message id="alerting.addPoint">
        <source>Add contact point</source>
        <translation>Kontaktpunkt hinzufügen</translation>
    </message>
    <message id="alerting.name">
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message id="alerting.folderAndLabels">
        <source>Folder and labels</source>
        <translation>Ordner und Labels</translation>
    </message>
    <message id="alerting.messageText">
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message id="alerting.alertRule">
        <source>Alert rule</source>
        <translation>Alarmregel</translation>
    </message>
    <message id="alerting.recordingRule">
        <source>Recording rule</source>
        <translation>Aufzeichnungsregel</translation>
    </message>
    <message id="alerting.writtenTo">
        <source>Written to</source>
        <translation>Geschrieben nach</translation>
    </message>
    <message id="alerting.default">
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message id="alerting.folderHelp">
        <source>Who may see or edit the folder may see or edit the rule.</source>
        <translation>Wer den Ordner sehen oder bearbeiten darf, darf auch die Regel sehen oder bearbeiten.</translation>
    </message>
    <message id="alerting.folderMissing">
        <source>Expected a folder</source>
        <translation>Erwartet wird ein Ordner</translation>
    </message>
    <message id="alerting.newFolder">
        <source>New folder</source>
        <translation>Neuer Ordner</translation>
    </message>
    <message id="alerting.firesAfterHelp">
        <source>Until then it is pending.</source>
        <translation>Bis dahin ist der Alarm ausstehend.</translation>
    </message>
    <message id="alerting.intervalSharedWord">
        <source>This changes the whole group.</source>
        <translation>Das ändert die ganze Gruppe.</translation>
    </message>
    <message id="alerting.intervalShared">
        <source>Its other rules are evaluated every %1 so far.</source>
        <translation>Ihre anderen Regeln werden bisher alle %1 ausgewertet.</translation>
    </message>
    <message id="alerting.keepLast">
        <source>The state before</source>
        <translation>Der vorige Zustand</translation>
    </message>
    <message id="alerting.missingSeries">
        <source>Evaluations until a missing series resolves</source>
        <translation>Auswertungen, bis eine fehlende Serie als behoben gilt</translation>
    </message>
    <message id="alerting.onNoData">
        <source>State without data</source>
        <translation>Zustand ohne Daten</translation>
    </message>
    <message id="alerting.onError">
        <source>State when the query fails</source>
        <translation>Zustand, wenn die Abfrage fehlschlägt</translation>
    </message>
    <message id="alerting.copyOf">
        <source>%1 (copy)</source>
        <translation>%1 (Kopie)</translation>
    </message>
    <message id="alerting.provisionedRule">
        <source>This rule is provisioned: change it where it comes from.</source>
        <translation>Diese Regel ist provisioniert: Ändern Sie sie dort, wo sie herkommt.</translation>
    </message>
    <message id="alerting.queryMissing">
        <source>Expected a query</source>
        <translation>Erwartet wird eine Abfrage</translation>
    </message>
    <message id="alerting.removeNamed">
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message id="alerting.addQuery">
        <source>Add query</source>
        <translation>Abfrage hinzufügen</translation>
    </message>
    <message id="alerting.addExpression">
        <source>Add expression</source>
        <translation>Ausdruck hinzufügen</translation>
    </message>
    <message id="alerting.recorded">
        <source>What is recorded</source>
        <translation>Was aufgezeichnet wird</translation>
    </message>
    <message id="alerting.condition">
        <source>Condition</source>
        <translation>Bedingung</translation>
    </message>
    <message id="alerting.conditionHelp">
        <source>An alert fires for each of its series that is not 0.</source>
        <translation>Für jede ihrer Serien, die nicht 0 ist, löst ein Alarm aus.</translation>
    </message>
    <message id="alerting.reduce">
        <source>Reduce</source>
        <translation>Reduzieren</translation>
    </message>
    <message id="alerting.math">
        <source>Maths</source>
        <translation>Rechnen</translation>
    </message>
    <message id="alerting.threshold">
        <source>Threshold</source>
        <translation>Schwellenwert</translation>
    </message>
    <message id="alerting.resample">
        <source>Resample</source>
        <translation>Neu abtasten</translation>
    </message>
    <message id="alerting.classic">
        <source>Classic conditions</source>
        <translation>Klassische Bedingungen</translation>
    </message>
    <message id="alerting.last">
        <source>Last value</source>
        <translation>Letzter Wert</translation>
    </message>
    <message id="alerting.min">
        <source>Minimum</source>
        <translation>Minimum</translation>
    </message>
    <message id="alerting.max">
        <source>Maximum</source>
        <translation>Maximum</translation>
    </message>
    <message id="alerting.sum">
        <source>Sum</source>
        <translation>Summe</translation>
    </message>
    <message id="alerting.mean">
        <source>Mean</source>
        <translation>Mittelwert</translation>
    </message>
    <message id="alerting.median">
        <source>Median</source>
        <translation>Median</translation>
    </message>
    <message id="alerting.count">
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message id="alerting.countValues">
        <source>Count without gaps</source>
        <translation>Anzahl ohne Lücken</translation>
    </message>
    <message id="alerting.diff">
        <source>Difference</source>
        <translation>Differenz</translation>
    </message>
    <message id="alerting.diffAbs">
        <source>Absolute difference</source>
        <translation>Absolute Differenz</translation>
    </message>
    <message id="alerting.percentDiff">
        <source>Difference in percent</source>
        <translation>Differenz in Prozent</translation>
    </message>
    <message id="alerting.percentDiffAbs">
        <source>Absolute difference in percent</source>
        <translation>Absolute Differenz in Prozent</translation>
    </message>
    <message id="alerting.leaveEmpty">
        <source>Stay empty</source>
        <translation>Bleiben leer</translation>
    </message>
    <message id="alerting.pad">
        <source>Get the value before</source>
        <translation>Erhalten den vorigen Wert</translation>
    </message>
    <message id="alerting.backfill">
        <source>Get the value after</source>
        <translation>Erhalten den nächsten Wert</translation>
    </message>
    <message id="alerting.strict">
        <source>Spoil the result</source>
        <translation>Machen das Ergebnis ungültig</translation>
    </message>
    <message id="alerting.dropGaps">
        <source>Are left out</source>
        <translation>Werden ausgelassen</translation>
    </message>
    <message id="alerting.replaceGaps">
        <source>Are replaced</source>
        <translation>Werden ersetzt</translation>
    </message>
    <message id="alerting.above">
        <source>is above</source>
        <translation>liegt über</translation>
    </message>
    <message id="alerting.below">
        <source>is below</source>
        <translation>liegt unter</translation>
    </message>
    <message id="alerting.inRange">
        <source>is between</source>
        <translation>liegt zwischen</translation>
    </message>
    <message id="alerting.outOfRange">
        <source>is outside</source>
        <translation>liegt außerhalb von</translation>
    </message>
    <message id="alerting.atLeast">
        <source>is at least</source>
        <translation>ist mindestens</translation>
    </message>
    <message id="alerting.atMost">
        <source>is at most</source>
        <translation>ist höchstens</translation>
    </message>
    <message id="alerting.equals">
        <source>equals</source>
        <translation>ist gleich</translation>
    </message>
    <message id="alerting.differs">
        <source>is not</source>
        <translation>ist ungleich</translation>
    </message>
    <message id="alerting.inRangeOrOn">
        <source>is between or on</source>
        <translation>liegt zwischen oder auf</translation>
    </message>
    <message id="alerting.outOfRangeOrOn">
        <source>is outside or on</source>
        <translation>liegt außerhalb oder auf</translation>
    </message>
    <message id="alerting.noValue">
        <source>has no value</source>
        <translation>hat keinen Wert</translation>
    </message>
    <message id="alerting.and">
        <source>and</source>
        <translation>und</translation>
    </message>
    <message id="alerting.or">
        <source>or</source>
        <translation>oder</translation>
    </message>
    <message id="alerting.reduced">
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message id="alerting.resampled">
        <source>%1 of %2 for each %3</source>
        <translation>%1 von %2 je %3</translation>
    </message>
    <message id="alerting.untilRecovered">
        <source>%1, until %2</source>
        <translation>%1, bis %2</translation>
    </message>
    <message id="alerting.expectedIn">
        <source>Expected %1 in %2</source>
        <translation>Erwartet wird %1 in %2</translation>
    </message>
    <message id="alerting.asYaml">
        <source>The rule as YAML</source>
        <translation>Die Regel als YAML</translation>
    </message>
    <message id="alerting.choose">
        <source>Choose…</source>
        <translation>Auswählen…</translation>
    </message>
    <message id="alerting.numberExpected">
        <source>Expected a number like 0.95</source>
        <translation>Erwartet wird eine Zahl wie 0.95</translation>
    </message>
    <message id="alerting.durationExpected">
        <source>Expected a duration like 30s, 5m or 1h</source>
        <translation>Erwartet wird eine Dauer wie 30s, 5m oder 1h</translation>
    </message>
    <message id="alerting.labelsExpected">
        <source>Expected labels like team=core, with commas between them</source>
        <translation>Erwartet werden Labels wie team=core, durch Kommas getrennt</translation>
    </message>
    <message id="alerting.jsonExpected">
        <source>Expected JSON</source>
        <translation>Erwartet wird JSON</translation>
    </message>
    <message id="alerting.at">
        <source>At</source>
        <translation>Zeitpunkt</translation>
    </message>
    <message id="alerting.atExamples">
        <source>now, 03:12, now-2h</source>
        <translation>now, 03:12, now-2h</translation>
    </message>
    <message id="alerting.momentExpected">
        <source>Expected a time like 03:12, now-2h or 2026-01-31 03:12</source>
        <translation>Erwartet wird eine Zeit wie 03:12, now-2h oder 2026-01-31 03:12</translation>
    </message>
    <message id="alerting.nameMissing">
        <source>Expected a name</source>
        <translation>Erwartet wird ein Name</translation>
    </message>
    <message id="alerting.addLabel">
        <source>Add label</source>
        <translation>Label hinzufügen</translation>
    </message>
    <message id="alerting.nameTaken">
        <source>This name is taken</source>
        <translation>Dieser Name ist schon vergeben</translation>
    </message>
    <message id="alerting.remove">
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message id="alerting.deleteTitle">
        <source>Delete “%1”?</source>
        <translation>„%1“ löschen?</translation>
    </message>
    <message id="alerting.delete">
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message id="alerting.discardTitle">
        <source>Discard your changes?</source>
        <translation>Ihre Änderungen verwerfen?</translation>
    </message>
    <message id="alerting.discardEffect">
        <source>They have not been saved.</source>
        <translation>Sie wurden nicht gespeichert.</translation>
    </message>
    <message id="alerting.discard">
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message id="alerting.onlyOfRule">
        <source>Only the notifications of one rule.</source>
        <translation>Nur die Benachrichtigungen einer Regel.</translation>
    </message>
    <message id="alerting.onlyResult">
        <source>Only notifications with the result “%1”.</source>
        <translation>Nur Benachrichtigungen mit dem Ergebnis „%1“.</translation>
    </message>
    <message id="alerting.inPlaceOf">
        <source>in place of %1</source>
        <translation>anstelle von %1</translation>
    </message>
    <message id="alerting.contactPoints">
        <source>Contact points</source>
        <translation>Kontaktpunkte</translation>
    </message>
    <message id="alerting.policies">
        <source>Policies</source>
        <translation>Richtlinien</translation>
    </message>
    <message id="alerting.templates">
        <source>Templates</source>
        <translation>Vorlagen</translation>
    </message>
    <message id="alerting.asOf">
        <source>As of</source>
        <translation>Rückblick</translation>
    </message>
    <message id="alerting.import">
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message id="alerting.trial">
        <source>Trial</source>
        <translation>Probebetrieb</translation>
    </message>
    <message id="alerting.byFile">
        <source>Provisioned by a file</source>
        <translation>Per Datei provisioniert</translation>
    </message>
    <message id="alerting.byApi">
        <source>Provisioned by the API</source>
        <translation>Per API provisioniert</translation>
    </message>
    <message id="alerting.byDashboard">
        <source>Part of a dashboard</source>
        <translation>Teil eines Dashboards</translation>
    </message>
    <message id="alerting.provisioned">
        <source>Provisioned</source>
        <translation>Provisioniert</translation>
    </message>
    <message id="alerting.showMore" numerus="yes">
        <source>Show more (%n left)</source>
        <translation>
            <numerusform>Mehr anzeigen (noch %n)</numerusform>
            <numerusform>Mehr anzeigen (noch %n)</numerusform>
        </translation>
        <extra-one>Show more (%n left)</extra-one>
        <extra-other>Show more (%n left)</extra-other>
    </message>
    <message id="alerting.rehearse">
        <source>Rehearse</source>
        <translation>Simulieren</translation>
    </message>
    <message id="alerting.rehearsal">
        <source>Rehearsal</source>
        <translation>Simulation</translation>
    </message>
    <message id="alerting.rehearsalAbout">
        <source>Your edit, run over the past. Nothing is saved or sent.</source>
        <translation>Ihre Änderung, auf die Vergangenheit angewendet. Nichts wird gespeichert oder gesendet.</translation>
    </message>
    <message id="alerting.lookBack">
        <source>Looks back</source>
        <translation>Blickt zurück</translation>
    </message>
    <message id="alerting.wouldSend" numerus="yes">
        <source>%n messages with your edit,</source>
        <translation>
            <numerusform>%n Nachricht mit Ihrer Änderung,</numerusform>
            <numerusform>%n Nachrichten mit Ihrer Änderung,</numerusform>
        </translation>
        <extra-one>%n message with your edit,</extra-one>
        <extra-other>%n messages with your edit,</extra-other>
    </message>
    <message id="alerting.withoutEdit">
        <source>%1 without it.</source>
        <translation>%1 ohne sie.</translation>
    </message>
    <message id="alerting.onlyDifferent">
        <source>Only what differs</source>
        <translation>Nur Unterschiede</translation>
    </message>
    <message id="alerting.before">
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message id="alerting.dropped">
        <source>Dropped</source>
        <translation>Entfällt</translation>
    </message>
    <message id="alerting.after">
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message id="alerting.added">
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message id="alerting.configConflict">
        <source>Somebody changed this meanwhile. What you typed is still here; saving again replaces their change.</source>
        <translation>Jemand hat das inzwischen geändert. Ihre Eingaben sind noch da; erneutes Speichern ersetzt die andere Änderung.</translation>
    </message>
    <message id="alerting.searchPoints">
        <source>Search contact points</source>
        <translation>Kontaktpunkte suchen</translation>
    </message>
    <message id="alerting.newPoint">
        <source>New contact point</source>
        <translation>Neuer Kontaktpunkt</translation>
    </message>
    <message id="alerting.noPointFits">
        <source>No contact point fits the search</source>
        <translation>Kein Kontaktpunkt passt zur Suche</translation>
    </message>
    <message id="alerting.noIntegrations">
        <source>Without an integration it tells nobody.</source>
        <translation>Ohne Integration benachrichtigt er niemanden.</translation>
    </message>
    <message id="alerting.usedBy">
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message id="alerting.unused">
        <source>Not used</source>
        <translation>Nicht verwendet</translation>
    </message>
    <message id="alerting.policyCount" numerus="yes">
        <source>%n policies</source>
        <translation>
            <numerusform>%n Richtlinie</numerusform>
            <numerusform>%n Richtlinien</numerusform>
        </translation>
        <extra-one>%n policy</extra-one>
        <extra-other>%n policies</extra-other>
    </message>
    <message id="alerting.ruleCount" numerus="yes">
        <source>%n rules</source>
        <translation>
            <numerusform>%n Regel</numerusform>
            <numerusform>%n Regeln</numerusform>
        </translation>
        <extra-one>%n rule</extra-one>
        <extra-other>%n rules</extra-other>
    </message>
    <message id="alerting.asFallback">
        <source>%1, as its fallback</source>
        <translation>%1, als Fallback</translation>
    </message>
    <message id="alerting.sendsNothing">
        <source>Stored only: it sends nothing</source>
        <translation>Nur gespeichert: Sie sendet nichts</translation>
    </message>
    <message id="alerting.lastDelivery">
        <source>Last delivery</source>
        <translation>Letzte Zustellung</translation>
    </message>
    <message id="alerting.fallsBackTo">
        <source>After %1, %2 is told in its place.</source>
        <translation>Nach %1 wird stattdessen %2 benachrichtigt.</translation>
    </message>
    <message id="alerting.fallsBack">
        <source>After %1, the next one is told in its place.</source>
        <translation>Nach %1 wird stattdessen die nächste benachrichtigt.</translation>
    </message>
    <message id="alerting.deleteEffect">
        <source>This holds on all nodes at once and cannot be undone.</source>
        <translation>Das gilt sofort auf allen Knoten und lässt sich nicht rückgängig machen.</translation>
    </message>
    <message id="alerting.inUse">
        <source>It is in use.</source>
        <translation>Wird noch verwendet.</translation>
    </message>
    <message id="alerting.groupBy">
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message id="alerting.groupByHelp">
        <source>Alerts that agree in these labels share a message. Three dots stand for all labels.</source>
        <translation>Alarme, die in diesen Labels übereinstimmen, teilen sich eine Nachricht. Drei Punkte stehen für alle Labels.</translation>
    </message>
    <message id="alerting.groupWait">
        <source>Group wait</source>
        <translation>Gruppenwartezeit</translation>
    </message>
    <message id="alerting.groupWaitHelp">
        <source>Before the first message</source>
        <translation>Vor der ersten Nachricht</translation>
    </message>
    <message id="alerting.groupInterval">
        <source>Group interval</source>
        <translation>Gruppenintervall</translation>
    </message>
    <message id="alerting.groupIntervalHelp">
        <source>Between messages about changes</source>
        <translation>Zwischen Nachrichten über Änderungen</translation>
    </message>
    <message id="alerting.repeatInterval">
        <source>Repeat interval</source>
        <translation>Wiederholungsintervall</translation>
    </message>
    <message id="alerting.repeatIntervalHelp">
        <source>Between reminders</source>
        <translation>Zwischen Erinnerungen</translation>
    </message>
    <message id="alerting.mutedDuring">
        <source>Muted during</source>
        <translation>Stumm während</translation>
    </message>
    <message id="alerting.activeDuring">
        <source>Active only during</source>
        <translation>Nur aktiv während</translation>
    </message>
    <message id="alerting.rootPolicy">
        <source>Default policy</source>
        <translation>Standardrichtlinie</translation>
    </message>
    <message id="alerting.policyNumbered">
        <source>Policy %1</source>
        <translation>Richtlinie %1</translation>
    </message>
    <message id="alerting.ownSettings">
        <source>The rule’s own settings</source>
        <translation>Die eigenen Einstellungen der Regel</translation>
    </message>
    <message id="alerting.inhibitions">
        <source>Inhibit rules</source>
        <translation>Unterdrückungsregeln</translation>
    </message>
    <message id="alerting.newInhibition">
        <source>New inhibit rule</source>
        <translation>Neue Unterdrückungsregel</translation>
    </message>
    <message id="alerting.noInhibitions">
        <source>An inhibit rule holds back some alerts while another one fires.</source>
        <translation>Eine Unterdrückungsregel hält manche Alarme zurück, solange ein anderer ausgelöst ist.</translation>
    </message>
    <message id="alerting.whileFiring">
        <source>While this fires</source>
        <translation>Solange dies ausgelöst ist</translation>
    </message>
    <message id="alerting.holdBack">
        <source>Hold back</source>
        <translation>Zurückhalten</translation>
    </message>
    <message id="alerting.equalIn">
        <source>If equal in</source>
        <translation>Wenn gleich in</translation>
    </message>
    <message id="alerting.sourceMissing">
        <source>Name a label of the alert that holds back the others.</source>
        <translation>Nennen Sie ein Label des Alarms, der die anderen zurückhält.</translation>
    </message>
    <message id="alerting.inhibition">
        <source>Inhibit rule</source>
        <translation>Unterdrückungsregel</translation>
    </message>
    <message id="alerting.integrations">
        <source>Integrations</source>
        <translation>Integrationen</translation>
    </message>
    <message id="alerting.addIntegration">
        <source>Add integration</source>
        <translation>Integration hinzufügen</translation>
    </message>
    <message id="alerting.type">
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message id="alerting.sendTest">
        <source>Send a test</source>
        <translation>Test senden</translation>
    </message>
    <message id="alerting.testAccepted">
        <source>The test was accepted</source>
        <translation>Der Test wurde angenommen</translation>
    </message>
    <message id="alerting.deliveryAndFallback">
        <source>Delivery and fallback</source>
        <translation>Zustellung und Fallback</translation>
    </message>
    <message id="alerting.tellResolved">
        <source>Tell when alerts resolve</source>
        <translation>Melden, wenn Alarme behoben sind</translation>
    </message>
    <message id="alerting.atLeastOnce">
        <source>Send again when nobody knows whether it arrived</source>
        <translation>Erneut senden, wenn unklar ist, ob die Nachricht ankam</translation>
    </message>
    <message id="alerting.mayRepeat">
        <source>%1 cannot recognise a second copy, and would show both.</source>
        <translation>%1 erkennt eine zweite Kopie nicht und würde beide anzeigen.</translation>
    </message>
    <message id="alerting.fallbackAfter">
        <source>Fall back after</source>
        <translation>Fallback nach</translation>
    </message>
    <message id="alerting.fallbackHelp">
        <source>Such as 5m. The fallback is told only of what this one has not accepted by then.</source>
        <translation>Etwa 5m. Der Fallback erfährt nur, was diese Integration bis dahin nicht angenommen hat.</translation>
    </message>
    <message id="alerting.fallbackTo">
        <source>Fall back to</source>
        <translation>Fallback auf</translation>
    </message>
    <message id="alerting.nextIntegration">
        <source>The next integration</source>
        <translation>Die nächste Integration</translation>
    </message>
    <message id="alerting.secretStored">
        <source>Stored, and not shown</source>
        <translation>Gespeichert, wird nicht angezeigt</translation>
    </message>
    <message id="alerting.clearSecret">
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message id="alerting.policiesAbout">
        <source>An alert follows the first policy that fits it, as deep as it can.</source>
        <translation>Ein Alarm folgt der ersten passenden Richtlinie, so tief er kann.</translation>
    </message>
    <message id="alerting.whoTakes">
        <source>Who takes this alert?</source>
        <translation>Wer übernimmt diesen Alarm?</translation>
    </message>
    <message id="alerting.itsLabels">
        <source>Its labels</source>
        <translation>Seine Labels</translation>
    </message>
    <message id="alerting.moveUp">
        <source>Move up</source>
        <translation>Nach oben</translation>
    </message>
    <message id="alerting.moveDown">
        <source>Move down</source>
        <translation>Nach unten</translation>
    </message>
    <message id="alerting.addPolicy">
        <source>Add policy</source>
        <translation>Richtlinie hinzufügen</translation>
    </message>
    <message id="alerting.apply">
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message id="alerting.asAbove">
        <source>As above: %1</source>
        <translation>Wie oben: %1</translation>
    </message>
    <message id="alerting.continue">
        <source>Continue with the policies after this one</source>
        <translation>Mit den nachfolgenden Richtlinien fortfahren</translation>
    </message>
    <message id="alerting.allAlerts">
        <source>All alerts</source>
        <translation>Alle Alarme</translation>
    </message>
    <message id="alerting.continues">
        <source>Continues</source>
        <translation>Fährt fort</translation>
    </message>
    <message id="alerting.takesIt">
        <source>Takes this alert</source>
        <translation>Übernimmt diesen Alarm</translation>
    </message>
    <message id="alerting.templatesAbout">
        <source>A contact point uses what is defined here as {{ template &quot;name&quot; . }}.</source>
        <translation>Ein Kontaktpunkt verwendet, was hier definiert ist, als {{ template &quot;name&quot; . }}.</translation>
    </message>
    <message id="alerting.newTemplate">
        <source>New template</source>
        <translation>Neue Vorlage</translation>
    </message>
    <message id="alerting.noTemplates">
        <source>No templates</source>
        <translation>Keine Vorlagen</translation>
    </message>
    <message id="alerting.noTemplatesDo">
        <source>Messages have the built-in text.</source>
        <translation>Nachrichten haben den eingebauten Text.</translation>
    </message>
    <message id="alerting.template">
        <source>Template</source>
        <translation>Vorlage</translation>
    </message>
    <message id="alerting.templatePreview">
        <source>Preview, with an example alert</source>
        <translation>Vorschau mit einem Beispielalarm</translation>
    </message>
    <message id="alerting.always">
        <source>Always</source>
        <translation>Immer</translation>
    </message>
    <message id="alerting.timings">
        <source>Timings</source>
        <translation>Zeitpläne</translation>
    </message>
    <message id="alerting.newTiming">
        <source>New timing</source>
        <translation>Neuer Zeitplan</translation>
    </message>
    <message id="alerting.noTimings">
        <source>A timing names times, such as weekends, during which a policy is muted or active.</source>
        <translation>Ein Zeitplan nennt Zeiten, etwa Wochenenden, in denen eine Richtlinie stumm oder aktiv ist.</translation>
    </message>
    <message id="alerting.when">
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message id="alerting.periods">
        <source>During any of these; an empty field fits always</source>
        <translation>In jeder dieser Perioden; ein leeres Feld passt immer</translation>
    </message>
    <message id="alerting.addPeriod">
        <source>Add period</source>
        <translation>Periode hinzufügen</translation>
    </message>
    <message id="alerting.times">
        <source>Times of day</source>
        <translation>Uhrzeiten</translation>
    </message>
    <message id="alerting.timesExpected">
        <source>Expected times like 09:00-17:00</source>
        <translation>Erwartet werden Zeiten wie 09:00-17:00</translation>
    </message>
    <message id="alerting.weekdays">
        <source>Weekdays</source>
        <translation>Wochentage</translation>
    </message>
    <message id="alerting.zone">
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message id="alerting.days">
        <source>Days of the month</source>
        <translation>Tage des Monats</translation>
    </message>
    <message id="alerting.months">
        <source>Months</source>
        <translation>Monate</translation>
    </message>
    <message id="alerting.years">
        <source>Years</source>
        <translation>Jahre</translation>
    </message>
    <message id="alerting.purgeEffect">
        <source>The rule and its versions cannot be brought back.</source>
        <translation>Die Regel und ihre Versionen lassen sich nicht wiederherstellen.</translation>
    </message>
    <message id="alerting.deleted">
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message id="alerting.binAbout">
        <source>Deleted rules are kept for 30 days.</source>
        <translation>Gelöschte Regeln werden 30 Tage aufbewahrt.</translation>
    </message>
    <message id="alerting.binEmpty">
        <source>The bin is empty.</source>
        <translation>Der Papierkorb ist leer.</translation>
    </message>
    <message id="alerting.restore">
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message id="alerting.purge">
        <source>Delete for good</source>
        <translation>Endgültig löschen</translation>
    </message>
    <message id="alerting.restoreTitle">
        <source>Restore “%1”</source>
        <translation>„%1“ wiederherstellen</translation>
    </message>
    <message id="alerting.whereItWas">
        <source>Where it was</source>
        <translation>Wo sie war</translation>
    </message>
    <message id="alerting.rulesChanged" numerus="yes">
        <source>%n rules were changed</source>
        <translation>
            <numerusform>%n Regel wurde geändert</numerusform>
            <numerusform>%n Regeln wurden geändert</numerusform>
        </translation>
        <extra-one>%n rule was changed</extra-one>
        <extra-other>%n rules were changed</extra-other>
    </message>
    <message id="alerting.rulesChosen" numerus="yes">
        <source>%n rules selected</source>
        <translation>
            <numerusform>%n Regel ausgewählt</numerusform>
            <numerusform>%n Regeln ausgewählt</numerusform>
        </translation>
        <extra-one>%n rule selected</extra-one>
        <extra-other>%n rules selected</extra-other>
    </message>
    <message id="alerting.selectAll">
        <source>Select all %1</source>
        <translation>Alle %1 auswählen</translation>
    </message>
    <message id="alerting.pause">
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message id="alerting.resume">
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message id="alerting.editMany">
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message id="alerting.selectNone">
        <source>Select none</source>
        <translation>Auswahl aufheben</translation>
    </message>
    <message id="alerting.editRules" numerus="yes">
        <source>Edit %n rules</source>
        <translation>
            <numerusform>%n Regel bearbeiten</numerusform>
            <numerusform>%n Regeln bearbeiten</numerusform>
        </translation>
        <extra-one>Edit %n rule</extra-one>
        <extra-other>Edit %n rules</extra-other>
    </message>
    <message id="alerting.setLabels">
        <source>Set labels</source>
        <translation>Labels setzen</translation>
    </message>
    <message id="alerting.removeLabels">
        <source>Remove labels</source>
        <translation>Labels entfernen</translation>
    </message>
    <message id="alerting.replaceSource">
        <source>Replace the data source</source>
        <translation>Datenquelle ersetzen</translation>
    </message>
    <message id="alerting.any">
        <source>Any</source>
        <translation>Beliebig</translation>
    </message>
    <message id="alerting.replaceWith">
        <source>With</source>
        <translation>Durch</translation>
    </message>
    <message id="alerting.unchanged">
        <source>Leave as it is</source>
        <translation>Unverändert lassen</translation>
    </message>
    <message id="alerting.byPolicies">
        <source>As the policies say</source>
        <translation>Gemäß den Richtlinien</translation>
    </message>
    <message id="alerting.wouldChange" numerus="yes">
        <source>This changes %n rules.</source>
        <translation>
            <numerusform>Das ändert %n Regel.</numerusform>
            <numerusform>Das ändert %n Regeln.</numerusform>
        </translation>
        <extra-one>This changes %n rule.</extra-one>
        <extra-other>This changes %n rules.</extra-other>
    </message>
    <message id="alerting.queryAndCondition">
        <source>Query and condition</source>
        <translation>Abfrage und Bedingung</translation>
    </message>
    <message id="alerting.keepsFiring">
        <source>Keeps firing for</source>
        <translation>Bleibt ausgelöst für</translation>
    </message>
    <message id="alerting.metric">
        <source>Metric</source>
        <translation>Metrik</translation>
    </message>
    <message id="alerting.openPanel">
        <source>Open the panel</source>
        <translation>Panel öffnen</translation>
    </message>
    <message id="alerting.summary">
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message id="alerting.description">
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message id="alerting.bin">
        <source>Bin</source>
        <translation>Papierkorb</translation>
    </message>
    <message id="alerting.newRule">
        <source>New rule</source>
        <translation>Neue Regel</translation>
    </message>
    <message id="alerting.rulesAbout">
        <source>A rule watches a query, and somebody is told when its condition holds.</source>
        <translation>Eine Regel überwacht eine Abfrage; trifft ihre Bedingung zu, wird jemand benachrichtigt.</translation>
    </message>
    <message id="alerting.folder">
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message id="alerting.dashboard">
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message id="alerting.contactPoint">
        <source>Contact point</source>
        <translation>Kontaktpunkt</translation>
    </message>
    <message id="alerting.noMorePages">
        <source>There are no more rules this way.</source>
        <translation>In dieser Richtung gibt es keine weiteren Regeln.</translation>
    </message>
    <message id="alerting.pageOf">
        <source>%1 to %2 of %3</source>
        <translation>%1 bis %2 von %3</translation>
    </message>
    <message id="alerting.previous">
        <source>Previous</source>
        <translation>Zurück</translation>
    </message>
    <message id="alerting.next">
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message id="alerting.every">
        <source>Every</source>
        <translation>Alle</translation>
    </message>
    <message id="alerting.duplicate">
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message id="alerting.deleteRuleEffect">
        <source>Its alerts resolve. It stays in the bin for 30 days.</source>
        <translation>Ihre Alarme gelten als behoben. Sie bleibt 30 Tage im Papierkorb.</translation>
    </message>
    <message id="alerting.inBin">
        <source>The rule is in the bin</source>
        <translation>Die Regel liegt im Papierkorb</translation>
    </message>
    <message id="alerting.saved">
        <source>Saved</source>
        <translation>Gespeichert</translation>
    </message>
    <message id="alerting.edit">
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message id="alerting.history">
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message id="alerting.transitions" numerus="yes">
        <source>%n changes of state</source>
        <translation>
            <numerusform>%n Zustandswechsel</numerusform>
            <numerusform>%n Zustandswechsel</numerusform>
        </translation>
        <extra-one>%n change of state</extra-one>
        <extra-other>%n changes of state</extra-other>
    </message>
    <message id="alerting.newestTransitions">
        <source>The newest %1 changes of state</source>
        <translation>Die neuesten %1 Zustandswechsel</translation>
    </message>
    <message id="alerting.noTransitions">
        <source>Nothing changed in this time.</source>
        <translation>In dieser Zeit hat sich nichts geändert.</translation>
    </message>
    <message id="alerting.explain">
        <source>Explain</source>
        <translation>Erklären</translation>
    </message>
    <message id="alerting.restoreVersion">
        <source>Restore version %1?</source>
        <translation>Version %1 wiederherstellen?</translation>
    </message>
    <message id="alerting.restoreEffect">
        <source>It is saved as a new version and holds on all nodes at once.</source>
        <translation>Sie wird als neue Version gespeichert und gilt sofort auf allen Knoten.</translation>
    </message>
    <message id="alerting.versions">
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message id="alerting.noVersions">
        <source>No earlier version is kept.</source>
        <translation>Es gibt keine frühere Version.</translation>
    </message>
    <message id="alerting.version">
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message id="alerting.changes">
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message id="alerting.current">
        <source>Current</source>
        <translation>Aktuell</translation>
    </message>
    <message id="alerting.otherLength">
        <source>Another length</source>
        <translation>Andere Dauer</translation>
    </message>
    <message id="alerting.length">
        <source>Length</source>
        <translation>Dauer</translation>
    </message>
    <message id="alerting.taken">
        <source>What was taken over</source>
        <translation>Was übernommen wurde</translation>
    </message>
    <message id="alerting.importMore">
        <source>Import more</source>
        <translation>Mehr importieren</translation>
    </message>
    <message id="alerting.fromFiles">
        <source>From files</source>
        <translation>Aus Dateien</translation>
    </message>
    <message id="alerting.importAbout">
        <source>What is imported runs and sends at once. A trial compares first, and sends nothing.</source>
        <translation>Was importiert wird, läuft und sendet sofort. Ein Probebetrieb vergleicht erst und sendet nichts.</translation>
    </message>
    <message id="alerting.fromDashboards">
        <source>From dashboards</source>
        <translation>Aus Dashboards</translation>
    </message>
    <message id="alerting.legacyAbout">
        <source>Alerts within the panels of dashboards run as they are. As rules of their own they are edited here, and no longer follow their panels.</source>
        <translation>Alarme in den Panels von Dashboards laufen, wie sie sind. Als eigene Regeln werden sie hier bearbeitet und folgen ihren Panels nicht mehr.</translation>
    </message>
    <message id="alerting.legacyImport">
        <source>Make them rules</source>
        <translation>In Regeln umwandeln</translation>
    </message>
    <message id="alerting.rulesMade" numerus="yes">
        <source>%n rules were made</source>
        <translation>
            <numerusform>%n Regel wurde erstellt</numerusform>
            <numerusform>%n Regeln wurden erstellt</numerusform>
        </translation>
        <extra-one>%n rule was made</extra-one>
        <extra-other>%n rules were made</extra-other>
    </message>
    <message id="alerting.recordingRules">
        <source>Recording rules</source>
        <translation>Aufzeichnungsregeln</translation>
    </message>
    <message id="alerting.noteCount" numerus="yes">
        <source>%n notes</source>
        <translation>
            <numerusform>%n Hinweis</numerusform>
            <numerusform>%n Hinweise</numerusform>
        </translation>
        <extra-one>%n note</extra-one>
        <extra-other>%n notes</extra-other>
    </message>
    <message id="alerting.whole">
        <source>Complete</source>
        <translation>Vollständig</translation>
    </message>
    <message id="alerting.trialTitle">
        <source>Try it beside your old system</source>
        <translation>Neben Ihrem alten System erproben</translation>
    </message>
    <message id="alerting.trialAbout">
        <source>It gets the same alerts, sends nothing, and compares what it would have sent with what the old system did send.</source>
        <translation>Der Probebetrieb erhält dieselben Alarme, sendet nichts und vergleicht, was er gesendet hätte, mit dem, was das alte System gesendet hat.</translation>
    </message>
    <message id="alerting.startTrial">
        <source>Start the trial</source>
        <translation>Probebetrieb starten</translation>
    </message>
    <message id="alerting.compared">
        <source>Messages since %1</source>
        <translation>Nachrichten seit %1</translation>
    </message>
    <message id="alerting.paired">
        <source>The same in both</source>
        <translation>In beiden gleich</translation>
    </message>
    <message id="alerting.awaited">
        <source>Waiting for their twin</source>
        <translation>Warten auf ihr Gegenstück</translation>
    </message>
    <message id="alerting.onlyOurs">
        <source>Only here</source>
        <translation>Nur hier</translation>
    </message>
    <message id="alerting.onlyTheirs">
        <source>Only in the old system</source>
        <translation>Nur im alten System</translation>
    </message>
    <message id="alerting.endRealEffect">
        <source>What it brought stays and goes on sending. The comparison is deleted.</source>
        <translation>Was er mitgebracht hat, bleibt und sendet weiter. Der Vergleich wird gelöscht.</translation>
    </message>
    <message id="alerting.endTrialEffect">
        <source>What it brought is removed, and the comparison with it.</source>
        <translation>Was er mitgebracht hat, wird entfernt, der Vergleich ebenfalls.</translation>
    </message>
    <message id="alerting.endTrial">
        <source>End the trial</source>
        <translation>Probebetrieb beenden</translation>
    </message>
    <message id="alerting.revert">
        <source>Take it back</source>
        <translation>Zurücknehmen</translation>
    </message>
    <message id="alerting.promote">
        <source>Make it real</source>
        <translation>Produktiv schalten</translation>
    </message>
    <message id="alerting.realWord">
        <source>It is real.</source>
        <translation>Produktiv geschaltet.</translation>
    </message>
    <message id="alerting.runningWord">
        <source>The trial runs.</source>
        <translation>Der Probebetrieb läuft.</translation>
    </message>
    <message id="alerting.real">
        <source>Messages are sent from here.</source>
        <translation>Nachrichten werden von hier gesendet.</translation>
    </message>
    <message id="alerting.running">
        <source>Messages are decided and withheld.</source>
        <translation>Nachrichten werden beschlossen und zurückgehalten.</translation>
    </message>
    <message id="alerting.wiring">
        <source>Add this to the old system</source>
        <translation>Ergänzen Sie dies im alten System</translation>
    </message>
    <message id="alerting.wiringAbout">
        <source>Copy it now: the token in it is shown only once.</source>
        <translation>Kopieren Sie es jetzt: Das Token darin wird nur einmal angezeigt.</translation>
    </message>
    <message id="alerting.copy">
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message id="alerting.copied">
        <source>Copied</source>
        <translation>Kopiert</translation>
    </message>
    <message id="alerting.noDifference">
        <source>None so far.</source>
        <translation>Bisher keine.</translation>
    </message>
    <message id="alerting.unreadable">
        <source>%1 cannot be read.</source>
        <translation>%1 kann nicht gelesen werden.</translation>
    </message>
    <message id="alerting.files">
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message id="alerting.filesHelp">
        <source>Prometheus rule files, alertmanager.yml with its templates, or an exported configuration</source>
        <translation>Prometheus-Regeldateien, alertmanager.yml mit ihren Vorlagen oder eine exportierte Konfiguration</translation>
    </message>
    <message id="alerting.pasted">
        <source>Or the text of one</source>
        <translation>Oder der Text einer Datei</translation>
    </message>
    <message id="alerting.filesMissing">
        <source>Choose a file first.</source>
        <translation>Wählen Sie zuerst eine Datei.</translation>
    </message>
    <message id="alerting.wouldTake">
        <source>What would be taken over</source>
        <translation>Was übernommen würde</translation>
    </message>
    <message id="alerting.reportLater">
        <source>Files are checked as you add them. Nothing changes by that.</source>
        <translation>Dateien werden beim Hinzufügen geprüft. Dadurch ändert sich nichts.</translation>
    </message>
    <message id="alerting.undeliveredWord">
        <source>Not everybody was told.</source>
        <translation>Nicht alle wurden benachrichtigt.</translation>
    </message>
    <message id="alerting.undelivered">
        <source>Messages to %1 need a look.</source>
        <translation>Nachrichten an %1 sollten geprüft werden.</translation>
    </message>
    <message id="alerting.whoWasTold">
        <source>Who was told, and why</source>
        <translation>Wer benachrichtigt wurde, und warum</translation>
    </message>
    <message id="alerting.allMessages">
        <source>All its notifications</source>
        <translation>Alle ihre Benachrichtigungen</translation>
    </message>
    <message id="alerting.nothingFired">
        <source>No alert is pending or firing at this moment.</source>
        <translation>Zu diesem Zeitpunkt ist kein Alarm ausstehend oder ausgelöst.</translation>
    </message>
    <message id="alerting.acknowledge">
        <source>Acknowledge</source>
        <translation>Quittieren</translation>
    </message>
    <message id="alerting.told">
        <source>Told</source>
        <translation>Gemeldet</translation>
    </message>
    <message id="alerting.notTold">
        <source>Not told</source>
        <translation>Nicht gemeldet</translation>
    </message>
    <message id="alerting.acknowledgeTitle">
        <source>Acknowledge the alert</source>
        <translation>Alarm quittieren</translation>
    </message>
    <message id="alerting.acknowledgeAbout">
        <source>Nobody is told again until it resolves or gets worse.</source>
        <translation>Niemand wird erneut benachrichtigt, bis er behoben ist oder schlimmer wird.</translation>
    </message>
    <message id="alerting.worseBy">
        <source>Ends when worse by (%)</source>
        <translation>Endet bei Verschlechterung um (%)</translation>
    </message>
    <message id="alerting.idleFor">
        <source>Ends when gone for (min)</source>
        <translation>Endet nach Ruhe von (min)</translation>
    </message>
    <message id="alerting.recording">
        <source>Recording</source>
        <translation>Aufzeichnung</translation>
    </message>
    <message id="alerting.withheld">
        <source>Withheld</source>
        <translation>Zurückgehalten</translation>
    </message>
    <message id="alerting.noAlertFits">
        <source>No alert fits the filter</source>
        <translation>Kein Alarm passt zum Filter</translation>
    </message>
    <message id="alerting.andMore" numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>und %n weiterer</numerusform>
            <numerusform>und %n weitere</numerusform>
        </translation>
        <extra-one>and %n more</extra-one>
        <extra-other>and %n more</extra-other>
    </message>
    <message id="apidocs.title">
        <source>HTTP API</source>
        <translation>HTTP-API</translation>
    </message>
    <message id="apidocs.download">
        <source>Download OpenAPI</source>
        <translation>OpenAPI herunterladen</translation>
    </message>
    <message id="apidocs.credentials">
        <source>Programs send the token of a service account in the header Authorization: Bearer TOKEN.</source>
        <translation>Programme senden das Token eines Dienstkontos im Header Authorization: Bearer TOKEN.</translation>
    </message>
    <message id="apidocs.search">
        <source>Find a route</source>
        <translation>Route suchen</translation>
    </message>
    <message id="apidocs.none">
        <source>No route has these words.</source>
        <translation>Keine Route enthält diese Wörter.</translation>
    </message>
    <message id="apidocs.who">
        <source>Who may ask</source>
        <translation>Wer anfragen darf</translation>
    </message>
    <message id="apidocs.query">
        <source>Query parameters</source>
        <translation>Query-Parameter</translation>
    </message>
    <message id="apidocs.body">
        <source>Request body</source>
        <translation>Body der Anfrage</translation>
    </message>
    <message id="apidocs.answer">
        <source>Answer %1</source>
        <extracomment>%1: an HTTP status</extracomment>
        <translation>Antwort %1</translation>
    </message>
    <message id="apidocs.otherwise">
        <source>Other answers</source>
        <translation>Andere Antworten</translation>
    </message>
    <message id="apidocs.noBody">
        <source>No body</source>
        <translation>Kein Body</translation>
    </message>
    <message id="cluster.here">
        <source>You are here</source>
        <translation>Sie sind hier</translation>
    </message>
    <message id="cluster.notPermitted">
        <source>The cluster page is for server administrators.</source>
        <translation>Die Cluster-Seite ist für Serveradministratoren.</translation>
    </message>
    <message id="cluster.pause">
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message id="cluster.resumeLive">
        <source>Go on</source>
        <translation>Fortsetzen</translation>
    </message>
    <message id="cluster.liveAge">
        <source>live, %1 s old</source>
        <extracomment>%1: seconds since the page heard of the cluster</extracomment>
        <translation>live, %1 s alt</translation>
    </message>
    <message id="cluster.pausedAge">
        <source>paused, %1 s old</source>
        <translation>pausiert, %1 s alt</translation>
    </message>
    <message id="cluster.oldWord">
        <source>Old data.</source>
        <extracomment>first word of a banner</extracomment>
        <translation>Alte Daten.</translation>
    </message>
    <message id="cluster.old">
        <source>%1. What stands below is from before; the page asks again by itself.</source>
        <extracomment>%1: why, such as &quot;No node answers&quot;</extracomment>
        <translation>%1. Was unten steht, ist von vorher; die Seite fragt von selbst erneut.</translation>
    </message>
    <message id="cluster.healthUp">
        <source>Up.</source>
        <extracomment>first word of the banner about the cluster&apos;s health</extracomment>
        <translation>In Betrieb.</translation>
    </message>
    <message id="cluster.healthDegraded">
        <source>Degraded.</source>
        <translation>Beeinträchtigt.</translation>
    </message>
    <message id="cluster.healthDown">
        <source>Down.</source>
        <translation>Ausgefallen.</translation>
    </message>
    <message id="cluster.topology">
        <source>Nodes and their database</source>
        <translation>Knoten und ihre Datenbank</translation>
    </message>
    <message id="cluster.latency">
        <source>answers %2 in %1 ms</source>
        <extracomment>%1: milliseconds, %2: name of the node that asked</extracomment>
        <translation>antwortet %2 in %1 ms</translation>
    </message>
    <message id="cluster.databaseSince">
        <source>without a break for %1</source>
        <extracomment>how long the database has answered without a break; %1: a length of time</extracomment>
        <translation>ohne Unterbrechung seit %1</translation>
    </message>
    <message id="cluster.leases" numerus="yes">
        <source>%n leases held</source>
        <translation>
            <numerusform>%n Lease vergeben</numerusform>
            <numerusform>%n Leases vergeben</numerusform>
        </translation>
        <extra-one>%n lease held</extra-one>
        <extra-other>%n leases held</extra-other>
    </message>
    <message id="cluster.upGone">
        <source>%1 up, %2 gone</source>
        <extracomment>%1, %2: numbers of nodes</extracomment>
        <translation>%1 in Betrieb, %2 weg</translation>
    </message>
    <message id="cluster.findings">
        <source>Findings</source>
        <translation>Befunde</translation>
    </message>
    <message id="cluster.noFindings">
        <source>Nothing is wrong with the set-up of the cluster.</source>
        <translation>An der Einrichtung des Clusters ist nichts auszusetzen.</translation>
    </message>
    <message id="cluster.severe">
        <source>Severe: </source>
        <extracomment>spoken before a finding</extracomment>
        <translation>Schwer: </translation>
    </message>
    <message id="cluster.mild">
        <source>Mild: </source>
        <extracomment>spoken before a finding</extracomment>
        <translation>Leicht: </translation>
    </message>
    <message id="cluster.sinceFor">
        <source>for %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>seit %1</translation>
    </message>
    <message id="cluster.jobs">
        <source>Jobs</source>
        <translation>Jobs</translation>
    </message>
    <message id="cluster.noJobs">
        <source>No job has been registered yet.</source>
        <translation>Bisher ist kein Job registriert.</translation>
    </message>
    <message id="cluster.events">
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message id="cluster.allEvents">
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message id="cluster.fewEvents">
        <source>Fewer</source>
        <translation>Weniger</translation>
    </message>
    <message id="cluster.noEvents">
        <source>Nothing has happened yet.</source>
        <translation>Bisher ist nichts geschehen.</translation>
    </message>
    <message id="cluster.history">
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message id="cluster.lastHour">
        <source>1 hour</source>
        <translation>1 Stunde</translation>
    </message>
    <message id="cluster.lastSixHours">
        <source>6 hours</source>
        <translation>6 Stunden</translation>
    </message>
    <message id="cluster.lastDay">
        <source>24 hours</source>
        <translation>24 Stunden</translation>
    </message>
    <message id="cluster.latencyP95">
        <source>Latency, p95</source>
        <translation>Latenz, p95</translation>
    </message>
    <message id="cluster.memory">
        <source>Memory</source>
        <translation>Speicher</translation>
    </message>
    <message id="node.node">
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message id="node.state">
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message id="node.ready">
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message id="node.starting">
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message id="node.draining">
        <source>Draining</source>
        <translation>Wird entlastet</translation>
    </message>
    <message id="node.gone">
        <source>Gone</source>
        <translation>Weg</translation>
    </message>
    <message id="node.heartbeat">
        <source>heartbeat %1 ago</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>Heartbeat vor %1</translation>
    </message>
    <message id="node.heartbeatShort">
        <source>Heartbeat</source>
        <extracomment>column: how long ago the last heartbeat was</extracomment>
        <translation>Heartbeat</translation>
    </message>
    <message id="node.silentFor">
        <source>no heartbeat for %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>kein Heartbeat seit %1</translation>
    </message>
    <message id="node.lastHeard">
        <source>Last heard of %1.</source>
        <extracomment>%1: a moment</extracomment>
        <translation>Letztes Lebenszeichen: %1.</translation>
    </message>
    <message id="node.waitsFor">
        <source>Not ready: %1</source>
        <extracomment>%1: why a node does not serve, in the server&apos;s words</extracomment>
        <translation>Nicht bereit: %1</translation>
    </message>
    <message id="node.requests">
        <source>Requests</source>
        <translation>Anfragen</translation>
    </message>
    <message id="node.requestsPerSecond">
        <source>Requests/s</source>
        <translation>Anfragen/s</translation>
    </message>
    <message id="node.cpu">
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
    <message id="node.cpuPercent">
        <source>CPU, %</source>
        <translation>CPU, %</translation>
    </message>
    <message id="node.memory">
        <source>Memory, MB</source>
        <translation>Speicher, MB</translation>
    </message>
    <message id="node.sessions">
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message id="node.leases">
        <source>Leases</source>
        <translation>Leases</translation>
    </message>
    <message id="node.clock">
        <source>Clock, ms</source>
        <extracomment>how far a node&apos;s clock is from the database&apos;s</extracomment>
        <translation>Uhr, ms</translation>
    </message>
    <message id="node.upFor">
        <source>Up for</source>
        <extracomment>how long the node has been running</extracomment>
        <translation>Laufzeit</translation>
    </message>
    <message id="node.acts">
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
    <message id="node.actsOf">
        <source>Actions for %1</source>
        <translation>Aktionen für %1</translation>
    </message>
    <message id="node.settings">
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message id="node.drainAsk">
        <source>Drain…</source>
        <translation>Entlasten…</translation>
    </message>
    <message id="node.drainTitle">
        <source>Drain %1</source>
        <translation>%1 entlasten</translation>
    </message>
    <message id="node.drainEffect">
        <source>It finishes what it does, gives its leases to other nodes and takes no new requests. It keeps running until it is resumed or stopped.</source>
        <translation>Er bringt zu Ende, was er tut, gibt seine Leases an andere Knoten ab und nimmt keine neuen Anfragen an. Er läuft weiter, bis er fortgesetzt oder gestoppt wird.</translation>
    </message>
    <message id="node.drainLast">
        <source>It is the last node that serves: nobody can use the cluster until a node is resumed or started.</source>
        <translation>Er ist der letzte Knoten in Betrieb: Niemand kann den Cluster nutzen, bis ein Knoten fortgesetzt oder gestartet wird.</translation>
    </message>
    <message id="node.drain">
        <source>Drain</source>
        <translation>Entlasten</translation>
    </message>
    <message id="node.drainAsked">
        <source>%1 has been asked to drain</source>
        <translation>Die Entlastung von %1 ist angeordnet</translation>
    </message>
    <message id="node.resumeAsk">
        <source>Resume…</source>
        <translation>Fortsetzen…</translation>
    </message>
    <message id="node.resumeTitle">
        <source>Resume %1</source>
        <translation>%1 fortsetzen</translation>
    </message>
    <message id="node.resumeEffect">
        <source>It takes requests and leases again.</source>
        <translation>Er nimmt wieder Anfragen und Leases an.</translation>
    </message>
    <message id="node.resume">
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message id="node.resumeAsked">
        <source>%1 has been asked to resume</source>
        <translation>Die Fortsetzung von %1 ist angeordnet</translation>
    </message>
    <message id="setting.of">
        <source>Configuration of %1</source>
        <translation>Konfiguration von %1</translation>
    </message>
    <message id="setting.key">
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message id="setting.value">
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message id="setting.origin">
        <source>Origin</source>
        <extracomment>where a value comes from: a file, the environment, the default</extracomment>
        <translation>Herkunft</translation>
    </message>
    <message id="setting.others">
        <source>Other nodes</source>
        <translation>Andere Knoten</translation>
    </message>
    <message id="setting.differs">
        <source>Differs</source>
        <translation>Weicht ab</translation>
    </message>
    <message id="setting.same">
        <source>the same</source>
        <translation>gleich</translation>
    </message>
    <message id="setting.search">
        <source>Search settings</source>
        <translation>Einstellungen suchen</translation>
    </message>
    <message id="setting.onlyDiffering">
        <source>Only what differs from other nodes</source>
        <translation>Nur Abweichungen von anderen Knoten</translation>
    </message>
    <message id="setting.allSame">
        <source>Every node has the same settings</source>
        <translation>Alle Knoten haben dieselben Einstellungen</translation>
    </message>
    <message id="job.job">
        <source>Job</source>
        <translation>Job</translation>
    </message>
    <message id="job.running">
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
    <message id="job.never">
        <source>Never ran</source>
        <translation>Lief nie</translation>
    </message>
    <message id="job.done">
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message id="job.failed">
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message id="job.runningOn">
        <source>for %1 on %2</source>
        <extracomment>%1: a length of time, %2: a node</extracomment>
        <translation>seit %1 auf %2</translation>
    </message>
    <message id="job.last">
        <source>%1 ago on %2, took %3</source>
        <extracomment>%1: a length of time, %2: a node, %3: a length of time</extracomment>
        <translation>vor %1 auf %2, Dauer %3</translation>
    </message>
    <message id="job.due">
        <source>Next</source>
        <extracomment>column: when a job runs next</extracomment>
        <translation>Fällig</translation>
    </message>
    <message id="job.dueNow">
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message id="job.dueIn">
        <source>in %1</source>
        <extracomment>%1: a length of time</extracomment>
        <translation>in %1</translation>
    </message>
    <message id="job.run">
        <source>Run now</source>
        <translation>Starten</translation>
    </message>
    <message id="job.runNamed">
        <source>Run now: %1</source>
        <extracomment>spoken name of the button; %1: a job</extracomment>
        <translation>Starten: %1</translation>
    </message>
    <message id="job.asked">
        <source>%1 has been started</source>
        <translation>%1 wurde gestartet</translation>
    </message>
    <message id="job.runsAlready">
        <source>%1 is running already.</source>
        <translation>%1 läuft bereits.</translation>
    </message>
    <message id="dash.ready">
        <source>Dashboard ready, %1</source>
        <extracomment>%1: counts of panels and errors; spoken when the page can be used</extracomment>
        <translation>Dashboard bereit, %1</translation>
    </message>
    <message id="dash.panels" numerus="yes">
        <source>%n panels</source>
        <translation>
            <numerusform>%n Panel</numerusform>
            <numerusform>%n Panels</numerusform>
        </translation>
        <extra-one>%n panel</extra-one>
        <extra-other>%n panels</extra-other>
    </message>
    <message id="dash.errors" numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n Fehler</numerusform>
            <numerusform>%n Fehler</numerusform>
        </translation>
        <extra-one>%n error</extra-one>
        <extra-other>%n errors</extra-other>
    </message>
    <message id="dash.panelsErrors">
        <source>%1, %2</source>
        <extracomment>%1: count of panels, %2: count of errors</extracomment>
        <translation>%1, %2</translation>
    </message>
    <message id="dash.age">
        <source>Data %1 s old</source>
        <extracomment>%1: seconds</extracomment>
        <translation>Daten %1 s alt</translation>
    </message>
    <message id="dash.more">
        <source>More</source>
        <extracomment>name of the menu with further acts</extracomment>
        <translation>Mehr</translation>
    </message>
    <message id="dash.links">
        <source>Links of this dashboard</source>
        <translation>Links dieses Dashboards</translation>
    </message>
    <message id="dash.keys">
        <source>Keyboard shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message id="dash.kiosk">
        <source>Kiosk mode</source>
        <translation>Kioskmodus</translation>
    </message>
    <message id="dash.kioskFull">
        <source>Panels only</source>
        <translation>Nur Panels</translation>
    </message>
    <message id="dash.bottomBar">
        <source>Time and refresh</source>
        <extracomment>name of the bar at the foot of a phone&apos;s screen</extracomment>
        <translation>Zeit und Aktualisierung</translation>
    </message>
    <message id="dash.empty">
        <source>This dashboard has no panels</source>
        <translation>Dieses Dashboard hat keine Panels</translation>
    </message>
    <message id="dash.emptyDo">
        <source>Panels that are added to it stand here.</source>
        <translation>Hinzugefügte Panels erscheinen hier.</translation>
    </message>
    <message id="dash.noPanel">
        <source>This dashboard has no such panel</source>
        <translation>Dieses Dashboard hat kein solches Panel</translation>
    </message>
    <message id="dash.toList">
        <source>All dashboards</source>
        <translation>Alle Dashboards</translation>
    </message>
    <message id="dash.asSaved">
        <source>Open it as it was saved</source>
        <extracomment>opens a dashboard without the range and the values that its address asked for</extracomment>
        <translation>So öffnen, wie es gespeichert wurde</translation>
    </message>
    <message id="row.untitled">
        <source>Row</source>
        <extracomment>a row of panels without a title</extracomment>
        <translation>Zeile</translation>
    </message>
    <message id="row.panels" numerus="yes">
        <source>%n panels</source>
        <translation>
            <numerusform>%n Panel</numerusform>
            <numerusform>%n Panels</numerusform>
        </translation>
        <extra-one>%n panel</extra-one>
        <extra-other>%n panels</extra-other>
    </message>
    <message id="notice.error">
        <source>Error.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>Fehler.</translation>
    </message>
    <message id="notice.warning">
        <source>Warning.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>Warnung.</translation>
    </message>
    <message id="notice.info">
        <source>Note.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>Hinweis.</translation>
    </message>
    <message id="notice.old">
        <source>Old copy.</source>
        <extracomment>word before the sentence of a banner</extracomment>
        <translation>Alte Kopie.</translation>
    </message>
    <message id="notice.oldSince">
        <source>The database does not answer. The dashboard is shown as it was at %1.</source>
        <extracomment>%1: date and time</extracomment>
        <translation>Die Datenbank antwortet nicht. Das Dashboard zeigt den Stand vom %1.</translation>
    </message>
    <message id="notice.somebody">
        <source>somebody</source>
        <extracomment>who saved or deleted the dashboard, where no name is known</extracomment>
        <translation>jemandem</translation>
    </message>
    <message id="notice.changedBy">
        <source>Changed by %1.</source>
        <extracomment>banner; %1: name of who saved the dashboard that is open</extracomment>
        <translation>Geändert von %1.</translation>
    </message>
    <message id="notice.reload">
        <source>Reload</source>
        <extracomment>button in that banner: shows the dashboard as it is now</extracomment>
        <translation>Neu laden</translation>
    </message>
    <message id="notice.deletedBy">
        <source>Deleted by %1.</source>
        <extracomment>banner; %1: name of who deleted the dashboard that is open</extracomment>
        <translation>Gelöscht von %1.</translation>
    </message>
    <message id="notice.deleted">
        <source>The page keeps what it shows.</source>
        <translation>Die Seite behält, was sie zeigt.</translation>
    </message>
    <message id="notice.more" numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n weitere</numerusform>
            <numerusform>%n weitere</numerusform>
        </translation>
        <extra-one>%n more</extra-one>
        <extra-other>%n more</extra-other>
    </message>
    <message id="panel.noData">
        <source>No data in this range</source>
        <translation>Keine Daten in diesem Zeitraum</translation>
    </message>
    <message id="panel.failed">
        <source>The data could not be fetched.</source>
        <translation>Die Daten konnten nicht abgerufen werden.</translation>
    </message>
    <message id="panel.failedTitle">
        <source>No data was fetched</source>
        <translation>Keine Daten abgerufen</translation>
    </message>
    <message id="panel.queryFailed">
        <source>Query %1 was not answered</source>
        <extracomment>%1: letter of the query</extracomment>
        <translation>Abfrage %1 wurde nicht beantwortet</translation>
    </message>
    <message id="panel.unanswered">
        <source>The node gave no answer for this panel. Retry, or load the page again.</source>
        <translation>Der Knoten hat für dieses Panel nicht geantwortet. Versuchen Sie es erneut oder laden Sie die Seite neu.</translation>
    </message>
    <message id="panel.retry">
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message id="panel.details">
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message id="panel.old">
        <source>%1 s old</source>
        <extracomment>%1: seconds</extracomment>
        <translation>%1 s alt</translation>
    </message>
    <message id="list.none">
        <source>No dashboards found.</source>
        <extracomment>panel that lists dashboards</extracomment>
        <translation>Keine Dashboards gefunden.</translation>
    </message>
    <message id="list.noAnnotations">
        <source>No annotations in this range</source>
        <extracomment>panel that lists annotations</extracomment>
        <translation>Keine Annotationen in diesem Zeitraum</translation>
    </message>
    <message id="panel.unsupported">
        <source>panels cannot be drawn here.</source>
        <extracomment>follows the name of a panel type</extracomment>
        <translation>kann hier nicht gezeichnet werden.</translation>
    </message>
    <message id="panel.notDrawn">
        <source>Not drawn</source>
        <translation>Nicht gezeichnet</translation>
    </message>
    <message id="menu.of">
        <source>Menu of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>Menü von %1</translation>
    </message>
    <message id="menu.view">
        <source>View</source>
        <translation>Ansehen</translation>
    </message>
    <message id="menu.back">
        <source>Back to the dashboard</source>
        <translation>Zurück zum Dashboard</translation>
    </message>
    <message id="menu.inspect">
        <source>Inspect data</source>
        <translation>Daten untersuchen</translation>
    </message>
    <message id="menu.asTable">
        <source>Show as table</source>
        <translation>Als Tabelle anzeigen</translation>
    </message>
    <message id="menu.asDrawing">
        <source>Show as drawn</source>
        <extracomment>the panel as it is usually drawn</extracomment>
        <translation>Als Grafik anzeigen</translation>
    </message>
    <message id="menu.copyLink">
        <source>Copy link</source>
        <translation>Link kopieren</translation>
    </message>
    <message id="menu.csv">
        <source>Download CSV</source>
        <translation>CSV herunterladen</translation>
    </message>
    <message id="menu.picture">
        <source>Download PNG</source>
        <translation>PNG herunterladen</translation>
    </message>
    <message id="menu.noPicture">
        <source>This browser cannot make a picture of this panel.</source>
        <translation>Dieser Browser kann kein Bild dieses Panels erzeugen.</translation>
    </message>
    <message id="panelType.timeseries">
        <source>Time series</source>
        <translation>Zeitreihe</translation>
    </message>
    <message id="panelType.stat">
        <source>Stat</source>
        <translation>Kennzahl</translation>
    </message>
    <message id="panelType.gauge">
        <source>Gauge</source>
        <translation>Messuhr</translation>
    </message>
    <message id="panelType.bargauge">
        <source>Bar gauge</source>
        <translation>Balkenanzeige</translation>
    </message>
    <message id="panelType.table">
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message id="panelType.text">
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message id="panelType.piechart">
        <source>Pie chart</source>
        <translation>Kreisdiagramm</translation>
    </message>
    <message id="panelType.barchart">
        <source>Bar chart</source>
        <translation>Balkendiagramm</translation>
    </message>
    <message id="panelType.histogram">
        <source>Histogram</source>
        <translation>Histogramm</translation>
    </message>
    <message id="panelType.heatmap">
        <source>Heatmap</source>
        <translation>Heatmap</translation>
    </message>
    <message id="panelType.stateTimeline">
        <source>State timeline</source>
        <translation>Zustandszeitleiste</translation>
    </message>
    <message id="panelType.statusHistory">
        <source>Status history</source>
        <translation>Statusverlauf</translation>
    </message>
    <message id="panelType.logs">
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message id="panelType.nodeGraph">
        <source>Node graph</source>
        <translation>Knotengraph</translation>
    </message>
    <message id="panelType.geomap">
        <source>Map</source>
        <translation>Karte</translation>
    </message>
    <message id="panelType.canvas">
        <source>Canvas</source>
        <translation>Zeichenfläche</translation>
    </message>
    <message id="panelType.dashlist">
        <source>Dashboard list</source>
        <translation>Dashboard-Liste</translation>
    </message>
    <message id="panelType.alertlist">
        <source>Alert list</source>
        <translation>Alarmliste</translation>
    </message>
    <message id="panelType.annolist">
        <source>Annotation list</source>
        <translation>Annotationsliste</translation>
    </message>
    <message id="panelType.news">
        <source>News</source>
        <translation>Neuigkeiten</translation>
    </message>
    <message id="panelType.trend">
        <source>Trend</source>
        <translation>Trend</translation>
    </message>
    <message id="panelType.xychart">
        <source>XY chart</source>
        <translation>XY-Diagramm</translation>
    </message>
    <message id="panelType.candlestick">
        <source>Candlestick</source>
        <translation>Kerzendiagramm</translation>
    </message>
    <message id="panelType.traces">
        <source>Traces</source>
        <translation>Traces</translation>
    </message>
    <message id="panelType.flamegraph">
        <source>Flame graph</source>
        <translation>Flamegraph</translation>
    </message>
    <message id="chart.role">
        <source>chart</source>
        <extracomment>spoken kind of a chart that has the focus</extracomment>
        <translation>Diagramm</translation>
    </message>
    <message id="chart.spoken">
        <source>%1, %2: %3</source>
        <extracomment>%1: series, %2: time, %3: value; spoken as the cursor moves</extracomment>
        <translation>%1, %2: %3</translation>
    </message>
    <message id="chart.summary" numerus="yes">
        <source>%n series from %1 to %2.</source>
        <extracomment>%1 and %2: first and last moment of the chart</extracomment>
        <translation>
            <numerusform>%n Serie von %1 bis %2.</numerusform>
            <numerusform>%n Serien von %1 bis %2.</numerusform>
        </translation>
        <extra-one>%n series from %1 to %2.</extra-one>
        <extra-other>%n series from %1 to %2.</extra-other>
    </message>
    <message id="chart.seriesSummary">
        <source>%1: last %2, from %3 to %4.</source>
        <extracomment>%1: series, %2: last, %3: least, %4: greatest value</extracomment>
        <translation>%1: zuletzt %2, von %3 bis %4.</translation>
    </message>
    <message id="chart.summaryMore" numerus="yes">
        <source>%n more series.</source>
        <translation>
            <numerusform>%n weitere Serie.</numerusform>
            <numerusform>%n weitere Serien.</numerusform>
        </translation>
        <extra-one>%n more series.</extra-one>
        <extra-other>%n more series.</extra-other>
    </message>
    <message id="heatmap.summary">
        <source>Heatmap of %1 columns and %2 rows, values from %3 to %4.</source>
        <extracomment>%1: columns, %2: rows, %3 and %4: least and greatest value</extracomment>
        <translation>Heatmap mit %1 Spalten und %2 Zeilen, Werte von %3 bis %4.</translation>
    </message>
    <message id="spans.summary" numerus="yes">
        <source>%n lanes. Last states: %1</source>
        <extracomment>%1: the last state of each of the first lanes</extracomment>
        <translation>
            <numerusform>%n Spur. Letzter Zustand: %1</numerusform>
            <numerusform>%n Spuren. Letzte Zustände: %1</numerusform>
        </translation>
        <extra-one>%n lane. Last states: %1</extra-one>
        <extra-other>%n lanes. Last states: %1</extra-other>
    </message>
    <message id="bars.of">
        <source>%1, %2 categories, %3 series</source>
        <extracomment>%1: title, %2: count of categories, %3: count of series</extracomment>
        <translation>%1, %2 Kategorien, %3 Serien</translation>
    </message>
    <message id="legend.of">
        <source>Legend of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>Legende von %1</translation>
    </message>
    <message id="legend.name">
        <source>Name</source>
        <extracomment>heading of the column with the names of series</extracomment>
        <translation>Name</translation>
    </message>
    <message id="legend.off">
        <source>switched off</source>
        <extracomment>a series that has been switched off</extracomment>
        <translation>ausgeblendet</translation>
    </message>
    <message id="legend.search">
        <source>Search series</source>
        <translation>Serien suchen</translation>
    </message>
    <message id="legend.more" numerus="yes">
        <source>%n more series, search to find them</source>
        <translation>
            <numerusform>%n weitere Serie, über die Suche zu finden</numerusform>
            <numerusform>%n weitere Serien, über die Suche zu finden</numerusform>
        </translation>
        <extra-one>%n more series, search to find it</extra-one>
        <extra-other>%n more series, search to find them</extra-other>
    </message>
    <message id="tip.count">
        <source>%1 of %2</source>
        <extracomment>%1 of %2 series are listed</extracomment>
        <translation>%1 von %2</translation>
    </message>
    <message id="tip.more" numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n weitere</numerusform>
            <numerusform>%n weitere</numerusform>
        </translation>
        <extra-one>%n more</extra-one>
        <extra-other>%n more</extra-other>
    </message>
    <message id="table.of">
        <source>Table of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>Tabelle von %1</translation>
    </message>
    <message id="table.filter">
        <source>Filter %1</source>
        <extracomment>%1: name of a column</extracomment>
        <translation>%1 filtern</translation>
    </message>
    <message id="table.filterShort">
        <source>Filter</source>
        <extracomment>placeholder of a filter field</extracomment>
        <translation>Filter</translation>
    </message>
    <message id="table.cut">
        <source>%1 of %2 rows</source>
        <extracomment>%1 of %2 rows</extracomment>
        <translation>%1 von %2 Zeilen</translation>
    </message>
    <message id="table.before">
        <source>Previous</source>
        <translation>Zurück</translation>
    </message>
    <message id="table.next">
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message id="table.page">
        <source>Page %1 of %2</source>
        <extracomment>%1 of %2</extracomment>
        <translation>Seite %1 von %2</translation>
    </message>
    <message id="logs.detail">
        <source>Detail</source>
        <translation>Detail</translation>
    </message>
    <message id="logs.more" numerus="yes">
        <source>%n more lines</source>
        <translation>
            <numerusform>%n weitere Zeile</numerusform>
            <numerusform>%n weitere Zeilen</numerusform>
        </translation>
        <extra-one>%n more line</extra-one>
        <extra-other>%n more lines</extra-other>
    </message>
    <message id="time.range">
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message id="time.from">
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message id="time.to">
        <source>To</source>
        <translation>Bis</translation>
    </message>
    <message id="time.apply">
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message id="time.copy">
        <source>Copy time range</source>
        <translation>Zeitraum kopieren</translation>
    </message>
    <message id="time.paste">
        <source>Paste time range</source>
        <translation>Zeitraum einfügen</translation>
    </message>
    <message id="time.nothingToPaste">
        <source>The clipboard holds no time range.</source>
        <translation>Die Zwischenablage enthält keinen Zeitraum.</translation>
    </message>
    <message id="time.recent">
        <source>Recent</source>
        <translation>Zuletzt verwendet</translation>
    </message>
    <message id="time.quick">
        <source>Quick ranges</source>
        <translation>Schnellauswahl</translation>
    </message>
    <message id="time.searchQuick">
        <source>Search quick ranges</source>
        <translation>Schnellauswahl durchsuchen</translation>
    </message>
    <message id="time.zone">
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message id="time.zoomOut">
        <source>Zoom out</source>
        <translation>Herauszoomen</translation>
    </message>
    <message id="time.expectedFrom">
        <source>Expected a time like now-6h, now/d or 2026-11-24 10:00</source>
        <translation>Erwartet wird eine Zeit wie now-6h, now/d oder 2026-11-24 10:00</translation>
    </message>
    <message id="time.expectedTo">
        <source>Expected a time like now, now/d or 2026-11-24 11:00</source>
        <translation>Erwartet wird eine Zeit wie now, now/d oder 2026-11-24 11:00</translation>
    </message>
    <message id="time.expectedOrder">
        <source>Expected a time after the beginning</source>
        <translation>Erwartet wird eine Zeit nach dem Beginn</translation>
    </message>
    <message id="time.expectedZone">
        <source>Expected a zone like Europe/Berlin or utc</source>
        <translation>Erwartet wird eine Zone wie Europe/Berlin oder utc</translation>
    </message>
    <message id="time.lastSeconds" numerus="yes">
        <source>Last %n seconds</source>
        <translation>
            <numerusform>Letzte Sekunde</numerusform>
            <numerusform>Letzte %n Sekunden</numerusform>
        </translation>
        <extra-one>Last %n second</extra-one>
        <extra-other>Last %n seconds</extra-other>
    </message>
    <message id="time.lastMinutes" numerus="yes">
        <source>Last %n minutes</source>
        <translation>
            <numerusform>Letzte Minute</numerusform>
            <numerusform>Letzte %n Minuten</numerusform>
        </translation>
        <extra-one>Last %n minute</extra-one>
        <extra-other>Last %n minutes</extra-other>
    </message>
    <message id="time.lastHours" numerus="yes">
        <source>Last %n hours</source>
        <translation>
            <numerusform>Letzte Stunde</numerusform>
            <numerusform>Letzte %n Stunden</numerusform>
        </translation>
        <extra-one>Last %n hour</extra-one>
        <extra-other>Last %n hours</extra-other>
    </message>
    <message id="time.lastDays" numerus="yes">
        <source>Last %n days</source>
        <translation>
            <numerusform>Letzter Tag</numerusform>
            <numerusform>Letzte %n Tage</numerusform>
        </translation>
        <extra-one>Last %n day</extra-one>
        <extra-other>Last %n days</extra-other>
    </message>
    <message id="time.lastWeeks" numerus="yes">
        <source>Last %n weeks</source>
        <translation>
            <numerusform>Letzte Woche</numerusform>
            <numerusform>Letzte %n Wochen</numerusform>
        </translation>
        <extra-one>Last %n week</extra-one>
        <extra-other>Last %n weeks</extra-other>
    </message>
    <message id="time.lastMonths" numerus="yes">
        <source>Last %n months</source>
        <translation>
            <numerusform>Letzter Monat</numerusform>
            <numerusform>Letzte %n Monate</numerusform>
        </translation>
        <extra-one>Last %n month</extra-one>
        <extra-other>Last %n months</extra-other>
    </message>
    <message id="time.lastYears" numerus="yes">
        <source>Last %n years</source>
        <translation>
            <numerusform>Letztes Jahr</numerusform>
            <numerusform>Letzte %n Jahre</numerusform>
        </translation>
        <extra-one>Last %n year</extra-one>
        <extra-other>Last %n years</extra-other>
    </message>
    <message id="time.yesterday">
        <source>Yesterday</source>
        <translation>Gestern</translation>
    </message>
    <message id="time.beforeYesterday">
        <source>Day before yesterday</source>
        <translation>Vorgestern</translation>
    </message>
    <message id="time.weekAgo">
        <source>This day last week</source>
        <translation>Heute vor einer Woche</translation>
    </message>
    <message id="time.lastWeek">
        <source>Previous week</source>
        <translation>Vorwoche</translation>
    </message>
    <message id="time.lastMonth">
        <source>Previous month</source>
        <translation>Vormonat</translation>
    </message>
    <message id="time.lastYear">
        <source>Previous year</source>
        <translation>Vorjahr</translation>
    </message>
    <message id="time.today">
        <source>Today</source>
        <translation>Heute</translation>
    </message>
    <message id="time.todaySoFar">
        <source>Today so far</source>
        <translation>Heute bis jetzt</translation>
    </message>
    <message id="time.thisWeek">
        <source>This week</source>
        <translation>Diese Woche</translation>
    </message>
    <message id="time.weekSoFar">
        <source>This week so far</source>
        <translation>Diese Woche bis jetzt</translation>
    </message>
    <message id="time.thisMonth">
        <source>This month</source>
        <translation>Dieser Monat</translation>
    </message>
    <message id="time.monthSoFar">
        <source>This month so far</source>
        <translation>Dieser Monat bis jetzt</translation>
    </message>
    <message id="time.thisYear">
        <source>This year</source>
        <translation>Dieses Jahr</translation>
    </message>
    <message id="time.yearSoFar">
        <source>This year so far</source>
        <translation>Dieses Jahr bis jetzt</translation>
    </message>
    <message id="refresh.now">
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message id="refresh.every">
        <source>Refresh period</source>
        <translation>Aktualisierungsintervall</translation>
    </message>
    <message id="refresh.everyNow">
        <source>Refresh period: %1</source>
        <extracomment>%1: period, such as 10s, or Off</extracomment>
        <translation>Aktualisierungsintervall: %1</translation>
    </message>
    <message id="refresh.off">
        <source>Off</source>
        <translation>Aus</translation>
    </message>
    <message id="refresh.offShort">
        <source>Off</source>
        <extracomment>on the button, when nothing is refreshed by itself</extracomment>
        <translation>Aus</translation>
    </message>
    <message id="variable.bar">
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message id="variable.all">
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message id="variable.none">
        <source>None</source>
        <extracomment>a variable without a value</extracomment>
        <translation>Keine</translation>
    </message>
    <message id="filter.add">
        <source>Add filter</source>
        <translation>Filter hinzufügen</translation>
    </message>
    <message id="filter.change">
        <source>Change filter %1</source>
        <extracomment>%1: the filter, such as job = api</extracomment>
        <translation>Filter %1 ändern</translation>
    </message>
    <message id="filter.remove">
        <source>Remove filter %1</source>
        <extracomment>%1: the filter, such as job = api</extracomment>
        <translation>Filter %1 entfernen</translation>
    </message>
    <message id="filter.label">
        <source>Label</source>
        <extracomment>the name of a label of the data, such as job</extracomment>
        <translation>Label</translation>
    </message>
    <message id="filter.comparison">
        <source>Comparison</source>
        <extracomment>how a label is compared with a value</extracomment>
        <translation>Vergleich</translation>
    </message>
    <message id="filter.equals">
        <source>equals</source>
        <translation>ist gleich</translation>
    </message>
    <message id="filter.differs">
        <source>differs from</source>
        <translation>ist ungleich</translation>
    </message>
    <message id="filter.matches">
        <source>matches</source>
        <extracomment>a regular expression</extracomment>
        <translation>passt auf</translation>
    </message>
    <message id="filter.notMatches">
        <source>does not match</source>
        <extracomment>a regular expression</extracomment>
        <translation>passt nicht auf</translation>
    </message>
    <message id="filter.value">
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message id="filter.expectedLabel">
        <source>Expected the name of a label, such as job</source>
        <translation>Erwartet wird der Name eines Labels, etwa job</translation>
    </message>
    <message id="filter.noList">
        <source>The data source did not list what there is. A typed name works too.</source>
        <translation>Die Datenquelle hat keine Auswahl geliefert. Ein eingetippter Name geht auch.</translation>
    </message>
    <message id="filter.apply">
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message id="share.open">
        <source>Share</source>
        <translation>Teilen</translation>
    </message>
    <message id="share.title">
        <source>Share this dashboard</source>
        <translation>Dieses Dashboard teilen</translation>
    </message>
    <message id="share.link">
        <source>Link</source>
        <translation>Link</translation>
    </message>
    <message id="share.locked">
        <source>Keep the range as it is now</source>
        <translation>Den jetzigen Zeitraum festhalten</translation>
    </message>
    <message id="share.theme">
        <source>Theme</source>
        <translation>Design</translation>
    </message>
    <message id="share.themeTheirs">
        <source>As the reader has chosen</source>
        <translation>Wie vom Leser gewählt</translation>
    </message>
    <message id="share.copy">
        <source>Copy link</source>
        <translation>Link kopieren</translation>
    </message>
    <message id="share.cancel">
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message id="share.copied">
        <source>The link is in the clipboard.</source>
        <translation>Der Link ist in der Zwischenablage.</translation>
    </message>
    <message id="share.notCopied">
        <source>The browser does not let this page write to the clipboard. Copy this:</source>
        <translation>Der Browser lässt diese Seite nicht in die Zwischenablage schreiben. Kopieren Sie dies:</translation>
    </message>
    <message id="share.pasteHere">
        <source>The browser does not let this page read the clipboard. Paste here:</source>
        <translation>Der Browser lässt diese Seite die Zwischenablage nicht lesen. Fügen Sie hier ein:</translation>
    </message>
    <message id="dash.export">
        <source>Export as JSON</source>
        <translation>Als JSON exportieren</translation>
    </message>
    <message id="menu.nothingToExplore">
        <source>This panel gave no query that Explore can ask.</source>
        <translation>Dieses Panel hat keine Abfrage, die Explore stellen kann.</translation>
    </message>
    <message id="inspect.title">
        <source>Data of %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>Daten von %1</translation>
    </message>
    <message id="inspect.queries">
        <source>Queries</source>
        <translation>Abfragen</translation>
    </message>
    <message id="inspect.facts">
        <source>%1, %2 ms, %3 points</source>
        <extracomment>%1: data source, %2: milliseconds, %3: count of points</extracomment>
        <translation>%1, %2 ms, %3 Punkte</translation>
    </message>
    <message id="keys.time">
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message id="keys.dashboard">
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message id="keys.panel">
        <source>Panel with the focus or under the pointer</source>
        <translation>Panel mit dem Fokus oder unter dem Mauszeiger</translation>
    </message>
    <message id="keys.zoomIn">
        <source>Zoom in</source>
        <translation>Hineinzoomen</translation>
    </message>
    <message id="keys.earlier">
        <source>Earlier</source>
        <translation>Früher</translation>
    </message>
    <message id="keys.later">
        <source>Later</source>
        <translation>Später</translation>
    </message>
    <message id="keys.absolute">
        <source>Make the range absolute</source>
        <translation>Zeitraum absolut machen</translation>
    </message>
    <message id="keys.leave">
        <source>Leave the full view or kiosk mode</source>
        <translation>Vollansicht oder Kioskmodus verlassen</translation>
    </message>
    <message id="keys.noPanel">
        <source>Point at a panel first, or move the focus into one.</source>
        <translation>Zeigen Sie zuerst auf ein Panel oder setzen Sie den Fokus hinein.</translation>
    </message>
    <message id="keys.sharing">
        <source>Crosshair: alone, shared, with tooltips</source>
        <translation>Fadenkreuz: einzeln, gemeinsam, mit Tooltips</translation>
    </message>
    <message id="keys.openRows">
        <source>Open all rows</source>
        <translation>Alle Zeilen aufklappen</translation>
    </message>
    <message id="keys.closeRows">
        <source>Close all rows</source>
        <translation>Alle Zeilen zuklappen</translation>
    </message>
    <message id="keys.sharingOff">
        <source>Crosshair not shared</source>
        <translation>Kein gemeinsames Fadenkreuz</translation>
    </message>
    <message id="keys.sharingCross">
        <source>Crosshair shared</source>
        <translation>Gemeinsames Fadenkreuz</translation>
    </message>
    <message id="keys.sharingTips">
        <source>Tooltips shared</source>
        <translation>Gemeinsame Tooltips</translation>
    </message>
    <message id="sources.word">
        <source>Other data sources.</source>
        <translation>Andere Datenquellen.</translation>
    </message>
    <message id="sources.shownFrom">
        <source>“%1” is not here; its data is shown from “%2”.</source>
        <translation>„%1“ gibt es hier nicht; die Daten kommen aus „%2“.</translation>
    </message>
    <message id="sources.severalFit">
        <source>“%1” is not here. Which data source is meant? Somebody who may edit the dashboard can choose.</source>
        <translation>„%1“ gibt es hier nicht. Welche Datenquelle ist gemeint? Wer das Dashboard bearbeiten darf, kann wählen.</translation>
    </message>
    <message id="sources.noneFits">
        <source>“%1” is not here, nor any other data source of the kind %2.</source>
        <translation>„%1“ gibt es hier nicht, und auch keine andere Datenquelle der Art %2.</translation>
    </message>
    <message id="sources.unnamed">
        <source>default</source>
        <extracomment>in the place of a name, where a dashboard means the default data source</extracomment>
        <translation>Standard</translation>
    </message>
    <message id="sources.choose">
        <source>Choose data sources</source>
        <translation>Datenquellen wählen</translation>
    </message>
    <message id="sources.insteadOf">
        <source>Instead of “%1”</source>
        <translation>Statt „%1“</translation>
    </message>
    <message id="sources.effect">
        <source>This holds for all panels and for everybody, also for later versions of the dashboard. Its JSON stays as it is.</source>
        <translation>Das gilt für alle Panels und für alle Personen, auch für spätere Versionen des Dashboards. Sein JSON bleibt unverändert.</translation>
    </message>
    <message id="sources.keep">
        <source>Use these</source>
        <translation>Diese verwenden</translation>
    </message>
    <message id="edit.addPanel">
        <source>Add panel</source>
        <translation>Panel hinzufügen</translation>
    </message>
    <message id="edit.newPanel">
        <source>New panel</source>
        <translation>Neues Panel</translation>
    </message>
    <message id="edit.nothingCopied">
        <source>No panel has been copied.</source>
        <translation>Es wurde kein Panel kopiert.</translation>
    </message>
    <message id="edit.duplicateNamed">
        <source>Duplicate “%1”</source>
        <translation>„%1“ duplizieren</translation>
    </message>
    <message id="edit.removeNamed">
        <source>Remove “%1”</source>
        <translation>„%1“ entfernen</translation>
    </message>
    <message id="edit.removedSaid">
        <source>“%1” is removed. Ctrl+Z brings it back.</source>
        <translation>„%1“ ist entfernt. Strg+Z holt es zurück.</translation>
    </message>
    <message id="edit.resizeNamed">
        <source>Resize “%1”</source>
        <translation>Größe von „%1“ ändern</translation>
    </message>
    <message id="edit.moveNamed">
        <source>Move “%1”</source>
        <translation>„%1“ verschieben</translation>
    </message>
    <message id="edit.toV2">
        <source>Change to schema v2</source>
        <translation>Zu Schema v2 wechseln</translation>
    </message>
    <message id="edit.toV2Effect">
        <source>Tabs, the automatic grid, rules that show a part and variables of a section exist in schema v2 only. The dashboard will be saved in that form, without members that it has no place for; tools that know only the classic form get a simplified view.</source>
        <translation>Tabs, das automatische Raster, Anzeigeregeln und Variablen eines Abschnitts gibt es nur in Schema v2. Das Dashboard wird in dieser Form gespeichert, ohne Angaben, für die sie keinen Platz hat; Werkzeuge, die nur die klassische Form kennen, erhalten eine vereinfachte Ansicht.</translation>
    </message>
    <message id="edit.tabNumber">
        <source>Tab %1</source>
        <translation>Tab %1</translation>
    </message>
    <message id="edit.rowNumber">
        <source>Row %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message id="edit.addTab">
        <source>Add tab</source>
        <translation>Tab hinzufügen</translation>
    </message>
    <message id="edit.addRow">
        <source>Add row</source>
        <translation>Zeile hinzufügen</translation>
    </message>
    <message id="edit.copied">
        <source>“%1” is copied. Paste it while editing any dashboard.</source>
        <translation>„%1“ ist kopiert. Fügen Sie es beim Bearbeiten eines beliebigen Dashboards ein.</translation>
    </message>
    <message id="edit.placeOf">
        <source>%1: column %2, line %3, %4 wide, %5 high</source>
        <translation>%1: Spalte %2, Reihe %3, %4 breit, %5 hoch</translation>
    </message>
    <message id="edit.panel">
        <source>Panel</source>
        <translation>Panel</translation>
    </message>
    <message id="edit.tab">
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message id="edit.row">
        <source>Row</source>
        <translation>Zeile</translation>
    </message>
    <message id="edit.variable">
        <source>Variable</source>
        <translation>Variable</translation>
    </message>
    <message id="edit.annotation">
        <source>Annotation</source>
        <translation>Annotation</translation>
    </message>
    <message id="edit.link">
        <source>Link</source>
        <translation>Link</translation>
    </message>
    <message id="edit.settings">
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message id="edit.place">
        <source>place</source>
        <translation>Position</translation>
    </message>
    <message id="edit.panelNumber">
        <source>Panel %1</source>
        <translation>Panel %1</translation>
    </message>
    <message id="edit.dashboard">
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message id="edit.schemaMissing">
        <source>%1 is missing: expected %2.</source>
        <translation>%1 fehlt: Erwartet wird %2.</translation>
    </message>
    <message id="edit.schemaWrong">
        <source>%1 is %2: expected %3.</source>
        <translation>%1 ist %2: Erwartet wird %3.</translation>
    </message>
    <message id="edit.schemaText">
        <source>text</source>
        <translation>Text</translation>
    </message>
    <message id="edit.schemaWord">
        <source>text that is not empty</source>
        <translation>ein nicht leerer Text</translation>
    </message>
    <message id="edit.schemaFlag">
        <source>true or false</source>
        <translation>true oder false</translation>
    </message>
    <message id="edit.schemaNumber">
        <source>a number</source>
        <translation>eine Zahl</translation>
    </message>
    <message id="edit.schemaBetween">
        <source>a number from %1 to %2</source>
        <translation>eine Zahl von %1 bis %2</translation>
    </message>
    <message id="edit.schemaOneOf">
        <source>one of %1</source>
        <translation>eines von %1</translation>
    </message>
    <message id="edit.schemaList">
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message id="edit.schemaEntry">
        <source>an entry</source>
        <translation>ein Eintrag</translation>
    </message>
    <message id="edit.schemaObject">
        <source>an object</source>
        <translation>ein Objekt</translation>
    </message>
    <message id="edit.schemaTwice">
        <source>%1 is %2 more than once: expected each to have its own.</source>
        <translation>%1 ist mehrmals %2: Jeder Wert darf nur einmal vorkommen.</translation>
    </message>
    <message id="edit.schemaDeep">
        <source>The JSON is nested deeper than %1 levels.</source>
        <translation>Das JSON ist tiefer als %1 Ebenen verschachtelt.</translation>
    </message>
    <message id="edit.schemaElement">
        <source>the panel that the layout names</source>
        <translation>das Panel, das im Layout genannt ist</translation>
    </message>
    <message id="edit.takeDraft">
        <source>Continue the draft</source>
        <translation>Entwurf fortsetzen</translation>
    </message>
    <message id="edit.undone">
        <source>Undone: %1</source>
        <translation>Rückgängig gemacht: %1</translation>
    </message>
    <message id="edit.redone">
        <source>Redone: %1</source>
        <translation>Wiederholt: %1</translation>
    </message>
    <message id="edit.pasteKey">
        <source>Paste panel</source>
        <translation>Panel einfügen</translation>
    </message>
    <message id="edit.held">
        <source>Held. Arrows move, Shift with arrows resizes, Enter puts down, Esc cancels.</source>
        <translation>Aufgenommen. Pfeiltasten verschieben, Umschalt mit Pfeiltasten ändert die Größe, Eingabe legt ab, Esc bricht ab.</translation>
    </message>
    <message id="edit.putDown">
        <source>Put down.</source>
        <translation>Abgelegt.</translation>
    </message>
    <message id="edit.putBack">
        <source>Put back.</source>
        <translation>Zurückgelegt.</translation>
    </message>
    <message id="edit.autoSized">
        <source>The automatic grid sets the size of its panels.</source>
        <translation>Das automatische Raster bestimmt die Größe seiner Panels.</translation>
    </message>
    <message id="edit.heldAt">
        <source>Column %1, line %2, %3 wide, %4 high</source>
        <translation>Spalte %1, Reihe %2, %3 breit, %4 hoch</translation>
    </message>
    <message id="edit.move">
        <source>Move</source>
        <translation>Verschieben</translation>
    </message>
    <message id="edit.section">
        <source>Row or tab</source>
        <translation>Zeile oder Tab</translation>
    </message>
    <message id="edit.edit">
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message id="edit.duplicate">
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message id="edit.copy">
        <source>Copy panel</source>
        <translation>Panel kopieren</translation>
    </message>
    <message id="edit.moveTo">
        <source>Move to a row or tab…</source>
        <translation>In Zeile oder Tab verschieben…</translation>
    </message>
    <message id="edit.rules">
        <source>Show or hide by a rule</source>
        <translation>Per Regel ein- oder ausblenden</translation>
    </message>
    <message id="edit.unlink">
        <source>Unlink from the library</source>
        <translation>Von der Bibliothek lösen</translation>
    </message>
    <message id="edit.toLibrary">
        <source>Make a library panel…</source>
        <translation>Zum Bibliothekspanel machen…</translation>
    </message>
    <message id="edit.remove">
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message id="edit.fromQuestion">
        <source>From a question…</source>
        <translation>Aus einer Frage…</translation>
    </message>
    <message id="edit.fromLibrary">
        <source>Library panel…</source>
        <translation>Bibliothekspanel…</translation>
    </message>
    <message id="edit.paste">
        <source>Copied panel</source>
        <translation>Kopiertes Panel</translation>
    </message>
    <message id="edit.rowInside">
        <source>Add a row inside</source>
        <translation>Zeile darin hinzufügen</translation>
    </message>
    <message id="edit.tabInside">
        <source>Add a tab inside</source>
        <translation>Tab darin hinzufügen</translation>
    </message>
    <message id="edit.sectionSettings">
        <source>Title and settings</source>
        <translation>Titel und Einstellungen</translation>
    </message>
    <message id="edit.moveLeft">
        <source>Move left</source>
        <translation>Nach links</translation>
    </message>
    <message id="edit.moveUp">
        <source>Move up</source>
        <translation>Nach oben</translation>
    </message>
    <message id="edit.moveRight">
        <source>Move right</source>
        <translation>Nach rechts</translation>
    </message>
    <message id="edit.moveDown">
        <source>Move down</source>
        <translation>Nach unten</translation>
    </message>
    <message id="edit.copyOf">
        <source>%1 (copy)</source>
        <translation>%1 (Kopie)</translation>
    </message>
    <message id="edit.dissolve">
        <source>Remove, keep its panels</source>
        <translation>Entfernen, Panels behalten</translation>
    </message>
    <message id="edit.removeAll">
        <source>Remove with its panels</source>
        <translation>Mit den Panels entfernen</translation>
    </message>
    <message id="edit.untitled">
        <source>Untitled</source>
        <translation>Ohne Titel</translation>
    </message>
    <message id="edit.sectionMenu">
        <source>Change “%1”</source>
        <translation>„%1“ ändern</translation>
    </message>
    <message id="edit.hideHeader">
        <source>Header hidden</source>
        <translation>Kopfzeile ausgeblendet</translation>
    </message>
    <message id="edit.collapse">
        <source>Closed at first</source>
        <translation>Anfangs zugeklappt</translation>
    </message>
    <message id="edit.repeats">
        <source>Repeats by %1</source>
        <translation>Wiederholt nach %1</translation>
    </message>
    <message id="edit.hasRule">
        <source>Shown by a rule</source>
        <translation>Per Regel angezeigt</translation>
    </message>
    <message id="edit.grip">
        <source>Move or resize “%1”</source>
        <translation>„%1“ verschieben oder Größe ändern</translation>
    </message>
    <message id="edit.editNamed">
        <source>Edit “%1”</source>
        <translation>„%1“ bearbeiten</translation>
    </message>
    <message id="edit.libraryPanel">
        <source>Library panel</source>
        <translation>Bibliothekspanel</translation>
    </message>
    <message id="edit.discardTitle">
        <source>Discard the draft</source>
        <translation>Entwurf verwerfen</translation>
    </message>
    <message id="edit.discardEffect">
        <source>All changes since the last save are lost.</source>
        <translation>Alle Änderungen seit dem letzten Speichern gehen verloren.</translation>
    </message>
    <message id="edit.undo">
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message id="edit.redo">
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message id="edit.editing">
        <source>Editing</source>
        <translation>Bearbeitung</translation>
    </message>
    <message id="edit.close">
        <source>Close editor</source>
        <translation>Editor schließen</translation>
    </message>
    <message id="edit.back">
        <source>Back to the panels</source>
        <translation>Zurück zu den Panels</translation>
    </message>
    <message id="edit.undoNamed">
        <source>Undo: %1</source>
        <translation>Rückgängig: %1</translation>
    </message>
    <message id="edit.noUndo">
        <source>Nothing to undo</source>
        <translation>Nichts rückgängig zu machen</translation>
    </message>
    <message id="edit.redoNamed">
        <source>Redo: %1</source>
        <translation>Wiederholen: %1</translation>
    </message>
    <message id="edit.noRedo">
        <source>Nothing to redo</source>
        <translation>Nichts zu wiederholen</translation>
    </message>
    <message id="edit.draftFailed">
        <source>Draft, which this browser cannot keep</source>
        <translation>Entwurf, den dieser Browser nicht aufbewahren kann</translation>
    </message>
    <message id="edit.draft">
        <source>Draft, kept in this browser</source>
        <translation>Entwurf, in diesem Browser aufbewahrt</translation>
    </message>
    <message id="edit.saveDots">
        <source>Save…</source>
        <translation>Speichern…</translation>
    </message>
    <message id="edit.makeLibraryPanel">
        <source>Make a library panel</source>
        <translation>Zum Bibliothekspanel machen</translation>
    </message>
    <message id="edit.addToLibrary">
        <source>Add to the library</source>
        <translation>Zur Bibliothek hinzufügen</translation>
    </message>
    <message id="edit.name">
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message id="edit.libraryEffect">
        <source>It is in the library at once. A change to it shows on every dashboard that uses it.</source>
        <translation>Es ist sofort in der Bibliothek. Eine Änderung daran erscheint in jedem Dashboard, das es verwendet.</translation>
    </message>
    <message id="edit.kind">
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message id="edit.add">
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message id="edit.addNamed">
        <source>Add “%1”</source>
        <translation>„%1“ hinzufügen</translation>
    </message>
    <message id="edit.addLibraryPanel">
        <source>Add a library panel</source>
        <translation>Bibliothekspanel hinzufügen</translation>
    </message>
    <message id="edit.search">
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
    <message id="edit.shownOf">
        <source>%1 of %2 are shown.</source>
        <translation>%1 von %2 werden angezeigt.</translation>
    </message>
    <message id="edit.libraryNone">
        <source>No library panel was found. The menu of a panel makes one.</source>
        <translation>Kein Bibliothekspanel gefunden. Im Menü eines Panels können Sie eines erstellen.</translation>
    </message>
    <message id="edit.libraryClash">
        <source>Somebody else changed %2 of the library panel “%1”. Undo that change, or unlink the panel to keep yours.</source>
        <translation>Jemand anderes hat %2 des Bibliothekspanels „%1“ geändert. Machen Sie diese Änderung rückgängig oder lösen Sie das Panel von der Bibliothek, um Ihre zu behalten.</translation>
    </message>
    <message id="edit.otherDraft">
        <source>Unsaved draft of %1.</source>
        <translation>Ungespeicherter Entwurf vom %1.</translation>
    </message>
    <message id="edit.otherDraftFrom">
        <source>It is from another tab, or from one that was closed.</source>
        <translation>Er stammt aus einem anderen oder einem geschlossenen Tab.</translation>
    </message>
    <message id="edit.willMerge">
        <source>Saving shows those changes and merges them with yours.</source>
        <translation>Beim Speichern werden diese Änderungen angezeigt und mit Ihren zusammengeführt.</translation>
    </message>
    <message id="edit.lockedWord">
        <source>Not saved here.</source>
        <translation>Hier nicht gespeichert.</translation>
    </message>
    <message id="edit.provisionedWord">
        <source>Provisioned.</source>
        <translation>Provisioniert.</translation>
    </message>
    <message id="edit.provisioned">
        <source>The next change of the file %1 replaces what is saved here.</source>
        <translation>Die nächste Änderung der Datei %1 ersetzt, was hier gespeichert wird.</translation>
    </message>
    <message id="edit.twiceWord">
        <source>A panel stands in several places.</source>
        <translation>Ein Panel steht an mehreren Stellen.</translation>
    </message>
    <message id="edit.twice">
        <source>Saving gives each place a copy of its own.</source>
        <translation>Beim Speichern erhält jede Stelle eine eigene Kopie.</translation>
    </message>
    <message id="edit.upgradedWord">
        <source>Older form.</source>
        <translation>Ältere Form.</translation>
    </message>
    <message id="edit.upgraded">
        <source>Its panels lack ids or places on the grid. Saving writes the whole dashboard in today’s classic form.</source>
        <translation>Seinen Panels fehlen IDs oder Positionen im Raster. Beim Speichern wird das ganze Dashboard in der heutigen klassischen Form geschrieben.</translation>
    </message>
    <message id="edit.libraryWord">
        <source>Library panel “%1”.</source>
        <translation>Bibliothekspanel „%1“.</translation>
    </message>
    <message id="edit.libraryUsers" numerus="yes">
        <source>Saving changes it wherever it is used: on %n dashboards so far.</source>
        <translation>
            <numerusform>Speichern ändert es überall, wo es verwendet wird: bisher in %n Dashboard.</numerusform>
            <numerusform>Speichern ändert es überall, wo es verwendet wird: bisher in %n Dashboards.</numerusform>
        </translation>
        <extra-one>Saving changes it wherever it is used: on %n dashboard so far.</extra-one>
        <extra-other>Saving changes it wherever it is used: on %n dashboards so far.</extra-other>
    </message>
    <message id="edit.lockedRight">
        <source>You may not change this dashboard. You can save a copy.</source>
        <translation>Sie dürfen dieses Dashboard nicht ändern. Sie können eine Kopie speichern.</translation>
    </message>
    <message id="edit.lockedFile">
        <source>This dashboard is provisioned from the file %1. Download the JSON to replace that file, or save a copy.</source>
        <translation>Dieses Dashboard wird aus der Datei %1 provisioniert. Laden Sie das JSON herunter, um diese Datei zu ersetzen, oder speichern Sie eine Kopie.</translation>
    </message>
    <message id="edit.lockedTool">
        <source>This dashboard is managed by %1. Download the JSON to change it there, or save a copy.</source>
        <translation>Dieses Dashboard wird von %1 verwaltet. Laden Sie das JSON herunter, um es dort zu ändern, oder speichern Sie eine Kopie.</translation>
    </message>
    <message id="edit.tooLarge">
        <source>Too large to arrange here</source>
        <translation>Zu groß, um es hier anzuordnen</translation>
    </message>
    <message id="edit.tooLargeDo">
        <source>The grid takes %1 panels, rows and tabs; this dashboard has %2. Edit a panel from its menu on the dashboard, or change the JSON in the settings.</source>
        <translation>Das Raster fasst %1 Panels, Zeilen und Tabs; dieses Dashboard hat %2. Bearbeiten Sie ein Panel über sein Menü im Dashboard oder ändern Sie das JSON in den Einstellungen.</translation>
    </message>
    <message id="edit.makeEditable">
        <source>Make editable</source>
        <translation>Bearbeitbar machen</translation>
    </message>
    <message id="edit.readOnly">
        <source>This dashboard is marked as read-only</source>
        <translation>Dieses Dashboard ist als schreibgeschützt markiert</translation>
    </message>
    <message id="edit.notPermitted">
        <source>Changing this dashboard takes the right to edit it.</source>
        <translation>Zum Ändern dieses Dashboards ist das Recht zum Bearbeiten nötig.</translation>
    </message>
    <message id="edit.questionTitle">
        <source>Add panels from a question</source>
        <translation>Panels aus einer Frage hinzufügen</translation>
    </message>
    <message id="edit.noMetric" numerus="yes">
        <source>None of the source’s %n metrics fits “%1”. Try fewer words, or words of a metric’s name.</source>
        <translation>
            <numerusform>Die %n Metrik der Datenquelle passt nicht zu „%1“. Versuchen Sie weniger Wörter oder Wörter aus dem Namen einer Metrik.</numerusform>
            <numerusform>Keine der %n Metriken der Datenquelle passt zu „%1“. Versuchen Sie weniger Wörter oder Wörter aus dem Namen einer Metrik.</numerusform>
        </translation>
        <extra-one>The source has %n metric, and it does not fit “%1”.</extra-one>
        <extra-other>None of the source’s %n metrics fits “%1”. Try fewer words, or words of a metric’s name.</extra-other>
    </message>
    <message id="edit.noneTicked">
        <source>Ask a question, and tick at least one panel.</source>
        <translation>Stellen Sie eine Frage und wählen Sie mindestens ein Panel.</translation>
    </message>
    <message id="edit.question">
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message id="edit.questionHelp">
        <source>In English, such as “CPU by host”, “p99 latency by route” or “top 5 memory by pod”.</source>
        <translation>Auf Englisch, etwa „CPU by host“, „p99 latency by route“ oder „top 5 memory by pod“.</translation>
    </message>
    <message id="edit.suggested">
        <source>Panels</source>
        <translation>Panels</translation>
    </message>
    <message id="edit.noLabel">
        <source>It has no label for “%1”.</source>
        <translation>Es gibt kein Label für „%1“.</translation>
    </message>
    <message id="edit.cpuBusy">
        <source>CPU busy</source>
        <translation>CPU-Auslastung</translation>
    </message>
    <message id="edit.cpuCores">
        <source>CPU cores used</source>
        <translation>Genutzte CPU-Kerne</translation>
    </message>
    <message id="edit.memoryUsed">
        <source>Memory used</source>
        <translation>Belegter Speicher</translation>
    </message>
    <message id="edit.diskUsed">
        <source>Disk space used</source>
        <translation>Belegter Plattenplatz</translation>
    </message>
    <message id="edit.received">
        <source>Network received</source>
        <translation>Netzwerk empfangen</translation>
    </message>
    <message id="edit.sent">
        <source>Network sent</source>
        <translation>Netzwerk gesendet</translation>
    </message>
    <message id="edit.targetsUp">
        <source>Targets up</source>
        <translation>Erreichbare Targets</translation>
    </message>
    <message id="edit.titleBy">
        <source>%1 by %2</source>
        <translation>%1 nach %2</translation>
    </message>
    <message id="edit.added">
        <source>Added</source>
        <translation>Hinzugefügt</translation>
    </message>
    <message id="edit.removed">
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message id="edit.changed">
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message id="edit.moved">
        <source>Moved</source>
        <translation>Verschoben</translation>
    </message>
    <message id="edit.noDifference">
        <source>Nothing differs.</source>
        <translation>Es gibt keine Unterschiede.</translation>
    </message>
    <message id="edit.bothChanged">
        <source>Both changed %1</source>
        <translation>Beide haben %1 geändert</translation>
    </message>
    <message id="edit.mine">
        <source>Keep mine</source>
        <translation>Meine behalten</translation>
    </message>
    <message id="edit.theirs">
        <source>Take the saved one</source>
        <translation>Die gespeicherte nehmen</translation>
    </message>
    <message id="edit.discard">
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message id="edit.savedCopy">
        <source>Saved as “%1”.</source>
        <translation>Als „%1“ gespeichert.</translation>
    </message>
    <message id="edit.copyTitle">
        <source>Save as a new dashboard</source>
        <translation>Als neues Dashboard speichern</translation>
    </message>
    <message id="edit.title">
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message id="edit.copyLibrary">
        <source>Changes to library panels stay in the draft of this dashboard.</source>
        <translation>Änderungen an Bibliothekspanels bleiben im Entwurf dieses Dashboards.</translation>
    </message>
    <message id="edit.libraryUnsaved">
        <source>The dashboard is saved, the library panel “%1” is not. %2</source>
        <translation>Das Dashboard ist gespeichert, das Bibliothekspanel „%1“ nicht. %2</translation>
    </message>
    <message id="edit.takeSaved">
        <source>Take over what was saved</source>
        <translation>Gespeichertes übernehmen</translation>
    </message>
    <message id="edit.download">
        <source>Download JSON</source>
        <translation>JSON herunterladen</translation>
    </message>
    <message id="edit.saveAs">
        <source>Save as…</source>
        <translation>Speichern unter…</translation>
    </message>
    <message id="edit.youSaved">
        <source>You saved version %1 elsewhere.</source>
        <translation>Sie haben Version %1 an anderer Stelle gespeichert.</translation>
    </message>
    <message id="edit.theySaved">
        <source>%1 saved version %2 meanwhile.</source>
        <translation>%1 hat inzwischen Version %2 gespeichert.</translation>
    </message>
    <message id="edit.choose" numerus="yes">
        <source>Both changed %n things: choose what holds. The rest is merged.</source>
        <translation>
            <numerusform>Beide haben %n Stelle geändert: Wählen Sie, was gilt. Der Rest wird zusammengeführt.</numerusform>
            <numerusform>Beide haben %n Stellen geändert: Wählen Sie, was gilt. Der Rest wird zusammengeführt.</numerusform>
        </translation>
        <extra-one>Both changed %n thing: choose what holds. The rest is merged.</extra-one>
        <extra-other>Both changed %n things: choose what holds. The rest is merged.</extra-other>
    </message>
    <message id="edit.mergedWell">
        <source>The changes of both are kept.</source>
        <translation>Die Änderungen beider bleiben erhalten.</translation>
    </message>
    <message id="edit.theirChanges">
        <source>Saved meanwhile</source>
        <translation>Inzwischen gespeichert</translation>
    </message>
    <message id="edit.saveTitle">
        <source>Save dashboard</source>
        <translation>Dashboard speichern</translation>
    </message>
    <message id="edit.mergeAndSave">
        <source>Merge and save</source>
        <translation>Zusammenführen und speichern</translation>
    </message>
    <message id="edit.save">
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message id="edit.saved">
        <source>Saved as version %1.</source>
        <translation>Als Version %1 gespeichert.</translation>
    </message>
    <message id="edit.message">
        <source>Message</source>
        <translation>Notiz</translation>
    </message>
    <message id="edit.messageHint">
        <source>What changed, and why</source>
        <translation>Was sich geändert hat, und warum</translation>
    </message>
    <message id="edit.keepView">
        <source>Open with the time range and the variables that are chosen now</source>
        <translation>Mit dem jetzt gewählten Zeitraum und den jetzigen Variablen öffnen</translation>
    </message>
    <message id="edit.otherForm">
        <source>Another form.</source>
        <translation>Andere Form.</translation>
    </message>
    <message id="edit.savedAsV2">
        <source>The dashboard is saved as schema v2 from now on.</source>
        <translation>Das Dashboard wird ab jetzt als Schema v2 gespeichert.</translation>
    </message>
    <message id="edit.savedAsClassic">
        <source>The dashboard is saved in the classic form from now on.</source>
        <translation>Das Dashboard wird ab jetzt in der klassischen Form gespeichert.</translation>
    </message>
    <message id="edit.myChanges">
        <source>What this save changes</source>
        <translation>Was dieses Speichern ändert</translation>
    </message>
    <message id="edit.gone">
        <source>This dashboard has been deleted. Your draft can be saved as a new one.</source>
        <translation>Dieses Dashboard wurde gelöscht. Ihr Entwurf lässt sich als neues speichern.</translation>
    </message>
    <message id="edit.colour">
        <source>Colour</source>
        <translation>Farbe</translation>
    </message>
    <message id="edit.enabled">
        <source>Enabled</source>
        <translation>Aktiviert</translation>
    </message>
    <message id="edit.storedHere">
        <source>Annotations stored here</source>
        <translation>Hier gespeicherte Annotationen</translation>
    </message>
    <message id="edit.which">
        <source>Which ones</source>
        <translation>Welche</translation>
    </message>
    <message id="edit.ofDashboard">
        <source>Those of this dashboard</source>
        <translation>Die dieses Dashboards</translation>
    </message>
    <message id="edit.withTags">
        <source>Those with tags</source>
        <translation>Die mit Tags</translation>
    </message>
    <message id="edit.limit">
        <source>At most</source>
        <translation>Höchstens</translation>
    </message>
    <message id="edit.tags">
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message id="edit.matchAny">
        <source>One of the tags is enough</source>
        <translation>Eines der Tags genügt</translation>
    </message>
    <message id="edit.text">
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message id="edit.tagKeys">
        <source>Labels as tags</source>
        <translation>Labels als Tags</translation>
    </message>
    <message id="edit.onPanels">
        <source>Only on these panels</source>
        <translation>Nur in diesen Panels</translation>
    </message>
    <message id="edit.exceptPanels">
        <source>On all but these instead</source>
        <translation>Stattdessen in allen außer diesen</translation>
    </message>
    <message id="edit.editAnnotations">
        <source>Edit annotations</source>
        <translation>Annotationen bearbeiten</translation>
    </message>
    <message id="edit.addAnnotation">
        <source>Add annotation query</source>
        <translation>Annotationsabfrage hinzufügen</translation>
    </message>
    <message id="edit.standard">
        <source>Standard</source>
        <translation>Standard</translation>
    </message>
    <message id="edit.inPixels">
        <source>In pixels</source>
        <translation>In Pixeln</translation>
    </message>
    <message id="edit.fillScreen">
        <source>Fill the screen</source>
        <translation>Bildschirm füllen</translation>
    </message>
    <message id="edit.columns">
        <source>Columns at most</source>
        <translation>Höchstzahl der Spalten</translation>
    </message>
    <message id="edit.columnWidth">
        <source>Least width</source>
        <translation>Mindestbreite</translation>
    </message>
    <message id="edit.narrow">
        <source>Narrow</source>
        <translation>Schmal</translation>
    </message>
    <message id="edit.wide">
        <source>Wide</source>
        <translation>Breit</translation>
    </message>
    <message id="edit.widthPixels">
        <source>Width in pixels</source>
        <translation>Breite in Pixeln</translation>
    </message>
    <message id="edit.rowHeight">
        <source>Height</source>
        <translation>Höhe</translation>
    </message>
    <message id="edit.short">
        <source>Short</source>
        <translation>Niedrig</translation>
    </message>
    <message id="edit.tall">
        <source>Tall</source>
        <translation>Hoch</translation>
    </message>
    <message id="edit.heightPixels">
        <source>Height in pixels</source>
        <translation>Höhe in Pixeln</translation>
    </message>
    <message id="edit.editLayout">
        <source>Edit layout</source>
        <translation>Layout bearbeiten</translation>
    </message>
    <message id="edit.classicWord">
        <source>Classic dashboard.</source>
        <translation>Klassisches Dashboard.</translation>
    </message>
    <message id="edit.classicLacks">
        <source>Tabs, the automatic grid, rules that show a part and variables of a section need schema v2.</source>
        <translation>Tabs, das automatische Raster, Anzeigeregeln und Variablen eines Abschnitts brauchen Schema v2.</translation>
    </message>
    <message id="edit.grid">
        <source>Grid of 24 columns</source>
        <translation>Raster mit 24 Spalten</translation>
    </message>
    <message id="edit.autoGrid">
        <source>Automatic grid</source>
        <translation>Automatisches Raster</translation>
    </message>
    <message id="edit.rows">
        <source>Rows</source>
        <translation>Zeilen</translation>
    </message>
    <message id="edit.tabs">
        <source>Tabs</source>
        <translation>Tabs</translation>
    </message>
    <message id="edit.arrangedIn">
        <source>Arranged in</source>
        <translation>Anordnung</translation>
    </message>
    <message id="edit.flattens">
        <source>A grid takes all panels; the rows or tabs go, with their rules and variables.</source>
        <translation>Ein Raster nimmt alle Panels auf; die Zeilen oder Tabs entfallen samt ihren Regeln und Variablen.</translation>
    </message>
    <message id="edit.onVariable">
        <source>A variable</source>
        <translation>Einer Variablen</translation>
    </message>
    <message id="edit.onRange">
        <source>The time range</source>
        <translation>Dem Zeitraum</translation>
    </message>
    <message id="edit.onData">
        <source>The panel’s data</source>
        <translation>Den Daten des Panels</translation>
    </message>
    <message id="edit.dependsOn">
        <source>Depends on</source>
        <translation>Abhängig von</translation>
    </message>
    <message id="edit.comparison">
        <source>Comparison</source>
        <translation>Vergleich</translation>
    </message>
    <message id="edit.equals">
        <source>is</source>
        <translation>ist</translation>
    </message>
    <message id="edit.notEquals">
        <source>is not</source>
        <translation>ist ungleich</translation>
    </message>
    <message id="edit.matches">
        <source>matches</source>
        <translation>passt auf</translation>
    </message>
    <message id="edit.notMatches">
        <source>does not match</source>
        <translation>passt nicht auf</translation>
    </message>
    <message id="edit.hasData">
        <source>There is data</source>
        <translation>Es gibt Daten</translation>
    </message>
    <message id="edit.shorterThan">
        <source>Shorter than</source>
        <translation>Kürzer als</translation>
    </message>
    <message id="edit.conditions">
        <source>Conditions</source>
        <translation>Bedingungen</translation>
    </message>
    <message id="edit.addCondition">
        <source>Add condition</source>
        <translation>Bedingung hinzufügen</translation>
    </message>
    <message id="edit.then">
        <source>Then</source>
        <translation>Dann</translation>
    </message>
    <message id="edit.showIt">
        <source>Show it</source>
        <translation>Einblenden</translation>
    </message>
    <message id="edit.hideIt">
        <source>Hide it</source>
        <translation>Ausblenden</translation>
    </message>
    <message id="edit.when">
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message id="edit.allHold">
        <source>All conditions hold</source>
        <translation>Alle Bedingungen gelten</translation>
    </message>
    <message id="edit.oneHolds">
        <source>One condition holds</source>
        <translation>Eine Bedingung gilt</translation>
    </message>
    <message id="edit.fixedWord">
        <source>Fixed place.</source>
        <translation>Feste Position.</translation>
    </message>
    <message id="edit.useAutoGrid">
        <source>Use an automatic grid</source>
        <translation>Automatisches Raster verwenden</translation>
    </message>
    <message id="edit.rulesNeedAuto">
        <source>A single panel comes and goes only in an automatic grid. Whole rows and tabs can have rules in any layout.</source>
        <translation>Ein einzelnes Panel lässt sich nur in einem automatischen Raster ein- und ausblenden. Ganze Zeilen und Tabs können in jedem Layout Regeln haben.</translation>
    </message>
    <message id="edit.rulesOf">
        <source>When “%1” is shown</source>
        <translation>Wann „%1“ angezeigt wird</translation>
    </message>
    <message id="edit.noSection">
        <source>This row or tab is no longer there.</source>
        <translation>Diese Zeile oder diesen Tab gibt es nicht mehr.</translation>
    </message>
    <message id="edit.repeat">
        <source>Repeat for each value of</source>
        <translation>Wiederholen für jeden Wert von</translation>
    </message>
    <message id="edit.noRepeat">
        <source>No variable</source>
        <translation>Keine Variable</translation>
    </message>
    <message id="edit.ownVariables">
        <source>Variables that hold only here</source>
        <translation>Variablen, die nur hier gelten</translation>
    </message>
    <message id="edit.cursor">
        <source>Charts share</source>
        <translation>Diagramme teilen</translation>
    </message>
    <message id="edit.cursorOff">
        <source>Nothing</source>
        <translation>Nichts</translation>
    </message>
    <message id="edit.cursorLine">
        <source>The crosshair</source>
        <translation>Das Fadenkreuz</translation>
    </message>
    <message id="edit.cursorTips">
        <source>Crosshair and tooltip</source>
        <translation>Fadenkreuz und Tooltip</translation>
    </message>
    <message id="edit.editable">
        <source>Editable</source>
        <translation>Bearbeitbar</translation>
    </message>
    <message id="edit.zone">
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message id="edit.readers">
        <source>The reader’s</source>
        <translation>Wie beim Leser</translation>
    </message>
    <message id="edit.browsers">
        <source>The browser’s</source>
        <translation>Wie im Browser</translation>
    </message>
    <message id="edit.weekStart">
        <source>First day of the week</source>
        <translation>Erster Tag der Woche</translation>
    </message>
    <message id="edit.monday">
        <source>Monday</source>
        <translation>Montag</translation>
    </message>
    <message id="edit.saturday">
        <source>Saturday</source>
        <translation>Samstag</translation>
    </message>
    <message id="edit.sunday">
        <source>Sunday</source>
        <translation>Sonntag</translation>
    </message>
    <message id="edit.fiscal">
        <source>First month of the fiscal year</source>
        <translation>Erster Monat des Geschäftsjahres</translation>
    </message>
    <message id="edit.refreshChoices">
        <source>Refresh periods to choose from</source>
        <translation>Wählbare Aktualisierungsintervalle</translation>
    </message>
    <message id="edit.hidePicker">
        <source>Hide the time picker</source>
        <translation>Zeitauswahl ausblenden</translation>
    </message>
    <message id="edit.editSettings">
        <source>Edit settings</source>
        <translation>Einstellungen bearbeiten</translation>
    </message>
    <message id="edit.momentExpected">
        <source>Expected a time such as now-6h or 2026-01-31 08:00.</source>
        <translation>Erwartet wird eine Zeit wie now-6h oder 2026-01-31 08:00.</translation>
    </message>
    <message id="edit.periodExpected">
        <source>Expected a period such as 30s or 5m, or nothing.</source>
        <translation>Erwartet wird ein Intervall wie 30s oder 5m, oder nichts.</translation>
    </message>
    <message id="edit.time">
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message id="edit.refresh">
        <source>Refresh every</source>
        <translation>Aktualisieren alle</translation>
    </message>
    <message id="edit.nowDelay">
        <source>Leave out the last</source>
        <translation>Ohne die letzten</translation>
    </message>
    <message id="edit.noJson">
        <source>This is not JSON: %1</source>
        <translation>Das ist kein JSON: %1</translation>
    </message>
    <message id="edit.editJson">
        <source>Edit JSON</source>
        <translation>JSON bearbeiten</translation>
    </message>
    <message id="edit.jsonV2">
        <source>Schema v2. What passes the check is in the draft at once.</source>
        <translation>Schema v2. Was die Prüfung besteht, ist sofort im Entwurf.</translation>
    </message>
    <message id="edit.jsonClassic">
        <source>Classic schema. What passes the check is in the draft at once.</source>
        <translation>Klassisches Schema. Was die Prüfung besteht, ist sofort im Entwurf.</translation>
    </message>
    <message id="edit.jsonLabel">
        <source>JSON of the dashboard</source>
        <translation>JSON des Dashboards</translation>
    </message>
    <message id="edit.problems" numerus="yes">
        <source>Not in the draft: %n problems</source>
        <translation>
            <numerusform>Nicht im Entwurf: %n Problem</numerusform>
            <numerusform>Nicht im Entwurf: %n Probleme</numerusform>
        </translation>
        <extra-one>Not in the draft: %n problem</extra-one>
        <extra-other>Not in the draft: %n problems</extra-other>
    </message>
    <message id="edit.leadsTo">
        <source>Leads to</source>
        <translation>Führt zu</translation>
    </message>
    <message id="edit.anAddress">
        <source>An address</source>
        <translation>Einer Adresse</translation>
    </message>
    <message id="edit.taggedDashboards">
        <source>Dashboards with tags</source>
        <translation>Dashboards mit Tags</translation>
    </message>
    <message id="edit.address">
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message id="edit.tooltip">
        <source>Tooltip</source>
        <translation>Tooltip</translation>
    </message>
    <message id="edit.asMenu">
        <source>As a menu</source>
        <translation>Als Menü</translation>
    </message>
    <message id="edit.keepTime">
        <source>With the time range</source>
        <translation>Mit dem Zeitraum</translation>
    </message>
    <message id="edit.includeVars">
        <source>With the variables</source>
        <translation>Mit den Variablen</translation>
    </message>
    <message id="edit.newTab">
        <source>In a new tab</source>
        <translation>In neuem Tab</translation>
    </message>
    <message id="edit.editLinks">
        <source>Edit links</source>
        <translation>Links bearbeiten</translation>
    </message>
    <message id="edit.addLink">
        <source>Add link</source>
        <translation>Link hinzufügen</translation>
    </message>
    <message id="edit.general">
        <source>General</source>
        <translation>Allgemein</translation>
    </message>
    <message id="edit.variables">
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message id="edit.annotations">
        <source>Annotations</source>
        <translation>Annotationen</translation>
    </message>
    <message id="edit.links">
        <source>Links</source>
        <translation>Links</translation>
    </message>
    <message id="edit.permissions">
        <source>Permissions</source>
        <translation>Berechtigungen</translation>
    </message>
    <message id="edit.json">
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message id="edit.label">
        <source>Label</source>
        <translation>Beschriftung</translation>
    </message>
    <message id="edit.display">
        <source>Shown</source>
        <translation>Anzeige</translation>
    </message>
    <message id="edit.withLabel">
        <source>With its label</source>
        <translation>Mit Beschriftung</translation>
    </message>
    <message id="edit.withoutLabel">
        <source>Without a label</source>
        <translation>Ohne Beschriftung</translation>
    </message>
    <message id="edit.notShown">
        <source>Not at all</source>
        <translation>Gar nicht</translation>
    </message>
    <message id="edit.description">
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message id="edit.multi">
        <source>Several values at once</source>
        <translation>Mehrere Werte zugleich</translation>
    </message>
    <message id="edit.includeAll">
        <source>Offer “All”</source>
        <translation>„Alle“ anbieten</translation>
    </message>
    <message id="edit.allValue">
        <source>Value of “All”</source>
        <translation>Wert von „Alle“</translation>
    </message>
    <message id="edit.regex">
        <source>Keep what matches</source>
        <translation>Behalten, was passt</translation>
    </message>
    <message id="edit.sort">
        <source>Order</source>
        <translation>Reihenfolge</translation>
    </message>
    <message id="edit.sortNone">
        <source>As they come</source>
        <translation>Wie geliefert</translation>
    </message>
    <message id="edit.sortAz">
        <source>A to Z</source>
        <translation>A bis Z</translation>
    </message>
    <message id="edit.sortZa">
        <source>Z to A</source>
        <translation>Z bis A</translation>
    </message>
    <message id="edit.sortUp">
        <source>Numbers, rising</source>
        <translation>Zahlen, aufsteigend</translation>
    </message>
    <message id="edit.sortDown">
        <source>Numbers, falling</source>
        <translation>Zahlen, absteigend</translation>
    </message>
    <message id="edit.sortAzCase">
        <source>A to Z, whatever the case</source>
        <translation>A bis Z, Groß/klein egal</translation>
    </message>
    <message id="edit.sortZaCase">
        <source>Z to A, whatever the case</source>
        <translation>Z bis A, Groß/klein egal</translation>
    </message>
    <message id="edit.sortNatural">
        <source>Natural, rising</source>
        <translation>Natürlich, aufsteigend</translation>
    </message>
    <message id="edit.sortNaturalDown">
        <source>Natural, falling</source>
        <translation>Natürlich, absteigend</translation>
    </message>
    <message id="edit.query">
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message id="edit.values">
        <source>Values, separated by commas</source>
        <translation>Werte, durch Kommas getrennt</translation>
    </message>
    <message id="edit.kindQuery">
        <source>Values of a query</source>
        <translation>Werte einer Abfrage</translation>
    </message>
    <message id="edit.kindCustom">
        <source>List of values</source>
        <translation>Liste von Werten</translation>
    </message>
    <message id="edit.kindText">
        <source>Text box</source>
        <translation>Textfeld</translation>
    </message>
    <message id="edit.value">
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message id="edit.kindConstant">
        <source>Constant</source>
        <translation>Konstante</translation>
    </message>
    <message id="edit.kindSource">
        <source>Data source</source>
        <translation>Datenquelle</translation>
    </message>
    <message id="edit.sourceType">
        <source>Type of source</source>
        <translation>Typ der Datenquelle</translation>
    </message>
    <message id="edit.kindInterval">
        <source>Interval</source>
        <translation>Intervall</translation>
    </message>
    <message id="edit.auto">
        <source>Offer “auto”</source>
        <translation>„auto“ anbieten</translation>
    </message>
    <message id="edit.autoCount">
        <source>Steps in the time range</source>
        <translation>Schritte im Zeitraum</translation>
    </message>
    <message id="edit.autoMin">
        <source>Shortest step</source>
        <translation>Kürzester Schritt</translation>
    </message>
    <message id="edit.kindFilters">
        <source>Label filters</source>
        <translation>Label-Filter</translation>
    </message>
    <message id="edit.kindGroupBy">
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message id="edit.kindSwitch">
        <source>Switch</source>
        <translation>Schalter</translation>
    </message>
    <message id="edit.whenOn">
        <source>Value when on</source>
        <translation>Wert für Ein</translation>
    </message>
    <message id="edit.whenOff">
        <source>Value when off</source>
        <translation>Wert für Aus</translation>
    </message>
    <message id="edit.preview" numerus="yes">
        <source>Preview: %n values</source>
        <translation>
            <numerusform>Vorschau: %n Wert</numerusform>
            <numerusform>Vorschau: %n Werte</numerusform>
        </translation>
        <extra-one>Preview: %n value</extra-one>
        <extra-other>Preview: %n values</extra-other>
    </message>
    <message id="edit.nameExpected">
        <source>Expected letters, digits and _, with no digit or __ in front.</source>
        <translation>Erwartet werden Buchstaben, Ziffern und _, am Anfang keine Ziffer und kein __.</translation>
    </message>
    <message id="edit.nameTaken">
        <source>Another variable has this name.</source>
        <translation>Eine andere Variable hat diesen Namen.</translation>
    </message>
    <message id="edit.nameHelp">
        <source>Written as %1. Its uses follow a new name.</source>
        <translation>Wird als %1 geschrieben. Ihre Verwendungen folgen einem neuen Namen.</translation>
    </message>
    <message id="edit.rename">
        <source>Rename “%1”</source>
        <translation>„%1“ umbenennen</translation>
    </message>
    <message id="edit.layout">
        <source>Layout</source>
        <translation>Layout</translation>
    </message>
    <message id="edit.usedBy" numerus="yes">
        <source>%n parts use it: %1</source>
        <translation>
            <numerusform>%n Stelle verwendet sie: %1</numerusform>
            <numerusform>%n Stellen verwenden sie: %1</numerusform>
        </translation>
        <extra-one>%n part uses it: %1</extra-one>
        <extra-other>%n parts use it: %1</extra-other>
    </message>
    <message id="edit.editVariables">
        <source>Edit variables</source>
        <translation>Variablen bearbeiten</translation>
    </message>
    <message id="edit.addVariable">
        <source>Add variable</source>
        <translation>Variable hinzufügen</translation>
    </message>
    <message id="edit.restoreNumber">
        <source>Restore version %1</source>
        <translation>Version %1 wiederherstellen</translation>
    </message>
    <message id="edit.restoreOverDraft">
        <source>It is saved at once as a new version, and takes the place of your unsaved changes. Undo brings those back.</source>
        <translation>Sie wird sofort als neue Version gespeichert und ersetzt Ihre ungespeicherten Änderungen. „Rückgängig“ holt diese zurück.</translation>
    </message>
    <message id="edit.restoreEffect">
        <source>It is saved at once as a new version. The versions in between stay.</source>
        <translation>Sie wird sofort als neue Version gespeichert. Die Versionen dazwischen bleiben.</translation>
    </message>
    <message id="edit.restore">
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message id="edit.compareTitle">
        <source>Compare versions</source>
        <translation>Versionen vergleichen</translation>
    </message>
    <message id="edit.from">
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message id="edit.to">
        <source>To</source>
        <translation>Bis</translation>
    </message>
    <message id="edit.between">
        <source>From version %1 to %2</source>
        <translation>Von Version %1 zu %2</translation>
    </message>
    <message id="edit.compare">
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message id="edit.compareNumber">
        <source>Compare version %1</source>
        <translation>Version %1 vergleichen</translation>
    </message>
    <message id="edit.version">
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message id="edit.savedAt">
        <source>Saved</source>
        <translation>Gespeichert</translation>
    </message>
    <message id="edit.savedBy">
        <source>By</source>
        <translation>Von</translation>
    </message>
    <message id="edit.versions">
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message id="edit.older">
        <source>Show older ones</source>
        <translation>Ältere anzeigen</translation>
    </message>
    <message id="edit.startWith">
        <source>Begin with</source>
        <translation>Ausgangspunkt</translation>
    </message>
    <message id="edit.startEmpty">
        <source>An empty dashboard</source>
        <translation>Ein leeres Dashboard</translation>
    </message>
    <message id="edit.startEmptyAbout">
        <source>You add the panels in the editor.</source>
        <translation>Die Panels fügen Sie im Editor hinzu.</translation>
    </message>
    <message id="edit.startQuestion">
        <source>A question</source>
        <translation>Eine Frage</translation>
    </message>
    <message id="edit.startQuestionAbout">
        <source>Panels are made of the metrics that your source has.</source>
        <translation>Panels entstehen aus den Metriken Ihrer Datenquelle.</translation>
    </message>
    <message id="edit.startHost">
        <source>Linux host</source>
        <translation>Linux-Host</translation>
    </message>
    <message id="edit.startHostAbout">
        <source>Template for a Prometheus that scrapes node exporters.</source>
        <translation>Vorlage für einen Prometheus, der Node Exporter abfragt.</translation>
    </message>
    <message id="edit.startPrometheus">
        <source>Prometheus server</source>
        <translation>Prometheus-Server</translation>
    </message>
    <message id="edit.startPrometheusAbout">
        <source>Template for a Prometheus that scrapes itself.</source>
        <translation>Vorlage für einen Prometheus, der sich selbst abfragt.</translation>
    </message>
    <message id="edit.startCluster">
        <source>Nodes of this cluster</source>
        <translation>Knoten dieses Clusters</translation>
    </message>
    <message id="edit.startClusterAbout">
        <source>Template that needs no data source.</source>
        <translation>Vorlage, die keine Datenquelle braucht.</translation>
    </message>
    <message id="edit.timeField">
        <source>Field of the time</source>
        <translation>Feld für die Zeit</translation>
    </message>
    <message id="edit.endField">
        <source>Field of the end</source>
        <translation>Feld für das Ende</translation>
    </message>
    <message id="edit.textField">
        <source>Field of the text</source>
        <translation>Feld für den Text</translation>
    </message>
    <message id="edit.tagsField">
        <source>Field of the tags</source>
        <translation>Feld für die Tags</translation>
    </message>
    <message id="edit.notInLinks">
        <source>Leave it out of links</source>
        <translation>In Links weglassen</translation>
    </message>
    <message id="edit.fixedValues">
        <source>Fixed values</source>
        <translation>Feste Werte</translation>
    </message>
    <message id="edit.addValue">
        <source>Add value</source>
        <translation>Wert hinzufügen</translation>
    </message>
    <message id="edit.fixedStand">
        <source>Fixed values stand</source>
        <translation>Feste Werte stehen</translation>
    </message>
    <message id="edit.first">
        <source>First</source>
        <translation>Zuerst</translation>
    </message>
    <message id="edit.last">
        <source>Last</source>
        <translation>Zuletzt</translation>
    </message>
    <message id="edit.sortedIn">
        <source>In order among the others</source>
        <translation>Einsortiert zwischen den anderen</translation>
    </message>
    <message id="edit.writtenAs">
        <source>Written as</source>
        <translation>Geschrieben als</translation>
    </message>
    <message id="edit.rangeChoices">
        <source>Time ranges to choose from</source>
        <translation>Wählbare Zeiträume</translation>
    </message>
    <message id="edit.addRange">
        <source>Add time range</source>
        <translation>Zeitraum hinzufügen</translation>
    </message>
    <message id="login.documentTitle">
        <source>Sign in – Metrics Dashboard</source>
        <translation>Anmelden – Metrics Dashboard</translation>
    </message>
    <message id="login.title">
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message id="login.titleOf">
        <source>Sign in to %1</source>
        <translation>Bei %1 anmelden</translation>
    </message>
    <message id="login.user">
        <source>User name or e-mail</source>
        <translation>Benutzername oder E-Mail</translation>
    </message>
    <message id="login.password">
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message id="login.submit">
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message id="login.userMissing">
        <source>Type your user name or e-mail address.</source>
        <translation>Geben Sie Ihren Benutzernamen oder Ihre E-Mail-Adresse ein.</translation>
    </message>
    <message id="login.passwordMissing">
        <source>Type your password.</source>
        <translation>Geben Sie Ihr Passwort ein.</translation>
    </message>
    <message id="login.notSignedIn">
        <source>Not signed in.</source>
        <translation>Nicht angemeldet.</translation>
    </message>
    <message id="login.codeUsed">
        <source>This sign-in link does not work any more. Sign in with your password, or make another link.</source>
        <translation>Dieser Anmeldelink gilt nicht mehr. Melden Sie sich mit Ihrem Passwort an oder erzeugen Sie einen neuen Link.</translation>
    </message>
    <message id="login.wrong">
        <source>User name and password do not fit together.</source>
        <translation>Benutzername und Passwort passen nicht zusammen.</translation>
    </message>
    <message id="login.disabled">
        <source>Signing in with a password is switched off here.</source>
        <translation>Die Anmeldung mit Passwort ist hier abgeschaltet.</translation>
    </message>
    <message id="login.throttled">
        <source>Too many tries. Wait a moment, then try again.</source>
        <translation>Zu viele Versuche. Warten Sie einen Moment und versuchen Sie es dann erneut.</translation>
    </message>
    <message id="login.throttledFor">
        <source>Too many tries. Wait %1 s, then try again.</source>
        <translation>Zu viele Versuche. Warten Sie %1 s und versuchen Sie es dann erneut.</translation>
    </message>
    <message id="login.noDatabase">
        <source>The node cannot reach its database. Try again in a moment.</source>
        <translation>Der Knoten erreicht seine Datenbank nicht. Versuchen Sie es gleich noch einmal.</translation>
    </message>
    <message id="login.unreachable">
        <source>No node answers. Try again in a moment.</source>
        <translation>Kein Knoten antwortet. Versuchen Sie es gleich noch einmal.</translation>
    </message>
    <message id="login.broken">
        <source>Something failed in the node. Try again.</source>
        <translation>Im Knoten ist etwas fehlgeschlagen. Versuchen Sie es erneut.</translation>
    </message>
    <message id="login.forgotten">
        <source>Forgotten the password? An administrator can set a new one.</source>
        <translation>Passwort vergessen? Ein Administrator kann ein neues setzen.</translation>
    </message>
    <message id="login.stateUp">
        <source>This node is up, sign-in works</source>
        <translation>Dieser Knoten ist in Betrieb, die Anmeldung funktioniert</translation>
    </message>
    <message id="login.stateNodes">
        <source>%1 of %2 nodes are up, sign-in works</source>
        <translation>%1 von %2 Knoten in Betrieb, die Anmeldung funktioniert</translation>
    </message>
    <message id="login.stateAsking">
        <source>Asking the node</source>
        <translation>Der Knoten wird gefragt</translation>
    </message>
    <message id="login.stateAway">
        <source>No node answers</source>
        <translation>Kein Knoten antwortet</translation>
    </message>
    <message id="login.stateNoDatabase">
        <source>The node waits for its database</source>
        <translation>Der Knoten wartet auf seine Datenbank</translation>
    </message>
    <message id="reset.forgotten">
        <source>Forgot your password?</source>
        <translation>Passwort vergessen?</translation>
    </message>
    <message id="reset.send">
        <source>Send a link</source>
        <translation>Link senden</translation>
    </message>
    <message id="reset.underWay">
        <source>Asked for.</source>
        <translation>Angefordert.</translation>
    </message>
    <message id="reset.sent">
        <source>If there is such a user with an e-mail address, a link is on its way. It works for 20 minutes.</source>
        <translation>Wenn es einen solchen Benutzer mit E-Mail-Adresse gibt, ist ein Link unterwegs. Er gilt 20 Minuten.</translation>
    </message>
    <message id="reset.back">
        <source>Back to sign-in</source>
        <translation>Zurück zur Anmeldung</translation>
    </message>
    <message id="reset.title">
        <source>Choose a new password</source>
        <translation>Neues Passwort wählen</translation>
    </message>
    <message id="reset.help">
        <source>All browsers are signed out when the password changes.</source>
        <translation>Wenn sich das Passwort ändert, werden alle Browser abgemeldet.</translation>
    </message>
    <message id="reset.done">
        <source>Sign in with it.</source>
        <translation>Melden Sie sich damit an.</translation>
    </message>
    <message id="reset.unchanged">
        <source>Not changed.</source>
        <translation>Nicht geändert.</translation>
    </message>
    <message id="reset.expired">
        <source>This link does not work any more.</source>
        <translation>Dieser Link gilt nicht mehr.</translation>
    </message>
    <message id="reset.again">
        <source>Ask for a new link</source>
        <translation>Neuen Link anfordern</translation>
    </message>
    <message id="invitation.title">
        <source>Accept the invitation</source>
        <translation>Einladung annehmen</translation>
    </message>
    <message id="invitation.by">
        <source>%1 invites you.</source>
        <translation>%1 lädt Sie ein.</translation>
    </message>
    <message id="invitation.name">
        <source>Your name</source>
        <translation>Ihr Name</translation>
    </message>
    <message id="invitation.login">
        <source>User name</source>
        <translation>Benutzername</translation>
    </message>
    <message id="invitation.accept">
        <source>Accept and sign in</source>
        <translation>Annehmen und anmelden</translation>
    </message>
    <message id="invitation.notOpen">
        <source>Not open.</source>
        <translation>Nicht mehr offen.</translation>
    </message>
    <message id="invitation.notAccepted">
        <source>Not accepted.</source>
        <translation>Nicht angenommen.</translation>
    </message>
    <message id="invitation.gone">
        <source>This invitation does not work any more. Ask who sent it for another.</source>
        <translation>Diese Einladung gilt nicht mehr. Bitten Sie den Absender um eine neue.</translation>
    </message>
    <message id="start.title">
        <source>First steps</source>
        <extracomment>heading over what a new installation needs next</extracomment>
        <translation>Erste Schritte</translation>
    </message>
    <message id="start.hide">
        <source>Hide</source>
        <translation>Ausblenden</translation>
    </message>
    <message id="start.look">
        <source>See it work</source>
        <translation>In Aktion sehen</translation>
    </message>
    <message id="start.lookText">
        <source>This server measures itself: live figures, with no other program.</source>
        <translation>Dieser Server misst sich selbst: Live-Werte, ohne ein weiteres Programm.</translation>
    </message>
    <message id="start.lookDo">
        <source>Open “This cluster”</source>
        <translation>„This cluster“ öffnen</translation>
    </message>
    <message id="start.connect">
        <source>Connect your data</source>
        <translation>Ihre Daten anbinden</translation>
    </message>
    <message id="start.connectText">
        <source>Say where your Prometheus, Loki, database or other source answers. The address is tested at once.</source>
        <translation>Geben Sie an, wo Ihr Prometheus, Loki, Ihre Datenbank oder eine andere Quelle antwortet. Die Adresse wird sofort getestet.</translation>
    </message>
    <message id="start.bring">
        <source>Bring your dashboards</source>
        <translation>Ihre Dashboards mitbringen</translation>
    </message>
    <message id="start.bringText">
        <source>Import the JSON of dashboards that you have. You see beforehand what will be missing.</source>
        <translation>Importieren Sie das JSON vorhandener Dashboards. Sie sehen vorher, was fehlen wird.</translation>
    </message>
    <message id="start.bringDo">
        <source>Import a dashboard</source>
        <translation>Dashboard importieren</translation>
    </message>
    <message id="home.attention">
        <source>Needs attention</source>
        <translation>Braucht Aufmerksamkeit</translation>
    </message>
    <message id="home.quiet">
        <source>Nothing needs attention.</source>
        <translation>Nichts braucht Aufmerksamkeit.</translation>
    </message>
    <message id="home.sourceDown">
        <source>Data source “%1” does not work</source>
        <translation>Die Datenquelle „%1“ funktioniert nicht</translation>
    </message>
    <message id="home.firing" numerus="yes">
        <source>%n alert rule(s) firing</source>
        <translation>
            <numerusform>%n Alarmregel ausgelöst</numerusform>
            <numerusform>%n Alarmregeln ausgelöst</numerusform>
        </translation>
        <extra-one>%n alert rule is firing</extra-one>
        <extra-other>%n alert rules are firing</extra-other>
    </message>
    <message id="home.nodesGone">
        <source>The other nodes do the work. Look at why one is gone.</source>
        <translation>Die anderen Knoten übernehmen die Arbeit. Prüfen Sie, warum einer weg ist.</translation>
    </message>
    <message id="home.recent">
        <source>Recent dashboards</source>
        <translation>Zuletzt geöffnete Dashboards</translation>
    </message>
    <message id="home.dashboards">
        <source>Dashboards</source>
        <translation>Dashboards</translation>
    </message>
    <message id="home.all">
        <source>All dashboards</source>
        <translation>Alle Dashboards</translation>
    </message>
    <message id="home.opened">
        <source>You opened</source>
        <translation>Von Ihnen geöffnet</translation>
    </message>
    <message id="home.starred">
        <source>Starred</source>
        <translation>Favoriten</translation>
    </message>
    <message id="home.noStars">
        <source>Star a dashboard to find it here.</source>
        <translation>Markieren Sie ein Dashboard als Favorit, um es hier zu finden.</translation>
    </message>
    <message id="home.none">
        <source>No dashboards yet</source>
        <translation>Noch keine Dashboards</translation>
    </message>
    <message id="home.noneEditor">
        <source>Import one from a file, or add a data source first.</source>
        <translation>Importieren Sie eines aus einer Datei oder fügen Sie zuerst eine Datenquelle hinzu.</translation>
    </message>
    <message id="home.noneViewer">
        <source>Nobody has made one that you may see.</source>
        <translation>Niemand hat eines erstellt, das Sie sehen dürfen.</translation>
    </message>
    <message id="browse.root">
        <source>Dashboards</source>
        <translation>Dashboards</translation>
    </message>
    <message id="browse.folders">
        <source>Folders</source>
        <translation>Ordner</translation>
    </message>
    <message id="browse.crumbs">
        <source>Where this is</source>
        <translation>Pfad</translation>
    </message>
    <message id="browse.import">
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message id="browse.newFolder">
        <source>New folder</source>
        <translation>Neuer Ordner</translation>
    </message>
    <message id="browse.create">
        <source>Create folder</source>
        <translation>Ordner erstellen</translation>
    </message>
    <message id="browse.created">
        <source>Created %1</source>
        <translation>%1 erstellt</translation>
    </message>
    <message id="browse.folderMenu">
        <source>More for this folder</source>
        <translation>Mehr zu diesem Ordner</translation>
    </message>
    <message id="browse.rename">
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message id="browse.renameTitle">
        <source>Rename folder</source>
        <translation>Ordner umbenennen</translation>
    </message>
    <message id="browse.renameAct">
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message id="browse.renamed">
        <source>Renamed to %1</source>
        <translation>Umbenannt in %1</translation>
    </message>
    <message id="browse.nameMissing">
        <source>A folder needs a name.</source>
        <translation>Ein Ordner braucht einen Namen.</translation>
    </message>
    <message id="browse.move">
        <source>Move…</source>
        <translation>Verschieben…</translation>
    </message>
    <message id="browse.moveTitle" numerus="yes">
        <source>Move %n items</source>
        <translation>
            <numerusform>%n Eintrag verschieben</numerusform>
            <numerusform>%n Einträge verschieben</numerusform>
        </translation>
        <extra-one>Move %n item</extra-one>
        <extra-other>Move %n items</extra-other>
    </message>
    <message id="browse.moveFolder">
        <source>Move %1</source>
        <translation>%1 verschieben</translation>
    </message>
    <message id="browse.moveTo">
        <source>To: %1</source>
        <translation>Nach: %1</translation>
    </message>
    <message id="browse.moveHere">
        <source>Move here</source>
        <translation>Hierher verschieben</translation>
    </message>
    <message id="browse.moveMessage">
        <source>Moved to %1</source>
        <translation>Nach %1 verschoben</translation>
    </message>
    <message id="browse.moved" numerus="yes">
        <source>Moved %n items to %1</source>
        <translation>
            <numerusform>%n Eintrag nach %1 verschoben</numerusform>
            <numerusform>%n Einträge nach %1 verschoben</numerusform>
        </translation>
        <extra-one>Moved %n item to %1</extra-one>
        <extra-other>Moved %n items to %1</extra-other>
    </message>
    <message id="browse.delete">
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message id="browse.deleteAsk">
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message id="browse.deleteFolder">
        <source>Delete folder…</source>
        <translation>Ordner löschen…</translation>
    </message>
    <message id="browse.deleteFolderTitle">
        <source>Delete folder %1</source>
        <translation>Ordner %1 löschen</translation>
    </message>
    <message id="browse.deleteTitle" numerus="yes">
        <source>Delete %n items</source>
        <translation>
            <numerusform>%n Eintrag löschen</numerusform>
            <numerusform>%n Einträge löschen</numerusform>
        </translation>
        <extra-one>Delete %n item</extra-one>
        <extra-other>Delete %n items</extra-other>
    </message>
    <message id="browse.deleteEffect">
        <source>Dashboards are deleted for everybody. They can be restored for 30 days.</source>
        <oldsource>Dashboards and their versions are deleted for everybody.</oldsource>
        <translation>Dashboards werden für alle gelöscht. Sie lassen sich 30 Tage lang wiederherstellen.</translation>
    </message>
    <message id="browse.deleteEffectFolders">
        <source>Everything inside the folders is deleted too, for everybody.</source>
        <translation>Auch alles in den Ordnern wird gelöscht, für alle.</translation>
    </message>
    <message id="browse.deleted" numerus="yes">
        <source>Deleted %n items</source>
        <translation>
            <numerusform>%n Eintrag gelöscht</numerusform>
            <numerusform>%n Einträge gelöscht</numerusform>
        </translation>
        <extra-one>Deleted %n item</extra-one>
        <extra-other>Deleted %n items</extra-other>
    </message>
    <message id="browse.someFailed" numerus="yes">
        <source>%n were left as they are, first %1. %2</source>
        <translation>
            <numerusform>%n Eintrag blieb unverändert: %1. %2</numerusform>
            <numerusform>%n Einträge blieben unverändert, zuerst %1. %2</numerusform>
        </translation>
        <extra-one>%n was left as it is: %1. %2</extra-one>
        <extra-other>%n were left as they are, first %1. %2</extra-other>
    </message>
    <message id="browse.bulk">
        <source>Actions for the selected</source>
        <translation>Aktionen für die Auswahl</translation>
    </message>
    <message id="browse.selected" numerus="yes">
        <source>%n selected</source>
        <translation>
            <numerusform>%n ausgewählt</numerusform>
            <numerusform>%n ausgewählt</numerusform>
        </translation>
        <extra-one>%n selected</extra-one>
        <extra-other>%n selected</extra-other>
    </message>
    <message id="browse.unselect">
        <source>Select none</source>
        <translation>Auswahl aufheben</translation>
    </message>
    <message id="browse.search">
        <source>Search here</source>
        <translation>Hier suchen</translation>
    </message>
    <message id="browse.searchAll">
        <source>Search all dashboards</source>
        <translation>Alle Dashboards durchsuchen</translation>
    </message>
    <message id="browse.searchIn">
        <source>Search in %1</source>
        <translation>In %1 suchen</translation>
    </message>
    <message id="browse.clear">
        <source>Clear the search</source>
        <translation>Suche leeren</translation>
    </message>
    <message id="browse.clearFilter">
        <source>Show everything</source>
        <translation>Alles anzeigen</translation>
    </message>
    <message id="browse.noneFound">
        <source>Nothing found</source>
        <translation>Nichts gefunden</translation>
    </message>
    <message id="browse.noneFoundDo">
        <source>No title or tag fits. Type less, or take a filter away.</source>
        <translation>Kein Titel und kein Tag passt. Tippen Sie weniger oder entfernen Sie einen Filter.</translation>
    </message>
    <message id="browse.emptyFolder">
        <source>This folder is empty</source>
        <translation>Dieser Ordner ist leer</translation>
    </message>
    <message id="browse.said" numerus="yes">
        <source>%1, %n items</source>
        <translation>
            <numerusform>%1, %n Eintrag</numerusform>
            <numerusform>%1, %n Einträge</numerusform>
        </translation>
        <extra-one>%1, %n item</extra-one>
        <extra-other>%1, %n items</extra-other>
    </message>
    <message id="newDashboard.title">
        <source>New dashboard</source>
        <translation>Neues Dashboard</translation>
    </message>
    <message id="newDashboard.about">
        <source>Name and place</source>
        <translation>Name und Ort</translation>
    </message>
    <message id="newDashboard.create">
        <source>Create dashboard</source>
        <translation>Dashboard erstellen</translation>
    </message>
    <message id="newDashboard.failed">
        <source>Not created.</source>
        <translation>Nicht erstellt.</translation>
    </message>
    <message id="newDashboard.panels">
        <source>It begins with the panel that you brought.</source>
        <translation>Es beginnt mit dem Panel, das Sie mitgebracht haben.</translation>
    </message>
    <message id="newDashboard.notPermitted">
        <source>Making dashboards takes the role Editor.</source>
        <translation>Zum Erstellen von Dashboards ist die Rolle Bearbeiter nötig.</translation>
    </message>
    <message id="datasources.add">
        <source>Add data source</source>
        <translation>Datenquelle hinzufügen</translation>
    </message>
    <message id="datasources.addTest">
        <source>Add and test</source>
        <translation>Hinzufügen und testen</translation>
    </message>
    <message id="datasources.saveTest">
        <source>Save and test</source>
        <translation>Speichern und testen</translation>
    </message>
    <message id="datasources.saved">
        <source>Saved %1</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message id="datasources.test">
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message id="datasources.kind">
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message id="datasources.url">
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message id="datasources.urlHelp">
        <source>As the node reaches it, not your browser.</source>
        <translation>So, wie der Knoten sie erreicht, nicht Ihr Browser.</translation>
    </message>
    <message id="datasources.urlExpected">
        <source>Expected an address like http://localhost:9090.</source>
        <translation>Erwartet wird eine Adresse wie http://localhost:9090.</translation>
    </message>
    <message id="datasources.origin">
        <source>Origin</source>
        <translation>Herkunft</translation>
    </message>
    <message id="datasources.fromFile">
        <source>Provisioning file</source>
        <translation>Provisioning-Datei</translation>
    </message>
    <message id="datasources.byHand">
        <source>Made here</source>
        <translation>Hier erstellt</translation>
    </message>
    <message id="datasources.default">
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message id="datasources.isDefault">
        <source>Use it where a panel names no data source</source>
        <translation>Verwenden, wenn ein Panel keine Datenquelle nennt</translation>
    </message>
    <message id="datasources.noneDo">
        <source>A data source tells where the data of dashboards comes from.</source>
        <translation>Eine Datenquelle gibt an, woher die Daten der Dashboards kommen.</translation>
    </message>
    <message id="datasources.connection">
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message id="datasources.credentials">
        <source>Credentials</source>
        <translation>Zugangsdaten</translation>
    </message>
    <message id="datasources.basicAuth">
        <source>Sign in with user name and password</source>
        <translation>Mit Benutzername und Passwort anmelden</translation>
    </message>
    <message id="datasources.passwordKept">
        <source>A password is stored. Leave this empty to keep it.</source>
        <translation>Ein Passwort ist gespeichert. Lassen Sie das Feld leer, um es zu behalten.</translation>
    </message>
    <message id="datasources.skipTls">
        <source>Accept any certificate</source>
        <translation>Jedes Zertifikat akzeptieren</translation>
    </message>
    <message id="datasources.queries">
        <source>Queries</source>
        <translation>Abfragen</translation>
    </message>
    <message id="datasources.language">
        <source>Query language</source>
        <translation>Abfragesprache</translation>
    </message>
    <message id="datasources.database">
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message id="datasources.organization">
        <source>Organisation</source>
        <translation>Organisation</translation>
    </message>
    <message id="datasources.bucket">
        <source>Default bucket</source>
        <extracomment>where InfluxDB 2 keeps series</extracomment>
        <translation>Standard-Bucket</translation>
    </message>
    <message id="datasources.token">
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message id="datasources.tokenKept">
        <source>A token is stored. Leave this empty to keep it.</source>
        <translation>Ein Token ist gespeichert. Lassen Sie das Feld leer, um es zu behalten.</translation>
    </message>
    <message id="datasources.valueKept">
        <source>Stored. Leave this empty to keep it.</source>
        <translation>Gespeichert. Lassen Sie das Feld leer, um den Wert zu behalten.</translation>
    </message>
    <message id="datasources.again">
        <source>The address leads to another server: enter this again.</source>
        <translation>Die Adresse führt zu einem anderen Server: Geben Sie dies erneut ein.</translation>
    </message>
    <message id="datasources.header">
        <source>Header</source>
        <translation>Header</translation>
    </message>
    <message id="datasources.headerValue">
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message id="datasources.headerExpected">
        <source>Expected the name of a header, such as X-Scope-OrgID.</source>
        <translation>Erwartet wird der Name eines Headers, etwa X-Scope-OrgID.</translation>
    </message>
    <message id="datasources.addHeader">
        <source>Add a header</source>
        <translation>Header hinzufügen</translation>
    </message>
    <message id="datasources.removeHeader">
        <source>Remove the header %1</source>
        <translation>Header %1 entfernen</translation>
    </message>
    <message id="datasources.bearer">
        <source>Bearer token</source>
        <translation>Bearer-Token</translation>
    </message>
    <message id="datasources.addBearer">
        <source>Add a bearer token</source>
        <translation>Bearer-Token hinzufügen</translation>
    </message>
    <message id="datasources.withCa">
        <source>Trust a certificate authority of your own</source>
        <translation>Einer eigenen Zertifizierungsstelle vertrauen</translation>
    </message>
    <message id="datasources.caCertificate">
        <source>CA certificate</source>
        <translation>CA-Zertifikat</translation>
    </message>
    <message id="datasources.withClient">
        <source>Show a client certificate</source>
        <translation>Client-Zertifikat vorlegen</translation>
    </message>
    <message id="datasources.clientCertificate">
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message id="datasources.clientKey">
        <source>Client key</source>
        <translation>Client-Schlüssel</translation>
    </message>
    <message id="datasources.serverName">
        <source>Host in the server&apos;s certificate, if it is another</source>
        <translation>Host im Zertifikat des Servers, falls abweichend</translation>
    </message>
    <message id="datasources.pemExpected">
        <source>Expected PEM text, which has a line that starts with -----BEGIN.</source>
        <translation>Erwartet wird PEM-Text mit einer Zeile, die mit -----BEGIN beginnt.</translation>
    </message>
    <message id="datasources.interval">
        <source>Scrape interval</source>
        <translation>Scrape-Intervall</translation>
    </message>
    <message id="datasources.intervalHelp">
        <source>How often the values are collected. The smallest step of a query.</source>
        <translation>Wie oft die Werte gesammelt werden. Der kleinste Schritt einer Abfrage.</translation>
    </message>
    <message id="datasources.intervalExpected">
        <source>Expected a duration like 15s or 1m.</source>
        <translation>Erwartet wird eine Dauer wie 15s oder 1m.</translation>
    </message>
    <message id="datasources.method">
        <source>Method</source>
        <translation>Methode</translation>
    </message>
    <message id="datasources.methodHelp">
        <source>POST takes longer queries.</source>
        <translation>POST erlaubt längere Abfragen.</translation>
    </message>
    <message id="datasources.mend">
        <source>Some fields need another value.</source>
        <translation>Einige Felder brauchen einen anderen Wert.</translation>
    </message>
    <message id="datasources.works">
        <source>It answers.</source>
        <translation>Sie antwortet.</translation>
    </message>
    <message id="datasources.worksWord">
        <source>Works.</source>
        <translation>Funktioniert.</translation>
    </message>
    <message id="datasources.failsWord">
        <source>Does not work.</source>
        <translation>Funktioniert nicht.</translation>
    </message>
    <message id="datasources.readOnlyWord">
        <source>Read only.</source>
        <translation>Schreibgeschützt.</translation>
    </message>
    <message id="datasources.readOnly">
        <source>A provisioning file keeps this data source. Change it there.</source>
        <translation>Eine Provisioning-Datei verwaltet diese Datenquelle. Ändern Sie sie dort.</translation>
    </message>
    <message id="datasources.unknownKind">
        <source>This release cannot ask data sources of this kind.</source>
        <translation>Dieses Release kann Datenquellen dieser Art nicht abfragen.</translation>
    </message>
    <message id="datasources.deleteAsk">
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message id="datasources.deleteTitle">
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message id="datasources.deleteEffect">
        <source>Panels that ask it will show an error. The data itself stays where it is.</source>
        <translation>Panels, die sie abfragen, zeigen dann einen Fehler. Die Daten selbst bleiben, wo sie sind.</translation>
    </message>
    <message id="datasources.deleted">
        <source>Deleted %1</source>
        <translation>%1 gelöscht</translation>
    </message>
    <message id="kind.prometheus">
        <source>Metrics by PromQL; also servers that speak it</source>
        <translation>Metriken per PromQL; auch Server, die es verstehen</translation>
    </message>
    <message id="kind.loki">
        <source>Logs by LogQL</source>
        <translation>Logs per LogQL</translation>
    </message>
    <message id="kind.influxdb">
        <source>Series by InfluxQL or Flux</source>
        <translation>Serien per InfluxQL oder Flux</translation>
    </message>
    <message id="kind.testdata">
        <source>Made-up data, to try panels</source>
        <translation>Erfundene Daten, um Panels auszuprobieren</translation>
    </message>
    <message id="preferences.here">
        <source>In this browser</source>
        <translation>In diesem Browser</translation>
    </message>
    <message id="preferences.everywhere">
        <source>Wherever you sign in</source>
        <translation>Überall, wo Sie sich anmelden</translation>
    </message>
    <message id="preferences.density">
        <source>Lists</source>
        <translation>Listen</translation>
    </message>
    <message id="preferences.densityHelp">
        <source>Dashboards are always compact.</source>
        <translation>Dashboards sind immer kompakt.</translation>
    </message>
    <message id="preferences.comfortable">
        <source>Comfortable</source>
        <translation>Luftig</translation>
    </message>
    <message id="preferences.compact">
        <source>Compact</source>
        <translation>Kompakt</translation>
    </message>
    <message id="preferences.theme">
        <source>Theme of a new browser</source>
        <translation>Design in einem neuen Browser</translation>
    </message>
    <message id="preferences.themeHelp">
        <source>A choice made in a browser wins there.</source>
        <translation>Eine im Browser getroffene Wahl hat dort Vorrang.</translation>
    </message>
    <message id="preferences.zone">
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message id="preferences.zoneBrowser">
        <source>As the browser</source>
        <translation>Wie im Browser</translation>
    </message>
    <message id="preferences.week">
        <source>First day of the week</source>
        <translation>Erster Tag der Woche</translation>
    </message>
    <message id="preferences.weekDefault">
        <source>Default (Monday)</source>
        <translation>Standard (Montag)</translation>
    </message>
    <message id="preferences.monday">
        <source>Monday</source>
        <translation>Montag</translation>
    </message>
    <message id="preferences.saturday">
        <source>Saturday</source>
        <translation>Samstag</translation>
    </message>
    <message id="preferences.sunday">
        <source>Sunday</source>
        <translation>Sonntag</translation>
    </message>
    <message id="preferences.home">
        <source>Home</source>
        <translation>Start-Dashboard</translation>
    </message>
    <message id="preferences.language">
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message id="preferences.languageHelp">
        <source>Of pages and e-mails. What people wrote, such as titles of dashboards, stays as it is.</source>
        <oldsource>More languages come in a later release.</oldsource>
        <translation>Für Seiten und E-Mails. Was Personen geschrieben haben, etwa Titel von Dashboards, bleibt unverändert.</translation>
    </message>
    <message id="preferences.save">
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message id="preferences.saved">
        <source>Preferences saved</source>
        <translation>Einstellungen gespeichert</translation>
    </message>
    <message id="password.old">
        <source>Present password</source>
        <translation>Aktuelles Passwort</translation>
    </message>
    <message id="password.new">
        <source>New password</source>
        <translation>Neues Passwort</translation>
    </message>
    <message id="password.help">
        <source>Your other sessions end when the password changes.</source>
        <translation>Ihre anderen Sitzungen enden, wenn sich das Passwort ändert.</translation>
    </message>
    <message id="password.change">
        <source>Change password</source>
        <translation>Passwort ändern</translation>
    </message>
    <message id="password.changed">
        <source>Password changed</source>
        <translation>Passwort geändert</translation>
    </message>
    <message id="password.wrongOld">
        <source>This is not your present password.</source>
        <translation>Das ist nicht Ihr aktuelles Passwort.</translation>
    </message>
    <message id="sessions.device">
        <source>Device</source>
        <translation>Gerät</translation>
    </message>
    <message id="sessions.browserOn">
        <source>%1 on %2</source>
        <translation>%1 unter %2</translation>
    </message>
    <message id="sessions.unknownDevice">
        <source>Unknown device</source>
        <translation>Unbekanntes Gerät</translation>
    </message>
    <message id="sessions.this">
        <source>This one</source>
        <translation>Diese</translation>
    </message>
    <message id="sessions.address">
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message id="sessions.seen">
        <source>Seen</source>
        <translation>Zuletzt aktiv</translation>
    </message>
    <message id="sessions.created">
        <source>Signed in</source>
        <translation>Angemeldet</translation>
    </message>
    <message id="sessions.end">
        <source>End session</source>
        <translation>Sitzung beenden</translation>
    </message>
    <message id="sessions.endTitle">
        <source>End the session of %1</source>
        <translation>Sitzung von %1 beenden</translation>
    </message>
    <message id="sessions.endAllTitle" numerus="yes">
        <source>End %n other sessions</source>
        <translation>
            <numerusform>%n andere Sitzung beenden</numerusform>
            <numerusform>%n andere Sitzungen beenden</numerusform>
        </translation>
        <extra-one>End %n other session</extra-one>
        <extra-other>End %n other sessions</extra-other>
    </message>
    <message id="sessions.endEffect">
        <source>Whoever uses it must sign in again.</source>
        <translation>Wer sie verwendet, muss sich erneut anmelden.</translation>
    </message>
    <message id="sessions.endOthers">
        <source>End all others…</source>
        <translation>Alle anderen beenden…</translation>
    </message>
    <message id="import.source">
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message id="import.file">
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message id="import.fileHelp">
        <source>JSON or YAML, classic or schema v2. Or drop a file on this page.</source>
        <translation>JSON oder YAML, klassisch oder Schema v2. Oder ziehen Sie eine Datei auf diese Seite.</translation>
    </message>
    <message id="import.paste">
        <source>Or paste the JSON of a dashboard</source>
        <translation>Oder fügen Sie das JSON eines Dashboards ein</translation>
    </message>
    <message id="import.notJson">
        <source>This is not JSON: %1</source>
        <translation>Das ist kein JSON: %1</translation>
    </message>
    <message id="import.notDashboard">
        <source>This is not a dashboard: it has neither panels nor a title.</source>
        <translation>Das ist kein Dashboard: Es hat weder Panels noch einen Titel.</translation>
    </message>
    <message id="import.unreadable">
        <source>This cannot be read: %1</source>
        <translation>Das kann nicht gelesen werden: %1</translation>
    </message>
    <message id="import.tooLarge">
        <source>The file is larger than 16 MiB.</source>
        <translation>Die Datei ist größer als 16 MiB.</translation>
    </message>
    <message id="import.report">
        <source>What will work</source>
        <translation>Was funktionieren wird</translation>
    </message>
    <message id="import.allFine" numerus="yes">
        <source>All %n panels and all that they use can be shown.</source>
        <translation>
            <numerusform>%n Panel und alles, was es verwendet, kann angezeigt werden.</numerusform>
            <numerusform>Alle %n Panels und alles, was sie verwenden, können angezeigt werden.</numerusform>
        </translation>
        <extra-one>The panel and all that it uses can be shown.</extra-one>
        <extra-other>All %n panels and all that they use can be shown.</extra-other>
    </message>
    <message id="import.panelsLost" numerus="yes">
        <source>%n of %1 panels cannot be drawn; their data is shown as a table.</source>
        <translation>
            <numerusform>%n von %1 Panels kann nicht gezeichnet werden; seine Daten werden als Tabelle angezeigt.</numerusform>
            <numerusform>%n von %1 Panels können nicht gezeichnet werden; ihre Daten werden als Tabelle angezeigt.</numerusform>
        </translation>
        <extra-one>%n of %1 panels cannot be drawn; its data is shown as a table.</extra-one>
        <extra-other>%n of %1 panels cannot be drawn; their data is shown as a table.</extra-other>
    </message>
    <message id="import.partsLost">
        <source>All panels can be drawn, but some parts that they use are left out.</source>
        <translation>Alle Panels können gezeichnet werden, aber manches, was sie verwenden, wird ausgelassen.</translation>
    </message>
    <message id="import.panels">
        <source>Panels</source>
        <translation>Panels</translation>
    </message>
    <message id="import.datasources">
        <source>Data sources</source>
        <translation>Datenquellen</translation>
    </message>
    <message id="import.variables">
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message id="import.transformations">
        <source>Transformations</source>
        <translation>Transformationen</translation>
    </message>
    <message id="import.unsupported">
        <source>not supported</source>
        <translation>nicht unterstützt</translation>
    </message>
    <message id="import.target">
        <source>Where it goes</source>
        <translation>Ziel</translation>
    </message>
    <message id="import.title">
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message id="import.choose">
        <source>Choose a data source</source>
        <translation>Datenquelle wählen</translation>
    </message>
    <message id="import.noSource">
        <source>No data source of the kind %1</source>
        <translation>Keine Datenquelle der Art %1</translation>
    </message>
    <message id="import.sourceLacks" numerus="yes">
        <source>The data source “%1” is not here: %n panel(s) will show no data until another is chosen.</source>
        <translation>
            <numerusform>Die Datenquelle „%1“ gibt es hier nicht: %n Panel zeigt keine Daten, bis eine andere gewählt ist.</numerusform>
            <numerusform>Die Datenquelle „%1“ gibt es hier nicht: %n Panels zeigen keine Daten, bis eine andere gewählt ist.</numerusform>
        </translation>
        <extra-one>The data source “%1” is not here: %n panel will show no data until another is chosen.</extra-one>
        <extra-other>The data source “%1” is not here: %n panels will show no data until another is chosen.</extra-other>
    </message>
    <message id="import.encoding">
        <source>The encoding of the file is a code page such as Windows-1252, and it does not tell which. Save it as UTF-8.</source>
        <translation>Die Datei ist in einer Codepage wie Windows-1252 kodiert und verrät nicht, in welcher. Speichern Sie sie als UTF-8.</translation>
    </message>
    <message id="import.inputMissing">
        <source>Choose a value for %1 first.</source>
        <translation>Wählen Sie zuerst einen Wert für %1.</translation>
    </message>
    <message id="import.overwrite">
        <source>Replace the dashboard that is there</source>
        <translation>Das vorhandene Dashboard ersetzen</translation>
    </message>
    <message id="import.run">
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message id="import.done">
        <source>Imported %1</source>
        <translation>%1 importiert</translation>
    </message>
    <message id="import.failed">
        <source>Not imported.</source>
        <translation>Nicht importiert.</translation>
    </message>
    <message id="explore.notPermitted">
        <source>Asking data sources freely needs the role Editor. An administrator can grant it.</source>
        <translation>Für freie Abfragen an Datenquellen ist die Rolle Bearbeiter nötig. Ein Administrator kann sie vergeben.</translation>
    </message>
    <message id="explore.source">
        <source>Data source</source>
        <translation>Datenquelle</translation>
    </message>
    <message id="explore.range">
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message id="explore.custom">
        <source>Own range</source>
        <translation>Eigener Zeitraum</translation>
    </message>
    <message id="explore.rangeExpected">
        <source>Expected a time like now-6h before the end.</source>
        <translation>Erwartet wird eine Zeit wie now-6h, die vor dem Ende liegt.</translation>
    </message>
    <message id="explore.zoomOut">
        <source>Zoom out</source>
        <translation>Herauszoomen</translation>
    </message>
    <message id="explore.query">
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message id="explore.run">
        <source>Run</source>
        <translation>Ausführen</translation>
    </message>
    <message id="explore.answer">
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message id="explore.view">
        <source>Show as</source>
        <translation>Anzeigen als</translation>
    </message>
    <message id="explore.graph">
        <source>Graph</source>
        <translation>Diagramm</translation>
    </message>
    <message id="explore.table">
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message id="explore.answered" numerus="yes">
        <source>%n series</source>
        <translation>
            <numerusform>%n Serie</numerusform>
            <numerusform>%n Serien</numerusform>
        </translation>
        <extra-one>%n series</extra-one>
        <extra-other>%n series</extra-other>
    </message>
    <message id="explore.ask">
        <source>Ask a data source</source>
        <translation>Eine Datenquelle abfragen</translation>
    </message>
    <message id="explore.askDo">
        <source>Type a query and run it.</source>
        <translation>Geben Sie eine Abfrage ein und führen Sie sie aus.</translation>
    </message>
    <message id="explore.nothing">
        <source>No data in this range</source>
        <translation>Keine Daten in diesem Zeitraum</translation>
    </message>
    <message id="explore.nothingDo">
        <source>The query was answered, but without values. Choose a longer range or other labels.</source>
        <translation>Die Abfrage wurde beantwortet, aber ohne Werte. Wählen Sie einen längeren Zeitraum oder andere Labels.</translation>
    </message>
    <message id="explore.addToDashboard">
        <source>Add to dashboard</source>
        <translation>Zu Dashboard hinzufügen</translation>
    </message>
    <message id="explore.bars">
        <source>Bars</source>
        <translation>Balken</translation>
    </message>
    <message id="explore.chooseDashboard">
        <source>Choose a dashboard.</source>
        <translation>Wählen Sie ein Dashboard.</translation>
    </message>
    <message id="explore.closeThisPane">
        <source>Close this pane</source>
        <translation>Diesen Bereich schließen</translation>
    </message>
    <message id="explore.comment">
        <source>Comment</source>
        <translation>Kommentar</translation>
    </message>
    <message id="explore.copyFixed">
        <source>Copy link with fixed time</source>
        <translation>Link mit fester Zeit kopieren</translation>
    </message>
    <message id="explore.copyLink">
        <source>Copy link</source>
        <translation>Link kopieren</translation>
    </message>
    <message id="explore.copyShortFixed">
        <source>Copy short link with fixed time</source>
        <translation>Kurzlink mit fester Zeit kopieren</translation>
    </message>
    <message id="explore.copyShortLink">
        <source>Copy short link</source>
        <translation>Kurzlink kopieren</translation>
    </message>
    <message id="explore.dashboard">
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message id="explore.delete">
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message id="explore.findInLines">
        <source>Find in lines</source>
        <translation>In Zeilen suchen</translation>
    </message>
    <message id="explore.history">
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message id="explore.leftPane">
        <source>Left pane</source>
        <translation>Linker Bereich</translation>
    </message>
    <message id="explore.levelAndLabels">
        <source>Level and labels</source>
        <translation>Level und Labels</translation>
    </message>
    <message id="explore.linesOverTime">
        <source>Lines over time</source>
        <translation>Zeilen im Zeitverlauf</translation>
    </message>
    <message id="explore.linesShown">
        <source>Lines: %1 of %2</source>
        <translation>Zeilen: %1 von %2</translation>
    </message>
    <message id="explore.linkBroken">
        <source>The link is incomplete.</source>
        <translation>Der Link ist unvollständig.</translation>
    </message>
    <message id="explore.linkCopied">
        <source>Link copied</source>
        <translation>Link kopiert</translation>
    </message>
    <message id="explore.linkExpected">
        <source>Expected JSON in its parameter “%1”.</source>
        <translation>In seinem Parameter „%1“ wird JSON erwartet.</translation>
    </message>
    <message id="explore.newDashboard">
        <source>New dashboard</source>
        <translation>Neues Dashboard</translation>
    </message>
    <message id="explore.newer">
        <source>Newer</source>
        <translation>Neuere</translation>
    </message>
    <message id="explore.noQueriesFound">
        <source>No queries found</source>
        <translation>Keine Abfragen gefunden</translation>
    </message>
    <message id="explore.off">
        <source>Off</source>
        <translation>Aus</translation>
    </message>
    <message id="explore.older">
        <source>Older</source>
        <translation>Ältere</translation>
    </message>
    <message id="explore.olderLines">
        <source>Older lines</source>
        <translation>Ältere Zeilen</translation>
    </message>
    <message id="explore.openInEditor">
        <source>Open in the editor</source>
        <translation>Im Editor öffnen</translation>
    </message>
    <message id="explore.points">
        <source>Points</source>
        <translation>Punkte</translation>
    </message>
    <message id="explore.queries">
        <source>Queries</source>
        <translation>Abfragen</translation>
    </message>
    <message id="explore.refresh">
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message id="explore.rightPane">
        <source>Right pane</source>
        <translation>Rechter Bereich</translation>
    </message>
    <message id="explore.sameTimeRange">
        <source>Same time range</source>
        <translation>Gleicher Zeitraum</translation>
    </message>
    <message id="explore.search">
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
    <message id="explore.share">
        <source>Share</source>
        <translation>Teilen</translation>
    </message>
    <message id="explore.split">
        <source>Split</source>
        <translation>Zweiteilen</translation>
    </message>
    <message id="explore.stacked">
        <source>Stacked</source>
        <translation>Gestapelt</translation>
    </message>
    <message id="explore.starred">
        <source>Starred</source>
        <translation>Favoriten</translation>
    </message>
    <message id="explore.starredOnly">
        <source>Starred only</source>
        <translation>Nur Favoriten</translation>
    </message>
    <message id="explore.style">
        <source>Style</source>
        <translation>Stil</translation>
    </message>
    <message id="explore.title">
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message id="explore.wrapLines">
        <source>Wrap lines</source>
        <translation>Zeilen umbrechen</translation>
    </message>
    <message id="option.absolute">
        <source>Absolute</source>
        <translation>Absolut</translation>
    </message>
    <message id="option.addConnection">
        <source>Add connection</source>
        <translation>Verbindung hinzufügen</translation>
    </message>
    <message id="option.addElement">
        <source>Add element</source>
        <translation>Element hinzufügen</translation>
    </message>
    <message id="option.addFieldFrom">
        <source>Add field from calculation</source>
        <translation>Feld aus Berechnung hinzufügen</translation>
    </message>
    <message id="option.addLayer">
        <source>Add layer</source>
        <translation>Ebene hinzufügen</translation>
    </message>
    <message id="option.addLink">
        <source>Add link</source>
        <translation>Link hinzufügen</translation>
    </message>
    <message id="option.addMapping">
        <source>Add mapping</source>
        <translation>Zuordnung hinzufügen</translation>
    </message>
    <message id="option.addOverride">
        <source>Add override</source>
        <translation>Überschreibung hinzufügen</translation>
    </message>
    <message id="option.addProperty">
        <source>Add property</source>
        <translation>Eigenschaft hinzufügen</translation>
    </message>
    <message id="option.addSeries">
        <source>Add series</source>
        <translation>Serie hinzufügen</translation>
    </message>
    <message id="option.addThreshold">
        <source>Add threshold</source>
        <translation>Schwellenwert hinzufügen</translation>
    </message>
    <message id="option.addTransformation">
        <source>Add transformation</source>
        <translation>Transformation hinzufügen</translation>
    </message>
    <message id="option.africa">
        <source>Africa</source>
        <translation>Afrika</translation>
    </message>
    <message id="option.after">
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message id="option.alignment">
        <source>Alignment</source>
        <translation>Ausrichtung</translation>
    </message>
    <message id="option.allConditions">
        <source>All conditions</source>
        <translation>Alle Bedingungen</translation>
    </message>
    <message id="option.allNull">
        <source>All null</source>
        <translation>Alle leer (null)</translation>
    </message>
    <message id="option.allSeries">
        <source>All series</source>
        <translation>Alle Serien</translation>
    </message>
    <message id="option.allZero">
        <source>All zero</source>
        <translation>Alle 0</translation>
    </message>
    <message id="option.always">
        <source>Always</source>
        <translation>Immer</translation>
    </message>
    <message id="option.anyCondition">
        <source>Any condition</source>
        <translation>Eine der Bedingungen</translation>
    </message>
    <message id="option.arcs">
        <source>Arcs</source>
        <translation>Bögen</translation>
    </message>
    <message id="option.areas">
        <source>Areas</source>
        <translation>Flächen</translation>
    </message>
    <message id="option.arrow">
        <source>Arrow</source>
        <translation>Pfeil</translation>
    </message>
    <message id="option.asJson">
        <source>As JSON</source>
        <translation>Als JSON</translation>
    </message>
    <message id="option.asLabels">
        <source>As labels</source>
        <translation>Als Labels</translation>
    </message>
    <message id="option.asTable">
        <source>As table</source>
        <translation>Als Tabelle</translation>
    </message>
    <message id="option.australia">
        <source>Australia</source>
        <translation>Australien</translation>
    </message>
    <message id="option.auto">
        <source>Auto</source>
        <translation>Auto</translation>
    </message>
    <message id="option.axis">
        <source>Axis</source>
        <translation>Achse</translation>
    </message>
    <message id="option.axisLabel">
        <source>Axis label</source>
        <translation>Achsenbeschriftung</translation>
    </message>
    <message id="option.axisPlacement">
        <source>Axis placement</source>
        <translation>Position der Achse</translation>
    </message>
    <message id="option.axisWidth">
        <source>Axis width</source>
        <translation>Breite der Achse</translation>
    </message>
    <message id="option.background">
        <source>Background</source>
        <translation>Hintergrund</translation>
    </message>
    <message id="option.barWidth">
        <source>Bar width</source>
        <translation>Balkenbreite</translation>
    </message>
    <message id="option.base">
        <source>Base</source>
        <translation>Basis</translation>
    </message>
    <message id="option.before">
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message id="option.beforeAndAfter">
        <source>Before and after</source>
        <translation>Vorher und nachher</translation>
    </message>
    <message id="option.belowZero">
        <source>Below zero</source>
        <translation>Unter der Nulllinie</translation>
    </message>
    <message id="option.blueYellowRed">
        <source>Blue, yellow, red</source>
        <translation>Blau, Gelb, Rot</translation>
    </message>
    <message id="option.blues">
        <source>Blues</source>
        <translation>Blautöne</translation>
    </message>
    <message id="option.boolean">
        <source>Boolean</source>
        <translation>Wahrheitswert</translation>
    </message>
    <message id="option.borderColour">
        <source>Border colour</source>
        <translation>Rahmenfarbe</translation>
    </message>
    <message id="option.borderWidth">
        <source>Border width</source>
        <translation>Rahmenbreite</translation>
    </message>
    <message id="option.bottom">
        <source>Bottom</source>
        <translation>Unten</translation>
    </message>
    <message id="option.boundsExpected">
        <source>Expected a number from %1 to %2.</source>
        <translation>Erwartet wird eine Zahl von %1 bis %2.</translation>
    </message>
    <message id="option.bucketCount">
        <source>Bucket count</source>
        <translation>Anzahl der Buckets</translation>
    </message>
    <message id="option.bucketOffset">
        <source>Bucket offset</source>
        <translation>Versatz der Buckets</translation>
    </message>
    <message id="option.bucketSize">
        <source>Bucket size</source>
        <translation>Größe der Buckets</translation>
    </message>
    <message id="option.buckets">
        <source>Buckets</source>
        <translation>Buckets</translation>
    </message>
    <message id="option.calculateFromData">
        <source>Calculate from data</source>
        <translation>Aus den Daten berechnen</translation>
    </message>
    <message id="option.calculation">
        <source>Calculation</source>
        <translation>Berechnung</translation>
    </message>
    <message id="option.calculations">
        <source>Calculations</source>
        <translation>Berechnungen</translation>
    </message>
    <message id="option.candles">
        <source>Candles</source>
        <translation>Kerzen</translation>
    </message>
    <message id="option.cellType">
        <source>Cell type</source>
        <translation>Zellentyp</translation>
    </message>
    <message id="option.cells">
        <source>Cells</source>
        <translation>Zellen</translation>
    </message>
    <message id="option.centre">
        <source>Centre</source>
        <translation>Mitte</translation>
    </message>
    <message id="option.changes">
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message id="option.circle">
        <source>Circle</source>
        <translation>Kreis</translation>
    </message>
    <message id="option.closeField">
        <source>Close field</source>
        <translation>Feld für den Schlusskurs</translation>
    </message>
    <message id="option.cloud">
        <source>Cloud</source>
        <translation>Wolke</translation>
    </message>
    <message id="option.code">
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message id="option.colour">
        <source>Colour</source>
        <translation>Farbe</translation>
    </message>
    <message id="option.colourByChange">
        <source>Colour by change</source>
        <translation>Farbe nach Änderung</translation>
    </message>
    <message id="option.colourField">
        <source>Colour field</source>
        <translation>Feld für die Farbe</translation>
    </message>
    <message id="option.colourMode">
        <source>Colour mode</source>
        <translation>Farbmodus</translation>
    </message>
    <message id="option.colourOfLeast">
        <source>Colour of the least value</source>
        <translation>Farbe des kleinsten Werts</translation>
    </message>
    <message id="option.colourScheme">
        <source>Colour scheme</source>
        <translation>Farbschema</translation>
    </message>
    <message id="option.colourWholeRow">
        <source>Colour the whole row</source>
        <translation>Ganze Zeile einfärben</translation>
    </message>
    <message id="option.colouredBackground">
        <source>Coloured background</source>
        <translation>Farbiger Hintergrund</translation>
    </message>
    <message id="option.colouredText">
        <source>Coloured text</source>
        <translation>Farbiger Text</translation>
    </message>
    <message id="option.colours">
        <source>Colours</source>
        <translation>Farben</translation>
    </message>
    <message id="option.columnFilter">
        <source>Column filter</source>
        <translation>Spaltenfilter</translation>
    </message>
    <message id="option.columnWidth">
        <source>Column width</source>
        <translation>Spaltenbreite</translation>
    </message>
    <message id="option.combineSeries">
        <source>Combine series</source>
        <translation>Serien kombinieren</translation>
    </message>
    <message id="option.concatenateFields">
        <source>Concatenate fields</source>
        <translation>Felder aneinanderfügen</translation>
    </message>
    <message id="option.connectNullValues">
        <source>Connect null values</source>
        <translation>Lücken verbinden</translation>
    </message>
    <message id="option.connections">
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message id="option.constant">
        <source>Constant</source>
        <translation>Konstante</translation>
    </message>
    <message id="option.contains">
        <source>contains</source>
        <translation>enthält</translation>
    </message>
    <message id="option.content">
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message id="option.convertFieldType">
        <source>Convert field type</source>
        <translation>Feldtyp umwandeln</translation>
    </message>
    <message id="option.coordinates">
        <source>Coordinates</source>
        <translation>Koordinaten</translation>
    </message>
    <message id="option.countries">
        <source>Countries</source>
        <translation>Länder</translation>
    </message>
    <message id="option.cross">
        <source>Cross</source>
        <translation>Kreuz</translation>
    </message>
    <message id="option.cumulative">
        <source>Cumulative</source>
        <translation>Kumulativ</translation>
    </message>
    <message id="option.dashed">
        <source>Dashed</source>
        <translation>Gestrichelt</translation>
    </message>
    <message id="option.dashedAndAreas">
        <source>Dashed and areas</source>
        <translation>Gestrichelt und Flächen</translation>
    </message>
    <message id="option.dataLinks">
        <source>Data links</source>
        <translation>Datenlinks</translation>
    </message>
    <message id="option.decimals">
        <source>Decimals</source>
        <translation>Nachkommastellen</translation>
    </message>
    <message id="option.decimalsOfAxis">
        <source>Decimals of the axis</source>
        <translation>Nachkommastellen der Achse</translation>
    </message>
    <message id="option.degree">
        <source>Degree</source>
        <translation>Grad</translation>
    </message>
    <message id="option.description">
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message id="option.difference">
        <source>Difference</source>
        <translation>Differenz</translation>
    </message>
    <message id="option.differenceInPercent">
        <source>Difference in percent</source>
        <translation>Differenz in Prozent</translation>
    </message>
    <message id="option.direction">
        <source>Direction</source>
        <translation>Richtung</translation>
    </message>
    <message id="option.display">
        <source>Display</source>
        <translation>Darstellung</translation>
    </message>
    <message id="option.displayName">
        <source>Display name</source>
        <translation>Anzeigename</translation>
    </message>
    <message id="option.displayText">
        <source>Display text</source>
        <translation>Anzeigetext</translation>
    </message>
    <message id="option.distance">
        <source>Distance</source>
        <translation>Abstand</translation>
    </message>
    <message id="option.distinctValues">
        <source>Distinct values</source>
        <translation>Verschiedene Werte</translation>
    </message>
    <message id="option.diverging">
        <source>Diverging</source>
        <translation>Divergierend</translation>
    </message>
    <message id="option.doesNotContain">
        <source>does not contain</source>
        <translation>enthält nicht</translation>
    </message>
    <message id="option.donut">
        <source>Donut</source>
        <translation>Ring</translation>
    </message>
    <message id="option.dotted">
        <source>Dotted</source>
        <translation>Gepunktet</translation>
    </message>
    <message id="option.drawOtherFields">
        <source>Draw other fields</source>
        <translation>Andere Felder zeichnen</translation>
    </message>
    <message id="option.eastAsia">
        <source>East Asia</source>
        <translation>Ostasien</translation>
    </message>
    <message id="option.elements">
        <source>Elements</source>
        <translation>Elemente</translation>
    </message>
    <message id="option.ellipse">
        <source>Ellipse</source>
        <translation>Ellipse</translation>
    </message>
    <message id="option.error">
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message id="option.europe">
        <source>Europe</source>
        <translation>Europa</translation>
    </message>
    <message id="option.exclude">
        <source>Exclude</source>
        <translation>Ausschließen</translation>
    </message>
    <message id="option.exponent">
        <source>Exponent</source>
        <translation>Exponent</translation>
    </message>
    <message id="option.exponential">
        <source>Exponential</source>
        <translation>Exponentiell</translation>
    </message>
    <message id="option.extractFields">
        <source>Extract fields</source>
        <translation>Felder extrahieren</translation>
    </message>
    <message id="option.falling">
        <source>Falling</source>
        <translation>Fallend</translation>
    </message>
    <message id="option.fieldsBy">
        <source>Fields by</source>
        <translation>Felder nach</translation>
    </message>
    <message id="option.fillDownTo">
        <source>Fill down to</source>
        <translation>Füllen bis hinab zu</translation>
    </message>
    <message id="option.fillOpacity">
        <source>Fill opacity</source>
        <translation>Deckkraft der Füllung</translation>
    </message>
    <message id="option.filterByQuery">
        <source>Filter by query</source>
        <translation>Nach Abfrage filtern</translation>
    </message>
    <message id="option.filterFieldsBy">
        <source>Filter fields by name</source>
        <translation>Felder nach Name filtern</translation>
    </message>
    <message id="option.filterRowsBy">
        <source>Filter rows by value</source>
        <translation>Zeilen nach Wert filtern</translation>
    </message>
    <message id="option.findOption">
        <source>Find an option</source>
        <translation>Option suchen</translation>
    </message>
    <message id="option.firing">
        <source>Firing</source>
        <translation>Ausgelöst</translation>
    </message>
    <message id="option.first">
        <source>First</source>
        <translation>Erster</translation>
    </message>
    <message id="option.firstRows">
        <source>At most the first 100 rows are shown.</source>
        <translation>Höchstens die ersten 100 Zeilen werden angezeigt.</translation>
    </message>
    <message id="option.firstValue">
        <source>First value</source>
        <translation>Erster Wert</translation>
    </message>
    <message id="option.fitToData">
        <source>Fit to data</source>
        <translation>An die Daten anpassen</translation>
    </message>
    <message id="option.formatText">
        <source>Format text</source>
        <translation>Text formatieren</translation>
    </message>
    <message id="option.formatTime">
        <source>Format time</source>
        <translation>Zeit formatieren</translation>
    </message>
    <message id="option.forward">
        <source>Forward</source>
        <translation>Vorwärts</translation>
    </message>
    <message id="option.frame">
        <source>Frame</source>
        <translation>Frame</translation>
    </message>
    <message id="option.framePerSeries">
        <source>A frame per series</source>
        <translation>Ein Frame je Serie</translation>
    </message>
    <message id="option.from">
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message id="option.fromThresholds">
        <source>From thresholds</source>
        <translation>Nach Schwellenwerten</translation>
    </message>
    <message id="option.gaugeStyle">
        <source>Gauge style</source>
        <translation>Stil der Messuhr</translation>
    </message>
    <message id="option.geohash">
        <source>Geohash</source>
        <translation>Geohash</translation>
    </message>
    <message id="option.gradient">
        <source>Gradient</source>
        <translation>Farbverlauf</translation>
    </message>
    <message id="option.graph">
        <source>Graph</source>
        <translation>Diagramm</translation>
    </message>
    <message id="option.graphStyles">
        <source>Graph styles</source>
        <translation>Diagrammstile</translation>
    </message>
    <message id="option.greatestSize">
        <source>Greatest size</source>
        <translation>Maximale Größe</translation>
    </message>
    <message id="option.greenYellowRed">
        <source>Green, yellow, red</source>
        <translation>Grün, Gelb, Rot</translation>
    </message>
    <message id="option.greens">
        <source>Greens</source>
        <translation>Grüntöne</translation>
    </message>
    <message id="option.grid">
        <source>Grid</source>
        <translation>Raster</translation>
    </message>
    <message id="option.gridLines">
        <source>Grid lines</source>
        <translation>Rasterlinien</translation>
    </message>
    <message id="option.groupToNested">
        <source>Group to nested tables</source>
        <translation>Zu verschachtelten Tabellen gruppieren</translation>
    </message>
    <message id="option.groupWidth">
        <source>Group width</source>
        <translation>Gruppenbreite</translation>
    </message>
    <message id="option.groupingLabels">
        <source>Grouping labels</source>
        <translation>Labels zum Gruppieren</translation>
    </message>
    <message id="option.groupingToMatrix">
        <source>Grouping to matrix</source>
        <translation>Zur Matrix gruppieren</translation>
    </message>
    <message id="option.headings">
        <source>Headings</source>
        <translation>Überschriften</translation>
    </message>
    <message id="option.height">
        <source>Height</source>
        <translation>Höhe</translation>
    </message>
    <message id="option.hideFrom">
        <source>Hide from</source>
        <translation>Ausblenden ab</translation>
    </message>
    <message id="option.hideInDrawing">
        <source>Hide in the drawing</source>
        <translation>Im Diagramm ausblenden</translation>
    </message>
    <message id="option.hideInLegend">
        <source>Hide in the legend</source>
        <translation>In der Legende ausblenden</translation>
    </message>
    <message id="option.hideInTable">
        <source>Hide in the table</source>
        <translation>In der Tabelle ausblenden</translation>
    </message>
    <message id="option.hideInTooltip">
        <source>Hide in the tooltip</source>
        <translation>Im Tooltip ausblenden</translation>
    </message>
    <message id="option.hideTimeInfo">
        <source>Hide time info</source>
        <translation>Zeitangabe ausblenden</translation>
    </message>
    <message id="option.hideUpTo">
        <source>Hide up to</source>
        <translation>Ausblenden bis</translation>
    </message>
    <message id="option.highField">
        <source>High field</source>
        <translation>Feld für den Höchstkurs</translation>
    </message>
    <message id="option.horizontal">
        <source>Horizontal</source>
        <translation>Horizontal</translation>
    </message>
    <message id="option.html">
        <source>HTML</source>
        <translation>HTML</translation>
    </message>
    <message id="option.hue">
        <source>Hue</source>
        <translation>Farbton</translation>
    </message>
    <message id="option.ignored">
        <source>Ignored</source>
        <translation>Ignoriert</translation>
    </message>
    <message id="option.image">
        <source>Image</source>
        <translation>Bild</translation>
    </message>
    <message id="option.importance">
        <source>Importance</source>
        <translation>Wichtigkeit</translation>
    </message>
    <message id="option.include">
        <source>Include</source>
        <translation>Einschließen</translation>
    </message>
    <message id="option.increase">
        <source>Increase</source>
        <translation>Zunahme</translation>
    </message>
    <message id="option.inner">
        <source>Inner</source>
        <translation>Inner Join</translation>
    </message>
    <message id="option.interpolation">
        <source>Interpolation</source>
        <translation>Interpolation</translation>
    </message>
    <message id="option.isNotNull">
        <source>is not null</source>
        <translation>ist nicht leer (null)</translation>
    </message>
    <message id="option.isNull">
        <source>is null</source>
        <translation>ist leer (null)</translation>
    </message>
    <message id="option.itIsFirst">
        <source>It is the first.</source>
        <translation>Steht schon am Anfang.</translation>
    </message>
    <message id="option.itIsLast">
        <source>It is the last.</source>
        <translation>Steht schon am Ende.</translation>
    </message>
    <message id="option.joinByField">
        <source>Join by field</source>
        <translation>Nach Feld verknüpfen</translation>
    </message>
    <message id="option.joinByLabels">
        <source>Join by labels</source>
        <translation>Nach Labels verknüpfen</translation>
    </message>
    <message id="option.keepFields">
        <source>Keep fields</source>
        <translation>Felder behalten</translation>
    </message>
    <message id="option.keepTime">
        <source>Keep time</source>
        <translation>Zeit behalten</translation>
    </message>
    <message id="option.keepTimeRange">
        <source>Keep the time range</source>
        <translation>Zeitraum beibehalten</translation>
    </message>
    <message id="option.keepVariables">
        <source>Keep the variables</source>
        <translation>Variablen beibehalten</translation>
    </message>
    <message id="option.keysAndValues">
        <source>Keys and values</source>
        <translation>Schlüssel und Werte</translation>
    </message>
    <message id="option.kindOfPanel">
        <source>Kind of panel</source>
        <translation>Art des Panels</translation>
    </message>
    <message id="option.label">
        <source>Label</source>
        <translation>Label</translation>
    </message>
    <message id="option.labelThatNames">
        <source>Label that names values</source>
        <translation>Label, das die Werte benennt</translation>
    </message>
    <message id="option.labelsToFields">
        <source>Labels to fields</source>
        <translation>Labels zu Feldern</translation>
    </message>
    <message id="option.large">
        <source>Large</source>
        <translation>Groß</translation>
    </message>
    <message id="option.last">
        <source>Last</source>
        <translation>Letzter</translation>
    </message>
    <message id="option.lastValue">
        <source>Last value</source>
        <translation>Letzter Wert</translation>
    </message>
    <message id="option.latitude">
        <source>Latitude</source>
        <translation>Breitengrad</translation>
    </message>
    <message id="option.layers">
        <source>Layers</source>
        <translation>Ebenen</translation>
    </message>
    <message id="option.layout">
        <source>Layout</source>
        <translation>Layout</translation>
    </message>
    <message id="option.leastColumnWidth">
        <source>Least column width</source>
        <translation>Mindestbreite der Spalten</translation>
    </message>
    <message id="option.leastSize">
        <source>Least size</source>
        <translation>Minimale Größe</translation>
    </message>
    <message id="option.left">
        <source>Left</source>
        <translation>Links</translation>
    </message>
    <message id="option.leftOperand">
        <source>Left operand</source>
        <translation>Linker Operand</translation>
    </message>
    <message id="option.legendMode">
        <source>Legend mode</source>
        <translation>Art der Legende</translation>
    </message>
    <message id="option.legendOrder">
        <source>Order legend by</source>
        <translation>Legende sortieren nach</translation>
    </message>
    <message id="option.legendPlacement">
        <source>Legend placement</source>
        <translation>Position der Legende</translation>
    </message>
    <message id="option.legendValues">
        <source>Legend values</source>
        <translation>Werte in der Legende</translation>
    </message>
    <message id="option.legendWidth">
        <source>Legend width</source>
        <translation>Breite der Legende</translation>
    </message>
    <message id="option.lineStyle">
        <source>Line style</source>
        <translation>Linienstil</translation>
    </message>
    <message id="option.lineWidth">
        <source>Line width</source>
        <translation>Linienbreite</translation>
    </message>
    <message id="option.linear">
        <source>Linear</source>
        <translation>Linear</translation>
    </message>
    <message id="option.linesAndAreas">
        <source>Lines and areas</source>
        <translation>Linien und Flächen</translation>
    </message>
    <message id="option.links">
        <source>Links</source>
        <translation>Links</translation>
    </message>
    <message id="option.list">
        <source>List</source>
        <translation>Liste</translation>
    </message>
    <message id="option.listOfNames">
        <source>List of names</source>
        <translation>Liste von Namen</translation>
    </message>
    <message id="option.location">
        <source>Location</source>
        <translation>Ort</translation>
    </message>
    <message id="option.logarithmic">
        <source>Logarithmic</source>
        <translation>Logarithmisch</translation>
    </message>
    <message id="option.long">
        <source>Long</source>
        <translation>Lang</translation>
    </message>
    <message id="option.longitude">
        <source>Longitude</source>
        <translation>Längengrad</translation>
    </message>
    <message id="option.lookUpPlaces">
        <source>Look up places</source>
        <translation>Orte nachschlagen</translation>
    </message>
    <message id="option.lowField">
        <source>Low field</source>
        <translation>Feld für den Tiefstkurs</translation>
    </message>
    <message id="option.magma">
        <source>Magma</source>
        <translation>Magma</translation>
    </message>
    <message id="option.manual">
        <source>Manual</source>
        <translation>Manuell</translation>
    </message>
    <message id="option.map">
        <source>Map</source>
        <translation>Karte</translation>
    </message>
    <message id="option.mappings">
        <source>Mappings</source>
        <translation>Zuordnungen</translation>
    </message>
    <message id="option.markdown">
        <source>Markdown</source>
        <translation>Markdown</translation>
    </message>
    <message id="option.markers">
        <source>Markers</source>
        <translation>Markierungen</translation>
    </message>
    <message id="option.matches">
        <source>matches</source>
        <translation>passt auf</translation>
    </message>
    <message id="option.maxDataPoints">
        <source>Max data points</source>
        <translation>Max. Datenpunkte</translation>
    </message>
    <message id="option.mean">
        <source>Mean</source>
        <translation>Mittelwert</translation>
    </message>
    <message id="option.median">
        <source>Median</source>
        <translation>Median</translation>
    </message>
    <message id="option.medium">
        <source>Medium</source>
        <translation>Mittel</translation>
    </message>
    <message id="option.mergeEqualValues">
        <source>Merge equal values</source>
        <translation>Gleiche Werte zusammenführen</translation>
    </message>
    <message id="option.mergeSeriesAnd">
        <source>Merge series and tables</source>
        <translation>Serien und Tabellen zusammenführen</translation>
    </message>
    <message id="option.minAndMax">
        <source>Min and max per field</source>
        <translation>Min. und Max. je Feld</translation>
    </message>
    <message id="option.minInterval">
        <source>Min interval</source>
        <translation>Min. Intervall</translation>
    </message>
    <message id="option.mode">
        <source>Mode</source>
        <translation>Modus</translation>
    </message>
    <message id="option.mostInRow">
        <source>Most in a row</source>
        <translation>Höchstzahl je Zeile</translation>
    </message>
    <message id="option.moveDown">
        <source>Move %1 down</source>
        <translation>%1 nach unten</translation>
    </message>
    <message id="option.moveUp">
        <source>Move %1 up</source>
        <translation>%1 nach oben</translation>
    </message>
    <message id="option.movingWindow">
        <source>Moving window</source>
        <translation>Gleitendes Fenster</translation>
    </message>
    <message id="option.nameOfFirst">
        <source>Name of the first field</source>
        <translation>Name des ersten Felds</translation>
    </message>
    <message id="option.nameOfFrame">
        <source>Name of the frame</source>
        <translation>Name des Frames</translation>
    </message>
    <message id="option.nameOfOthers">
        <source>Name of the others</source>
        <translation>Name der übrigen</translation>
    </message>
    <message id="option.nameOfPlace">
        <source>Name of a place</source>
        <translation>Name eines Orts</translation>
    </message>
    <message id="option.never">
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message id="option.noData">
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
    <message id="option.noOptionFits">
        <source>No option fits.</source>
        <translation>Keine Option passt.</translation>
    </message>
    <message id="option.noValue">
        <source>No value</source>
        <translation>Kein Wert</translation>
    </message>
    <message id="option.normal">
        <source>Normal</source>
        <translation>Normal</translation>
    </message>
    <message id="option.northAmerica">
        <source>North America</source>
        <translation>Nordamerika</translation>
    </message>
    <message id="option.number">
        <source>Number</source>
        <translation>Zahl</translation>
    </message>
    <message id="option.oceania">
        <source>Oceania</source>
        <translation>Ozeanien</translation>
    </message>
    <message id="option.ofThisDashboard">
        <source>Of this dashboard only</source>
        <translation>Nur dieses Dashboards</translation>
    </message>
    <message id="option.oneSeries">
        <source>One series</source>
        <translation>Eine Serie</translation>
    </message>
    <message id="option.onlyChangedOptions">
        <source>Only changed options, %1</source>
        <translation>Nur geänderte Optionen, %1</translation>
    </message>
    <message id="option.onlyForQueries">
        <source>Only for queries</source>
        <translation>Nur für Abfragen</translation>
    </message>
    <message id="option.onlyInTimeRange">
        <source>Only in the time range</source>
        <translation>Nur im Zeitraum</translation>
    </message>
    <message id="option.opacity">
        <source>Opacity</source>
        <translation>Deckkraft</translation>
    </message>
    <message id="option.openField">
        <source>Open field</source>
        <translation>Feld für den Eröffnungskurs</translation>
    </message>
    <message id="option.openInNew">
        <source>Open in a new tab</source>
        <translation>In neuem Tab öffnen</translation>
    </message>
    <message id="option.optionsFromQuery">
        <source>Options from query results</source>
        <translation>Optionen aus Abfrageergebnissen</translation>
    </message>
    <message id="option.organizeFields">
        <source>Organize fields</source>
        <translation>Felder ordnen</translation>
    </message>
    <message id="option.orientation">
        <source>Orientation</source>
        <translation>Orientierung</translation>
    </message>
    <message id="option.outerOfTables">
        <source>Outer, of tables</source>
        <translation>Outer Join, für Tabellen</translation>
    </message>
    <message id="option.outerOfTime">
        <source>Outer, of time series</source>
        <translation>Outer Join, für Zeitreihen</translation>
    </message>
    <message id="option.override">
        <source>Override %1</source>
        <translation>Überschreibung %1</translation>
    </message>
    <message id="option.overrides">
        <source>Overrides</source>
        <translation>Überschreibungen</translation>
    </message>
    <message id="option.ownColour">
        <source>Own colour</source>
        <translation>Eigene Farbe</translation>
    </message>
    <message id="option.ownUnit">
        <source>Own unit</source>
        <translation>Eigene Einheit</translation>
    </message>
    <message id="option.pages">
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message id="option.palette">
        <source>Palette</source>
        <translation>Palette</translation>
    </message>
    <message id="option.paletteBySeries">
        <source>Palette by series name</source>
        <translation>Palette nach Serienname</translation>
    </message>
    <message id="option.paletteForColour">
        <source>Palette for colour blindness</source>
        <translation>Palette für Farbenblindheit</translation>
    </message>
    <message id="option.panel">
        <source>Panel</source>
        <translation>Panel</translation>
    </message>
    <message id="option.panelLinks">
        <source>Panel links</source>
        <translation>Panel-Links</translation>
    </message>
    <message id="option.panelOptions">
        <source>Panel options</source>
        <translation>Panel-Optionen</translation>
    </message>
    <message id="option.parallelogram">
        <source>Parallelogram</source>
        <translation>Parallelogramm</translation>
    </message>
    <message id="option.partitionByValues">
        <source>Partition by values</source>
        <translation>Nach Werten aufteilen</translation>
    </message>
    <message id="option.path">
        <source>Path</source>
        <translation>Pfad</translation>
    </message>
    <message id="option.pattern">
        <source>Pattern</source>
        <translation>Muster</translation>
    </message>
    <message id="option.pending">
        <source>Pending</source>
        <translation>Ausstehend</translation>
    </message>
    <message id="option.percentage">
        <source>Percentage</source>
        <translation>Prozent</translation>
    </message>
    <message id="option.pie">
        <source>Pie</source>
        <translation>Kreis</translation>
    </message>
    <message id="option.places">
        <source>Places</source>
        <translation>Orte</translation>
    </message>
    <message id="option.pointShape">
        <source>Point shape</source>
        <translation>Punktform</translation>
    </message>
    <message id="option.pointSize">
        <source>Point size</source>
        <translation>Punktgröße</translation>
    </message>
    <message id="option.polynomial">
        <source>Polynomial</source>
        <translation>Polynom</translation>
    </message>
    <message id="option.prepareTimeSeries">
        <source>Prepare time series</source>
        <translation>Zeitreihen vorbereiten</translation>
    </message>
    <message id="option.preview">
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message id="option.queryOptions">
        <source>Query options</source>
        <translation>Abfrageoptionen</translation>
    </message>
    <message id="option.radius">
        <source>Radius</source>
        <translation>Radius</translation>
    </message>
    <message id="option.recentlyViewed">
        <source>Recently viewed</source>
        <translation>Zuletzt angesehen</translation>
    </message>
    <message id="option.rectangle">
        <source>Rectangle</source>
        <translation>Rechteck</translation>
    </message>
    <message id="option.redYellowGreen">
        <source>Red, yellow, green</source>
        <translation>Rot, Gelb, Grün</translation>
    </message>
    <message id="option.reds">
        <source>Reds</source>
        <translation>Rottöne</translation>
    </message>
    <message id="option.reduce">
        <source>Reduce</source>
        <translation>Reduzieren</translation>
    </message>
    <message id="option.reduceEachRow">
        <source>Reduce each row</source>
        <translation>Jede Zeile reduzieren</translation>
    </message>
    <message id="option.reduceFields">
        <source>Reduce fields</source>
        <translation>Felder reduzieren</translation>
    </message>
    <message id="option.regression">
        <source>Regression</source>
        <translation>Regression</translation>
    </message>
    <message id="option.regularExpression">
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message id="option.relativeTime">
        <source>Relative time</source>
        <translation>Relative Zeit</translation>
    </message>
    <message id="option.remove">
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message id="option.renameByPattern">
        <source>Rename by pattern</source>
        <translation>Nach Muster umbenennen</translation>
    </message>
    <message id="option.renameTo">
        <source>Rename to</source>
        <translation>Umbenennen in</translation>
    </message>
    <message id="option.repeat">
        <source>Repeat</source>
        <translation>Wiederholen</translation>
    </message>
    <message id="option.repeatByVariable">
        <source>Repeat by variable</source>
        <translation>Nach Variable wiederholen</translation>
    </message>
    <message id="option.replaceAllFields">
        <source>Replace all fields</source>
        <translation>Alle Felder ersetzen</translation>
    </message>
    <message id="option.reset">
        <source>Reset %1</source>
        <translation>%1 zurücksetzen</translation>
    </message>
    <message id="option.reverse">
        <source>Reverse</source>
        <translation>Umgekehrt</translation>
    </message>
    <message id="option.right">
        <source>Right</source>
        <translation>Rechts</translation>
    </message>
    <message id="option.rightOperand">
        <source>Right operand</source>
        <translation>Rechter Operand</translation>
    </message>
    <message id="option.rising">
        <source>Rising</source>
        <translation>Steigend</translation>
    </message>
    <message id="option.rotation">
        <source>Rotation</source>
        <translation>Drehung</translation>
    </message>
    <message id="option.route">
        <source>Route</source>
        <translation>Route</translation>
    </message>
    <message id="option.rowHeight">
        <source>Row height</source>
        <translation>Zeilenhöhe</translation>
    </message>
    <message id="option.rowNumber">
        <source>Row number</source>
        <translation>Zeilennummer</translation>
    </message>
    <message id="option.rows">
        <source>Rows</source>
        <translation>Zeilen</translation>
    </message>
    <message id="option.rowsToFields">
        <source>Rows to fields</source>
        <translation>Zeilen zu Feldern</translation>
    </message>
    <message id="option.rule">
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message id="option.runQueries">
        <source>Run queries</source>
        <translation>Abfragen ausführen</translation>
    </message>
    <message id="option.scale">
        <source>Scale</source>
        <translation>Skala</translation>
    </message>
    <message id="option.secondUnitOfEdges">
        <source>Second unit of edges</source>
        <translation>Zweite Einheit der Kanten</translation>
    </message>
    <message id="option.secondUnitOfNodes">
        <source>Second unit of nodes</source>
        <translation>Zweite Einheit der Knoten</translation>
    </message>
    <message id="option.segments">
        <source>Segments</source>
        <translation>Segmente</translation>
    </message>
    <message id="option.sequential">
        <source>Sequential</source>
        <translation>Sequenziell</translation>
    </message>
    <message id="option.seriesMapping">
        <source>Series mapping</source>
        <translation>Zuordnung der Serien</translation>
    </message>
    <message id="option.seriesToRows">
        <source>Series to rows</source>
        <translation>Serien zu Zeilen</translation>
    </message>
    <message id="option.server">
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message id="option.shadesOfColour">
        <source>Shades of a colour</source>
        <translation>Abstufungen einer Farbe</translation>
    </message>
    <message id="option.shareOfAll">
        <source>Share of all rows</source>
        <translation>Anteil an allen Zeilen</translation>
    </message>
    <message id="option.showChangeIn">
        <source>Show change in percent</source>
        <translation>Änderung in Prozent anzeigen</translation>
    </message>
    <message id="option.showEveryRow">
        <source>Show every row</source>
        <translation>Jede Zeile anzeigen</translation>
    </message>
    <message id="option.showFooter">
        <source>Show footer</source>
        <translation>Fußzeile anzeigen</translation>
    </message>
    <message id="option.showHeader">
        <source>Show header</source>
        <translation>Kopfzeile anzeigen</translation>
    </message>
    <message id="option.showLegend">
        <source>Show legend</source>
        <translation>Legende anzeigen</translation>
    </message>
    <message id="option.showMore">
        <source>Show more</source>
        <translation>Mehr anzeigen</translation>
    </message>
    <message id="option.showPoints">
        <source>Show points</source>
        <translation>Punkte anzeigen</translation>
    </message>
    <message id="option.showThresholds">
        <source>Show thresholds</source>
        <translation>Schwellenwerte anzeigen</translation>
    </message>
    <message id="option.showUnfilledArea">
        <source>Show unfilled area</source>
        <translation>Ungefüllten Bereich anzeigen</translation>
    </message>
    <message id="option.showValues">
        <source>Show values</source>
        <translation>Werte anzeigen</translation>
    </message>
    <message id="option.sinceOpen">
        <source>Since open</source>
        <translation>Seit Eröffnung</translation>
    </message>
    <message id="option.sincePriorClose">
        <source>Since prior close</source>
        <translation>Seit vorigem Schluss</translation>
    </message>
    <message id="option.singleColour">
        <source>Single colour</source>
        <translation>Einzelne Farbe</translation>
    </message>
    <message id="option.size">
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message id="option.sizeField">
        <source>Size field</source>
        <translation>Feld für die Größe</translation>
    </message>
    <message id="option.sizeIn">
        <source>Size in</source>
        <translation>Größe in</translation>
    </message>
    <message id="option.sizeOfNames">
        <source>Size of names</source>
        <translation>Größe der Namen</translation>
    </message>
    <message id="option.sizeOfValues">
        <source>Size of values</source>
        <translation>Größe der Werte</translation>
    </message>
    <message id="option.small">
        <source>Small</source>
        <translation>Klein</translation>
    </message>
    <message id="option.smooth">
        <source>Smooth</source>
        <translation>Geglättet</translation>
    </message>
    <message id="option.smoothing">
        <source>Smoothing</source>
        <translation>Glättung</translation>
    </message>
    <message id="option.softMax">
        <source>Soft max</source>
        <translation>Weiches Max.</translation>
    </message>
    <message id="option.softMin">
        <source>Soft min</source>
        <translation>Weiches Min.</translation>
    </message>
    <message id="option.solid">
        <source>Solid</source>
        <translation>Durchgezogen</translation>
    </message>
    <message id="option.solidBackground">
        <source>Solid background</source>
        <translation>Einfarbiger Hintergrund</translation>
    </message>
    <message id="option.sortBy">
        <source>Sort by</source>
        <translation>Sortieren nach</translation>
    </message>
    <message id="option.southAmerica">
        <source>South America</source>
        <translation>Südamerika</translation>
    </message>
    <message id="option.southAsia">
        <source>South Asia</source>
        <translation>Südasien</translation>
    </message>
    <message id="option.southEastAsia">
        <source>Southeast Asia</source>
        <translation>Südostasien</translation>
    </message>
    <message id="option.sparkline">
        <source>Sparkline</source>
        <translation>Sparkline</translation>
    </message>
    <message id="option.spatialOperations">
        <source>Spatial operations</source>
        <translation>Räumliche Operationen</translation>
    </message>
    <message id="option.special">
        <source>Special</source>
        <translation>Sonderwert</translation>
    </message>
    <message id="option.square">
        <source>Square</source>
        <translation>Quadrat</translation>
    </message>
    <message id="option.stacking">
        <source>Stacking</source>
        <translation>Stapeln</translation>
    </message>
    <message id="option.stackingGroup">
        <source>Stacking group</source>
        <translation>Stapelgruppe</translation>
    </message>
    <message id="option.standardDeviation">
        <source>Standard deviation</source>
        <translation>Standardabweichung</translation>
    </message>
    <message id="option.standardOptions">
        <source>Standard options</source>
        <translation>Standardoptionen</translation>
    </message>
    <message id="option.star">
        <source>Star</source>
        <translation>Stern</translation>
    </message>
    <message id="option.states">
        <source>States</source>
        <translation>Zustände</translation>
    </message>
    <message id="option.statesOfUsa">
        <source>States of the USA</source>
        <translation>Bundesstaaten der USA</translation>
    </message>
    <message id="option.stepAfter">
        <source>Step after</source>
        <translation>Stufe danach</translation>
    </message>
    <message id="option.stepBefore">
        <source>Step before</source>
        <translation>Stufe davor</translation>
    </message>
    <message id="option.switchOff">
        <source>Switch %1 off</source>
        <translation>%1 ausschalten</translation>
    </message>
    <message id="option.symmetricLogarithm">
        <source>Symmetric logarithm</source>
        <translation>Symmetrischer Logarithmus</translation>
    </message>
    <message id="option.tags">
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message id="option.textColour">
        <source>Text colour</source>
        <translation>Textfarbe</translation>
    </message>
    <message id="option.textField">
        <source>Text field</source>
        <translation>Feld für den Text</translation>
    </message>
    <message id="option.textSize">
        <source>Text size</source>
        <translation>Textgröße</translation>
    </message>
    <message id="option.thatMeet">
        <source>That meet</source>
        <translation>Erfüllt sein muss</translation>
    </message>
    <message id="option.thresholdLabels">
        <source>Threshold labels</source>
        <translation>Beschriftung der Schwellenwerte</translation>
    </message>
    <message id="option.thresholdMarkers">
        <source>Threshold markers</source>
        <translation>Markierung der Schwellenwerte</translation>
    </message>
    <message id="option.thresholdSteps">
        <source>Threshold steps</source>
        <translation>Stufen der Schwellenwerte</translation>
    </message>
    <message id="option.thresholds">
        <source>Thresholds</source>
        <translation>Schwellenwerte</translation>
    </message>
    <message id="option.thresholdsMode">
        <source>Thresholds mode</source>
        <translation>Modus der Schwellenwerte</translation>
    </message>
    <message id="option.time">
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message id="option.timeBuckets">
        <source>Time buckets</source>
        <translation>Zeit-Buckets</translation>
    </message>
    <message id="option.timeBucketsBy">
        <source>Time buckets by</source>
        <translation>Zeit-Buckets nach</translation>
    </message>
    <message id="option.timeSeriesTo">
        <source>Time series to table</source>
        <translation>Zeitreihen zu Tabelle</translation>
    </message>
    <message id="option.timeShift">
        <source>Time shift</source>
        <translation>Zeitverschiebung</translation>
    </message>
    <message id="option.to">
        <source>To</source>
        <translation>Bis</translation>
    </message>
    <message id="option.tooltip">
        <source>Tooltip</source>
        <translation>Tooltip</translation>
    </message>
    <message id="option.tooltipMode">
        <source>Tooltip mode</source>
        <translation>Art des Tooltips</translation>
    </message>
    <message id="option.tooltipOrder">
        <source>Tooltip order</source>
        <translation>Reihenfolge im Tooltip</translation>
    </message>
    <message id="option.top">
        <source>Top</source>
        <translation>Oben</translation>
    </message>
    <message id="option.total">
        <source>Total</source>
        <translation>Gesamt</translation>
    </message>
    <message id="option.trailing">
        <source>Trailing</source>
        <translation>Nachlaufend</translation>
    </message>
    <message id="option.transform">
        <source>Transform</source>
        <translation>Umformen</translation>
    </message>
    <message id="option.transformations">
        <source>Transformations</source>
        <translation>Transformationen</translation>
    </message>
    <message id="option.transformationsAbout">
        <source>Transformations join, filter, rename and calculate what the queries return, before it is drawn.</source>
        <translation>Transformationen verknüpfen, filtern, benennen und berechnen, was die Abfragen liefern, bevor es gezeichnet wird.</translation>
    </message>
    <message id="option.transparentBackground">
        <source>Transparent background</source>
        <translation>Transparenter Hintergrund</translation>
    </message>
    <message id="option.transpose">
        <source>Transpose</source>
        <translation>Transponieren</translation>
    </message>
    <message id="option.triangle">
        <source>Triangle</source>
        <translation>Dreieck</translation>
    </message>
    <message id="option.twoOperands">
        <source>Two operands</source>
        <translation>Zwei Operanden</translation>
    </message>
    <message id="option.uidOfFolder">
        <source>UID of the folder</source>
        <translation>UID des Ordners</translation>
    </message>
    <message id="option.unit">
        <source>Unit</source>
        <translation>Einheit</translation>
    </message>
    <message id="option.unitOfAxis">
        <source>Unit of the axis</source>
        <translation>Einheit der Achse</translation>
    </message>
    <message id="option.unitOfEdges">
        <source>Unit of edges</source>
        <translation>Einheit der Kanten</translation>
    </message>
    <message id="option.unitOfNodes">
        <source>Unit of nodes</source>
        <translation>Einheit der Knoten</translation>
    </message>
    <message id="option.url">
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message id="option.useAs">
        <source>Use as</source>
        <translation>Verwenden als</translation>
    </message>
    <message id="option.valueAndName">
        <source>Value and name</source>
        <translation>Wert und Name</translation>
    </message>
    <message id="option.valueBuckets">
        <source>Value buckets</source>
        <translation>Werte-Buckets</translation>
    </message>
    <message id="option.valueBucketsBy">
        <source>Value buckets by</source>
        <translation>Werte-Buckets nach</translation>
    </message>
    <message id="option.valueMappings">
        <source>Value mappings</source>
        <translation>Wertzuordnungen</translation>
    </message>
    <message id="option.valueOptions">
        <source>Value options</source>
        <translation>Wertoptionen</translation>
    </message>
    <message id="option.variance">
        <source>Variance</source>
        <translation>Varianz</translation>
    </message>
    <message id="option.vertical">
        <source>Vertical</source>
        <translation>Vertikal</translation>
    </message>
    <message id="option.view">
        <source>View</source>
        <translation>Ausschnitt</translation>
    </message>
    <message id="option.viridis">
        <source>Viridis</source>
        <translation>Viridis</translation>
    </message>
    <message id="option.volume">
        <source>Volume</source>
        <translation>Volumen</translation>
    </message>
    <message id="option.volumeField">
        <source>Volume field</source>
        <translation>Feld für das Volumen</translation>
    </message>
    <message id="option.weightField">
        <source>Weight field</source>
        <translation>Feld für das Gewicht</translation>
    </message>
    <message id="option.westAsia">
        <source>West Asia</source>
        <translation>Westasien</translation>
    </message>
    <message id="option.wide">
        <source>Wide</source>
        <translation>Breit</translation>
    </message>
    <message id="option.width">
        <source>Width</source>
        <translation>Breite</translation>
    </message>
    <message id="option.world">
        <source>World</source>
        <translation>Welt</translation>
    </message>
    <message id="option.xField">
        <source>X field</source>
        <translation>X-Feld</translation>
    </message>
    <message id="option.yField">
        <source>Y field</source>
        <translation>Y-Feld</translation>
    </message>
    <message id="option.zeroInCentre">
        <source>Zero in the centre</source>
        <translation>Null in der Mitte</translation>
    </message>
    <message id="option.zoom">
        <source>Zoom</source>
        <translation>Zoom</translation>
    </message>
    <message id="option.zoomButtons">
        <source>Zoom buttons</source>
        <translation>Zoom-Schaltflächen</translation>
    </message>
    <message id="query.addColumn">
        <source>Add column</source>
        <translation>Spalte hinzufügen</translation>
    </message>
    <message id="query.addExpression">
        <source>Add expression</source>
        <translation>Ausdruck hinzufügen</translation>
    </message>
    <message id="query.addField">
        <source>Add field</source>
        <translation>Feld hinzufügen</translation>
    </message>
    <message id="query.addFilter">
        <source>Add filter</source>
        <translation>Filter hinzufügen</translation>
    </message>
    <message id="query.addFunction">
        <source>Add function</source>
        <translation>Funktion hinzufügen</translation>
    </message>
    <message id="query.addGrouping">
        <source>Add grouping</source>
        <translation>Gruppierung hinzufügen</translation>
    </message>
    <message id="query.addMetric">
        <source>Add metric</source>
        <translation>Metrik hinzufügen</translation>
    </message>
    <message id="query.addQuery">
        <source>Add query</source>
        <translation>Abfrage hinzufügen</translation>
    </message>
    <message id="query.addVariable">
        <source>Add variable</source>
        <translation>Variable hinzufügen</translation>
    </message>
    <message id="query.aggregation">
        <source>Aggregation</source>
        <translation>Aggregation</translation>
    </message>
    <message id="query.alias">
        <source>Alias</source>
        <translation>Alias</translation>
    </message>
    <message id="query.arguments">
        <source>Arguments</source>
        <translation>Argumente</translation>
    </message>
    <message id="query.ascending">
        <source>Ascending</source>
        <translation>Aufsteigend</translation>
    </message>
    <message id="query.beyondBuilder">
        <source>The builder cannot show this query.</source>
        <translation>Der Builder kann diese Abfrage nicht darstellen.</translation>
    </message>
    <message id="query.both">
        <source>Both</source>
        <translation>Beides</translation>
    </message>
    <message id="query.builder">
        <source>Builder</source>
        <translation>Builder</translation>
    </message>
    <message id="query.chooseFirst">
        <source>Choose a metric or the value of a label.</source>
        <translation>Wählen Sie eine Metrik oder den Wert eines Labels.</translation>
    </message>
    <message id="query.clear">
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message id="query.close">
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message id="query.column">
        <source>Column</source>
        <translation>Spalte</translation>
    </message>
    <message id="query.columns">
        <source>Columns</source>
        <translation>Spalten</translation>
    </message>
    <message id="query.condition">
        <source>Condition</source>
        <translation>Bedingung</translation>
    </message>
    <message id="query.conditions">
        <source>Conditions</source>
        <translation>Bedingungen</translation>
    </message>
    <message id="query.count">
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message id="query.csv">
        <source>CSV</source>
        <translation>CSV</translation>
    </message>
    <message id="query.delay">
        <source>Delay</source>
        <translation>Verzögerung</translation>
    </message>
    <message id="query.descending">
        <source>Descending</source>
        <translation>Absteigend</translation>
    </message>
    <message id="query.duplicate">
        <source>Duplicate %1</source>
        <translation>%1 duplizieren</translation>
    </message>
    <message id="query.editWith">
        <source>Edit with</source>
        <translation>Bearbeiten mit</translation>
    </message>
    <message id="query.expression">
        <source>Expression</source>
        <translation>Ausdruck</translation>
    </message>
    <message id="query.facts">
        <source>Points: %1, in %2 ms</source>
        <translation>Punkte: %1, in %2 ms</translation>
    </message>
    <message id="query.field">
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message id="query.fields">
        <source>Fields</source>
        <translation>Felder</translation>
    </message>
    <message id="query.filters">
        <source>Filters</source>
        <translation>Filter</translation>
    </message>
    <message id="query.format">
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message id="query.frames">
        <source>Frames</source>
        <translation>Frames</translation>
    </message>
    <message id="query.function">
        <source>Function</source>
        <translation>Funktion</translation>
    </message>
    <message id="query.functions">
        <source>Functions</source>
        <translation>Funktionen</translation>
    </message>
    <message id="query.furtherCondition">
        <source>Further condition</source>
        <translation>Weitere Bedingung</translation>
    </message>
    <message id="query.groupBy">
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message id="query.hidden">
        <source>Hidden</source>
        <translation>Ausgeblendet</translation>
    </message>
    <message id="query.hide">
        <source>Hide</source>
        <translation>Ausblenden</translation>
    </message>
    <message id="query.hideNamed">
        <source>Hide %1</source>
        <translation>%1 ausblenden</translation>
    </message>
    <message id="query.idOfInput">
        <source>Id of the input</source>
        <translation>ID der Eingabe</translation>
    </message>
    <message id="query.inspect">
        <source>Inspect %1</source>
        <translation>%1 untersuchen</translation>
    </message>
    <message id="query.instant">
        <source>Instant</source>
        <translation>Zeitpunkt</translation>
    </message>
    <message id="query.interval">
        <source>Interval</source>
        <translation>Intervall</translation>
    </message>
    <message id="query.joinedBy">
        <source>Joined by</source>
        <translation>Verknüpft mit</translation>
    </message>
    <message id="query.keepText">
        <source>Keep the text</source>
        <translation>Text behalten</translation>
    </message>
    <message id="query.labelBrowser">
        <source>Label browser</source>
        <translation>Label-Browser</translation>
    </message>
    <message id="query.labels">
        <source>Labels</source>
        <translation>Labels</translation>
    </message>
    <message id="query.legend">
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message id="query.limit">
        <source>Limit</source>
        <translation>Limit</translation>
    </message>
    <message id="query.lineLimit">
        <source>Line limit</source>
        <translation>Zeilenlimit</translation>
    </message>
    <message id="query.lines">
        <source>Lines</source>
        <translation>Linien</translation>
    </message>
    <message id="query.listed">
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message id="query.luceneQuery">
        <source>Lucene query</source>
        <translation>Lucene-Abfrage</translation>
    </message>
    <message id="query.max">
        <source>Max</source>
        <translation>Max.</translation>
    </message>
    <message id="query.measurement">
        <source>Measurement</source>
        <translation>Measurement</translation>
    </message>
    <message id="query.metrics">
        <source>Metrics</source>
        <translation>Metriken</translation>
    </message>
    <message id="query.metricsBrowser">
        <source>Metrics browser</source>
        <translation>Metrik-Browser</translation>
    </message>
    <message id="query.min">
        <source>Min</source>
        <translation>Min.</translation>
    </message>
    <message id="query.minStep">
        <source>Min step</source>
        <translation>Min. Schritt</translation>
    </message>
    <message id="query.name">
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message id="query.nameExpected">
        <source>Expected an unused name.</source>
        <translation>Erwartet wird ein noch nicht verwendeter Name.</translation>
    </message>
    <message id="query.named">
        <source>Query %1</source>
        <translation>Abfrage %1</translation>
    </message>
    <message id="query.newestFirst">
        <source>Newest first</source>
        <translation>Neueste zuerst</translation>
    </message>
    <message id="query.none">
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message id="query.oldestFirst">
        <source>Oldest first</source>
        <translation>Älteste zuerst</translation>
    </message>
    <message id="query.operation">
        <source>Operation</source>
        <translation>Operation</translation>
    </message>
    <message id="query.operator">
        <source>Operator</source>
        <translation>Operator</translation>
    </message>
    <message id="query.order">
        <source>Order</source>
        <translation>Reihenfolge</translation>
    </message>
    <message id="query.orderBy">
        <source>Order by</source>
        <translation>Sortieren nach</translation>
    </message>
    <message id="query.percentiles">
        <source>Percentiles</source>
        <translation>Perzentile</translation>
    </message>
    <message id="query.precision">
        <source>Precision</source>
        <translation>Genauigkeit</translation>
    </message>
    <message id="query.range">
        <source>Range</source>
        <translation>Bereich</translation>
    </message>
    <message id="query.replaceText">
        <source>Replace the text</source>
        <translation>Text ersetzen</translation>
    </message>
    <message id="query.retentionPolicy">
        <source>Retention policy</source>
        <translation>Retention Policy</translation>
    </message>
    <message id="query.scenario">
        <source>Scenario</source>
        <translation>Szenario</translation>
    </message>
    <message id="query.script">
        <source>Script</source>
        <translation>Skript</translation>
    </message>
    <message id="query.sentTo">
        <source>Sent to %1</source>
        <translation>Gesendet an %1</translation>
    </message>
    <message id="query.series">
        <source>Series</source>
        <translation>Serien</translation>
    </message>
    <message id="query.spread">
        <source>Spread</source>
        <translation>Streuung</translation>
    </message>
    <message id="query.standsIn">
        <source>The data source %1 is not here; %2 answers in its place.</source>
        <translation>Die Datenquelle %1 gibt es hier nicht; stattdessen antwortet %2.</translation>
    </message>
    <message id="query.startValue">
        <source>Start value</source>
        <translation>Startwert</translation>
    </message>
    <message id="query.step">
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message id="query.stepsOff">
        <source>Steps off</source>
        <translation>Schritte aus</translation>
    </message>
    <message id="query.stepsOn">
        <source>Steps on</source>
        <translation>Schritte ein</translation>
    </message>
    <message id="query.switchToBuilder">
        <source>Switch to the builder</source>
        <translation>Zum Builder wechseln</translation>
    </message>
    <message id="query.table">
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message id="query.tag">
        <source>Tag</source>
        <translation>Tag</translation>
    </message>
    <message id="query.text">
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message id="query.textIsLost">
        <source>The builder writes the query anew. What was changed as text is lost.</source>
        <translation>Der Builder schreibt die Abfrage neu. Was als Text geändert wurde, geht verloren.</translation>
    </message>
    <message id="query.timeColumn">
        <source>Time column</source>
        <translation>Zeitspalte</translation>
    </message>
    <message id="query.type">
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message id="query.use">
        <source>Use</source>
        <translation>Verwenden</translation>
    </message>
    <message id="query.useAsRate">
        <source>Use as rate</source>
        <translation>Als Rate verwenden</translation>
    </message>
    <message id="query.useResultsOf">
        <source>Use the results of</source>
        <translation>Ergebnisse verwenden von</translation>
    </message>
    <message id="query.value">
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message id="query.valueOff">
        <source>Value off</source>
        <translation>Wert für Aus</translation>
    </message>
    <message id="query.valueOn">
        <source>Value on</source>
        <translation>Wert für Ein</translation>
    </message>
    <message id="query.values">
        <source>Values</source>
        <translation>Werte</translation>
    </message>
    <message id="query.valuesOf">
        <source>Values of %1</source>
        <translation>Werte von %1</translation>
    </message>
    <message id="query.variables">
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message id="query.window">
        <source>Window</source>
        <translation>Fenster</translation>
    </message>
    <message id="query.withItsTransformations">
        <source>With its transformations</source>
        <translation>Mit seinen Transformationen</translation>
    </message>
    <message id="figure.summary" numerus="yes">
        <source>%n items. The arrow keys lead from one to the next; Alt+T shows them as a table.</source>
        <extracomment>spoken; points, places, nodes, edges or elements</extracomment>
        <translation>
            <numerusform>%n Element. Alt+T zeigt es als Tabelle.</numerusform>
            <numerusform>%n Elemente. Die Pfeiltasten führen von einem zum nächsten; Alt+T zeigt sie als Tabelle.</numerusform>
        </translation>
        <extra-one>%n item. An arrow key leads to it; Alt+T shows it as a table.</extra-one>
        <extra-other>%n items. The arrow keys lead from one to the next; Alt+T shows them as a table.</extra-other>
    </message>
    <message id="figure.zoomIn">
        <source>Zoom into %1</source>
        <extracomment>%1: title of a panel</extracomment>
        <translation>In %1 hineinzoomen</translation>
    </message>
    <message id="figure.zoomOut">
        <source>Zoom out of %1</source>
        <translation>Aus %1 herauszoomen</translation>
    </message>
    <message id="figure.reset">
        <source>Reset the view of %1</source>
        <translation>Ansicht von %1 zurücksetzen</translation>
    </message>
    <message id="figure.colours">
        <source>Colours of %1</source>
        <translation>Farben von %1</translation>
    </message>
    <message id="figure.mapCredit">
        <source>Made with Natural Earth</source>
        <translation>Erstellt mit Natural Earth</translation>
    </message>
    <message id="table.nested" numerus="yes">
        <source>%n rows</source>
        <translation>
            <numerusform>%n Zeile</numerusform>
            <numerusform>%n Zeilen</numerusform>
        </translation>
        <extra-one>%n row</extra-one>
        <extra-other>%n rows</extra-other>
    </message>
    <message id="table.allGroups">
        <source>Back to all groups</source>
        <translation>Zurück zu allen Gruppen</translation>
    </message>
    <message id="tab.list">
        <source>Tabs</source>
        <translation>Tabs</translation>
    </message>
    <message id="tab.untitled">
        <source>Tab %1</source>
        <translation>Tab %1</translation>
    </message>
    <message id="tab.empty">
        <source>This tab has no panels to show.</source>
        <translation>Dieser Tab hat keine Panels zum Anzeigen.</translation>
    </message>
    <message id="exportAs.open">
        <source>Export in another form…</source>
        <translation>In anderer Form exportieren…</translation>
    </message>
    <message id="exportAs.title">
        <source>Export the dashboard</source>
        <translation>Dashboard exportieren</translation>
    </message>
    <message id="exportAs.form">
        <source>Form</source>
        <translation>Form</translation>
    </message>
    <message id="exportAs.v2">
        <source>Schema v2</source>
        <translation>Schema v2</translation>
    </message>
    <message id="exportAs.classic">
        <source>Classic</source>
        <translation>Klassisch</translation>
    </message>
    <message id="exportAs.lost">
        <source>The file will differ.</source>
        <translation>Die Datei wird abweichen.</translation>
    </message>
    <message id="exportAs.download">
        <source>Download</source>
        <translation>Herunterladen</translation>
    </message>
    <message id="sharing.ways">
        <source>Ways to share</source>
        <translation>Arten des Teilens</translation>
    </message>
    <message id="sharing.embed">
        <source>Embed</source>
        <translation>Einbetten</translation>
    </message>
    <message id="sharing.snapshot">
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message id="sharing.public">
        <source>Public</source>
        <translation>Öffentlich</translation>
    </message>
    <message id="sharing.short">
        <source>Shorten it</source>
        <translation>Kürzen</translation>
    </message>
    <message id="sharing.what">
        <source>What</source>
        <translation>Was</translation>
    </message>
    <message id="sharing.whole">
        <source>The whole dashboard</source>
        <translation>Das ganze Dashboard</translation>
    </message>
    <message id="sharing.untitled">
        <source>Panel %1</source>
        <translation>Panel %1</translation>
    </message>
    <message id="sharing.html">
        <source>HTML</source>
        <translation>HTML</translation>
    </message>
    <message id="sharing.copyHtml">
        <source>Copy HTML</source>
        <translation>HTML kopieren</translation>
    </message>
    <message id="sharing.embedNeeds">
        <source>Readers of the other page must be allowed to see this dashboard, and the server needs [security] allow_embedding.</source>
        <translation>Leser der anderen Seite müssen dieses Dashboard sehen dürfen, und der Server braucht [security] allow_embedding.</translation>
    </message>
    <message id="sharing.picture">
        <source>Picture (PNG)</source>
        <translation>Bild (PNG)</translation>
    </message>
    <message id="sharing.report">
        <source>Report (PDF)</source>
        <translation>Bericht (PDF)</translation>
    </message>
    <message id="sharing.snapshotIs">
        <source>A snapshot keeps the data as it is now, without the queries. Anyone with its link sees it without signing in.</source>
        <translation>Ein Snapshot hält die Daten fest, wie sie jetzt sind, ohne die Abfragen. Wer seinen Link hat, sieht ihn ohne Anmeldung.</translation>
    </message>
    <message id="sharing.name">
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message id="sharing.expires">
        <source>Expires</source>
        <translation>Läuft ab</translation>
    </message>
    <message id="sharing.afterHour">
        <source>After an hour</source>
        <translation>Nach einer Stunde</translation>
    </message>
    <message id="sharing.afterDays" numerus="yes">
        <source>After %n days</source>
        <translation>
            <numerusform>Nach %n Tag</numerusform>
            <numerusform>Nach %n Tagen</numerusform>
        </translation>
        <extra-one>After %n day</extra-one>
        <extra-other>After %n days</extra-other>
    </message>
    <message id="sharing.never">
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message id="sharing.take">
        <source>Take snapshot</source>
        <translation>Snapshot erstellen</translation>
    </message>
    <message id="sharing.deleteSnapshot">
        <source>Delete snapshot</source>
        <translation>Snapshot löschen</translation>
    </message>
    <message id="sharing.snapshotDeleted">
        <source>The snapshot is deleted.</source>
        <translation>Der Snapshot ist gelöscht.</translation>
    </message>
    <message id="sharing.publicIs">
        <source>Anyone with the public link sees this dashboard with live data, without signing in. Visitors run the saved queries with the saved values of variables, and do not see their text.</source>
        <translation>Wer den öffentlichen Link hat, sieht dieses Dashboard mit Live-Daten, ohne sich anzumelden. Besucher führen die gespeicherten Abfragen mit den gespeicherten Werten der Variablen aus und sehen deren Text nicht.</translation>
    </message>
    <message id="sharing.publish">
        <source>Make public</source>
        <translation>Veröffentlichen</translation>
    </message>
    <message id="sharing.selectsTime">
        <source>Visitors may choose the time range</source>
        <translation>Besucher dürfen den Zeitraum wählen</translation>
    </message>
    <message id="sharing.showsAnnotations">
        <source>Visitors see annotations</source>
        <translation>Besucher sehen Annotationen</translation>
    </message>
    <message id="sharing.paused">
        <source>Pause sharing</source>
        <translation>Teilen pausieren</translation>
    </message>
    <message id="sharing.revoke">
        <source>Revoke link</source>
        <translation>Link widerrufen</translation>
    </message>
    <message id="sharing.revokeTitle">
        <source>Revoke the public link?</source>
        <translation>Öffentlichen Link widerrufen?</translation>
    </message>
    <message id="sharing.revokeEffect">
        <source>It stops working for everybody who has it. The dashboard stays; made public again, it gets another link.</source>
        <translation>Er funktioniert dann für niemanden mehr. Das Dashboard bleibt; wird es wieder veröffentlicht, erhält es einen anderen Link.</translation>
    </message>
    <message id="sharing.revoked">
        <source>The dashboard is no longer public.</source>
        <translation>Das Dashboard ist nicht mehr öffentlich.</translation>
    </message>
    <message id="sharing.publicDashboard">
        <source>Public dashboard</source>
        <translation>Öffentliches Dashboard</translation>
    </message>
    <message id="sharing.range">
        <source>%1 to %2 (%3)</source>
        <translation>%1 bis %2 (%3)</translation>
    </message>
    <message id="sharing.pausedTitle">
        <source>Sharing is paused</source>
        <translation>Das Teilen ist pausiert</translation>
    </message>
    <message id="sharing.askSender">
        <source>Ask the person who gave you the link.</source>
        <translation>Fragen Sie die Person, von der Sie den Link haben.</translation>
    </message>
    <message id="sharing.goneTitle">
        <source>Nothing is shared under this link</source>
        <translation>Unter diesem Link wird nichts geteilt</translation>
    </message>
    <message id="sharing.gone">
        <source>It has expired, was revoked, or is not complete.</source>
        <translation>Er ist abgelaufen, wurde widerrufen oder ist unvollständig.</translation>
    </message>
    <message id="sharing.membersOnly">
        <source>This list is not shared</source>
        <translation>Diese Liste wird nicht geteilt</translation>
    </message>
    <message id="player.playlist">
        <source>Playlist</source>
        <translation>Playlist</translation>
    </message>
    <message id="player.turn">
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message id="player.previous">
        <source>Previous dashboard</source>
        <translation>Voriges Dashboard</translation>
    </message>
    <message id="player.next">
        <source>Next dashboard</source>
        <translation>Nächstes Dashboard</translation>
    </message>
    <message id="player.pause">
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message id="player.resume">
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message id="player.stop">
        <source>Stop</source>
        <translation>Beenden</translation>
    </message>
    <message id="player.emptyTitle">
        <source>Nothing to play</source>
        <translation>Nichts abzuspielen</translation>
    </message>
    <message id="player.empty">
        <source>This playlist names no dashboard that you may see.</source>
        <translation>Diese Playlist nennt kein Dashboard, das Sie sehen dürfen.</translation>
    </message>
    <message id="annotations.open">
        <source>Annotate</source>
        <translation>Annotieren</translation>
    </message>
    <message id="annotations.add">
        <source>Add annotation</source>
        <translation>Annotation hinzufügen</translation>
    </message>
    <message id="annotations.edit">
        <source>Edit annotation</source>
        <translation>Annotation bearbeiten</translation>
    </message>
    <message id="annotations.which">
        <source>Annotation</source>
        <translation>Annotation</translation>
    </message>
    <message id="annotations.new">
        <source>A new one</source>
        <translation>Eine neue</translation>
    </message>
    <message id="annotations.text">
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message id="annotations.tags">
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message id="annotations.tagsHelp">
        <source>Separated by commas.</source>
        <translation>Durch Kommas getrennt.</translation>
    </message>
    <message id="annotations.from">
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message id="annotations.to">
        <source>Until</source>
        <translation>Bis</translation>
    </message>
    <message id="annotations.toHelp">
        <source>Makes it a region. Empty for a moment.</source>
        <translation>Macht daraus einen Zeitraum. Leer für einen Zeitpunkt.</translation>
    </message>
    <message id="annotations.noTime">
        <source>Expected a time like 2025-03-01 14:30 or now-5m.</source>
        <translation>Erwartet wird eine Zeit wie 2025-03-01 14:30 oder now-5m.</translation>
    </message>
    <message id="annotations.ofAll">
        <source>Show it on all panels</source>
        <translation>In allen Panels anzeigen</translation>
    </message>
    <message id="annotations.saved">
        <source>The annotation is saved.</source>
        <translation>Die Annotation ist gespeichert.</translation>
    </message>
    <message id="annotations.deleted">
        <source>The annotation is deleted.</source>
        <translation>Die Annotation ist gelöscht.</translation>
    </message>
    <message id="annotations.deleteEffect">
        <source>It goes from every dashboard that shows it.</source>
        <translation>Sie verschwindet aus jedem Dashboard, das sie anzeigt.</translation>
    </message>
    <message id="query.logLines">
        <source>Lines</source>
        <translation>Zeilen</translation>
    </message>
    <message id="edit.alsoEditing">
        <source>Also in the editor: %1.</source>
        <translation>Auch im Editor: %1.</translation>
    </message>
    <message id="edit.laterMerges">
        <source>Whoever saves later merges the changes.</source>
        <translation>Wer später speichert, führt die Änderungen zusammen.</translation>
    </message>
    <message id="console.title">
        <source>Sign in the desktop console</source>
        <translation>Desktop-Konsole anmelden</translation>
    </message>
    <message id="console.question">
        <source>A program on this machine asks to act as %1, with all of your rights. Allow it only if you have just asked for this in the console.</source>
        <translation>Ein Programm auf diesem Rechner möchte als %1 handeln, mit all Ihren Rechten. Erlauben Sie das nur, wenn Sie es gerade in der Konsole angefordert haben.</translation>
    </message>
    <message id="console.allow">
        <source>Allow</source>
        <translation>Erlauben</translation>
    </message>
    <message id="console.deny">
        <source>Refuse</source>
        <translation>Ablehnen</translation>
    </message>
    <message id="console.badLink">
        <source>This link was not made by a console, or is cut off. Begin again in the console.</source>
        <translation>Dieser Link stammt nicht von einer Konsole oder ist abgeschnitten. Beginnen Sie in der Konsole neu.</translation>
    </message>
    <message id="trash.title">
        <source>Recently deleted</source>
        <translation>Kürzlich gelöscht</translation>
    </message>
    <message id="trash.about">
        <source>Deleted dashboards and folders can be restored for 30 days.</source>
        <translation>Gelöschte Dashboards und Ordner lassen sich 30 Tage lang wiederherstellen.</translation>
    </message>
    <message id="trash.folder">
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message id="trash.deletedAt">
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message id="trash.deletedBy">
        <source>Deleted by</source>
        <translation>Gelöscht von</translation>
    </message>
    <message id="trash.restore">
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message id="trash.restoreTitle">
        <source>Restore “%1”?</source>
        <translation>„%1“ wiederherstellen?</translation>
    </message>
    <message id="trash.effect">
        <source>It comes back with its permissions, versions, annotations and stars.</source>
        <translation>Berechtigungen, Versionen, Annotationen und Favoriten werden mit wiederhergestellt.</translation>
    </message>
    <message id="trash.others">
        <source>Also restored: %1</source>
        <translation>Ebenfalls wiederhergestellt: %1</translation>
    </message>
    <message id="trash.links">
        <source>Public links that work again: %1</source>
        <translation>Öffentliche Links, die wieder funktionieren: %1</translation>
    </message>
    <message id="trash.pausedLinks">
        <source>Public links that stay paused: %1</source>
        <translation>Öffentliche Links, die pausiert bleiben: %1</translation>
    </message>
    <message id="trash.rules">
        <source>Alert rules that come back: %1</source>
        <translation>Alarmregeln, die zurückkommen: %1</translation>
    </message>
    <message id="trash.restored">
        <source>Restored “%1”</source>
        <translation>„%1“ wiederhergestellt</translation>
    </message>
    <message id="alerting.logicOr">
        <source>or else</source>
        <translation>oder sonst</translation>
    </message>
    <message id="alerting.compatibility">
        <source>Compatibility</source>
        <translation>Kompatibilität</translation>
    </message>
    <message id="alerting.isLegacy">
        <source>All organisations use the legacy alerting behaviour, so that the upgrade changed no alert.</source>
        <translation>Alle Organisationen verwenden das bisherige Alarmverhalten, damit das Upgrade keinen Alarm verändert.</translation>
    </message>
    <message id="alerting.isCurrent">
        <source>All organisations use the current alerting behaviour.</source>
        <translation>Alle Organisationen verwenden das aktuelle Alarmverhalten.</translation>
    </message>
    <message id="alerting.currentMeans">
        <source>The current behaviour follows Grafana. It differs from the legacy behaviour in these ways:</source>
        <translation>Das aktuelle Verhalten folgt Grafana. Es unterscheidet sich so vom bisherigen:</translation>
    </message>
    <message id="alerting.currentFolderLabel">
        <source>The label grafana_folder is the path of the folder, such as Prod/Database, instead of its title.</source>
        <translation>Das Label grafana_folder ist der Pfad des Ordners, etwa Prod/Database, statt seines Titels.</translation>
    </message>
    <message id="alerting.currentValue">
        <source>In labels and annotations, $value is the number of the query if a rule has one instant query.</source>
        <translation>In Labels und Annotationen ist $value die Zahl, die die Abfrage liefert, wenn eine Regel genau eine Zeitpunkt-Abfrage hat.</translation>
    </message>
    <message id="alerting.currentFiles">
        <source>In rule files, a slash in the folder separates subfolders. In their labels, $$ is a dollar sign and environment variables are expanded.</source>
        <translation>In Regeldateien trennt ein Schrägstrich im Ordner Unterordner. In ihren Labels ist $$ ein Dollarzeichen, und Umgebungsvariablen werden eingesetzt.</translation>
    </message>
    <message id="alerting.currentEmail">
        <source>An e-mail contact point without the setting singleEmail sends one e-mail to each address.</source>
        <translation>Ein E-Mail-Kontaktpunkt ohne die Einstellung singleEmail sendet an jede Adresse eine eigene E-Mail.</translation>
    </message>
    <message id="alerting.useCurrent">
        <source>Use the current behaviour</source>
        <translation>Aktuelles Verhalten verwenden</translation>
    </message>
    <message id="alerting.useLegacy">
        <source>Use the legacy behaviour</source>
        <translation>Bisheriges Verhalten verwenden</translation>
    </message>
    <message id="alerting.switchEffect">
        <source>Alerts whose labels change are resolved and fire again. Check the policies and silences that match those labels first. Provisioning files are applied again.</source>
        <translation>Alarme, deren Labels sich ändern, werden behoben und erneut ausgelöst. Prüfen Sie zuerst die Richtlinien und Stummschaltungen, die auf diese Labels passen. Provisionierungsdateien werden erneut angewendet.</translation>
    </message>
    <message id="alerting.olderNodes">
        <source>Upgrade or stop these nodes before you change the behaviour: %1</source>
        <translation>Aktualisieren oder beenden Sie diese Knoten, bevor Sie das Verhalten ändern: %1</translation>
    </message>
    <message id="datasources.warningWord">
        <source>Warning.</source>
        <translation>Warnung.</translation>
    </message>
    <message id="alerting.currentNoData">
        <source>A series without a value raises an alert DatasourceNoData. Functions such as abs and round return NaN for null.</source>
        <translation>Eine Serie ohne Wert löst einen Alarm DatasourceNoData aus. Funktionen wie abs und round liefern NaN für null.</translation>
    </message>
    <message id="alerting.currentLabels">
        <source>Alerts have no empty labels. In annotations, $labels does not contain the labels of the rule.</source>
        <translation>Alarme haben keine leeren Labels. In Annotationen enthält $labels nicht die Labels der Regel.</translation>
    </message>
    <message id="alerting.currentClassic">
        <source>For a classic condition, $values contains only the series that match.</source>
        <translation>Bei einer klassischen Bedingung enthält $values nur die Serien, die sie erfüllen.</translation>
    </message>
    <message id="alerting.currentSeries">
        <source>Alerts from Graphite and Flux queries have the same labels as in Grafana.</source>
        <translation>Alarme aus Graphite- und Flux-Abfragen haben dieselben Labels wie in Grafana.</translation>
    </message>
    <message id="alerting.currentQueries">
        <source>The query type of a Loki query overrides its setting instant. An incomplete InfluxQL result is an error.</source>
        <translation>Der Abfragetyp einer Loki-Abfrage hat Vorrang vor ihrer Einstellung instant. Ein unvollständiges InfluxQL-Ergebnis ist ein Fehler.</translation>
    </message>
</context>
<context>
    <name>AccessTexts</name>
    <message>
        <source>Tokens</source>
        <translation>Tokens</translation>
    </message>
    <message>
        <source>Teams</source>
        <translation>Teams</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Permissions on folders</source>
        <translation>Berechtigungen für Ordner</translation>
    </message>
    <message>
        <source>Permissions on dashboards</source>
        <translation>Berechtigungen für Dashboards</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>Server administrator</source>
        <translation>Serveradministrator</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Erstellt</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>Organisation</source>
        <translation>Organisation</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Invited by</source>
        <translation>Eingeladen von</translation>
    </message>
    <message>
        <source>Role in the team</source>
        <translation>Rolle im Team</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Mitglied</translation>
    </message>
    <message>
        <source>This console</source>
        <translation>Diese Konsole</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>Konsole</translation>
    </message>
    <message>
        <source>Other program</source>
        <translation>Anderes Programm</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>Client</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Signed in</source>
        <translation>Angemeldet</translation>
    </message>
    <message>
        <source>Last seen</source>
        <translation>Zuletzt aktiv</translation>
    </message>
    <message>
        <source>Expired on %1</source>
        <translation>Abgelaufen am %1</translation>
    </message>
    <message>
        <source>Expires in %1</source>
        <translation>Läuft in %1 ab</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>First expiry</source>
        <translation>Erster Ablauf</translation>
    </message>
    <message>
        <source>Expiry</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>Last used</source>
        <translation>Zuletzt verwendet</translation>
    </message>
    <message>
        <source>View</source>
        <comment>permission</comment>
        <translation>Ansehen</translation>
    </message>
    <message>
        <source>Edit</source>
        <comment>permission</comment>
        <translation>Bearbeiten</translation>
    </message>
    <message>
        <source>Admin</source>
        <comment>permission</comment>
        <translation>Verwalten</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>Berechtigung</translation>
    </message>
    <message>
        <source>Given to</source>
        <translation>Vergeben an</translation>
    </message>
    <message>
        <source>Given on</source>
        <translation>Vergeben auf</translation>
    </message>
    <message>
        <source>The team %1</source>
        <translation>Das Team %1</translation>
    </message>
    <message>
        <source>This account</source>
        <translation>Dieses Konto</translation>
    </message>
    <message>
        <source>The role %1, by default</source>
        <translation>Die Rolle %1, als Vorgabe</translation>
    </message>
    <message>
        <source>The role %1</source>
        <translation>Die Rolle %1</translation>
    </message>
    <message>
        <source>This one itself</source>
        <translation>Das Objekt selbst</translation>
    </message>
    <message>
        <source>The folder %1</source>
        <translation>Der Ordner %1</translation>
    </message>
    <message>
        <source>%1 in all</source>
        <translation>insgesamt %1</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>Nothing depends on it.</source>
        <translation>Nichts hängt davon ab.</translation>
    </message>
    <message>
        <source>Add service account</source>
        <translation>Dienstkonto hinzufügen</translation>
    </message>
    <message>
        <source>Rename to %1</source>
        <translation>In %1 umbenennen</translation>
    </message>
    <message>
        <source>Role: %1 → %2</source>
        <translation>Rolle: %1 → %2</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>Deaktivieren</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>Aktivieren</translation>
    </message>
    <message>
        <source>Delete service account</source>
        <translation>Dienstkonto löschen</translation>
    </message>
    <message>
        <source>Cannot be undone.</source>
        <translation>Lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Add the token %1</source>
        <translation>Token %1 hinzufügen</translation>
    </message>
    <message>
        <source>Delete the token %1</source>
        <translation>Token %1 löschen</translation>
    </message>
    <message>
        <source>Programs that use it are refused from then on.</source>
        <translation>Programme, die es verwenden, werden danach abgewiesen.</translation>
    </message>
    <message>
        <source>Line %1: a quotation mark is never closed.</source>
        <translation>Zeile %1: Ein Anführungszeichen wird nicht geschlossen.</translation>
    </message>
    <message>
        <source>Nobody in this organisation has the login %1.</source>
        <translation>Niemand in dieser Organisation hat den Benutzernamen %1.</translation>
    </message>
    <message>
        <source>Add to the team %1</source>
        <translation>Zum Team %1 hinzufügen</translation>
    </message>
    <message>
        <source>Remove from the team %1</source>
        <translation>Aus dem Team %1 entfernen</translation>
    </message>
    <message>
        <source>Add team</source>
        <translation>Team hinzufügen</translation>
    </message>
    <message>
        <source>Delete team</source>
        <translation>Team löschen</translation>
    </message>
    <message>
        <source>Make admin of the team %1</source>
        <translation>Zum Admin des Teams %1 machen</translation>
    </message>
    <message>
        <source>Make plain member of the team %1</source>
        <translation>Zum einfachen Mitglied des Teams %1 machen</translation>
    </message>
    <message>
        <source>Remove from %1</source>
        <translation>Aus %1 entfernen</translation>
    </message>
    <message>
        <source>The account stays.</source>
        <translation>Das Konto bleibt.</translation>
    </message>
    <message>
        <source>Add to %1 as %2</source>
        <translation>Zu %1 als %2 hinzufügen</translation>
    </message>
    <message>
        <source>Role in %1: %2 → %3</source>
        <translation>Rolle in %1: %2 → %3</translation>
    </message>
    <message>
        <source>Add user</source>
        <translation>Benutzer hinzufügen</translation>
    </message>
    <message>
        <source>Add user as %1</source>
        <translation>Benutzer als %1 hinzufügen</translation>
    </message>
    <message>
        <source>Change the profile: %1</source>
        <translation>Profil ändern: %1</translation>
    </message>
    <message>
        <source>Set password</source>
        <translation>Passwort festlegen</translation>
    </message>
    <message>
        <source>Sign out everywhere</source>
        <translation>Überall abmelden</translation>
    </message>
    <message>
        <source>All sessions of this user end.</source>
        <translation>Alle Sitzungen dieses Benutzers enden.</translation>
    </message>
    <message>
        <source>Delete user</source>
        <translation>Benutzer löschen</translation>
    </message>
    <message>
        <source>Revoke the session of %1 at %2</source>
        <translation>Sitzung von %1 unter %2 beenden</translation>
    </message>
    <message>
        <source>Invite as %1</source>
        <translation>Als %1 einladen</translation>
    </message>
    <message>
        <source>Revoke invitation</source>
        <translation>Einladung widerrufen</translation>
    </message>
    <message>
        <source>Its link stops working.</source>
        <translation>Ihr Link gilt dann nicht mehr.</translation>
    </message>
    <message>
        <source>Line %1: there is no team “%2”. Add it first.</source>
        <translation>Zeile %1: Es gibt kein Team „%2“. Legen Sie es zuerst an.</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>%1 is “%2”, expected %3.</source>
        <translation>%1 ist „%2“, erwartet wird %3.</translation>
    </message>
    <message>
        <source>the number of cells is %1, expected %2.</source>
        <translation>Die Zahl der Zellen ist %1, erwartet werden %2.</translation>
    </message>
    <message>
        <source>Expected a login or an e-mail address.</source>
        <translation>Erwartet wird ein Benutzername oder eine E-Mail-Adresse.</translation>
    </message>
    <message>
        <source>two columns mean %1, expected one.</source>
        <translation>Zwei Spalten bedeuten %1, erwartet wird eine.</translation>
    </message>
    <message>
        <source>%1 is in line %2 already.</source>
        <translation>%1 steht schon in Zeile %2.</translation>
    </message>
    <message>
        <source>Expected at most %1 users.</source>
        <translation>Erwartet werden höchstens %1 Benutzer.</translation>
    </message>
    <message>
        <source>Expected CSV with a line that names the columns, among them login or email.</source>
        <translation>Erwartet wird CSV mit einer Zeile, die die Spalten nennt, darunter login oder email.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Holds for</source>
        <translation>Gilt für</translation>
    </message>
    <message>
        <source>The folder and all that is in it</source>
        <translation>Den Ordner und alles darin</translation>
    </message>
    <message>
        <source>This dashboard</source>
        <translation>Dieses Dashboard</translation>
    </message>
    <message>
        <source>%1 was changed meanwhile from “%2” to “%3”.</source>
        <translation>%1 wurde inzwischen von „%2“ in „%3“ geändert.</translation>
    </message>
    <message>
        <source>Try again to overwrite that.</source>
        <translation>Ein weiterer Versuch überschreibt das.</translation>
    </message>
    <message>
        <source>E-mail: %1 → %2</source>
        <translation>E-Mail: %1 → %2</translation>
    </message>
</context>
<context>
    <name>Alarms</name>
    <message>
        <source>No node answers</source>
        <translation>Kein Knoten antwortet</translation>
    </message>
    <message>
        <source>The database is gone</source>
        <translation>Die Datenbank ist weg</translation>
    </message>
    <message>
        <source>No node is ready</source>
        <translation>Kein Knoten ist bereit</translation>
    </message>
    <message>
        <source>A certificate keeps it from being watched</source>
        <translation>Ein Zertifikat verhindert die Überwachung</translation>
    </message>
    <message>
        <source>A message waits too long</source>
        <translation>Eine Nachricht wartet zu lange</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>In Betrieb</translation>
    </message>
    <message>
        <source>My network</source>
        <translation>Mein Netzwerk</translation>
    </message>
    <message>
        <source>All clusters vanished at once, so this computer has probably lost its network.</source>
        <translation>Alle Cluster sind gleichzeitig verschwunden; wahrscheinlich hat dieser Rechner sein Netzwerk verloren.</translation>
    </message>
    <message>
        <source>It is back.</source>
        <translation>Es ist wieder da.</translation>
    </message>
    <message>
        <source>The trouble is over.</source>
        <translation>Die Störung ist vorbei.</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
</context>
<context>
    <name>AlertRules</name>
    <message>
        <source>%1 firing, %2 pending, %3 in all</source>
        <translation>%1 ausgelöst, %2 ausstehend, %3 insgesamt</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message>
        <source>A provisioning file defines this rule. Change it there; the next reading of the file would undo any other change.</source>
        <translation>Eine Provisionierungsdatei legt diese Regel fest. Ändern Sie sie dort; das nächste Lesen der Datei würde jede andere Änderung zurücknehmen.</translation>
    </message>
    <message>
        <source>This rule follows the alert of a panel. Change it in the dashboard; here it can only be paused.</source>
        <translation>Diese Regel folgt dem Alarm eines Panels. Ändern Sie sie im Dashboard; hier lässt sie sich nur pausieren.</translation>
    </message>
    <message>
        <source>A tool defines this rule through the provisioning API. Change it there.</source>
        <translation>Ein Werkzeug legt diese Regel über die Provisionierungs-API fest. Ändern Sie sie dort.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Evaluated</source>
        <translation>Ausgewertet</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instanzen</translation>
    </message>
    <message>
        <source>Silenced</source>
        <translation>Stummgeschaltet</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>Herkunft</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>Labels</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Kept quiet</source>
        <translation>Unterdrückt</translation>
    </message>
    <message>
        <source>Inhibited</source>
        <translation>Gehemmt</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>Datenquelle</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>%1 (condition)</source>
        <translation>%1 (Bedingung)</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>Ausdruck</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>How long its queries took on the node that answers</source>
        <translation>Wie lange ihre Abfragen auf dem antwortenden Knoten gedauert haben</translation>
    </message>
    <message>
        <source>Every %1</source>
        <translation>Alle %1</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Überfällig</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>in %1</translation>
    </message>
    <message>
        <source>For</source>
        <translation>Wartezeit</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Took</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Nächste</translation>
    </message>
</context>
<context>
    <name>Alerting</name>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>About to be sent</source>
        <translation>Wird gleich gesendet</translation>
    </message>
    <message>
        <source>Being sent</source>
        <translation>Wird gesendet</translation>
    </message>
    <message>
        <source>Delivery unknown</source>
        <translation>Zustellung unbekannt</translation>
    </message>
    <message>
        <source>Dead</source>
        <translation>Aufgegeben</translation>
    </message>
    <message>
        <source>Superseded</source>
        <translation>Ersetzt</translation>
    </message>
    <message>
        <source>Firing</source>
        <translation>Ausgelöst</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Behoben</translation>
    </message>
    <message>
        <source>Still firing</source>
        <translation>Weiter ausgelöst</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>Not delivered</source>
        <translation>Nicht zugestellt</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>No clear answer</source>
        <translation>Keine klare Antwort</translation>
    </message>
    <message>
        <source>The node fell silent</source>
        <translation>Der Knoten ist verstummt</translation>
    </message>
    <message>
        <source>Settled by a person</source>
        <translation>Von einer Person geklärt</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Rules evaluated</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Shards written</source>
        <translation>Shards</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>Group of rules</source>
        <translation>Regelgruppe</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>States written by</source>
        <translation>Geschrieben von</translation>
    </message>
    <message>
        <source>Evaluated</source>
        <translation>Ausgewertet</translation>
    </message>
    <message>
        <source>nobody yet</source>
        <translation>noch niemand</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>%1, perhaps twice</source>
        <translation>%1, vielleicht doppelt</translation>
    </message>
    <message>
        <source>Decided</source>
        <translation>Beschlossen</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Sent by</source>
        <translation>Gesendet von</translation>
    </message>
    <message>
        <source>Tries</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Withheld</source>
        <translation>Zurückgehalten</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
    <message>
        <source>Recovering</source>
        <translation>Erholt sich</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Scheduled</source>
        <translation>Geplant</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Ausstehend</translation>
    </message>
    <message>
        <source>Normal</source>
        <translation>Normal</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>Aufzeichnung</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Pausiert</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Abgelaufen</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>Sendet</translation>
    </message>
    <message>
        <source>Perhaps twice</source>
        <translation>Evtl. doppelt</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nach</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Decided to tell %1</source>
        <translation>Beschlossen, %1 zu benachrichtigen</translation>
    </message>
    <message>
        <source>Try %1: begins to send</source>
        <translation>Versuch %1: beginnt zu senden</translation>
    </message>
    <message>
        <source>Try %1: %2</source>
        <translation>Versuch %1: %2</translation>
    </message>
    <message>
        <source>Earlier tabs</source>
        <translation>Vorige Reiter</translation>
    </message>
    <message>
        <source>Later tabs</source>
        <translation>Weitere Reiter</translation>
    </message>
</context>
<context>
    <name>AuditFilterTexts</name>
    <message>
        <source>%1 is &quot;%2&quot;, expected 2026-12-24 or 2026-12-24 18:00.</source>
        <translation>%1 ist „%2“, erwartet wird 2026-12-24 oder 2026-12-24 18:00.</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>To</source>
        <translation>Bis</translation>
    </message>
</context>
<context>
    <name>AuditRows</name>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Was</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Objekt</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Wo</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>%1, from %2</source>
        <translation>%1, von %2</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>Trace</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
</context>
<context>
    <name>Bin</name>
    <message>
        <source>Bring back %1</source>
        <translation>%1 zurückholen</translation>
    </message>
    <message>
        <source>%1 is not in the bin.</source>
        <translation>%1 ist nicht im Papierkorb.</translation>
    </message>
</context>
<context>
    <name>Canvas</name>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
    <message>
        <source>This list is shown in the browser only.</source>
        <translation>Diese Liste wird nur im Browser angezeigt.</translation>
    </message>
    <message>
        <source>%1 of %2 rows</source>
        <translation>%1 von %2 Zeilen</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>Seite %1 von %2</translation>
    </message>
    <message>
        <source>%1 to %2 (%3)</source>
        <translation>%1 bis %2 (%3)</translation>
    </message>
    <message>
        <source>Left out: the dashboard has too many panels for one picture.</source>
        <translation>Ausgelassen: Das Dashboard hat zu viele Panels für ein Bild.</translation>
    </message>
</context>
<context>
    <name>ClusterRows</name>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Draining</source>
        <translation>Wird entlastet</translation>
    </message>
    <message>
        <source>Gone, %1</source>
        <translation>Weg, %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Shards</source>
        <translation>Shards</translation>
    </message>
    <message>
        <source>CPU, %</source>
        <translation>CPU, %</translation>
    </message>
    <message>
        <source>Memory, MB</source>
        <translation>Speicher, MB</translation>
    </message>
    <message>
        <source>Requests/s</source>
        <translation>Anfragen/s</translation>
    </message>
    <message>
        <source>p95, ms</source>
        <translation>p95, ms</translation>
    </message>
    <message>
        <source>Heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>Clock, ms</source>
        <translation>Uhr, ms</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Up for</source>
        <translation>Laufzeit</translation>
    </message>
    <message>
        <source>%1. You are here.</source>
        <translation>%1. Sie sind hier.</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>Befund</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
</context>
<context>
    <name>CommandLine</name>
    <message>
        <source>--%1: %2 cannot be read: %3</source>
        <translation>--%1: %2 kann nicht gelesen werden: %3</translation>
    </message>
    <message>
        <source>--%1: the first line of %2 is empty</source>
        <translation>--%1: Die erste Zeile von %2 ist leer</translation>
    </message>
    <message>
        <source>--%1 and --%2: expected one of them</source>
        <translation>--%1 und --%2: Erwartet wird nur eines von beiden</translation>
    </message>
    <message>
        <source>--code: expected -, since others see the arguments of programs; or use --code-file</source>
        <translation>--code: Erwartet wird -, da andere die Argumente von Programmen sehen; oder verwenden Sie --code-file</translation>
    </message>
    <message>
        <source>--password-file: expected --user, too</source>
        <translation>--password-file: Erwartet wird auch --user</translation>
    </message>
    <message>
        <source>--size is &quot;%1&quot;, expected one like 1600x1000</source>
        <translation>--size ist „%1“, erwartet wird etwa 1600x1000</translation>
    </message>
    <message>
        <source>--look is &quot;%1&quot;, expected light, dark or contrast</source>
        <translation>--look ist „%1“, erwartet wird light, dark oder contrast</translation>
    </message>
    <message>
        <source>--page is &quot;%1&quot;, expected one of %2</source>
        <translation>--page ist „%1“, erwartet wird eines von %2</translation>
    </message>
    <message>
        <source>unknown argument &quot;%1&quot;, see --help</source>
        <translation>unbekanntes Argument „%1“, siehe --help</translation>
    </message>
    <message>
        <source>--language is &quot;%1&quot;, expected one of %2</source>
        <translation>--language ist „%1“, erwartet wird eines von %2</translation>
    </message>
    <message>
        <source>%1 See --help.</source>
        <translation>%1 Siehe --help.</translation>
    </message>
    <message>
        <source>--profile: expected a name, and no --connect</source>
        <translation>--profile: erwartet wird ein Name, und kein --connect</translation>
    </message>
    <message>
        <source>--picture: expected a file, and --connect or --profile</source>
        <translation>--picture: erwartet wird eine Datei, dazu --connect oder --profile</translation>
    </message>
    <message>
        <source>A password, token or code: expected --connect or --profile, too</source>
        <translation>Passwort, Token oder Code: erwartet wird auch --connect oder --profile</translation>
    </message>
    <message>
        <source>Usage: metrics-dashboard-console [options] [mdash://PROFILE/PAGE?object=…&amp;filter=…]

Shows and administers a cluster of Metrics Dashboard. Any of its nodes will do.

Options:
  --profile NAME         a cluster of the list; default: the last one, unless it is production
  --readonly             change nothing in any cluster
  --tray                 open no window, only watch from the tray
  --connect URL          a node, such as https://node-a:3000
  --user NAME            who signs in, with --password-file
  --password-file FILE   its first line is the password
  --token-file FILE      its first line is the token of a service account
  --code-file FILE       its first line is a one-time code; --code - reads it from standard input
  --page PAGE            %1
  --picture FILE         save the page as PNG as soon as its data is there, and end
  --size WIDTHxHEIGHT    of the window, such as 1600x1000
  --look NAME            light, dark or contrast; default: as chosen in the menu, else as the desktop
  --language TAG         %2; default: as chosen in the menu, else as the desktop
  --help, --version

An address opens a cluster of the list, but never one of production.
Without a screen: QT_QPA_PLATFORM=offscreen
</source>
        <translation>Aufruf: metrics-dashboard-console [Optionen] [mdash://PROFIL/SEITE?object=…&amp;filter=…]

Zeigt und verwaltet einen Cluster von Metrics Dashboard. Jeder seiner Knoten genügt.

Optionen:
  --profile NAME         ein Cluster der Liste; Standard: der letzte, sofern er nicht Produktion ist
  --readonly             in keinem Cluster etwas ändern
  --tray                 kein Fenster öffnen, nur aus dem Infobereich überwachen
  --connect URL          ein Knoten, etwa https://node-a:3000
  --user NAME            wer sich anmeldet, mit --password-file
  --password-file DATEI  ihre erste Zeile ist das Passwort
  --token-file DATEI     ihre erste Zeile ist das Token eines Dienstkontos
  --code-file DATEI      ihre erste Zeile ist ein Einmalcode; --code - liest ihn von der Standardeingabe
  --page SEITE           %1
  --picture DATEI        die Seite als PNG speichern, sobald ihre Daten da sind, und beenden
  --size BREITExHÖHE     des Fensters, etwa 1600x1000
  --look NAME            light, dark oder contrast; Standard: wie im Menü gewählt, sonst wie der Desktop
  --language KÜRZEL      %2; Standard: wie im Menü gewählt, sonst wie der Desktop
  --help, --version

Eine Adresse öffnet einen Cluster der Liste, aber nie einen der Produktion.
Ohne Bildschirm: QT_QPA_PLATFORM=offscreen
</translation>
    </message>
    <message>
        <source>An address: expected no --profile, --connect or --page</source>
        <translation>Eine Adresse: erwartet wird kein --profile, --connect oder --page</translation>
    </message>
</context>
<context>
    <name>Commands</name>
    <message>
        <source>&amp;Clusters…</source>
        <translation>&amp;Cluster…</translation>
    </message>
    <message>
        <source>&amp;Open writing…</source>
        <translation>Schreiben &amp;freigeben…</translation>
    </message>
    <message>
        <source>C&amp;lose writing</source>
        <translation>Schreiben &amp;sperren</translation>
    </message>
    <message>
        <source>Open in a new &amp;tab</source>
        <translation>In neuem &amp;Tab öffnen</translation>
    </message>
    <message>
        <source>Close t&amp;ab</source>
        <translation>T&amp;ab schließen</translation>
    </message>
    <message>
        <source>&amp;Reopen the closed tab</source>
        <translation>&amp;Geschlossenen Tab wieder öffnen</translation>
    </message>
    <message>
        <source>Close &amp;window</source>
        <translation>Fenster sch&amp;ließen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>Copy as &amp;TSV</source>
        <translation>Als &amp;TSV kopieren</translation>
    </message>
    <message>
        <source>Copy as &amp;JSON</source>
        <translation>Als &amp;JSON kopieren</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Als &amp;Markdown kopieren</translation>
    </message>
    <message>
        <source>Copy the &amp;address</source>
        <translation>&amp;Adresse kopieren</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>&amp;Aktualisieren</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausieren</translation>
    </message>
    <message>
        <source>&amp;Inspector</source>
        <translation>&amp;Inspektor</translation>
    </message>
    <message>
        <source>&amp;Jobs</source>
        <translation>&amp;Jobs</translation>
    </message>
    <message>
        <source>Columns and &amp;order…</source>
        <translation>Spalten und S&amp;ortierung…</translation>
    </message>
    <message>
        <source>Lar&amp;ger text</source>
        <translation>&amp;Größere Schrift</translation>
    </message>
    <message>
        <source>S&amp;maller text</source>
        <translation>&amp;Kleinere Schrift</translation>
    </message>
    <message>
        <source>Text of &amp;usual size</source>
        <translation>&amp;Normale Schriftgröße</translation>
    </message>
    <message>
        <source>&amp;Take a layout…</source>
        <translation>Anordnung &amp;laden…</translation>
    </message>
    <message>
        <source>&amp;Save the layout…</source>
        <translation>Anordnung &amp;speichern…</translation>
    </message>
    <message>
        <source>Re&amp;move a layout…</source>
        <translation>Anordnung &amp;entfernen…</translation>
    </message>
    <message>
        <source>&amp;Reset the layout</source>
        <translation>Anordnung &amp;zurücksetzen</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Vorwärts</translation>
    </message>
    <message>
        <source>&amp;Next tab</source>
        <translation>&amp;Nächster Tab</translation>
    </message>
    <message>
        <source>&amp;Previous tab</source>
        <translation>Vorheriger &amp;Tab</translation>
    </message>
    <message>
        <source>Go to an &amp;address…</source>
        <translation>Zu einer &amp;Adresse gehen…</translation>
    </message>
    <message>
        <source>&amp;Search or run…</source>
        <translation>&amp;Suchen oder ausführen…</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>&amp;Tasten</translation>
    </message>
    <message>
        <source>One of the first nine pages</source>
        <translation>Eine der ersten neun Seiten</translation>
    </message>
    <message>
        <source>Filter the list</source>
        <translation>Liste filtern</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>Filter leeren</translation>
    </message>
    <message>
        <source>Select all rows</source>
        <translation>Alle Zeilen auswählen</translation>
    </message>
    <message>
        <source>Copy the selected rows</source>
        <translation>Ausgewählte Zeilen kopieren</translation>
    </message>
    <message>
        <source>Inspect the row</source>
        <translation>Zeile im Inspektor zeigen</translation>
    </message>
    <message>
        <source>Log of this &amp;window</source>
        <translation>P&amp;rotokoll dieses Fensters</translation>
    </message>
    <message>
        <source>Create a &amp;support bundle…</source>
        <translation>&amp;Support-Paket erstellen…</translation>
    </message>
</context>
<context>
    <name>ContactPointForm</name>
    <message>
        <source>Stored, and not shown</source>
        <translation>Gespeichert, wird nicht angezeigt</translation>
    </message>
    <message>
        <source>Remove the stored value: %1</source>
        <translation>Gespeicherten Wert entfernen: %1</translation>
    </message>
    <message>
        <source>%1 (required)</source>
        <translation>%1 (erforderlich)</translation>
    </message>
    <message>
        <source>The next integration</source>
        <translation>Die nächste Integration</translation>
    </message>
    <message>
        <source>Default (%1)</source>
        <translation>Standard (%1)</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Integration %1</source>
        <translation>Integration %1</translation>
    </message>
    <message>
        <source>Tell when alerts resolve</source>
        <translation>Melden, wenn Alarme behoben sind</translation>
    </message>
    <message>
        <source>Send a test</source>
        <translation>Test senden</translation>
    </message>
    <message>
        <source>Remove integration %1</source>
        <translation>Integration %1 entfernen</translation>
    </message>
    <message>
        <source>Add integration</source>
        <translation>Integration hinzufügen</translation>
    </message>
</context>
<context>
    <name>DashboardChanges</name>
    <message>
        <source>Row %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>Panel %1</source>
        <translation>Panel %1</translation>
    </message>
    <message>
        <source>Variable %1</source>
        <translation>Variable %1</translation>
    </message>
    <message>
        <source>Layout</source>
        <translation>Layout</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>query %1</source>
        <translation>Abfrage %1</translation>
    </message>
    <message>
        <source>place or size</source>
        <translation>Ort oder Größe</translation>
    </message>
    <message>
        <source>The two cannot be merged, since one of them went to another schema.</source>
        <translation>Die beiden lassen sich nicht zusammenführen, weil eines das Schema gewechselt hat.</translation>
    </message>
</context>
<context>
    <name>DashboardFiles</name>
    <message>
        <source>The answer has no dashboard.</source>
        <translation>Die Antwort enthält kein Dashboard.</translation>
    </message>
    <message>
        <source>Expected a dashboard with a title.</source>
        <translation>Erwartet wird ein Dashboard mit einem Titel.</translation>
    </message>
    <message>
        <source>It is no file.</source>
        <translation>Das ist keine Datei.</translation>
    </message>
    <message>
        <source>It has %1, expected at most 16 MiB.</source>
        <translation>Sie hat %1, erwartet werden höchstens 16 MiB.</translation>
    </message>
    <message>
        <source>It is no dashboard: %1</source>
        <translation>Das ist kein Dashboard: %1</translation>
    </message>
    <message>
        <source>The title has %1 characters, expected at most 255.</source>
        <translation>Der Titel hat %1 Zeichen, erwartet werden höchstens 255.</translation>
    </message>
    <message>
        <source>uid is %1, expected at most 40 letters, digits, - and _.</source>
        <translation>uid ist %1, erwartet werden höchstens 40 Buchstaben, Ziffern, - und _.</translation>
    </message>
    <message>
        <source>That is too much at once: expected at most 5,000 files of 256 MiB in all.</source>
        <translation>Das ist zu viel auf einmal: Erwartet werden höchstens 5.000 Dateien mit zusammen 256 MiB.</translation>
    </message>
    <message>
        <source>Expected a comma, a name in quotation marks, or }.</source>
        <translation>Erwartet wird ein Komma, ein Name in Anführungszeichen oder }.</translation>
    </message>
    <message>
        <source>Expected a comma or ].</source>
        <translation>Erwartet wird ein Komma oder ].</translation>
    </message>
    <message>
        <source>Expected a colon after the name.</source>
        <translation>Nach dem Namen wird ein Doppelpunkt erwartet.</translation>
    </message>
    <message>
        <source>Expected no comma before a closing bracket.</source>
        <translation>Vor einer schließenden Klammer darf kein Komma stehen.</translation>
    </message>
    <message>
        <source>Expected a closing quotation mark.</source>
        <translation>Erwartet wird ein schließendes Anführungszeichen.</translation>
    </message>
    <message>
        <source>Expected nothing after the last bracket.</source>
        <translation>Nach der letzten Klammer darf nichts stehen.</translation>
    </message>
    <message>
        <source>Expected a value of JSON.</source>
        <translation>Erwartet wird ein JSON-Wert.</translation>
    </message>
    <message>
        <source>uid is %1, expected %2. Importing a file makes another dashboard.</source>
        <translation>uid ist %1, erwartet wird %2. Ein weiteres Dashboard entsteht durch den Import einer Datei.</translation>
    </message>
</context>
<context>
    <name>DashboardSharing</name>
    <message>
        <source>Export %1 to %2</source>
        <translation>%1 nach %2 exportieren</translation>
    </message>
</context>
<context>
    <name>Dashboards</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>%1 (draft)</source>
        <translation>%1 (Entwurf)</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>Top level</source>
        <translation>Oberste Ebene</translation>
    </message>
</context>
<context>
    <name>DataSources</name>
    <message>
        <source>Tested at %1</source>
        <translation>Getestet: %1</translation>
    </message>
    <message>
        <source>Works from all nodes</source>
        <translation>Funktioniert von allen Knoten</translation>
    </message>
    <message>
        <source>Works from no node</source>
        <translation>Funktioniert von keinem Knoten</translation>
    </message>
    <message>
        <source>Not from %1</source>
        <translation>Nicht von %1</translation>
    </message>
    <message>
        <source>Nothing</source>
        <translation>Nichts</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>%1 (provisioned)</source>
        <translation>%1 (provisioniert)</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Works</source>
        <translation>Funktioniert</translation>
    </message>
    <message>
        <source>Fails</source>
        <translation>Schlägt fehl</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message>
        <source>Library panel</source>
        <translation>Bibliothekspanel</translation>
    </message>
    <message>
        <source>Alert rule</source>
        <translation>Alarmregel</translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation>Dashboards: %1</translation>
    </message>
    <message>
        <source>Library panels: %1</source>
        <translation>Bibliothekspanels: %1</translation>
    </message>
    <message>
        <source>Alert rules: %1</source>
        <translation>Alarmregeln: %1</translation>
    </message>
    <message>
        <source>perhaps more</source>
        <translation>vielleicht mehr</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>p95</source>
        <translation>p95</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Of the queries in the 15 minutes before %1.</source>
        <translation>Von den Abfragen in den 15 Minuten vor %1.</translation>
    </message>
    <message>
        <source>At the slowest node, %1.</source>
        <translation>Am langsamsten Knoten, %1.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Queries in 15 min</source>
        <translation>Abfragen in 15 min</translation>
    </message>
</context>
<context>
    <name>ErrorTexts</name>
    <message>
        <source>request %1</source>
        <translation>Anfrage %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>HTTP status</source>
        <translation>HTTP-Status</translation>
    </message>
    <message>
        <source>Request id</source>
        <translation>Anfrage-ID</translation>
    </message>
    <message>
        <source>Message id</source>
        <translation>Meldungs-ID</translation>
    </message>
    <message>
        <source>Version of the console</source>
        <translation>Version der Konsole</translation>
    </message>
</context>
<context>
    <name>HttpLine</name>
    <message>
        <source>%1 took longer than %2 s.</source>
        <translation>%1 hat länger als %2 s gebraucht.</translation>
    </message>
    <message>
        <source>Nothing listens at %1.</source>
        <translation>Unter %1 lauscht nichts.</translation>
    </message>
    <message>
        <source>The name %1 is not known.</source>
        <translation>Der Name %1 ist unbekannt.</translation>
    </message>
    <message>
        <source>%1 closed the connection.</source>
        <translation>%1 hat die Verbindung geschlossen.</translation>
    </message>
    <message>
        <source>Nobody vouches for the certificate of %1.</source>
        <translation>Niemand bürgt für das Zertifikat von %1.</translation>
    </message>
    <message>
        <source>%1 does not speak TLS as this program does.</source>
        <translation>%1 spricht TLS nicht so wie dieses Programm.</translation>
    </message>
</context>
<context>
    <name>ImportPlanner</name>
    <message>
        <source>%1 has the same uid.</source>
        <translation>%1 hat dieselbe uid.</translation>
    </message>
    <message>
        <source>A folder has the same title or uid.</source>
        <translation>Ein Ordner hat denselben Titel oder dieselbe uid.</translation>
    </message>
    <message>
        <source>%1 has the same title.</source>
        <translation>%1 hat denselben Titel.</translation>
    </message>
    <message>
        <source>It gets a uid of its own.</source>
        <translation>Es bekommt eine eigene uid.</translation>
    </message>
    <message>
        <source>%1 keeps its folder and its history.</source>
        <translation>%1 behält seinen Ordner und seinen Verlauf.</translation>
    </message>
    <message>
        <source>%1 is there already.</source>
        <translation>%1 gibt es schon.</translation>
    </message>
    <message>
        <source>No data source for %1.</source>
        <translation>Keine Datenquelle für %1.</translation>
    </message>
</context>
<context>
    <name>Incident</name>
    <message>
        <source>Gather an incident</source>
        <translation>Vorfall zusammenstellen</translation>
    </message>
    <message>
        <source>Export the incident to %1</source>
        <translation>Vorfall nach %1 exportieren</translation>
    </message>
</context>
<context>
    <name>Language</name>
    <message>
        <source>The language changes at the next start of the console.</source>
        <translation>Die Sprache ändert sich beim nächsten Start der Konsole.</translation>
    </message>
    <message>
        <source>English</source>
        <extracomment>not the word for English, but the name of this file&apos;s language in its own words</extracomment>
        <translation>Deutsch</translation>
    </message>
</context>
<context>
    <name>Licence</name>
    <message>
        <source>No licence.</source>
        <translation>Keine Lizenz.</translation>
    </message>
    <message>
        <source>Valid.</source>
        <translation>Gültig.</translation>
    </message>
    <message>
        <source>1 day left</source>
        <translation>noch 1 Tag</translation>
    </message>
    <message>
        <source>%1 days left</source>
        <translation>noch %1 Tage</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
    <message>
        <source>Not valid yet.</source>
        <translation>Noch nicht gültig.</translation>
    </message>
    <message>
        <source>Expired.</source>
        <translation>Abgelaufen.</translation>
    </message>
    <message>
        <source>Not usable.</source>
        <translation>Nicht verwendbar.</translation>
    </message>
    <message>
        <source>Renamed.</source>
        <translation>Umbenannt.</translation>
    </message>
    <message>
        <source>Ends soon.</source>
        <translation>Endet bald.</translation>
    </message>
    <message>
        <source>History of active users</source>
        <translation>Verlauf der aktiven Benutzer</translation>
    </message>
</context>
<context>
    <name>LicenceRows</name>
    <message>
        <source>valid</source>
        <translation>gültig</translation>
    </message>
    <message>
        <source>no licence</source>
        <translation>keine Lizenz</translation>
    </message>
    <message>
        <source>has not told</source>
        <translation>keine Angabe</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>not valid yet</source>
        <translation>noch nicht gültig</translation>
    </message>
    <message>
        <source>for another host</source>
        <translation>für einen anderen Host</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>nicht lesbar</translation>
    </message>
    <message>
        <source>the same</source>
        <translation>gleich</translation>
    </message>
    <message>
        <source>on its way</source>
        <translation>unterwegs</translation>
    </message>
    <message>
        <source>differs</source>
        <translation>weicht ab</translation>
    </message>
    <message>
        <source>installed</source>
        <translation>installiert</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>entfernt</translation>
    </message>
    <message>
        <source>host renamed</source>
        <translation>Host umbenannt</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Believes</source>
        <translation>Sieht</translation>
    </message>
    <message>
        <source>Compared</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Licence number</source>
        <translation>Lizenznummer</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Was</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>Kunde</translation>
    </message>
    <message>
        <source>For</source>
        <translation>Für</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Gültig bis</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>At present</source>
        <translation>Derzeit</translation>
    </message>
    <message>
        <source>With this licence</source>
        <translation>Mit dieser Lizenz</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Valid from</source>
        <translation>Gültig ab</translation>
    </message>
    <message>
        <source>Under this name until</source>
        <translation>Unter diesem Namen bis</translation>
    </message>
    <message>
        <source>Allows</source>
        <translation>Erlaubt</translation>
    </message>
</context>
<context>
    <name>LiveRows</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Normal</source>
        <translation>Normal</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Ausstehend</translation>
    </message>
    <message>
        <source>Firing</source>
        <translation>Ausgelöst</translation>
    </message>
    <message>
        <source>Recovering</source>
        <translation>Erholt sich</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Before: %1.</source>
        <translation>Vorher: %1.</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>Alarm</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
    <message>
        <source>Version %1 saved</source>
        <translation>Version %1 gespeichert</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>Editor opened</source>
        <translation>Editor geöffnet</translation>
    </message>
    <message>
        <source>Editor closed</source>
        <translation>Editor geschlossen</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message>
        <source>Node and channel</source>
        <translation>Knoten und Kanal</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Open editors</source>
        <translation>Offene Editoren</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
    <message>
        <source>Subscribers</source>
        <translation>Abonnenten</translation>
    </message>
    <message>
        <source>Messages/min</source>
        <translation>Nachrichten/min</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>%1 of organisation %2</source>
        <translation>%1 der Organisation %2</translation>
    </message>
    <message>
        <source>Shown to administrators of that organisation only.</source>
        <translation>Nur für Administratoren dieser Organisation sichtbar.</translation>
    </message>
    <message>
        <source>Cancelled after %1</source>
        <translation>Nach %1 abgebrochen</translation>
    </message>
    <message>
        <source>Given up after %1</source>
        <translation>Nach %1 aufgegeben</translation>
    </message>
    <message>
        <source>Failed after %1</source>
        <translation>Nach %1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>Took %1</source>
        <translation>Dauerte %1</translation>
    </message>
    <message>
        <source>Running for</source>
        <translation>Läuft seit</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>Datenquelle</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
</context>
<context>
    <name>Mail</name>
    <message>
        <source>Hello,</source>
        <translation>Guten Tag,</translation>
    </message>
    <message>
        <source>Hello %1,</source>
        <translation>Guten Tag %1,</translation>
    </message>
    <message>
        <source>You are invited to look at the dashboards of %1 at %2.</source>
        <translation>Sie sind eingeladen, die Dashboards von %1 unter %2 anzusehen.</translation>
    </message>
    <message>
        <source>%1 invites you to look at the dashboards of %2 at %3.</source>
        <translation>%1 lädt Sie ein, die Dashboards von %2 unter %3 anzusehen.</translation>
    </message>
    <message>
        <source>Invitation to %1</source>
        <translation>Einladung zu %1</translation>
    </message>
    <message>
        <source>Choose a password to accept the invitation</source>
        <translation>Wählen Sie ein Passwort, um die Einladung anzunehmen</translation>
    </message>
    <message>
        <source>The link works once, for whoever has it.</source>
        <translation>Der Link funktioniert einmal, für jeden, der ihn hat.</translation>
    </message>
    <message>
        <source>%1 added you to the organisation %2. Sign in as before to look at its dashboards.</source>
        <translation>%1 hat Sie zur Organisation %2 hinzugefügt. Melden Sie sich wie bisher an, um deren Dashboards anzusehen.</translation>
    </message>
    <message>
        <source>You were added to %1</source>
        <translation>Sie wurden zu %1 hinzugefügt</translation>
    </message>
    <message>
        <source>Open the dashboards</source>
        <translation>Dashboards öffnen</translation>
    </message>
    <message>
        <source>Welcome</source>
        <translation>Willkommen</translation>
    </message>
    <message>
        <source>you can sign in now. Your user name is %1.</source>
        <translation>Sie können sich jetzt anmelden. Ihr Benutzername ist %1.</translation>
    </message>
    <message>
        <source>Choose a new password</source>
        <translation>Neues Passwort wählen</translation>
    </message>
    <message>
        <source>somebody asked for a new password for the user %1 at %2.</source>
        <translation>jemand hat für den Benutzer %1 unter %2 ein neues Passwort angefordert.</translation>
    </message>
    <message>
        <source>The link works once, for 20 minutes, and signs out all browsers. If it was not you who asked, there is nothing to do: the old password stays.</source>
        <translation>Der Link funktioniert einmal, 20 Minuten lang, und meldet alle Browser ab. Wenn die Anfrage nicht von Ihnen kam, ist nichts zu tun: Das alte Passwort bleibt gültig.</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <extracomment>%1: a browser, %2: an operating system</extracomment>
        <translation>%1 unter %2</translation>
    </message>
    <message>
        <source>d MMMM yyyy, HH:mm</source>
        <extracomment>a date and time, in the notation of QDateTime::toString()</extracomment>
        <translation>d. MMMM yyyy, HH:mm</translation>
    </message>
    <message>
        <source>an old key of a session of yours was used at %1. This happens when somebody has copied the session from a browser, so it was ended: whoever used it has to sign in again.</source>
        <translation>bei %1 wurde ein alter Schlüssel einer Ihrer Sitzungen verwendet. Das geschieht, wenn jemand die Sitzung aus einem Browser kopiert hat. Deshalb wurde sie beendet: Wer sie genutzt hat, muss sich neu anmelden.</translation>
    </message>
    <message>
        <source>When: %1 UTC
Address: %2
Browser: %3</source>
        <translation>Zeit: %1 UTC
Adresse: %2
Browser: %3</translation>
    </message>
    <message>
        <source>Your session was ended</source>
        <translation>Ihre Sitzung wurde beendet</translation>
    </message>
    <message>
        <source>What to do: change your password, which signs out all other browsers</source>
        <translation>Was zu tun ist: Ändern Sie Ihr Passwort; das meldet alle anderen Browser ab</translation>
    </message>
    <message>
        <source>Then look at who is signed in as you</source>
        <translation>Sehen Sie dann nach, wer unter Ihrem Namen angemeldet ist</translation>
    </message>
</context>
<context>
    <name>NodeAddress</name>
    <message>
        <source>The address is &quot;%1&quot;, expected one like https://node-a:3000</source>
        <translation>Die Adresse ist „%1“, erwartet wird etwa https://node-a:3000</translation>
    </message>
</context>
<context>
    <name>PageAddresses</name>
    <message>
        <source>The address is &quot;%1&quot;, expected one like mdash://lab/users?object=ana.</source>
        <translation>Die Adresse ist „%1“, erwartet wird eine wie mdash://lab/users?object=ana.</translation>
    </message>
    <message>
        <source>The page of the address is &quot;%1&quot;, expected one of %2.</source>
        <translation>Die Seite der Adresse ist „%1“, erwartet wird eine von %2.</translation>
    </message>
</context>
<context>
    <name>People</name>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>Admin</translation>
    </message>
    <message>
        <source>Editor</source>
        <translation>Bearbeiter</translation>
    </message>
    <message>
        <source>Viewer</source>
        <translation>Betrachter</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>Keine Rolle</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Last seen</source>
        <translation>Zuletzt aktiv</translation>
    </message>
    <message>
        <source>%1, server administrator</source>
        <translation>%1, Serveradministrator</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Deaktiviert</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Teams</source>
        <translation>Teams</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
</context>
<context>
    <name>Policies</name>
    <message>
        <source>muted: %1</source>
        <translation>stumm: %1</translation>
    </message>
    <message>
        <source>only: %1</source>
        <translation>nur: %1</translation>
    </message>
    <message>
        <source>Takes it</source>
        <translation>Nimmt ihn</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>days %1</source>
        <translation>Tage %1</translation>
    </message>
    <message>
        <source>months %1</source>
        <translation>Monate %1</translation>
    </message>
    <message>
        <source>always</source>
        <translation>immer</translation>
    </message>
    <message>
        <source>Matchers</source>
        <translation>Bedingungen</translation>
    </message>
    <message>
        <source>This alert</source>
        <translation>Dieser Alarm</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>Kontaktpunkt</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>Intervall</translation>
    </message>
    <message>
        <source>Repeat</source>
        <translation>Wiederholung</translation>
    </message>
    <message>
        <source>Timings</source>
        <translation>Zeitpläne</translation>
    </message>
    <message>
        <source>Continues</source>
        <translation>Fährt fort</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>Herkunft</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
</context>
<context>
    <name>PolicyForm</name>
    <message>
        <source>Takes alerts with these labels; without any, every alert</source>
        <translation>Nimmt Alarme mit diesen Labels; ohne Labels jeden</translation>
    </message>
    <message>
        <source>The node&apos;s default</source>
        <translation>Standard des Knotens</translation>
    </message>
    <message>
        <source>As the policy above</source>
        <translation>Wie die übergeordnete Richtlinie</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message>
        <source>Labels, separated by commas. Three dots stand for all labels.</source>
        <translation>Labels, durch Kommas getrennt. Drei Punkte stehen für alle Labels.</translation>
    </message>
    <message>
        <source>Wait before the first message</source>
        <translation>Wartezeit vor der ersten Nachricht</translation>
    </message>
    <message>
        <source>Interval between messages about changes</source>
        <translation>Abstand zwischen Nachrichten über Änderungen</translation>
    </message>
    <message>
        <source>Repeat what has not changed after</source>
        <translation>Unverändertes wiederholen nach</translation>
    </message>
    <message>
        <source>Durations such as 30s, 5m or 4h.</source>
        <translation>Zeitspannen wie 30s, 5m oder 4h.</translation>
    </message>
    <message>
        <source>These fields are of the policy that is selected in the tree. Save stores the whole tree.</source>
        <translation>Diese Felder gehören zur im Baum gewählten Richtlinie. „Speichern“ speichert den ganzen Baum.</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>Kontaktpunkt</translation>
    </message>
    <message>
        <source>Go on to the following policies</source>
        <translation>Auch die folgenden Richtlinien prüfen</translation>
    </message>
    <message>
        <source>Muted during</source>
        <translation>Stumm während</translation>
    </message>
    <message>
        <source>Active only during</source>
        <translation>Nur aktiv während</translation>
    </message>
</context>
<context>
    <name>ProfileRows</name>
    <message>
        <source>Looking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>Not watched</source>
        <translation>Nicht überwacht</translation>
    </message>
    <message>
        <source>Up; messages unseen</source>
        <translation>In Betrieb; Nachrichten ungeprüft</translation>
    </message>
    <message>
        <source>Messages are watched while you are signed in.</source>
        <translation>Nachrichten werden überwacht, solange Sie angemeldet sind.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1: %2 (as before)</source>
        <translation>%1: %2 (wie zuvor)</translation>
    </message>
    <message>
        <source>%1: %2
    before: %3</source>
        <translation>%1: %2
    zuvor: %3</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Umgebung</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>ms</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>Ausgestellt für</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>Ausgestellt von</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Gültig bis</translation>
    </message>
    <message>
        <source>Key: the same as before</source>
        <translation>Schlüssel: derselbe wie zuvor</translation>
    </message>
    <message>
        <source>Key: another one</source>
        <translation>Schlüssel: ein anderer</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>%1 of %2 up</source>
        <translation>%1 von %2 in Betrieb</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>Nicht angemeldet</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Verbunden</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>Antwortzeit</translation>
    </message>
</context>
<context>
    <name>ProfileTexts</name>
    <message>
        <source>The nodes are %1 and %2, expected https for all or for none: each gets the password.</source>
        <translation>Die Knoten sind %1 und %2, erwartet wird https für alle oder für keinen: Jeder erhält das Passwort.</translation>
    </message>
    <message>
        <source>There is no node, expected at least one like https://node-a:3000</source>
        <translation>Es ist kein Knoten angegeben, erwartet wird mindestens einer wie https://node-a:3000</translation>
    </message>
    <message>
        <source>%1 holds no certificate, expected one as PEM.</source>
        <translation>%1 enthält kein Zertifikat, erwartet wird eines als PEM.</translation>
    </message>
    <message>
        <source>The name is &quot;%1&quot;, expected 1 to 80 characters.</source>
        <translation>Der Name ist „%1“, erwartet werden 1 bis 80 Zeichen.</translation>
    </message>
    <message>
        <source>The colour is &quot;%1&quot;, expected one of %2.</source>
        <translation>Die Farbe ist „%1“, erwartet wird eine von %2.</translation>
    </message>
    <message>
        <source>The key is %1, expected its client certificate, too.</source>
        <translation>Der Schlüssel ist %1, erwartet wird auch sein Client-Zertifikat.</translation>
    </message>
    <message>
        <source>The key in %1 has a passphrase. Type it in the list of clusters.</source>
        <translation>Der Schlüssel in %1 hat eine Passphrase. Geben Sie sie in der Liste der Cluster ein.</translation>
    </message>
    <message>
        <source>The passphrase does not open an RSA or EC key in %1.</source>
        <translation>Die Passphrase öffnet keinen RSA- oder EC-Schlüssel in %1.</translation>
    </message>
    <message>
        <source>%1 holds no private key, expected an RSA or EC key as PEM.</source>
        <translation>%1 enthält keinen privaten Schlüssel, erwartet wird ein RSA- oder EC-Schlüssel als PEM.</translation>
    </message>
</context>
<context>
    <name>RangeChoice</name>
    <message>
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Last %1 minutes</source>
        <translation>Letzte %1 Minuten</translation>
    </message>
    <message>
        <source>Last %1 hours</source>
        <translation>Letzte %1 Stunden</translation>
    </message>
    <message>
        <source>Last %1 days</source>
        <translation>Letzte %1 Tage</translation>
    </message>
</context>
<context>
    <name>ReversalTexts</name>
    <message>
        <source>It has changed since: %1 is “%2”, expected “%3”.</source>
        <translation>Das Objekt wurde seither geändert: %1 ist „%2“, erwartet wird „%3“.</translation>
    </message>
    <message>
        <source>Revert</source>
        <translation>Zurücknehmen</translation>
    </message>
    <message>
        <source>Version %1 becomes the newest. The dashboard stays in its folder.</source>
        <translation>Version %1 wird die neueste. Das Dashboard bleibt in seinem Ordner.</translation>
    </message>
    <message>
        <source>%1 goes back from “%2” to “%3”.</source>
        <translation>%1 wird von „%2“ auf „%3“ zurückgesetzt.</translation>
    </message>
    <message>
        <source>It is no longer in the bin.</source>
        <translation>Sie ist nicht mehr im Papierkorb.</translation>
    </message>
    <message>
        <source>The rule comes back from the bin, and is evaluated again.</source>
        <translation>Die Regel kommt aus dem Papierkorb zurück und wird wieder ausgewertet.</translation>
    </message>
    <message>
        <source>The bin opens, and says what would come back with it.</source>
        <translation>Der Papierkorb öffnet sich und nennt, was mit zurückkäme.</translation>
    </message>
</context>
<context>
    <name>Routing</name>
    <message>
        <source>the default policy</source>
        <translation>die Standardrichtlinie</translation>
    </message>
    <message>
        <source>the policy %1</source>
        <translation>die Richtlinie %1</translation>
    </message>
    <message>
        <source>the contact point %1</source>
        <translation>der Kontaktpunkt %1</translation>
    </message>
    <message>
        <source>the template %1</source>
        <translation>die Vorlage %1</translation>
    </message>
    <message>
        <source>A provisioning file defines this, so it is read-only here. Change it in the file.</source>
        <translation>Eine Provisionierungsdatei legt dies fest, daher ist es hier schreibgeschützt. Ändern Sie es in der Datei.</translation>
    </message>
    <message>
        <source>A tool defines this through the provisioning API, so it is read-only here.</source>
        <translation>Ein Werkzeug legt dies über die Provisionierungs-API fest, daher ist es hier schreibgeschützt.</translation>
    </message>
    <message>
        <source>Default policy</source>
        <translation>Standardrichtlinie</translation>
    </message>
    <message>
        <source>Every alert</source>
        <translation>Jeder Alarm</translation>
    </message>
    <message>
        <source>Somebody saved meanwhile.</source>
        <translation>Jemand hat inzwischen gespeichert.</translation>
    </message>
    <message>
        <source>%1 saved meanwhile, at %2.</source>
        <translation>%1 hat inzwischen gespeichert, um %2.</translation>
    </message>
    <message>
        <source>%1 was deleted or renamed.</source>
        <translation>%1 wurde gelöscht oder umbenannt.</translation>
    </message>
    <message>
        <source>That changed %1.</source>
        <translation>Geändert wurde: %1.</translation>
    </message>
    <message>
        <source>The name %1 is taken. Choose another one.</source>
        <translation>Der Name %1 ist vergeben. Wählen Sie einen anderen.</translation>
    </message>
</context>
<context>
    <name>SchemaHints</name>
    <message>
        <source>The name of the dashboard.</source>
        <translation>Der Name des Dashboards.</translation>
    </message>
    <message>
        <source>Names the dashboard in addresses. It cannot be changed here.</source>
        <translation>Benennt das Dashboard in Adressen. Hier nicht änderbar.</translation>
    </message>
    <message>
        <source>A list of words to find it by.</source>
        <translation>Eine Liste von Wörtern, unter denen man es findet.</translation>
    </message>
    <message>
        <source>How often it asks anew, such as 30s; empty for never.</source>
        <translation>Wie oft es neu abfragt, etwa 30s; leer für nie.</translation>
    </message>
    <message>
        <source>The zone that times are shown in: browser, utc, or one such as Europe/Berlin.</source>
        <translation>Die Zeitzone der Anzeige: browser, utc oder eine wie Europe/Berlin.</translation>
    </message>
    <message>
        <source>What panels share of the pointer: 0 nothing, 1 the crosshair, 2 the tool tip.</source>
        <translation>Was Panels vom Zeiger teilen: 0 nichts, 1 das Fadenkreuz, 2 den Tooltip.</translation>
    </message>
    <message>
        <source>The age of this JSON. Older forms are upgraded when they are shown.</source>
        <translation>Der Stand dieses JSON. Ältere Formen werden beim Anzeigen umgewandelt.</translation>
    </message>
    <message>
        <source>The time range that it opens with.</source>
        <translation>Der Zeitraum, mit dem es sich öffnet.</translation>
    </message>
    <message>
        <source>The panels and rows.</source>
        <translation>Die Panels und Zeilen.</translation>
    </message>
    <message>
        <source>The panels by name. The layout says where each stands.</source>
        <translation>Die Panels nach Namen. Das Layout sagt, wo jedes steht.</translation>
    </message>
    <message>
        <source>The variables, which queries and titles name as $name.</source>
        <translation>Die Variablen, die Abfragen und Titel als $name nennen.</translation>
    </message>
    <message>
        <source>A time such as now-6h, or a date.</source>
        <translation>Eine Zeit wie now-6h oder ein Datum.</translation>
    </message>
    <message>
        <source>A number that no other panel of the dashboard has.</source>
        <translation>Eine Nummer, die kein anderes Panel des Dashboards hat.</translation>
    </message>
    <message>
        <source>Stands above the panel; may name variables.</source>
        <translation>Steht über dem Panel; darf Variablen nennen.</translation>
    </message>
    <message>
        <source>How the panel draws its data.</source>
        <translation>Wie das Panel seine Daten zeichnet.</translation>
    </message>
    <message>
        <source>Place and size, in a grid of 24 columns.</source>
        <translation>Ort und Größe, in einem Raster von 24 Spalten.</translation>
    </message>
    <message>
        <source>The type and uid of the data source; without it, the default one.</source>
        <translation>Typ und UID der Datenquelle; ohne Angabe die Standardquelle.</translation>
    </message>
    <message>
        <source>The queries.</source>
        <translation>Die Abfragen.</translation>
    </message>
    <message>
        <source>Units, limits, colours and thresholds: defaults for all fields, overrides for some.</source>
        <translation>Einheiten, Grenzen, Farben und Schwellenwerte: defaults für alle Felder, overrides für einzelne.</translation>
    </message>
    <message>
        <source>Settings of this kind of panel.</source>
        <translation>Einstellungen dieser Art von Panel.</translation>
    </message>
    <message>
        <source>Steps that change the data before it is drawn, in this order.</source>
        <translation>Schritte, die die Daten vor dem Zeichnen ändern, in dieser Reihenfolge.</translation>
    </message>
    <message>
        <source>The name of a variable: the panel is shown once for each of its values.</source>
        <translation>Der Name einer Variablen: Das Panel erscheint einmal für jeden ihrer Werte.</translation>
    </message>
    <message>
        <source>The least distance of points, such as 1m.</source>
        <translation>Der kleinste Abstand der Punkte, etwa 1m.</translation>
    </message>
    <message>
        <source>The first column, 0 to 23.</source>
        <translation>Die erste Spalte, 0 bis 23.</translation>
    </message>
    <message>
        <source>The distance from the top, in rows of the grid.</source>
        <translation>Der Abstand von oben, in Zeilen des Rasters.</translation>
    </message>
    <message>
        <source>The width, 1 to 24 columns.</source>
        <translation>Die Breite, 1 bis 24 Spalten.</translation>
    </message>
    <message>
        <source>The height, in rows of the grid.</source>
        <translation>Die Höhe, in Zeilen des Rasters.</translation>
    </message>
    <message>
        <source>The uid of a data source, or a variable such as ${source}.</source>
        <translation>Die UID einer Datenquelle oder eine Variable wie ${source}.</translation>
    </message>
    <message>
        <source>Names the query within its panel: A, B and so on.</source>
        <translation>Benennt die Abfrage in ihrem Panel: A, B und so weiter.</translation>
    </message>
    <message>
        <source>How values are written.</source>
        <translation>Wie Werte geschrieben werden.</translation>
    </message>
    <message>
        <source>Colours by value: each step holds from its value upwards.</source>
        <translation>Farben nach Wert: Jede Stufe gilt von ihrem Wert an aufwärts.</translation>
    </message>
    <message>
        <source>Queries and titles name the variable as $name.</source>
        <translation>Abfragen und Titel nennen die Variable als $name.</translation>
    </message>
</context>
<context>
    <name>Server</name>
    <message>
        <source>No node is ready.</source>
        <translation>Kein Knoten ist bereit.</translation>
    </message>
    <message>
        <source>%1 of %2 nodes are ready; not ready: %3.</source>
        <translation>%1 von %2 Knoten bereit; nicht bereit: %3.</translation>
    </message>
    <message>
        <source>All nodes are ready, but something needs attention.</source>
        <translation>Alle Knoten sind bereit, aber etwas braucht Aufmerksamkeit.</translation>
    </message>
    <message>
        <source>The node is ready.</source>
        <translation>Der Knoten ist bereit.</translation>
    </message>
    <message>
        <source>All %1 nodes are ready.</source>
        <translation>Alle %1 Knoten sind bereit.</translation>
    </message>
    <message>
        <source>%1 started (%2).</source>
        <extracomment>%1: a node, %2: its version</extracomment>
        <translation>%1 wurde gestartet (%2).</translation>
    </message>
    <message>
        <source>%1 started again (%2); it had ended without a word.</source>
        <translation>%1 wurde neu gestartet (%2); er war ohne Abmeldung ausgefallen.</translation>
    </message>
    <message>
        <source>%1 ended.</source>
        <extracomment>%1: a node</extracomment>
        <translation>%1 wurde beendet.</translation>
    </message>
    <message>
        <source>%1 has not been heard of for 15 s.</source>
        <translation>%1 hat sich seit 15 s nicht gemeldet.</translation>
    </message>
    <message>
        <source>%1 is back after a silence.</source>
        <translation>%1 meldet sich wieder.</translation>
    </message>
    <message>
        <source>%1 had the identity of a node that runs elsewhere, and got a new one.</source>
        <translation>%1 hatte die Identität eines Knotens, der anderswo läuft, und hat eine neue erhalten.</translation>
    </message>
    <message>
        <source>%1 had %2 drained.</source>
        <extracomment>%1: a user, %2: a node</extracomment>
        <translation>%1 hat %2 entlasten lassen.</translation>
    </message>
    <message>
        <source>%1 had %2 serve again.</source>
        <extracomment>%1: a user, %2: a node</extracomment>
        <translation>%1 hat %2 fortsetzen lassen.</translation>
    </message>
    <message>
        <source>%1 took over %2.</source>
        <extracomment>%1: a node, %2: a lease</extracomment>
        <translation>%1 hat %2 übernommen.</translation>
    </message>
    <message>
        <source>%1 made the tables of release %2.</source>
        <translation>%1 hat die Tabellen von Release %2 angelegt.</translation>
    </message>
    <message>
        <source>%1 migrated the schema from release %2 to %3.</source>
        <translation>%1 hat das Schema von Release %2 auf %3 migriert.</translation>
    </message>
    <message>
        <source>%1 removes from the schema what releases before %2 need.</source>
        <translation>%1 entfernt aus dem Schema, was Releases vor %2 brauchen.</translation>
    </message>
    <message>
        <source>A session of %1 was ended: an old token of it came from %2, so somebody may have copied the cookie.</source>
        <translation>Eine Sitzung von %1 wurde beendet: Ein altes Token dieser Sitzung kam von %2, vielleicht hat also jemand das Cookie kopiert.</translation>
    </message>
    <message>
        <source>%1 installed a licence for %2.</source>
        <translation>%1 hat eine Lizenz für %2 installiert.</translation>
    </message>
    <message>
        <source>%1 removed the licence.</source>
        <translation>%1 hat die Lizenz entfernt.</translation>
    </message>
    <message>
        <source>The clock of %1 differs from the database&apos;s by up to %2 ms.</source>
        <translation>Die Uhr von %1 weicht um bis zu %2 ms von der Uhr der Datenbank ab.</translation>
    </message>
    <message>
        <source>Synchronise the clocks of nodes and database server, for example with chrony.</source>
        <translation>Synchronisieren Sie die Uhren der Knoten und des Datenbankservers, zum Beispiel mit chrony.</translation>
    </message>
    <message>
        <source>More than one node is called %1.</source>
        <translation>Mehr als ein Knoten heißt %1.</translation>
    </message>
    <message>
        <source>Give each node an instance_name of its own.</source>
        <translation>Geben Sie jedem Knoten einen eigenen instance_name.</translation>
    </message>
    <message>
        <source>Nodes of releases %1 to %2 have run side by side for a day.</source>
        <translation>Knoten der Releases %1 bis %2 laufen seit einem Tag nebeneinander.</translation>
    </message>
    <message>
        <source>Finish the upgrade: install the same version on all nodes.</source>
        <translation>Schließen Sie das Upgrade ab: Installieren Sie auf allen Knoten dieselbe Version.</translation>
    </message>
    <message>
        <source>A migration of the schema has made no progress for %1 minutes.</source>
        <translation>Eine Migration des Schemas kommt seit %1 Minuten nicht voran.</translation>
    </message>
    <message>
        <source>Look for &quot;migration&quot; in the logs of the nodes, and for statements that wait for a lock in the database.</source>
        <translation>Suchen Sie in den Logs der Knoten nach „migration“ und in der Datenbank nach Anweisungen, die auf eine Sperre warten.</translation>
    </message>
    <message>
        <source>%1 ended without a word.</source>
        <extracomment>%1: one node or several</extracomment>
        <translation>Ohne Abmeldung ausgefallen: %1.</translation>
    </message>
    <message>
        <source>Look at the log of its machine, and start it again if it should run.</source>
        <translation>Sehen Sie ins Log seines Rechners und starten Sie ihn neu, wenn er laufen soll.</translation>
    </message>
    <message>
        <source>The data folder was copied from a node that still runs, so this node got an identity of its own.</source>
        <translation>Der Datenordner wurde von einem Knoten kopiert, der noch läuft; deshalb hat dieser Knoten eine eigene Identität erhalten.</translation>
    </message>
    <message>
        <source>Give each node a data folder of its own; nothing else is to be done.</source>
        <translation>Geben Sie jedem Knoten einen eigenen Datenordner; sonst ist nichts zu tun.</translation>
    </message>
    <message>
        <source>The schema of the database needs release %1 or later, so a node of release %2 serves nobody.</source>
        <translation>Das Schema der Datenbank braucht Release %1 oder neuer; ein Knoten mit Release %2 bedient deshalb niemanden.</translation>
    </message>
    <message>
        <source>Install release %1 or later on it.</source>
        <translation>Installieren Sie dort Release %1 oder neuer.</translation>
    </message>
    <message>
        <source>secret_key of %1 differs from the one that this cluster was made with, so it does not serve.</source>
        <translation>Der secret_key von %1 ist nicht der, mit dem dieser Cluster angelegt wurde; der Knoten bedient deshalb niemanden.</translation>
    </message>
    <message>
        <source>Give it the [security] secret_key of the other nodes and restart it. A node where none is set has made its own: the file secret_key in its data folder.</source>
        <translation>Geben Sie ihm den [security] secret_key der anderen Knoten und starten Sie ihn neu. Ein Knoten, auf dem keiner gesetzt ist, hat einen eigenen erzeugt: die Datei secret_key in seinem Datenordner.</translation>
    </message>
    <message>
        <source>%1 of %2 differs from that of %3.</source>
        <extracomment>%1: a setting, %2 and %3: nodes</extracomment>
        <translation>%1 ist auf %2 anders als auf %3.</translation>
    </message>
    <message>
        <source>%1 differs between %2.</source>
        <extracomment>%1: a setting, %2: nodes</extracomment>
        <translation>%1 unterscheidet sich zwischen %2.</translation>
    </message>
    <message>
        <source>Make it the same on all nodes, and restart those that had another.</source>
        <translation>Gleichen Sie den Wert auf allen Knoten an und starten Sie die neu, die einen anderen hatten.</translation>
    </message>
    <message>
        <source>Set %1 to the same value on all nodes, and restart those that had another.</source>
        <translation>Setzen Sie %1 auf allen Knoten auf denselben Wert und starten Sie die neu, die einen anderen hatten.</translation>
    </message>
    <message>
        <source>The provisioning files of %1 are not those of %2, which are applied.</source>
        <translation>Die Provisioning-Dateien von %1 sind andere als die von %2, die angewendet werden.</translation>
    </message>
    <message>
        <source>The provisioning files differ between %1, so no change of them is applied.</source>
        <translation>Die Provisioning-Dateien unterscheiden sich zwischen %1; Änderungen daran werden deshalb nicht angewendet.</translation>
    </message>
    <message>
        <source>Bring the folder [paths] provisioning of all nodes to the same state.</source>
        <translation>Bringen Sie den Ordner [paths] provisioning auf allen Knoten auf denselben Stand.</translation>
    </message>
    <message>
        <source>Put the licence there that the vendor sent for this address, or take the setting away; what holds goes on.</source>
        <translation>Hinterlegen Sie dort die Lizenz, die der Hersteller für diese Adresse geschickt hat, oder entfernen Sie die Einstellung; was gilt, gilt weiter.</translation>
    </message>
    <message>
        <source>Nearly everybody signs in through %1, whose word on who asks does not count here, so all seem to be one client and wrong passwords of one slow down the others.</source>
        <translation>Fast alle melden sich über %1 an, dessen Angabe des Absenders hier nicht zählt. So erscheinen alle als ein Client, und falsche Passwörter einer Person bremsen die anderen.</translation>
    </message>
    <message>
        <source>If that is your balancer, add it to [server] trusted_proxies on all nodes, and restart them.</source>
        <translation>Wenn das Ihr Loadbalancer ist, tragen Sie ihn auf allen Knoten in [server] trusted_proxies ein und starten Sie sie neu.</translation>
    </message>
    <message>
        <source>Notifications of PostgreSQL do not reach this node, so it sees what others change up to a second later.</source>
        <translation>Benachrichtigungen von PostgreSQL erreichen diesen Knoten nicht; er sieht Änderungen anderer deshalb bis zu eine Sekunde später.</translation>
    </message>
    <message>
        <source>Let the nodes reach PostgreSQL without a pooler in transaction mode, or use one in session mode.</source>
        <translation>Verbinden Sie die Knoten ohne Pooler im Transaktionsmodus mit PostgreSQL oder verwenden Sie einen im Sitzungsmodus.</translation>
    </message>
    <message>
        <source>Redis does not answer this node, so it sees what others change up to a second later.</source>
        <translation>Redis antwortet diesem Knoten nicht; er sieht Änderungen anderer deshalb bis zu eine Sekunde später.</translation>
    </message>
    <message>
        <source>Start Redis, or correct [live] ha_engine_address; nothing is lost meanwhile.</source>
        <translation>Starten Sie Redis oder korrigieren Sie [live] ha_engine_address; bis dahin geht nichts verloren.</translation>
    </message>
    <message>
        <source>The queries gave data, but the transformations leave none of it.</source>
        <translation>Die Abfragen haben Daten geliefert, aber die Transformationen lassen nichts davon übrig.</translation>
    </message>
    <message>
        <source>The first %1 of %2 categories are shown.</source>
        <translation>Die ersten %1 von %2 Kategorien werden angezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 rows are shown.</source>
        <translation>Die ersten %1 von %2 Zeilen werden angezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 series are shown.</source>
        <translation>Die ersten %1 von %2 Serien werden angezeigt.</translation>
    </message>
    <message>
        <source>The first %1 rows are shown.</source>
        <translation>Die ersten %1 Zeilen werden angezeigt.</translation>
    </message>
    <message>
        <source>%1 of %2 lines are shown.</source>
        <translation>%1 von %2 Zeilen werden angezeigt.</translation>
    </message>
    <message>
        <source>Each candle stands for %1 rows.</source>
        <translation>Jede Kerze steht für %1 Zeilen.</translation>
    </message>
    <message>
        <source>Icons and figures are drawn as plain shapes, pictures are not loaded, and buttons call nothing.</source>
        <translation>Symbole und Figuren werden als einfache Formen gezeichnet, Bilder werden nicht geladen, und Schaltflächen rufen nichts auf.</translation>
    </message>
    <message>
        <source>The layer of type %1 is not drawn.</source>
        <translation>Die Ebene vom Typ %1 wird nicht gezeichnet.</translation>
    </message>
    <message>
        <source>Of the layer of type %1 only the places are drawn.</source>
        <translation>Von der Ebene vom Typ %1 werden nur die Orte gezeichnet.</translation>
    </message>
    <message>
        <source>Rows without a known place are left out: %1.</source>
        <translation>Zeilen ohne bekannten Ort werden ausgelassen: %1.</translation>
    </message>
    <message>
        <source>The series have no names to show; their values are shown.</source>
        <translation>Die Serien haben keine Namen; stattdessen werden ihre Werte angezeigt.</translation>
    </message>
    <message>
        <source>Of %1 points a series, the least and greatest of each pixel are shown.</source>
        <translation>Von %1 Punkten je Serie werden der kleinste und der größte jedes Pixels angezeigt.</translation>
    </message>
    <message>
        <source>The series have too many different times to show each point: the least and greatest of short stretches are shown.</source>
        <translation>Die Serien haben zu viele verschiedene Zeitpunkte, um jeden Punkt zu zeigen: Angezeigt werden Minimum und Maximum kurzer Abschnitte.</translation>
    </message>
    <message>
        <source>%1 value is no finite number and left out.</source>
        <extracomment>%1: the number 1</extracomment>
        <translation>%1 Wert ist keine endliche Zahl und wird ausgelassen.</translation>
    </message>
    <message>
        <source>%1 values are no finite number and left out.</source>
        <translation>%1 Werte sind keine endlichen Zahlen und werden ausgelassen.</translation>
    </message>
    <message>
        <source>The data has no time and number to draw. A table may show it.</source>
        <translation>Die Daten enthalten keine Zeit und Zahl zum Zeichnen. Eine Tabelle kann sie vielleicht zeigen.</translation>
    </message>
    <message>
        <source>Of rows with the same x the last is shown. An XY chart shows them all.</source>
        <translation>Von Zeilen mit demselben x wird die letzte angezeigt. Ein XY-Diagramm zeigt alle.</translation>
    </message>
    <message>
        <source>The dashboard has or repeats to more than %1 panels; the rest is left out</source>
        <translation>Das Dashboard hat, Wiederholungen eingerechnet, mehr als %1 Panels; der Rest wird ausgelassen</translation>
    </message>
    <message>
        <source>Only the first 2,000,000 points are shown: choose a shorter time range or fewer series.</source>
        <translation>Nur die ersten 2.000.000 Punkte werden angezeigt: Wählen Sie einen kürzeren Zeitraum oder weniger Serien.</translation>
    </message>
    <message>
        <source>The panel&apos;s relative time (timeFrom) &quot;%1&quot; is not applied: expected one like 6h, now/d or now-2y/y.</source>
        <translation>Die relative Zeit (timeFrom) „%1“ des Panels wird nicht angewendet: Erwartet wird etwa 6h, now/d oder now-2y/y.</translation>
    </message>
    <message>
        <source>The panel&apos;s time shift (timeShift) &quot;%1&quot; is not applied: expected one like 1d or 1M/M.</source>
        <translation>Die Zeitverschiebung (timeShift) „%1“ des Panels wird nicht angewendet: Erwartet wird etwa 1d oder 1M/M.</translation>
    </message>
    <message>
        <source>The filters are not applied to data sources of type %1.</source>
        <translation>Die Filter werden auf Datenquellen vom Typ %1 nicht angewendet.</translation>
    </message>
    <message>
        <source>The data of this panel may be incomplete.</source>
        <translation>Die Daten dieses Panels sind vielleicht unvollständig.</translation>
    </message>
    <message>
        <source>A part of this panel&apos;s data could not be read.</source>
        <translation>Ein Teil der Daten dieses Panels konnte nicht gelesen werden.</translation>
    </message>
    <message>
        <source>The answer is partial: some of the data source&apos;s storage nodes did not answer.</source>
        <translation>Die Antwort ist unvollständig: Einige Speicherknoten der Datenquelle haben nicht geantwortet.</translation>
    </message>
    <message>
        <source>Bars need a number, and a text or time to stand along</source>
        <translation>Balken brauchen eine Zahl und einen Text oder eine Zeit als Achse</translation>
    </message>
    <message>
        <source>A histogram needs numbers</source>
        <translation>Ein Histogramm braucht Zahlen</translation>
    </message>
    <message>
        <source>Candles need a time and a price</source>
        <translation>Kerzen brauchen eine Zeit und einen Kurs</translation>
    </message>
    <message>
        <source>The canvas has no elements</source>
        <translation>Die Zeichenfläche hat keine Elemente</translation>
    </message>
    <message>
        <source>No row has a place on the map</source>
        <translation>Keine Zeile hat einen Ort auf der Karte</translation>
    </message>
    <message>
        <source>A node graph needs edges with the fields source and target, or nodes with the field id</source>
        <translation>Ein Knotengraph braucht Kanten mit den Feldern source und target oder Knoten mit dem Feld id</translation>
    </message>
    <message>
        <source>A trend needs numbers in one field for x, and in another for y</source>
        <translation>Ein Trend braucht Zahlen in einem Feld für x und in einem anderen für y</translation>
    </message>
    <message>
        <source>A trend needs numbers in the field %1 for x, and in another for y</source>
        <translation>Ein Trend braucht Zahlen im Feld %1 für x und in einem anderen für y</translation>
    </message>
    <message>
        <source>An XY chart needs a number for x and one for y in the same row</source>
        <translation>Ein XY-Diagramm braucht in derselben Zeile eine Zahl für x und eine für y</translation>
    </message>
    <message>
        <source>Panels of type %1 cannot be drawn here</source>
        <translation>Panels vom Typ %1 können hier nicht gezeichnet werden</translation>
    </message>
    <message>
        <source>Panels of type %1 cannot be drawn here.</source>
        <translation>Panels vom Typ %1 können hier nicht gezeichnet werden.</translation>
    </message>
    <message>
        <source>The dashboard does not say what kind of panel this is: that of a library panel must be part of it.</source>
        <translation>Das Dashboard nennt die Art dieses Panels nicht: Die eines Bibliothekspanels muss darin stehen.</translation>
    </message>
    <message>
        <source>The panel whose result is shown here is not there</source>
        <translation>Das Panel, dessen Ergebnis hier angezeigt wird, fehlt</translation>
    </message>
    <message>
        <source>The query is for data sources of type %1, but its data source is of type %2.</source>
        <translation>Die Abfrage ist für Datenquellen vom Typ %1, ihre Datenquelle hat aber den Typ %2.</translation>
    </message>
    <message>
        <source>Data sources of type %1 cannot be asked by this version.</source>
        <translation>Datenquellen vom Typ %1 kann diese Version nicht abfragen.</translation>
    </message>
    <message>
        <source>The data of this panel could not be read.</source>
        <translation>Die Daten dieses Panels konnten nicht gelesen werden.</translation>
    </message>
    <message>
        <source>Only %1 panels are drawn at once: open fewer rows or choose fewer values.</source>
        <translation>Nur %1 Panels werden auf einmal gezeichnet: Öffnen Sie weniger Zeilen oder wählen Sie weniger Werte.</translation>
    </message>
    <message>
        <source>The answers for this dashboard are larger than 256 MiB: choose a shorter time range.</source>
        <translation>Die Antworten für dieses Dashboard sind größer als 256 MiB: Wählen Sie einen kürzeren Zeitraum.</translation>
    </message>
    <message>
        <source>Internal error</source>
        <translation>Interner Fehler</translation>
    </message>
    <message>
        <source>Data source not found</source>
        <translation>Datenquelle nicht gefunden</translation>
    </message>
    <message>
        <source>Data source is working</source>
        <translation>Die Datenquelle funktioniert</translation>
    </message>
    <message>
        <source>Data source successfully connected.</source>
        <translation>Die Verbindung zur Datenquelle steht.</translation>
    </message>
    <message>
        <source>Database Connection OK</source>
        <translation>Die Verbindung zur Datenbank steht</translation>
    </message>
    <message>
        <source>The built-in data source is working</source>
        <translation>Die eingebaute Datenquelle funktioniert</translation>
    </message>
    <message>
        <source>The data source answered HTTP status %1</source>
        <translation>Die Datenquelle antwortete mit dem HTTP-Status %1</translation>
    </message>
    <message>
        <source>The data source redirects to another address (HTTP status %1): expected a URL that answers itself</source>
        <translation>Die Datenquelle leitet auf eine andere Adresse um (HTTP-Status %1): Erwartet wird eine URL, die selbst antwortet</translation>
    </message>
    <message>
        <source>The data source refused our credentials (HTTP status %1)</source>
        <translation>Die Datenquelle hat die Zugangsdaten abgelehnt (HTTP-Status %1)</translation>
    </message>
    <message>
        <source>The data source&apos;s answer is not that of %1 (HTTP status %2)</source>
        <translation>Die Antwort der Datenquelle passt nicht zu %1 (HTTP-Status %2)</translation>
    </message>
    <message>
        <source>The data source&apos;s answer is not that of a Prometheus API</source>
        <translation>Die Antwort der Datenquelle ist nicht die einer Prometheus-API</translation>
    </message>
    <message>
        <source>The data source&apos;s answer is not that of an InfluxDB (HTTP status %1)</source>
        <translation>Die Antwort der Datenquelle ist nicht die einer InfluxDB (HTTP-Status %1)</translation>
    </message>
    <message>
        <source>User with email &apos;%1&apos; or username &apos;%2&apos; already exists</source>
        <translation>Es gibt schon einen Benutzer mit der E-Mail-Adresse „%1“ oder dem Benutzernamen „%2“</translation>
    </message>
    <message>
        <source>User not found</source>
        <translation>Benutzer nicht gefunden</translation>
    </message>
    <message>
        <source>User is already added to this team</source>
        <translation>Der Benutzer gehört schon zu diesem Team</translation>
    </message>
    <message>
        <source>User is already member of this organization</source>
        <translation>Der Benutzer ist schon Mitglied dieser Organisation</translation>
    </message>
    <message>
        <source>Team name taken</source>
        <translation>Der Teamname ist schon vergeben</translation>
    </message>
    <message>
        <source>Organization name taken</source>
        <translation>Der Name der Organisation ist schon vergeben</translation>
    </message>
    <message>
        <source>Cannot assign a role higher than user&apos;s role</source>
        <translation>Sie können keine höhere Rolle vergeben als Ihre eigene</translation>
    </message>
    <message>
        <source>Cannot change role so that there is no organization admin left</source>
        <translation>Die Organisation muss mindestens einen Administrator behalten</translation>
    </message>
    <message>
        <source>Cannot remove last organization admin</source>
        <translation>Der letzte Administrator der Organisation kann nicht entfernt werden</translation>
    </message>
    <message>
        <source>cannot disable last server administrator</source>
        <translation>Der letzte Serveradministrator kann nicht deaktiviert werden</translation>
    </message>
    <message>
        <source>cannot delete last server administrator</source>
        <translation>Der letzte Serveradministrator kann nicht gelöscht werden</translation>
    </message>
    <message>
        <source>a folder cannot be moved into itself or a folder inside it</source>
        <translation>Ein Ordner kann nicht in sich selbst oder einen seiner Unterordner verschoben werden</translation>
    </message>
    <message>
        <source>folder cannot be deleted: folder contains alert rules</source>
        <translation>Der Ordner kann nicht gelöscht werden: Er enthält Alarmregeln</translation>
    </message>
    <message>
        <source>Passwords do not match</source>
        <translation>Die Passwörter stimmen nicht überein</translation>
    </message>
    <message>
        <source>The settings still name the database that was left; without it the node would not find the new one at its next start.</source>
        <translation>Die Einstellungen nennen noch die verlassene Datenbank; ohne sie fände der Knoten die neue beim nächsten Start nicht.</translation>
    </message>
    <message>
        <source>Set [database] url to the new database, and restart the node.</source>
        <translation>Setzen Sie [database] url auf die neue Datenbank und starten Sie den Knoten neu.</translation>
    </message>
    <message>
        <source>The licence is valid until %1.</source>
        <translation>Die Lizenz gilt bis %1.</translation>
    </message>
    <message>
        <source>The licence begins on %1.</source>
        <translation>Die Lizenz beginnt am %1.</translation>
    </message>
    <message>
        <source>The licence ended on %1.</source>
        <translation>Die Lizenz endete am %1.</translation>
    </message>
    <message>
        <source>The licence is for %1, and this installation is %2 ([server] root_url).</source>
        <translation>Die Lizenz gilt für %1, und diese Installation ist %2 ([server] root_url).</translation>
    </message>
    <message>
        <source>This installation was renamed from %1 to %2. Its licence holds until %3.</source>
        <translation>Diese Installation wurde von %1 in %2 umbenannt. Ihre Lizenz gilt bis %3.</translation>
    </message>
    <message>
        <source>No licence is installed. The open edition works without one.</source>
        <translation>Es ist keine Lizenz installiert. Die offene Edition läuft ohne.</translation>
    </message>
    <message>
        <source>That is no licence: expected the text that the vendor sent, three parts with dots between them.</source>
        <translation>Das ist keine Lizenz: Erwartet wird der Text des Herstellers, drei Teile mit Punkten dazwischen.</translation>
    </message>
    <message>
        <source>The licence is not signed by a key that this program trusts.</source>
        <translation>Die Lizenz ist mit keinem Schlüssel signiert, dem dieses Programm vertraut.</translation>
    </message>
    <message>
        <source>The licence was changed after it was signed, or is not complete.</source>
        <translation>Die Lizenz wurde nach dem Signieren verändert oder ist unvollständig.</translation>
    </message>
    <message>
        <source>The licence that holds was issued later than this one. To go back to this one, remove the other first.</source>
        <translation>Die geltende Lizenz wurde später ausgestellt als diese. Um zu dieser zurückzukehren, entfernen Sie zuerst die andere.</translation>
    </message>
    <message>
        <source>The database&apos;s clock was set back by more than a day. Until it is right again, the licence is judged by the latest time that it has shown.</source>
        <translation>Die Uhr der Datenbank wurde um mehr als einen Tag zurückgestellt. Bis sie wieder stimmt, zählt für die Lizenz die späteste Zeit, die sie gezeigt hat.</translation>
    </message>
    <message>
        <source>Send the vendor a request file, and install the answer. Dashboards and alerts go on either way.</source>
        <translation>Schicken Sie dem Hersteller eine Anfragedatei und installieren Sie die Antwort. Dashboards und Alarme laufen in jedem Fall weiter.</translation>
    </message>
    <message>
        <source>Install another licence, or remove this one. Dashboards and alerts go on either way.</source>
        <translation>Installieren Sie eine andere Lizenz oder entfernen Sie diese. Dashboards und Alarme laufen in jedem Fall weiter.</translation>
    </message>
    <message>
        <source>The nodes do not agree about the licence.</source>
        <translation>Die Knoten sind sich über die Lizenz nicht einig.</translation>
    </message>
    <message>
        <source>The console&apos;s page Licence shows what each believes. Give all the same root_url and the same build.</source>
        <translation>Die Seite Lizenz der Konsole zeigt, was jeder sieht. Geben Sie allen dieselbe root_url und denselben Build.</translation>
    </message>
    <message>
        <source>Somebody tested the contact point.</source>
        <translation>Jemand hat den Kontaktpunkt getestet.</translation>
    </message>
    <message>
        <source>It was sent in place of %1, which had not accepted its message.</source>
        <translation>Sie wurde anstelle von %1 gesendet, das seine Nachricht nicht angenommen hatte.</translation>
    </message>
    <message>
        <source>An alert began to fire that the receiver did not know of.</source>
        <translation>Ein Alarm wurde ausgelöst, von dem der Empfänger nichts wusste.</translation>
    </message>
    <message>
        <source>The other nodes did not send it: the database gives a message to one node at a time.</source>
        <translation>Die anderen Knoten haben sie nicht gesendet: Die Datenbank gibt eine Nachricht immer nur einem Knoten.</translation>
    </message>
    <message>
        <source>Node %1 took it over from node %2, which had not finished in time.</source>
        <translation>Knoten %1 hat sie von Knoten %2 übernommen, der nicht rechtzeitig fertig war.</translation>
    </message>
    <message>
        <source>%1 did not answer: it is busy, cut off, or of an older release.</source>
        <translation>%1 hat nicht geantwortet: Er ist ausgelastet, abgeschnitten oder von einer älteren Version.</translation>
    </message>
    <message>
        <source>builtin role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>failed to set %L1 permission: expected %L2 or nothing, got &quot;%3&quot;</source>
        <translation>Berechtigung (%L1) nicht gesetzt: Erwartet wird %L2 oder nichts; erhalten: „%3“</translation>
    </message>
    <message>
        <source>failed to set builtin role permission: expected the role Viewer, Editor or Admin, got &quot;%1&quot;</source>
        <translation>Berechtigung der Rolle nicht gesetzt: Erwartet wird die Rolle Viewer, Editor oder Admin; erhalten: „%1“</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>Nicht gefunden</translation>
    </message>
    <message>
        <source>a permission on a service account needs a userId or a teamId</source>
        <translation>eine Berechtigung für ein Dienstkonto braucht eine userId oder eine teamId</translation>
    </message>
    <message>
        <source>a permission on a team needs a userId</source>
        <translation>eine Berechtigung für ein Team braucht eine userId</translation>
    </message>
    <message>
        <source>Viewer, Editor or Admin</source>
        <translation>Viewer, Editor oder Admin</translation>
    </message>
    <message>
        <source>items[%1] names a user, a team or a role: expected exactly one of them</source>
        <translation>items[%1] nennt einen Benutzer, ein Team oder eine Rolle: Erwartet wird genau eines davon</translation>
    </message>
    <message>
        <source>signed in</source>
        <translation>angemeldet</translation>
    </message>
    <message>
        <source>a person</source>
        <translation>eine Person</translation>
    </message>
    <message>
        <source>server administrators</source>
        <translation>Serveradministratoren</translation>
    </message>
    <message>
        <source>%L1 or %L2</source>
        <translation>%L1 oder %L2</translation>
    </message>
    <message>
        <source>expected one of %1, got &quot;%2&quot;</source>
        <translation>erwartet wird eines von %1; erhalten: „%2“</translation>
    </message>
    <message>
        <source>expected dashboard_uid with it</source>
        <translation>dazu wird dashboard_uid erwartet</translation>
    </message>
    <message>
        <source>a time such as 2030-01-31T12:00:00Z</source>
        <translation>eine Zeit wie 2030-01-31T12:00:00Z</translation>
    </message>
    <message>
        <source>at most 190 characters</source>
        <translation>ein Text mit höchstens 190 Zeichen</translation>
    </message>
    <message>
        <source>silence failed validation: %L1</source>
        <translation>die Stummschaltung ist ungültig: %L1</translation>
    </message>
    <message>
        <source>silence not found</source>
        <translation>Stummschaltung nicht gefunden</translation>
    </message>
    <message>
        <source>expected at least one</source>
        <translation>erwartet wird mindestens ein Eintrag</translation>
    </message>
    <message>
        <source>expected one that an alert without labels does not match, else everything would be silenced</source>
        <translation>erwartet wird eine Bedingung, auf die ein Alarm ohne Labels nicht passt, sonst wäre alles stummgeschaltet</translation>
    </message>
    <message>
        <source>expected a time after startsAt</source>
        <translation>erwartet wird eine Zeit nach startsAt</translation>
    </message>
    <message>
        <source>expected a time in the future</source>
        <translation>erwartet wird eine Zeit in der Zukunft</translation>
    </message>
    <message>
        <source>the database cannot be reached</source>
        <translation>die Datenbank ist nicht erreichbar</translation>
    </message>
    <message>
        <source>the receiver was removed from its contact point</source>
        <translation>der Empfänger wurde aus seinem Kontaktpunkt entfernt</translation>
    </message>
    <message>
        <source>%1 alerts</source>
        <translation>%1 Alarme</translation>
    </message>
    <message>
        <source>The repeat interval was over, with %L1 still firing.</source>
        <translation>Das Wiederholungsintervall war um; noch ausgelöst: %L1.</translation>
    </message>
    <message>
        <source>%L1 that the receiver knew as firing had resolved.</source>
        <translation>Behoben, dem Empfänger aber noch als ausgelöst bekannt: %L1.</translation>
    </message>
    <message>
        <source>%L1 fired, and the receiver did not know of all of them.</source>
        <translation>Ausgelöst: %L1; der Empfänger kannte nicht alle.</translation>
    </message>
    <message>
        <source>%L1 fired and %2 had resolved, which the receiver did not know.</source>
        <translation>Ausgelöst: %L1, behoben: %2; das wusste der Empfänger nicht.</translation>
    </message>
    <message>
        <source>Node %1 decided it.</source>
        <translation>Knoten %1 hat sie beschlossen.</translation>
    </message>
    <message>
        <source>%L1 Node %2 delivered it with attempt %3.</source>
        <translation>%L1 Knoten %2 hat sie mit Versuch %3 zugestellt.</translation>
    </message>
    <message>
        <source>%L1 It has arrived.</source>
        <translation>%L1 Sie ist angekommen.</translation>
    </message>
    <message>
        <source>%L1 It was withheld, since the contact point is on trial.</source>
        <translation>%L1 Sie wurde zurückgehalten, da der Kontaktpunkt im Probebetrieb ist.</translation>
    </message>
    <message>
        <source>%L1 It was withheld, since %L2.</source>
        <translation>%L1 Sie wurde zurückgehalten: %L2.</translation>
    </message>
    <message>
        <source>%L1 A newer message that says all of it took its place before it was delivered.</source>
        <translation>%L1 Vor der Zustellung trat eine neuere Nachricht an ihre Stelle, die alles davon enthält.</translation>
    </message>
    <message>
        <source>%L1 Nobody knows whether it arrived, and this receiver must not get a message twice.</source>
        <translation>%L1 Niemand weiß, ob sie angekommen ist, und dieser Empfänger darf keine Nachricht zweimal erhalten.</translation>
    </message>
    <message>
        <source>%L1 It was not delivered: the receiver refused it.</source>
        <translation>%L1 Sie wurde nicht zugestellt: Der Empfänger hat sie abgelehnt.</translation>
    </message>
    <message>
        <source>%L1 It was not delivered: %L2.</source>
        <translation>%L1 Sie wurde nicht zugestellt: %L2.</translation>
    </message>
    <message>
        <source>%L1 It is on its way.</source>
        <translation>%L1 Sie ist unterwegs.</translation>
    </message>
    <message>
        <source>%L1 It is tried again: %L2.</source>
        <translation>%L1 Es wird erneut versucht: %L2.</translation>
    </message>
    <message>
        <source>It may have arrived more than once, with the same key, since nobody knows how attempt %1 of node %2 ended: %L3.</source>
        <translation>Sie kann mehrmals angekommen sein, mit demselben Schlüssel, denn niemand weiß, wie Versuch %1 von Knoten %2 ausging: %L3.</translation>
    </message>
    <message>
        <source>A message was written: something fires that the receiver did not know of.</source>
        <translation>Eine Nachricht wurde geschrieben: Etwas ist ausgelöst, wovon der Empfänger nichts wusste.</translation>
    </message>
    <message>
        <source>A message was written: something has resolved.</source>
        <translation>Eine Nachricht wurde geschrieben: Etwas ist behoben.</translation>
    </message>
    <message>
        <source>A message was written: alerts still fire and the repeat interval is over.</source>
        <translation>Eine Nachricht wurde geschrieben: Alarme sind weiter ausgelöst, und das Wiederholungsintervall ist um.</translation>
    </message>
    <message>
        <source>A message was written that takes the alerts back: the policies send them to another receiver now.</source>
        <translation>Eine Nachricht wurde geschrieben, die die Alarme zurücknimmt: Die Richtlinien senden sie jetzt an einen anderen Empfänger.</translation>
    </message>
    <message>
        <source>Nothing was written: the last message is still under way, or will be tried again.</source>
        <translation>Nichts wurde geschrieben: Die letzte Nachricht ist noch unterwegs oder wird erneut versucht.</translation>
    </message>
    <message>
        <source>Nothing was written: the mute timing &quot;%1&quot; holds.</source>
        <translation>Nichts wurde geschrieben: Der stummschaltende Zeitplan „%1“ gilt.</translation>
    </message>
    <message>
        <source>Nothing was written: it is outside of the active timing &quot;%1&quot;.</source>
        <translation>Nichts wurde geschrieben: Die Zeit liegt außerhalb des aktiven Zeitplans „%1“.</translation>
    </message>
    <message>
        <source>Nothing was written: what is new is silenced or inhibited (%1).</source>
        <translation>Nichts wurde geschrieben: Was neu ist, ist stummgeschaltet oder unterdrückt (%1).</translation>
    </message>
    <message>
        <source>Nothing was written: this is a fallback, and the integration before it does not fail.</source>
        <translation>Nichts wurde geschrieben: Dies ist ein Fallback, und die Integration davor funktioniert.</translation>
    </message>
    <message>
        <source>Nothing was written: something has resolved, and the receiver does not want to hear of that.</source>
        <translation>Nichts wurde geschrieben: Etwas ist behoben, und davon will der Empfänger nichts hören.</translation>
    </message>
    <message>
        <source>Nothing was written: the receiver knows how things stand.</source>
        <translation>Nichts wurde geschrieben: Der Empfänger kennt den Stand.</translation>
    </message>
    <message>
        <source>%1 said that it arrived</source>
        <translation>%1 hat bestätigt, dass sie angekommen ist</translation>
    </message>
    <message>
        <source>%1 had it sent again</source>
        <translation>%1 hat sie erneut senden lassen</translation>
    </message>
    <message>
        <source>cursor is &quot;%1&quot;, expected what a page before called &quot;next&quot;</source>
        <translation>cursor ist „%1“; erwartet wird der Wert „next“ einer vorigen Seite</translation>
    </message>
    <message>
        <source>there is no such message</source>
        <translation>diese Nachricht gibt es nicht</translation>
    </message>
    <message>
        <source>the message is &quot;%1&quot;: only one that is &quot;unknown&quot; can be settled</source>
        <translation>die Nachricht ist „%1“: Klären lässt sich nur eine, die „unknown“ ist</translation>
    </message>
    <message>
        <source>it had arrived before</source>
        <translation>sie war schon vorher angekommen</translation>
    </message>
    <message>
        <source>the database is away</source>
        <translation>die Datenbank ist nicht da</translation>
    </message>
    <message>
        <source>by its settings there was nothing to send</source>
        <translation>nach den Einstellungen war nichts zu senden</translation>
    </message>
    <message>
        <source>expected 0 to %1, got %2</source>
        <translation>erwartet wird 0 bis %1; erhalten: %2</translation>
    </message>
    <message>
        <source>expected 0 or more, got %1</source>
        <translation>erwartet wird 0 oder mehr; erhalten: %1</translation>
    </message>
    <message>
        <source>there is no data source with uid &quot;%1&quot;</source>
        <translation>es gibt keine Datenquelle mit der uid „%1“</translation>
    </message>
    <message>
        <source>the number of a version</source>
        <translation>die Nummer einer Version</translation>
    </message>
    <message>
        <source>the rule has no version %1</source>
        <translation>die Regel hat keine Version %1</translation>
    </message>
    <message>
        <source>the bin has no rule with uid &quot;%1&quot;</source>
        <translation>im Papierkorb liegt keine Regel mit der uid „%1“</translation>
    </message>
    <message>
        <source>%1 series: a rule may watch %2 at most</source>
        <translation>%1 Serien: Eine Regel darf höchstens %2 beobachten</translation>
    </message>
    <message>
        <source>query %1 gave %L2</source>
        <translation>Abfrage %1 ergab %L2</translation>
    </message>
    <message>
        <source>query %1: %L2</source>
        <translation>Abfrage %1: %L2</translation>
    </message>
    <message>
        <source>expression %1: %L2</source>
        <translation>Ausdruck %1: %L2</translation>
    </message>
    <message>
        <source>the condition is none of the rule&apos;s queries and expressions</source>
        <translation>die Bedingung ist keine der Abfragen und keiner der Ausdrücke der Regel</translation>
    </message>
    <message>
        <source>another node has gone on with the rule</source>
        <translation>ein anderer Knoten hat die Regel weitergeführt</translation>
    </message>
    <message>
        <source>writing to %1: %L2</source>
        <translation>Schreiben nach %1: %L2</translation>
    </message>
    <message>
        <source>the data source did not answer within %1 s</source>
        <translation>die Datenquelle hat nicht innerhalb von %1 s geantwortet</translation>
    </message>
    <message>
        <source>%1 %2: %3 cannot be read, so it stays as it is</source>
        <translation>%1 %2: %3 ist nicht lesbar und bleibt daher, wie es ist</translation>
    </message>
    <message>
        <source>target_datasource_uid names one of type %1, expected a Prometheus</source>
        <translation>target_datasource_uid nennt eine Datenquelle vom Typ %1; erwartet wird ein Prometheus</translation>
    </message>
    <message>
        <source>the data source has allowAsRecordingRulesTarget switched off</source>
        <translation>bei der Datenquelle ist allowAsRecordingRulesTarget ausgeschaltet</translation>
    </message>
    <message>
        <source>the data source answered %1: %2</source>
        <translation>die Datenquelle antwortete mit %1: %2</translation>
    </message>
    <message>
        <source>a mapping</source>
        <translation>eine Zuordnung</translation>
    </message>
    <message>
        <source>a duration such as 1m</source>
        <translation>eine Dauer wie 1m</translation>
    </message>
    <message>
        <source>text by which the rule is known</source>
        <translation>ein Text, der die Regel kennzeichnet</translation>
    </message>
    <message>
        <source>%1 was not applied: an earlier rule has its uid %2</source>
        <translation>%1 wurde nicht angewendet: Eine frühere Regel hat dieselbe uid %2</translation>
    </message>
    <message>
        <source>%L1 was not applied: %L2</source>
        <translation>%L1 wurde nicht angewendet: %L2</translation>
    </message>
    <message>
        <source>rule group %1</source>
        <translation>Regelgruppe %1</translation>
    </message>
    <message>
        <source>the release of rules that no file has any more</source>
        <translation>die Freigabe von Regeln, die in keiner Datei mehr stehen</translation>
    </message>
    <message>
        <source>expected json, yaml or hcl, got &quot;%1&quot;</source>
        <translation>erwartet wird json, yaml oder hcl; erhalten: „%1“</translation>
    </message>
    <message>
        <source>there is no such alert rule</source>
        <translation>diese Alarmregel gibt es nicht</translation>
    </message>
    <message>
        <source>there is no mute timing &quot;%1&quot;</source>
        <translation>es gibt keinen Zeitplan „%1“</translation>
    </message>
    <message>
        <source>mute timing %1</source>
        <translation>Zeitplan %1</translation>
    </message>
    <message>
        <source>template %1</source>
        <translation>Vorlage %1</translation>
    </message>
    <message>
        <source>contact point %1</source>
        <translation>Kontaktpunkt %1</translation>
    </message>
    <message>
        <source>the matchers of the root are left out, since it takes every alert</source>
        <translation>die Bedingungen der Wurzel entfallen, da sie jeden Alarm annimmt</translation>
    </message>
    <message>
        <source>the release of what no file has any more</source>
        <translation>die Freigabe dessen, was in keiner Datei mehr steht</translation>
    </message>
    <message>
        <source>worseByPercent is %1, expected 0 or more</source>
        <translation>worseByPercent ist %1; erwartet wird 0 oder mehr</translation>
    </message>
    <message>
        <source>idleMinutes is %1, expected 0 to %2</source>
        <translation>idleMinutes ist %1; erwartet wird 0 bis %2</translation>
    </message>
    <message>
        <source>no alert of rule &quot;%1&quot; fires with the fingerprint &quot;%2&quot;</source>
        <translation>kein Alarm der Regel „%1“ mit dem Fingerabdruck „%2“ ist ausgelöst</translation>
    </message>
    <message>
        <source>%L1 in place of %2</source>
        <translation>%L1 anstelle von %2</translation>
    </message>
    <message>
        <source>Told %L1 at %2 by node %3</source>
        <translation>%L1 gesendet am %2 von Knoten %3</translation>
    </message>
    <message>
        <source>Would have been told %L1 at %2, but the contact point was on trial</source>
        <translation>%L1 wäre am %2 gesendet worden, aber der Kontaktpunkt war im Probebetrieb</translation>
    </message>
    <message>
        <source>Would have been told %L1 at %2, but %L3</source>
        <translation>%L1 wäre am %2 gesendet worden, aber: %L3</translation>
    </message>
    <message>
        <source>Perhaps told %L1: nobody knows whether the message of %2 arrived</source>
        <translation>%L1 vielleicht zugestellt: Niemand weiß, ob die Nachricht vom %2 angekommen ist</translation>
    </message>
    <message>
        <source>Not told %L1, since the message of %2 could not be delivered: %L3</source>
        <translation>%L1 nicht zugestellt, da die Nachricht vom %2 scheiterte: %L3</translation>
    </message>
    <message>
        <source>Not told yet %L1: the message of %2 waits (for its turn)</source>
        <translation>%L1 noch nicht zugestellt: Die Nachricht vom %2 wartet, bis sie an der Reihe ist</translation>
    </message>
    <message>
        <source>Not told yet %L1: the message of %2 waits (%L3)</source>
        <translation>%L1 noch nicht zugestellt: Die Nachricht vom %2 wartet (%L3)</translation>
    </message>
    <message>
        <source>Not told yet %L1: the message of %2 is claimed by node %3</source>
        <translation>%L1 noch nicht zugestellt: Die Nachricht vom %2 ist bei Knoten %3 in Arbeit</translation>
    </message>
    <message>
        <source>Not told yet: its group waits for its next message (group wait %1, group interval %2)</source>
        <translation>Noch nicht gemeldet: Seine Gruppe wartet auf ihre nächste Nachricht (Gruppenwartezeit %1, Gruppenintervall %2)</translation>
    </message>
    <message>
        <source>Not told by itself: the data source does not answer, and one alert says so for all its rules.</source>
        <translation>Nicht einzeln gemeldet: Die Datenquelle antwortet nicht, und ein einziger Alarm sagt das für alle ihre Regeln.</translation>
    </message>
    <message>
        <source>Not told: the rule names no contact point.</source>
        <translation>Nicht gemeldet: Die Regel nennt keinen Kontaktpunkt.</translation>
    </message>
    <message>
        <source>Not told: contact point %1 has no integration.</source>
        <translation>Nicht gemeldet: Der Kontaktpunkt %1 hat keine Integration.</translation>
    </message>
    <message>
        <source>Not told: no route takes it to %1; it goes to %2.</source>
        <translation>Nicht gemeldet: Keine Route führt ihn zu %1; er geht an %2.</translation>
    </message>
    <message>
        <source>acknowledged by %1 at %2</source>
        <translation>quittiert von %1 am %2</translation>
    </message>
    <message>
        <source>silenced by %1 until %2</source>
        <translation>stummgeschaltet von %1 bis %2</translation>
    </message>
    <message>
        <source>inhibited by %1</source>
        <translation>unterdrückt durch %1</translation>
    </message>
    <message>
        <source>inhibited by another alert</source>
        <translation>unterdrückt durch einen anderen Alarm</translation>
    </message>
    <message>
        <source>muted by the timing &quot;%1&quot;</source>
        <translation>stumm durch den Zeitplan „%1“</translation>
    </message>
    <message>
        <source>outside of the active timing &quot;%1&quot;</source>
        <translation>außerhalb des aktiven Zeitplans „%1“</translation>
    </message>
    <message>
        <source>that it fires</source>
        <translation>Meldung „ausgelöst“</translation>
    </message>
    <message>
        <source>%L1, and not again while it is %L2</source>
        <translation>%L1; keine weitere, solange gilt: %L2</translation>
    </message>
    <message>
        <source>%L1, and unchanged since</source>
        <translation>%L1, seitdem unverändert</translation>
    </message>
    <message>
        <source>Not told: it is %L1</source>
        <translation>Nicht gemeldet: Er ist %L1</translation>
    </message>
    <message>
        <source>Not told: this is a fallback, and the integration before it has not failed</source>
        <translation>Nicht gemeldet: Dies ist ein Fallback, und die Integration davor ist nicht gescheitert</translation>
    </message>
    <message>
        <source>over before a message of it had arrived here</source>
        <translation>vorbei, bevor eine Nachricht dazu hier ankam</translation>
    </message>
    <message>
        <source>Not told: it was %L1, and resolved at %2</source>
        <translation>Nicht gemeldet: Er war %L1 und wurde am %2 behoben</translation>
    </message>
    <message>
        <source>Told that it fired, but not that it resolved: the integration has these messages switched off</source>
        <translation>Gemeldet, dass er ausgelöst, aber nicht, dass er behoben ist: Bei der Integration sind diese Nachrichten ausgeschaltet</translation>
    </message>
    <message>
        <source>that it resolved</source>
        <translation>Meldung „behoben“</translation>
    </message>
    <message>
        <source>Not told yet that it resolved: the timing &quot;%1&quot; forbids messages</source>
        <translation>Noch nicht gemeldet, dass er behoben ist: Der Zeitplan „%1“ verbietet Nachrichten</translation>
    </message>
    <message>
        <source>Not told: it is still pending, since %1</source>
        <translation>Nicht gemeldet: Er ist noch ausstehend, seit %1</translation>
    </message>
    <message>
        <source>Not told: it was only pending, until %1</source>
        <translation>Nicht gemeldet: Er war nur ausstehend, bis %1</translation>
    </message>
    <message>
        <source>at is %1, expected an instant of the last 30 days</source>
        <translation>at ist %1; erwartet wird ein Zeitpunkt der letzten 30 Tage</translation>
    </message>
    <message>
        <source>expected the uid of an alert rule, or &quot;(received)&quot;, got none</source>
        <translation>erwartet wird die uid einer Alarmregel oder „(received)“; erhalten: nichts</translation>
    </message>
    <message>
        <source>expected at most %1 each of receivers, integrations, timings, templates and inhibit rules, got %2</source>
        <translation>erwartet werden höchstens je %1 Empfänger, Integrationen, Zeitpläne, Vorlagen und Unterdrückungsregeln; erhalten: %2</translation>
    </message>
    <message>
        <source>not read: %L1</source>
        <translation>nicht gelesen: %L1</translation>
    </message>
    <message>
        <source>a trial needs the old system&apos;s routes: expected alertmanager.yml or exported policies. %1</source>
        <translation>ein Probebetrieb braucht die Routen des alten Systems: Erwartet werden alertmanager.yml oder exportierte Richtlinien. %1</translation>
    </message>
    <message>
        <source>somebody changed contact points or policies meanwhile: import again</source>
        <translation>jemand hat inzwischen Kontaktpunkte oder Richtlinien geändert: Importieren Sie erneut</translation>
    </message>
    <message>
        <source>expected 1 to %1, got %2</source>
        <translation>erwartet wird 1 bis %1; erhalten: %2</translation>
    </message>
    <message>
        <source>there is a trial already: import into it, or end it first</source>
        <translation>es gibt schon einen Probebetrieb: Importieren Sie in ihn, oder beenden Sie ihn zuerst</translation>
    </message>
    <message>
        <source>alerts that are posted to the Alertmanager API are told as before: the trial has those that come to its own address</source>
        <translation>Alarme, die an die Alertmanager-API gehen, werden wie bisher gemeldet: Zum Probebetrieb gehören die, die an seine eigene Adresse kommen</translation>
    </message>
    <message>
        <source>a trial is running: all of this import joins it, and sends nothing until it is made real</source>
        <translation>ein Probebetrieb läuft: Der ganze Import kommt dazu und sendet nichts, bis er produktiv geschaltet wird</translation>
    </message>
    <message>
        <source>would be taken over: rules %1, recording rules %2, contact points %3, policies %4, timings %5, templates %6, inhibit rules %7</source>
        <translation>würde übernommen: Regeln %1, Aufzeichnungsregeln %2, Kontaktpunkte %3, Richtlinien %4, Zeitpläne %5, Vorlagen %6, Unterdrückungsregeln %7</translation>
    </message>
    <message>
        <source>taken over: rules %1, recording rules %2, contact points %3, policies %4, timings %5, templates %6, inhibit rules %7</source>
        <translation>übernommen: Regeln %1, Aufzeichnungsregeln %2, Kontaktpunkte %3, Richtlinien %4, Zeitpläne %5, Vorlagen %6, Unterdrückungsregeln %7</translation>
    </message>
    <message>
        <source>would make a storm of messages, and is 1s here</source>
        <translation>ergäbe eine Flut von Nachrichten und ist hier 1s</translation>
    </message>
    <message>
        <source>the export hides the secret %1: export with decrypt=true, or enter it here</source>
        <translation>der Export verbirgt das Geheimnis %1: Exportieren Sie mit decrypt=true, oder geben Sie es hier ein</translation>
    </message>
    <message>
        <source>an import has one tree, that of %1</source>
        <translation>ein Import hat nur einen Baum, den von %1</translation>
    </message>
    <message>
        <source>expected the name of one at the root, got none</source>
        <translation>an der Wurzel wird ein Name erwartet; erhalten: nichts</translation>
    </message>
    <message>
        <source>the root takes every alert</source>
        <translation>die Wurzel nimmt jeden Alarm an</translation>
    </message>
    <message>
        <source>e-mail leaves as the section [smtp] of the settings says</source>
        <translation>E-Mails werden gesendet, wie der Abschnitt [smtp] der Einstellungen es sagt</translation>
    </message>
    <message>
        <source>files of the old machine are not read: expected the value itself in %1</source>
        <translation>Dateien des alten Rechners werden nicht gelesen: Erwartet wird der Wert selbst in %1</translation>
    </message>
    <message>
        <source>there is no such setting here</source>
        <translation>diese Einstellung gibt es hier nicht</translation>
    </message>
    <message>
        <source>expected an api_key and a routing_key that is no template</source>
        <translation>erwartet werden ein api_key und ein routing_key, der keine Vorlage ist</translation>
    </message>
    <message>
        <source>expected at most 16 KiB</source>
        <translation>erwartet werden höchstens 16 KiB</translation>
    </message>
    <message>
        <source>there is no integration for %1 here</source>
        <translation>für %1 gibt es hier keine Integration</translation>
    </message>
    <message>
        <source>expected at most %1 integrations</source>
        <translation>erwartet werden höchstens %1 Integrationen</translation>
    </message>
    <message>
        <source>expected the values themselves in settings</source>
        <translation>erwartet werden die Werte selbst in settings</translation>
    </message>
    <message>
        <source>an import adds groups, contactPoints, policies, muteTimes and templates, and deletes nothing</source>
        <translation>ein Import fügt groups, contactPoints, policies, muteTimes und templates hinzu und löscht nichts</translation>
    </message>
    <message>
        <source>there is more to say than these %1 notes</source>
        <translation>es gibt mehr zu sagen als diese %1 Hinweise</translation>
    </message>
    <message>
        <source>names a variable, which an import does not fill in: expected its value</source>
        <translation>nennt eine Variable, die ein Import nicht einsetzt: Erwartet wird ihr Wert</translation>
    </message>
    <message>
        <source>expected base64, got other characters</source>
        <translation>erwartet wird Base64; erhalten: andere Zeichen</translation>
    </message>
    <message>
        <source>expected a list of things about alerting, got none of them</source>
        <translation>erwartet wird eine Liste von Dingen der Alarmierung; erhalten: nichts davon</translation>
    </message>
    <message>
        <source>expected Prometheus rules (groups), an Alertmanager configuration (route), templates or an export of Grafana, got none of them</source>
        <translation>erwartet werden Prometheus-Regeln (groups), eine Alertmanager-Konfiguration (route), Vorlagen oder ein Export von Grafana; erhalten: nichts davon</translation>
    </message>
    <message>
        <source>expected Prometheus rules (groups), an Alertmanager configuration (route), templates or an export of Grafana, got a resource of kind %1</source>
        <translation>erwartet werden Prometheus-Regeln (groups), eine Alertmanager-Konfiguration (route), Vorlagen oder ein Export von Grafana; erhalten: eine Ressource der Art %1</translation>
    </message>
    <message>
        <source>expected a document about alerting, got none</source>
        <translation>erwartet wird ein Dokument zur Alarmierung; erhalten: keines</translation>
    </message>
    <message>
        <source>the file has %1 bytes: at most 8 MiB are accepted</source>
        <translation>die Datei hat %1 Bytes: Erlaubt sind höchstens 8 MiB</translation>
    </message>
    <message>
        <source>expected the files %1 among those of the import</source>
        <translation>die Dateien %1 werden unter denen des Imports erwartet</translation>
    </message>
    <message>
        <source>it was changed here since it was imported</source>
        <translation>es wurde seit dem Import hier geändert</translation>
    </message>
    <message>
        <source>contact point</source>
        <translation>Kontaktpunkt</translation>
    </message>
    <message>
        <source>expected 1 to %1 characters that the files give to no other, got &quot;%2&quot;</source>
        <translation>erwartet wird ein Name mit 1 bis %1 Zeichen, den die Dateien nicht noch einmal vergeben; erhalten: „%2“</translation>
    </message>
    <message>
        <source>is called &quot;%1&quot; here, since its name is taken</source>
        <translation>heißt hier „%1“, da der Name vergeben ist</translation>
    </message>
    <message>
        <source>integrations of type %1 are stored, but send nothing</source>
        <translation>Integrationen vom Typ %1 werden gespeichert, senden aber nichts</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is defined by the template &quot;%2&quot; already</source>
        <translation>„%1“ wird schon von der Vorlage „%2“ definiert</translation>
    </message>
    <message>
        <source>it would change the messages of all contact points: import it again when the trial is real</source>
        <translation>es würde die Nachrichten aller Kontaktpunkte ändern: Importieren Sie es erneut, wenn der Probebetrieb produktiv geschaltet ist</translation>
    </message>
    <message>
        <source>it is set to %1 here</source>
        <translation>es ist hier auf %1 gesetzt</translation>
    </message>
    <message>
        <source>the files have no receiver &quot;%1&quot;: it tells nobody until it is imported or filled in</source>
        <translation>die Dateien haben keinen Empfänger „%1“: Er benachrichtigt niemanden, bis er importiert oder ausgefüllt ist</translation>
    </message>
    <message>
        <source>replaces the tree of an earlier import</source>
        <translation>ersetzt den Baum eines früheren Imports</translation>
    </message>
    <message>
        <source>stands beside the policies that were made here, and takes imported and received alerts</source>
        <translation>steht neben den hier angelegten Richtlinien und nimmt importierte und empfangene Alarme an</translation>
    </message>
    <message>
        <source>a tool writes the policies by the provisioning API: it has to keep the route with %1</source>
        <translation>ein Werkzeug schreibt die Richtlinien über die Provisionierungs-API: Es muss die Route mit %1 beibehalten</translation>
    </message>
    <message>
        <source>an entry without a name</source>
        <translation>ein Eintrag ohne Namen</translation>
    </message>
    <message>
        <source>expected either alert or record, got both</source>
        <translation>erwartet wird entweder alert oder record; erhalten: beides</translation>
    </message>
    <message>
        <source>expected either alert or record, got neither</source>
        <translation>erwartet wird entweder alert oder record; erhalten: keines von beiden</translation>
    </message>
    <message>
        <source>expected the name of the group, got none</source>
        <translation>erwartet wird der Name der Gruppe; erhalten: nichts</translation>
    </message>
    <message>
        <source>expected at most 100, of 16 KiB together</source>
        <translation>erwartet werden höchstens 100 mit zusammen 16 KiB</translation>
    </message>
    <message>
        <source>alerts are not relabelled here, so external_labels are left out too</source>
        <translation>Alarme werden hier nicht umgelabelt, daher entfallen auch external_labels</translation>
    </message>
    <message>
        <source>expected at most 1 KiB</source>
        <translation>erwartet wird höchstens 1 KiB</translation>
    </message>
    <message>
        <source>$externalLabels stay empty: expected the prometheus.yml that has them among the files</source>
        <translation>$externalLabels bleiben leer: Unter den Dateien wird die prometheus.yml erwartet, die sie enthält</translation>
    </message>
    <message>
        <source>stays as it is written: %1</source>
        <translation>bleibt, wie es geschrieben ist: %1</translation>
    </message>
    <message>
        <source>the function query finds nothing here: templates ask no data source</source>
        <translation>die Funktion query findet hier nichts: Vorlagen fragen keine Datenquelle ab</translation>
    </message>
    <message>
        <source>expected the data source that the rules ask (of type prometheus: none yet), got &quot;%1&quot;</source>
        <translation>erwartet wird die Datenquelle, die die Regeln abfragen (vom Typ prometheus: noch keine); erhalten: „%1“</translation>
    </message>
    <message>
        <source>expected the data source that the rules ask (of type prometheus: %1), got &quot;%2&quot;</source>
        <translation>erwartet wird die Datenquelle, die die Regeln abfragen (vom Typ prometheus: %1); erhalten: „%2“</translation>
    </message>
    <message>
        <source>expected a folder that exists, got &quot;%1&quot;</source>
        <translation>erwartet wird ein Ordner, den es gibt; erhalten: „%1“</translation>
    </message>
    <message>
        <source>is evaluated each %1 instead of %2: intervals are multiples of 10s, from min_interval on</source>
        <translation>wird alle %1 statt alle %2 ausgewertet: Intervalle sind Vielfache von 10s, ab min_interval</translation>
    </message>
    <message>
        <source>ask &quot;%1&quot; instead</source>
        <translation>fragen stattdessen „%1“ ab</translation>
    </message>
    <message>
        <source>fail until there is</source>
        <translation>scheitern, bis es sie gibt</translation>
    </message>
    <message>
        <source>recording rules are paused: resume them when the old system has ceased to record</source>
        <translation>Aufzeichnungsregeln sind pausiert: Setzen Sie sie fort, wenn das alte System nicht mehr aufzeichnet</translation>
    </message>
    <message>
        <source>the rule &quot;%1&quot; was made or changed here</source>
        <translation>die Regel „%1“ wurde hier angelegt oder geändert</translation>
    </message>
    <message>
        <source>the import itself will need the data source that these rules ask</source>
        <translation>der eigentliche Import braucht die Datenquelle, die diese Regeln abfragen</translation>
    </message>
    <message>
        <source>the mail server is slow: the other addresses follow</source>
        <translation>der Mailserver ist langsam: Die übrigen Adressen folgen</translation>
    </message>
    <message>
        <source>the contact point still has its placeholder address: set a real one</source>
        <translation>der Kontaktpunkt hat noch seine Platzhalter-Adresse: Tragen Sie eine echte ein</translation>
    </message>
    <message>
        <source>no e-mail can be sent: set up [smtp] in the configuration</source>
        <translation>es kann keine E-Mail gesendet werden: Richten Sie [smtp] in der Konfiguration ein</translation>
    </message>
    <message>
        <source>expected at least one e-mail address</source>
        <translation>erwartet wird mindestens eine E-Mail-Adresse</translation>
    </message>
    <message>
        <source>no admin configuration available</source>
        <translation>keine Administrationskonfiguration vorhanden</translation>
    </message>
    <message>
        <source>a data source of the type alertmanager with handleGrafanaManagedAlerts</source>
        <translation>eine Datenquelle vom Typ alertmanager mit handleGrafanaManagedAlerts</translation>
    </message>
    <message>
        <source>all, internal or external</source>
        <translation>all, internal oder external</translation>
    </message>
    <message>
        <source>expected none here: make each %L1</source>
        <translation>hier werden keine erwartet: Legen Sie für jeden %L1 an</translation>
    </message>
    <message>
        <source>&quot;external&quot; needs %L1</source>
        <translation>„external“ braucht %L1</translation>
    </message>
    <message>
        <source>alerts go to external Alertmanagers only</source>
        <translation>Alarme gehen nur an externe Alertmanager</translation>
    </message>
    <message>
        <source>it writes more than %1 bytes</source>
        <translation>sie schreibt mehr als %1 Bytes</translation>
    </message>
    <message>
        <source>The receiver</source>
        <translation>Der Empfänger</translation>
    </message>
    <message>
        <source>expected 1 to %1 integrations, got none</source>
        <translation>erwartet werden 1 bis %1 Integrationen; erhalten: keine</translation>
    </message>
    <message>
        <source>expected 1 to %1 integrations, got more</source>
        <translation>erwartet werden 1 bis %1 Integrationen; erhalten: mehr</translation>
    </message>
    <message>
        <source>the integration would send no message</source>
        <translation>die Integration würde keine Nachricht senden</translation>
    </message>
    <message>
        <source>an object of texts</source>
        <translation>ein Objekt mit Texten</translation>
    </message>
    <message>
        <source>a time such as 2024-05-15T10:20:30Z</source>
        <translation>eine Zeit wie 2024-05-15T10:20:30Z</translation>
    </message>
    <message>
        <source>expected a value, got none</source>
        <translation>erwartet wird ein Wert; erhalten: nichts</translation>
    </message>
    <message>
        <source>expected POST or PUT, not %1</source>
        <translation>erwartet wird POST oder PUT, nicht %1</translation>
    </message>
    <message>
        <source>expected an address that begins with http:// or https://</source>
        <translation>erwartet wird eine Adresse, die mit http:// oder https:// beginnt</translation>
    </message>
    <message>
        <source>messages of the type &quot;%1&quot; cannot be sent by this version</source>
        <translation>Nachrichten vom Typ „%1“ kann diese Version nicht senden</translation>
    </message>
    <message>
        <source>expected the url of a Slack webhook, or a token and a recipient</source>
        <translation>erwartet wird die url eines Slack-Webhooks oder ein Token mit einem Empfänger</translation>
    </message>
    <message>
        <source>the receiver answered %1</source>
        <translation>der Empfänger antwortete mit %1</translation>
    </message>
    <message>
        <source>the receiver answered %1: %2</source>
        <translation>der Empfänger antwortete mit %1: %2</translation>
    </message>
    <message>
        <source>expected at most %1, got %2</source>
        <translation>erwartet werden höchstens %1; erhalten: %2</translation>
    </message>
    <message>
        <source>the text of a template</source>
        <translation>der Text einer Vorlage</translation>
    </message>
    <message>
        <source>Alert notification not found</source>
        <translation>Benachrichtigungskanal nicht gefunden</translation>
    </message>
    <message>
        <source>expected &quot;%1&quot;, by which dashboards know the channel, got &quot;%2&quot;</source>
        <translation>erwartet wird „%1“, worunter Dashboards den Kanal kennen; erhalten: „%2“</translation>
    </message>
    <message>
        <source>an alert notification or contact point &quot;%1&quot; exists already</source>
        <translation>einen Benachrichtigungskanal oder Kontaktpunkt „%1“ gibt es schon</translation>
    </message>
    <message>
        <source>Alert not found</source>
        <translation>Alarm nicht gefunden</translation>
    </message>
    <message>
        <source>there is no dashboard &quot;%1&quot;</source>
        <translation>es gibt kein Dashboard „%1“</translation>
    </message>
    <message>
        <source>Access denied to the rules of this dashboard&apos;s folder</source>
        <translation>Kein Zugriff auf die Regeln im Ordner dieses Dashboards</translation>
    </message>
    <message>
        <source>expected a duration such as 5m, got &quot;%1&quot;</source>
        <translation>erwartet wird eine Dauer wie 5m; erhalten: „%1“</translation>
    </message>
    <message>
        <source>%1 is a variable, which an alert cannot have</source>
        <translation>%1 ist eine Variable, die ein Alarm nicht haben kann</translation>
    </message>
    <message>
        <source>there is no data source &quot;%1&quot;</source>
        <translation>es gibt keine Datenquelle „%1“</translation>
    </message>
    <message>
        <source>the panel has no query &quot;%1&quot;</source>
        <translation>das Panel hat keine Abfrage „%1“</translation>
    </message>
    <message>
        <source>expected a range that begins before it ends</source>
        <translation>erwartet wird ein Zeitraum, der vor seinem Ende beginnt</translation>
    </message>
    <message>
        <source>expected at most %1 bytes of queries</source>
        <translation>erwartet werden höchstens %1 Bytes an Abfragen</translation>
    </message>
    <message>
        <source>expected at most %1 bytes, got %2</source>
        <translation>erwartet werden höchstens %1 Bytes; erhalten: %2</translation>
    </message>
    <message>
        <source>the dashboard has no panel %1 with an alert</source>
        <translation>das Dashboard hat kein Panel %1 mit einem Alarm</translation>
    </message>
    <message>
        <source>the node ended, stood still or lost the database while it sent</source>
        <translation>der Knoten endete, stand still oder verlor die Datenbank, während er sendete</translation>
    </message>
    <message>
        <source>nobody knows whether it arrived, and it must not arrive twice</source>
        <translation>niemand weiß, ob sie angekommen ist, und sie darf nicht zweimal ankommen</translation>
    </message>
    <message>
        <source>delivered late: another node had taken the message over</source>
        <translation>verspätet zugestellt: Ein anderer Knoten hatte die Nachricht übernommen</translation>
    </message>
    <message>
        <source>no such picture: those of alerts are shown for 7 days</source>
        <translation>dieses Bild gibt es nicht: Bilder von Alarmen werden 7 Tage lang gezeigt</translation>
    </message>
    <message>
        <source>this node is too busy for pictures</source>
        <translation>dieser Knoten ist für Bilder zu beschäftigt</translation>
    </message>
    <message>
        <source>expected at most %1 KiB, got %2 bytes</source>
        <translation>erwartet werden höchstens %1 KiB; erhalten: %2 Bytes</translation>
    </message>
    <message>
        <source>at least one label</source>
        <translation>mindestens ein Label</translation>
    </message>
    <message>
        <source>texts without NUL</source>
        <translation>Text ohne NUL</translation>
    </message>
    <message>
        <source>a time that is not before startsAt</source>
        <translation>eine Zeit, die nicht vor startsAt liegt</translation>
    </message>
    <message>
        <source>expected a list of at most %1 alerts, got %2</source>
        <translation>erwartet wird eine Liste mit höchstens %1 Alarmen; erhalten: %2</translation>
    </message>
    <message>
        <source>expected a list of at most %1 alerts, got no list</source>
        <translation>erwartet wird eine Liste mit höchstens %1 Alarmen; erhalten: keine Liste</translation>
    </message>
    <message>
        <source>%L1 (alerts received: %2)</source>
        <translation>%L1 (empfangene Alarme: %2)</translation>
    </message>
    <message>
        <source>the trial has ended</source>
        <translation>der Probebetrieb ist beendet</translation>
    </message>
    <message>
        <source>%1 new alerts are refused: %2 are firing already</source>
        <translation>%1 neue Alarme werden abgelehnt: %2 sind schon ausgelöst</translation>
    </message>
    <message>
        <source>query %1 gives no times, so it is asked for each evaluation: choose a shorter time</source>
        <translation>Abfrage %1 liefert keine Zeiten und wird daher für jede Auswertung gestellt: Wählen Sie einen kürzeren Zeitraum</translation>
    </message>
    <message>
        <source>the rehearsal needs %1 queries, at most %2 are asked: choose a shorter time or fewer rules</source>
        <translation>die Simulation braucht %1 Abfragen, gestellt werden höchstens %2: Wählen Sie einen kürzeren Zeitraum oder weniger Regeln</translation>
    </message>
    <message>
        <source>The data source was asked for long stretches: a query that sums up its whole range may differ.</source>
        <translation>Die Datenquelle wurde in langen Abschnitten abgefragt: Eine Abfrage, die ihren ganzen Zeitraum zusammenfasst, kann abweichen.</translation>
    </message>
    <message>
        <source>rules cannot ask data sources of type &quot;%1&quot;</source>
        <translation>Regeln können Datenquellen vom Typ „%1“ nicht abfragen</translation>
    </message>
    <message>
        <source>the rule has too many series for %1 queries: choose a shorter time</source>
        <translation>die Regel hat zu viele Serien für %1 Abfragen: Wählen Sie einen kürzeren Zeitraum</translation>
    </message>
    <message>
        <source>alerts change more than %1 times: choose a shorter time</source>
        <translation>Alarme ändern sich öfter als %1-mal: Wählen Sie einen kürzeren Zeitraum</translation>
    </message>
    <message>
        <source>The first %1 messages are listed; all are counted.</source>
        <translation>Die ersten %1 Nachrichten sind aufgeführt; gezählt sind alle.</translation>
    </message>
    <message>
        <source>Policies or contact points have changed since this time began: &quot;before&quot; is by those of today.</source>
        <translation>Richtlinien oder Kontaktpunkte haben sich seit Beginn dieses Zeitraums geändert: „vorher“ gilt nach den heutigen.</translation>
    </message>
    <message>
        <source>%1 rehearsals run on this node: try again in a moment</source>
        <translation>auf diesem Knoten laufen %1 Simulationen: Versuchen Sie es gleich noch einmal</translation>
    </message>
    <message>
        <source>the rehearsal was broken off</source>
        <translation>die Simulation wurde abgebrochen</translation>
    </message>
    <message>
        <source>the rehearsal was not over in %1 s: choose a shorter time</source>
        <translation>die Simulation war nach %1 s nicht fertig: Wählen Sie einen kürzeren Zeitraum</translation>
    </message>
    <message>
        <source>from is %1 and to is %2: expected a past time of at most 7 days</source>
        <translation>from ist %1 und to ist %2: erwartet wird ein vergangener Zeitraum von höchstens 7 Tagen</translation>
    </message>
    <message>
        <source>alerts changed more than %1 times: choose a shorter time</source>
        <translation>Alarme haben sich öfter als %1-mal geändert: Wählen Sie einen kürzeren Zeitraum</translation>
    </message>
    <message>
        <source>intervalSeconds is %1, expected a multiple of 10 up to a week</source>
        <translation>intervalSeconds ist %1; erwartet wird ein Vielfaches von 10 bis zu einer Woche</translation>
    </message>
    <message>
        <source>query %1 asks &quot;%2&quot;: %L3</source>
        <translation>Abfrage %1 fragt „%2“ ab: %L3</translation>
    </message>
    <message>
        <source>expected what is edited as rule, policies or bulk, got none of them</source>
        <translation>erwartet wird das Bearbeitete als rule, policies oder bulk; erhalten: nichts davon</translation>
    </message>
    <message>
        <source>invalid configuration: %L1</source>
        <translation>ungültige Konfiguration: %L1</translation>
    </message>
    <message>
        <source>invalid object specification: %L1</source>
        <translation>ungültige Angaben: %L1</translation>
    </message>
    <message>
        <source>the configuration has no version %1</source>
        <translation>die Konfiguration hat keine Version %1</translation>
    </message>
    <message>
        <source>invalid object specification: %1 integration: %L2</source>
        <translation>ungültige Angaben: Integration %1: %L2</translation>
    </message>
    <message>
        <source>expected a token, since a webhook cannot edit its messages</source>
        <translation>erwartet wird ein Token, da ein Webhook seine Nachrichten nicht bearbeiten kann</translation>
    </message>
    <message>
        <source>one of %1</source>
        <translation>eines von %1</translation>
    </message>
    <message>
        <source>expected it anew, since the address has changed</source>
        <translation>muss neu eingegeben werden, da sich die Adresse geändert hat</translation>
    </message>
    <message>
        <source>expected a name such as X-Team and a value of one line</source>
        <translation>erwartet werden ein Name wie X-Team und ein einzeiliger Wert</translation>
    </message>
    <message>
        <source>a whole number from 0</source>
        <translation>eine ganze Zahl ab 0</translation>
    </message>
    <message>
        <source>a duration such as 5m</source>
        <translation>eine Dauer wie 5m</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true oder false</translation>
    </message>
    <message>
        <source>expected %L1, got &quot;%2&quot;</source>
        <translation>erwartet wird %L1; erhalten: „%2“</translation>
    </message>
    <message>
        <source>Webhook URL</source>
        <translation>Webhook-URL</translation>
    </message>
    <message>
        <source>Whether a message is sent again when nobody knows if it arrived.</source>
        <translation>Ob eine Nachricht erneut gesendet wird, wenn niemand weiß, ob sie angekommen ist.</translation>
    </message>
    <message>
        <source>Fall back after</source>
        <translation>Fallback nach</translation>
    </message>
    <message>
        <source>Such as 5m. The next integration stands by, and is told only of what this one has not accepted by then.</source>
        <translation>Etwa 5m. Die nächste Integration steht bereit und erfährt nur, was diese bis dahin nicht angenommen hat.</translation>
    </message>
    <message>
        <source>Fall back to</source>
        <translation>Fallback auf</translation>
    </message>
    <message>
        <source>A contact point that is told instead of the next integration.</source>
        <translation>Ein Kontaktpunkt, der anstelle der nächsten Integration benachrichtigt wird.</translation>
    </message>
    <message>
        <source>Separate the members of a cluster with commas.</source>
        <translation>Trennen Sie die Mitglieder eines Clusters mit Kommas.</translation>
    </message>
    <message>
        <source>Avatar URL</source>
        <translation>Avatar-URL</translation>
    </message>
    <message>
        <source>Use the name that the webhook has in Discord</source>
        <translation>Den Namen verwenden, den der Webhook in Discord hat</translation>
    </message>
    <message>
        <source>Separated by commas, semicolons or lines.</source>
        <translation>Getrennt durch Kommas, Semikolons oder Zeilen.</translation>
    </message>
    <message>
        <source>One e-mail for all addresses</source>
        <translation>Eine E-Mail für alle Adressen</translation>
    </message>
    <message>
        <source>Replaces the HTML part. Inserted values are escaped.</source>
        <translation>Ersetzt den HTML-Teil. Eingesetzte Werte werden maskiert.</translation>
    </message>
    <message>
        <source>Close the alert when it resolves</source>
        <translation>Den Alarm schließen, wenn er behoben ist</translation>
    </message>
    <message>
        <source>P1 to P5.</source>
        <translation>P1 bis P5.</translation>
    </message>
    <message>
        <source>Take the priority from the label og_priority</source>
        <translation>Die Priorität aus dem Label og_priority nehmen</translation>
    </message>
    <message>
        <source>Send labels as</source>
        <translation>Labels senden als</translation>
    </message>
    <message>
        <source>One a line, such as team: ops. Kinds are team, user, escalation and schedule.</source>
        <translation>Einer pro Zeile, etwa team: ops. Arten sind team, user, escalation und schedule.</translation>
    </message>
    <message>
        <source>Integration key</source>
        <translation>Integrationsschlüssel</translation>
    </message>
    <message>
        <source>critical, error, warning or info.</source>
        <translation>critical, error, warning oder info.</translation>
    </message>
    <message>
        <source>Client URL</source>
        <translation>Client-URL</translation>
    </message>
    <message>
        <source>One name: value a line.</source>
        <translation>Ein Name: Wert pro Zeile.</translation>
    </message>
    <message>
        <source>User key</source>
        <translation>Benutzerschlüssel</translation>
    </message>
    <message>
        <source>Separated by commas.</source>
        <translation>Durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>Priority while firing</source>
        <translation>Priorität, solange ausgelöst</translation>
    </message>
    <message>
        <source>From -2 to 2, which repeats until somebody confirms.</source>
        <translation>Von -2 bis 2; bei 2 wird wiederholt, bis jemand bestätigt.</translation>
    </message>
    <message>
        <source>Priority when resolved</source>
        <translation>Priorität, wenn behoben</translation>
    </message>
    <message>
        <source>Seconds between repeats</source>
        <translation>Sekunden zwischen Wiederholungen</translation>
    </message>
    <message>
        <source>With priority 2; at least 30.</source>
        <translation>Bei Priorität 2; mindestens 30.</translation>
    </message>
    <message>
        <source>Seconds until repeats end</source>
        <translation>Sekunden bis zum Ende der Wiederholungen</translation>
    </message>
    <message>
        <source>With priority 2; at most 10800.</source>
        <translation>Bei Priorität 2; höchstens 10800.</translation>
    </message>
    <message>
        <source>Sound while firing</source>
        <translation>Ton, solange ausgelöst</translation>
    </message>
    <message>
        <source>Sound when resolved</source>
        <translation>Ton, wenn behoben</translation>
    </message>
    <message>
        <source>Either this, or a token and a recipient.</source>
        <translation>Entweder dies oder ein Token mit einem Empfänger.</translation>
    </message>
    <message>
        <source>A channel or a member, by name or ID.</source>
        <translation>Ein Kanal oder ein Mitglied, mit Name oder ID.</translation>
    </message>
    <message>
        <source>Edit the message when the group changes</source>
        <translation>Die Nachricht bearbeiten, wenn sich die Gruppe ändert</translation>
    </message>
    <message>
        <source>Needs a token.</source>
        <translation>Braucht ein Token.</translation>
    </message>
    <message>
        <source>User name</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>Icon emoji</source>
        <translation>Symbol-Emoji</translation>
    </message>
    <message>
        <source>Icon URL</source>
        <translation>Symbol-URL</translation>
    </message>
    <message>
        <source>Mention members</source>
        <translation>Mitglieder erwähnen</translation>
    </message>
    <message>
        <source>IDs, separated by commas.</source>
        <translation>IDs, durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>Mention groups</source>
        <translation>Gruppen erwähnen</translation>
    </message>
    <message>
        <source>Mention the channel</source>
        <translation>Den Kanal erwähnen</translation>
    </message>
    <message>
        <source>Section title</source>
        <translation>Titel des Abschnitts</translation>
    </message>
    <message>
        <source>Bot token</source>
        <translation>Bot-Token</translation>
    </message>
    <message>
        <source>Chat ID</source>
        <translation>Chat-ID</translation>
    </message>
    <message>
        <source>Thread ID</source>
        <translation>Thread-ID</translation>
    </message>
    <message>
        <source>No previews of links</source>
        <translation>Keine Vorschau von Links</translation>
    </message>
    <message>
        <source>No forwarding or saving</source>
        <translation>Kein Weiterleiten oder Speichern</translation>
    </message>
    <message>
        <source>No sound</source>
        <translation>Kein Ton</translation>
    </message>
    <message>
        <source>REST endpoint URL</source>
        <translation>URL des REST-Endpunkts</translation>
    </message>
    <message>
        <source>With its API key and routing key.</source>
        <translation>Mit API-Schlüssel und Routing-Schlüssel.</translation>
    </message>
    <message>
        <source>Message type</source>
        <translation>Nachrichtentyp</translation>
    </message>
    <message>
        <source>CRITICAL, WARNING or INFO.</source>
        <translation>CRITICAL, WARNING oder INFO.</translation>
    </message>
    <message>
        <source>Authorization scheme</source>
        <translation>Autorisierungsschema</translation>
    </message>
    <message>
        <source>Authorization credentials</source>
        <translation>Zugangsdaten der Autorisierung</translation>
    </message>
    <message>
        <source>Extra headers</source>
        <translation>Weitere Header</translation>
    </message>
    <message>
        <source>Most alerts in a message</source>
        <translation>Höchstzahl der Alarme in einer Nachricht</translation>
    </message>
    <message>
        <source>0 means all.</source>
        <translation>0 bedeutet alle.</translation>
    </message>
    <message>
        <source>Custom payload</source>
        <translation>Eigener Inhalt</translation>
    </message>
    <message>
        <source>Replaces the whole body.</source>
        <translation>Ersetzt den ganzen Inhalt der Anfrage.</translation>
    </message>
    <message>
        <source>Payload variables</source>
        <translation>Variablen des Inhalts</translation>
    </message>
    <message>
        <source>One name: value a line; the template reads .Vars.name.</source>
        <translation>Ein Name: Wert pro Zeile; die Vorlage liest .Vars.name.</translation>
    </message>
    <message>
        <source>Signing secret</source>
        <translation>Geheimnis zum Signieren</translation>
    </message>
    <message>
        <source>Signs the body with HMAC-SHA256.</source>
        <translation>Signiert den Inhalt mit HMAC-SHA256.</translation>
    </message>
    <message>
        <source>Signature header</source>
        <translation>Header der Signatur</translation>
    </message>
    <message>
        <source>Timestamp header</source>
        <translation>Header des Zeitstempels</translation>
    </message>
    <message>
        <source>If set, the time is sent in it and signed with the body.</source>
        <translation>Wenn gesetzt, wird die Zeit darin gesendet und mit dem Inhalt signiert.</translation>
    </message>
    <message>
        <source>Accept any certificate</source>
        <translation>Jedes Zertifikat annehmen</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>Client-Schlüssel</translation>
    </message>
    <message>
        <source>Is stored and exported, but sends nothing</source>
        <translation>Wird gespeichert und exportiert, sendet aber nichts</translation>
    </message>
    <message>
        <source>Sends messages to a Discord channel</source>
        <translation>Sendet Nachrichten an einen Discord-Kanal</translation>
    </message>
    <message>
        <source>Sends messages by the SMTP server of the node</source>
        <translation>Sendet Nachrichten über den SMTP-Server des Knotens</translation>
    </message>
    <message>
        <source>Sends messages to a Google Chat room</source>
        <translation>Sendet Nachrichten an einen Raum in Google Chat</translation>
    </message>
    <message>
        <source>Opens and closes alerts of OpsGenie</source>
        <translation>Öffnet und schließt Alarme in OpsGenie</translation>
    </message>
    <message>
        <source>Opens and resolves incidents of PagerDuty</source>
        <translation>Öffnet und behebt Vorfälle in PagerDuty</translation>
    </message>
    <message>
        <source>Hands alerts to an Alertmanager</source>
        <translation>Übergibt Alarme an einen Alertmanager</translation>
    </message>
    <message>
        <source>Sends messages by Pushover</source>
        <translation>Sendet Nachrichten über Pushover</translation>
    </message>
    <message>
        <source>Sends messages to a Slack channel</source>
        <translation>Sendet Nachrichten an einen Slack-Kanal</translation>
    </message>
    <message>
        <source>Sends messages to a channel of Microsoft Teams</source>
        <translation>Sendet Nachrichten an einen Kanal in Microsoft Teams</translation>
    </message>
    <message>
        <source>Sends messages to a Telegram chat</source>
        <translation>Sendet Nachrichten an einen Telegram-Chat</translation>
    </message>
    <message>
        <source>Sends alerts to VictorOps</source>
        <translation>Sendet Alarme an VictorOps</translation>
    </message>
    <message>
        <source>Posts messages to an address as JSON</source>
        <translation>Sendet Nachrichten als JSON an eine Adresse</translation>
    </message>
    <message>
        <source>matcher of &quot;%1&quot;: %L2</source>
        <translation>Bedingung für „%1“: %L2</translation>
    </message>
    <message>
        <source>bad matcher &quot;%1&quot;: expected a label, one of = != =~ !~ and a value, such as severity=&quot;high&quot;</source>
        <translation>ungültige Bedingung „%1“: Erwartet werden ein Label, eines von = != =~ !~ und ein Wert, etwa severity=&quot;high&quot;</translation>
    </message>
    <message>
        <source>a matcher has no label: expected its name, such as severity</source>
        <translation>eine Bedingung hat kein Label: Erwartet wird sein Name, etwa severity</translation>
    </message>
    <message>
        <source>matcher of %1: &quot;%2&quot; is no regular expression: %L3</source>
        <translation>Bedingung für %1: „%2“ ist kein regulärer Ausdruck: %L3</translation>
    </message>
    <message>
        <source>there is no contact point &quot;%1&quot;</source>
        <translation>es gibt keinen Kontaktpunkt „%1“</translation>
    </message>
    <message>
        <source>expected each label once, got &quot;%1&quot; again or empty</source>
        <translation>jedes Label wird nur einmal erwartet; „%1“ ist doppelt oder leer</translation>
    </message>
    <message>
        <source>&quot;...&quot; means all labels and stands alone</source>
        <translation>„...“ bedeutet alle Labels und steht allein</translation>
    </message>
    <message>
        <source>%1there is no mute timing &quot;%2&quot;</source>
        <translation>%1es gibt keinen Zeitplan „%2“</translation>
    </message>
    <message>
        <source>contact point &quot;%1&quot; has fallbackTo &quot;%2&quot;: expected another one that exists</source>
        <translation>der Kontaktpunkt „%1“ hat fallbackTo „%2“: Erwartet wird ein anderer, den es gibt</translation>
    </message>
    <message>
        <source>name of a %L1: expected 1 to %2 characters, got %3</source>
        <translation>Name (%L1): Erwartet werden 1 bis %2 Zeichen; erhalten: %3</translation>
    </message>
    <message>
        <source>a %L1 with this name already exists: &quot;%2&quot;</source>
        <translation>%L1: Den Namen „%2“ gibt es schon</translation>
    </message>
    <message>
        <source>a contact point with uid &quot;%1&quot; exists already</source>
        <translation>einen Kontaktpunkt mit der uid „%1“ gibt es schon</translation>
    </message>
    <message>
        <source>there are %1 integrations: at most %2 are accepted</source>
        <translation>es sind %1 Integrationen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>the root policy needs a contact point</source>
        <translation>die Wurzelrichtlinie braucht einen Kontaktpunkt</translation>
    </message>
    <message>
        <source>the root policy takes every alert and has no matchers</source>
        <translation>die Wurzelrichtlinie nimmt jeden Alarm an und hat keine Bedingungen</translation>
    </message>
    <message>
        <source>mute timing</source>
        <translation>Zeitplan</translation>
    </message>
    <message>
        <source>expected %1, got &quot;%2&quot;: somebody has changed &quot;%3&quot; meanwhile</source>
        <translation>erwartet wird %1; erhalten: „%2“: Jemand hat „%3“ inzwischen geändert</translation>
    </message>
    <message>
        <source>there is nothing called &quot;%1&quot;</source>
        <translation>es gibt nichts mit dem Namen „%1“</translation>
    </message>
    <message>
        <source>contact point &quot;%1&quot;</source>
        <translation>Kontaktpunkt „%1“</translation>
    </message>
    <message>
        <source>the tree of notification policies</source>
        <translation>der Baum der Benachrichtigungsrichtlinien</translation>
    </message>
    <message>
        <source>mute timing &quot;%1&quot;</source>
        <translation>Zeitplan „%1“</translation>
    </message>
    <message>
        <source>object not found: contact point with uid &apos;%1&apos; not found</source>
        <translation>es gibt keinen Kontaktpunkt mit der uid „%1“</translation>
    </message>
    <message>
        <source>%L1 is used by a notification policy: change that first</source>
        <translation>%L1 wird von einer Benachrichtigungsrichtlinie verwendet: Ändern Sie diese zuerst</translation>
    </message>
    <message>
        <source>invalid object specification: a mute timing with this name already exists: &quot;%1&quot;</source>
        <translation>ungültige Angaben: Einen Zeitplan mit dem Namen „%1“ gibt es schon</translation>
    </message>
    <message>
        <source>mute timing &quot;%1&quot; is used by a notification policy: change that first</source>
        <translation>der Zeitplan „%1“ wird von einer Benachrichtigungsrichtlinie verwendet: Ändern Sie diese zuerst</translation>
    </message>
    <message>
        <source>the configuration was changed by somebody else: this edit is of version %1, and it has version %2</source>
        <translation>jemand anderes hat die Konfiguration geändert: Diese Bearbeitung beruht auf Version %1, aktuell ist Version %2</translation>
    </message>
    <message>
        <source>expected [label, operator, value] with one of = != =~ !~, got %1</source>
        <translation>erwartet wird [Label, Operator, Wert] mit einem von = != =~ !~; erhalten: %1</translation>
    </message>
    <message>
        <source>a duration above 0, such as 5m</source>
        <translation>eine Dauer über 0, etwa 5m</translation>
    </message>
    <message>
        <source>a duration such as 30s</source>
        <translation>eine Dauer wie 30s</translation>
    </message>
    <message>
        <source>invalid object specification: %1group_interval is %2, which would make a storm of messages: expected at least 1s, usual is 5m</source>
        <translation>ungültige Angaben: %1group_interval ist %2, was eine Flut von Nachrichten ergäbe: Erwartet wird mindestens 1s, üblich sind 5m</translation>
    </message>
    <message>
        <source>%L1 follows a panel&apos;s alert: change it in the dashboard, or import it as a rule of its own</source>
        <translation>%L1 folgt dem Alarm eines Panels: Ändern Sie ihn im Dashboard, oder importieren Sie ihn als eigene Regel</translation>
    </message>
    <message>
        <source>%L1 was provisioned by the API and can only be changed there</source>
        <translation>%L1 wurde über die API provisioniert und lässt sich nur dort ändern</translation>
    </message>
    <message>
        <source>%L1 was provisioned by a file and can only be changed there</source>
        <translation>%L1 wurde aus einer Datei provisioniert und lässt sich nur dort ändern</translation>
    </message>
    <message>
        <source>expected %L1, not %2</source>
        <translation>erwartet wird %L1, nicht %2</translation>
    </message>
    <message>
        <source>&quot;sunday&quot; by itself, since weeks begin with it</source>
        <translation>„sunday“ für sich allein, da die Woche damit beginnt</translation>
    </message>
    <message>
        <source>start_time before end_time, both as &quot;HH:MM&quot;</source>
        <translation>start_time vor end_time, beide als „HH:MM“</translation>
    </message>
    <message>
        <source>one value or &quot;first:last&quot;</source>
        <translation>ein Wert oder „erster:letzter“</translation>
    </message>
    <message>
        <source>rulegroup not found</source>
        <translation>Regelgruppe nicht gefunden</translation>
    </message>
    <message>
        <source>invalid alert rule: %L1</source>
        <translation>ungültige Alarmregel: %L1</translation>
    </message>
    <message>
        <source>expected text that is not empty</source>
        <translation>erwartet wird ein Text, der nicht leer ist</translation>
    </message>
    <message>
        <source>%1 has %2 characters: at most %3 are accepted</source>
        <translation>%1 hat %2 Zeichen: Erlaubt sind höchstens %3</translation>
    </message>
    <message>
        <source>expected text that begins with no control character</source>
        <translation>erwartet wird ein Text, der nicht mit einem Steuerzeichen beginnt</translation>
    </message>
    <message>
        <source>expected 1 to %1 queries and expressions, got %2</source>
        <translation>erwartet werden 1 bis %1 Abfragen und Ausdrücke; erhalten: %2</translation>
    </message>
    <message>
        <source>condition %1 does not exist, expected one of %2</source>
        <translation>die Bedingung %1 gibt es nicht; erwartet wird eine von %2</translation>
    </message>
    <message>
        <source>two queries are called %1, expected a refId of its own for each</source>
        <translation>zwei Abfragen heißen %1; jede braucht eine eigene refId</translation>
    </message>
    <message>
        <source>expected a name of letters, digits, _ and : that begins with no digit, got &quot;%1&quot;</source>
        <translation>erwartet wird ein Name aus Buchstaben, Ziffern, _ und :, der nicht mit einer Ziffer beginnt; erhalten: „%1“</translation>
    </message>
    <message>
        <source>expected the refId of one of the rule&apos;s queries, got &quot;%1&quot;</source>
        <translation>erwartet wird die refId einer Abfrage der Regel; erhalten: „%1“</translation>
    </message>
    <message>
        <source>__dashboardUid__ has %1 characters: at most %2 are accepted</source>
        <translation>__dashboardUid__ hat %1 Zeichen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>it has %1 bytes: at most %2 are accepted</source>
        <translation>sie hat %1 Bytes: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>expected a multiple of %1 seconds above 0, got %2</source>
        <translation>erwartet wird ein Vielfaches von %1 Sekunden über 0; erhalten: %2</translation>
    </message>
    <message>
        <source>expected at most %1 seconds, got %2</source>
        <translation>erwartet werden höchstens %1 Sekunden; erhalten: %2</translation>
    </message>
    <message>
        <source>name of the rule group</source>
        <translation>Name der Regelgruppe</translation>
    </message>
    <message>
        <source>the group has %1 rules: at most %2 are accepted</source>
        <translation>die Gruppe hat %1 Regeln: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>uid %1 is in the group twice</source>
        <translation>die uid %1 kommt in der Gruppe zweimal vor</translation>
    </message>
    <message>
        <source>expected seconds before the evaluation with from ≥ to ≥ 0, got %1</source>
        <translation>erwartet werden Sekunden vor der Auswertung mit from ≥ to ≥ 0; erhalten: %1</translation>
    </message>
    <message>
        <source>one of NoData, Alerting, OK, KeepLast</source>
        <translation>NoData, Alerting, OK oder KeepLast</translation>
    </message>
    <message>
        <source>one of Error, Alerting, OK, KeepLast</source>
        <translation>Error, Alerting, OK oder KeepLast</translation>
    </message>
    <message>
        <source>names with texts</source>
        <translation>eine Zuordnung von Namen zu Texten</translation>
    </message>
    <message>
        <source>whole seconds</source>
        <translation>eine ganze Zahl von Sekunden</translation>
    </message>
    <message>
        <source>failed to update rule group: %L1</source>
        <translation>die Regelgruppe wurde nicht geändert: %L1</translation>
    </message>
    <message>
        <source>alert rule &quot;%1&quot;</source>
        <translation>Alarmregel „%1“</translation>
    </message>
    <message>
        <source>alert rule with uid &quot;%1&quot; not found</source>
        <translation>es gibt keine Alarmregel mit der uid „%1“</translation>
    </message>
    <message>
        <source>invalid alert rule: folderUID: %L1</source>
        <translation>ungültige Alarmregel: folderUID: %L1</translation>
    </message>
    <message>
        <source>the interval is the group&apos;s, and its %L1</source>
        <translation>das Intervall gilt für die ganze Gruppe, und deren %L1</translation>
    </message>
    <message>
        <source>a rule with uid &quot;%1&quot; exists already</source>
        <translation>eine Regel mit der uid „%1“ gibt es schon</translation>
    </message>
    <message>
        <source>%L1 was changed by somebody else: this edit is of version %2, and it has version %3</source>
        <translation>%L1 wurde von jemand anderem geändert: Diese Bearbeitung beruht auf Version %2, aktuell ist Version %3</translation>
    </message>
    <message>
        <source>Access denied: %1 of the rules lie where you may not edit</source>
        <translation>Kein Zugriff: %1 der Regeln liegen dort, wo Sie nicht bearbeiten dürfen</translation>
    </message>
    <message>
        <source>expected 1 to %1 uids of rules, got %2</source>
        <translation>erwartet werden 1 bis %1 uids von Regeln; erhalten: %2</translation>
    </message>
    <message>
        <source>there is no folder &quot;%1&quot;</source>
        <translation>es gibt keinen Ordner „%1“</translation>
    </message>
    <message>
        <source>Access denied</source>
        <translation>Kein Zugriff</translation>
    </message>
    <message>
        <source>invalid alert rule: &quot;%1&quot;: notification_settings.%L2</source>
        <translation>ungültige Alarmregel: „%1“: notification_settings.%L2</translation>
    </message>
    <message>
        <source>%1 not named here</source>
        <translation>%1 hier nicht genannte</translation>
    </message>
    <message>
        <source>%L1 is used by alert rules (%2): change them first</source>
        <translation>%L1 wird von Alarmregeln verwendet (%2): Ändern Sie diese zuerst</translation>
    </message>
    <message>
        <source>expected the name of a contact point, got none</source>
        <translation>erwartet wird der Name eines Kontaktpunkts; erhalten: nichts</translation>
    </message>
    <message>
        <source>a duration such as 1h30m</source>
        <translation>eine Dauer wie 1h30m</translation>
    </message>
    <message>
        <source>a time zone such as Europe/Berlin</source>
        <translation>eine Zeitzone wie Europe/Berlin</translation>
    </message>
    <message>
        <source>two texts or two numbers</source>
        <translation>ein Paar von Texten oder von Zahlen</translation>
    </message>
    <message>
        <source>%L1 and %L2</source>
        <translation>%L1 und %L2</translation>
    </message>
    <message>
        <source>a text, a list or a map</source>
        <translation>ein Text, eine Liste oder eine Map</translation>
    </message>
    <message>
        <source>a position from %1 to below %2</source>
        <translation>eine Position von %1 bis unter %2</translation>
    </message>
    <message>
        <source>a text or a list</source>
        <translation>ein Text oder eine Liste</translation>
    </message>
    <message>
        <source>a map</source>
        <translation>eine Map</translation>
    </message>
    <message>
        <source>a function</source>
        <translation>eine Funktion</translation>
    </message>
    <message>
        <source>expected %L1, got %L2</source>
        <translation>erwartet wird %L1; erhalten: %L2</translation>
    </message>
    <message>
        <source>%1 arguments</source>
        <translation>%1 Argumente</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>eine Zahl</translation>
    </message>
    <message>
        <source>a time</source>
        <translation>eine Zeit</translation>
    </message>
    <message>
        <source>a list or a map</source>
        <translation>eine Liste oder eine Map</translation>
    </message>
    <message>
        <source>\%1 is no escape: write \\ for a backslash</source>
        <translation>\%1 ist keine Escape-Sequenz: Schreiben Sie \\ für einen Backslash</translation>
    </message>
    <message>
        <source>expected */}} at the end of the comment</source>
        <translation>am Ende des Kommentars wird */}} erwartet</translation>
    </message>
    <message>
        <source>{{ is not closed: expected }}</source>
        <translation>{{ ist nicht geschlossen: Erwartet wird }}</translation>
    </message>
    <message>
        <source>a text is not closed: expected %1</source>
        <translation>ein Text ist nicht geschlossen: Erwartet wird %1</translation>
    </message>
    <message>
        <source>expected one character between &apos; and &apos;: texts stand between &quot; and &quot;</source>
        <translation>zwischen &apos; und &apos; wird ein Zeichen erwartet: Texte stehen zwischen &quot; und &quot;</translation>
    </message>
    <message>
        <source>no arguments</source>
        <translation>kein Argument</translation>
    </message>
    <message>
        <source>there is no .%1 in %L2 at this place</source>
        <translation>an dieser Stelle steht %L2; darin gibt es kein .%1</translation>
    </message>
    <message>
        <source>%1 belongs to no if, with, range or define</source>
        <translation>%1 gehört zu keinem if, with, range oder define</translation>
    </message>
    <message>
        <source>it is nested more than %1 deep</source>
        <translation>sie ist tiefer als %1 Ebenen verschachtelt</translation>
    </message>
    <message>
        <source>%1 is not closed: expected {{ end }}</source>
        <translation>%1 ist nicht geschlossen: Erwartet wird {{ end }}</translation>
    </message>
    <message>
        <source>the name of a template in quotes</source>
        <translation>der Name einer Vorlage in Anführungszeichen</translation>
    </message>
    <message>
        <source>%1 stands outside a range</source>
        <translation>%1 steht außerhalb von range</translation>
    </message>
    <message>
        <source>there is no variable %1</source>
        <translation>es gibt keine Variable %1</translation>
    </message>
    <message>
        <source>there are more than %1 variables</source>
        <translation>es sind mehr als %1 Variablen</translation>
    </message>
    <message>
        <source>expected a function after |</source>
        <translation>nach | wird eine Funktion erwartet</translation>
    </message>
    <message>
        <source>a value</source>
        <translation>ein Wert</translation>
    </message>
    <message>
        <source>there is no function &quot;%1&quot;</source>
        <translation>es gibt keine Funktion „%1“</translation>
    </message>
    <message>
        <source>expected at most 1 MiB, got %1 bytes</source>
        <translation>erwartet wird höchstens 1 MiB; erhalten: %1 Bytes</translation>
    </message>
    <message>
        <source>a regular expression</source>
        <translation>ein regulärer Ausdruck</translation>
    </message>
    <message>
        <source>a text of at most 64 KiB</source>
        <translation>ein Text von höchstens 64 KiB</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 Bytes</translation>
    </message>
    <message>
        <source>it makes a text of more than 4 MiB</source>
        <translation>sie erzeugt einen Text von mehr als 4 MiB</translation>
    </message>
    <message>
        <source>expected at least %1 arguments, got %2</source>
        <translation>erwartet werden mindestens %1 Argumente; erhalten: %2</translation>
    </message>
    <message>
        <source>expected %1 arguments, got %2</source>
        <translation>erwartet werden %1 Argumente; erhalten: %2</translation>
    </message>
    <message>
        <source>it takes more than %1 steps</source>
        <translation>sie braucht mehr als %1 Schritte</translation>
    </message>
    <message>
        <source>it takes too long</source>
        <translation>sie dauert zu lange</translation>
    </message>
    <message>
        <source>templates call each other more than %1 deep</source>
        <translation>Vorlagen rufen einander tiefer als %1 Ebenen auf</translation>
    </message>
    <message>
        <source>there is no template &quot;%1&quot;</source>
        <translation>es gibt keine Vorlage „%1“</translation>
    </message>
    <message>
        <source>expected a list, a map or a whole number, got %L1</source>
        <translation>erwartet wird eine Liste, eine Map oder eine ganze Zahl; erhalten: %L1</translation>
    </message>
    <message>
        <source>%1 makes a value of more than 4 MiB or 32 levels</source>
        <translation>%1 erzeugt einen Wert von mehr als 4 MiB oder 32 Ebenen</translation>
    </message>
    <message>
        <source>%1line %2: %L3</source>
        <translation>%1Zeile %2: %L3</translation>
    </message>
    <message>
        <source>%1, line %2: %L3</source>
        <translation>%1, Zeile %2: %L3</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>a record</source>
        <translation>ein Datensatz</translation>
    </message>
    <message>
        <source>no value</source>
        <translation>kein Wert</translation>
    </message>
    <message>
        <source>a truth value</source>
        <translation>ein Wahrheitswert</translation>
    </message>
    <message>
        <source>a whole number</source>
        <translation>eine ganze Zahl</translation>
    </message>
    <message>
        <source>a text</source>
        <translation>ein Text</translation>
    </message>
    <message>
        <source>a duration</source>
        <translation>eine Dauer</translation>
    </message>
    <message>
        <source>somebody else has begun a trial meanwhile</source>
        <translation>jemand anderes hat inzwischen einen Probebetrieb begonnen</translation>
    </message>
    <message>
        <source>there is no trial</source>
        <translation>es gibt keinen Probebetrieb</translation>
    </message>
    <message>
        <source>somebody else has changed the trial meanwhile</source>
        <translation>jemand anderes hat den Probebetrieb inzwischen geändert</translation>
    </message>
    <message>
        <source>no trial has this address</source>
        <translation>kein Probebetrieb hat diese Adresse</translation>
    </message>
    <message>
        <source>Failed to save Graphite annotation</source>
        <translation>Die Graphite-Annotation wurde nicht gespeichert</translation>
    </message>
    <message>
        <source>an id, or panelId with dashboardUID or dashboardId</source>
        <translation>eine id oder panelId mit dashboardUID oder dashboardId</translation>
    </message>
    <message>
        <source>Failed to save annotation</source>
        <translation>Die Annotation wurde nicht gespeichert</translation>
    </message>
    <message>
        <source>expected text, got none</source>
        <translation>erwartet wird ein Text; erhalten: nichts</translation>
    </message>
    <message>
        <source>expected milliseconds since 1970, got %1</source>
        <translation>erwartet werden Millisekunden seit 1970; erhalten: %1</translation>
    </message>
    <message>
        <source>expected at most %1 characters in each, got %2</source>
        <translation>erwartet werden höchstens je %1 Zeichen; erhalten: %2</translation>
    </message>
    <message>
        <source>Invalid dashboard UID in annotation request</source>
        <translation>Ungültige Dashboard-UID in der Annotation</translation>
    </message>
    <message>
        <source>dashboardId %1: no such dashboard</source>
        <translation>dashboardId %1: Dieses Dashboard gibt es nicht</translation>
    </message>
    <message>
        <source>dashboardUID &quot;%1&quot;: no such dashboard</source>
        <translation>dashboardUID „%1“: Dieses Dashboard gibt es nicht</translation>
    </message>
    <message>
        <source>Access denied to this dashboard</source>
        <translation>Kein Zugriff auf dieses Dashboard</translation>
    </message>
    <message>
        <source>Annotation not found</source>
        <translation>Annotation nicht gefunden</translation>
    </message>
    <message>
        <source>expected a whole number from 0, got &quot;%1&quot;</source>
        <translation>erwartet wird eine ganze Zahl ab 0; erhalten: „%1“</translation>
    </message>
    <message>
        <source>expected ok, failed or unknown, got &quot;%1&quot;</source>
        <translation>erwartet wird ok, failed oder unknown; erhalten: „%1“</translation>
    </message>
    <message>
        <source>expected csv or json, got &quot;%1&quot;</source>
        <translation>erwartet wird csv oder json; erhalten: „%1“</translation>
    </message>
    <message>
        <source>This session is read-only: open writing with a reason first</source>
        <translation>Diese Sitzung darf nur lesen: Geben Sie zuerst das Schreiben mit einer Begründung frei</translation>
    </message>
    <message>
        <source>only a session has a window for writing: expected its cookie or token, got a password</source>
        <translation>nur eine Sitzung hat ein Zeitfenster zum Schreiben: Erwartet wird ihr Cookie oder Token; erhalten: ein Passwort</translation>
    </message>
    <message>
        <source>expected 1 to %L1 characters, got %2</source>
        <translation>erwartet werden 1 bis %L1 Zeichen; erhalten: %2</translation>
    </message>
    <message>
        <source>the organisation has no content number yet</source>
        <translation>die Organisation hat noch keine Inhaltsnummer</translation>
    </message>
    <message>
        <source>uid too long, max 40 characters</source>
        <translation>die uid ist zu lang, erlaubt sind höchstens 40 Zeichen</translation>
    </message>
    <message>
        <source>uid contains illegal characters</source>
        <translation>die uid enthält unzulässige Zeichen</translation>
    </message>
    <message>
        <source>query or external</source>
        <translation>query oder external</translation>
    </message>
    <message>
        <source>Correlation not found</source>
        <translation>Korrelation nicht gefunden</translation>
    </message>
    <message>
        <source>Data source is read only</source>
        <translation>Die Datenquelle ist schreibgeschützt</translation>
    </message>
    <message>
        <source>label has %1 characters: at most %2 are accepted</source>
        <translation>label hat %1 Zeichen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>Source data source not found</source>
        <translation>Ausgangsdatenquelle nicht gefunden</translation>
    </message>
    <message>
        <source>At least one of label, description or config is required</source>
        <translation>Mindestens eines von label, description und config ist nötig</translation>
    </message>
    <message>
        <source>expected classic, upgraded, v2 or stored, got &quot;%1&quot;</source>
        <translation>erwartet wird classic, upgraded, v2 oder stored; erhalten: „%1“</translation>
    </message>
    <message>
        <source>Dashboard not found</source>
        <translation>Dashboard nicht gefunden</translation>
    </message>
    <message>
        <source>Dashboard title cannot be empty</source>
        <translation>Der Titel des Dashboards darf nicht leer sein</translation>
    </message>
    <message>
        <source>Dashboard name cannot be the same as folder</source>
        <translation>Das Dashboard darf nicht wie der Ordner heißen</translation>
    </message>
    <message>
        <source>A dashboard with the same name in the folder already exists</source>
        <translation>Ein Dashboard mit diesem Namen gibt es im Ordner schon</translation>
    </message>
    <message>
        <source>The dashboard has been changed by someone else</source>
        <translation>Jemand anderes hat das Dashboard geändert</translation>
    </message>
    <message>
        <source>the input &quot;%1&quot; has no value: expected one in inputs</source>
        <translation>die Eingabe „%1“ hat keinen Wert: Erwartet wird einer in inputs</translation>
    </message>
    <message>
        <source>Failed to save dashboard: %L1</source>
        <translation>Das Dashboard wurde nicht gespeichert: %L1</translation>
    </message>
    <message>
        <source>expected an object</source>
        <translation>erwartet wird ein Objekt</translation>
    </message>
    <message>
        <source>dashboard title has %1 characters: at most %2 are accepted</source>
        <translation>der Titel des Dashboards hat %1 Zeichen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>A dashboard with the same uid already exists</source>
        <translation>Ein Dashboard mit dieser uid gibt es schon</translation>
    </message>
    <message>
        <source>Folder not found</source>
        <translation>Ordner nicht gefunden</translation>
    </message>
    <message>
        <source>Access denied to save dashboard</source>
        <translation>Sie dürfen das Dashboard nicht speichern</translation>
    </message>
    <message>
        <source>Cannot save provisioned dashboard</source>
        <translation>Ein provisioniertes Dashboard lässt sich nicht speichern</translation>
    </message>
    <message>
        <source>Initial save</source>
        <translation>Erstmals gespeichert</translation>
    </message>
    <message>
        <source>Dashboard must be set</source>
        <translation>Das Dashboard muss angegeben werden</translation>
    </message>
    <message>
        <source>dashboard has %1 bytes of text: at most 1 MiB is read for viewers</source>
        <translation>das Dashboard hat %1 Bytes Text: Für Betrachter wird höchstens 1 MiB gelesen</translation>
    </message>
    <message>
        <source>provisioned dashboard cannot be deleted</source>
        <translation>ein provisioniertes Dashboard lässt sich nicht löschen</translation>
    </message>
    <message>
        <source>Dashboard version not found</source>
        <translation>Version des Dashboards nicht gefunden</translation>
    </message>
    <message>
        <source>Restored from version %1</source>
        <translation>Wiederhergestellt aus Version %1</translation>
    </message>
    <message>
        <source>the YAML has %1 bytes: at most 8 MiB are accepted, or 16 MiB of JSON</source>
        <translation>das YAML hat %1 Bytes: Erlaubt sind höchstens 8 MiB, bei JSON 16 MiB</translation>
    </message>
    <message>
        <source>the YAML has %1 dashboards: expected one</source>
        <translation>das YAML enthält %1 Dashboards: Erwartet wird eines</translation>
    </message>
    <message>
        <source>a JSON object or a YAML mapping</source>
        <translation>ein JSON-Objekt oder eine YAML-Zuordnung</translation>
    </message>
    <message>
        <source>Datasource has already been updated by someone else. Please reload and try again</source>
        <translation>Jemand anderes hat die Datenquelle inzwischen geändert. Laden Sie neu, und versuchen Sie es noch einmal</translation>
    </message>
    <message>
        <source>data source with the same name already exists</source>
        <translation>eine Datenquelle mit diesem Namen gibt es schon</translation>
    </message>
    <message>
        <source>data source with the same uid already exists</source>
        <translation>eine Datenquelle mit dieser uid gibt es schon</translation>
    </message>
    <message>
        <source>Validation error, invalid URL</source>
        <translation>Die URL ist ungültig</translation>
    </message>
    <message>
        <source>expected an address such as http://prometheus:9090, got &quot;%1&quot;</source>
        <translation>erwartet wird eine Adresse wie http://prometheus:9090; erhalten: „%1“</translation>
    </message>
    <message>
        <source>expected names of 1 to %1 characters</source>
        <translation>erwartet werden Namen mit 1 bis %1 Zeichen</translation>
    </message>
    <message>
        <source>Cannot update read-only data source</source>
        <translation>Eine schreibgeschützte Datenquelle lässt sich nicht ändern</translation>
    </message>
    <message>
        <source>Cannot delete read-only data source</source>
        <translation>Eine schreibgeschützte Datenquelle lässt sich nicht löschen</translation>
    </message>
    <message>
        <source>folder not found</source>
        <translation>Ordner nicht gefunden</translation>
    </message>
    <message>
        <source>the folder has been changed by someone else</source>
        <translation>jemand anderes hat den Ordner geändert</translation>
    </message>
    <message>
        <source>a folder or dashboard in the general folder with the same name already exists</source>
        <translation>einen Ordner oder ein Dashboard mit diesem Namen gibt es dort schon</translation>
    </message>
    <message>
        <source>a folder/dashboard with the same uid already exists</source>
        <translation>einen Ordner oder ein Dashboard mit dieser uid gibt es schon</translation>
    </message>
    <message>
        <source>folder title cannot be empty</source>
        <translation>der Titel des Ordners darf nicht leer sein</translation>
    </message>
    <message>
        <source>folder title has %1 characters: at most %2 are accepted</source>
        <translation>der Titel des Ordners hat %1 Zeichen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>the uid &quot;general&quot; names the root: expected another</source>
        <translation>die uid „general“ bezeichnet die oberste Ebene: Erwartet wird eine andere</translation>
    </message>
    <message>
        <source>folders may lie in each other %1 levels deep, this would make %2</source>
        <translation>Ordner dürfen %1 Ebenen tief ineinander liegen, dies ergäbe %2</translation>
    </message>
    <message>
        <source>Plugin not found, no installed plugin with that id</source>
        <translation>Es ist kein Plugin mit dieser id installiert</translation>
    </message>
    <message>
        <source>Viewer, Editor, Admin or None</source>
        <translation>Viewer, Editor, Admin oder None</translation>
    </message>
    <message>
        <source>SMTP not configured, check [smtp] in the configuration, or pass the link on yourself</source>
        <translation>SMTP ist nicht eingerichtet: Prüfen Sie [smtp] in der Konfiguration, oder geben Sie den Link selbst weiter</translation>
    </message>
    <message>
        <source>The invitation is made, but not sent: %L1</source>
        <translation>Die Einladung ist angelegt, aber nicht gesendet: %L1</translation>
    </message>
    <message>
        <source>Password is missing or too short</source>
        <translation>Das Passwort fehlt oder ist zu kurz</translation>
    </message>
    <message>
        <source>Invite not found</source>
        <translation>Einladung nicht gefunden</translation>
    </message>
    <message>
        <source>expected a user, or an e-mail address of at most %1 characters</source>
        <translation>erwartet wird ein Benutzer oder eine E-Mail-Adresse mit höchstens %1 Zeichen</translation>
    </message>
    <message>
        <source>name must have at most %1 characters</source>
        <translation>der Name darf höchstens %1 Zeichen haben</translation>
    </message>
    <message>
        <source>1 for a panel or 2 for a variable</source>
        <translation>1 für ein Panel oder 2 für eine Variable</translation>
    </message>
    <message>
        <source>library element could not be found</source>
        <translation>Bibliothekselement nicht gefunden</translation>
    </message>
    <message>
        <source>library element with that name or UID already exists</source>
        <translation>ein Bibliothekselement mit diesem Namen oder dieser UID gibt es schon</translation>
    </message>
    <message>
        <source>at most %1 characters</source>
        <translation>ein Text mit höchstens %1 Zeichen</translation>
    </message>
    <message>
        <source>folderUid &quot;%1&quot;</source>
        <translation>folderUid „%1“</translation>
    </message>
    <message>
        <source>failed to get folder</source>
        <translation>der Ordner ließ sich nicht lesen</translation>
    </message>
    <message>
        <source>no such folder</source>
        <translation>diesen Ordner gibt es nicht</translation>
    </message>
    <message>
        <source>the library element has been changed by someone else</source>
        <translation>jemand anderes hat das Bibliothekselement geändert</translation>
    </message>
    <message>
        <source>the library element has connections</source>
        <translation>das Bibliothekselement wird verwendet</translation>
    </message>
    <message>
        <source>dashboards that show it: %1</source>
        <translation>Dashboards, die es zeigen: %1</translation>
    </message>
    <message>
        <source>Folder could not be deleted because it contains library elements in use</source>
        <translation>Der Ordner wurde nicht gelöscht, da er Bibliothekselemente enthält, die verwendet werden</translation>
    </message>
    <message>
        <source>dashboards show &quot;%1&quot;</source>
        <translation>Dashboards zeigen „%1“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; cannot be read: %2</source>
        <translation>„%1“ ist nicht lesbar: %2</translation>
    </message>
    <message>
        <source>The licence of [enterprise] %1 is not used: %L2</source>
        <translation>Die Lizenz aus [enterprise] %1 wird nicht verwendet: %L2</translation>
    </message>
    <message>
        <source>That is no request file: expected what the console saves, or GET /api/licensing/request.</source>
        <translation>Das ist keine Anfragedatei: Erwartet wird, was die Konsole speichert oder GET /api/licensing/request liefert.</translation>
    </message>
    <message>
        <source>&quot;for&quot; of the request is &quot;%1&quot;: expected an address such as https://metrics.example.org/</source>
        <translation>„for“ der Anfrage ist „%1“: Erwartet wird eine Adresse wie https://metrics.example.org/</translation>
    </message>
    <message>
        <source>The request was changed, or the licence that it names was not signed by this key.</source>
        <translation>Die Anfrage wurde verändert, oder die Lizenz, die sie nennt, ist nicht mit diesem Schlüssel signiert.</translation>
    </message>
    <message>
        <source>The history of active users needs a valid licence.</source>
        <translation>Der Verlauf der aktiven Benutzer braucht eine gültige Lizenz.</translation>
    </message>
    <message>
        <source>instance is &quot;%1&quot;: expected the address of this installation, %2</source>
        <translation>instance ist „%1“: Erwartet wird die Adresse dieser Installation, %2</translation>
    </message>
    <message>
        <source>No licence is installed</source>
        <translation>Es ist keine Lizenz installiert</translation>
    </message>
    <message>
        <source>That is no licence for this product.</source>
        <translation>Das ist keine Lizenz für dieses Produkt.</translation>
    </message>
    <message>
        <source>The licence lacks what this release needs: an id, an address, or one of its times.</source>
        <translation>Der Lizenz fehlt, was dieses Release braucht: eine id, eine Adresse oder eine ihrer Zeitangaben.</translation>
    </message>
    <message>
        <source>The licence cannot be read: it was changed, or is not complete.</source>
        <translation>Die Lizenz ist nicht lesbar: Sie wurde verändert oder ist unvollständig.</translation>
    </message>
    <message>
        <source>%1 is no public key: expected 43 characters as &quot;metrics-dashboard-licence make-key&quot; prints them</source>
        <translation>%1 ist kein öffentlicher Schlüssel: Erwartet werden 43 Zeichen, wie „metrics-dashboard-licence make-key“ sie ausgibt</translation>
    </message>
    <message>
        <source>invalid channel ID</source>
        <translation>ungültige Kanal-ID</translation>
    </message>
    <message>
        <source>the server is too busy</source>
        <translation>der Server ist überlastet</translation>
    </message>
    <message>
        <source>already subscribed</source>
        <translation>schon abonniert</translation>
    </message>
    <message>
        <source>too many subscriptions</source>
        <translation>zu viele Abonnements</translation>
    </message>
    <message>
        <source>permission denied</source>
        <translation>keine Berechtigung</translation>
    </message>
    <message>
        <source>member of the channel&apos;s organisation</source>
        <translation>Mitglied der Organisation des Kanals</translation>
    </message>
    <message>
        <source>expected a dashboard&apos;s channel</source>
        <translation>erwartet wird der Kanal eines Dashboards</translation>
    </message>
    <message>
        <source>the dashboard was made anew</source>
        <translation>das Dashboard wurde neu angelegt</translation>
    </message>
    <message>
        <source>the session has ended</source>
        <translation>die Sitzung ist beendet</translation>
    </message>
    <message>
        <source>the role has changed</source>
        <translation>die Rolle hat sich geändert</translation>
    </message>
    <message>
        <source>Live messages are off: [live] max_connections is 0</source>
        <translation>Live-Nachrichten sind ausgeschaltet: [live] max_connections ist 0</translation>
    </message>
    <message>
        <source>gf_live_frame_format is &quot;%1&quot;: expected labels_column or wide</source>
        <translation>gf_live_frame_format ist „%1“: Erwartet wird labels_column oder wide</translation>
    </message>
    <message>
        <source>Info is not supported for this channel</source>
        <translation>Zu diesem Kanal gibt es keine Informationen</translation>
    </message>
    <message>
        <source>expected a channel grafana/dashboard/uid/…, grafana/broadcast/… or stream/…</source>
        <translation>erwartet wird ein Kanal grafana/dashboard/uid/…, grafana/broadcast/… oder stream/…</translation>
    </message>
    <message>
        <source>bad request</source>
        <translation>ungültige Anfrage</translation>
    </message>
    <message>
        <source>administrator of the organisation</source>
        <translation>Administrator der Organisation</translation>
    </message>
    <message>
        <source>the connection to the old database was lost</source>
        <translation>die Verbindung zur alten Datenbank ging verloren</translation>
    </message>
    <message>
        <source>the move was cancelled</source>
        <translation>der Umzug wurde abgebrochen</translation>
    </message>
    <message>
        <source>triggers in the old database</source>
        <translation>Trigger in der alten Datenbank</translation>
    </message>
    <message>
        <source>for 10 minutes rows were written faster than the new database took them; move when it is quieter</source>
        <translation>10 Minuten lang wurden Zeilen schneller geschrieben, als die neue Datenbank sie annahm; ziehen Sie um, wenn weniger los ist</translation>
    </message>
    <message>
        <source>the node that copied was stopped</source>
        <translation>der Knoten, der kopierte, wurde angehalten</translation>
    </message>
    <message>
        <source>%1 is moving the database to %2; wait for the end, or a minute if that was interrupted</source>
        <translation>%1 zieht die Datenbank nach %2 um; warten Sie das Ende ab, oder eine Minute, falls das unterbrochen wurde</translation>
    </message>
    <message>
        <source>the move to %1 has to end first: start a node</source>
        <translation>der Umzug nach %1 muss erst enden: Starten Sie einen Knoten</translation>
    </message>
    <message>
        <source>the database is of another release than this program; upgrade all nodes first</source>
        <translation>die Datenbank gehört zu einem anderen Release als dieses Programm; aktualisieren Sie zuerst alle Knoten</translation>
    </message>
    <message>
        <source>[security] secret_key is not the cluster&apos;s; expected the settings of a node</source>
        <translation>[security] secret_key ist nicht der des Clusters; erwartet werden die Einstellungen eines Knotens</translation>
    </message>
    <message>
        <source>the clocks of the two databases differ by %1 s; expected at most 5, since sessions and alerts are timed by them</source>
        <translation>die Uhren der beiden Datenbanken weichen um %1 s voneinander ab; erlaubt sind höchstens 5, da sich Sitzungen und Alarme nach ihnen richten</translation>
    </message>
    <message>
        <source>url is empty, expected postgres://… or mysql://…</source>
        <translation>url ist leer; erwartet wird postgres://… oder mysql://…</translation>
    </message>
    <message>
        <source>url has no known scheme, expected postgres://… or mysql://…</source>
        <translation>url hat kein bekanntes Schema; erwartet wird postgres://… oder mysql://…</translation>
    </message>
    <message>
        <source>url names an SQLite file, expected postgres://… or mysql://…</source>
        <translation>url nennt eine SQLite-Datei; erwartet wird postgres://… oder mysql://…</translation>
    </message>
    <message>
        <source>somebody else has just begun a move</source>
        <translation>jemand anderes hat gerade einen Umzug begonnen</translation>
    </message>
    <message>
        <source>the database %1 was left for %2, under another secret key than this node has; set [database] url to the new one</source>
        <translation>die Datenbank %1 wurde zugunsten von %2 verlassen, mit einem anderen geheimen Schlüssel als dem dieses Knotens; setzen Sie [database] url auf die neue</translation>
    </message>
    <message>
        <source>[database] move_by_api is false; run metrics-dashboard-server move on a node&apos;s machine</source>
        <translation>[database] move_by_api ist false; führen Sie metrics-dashboard-server move auf dem Rechner eines Knotens aus</translation>
    </message>
    <message>
        <source>No move is under way</source>
        <translation>Es läuft kein Umzug</translation>
    </message>
    <message>
        <source>%1 cancelled it</source>
        <translation>%1 hat ihn abgebrochen</translation>
    </message>
    <message>
        <source>The move has just ended</source>
        <translation>Der Umzug ist gerade zu Ende gegangen</translation>
    </message>
    <message>
        <source>another move has just begun to fill the new database</source>
        <translation>ein anderer Umzug hat gerade begonnen, die neue Datenbank zu füllen</translation>
    </message>
    <message>
        <source>the new database holds data already; expected an empty one</source>
        <translation>die neue Datenbank enthält schon Daten; erwartet wird eine leere</translation>
    </message>
    <message>
        <source>the new database</source>
        <translation>die neue Datenbank</translation>
    </message>
    <message>
        <source>table %1 has no primary key, which a move needs</source>
        <translation>die Tabelle %1 hat keinen Primärschlüssel, den ein Umzug braucht</translation>
    </message>
    <message>
        <source>only one of the two databases has the column %1; expected the schema of this release, unchanged</source>
        <translation>nur eine der beiden Datenbanken hat die Spalte %1; erwartet wird das unveränderte Schema dieses Releases</translation>
    </message>
    <message>
        <source>table %1 differs in the new database: %2 rows with the checksum %3, expected %4 with %5</source>
        <translation>die Tabelle %1 weicht in der neuen Datenbank ab: %2 Zeilen mit der Prüfsumme %3; erwartet werden %4 mit %5</translation>
    </message>
    <message>
        <source>table %1 of the new database</source>
        <translation>Tabelle %1 der neuen Datenbank</translation>
    </message>
    <message>
        <source>another move has taken the new database</source>
        <translation>ein anderer Umzug hat die neue Datenbank übernommen</translation>
    </message>
    <message>
        <source>level is &quot;%1&quot;, expected debug, info, warn or error</source>
        <translation>level ist „%1“; erwartet wird debug, info, warn oder error</translation>
    </message>
    <message>
        <source>query is &quot;%1&quot;, expected the id of one that still runs on this node</source>
        <translation>query ist „%1“; erwartet wird die id einer Abfrage, die auf diesem Knoten noch läuft</translation>
    </message>
    <message>
        <source>step is &quot;%1&quot;, expected a duration of at least 1s that makes at most %2 points</source>
        <translation>step ist „%1“; erwartet wird eine Dauer von mindestens 1s, die höchstens %2 Punkte ergibt</translation>
    </message>
    <message>
        <source>names has %1 names, expected 1 to %2 of metrics such as md_up, separated by commas</source>
        <translation>names hat %1 Namen; erwartet werden 1 bis %2 Metriken wie md_up, durch Kommas getrennt</translation>
    </message>
    <message>
        <source>names has &quot;%1&quot;, expected key figures of nodes such as md_up</source>
        <translation>names enthält „%1“; erwartet werden Kennzahlen von Knoten wie md_up</translation>
    </message>
    <message>
        <source>The node will drain.</source>
        <translation>Der Knoten wird entlastet.</translation>
    </message>
    <message>
        <source>The node will serve again.</source>
        <translation>Der Knoten wird wieder bedienen.</translation>
    </message>
    <message>
        <source>The job will run.</source>
        <translation>Der Job wird ausgeführt.</translation>
    </message>
    <message>
        <source>Node &quot;%1&quot; not found</source>
        <translation>Knoten „%1“ nicht gefunden</translation>
    </message>
    <message>
        <source>%1 is %2; expected a node that is ready or draining</source>
        <translation>%1 hat den Zustand %2; erwartet wird ein Knoten, der bereit ist oder entlastet wird</translation>
    </message>
    <message>
        <source>Job &quot;%1&quot; not found</source>
        <translation>Job „%1“ nicht gefunden</translation>
    </message>
    <message>
        <source>Job &quot;%1&quot; is running on %2</source>
        <translation>Der Job „%1“ läuft auf %2</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected a number from %3 to %4</source>
        <translation>%1 ist „%2“; erwartet wird eine Zahl von %3 bis %4</translation>
    </message>
    <message>
        <source>The node did not answer: it is busy, cut off, or of an older release.</source>
        <translation>Der Knoten hat nicht geantwortet: Er ist beschäftigt, abgeschnitten oder von einem älteren Release.</translation>
    </message>
    <message>
        <source>server administrator</source>
        <translation>Serveradministrator</translation>
    </message>
    <message>
        <source>name must have 1 to %1 characters</source>
        <translation>der Name muss 1 bis %1 Zeichen haben</translation>
    </message>
    <message>
        <source>Organization not found</source>
        <translation>Organisation nicht gefunden</translation>
    </message>
    <message>
        <source>%1 must have at most %2 characters</source>
        <translation>%1 darf höchstens %2 Zeichen haben</translation>
    </message>
    <message>
        <source>Can not delete org for current user</source>
        <translation>Die Organisation, in der Sie gerade arbeiten, lässt sich nicht löschen</translation>
    </message>
    <message>
        <source>Failed to delete organization. ID not found</source>
        <translation>Die Organisation wurde nicht gelöscht: ID nicht gefunden</translation>
    </message>
    <message>
        <source>dashboard is missing: expected the JSON of a dashboard</source>
        <translation>dashboard fehlt: Erwartet wird das JSON eines Dashboards</translation>
    </message>
    <message>
        <source>&quot;%1&quot; for &quot;%2&quot; of type &quot;%3&quot;: expected a data source of that type for one that the dashboard lacks</source>
        <translation>„%1“ für „%2“ vom Typ „%3“: Erwartet wird eine Datenquelle dieses Typs für eine, die dem Dashboard fehlt</translation>
    </message>
    <message>
        <source>Variable not found</source>
        <translation>Variable nicht gefunden</translation>
    </message>
    <message>
        <source>today so far</source>
        <translation>heute bisher</translation>
    </message>
    <message>
        <source>this week so far</source>
        <translation>diese Woche bisher</translation>
    </message>
    <message>
        <source>this month so far</source>
        <translation>dieser Monat bisher</translation>
    </message>
    <message>
        <source>this year so far</source>
        <translation>dieses Jahr bisher</translation>
    </message>
    <message>
        <source>shifted by %1</source>
        <translation>verschoben um %1</translation>
    </message>
    <message>
        <source>%L1, shifted by %2</source>
        <translation>%L1, verschoben um %2</translation>
    </message>
    <message>
        <source>This node is shutting down: send the request again.</source>
        <translation>Dieser Knoten fährt herunter: Senden Sie die Anfrage noch einmal.</translation>
    </message>
    <message>
        <source>%1 is %2: expected %L3</source>
        <translation>%1 ist %2: erwartet wird %L3</translation>
    </message>
    <message>
        <source>the id of a panel</source>
        <translation>die id eines Panels</translation>
    </message>
    <message>
        <source>panels has %1 entries: at most %2 are accepted</source>
        <translation>panels hat %1 Einträge: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>ein Objekt</translation>
    </message>
    <message>
        <source>milliseconds since 1970, before the year 2200</source>
        <translation>eine Zeit in Millisekunden seit 1970, vor dem Jahr 2200</translation>
    </message>
    <message>
        <source>timezone is %1: expected a name like Europe/Berlin</source>
        <translation>timezone ist %1: erwartet wird ein Name wie Europe/Berlin</translation>
    </message>
    <message>
        <source>New password is too short</source>
        <translation>Das neue Passwort ist zu kurz</translation>
    </message>
    <message>
        <source>Invalid or expired reset password code</source>
        <translation>Der Code für das neue Passwort ist ungültig oder abgelaufen</translation>
    </message>
    <message>
        <source>SMTP not configured, check [smtp] in the configuration</source>
        <translation>SMTP ist nicht eingerichtet: Prüfen Sie [smtp] in der Konfiguration</translation>
    </message>
    <message>
        <source>Too many e-mails were asked for, try again in some minutes</source>
        <translation>Es wurden zu viele E-Mails angefordert; versuchen Sie es in einigen Minuten noch einmal</translation>
    </message>
    <message>
        <source>id is invalid</source>
        <translation>die id ist ungültig</translation>
    </message>
    <message>
        <source>a permission needs exactly one of userId, teamId and role</source>
        <translation>eine Berechtigung braucht genau eines von userId, teamId und role</translation>
    </message>
    <message>
        <source>the role Admin always has the permission Admin</source>
        <translation>die Rolle Admin hat immer die Berechtigung Admin</translation>
    </message>
    <message>
        <source>user %1 is no member of this organization</source>
        <translation>Benutzer %1 ist kein Mitglied dieser Organisation</translation>
    </message>
    <message>
        <source>team %1 does not exist</source>
        <translation>das Team %1 gibt es nicht</translation>
    </message>
    <message>
        <source>permission already exists</source>
        <translation>diese Berechtigung gibt es schon</translation>
    </message>
    <message>
        <source>expected a duration from 1s on, such as 5m, got &quot;%1&quot;</source>
        <translation>erwartet wird eine Dauer ab 1s, etwa 5m; erhalten: „%1“</translation>
    </message>
    <message>
        <source>The playlist has been changed by someone else</source>
        <translation>Jemand anderes hat die Playlist geändert</translation>
    </message>
    <message>
        <source>Playlist not found</source>
        <translation>Playlist nicht gefunden</translation>
    </message>
    <message>
        <source>A playlist with the uid %1 already exists</source>
        <translation>Eine Playlist mit der uid %1 gibt es schon</translation>
    </message>
    <message>
        <source>Invalid theme</source>
        <translation>Ungültiges Design</translation>
    </message>
    <message>
        <source>Invalid timezone &quot;%1&quot;: expected utc, browser or a name such as Europe/Berlin</source>
        <translation>Ungültige Zeitzone „%1“: Erwartet wird utc, browser oder ein Name wie Europe/Berlin</translation>
    </message>
    <message>
        <source>expected the key %1, got only %2</source>
        <translation>erwartet wird der Schlüssel %1; erhalten: nur %2</translation>
    </message>
    <message>
        <source>a file is left out: %L1</source>
        <translation>eine Datei wird ausgelassen: %L1</translation>
    </message>
    <message>
        <source>Another node is applying the provisioning files</source>
        <translation>Ein anderer Knoten wendet gerade die Provisionierungsdateien an</translation>
    </message>
    <message>
        <source>Most nodes have other provisioning files than this one</source>
        <translation>Die meisten Knoten haben andere Provisionierungsdateien als dieser</translation>
    </message>
    <message>
        <source>%1 is not made the default data source: %2 is it already</source>
        <translation>%1 wird nicht zur Standard-Datenquelle: Das ist schon %2</translation>
    </message>
    <message>
        <source>there is no organisation %1</source>
        <translation>es gibt keine Organisation %1</translation>
    </message>
    <message>
        <source>another provider is called so too, expected one of its own</source>
        <translation>ein anderer Provider heißt ebenso; erwartet wird ein eigener Name</translation>
    </message>
    <message>
        <source>dashboard provider %1</source>
        <translation>Dashboard-Provider %1</translation>
    </message>
    <message>
        <source>there is no folder %1</source>
        <translation>es gibt keinen Ordner %1</translation>
    </message>
    <message>
        <source>its path has %1 characters: at most %2 are accepted</source>
        <translation>der Pfad hat %1 Zeichen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>it cannot be read or is larger than 16 MiB</source>
        <translation>die Datei ist nicht lesbar oder größer als 16 MiB</translation>
    </message>
    <message>
        <source>%1 has the same title, and neither has a uid: expected one of its own</source>
        <translation>%1 hat denselben Titel, und keines von beiden hat eine uid: Erwartet wird ein eigener</translation>
    </message>
    <message>
        <source>%1 has the same uid: expected one of its own</source>
        <translation>%1 hat dieselbe uid: Erwartet wird eine eigene</translation>
    </message>
    <message>
        <source>Provisioned from a file</source>
        <translation>Aus einer Datei provisioniert</translation>
    </message>
    <message>
        <source>share is &quot;%1&quot;: expected public</source>
        <translation>share ist „%1“: Erwartet wird public</translation>
    </message>
    <message>
        <source>Public dashboard not found</source>
        <translation>Öffentliches Dashboard nicht gefunden</translation>
    </message>
    <message>
        <source>Invalid access token: expected 32 hexadecimal digits</source>
        <translation>Ungültiges Zugriffstoken: Erwartet werden 32 Hexadezimalziffern</translation>
    </message>
    <message>
        <source>Public dashboard paused</source>
        <translation>Das öffentliche Dashboard ist pausiert</translation>
    </message>
    <message>
        <source>Public dashboards are switched off by [public_dashboards] enabled</source>
        <translation>Öffentliche Dashboards sind durch [public_dashboards] enabled ausgeschaltet</translation>
    </message>
    <message>
        <source>Dashboard is already public</source>
        <translation>Das Dashboard ist schon öffentlich</translation>
    </message>
    <message>
        <source>Another public dashboard has this uid or accessToken</source>
        <translation>Ein anderes öffentliches Dashboard hat diese uid oder dieses accessToken</translation>
    </message>
    <message>
        <source>Invalid panel id</source>
        <translation>Ungültige Panel-id</translation>
    </message>
    <message>
        <source>a number from 0</source>
        <translation>eine Zahl ab 0</translation>
    </message>
    <message>
        <source>Public dashboard panel not found</source>
        <translation>Panel des öffentlichen Dashboards nicht gefunden</translation>
    </message>
    <message>
        <source>The answer is larger than the 64 MiB that are accepted</source>
        <translation>Die Antwort ist größer als die erlaubten 64 MiB</translation>
    </message>
    <message>
        <source>The answer is larger than 64 MiB, so only its beginning is shown: choose a shorter time range or fewer series.</source>
        <translation>Die Antwort ist größer als 64 MiB, daher wird nur ihr Anfang gezeigt: Wählen Sie einen kürzeren Zeitraum oder weniger Serien.</translation>
    </message>
    <message>
        <source>The answer has more than the %1 series that are accepted</source>
        <translation>Die Antwort hat mehr als die erlaubten %1 Serien</translation>
    </message>
    <message>
        <source>unknown query type &quot;%1&quot;: expected randomWalk or snapshot</source>
        <translation>unbekannter Abfragetyp „%1“: Erwartet wird randomWalk oder snapshot</translation>
    </message>
    <message>
        <source>The built-in data source has no values for variables</source>
        <translation>Die eingebaute Datenquelle hat keine Werte für Variablen</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot; has no URL: expected one like http://localhost:9090</source>
        <translation>Die Datenquelle „%1“ hat keine URL: Erwartet wird eine wie http://localhost:9090</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;</source>
        <translation>Die Datenquelle „%1“</translation>
    </message>
    <message>
        <source>%1 refused our credentials (HTTP status %2)</source>
        <translation>%1 hat unsere Zugangsdaten abgelehnt (HTTP-Status %2)</translation>
    </message>
    <message>
        <source>%1 failed with HTTP status %2: its log may say why</source>
        <translation>%1 ist mit HTTP-Status %2 gescheitert: Der Grund steht vielleicht im dortigen Log</translation>
    </message>
    <message>
        <source>Unable to find datasource</source>
        <translation>Datenquelle nicht gefunden</translation>
    </message>
    <message>
        <source>expected a data source of type prometheus or loki, got one of type %1</source>
        <translation>erwartet wird eine Datenquelle vom Typ prometheus oder loki; erhalten: eine vom Typ %1</translation>
    </message>
    <message>
        <source>non allow-listed %1s not allowed on proxied %2 datasource</source>
        <translation>%1-Anfragen, die nicht freigegeben sind, werden an eine Datenquelle vom Typ %2 nicht weitergeleitet</translation>
    </message>
    <message>
        <source>expected one without . and .. parts</source>
        <translation>erwartet wird ein Pfad ohne die Teile . und ..</translation>
    </message>
    <message>
        <source>Calls that change a data source need the role Editor</source>
        <translation>Aufrufe, die eine Datenquelle ändern, brauchen die Rolle Bearbeiter</translation>
    </message>
    <message>
        <source>Query does not contain a valid data source identifier</source>
        <translation>Die Abfrage nennt keine gültige Datenquelle</translation>
    </message>
    <message>
        <source>No queries found</source>
        <translation>Keine Abfragen gefunden</translation>
    </message>
    <message>
        <source>%1 queries: at most %2 are accepted</source>
        <translation>%1 Abfragen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>Data sources of type &quot;%1&quot; cannot be queried by this server</source>
        <translation>Datenquellen vom Typ „%1“ kann dieser Server nicht abfragen</translation>
    </message>
    <message>
        <source>%1 queries in one request: at most %2 are accepted</source>
        <translation>%1 Abfragen in einer Anfrage: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>An administrator cancelled the query</source>
        <translation>Ein Administrator hat die Abfrage abgebrochen</translation>
    </message>
    <message>
        <source>Only the first 1,000 columns and 2,000,000 cells are shown.</source>
        <translation>Nur die ersten 1.000 Spalten und 2.000.000 Zellen werden gezeigt.</translation>
    </message>
    <message>
        <source>%1 would make more buckets than its search.max_buckets: choose a longer interval or fewer terms</source>
        <translation>%1 müsste mehr Buckets bilden, als search.max_buckets erlaubt: Wählen Sie ein längeres Intervall oder weniger Terme</translation>
    </message>
    <message>
        <source>The answer is partial: some shards did not answer.</source>
        <translation>Die Antwort ist unvollständig: Einige Shards haben nicht geantwortet.</translation>
    </message>
    <message>
        <source>The answer is partial: %L1</source>
        <translation>Die Antwort ist unvollständig: %L1</translation>
    </message>
    <message>
        <source>%1 answers, but has no index %2</source>
        <translation>%1 antwortet, hat aber keinen Index %2</translation>
    </message>
    <message>
        <source>%1 data source is healthy.</source>
        <translation>Die %1-Datenquelle funktioniert.</translation>
    </message>
    <message>
        <source>The variable&apos;s query: expected {&quot;find&quot;: &quot;terms&quot;, &quot;field&quot;: &quot;…&quot;} or {&quot;find&quot;: &quot;fields&quot;}</source>
        <translation>Die Abfrage der Variablen: Erwartet wird {&quot;find&quot;: &quot;terms&quot;, &quot;field&quot;: &quot;…&quot;} oder {&quot;find&quot;: &quot;fields&quot;}</translation>
    </message>
    <message>
        <source>Only the first 2,000,000 points or 100,000 series are shown.</source>
        <translation>Nur die ersten 2.000.000 Punkte oder 100.000 Serien werden gezeigt.</translation>
    </message>
    <message>
        <source>Query %1: PPL, ES|QL, raw DSL and traces are not supported: expected a Lucene query</source>
        <translation>Abfrage %1: PPL, ES|QL, rohes DSL und Traces werden nicht unterstützt: Erwartet wird eine Lucene-Abfrage</translation>
    </message>
    <message>
        <source>Query %1: expected at most %2 metrics and %3 bucketAggs</source>
        <translation>Abfrage %1: erwartet werden höchstens %2 metrics und %3 bucketAggs</translation>
    </message>
    <message>
        <source>Query %1: bucketAggs is empty: expected at least one, such as a date_histogram</source>
        <translation>Abfrage %1: bucketAggs ist leer: Erwartet wird mindestens ein Eintrag, etwa ein date_histogram</translation>
    </message>
    <message>
        <source>failed to parse expression &apos;%1&apos;: %L2</source>
        <translation>der Ausdruck „%1“ ist nicht lesbar: %L2</translation>
    </message>
    <message>
        <source>unable to find dependent node &apos;%1&apos;</source>
        <translation>die benötigte Abfrage „%1“ gibt es nicht</translation>
    </message>
    <message>
        <source>expression &apos;%1&apos; cannot reference itself. Must be query or another expression</source>
        <translation>der Ausdruck „%1“ darf nicht auf sich selbst verweisen, nur auf eine Abfrage oder einen anderen Ausdruck</translation>
    </message>
    <message>
        <source>[sse.dependencyError] did not execute expression [%1] due to a failure of the dependent expression or query [%2]</source>
        <translation>der Ausdruck [%1] wurde nicht ausgeführt, da [%2] gescheitert ist, wovon er abhängt</translation>
    </message>
    <message>
        <source>an operator or the end</source>
        <translation>ein Operator oder das Ende</translation>
    </message>
    <message>
        <source>a number, a variable such as $A, a function or (</source>
        <translation>eine Zahl, eine Variable wie $A, eine Funktion oder (</translation>
    </message>
    <message>
        <source>the name of a query after $</source>
        <translation>der Name einer Abfrage nach $</translation>
    </message>
    <message>
        <source>a function that exists, not &quot;%1&quot;</source>
        <translation>eine Funktion, die es gibt, nicht „%1“</translation>
    </message>
    <message>
        <source>at character %1: expected %L2</source>
        <translation>bei Zeichen %1: erwartet wird %L2</translation>
    </message>
    <message>
        <source>at character %1: nested more than %2 levels deep</source>
        <translation>bei Zeichen %1: tiefer als %2 Ebenen verschachtelt</translation>
    </message>
    <message>
        <source>the expression has %1 characters: at most %2 are accepted</source>
        <translation>der Ausdruck hat %1 Zeichen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>The data of query %1 has no number column, so it cannot be used in an expression</source>
        <translation>Die Daten der Abfrage %1 haben keine Zahlenspalte und lassen sich daher in keinem Ausdruck verwenden</translation>
    </message>
    <message>
        <source>%1 and %2 series cannot be combined: at most %3 pairs are tried</source>
        <translation>%1 und %2 Serien lassen sich nicht verknüpfen: Versucht werden höchstens %3 Paare</translation>
    </message>
    <message>
        <source>the series cannot be sampled further; the time range is shorter than the interval</source>
        <translation>die Serie lässt sich nicht weiter abtasten; der Zeitraum ist kürzer als das Intervall</translation>
    </message>
    <message>
        <source>a window of %1 ms gives more than %2 points</source>
        <translation>ein Fenster von %1 ms ergibt mehr als %2 Punkte</translation>
    </message>
    <message>
        <source>Reduce operation is not needed. Input query or expression %1 is already reduced data.</source>
        <translation>Das Reduzieren ist unnötig: Die Daten von %1 sind schon reduziert.</translation>
    </message>
    <message>
        <source>can only resample type series, got a number</source>
        <translation>neu abtasten lassen sich nur Serien; erhalten: eine Zahl</translation>
    </message>
    <message>
        <source>Only the first 100,000 series are shown.</source>
        <translation>Nur die ersten 100.000 Serien werden gezeigt.</translation>
    </message>
    <message>
        <source>Query %1: target is empty: expected a path such as servers.*.load, or a function</source>
        <translation>Abfrage %1: target ist leer: Erwartet wird ein Pfad wie servers.*.load oder eine Funktion</translation>
    </message>
    <message>
        <source>Successfully connected to Graphite.</source>
        <translation>Die Verbindung zu Graphite steht.</translation>
    </message>
    <message>
        <source>InfluxDB refused our token (HTTP status %1)</source>
        <translation>InfluxDB hat unser Token abgelehnt (HTTP-Status %1)</translation>
    </message>
    <message>
        <source>InfluxDB refused our credentials (HTTP status %1)</source>
        <translation>InfluxDB hat unsere Zugangsdaten abgelehnt (HTTP-Status %1)</translation>
    </message>
    <message>
        <source>datasource is working. %1 %2 found</source>
        <translation>Die Datenquelle funktioniert. Gefunden: %1 %2</translation>
    </message>
    <message>
        <source>Query %1: expected query text, or a measurement and what to select</source>
        <translation>Abfrage %1: erwartet wird ein Abfragetext oder ein Measurement mit einer Auswahl</translation>
    </message>
    <message>
        <source>Query %1: expr is empty: expected a LogQL expression</source>
        <translation>Abfrage %1: expr ist leer: Erwartet wird ein LogQL-Ausdruck</translation>
    </message>
    <message>
        <source>The variable&apos;s query: expected label_names(), label_values(label) or label_values({…}, label)</source>
        <translation>Die Abfrage der Variablen: Erwartet wird label_names(), label_values(label) oder label_values({…}, label)</translation>
    </message>
    <message>
        <source>The answer has more than the %1 points that are accepted</source>
        <translation>Die Antwort hat mehr als die erlaubten %1 Punkte</translation>
    </message>
    <message>
        <source>Successfully queried the Prometheus API.</source>
        <translation>Die Prometheus-API hat geantwortet.</translation>
    </message>
    <message>
        <source>Only the first %1 rows are shown: choose a shorter time range or fewer series.</source>
        <translation>Nur die ersten %1 Zeilen werden gezeigt: Wählen Sie einen kürzeren Zeitraum oder weniger Serien.</translation>
    </message>
    <message>
        <source>Query %1: expr is empty: expected a PromQL expression</source>
        <translation>Abfrage %1: expr ist leer: Erwartet wird ein PromQL-Ausdruck</translation>
    </message>
    <message>
        <source>expected a label, or a selector and a label, got &quot;%1&quot;</source>
        <translation>erwartet wird ein Label oder ein Selektor mit einem Label; erhalten: „%1“</translation>
    </message>
    <message>
        <source>The variable&apos;s query is empty: expected label_values(…), label_names(), metrics(…), query_result(…) or a selector</source>
        <translation>Die Abfrage der Variablen ist leer: Erwartet wird label_values(…), label_names(), metrics(…), query_result(…) oder ein Selektor</translation>
    </message>
    <message>
        <source>the client library does not start</source>
        <translation>die Client-Bibliothek startet nicht</translation>
    </message>
    <message>
        <source>COPY from or to the client is not possible</source>
        <translation>COPY vom oder zum Client ist nicht möglich</translation>
    </message>
    <message>
        <source>the connection was lost</source>
        <translation>die Verbindung ging verloren</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot; could not be reached</source>
        <translation>Die Datenquelle „%1“ war nicht erreichbar</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;: failed to connect: %2</source>
        <translation>Datenquelle „%1“: Verbindung gescheitert: %2</translation>
    </message>
    <message>
        <source>db query error: %1</source>
        <translation>Fehler der Datenbankabfrage: %1</translation>
    </message>
    <message>
        <source>db has no time column: no time column found; expected times in a column named time, or the format table</source>
        <translation>keine Zeitspalte gefunden; erwartet werden Zeiten in einer Spalte namens time oder das Format Tabelle</translation>
    </message>
    <message>
        <source>Only the first 10,000 series are shown: each combination of the text columns is one.</source>
        <translation>Nur die ersten 10.000 Serien werden gezeigt: Jede Kombination der Textspalten ist eine.</translation>
    </message>
    <message>
        <source>Gaps are not filled, since that would make more than 2,000,000 points: choose a longer interval.</source>
        <translation>Lücken werden nicht gefüllt, da das mehr als 2.000.000 Punkte ergäbe: Wählen Sie ein längeres Intervall.</translation>
    </message>
    <message>
        <source>interpolation failed: %L1</source>
        <translation>das Einsetzen ist gescheitert: %L1</translation>
    </message>
    <message>
        <source>macro __%1 stands within three others</source>
        <translation>das Makro __%1 steht in drei anderen</translation>
    </message>
    <message>
        <source>macro __%1 lacks its closing bracket</source>
        <translation>dem Makro __%1 fehlt die schließende Klammer</translation>
    </message>
    <message>
        <source>unknown macro &quot;__%1&quot;</source>
        <translation>unbekanntes Makro „__%1“</translation>
    </message>
    <message>
        <source>missing time column argument for macro __%1</source>
        <translation>dem Makro __%1 fehlt die Zeitspalte als Argument</translation>
    </message>
    <message>
        <source>macro __%1 needs time column and interval and optional fill value</source>
        <translation>das Makro __%1 braucht Zeitspalte und Intervall, wahlweise einen Füllwert</translation>
    </message>
    <message>
        <source>error parsing interval %1: expected one like 5m</source>
        <translation>das Intervall %1 ist nicht lesbar: Erwartet wird eines wie 5m</translation>
    </message>
    <message>
        <source>error parsing fill value %1: expected NULL, previous or a number</source>
        <translation>der Füllwert %1 ist nicht lesbar: Erwartet wird NULL, previous oder eine Zahl</translation>
    </message>
    <message>
        <source>The answer is larger than the %1 MiB that are accepted</source>
        <translation>Die Antwort ist größer als die erlaubten %1 MiB</translation>
    </message>
    <message>
        <source>The query was cancelled</source>
        <translation>Die Abfrage wurde abgebrochen</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot; did not answer within %2 s</source>
        <translation>Die Datenquelle „%1“ hat nicht innerhalb von %2 s geantwortet</translation>
    </message>
    <message>
        <source>%1 queries wait for data source &quot;%2&quot; already</source>
        <translation>%1 Abfragen warten schon auf die Datenquelle „%2“</translation>
    </message>
    <message>
        <source>%L1 The transaction was rolled back.</source>
        <translation>%L1 Die Transaktion wurde zurückgerollt.</translation>
    </message>
    <message>
        <source>the SQL row limit</source>
        <translation>die SQL-Zeilengrenze</translation>
    </message>
    <message>
        <source>the limit of 64 MiB</source>
        <translation>die Grenze von 64 MiB</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;: %L2</source>
        <translation>Datenquelle „%1“: %L2</translation>
    </message>
    <message>
        <source>sslmode is &quot;%1&quot;: expected one of %2</source>
        <translation>sslmode ist „%1“: Erwartet wird eines von %2</translation>
    </message>
    <message>
        <source>%1 names a file of the server: expected its content in secureJsonData.%2</source>
        <translation>%1 nennt eine Datei des Servers: Erwartet wird ihr Inhalt in secureJsonData.%2</translation>
    </message>
    <message>
        <source>url has no host: expected host:port, and no socket of the server</source>
        <translation>url hat keinen Host: Erwartet wird host:port, kein Socket des Servers</translation>
    </message>
    <message>
        <source>user is empty: expected the name of an account of the database</source>
        <translation>user ist leer: Erwartet wird der Name eines Kontos der Datenbank</translation>
    </message>
    <message>
        <source>rawSql has the character U+0000: expected text</source>
        <translation>rawSql enthält das Zeichen U+0000: Erwartet wird Text</translation>
    </message>
    <message>
        <source>CSV row %1 has %2 cells: expected at most %3, as the first row has</source>
        <translation>CSV-Zeile %1 hat %2 Zellen: Erwartet werden höchstens %3, wie in der ersten Zeile</translation>
    </message>
    <message>
        <source>The CSV text has more than %1 rows</source>
        <translation>Der CSV-Text hat mehr als %1 Zeilen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number: expected numbers and null, separated by commas</source>
        <translation>„%1“ ist keine Zahl: Erwartet werden Zahlen und null, durch Kommas getrennt</translation>
    </message>
    <message>
        <source>timeStep and the number of values must be above 0</source>
        <translation>timeStep und die Zahl der Werte müssen über 0 liegen</translation>
    </message>
    <message>
        <source>a list of queries</source>
        <translation>eine Liste von Abfragen</translation>
    </message>
    <message>
        <source>at most 40 characters</source>
        <translation>ein Text mit höchstens 40 Zeichen</translation>
    </message>
    <message>
        <source>Query in query history not found</source>
        <translation>Abfrage im Verlauf nicht gefunden</translation>
    </message>
    <message>
        <source>a whole number from 0, or -1 for no limit</source>
        <translation>eine ganze Zahl ab 0 oder -1 für unbegrenzt</translation>
    </message>
    <message>
        <source>Quotas not enabled</source>
        <translation>Kontingente sind nicht eingeschaltet</translation>
    </message>
    <message>
        <source>user not found</source>
        <translation>Benutzer nicht gefunden</translation>
    </message>
    <message>
        <source>quota target &quot;%1&quot; is not known: expected one of %2</source>
        <translation>das Kontingent „%1“ ist unbekannt: Erwartet wird eines von %2</translation>
    </message>
    <message>
        <source>%1 Quota reached</source>
        <translation>Das Kontingent %1 ist ausgeschöpft</translation>
    </message>
    <message>
        <source>the renderer could not be started: %1</source>
        <translation>der Renderer ließ sich nicht starten: %1</translation>
    </message>
    <message>
        <source>the renderer ended without a picture: see the node&apos;s standard error</source>
        <translation>der Renderer endete ohne Bild: Sehen Sie in der Fehlerausgabe des Knotens nach</translation>
    </message>
    <message>
        <source>the picture was broken off</source>
        <translation>das Bild wurde abgebrochen</translation>
    </message>
    <message>
        <source>the panels hold more than %1 MiB: draw fewer of them</source>
        <translation>die Panels enthalten mehr als %1 MiB: Zeichnen Sie weniger davon</translation>
    </message>
    <message>
        <source>this node draws %1 pictures already: try again in a moment</source>
        <translation>dieser Knoten zeichnet schon %1 Bilder: Versuchen Sie es gleich noch einmal</translation>
    </message>
    <message>
        <source>this node draws no pictures: expected metrics-dashboard-renderer beside its program</source>
        <translation>dieser Knoten zeichnet keine Bilder: Neben seinem Programm wird metrics-dashboard-renderer erwartet</translation>
    </message>
    <message>
        <source>the picture was not drawn</source>
        <translation>das Bild wurde nicht gezeichnet</translation>
    </message>
    <message>
        <source>the data sources have not answered</source>
        <translation>die Datenquellen haben nicht geantwortet</translation>
    </message>
    <message>
        <source>%L1 within the timeout of %2 s</source>
        <translation>%L1 (Zeitlimit: %2 s)</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;: expected %L3</source>
        <translation>%1 ist „%2“: Erwartet wird %L3</translation>
    </message>
    <message>
        <source>a number from %1 to %2</source>
        <translation>eine Zahl von %1 bis %2</translation>
    </message>
    <message>
        <source>the id of a panel, such as 2 or panel-2</source>
        <translation>die id eines Panels, etwa 2 oder panel-2</translation>
    </message>
    <message>
        <source>Limit is above maximum allowed (5000), use page parameter to access hits beyond limit</source>
        <translation>limit liegt über dem Höchstwert (5000); weitere Treffer erreichen Sie mit dem Parameter page</translation>
    </message>
    <message>
        <source>search supports UIDs or IDs, not both</source>
        <translation>die Suche nimmt UIDs oder IDs, nicht beides</translation>
    </message>
    <message>
        <source>Query %1, %L2</source>
        <translation>Abfrage %1, %L2</translation>
    </message>
    <message>
        <source>The nodes write their key figures every 15 s.</source>
        <translation>Die Knoten schreiben ihre Kennzahlen alle 15 s.</translation>
    </message>
    <message>
        <source>expected a selector such as md_up</source>
        <translation>erwartet wird ein Selektor wie md_up</translation>
    </message>
    <message>
        <source>The range has more than %1 samples of nodes</source>
        <translation>Der Zeitraum hat mehr als %1 Messwerte von Knoten</translation>
    </message>
    <message>
        <source>a metric, a function, a number or (</source>
        <translation>eine Metrik, eine Funktion, eine Zahl oder (</translation>
    </message>
    <message>
        <source>a function of the self metrics (%1)</source>
        <translation>eine Funktion der eigenen Metriken (%1)</translation>
    </message>
    <message>
        <source>a selector without a window</source>
        <translation>ein Selektor ohne Fenster</translation>
    </message>
    <message>
        <source>a selector with a window such as x[5m]</source>
        <translation>ein Selektor mit einem Fenster wie x[5m]</translation>
    </message>
    <message>
        <source>a label or )</source>
        <translation>ein Label oder )</translation>
    </message>
    <message>
        <source>a metric or a matcher</source>
        <translation>eine Metrik oder eine Bedingung</translation>
    </message>
    <message>
        <source>a label or }</source>
        <translation>ein Label oder }</translation>
    </message>
    <message>
        <source>a duration such as 5m and ]</source>
        <translation>eine Dauer wie 5m und ]</translation>
    </message>
    <message>
        <source>a text in quotes</source>
        <translation>ein Text in Anführungszeichen</translation>
    </message>
    <message>
        <source>the closing quote</source>
        <translation>das schließende Anführungszeichen</translation>
    </message>
    <message>
        <source>%L1, not &quot;%2&quot;</source>
        <translation>%L1, nicht „%2“</translation>
    </message>
    <message>
        <source>at most %1 levels of nesting</source>
        <translation>eine Verschachtelung von höchstens %1 Ebenen</translation>
    </message>
    <message>
        <source>the query has %1 characters: at most %2 are accepted</source>
        <translation>die Abfrage hat %1 Zeichen: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>%1 series at %2 times: at most %3 points are calculated</source>
        <translation>%1 Serien zu %2 Zeiten: Berechnet werden höchstens %3 Punkte</translation>
    </message>
    <message>
        <source>a selector with a window needs a function such as rate around it</source>
        <translation>ein Selektor mit Fenster muss in einer Funktion wie rate stehen</translation>
    </message>
    <message>
        <source>%1 needs series, not a number</source>
        <translation>%1 braucht Serien, keine Zahl</translation>
    </message>
    <message>
        <source>Invalid role specified</source>
        <translation>Die angegebene Rolle ist ungültig</translation>
    </message>
    <message>
        <source>Number of seconds before expiration should be set</source>
        <translation>Die Gültigkeitsdauer in Sekunden muss angegeben werden</translation>
    </message>
    <message>
        <source>Number of seconds before expiration is greater than the global limit</source>
        <translation>Die Gültigkeitsdauer liegt über der allgemeinen Grenze</translation>
    </message>
    <message>
        <source>invalid SecondsToLive value</source>
        <translation>ungültiger Wert für SecondsToLive</translation>
    </message>
    <message>
        <source>service account token with given name already exists in the organization</source>
        <translation>ein Dienstkonto-Token mit diesem Namen gibt es in der Organisation schon</translation>
    </message>
    <message>
        <source>negative value for SecondsToLive</source>
        <translation>negativer Wert für SecondsToLive</translation>
    </message>
    <message>
        <source>API key, organization ID and name must be unique</source>
        <translation>Einen API-Schlüssel mit diesem Namen gibt es in der Organisation schon</translation>
    </message>
    <message>
        <source>Failed to delete service account token</source>
        <translation>Das Token des Dienstkontos wurde nicht gelöscht</translation>
    </message>
    <message>
        <source>Failed to delete API key</source>
        <translation>Der API-Schlüssel wurde nicht gelöscht</translation>
    </message>
    <message>
        <source>invalid role specified</source>
        <translation>die angegebene Rolle ist ungültig</translation>
    </message>
    <message>
        <source>Failed to retrieve service account</source>
        <translation>Dienstkonto nicht gefunden</translation>
    </message>
    <message>
        <source>Failed to create service account: service account already exists</source>
        <translation>Das Dienstkonto wurde nicht angelegt: Es existiert schon</translation>
    </message>
    <message>
        <source>Too many unknown tokens: try again in 10 seconds</source>
        <translation>Zu viele unbekannte Tokens: Versuchen Sie es in 10 Sekunden noch einmal</translation>
    </message>
    <message>
        <source>Invalid username or password</source>
        <translation>Benutzername oder Passwort ist falsch</translation>
    </message>
    <message>
        <source>bad login data</source>
        <translation>ungültige Anmeldedaten</translation>
    </message>
    <message>
        <source>Invalid or expired sign-in code</source>
        <translation>Der Anmeldecode ist ungültig oder abgelaufen</translation>
    </message>
    <message>
        <source>the counters of failed sign-ins are deleted as fast as they are made</source>
        <translation>die Zähler gescheiterter Anmeldungen werden so schnell gelöscht, wie sie entstehen</translation>
    </message>
    <message>
        <source>invalid API key</source>
        <translation>ungültiger API-Schlüssel</translation>
    </message>
    <message>
        <source>Revoked token</source>
        <translation>Das Token ist widerrufen</translation>
    </message>
    <message>
        <source>Expired API key</source>
        <translation>Der API-Schlüssel ist abgelaufen</translation>
    </message>
    <message>
        <source>Service account is disabled</source>
        <translation>Das Dienstkonto ist deaktiviert</translation>
    </message>
    <message>
        <source>Invalid Basic Auth Header</source>
        <translation>Ungültiger Basic-Auth-Header</translation>
    </message>
    <message>
        <source>You cannot logout yourself</source>
        <translation>Sie können sich hier nicht selbst abmelden</translation>
    </message>
    <message>
        <source>Cannot revoke active user auth token</source>
        <translation>Die Sitzung, die Sie gerade nutzen, lässt sich nicht widerrufen</translation>
    </message>
    <message>
        <source>Token revoked</source>
        <translation>Das Token wurde widerrufen</translation>
    </message>
    <message>
        <source>the new session is gone</source>
        <translation>die neue Sitzung ist verschwunden</translation>
    </message>
    <message>
        <source>User auth token not found</source>
        <translation>Sitzung nicht gefunden</translation>
    </message>
    <message>
        <source>Path should be relative</source>
        <translation>Der Pfad muss relativ sein</translation>
    </message>
    <message>
        <source>Invalid short URL path</source>
        <translation>Ungültiger Pfad für einen Kurzlink</translation>
    </message>
    <message>
        <source>The snapshot would be larger than %1 MiB: take it of one panel, or choose fewer series.</source>
        <translation>Der Snapshot wäre größer als %1 MiB: Nehmen Sie ihn von einem Panel auf, oder wählen Sie weniger Serien.</translation>
    </message>
    <message>
        <source>External dashboard creation is disabled</source>
        <translation>Externe Snapshots sind ausgeschaltet</translation>
    </message>
    <message>
        <source>seconds, or 0 for never</source>
        <translation>eine Zahl von Sekunden oder 0 für nie</translation>
    </message>
    <message>
        <source>expected at most %1 letters, digits, hyphens or underscores</source>
        <translation>erwartet werden höchstens %1 Buchstaben, Ziffern, Bindestriche oder Unterstriche</translation>
    </message>
    <message>
        <source>Snapshot not found</source>
        <translation>Snapshot nicht gefunden</translation>
    </message>
    <message>
        <source>Dashboard Snapshots are disabled</source>
        <translation>Snapshots von Dashboards sind ausgeschaltet</translation>
    </message>
    <message>
        <source>A snapshot with this key or deleteKey already exists</source>
        <translation>Einen Snapshot mit diesem key oder deleteKey gibt es schon</translation>
    </message>
    <message>
        <source>Access denied to this snapshot</source>
        <translation>Kein Zugriff auf diesen Snapshot</translation>
    </message>
    <message>
        <source>Invalid dashboard ID</source>
        <translation>Ungültige Dashboard-ID</translation>
    </message>
    <message>
        <source>Team not found</source>
        <translation>Team nicht gefunden</translation>
    </message>
    <message>
        <source>email must have at most %1 characters</source>
        <translation>die E-Mail-Adresse darf höchstens %1 Zeichen haben</translation>
    </message>
    <message>
        <source>Team member not found.</source>
        <translation>Teammitglied nicht gefunden.</translation>
    </message>
    <message>
        <source>Failed to delete Team. ID not found</source>
        <translation>Das Team wurde nicht gelöscht: ID nicht gefunden</translation>
    </message>
    <message>
        <source>failed to set user permission: user %1 is no member of this organization</source>
        <translation>Berechtigung nicht gesetzt: Benutzer %1 ist kein Mitglied dieser Organisation</translation>
    </message>
    <message>
        <source>%1 is no member of this organization</source>
        <translation>%1 ist kein Mitglied dieser Organisation</translation>
    </message>
    <message>
        <source>New password too short</source>
        <translation>Das neue Passwort ist zu kurz</translation>
    </message>
    <message>
        <source>Invalid old password</source>
        <translation>Das alte Passwort ist falsch</translation>
    </message>
    <message>
        <source>Validation error, need to specify either username or email</source>
        <translation>Benutzername oder E-Mail-Adresse muss angegeben werden</translation>
    </message>
    <message>
        <source>the password has %1 bytes: at most %2 are accepted</source>
        <translation>das Passwort hat %1 Bytes: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>expected at least %1 characters</source>
        <translation>erwartet werden mindestens %1 Zeichen</translation>
    </message>
    <message>
        <source>there is an organization &quot;%1&quot; already, so the user cannot have one of that name</source>
        <translation>eine Organisation „%1“ gibt es schon, daher kann der Benutzer keine mit diesem Namen bekommen</translation>
    </message>
    <message>
        <source>organization not found</source>
        <translation>Organisation nicht gefunden</translation>
    </message>
    <message>
        <source>Update would result in user login conflict</source>
        <translation>Dieser Benutzername oder diese E-Mail-Adresse gehört schon jemand anderem</translation>
    </message>
    <message>
        <source>Not a valid organization</source>
        <translation>Keine gültige Organisation</translation>
    </message>
    <message>
        <source>cannot remove last grafana admin</source>
        <translation>der letzte Serveradministrator lässt sich nicht entfernen</translation>
    </message>
    <message>
        <source>the integration was deleted</source>
        <translation>die Integration wurde gelöscht</translation>
    </message>
    <message>
        <source>no contact point has an integration with uid &quot;%1&quot;</source>
        <translation>kein Kontaktpunkt hat eine Integration mit der uid „%1“</translation>
    </message>
    <message>
        <source>%L1; the file begins with the ``` of Markdown</source>
        <translation>%L1; die Datei beginnt mit dem ``` von Markdown</translation>
    </message>
    <message>
        <source>%L1; lines are indented with tabs, expected spaces</source>
        <translation>%L1; Zeilen sind mit Tabulatoren eingerückt, erwartet werden Leerzeichen</translation>
    </message>
    <message>
        <source>%L1; the file has no-break spaces (U+00A0), expected plain ones</source>
        <translation>%L1; die Datei enthält geschützte Leerzeichen (U+00A0), erwartet werden gewöhnliche</translation>
    </message>
    <message>
        <source>expected at most 64 levels, and aliases that make the file at most ten times as large</source>
        <translation>erwartet werden höchstens 64 Ebenen und Aliase, die die Datei höchstens verzehnfachen</translation>
    </message>
    <message>
        <source>%1 line %2: %L3</source>
        <translation>%1 Zeile %2: %L3</translation>
    </message>
    <message>
        <source>%1the file: expected %L2, got %L3</source>
        <translation>%1die Datei: Erwartet wird %L2; erhalten: %L3</translation>
    </message>
    <message>
        <source>at most %1 MiB and 64 levels</source>
        <translation>eine Datei mit höchstens %1 MiB und 64 Ebenen</translation>
    </message>
    <message>
        <source>the start was given up</source>
        <translation>der Start wurde aufgegeben</translation>
    </message>
    <message>
        <source>the lease %1 has another holder by now</source>
        <translation>die Lease %1 hat inzwischen einen anderen Inhaber</translation>
    </message>
    <message>
        <source>the database does not answer</source>
        <translation>die Datenbank antwortet nicht</translation>
    </message>
    <message>
        <source>Too many sign-ins at once, please try again</source>
        <translation>Zu viele Anmeldungen auf einmal; bitte versuchen Sie es noch einmal</translation>
    </message>
    <message>
        <source>any of %1</source>
        <translation>eines von %1</translation>
    </message>
    <message>
        <source>origin not allowed</source>
        <translation>diese Herkunft ist nicht erlaubt</translation>
    </message>
    <message>
        <source>malformed request header</source>
        <translation>fehlerhafter Header der Anfrage</translation>
    </message>
    <message>
        <source>request line is too long</source>
        <translation>die Anfragezeile ist zu lang</translation>
    </message>
    <message>
        <source>request header is too large</source>
        <translation>der Header der Anfrage ist zu groß</translation>
    </message>
    <message>
        <source>request body is too large: at most %1 bytes are accepted here</source>
        <translation>der Inhalt der Anfrage ist zu groß: Erlaubt sind hier höchstens %1 Bytes</translation>
    </message>
    <message>
        <source>too many request bodies at once</source>
        <translation>zu viele Anfragen mit Inhalt auf einmal</translation>
    </message>
    <message>
        <source>malformed request body</source>
        <translation>fehlerhafter Inhalt der Anfrage</translation>
    </message>
    <message>
        <source>the request took too long</source>
        <translation>die Anfrage hat zu lange gedauert</translation>
    </message>
    <message>
        <source>the request did not come in time</source>
        <translation>die Anfrage kam nicht rechtzeitig an</translation>
    </message>
    <message>
        <source>the server is stopping</source>
        <translation>der Server fährt herunter</translation>
    </message>
    <message>
        <source>malformed request target</source>
        <translation>fehlerhaftes Ziel der Anfrage</translation>
    </message>
    <message>
        <source>the server is starting</source>
        <translation>der Server startet</translation>
    </message>
    <message>
        <source>request bodies must not be compressed</source>
        <translation>der Inhalt einer Anfrage darf nicht komprimiert sein</translation>
    </message>
    <message>
        <source>a WebSocket needs HTTP/1.1</source>
        <translation>ein WebSocket braucht HTTP/1.1</translation>
    </message>
    <message>
        <source>%1 is invalid</source>
        <translation>%1 ist ungültig</translation>
    </message>
    <message>
        <source>expected application/json, got nothing</source>
        <translation>erwartet wird application/json; erhalten: nichts</translation>
    </message>
    <message>
        <source>expected application/json, got %1</source>
        <translation>erwartet wird application/json; erhalten: %1</translation>
    </message>
    <message>
        <source>the body: %L1</source>
        <translation>der Inhalt der Anfrage: %L1</translation>
    </message>
    <message>
        <source>Internal Server Error</source>
        <translation>Interner Serverfehler</translation>
    </message>
    <message>
        <source>Not Found</source>
        <translation>Nicht gefunden</translation>
    </message>
    <message>
        <source>expected a WebSocket of version 13</source>
        <translation>erwartet wird ein WebSocket der Version 13</translation>
    </message>
    <message>
        <source>The request could not be started</source>
        <translation>Die Anfrage ließ sich nicht starten</translation>
    </message>
    <message>
        <source>The request was cancelled</source>
        <translation>Die Anfrage wurde abgebrochen</translation>
    </message>
    <message>
        <source>The node is stopping</source>
        <translation>Der Knoten fährt herunter</translation>
    </message>
    <message>
        <source>The server</source>
        <translation>Der Server</translation>
    </message>
    <message>
        <source>too many e-mails wait for the mail server</source>
        <translation>zu viele E-Mails warten auf den Mailserver</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: expected an e-mail address such as ada@example.org</source>
        <translation>„%1“: Erwartet wird eine E-Mail-Adresse wie ada@example.org</translation>
    </message>
    <message>
        <source>the node is stopping</source>
        <translation>der Knoten fährt herunter</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>kein Speicher mehr frei</translation>
    </message>
    <message>
        <source>the mail server cannot be reached</source>
        <translation>der Mailserver ist nicht erreichbar</translation>
    </message>
    <message>
        <source>the mail server offers no encryption, which [smtp] startTLS_policy or a password demands</source>
        <translation>der Mailserver bietet keine Verschlüsselung an, die [smtp] startTLS_policy oder ein Passwort verlangt</translation>
    </message>
    <message>
        <source>the mail server did not say whether it took the message</source>
        <translation>der Mailserver hat nicht gesagt, ob er die Nachricht angenommen hat</translation>
    </message>
    <message>
        <source>the mail server does not answer</source>
        <translation>der Mailserver antwortet nicht</translation>
    </message>
    <message>
        <source>%L1 could not be reached</source>
        <translation>%L1 war nicht erreichbar</translation>
    </message>
    <message>
        <source>Out of memory</source>
        <translation>Kein Speicher mehr frei</translation>
    </message>
    <message>
        <source>header &quot;%1&quot;: expected a name without &apos;:&apos; and a value of one line</source>
        <translation>Header „%1“: Erwartet werden ein Name ohne „:“ und ein einzeiliger Wert</translation>
    </message>
    <message>
        <source>%L1 did not answer within %2 s</source>
        <translation>%L1 hat nicht innerhalb von %2 s geantwortet</translation>
    </message>
    <message>
        <source>%L1 gave an answer that is not valid HTTP</source>
        <translation>%L1 gab eine Antwort, die kein gültiges HTTP ist</translation>
    </message>
    <message>
        <source>The TLS certificates do not fit: check CA certificate, server name, client certificate and key</source>
        <translation>Die TLS-Zertifikate passen nicht: Prüfen Sie CA-Zertifikat, Servernamen, Client-Zertifikat und Schlüssel</translation>
    </message>
    <message>
        <source>%L1 broke off, or its answer is not valid HTTP</source>
        <translation>%L1 hat abgebrochen, oder die Antwort ist kein gültiges HTTP</translation>
    </message>
    <message>
        <source>there is no such file that the user who runs this may read</source>
        <translation>es gibt keine solche Datei, die der ausführende Benutzer lesen darf</translation>
    </message>
    <message>
        <source>%1 at %2 cannot be used: %L3</source>
        <translation>%1 unter %2 ist nicht nutzbar: %L3</translation>
    </message>
    <message>
        <source>no database host is configured</source>
        <translation>es ist kein Datenbank-Host eingestellt</translation>
    </message>
    <message>
        <source>text must not contain the character U+0000</source>
        <translation>Text darf das Zeichen U+0000 nicht enthalten</translation>
    </message>
    <message>
        <source>unknown parameter &quot;%1&quot;, expected sslmode, sslrootcert, sslcert, sslkey or host</source>
        <translation>unbekannter Parameter „%1“; erwartet wird sslmode, sslrootcert, sslcert, sslkey oder host</translation>
    </message>
    <message>
        <source>database type &quot;%1&quot; is unknown, expected sqlite3, postgres or mysql</source>
        <translation>der Datenbanktyp „%1“ ist unbekannt; erwartet wird sqlite3, postgres oder mysql</translation>
    </message>
    <message>
        <source>ssl_mode &quot;%1&quot; is unknown, expected disable, allow, prefer, require, verify-ca or verify-full</source>
        <translation>ssl_mode „%1“ ist unbekannt; erwartet wird disable, allow, prefer, require, verify-ca oder verify-full</translation>
    </message>
    <message>
        <source>expected postgres://…, mysql://… or sqlite3:///path</source>
        <translation>erwartet wird postgres://…, mysql://… oder sqlite3:///pfad</translation>
    </message>
    <message>
        <source>expected the path of a file after sqlite3://</source>
        <translation>nach sqlite3:// wird der Pfad einer Datei erwartet</translation>
    </message>
    <message>
        <source>expected the database&apos;s name after the host, as in …@host:port/name</source>
        <translation>nach dem Host wird der Name der Datenbank erwartet, wie in …@host:port/name</translation>
    </message>
    <message>
        <source>the database holds tables of another program, such as &quot;%1&quot;; expected an empty database</source>
        <translation>die Datenbank enthält Tabellen eines anderen Programms, etwa „%1“; erwartet wird eine leere Datenbank</translation>
    </message>
    <message>
        <source>%1 holds the migration lock of the database, and nothing moved for %2 s</source>
        <translation>%1 hält die Migrationssperre der Datenbank, und seit %2 s geht nichts voran</translation>
    </message>
    <message>
        <source>waits for %1, which migrates the database</source>
        <translation>wartet auf %1, wo die Datenbank migriert wird</translation>
    </message>
    <message>
        <source>%1 still runs; upgrade it to release %2, or stop it, before release %3 changes the schema</source>
        <translation>%1 läuft noch; aktualisieren Sie den Knoten auf Release %2, oder halten Sie ihn an, bevor Release %3 das Schema ändert</translation>
    </message>
    <message>
        <source>An entry with these values exists already</source>
        <translation>Einen Eintrag mit diesen Werten gibt es schon</translation>
    </message>
    <message>
        <source>The database is busy</source>
        <translation>Die Datenbank ist beschäftigt</translation>
    </message>
    <message>
        <source>The database does not answer</source>
        <translation>Die Datenbank antwortet nicht</translation>
    </message>
    <message>
        <source>The database accepts no writes at present</source>
        <translation>Die Datenbank nimmt zurzeit keine Änderungen an</translation>
    </message>
    <message>
        <source>The database did not finish a statement in time</source>
        <translation>Die Datenbank hat eine Anweisung nicht rechtzeitig beendet</translation>
    </message>
    <message>
        <source>The disk of the database is full or cannot be written; free some space there</source>
        <translation>Die Platte der Datenbank ist voll oder nicht beschreibbar; schaffen Sie dort Platz</translation>
    </message>
    <message>
        <source>The database does not confirm commits: its synchronous standby may be gone, or the disk of its log stalls. A change that was under way may still take effect</source>
        <translation>Die Datenbank bestätigt keine Commits: Vielleicht fehlt ihr synchrones Standby, oder die Platte ihres Logs stockt. Eine laufende Änderung kann noch wirksam werden</translation>
    </message>
    <message>
        <source>The tables of the database are gone, as if it was dropped and made anew. Restore a backup, or run &quot;metrics-dashboard-server migrate&quot; to begin with an empty database; the nodes then serve again by themselves</source>
        <translation>Die Tabellen der Datenbank sind weg, als wäre sie gelöscht und neu angelegt worden. Spielen Sie eine Sicherung ein, oder beginnen Sie durch „metrics-dashboard-server migrate“ mit einer leeren Datenbank; die Knoten bedienen dann von selbst wieder</translation>
    </message>
    <message>
        <source>The database has no connections or memory left</source>
        <translation>Die Datenbank hat keine Verbindungen oder keinen Speicher mehr frei</translation>
    </message>
    <message>
        <source>This is more than the database takes at once; raise its setting max_allowed_packet</source>
        <translation>Das ist mehr, als die Datenbank auf einmal annimmt; erhöhen Sie ihre Einstellung max_allowed_packet</translation>
    </message>
    <message>
        <source>The file of the database is damaged; stop the node and restore a backup</source>
        <translation>Die Datei der Datenbank ist beschädigt; halten Sie den Knoten an, und spielen Sie eine Sicherung ein</translation>
    </message>
    <message>
        <source>The file of the database was deleted or replaced while the node used it; stop the node, delete the files -wal and -shm beside it, and start the node again</source>
        <translation>Die Datei der Datenbank wurde gelöscht oder ersetzt, während der Knoten sie nutzte; halten Sie ihn an, löschen Sie die Dateien -wal und -shm daneben, und starten Sie ihn wieder</translation>
    </message>
    <message>
        <source>The database refuses access</source>
        <translation>Die Datenbank verweigert den Zugriff</translation>
    </message>
    <message>
        <source>The database has forgotten a prepared statement</source>
        <translation>Die Datenbank hat eine vorbereitete Anweisung vergessen</translation>
    </message>
    <message>
        <source>ssl_mode verify-full is not possible with MySQL, whose Qt driver cannot check the server&apos;s name; use verify-ca with the certificate of an authority of your own</source>
        <translation>ssl_mode verify-full ist mit MySQL nicht möglich, da dessen Qt-Treiber den Namen des Servers nicht prüfen kann; nutzen Sie verify-ca mit dem Zertifikat einer eigenen Zertifizierungsstelle</translation>
    </message>
    <message>
        <source>it is a Galera cluster (wsrep_on), whose nodes do not share locks; use one primary</source>
        <translation>es ist ein Galera-Cluster (wsrep_on), dessen Knoten keine Sperren teilen; nutzen Sie einen einzigen Primärserver</translation>
    </message>
    <message>
        <source>it is a multi-primary group (group_replication_single_primary_mode=OFF); use one primary</source>
        <translation>es ist eine Gruppe mit mehreren Primärservern (group_replication_single_primary_mode=OFF); nutzen Sie einen einzigen</translation>
    </message>
    <message>
        <source>its binlog_format is STATEMENT, which cannot log what nodes write; set binlog_format=ROW</source>
        <translation>binlog_format ist STATEMENT, womit sich nicht protokollieren lässt, was Knoten schreiben; setzen Sie binlog_format=ROW</translation>
    </message>
    <message>
        <source>it is a replica or read-only</source>
        <translation>es ist ein Replikat oder schreibgeschützt</translation>
    </message>
    <message>
        <source>it runs with --sysdate-is-now, which makes SYSDATE() stand still; remove that option</source>
        <translation>der Server läuft mit --sysdate-is-now, wodurch SYSDATE() stillsteht; entfernen Sie diese Option</translation>
    </message>
    <message>
        <source>it offers no TLS, which ssl_mode %1 demands</source>
        <translation>der Server bietet kein TLS an, das ssl_mode %1 verlangt</translation>
    </message>
    <message>
        <source>the connection is closed</source>
        <translation>die Verbindung ist geschlossen</translation>
    </message>
    <message>
        <source>larger than max_allowed_packet</source>
        <translation>größer als max_allowed_packet</translation>
    </message>
    <message>
        <source>the encoding of the database %1 is %2, which cannot hold every character; expected one made with ENCODING &apos;UTF8&apos;</source>
        <translation>die Kodierung der Datenbank %1 ist %2 und fasst nicht jedes Zeichen; erwartet wird eine, die mit ENCODING &apos;UTF8&apos; angelegt ist</translation>
    </message>
    <message>
        <source>an earlier statement failed</source>
        <translation>eine frühere Anweisung ist gescheitert</translation>
    </message>
    <message>
        <source>the user that runs this may not read and write %1; make it that user&apos;s file</source>
        <translation>der ausführende Benutzer darf %1 nicht lesen und schreiben; übereignen Sie ihm die Datei</translation>
    </message>
    <message>
        <source>%L1; put a backup in its place, or move it away to begin with an empty database</source>
        <translation>%L1; setzen Sie eine Sicherung an ihre Stelle, oder verschieben Sie sie, um mit einer leeren Datenbank zu beginnen</translation>
    </message>
    <message>
        <source>%L1; free some space on its disk</source>
        <translation>%L1; schaffen Sie Platz auf ihrer Platte</translation>
    </message>
    <message>
        <source>width, height and scale make %1 × %2 pixels: expected at most %3 million, and %4 a side</source>
        <translation>width, height und scale ergeben %1 × %2 Pixel: Erwartet werden höchstens %3 Millionen und %4 pro Seite</translation>
    </message>
    <message>
        <source>the renderer is short of memory</source>
        <translation>dem Renderer fehlt Speicher</translation>
    </message>
    <message>
        <source>width %1 makes too many pages: expected at most %2</source>
        <translation>width %1 ergibt zu viele Seiten: Erwartet werden höchstens %2</translation>
    </message>
    <message>
        <source>panelId is %1: expected a panel that this dashboard shows</source>
        <translation>panelId ist %1: erwartet wird ein Panel, das dieses Dashboard zeigt</translation>
    </message>
    <message>
        <source>a node with the same identity is running elsewhere</source>
        <translation>ein Knoten mit derselben Identität läuft anderswo</translation>
    </message>
    <message>
        <source>the database %1 says that it was left for itself; set [database] url</source>
        <translation>die Datenbank %1 gibt an, zu sich selbst umgezogen zu sein; setzen Sie [database] url</translation>
    </message>
    <message>
        <source>the database was left for %1</source>
        <translation>die Datenbank ist nach %1 umgezogen</translation>
    </message>
    <message>
        <source>a move from %1 has not finished filling this database; start the node with that one</source>
        <translation>ein Umzug von %1 hat diese Datenbank nicht fertig gefüllt; starten Sie den Knoten mit jener</translation>
    </message>
    <message>
        <source>the program that copied has said nothing for a minute</source>
        <translation>das Programm, das kopierte, hat sich eine Minute lang nicht gemeldet</translation>
    </message>
    <message>
        <source>[security] secret_key is not set, and the one that this node has made is not the cluster&apos;s</source>
        <translation>[security] secret_key ist nicht gesetzt, und der, den dieser Knoten erzeugt hat, ist nicht der des Clusters</translation>
    </message>
    <message>
        <source>[security] secret_key differs from the one that the cluster was made with</source>
        <translation>[security] secret_key ist nicht der, mit dem der Cluster angelegt wurde</translation>
    </message>
    <message>
        <source>something else</source>
        <translation>etwas anderes</translation>
    </message>
    <message>
        <source>the body: expected an object, got %L1</source>
        <translation>der Inhalt der Anfrage: Erwartet wird ein Objekt; erhalten: %L1</translation>
    </message>
    <message>
        <source>expected an object, got %L1</source>
        <translation>erwartet wird ein Objekt; erhalten: %L1</translation>
    </message>
    <message>
        <source>text without NUL characters</source>
        <translation>ein Text ohne NUL-Zeichen</translation>
    </message>
    <message>
        <source>text that is not empty</source>
        <translation>ein Text, der nicht leer ist</translation>
    </message>
    <message>
        <source>expected text</source>
        <translation>erwartet wird ein Text</translation>
    </message>
    <message>
        <source>a positive whole number</source>
        <translation>eine positive ganze Zahl</translation>
    </message>
    <message>
        <source>a whole number from 0 to %1</source>
        <translation>eine ganze Zahl von 0 bis %1</translation>
    </message>
    <message>
        <source>a list of texts</source>
        <translation>eine Liste von Texten</translation>
    </message>
    <message>
        <source>the body: expected %L1, got %L2</source>
        <translation>der Inhalt der Anfrage: Erwartet wird %L1; erhalten: %L2</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2</source>
        <translation>eine ganze Zahl von %1 bis %2</translation>
    </message>
    <message>
        <source>The answer is not as expected: %L1</source>
        <translation>Die Antwort ist nicht wie erwartet: %L1</translation>
    </message>
    <message>
        <source>another kind of value</source>
        <translation>eine andere Art von Wert</translation>
    </message>
    <message>
        <source>fields.type &quot;%1&quot;: expected time, number, string, boolean or other</source>
        <translation>fields.type „%1“: Erwartet wird time, number, string, boolean oder other</translation>
    </message>
    <message>
        <source>expected row numbers of a number field</source>
        <translation>erwartet werden Zeilennummern eines Zahlenfelds</translation>
    </message>
    <message>
        <source>data.values of field &quot;%1&quot;, row %2: expected a %3 or null</source>
        <translation>data.values des Felds „%1“, Zeile %2: erwartet wird %3 oder null</translation>
    </message>
    <message>
        <source>expected an object with the fields of a frame</source>
        <translation>erwartet wird ein Objekt mit den Feldern eines Frames</translation>
    </message>
    <message>
        <source>expected %1 columns, one for each field, got %2</source>
        <translation>erwartet werden %1 Spalten, eine für jedes Feld; erhalten: %2</translation>
    </message>
    <message>
        <source>expected columns of equal length, got %1 and %2 rows</source>
        <translation>erwartet werden gleich lange Spalten; erhalten: %1 und %2 Zeilen</translation>
    </message>
    <message>
        <source>bad request data</source>
        <translation>Ungültige Angaben</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a duration: expected a number with a unit, such as 30s, 5m or 1h30m</source>
        <translation>„%1“ ist keine Dauer: Erwartet wird eine Zahl mit Einheit, etwa 30s, 5m oder 1h30m</translation>
    </message>
    <message>
        <source>JSON of %1 bytes: at most %2 are accepted</source>
        <translation>JSON mit %1 Bytes: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>kein gültiges JSON: %1</translation>
    </message>
    <message>
        <source>expected a JSON object</source>
        <translation>erwartet wird ein JSON-Objekt</translation>
    </message>
    <message>
        <source>regular expression: at most %1 bytes are accepted</source>
        <translation>regulärer Ausdruck: Erlaubt sind höchstens %1 Bytes</translation>
    </message>
    <message>
        <source>regular expression, at character %1: %2</source>
        <translation>regulärer Ausdruck, bei Zeichen %1: %2</translation>
    </message>
    <message>
        <source>the text begins as %1 and does not go on so: expected it saved as UTF-8</source>
        <translation>der Text beginnt als %1 und geht nicht so weiter: Speichern Sie ihn als UTF-8</translation>
    </message>
    <message>
        <source>line %1 is not in the encoding UTF-8 but in a code page such as Windows-1252, and does not tell in which: expected it saved as UTF-8</source>
        <translation>Zeile %1 ist nicht in UTF-8 kodiert, sondern in einer Codepage wie Windows-1252, ohne zu sagen, in welcher: Speichern Sie die Datei als UTF-8</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 ist nicht lesbar: %2</translation>
    </message>
    <message>
        <source>%1 is larger than %2 MiB</source>
        <translation>%1 ist größer als %2 MiB</translation>
    </message>
    <message>
        <source>Expected a time like now-6h, got &quot;%1&quot;</source>
        <translation>Erwartet wird eine Zeit wie now-6h; erhalten: „%1“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not tell day from month: expected %2</source>
        <translation>bei „%1“ sind Tag und Monat nicht zu unterscheiden: Erwartet wird %2</translation>
    </message>
    <message>
        <source>The range ends (%1) before it begins (%2)</source>
        <translation>Der Zeitraum endet (%1), bevor er beginnt (%2)</translation>
    </message>
    <message>
        <source>the gazetteer %1 is not built in, only countries.json and usa-states.json are</source>
        <translation>das Ortsverzeichnis %1 ist nicht eingebaut, nur countries.json und usa-states.json</translation>
    </message>
    <message>
        <source>no fields have latitude and longitude, a geohash or a place to look up</source>
        <translation>kein Feld enthält Breite und Länge, einen Geohash oder einen Ort zum Nachschlagen</translation>
    </message>
    <message>
        <source>it would give more than %1 cells</source>
        <translation>sie ergäbe mehr als %1 Zellen</translation>
    </message>
    <message>
        <source>Transformation %1 is left out: %L2.</source>
        <translation>Die Transformation %1 wird ausgelassen: %L2.</translation>
    </message>
    <message>
        <source>Only the first %1 transformations are carried out.</source>
        <translation>Nur die ersten %1 Transformationen werden ausgeführt.</translation>
    </message>
    <message>
        <source>Transformation %1 is unknown and left out.</source>
        <translation>Die Transformation %1 ist unbekannt und wird ausgelassen.</translation>
    </message>
    <message>
        <source>it would give %1 rows of %2 columns; at most %3 cells are possible</source>
        <translation>sie ergäbe %1 Zeilen mit %2 Spalten; möglich sind höchstens %3 Zellen</translation>
    </message>
    <message>
        <source>%1 needs numbers at two different x or more</source>
        <translation>%1 braucht Zahlen bei mindestens zwei verschiedenen x</translation>
    </message>
    <message>
        <source>no frame has both xFieldName &quot;%1&quot; and yFieldName &quot;%2&quot;</source>
        <translation>kein Frame hat sowohl xFieldName „%1“ als auch yFieldName „%2“</translation>
    </message>
    <message>
        <source>it needs the name of the label whose values become columns</source>
        <translation>sie braucht den Namen des Labels, dessen Werte zu Spalten werden</translation>
    </message>
    <message>
        <source>%1 is not possible, only prepare, heading and distance are</source>
        <translation>%1 ist nicht möglich, nur prepare, heading und distance</translation>
    </message>
    <message>
        <source>You&apos;ll need additional permissions to perform this action. Permissions needed: %L1</source>
        <translation>Dafür brauchen Sie weitere Berechtigungen. Nötig: %L1</translation>
    </message>
    <message>
        <source>An override is left out: %L1</source>
        <translation>Eine Überschreibung wird ausgelassen: %L1</translation>
    </message>
    <message>
        <source>Tab &quot;%1&quot; repeats for %2 values; the first %3 are shown</source>
        <translation>Der Tab „%1“ wiederholt sich für %2 Werte; die ersten %3 werden gezeigt</translation>
    </message>
    <message>
        <source>Row &quot;%1&quot; repeats for %2 values; the first %3 are shown</source>
        <translation>Die Zeile „%1“ wiederholt sich für %2 Werte; die ersten %3 werden gezeigt</translation>
    </message>
    <message>
        <source>Panel &quot;%1&quot; repeats for %2 values; the first %3 are shown</source>
        <translation>Das Panel „%1“ wiederholt sich für %2 Werte; die ersten %3 werden gezeigt</translation>
    </message>
    <message>
        <source>Data source not found: %1</source>
        <translation>Datenquelle nicht gefunden: %1</translation>
    </message>
    <message>
        <source>target refers to #%1: expected the refId of another query</source>
        <translation>target verweist auf #%1: Erwartet wird die refId einer anderen Abfrage</translation>
    </message>
    <message>
        <source>target refers to #%1 in a circle, or to more than 200 queries or 1 MiB</source>
        <translation>target verweist im Kreis auf #%1 oder auf mehr als 200 Abfragen oder 1 MiB</translation>
    </message>
    <message>
        <source>Filter: expected %L1, got &quot;%2&quot;</source>
        <translation>Filter: Erwartet wird %L1; erhalten: „%2“</translation>
    </message>
    <message>
        <source>the name of a label</source>
        <translation>der Name eines Labels</translation>
    </message>
    <message>
        <source>one of = != =~ !~</source>
        <translation>eines von = != =~ !~</translation>
    </message>
    <message>
        <source>variable %1: expected one of its options, because it is used as it is</source>
        <translation>Variable %1: erwartet wird eine ihrer Optionen, da sie unverändert eingesetzt wird</translation>
    </message>
    <message>
        <source>The query is longer than 4 MiB with the values of its variables: choose fewer.</source>
        <translation>Die Abfrage ist mit den Werten ihrer Variablen länger als 4 MiB: Wählen Sie weniger.</translation>
    </message>
    <message>
        <source>The dashboard is stored in schema v2, and its rows and tabs cannot be rearranged in the classic view: read it with ?apiVersion=v2, change that and save it</source>
        <translation>Das Dashboard ist in Schema v2 gespeichert, und seine Zeilen und Tabs lassen sich in der klassischen Ansicht nicht umordnen: Lesen Sie es mit ?apiVersion=v2, ändern Sie das, und speichern Sie es</translation>
    </message>
    <message>
        <source>The legacy alert of panel &quot;%1&quot; is left out.</source>
        <translation>Der alte Alarm des Panels „%1“ entfällt.</translation>
    </message>
    <message>
        <source>The variable &quot;%1&quot; has a type that schema v2 lacks.</source>
        <translation>Die Variable „%1“ hat einen Typ, den Schema v2 nicht kennt.</translation>
    </message>
    <message>
        <source>Panels that the layout does not place are left out.</source>
        <translation>Panels, die im Layout keinen Platz haben, entfallen.</translation>
    </message>
    <message>
        <source>Variables of rows and tabs become those of the dashboard; of equal names the first counts.</source>
        <translation>Variablen von Zeilen und Tabs werden zu denen des Dashboards; bei gleichen Namen zählt die erste.</translation>
    </message>
    <message>
        <source>Rules that show or hide are left out.</source>
        <translation>Regeln zum Ein- und Ausblenden entfallen.</translation>
    </message>
    <message>
        <source>Tabs become rows.</source>
        <translation>Tabs werden zu Zeilen.</translation>
    </message>
    <message>
        <source>Rows and tabs within others stand one after another.</source>
        <translation>Verschachtelte Zeilen und Tabs stehen nacheinander.</translation>
    </message>
    <message>
        <source>Rows without a heading get one.</source>
        <translation>Zeilen ohne Überschrift bekommen eine.</translation>
    </message>
    <message>
        <source>Automatic grids become fixed ones.</source>
        <translation>Automatische Raster werden zu festen.</translation>
    </message>
    <message>
        <source>%L1 (line %2; JSON has no comments, and no comma before a closing bracket)</source>
        <translation>%L1 (Zeile %2; JSON kennt keine Kommentare und kein Komma vor einer schließenden Klammer)</translation>
    </message>
    <message>
        <source>apiVersion is &quot;%1&quot;: expected v0alpha1, v1beta1, v1, v2alpha1, v2beta1 or v2</source>
        <translation>apiVersion ist „%1“: Erwartet wird v0alpha1, v1beta1, v1, v2alpha1, v2beta1 oder v2</translation>
    </message>
    <message>
        <source>queries in one panel</source>
        <translation>Abfragen in einem Panel</translation>
    </message>
    <message>
        <source>conditions in one rule</source>
        <translation>Bedingungen in einer Regel</translation>
    </message>
    <message>
        <source>panels in one row</source>
        <translation>Panels in einer Zeile</translation>
    </message>
    <message>
        <source>quick ranges</source>
        <translation>Schnellzeiträume</translation>
    </message>
    <message>
        <source>annotation queries</source>
        <translation>Annotationsabfragen</translation>
    </message>
    <message>
        <source>The library panel &quot;%1&quot; was not found.</source>
        <translation>Das Bibliothekspanel „%1“ wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>The library panel &quot;%1&quot; is left out: those of one dashboard have at most 16 MiB.</source>
        <translation>Das Bibliothekspanel „%1“ wird ausgelassen: Die eines Dashboards haben zusammen höchstens 16 MiB.</translation>
    </message>
    <message>
        <source>The variable refers to itself by way of others</source>
        <translation>Die Variable verweist über andere auf sich selbst</translation>
    </message>
    <message>
        <source>Variables of type %1 are not supported</source>
        <translation>Variablen vom Typ %1 werden nicht unterstützt</translation>
    </message>
    <message>
        <source>label is &quot;%1&quot;: expected the name of a label</source>
        <translation>label ist „%1“: Erwartet wird der Name eines Labels</translation>
    </message>
    <message>
        <source>%L1; the data is shown as a table.</source>
        <translation>%L1; die Daten werden als Tabelle gezeigt.</translation>
    </message>
    <message>
        <source>No row has a place on the map: %L1</source>
        <translation>Keine Zeile hat einen Ort auf der Karte: %L1</translation>
    </message>
    <message>
        <source>Some of the data is not on the map: %L1.</source>
        <translation>Ein Teil der Daten ist nicht auf der Karte: %L1.</translation>
    </message>
    <message>
        <source>%L1: %L2</source>
        <extracomment>%L1: the name of a field, or what failed; %L2: why</extracomment>
        <translation>%L1: %L2</translation>
    </message>
    <message>
        <source>%L1.</source>
        <translation>%L1.</translation>
    </message>
    <message>
        <source>expected %L1</source>
        <translation>erwartet wird %L1</translation>
    </message>
    <message>
        <source>text</source>
        <translation>ein Text</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>user</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>team</source>
        <translation>Team</translation>
    </message>
    <message>
        <source>No longer: %L1</source>
        <translation>Behoben: %L1</translation>
    </message>
    <message>
        <source>not taken over: %L1</source>
        <translation>nicht übernommen: %L1</translation>
    </message>
    <message>
        <source>there is no data source with the uid &quot;%1&quot;: its rules %L2</source>
        <translation>es gibt keine Datenquelle mit der uid „%1“: Ihre Regeln %L2</translation>
    </message>
    <message>
        <source>invalid alert: %L1</source>
        <translation>ungültiger Alarm: %L1</translation>
    </message>
    <message>
        <source>The template of &quot;%1&quot; failed, so the built-in text is used (%L2).</source>
        <translation>Die Vorlage für „%1“ ist gescheitert, daher wird der eingebaute Text verwendet (%L2).</translation>
    </message>
    <message>
        <source>Results have been limited to %1 rows because %L2 was reached.</source>
        <translation>Das Ergebnis wurde auf %1 Zeilen begrenzt, da %L2 erreicht war.</translation>
    </message>
    <message>
        <source>There are %1 %L2; the first %3 are read</source>
        <translation>Es sind %1 %L2; die ersten %3 werden gelesen</translation>
    </message>
    <message>
        <source>links</source>
        <translation>Links</translation>
    </message>
    <message>
        <source>panels</source>
        <translation>Panels</translation>
    </message>
    <message>
        <source>variables</source>
        <translation>Variablen</translation>
    </message>
    <message>
        <source>1 alert</source>
        <translation>1 Alarm</translation>
    </message>
    <message>
        <source>The data source answered HTTP status %1: %2</source>
        <translation>Die Datenquelle antwortete mit HTTP-Status %1: %2</translation>
    </message>
    <message>
        <source>The layout &quot;%1&quot; is not known; its panels are left out.</source>
        <translation>Das Layout „%1“ ist unbekannt; seine Panels entfallen.</translation>
    </message>
    <message>
        <source>The element &quot;%1&quot; has a place in the layout, but does not exist.</source>
        <translation>Das Element „%1“ hat einen Platz im Layout, existiert aber nicht.</translation>
    </message>
    <message>
        <source>The element &quot;%1&quot; is placed too often.</source>
        <translation>Das Element „%1“ ist zu oft platziert.</translation>
    </message>
    <message>
        <source>The first %1 of %2 elements are shown.</source>
        <translation>Die ersten %1 von %2 Elementen werden gezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 connections are shown.</source>
        <translation>Die ersten %1 von %2 Verbindungen werden gezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 layers are shown.</source>
        <translation>Die ersten %1 von %2 Ebenen werden gezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 places are shown.</source>
        <translation>Die ersten %1 von %2 Orten werden gezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 nodes are shown.</source>
        <translation>Die ersten %1 von %2 Knoten werden gezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 edges are shown.</source>
        <translation>Die ersten %1 von %2 Kanten werden gezeigt.</translation>
    </message>
    <message>
        <source>The first %1 of %2 points are shown.</source>
        <translation>Die ersten %1 von %2 Punkten werden gezeigt.</translation>
    </message>
    <message>
        <source>last second</source>
        <translation>letzte Sekunde</translation>
    </message>
    <message>
        <source>last minute</source>
        <translation>letzte Minute</translation>
    </message>
    <message>
        <source>last hour</source>
        <translation>letzte Stunde</translation>
    </message>
    <message>
        <source>last day</source>
        <translation>letzter Tag</translation>
    </message>
    <message>
        <source>last week</source>
        <translation>letzte Woche</translation>
    </message>
    <message>
        <source>last month</source>
        <translation>letzter Monat</translation>
    </message>
    <message>
        <source>last year</source>
        <translation>letztes Jahr</translation>
    </message>
    <message>
        <source>last %1 seconds</source>
        <translation>letzte %1 Sekunden</translation>
    </message>
    <message>
        <source>last %1 minutes</source>
        <translation>letzte %1 Minuten</translation>
    </message>
    <message>
        <source>last %1 hours</source>
        <translation>letzte %1 Stunden</translation>
    </message>
    <message>
        <source>last %1 days</source>
        <translation>letzte %1 Tage</translation>
    </message>
    <message>
        <source>last %1 weeks</source>
        <translation>letzte %1 Wochen</translation>
    </message>
    <message>
        <source>last %1 months</source>
        <translation>letzte %1 Monate</translation>
    </message>
    <message>
        <source>last %1 years</source>
        <translation>letzte %1 Jahre</translation>
    </message>
    <message>
        <source>since now%1</source>
        <translation>seit now%1</translation>
    </message>
    <message>
        <source>until now%1</source>
        <translation>bis now%1</translation>
    </message>
    <message>
        <source>Addresses</source>
        <translation>Adressen</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>Klasse</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>Client</translation>
    </message>
    <message>
        <source>Colour</source>
        <translation>Farbe</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Komponente</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>Zustellung</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Devices</source>
        <translation>Geräte</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Markup</source>
        <translation>Auszeichnung</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Priorität</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Responders</source>
        <translation>Zuständige</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>Schweregrad</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>Betreff</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA-Zertifikat</translation>
    </message>
    <message>
        <source>API key</source>
        <translation>API-Schlüssel</translation>
    </message>
    <message>
        <source>API token</source>
        <translation>API-Token</translation>
    </message>
    <message>
        <source>API URL</source>
        <translation>API-URL</translation>
    </message>
    <message>
        <source>HTTP method</source>
        <translation>HTTP-Methode</translation>
    </message>
    <message>
        <source>template &quot;%1&quot;</source>
        <translation>Vorlage „%1“</translation>
    </message>
    <message>
        <source>query %1</source>
        <translation>Abfrage %1</translation>
    </message>
    <message>
        <source>expression %1</source>
        <translation>Ausdruck %1</translation>
    </message>
    <message>
        <source>a series has %1 bytes of labels: at most %2 are accepted</source>
        <translation>eine Serie hat %1 Bytes an Labels: Erlaubt sind höchstens %2</translation>
    </message>
    <message>
        <source>there are two series with the labels %1</source>
        <translation>es gibt zwei Serien mit den Labels %1</translation>
    </message>
    <message>
        <source>condition %1</source>
        <translation>Bedingung %1</translation>
    </message>
    <message>
        <source>The state of the rule cannot be stored: %L1</source>
        <translation>Der Zustand der Regel kann nicht gespeichert werden: %L1</translation>
    </message>
    <message>
        <source>%L1 (contact point %2)</source>
        <translation>%L1 (Kontaktpunkt %2)</translation>
    </message>
    <message>
        <source>contact points</source>
        <translation>Kontaktpunkte</translation>
    </message>
    <message>
        <source>expected a mapping, got text with a no-break space (U+00A0)</source>
        <translation>erwartet wird eine Zuordnung; erhalten: Text mit einem geschützten Leerzeichen (U+00A0)</translation>
    </message>
    <message>
        <source>expected a mapping</source>
        <translation>erwartet wird eine Zuordnung</translation>
    </message>
    <message>
        <source>the timing &quot;%1&quot; is missing or was refused, so this route notifies without it</source>
        <translation>der Zeitplan „%1“ fehlt oder wurde abgelehnt, daher benachrichtigt diese Route ohne ihn</translation>
    </message>
    <message>
        <source>The OAuth2 server</source>
        <translation>Der OAuth2-Server</translation>
    </message>
    <message>
        <source>The OAuth2 server returned status %1 without an access token: %2</source>
        <translation>Der OAuth2-Server antwortete mit Status %1 ohne Zugriffstoken: %2</translation>
    </message>
    <message>
        <source>The OAuth2 server returned status %1 without an access token</source>
        <translation>Der OAuth2-Server antwortete mit Status %1 ohne Zugriffstoken</translation>
    </message>
    <message>
        <source>the template of the URL must give at most 16 KiB that begin with http:// or https://</source>
        <translation>die Vorlage der URL muss höchstens 16 KiB ergeben, die mit http:// oder https:// beginnen</translation>
    </message>
    <message>
        <source>expected text, got %L1</source>
        <translation>erwartet wird Text; erhalten: %L1</translation>
    </message>
    <message>
        <source>an id, a name or a username</source>
        <translation>eine id, ein name oder ein username</translation>
    </message>
    <message>
        <source>a URL that begins with http://, https:// or socks5://</source>
        <translation>eine URL, die mit http://, https:// oder socks5:// beginnt</translation>
    </message>
    <message>
        <source>an address that begins with http:// or https://</source>
        <translation>eine Adresse, die mit http:// oder https:// beginnt</translation>
    </message>
    <message>
        <source>expected an object of names and values</source>
        <translation>erwartet wird ein Objekt aus Namen und Werten</translation>
    </message>
    <message>
        <source>expected a single value, got an object or a list</source>
        <translation>erwartet wird ein einzelner Wert; erhalten: ein Objekt oder eine Liste</translation>
    </message>
    <message>
        <source>an address such as https://example.org/hook</source>
        <translation>eine Adresse wie https://example.org/hook</translation>
    </message>
    <message>
        <source>expected a fixed host and a / before the first template, because the integration has secrets</source>
        <translation>erwartet werden ein fester Host und ein / vor der ersten Vorlage, da die Integration Geheimnisse hat</translation>
    </message>
    <message>
        <source>expected the credentials in place of [REDACTED]</source>
        <translation>erwartet werden die Zugangsdaten anstelle von [REDACTED]</translation>
    </message>
    <message>
        <source>only administrators may set a proxy</source>
        <translation>nur Administratoren dürfen einen Proxy festlegen</translation>
    </message>
    <message>
        <source>invalid object specification: type: expected one of %1, got &quot;%2&quot;</source>
        <translation>ungültige Angaben: type: Erwartet wird eines von %1; erhalten: „%2“</translation>
    </message>
    <message>
        <source>Matchers from match_re</source>
        <translation>Bedingungen aus match_re</translation>
    </message>
    <message>
        <source>One label=regex a line. Alertmanager spells these differently in its group keys.</source>
        <translation>Ein Label=Regex pro Zeile. Alertmanager schreibt diese in seinen Gruppenschlüsseln anders.</translation>
    </message>
    <message>
        <source>Proxy URL</source>
        <translation>Proxy-URL</translation>
    </message>
    <message>
        <source>Only administrators may set a proxy.</source>
        <translation>Nur Administratoren dürfen einen Proxy festlegen.</translation>
    </message>
    <message>
        <source>Hosts without proxy</source>
        <translation>Hosts ohne Proxy</translation>
    </message>
    <message>
        <source>Proxy headers</source>
        <translation>Proxy-Header</translation>
    </message>
    <message>
        <source>Follow redirects</source>
        <translation>Umleitungen folgen</translation>
    </message>
    <message>
        <source>Put the message into the embed</source>
        <translation>Nachricht in das Embed setzen</translation>
    </message>
    <message>
        <source>Hide the link button</source>
        <translation>Link-Schaltfläche ausblenden</translation>
    </message>
    <message>
        <source>Show the message as HTML</source>
        <translation>Nachricht als HTML anzeigen</translation>
    </message>
    <message>
        <source>Attach the image</source>
        <translation>Bild anhängen</translation>
    </message>
    <message>
        <source>Escape values in HTML templates</source>
        <translation>Werte in HTML-Vorlagen maskieren</translation>
    </message>
    <message>
        <source>Payload format</source>
        <translation>Format des Inhalts</translation>
    </message>
    <message>
        <source>OAuth2 token URL</source>
        <translation>OAuth2-Token-URL</translation>
    </message>
    <message>
        <source>OAuth2 client ID</source>
        <translation>OAuth2-Client-ID</translation>
    </message>
    <message>
        <source>OAuth2 client secret</source>
        <translation>OAuth2-Client-Geheimnis</translation>
    </message>
    <message>
        <source>Separated by spaces or lines.</source>
        <translation>Durch Leerzeichen oder Zeilen getrennt.</translation>
    </message>
    <message>
        <source>OAuth2: accept any certificate</source>
        <translation>OAuth2: jedes Zertifikat annehmen</translation>
    </message>
    <message>
        <source>OAuth2 client certificate</source>
        <translation>OAuth2-Client-Zertifikat</translation>
    </message>
    <message>
        <source>OAuth2 client key</source>
        <translation>OAuth2-Client-Schlüssel</translation>
    </message>
    <message>
        <source>OAuth2 proxy URL</source>
        <translation>OAuth2-Proxy-URL</translation>
    </message>
    <message>
        <source>OAuth2 hosts without proxy</source>
        <translation>OAuth2-Hosts ohne Proxy</translation>
    </message>
    <message>
        <source>OAuth2 proxy headers</source>
        <translation>OAuth2-Proxy-Header</translation>
    </message>
    <message>
        <source>OAuth2: use the proxy of the node</source>
        <translation>OAuth2: Proxy des Knotens verwenden</translation>
    </message>
    <message>
        <source>%1 integration: the setting &quot;%2&quot; is unknown and has no effect</source>
        <translation>Integration %1: Die Einstellung „%2“ ist unbekannt und hat keine Wirkung</translation>
    </message>
    <message>
        <source>expected a list, got %L1</source>
        <translation>erwartet wird eine Liste; erhalten: %L1</translation>
    </message>
    <message>
        <source>the regular expression &quot;%1&quot; is not valid in Grafana or Alertmanager; it runs on PCRE2, with a matching limit</source>
        <translation>der reguläre Ausdruck „%1“ ist in Grafana und Alertmanager ungültig; er läuft mit PCRE2 und begrenztem Suchaufwand</translation>
    </message>
    <message>
        <source>the configuration is nested too deeply: at most 55 levels of policies and 110 levels of settings are accepted</source>
        <translation>die Konfiguration ist zu tief verschachtelt: Erlaubt sind höchstens 55 Ebenen von Richtlinien und 110 Ebenen von Einstellungen</translation>
    </message>
    <message>
        <source>A matcher or mute timing could not be applied to an alert: %1</source>
        <translation>Eine Bedingung oder ein Zeitplan konnte nicht auf einen Alarm angewendet werden: %1</translation>
    </message>
    <message>
        <source>Correct it. Until then it suppresses no notification.</source>
        <translation>Korrigieren Sie das. Bis dahin wird dadurch keine Benachrichtigung unterdrückt.</translation>
    </message>
    <message>
        <source>the stored matchers cannot be read</source>
        <translation>die gespeicherten Bedingungen sind nicht lesbar</translation>
    </message>
    <message>
        <source>unknown field, expected times, weekdays, days_of_month, months, years or location</source>
        <translation>unbekanntes Feld; erwartet wird times, weekdays, days_of_month, months, years oder location</translation>
    </message>
    <message>
        <source>a negative last day after a negative first day</source>
        <translation>ein negativer letzter Tag nach einem negativen ersten Tag</translation>
    </message>
    <message>
        <source>invalid object specification: time_intervals[%1]: %L2</source>
        <translation>ungültige Angaben: time_intervals[%1]: %L2</translation>
    </message>
    <message>
        <source>expected a number, got %L1</source>
        <translation>erwartet wird eine Zahl; erhalten: %L1</translation>
    </message>
    <message>
        <source>upgrade or stop these nodes first: %1</source>
        <translation>aktualisieren oder beenden Sie zuerst diese Knoten: %1</translation>
    </message>
    <message>
        <source>expected seconds since 1970, before the year 2262, got %1</source>
        <translation>erwartet werden Sekunden seit 1970, vor dem Jahr 2262; erhalten: %1</translation>
    </message>
    <message>
        <source>a time like &quot;%1&quot;</source>
        <translation>eine Zeit wie „%1“</translation>
    </message>
    <message>
        <source>Base64 with the alphabet for URLs</source>
        <translation>Base64 mit dem Alphabet für URLs</translation>
    </message>
    <message>
        <source>a URL with the parameter g0.expr</source>
        <translation>eine URL mit dem Parameter g0.expr</translation>
    </message>
    <message>
        <source>seconds or milliseconds since 1970</source>
        <translation>eine Zeit in Sekunden oder Millisekunden seit 1970</translation>
    </message>
    <message>
        <source>the item is not in the trash, or its uid is in use again</source>
        <translation>das Element ist nicht im Papierkorb, oder seine uid ist wieder vergeben</translation>
    </message>
    <message>
        <source>uid &quot;%1&quot; belongs to an item in the trash: expected another one</source>
        <translation>die uid „%1“ gehört zu einem Element im Papierkorb: Erwartet wird eine andere</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>eine Zeichenkette</translation>
    </message>
    <message>
        <source>a duration such as 15s</source>
        <translation>eine Dauer wie 15s</translation>
    </message>
    <message>
        <source>jsonData.%1 is not supported and has no effect</source>
        <translation>jsonData.%1 wird nicht unterstützt und hat keine Wirkung</translation>
    </message>
    <message>
        <source>dashboard provider %1: the file %2</source>
        <translation>Dashboard-Provider %1: die Datei %2</translation>
    </message>
    <message>
        <source>Correct the files. The log lists every item.</source>
        <translation>Korrigieren Sie die Dateien. Das Log nennt jeden Eintrag.</translation>
    </message>
    <message>
        <source>The variable&apos;s query: the result has no column &quot;%1&quot;</source>
        <translation>Die Abfrage der Variablen: Das Ergebnis hat keine Spalte „%1“</translation>
    </message>
    <message>
        <source>Query %1: %2: expected %L3, got %L4</source>
        <translation>Abfrage %1: %2: Erwartet wird %L3; erhalten: %L4</translation>
    </message>
    <message>
        <source>a metric such as count or avg</source>
        <translation>eine Metrik wie count oder avg</translation>
    </message>
    <message>
        <source>_term, _count or the id of a metric</source>
        <translation>_term, _count oder die id einer Metrik</translation>
    </message>
    <message>
        <source>a filter with one of = != &lt; &gt; =~ !~</source>
        <translation>ein Filter mit einem von = != &lt; &gt; =~ !~</translation>
    </message>
    <message>
        <source>the name of a query</source>
        <translation>der Name einer Abfrage</translation>
    </message>
    <message>
        <source>%1 needs two numbers</source>
        <translation>%1 braucht zwei Zahlen</translation>
    </message>
    <message>
        <source>%1 needs a number</source>
        <translation>%1 braucht eine Zahl</translation>
    </message>
    <message>
        <source>the name of a query or expression</source>
        <translation>der Name einer Abfrage oder eines Ausdrucks</translation>
    </message>
    <message>
        <source>a formula such as $A &gt; 1</source>
        <translation>eine Formel wie $A &gt; 1</translation>
    </message>
    <message>
        <source>a duration such as 10s</source>
        <translation>eine Dauer wie 10s</translation>
    </message>
    <message>
        <source>expected exactly one condition, got %1</source>
        <translation>erwartet wird genau eine Bedingung; erhalten: %1</translation>
    </message>
    <message>
        <source>expected math, reduce, resample, threshold or classic_conditions</source>
        <translation>erwartet wird math, reduce, resample, threshold oder classic_conditions</translation>
    </message>
    <message>
        <source>SQL expressions are not supported</source>
        <translation>SQL-Ausdrücke werden nicht unterstützt</translation>
    </message>
    <message>
        <source>no expression command type in query: %L1</source>
        <translation>die Abfrage nennt keinen Ausdruckstyp: %L1</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a recognized expression type: %L2</source>
        <translation>„%1“ ist kein bekannter Ausdruckstyp: %L2</translation>
    </message>
    <message>
        <source>%1 series were dropped: no labels on the other side match</source>
        <translation>%1 Serien wurden verworfen: Auf der anderen Seite passen keine Labels</translation>
    </message>
    <message>
        <source>The table would have more than 20,000,000 cells: select fewer series or columns</source>
        <translation>Die Tabelle hätte mehr als 20.000.000 Zellen: Wählen Sie weniger Serien oder Spalten</translation>
    </message>
    <message>
        <source>InfluxDB returned only a part of the result, because of its max-row-limit.</source>
        <translation>InfluxDB hat wegen seines max-row-limit nur einen Teil des Ergebnisses geliefert.</translation>
    </message>
    <message>
        <source>the name of a function</source>
        <translation>der Name einer Funktion</translation>
    </message>
    <message>
        <source>Data source &quot;%1&quot;: the query language SQL is not supported: expected InfluxQL or Flux</source>
        <translation>Datenquelle „%1“: Die Abfragesprache SQL wird nicht unterstützt: Erwartet wird InfluxQL oder Flux</translation>
    </message>
    <message>
        <source>Only the first 5,000 lines are shown.</source>
        <translation>Nur die ersten 5.000 Zeilen werden angezeigt.</translation>
    </message>
    <message>
        <source>The variable&apos;s query: expected type 0 (label names), or type 1 with a label</source>
        <translation>Die Abfrage der Variablen: Erwartet wird type 0 (Namen der Labels) oder type 1 mit einem Label</translation>
    </message>
    <message>
        <source>Min step (interval) &quot;%1&quot; is not applied: expected a duration such as 1m.</source>
        <translation>Der kleinste Schritt (interval) „%1“ wird nicht angewendet: Erwartet wird eine Dauer wie 1m.</translation>
    </message>
    <message>
        <source>connection refused, or no route to the host</source>
        <translation>Verbindung abgelehnt oder keine Route zum Host</translation>
    </message>
    <message>
        <source>TLS: the server does not offer it</source>
        <translation>TLS: Der Server bietet es nicht an</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>Verbindung abgelehnt</translation>
    </message>
    <message>
        <source>unknown host: %L1</source>
        <translation>unbekannter Host: %L1</translation>
    </message>
    <message>
        <source>CSV column &quot;%1&quot; is read as text, since its dates are ambiguous: expected dates such as 2024-05-31</source>
        <translation>Die CSV-Spalte „%1“ wird als Text gelesen, da ihre Datumsangaben mehrdeutig sind: Erwartet wird ein Datum wie 2024-05-31</translation>
    </message>
    <message>
        <source>the first CSV row looks like a title: expected the names of the columns</source>
        <translation>die erste CSV-Zeile sieht wie ein Titel aus: Erwartet werden die Namen der Spalten</translation>
    </message>
    <message>
        <source>the CSV text has a double quote that is never closed</source>
        <translation>der CSV-Text hat ein doppeltes Anführungszeichen, das nicht geschlossen wird</translation>
    </message>
    <message>
        <source>folder &quot;%1&quot; would give more people access to &quot;%2&quot;: restore it to the top level, then move it</source>
        <translation>der Ordner „%1“ gäbe mehr Personen Zugriff auf „%2“: Stellen Sie es auf der obersten Ebene wieder her und verschieben Sie es dann</translation>
    </message>
    <message>
        <source>a public link or library panel of &quot;%1&quot; was not restored: its uid or token is in use</source>
        <translation>ein öffentlicher Link oder ein Bibliothekspanel von „%1“ wurde nicht wiederhergestellt: uid oder Token ist vergeben</translation>
    </message>
    <message>
        <source>member of the organisation</source>
        <translation>Mitglied der Organisation</translation>
    </message>
    <message>
        <source>the mail server requires [smtp] user and password, or encryption</source>
        <translation>der Mailserver verlangt [smtp] user und password oder Verschlüsselung</translation>
    </message>
    <message>
        <source>the mail server refused the message</source>
        <translation>der Mailserver hat die Nachricht abgelehnt</translation>
    </message>
    <message>
        <source>the mail server does not take the message now</source>
        <translation>der Mailserver nimmt die Nachricht gerade nicht an</translation>
    </message>
    <message>
        <source>the mail server does not accept [smtp] user and password</source>
        <translation>der Mailserver nimmt [smtp] user und password nicht an</translation>
    </message>
    <message>
        <source>no supported authentication mechanism</source>
        <translation>kein unterstütztes Anmeldeverfahren</translation>
    </message>
    <message>
        <source>unknown host</source>
        <translation>unbekannter Host</translation>
    </message>
    <message>
        <source>no encrypted connection to the mail server</source>
        <translation>keine verschlüsselte Verbindung zum Mailserver</translation>
    </message>
    <message>
        <source>expected a URL that begins with http://, https:// or socks5://</source>
        <translation>erwartet wird eine URL, die mit http://, https:// oder socks5:// beginnt</translation>
    </message>
    <message>
        <source>regular expression: %L1</source>
        <translation>regulärer Ausdruck: %L1</translation>
    </message>
    <message>
        <source>the end of the text</source>
        <translation>das Ende des Textes</translation>
    </message>
    <message>
        <source>a comma or %1</source>
        <translation>ein Komma oder %1</translation>
    </message>
    <message>
        <source>a field name in double quotes</source>
        <translation>ein Feldname in doppelten Anführungszeichen</translation>
    </message>
    <message>
        <source>a colon</source>
        <translation>ein Doppelpunkt</translation>
    </message>
    <message>
        <source>a digit</source>
        <translation>eine Ziffer</translation>
    </message>
    <message>
        <source>a number below 1.8e308</source>
        <translation>eine Zahl unter 1.8e308</translation>
    </message>
    <message>
        <source>a closing double quote, or an escaped control character</source>
        <translation>ein schließendes doppeltes Anführungszeichen oder ein maskiertes Steuerzeichen</translation>
    </message>
    <message>
        <source>a valid escape sequence</source>
        <translation>eine gültige Escape-Sequenz</translation>
    </message>
    <message>
        <source>text in UTF-8</source>
        <translation>Text in UTF-8</translation>
    </message>
    <message>
        <source>line %1, column %2: expected %L3</source>
        <translation>Zeile %1, Spalte %2: Erwartet wird %L3</translation>
    </message>
    <message>
        <source>More than %1 MiB of memory are needed ([memory] request_limit_mb): use less data</source>
        <translation>Es werden mehr als %1 MiB Speicher benötigt ([memory] request_limit_mb): Verwenden Sie weniger Daten</translation>
    </message>
    <message>
        <source>The node has no memory left for this at present ([memory] node_limit_mb): try again</source>
        <translation>Der Knoten hat dafür gerade keinen Speicher frei ([memory] node_limit_mb): Versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>the regular expression &quot;%1&quot; exceeds the matching limit: simplify it</source>
        <translation>der reguläre Ausdruck „%1“ überschreitet den erlaubten Suchaufwand: Vereinfachen Sie ihn</translation>
    </message>
    <message>
        <source>expected a time zone such as Europe/Berlin or UTC, got &quot;%1&quot;</source>
        <translation>erwartet wird eine Zeitzone wie Europe/Berlin oder UTC; erhalten: „%1“</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected a calculation such as last, mean or max</source>
        <translation>%1 ist „%2“; erwartet wird eine Berechnung wie last, mean oder max</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected one of %3</source>
        <translation>%1 ist „%2“; erwartet wird eines von %3</translation>
    </message>
    <message>
        <source>the joined strings would be longer than 64 MiB</source>
        <translation>die verbundenen Zeichenketten wären länger als 64 MiB</translation>
    </message>
    <message>
        <source>window.windowSize is %1, expected a number above 0</source>
        <translation>window.windowSize ist %1; erwartet wird eine Zahl über 0</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, expected a number</source>
        <translation>%1 ist „%2“; erwartet wird eine Zahl</translation>
    </message>
    <message>
        <source>no series has the label %1</source>
        <translation>keine Serie hat das Label %1</translation>
    </message>
    <message>
        <source>too many rows are equal in the fields that all frames have</source>
        <translation>zu viele Zeilen sind in den Feldern gleich, die alle Frames haben</translation>
    </message>
    <message>
        <source>An option is ignored: %L1.</source>
        <translation>Eine Option wird ignoriert: %L1.</translation>
    </message>
    <message>
        <source>The series cannot be joined: %L1</source>
        <translation>Die Serien können nicht verbunden werden: %L1</translation>
    </message>
    <message>
        <source>The first %1 series are shown.</source>
        <translation>Die ersten %1 Serien werden angezeigt.</translation>
    </message>
    <message>
        <source>The values cannot be counted: %L1</source>
        <translation>Die Werte können nicht gezählt werden: %L1</translation>
    </message>
    <message>
        <source>contact point %1: %L2</source>
        <translation>Kontaktpunkt %1: %L2</translation>
    </message>
    <message>
        <source>alert rule &quot;%1&quot; was not restored: %L2</source>
        <translation>die Alarmregel „%1“ wurde nicht wiederhergestellt: %L2</translation>
    </message>
    <message>
        <source>No notification could be created: %L1</source>
        <translation>Es konnte keine Benachrichtigung erstellt werden: %L1</translation>
    </message>
    <message>
        <source>the template of the URL failed: %L1</source>
        <translation>die Vorlage der URL ist fehlgeschlagen: %L1</translation>
    </message>
    <message>
        <source>Items of the provisioning files were not applied (%1): %L2</source>
        <translation>Einträge der Provisionierungsdateien wurden nicht angewendet (%1): %L2</translation>
    </message>
    <message>
        <source>OAuth2 CA certificate</source>
        <translation>OAuth2-CA-Zertifikat</translation>
    </message>
    <message>
        <source>OAuth2 parameters</source>
        <translation>OAuth2-Parameter</translation>
    </message>
    <message>
        <source>OAuth2 scopes</source>
        <translation>OAuth2-Scopes</translation>
    </message>
    <message>
        <source>%L1 via proxy %2:%3</source>
        <translation>%L1 über den Proxy %2:%3</translation>
    </message>
    <message>
        <source>unknown host of the proxy</source>
        <translation>unbekannter Host des Proxys</translation>
    </message>
    <message>
        <source>no field is named &quot;%1&quot;</source>
        <translation>kein Feld heißt „%1“</translation>
    </message>
    <message>
        <source>The annotations &quot;%1&quot; could not be loaded: %L2</source>
        <translation>Die Annotationen „%1“ konnten nicht geladen werden: %L2</translation>
    </message>
    <message>
        <source>Some annotations could not be loaded.</source>
        <translation>Einige Annotationen konnten nicht geladen werden.</translation>
    </message>
</context>
<context>
    <name>SettingOrigin</name>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Command line</source>
        <translation>Befehlszeile</translation>
    </message>
    <message>
        <source>Variable %1</source>
        <translation>Variable %1</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
</context>
<context>
    <name>SettingRows</name>
    <message>
        <source>Differs. %1</source>
        <translation>Weicht ab. %1</translation>
    </message>
    <message>
        <source>Section</source>
        <translation>Abschnitt</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>Herkunft</translation>
    </message>
    <message>
        <source>Other nodes</source>
        <translation>Andere Knoten</translation>
    </message>
</context>
<context>
    <name>SignIn</name>
    <message>
        <source>Too many failed tries. Wait some minutes, then sign in again.</source>
        <translation>Zu viele Fehlversuche. Warten Sie einige Minuten und melden Sie sich dann erneut an.</translation>
    </message>
    <message>
        <source>%1 cannot check who you are now. It is asked again.</source>
        <translation>%1 kann Ihre Identität gerade nicht prüfen. Es wird erneut gefragt.</translation>
    </message>
    <message>
        <source>User or password is wrong.</source>
        <translation>Benutzername oder Passwort ist falsch.</translation>
    </message>
    <message>
        <source>The token is not known, or has expired.</source>
        <translation>Das Token ist unbekannt oder abgelaufen.</translation>
    </message>
    <message>
        <source>The code was used before, or has expired. Make a new one.</source>
        <translation>Der Code wurde schon verwendet oder ist abgelaufen. Erzeugen Sie einen neuen.</translation>
    </message>
    <message>
        <source>%1 answered in a way that this program does not know.</source>
        <translation>%1 hat auf eine Art geantwortet, die dieses Programm nicht kennt.</translation>
    </message>
</context>
<context>
    <name>SourceKinds</name>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>Timeout in Sekunden</translation>
    </message>
    <message>
        <source>Basic authentication</source>
        <translation>Basic-Authentifizierung</translation>
    </message>
    <message>
        <source>Its user</source>
        <translation>Benutzer dafür</translation>
    </message>
    <message>
        <source>Its password</source>
        <translation>Passwort dafür</translation>
    </message>
    <message>
        <source>Name of a header</source>
        <translation>Name eines Headers</translation>
    </message>
    <message>
        <source>Value of the header</source>
        <translation>Wert des Headers</translation>
    </message>
    <message>
        <source>Trust any certificate</source>
        <translation>Jedem Zertifikat vertrauen</translation>
    </message>
    <message>
        <source>Least step</source>
        <translation>Kleinster Schritt</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Query language</source>
        <translation>Abfragesprache</translation>
    </message>
    <message>
        <source>Organisation</source>
        <translation>Organisation</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Indices</source>
        <translation>Indizes</translation>
    </message>
    <message>
        <source>Field of the time</source>
        <translation>Feld für die Zeit</translation>
    </message>
    <message>
        <source>TLS mode</source>
        <translation>TLS-Modus</translation>
    </message>
</context>
<context>
    <name>TemplateForm</name>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>With a sample alert</source>
        <translation>Mit einem Beispielalarm</translation>
    </message>
</context>
<context>
    <name>Texts</name>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 d %2 h</translation>
    </message>
</context>
<context>
    <name>TimingForm</name>
    <message>
        <source>Times of day</source>
        <translation>Uhrzeiten</translation>
    </message>
    <message>
        <source>Any; or such as %1</source>
        <translation>Beliebig; oder etwa %1</translation>
    </message>
    <message>
        <source>Period %1</source>
        <translation>Zeitraum %1</translation>
    </message>
    <message>
        <source>Days of the week</source>
        <translation>Wochentage</translation>
    </message>
    <message>
        <source>Days of the month</source>
        <translation>Tage des Monats</translation>
    </message>
    <message>
        <source>Months</source>
        <translation>Monate</translation>
    </message>
    <message>
        <source>Years</source>
        <translation>Jahre</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message>
        <source>UTC; or such as %1</source>
        <translation>UTC; oder etwa %1</translation>
    </message>
    <message>
        <source>Remove period %1</source>
        <translation>Zeitraum %1 entfernen</translation>
    </message>
    <message>
        <source>A timing holds during each of its periods. A period holds while all its fields do; an empty one always.</source>
        <translation>Ein Zeitplan gilt in jedem seiner Zeiträume. Ein Zeitraum gilt, solange alle seine Felder zutreffen; ein leerer immer.</translation>
    </message>
    <message>
        <source>Add period</source>
        <translation>Periode hinzufügen</translation>
    </message>
</context>
<context>
    <name>Unit</name>
    <message>
        <source>Misc</source>
        <translation>Sonstige</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Short</source>
        <translation>Kurz</translation>
    </message>
    <message>
        <source>Short, SI prefixes</source>
        <translation>Kurz, SI-Präfixe</translation>
    </message>
    <message>
        <source>Percent (0–100)</source>
        <translation>Prozent (0–100)</translation>
    </message>
    <message>
        <source>Percent (0.0–1.0)</source>
        <translation>Prozent (0.0–1.0)</translation>
    </message>
    <message>
        <source>Humidity (%H)</source>
        <translation>Luftfeuchte (%H)</translation>
    </message>
    <message>
        <source>Decibel</source>
        <translation>Dezibel</translation>
    </message>
    <message>
        <source>Candela (cd)</source>
        <translation>Candela (cd)</translation>
    </message>
    <message>
        <source>Hexadecimal (0x)</source>
        <translation>Hexadezimal (0x)</translation>
    </message>
    <message>
        <source>Hexadecimal</source>
        <translation>Hexadezimal</translation>
    </message>
    <message>
        <source>Scientific</source>
        <translation>Wissenschaftlich</translation>
    </message>
    <message>
        <source>Grouped thousands</source>
        <translation>Mit Tausendertrennung</translation>
    </message>
    <message>
        <source>Pixels</source>
        <translation>Pixel</translation>
    </message>
    <message>
        <source>Acceleration</source>
        <translation>Beschleunigung</translation>
    </message>
    <message>
        <source>Metres/second²</source>
        <translation>Meter/Sekunde²</translation>
    </message>
    <message>
        <source>Feet/second²</source>
        <translation>Fuß/Sekunde²</translation>
    </message>
    <message>
        <source>G</source>
        <translation>G</translation>
    </message>
    <message>
        <source>Angle</source>
        <translation>Winkel</translation>
    </message>
    <message>
        <source>Degrees (°)</source>
        <translation>Grad (°)</translation>
    </message>
    <message>
        <source>Radians</source>
        <translation>Radiant</translation>
    </message>
    <message>
        <source>Gradian</source>
        <translation>Gon</translation>
    </message>
    <message>
        <source>Minutes of arc</source>
        <translation>Bogenminuten</translation>
    </message>
    <message>
        <source>Seconds of arc</source>
        <translation>Bogensekunden</translation>
    </message>
    <message>
        <source>Area</source>
        <translation>Fläche</translation>
    </message>
    <message>
        <source>Square metres (m²)</source>
        <translation>Quadratmeter (m²)</translation>
    </message>
    <message>
        <source>Square feet (ft²)</source>
        <translation>Quadratfuß (ft²)</translation>
    </message>
    <message>
        <source>Square miles (mi²)</source>
        <translation>Quadratmeilen (mi²)</translation>
    </message>
    <message>
        <source>Acres (ac)</source>
        <translation>Acres (ac)</translation>
    </message>
    <message>
        <source>Hectares (ha)</source>
        <translation>Hektar (ha)</translation>
    </message>
    <message>
        <source>Computation</source>
        <translation>Rechenleistung</translation>
    </message>
    <message>
        <source>FLOP/s</source>
        <translation>FLOP/s</translation>
    </message>
    <message>
        <source>MFLOP/s</source>
        <translation>MFLOP/s</translation>
    </message>
    <message>
        <source>GFLOP/s</source>
        <translation>GFLOP/s</translation>
    </message>
    <message>
        <source>TFLOP/s</source>
        <translation>TFLOP/s</translation>
    </message>
    <message>
        <source>PFLOP/s</source>
        <translation>PFLOP/s</translation>
    </message>
    <message>
        <source>EFLOP/s</source>
        <translation>EFLOP/s</translation>
    </message>
    <message>
        <source>ZFLOP/s</source>
        <translation>ZFLOP/s</translation>
    </message>
    <message>
        <source>YFLOP/s</source>
        <translation>YFLOP/s</translation>
    </message>
    <message>
        <source>Concentration</source>
        <translation>Konzentration</translation>
    </message>
    <message>
        <source>Parts per million (ppm)</source>
        <translation>Teile pro Million (ppm)</translation>
    </message>
    <message>
        <source>Parts per billion (ppb)</source>
        <translation>Teile pro Milliarde (ppb)</translation>
    </message>
    <message>
        <source>Nanogram/cubic metre (ng/m³)</source>
        <translation>Nanogramm/Kubikmeter (ng/m³)</translation>
    </message>
    <message>
        <source>Nanogram/normal cubic metre (ng/Nm³)</source>
        <translation>Nanogramm/Normkubikmeter (ng/Nm³)</translation>
    </message>
    <message>
        <source>Microgram/cubic metre (μg/m³)</source>
        <translation>Mikrogramm/Kubikmeter (μg/m³)</translation>
    </message>
    <message>
        <source>Microgram/normal cubic metre (μg/Nm³)</source>
        <translation>Mikrogramm/Normkubikmeter (μg/Nm³)</translation>
    </message>
    <message>
        <source>Milligram/cubic metre (mg/m³)</source>
        <translation>Milligramm/Kubikmeter (mg/m³)</translation>
    </message>
    <message>
        <source>Milligram/normal cubic metre (mg/Nm³)</source>
        <translation>Milligramm/Normkubikmeter (mg/Nm³)</translation>
    </message>
    <message>
        <source>Gram/cubic metre (g/m³)</source>
        <translation>Gramm/Kubikmeter (g/m³)</translation>
    </message>
    <message>
        <source>Gram/normal cubic metre (g/Nm³)</source>
        <translation>Gramm/Normkubikmeter (g/Nm³)</translation>
    </message>
    <message>
        <source>Milligram/decilitre (mg/dL)</source>
        <translation>Milligramm/Deziliter (mg/dL)</translation>
    </message>
    <message>
        <source>Millimole/litre (mmol/L)</source>
        <translation>Millimol/Liter (mmol/L)</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>Währung</translation>
    </message>
    <message>
        <source>Dollar ($)</source>
        <translation>Dollar ($)</translation>
    </message>
    <message>
        <source>Pound (£)</source>
        <translation>Pfund (£)</translation>
    </message>
    <message>
        <source>Euro (€)</source>
        <translation>Euro (€)</translation>
    </message>
    <message>
        <source>Yen (¥)</source>
        <translation>Yen (¥)</translation>
    </message>
    <message>
        <source>Rouble (₽)</source>
        <translation>Rubel (₽)</translation>
    </message>
    <message>
        <source>Hryvnia (₴)</source>
        <translation>Hrywnja (₴)</translation>
    </message>
    <message>
        <source>Real (R$)</source>
        <translation>Real (R$)</translation>
    </message>
    <message>
        <source>Danish krone (kr)</source>
        <translation>Dänische Krone (kr)</translation>
    </message>
    <message>
        <source>Icelandic króna (kr)</source>
        <translation>Isländische Krone (kr)</translation>
    </message>
    <message>
        <source>Norwegian krone (kr)</source>
        <translation>Norwegische Krone (kr)</translation>
    </message>
    <message>
        <source>Swedish krona (kr)</source>
        <translation>Schwedische Krone (kr)</translation>
    </message>
    <message>
        <source>Czech koruna (czk)</source>
        <translation>Tschechische Krone (czk)</translation>
    </message>
    <message>
        <source>Swiss franc (CHF)</source>
        <translation>Schweizer Franken (CHF)</translation>
    </message>
    <message>
        <source>Polish złoty (PLN)</source>
        <translation>Polnischer Złoty (PLN)</translation>
    </message>
    <message>
        <source>Bitcoin (฿)</source>
        <translation>Bitcoin (฿)</translation>
    </message>
    <message>
        <source>Milli-bitcoin (mBTC)</source>
        <translation>Millibitcoin (mBTC)</translation>
    </message>
    <message>
        <source>Micro-bitcoin (μBTC)</source>
        <translation>Mikrobitcoin (μBTC)</translation>
    </message>
    <message>
        <source>South African rand (R)</source>
        <translation>Südafrikanischer Rand (R)</translation>
    </message>
    <message>
        <source>Indian rupee (₹)</source>
        <translation>Indische Rupie (₹)</translation>
    </message>
    <message>
        <source>South Korean won (₩)</source>
        <translation>Südkoreanischer Won (₩)</translation>
    </message>
    <message>
        <source>Indonesian rupiah (Rp)</source>
        <translation>Indonesische Rupiah (Rp)</translation>
    </message>
    <message>
        <source>Philippine peso (PHP)</source>
        <translation>Philippinischer Peso (PHP)</translation>
    </message>
    <message>
        <source>Vietnamese đồng (đ)</source>
        <translation>Vietnamesischer Đồng (đ)</translation>
    </message>
    <message>
        <source>Turkish lira (₺)</source>
        <translation>Türkische Lira (₺)</translation>
    </message>
    <message>
        <source>Malaysian ringgit (RM)</source>
        <translation>Malaysischer Ringgit (RM)</translation>
    </message>
    <message>
        <source>CFP franc (XPF)</source>
        <translation>CFP-Franc (XPF)</translation>
    </message>
    <message>
        <source>Bulgarian lev (BGN)</source>
        <translation>Bulgarischer Lew (BGN)</translation>
    </message>
    <message>
        <source>Guaraní (₲)</source>
        <translation>Guaraní (₲)</translation>
    </message>
    <message>
        <source>Uruguayan peso (UYU)</source>
        <translation>Uruguayischer Peso (UYU)</translation>
    </message>
    <message>
        <source>New shekel (₪)</source>
        <translation>Neuer Schekel (₪)</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Daten</translation>
    </message>
    <message>
        <source>Bytes (IEC)</source>
        <translation>Byte (IEC)</translation>
    </message>
    <message>
        <source>Bytes (SI)</source>
        <translation>Byte (SI)</translation>
    </message>
    <message>
        <source>Bits (IEC)</source>
        <translation>Bit (IEC)</translation>
    </message>
    <message>
        <source>Bits (SI)</source>
        <translation>Bit (SI)</translation>
    </message>
    <message>
        <source>Kibibytes</source>
        <translation>Kibibyte</translation>
    </message>
    <message>
        <source>Kilobytes</source>
        <translation>Kilobyte</translation>
    </message>
    <message>
        <source>Mebibytes</source>
        <translation>Mebibyte</translation>
    </message>
    <message>
        <source>Megabytes</source>
        <translation>Megabyte</translation>
    </message>
    <message>
        <source>Gibibytes</source>
        <translation>Gibibyte</translation>
    </message>
    <message>
        <source>Gigabytes</source>
        <translation>Gigabyte</translation>
    </message>
    <message>
        <source>Tebibytes</source>
        <translation>Tebibyte</translation>
    </message>
    <message>
        <source>Terabytes</source>
        <translation>Terabyte</translation>
    </message>
    <message>
        <source>Pebibytes</source>
        <translation>Pebibyte</translation>
    </message>
    <message>
        <source>Petabytes</source>
        <translation>Petabyte</translation>
    </message>
    <message>
        <source>Data rate</source>
        <translation>Datenrate</translation>
    </message>
    <message>
        <source>Packets/s</source>
        <translation>Pakete/s</translation>
    </message>
    <message>
        <source>Bytes/s (IEC)</source>
        <translation>Byte/s (IEC)</translation>
    </message>
    <message>
        <source>Bytes/s (SI)</source>
        <translation>Byte/s (SI)</translation>
    </message>
    <message>
        <source>Bits/s (IEC)</source>
        <translation>Bit/s (IEC)</translation>
    </message>
    <message>
        <source>Bits/s (SI)</source>
        <translation>Bit/s (SI)</translation>
    </message>
    <message>
        <source>Kibibytes/s</source>
        <translation>Kibibyte/s</translation>
    </message>
    <message>
        <source>Kibibits/s</source>
        <translation>Kibibit/s</translation>
    </message>
    <message>
        <source>Kilobytes/s</source>
        <translation>Kilobyte/s</translation>
    </message>
    <message>
        <source>Kilobits/s</source>
        <translation>Kilobit/s</translation>
    </message>
    <message>
        <source>Mebibytes/s</source>
        <translation>Mebibyte/s</translation>
    </message>
    <message>
        <source>Mebibits/s</source>
        <translation>Mebibit/s</translation>
    </message>
    <message>
        <source>Megabytes/s</source>
        <translation>Megabyte/s</translation>
    </message>
    <message>
        <source>Megabits/s</source>
        <translation>Megabit/s</translation>
    </message>
    <message>
        <source>Gibibytes/s</source>
        <translation>Gibibyte/s</translation>
    </message>
    <message>
        <source>Gibibits/s</source>
        <translation>Gibibit/s</translation>
    </message>
    <message>
        <source>Gigabytes/s</source>
        <translation>Gigabyte/s</translation>
    </message>
    <message>
        <source>Gigabits/s</source>
        <translation>Gigabit/s</translation>
    </message>
    <message>
        <source>Tebibytes/s</source>
        <translation>Tebibyte/s</translation>
    </message>
    <message>
        <source>Tebibits/s</source>
        <translation>Tebibit/s</translation>
    </message>
    <message>
        <source>Terabytes/s</source>
        <translation>Terabyte/s</translation>
    </message>
    <message>
        <source>Terabits/s</source>
        <translation>Terabit/s</translation>
    </message>
    <message>
        <source>Pebibytes/s</source>
        <translation>Pebibyte/s</translation>
    </message>
    <message>
        <source>Pebibits/s</source>
        <translation>Pebibit/s</translation>
    </message>
    <message>
        <source>Petabytes/s</source>
        <translation>Petabyte/s</translation>
    </message>
    <message>
        <source>Petabits/s</source>
        <translation>Petabit/s</translation>
    </message>
    <message>
        <source>Date and time</source>
        <translation>Datum und Uhrzeit</translation>
    </message>
    <message>
        <source>ISO</source>
        <translation>ISO</translation>
    </message>
    <message>
        <source>ISO, no date if today</source>
        <translation>ISO, heute ohne Datum</translation>
    </message>
    <message>
        <source>US</source>
        <translation>USA</translation>
    </message>
    <message>
        <source>US, no date if today</source>
        <translation>USA, heute ohne Datum</translation>
    </message>
    <message>
        <source>Local</source>
        <translation>Lokal</translation>
    </message>
    <message>
        <source>Local, no date if today</source>
        <translation>Lokal, heute ohne Datum</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>From now</source>
        <translation>Relativ zu jetzt</translation>
    </message>
    <message>
        <source>Energy</source>
        <translation>Energie</translation>
    </message>
    <message>
        <source>Watt (W)</source>
        <translation>Watt (W)</translation>
    </message>
    <message>
        <source>Kilowatt (kW)</source>
        <translation>Kilowatt (kW)</translation>
    </message>
    <message>
        <source>Megawatt (MW)</source>
        <translation>Megawatt (MW)</translation>
    </message>
    <message>
        <source>Gigawatt (GW)</source>
        <translation>Gigawatt (GW)</translation>
    </message>
    <message>
        <source>Milliwatt (mW)</source>
        <translation>Milliwatt (mW)</translation>
    </message>
    <message>
        <source>Watt/square metre (W/m²)</source>
        <translation>Watt/Quadratmeter (W/m²)</translation>
    </message>
    <message>
        <source>Volt-ampere (VA)</source>
        <translation>Voltampere (VA)</translation>
    </message>
    <message>
        <source>Kilovolt-ampere (kVA)</source>
        <translation>Kilovoltampere (kVA)</translation>
    </message>
    <message>
        <source>Volt-ampere reactive (VAr)</source>
        <translation>Voltampere reaktiv (VAr)</translation>
    </message>
    <message>
        <source>Kilovolt-ampere reactive (kVAr)</source>
        <translation>Kilovoltampere reaktiv (kVAr)</translation>
    </message>
    <message>
        <source>Watt-hour (Wh)</source>
        <translation>Wattstunde (Wh)</translation>
    </message>
    <message>
        <source>Watt-hour/kilogram (Wh/kg)</source>
        <translation>Wattstunde/Kilogramm (Wh/kg)</translation>
    </message>
    <message>
        <source>Kilowatt-hour (kWh)</source>
        <translation>Kilowattstunde (kWh)</translation>
    </message>
    <message>
        <source>Kilowatt-minute (kW-Min)</source>
        <translation>Kilowattminute (kW-Min)</translation>
    </message>
    <message>
        <source>Megawatt-hour (MWh)</source>
        <translation>Megawattstunde (MWh)</translation>
    </message>
    <message>
        <source>Ampere-hour (Ah)</source>
        <translation>Amperestunde (Ah)</translation>
    </message>
    <message>
        <source>Kiloampere-hour (kAh)</source>
        <translation>Kiloamperestunde (kAh)</translation>
    </message>
    <message>
        <source>Milliampere-hour (mAh)</source>
        <translation>Milliamperestunde (mAh)</translation>
    </message>
    <message>
        <source>Joule (J)</source>
        <translation>Joule (J)</translation>
    </message>
    <message>
        <source>Electronvolt (eV)</source>
        <translation>Elektronenvolt (eV)</translation>
    </message>
    <message>
        <source>Ampere (A)</source>
        <translation>Ampere (A)</translation>
    </message>
    <message>
        <source>Kiloampere (kA)</source>
        <translation>Kiloampere (kA)</translation>
    </message>
    <message>
        <source>Milliampere (mA)</source>
        <translation>Milliampere (mA)</translation>
    </message>
    <message>
        <source>Volt (V)</source>
        <translation>Volt (V)</translation>
    </message>
    <message>
        <source>Kilovolt (kV)</source>
        <translation>Kilovolt (kV)</translation>
    </message>
    <message>
        <source>Millivolt (mV)</source>
        <translation>Millivolt (mV)</translation>
    </message>
    <message>
        <source>Decibel-milliwatt (dBm)</source>
        <translation>Dezibel-Milliwatt (dBm)</translation>
    </message>
    <message>
        <source>Milliohm (mΩ)</source>
        <translation>Milliohm (mΩ)</translation>
    </message>
    <message>
        <source>Ohm (Ω)</source>
        <translation>Ohm (Ω)</translation>
    </message>
    <message>
        <source>Kilohm (kΩ)</source>
        <translation>Kiloohm (kΩ)</translation>
    </message>
    <message>
        <source>Megohm (MΩ)</source>
        <translation>Megaohm (MΩ)</translation>
    </message>
    <message>
        <source>Farad (F)</source>
        <translation>Farad (F)</translation>
    </message>
    <message>
        <source>Microfarad (µF)</source>
        <translation>Mikrofarad (µF)</translation>
    </message>
    <message>
        <source>Nanofarad (nF)</source>
        <translation>Nanofarad (nF)</translation>
    </message>
    <message>
        <source>Picofarad (pF)</source>
        <translation>Pikofarad (pF)</translation>
    </message>
    <message>
        <source>Femtofarad (fF)</source>
        <translation>Femtofarad (fF)</translation>
    </message>
    <message>
        <source>Henry (H)</source>
        <translation>Henry (H)</translation>
    </message>
    <message>
        <source>Millihenry (mH)</source>
        <translation>Millihenry (mH)</translation>
    </message>
    <message>
        <source>Microhenry (µH)</source>
        <translation>Mikrohenry (µH)</translation>
    </message>
    <message>
        <source>Lumen (Lm)</source>
        <translation>Lumen (Lm)</translation>
    </message>
    <message>
        <source>Flow</source>
        <translation>Durchfluss</translation>
    </message>
    <message>
        <source>Gallons/minute (gpm)</source>
        <translation>Gallonen/Minute (gpm)</translation>
    </message>
    <message>
        <source>Cubic metres/second (cms)</source>
        <translation>Kubikmeter/Sekunde (cms)</translation>
    </message>
    <message>
        <source>Cubic feet/second (cfs)</source>
        <translation>Kubikfuß/Sekunde (cfs)</translation>
    </message>
    <message>
        <source>Cubic feet/minute (cfm)</source>
        <translation>Kubikfuß/Minute (cfm)</translation>
    </message>
    <message>
        <source>Litres/hour</source>
        <translation>Liter/Stunde</translation>
    </message>
    <message>
        <source>Litres/minute (L/min)</source>
        <translation>Liter/Minute (L/min)</translation>
    </message>
    <message>
        <source>Millilitres/minute (mL/min)</source>
        <translation>Milliliter/Minute (mL/min)</translation>
    </message>
    <message>
        <source>Lux (lx)</source>
        <translation>Lux (lx)</translation>
    </message>
    <message>
        <source>Force</source>
        <translation>Kraft</translation>
    </message>
    <message>
        <source>Newton-metres (Nm)</source>
        <translation>Newtonmeter (Nm)</translation>
    </message>
    <message>
        <source>Kilonewton-metres (kNm)</source>
        <translation>Kilonewtonmeter (kNm)</translation>
    </message>
    <message>
        <source>Newtons (N)</source>
        <translation>Newton (N)</translation>
    </message>
    <message>
        <source>Kilonewtons (kN)</source>
        <translation>Kilonewton (kN)</translation>
    </message>
    <message>
        <source>Hash rate</source>
        <translation>Hashrate</translation>
    </message>
    <message>
        <source>Hashes/s</source>
        <translation>Hashes/s</translation>
    </message>
    <message>
        <source>Kilohashes/s</source>
        <translation>Kilohashes/s</translation>
    </message>
    <message>
        <source>Megahashes/s</source>
        <translation>Megahashes/s</translation>
    </message>
    <message>
        <source>Gigahashes/s</source>
        <translation>Gigahashes/s</translation>
    </message>
    <message>
        <source>Terahashes/s</source>
        <translation>Terahashes/s</translation>
    </message>
    <message>
        <source>Petahashes/s</source>
        <translation>Petahashes/s</translation>
    </message>
    <message>
        <source>Exahashes/s</source>
        <translation>Exahashes/s</translation>
    </message>
    <message>
        <source>Mass</source>
        <translation>Masse</translation>
    </message>
    <message>
        <source>Milligram (mg)</source>
        <translation>Milligramm (mg)</translation>
    </message>
    <message>
        <source>Gram (g)</source>
        <translation>Gramm (g)</translation>
    </message>
    <message>
        <source>Pound (lb)</source>
        <translation>Pfund (lb)</translation>
    </message>
    <message>
        <source>Kilogram (kg)</source>
        <translation>Kilogramm (kg)</translation>
    </message>
    <message>
        <source>Tonne (t)</source>
        <translation>Tonne (t)</translation>
    </message>
    <message>
        <source>Length</source>
        <translation>Länge</translation>
    </message>
    <message>
        <source>Millimetre (mm)</source>
        <translation>Millimeter (mm)</translation>
    </message>
    <message>
        <source>Inch (in)</source>
        <translation>Zoll (in)</translation>
    </message>
    <message>
        <source>Foot (ft)</source>
        <translation>Fuß (ft)</translation>
    </message>
    <message>
        <source>Metre (m)</source>
        <translation>Meter (m)</translation>
    </message>
    <message>
        <source>Kilometre (km)</source>
        <translation>Kilometer (km)</translation>
    </message>
    <message>
        <source>Mile (mi)</source>
        <translation>Meile (mi)</translation>
    </message>
    <message>
        <source>Pressure</source>
        <translation>Druck</translation>
    </message>
    <message>
        <source>Millibar</source>
        <translation>Millibar</translation>
    </message>
    <message>
        <source>Bar</source>
        <translation>Bar</translation>
    </message>
    <message>
        <source>Kilobar</source>
        <translation>Kilobar</translation>
    </message>
    <message>
        <source>Pascal</source>
        <translation>Pascal</translation>
    </message>
    <message>
        <source>Hectopascal</source>
        <translation>Hektopascal</translation>
    </message>
    <message>
        <source>Kilopascal</source>
        <translation>Kilopascal</translation>
    </message>
    <message>
        <source>Inch of mercury</source>
        <translation>Zoll Quecksilbersäule</translation>
    </message>
    <message>
        <source>PSI</source>
        <translation>PSI</translation>
    </message>
    <message>
        <source>Radiation</source>
        <translation>Strahlung</translation>
    </message>
    <message>
        <source>Becquerel (Bq)</source>
        <translation>Becquerel (Bq)</translation>
    </message>
    <message>
        <source>Curie (Ci)</source>
        <translation>Curie (Ci)</translation>
    </message>
    <message>
        <source>Gray (Gy)</source>
        <translation>Gray (Gy)</translation>
    </message>
    <message>
        <source>Rad</source>
        <translation>Rad</translation>
    </message>
    <message>
        <source>Sievert (Sv)</source>
        <translation>Sievert (Sv)</translation>
    </message>
    <message>
        <source>Millisievert (mSv)</source>
        <translation>Millisievert (mSv)</translation>
    </message>
    <message>
        <source>Microsievert (µSv)</source>
        <translation>Mikrosievert (µSv)</translation>
    </message>
    <message>
        <source>Rem</source>
        <translation>Rem</translation>
    </message>
    <message>
        <source>Exposure (C/kg)</source>
        <translation>Ionendosis (C/kg)</translation>
    </message>
    <message>
        <source>Roentgen (R)</source>
        <translation>Röntgen (R)</translation>
    </message>
    <message>
        <source>Sievert/hour (Sv/h)</source>
        <translation>Sievert/Stunde (Sv/h)</translation>
    </message>
    <message>
        <source>Millisievert/hour (mSv/h)</source>
        <translation>Millisievert/Stunde (mSv/h)</translation>
    </message>
    <message>
        <source>Microsievert/hour (µSv/h)</source>
        <translation>Mikrosievert/Stunde (µSv/h)</translation>
    </message>
    <message>
        <source>Rotation</source>
        <translation>Drehung</translation>
    </message>
    <message>
        <source>Revolutions/minute (rpm)</source>
        <translation>Umdrehungen/Minute (rpm)</translation>
    </message>
    <message>
        <source>Hertz (Hz)</source>
        <translation>Hertz (Hz)</translation>
    </message>
    <message>
        <source>Kilohertz (kHz)</source>
        <translation>Kilohertz (kHz)</translation>
    </message>
    <message>
        <source>Megahertz (MHz)</source>
        <translation>Megahertz (MHz)</translation>
    </message>
    <message>
        <source>Gigahertz (GHz)</source>
        <translation>Gigahertz (GHz)</translation>
    </message>
    <message>
        <source>Radians/second (rad/s)</source>
        <translation>Radiant/Sekunde (rad/s)</translation>
    </message>
    <message>
        <source>Degrees/second (°/s)</source>
        <translation>Grad/Sekunde (°/s)</translation>
    </message>
    <message>
        <source>Temperature</source>
        <translation>Temperatur</translation>
    </message>
    <message>
        <source>Celsius (°C)</source>
        <translation>Celsius (°C)</translation>
    </message>
    <message>
        <source>Fahrenheit (°F)</source>
        <translation>Fahrenheit (°F)</translation>
    </message>
    <message>
        <source>Kelvin (K)</source>
        <translation>Kelvin (K)</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Hertz (1/s)</source>
        <translation>Hertz (1/s)</translation>
    </message>
    <message>
        <source>Nanoseconds (ns)</source>
        <translation>Nanosekunden (ns)</translation>
    </message>
    <message>
        <source>Microseconds (µs)</source>
        <translation>Mikrosekunden (µs)</translation>
    </message>
    <message>
        <source>Microseconds (us)</source>
        <translation>Mikrosekunden (us)</translation>
    </message>
    <message>
        <source>Milliseconds (ms)</source>
        <translation>Millisekunden (ms)</translation>
    </message>
    <message>
        <source>Seconds (s)</source>
        <translation>Sekunden (s)</translation>
    </message>
    <message>
        <source>Minutes (m)</source>
        <translation>Minuten (m)</translation>
    </message>
    <message>
        <source>Hours (h)</source>
        <translation>Stunden (h)</translation>
    </message>
    <message>
        <source>Days (d)</source>
        <translation>Tage (d)</translation>
    </message>
    <message>
        <source>Duration (ms)</source>
        <translation>Dauer (ms)</translation>
    </message>
    <message>
        <source>Duration (s)</source>
        <translation>Dauer (s)</translation>
    </message>
    <message>
        <source>Duration (hh:mm:ss)</source>
        <translation>Dauer (hh:mm:ss)</translation>
    </message>
    <message>
        <source>Duration (d hh:mm:ss)</source>
        <translation>Dauer (d hh:mm:ss)</translation>
    </message>
    <message>
        <source>Timeticks (s/100)</source>
        <translation>Timeticks (s/100)</translation>
    </message>
    <message>
        <source>Clock (ms)</source>
        <translation>Uhr (ms)</translation>
    </message>
    <message>
        <source>Clock (s)</source>
        <translation>Uhr (s)</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>Counts/s</source>
        <translation>Anzahl/s</translation>
    </message>
    <message>
        <source>Operations/s</source>
        <translation>Operationen/s</translation>
    </message>
    <message>
        <source>Requests/s</source>
        <translation>Anfragen/s</translation>
    </message>
    <message>
        <source>Reads/s</source>
        <translation>Lesevorgänge/s</translation>
    </message>
    <message>
        <source>Writes/s</source>
        <translation>Schreibvorgänge/s</translation>
    </message>
    <message>
        <source>I/O operations/s</source>
        <translation>E/A-Operationen/s</translation>
    </message>
    <message>
        <source>Events/s</source>
        <translation>Ereignisse/s</translation>
    </message>
    <message>
        <source>Messages/s</source>
        <translation>Nachrichten/s</translation>
    </message>
    <message>
        <source>Records/s</source>
        <translation>Datensätze/s</translation>
    </message>
    <message>
        <source>Rows/s</source>
        <translation>Zeilen/s</translation>
    </message>
    <message>
        <source>Counts/min</source>
        <translation>Anzahl/min</translation>
    </message>
    <message>
        <source>Operations/min</source>
        <translation>Operationen/min</translation>
    </message>
    <message>
        <source>Requests/min</source>
        <translation>Anfragen/min</translation>
    </message>
    <message>
        <source>Reads/min</source>
        <translation>Lesevorgänge/min</translation>
    </message>
    <message>
        <source>Writes/min</source>
        <translation>Schreibvorgänge/min</translation>
    </message>
    <message>
        <source>Events/min</source>
        <translation>Ereignisse/min</translation>
    </message>
    <message>
        <source>Messages/min</source>
        <translation>Nachrichten/min</translation>
    </message>
    <message>
        <source>Records/min</source>
        <translation>Datensätze/min</translation>
    </message>
    <message>
        <source>Rows/min</source>
        <translation>Zeilen/min</translation>
    </message>
    <message>
        <source>Velocity</source>
        <translation>Geschwindigkeit</translation>
    </message>
    <message>
        <source>Metres/second (m/s)</source>
        <translation>Meter/Sekunde (m/s)</translation>
    </message>
    <message>
        <source>Kilometres/hour (km/h)</source>
        <translation>Kilometer/Stunde (km/h)</translation>
    </message>
    <message>
        <source>Miles/hour (mph)</source>
        <translation>Meilen/Stunde (mph)</translation>
    </message>
    <message>
        <source>Knot (kn)</source>
        <translation>Knoten (kn)</translation>
    </message>
    <message>
        <source>Volume</source>
        <translation>Volumen</translation>
    </message>
    <message>
        <source>Millilitre (mL)</source>
        <translation>Milliliter (mL)</translation>
    </message>
    <message>
        <source>Litre (L)</source>
        <translation>Liter (L)</translation>
    </message>
    <message>
        <source>Cubic metre</source>
        <translation>Kubikmeter</translation>
    </message>
    <message>
        <source>Normal cubic metre</source>
        <translation>Normkubikmeter</translation>
    </message>
    <message>
        <source>Cubic decimetre</source>
        <translation>Kubikdezimeter</translation>
    </message>
    <message>
        <source>Gallon</source>
        <translation>Gallone</translation>
    </message>
    <message>
        <source>Boolean</source>
        <translation>Wahrheitswert</translation>
    </message>
    <message>
        <source>True / False</source>
        <translation>Wahr / Falsch</translation>
    </message>
    <message>
        <source>Yes / No</source>
        <translation>Ja / Nein</translation>
    </message>
    <message>
        <source>On / Off</source>
        <translation>An / Aus</translation>
    </message>
    <message>
        <source>Centimetre (cm)</source>
        <translation>Zentimeter (cm)</translation>
    </message>
</context>
<context>
    <name>WholeFile</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>%1 kann nicht geschrieben werden: %2</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>%1 is too long, expected at most 1 MiB.</source>
        <translation>%1 ist zu lang, erwartet wird höchstens 1 MiB.</translation>
    </message>
</context>
<context>
    <name>mdash::console::AccessForm</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Wird gespeichert…</translation>
    </message>
</context>
<context>
    <name>mdash::console::AccessPage</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>This long list is read anew each %1, and after your own changes. The status line says how old it is.</source>
        <translation>Diese lange Liste wird alle %1 und nach eigenen Änderungen neu gelesen. Die Statuszeile nennt ihr Alter.</translation>
    </message>
    <message>
        <source>Read it now</source>
        <translation>Jetzt lesen</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>The audit log has no change of it.</source>
        <translation>Das Audit-Log enthält dazu keine Änderung.</translation>
    </message>
    <message>
        <source>Show in the audit log</source>
        <translation>Im Audit-Log zeigen</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleDetail</name>
    <message>
        <source>Instances</source>
        <translation>Instanzen</translation>
    </message>
    <message>
        <source>Each series that the rule finds is listed here.</source>
        <translation>Hier steht jede Reihe, die die Regel findet.</translation>
    </message>
    <message>
        <source>Who was told</source>
        <translation>Wer benachrichtigt wurde</translation>
    </message>
    <message>
        <source>Nothing fires, so there is nothing to tell.</source>
        <translation>Nichts ist ausgelöst, also gibt es nichts zu melden.</translation>
    </message>
    <message>
        <source>YAML</source>
        <translation>YAML</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Choose one rule to see its instances.</source>
        <translation>Wählen Sie eine Regel, um ihre Instanzen zu sehen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleEditor</name>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Definition</source>
        <translation>Definition</translation>
    </message>
    <message>
        <source>Editing version %1 of %2</source>
        <translation>Version %1 von %2 wird bearbeitet</translation>
    </message>
    <message>
        <source>What you changed is not saved.</source>
        <translation>Ihre Änderungen sind nicht gespeichert.</translation>
    </message>
    <message>
        <source>Discard the changes</source>
        <translation>Änderungen verwerfen</translation>
    </message>
    <message>
        <source>Line %1 is no JSON: %2</source>
        <translation>Zeile %1 ist kein JSON: %2</translation>
    </message>
    <message>
        <source>Save the rule %1</source>
        <translation>Regel %1 speichern</translation>
    </message>
    <message>
        <source>%1 saved version %2 at %3. It changed %4.</source>
        <translation>%1 hat Version %2 gespeichert (%3). Sie änderte %4.</translation>
    </message>
    <message>
        <source>Save over it</source>
        <translation>Überschreiben</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleHistory</name>
    <message>
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>All changes</source>
        <translation>Alle Änderungen</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>No instance has changed its state.</source>
        <translation>Keine Instanz hat ihren Zustand geändert.</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleList</name>
    <message>
        <source>Alert rules</source>
        <translation>Alarmregeln</translation>
    </message>
    <message>
        <source>No rule is found. New rules are made in the browser, under Alerting.</source>
        <translation>Keine Regel gefunden. Neue Regeln entstehen im Browser unter Alarmierung.</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRuleSearch</name>
    <message>
        <source>Search titles, groups, folders and labels, such as disk team=db</source>
        <translation>Titel, Gruppen, Ordner und Labels durchsuchen, etwa disk team=db</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Any state</source>
        <translation>Jeder Zustand</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>%1–%2 of %3</source>
        <translation>%1–%2 von %3</translation>
    </message>
    <message>
        <source>Grouping</source>
        <translation>Gruppierung</translation>
    </message>
    <message>
        <source>Not grouped</source>
        <translation>Nicht gruppiert</translation>
    </message>
    <message>
        <source>By folder and group</source>
        <translation>Nach Ordner und Gruppe</translation>
    </message>
    <message>
        <source>By state</source>
        <translation>Nach Zustand</translation>
    </message>
    <message>
        <source>By data source</source>
        <translation>Nach Datenquelle</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertRulesPage</name>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>Alarmierung</translation>
    </message>
    <message>
        <source>Silence…</source>
        <translation>Stummschalten…</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>Open dashboard</source>
        <translation>Dashboard öffnen</translation>
    </message>
    <message>
        <source>Pause %1</source>
        <translation>%1 pausieren</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>%1 fortsetzen</translation>
    </message>
    <message>
        <source>You may not edit the rules of the folder %1.</source>
        <translation>Sie dürfen die Regeln des Ordners %1 nicht bearbeiten.</translation>
    </message>
    <message>
        <source>Firing alerts that will end: %1.</source>
        <translation>Ausgelöste Alarme, die damit enden: %1.</translation>
    </message>
    <message>
        <source>Move to the bin</source>
        <translation>In den Papierkorb legen</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Moved to the bin: %1.</source>
        <translation>In den Papierkorb gelegt: %1.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Restore %1</source>
        <translation>%1 wiederherstellen</translation>
    </message>
    <message>
        <source>Copy labels</source>
        <translation>Labels kopieren</translation>
    </message>
    <message>
        <source>Deleted rules are not evaluated, and stay in the bin for 30 days.</source>
        <translation>Gelöschte Regeln werden nicht ausgewertet und bleiben 30 Tage im Papierkorb.</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>%1 löschen?</translation>
    </message>
    <message>
        <source>New…</source>
        <translation>Neu…</translation>
    </message>
</context>
<context>
    <name>mdash::console::AlertingNotice</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>mdash::console::AllNodesTab</name>
    <message>
        <source>All nodes</source>
        <translation>Alle Knoten</translation>
    </message>
    <message>
        <source>Asked at its own address</source>
        <translation>An eigener Adresse gefragt</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Calls itself</source>
        <translation>Nennt sich</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>Waits for</source>
        <translation>Wartet auf</translation>
    </message>
    <message>
        <source>Events behind by</source>
        <translation>Rückstand der Ereignisse</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Its view of the cluster</source>
        <translation>Seine Sicht auf den Cluster</translation>
    </message>
    <message>
        <source>Sees as ready</source>
        <translation>Sieht als bereit</translation>
    </message>
    <message>
        <source>%1 after %2 ms</source>
        <translation>%1 nach %2 ms</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Nicht bereit</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Erreicht</translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>Refused with status %1</source>
        <translation>Mit Status %1 abgelehnt</translation>
    </message>
</context>
<context>
    <name>mdash::console::AuditFilterForm</name>
    <message>
        <source>&amp;Who</source>
        <translation>&amp;Wer</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>&amp;Kind</source>
        <translation>A&amp;rt</translation>
    </message>
    <message>
        <source>Uid, id or name</source>
        <translation>UID, ID oder Name</translation>
    </message>
    <message>
        <source>Fro&amp;m</source>
        <translation>V&amp;on</translation>
    </message>
    <message>
        <source>&amp;To</source>
        <translation>B&amp;is</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Any result</source>
        <translation>Jedes Ergebnis</translation>
    </message>
    <message>
        <source>Ob&amp;ject</source>
        <translation>Ob&amp;jekt</translation>
    </message>
</context>
<context>
    <name>mdash::console::AuditLogPage</name>
    <message>
        <source>Audit log</source>
        <translation>Audit-Log</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Filter the rows that are shown, such as reason:ticket</source>
        <translation>Angezeigte Zeilen filtern, etwa grund:ticket</translation>
    </message>
    <message>
        <source>No change matches. The fields above match whole values.</source>
        <translation>Keine Änderung passt. Die Felder oben vergleichen ganze Werte.</translation>
    </message>
    <message>
        <source>All changes of this object</source>
        <translation>Alle Änderungen dieses Objekts</translation>
    </message>
    <message>
        <source>Older ones</source>
        <translation>Ältere</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Export the audit log as %1…</source>
        <translation>Audit-Log als %1 exportieren…</translation>
    </message>
    <message>
        <source>Export the audit log</source>
        <translation>Audit-Log exportieren</translation>
    </message>
    <message>
        <source>Before and after</source>
        <translation>Vorher und nachher</translation>
    </message>
    <message>
        <source>Choose a change to see what it did.</source>
        <translation>Wählen Sie eine Änderung, um zu sehen, was sie bewirkt hat.</translation>
    </message>
    <message>
        <source>No value changed, or none is kept for this kind of change.</source>
        <translation>Kein Wert hat sich geändert, oder für diese Art von Änderung wird keiner aufbewahrt.</translation>
    </message>
    <message>
        <source>Export the audit log to %1</source>
        <translation>Audit-Log nach %1 exportieren</translation>
    </message>
</context>
<context>
    <name>mdash::console::Banner</name>
    <message>
        <source>This is production: type %1 to go on.</source>
        <translation>Dies ist die Produktion: Geben Sie %1 ein, um fortzufahren.</translation>
    </message>
    <message>
        <source>The name of what is deleted</source>
        <translation>Der Name dessen, was gelöscht wird</translation>
    </message>
    <message>
        <source>Copy details</source>
        <translation>Details kopieren</translation>
    </message>
</context>
<context>
    <name>mdash::console::BinPane</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Deleted at</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>Was in</source>
        <translation>War in</translation>
    </message>
    <message>
        <source>Bring back…</source>
        <translation>Zurückholen…</translation>
    </message>
    <message>
        <source>Bin</source>
        <translation>Papierkorb</translation>
    </message>
    <message>
        <source>Close the bin</source>
        <translation>Papierkorb schließen</translation>
    </message>
    <message>
        <source>Filter the bin</source>
        <translation>Papierkorb filtern</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>Wird geladen</translation>
    </message>
    <message>
        <source>Deleted dashboards and folders stay here for 30 days.</source>
        <translation>Gelöschte Dashboards und Ordner bleiben 30 Tage hier.</translation>
    </message>
    <message>
        <source>Top level</source>
        <translation>Oberste Ebene</translation>
    </message>
    <message>
        <source>Bring back %1?</source>
        <translation>%1 zurückholen?</translation>
    </message>
    <message>
        <source>Bring back</source>
        <translation>Zurückholen</translation>
    </message>
    <message>
        <source>%1 is not in the bin.</source>
        <translation>%1 ist nicht im Papierkorb.</translation>
    </message>
    <message>
        <source>Permissions, versions, annotations and stars are restored too.</source>
        <translation>Berechtigungen, Versionen, Annotationen und Favoriten werden mit wiederhergestellt.</translation>
    </message>
    <message>
        <source>Public links that come back: %1.</source>
        <translation>Öffentliche Links, die zurückkommen: %1.</translation>
    </message>
    <message>
        <source>Alert rules that come back: %1.</source>
        <translation>Alarmregeln, die zurückkommen: %1.</translation>
    </message>
</context>
<context>
    <name>mdash::console::BrowserSignIn</name>
    <message>
        <source>No answer came from the browser. Try again; nodes of older releases have no such page.</source>
        <translation>Vom Browser kam keine Antwort. Versuchen Sie es erneut; Knoten älterer Versionen haben diese Seite nicht.</translation>
    </message>
    <message>
        <source>No port of this machine is free for the browser&apos;s answer: %1</source>
        <translation>Kein Port dieses Rechners ist für die Antwort des Browsers frei: %1</translation>
    </message>
    <message>
        <source>The console does not wait for this answer. Begin again there.</source>
        <translation>Die Konsole wartet nicht auf diese Antwort. Beginnen Sie dort neu.</translation>
    </message>
    <message>
        <source>The console has your answer. You can close this page.</source>
        <translation>Die Konsole hat Ihre Antwort. Sie können diese Seite schließen.</translation>
    </message>
    <message>
        <source>Signing in was refused in the browser.</source>
        <translation>Die Anmeldung wurde im Browser abgelehnt.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ChangePlan</name>
    <message>
        <source>Concerns</source>
        <translation>Betrifft</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Apply %1 changes</source>
        <translation>%1 Änderungen ausführen</translation>
    </message>
    <message>
        <source>What depends on it is not known: %1</source>
        <translation>Was davon abhängt, ist nicht bekannt: %1</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Geplant</translation>
    </message>
    <message>
        <source>Waits</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>%1: %2. %3</source>
        <translation>%1: %2. %3</translation>
    </message>
    <message>
        <source>Further deletions in the plan: %1.</source>
        <translation>Weitere Löschungen im Plan: %1.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Chart</name>
    <message>
        <source>Lines</source>
        <translation>Linien</translation>
    </message>
    <message>
        <source>Save the chart</source>
        <translation>Diagramm speichern</translation>
    </message>
    <message>
        <source>Reset zoom</source>
        <translation>Zoom zurücksetzen</translation>
    </message>
    <message>
        <source>Show as a table</source>
        <translation>Als Tabelle zeigen</translation>
    </message>
    <message>
        <source>Save as %1…</source>
        <translation>Als %1 speichern…</translation>
    </message>
    <message>
        <source>Chart from %1 to %2.</source>
        <translation>Diagramm von %1 bis %2.</translation>
    </message>
    <message>
        <source>%1: lowest %2, highest %3, last %4.</source>
        <translation>%1: Minimum %2, Maximum %3, zuletzt %4.</translation>
    </message>
    <message>
        <source>Further lines: %1.</source>
        <translation>Weitere Linien: %1.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ChartCursor</name>
    <message>
        <source>Values of the chart</source>
        <translation>Werte des Diagramms</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClientLog</name>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Looking for a node.</source>
        <translation>Ein Knoten wird gesucht.</translation>
    </message>
    <message>
        <source>Unknown certificate.</source>
        <translation>Unbekanntes Zertifikat.</translation>
    </message>
    <message>
        <source>Not signed in.</source>
        <translation>Nicht angemeldet.</translation>
    </message>
    <message>
        <source>Connected to %1.</source>
        <translation>Verbunden mit %1.</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Anfrage</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterBar</name>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
    <message>
        <source>Which node answers</source>
        <translation>Welcher Knoten antwortet</translation>
    </message>
    <message>
        <source>Any node that is ready</source>
        <translation>Jeder Knoten, der bereit ist</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Nur %1</translation>
    </message>
    <message>
        <source>No node</source>
        <translation>Kein Knoten</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>Nur lesen</translation>
    </message>
    <message>
        <source>Close writing</source>
        <translation>Schreiben sperren</translation>
    </message>
    <message>
        <source>Open writing…</source>
        <translation>Schreiben freigeben…</translation>
    </message>
    <message>
        <source>How often the page asks</source>
        <translation>Wie oft die Seite nachfragt</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Search or run…   %1</source>
        <translation>Suchen oder ausführen…   %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterClient</name>
    <message>
        <source>%1 answered with status %2.</source>
        <translation>%1 hat mit dem Status %2 geantwortet.</translation>
    </message>
    <message>
        <source>Another cluster was opened.</source>
        <translation>Ein anderer Cluster wurde geöffnet.</translation>
    </message>
    <message>
        <source>%1 is not ready, and no other node is.</source>
        <translation>%1 ist nicht bereit, und auch kein anderer Knoten.</translation>
    </message>
    <message>
        <source>The session has ended. Sign in again; what you typed stays.</source>
        <translation>Die Sitzung ist beendet. Melden Sie sich erneut an; Ihre Eingaben bleiben erhalten.</translation>
    </message>
    <message>
        <source>Sign in first.</source>
        <translation>Melden Sie sich zuerst an.</translation>
    </message>
    <message>
        <source>Nobody knows whether it was done: look before you try again.</source>
        <translation>Es ist unklar, ob es ausgeführt wurde: Sehen Sie nach, bevor Sie es erneut versuchen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterMap</name>
    <message>
        <source>%1, you are here</source>
        <translation>%1, Sie sind hier</translation>
    </message>
    <message>
        <source>answers in %1 ms</source>
        <translation>antwortet in %1 ms</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterNews</name>
    <message>
        <source>%1 runs %2, and this program is %3. What one of them does not know is left out.</source>
        <translation>Auf %1 läuft %2, dieses Programm ist %3. Was eines von beiden nicht kennt, wird ausgelassen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClusterSummary</name>
    <message>
        <source>No rules</source>
        <translation>Keine Regeln</translation>
    </message>
    <message>
        <source>%1 firing, %2 pending, %3 failing, %4 normal</source>
        <translation>%1 ausgelöst, %2 ausstehend, %3 gestört, %4 normal</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>Lizenz</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>Nicht bekannt</translation>
    </message>
</context>
<context>
    <name>mdash::console::ClustersWindow</name>
    <message>
        <source>Clusters – Metrics Dashboard Console</source>
        <translation>Cluster – Metrics Dashboard Console</translation>
    </message>
    <message>
        <source>Clusters</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Your clusters will be listed here. Name one at the right, or import a file of profiles.</source>
        <translation>Hier werden Ihre Cluster aufgeführt. Tragen Sie rechts einen ein, oder importieren Sie eine Datei mit Profilen.</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message>
        <source>Re&amp;move…</source>
        <translation>Ent&amp;fernen…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importieren…</translation>
    </message>
    <message>
        <source>Import profiles</source>
        <translation>Profile importieren</translation>
    </message>
    <message>
        <source>Profiles (*.json)</source>
        <translation>Profile (*.json)</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>Export profiles</source>
        <translation>Profile exportieren</translation>
    </message>
    <message>
        <source>Steps of the test</source>
        <translation>Schritte des Tests</translation>
    </message>
    <message>
        <source>A test tries name, connection, TLS, signing in, version and role, one after the other.</source>
        <translation>Ein Test prüft nacheinander Name, Verbindung, TLS, Anmeldung, Version und Rolle.</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>&amp;Testen</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Saved.</source>
        <translation>Gespeichert.</translation>
    </message>
    <message>
        <source>A window that is open keeps its settings until you close it.</source>
        <translation>Ein offenes Fenster behält seine Einstellungen, bis Sie es schließen.</translation>
    </message>
    <message>
        <source>Save and &amp;open</source>
        <translation>Speichern un&amp;d öffnen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>This desktop has no tray.</source>
        <translation>Dieser Desktop hat keinen Infobereich.</translation>
    </message>
    <message>
        <source>Clusters are watched while a window is open, and trouble is said here.</source>
        <translation>Cluster werden überwacht, solange ein Fenster offen ist; Störungen werden hier gemeldet.</translation>
    </message>
    <message>
        <source>What you typed here is not saved yet.</source>
        <translation>Ihre Eingaben hier sind noch nicht gespeichert.</translation>
    </message>
    <message>
        <source>Testing…</source>
        <translation>Test läuft…</translation>
    </message>
    <message>
        <source>No step failed.</source>
        <translation>Kein Schritt ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>%1 failed.</source>
        <translation>%1 ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Remove the profile %1? The cluster itself stays as it is.</source>
        <translation>Profil %1 entfernen? Der Cluster selbst bleibt, wie er ist.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Left out, since you have profiles of these names: %1</source>
        <translation>Ausgelassen, da Sie schon Profile mit diesen Namen haben: %1</translation>
    </message>
    <message>
        <source>Imported: %1.</source>
        <translation>Importiert: %1.</translation>
    </message>
    <message>
        <source>Exported.</source>
        <translation>Exportiert.</translation>
    </message>
    <message>
        <source>%1 holds no password, token or key.</source>
        <translation>%1 enthält weder Passwort noch Token oder Schlüssel.</translation>
    </message>
</context>
<context>
    <name>mdash::console::CommandPalette</name>
    <message>
        <source>What was found</source>
        <translation>Treffer</translation>
    </message>
    <message>
        <source>Nothing matches.</source>
        <translation>Nichts passt.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConfigurationTab</name>
    <message>
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>Herkunft</translation>
    </message>
    <message>
        <source>Differs at</source>
        <translation>Weicht ab bei</translation>
    </message>
    <message>
        <source>Only differences</source>
        <translation>Nur Abweichungen</translation>
    </message>
    <message>
        <source>Only what is set</source>
        <translation>Nur Gesetztes</translation>
    </message>
    <message>
        <source>Filter the settings</source>
        <translation>Einstellungen filtern</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>No setting matches.</source>
        <translation>Keine Einstellung passt.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConnectPanel</name>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Token of a service account</source>
        <translation>Token eines Dienstkontos</translation>
    </message>
    <message>
        <source>One-time code</source>
        <translation>Einmalcode</translation>
    </message>
    <message>
        <source>Sign in &amp;with</source>
        <translation>Anmelden &amp;mit</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Passwort</translation>
    </message>
    <message>
        <source>&amp;Token</source>
        <translation>&amp;Token</translation>
    </message>
    <message>
        <source>&amp;Code</source>
        <translation>&amp;Code</translation>
    </message>
    <message>
        <source>Signing in…</source>
        <translation>Anmeldung läuft…</translation>
    </message>
    <message>
        <source>Another certificate.</source>
        <translation>Anderes Zertifikat.</translation>
    </message>
    <message>
        <source>Unknown certificate.</source>
        <translation>Unbekanntes Zertifikat.</translation>
    </message>
    <message>
        <source>%1 showed another one before. Go on only if you know why it changed.</source>
        <translation>%1 hat zuvor ein anderes vorgelegt. Fahren Sie nur fort, wenn Sie wissen, warum es sich geändert hat.</translation>
    </message>
    <message>
        <source>Nobody vouches for %1. Compare the fingerprint with the one on its machine.</source>
        <translation>Niemand bürgt für %1. Vergleichen Sie den Fingerabdruck mit dem auf seinem Rechner.</translation>
    </message>
    <message>
        <source>Trust it</source>
        <translation>Vertrauen</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Jetzt erneut versuchen</translation>
    </message>
    <message>
        <source>&amp;Keep it in the keychain</source>
        <translation>Im S&amp;chlüsselbund aufbewahren</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>Be&amp;nutzer</translation>
    </message>
    <message>
        <source>Browser</source>
        <translation>Browser</translation>
    </message>
    <message>
        <source>Allow it in the browser within 5 minutes, at %1</source>
        <translation>Erlauben Sie es innerhalb von 5 Minuten im Browser, unter %1</translation>
    </message>
    <message>
        <source>No browser was found. Open this on this machine within 5 minutes: %1</source>
        <translation>Kein Browser gefunden. Öffnen Sie innerhalb von 5 Minuten auf diesem Rechner: %1</translation>
    </message>
    <message>
        <source>Open the browser</source>
        <translation>Browser öffnen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConnectionBanner</name>
    <message>
        <source>Looking for a node.</source>
        <translation>Ein Knoten wird gesucht.</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Jetzt erneut versuchen</translation>
    </message>
    <message>
        <source>Another version.</source>
        <translation>Andere Version.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ConnectionTest</name>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>The name %1 is not known. Check its spelling, and your VPN.</source>
        <translation>Der Name %1 ist unbekannt. Prüfen Sie die Schreibweise und Ihr VPN.</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Port %1 is open.</source>
        <translation>Port %1 ist offen.</translation>
    </message>
    <message>
        <source>Port %1: %2. Does the node run, and does a firewall let you through?</source>
        <translation>Port %1: %2. Läuft der Knoten, und lässt die Firewall Sie durch?</translation>
    </message>
    <message>
        <source>no answer within 3 s</source>
        <translation>keine Antwort innerhalb von 3 s</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>%1. Name its authority, or open the cluster to compare and trust it.</source>
        <translation>%1. Geben Sie seine Zertifizierungsstelle an, oder öffnen Sie den Cluster, um es zu vergleichen und ihm zu vertrauen.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>%1 Does it want a client certificate, or plain http?</source>
        <translation>%1 Verlangt er ein Client-Zertifikat oder einfaches http?</translation>
    </message>
    <message>
        <source>%1 Does it want https?</source>
        <translation>%1 Verlangt er https?</translation>
    </message>
    <message>
        <source>The certificate is trusted.</source>
        <translation>Dem Zertifikat wird vertraut.</translation>
    </message>
    <message>
        <source>None: the password travels as it is.</source>
        <translation>Keines: Das Passwort wird im Klartext übertragen.</translation>
    </message>
    <message>
        <source>The answer has status %1, and is not from a node of Metrics Dashboard.</source>
        <translation>Die Antwort hat den Status %1 und stammt nicht von einem Knoten von Metrics Dashboard.</translation>
    </message>
    <message>
        <source>%1 is ready.</source>
        <translation>%1 ist bereit.</translation>
    </message>
    <message>
        <source>%1 is not ready: it starts, drains, or lacks its database.</source>
        <translation>%1 ist nicht bereit: Er startet, wird entlastet, oder ihm fehlt seine Datenbank.</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Not tried: type the password or the token.</source>
        <translation>Nicht versucht: Geben Sie das Passwort oder das Token ein.</translation>
    </message>
    <message>
        <source>Accepted.</source>
        <translation>Angenommen.</translation>
    </message>
    <message>
        <source>The node does not tell you.</source>
        <translation>Der Knoten gibt Ihnen keine Auskunft.</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Server administrator.</source>
        <translation>Server-Administrator.</translation>
    </message>
    <message>
        <source>No server administrator: some pages will be closed.</source>
        <translation>Kein Server-Administrator: Einige Seiten bleiben gesperrt.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ContactPointsPage</name>
    <message>
        <source>Contact points</source>
        <translation>Kontaktpunkte</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>Alarmierung</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>Kontaktpunkt</translation>
    </message>
    <message>
        <source>Integration</source>
        <translation>Integration</translation>
    </message>
    <message>
        <source>In a policy</source>
        <translation>In einer Richtlinie</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>Herkunft</translation>
    </message>
    <message>
        <source>Last message</source>
        <translation>Letzte Nachricht</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Filter, such as type:webhook -result:delivered</source>
        <translation>Filtern, etwa type:webhook -result:zugestellt</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Test from each node</source>
        <translation>Von jedem Knoten testen</translation>
    </message>
    <message>
        <source>Results of the test</source>
        <translation>Ergebnisse des Tests</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Tells nobody</source>
        <translation>Benachrichtigt niemanden</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>Nothing sent yet</source>
        <translation>Noch nichts gesendet</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>No contact point is found. New makes one.</source>
        <translation>Kein Kontaktpunkt gefunden. „Neu“ legt einen an.</translation>
    </message>
    <message>
        <source>Templates</source>
        <translation>Vorlagen</translation>
    </message>
    <message>
        <source>There is no template. Templates define texts that the settings of integrations can call.</source>
        <translation>Es gibt keine Vorlage. Vorlagen definieren Texte, die sich in den Einstellungen von Integrationen aufrufen lassen.</translation>
    </message>
    <message>
        <source>New contact point</source>
        <translation>Neuer Kontaktpunkt</translation>
    </message>
    <message>
        <source>Edit the contact point</source>
        <translation>Kontaktpunkt bearbeiten</translation>
    </message>
    <message>
        <source>Delete the contact point…</source>
        <translation>Kontaktpunkt löschen…</translation>
    </message>
    <message>
        <source>New template</source>
        <translation>Neue Vorlage</translation>
    </message>
    <message>
        <source>Edit the template</source>
        <translation>Vorlage bearbeiten</translation>
    </message>
    <message>
        <source>Delete the template…</source>
        <translation>Vorlage löschen…</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardDetail</name>
    <message>
        <source>Permissions</source>
        <translation>Berechtigungen</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>schema %1</source>
        <translation>Schema %1</translation>
    </message>
    <message>
        <source>provisioned from %1</source>
        <translation>provisioniert aus %1</translation>
    </message>
    <message>
        <source>you may only view it</source>
        <translation>Sie dürfen es nur ansehen</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Verwendung</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Problems: %1</source>
        <translation>Probleme: %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardDraft</name>
    <message>
        <source>Save %1</source>
        <translation>%1 speichern</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardPreview</name>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>Choose a dashboard to see it.</source>
        <translation>Wählen Sie ein Dashboard, um es zu sehen.</translation>
    </message>
    <message>
        <source>%1 has no panels yet.</source>
        <translation>%1 hat noch keine Panels.</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>Wird geladen</translation>
    </message>
    <message>
        <source>Show %1 in the JSON</source>
        <translation>%1 im JSON zeigen</translation>
    </message>
</context>
<context>
    <name>mdash::console::DashboardsPage</name>
    <message>
        <source>Dashboards</source>
        <translation>Dashboards</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Filter, such as tag:linux node</source>
        <translation>Filter, etwa tag:linux node</translation>
    </message>
    <message>
        <source>No dashboards. Import one, or drop its file here.</source>
        <translation>Keine Dashboards. Importieren Sie eines oder ziehen Sie seine Datei hierher.</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>Import dashboards</source>
        <translation>Dashboards importieren</translation>
    </message>
    <message>
        <source>Dashboards (*.json)</source>
        <translation>Dashboards (*.json)</translation>
    </message>
    <message>
        <source>Export into a folder</source>
        <translation>In einen Ordner exportieren</translation>
    </message>
    <message>
        <source>Export %1 to %2</source>
        <translation>%1 nach %2 exportieren</translation>
    </message>
    <message>
        <source>Export as one file…</source>
        <translation>Als eine Datei exportieren…</translation>
    </message>
    <message>
        <source>Export the selection as a folder tree…</source>
        <translation>Auswahl als Ordnerbaum exportieren…</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>Import files…</source>
        <translation>Dateien importieren…</translation>
    </message>
    <message>
        <source>Import a folder tree…</source>
        <translation>Ordnerbaum importieren…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Export all as a folder tree…</source>
        <translation>Alle als Ordnerbaum exportieren…</translation>
    </message>
    <message>
        <source>Open in the browser</source>
        <translation>Im Browser öffnen</translation>
    </message>
    <message>
        <source>Move…</source>
        <translation>Verschieben…</translation>
    </message>
    <message>
        <source>No browser opens %1.</source>
        <translation>Kein Browser öffnet %1.</translation>
    </message>
    <message>
        <source>Export for sharing…</source>
        <translation>Zum Weitergeben exportieren…</translation>
    </message>
    <message>
        <source>New folder…</source>
        <translation>Neuer Ordner…</translation>
    </message>
    <message>
        <source>Rename the folder…</source>
        <translation>Ordner umbenennen…</translation>
    </message>
    <message>
        <source>Folders</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Open the bin</source>
        <translation>Papierkorb öffnen</translation>
    </message>
    <message>
        <source>Drafts were kept from earlier: %1.</source>
        <translation>Entwürfe von früher wurden aufbewahrt: %1.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>mdash::console::DataSourcesPage</name>
    <message>
        <source>Data sources</source>
        <translation>Datenquellen</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Filter, such as type:prometheus</source>
        <translation>Filter, etwa type:prometheus</translation>
    </message>
    <message>
        <source>No data sources. Add the first one.</source>
        <translation>Keine Datenquellen. Fügen Sie die erste hinzu.</translation>
    </message>
    <message>
        <source>Add data source…</source>
        <translation>Datenquelle hinzufügen…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Test from all nodes</source>
        <translation>Von allen Knoten testen</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>Health by node</source>
        <translation>Zustand je Knoten</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>Datenquelle</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Select a data source.</source>
        <translation>Wählen Sie eine Datenquelle.</translation>
    </message>
    <message>
        <source>Each node tries it. That takes up to 12 s.</source>
        <translation>Jeder Knoten probiert sie aus. Das dauert bis zu 12 s.</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>Wird geladen</translation>
    </message>
    <message>
        <source>No dashboard, library panel or alert rule was found that uses it.</source>
        <translation>Kein Dashboard, kein Bibliothekspanel und keine Alarmregel gefunden, die sie verwenden.</translation>
    </message>
    <message>
        <source>Looking what depends on %1</source>
        <translation>Suche, was von %1 abhängt</translation>
    </message>
    <message>
        <source>It is not deleted while nobody knows what uses it: %1</source>
        <translation>Sie wird nicht gelöscht, solange unbekannt ist, was sie verwendet: %1</translation>
    </message>
    <message>
        <source>Nothing uses it.</source>
        <translation>Nichts verwendet sie.</translation>
    </message>
    <message>
        <source>What uses it gets no data any more (%1).</source>
        <translation>Was sie verwendet, bekommt keine Daten mehr (%1).</translation>
    </message>
    <message>
        <source>It is the default data source.</source>
        <translation>Sie ist die Standard-Datenquelle.</translation>
    </message>
    <message>
        <source>Its secrets go with it, so this cannot be undone.</source>
        <translation>Ihre Geheimnisse werden mit gelöscht, daher lässt sich das nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>%1 löschen?</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
</context>
<context>
    <name>mdash::console::DatabasePage</name>
    <message>
        <source>Preparing both databases.</source>
        <translation>Beide Datenbanken werden vorbereitet.</translation>
    </message>
    <message>
        <source>Copying %1 of about %2 rows.</source>
        <translation>%1 von etwa %2 Zeilen kopiert.</translation>
    </message>
    <message>
        <source>Comparing %1 of about %2 rows.</source>
        <translation>%1 von etwa %2 Zeilen verglichen.</translation>
    </message>
    <message>
        <source>Copying what has changed meanwhile.</source>
        <translation>Was sich inzwischen geändert hat, wird kopiert.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>Checksum on both sides</source>
        <translation>Prüfsumme auf beiden Seiten</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>Prüfen</translation>
    </message>
    <message>
        <source>Move now</source>
        <translation>Jetzt umziehen</translation>
    </message>
    <message>
        <source>Cancel the move</source>
        <translation>Umzug abbrechen</translation>
    </message>
    <message>
        <source>A move copies everything to an empty PostgreSQL, MySQL or MariaDB while people work. In the end writing pauses for a moment, and all nodes go on at the new database; everybody stays signed in.</source>
        <translation>Ein Umzug kopiert im laufenden Betrieb alles in eine leere PostgreSQL-, MySQL- oder MariaDB-Datenbank. Am Ende pausiert das Schreiben kurz, und alle Knoten arbeiten mit der neuen Datenbank weiter; alle bleiben angemeldet.</translation>
    </message>
    <message>
        <source>Progress of the move</source>
        <translation>Fortschritt des Umzugs</translation>
    </message>
    <message>
        <source>Tables that were moved</source>
        <translation>Umgezogene Tabellen</translation>
    </message>
    <message>
        <source>After a move, each table stands here with its checksum.</source>
        <translation>Nach einem Umzug steht hier jede Tabelle mit ihrer Prüfsumme.</translation>
    </message>
    <message>
        <source>postgres://user:password@host/name</source>
        <translation>postgres://benutzer:passwort@host/name</translation>
    </message>
    <message>
        <source>The cluster uses %1.</source>
        <translation>Der Cluster verwendet %1.</translation>
    </message>
    <message>
        <source>[database] move_by_api is off, so only the command move on a node&apos;s machine can do it.</source>
        <translation>[database] move_by_api ist aus; es geht nur mit dem Befehl move auf dem Rechner eines Knotens.</translation>
    </message>
    <message>
        <source>Moving to %1.</source>
        <translation>Umzug nach %1.</translation>
    </message>
    <message>
        <source>Not moved to %1; nothing is lost.</source>
        <translation>Nicht nach %1 umgezogen; nichts ist verloren.</translation>
    </message>
    <message>
        <source>Moved.</source>
        <translation>Umgezogen.</translation>
    </message>
    <message>
        <source>%1 began it at %2, and the old database was locked for %3 ms. Set [database] url on each node before you remove %4.</source>
        <translation>Begonnen von %1 (%2); die alte Datenbank war %3 ms gesperrt. Setzen Sie [database] url auf jedem Knoten, bevor Sie %4 entfernen.</translation>
    </message>
    <message>
        <source>Asking the new database…</source>
        <translation>Die neue Datenbank wird gefragt…</translation>
    </message>
    <message>
        <source>%1 rows can be moved to %2. The old database takes no writes afterwards.</source>
        <translation>%1 Zeilen können nach %2 umziehen. Die alte Datenbank nimmt danach keine Änderungen mehr an.</translation>
    </message>
    <message>
        <source>&amp;New database</source>
        <translation>&amp;Neue Datenbank</translation>
    </message>
</context>
<context>
    <name>mdash::console::DeletionBar</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Looking what depends on %1</source>
        <translation>Suche, was von %1 abhängt</translation>
    </message>
    <message>
        <source>More may depend on it: %1</source>
        <translation>Weiteres kann davon abhängen: %1</translation>
    </message>
    <message>
        <source>Alert rules that link to it: %1.</source>
        <translation>Alarmregeln, die darauf verweisen: %1.</translation>
    </message>
    <message>
        <source>Public links that end: %1.</source>
        <translation>Öffentliche Links, die enden: %1.</translation>
    </message>
    <message>
        <source>Home pages that it is: %1.</source>
        <translation>Als Startseite gewählt: %1-mal.</translation>
    </message>
    <message>
        <source>Playlists that show it: %1.</source>
        <translation>Playlists, die es zeigen: %1.</translation>
    </message>
    <message>
        <source>Its versions and permissions go with it.</source>
        <translation>Versionen und Berechtigungen werden mit gelöscht.</translation>
    </message>
    <message>
        <source>Other things that depend on it: %1.</source>
        <translation>Anderes, das davon abhängt: %1.</translation>
    </message>
    <message>
        <source>Nothing else depends on it.</source>
        <translation>Sonst hängt nichts davon ab.</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>%1 löschen?</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>It is not deleted while nobody knows what is in it: %1</source>
        <translation>Er wird nicht gelöscht, solange sein Inhalt unbekannt ist: %1</translation>
    </message>
    <message>
        <source>Alert rules in it that stop and go with it: %1.</source>
        <translation>Alarmregeln darin, die enden und mit gelöscht werden: %1.</translation>
    </message>
    <message>
        <source>Dashboards that go with it: %1.</source>
        <translation>Dashboards, die mit gelöscht werden: %1.</translation>
    </message>
    <message>
        <source>Folders that go with it: %1.</source>
        <translation>Ordner, die mit gelöscht werden: %1.</translation>
    </message>
    <message>
        <source>Library panels that go with it: %1.</source>
        <translation>Bibliothekspanels, die mit gelöscht werden: %1.</translation>
    </message>
    <message>
        <source>Deleted: %1. Undo restores dashboards and folders with their permissions, public links and alert rules.</source>
        <translation>Gelöscht: %1. Rückgängig stellt Dashboards und Ordner mit ihren Berechtigungen, öffentlichen Links und Alarmregeln wieder her.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Desk</name>
    <message>
        <source>%1 is production, which an address does not open. Open it from the list of clusters to go there.</source>
        <translation>%1 ist Produktion und wird von einer Adresse nicht geöffnet. Öffnen Sie den Cluster aus der Liste, um dorthin zu gelangen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::DifferenceLines</name>
    <message>
        <source>Difference by line</source>
        <translation>Unterschied nach Zeile</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>Nebeneinander</translation>
    </message>
    <message>
        <source>Added lines of the difference</source>
        <translation>Hinzugefügte Zeilen des Unterschieds</translation>
    </message>
</context>
<context>
    <name>mdash::console::DifferenceView</name>
    <message>
        <source>Added</source>
        <translation>Hinzugefügt</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>Teil</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>What differs</source>
        <translation>Was sich unterscheidet</translation>
    </message>
    <message>
        <source>Difference by panel</source>
        <translation>Unterschied nach Panel</translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation>Wird verglichen</translation>
    </message>
    <message>
        <source>They are the same.</source>
        <translation>Sie sind gleich.</translation>
    </message>
</context>
<context>
    <name>mdash::console::DraftFiles</name>
    <message>
        <source>%1 cannot be read as a draft. It stays as it is.</source>
        <translation>%1 ist nicht als Entwurf lesbar. Die Datei bleibt, wie sie ist.</translation>
    </message>
    <message>
        <source>Drafts cannot be kept in %1, so they end with this window.</source>
        <translation>Entwürfe lassen sich nicht in %1 aufbewahren und enden daher mit diesem Fenster.</translation>
    </message>
</context>
<context>
    <name>mdash::console::EditorPane</name>
    <message>
        <source>JSON of the dashboard</source>
        <translation>JSON des Dashboards</translation>
    </message>
    <message>
        <source>The editor takes at most 2 MiB. Export a longer dashboard, and import its file.</source>
        <translation>Der Editor nimmt höchstens 2 MiB. Exportieren Sie ein längeres Dashboard und importieren Sie seine Datei.</translation>
    </message>
    <message>
        <source>Message of the version</source>
        <translation>Nachricht zur Version</translation>
    </message>
    <message>
        <source>What you changed, and why</source>
        <translation>Was Sie geändert haben, und warum</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>Wird gespeichert</translation>
    </message>
    <message>
        <source>Saved as version %1.</source>
        <translation>Als Version %1 gespeichert.</translation>
    </message>
    <message>
        <source>Your text stays here.</source>
        <translation>Ihr Text bleibt hier.</translation>
    </message>
    <message>
        <source>The dashboard was deleted meanwhile.</source>
        <translation>Das Dashboard wurde inzwischen gelöscht.</translation>
    </message>
    <message>
        <source>Create it again</source>
        <translation>Neu anlegen</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>Line %1:</source>
        <translation>Zeile %1:</translation>
    </message>
    <message>
        <source>Go there</source>
        <translation>Dorthin</translation>
    </message>
    <message>
        <source>%1 saved version %2, %3 ago. Merge brings their changes into your text.</source>
        <translation>%1 hat vor %3 Version %2 gespeichert. Zusammenführen bringt diese Änderungen in Ihren Text.</translation>
    </message>
    <message>
        <source>This draft was kept from earlier, and is not saved yet. Last change: %1.</source>
        <translation>Dieser Entwurf stammt von früher und ist noch nicht gespeichert. Letzte Änderung: %1.</translation>
    </message>
    <message>
        <source>Merged with version %1, and not saved yet.</source>
        <translation>Mit Version %1 zusammengeführt und noch nicht gespeichert.</translation>
    </message>
    <message>
        <source>Merge</source>
        <translation>Zusammenführen</translation>
    </message>
</context>
<context>
    <name>mdash::console::EditorTools</name>
    <message>
        <source>Go to a panel</source>
        <translation>Zu einem Panel gehen</translation>
    </message>
    <message>
        <source>Show the panel in the preview</source>
        <translation>Panel in der Vorschau zeigen</translation>
    </message>
    <message>
        <source>Propose names or values</source>
        <translation>Namen oder Werte vorschlagen</translation>
    </message>
    <message>
        <source>Fold or unfold here</source>
        <translation>Hier ein- oder ausklappen</translation>
    </message>
    <message>
        <source>Fold all panels, or unfold all</source>
        <translation>Alle Panels einklappen oder alles ausklappen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Find in the JSON</source>
        <translation>Im JSON suchen</translation>
    </message>
    <message>
        <source>Find: Enter for the next, Shift+Enter for the previous</source>
        <translation>Suchen: Eingabe für weiter, Umschalt+Eingabe für zurück</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>Nicht gefunden</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Panel %1</source>
        <translation>Panel %1</translation>
    </message>
    <message>
        <source>Nothing is known to fit here</source>
        <translation>Hierfür ist nichts bekannt</translation>
    </message>
</context>
<context>
    <name>mdash::console::FilterBar</name>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Filter the list</source>
        <translation>Liste filtern</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>mdash::console::FolderBar</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Title of the folder</source>
        <translation>Titel des Ordners</translation>
    </message>
    <message>
        <source>In the folder</source>
        <translation>Im Ordner</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>Neuer Ordner</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>Erstellen</translation>
    </message>
    <message>
        <source>New title of %1</source>
        <translation>Neuer Titel von %1</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Expected a title.</source>
        <translation>Ein Titel wird erwartet.</translation>
    </message>
    <message>
        <source>Create the folder %1</source>
        <translation>Ordner %1 erstellen</translation>
    </message>
    <message>
        <source>Somebody has called it %1 meanwhile. Rename replaces that.</source>
        <translation>Jemand hat ihn inzwischen %1 genannt. Umbenennen ersetzt das.</translation>
    </message>
    <message>
        <source>Rename the folder %1</source>
        <translation>Ordner %1 umbenennen</translation>
    </message>
</context>
<context>
    <name>mdash::console::GrantsPane</name>
    <message>
        <source>User %1</source>
        <translation>Benutzer %1</translation>
    </message>
    <message>
        <source>Team %1</source>
        <translation>Team %1</translation>
    </message>
    <message>
        <source>Role %1</source>
        <translation>Rolle %1</translation>
    </message>
    <message>
        <source>May administer</source>
        <translation>Darf verwalten</translation>
    </message>
    <message>
        <source>May edit</source>
        <translation>Darf bearbeiten</translation>
    </message>
    <message>
        <source>May view</source>
        <translation>Darf ansehen</translation>
    </message>
    <message>
        <source>A folder above it</source>
        <translation>Ein Ordner darüber</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>Berechtigung</translation>
    </message>
    <message>
        <source>Granted on</source>
        <translation>Erteilt für</translation>
    </message>
    <message>
        <source>Permissions</source>
        <translation>Berechtigungen</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>Team</translation>
    </message>
    <message>
        <source>Login, or name of the team</source>
        <translation>Anmeldename oder Name des Teams</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>Gewähren</translation>
    </message>
    <message>
        <source>Take away…</source>
        <translation>Entziehen…</translation>
    </message>
    <message>
        <source>Take the permission of %1 away?</source>
        <translation>%1 die Berechtigung entziehen?</translation>
    </message>
    <message>
        <source>What other entries and folders above grant stays.</source>
        <translation>Was andere Einträge und übergeordnete Ordner gewähren, bleibt.</translation>
    </message>
    <message>
        <source>Take away</source>
        <translation>Entziehen</translation>
    </message>
    <message>
        <source>Permissions of the folder %1, and of all in it</source>
        <translation>Berechtigungen des Ordners %1 und seines Inhalts</translation>
    </message>
    <message>
        <source>Only administrators may see it.</source>
        <translation>Nur Administratoren dürfen es sehen.</translation>
    </message>
    <message>
        <source>%1 was not found in this organisation.</source>
        <translation>%1 wurde in dieser Organisation nicht gefunden.</translation>
    </message>
    <message>
        <source>Change the permissions of %1</source>
        <translation>Berechtigungen von %1 ändern</translation>
    </message>
</context>
<context>
    <name>mdash::console::HaPage</name>
    <message>
        <source>HA</source>
        <translation>HA</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>Alarmierung</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Groups of rules</source>
        <translation>Regelgruppen</translation>
    </message>
    <message>
        <source>There are no alert rules yet.</source>
        <translation>Es gibt noch keine Alarmregeln.</translation>
    </message>
    <message>
        <source>Every node evaluates every rule; one of them writes what it found, and one sends each message.</source>
        <translation>Jeder Knoten wertet jede Regel aus; einer schreibt das Ergebnis, und jede Nachricht sendet genau einer.</translation>
    </message>
    <message>
        <source>Each node evaluates its share of the rules, and one sends each message.</source>
        <translation>Jeder Knoten wertet seinen Anteil der Regeln aus, und jede Nachricht sendet genau einer.</translation>
    </message>
    <message>
        <source>One node sends each message.</source>
        <translation>Jede Nachricht sendet genau ein Knoten.</translation>
    </message>
    <message>
        <source>All told.</source>
        <translation>Alles gemeldet.</translation>
    </message>
    <message>
        <source>%1 waiting, %2 unknown, %3 dead.</source>
        <translation>%1 wartend, %2 unbekannt, %3 aufgegeben.</translation>
    </message>
    <message>
        <source>Only server administrators see the nodes.</source>
        <translation>Nur Serveradministratoren sehen die Knoten.</translation>
    </message>
    <message>
        <source>Simulate</source>
        <translation>Simulieren</translation>
    </message>
    <message>
        <source>Test from each node</source>
        <translation>Von jedem Knoten testen</translation>
    </message>
    <message>
        <source>Simulate a node that is down</source>
        <translation>Ausfall eines Knotens simulieren</translation>
    </message>
    <message>
        <source>Test a contact point from each node</source>
        <translation>Kontaktpunkt von jedem Knoten testen</translation>
    </message>
    <message>
        <source>Export incident…</source>
        <translation>Vorfall exportieren…</translation>
    </message>
    <message>
        <source>Export incident</source>
        <translation>Vorfall exportieren</translation>
    </message>
    <message>
        <source>Send a test from each node</source>
        <translation>Test von jedem Knoten senden</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>Kontaktpunkt</translation>
    </message>
    <message>
        <source>The oldest has waited for %1.</source>
        <translation>Die älteste wartet seit %1.</translation>
    </message>
    <message>
        <source>Gone: %1.</source>
        <translation>Nicht mehr da: %1.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ImportPane</name>
    <message>
        <source>Is new</source>
        <translation>Ist neu</translation>
    </message>
    <message>
        <source>Replaces</source>
        <translation>Ersetzt</translation>
    </message>
    <message>
        <source>Becomes a copy</source>
        <translation>Wird eine Kopie</translation>
    </message>
    <message>
        <source>Is left out</source>
        <translation>Wird ausgelassen</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>Keep what is there</source>
        <translation>Vorhandenes behalten</translation>
    </message>
    <message>
        <source>Replace it</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Import as a copy</source>
        <translation>Als Kopie importieren</translation>
    </message>
    <message>
        <source>If it is there already</source>
        <translation>Wenn es schon da ist</translation>
    </message>
    <message>
        <source>Into the folder</source>
        <translation>In den Ordner</translation>
    </message>
    <message>
        <source>Report of the import</source>
        <translation>Bericht des Imports</translation>
    </message>
    <message>
        <source>Reading the files</source>
        <translation>Dateien werden gelesen</translation>
    </message>
    <message>
        <source>No file there ends with .json.</source>
        <translation>Keine Datei dort endet auf .json.</translation>
    </message>
    <message>
        <source>No data source</source>
        <translation>Keine Datenquelle</translation>
    </message>
    <message>
        <source>Nothing is written yet.</source>
        <translation>Noch ist nichts geschrieben.</translation>
    </message>
    <message>
        <source>New: %1. Replaced: %2. Left out: %3. Refused: %4. New folders: %5.</source>
        <translation>Neu: %1. Ersetzt: %2. Ausgelassen: %3. Abgelehnt: %4. Neue Ordner: %5.</translation>
    </message>
    <message>
        <source>Imported</source>
        <translation>Importiert</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Importing. It can be cancelled in the list of jobs.</source>
        <translation>Der Import läuft. Er lässt sich in der Liste der Aufträge abbrechen.</translation>
    </message>
    <message>
        <source>Import dashboards</source>
        <translation>Dashboards importieren</translation>
    </message>
    <message>
        <source>Imported: %1 of %2.</source>
        <translation>Importiert: %1 von %2.</translation>
    </message>
    <message>
        <source>Dry run of the rest</source>
        <translation>Probelauf für den Rest</translation>
    </message>
</context>
<context>
    <name>mdash::console::Inspector</name>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>Copy all of it</source>
        <translation>Alles kopieren</translation>
    </message>
    <message>
        <source>Choose a row to see all that is known of it.</source>
        <translation>Wählen Sie eine Zeile, um alles über sie zu sehen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::InstancesPage</name>
    <message>
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instanzen</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>Alarmierung</translation>
    </message>
    <message>
        <source>Instances of all rules</source>
        <translation>Instanzen aller Regeln</translation>
    </message>
    <message>
        <source>No alert fires or is pending.</source>
        <translation>Kein Alarm ist ausgelöst oder ausstehend.</translation>
    </message>
    <message>
        <source>Filter, such as state:firing team=db</source>
        <translation>Filtern, etwa state:ausgelöst team=db</translation>
    </message>
    <message>
        <source>Silence…</source>
        <translation>Stummschalten…</translation>
    </message>
    <message>
        <source>Show the rule</source>
        <translation>Regel zeigen</translation>
    </message>
    <message>
        <source>Copy labels</source>
        <translation>Labels kopieren</translation>
    </message>
    <message>
        <source>Of each rule, only the first %1 instances are listed.</source>
        <translation>Von jeder Regel stehen hier nur die ersten %1 Instanzen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Jobs</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>Job</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Anfrage</translation>
    </message>
</context>
<context>
    <name>mdash::console::JobsDock</name>
    <message>
        <source>Jobs</source>
        <translation>Jobs</translation>
    </message>
    <message>
        <source>What was ordered</source>
        <translation>Gestartete Jobs</translation>
    </message>
    <message>
        <source>What you order is listed here with its result.</source>
        <translation>Was Sie anordnen, steht hier mit seinem Ergebnis.</translation>
    </message>
    <message>
        <source>Cancel the job</source>
        <translation>Job abbrechen</translation>
    </message>
    <message>
        <source>Retry the job</source>
        <translation>Job wiederholen</translation>
    </message>
    <message>
        <source>Copy details</source>
        <translation>Details kopieren</translation>
    </message>
</context>
<context>
    <name>mdash::console::KeySheet</name>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Sheet of keys</source>
        <translation>Tastenübersicht</translation>
    </message>
</context>
<context>
    <name>mdash::console::Keychain</name>
    <message>
        <source>No keychain found, or it is locked. The password is kept until you close the program. The packages gnome-keyring and kwalletmanager each bring a keychain.</source>
        <translation>Kein Schlüsselbund gefunden, oder er ist gesperrt. Das Passwort bleibt erhalten, bis Sie das Programm schließen. Die Pakete gnome-keyring und kwalletmanager bringen je einen Schlüsselbund mit.</translation>
    </message>
    <message>
        <source>The keychain did not confirm that the password is removed. If it has one, remove it there.</source>
        <translation>Der Schlüsselbund hat nicht bestätigt, dass das Passwort entfernt ist. Falls er eines hat, entfernen Sie es dort.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Layouts</name>
    <message>
        <source>The layout to take</source>
        <translation>Zu ladende Anordnung</translation>
    </message>
    <message>
        <source>The layout to remove</source>
        <translation>Zu entfernende Anordnung</translation>
    </message>
    <message>
        <source>Type a name.</source>
        <translation>Geben Sie einen Namen ein.</translation>
    </message>
    <message>
        <source>Replace the layout &quot;%1&quot;</source>
        <translation>Anordnung „%1“ ersetzen</translation>
    </message>
    <message>
        <source>Save the layout as &quot;%1&quot;</source>
        <translation>Anordnung als „%1“ speichern</translation>
    </message>
    <message>
        <source>A layout has the docks, and the columns, order and filter of each table.</source>
        <translation>Eine Anordnung umfasst die Seitenleisten sowie Spalten, Sortierung und Filter jeder Tabelle.</translation>
    </message>
    <message>
        <source>The name of the layout</source>
        <translation>Name der Anordnung</translation>
    </message>
    <message>
        <source>No layout is saved yet.</source>
        <translation>Noch ist keine Anordnung gespeichert.</translation>
    </message>
</context>
<context>
    <name>mdash::console::LicenceInstallForm</name>
    <message>
        <source>Paste the token here, or drop its file on the page.</source>
        <translation>Fügen Sie das Token hier ein oder ziehen Sie seine Datei auf die Seite.</translation>
    </message>
    <message>
        <source>Licence token</source>
        <translation>Lizenz-Token</translation>
    </message>
    <message>
        <source>What the licence changes</source>
        <translation>Was die Lizenz ändert</translation>
    </message>
    <message>
        <source>&amp;Install</source>
        <translation>&amp;Installieren</translation>
    </message>
    <message>
        <source>Licence file</source>
        <translation>Lizenzdatei</translation>
    </message>
    <message>
        <source>%1 is too long for a licence.</source>
        <translation>%1 ist zu lang für eine Lizenz.</translation>
    </message>
    <message>
        <source>This text is too long for a licence.</source>
        <translation>Dieser Text ist zu lang für eine Lizenz.</translation>
    </message>
    <message>
        <source>This node&apos;s release cannot tell beforehand what a licence changes.</source>
        <translation>Die Version dieses Knotens kann nicht vorab sagen, was eine Lizenz ändert.</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>It would be refused.</source>
        <translation>Sie würde abgelehnt.</translation>
    </message>
    <message>
        <source>This licence is installed already.</source>
        <translation>Diese Lizenz ist bereits installiert.</translation>
    </message>
    <message>
        <source>It ends earlier than the present one, which it would replace on all nodes.</source>
        <translation>Sie endet früher als die aktuelle, die sie auf allen Knoten ersetzen würde.</translation>
    </message>
    <message>
        <source>Installing it changes this on all nodes:</source>
        <translation>Die Installation ändert dies auf allen Knoten:</translation>
    </message>
    <message>
        <source>Install a licence</source>
        <translation>Lizenz installieren</translation>
    </message>
    <message>
        <source>Look again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>From a fi&amp;le…</source>
        <translation>Aus &amp;einer Datei…</translation>
    </message>
</context>
<context>
    <name>mdash::console::LicencePage</name>
    <message>
        <source>Licence</source>
        <translation>Lizenz</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Customer</source>
        <translation>Kunde</translation>
    </message>
    <message>
        <source>For</source>
        <translation>Für</translation>
    </message>
    <message>
        <source>Valid from</source>
        <translation>Gültig ab</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Gültig bis</translation>
    </message>
    <message>
        <source>Installed</source>
        <translation>Installiert</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Nummer</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>Ent&amp;fernen…</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Remove the licence of %1 from all nodes?</source>
        <translation>Die Lizenz von %1 von allen Knoten entfernen?</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Remove the licence</source>
        <translation>Lizenz entfernen</translation>
    </message>
    <message>
        <source>Save a licence request file…</source>
        <translation>Lizenz-Anfragedatei speichern…</translation>
    </message>
    <message>
        <source>What each node believes</source>
        <translation>Was jeder Knoten sieht</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Present licence</source>
        <translation>Aktuelle Lizenz</translation>
    </message>
    <message>
        <source>Another licence</source>
        <translation>Andere Lizenz</translation>
    </message>
    <message>
        <source>Active users</source>
        <translation>Aktive Benutzer</translation>
    </message>
    <message>
        <source>Allows</source>
        <translation>Erlaubt</translation>
    </message>
    <message>
        <source>When it ends</source>
        <translation>Nach dem Ende</translation>
    </message>
    <message>
        <source>Save a re&amp;quest file…</source>
        <translation>Anfragedatei &amp;speichern…</translation>
    </message>
    <message>
        <source>For the vendor, who answers with a licence file. Neither needs the internet here.</source>
        <translation>Für den Hersteller, der mit einer Lizenzdatei antwortet. Für beides ist hier kein Internet nötig.</translation>
    </message>
    <message>
        <source>This node&apos;s release does not tell that.</source>
        <translation>Die Version dieses Knotens gibt das nicht an.</translation>
    </message>
    <message>
        <source>Licences that are installed or removed will stand here.</source>
        <translation>Hier stehen Lizenzen, die installiert oder entfernt werden.</translation>
    </message>
    <message>
        <source>With a valid licence, the active users of each day stand here.</source>
        <translation>Mit einer gültigen Lizenz stehen hier die aktiven Benutzer jedes Tages.</translation>
    </message>
    <message>
        <source>Request another…</source>
        <translation>Neue anfragen…</translation>
    </message>
    <message>
        <source>%1; under this name until %2</source>
        <translation>%1; unter diesem Namen bis %2</translation>
    </message>
    <message>
        <source>Only that is hidden. Dashboards and alerts go on.</source>
        <translation>Nur das wird verborgen. Dashboards und Alarme laufen weiter.</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <translation>%1, von %2</translation>
    </message>
    <message>
        <source>Request file</source>
        <translation>Anfragedatei</translation>
    </message>
    <message>
        <source>Save a request file</source>
        <translation>Anfragedatei speichern</translation>
    </message>
    <message>
        <source>Send %1 to the vendor, and drop the answer on this page.</source>
        <translation>Schicken Sie %1 an den Hersteller und ziehen Sie die Antwort auf diese Seite.</translation>
    </message>
    <message>
        <source>What it allows is hidden then; dashboards and alerts go on. Esc keeps it.</source>
        <translation>Was sie erlaubt, ist dann verborgen; Dashboards und Alarme laufen weiter. Esc behält sie.</translation>
    </message>
</context>
<context>
    <name>mdash::console::LicenceUsageView</name>
    <message>
        <source>Active users</source>
        <translation>Aktive Benutzer</translation>
    </message>
    <message>
        <source>Seen within 30 days: %1 today, at most %2 in the last 90 days. No licence limits their number.</source>
        <translation>Binnen 30 Tagen gesehen: heute %1, höchstens %2 in den letzten 90 Tagen. Keine Lizenz begrenzt ihre Zahl.</translation>
    </message>
</context>
<context>
    <name>mdash::console::LivePage</name>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Filter what happened</source>
        <translation>Ereignisse filtern</translation>
    </message>
    <message>
        <source>Connections and channels</source>
        <translation>Verbindungen und Kanäle</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>Was geschieht</translation>
    </message>
    <message>
        <source>Not listening.</source>
        <translation>Hört nicht mit.</translation>
    </message>
    <message>
        <source>Not listening</source>
        <translation>Hört nicht mit</translation>
    </message>
    <message>
        <source>What happens meanwhile is not shown.</source>
        <translation>Was währenddessen geschieht, wird nicht gezeigt.</translation>
    </message>
    <message>
        <source>Listening</source>
        <translation>Hört mit</translation>
    </message>
    <message>
        <source>This node does not know what the page asks for. It may run an older version than this program.</source>
        <translation>Dieser Knoten kennt nicht, was die Seite anfragt. Vielleicht läuft dort eine ältere Version als dieses Programm.</translation>
    </message>
    <message>
        <source>Saves and editors are shown to administrators of the organisation only.</source>
        <translation>Gespeicherte Dashboards und Editoren sehen nur Administratoren der Organisation.</translation>
    </message>
    <message>
        <source>Slow queries, changes of alerts, saves of dashboards and opened editors appear here.</source>
        <translation>Hier erscheinen langsame Abfragen, Änderungen von Alarmen, gespeicherte Dashboards und geöffnete Editoren.</translation>
    </message>
</context>
<context>
    <name>mdash::console::LiveTail</name>
    <message>
        <source>The node says nothing.</source>
        <translation>Der Knoten schweigt.</translation>
    </message>
    <message>
        <source>The node drains, or has no room for another live connection.</source>
        <translation>Der Knoten wird entlastet oder hat keinen Platz für eine weitere Live-Verbindung.</translation>
    </message>
</context>
<context>
    <name>mdash::console::LogDock</name>
    <message>
        <source>Log of this window</source>
        <translation>Protokoll dieses Fensters</translation>
    </message>
    <message>
        <source>Changes of the connection, orders and requests that failed are listed here.</source>
        <translation>Hier stehen Änderungen der Verbindung, Aufträge und fehlgeschlagene Anfragen.</translation>
    </message>
    <message>
        <source>Filter, such as event:! for what failed</source>
        <translation>Filter, etwa event:! für Fehlgeschlagenes</translation>
    </message>
</context>
<context>
    <name>mdash::console::LogTab</name>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Information</translation>
    </message>
    <message>
        <source>Debugging</source>
        <translation>Fehlersuche</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>Teil</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Filter the lines</source>
        <translation>Zeilen filtern</translation>
    </message>
    <message>
        <source>Least level</source>
        <translation>Niedrigste Stufe</translation>
    </message>
    <message>
        <source>All levels</source>
        <translation>Alle Stufen</translation>
    </message>
    <message>
        <source>Without debugging</source>
        <translation>Ohne Fehlersuche</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>Warnungen und Fehler</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>The node&apos;s log appears here.</source>
        <translation>Hier erscheint das Protokoll des Knotens.</translation>
    </message>
    <message>
        <source>%1 is gone. The rest of its log is on its machine.</source>
        <translation>%1 ist weg. Der Rest seines Protokolls liegt auf seinem Rechner.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Lookout</name>
    <message>
        <source>&quot;%1&quot; has not reached %2 for more than 5 minutes.</source>
        <translation>„%1“ hat %2 seit mehr als 5 Minuten nicht erreicht.</translation>
    </message>
</context>
<context>
    <name>mdash::console::MainWindow</name>
    <message>
        <source>Now on %1; %2 stopped answering at %3.</source>
        <translation>Jetzt auf %1; %2 antwortet seit %3 nicht mehr.</translation>
    </message>
    <message>
        <source>%1 – Metrics Dashboard Console</source>
        <translation>%1 – Metrics Dashboard Console</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>This window is read-only, by its profile or by --readonly.</source>
        <translation>Dieses Fenster ist schreibgeschützt, durch sein Profil oder durch --readonly.</translation>
    </message>
    <message>
        <source>Copied %1</source>
        <translation>%1 kopiert</translation>
    </message>
    <message>
        <source>Create a support bundle</source>
        <translation>Support-Paket erstellen</translation>
    </message>
    <message>
        <source>Saved.</source>
        <translation>Gespeichert.</translation>
    </message>
    <message>
        <source>%1 has names and addresses, but no password, token or key.</source>
        <translation>%1 enthält Namen und Adressen, aber kein Passwort, kein Token und keinen Schlüssel.</translation>
    </message>
</context>
<context>
    <name>mdash::console::MatcherFields</name>
    <message>
        <source>Add label</source>
        <translation>Label hinzufügen</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>Label</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Operator</translation>
    </message>
    <message>
        <source>Remove label</source>
        <translation>Label entfernen</translation>
    </message>
</context>
<context>
    <name>mdash::console::MergePane</name>
    <message>
        <source>Finish the merge</source>
        <translation>Zusammenführen abschließen</translation>
    </message>
    <message>
        <source>Both of you changed these. Choose for each: lines with − are theirs, with + yours. All other changes stay.</source>
        <translation>Das haben Sie beide geändert. Wählen Sie jeweils: Zeilen mit − sind die fremden, mit + Ihre. Alle anderen Änderungen bleiben.</translation>
    </message>
    <message>
        <source>Conflicts</source>
        <translation>Konflikte</translation>
    </message>
    <message>
        <source>Keep mine</source>
        <translation>Meine behalten</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <translation>Fremde übernehmen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Not chosen</source>
        <translation>Nicht gewählt</translation>
    </message>
    <message>
        <source>Theirs</source>
        <translation>Fremde</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>Meine</translation>
    </message>
    <message>
        <source>One of you deleted it.</source>
        <translation>Eine Seite hat es gelöscht.</translation>
    </message>
</context>
<context>
    <name>mdash::console::MessageLedgerView</name>
    <message>
        <source>Notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message>
        <source>No message is found. Each one that is decided is listed here.</source>
        <translation>Keine Nachricht gefunden. Hier steht jede, die beschlossen wird.</translation>
    </message>
    <message>
        <source>Newer</source>
        <translation>Neuere</translation>
    </message>
    <message>
        <source>Older</source>
        <translation>Ältere</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Any result</source>
        <translation>Jedes Ergebnis</translation>
    </message>
    <message>
        <source>Filter notifications, such as receiver:ops result:sent cpu</source>
        <translation>Benachrichtigungen filtern, etwa receiver:ops result:gesendet cpu</translation>
    </message>
</context>
<context>
    <name>mdash::console::MessageStory</name>
    <message>
        <source>Open rule</source>
        <translation>Regel öffnen</translation>
    </message>
    <message>
        <source>It has arrived</source>
        <translation>Sie ist angekommen</translation>
    </message>
    <message>
        <source>Send again…</source>
        <translation>Erneut senden…</translation>
    </message>
    <message>
        <source>If the first one did arrive, the receiver gets it twice.</source>
        <translation>Falls die erste doch ankam, erhält der Empfänger sie doppelt.</translation>
    </message>
    <message>
        <source>Send again</source>
        <translation>Erneut senden</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitverlauf</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Choose a notification to see who sent it, and why the other nodes did not.</source>
        <translation>Wählen Sie eine Benachrichtigung, um zu sehen, wer sie gesendet hat und warum die anderen Knoten nicht.</translation>
    </message>
    <message>
        <source>Settle the message %1</source>
        <translation>Nachricht %1 klären</translation>
    </message>
</context>
<context>
    <name>mdash::console::MoveBar</name>
    <message>
        <source>Move to the folder</source>
        <translation>In den Ordner verschieben</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>Verschieben</translation>
    </message>
    <message>
        <source>Move %1? The permissions of the new folder replace those of the old one.</source>
        <translation>%1 verschieben? Die Berechtigungen des neuen Ordners ersetzen die des alten.</translation>
    </message>
    <message>
        <source>Move %1 to %2</source>
        <translation>%1 nach %2 verschieben</translation>
    </message>
    <message>
        <source>Moved to another folder</source>
        <translation>In einen anderen Ordner verschoben</translation>
    </message>
    <message>
        <source>Read %1</source>
        <translation>%1 lesen</translation>
    </message>
</context>
<context>
    <name>mdash::console::Navigation</name>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message>
        <source>A click or Enter shows only these.</source>
        <translation>Ein Klick oder die Eingabetaste zeigt nur diese.</translation>
    </message>
</context>
<context>
    <name>mdash::console::NewRuleForm</name>
    <message>
        <source>Make the rule</source>
        <translation>Regel anlegen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>Neue Regel</translation>
    </message>
    <message>
        <source>Labels, by which policies route its alerts</source>
        <translation>Labels, nach denen Richtlinien ihre Alarme leiten</translation>
    </message>
    <message>
        <source>is above</source>
        <translation>liegt über</translation>
    </message>
    <message>
        <source>is below</source>
        <translation>liegt unter</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Data source</source>
        <translation>Datenquelle</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Its last value</source>
        <translation>Ihr letzter Wert</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>Schwellenwert</translation>
    </message>
    <message>
        <source>For</source>
        <translation>Wartezeit</translation>
    </message>
    <message>
        <source>%1 is empty.</source>
        <translation>%1 ist leer.</translation>
    </message>
    <message>
        <source>A rule needs a folder and a data source. Make them on their pages first.</source>
        <translation>Eine Regel braucht einen Ordner und eine Datenquelle. Legen Sie diese zuerst auf ihren Seiten an.</translation>
    </message>
    <message>
        <source>The threshold is “%1”, expected a number such as 90 or 0.5.</source>
        <translation>Der Schwellenwert ist „%1“, erwartet wird eine Zahl wie 90 oder 0,5.</translation>
    </message>
    <message>
        <source>Make the rule %1</source>
        <translation>Regel %1 anlegen</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Abgebrochen</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodeCharts</name>
    <message>
        <source>Requests/s</source>
        <translation>Anfragen/s</translation>
    </message>
    <message>
        <source>Latency p95, ms</source>
        <translation>Latenz p95, ms</translation>
    </message>
    <message>
        <source>CPU, %</source>
        <translation>CPU, %</translation>
    </message>
    <message>
        <source>Memory, MB</source>
        <translation>Speicher, MB</translation>
    </message>
    <message>
        <source>Database statements/s</source>
        <translation>Datenbankanweisungen/s</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Query errors, %</source>
        <translation>Abfragefehler, %</translation>
    </message>
    <message>
        <source>Notifications/min</source>
        <translation>Benachrichtigungen/min</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodeSearch</name>
    <message>
        <source>%1 sends elsewhere. Use the address it is reached at from outside.</source>
        <translation>%1 leitet um. Verwenden Sie die Adresse, unter der er von außen erreichbar ist.</translation>
    </message>
    <message>
        <source>What answers at %1 is not a node of Metrics Dashboard.</source>
        <translation>Was unter %1 antwortet, ist kein Knoten von Metrics Dashboard.</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodeTab</name>
    <message>
        <source>No answer.</source>
        <translation>Keine Antwort.</translation>
    </message>
    <message>
        <source>This node does not know what the page asks for. It may run an older version than this program.</source>
        <translation>Dieser Knoten kennt nicht, was die Seite anfragt. Vielleicht läuft dort eine ältere Version als dieses Programm.</translation>
    </message>
</context>
<context>
    <name>mdash::console::NodesPage</name>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Filter the nodes</source>
        <translation>Knoten filtern</translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation>%1 entlasten</translation>
    </message>
    <message>
        <source>Drain…</source>
        <translation>Entlasten…</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Have %1 serve again</source>
        <translation>%1 wieder in Dienst nehmen</translation>
    </message>
    <message>
        <source>Diagnostics…</source>
        <translation>Diagnose…</translation>
    </message>
    <message>
        <source>Save the diagnostics</source>
        <translation>Diagnose speichern</translation>
    </message>
    <message>
        <source>About the selected node</source>
        <translation>Zum gewählten Knoten</translation>
    </message>
    <message>
        <source>Earlier tabs</source>
        <translation>Vorige Reiter</translation>
    </message>
    <message>
        <source>Later tabs</source>
        <translation>Weitere Reiter</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Metriken</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Reach</source>
        <translation>Erreichbarkeit</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Alle Knoten</translation>
    </message>
    <message>
        <source>Ask all nodes</source>
        <translation>Alle Knoten fragen</translation>
    </message>
    <message>
        <source>Balancers stop sending to it; its live connections and its alert rules move to other nodes. Nodes that stay ready: %1.</source>
        <translation>Loadbalancer schicken ihm nichts mehr; seine Live-Verbindungen und Alarmregeln wechseln zu anderen Knoten. Knoten, die bereit bleiben: %1.</translation>
    </message>
    <message>
        <source>No other node is ready: balancers will have none to send to, and no node will record alerts.</source>
        <translation>Kein anderer Knoten ist bereit: Loadbalancer haben dann kein Ziel, und kein Knoten hält Alarme fest.</translation>
    </message>
    <message>
        <source>Drain %1?</source>
        <translation>%1 entlasten?</translation>
    </message>
    <message>
        <source>Esc keeps it serving.</source>
        <translation>Mit Esc bleibt er im Dienst.</translation>
    </message>
    <message>
        <source>Drain it</source>
        <translation>Entlasten</translation>
    </message>
    <message>
        <source>Save the diagnostics of %1 to %2</source>
        <translation>Diagnose von %1 in %2 speichern</translation>
    </message>
    <message>
        <source>Reload provisioning</source>
        <translation>Provisionierung neu laden</translation>
    </message>
    <message>
        <source>Applies the provisioning files now. Settings are read only when a node starts.</source>
        <translation>Wendet die Provisionierungsdateien jetzt an. Einstellungen liest ein Knoten nur beim Start.</translation>
    </message>
</context>
<context>
    <name>mdash::console::OutageView</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>Dann</translation>
    </message>
    <message>
        <source>Shards written</source>
        <translation>Shards</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Group of rules</source>
        <translation>Regelgruppe</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>Suppose these nodes are down:</source>
        <translation>Angenommen, diese Knoten fallen aus:</translation>
    </message>
    <message>
        <source>Nodes in the simulation</source>
        <translation>Knoten in der Simulation</translation>
    </message>
    <message>
        <source>Groups that move</source>
        <translation>Gruppen, die wechseln</translation>
    </message>
    <message>
        <source>No group of rules moves.</source>
        <translation>Keine Regelgruppe wechselt den Knoten.</translation>
    </message>
    <message>
        <source>This node cannot simulate. It may run an older version than this program.</source>
        <translation>Dieser Knoten kann nicht simulieren. Vielleicht hat er eine ältere Version als dieses Programm.</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Nicht bereit</translation>
    </message>
    <message>
        <source>Evaluates and sends</source>
        <translation>Wertet aus und sendet</translation>
    </message>
    <message>
        <source>Sends</source>
        <translation>Sendet</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>niemand</translation>
    </message>
    <message>
        <source>Tick a node to see who would take its part. Nothing is changed.</source>
        <translation>Haken Sie einen Knoten an, um zu sehen, wer seinen Teil übernähme. Nichts wird geändert.</translation>
    </message>
    <message>
        <source>Nobody evaluates, and nobody sends.</source>
        <translation>Niemand wertet aus, und niemand sendet.</translation>
    </message>
    <message>
        <source>Messages that were decided wait in the database.</source>
        <translation>Beschlossene Nachrichten warten in der Datenbank.</translation>
    </message>
    <message>
        <source>Each message is sent by the first of these that takes it: %1.</source>
        <translation>Jede Nachricht sendet, wer von diesen sie zuerst nimmt: %1.</translation>
    </message>
    <message>
        <source>Nobody evaluates.</source>
        <translation>Niemand wertet aus.</translation>
    </message>
    <message>
        <source>Rules that get another node: %1, within %2.</source>
        <translation>Regeln, die einen anderen Knoten bekommen: %1, binnen %2.</translation>
    </message>
    <message>
        <source>No evaluation is lost: the others have evaluated them all along.</source>
        <translation>Keine Auswertung geht verloren: Die anderen haben sie stets mit ausgewertet.</translation>
    </message>
    <message>
        <source>Their evaluations of that time are lost.</source>
        <translation>Ihre Auswertungen dieser Zeit gehen verloren.</translation>
    </message>
    <message>
        <source>Alerting goes on.</source>
        <translation>Die Alarmierung läuft weiter.</translation>
    </message>
</context>
<context>
    <name>mdash::console::OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>Bisher ist nichts geschehen.</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Befunde</translation>
    </message>
    <message>
        <source>Up.</source>
        <translation>In Betrieb.</translation>
    </message>
    <message>
        <source>Degraded.</source>
        <translation>Beeinträchtigt.</translation>
    </message>
    <message>
        <source>Down.</source>
        <translation>Ausgefallen.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Save as PDF…</source>
        <translation>Als PDF speichern…</translation>
    </message>
    <message>
        <source>Save the overview</source>
        <translation>Übersicht speichern</translation>
    </message>
    <message>
        <source>As %1 saw it on %2.</source>
        <translation>Aus Sicht von %1, Stand: %2.</translation>
    </message>
    <message>
        <source>No answer.</source>
        <translation>Keine Antwort.</translation>
    </message>
    <message>
        <source>Save the overview to %1</source>
        <translation>Übersicht in %1 speichern</translation>
    </message>
</context>
<context>
    <name>mdash::console::Page</name>
    <message>
        <source>This node does not know what the page asks for. It may run an older version than this program.</source>
        <translation>Dieser Knoten kennt nicht, was die Seite anfragt. Vielleicht läuft dort eine ältere Version als dieses Programm.</translation>
    </message>
    <message>
        <source>Not permitted.</source>
        <translation>Nicht erlaubt.</translation>
    </message>
    <message>
        <source>Old data.</source>
        <translation>Alte Daten.</translation>
    </message>
    <message>
        <source>No answer.</source>
        <translation>Keine Antwort.</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
</context>
<context>
    <name>mdash::console::PageTabs</name>
    <message>
        <source>Tabs</source>
        <translation>Tabs</translation>
    </message>
</context>
<context>
    <name>mdash::console::PanelCard</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>The node could not work it out.</source>
        <translation>Der Knoten konnte es nicht berechnen.</translation>
    </message>
    <message>
        <source>No data in this range</source>
        <translation>Keine Daten in diesem Zeitraum</translation>
    </message>
    <message>
        <source>Shown in the browser only: %1</source>
        <translation>Nur im Browser sichtbar: %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::PermissionTab</name>
    <message>
        <source>Permission</source>
        <translation>Berechtigung</translation>
    </message>
    <message>
        <source>Find a folder or dashboard</source>
        <translation>Ordner oder Dashboard suchen</translation>
    </message>
    <message>
        <source>Folder or dashboard</source>
        <translation>Ordner oder Dashboard</translation>
    </message>
    <message>
        <source>Select one row of the list above.</source>
        <translation>Wählen Sie eine Zeile der Liste oben.</translation>
    </message>
    <message>
        <source>No folder or dashboard matches.</source>
        <translation>Kein Ordner und kein Dashboard passt.</translation>
    </message>
    <message>
        <source>No permission on %1: the account is disabled.</source>
        <translation>Keine Berechtigung für %1: Das Konto ist deaktiviert.</translation>
    </message>
    <message>
        <source>No permission on %1.</source>
        <translation>Keine Berechtigung für %1.</translation>
    </message>
    <message>
        <source>Permission on %1: %2. The strongest entry counts.</source>
        <translation>Berechtigung für %1: %2. Der stärkste Eintrag zählt.</translation>
    </message>
    <message>
        <source>No entry here or on a folder above applies.</source>
        <translation>Kein Eintrag hier oder in einem Ordner darüber trifft zu.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Picture</name>
    <message>
        <source>The page had no data after 20 s.</source>
        <translation>Die Seite hatte nach 20 s keine Daten.</translation>
    </message>
    <message>
        <source>Nobody vouches for the certificate of %1 (SHA-256 %2). Trust it in the window first.</source>
        <translation>Niemand bürgt für das Zertifikat von %1 (SHA-256 %2). Vertrauen Sie ihm zuerst im Fenster.</translation>
    </message>
    <message>
        <source>Say who asks, see --help.</source>
        <translation>Geben Sie an, wer sich anmeldet, siehe --help.</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>%1 kann nicht geschrieben werden.</translation>
    </message>
</context>
<context>
    <name>mdash::console::PlanPanel</name>
    <message>
        <source>Apply the plan</source>
        <translation>Plan ausführen</translation>
    </message>
    <message>
        <source>Retry what failed</source>
        <translation>Fehlgeschlagenes wiederholen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Stop the plan</source>
        <translation>Plan anhalten</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>Weglassen</translation>
    </message>
    <message>
        <source>Discard the plan</source>
        <translation>Plan verwerfen</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Plan</translation>
    </message>
    <message>
        <source>Plan: %1 to do, %2 done, %3 failed</source>
        <translation>Plan: %1 offen, %2 erledigt, %3 fehlgeschlagen</translation>
    </message>
    <message>
        <source>Close the plan</source>
        <translation>Plan schließen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Delete for good?</source>
        <translation>Endgültig löschen?</translation>
    </message>
    <message>
        <source>Delete and apply</source>
        <translation>Löschen und ausführen</translation>
    </message>
</context>
<context>
    <name>mdash::console::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>Richtlinien</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>Alarmierung</translation>
    </message>
    <message>
        <source>Routes</source>
        <translation>Routen</translation>
    </message>
    <message>
        <source>Type the labels of an alert to see who would be told.</source>
        <translation>Geben Sie die Labels eines Alarms ein, um zu sehen, wer benachrichtigt würde.</translation>
    </message>
    <message>
        <source>Who takes this alert?</source>
        <translation>Wer übernimmt diesen Alarm?</translation>
    </message>
    <message>
        <source>Timings</source>
        <translation>Zeitpläne</translation>
    </message>
    <message>
        <source>There is no timing. Timings name the hours in which a policy is muted.</source>
        <translation>Es gibt keinen Zeitplan. Zeitpläne nennen die Stunden, in denen eine Richtlinie stumm ist.</translation>
    </message>
    <message>
        <source>New timing</source>
        <translation>Neuer Zeitplan</translation>
    </message>
    <message>
        <source>Edit the timing</source>
        <translation>Zeitplan bearbeiten</translation>
    </message>
    <message>
        <source>Delete the timing…</source>
        <translation>Zeitplan löschen…</translation>
    </message>
</context>
<context>
    <name>mdash::console::PolicyTree</name>
    <message>
        <source>Policies</source>
        <translation>Richtlinien</translation>
    </message>
    <message>
        <source>New policy below the selected one</source>
        <translation>Neue Richtlinie unter der gewählten</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message>
        <source>Edit the policy</source>
        <translation>Richtlinie bearbeiten</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message>
        <source>Move the policy up</source>
        <translation>Richtlinie nach oben schieben</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>Nach oben</translation>
    </message>
    <message>
        <source>Move the policy down</source>
        <translation>Richtlinie nach unten schieben</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Nach unten</translation>
    </message>
    <message>
        <source>Delete the policy…</source>
        <translation>Richtlinie löschen…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>Show the contact point</source>
        <translation>Kontaktpunkt zeigen</translation>
    </message>
    <message>
        <source>Contact point</source>
        <translation>Kontaktpunkt</translation>
    </message>
    <message>
        <source>This is a draft. Alerts follow it once it is saved.</source>
        <translation>Dies ist ein Entwurf. Alarme folgen ihm, sobald er gespeichert ist.</translation>
    </message>
    <message>
        <source>Edit the policies</source>
        <translation>Richtlinien bearbeiten</translation>
    </message>
    <message>
        <source>Its alerts go to another policy that fits, or else to %1.</source>
        <translation>Ihre Alarme gehen an eine andere passende Richtlinie, sonst an %1.</translation>
    </message>
    <message>
        <source>Policies below it that go with it: %1.</source>
        <translation>Untergeordnete Richtlinien, die mit ihr wegfallen: %1.</translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>Die Richtlinie %1 löschen?</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>The tree has changed meanwhile, so nothing was deleted.</source>
        <translation>Der Baum hat sich inzwischen geändert, daher wurde nichts gelöscht.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Preferences</name>
    <message>
        <source>Language of the &amp;desktop</source>
        <translation>Sprache des &amp;Desktops</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>&amp;Colours</source>
        <translation>&amp;Farben</translation>
    </message>
    <message>
        <source>Colours of the &amp;desktop</source>
        <translation>Farben des D&amp;esktops</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>D&amp;ark</source>
        <translation>&amp;Dunkel</translation>
    </message>
    <message>
        <source>Strong &amp;contrast</source>
        <translation>Hoher &amp;Kontrast</translation>
    </message>
    <message>
        <source>&amp;Density</source>
        <translation>&amp;Dichte</translation>
    </message>
    <message>
        <source>C&amp;omfortable</source>
        <translation>&amp;Bequem</translation>
    </message>
    <message>
        <source>&amp;Compact</source>
        <translation>&amp;Kompakt</translation>
    </message>
    <message>
        <source>&amp;Size of text</source>
        <translation>Sc&amp;hriftgröße</translation>
    </message>
    <message>
        <source>La&amp;nguage</source>
        <translation>&amp;Sprache</translation>
    </message>
    <message>
        <source>Time &amp;zone</source>
        <translation>&amp;Zeitzone</translation>
    </message>
    <message>
        <source>&amp;Local time</source>
        <translation>&amp;Ortszeit</translation>
    </message>
    <message>
        <source>&amp;UTC</source>
        <translation>&amp;UTC</translation>
    </message>
    <message>
        <source>Refresh in&amp;terval</source>
        <translation>Aktualisierungsinter&amp;vall</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>%1 kann nicht geschrieben werden.</translation>
    </message>
    <message>
        <source>%1 is taken by &quot;%2&quot;.</source>
        <translation>%1 ist durch „%2“ belegt.</translation>
    </message>
    <message>
        <source>%1 is needed for typing. Expected other keys with Ctrl or Alt, or F1 to F12.</source>
        <translation>%1 wird zum Schreiben gebraucht. Erwartet werden andere Tasten mit Strg oder Alt, oder F1 bis F12.</translation>
    </message>
</context>
<context>
    <name>mdash::console::PreferencesForm</name>
    <message>
        <source>Check the keychain</source>
        <translation>Schlüsselbund prüfen</translation>
    </message>
    <message>
        <source>Keychain</source>
        <translation>Schlüsselbund</translation>
    </message>
    <message>
        <source>Not asked yet.</source>
        <translation>Noch nicht gefragt.</translation>
    </message>
    <message>
        <source>It answers.</source>
        <translation>Er antwortet.</translation>
    </message>
    <message>
        <source>None found, or locked. Passwords are kept until the program ends.</source>
        <translation>Keiner gefunden, oder gesperrt. Passwörter bleiben bis zum Programmende erhalten.</translation>
    </message>
</context>
<context>
    <name>mdash::console::PreviewBar</name>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Time range as saved</source>
        <translation>Zeitraum wie gespeichert</translation>
    </message>
    <message>
        <source>Ask for the data again</source>
        <translation>Daten erneut abfragen</translation>
    </message>
</context>
<context>
    <name>mdash::console::ProblemsPane</name>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message>
        <source>Data source %1</source>
        <translation>Datenquelle %1</translation>
    </message>
    <message>
        <source>It is not here.</source>
        <translation>Es gibt sie hier nicht.</translation>
    </message>
    <message>
        <source>It is not here; another one of its type stands in.</source>
        <translation>Es gibt sie hier nicht; eine andere desselben Typs springt ein.</translation>
    </message>
    <message>
        <source>Variable %1</source>
        <translation>Variable %1</translation>
    </message>
    <message>
        <source>Panel %1</source>
        <translation>Panel %1</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>Teil</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Running all panels</source>
        <translation>Alle Panels werden ausgeführt</translation>
    </message>
    <message>
        <source>All panels ran at %1. Enter on a problem of one shows its JSON.</source>
        <translation>Alle Panels liefen um %1. Die Eingabetaste zeigt zum Problem eines Panels dessen JSON.</translation>
    </message>
    <message>
        <source>No problems were found.</source>
        <translation>Es wurden keine Probleme gefunden.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ProfileForm</name>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>&amp;Environment</source>
        <translation>&amp;Umgebung</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>&amp;Colour</source>
        <translation>Fa&amp;rbe</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Rot</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Orange</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Grün</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>Blau</translation>
    </message>
    <message>
        <source>Purple</source>
        <translation>Violett</translation>
    </message>
    <message>
        <source>No&amp;des</source>
        <translation>&amp;Knoten</translation>
    </message>
    <message>
        <source>Sign in &amp;with</source>
        <translation>Anmelden &amp;mit</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Token of a service account</source>
        <translation>Token eines Dienstkontos</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Benutzer</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>&amp;Passwort</translation>
    </message>
    <message>
        <source>&amp;Keep it in the keychain</source>
        <translation>Im S&amp;chlüsselbund aufbewahren</translation>
    </message>
    <message>
        <source>&amp;Authority (CA)</source>
        <translation>&amp;Zertifizierungsstelle (CA)</translation>
    </message>
    <message>
        <source>Those of the system</source>
        <translation>Die des Systems</translation>
    </message>
    <message>
        <source>C&amp;lient certificate</source>
        <translation>C&amp;lient-Zertifikat</translation>
    </message>
    <message>
        <source>Its ke&amp;y</source>
        <translation>S&amp;ein Schlüssel</translation>
    </message>
    <message>
        <source>In the certificate&apos;s file</source>
        <translation>In der Datei des Zertifikats</translation>
    </message>
    <message>
        <source>&amp;Read-only</source>
        <translation>Schreib&amp;geschützt</translation>
    </message>
    <message>
        <source>Watc&amp;h it from the tray, and ring when it cannot</source>
        <translation>Aus dem Infobereich über&amp;wachen und läuten, wenn er es nicht kann</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Auswählen…</translation>
    </message>
    <message>
        <source>Choose a file</source>
        <translation>Datei auswählen</translation>
    </message>
    <message>
        <source>PEM files (*.pem *.crt *.cer *.key);;All files (*)</source>
        <translation>PEM-Dateien (*.pem *.crt *.cer *.key);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>From the keychain, if it is there</source>
        <translation>Aus dem Schlüsselbund, falls dort vorhanden</translation>
    </message>
    <message>
        <source>Passphrase of the key</source>
        <translation>Passphrase des Schlüssels</translation>
    </message>
    <message>
        <source>If it has one</source>
        <translation>Falls er eine hat</translation>
    </message>
</context>
<context>
    <name>mdash::console::ProfileStore</name>
    <message>
        <source>%1 is no file of profiles: %2</source>
        <translation>%1 ist keine Datei mit Profilen: %2</translation>
    </message>
    <message>
        <source>The profile is &quot;%1&quot;, but there are none yet.</source>
        <translation>Das Profil ist „%1“, aber es gibt noch keine.</translation>
    </message>
    <message>
        <source>The profile is &quot;%1&quot;, expected one of %2.</source>
        <translation>Das Profil ist „%1“, erwartet wird eines von %2.</translation>
    </message>
    <message>
        <source>The name is &quot;%1&quot;, expected one that no other profile has.</source>
        <translation>Der Name ist „%1“, erwartet wird einer, den kein anderes Profil hat.</translation>
    </message>
</context>
<context>
    <name>mdash::console::QueryBox</name>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Show it as</source>
        <translation>Zeigen als</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Diagramm</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>Log lines</source>
        <translation>Logzeilen</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>Type a query and press Enter.</source>
        <translation>Geben Sie eine Abfrage ein und drücken Sie die Eingabetaste.</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>Wird geladen</translation>
    </message>
</context>
<context>
    <name>mdash::console::ReachTab</name>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>The node is busy, cut off, or of an older release.</source>
        <translation>Der Knoten ist ausgelastet, abgeschnitten oder von einer älteren Version.</translation>
    </message>
    <message>
        <source>Not used</source>
        <translation>Nicht verwendet</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Erreicht</translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>Reach</source>
        <translation>Erreichbarkeit</translation>
    </message>
    <message>
        <source>Is reached by</source>
        <translation>Wird erreicht von</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Heard</source>
        <translation>Gehört</translation>
    </message>
    <message>
        <source>Not heard</source>
        <translation>Nicht gehört</translation>
    </message>
    <message>
        <source>Data sources are not checked: %1</source>
        <translation>Datenquellen werden nicht geprüft: %1</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Data sources and receivers of this organisation as of %1. Receivers are connected to, and sent nothing.</source>
        <translation>Datenquellen und Empfänger dieser Organisation, Stand %1. Zu Empfängern wird nur eine Verbindung aufgebaut, nichts gesendet.</translation>
    </message>
    <message>
        <source>Receivers are not checked: %1</source>
        <translation>Empfänger werden nicht geprüft: %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::ReceiverTestView</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Integration</source>
        <translation>Integration</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Results of the test</source>
        <translation>Ergebnisse des Tests</translation>
    </message>
    <message>
        <source>A test sends a real message. From each node it shows whether one of them cannot reach the receiver.</source>
        <translation>Ein Test sendet eine echte Nachricht. Von jedem Knoten aus zeigt er, ob einer den Empfänger nicht erreicht.</translation>
    </message>
    <message>
        <source>This contact point has no integration, so it tells nobody.</source>
        <translation>Dieser Kontaktpunkt hat keine Integration und benachrichtigt niemanden.</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Wird gesendet…</translation>
    </message>
    <message>
        <source>Test %1</source>
        <translation>%1 testen</translation>
    </message>
    <message>
        <source>Test messages that arrived: %1 of %2.</source>
        <translation>Angekommene Testnachrichten: %1 von %2.</translation>
    </message>
    <message>
        <source>No message arrived from %1.</source>
        <translation>Von %1 kam keine Nachricht an.</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
</context>
<context>
    <name>mdash::console::RelatedRows</name>
    <message>
        <source>Details: %1</source>
        <translation>Details: %1</translation>
    </message>
    <message>
        <source>Select one row of the list above.</source>
        <translation>Wählen Sie eine Zeile der Liste oben.</translation>
    </message>
</context>
<context>
    <name>mdash::console::RevertQuestion</name>
    <message>
        <source>Revert…</source>
        <translation>Zurücknehmen…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Revert this change of %1?</source>
        <translation>Diese Änderung an %1 zurücknehmen?</translation>
    </message>
    <message>
        <source>Revert</source>
        <translation>Zurücknehmen</translation>
    </message>
    <message>
        <source>Revert a change of %1</source>
        <translation>Änderung an %1 zurücknehmen</translation>
    </message>
    <message>
        <source>It belongs to organisation %1, and you work in %2.</source>
        <translation>Das Objekt gehört zu Organisation %1; Sie arbeiten in %2.</translation>
    </message>
    <message>
        <source>It has been deleted since.</source>
        <translation>Das Objekt wurde seither gelöscht.</translation>
    </message>
    <message>
        <source>Reverted.</source>
        <translation>Zurückgenommen.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Not reverted.</source>
        <translation>Nicht zurückgenommen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::RoutingActs</name>
    <message>
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>the rule %1</source>
        <translation>die Regel %1</translation>
    </message>
    <message>
        <source>%1 cannot be deleted. Change first what uses it: %2.</source>
        <translation>%1 lässt sich nicht löschen. Ändern Sie zuerst, was es verwendet: %2.</translation>
    </message>
    <message>
        <source>Nothing was found that uses it.</source>
        <translation>Es wurde nichts gefunden, das es verwendet.</translation>
    </message>
    <message>
        <source>Texts that call it will fail. It is used by: %1.</source>
        <translation>Texte, die sie aufrufen, werden fehlschlagen. Es verwenden sie: %1.</translation>
    </message>
    <message>
        <source>Its secrets are lost, so this cannot be undone here.</source>
        <translation>Die Geheimnisse gehen verloren, daher lässt sich das hier nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>%1 löschen?</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Deleted: %1.</source>
        <translation>Gelöscht: %1.</translation>
    </message>
    <message>
        <source>Restore %1</source>
        <translation>%1 wiederherstellen</translation>
    </message>
</context>
<context>
    <name>mdash::console::RoutingEditor</name>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Save or discard this draft first.</source>
        <translation>Speichern oder verwerfen Sie zuerst diesen Entwurf.</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>Erwartet wird ein Name.</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>Wird gespeichert</translation>
    </message>
    <message>
        <source>Save the policies</source>
        <translation>Richtlinien speichern</translation>
    </message>
    <message>
        <source>Save %1</source>
        <translation>%1 speichern</translation>
    </message>
    <message>
        <source>Save over it</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>What you changed is not saved.</source>
        <translation>Ihre Änderungen sind nicht gespeichert.</translation>
    </message>
    <message>
        <source>Discard the changes</source>
        <translation>Änderungen verwerfen</translation>
    </message>
</context>
<context>
    <name>mdash::console::RoutingForm</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
</context>
<context>
    <name>mdash::console::RowActs</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>mdash::console::RowsView</name>
    <message>
        <source>Copy as &amp;TSV</source>
        <translation>Als &amp;TSV kopieren</translation>
    </message>
    <message>
        <source>Copy as &amp;JSON</source>
        <translation>Als &amp;JSON kopieren</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Als &amp;Markdown kopieren</translation>
    </message>
    <message>
        <source>C&amp;olumns</source>
        <translation>&amp;Spalten</translation>
    </message>
</context>
<context>
    <name>mdash::console::RunningQueriesView</name>
    <message>
        <source>Cancel queries…</source>
        <translation>Abfragen abbrechen…</translation>
    </message>
    <message>
        <source>Filter the running queries</source>
        <translation>Laufende Abfragen filtern</translation>
    </message>
    <message>
        <source>Running queries</source>
        <translation>Laufende Abfragen</translation>
    </message>
    <message>
        <source>No query waits for a data source now.</source>
        <translation>Zurzeit wartet keine Abfrage auf eine Datenquelle.</translation>
    </message>
    <message>
        <source>This node&apos;s release does not tell that.</source>
        <translation>Die Version dieses Knotens gibt das nicht an.</translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 antwortet nicht.</translation>
    </message>
    <message>
        <source>Younger ones on %1: %2.</source>
        <translation>Jüngere auf %1: %2.</translation>
    </message>
    <message>
        <source>Cancel the selected queries (%1)?</source>
        <translation>Die ausgewählten Abfragen (%1) abbrechen?</translation>
    </message>
    <message>
        <source>Panels that wait for them show an error, and alert rules count one. Esc lets them run.</source>
        <translation>Panels, die darauf warten, zeigen einen Fehler, und Alarmregeln werten einen. Esc lässt sie weiterlaufen.</translation>
    </message>
    <message>
        <source>Cancel them</source>
        <translation>Jetzt abbrechen</translation>
    </message>
    <message>
        <source>Cancel queries</source>
        <translation>Abfragen abbrechen</translation>
    </message>
</context>
<context>
    <name>mdash::console::ServiceAccountsPage</name>
    <message>
        <source>Service accounts</source>
        <translation>Dienstkonten</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Filter, such as role:admin expiry:expire</source>
        <translation>Filter, etwa role:admin expiry:läuft</translation>
    </message>
    <message>
        <source>No service account matches. Programs sign in with the tokens of one.</source>
        <translation>Kein Dienstkonto passt. Programme melden sich mit den Tokens eines Dienstkontos an.</translation>
    </message>
    <message>
        <source>Copy token</source>
        <translation>Token kopieren</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Set role</source>
        <translation>Rolle festlegen</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>Deaktivieren</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>Aktivieren</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Add service account</source>
        <translation>Dienstkonto hinzufügen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>Erwartet wird ein Name.</translation>
    </message>
    <message>
        <source>Add service account…</source>
        <translation>Dienstkonto hinzufügen…</translation>
    </message>
    <message>
        <source>New service account</source>
        <translation>Neues Dienstkonto</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>The service account %1</source>
        <translation>Das Dienstkonto %1</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Tokens</translation>
    </message>
    <message>
        <source>No program can use this account until it has a token.</source>
        <translation>Ohne Token kann kein Programm dieses Konto verwenden.</translation>
    </message>
    <message>
        <source>Add token</source>
        <translation>Token hinzufügen</translation>
    </message>
    <message>
        <source>Expiry</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>After a day</source>
        <translation>Nach einem Tag</translation>
    </message>
    <message>
        <source>After %1 days</source>
        <translation>Nach %1 Tagen</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>New token of %1</source>
        <translation>Neues Token für %1</translation>
    </message>
    <message>
        <source>Add token…</source>
        <translation>Token hinzufügen…</translation>
    </message>
    <message>
        <source>Delete token</source>
        <translation>Token löschen</translation>
    </message>
    <message>
        <source>Copy the token %1 now: it is not shown again.</source>
        <translation>Kopieren Sie das Token %1 jetzt: Es wird nicht noch einmal gezeigt.</translation>
    </message>
</context>
<context>
    <name>mdash::console::SessionsPage</name>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Filter, such as user:ana client:firefox</source>
        <translation>Filter, etwa user:ana client:firefox</translation>
    </message>
    <message>
        <source>No session matches.</source>
        <translation>Keine Sitzung passt.</translation>
    </message>
    <message>
        <source>Revoke session</source>
        <translation>Sitzung beenden</translation>
    </message>
    <message>
        <source>Sign out everywhere</source>
        <translation>Überall abmelden</translation>
    </message>
    <message>
        <source>Show the user</source>
        <translation>Benutzer zeigen</translation>
    </message>
</context>
<context>
    <name>mdash::console::SettingsPage</name>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>This console</source>
        <translation>Diese Konsole</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Settings of the cluster</source>
        <translation>Einstellungen des Clusters</translation>
    </message>
    <message>
        <source>No setting matches.</source>
        <translation>Keine Einstellung passt.</translation>
    </message>
    <message>
        <source>Filter, such as section:server -origin:default</source>
        <translation>Filter, etwa section:server -origin:standard</translation>
    </message>
    <message>
        <source>Values and origins are those of %1. Other values at other nodes: %2. A node reads its settings from file, environment and command line when it starts.</source>
        <translation>Werte und Herkunft sind die von %1. Abweichende Werte auf anderen Knoten: %2. Ein Knoten liest seine Einstellungen beim Start aus Datei, Umgebung und Befehlszeile.</translation>
    </message>
    <message>
        <source>These are the values of %1. Origins and other nodes are not known now.</source>
        <translation>Dies sind die Werte von %1. Herkunft und andere Knoten sind zurzeit nicht bekannt.</translation>
    </message>
</context>
<context>
    <name>mdash::console::ShortcutEditor</name>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>Usual keys</source>
        <translation>Übliche Tasten</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Change the keys…</source>
        <translation>Tasten ändern…</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>Keine Tasten</translation>
    </message>
    <message>
        <source>Reset all keys</source>
        <translation>Alle Tasten zurücksetzen</translation>
    </message>
    <message>
        <source>Press the keys for &quot;%1&quot;, or Esc to leave them.</source>
        <translation>Drücken Sie die Tasten für „%1“, oder Esc, um sie zu lassen.</translation>
    </message>
</context>
<context>
    <name>mdash::console::SilenceForm</name>
    <message>
        <source>Silence</source>
        <translation>Stummschalten</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Comment</source>
        <translation>Kommentar</translation>
    </message>
    <message>
        <source>Why, for whoever finds it</source>
        <translation>Warum, für alle, die sie finden</translation>
    </message>
    <message>
        <source>New silence</source>
        <translation>Neue Stummschaltung</translation>
    </message>
    <message>
        <source>Counting…</source>
        <translation>Wird gezählt…</translation>
    </message>
    <message>
        <source>Name at least one label.</source>
        <translation>Nennen Sie mindestens ein Label.</translation>
    </message>
    <message>
        <source>That is everything that fires.</source>
        <translation>Das ist alles, was ausgelöst ist.</translation>
    </message>
    <message>
        <source>Matches one alert now.</source>
        <translation>Trifft derzeit auf einen Alarm zu.</translation>
    </message>
    <message>
        <source>Matches %1 alerts now.</source>
        <translation>Trifft derzeit auf %1 Alarme zu.</translation>
    </message>
    <message>
        <source>The duration is &quot;%1&quot;, expected one such as 90m, 2h or 3d, of at most ten years.</source>
        <translation>Die Dauer ist „%1“, erwartet wird eine wie 90m, 2h oder 3d, höchstens zehn Jahre.</translation>
    </message>
    <message>
        <source>A silence needs a comment.</source>
        <translation>Eine Stummschaltung braucht einen Kommentar.</translation>
    </message>
    <message>
        <source>Silence for %1: %2</source>
        <translation>Für %1 stummschalten: %2</translation>
    </message>
</context>
<context>
    <name>mdash::console::SilencesPage</name>
    <message>
        <source>Silences</source>
        <translation>Stummschaltungen</translation>
    </message>
    <message>
        <source>Alerting</source>
        <translation>Alarmierung</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Matchers</source>
        <translation>Bedingungen</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>Bis</translation>
    </message>
    <message>
        <source>Created by</source>
        <translation>Erstellt von</translation>
    </message>
    <message>
        <source>Comment</source>
        <translation>Kommentar</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>Labels</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>No silence is found. A silence keeps alerts from being told for a while.</source>
        <translation>Keine Stummschaltung gefunden. Eine Stummschaltung hält Alarme eine Zeit lang zurück.</translation>
    </message>
    <message>
        <source>Filter, such as state:active by:ana web-3</source>
        <translation>Filtern, etwa state:aktiv by:ana web-3</translation>
    </message>
    <message>
        <source>Silenced alerts</source>
        <translation>Stummgeschaltete Alarme</translation>
    </message>
    <message>
        <source>The alerts that the selected silences hold are listed here.</source>
        <translation>Hier stehen die Alarme, die die gewählten Stummschaltungen zurückhalten.</translation>
    </message>
    <message>
        <source>New silence…</source>
        <translation>Neue Stummschaltung…</translation>
    </message>
    <message>
        <source>Duplicate…</source>
        <translation>Duplizieren…</translation>
    </message>
    <message>
        <source>Extend</source>
        <translation>Verlängern</translation>
    </message>
    <message>
        <source>Extend by an hour</source>
        <translation>Um eine Stunde verlängern</translation>
    </message>
    <message>
        <source>Extend by 8 hours</source>
        <translation>Um 8 Stunden verlängern</translation>
    </message>
    <message>
        <source>Extend by a day</source>
        <translation>Um einen Tag verlängern</translation>
    </message>
    <message>
        <source>Extend by a week</source>
        <translation>Um eine Woche verlängern</translation>
    </message>
    <message>
        <source>Expire…</source>
        <translation>Beenden…</translation>
    </message>
    <message>
        <source>it resolves</source>
        <translation>er endet</translation>
    </message>
    <message>
        <source>Extend silences</source>
        <translation>Stummschaltungen verlängern</translation>
    </message>
    <message>
        <source>Firing alerts that will be told again, unless something else keeps them quiet: %1.</source>
        <translation>Ausgelöste Alarme, die wieder gemeldet werden, falls nichts anderes sie zurückhält: %1.</translation>
    </message>
    <message>
        <source>Expire now</source>
        <translation>Jetzt beenden</translation>
    </message>
    <message>
        <source>Expire silences</source>
        <translation>Stummschaltungen beenden</translation>
    </message>
    <message>
        <source>Expire %1?</source>
        <translation>%1 beenden?</translation>
    </message>
</context>
<context>
    <name>mdash::console::SourceFields</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Default data source</source>
        <translation>Standard-Datenquelle</translation>
    </message>
    <message>
        <source>Stored. Type to replace it.</source>
        <translation>Gespeichert. Tippen Sie, um es zu ersetzen.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
</context>
<context>
    <name>mdash::console::SourceForm</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Save and test from all nodes</source>
        <translation>Speichern und von allen Knoten testen</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Save or cancel this one first.</source>
        <translation>Speichern Sie zuerst diese oder brechen Sie ab.</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>Erwartet wird ein Name.</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>Wird gespeichert</translation>
    </message>
    <message>
        <source>Save %1</source>
        <translation>%1 speichern</translation>
    </message>
    <message>
        <source>It was changed meanwhile. Saving again sets only the fields that you changed.</source>
        <translation>Sie wurde inzwischen geändert. Erneutes Speichern setzt nur die Felder, die Sie geändert haben.</translation>
    </message>
    <message>
        <source>Save again</source>
        <translation>Erneut speichern</translation>
    </message>
</context>
<context>
    <name>mdash::console::StateTimeline</name>
    <message>
        <source>Timeline of states</source>
        <translation>Zeitleiste der Zustände</translation>
    </message>
    <message>
        <source>Instances: %1. Changes of state: %2. The table History lists them.</source>
        <translation>Instanzen: %1. Zustandswechsel: %2. Die Tabelle „Verlauf“ führt sie auf.</translation>
    </message>
</context>
<context>
    <name>mdash::console::StatusLine</name>
    <message>
        <source>not connected</source>
        <translation>nicht verbunden</translation>
    </message>
    <message>
        <source>data %1 old</source>
        <translation>Daten %1 alt</translation>
    </message>
    <message>
        <source>data of %1</source>
        <translation>Daten von %1</translation>
    </message>
    <message>
        <source>Unsaved drafts: %1</source>
        <translation>Ungespeicherte Entwürfe: %1</translation>
    </message>
</context>
<context>
    <name>mdash::console::TailView</name>
    <message>
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>Folgen</translation>
    </message>
    <message>
        <source>Pause (%1 more)</source>
        <translation>Pausieren (%1 weitere)</translation>
    </message>
</context>
<context>
    <name>mdash::console::TeamsPage</name>
    <message>
        <source>Teams</source>
        <translation>Teams</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Filter by name or e-mail</source>
        <translation>Nach Name oder E-Mail filtern</translation>
    </message>
    <message>
        <source>No team matches. A team gives all its members the same permissions.</source>
        <translation>Kein Team passt. Ein Team gibt allen Mitgliedern dieselben Berechtigungen.</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>Expected a name.</source>
        <translation>Erwartet wird ein Name.</translation>
    </message>
    <message>
        <source>The team %1</source>
        <translation>Das Team %1</translation>
    </message>
    <message>
        <source>Add team…</source>
        <translation>Team hinzufügen…</translation>
    </message>
    <message>
        <source>New team</source>
        <translation>Neues Team</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>This team has no members yet.</source>
        <translation>Dieses Team hat noch keine Mitglieder.</translation>
    </message>
    <message>
        <source>Add members</source>
        <translation>Mitglieder hinzufügen</translation>
    </message>
    <message>
        <source>Logins, with commas between them</source>
        <translation>Benutzernamen, durch Kommas getrennt</translation>
    </message>
    <message>
        <source>New members of %1</source>
        <translation>Neue Mitglieder von %1</translation>
    </message>
    <message>
        <source>Add members…</source>
        <translation>Mitglieder hinzufügen…</translation>
    </message>
    <message>
        <source>Make admin</source>
        <translation>Zum Admin machen</translation>
    </message>
    <message>
        <source>Make plain member</source>
        <translation>Zum einfachen Mitglied machen</translation>
    </message>
    <message>
        <source>Remove from the team</source>
        <translation>Aus dem Team entfernen</translation>
    </message>
    <message>
        <source>Folders and dashboards</source>
        <translation>Ordner und Dashboards</translation>
    </message>
    <message>
        <source>No folder or dashboard gives this team a permission.</source>
        <translation>Kein Ordner und kein Dashboard gibt diesem Team eine Berechtigung.</translation>
    </message>
</context>
<context>
    <name>mdash::console::Tray</name>
    <message>
        <source>&amp;Clusters…</source>
        <translation>&amp;Cluster…</translation>
    </message>
    <message>
        <source>&amp;Quit, and watch no more</source>
        <translation>&amp;Beenden und nicht mehr überwachen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No watched cluster is in trouble.</source>
        <translation>Kein überwachter Cluster hat eine Störung.</translation>
    </message>
</context>
<context>
    <name>mdash::console::UsagePane</name>
    <message>
        <source>Alert rule that links to it</source>
        <translation>Alarmregel, die darauf verweist</translation>
    </message>
    <message>
        <source>Public link</source>
        <translation>Öffentlicher Link</translation>
    </message>
    <message>
        <source>Home page of</source>
        <translation>Startseite von</translation>
    </message>
    <message>
        <source>Playlist that shows it</source>
        <translation>Playlist, die es zeigt</translation>
    </message>
    <message>
        <source>Not named here: %1</source>
        <translation>Hier nicht genannt: %1</translation>
    </message>
    <message>
        <source>Data source that it asks</source>
        <translation>Datenquelle, die es abfragt</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Verwendung</translation>
    </message>
    <message>
        <source>No alert rule, playlist, home page or public link depends on it.</source>
        <translation>Keine Alarmregel, Playlist, Startseite und kein öffentlicher Link hängt davon ab.</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
</context>
<context>
    <name>mdash::console::UsersPage</name>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Filter, such as role:admin -state:disabled ana</source>
        <translation>Filter, etwa role:admin -state:deaktiviert ana</translation>
    </message>
    <message>
        <source>Nobody matches.</source>
        <translation>Niemand passt.</translation>
    </message>
    <message>
        <source>Add user…</source>
        <translation>Benutzer hinzufügen…</translation>
    </message>
    <message>
        <source>Set role</source>
        <translation>Rolle festlegen</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>Deaktivieren</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>Aktivieren</translation>
    </message>
    <message>
        <source>Sign out everywhere</source>
        <translation>Überall abmelden</translation>
    </message>
    <message>
        <source>Add user</source>
        <translation>Benutzer hinzufügen</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Expected a login or an e-mail address.</source>
        <translation>Erwartet wird ein Benutzername oder eine E-Mail-Adresse.</translation>
    </message>
    <message>
        <source>New user</source>
        <translation>Neuer Benutzer</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Remove from the organisation</source>
        <translation>Aus der Organisation entfernen</translation>
    </message>
    <message>
        <source>Add to the team</source>
        <translation>Zum Team hinzufügen</translation>
    </message>
    <message>
        <source>Team</source>
        <translation>Team</translation>
    </message>
    <message>
        <source>There is no team yet. Add one on the page Teams.</source>
        <translation>Es gibt noch kein Team. Legen Sie auf der Seite Teams eines an.</translation>
    </message>
    <message>
        <source>Add the selected users to a team</source>
        <translation>Die gewählten Benutzer zu einem Team hinzufügen</translation>
    </message>
    <message>
        <source>Add to team…</source>
        <translation>Ins Team…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Import users</source>
        <translation>Benutzer importieren</translation>
    </message>
    <message>
        <source>Tables (*.csv *.tsv *.txt)</source>
        <translation>Tabellen (*.csv *.tsv *.txt)</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Export users</source>
        <translation>Benutzer exportieren</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Nichts wurde importiert.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Users in the file: %1. Changes that wait in the plan: %2.</source>
        <translation>Benutzer in der Datei: %1. Änderungen, die im Plan warten: %2.</translation>
    </message>
    <message>
        <source>Columns that are ignored: %1.</source>
        <translation>Nicht beachtete Spalten: %1.</translation>
    </message>
    <message>
        <source>The list of users is not there yet.</source>
        <translation>Die Liste der Benutzer ist noch nicht da.</translation>
    </message>
    <message>
        <source>Users written to %1: %2.</source>
        <translation>Benutzer, die in %1 geschrieben wurden: %2.</translation>
    </message>
    <message>
        <source>Nothing was exported.</source>
        <translation>Nichts wurde exportiert.</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Server administrator</source>
        <translation>Serveradministrator</translation>
    </message>
    <message>
        <source>Profile of %1</source>
        <translation>Profil von %1</translation>
    </message>
    <message>
        <source>Edit user…</source>
        <translation>Benutzer bearbeiten…</translation>
    </message>
    <message>
        <source>Set password</source>
        <translation>Passwort festlegen</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Neues Passwort</translation>
    </message>
    <message>
        <source>Once more</source>
        <translation>Noch einmal</translation>
    </message>
    <message>
        <source>New password for %1. Their other sessions end.</source>
        <translation>Neues Passwort für %1. Die anderen Sitzungen des Kontos enden.</translation>
    </message>
    <message>
        <source>The two passwords differ.</source>
        <translation>Die beiden Passwörter sind verschieden.</translation>
    </message>
    <message>
        <source>Set password…</source>
        <translation>Passwort festlegen…</translation>
    </message>
    <message>
        <source>Organisations</source>
        <translation>Organisationen</translation>
    </message>
    <message>
        <source>In no organisation.</source>
        <translation>In keiner Organisation.</translation>
    </message>
    <message>
        <source>Add to the organisation</source>
        <translation>Zur Organisation hinzufügen</translation>
    </message>
    <message>
        <source>Organisation</source>
        <translation>Organisation</translation>
    </message>
    <message>
        <source>Another organisation for %1</source>
        <translation>Eine weitere Organisation für %1</translation>
    </message>
    <message>
        <source>Add to an organisation…</source>
        <translation>Zu einer Organisation hinzufügen…</translation>
    </message>
    <message>
        <source>Set role there</source>
        <translation>Rolle dort festlegen</translation>
    </message>
    <message>
        <source>Remove from there</source>
        <translation>Dort entfernen</translation>
    </message>
    <message>
        <source>Teams</source>
        <translation>Teams</translation>
    </message>
    <message>
        <source>In no team of this organisation.</source>
        <translation>In keinem Team dieser Organisation.</translation>
    </message>
    <message>
        <source>Remove from the team</source>
        <translation>Aus dem Team entfernen</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Signed in nowhere.</source>
        <translation>Nirgends angemeldet.</translation>
    </message>
    <message>
        <source>Revoke session</source>
        <translation>Sitzung beenden</translation>
    </message>
    <message>
        <source>All invitations</source>
        <translation>Alle Einladungen</translation>
    </message>
    <message>
        <source>No invitation waits.</source>
        <translation>Keine Einladung ist offen.</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>Link kopieren</translation>
    </message>
    <message>
        <source>Revoke invitation</source>
        <translation>Einladung widerrufen</translation>
    </message>
    <message>
        <source>Invite</source>
        <translation>Einladen</translation>
    </message>
    <message>
        <source>E-mail or login</source>
        <translation>E-Mail oder Benutzername</translation>
    </message>
    <message>
        <source>Send the link by e-mail</source>
        <translation>Link per E-Mail senden</translation>
    </message>
    <message>
        <source>Invite…</source>
        <translation>Einladen…</translation>
    </message>
    <message>
        <source>New invitation</source>
        <translation>Neue Einladung</translation>
    </message>
</context>
<context>
    <name>mdash::console::VersionsPane</name>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Wiederherstellen…</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>Version %1 becomes the newest, for all who look at the dashboard. The others stay.</source>
        <translation>Version %1 wird die neueste, für alle, die das Dashboard ansehen. Die anderen bleiben.</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>Select a version to see what it changed, or two to compare them.</source>
        <translation>Wählen Sie eine Version, um ihre Änderungen zu sehen, oder zwei, um sie zu vergleichen.</translation>
    </message>
    <message>
        <source>No version before this one is kept.</source>
        <translation>Vor dieser ist keine Version aufbewahrt.</translation>
    </message>
    <message>
        <source>From version %1 to version %2</source>
        <translation>Von Version %1 zu Version %2</translation>
    </message>
    <message>
        <source>Restore version %1 of %2</source>
        <translation>Version %1 von %2 wiederherstellen</translation>
    </message>
</context>
<context>
    <name>mdash::console::WindowMenus</name>
    <message>
        <source>&amp;Sort by</source>
        <translation>&amp;Sortieren nach</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Layouts</source>
        <translation>Anordnung&amp;en</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>&amp;Gehe zu</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
</context>
<context>
    <name>mdash::console::WindowSearch</name>
    <message>
        <source>Search or run…</source>
        <translation>Suchen oder ausführen…</translation>
    </message>
    <message>
        <source>&gt; action    @ user    # dashboard    ! node    Ctrl+Enter: in a new tab</source>
        <translation>&gt; Aktion    @ Benutzer    # Dashboard    ! Knoten    Strg+Eingabe: in neuem Tab</translation>
    </message>
    <message>
        <source>Go to this address</source>
        <translation>Zu dieser Adresse gehen</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
</context>
<context>
    <name>mdash::console::WriteBar</name>
    <message>
        <source>Such as the number of a ticket</source>
        <translation>Etwa die Nummer eines Tickets</translation>
    </message>
    <message>
        <source>Reas&amp;on</source>
        <translation>Gr&amp;und</translation>
    </message>
    <message>
        <source>Open writing for 15 minutes</source>
        <translation>Schreiben für 15 Minuten freigeben</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Only this program guards it, and no audit log gets the reason: the nodes cannot, with a token or if they are older.</source>
        <translation>Nur dieses Programm wacht darüber, und kein Audit-Log erhält den Grund: Mit einem Token oder in älterer Version können die Knoten das nicht.</translation>
    </message>
    <message>
        <source>The audit log gets the reason with each change.</source>
        <translation>Das Audit-Log erhält den Grund mit jeder Änderung.</translation>
    </message>
    <message>
        <source>Writing was not opened.</source>
        <translation>Das Schreiben wurde nicht freigegeben.</translation>
    </message>
    <message>
        <source>%1 is production.</source>
        <translation>%1 ist Produktion.</translation>
    </message>
    <message>
        <source>Your change waits until you say why. %1</source>
        <translation>Ihre Änderung wartet, bis Sie den Grund nennen. %1</translation>
    </message>
    <message>
        <source>Say why you change it. %1</source>
        <translation>Nennen Sie den Grund der Änderung. %1</translation>
    </message>
    <message>
        <source>Writing is open until %1.</source>
        <translation>Das Schreiben ist bis %1 freigegeben.</translation>
    </message>
    <message>
        <source>Reason: &quot;%1&quot;. %2</source>
        <translation>Grund: „%1“. %2</translation>
    </message>
    <message>
        <source>Close writing</source>
        <translation>Schreiben sperren</translation>
    </message>
</context>
<context>
    <name>mdash::console::WriteGuard</name>
    <message>
        <source>Nothing was changed: this window is read-only.</source>
        <translation>Nichts wurde geändert: In diesem Fenster kann nur gelesen werden.</translation>
    </message>
    <message>
        <source>The reason has %1 characters, expected 1 to %2.</source>
        <translation>Der Grund hat %1 Zeichen, erwartet werden 1 bis %2.</translation>
    </message>
    <message>
        <source>Nothing was changed: writing was not opened.</source>
        <translation>Nichts wurde geändert: Das Schreiben wurde nicht freigegeben.</translation>
    </message>
</context>
</TS>
