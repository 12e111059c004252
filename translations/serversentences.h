// Sentences that a node says in English, and that browser and console show in the reader's language. They are known by their
// wording, so each stands here as the node says it; %1 … stand for what varies, in order, and may be such a sentence again.

// how the cluster is
QT_TRANSLATE_NOOP("Server", "No node is ready."), QT_TRANSLATE_NOOP("Server", "%1 of %2 nodes are ready; not ready: %3."),
    QT_TRANSLATE_NOOP("Server", "All nodes are ready, but something needs attention."), QT_TRANSLATE_NOOP("Server", "The node is ready."),
    QT_TRANSLATE_NOOP("Server", "All %1 nodes are ready."),

    // what happened in the cluster
    //: %1: a node, %2: its version
    QT_TRANSLATE_NOOP("Server", "%1 started (%2)."), QT_TRANSLATE_NOOP("Server", "%1 started again (%2); it had ended without a word."),
    //: %1: a node
    QT_TRANSLATE_NOOP("Server", "%1 ended."), QT_TRANSLATE_NOOP("Server", "%1 has not been heard of for 15 s."),
    QT_TRANSLATE_NOOP("Server", "%1 is back after a silence."),
    QT_TRANSLATE_NOOP("Server", "%1 had the identity of a node that runs elsewhere, and got a new one."),
    //: %1: a user, %2: a node
    QT_TRANSLATE_NOOP("Server", "%1 had %2 drained."),
    //: %1: a user, %2: a node
    QT_TRANSLATE_NOOP("Server", "%1 had %2 serve again."),
    //: %1: a node, %2: a lease
    QT_TRANSLATE_NOOP("Server", "%1 took over %2."), QT_TRANSLATE_NOOP("Server", "%1 made the tables of release %2."),
    QT_TRANSLATE_NOOP("Server", "%1 migrated the schema from release %2 to %3."),
    QT_TRANSLATE_NOOP("Server", "%1 removes from the schema what releases before %2 need."),
    QT_TRANSLATE_NOOP("Server", "A session of %1 was ended: an old token of it came from %2, so somebody may have copied the cookie."),
    QT_TRANSLATE_NOOP("Server", "%1 installed a licence for %2."), QT_TRANSLATE_NOOP("Server", "%1 removed the licence."),
    //: %1: a finding
    QT_TRANSLATE_NOOP("Server", "No longer: %1"),

    // findings, and what to do about them
    QT_TRANSLATE_NOOP("Server", "The clock of %1 differs from the database's by up to %2 ms."),
    QT_TRANSLATE_NOOP("Server", "Synchronise the clocks of nodes and database server, for example with chrony."),
    QT_TRANSLATE_NOOP("Server", "More than one node is called %1."),
    QT_TRANSLATE_NOOP("Server", "Give each node an instance_name of its own."),
    QT_TRANSLATE_NOOP("Server", "Nodes of releases %1 to %2 have run side by side for a day."),
    QT_TRANSLATE_NOOP("Server", "Finish the upgrade: install the same version on all nodes."),
    QT_TRANSLATE_NOOP("Server", "A migration of the schema has made no progress for %1 minutes."),
    QT_TRANSLATE_NOOP("Server",
                      "Look for \"migration\" in the logs of the nodes, and for statements that wait for a lock in the database."),
    //: %1: one node or several
    QT_TRANSLATE_NOOP("Server", "%1 ended without a word."),
    QT_TRANSLATE_NOOP("Server", "Look at the log of its machine, and start it again if it should run."),
    QT_TRANSLATE_NOOP("Server", "The data folder was copied from a node that still runs, so this node got an identity of its own."),
    QT_TRANSLATE_NOOP("Server", "Give each node a data folder of its own; nothing else is to be done."),
    QT_TRANSLATE_NOOP(
        "Server", "The settings still name the database that was left; without it the node would not find the new one at its next start."),
    QT_TRANSLATE_NOOP("Server", "Set [database] url to the new database, and restart the node."),
    QT_TRANSLATE_NOOP("Server", "The schema of the database needs release %1 or later, so a node of release %2 serves nobody."),
    QT_TRANSLATE_NOOP("Server", "Install release %1 or later on it."),
    QT_TRANSLATE_NOOP("Server", "secret_key of %1 differs from the one that this cluster was made with, so it does not serve."),
    QT_TRANSLATE_NOOP(
        "Server",
        "Give it the [security] secret_key of the other nodes and restart it. A node where none is set has made its own: the file secret_key in its data folder."),
    //: %1: a setting, %2 and %3: nodes
    QT_TRANSLATE_NOOP("Server", "%1 of %2 differs from that of %3."),
    //: %1: a setting, %2: nodes
    QT_TRANSLATE_NOOP("Server", "%1 differs between %2."),
    QT_TRANSLATE_NOOP("Server", "Make it the same on all nodes, and restart those that had another."),
    QT_TRANSLATE_NOOP("Server", "Set %1 to the same value on all nodes, and restart those that had another."),
    QT_TRANSLATE_NOOP("Server", "The provisioning files of %1 are not those of %2, which are applied."),
    QT_TRANSLATE_NOOP("Server", "The provisioning files differ between %1, so no change of them is applied."),
    QT_TRANSLATE_NOOP("Server", "Bring the folder [paths] provisioning of all nodes to the same state."),
    QT_TRANSLATE_NOOP("Server", "The licence of [enterprise] %1 is not used: %2"),
    QT_TRANSLATE_NOOP("Server",
                      "Put the licence there that the vendor sent for this address, or take the setting away; what holds goes on."),
    QT_TRANSLATE_NOOP(
        "Server",
        "Nearly everybody signs in through %1, whose word on who asks does not count here, so all seem to be one client and wrong passwords of one slow down the others."),
    QT_TRANSLATE_NOOP("Server", "If that is your balancer, add it to [server] trusted_proxies on all nodes, and restart them."),
    QT_TRANSLATE_NOOP("Server", "Notifications of PostgreSQL do not reach this node, so it sees what others change up to a second later."),
    QT_TRANSLATE_NOOP("Server", "Let the nodes reach PostgreSQL without a pooler in transaction mode, or use one in session mode."),
    QT_TRANSLATE_NOOP("Server", "Redis does not answer this node, so it sees what others change up to a second later."),
    QT_TRANSLATE_NOOP("Server", "Start Redis, or correct [live] ha_engine_address; nothing is lost meanwhile."),

    // notices on panels
    QT_TRANSLATE_NOOP("Server", "The queries gave data, but the transformations leave none of it."),
    QT_TRANSLATE_NOOP("Server", "The first %1 of %2 categories are shown."),
    QT_TRANSLATE_NOOP("Server", "The first %1 of %2 rows are shown."), QT_TRANSLATE_NOOP("Server", "The first %1 of %2 series are shown."),
    QT_TRANSLATE_NOOP("Server", "The first %1 rows are shown."), QT_TRANSLATE_NOOP("Server", "%1 of %2 lines are shown."),
    QT_TRANSLATE_NOOP("Server", "Each candle stands for %1 rows."),
    QT_TRANSLATE_NOOP("Server", "Icons and figures are drawn as plain shapes, pictures are not loaded, and buttons call nothing."),
    QT_TRANSLATE_NOOP("Server", "The layer of type %1 is not drawn."),
    QT_TRANSLATE_NOOP("Server", "Of the layer of type %1 only the places are drawn."),
    QT_TRANSLATE_NOOP("Server", "Some of the data is not on the map: %1."),
    QT_TRANSLATE_NOOP("Server", "Rows without a known place are left out: %1."),
    QT_TRANSLATE_NOOP("Server", "The series have no names to show; their values are shown."),
    QT_TRANSLATE_NOOP("Server", "Of %1 points a series, the least and greatest of each pixel are shown."),
    QT_TRANSLATE_NOOP("Server",
                      "The series have too many different times to show each point: the least and greatest of short stretches are shown."),
    //: %1: the number 1
    QT_TRANSLATE_NOOP("Server", "%1 value is no finite number and left out."),
    QT_TRANSLATE_NOOP("Server", "%1 values are no finite number and left out."),
    QT_TRANSLATE_NOOP("Server", "The data has no time and number to draw. A table may show it."),
    QT_TRANSLATE_NOOP("Server", "Of rows with the same x the last is shown. An XY chart shows them all."),
    QT_TRANSLATE_NOOP("Server", "An override is left out: %1"),
    QT_TRANSLATE_NOOP("Server", "The dashboard has or repeats to more than %1 panels; the rest is left out"),
    QT_TRANSLATE_NOOP("Server", "Only the first 2,000,000 points are shown: choose a shorter time range or fewer series."),
    QT_TRANSLATE_NOOP("Server", "The panel's relative time (timeFrom) \"%1\" is not applied: expected one like 6h, now/d or now-2y/y."),
    QT_TRANSLATE_NOOP("Server", "The panel's time shift (timeShift) \"%1\" is not applied: expected one like 1d or 1M/M."),
    QT_TRANSLATE_NOOP("Server", "The filters are not applied to data sources of type %1."),
    QT_TRANSLATE_NOOP("Server", "The data of this panel may be incomplete."),
    QT_TRANSLATE_NOOP("Server", "A part of this panel's data could not be read."),
    QT_TRANSLATE_NOOP("Server", "The answer is partial: some of the data source's storage nodes did not answer."),

    // why a panel is not drawn
    //: %1: one of the reasons that follow
    QT_TRANSLATE_NOOP("Server", "%1; the data is shown as a table."),
    QT_TRANSLATE_NOOP("Server", "Bars need a number, and a text or time to stand along"),
    QT_TRANSLATE_NOOP("Server", "A histogram needs numbers"), QT_TRANSLATE_NOOP("Server", "Candles need a time and a price"),
    QT_TRANSLATE_NOOP("Server", "The canvas has no elements"), QT_TRANSLATE_NOOP("Server", "No row has a place on the map"),
    QT_TRANSLATE_NOOP("Server", "A node graph needs edges with the fields source and target, or nodes with the field id"),
    QT_TRANSLATE_NOOP("Server", "A trend needs numbers in one field for x, and in another for y"),
    QT_TRANSLATE_NOOP("Server", "A trend needs numbers in the field %1 for x, and in another for y"),
    QT_TRANSLATE_NOOP("Server", "An XY chart needs a number for x and one for y in the same row"),
    QT_TRANSLATE_NOOP("Server", "Panels of type %1 cannot be drawn here"),
    QT_TRANSLATE_NOOP("Server", "Panels of type %1 cannot be drawn here."),
    QT_TRANSLATE_NOOP("Server", "The dashboard does not say what kind of panel this is: that of a library panel must be part of it."),
    QT_TRANSLATE_NOOP("Server", "The panel whose result is shown here is not there"),
    QT_TRANSLATE_NOOP("Server", "The query is for data sources of type %1, but its data source is of type %2."),
    QT_TRANSLATE_NOOP("Server", "Data sources of type %1 cannot be asked by this version."),
    QT_TRANSLATE_NOOP("Server", "The data of this panel could not be read."),
    QT_TRANSLATE_NOOP("Server", "Only %1 panels are drawn at once: open fewer rows or choose fewer values."),
    QT_TRANSLATE_NOOP("Server", "The answers for this dashboard are larger than 256 MiB: choose a shorter time range."),
    QT_TRANSLATE_NOOP("Server", "Internal error"),

    // data sources
    QT_TRANSLATE_NOOP("Server", "Data source not found"), QT_TRANSLATE_NOOP("Server", "An administrator cancelled the query"),
    QT_TRANSLATE_NOOP("Server", "Data source is working"), QT_TRANSLATE_NOOP("Server", "Data source successfully connected."),
    QT_TRANSLATE_NOOP("Server", "Database Connection OK"), QT_TRANSLATE_NOOP("Server", "The built-in data source is working"),
    QT_TRANSLATE_NOOP("Server", "The data source answered HTTP status %1"),
    QT_TRANSLATE_NOOP("Server", "The data source redirects to another address (HTTP status %1): expected a URL that answers itself"),
    QT_TRANSLATE_NOOP("Server", "The data source refused our credentials (HTTP status %1)"),
    QT_TRANSLATE_NOOP("Server", "The data source's answer is not that of %1 (HTTP status %2)"),
    QT_TRANSLATE_NOOP("Server", "The data source's answer is not that of a Prometheus API"),
    QT_TRANSLATE_NOOP("Server", "The data source's answer is not that of an InfluxDB (HTTP status %1)"),

    // what forms are refused with
    QT_TRANSLATE_NOOP("Server", "User with email '%1' or username '%2' already exists"), QT_TRANSLATE_NOOP("Server", "User not found"),
    QT_TRANSLATE_NOOP("Server", "User is already added to this team"),
    QT_TRANSLATE_NOOP("Server", "User is already member of this organization"), QT_TRANSLATE_NOOP("Server", "Team name taken"),
    QT_TRANSLATE_NOOP("Server", "Organization name taken"), QT_TRANSLATE_NOOP("Server", "Cannot assign a role higher than user's role"),
    QT_TRANSLATE_NOOP("Server", "Cannot change role so that there is no organization admin left"),
    QT_TRANSLATE_NOOP("Server", "Cannot remove last organization admin"),
    QT_TRANSLATE_NOOP("Server", "cannot disable last server administrator"),
    QT_TRANSLATE_NOOP("Server", "cannot delete last server administrator"),
    QT_TRANSLATE_NOOP("Server", "a folder cannot be moved into itself or a folder inside it"),
    QT_TRANSLATE_NOOP("Server", "folder cannot be deleted: folder contains alert rules"),
    QT_TRANSLATE_NOOP("Server", "Passwords do not match"),

    // the licence
    QT_TRANSLATE_NOOP("Server", "The licence is valid until %1."), QT_TRANSLATE_NOOP("Server", "The licence begins on %1."),
    QT_TRANSLATE_NOOP("Server", "The licence ended on %1."),
    QT_TRANSLATE_NOOP("Server", "The licence is for %1, and this installation is %2 ([server] root_url)."),
    QT_TRANSLATE_NOOP("Server", "This installation was renamed from %1 to %2. Its licence holds until %3."),
    QT_TRANSLATE_NOOP("Server", "No licence is installed. The open edition works without one."),
    QT_TRANSLATE_NOOP("Server", "That is no licence: expected the text that the vendor sent, three parts with dots between them."),
    QT_TRANSLATE_NOOP("Server", "The licence is not signed by a key that this program trusts."),
    QT_TRANSLATE_NOOP("Server", "The licence was changed after it was signed, or is not complete."),
    QT_TRANSLATE_NOOP("Server", "The licence that holds was issued later than this one. To go back to this one, remove the other first."),
    QT_TRANSLATE_NOOP(
        "Server",
        "The database's clock was set back by more than a day. Until it is right again, the licence is judged by the latest time that it has shown."),
    QT_TRANSLATE_NOOP("Server", "Send the vendor a request file, and install the answer. Dashboards and alerts go on either way."),
    QT_TRANSLATE_NOOP("Server", "Install another licence, or remove this one. Dashboards and alerts go on either way."),
    QT_TRANSLATE_NOOP("Server", "The nodes do not agree about the licence."),
    QT_TRANSLATE_NOOP("Server", "The console's page Licence shows what each believes. Give all the same root_url and the same build."),

    // messages of alerts
    QT_TRANSLATE_NOOP("Server", "Somebody tested the contact point."),
    QT_TRANSLATE_NOOP("Server", "It was sent in place of %1, which had not accepted its message."),
    QT_TRANSLATE_NOOP("Server", "An alert began to fire that the receiver did not know of."),
    QT_TRANSLATE_NOOP("Server", "%1 alerts fired, and the receiver did not know of all of them."),
    QT_TRANSLATE_NOOP("Server", "1 alert that the receiver knew as firing had resolved."),
    QT_TRANSLATE_NOOP("Server", "%1 alerts that the receiver knew as firing had resolved."),
    QT_TRANSLATE_NOOP("Server", "The repeat interval was over, with 1 alert still firing."),
    QT_TRANSLATE_NOOP("Server", "The repeat interval was over, with %1 alerts still firing."),
    QT_TRANSLATE_NOOP("Server", "Node %1 decided it. %2"), QT_TRANSLATE_NOOP("Server", "Node %1 delivered it with attempt %2."),
    QT_TRANSLATE_NOOP("Server", "It has arrived."),
    QT_TRANSLATE_NOOP("Server", "A newer message that says all of it took its place before it was delivered."),
    QT_TRANSLATE_NOOP("Server", "Nobody knows whether it arrived, and this receiver must not get a message twice."),
    QT_TRANSLATE_NOOP("Server", "It was not delivered: %1."), QT_TRANSLATE_NOOP("Server", "It is on its way."),
    QT_TRANSLATE_NOOP("Server", "It is tried again: %1."),
    QT_TRANSLATE_NOOP("Server", "The other nodes did not send it: the database gives a message to one node at a time."),
    QT_TRANSLATE_NOOP("Server", "Node %1 took it over from node %2, which had not finished in time."),
    QT_TRANSLATE_NOOP("Server",
                      "It may have arrived more than once, with the same key, since nobody knows how attempt %1 of node %2 ended: %3."),

    // what nodes report of themselves
    QT_TRANSLATE_NOOP("Server", "%1 did not answer: it is busy, cut off, or of an older release."),
