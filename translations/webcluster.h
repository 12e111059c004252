// Ids and English texts of the cluster page; the notation is explained in web.h.

//% "You are here"
qtTrId("cluster.here");
//% "The cluster page is for server administrators."
qtTrId("cluster.notPermitted");
//% "Pause"
qtTrId("cluster.pause");
//% "Resume"
qtTrId("cluster.resumeLive");
//: %1: seconds since the page heard of the cluster
//% "live, %1 s old"
qtTrId("cluster.liveAge");
//% "paused, %1 s old"
qtTrId("cluster.pausedAge");
//: first word of a banner
//% "Outdated data."
qtTrId("cluster.oldWord");
//: %1: why, such as "No node answers"
//% "%1. The data below is outdated. The page retries automatically."
qtTrId("cluster.old");
//% "The node has not responded in time. The data below is outdated."
qtTrId("cluster.overdue");
//: first word of a banner
//% "Paused."
qtTrId("cluster.pausedWord");
//% "The current status is unknown."
qtTrId("cluster.paused");
//: %1: a length of time
//% "Last updated %1 ago"
qtTrId("cluster.updatedAgo");
//: states of the database
//% "Unreachable"
qtTrId("cluster.databaseUnreachable");
//% "Read-only"
qtTrId("cluster.databaseReadOnly");
//% "Former primary"
qtTrId("cluster.databaseSuperseded");
//% "Certificate rejected"
qtTrId("cluster.databaseCertificate");
//% "Unavailable"
qtTrId("cluster.databaseUnavailable");
//% "Newer events could not be loaded."
qtTrId("cluster.eventsOutdated");
//: first word of the banner about the cluster's health
//% "Up."
qtTrId("cluster.healthUp");
//% "Degraded."
qtTrId("cluster.healthDegraded");
//% "Down."
qtTrId("cluster.healthDown");
//% "Nodes and their database"
qtTrId("cluster.topology");
//: %1: milliseconds, %2: name of the node that asked
//% "latency %1 ms from %2"
qtTrId("cluster.latency");
//: how long the database has answered without a break; %1: a length of time
//% "up for %1"
qtTrId("cluster.databaseSince");
//% "%n leases held"
//~ one %n lease held
//~ other %n leases held
qtTrId("cluster.leases", n);
//: %1, %2: numbers of nodes
//% "%1 up, %2 down"
qtTrId("cluster.upGone");
//% "Good"
qtTrId("survival.good");
//% "Handled elsewhere"
qtTrId("survival.handled");
//% "%1 marked this as handled elsewhere. %2"
qtTrId("survival.handledBy");
//% "Mark as handled elsewhere"
qtTrId("survival.mark");
//% "Check here again"
qtTrId("survival.unmark");
//% "Retire"
qtTrId("node.retire");
//% "The cluster no longer expects %1."
qtTrId("node.retired");
//: spoken before a finding
//% "Critical: "
qtTrId("cluster.severe");
//: %1: a length of time
//% "for %1"
qtTrId("cluster.sinceFor");
//% "Jobs"
qtTrId("cluster.jobs");
//% "No job has been registered yet."
qtTrId("cluster.noJobs");
//% "Events"
qtTrId("cluster.events");
//% "All"
qtTrId("cluster.allEvents");
//% "Show fewer"
qtTrId("cluster.fewEvents");
//% "Cluster events will appear here."
qtTrId("cluster.noEvents");
//% "History"
qtTrId("cluster.history");
//% "1 hour"
qtTrId("cluster.lastHour");
//% "6 hours"
qtTrId("cluster.lastSixHours");
//% "24 hours"
qtTrId("cluster.lastDay");
//% "Latency, p95"
qtTrId("cluster.latencyP95");
//% "Memory"
qtTrId("cluster.memory");

// nodes
//% "Node"
qtTrId("node.node");
//% "State"
qtTrId("node.state");
//% "Ready"
qtTrId("node.ready");
//% "Starting"
qtTrId("node.starting");
//% "Draining"
qtTrId("node.draining");
//% "Down"
qtTrId("node.gone");
//% "Not ready"
qtTrId("node.unready");
//% "Unknown"
qtTrId("node.unknown");
//: %1: a length of time
//% "heartbeat %1 ago"
qtTrId("node.heartbeat");
//: column: how long ago the last heartbeat was
//% "Heartbeat"
qtTrId("node.heartbeatShort");
//: %1: a length of time
//% "no heartbeat for %1"
qtTrId("node.silentFor");
//: %1: a moment
//% "Last heartbeat: %1."
qtTrId("node.lastHeard");
//: %1: why a node does not serve, in the server's words
//% "Not ready: %1"
qtTrId("node.waitsFor");
//% "Requests"
qtTrId("node.requests");
//% "Requests/s"
qtTrId("node.requestsPerSecond");
//% "CPU"
qtTrId("node.cpu");
//% "CPU, %"
qtTrId("node.cpuPercent");
//% "Memory, MB"
qtTrId("node.memory");
//% "Sessions"
qtTrId("node.sessions");
//% "Leases"
qtTrId("node.leases");
//: how far a node's clock is from the database's
//% "Clock offset, ms"
qtTrId("node.clock");
//: how long the node has been running
//% "Uptime"
qtTrId("node.upFor");
//% "Actions"
qtTrId("node.acts");
//% "Actions for %1"
qtTrId("node.actsOf");
//% "Configuration"
qtTrId("node.settings");
//% "Drain…"
qtTrId("node.drainAsk");
//% "Drain %1"
qtTrId("node.drainTitle");
//% "It finishes its current work, hands its leases to other nodes and accepts no new requests. It keeps running until it is resumed or stopped."
qtTrId("node.drainEffect");
//% "This is the last ready node. The cluster will be unavailable until you resume or start a node."
qtTrId("node.drainLast");
//% "Drain"
qtTrId("node.drain");
//% "%1 is draining"
qtTrId("node.drainAsked");
//% "Resume…"
qtTrId("node.resumeAsk");
//% "Resume %1"
qtTrId("node.resumeTitle");
//% "The node accepts requests and acquires leases again."
qtTrId("node.resumeEffect");
//% "Resume"
qtTrId("node.resume");
//% "%1 is resuming"
qtTrId("node.resumeAsked");

// settings of a node
//% "Configuration of %1"
qtTrId("setting.of");
//% "Setting"
qtTrId("setting.key");
//% "Value"
qtTrId("setting.value");
//: where a value comes from: a file, the environment, the default
//% "Origin"
qtTrId("setting.origin");
//% "Other nodes"
qtTrId("setting.others");
//% "Differs"
qtTrId("setting.differs");
//% "same"
qtTrId("setting.same");
//% "Search settings"
qtTrId("setting.search");
//% "Only settings that differ between nodes"
qtTrId("setting.onlyDiffering");
//% "Every node has the same settings"
qtTrId("setting.allSame");

// jobs
//% "Job"
qtTrId("job.job");
//% "Running"
qtTrId("job.running");
//% "Not run yet"
qtTrId("job.never");
//% "Done"
qtTrId("job.done");
//% "Failed"
qtTrId("job.failed");
//: %1: a length of time, %2: a node
//% "for %1 on %2"
qtTrId("job.runningOn");
//: %1: a length of time, %2: a node, %3: a length of time
//% "%1 ago on %2, took %3"
qtTrId("job.last");
//: column: when a job runs next
//% "Next"
qtTrId("job.due");
//% "now"
qtTrId("job.dueNow");
//: %1: a length of time
//% "in %1"
qtTrId("job.dueIn");
//% "Run now"
qtTrId("job.run");
//: spoken name of the button; %1: a job
//% "Run now: %1"
qtTrId("job.runNamed");
//% "%1 has been started"
qtTrId("job.asked");
//% "%1 is already running."
qtTrId("job.runsAlready");
//% "Crashes"
qtTrId("crashes.title");
//% "Show crash reports"
qtTrId("crashes.show");
//% "No crashes were reported in the last seven days."
qtTrId("crashes.none");
//% "Newer crash reports could not be loaded."
qtTrId("crashes.outdated");
//: column: such as SIGSEGV
//% "Signal"
qtTrId("crashes.signal");
//% "Cause"
qtTrId("crashes.cause");
//% "Crash report"
qtTrId("crashes.report");
//: %1: a node, %2: a time
//% "Crash report of %1, %2"
qtTrId("crashes.reportOf");
//% "Refused work"
qtTrId("crashes.refused");
//: ends a refusal
//% "Lift…"
qtTrId("crashes.lift");
//% "Lift the refusal?"
qtTrId("crashes.liftTitle");
//% "A node may crash again when it runs this work: %1."
qtTrId("crashes.liftEffect");
//% "Lift refusal"
qtTrId("crashes.liftAct");
//% "The refusal has ended"
qtTrId("crashes.lifted");
//% "At risk."
qtTrId("cluster.healthAtRisk");
//% "Problems"
qtTrId("problems.title");
//% "Critical"
qtTrId("problems.critical");
//% "At risk"
qtTrId("problems.atRisk");
//% "Advice"
qtTrId("problems.advice");
//% "No problem is known."
qtTrId("problems.none");
//% "This list is not current."
qtTrId("problems.outdated");
//% "Show good checks"
qtTrId("problems.showGood");
//% "Notify of problems"
qtTrId("problems.notify");
//% "Contact point"
qtTrId("problems.contactPoint");
//% "Nobody"
qtTrId("problems.nobody");
//% "The contact point %1 of %2 is notified of problems that endanger availability or delivery."
qtTrId("problems.notifiedNow");
//% "Nobody is notified of problems that endanger availability or delivery."
qtTrId("problems.nobodyNow");
//% "These are the contact points of your current organisation."
qtTrId("problems.contactPointHelp");
//% "A provisioning file makes this choice, so change it there."
qtTrId("problems.provisioned");
