// Ids and English texts of scheduled reports, in the notation of lupdate; see web.h.

//% "Reports"
qtTrId("reports.title");
//% "New report"
qtTrId("reports.new");
//% "No reports yet"
qtTrId("reports.none");
//% "A report sends a dashboard as a PDF by e-mail on a schedule."
qtTrId("reports.about");
//% "Reports need a valid licence."
qtTrId("reports.needLicence");
//% "Schedules are kept and paused until a licence is installed."
qtTrId("reports.kept");
//% "This node cannot send reports."
qtTrId("reports.cannotSend");
//% "This report cannot run."
qtTrId("reports.willFail");
//% "Status"
qtTrId("reports.state");
//% "Scheduled"
qtTrId("reports.scheduled");
//% "Paused"
qtTrId("reports.paused");
//% "Paused: no licence"
qtTrId("reports.unlicensed");
//% "Cannot run"
qtTrId("reports.cannotRun");
//% "No runs scheduled"
qtTrId("reports.noRuns");
//% "Schedule"
qtTrId("reports.schedule");
//% "Next: %1"
qtTrId("reports.nextAt");
//% "Next run"
qtTrId("reports.nextRun");
//% "Last run"
qtTrId("reports.lastRun");
//% "Owner"
qtTrId("reports.owner");
//% "Actions for %1"
qtTrId("reports.actions");
//% "Edit"
qtTrId("reports.edit");
//% "Pause"
qtTrId("reports.pause");
//% "Resume"
qtTrId("reports.resume");
//% "%1 is paused"
qtTrId("reports.wasPaused");
//% "%1 is resumed"
qtTrId("reports.resumed");
//% "Send now"
qtTrId("reports.sendNow");
//% "Send %1 now?"
qtTrId("reports.sendTitle");
//% "The report goes to %1."
qtTrId("reports.sendEffect");
//% "%1 is queued"
qtTrId("reports.queued");
//% "The schedule and its history are deleted permanently."
qtTrId("reports.deleteEffect");
//% "History"
qtTrId("reports.history");
//% "This report has not run yet."
qtTrId("reports.notSentYet");
//% "Time"
qtTrId("reports.time");
//% "Result"
qtTrId("reports.result");
//% "Started by"
qtTrId("reports.startedBy");
//% "Node"
qtTrId("reports.node");
//% "Attempts"
qtTrId("reports.attempts");
//% "Pending"
qtTrId("reports.pending");
//% "Sending"
qtTrId("reports.sending");
//% "Retrying"
qtTrId("reports.retrying");
//% "Sent"
qtTrId("reports.sent");
//% "Partly sent"
qtTrId("reports.partial");
//% "Incomplete"
qtTrId("reports.incomplete");
//% "Failed"
qtTrId("reports.failed");
//% "Next attempt: %1"
qtTrId("reports.retryAt");
//% "Possible duplicate"
qtTrId("reports.duplicate");
//% "Dashboard"
qtTrId("reports.dashboard");
//% "Time range"
qtTrId("reports.timeRange");
//% "Dashboard default"
qtTrId("reports.asSaved");
//% "Last 24 hours"
qtTrId("reports.last24Hours");
//% "Last 7 days"
qtTrId("reports.last7Days");
//% "Last 30 days"
qtTrId("reports.last30Days");
//% "Yesterday"
qtTrId("reports.yesterday");
//% "Previous week"
qtTrId("reports.previousWeek");
//% "Previous month"
qtTrId("reports.previousMonth");
//% "Custom range"
qtTrId("reports.customRange");
//% "Such as now-14d. \"now\" is the time of the run."
qtTrId("reports.rangeHelp");
//% "Variables"
qtTrId("reports.variables");
//% "All"
qtTrId("reports.all");
//% "Use the dashboard default for %1"
qtTrId("reports.reset");
//% "The variables of the dashboard could not be loaded."
qtTrId("reports.noVariables");
//% "Orientation"
qtTrId("reports.orientation");
//% "Landscape"
qtTrId("reports.landscape");
//% "Portrait"
qtTrId("reports.portrait");
//% "Frequency"
qtTrId("reports.frequency");
//% "Hourly"
qtTrId("reports.hourly");
//% "Daily"
qtTrId("reports.daily");
//% "Weekly"
qtTrId("reports.weekly");
//% "Monthly"
qtTrId("reports.monthly");
//% "Last day of the month"
qtTrId("reports.monthEnd");
//% "Custom interval"
qtTrId("reports.custom");
//% "Once"
qtTrId("reports.once");
//% "On demand only"
qtTrId("reports.onDemand");
//% "%1, Monday to Friday"
qtTrId("reports.onWorkdays");
//% "Monday to Friday only"
qtTrId("reports.workdays");
//% "Interval"
qtTrId("reports.every");
//% "Unit"
qtTrId("reports.unit");
//% "Hours"
qtTrId("reports.hours");
//% "Days"
qtTrId("reports.days");
//% "Weeks"
qtTrId("reports.weeks");
//% "Months"
qtTrId("reports.months");
//% "Every %n hours"
//~ one Every %n hour
//~ other Every %n hours
qtTrId("reports.everyHours", n);
//% "Every %n days"
//~ one Every %n day
//~ other Every %n days
qtTrId("reports.everyDays", n);
//% "Every %n weeks"
//~ one Every %n week
//~ other Every %n weeks
qtTrId("reports.everyWeeks", n);
//% "Every %n months"
//~ one Every %n month
//~ other Every %n months
qtTrId("reports.everyMonths", n);
//% "Time zone"
qtTrId("reports.timeZone");
//% "Start"
qtTrId("reports.start");
//% "Sets the time of day, the weekday and the day of the month."
qtTrId("reports.startHelp");
//% "End"
qtTrId("reports.end");
//% "Optional"
qtTrId("reports.optional");
//% "E-mail"
qtTrId("reports.mail");
//% "Recipients"
qtTrId("reports.recipients");
//% "E-mail addresses, separated by commas"
qtTrId("reports.recipientsHelp");
//% "Subject"
qtTrId("reports.subject");
//% "If empty, the name of the report"
qtTrId("reports.subjectHelp");
//% "Reply to"
qtTrId("reports.replyTo");
//% "Message"
qtTrId("reports.message");
//% "Include a link to the dashboard"
qtTrId("reports.link");
//% "When you save, you become the owner. The report runs with your permissions."
qtTrId("reports.ownerHelp");
