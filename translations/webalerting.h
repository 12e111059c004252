// Ids and English texts of the alerting page; the notation is explained in web.h.

// tabs
//% "Alert rules"
qtTrId("alerting.rules");
//% "Notifications"
qtTrId("alerting.notifications");
//% "Silences"
qtTrId("alerting.silences");
//% "Sign in to see alerts."
qtTrId("alerting.notPermitted");
//% "Show"
qtTrId("alerting.show");
//% "All"
qtTrId("alerting.all");
//% "Show all"
qtTrId("alerting.showAll");
//% "The database is unavailable or read-only, so alert states are not updated and no notifications are sent."
qtTrId("alerting.databaseFault");
//% "Part of this page could not be loaded."
qtTrId("alerting.incompleteWord");
//% "The data below is from %1."
qtTrId("alerting.staleSince");
//% "Out of date."
qtTrId("alerting.staleWord");

// states of rules and their instances
//% "Firing"
qtTrId("alerting.firing");
//% "Pending"
qtTrId("alerting.pending");
//% "Normal"
qtTrId("alerting.normal");
//% "Recovering"
qtTrId("alerting.recovering");
//% "Paused"
qtTrId("alerting.paused");
//% "No data"
qtTrId("alerting.noData");
//% "Error"
qtTrId("alerting.error");
//: whether a rule's queries work
//% "OK"
qtTrId("alerting.healthy");
//% "Error"
qtTrId("alerting.failing");
//% "Not evaluated yet"
qtTrId("alerting.notYet");
//% "Late"
qtTrId("alerting.lateRule");
//% "Result of %1: %2 series"
qtTrId("alerting.stepResult");
//% "The first %1 series are shown."
qtTrId("alerting.firstSeries");

// rules
//% "Search rules"
qtTrId("alerting.searchRules");
//% "Filters"
qtTrId("alerting.filters");
//% "State"
qtTrId("alerting.state");
//% "Rule"
qtTrId("alerting.rule");
//% "Group"
qtTrId("alerting.group");
//: label sets that a rule found
//% "Instances"
qtTrId("alerting.instances");
//% "Instance"
qtTrId("alerting.instance");
//% "Last evaluation"
qtTrId("alerting.evaluated");
//: column: whether it works
//% "Evaluation"
qtTrId("alerting.health");
//% "No alert rules"
qtTrId("alerting.noRules");
//% "No rules match the search"
qtTrId("alerting.noRuleFits");
//% "Rule not found"
qtTrId("alerting.ruleGone");
//% "It was deleted, or you have no permission to view its folder."
qtTrId("alerting.ruleGoneDo");
//: first words of a banner
//% "Evaluation failed."
qtTrId("alerting.failsWord");
//% "Evaluation interval"
qtTrId("alerting.evaluatedEvery");
//% "Pending period"
qtTrId("alerting.firesAfter");
//% "Labels"
qtTrId("alerting.labels");
//: link of a rule
//% "Runbook"
qtTrId("alerting.runbook");
//% "Value"
qtTrId("alerting.value");
//% "Since"
qtTrId("alerting.since");
//% "The last evaluation returned no series."
qtTrId("alerting.noInstances");
//% "and %n more instances"
//~ one and %n more instance
//~ other and %n more instances
qtTrId("alerting.moreInstances", n);
//% "Silence this rule…"
qtTrId("alerting.silenceRule");

// messages
//% "Search notifications"
qtTrId("alerting.searchMessages");
//% "Sent"
qtTrId("alerting.sent");
//% "Pending"
qtTrId("alerting.open");
//% "Problems"
qtTrId("alerting.problems");
//% "No notifications yet"
qtTrId("alerting.noMessages");
//% "When an alert fires, its notifications appear here with their delivery status."
qtTrId("alerting.noMessagesDo");
//% "No loaded notification matches the search"
qtTrId("alerting.noMessageFits");
//% "Older notifications"
qtTrId("alerting.older");
//% "Created"
qtTrId("alerting.decided");
//% "About"
qtTrId("alerting.about");
//% "Notification"
qtTrId("alerting.message");
//% "Kind"
qtTrId("alerting.kind");
//% "Receiver"
qtTrId("alerting.receiver");
//: column: name of a node
//% "Node"
qtTrId("alerting.sentBy");
//% "Attempts"
qtTrId("alerting.tries");
//% "Result"
qtTrId("alerting.result");
//% "Note"
qtTrId("alerting.note");
//% "Resolved"
qtTrId("alerting.resolved");
//: a message that says once more what still fires
//% "Repeat"
qtTrId("alerting.repeat");
//% "Test"
qtTrId("alerting.test");
//% "Pending"
qtTrId("alerting.waiting");
//% "Sending"
qtTrId("alerting.sending");
//: nobody knows whether the message arrived
//% "Delivery unknown"
qtTrId("alerting.unsure");
//% "Failed"
qtTrId("alerting.notDelivered");
//: by a newer message
//% "Superseded"
qtTrId("alerting.replaced");
//% "Possibly repeated"
qtTrId("alerting.maybeTwice");
//% "Overdue"
qtTrId("alerting.overdue");
//% "Failed, dismissed"
qtTrId("alerting.dismissed");
//% "Dismiss"
qtTrId("alerting.dismiss");
//% "Failure dismissed"
qtTrId("alerting.dismissDone");
//% "Dismiss all failed"
qtTrId("alerting.dismissAll");
//% "The failed notifications (%1) stay in the list, but no longer count as problems. They are not sent again."
qtTrId("alerting.dismissAllAbout");
//% "Failures dismissed: %1"
qtTrId("alerting.dismissedCount");
//% "Retry is not available: %1."
qtTrId("alerting.retryRefused");
//% "If the first attempt arrived, a retry sends a duplicate."
qtTrId("alerting.retryMayDuplicate");
//% "Rule"
qtTrId("alerting.notifiedRule");
//% "Contact point"
qtTrId("alerting.notifiedTo");
//% "Integration"
qtTrId("alerting.notifiedBy");
//% "Alerts in this notification"
qtTrId("alerting.notifiedAlerts");
//% "and %1 more"
qtTrId("alerting.notifiedMore");
//% "Deleted rule"
qtTrId("alerting.deletedRule");
//% "Removed integration"
qtTrId("alerting.removedIntegration");
//% "Only the notifications to %1."
qtTrId("alerting.onlyOfPoint");
//% "No notifications match this filter"
qtTrId("alerting.noneInState");
//% "Notifications of rules that you cannot view are counted, but not listed."
qtTrId("alerting.noneInStateAbout");
//% "Show problems"
qtTrId("alerting.showProblems");
//% "The oldest pending one has waited for %1."
qtTrId("alerting.oldestPending");
//% "Delivery status unavailable."
qtTrId("alerting.deliveryUnknown");
//% "Show all %1 attempts"
qtTrId("alerting.earlierAttempts");
//% "Suppressed notifications"
qtTrId("alerting.unnotified");
//% "as of each group’s last flush"
qtTrId("alerting.unnotifiedAbout");
//% "Reason"
qtTrId("alerting.whyNot");
//% "Next flush"
qtTrId("alerting.nextLook");
//% "Silenced alerts are listed under"
qtTrId("alerting.unnotifiedSilences");

// why a message was sent
//% "What happened"
qtTrId("alerting.why");
//% "Attempts"
qtTrId("alerting.triesOf");
//% "Waits (%1 in total)"
qtTrId("alerting.waits");
//% "Waits by cause"
qtTrId("alerting.waitTotals");
//% "No attempt was made."
qtTrId("alerting.noTries");
//% "Delivered"
qtTrId("alerting.delivered");
//% "Failed"
qtTrId("alerting.tryFailed");
//% "Rejected"
qtTrId("alerting.rejected");
//% "Ambiguous response"
qtTrId("alerting.noAnswer");
//% "Interrupted"
qtTrId("alerting.nodeLost");
//% "Manual action"
qtTrId("alerting.resolvedManually");
//: %1: a length of time
//% "within %1"
qtTrId("alerting.within");
//% "The notification may have been delivered."
qtTrId("alerting.unsureAbout");
//% "Mark as delivered"
qtTrId("alerting.itArrived");
//% "Retry"
qtTrId("alerting.sendAgain");
//% "Marked as delivered"
qtTrId("alerting.markedDelivered");
//% "Queued for retry"
qtTrId("alerting.retryQueued");
//% "%1 firing, %2 resolved"
qtTrId("alerting.firingResolved");
//: name of a message that stays the same when it is repeated
//% "Idempotency key"
qtTrId("alerting.key");
//% "Payload"
qtTrId("alerting.payload");

// silences
//% "When resolved"
qtTrId("alerting.endsItself");
//% "Silenced now"
qtTrId("alerting.heldNow");
//% "Acknowledged"
qtTrId("alerting.acknowledged");
//: a silence that is in force
//% "Active"
qtTrId("alerting.active");
//% "Pending"
qtTrId("alerting.begins");
//% "Expired"
qtTrId("alerting.ended");
//% "Alerts"
qtTrId("alerting.alerts");
//% "Comment"
qtTrId("alerting.comment");
//% "From"
qtTrId("alerting.from");
//% "Until"
qtTrId("alerting.until");
//% "Edit"
qtTrId("alerting.change");
//% "Expire"
qtTrId("alerting.end");
//% "Expire the silence?"
qtTrId("alerting.endTitle");
//: %1: conditions such as team="core"
//% "Notifications for alerts matching %1 resume at the next group interval."
qtTrId("alerting.endEffect");
//% "Silence expired"
qtTrId("alerting.endDone");
//% "New silence"
qtTrId("alerting.newSilence");
//% "Edit silence"
qtTrId("alerting.changeSilence");
//% "No silences"
qtTrId("alerting.noSilences");
//% "A silence suppresses notifications for a set time. The alerts keep firing."
qtTrId("alerting.noSilencesDo");
//: button that makes a silence
//% "Silence"
qtTrId("alerting.silence");
//% "Save"
qtTrId("alerting.save");
//% "Matching labels"
qtTrId("alerting.silenceWhich");
//% "Label"
qtTrId("alerting.label");
//: column between a label and its value: =, !=, =~, !~
//% "Operator"
qtTrId("alerting.operator");
//% "Add matcher"
qtTrId("alerting.addMatcher");
//% "Remove matcher"
qtTrId("alerting.removeMatcher");
//% "A silence needs at least one matcher."
qtTrId("alerting.matcherMissing");
//% "These matchers match every alert. Add one that selects only the alerts you mean."
qtTrId("alerting.matcherTooWide");
//% "A comment is required, so that others know when the silence can end."
qtTrId("alerting.commentMissing");
//% "Others see it with your name."
qtTrId("alerting.commentHelp");
//% "Duration"
qtTrId("alerting.howLong");
//% "Keep the current end"
qtTrId("alerting.asItIs");
//: %1: date and time
//% "Ends %1"
qtTrId("alerting.endsAt");
//% "Silences %n alerts that are firing now."
//~ one Silences %n alert that is firing now.
//~ other Silences %n alerts that are firing now.
qtTrId("alerting.affects", n);
//% "Affected alerts appear here."
qtTrId("alerting.affectsLater");
//% "Silence created"
qtTrId("alerting.silenceMade");
//% "To silence or acknowledge an alert, you need the Edit permission on its rule's folder. Other silences need the Editor role."
qtTrId("alerting.silenceDenied");
//% "Not permitted."
qtTrId("alerting.notPermittedWord");
//% "Only the silences of one alert."
qtTrId("alerting.onlyOfAlert");
//% "Only alerts of the rule"
qtTrId("alerting.onlyThisRule");
//% "Not suppressed"
qtTrId("alerting.unsuppressed");
//% "Inhibited"
qtTrId("alerting.inhibited");
//% "Silenced"
qtTrId("alerting.silenced");
//% "Silence updated"
qtTrId("alerting.silenceChanged");

// dashboards/alertfrompanel
//% "This panel has no query that an alert rule can use."
qtTrId("alerting.nothingToWatch");

// dashboards/panelmenu
//% "New alert rule"
qtTrId("alerting.newFromPanel");

// asof
//% "Export"
qtTrId("alerting.export");
//% "Alerting as of %1"
qtTrId("alerting.asOfTitle");
//% "The list is incomplete."
qtTrId("alerting.truncatedWord");
//% "There are more entries than one response can contain. Open a rule to see all of its alerts."
qtTrId("alerting.truncated");
//% "No silences were active."
qtTrId("alerting.noSilenceThen");
//% "No notifications were sent."
qtTrId("alerting.noMessageThen");
//% "Policies, version %1"
qtTrId("alerting.policyVersion");

// editor/editor
//% "Edit “%1”"
qtTrId("alerting.editNamed");
//% "Unsaved changes"
qtTrId("alerting.unsaved");
//% "Simple"
qtTrId("alerting.shortForm");
//% "The simple form supports one query and one threshold."
qtTrId("alerting.tooLong");
//% "Advanced"
qtTrId("alerting.longForm");
//% "%1 saved this rule while you were editing."
qtTrId("alerting.conflictWord");
//% "Someone"
qtTrId("alerting.somebody");
//% "Overwrite"
qtTrId("alerting.overwrite");
//% "Your changes are still here. Their version stays in the history."
qtTrId("alerting.conflict");

// editor/expressionfields
//% "Upper limit"
qtTrId("alerting.upperEnd");
//% "Fires when the value"
qtTrId("alerting.firesWhen");
//% "Custom recovery threshold, to prevent flapping"
qtTrId("alerting.ownRecovery");
//% "Recovers when the value"
qtTrId("alerting.recoversWhen");
//% "Recovery threshold"
qtTrId("alerting.recoveryValue");
//% "Function"
qtTrId("alerting.take");
//% "Input"
qtTrId("alerting.input");
//% "Expected a query or an expression of this rule"
qtTrId("alerting.inputMissing");
//% "Missing values"
qtTrId("alerting.gaps");
//% "One alert for all series"
qtTrId("alerting.classicAbout");
//% "Add condition"
qtTrId("alerting.addCondition");
//% "Joined by"
qtTrId("alerting.join");
//% "Expression"
qtTrId("alerting.formula");
//% "Such as $A / $B > 0.05. Series are paired by their labels."
qtTrId("alerting.formulaHelp");
//% "As JSON"
qtTrId("alerting.asJson");

// editor/annotationfields
//% "{{ $labels.instance }} and {{ $values.B }} are replaced for each alert."
qtTrId("alerting.summaryHelp");
//% "Runbook URL"
qtTrId("alerting.runbookAddress");
//% "Other annotations"
qtTrId("alerting.annotations");
//% "Annotation"
qtTrId("alerting.annotation");
//% "Add annotation"
qtTrId("alerting.addAnnotation");
//% "None"
qtTrId("alerting.none");
//% "Panel"
qtTrId("alerting.panel");

// editor/preview
//% "No contact point"
qtTrId("alerting.nobody");
//% "Preview"
qtTrId("alerting.preview");
//% "The condition is met for %1 of %2"
qtTrId("alerting.wouldFire");
//% "Who would be notified"
qtTrId("alerting.whoIsNotified");
//% "of the first %1 alerts"
qtTrId("alerting.ofFirst");

// editor/querychart
//% "Query %1"
qtTrId("alerting.queryNamed");
//% "Query"
qtTrId("alerting.queryText");
//% "A preview appears as you type the query"
qtTrId("alerting.chartLater");

// editor/queryfields
//% "Random walk"
qtTrId("alerting.randomWalk");
//% "CSV metric values"
qtTrId("alerting.givenValues");
//% "Query type"
qtTrId("alerting.asksFor");
//% "Instant"
qtTrId("alerting.instant");
//% "Range"
qtTrId("alerting.range");
//% "Time offset"
qtTrId("alerting.leavesOut");
//% "Scenario"
qtTrId("alerting.scenario");
//% "Values"
qtTrId("alerting.values");
//% "More settings"
qtTrId("alerting.moreSettings");

// editor/sections
//% "Its alerts keep the name %1 from the imported file (alert_name in YAML)."
qtTrId("alerting.alertName");
//% "Labels as in Prometheus, without grafana_folder and __name__"
qtTrId("alerting.prometheusLabels");
//% "Add contact point"
qtTrId("alerting.addPoint");
//% "Name"
qtTrId("alerting.name");
//% "Folder and labels"
qtTrId("alerting.folderAndLabels");
//% "Message"
qtTrId("alerting.messageText");
//% "Alert rule"
qtTrId("alerting.alertRule");
//% "Recording rule"
qtTrId("alerting.recordingRule");
//% "Target data source"
qtTrId("alerting.writtenTo");
//% "Default"
qtTrId("alerting.default");
//% "The rule has the permissions of its folder."
qtTrId("alerting.folderHelp");
//% "Folder is required"
qtTrId("alerting.folderMissing");
//% "New folder"
qtTrId("alerting.newFolder");
//% "How long the condition must be met before the alert fires."
qtTrId("alerting.firesAfterHelp");
//% "This changes the whole group."
qtTrId("alerting.intervalSharedWord");
//% "Its other rules are currently evaluated every %1."
qtTrId("alerting.intervalShared");
//% "Keep last state"
qtTrId("alerting.keepLast");
//% "Evaluations until a missing series resolves"
qtTrId("alerting.missingSeries");
//% "Alert state if no data"
qtTrId("alerting.onNoData");
//% "Alert state if execution error"
qtTrId("alerting.onError");

// editor/start
//% "%1 (copy)"
qtTrId("alerting.copyOf");
//% "This rule is provisioned and cannot be edited here."
qtTrId("alerting.provisionedRule");

// editor/stepfields
//% "Query is required"
qtTrId("alerting.queryMissing");
//% "Remove %1"
qtTrId("alerting.removeNamed");
//% "Add query"
qtTrId("alerting.addQuery");
//% "Add expression"
qtTrId("alerting.addExpression");
//% "Recorded query"
qtTrId("alerting.recorded");
//% "Condition"
qtTrId("alerting.condition");
//% "An alert fires for each of its series that is not 0."
qtTrId("alerting.conditionHelp");

// editor/steplabels
//% "Reduce"
qtTrId("alerting.reduce");
//% "Math"
qtTrId("alerting.math");
//% "Threshold"
qtTrId("alerting.threshold");
//% "Resample"
qtTrId("alerting.resample");
//% "Classic conditions"
qtTrId("alerting.classic");
//% "Last"
qtTrId("alerting.last");
//% "Minimum"
qtTrId("alerting.min");
//% "Maximum"
qtTrId("alerting.max");
//% "Sum"
qtTrId("alerting.sum");
//% "Mean"
qtTrId("alerting.mean");
//% "Median"
qtTrId("alerting.median");
//% "Count"
qtTrId("alerting.count");
//% "Count non-null"
qtTrId("alerting.countValues");
//% "Difference"
qtTrId("alerting.diff");
//% "Absolute difference"
qtTrId("alerting.diffAbs");
//% "Difference in percent"
qtTrId("alerting.percentDiff");
//% "Absolute difference in percent"
qtTrId("alerting.percentDiffAbs");
//% "Leave empty"
qtTrId("alerting.leaveEmpty");
//% "Fill with the previous value"
qtTrId("alerting.pad");
//% "Fill with the next value"
qtTrId("alerting.backfill");
//% "Strict"
qtTrId("alerting.strict");
//% "Drop non-numbers"
qtTrId("alerting.dropGaps");
//% "Replace non-numbers"
qtTrId("alerting.replaceGaps");
//% "is above"
qtTrId("alerting.above");
//% "is below"
qtTrId("alerting.below");
//% "is between"
qtTrId("alerting.inRange");
//% "is outside"
qtTrId("alerting.outOfRange");
//% "is at least"
qtTrId("alerting.atLeast");
//% "is at most"
qtTrId("alerting.atMost");
//% "equals"
qtTrId("alerting.equals");
//% "is not"
qtTrId("alerting.differs");
//% "is between (inclusive)"
qtTrId("alerting.inRangeOrOn");
//% "is outside (inclusive)"
qtTrId("alerting.outOfRangeOrOn");
//% "has no value"
qtTrId("alerting.noValue");
//% "and"
qtTrId("alerting.and");
//% "or"
qtTrId("alerting.or");
//% "or else"
qtTrId("alerting.logicOr");
//% "%1 of %2"
qtTrId("alerting.reduced");
//% "%1 of %2 for each %3"
qtTrId("alerting.resampled");
//% "%1, until %2"
qtTrId("alerting.untilRecovered");

// editor/yamlview
//% "Expected %1 in %2"
qtTrId("alerting.expectedIn");
//% "The rule as YAML"
qtTrId("alerting.asYaml");

// forms/fields
//% "Choose…"
qtTrId("alerting.choose");
//% "Expected a number like 0.95"
qtTrId("alerting.numberExpected");
//% "Expected a duration like 30s, 5m or 1h"
qtTrId("alerting.durationExpected");
//% "Expected comma-separated labels, such as team=core"
qtTrId("alerting.labelsExpected");
//% "Expected JSON"
qtTrId("alerting.jsonExpected");
//% "Time"
qtTrId("alerting.at");
//% "now, 03:12, now-2h"
qtTrId("alerting.atExamples");
//% "Expected a time like 03:12, now-2h or 2026-01-31 03:12"
qtTrId("alerting.momentExpected");

// forms/repeated
//% "Name is required"
qtTrId("alerting.nameMissing");
//% "Add label"
qtTrId("alerting.addLabel");
//% "This name is already in use"
qtTrId("alerting.nameTaken");
//% "Remove"
qtTrId("alerting.remove");

// forms/saving
//% "Delete “%1”?"
qtTrId("alerting.deleteTitle");
//% "Delete"
qtTrId("alerting.delete");
//% "Discard your changes?"
qtTrId("alerting.discardTitle");
//% "They have not been saved."
qtTrId("alerting.discardEffect");
//% "Discard"
qtTrId("alerting.discard");

// notifications
//% "Only the notifications of one rule."
qtTrId("alerting.onlyOfRule");
//% "Only notifications with the result “%1”."
qtTrId("alerting.onlyResult");
//% "fallback for %1"
qtTrId("alerting.inPlaceOf");

// page
//% "Contact points"
qtTrId("alerting.contactPoints");
//% "Notification policies"
qtTrId("alerting.policies");
//% "Templates"
qtTrId("alerting.templates");
//% "Point in time"
qtTrId("alerting.asOf");
//% "Import"
qtTrId("alerting.import");
//% "Shadow mode"
qtTrId("alerting.shadow");
//% "This is a Prometheus rule. Each series that the query returns is an alert."
qtTrId("alerting.eachSeriesIsAlert");

// parts
//% "Provisioned from a file"
qtTrId("alerting.byFile");
//% "Provisioned through the API"
qtTrId("alerting.byApi");
//% "Part of a dashboard"
qtTrId("alerting.byDashboard");
//% "Provisioned"
qtTrId("alerting.provisioned");
//% "Show more (%n left)"
//~ one Show more (%n left)
//~ other Show more (%n left)
qtTrId("alerting.showMore", n);

// backtest
//% "Backtest"
qtTrId("alerting.runBacktest");
//% "Backtest"
qtTrId("alerting.backtestTitle");
//% "Runs your changes against past data. Nothing is saved or sent."
qtTrId("alerting.backtestAbout");
//% "Time range"
qtTrId("alerting.lookBack");
//% "%n notifications with your changes,"
//~ one %n notification with your changes,
//~ other %n notifications with your changes,
qtTrId("alerting.wouldSend", n);
//% "%1 without them."
qtTrId("alerting.withoutEdit");
//% "Only differences"
qtTrId("alerting.onlyDifferent");
//% "Before"
qtTrId("alerting.before");
//% "Dropped"
qtTrId("alerting.dropped");
//% "After"
qtTrId("alerting.after");
//% "New"
qtTrId("alerting.added");

// routing/configedit
//% "Someone else changed this while you were editing. Your changes are still here; saving again overwrites theirs."
qtTrId("alerting.configConflict");

// routing/contactpoints
//% "Search contact points"
qtTrId("alerting.searchPoints");
//% "New contact point"
qtTrId("alerting.newPoint");
//% "No contact points match the search"
qtTrId("alerting.noPointFits");
//% "No integrations: this contact point sends no notifications."
qtTrId("alerting.noIntegrations");
//% "Used by"
qtTrId("alerting.usedBy");
//% "Not used"
qtTrId("alerting.unused");
//% "%n policies"
//~ one %n policy
//~ other %n policies
qtTrId("alerting.policyCount", n);
//% "%n rules"
//~ one %n rule
//~ other %n rules
qtTrId("alerting.ruleCount", n);
//% "%1, as its fallback"
qtTrId("alerting.asFallback");
//% "Not supported: sends no notifications"
qtTrId("alerting.sendsNothing");
//: an alert whose notifications a mute timing suppresses
//% "Muted"
qtTrId("alerting.mutedByTiming");
//: the contact point of a rule that names none
//% "By policy"
qtTrId("alerting.routedByPolicy");
//% "Last attempt"
qtTrId("alerting.lastDelivery");
//% "example@email.com is a placeholder, so no e-mail is sent. Set a real address in the contact point."
qtTrId("alerting.placeholderAbout");
//% "Placeholder address"
qtTrId("alerting.placeholder");
//% "None yet"
qtTrId("alerting.noneYet");
//% "Falls back to %2 after %1."
qtTrId("alerting.fallsBackTo");
//% "Falls back to the next integration after %1."
qtTrId("alerting.fallsBack");

// routing/entryactions
//% "This applies to all nodes at once and cannot be undone."
qtTrId("alerting.deleteEffect");
//% "It is in use."
qtTrId("alerting.inUse");

// routing/grouping
//% "Group by"
qtTrId("alerting.groupBy");
//% "Alerts with the same values for these labels share a notification. Use ... to group by all labels."
qtTrId("alerting.groupByHelp");
//% "Group wait"
qtTrId("alerting.groupWait");
//% "Before the first notification"
qtTrId("alerting.groupWaitHelp");
//% "Group interval"
qtTrId("alerting.groupInterval");
//% "Between notifications about changes"
qtTrId("alerting.groupIntervalHelp");
//% "Repeat interval"
qtTrId("alerting.repeatInterval");
//% "Between reminders"
qtTrId("alerting.repeatIntervalHelp");
//% "Mute timings"
qtTrId("alerting.mutedDuring");
//% "Active timings"
qtTrId("alerting.activeDuring");
//% "Default policy"
qtTrId("alerting.rootPolicy");
//% "Policy %1"
qtTrId("alerting.policyNumbered");
//% "The rule’s own settings"
qtTrId("alerting.ownSettings");

// routing/inhibitions
//% "Inhibition rules"
qtTrId("alerting.inhibitions");
//% "New inhibition rule"
qtTrId("alerting.newInhibition");
//% "An inhibition rule suppresses notifications for some alerts while another alert is firing."
qtTrId("alerting.noInhibitions");
//% "Source alerts"
qtTrId("alerting.whileFiring");
//% "Target alerts"
qtTrId("alerting.holdBack");
//% "Equal labels"
qtTrId("alerting.equalIn");
//% "Source alerts need at least one matcher."
qtTrId("alerting.sourceMissing");
//% "Inhibition rule"
qtTrId("alerting.inhibition");

// routing/contactpointform
//% "Integrations"
qtTrId("alerting.integrations");
//% "Add integration"
qtTrId("alerting.addIntegration");
//% "Type"
qtTrId("alerting.type");
//% "Send a test"
qtTrId("alerting.sendTest");
//% "Test notification sent"
qtTrId("alerting.testAccepted");
//% "(empty)"
qtTrId("alerting.empty");
//% "Title"
qtTrId("alerting.testTitle");
//% "Test notification sent, but a template has a problem"
qtTrId("alerting.testWithProblems");
//% "Delivery and fallback"
qtTrId("alerting.deliveryAndFallback");
//% "Send resolved notifications"
qtTrId("alerting.sendResolved");
//% "Retry when the delivery status is unknown"
qtTrId("alerting.atLeastOnce");
//% "%1 cannot detect duplicates and would show both notifications."
qtTrId("alerting.mayRepeat");
//% "Fall back after"
qtTrId("alerting.fallbackAfter");
//% "For example 5m. The fallback gets only notifications that are not delivered by then."
qtTrId("alerting.fallbackHelp");
//% "Fall back to"
qtTrId("alerting.fallbackTo");
//% "The next integration"
qtTrId("alerting.nextIntegration");
//% "Configured"
qtTrId("alerting.secretStored");
//% "Reset"
qtTrId("alerting.clearSecret");

// routing/policies
//% "An alert goes to the first policy that matches it, and then to that policy's first matching child."
qtTrId("alerting.policiesAbout");
//% "Test routing"
qtTrId("alerting.whoTakes");
//% "Alert labels"
qtTrId("alerting.itsLabels");
//% "Move up"
qtTrId("alerting.moveUp");
//% "Move down"
qtTrId("alerting.moveDown");
//% "Add policy"
qtTrId("alerting.addPolicy");
//% "Leave"
qtTrId("alerting.leave");
//% "Your policy changes are not in effect. The draft is kept until you reload or close this tab."
qtTrId("alerting.leaveEffect");
//% "Leave without saving?"
qtTrId("alerting.leaveTitle");
//% "Alerts still follow the previous policies."
qtTrId("alerting.policiesUnsaved");
//% "Your policy changes are not saved."
qtTrId("alerting.policiesUnsavedWord");
//% "Not saved"
qtTrId("alerting.notSaved");
//% "Save policies"
qtTrId("alerting.savePolicies");
//% "This changes only the draft. It takes effect when you save the policies."
qtTrId("alerting.draftAbout");
//% "Add to draft"
qtTrId("alerting.addToDraft");
//% "Inherited: %1"
qtTrId("alerting.asAbove");
//% "Continue matching subsequent sibling policies"
qtTrId("alerting.continue");

// routing/policytree
//% "All alerts"
qtTrId("alerting.allAlerts");
//% "Continue matching"
qtTrId("alerting.continues");
//% "Matches"
qtTrId("alerting.takesIt");

// routing/templates
//% "To use a template in a contact point, refer to it by the name after “define”, not by the name of its group."
qtTrId("alerting.templatesAbout");
//% "New template"
qtTrId("alerting.newTemplate");
//% "No templates"
qtTrId("alerting.noTemplates");
//% "Notifications use the default template."
qtTrId("alerting.noTemplatesDo");
//% "Template"
qtTrId("alerting.template");
//% "This template produces no text"
qtTrId("alerting.templateEmpty");
//% "In a contact point:"
qtTrId("alerting.templateCalls");

// routing/mutetimings
//% "Always"
qtTrId("alerting.always");
//% "Mute timings"
qtTrId("alerting.timings");
//% "New mute timing"
qtTrId("alerting.newTiming");
//% "A mute timing defines recurring times, such as weekends, during which a policy is muted or active."
qtTrId("alerting.noTimings");
//% "Time intervals"
qtTrId("alerting.when");
//% "Time intervals (an empty field matches any time)"
qtTrId("alerting.periods");
//% "Add time interval"
qtTrId("alerting.addPeriod");
//% "Times of day"
qtTrId("alerting.times");
//% "Expected times like 09:00-17:00"
qtTrId("alerting.timesExpected");
//% "Weekdays"
qtTrId("alerting.weekdays");
//% "Time zone"
qtTrId("alerting.zone");
//% "Days of the month"
qtTrId("alerting.days");
//% "Months"
qtTrId("alerting.months");
//% "Years"
qtTrId("alerting.years");

// rules/deleted
//% "The rule and its versions cannot be restored."
qtTrId("alerting.purgeEffect");
//% "Deleted"
qtTrId("alerting.deleted");
//% "Deleted rules are kept for 30 days."
qtTrId("alerting.binAbout");
//% "No recently deleted rules."
qtTrId("alerting.binEmpty");
//% "Restore"
qtTrId("alerting.restore");
//% "Delete permanently"
qtTrId("alerting.purge");
//% "Restore “%1”"
qtTrId("alerting.restoreTitle");
//% "Original folder"
qtTrId("alerting.whereItWas");

// rules/bulk
//% "%n rules were changed"
//~ one %n rule was changed
//~ other %n rules were changed
qtTrId("alerting.rulesChanged", n);
//% "%n rules selected"
//~ one %n rule selected
//~ other %n rules selected
qtTrId("alerting.rulesChosen", n);
//% "Select all %1"
qtTrId("alerting.selectAll");
//% "Pause"
qtTrId("alerting.pause");
//% "Resume"
qtTrId("alerting.resume");
//% "Edit…"
qtTrId("alerting.editMany");
//% "Clear selection"
qtTrId("alerting.selectNone");
//% "Edit %n rules"
//~ one Edit %n rule
//~ other Edit %n rules
qtTrId("alerting.editRules", n);
//% "Set labels"
qtTrId("alerting.setLabels");
//% "Remove labels"
qtTrId("alerting.removeLabels");
//% "Replace the data source"
qtTrId("alerting.replaceSource");
//% "Any"
qtTrId("alerting.any");
//% "Replace with"
qtTrId("alerting.replaceWith");
//% "Keep unchanged"
qtTrId("alerting.unchanged");
//% "Use notification policies"
qtTrId("alerting.byPolicies");
//% "This changes %n rules."
//~ one This changes %n rule.
//~ other This changes %n rules.
qtTrId("alerting.wouldChange", n);

// rules/facts
//% "Query and condition"
qtTrId("alerting.queryAndCondition");
//% "Keep firing for"
qtTrId("alerting.keepsFiring");
//% "Metric"
qtTrId("alerting.metric");
//% "Open the panel"
qtTrId("alerting.openPanel");
//% "Summary"
qtTrId("alerting.summary");
//% "Description"
qtTrId("alerting.description");

// rules/list
//% "Recently deleted"
qtTrId("alerting.bin");
//% "New rule"
qtTrId("alerting.newRule");
//% "An alert rule evaluates a query and sends notifications when its condition is met."
qtTrId("alerting.rulesAbout");
//% "Folder"
qtTrId("alerting.folder");
//% "Dashboard"
qtTrId("alerting.dashboard");
//% "Contact point"
qtTrId("alerting.contactPoint");
//% "There are no more pages."
qtTrId("alerting.noMorePages");
//% "%1 to %2 of %3"
qtTrId("alerting.pageOf");
//% "Previous"
qtTrId("alerting.previous");
//% "Next"
qtTrId("alerting.next");
//% "Every"
qtTrId("alerting.every");

// rules/rulepage
//% "Duplicate"
qtTrId("alerting.duplicate");
//% "Its alerts resolve. You can restore it from Recently deleted for 30 days."
qtTrId("alerting.deleteRuleEffect");
//% "Rule deleted"
qtTrId("alerting.inBin");
//% "Saved"
qtTrId("alerting.saved");
//% "Edit"
qtTrId("alerting.edit");

// rules/timeline
//% "History"
qtTrId("alerting.history");
//% "Only the newest %1 state changes are listed and searched. Open a rule to see more of its history."
qtTrId("alerting.historyTruncated");
//% "State changes"
qtTrId("alerting.stateChanges");
//% "%n state changes"
//~ one %n state change
//~ other %n state changes
qtTrId("alerting.transitions", n);
//% "The newest %1 state changes"
qtTrId("alerting.newestTransitions");
//% "No state changes in this time range."
qtTrId("alerting.noTransitions");
//% "Explain"
qtTrId("alerting.explain");

// rules/versions
//% "Restore version %1?"
qtTrId("alerting.restoreVersion");
//% "It is saved as a new version and applies to all nodes at once."
qtTrId("alerting.restoreEffect");
//% "Versions"
qtTrId("alerting.versions");
//% "There are no earlier versions."
qtTrId("alerting.noVersions");
//% "Version"
qtTrId("alerting.version");
//% "Changes"
qtTrId("alerting.changes");
//% "Current"
qtTrId("alerting.current");

// silenceform
//% "Custom"
qtTrId("alerting.otherLength");
//% "Custom duration"
qtTrId("alerting.length");

// import/importpage
//% "Import result"
qtTrId("alerting.taken");
//% "Import more"
qtTrId("alerting.importMore");
//% "From files"
qtTrId("alerting.fromFiles");
//% "Imported rules run and send notifications at once. To compare first without sending, use shadow mode."
qtTrId("alerting.importAbout");
//% "From dashboards"
qtTrId("alerting.fromDashboards");
//% "Alerts in dashboard panels run unchanged. After conversion you edit them here as alert rules, and they no longer follow their panels."
qtTrId("alerting.legacyAbout");
//% "Convert to alert rules"
qtTrId("alerting.legacyImport");
//% "%n rules were created"
//~ one %n rule was created
//~ other %n rules were created
qtTrId("alerting.rulesMade", n);

// import/report
//% "Recording rules"
qtTrId("alerting.recordingRules");
//% "%n notes"
//~ one %n note
//~ other %n notes
qtTrId("alerting.noteCount", n);
//% "Complete"
qtTrId("alerting.whole");

// import/shadowmode
//% "Run in shadow mode alongside your old system"
qtTrId("alerting.shadowTitle");
//% "Shadow mode gets the same alerts, sends nothing, and compares its notifications with those of the old system."
qtTrId("alerting.shadowAbout");
//% "Start shadow mode"
qtTrId("alerting.startShadow");
//% "Notifications since %1"
qtTrId("alerting.compared");
//% "Matched"
qtTrId("alerting.paired");
//% "Waiting for a match"
qtTrId("alerting.awaited");
//% "Only in this system"
qtTrId("alerting.onlyOurs");
//% "Only in the old system"
qtTrId("alerting.onlyTheirs");
//% "The imported configuration stays and keeps sending notifications. The comparison is deleted."
qtTrId("alerting.endPromotedEffect");
//% "The imported configuration and the comparison are deleted."
qtTrId("alerting.endShadowEffect");
//% "End shadow mode"
qtTrId("alerting.endShadow");
//% "Return to shadow mode"
qtTrId("alerting.revert");
//% "Promote"
qtTrId("alerting.promote");
//% "Promoted."
qtTrId("alerting.realWord");
//% "Shadow mode is on."
qtTrId("alerting.runningWord");
//% "This system now sends the notifications."
qtTrId("alerting.real");
//% "Notifications are logged but not sent."
qtTrId("alerting.running");
//% "This organisation sends no notifications until an administrator promotes it."
qtTrId("alerting.nobodyNotified");
//% "These contact points have not delivered a test, so they may fail when an alert fires: %1"
qtTrId("alerting.untested");
//% "Add this to the old system"
qtTrId("alerting.wiring");
//% "Copy it now: the token in it is shown only once."
qtTrId("alerting.wiringAbout");
//% "Copy"
qtTrId("alerting.copy");
//% "Copied"
qtTrId("alerting.copied");
//% "None so far."
qtTrId("alerting.noDifference");

// import/uploadform
//% "%1 cannot be read."
qtTrId("alerting.unreadable");
//% "Files"
qtTrId("alerting.files");
//% "Prometheus rule files, alertmanager.yml with its templates, or an exported configuration"
qtTrId("alerting.filesHelp");
//% "Your current policies are deleted, and all alerts follow the imported routes."
qtTrId("alerting.routesReplaceHelp");
//% "Replace the policy tree"
qtTrId("alerting.routesReplace");
//% "They apply only to imported rules and received alerts. A default tree that you never edited is replaced."
qtTrId("alerting.routesSeparateHelp");
//% "Keep separate"
qtTrId("alerting.routesSeparate");
//% "They are added after your policies and apply to all alerts, including those of rules that you create here."
qtTrId("alerting.routesMergeHelp");
//% "Merge into the policy tree"
qtTrId("alerting.routesMerge");
//% "Imported routes"
qtTrId("alerting.importedRoutes");
//% "Or paste a file's content"
qtTrId("alerting.pasted");
//% "Choose a file first."
qtTrId("alerting.filesMissing");
//% "Import preview"
qtTrId("alerting.wouldTake");
//% "Files are checked as you add them. Nothing is imported yet."
qtTrId("alerting.reportLater");

// undelivered
//% "%1 overdue, %2 failed."
qtTrId("alerting.undeliveredWord");
//% "Notifications to %1 were not delivered."
qtTrId("alerting.undelivered");

// rulenotifications
//% "Notifications"
qtTrId("alerting.whoWasNotified");
//% "All notifications of this rule"
qtTrId("alerting.allMessages");
//% "No alert is pending or firing at this moment."
qtTrId("alerting.nothingFired");
//% "Acknowledge"
qtTrId("alerting.acknowledge");
//% "This alert is already acknowledged."
qtTrId("alerting.linkedDone");
//% "The linked alert is no longer firing, or you have no permission to view it."
qtTrId("alerting.linkedGone");
//% "Rule paused"
qtTrId("alerting.endedPaused");
//% "Rule changed or moved"
qtTrId("alerting.endedChanged");
//% "Rule deleted"
qtTrId("alerting.endedDeleted");
//% "Nothing to acknowledge."
qtTrId("alerting.linkedGoneWord");
//% "Firing alerts of the rules that you can view appear here, including silenced ones."
qtTrId("alerting.noActiveAbout");
//% "No alerts are firing"
qtTrId("alerting.noActive");
//% "Search by name or label"
qtTrId("alerting.searchAlerts");
//% "Alert"
qtTrId("alerting.alert");
//% "Active alerts"
qtTrId("alerting.activeAlerts");
//% "Notified"
qtTrId("alerting.notified");
//% "Not notified"
qtTrId("alerting.notNotified");
//% "Acknowledge the alert"
qtTrId("alerting.acknowledgeTitle");
//% "No further notifications are sent until the alert resolves or gets worse."
qtTrId("alerting.acknowledgeAbout");
//% "End if worse by (%)"
qtTrId("alerting.worseBy");
//% "End if missing for (min)"
qtTrId("alerting.idleFor");

// statelabels
//% "Recording"
qtTrId("alerting.recording");
//% "Not sent"
qtTrId("alerting.shadowed");

// panels/alertlist
//% "No alerts match the filter"
qtTrId("alerting.noAlertFits");
//% "and %n more"
//~ one and %n more
//~ other and %n more
qtTrId("alerting.andMore", n);
//% "Alertmanager"
qtTrId("alerting.alertmanager");
//% "Built-in"
qtTrId("alerting.builtInAlertmanager");
//% "Not grouped"
qtTrId("alerting.ungrouped");
//% "There is no Alertmanager data source “%1”. Select another Alertmanager."
qtTrId("alerting.unknownAlertmanager");
//% "The panel has no red threshold, so enter the value at which the rule fires."
qtTrId("alerting.noRedStep");
//% "Lower-case letters, digits and hyphens. Rules choose the tree by this name."
qtTrId("alerting.treeNameHelp");
//% "Rules that choose it"
qtTrId("alerting.treeRules");
//% "Example alert"
qtTrId("alerting.exampleAlert");
//% "The example’s labels, values, times and links are made up."
qtTrId("alerting.exampleIsMadeUp");
//% "Only the first %1 of %2 alerts are used."
qtTrId("alerting.previewIsCut");
//% "Unsaved integration"
qtTrId("alerting.unsavedIntegration");
//% "For imported rules and received alerts:"
qtTrId("alerting.routesOfImported");
//% "Enter only the label’s name here. Its value has its own field."
qtTrId("alerting.matcherInName");
//% "New policy tree"
qtTrId("alerting.newTree");
//% "Policy tree %1"
qtTrId("alerting.treeNamed");
//% "A range over midnight works only with weekdays, such as monday:friday. With days, months or years, end it at 24:00 and add an interval for the next day."
qtTrId("alerting.midnightWithDates");
//% "Start (%1)"
qtTrId("alerting.silenceStart");
//% "Now, or a time such as %1"
qtTrId("alerting.silenceStartHint");
//% "Expected a future time such as 2030-01-31 22:00 or now+2h."
qtTrId("alerting.silenceStartExpected");
//% "The matcher “%1” cannot be read. Expected a form such as team=core."
qtTrId("alerting.unreadableMatcher");
//% "Export"
qtTrId("alerting.exportFile");
//% "Provisioning file (%1)"
qtTrId("alerting.exportAs");
//% "All alerting, without secrets (YAML)"
qtTrId("alerting.exportAll");
//% "All alerting, with secrets (YAML)"
qtTrId("alerting.exportAllWithSecrets");
//% "Taken from the group."
qtTrId("alerting.intervalOfGroup");
//% "Deleted rules use it: %1."
qtTrId("alerting.usedInTrash");
//% "These call a template that will no longer exist: %1."
qtTrId("alerting.templateCalledBy");
//% "As it was"
qtTrId("alerting.asItWas");
//% "Also restore its folder, group and interval"
qtTrId("alerting.restorePlace");
//% "A group that has other rules keeps its interval. Restoring neither pauses nor resumes the rule."
qtTrId("alerting.restoreKeeps");
//% "OAuth2"
qtTrId("alerting.oauthSettings");
//% "Proxy and redirects"
qtTrId("alerting.proxySettings");
//% "TLS certificates"
qtTrId("alerting.tlsSettings");
//% "Signature"
qtTrId("alerting.signatureSettings");
//% "Use a template"
qtTrId("alerting.useTemplate");
//% "The policy tree %1 no longer exists, so the default tree applies."
qtTrId("alerting.treeMissing");
//% "Replicas of the data source"
qtTrId("alerting.replicas");
//% "If several servers run these rules today, the URLs of the others, separated by commas."
qtTrId("alerting.replicasHelp");
//% "Notifies nobody"
qtTrId("alerting.reachesNobody");
//% "Only rules with an unknown metric (%1)"
qtTrId("alerting.onlyUnknownMetrics");
//% "Unknown metric"
qtTrId("alerting.unknownMetric");
//% "Nobody was notified."
qtTrId("alerting.nobodyWasNotified");
//% "Acknowledged by %1"
qtTrId("alerting.acknowledgedBy");
//% "Silenced on the page of the alert"
qtTrId("alerting.silencedOnPage");
//% "Other alerts that have these labels and would be silenced too: %1"
qtTrId("alerting.silenceCoversOthers");
//% "Saved with a warning: %1"
qtTrId("alerting.savedWithWarning");
//% "Silence for %1"
qtTrId("alerting.silenceFor");
//% "Open the source"
qtTrId("alerting.openSource");
//% "Open the rule"
qtTrId("alerting.openRule");
//% "Other silence"
qtTrId("alerting.otherSilence");
//% "Or pick a time"
qtTrId("alerting.pickFromCalendar");
//% "Alert HA status"
qtTrId("haStatus.title");
//% "Period"
qtTrId("haStatus.period");
//% "Last hour"
qtTrId("haStatus.hour");
//% "Last 24 hours"
qtTrId("haStatus.day");
//% "Last 7 days"
qtTrId("haStatus.week");
//% "Due"
qtTrId("haStatus.due");
//% "Once and on time"
qtTrId("haStatus.once");
//% "Repeated"
qtTrId("haStatus.repeated");
//% "Possibly repeated"
qtTrId("haStatus.possiblyRepeated");
//% "Late"
qtTrId("haStatus.late");
//% "Failed"
qtTrId("haStatus.undelivered");
//% "Waiting"
qtTrId("haStatus.pending");
//% "Only one period is shown."
qtTrId("haStatus.onlyPeriod");
