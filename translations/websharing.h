// Ids and English texts of sharing, playing playlists and annotations, in the notation of lupdate; see web.h.

//% "Sharing options"
qtTrId("sharing.ways");
//% "Embed"
qtTrId("sharing.embed");
//% "Snapshot"
qtTrId("sharing.snapshot");
//% "Public"
qtTrId("sharing.public");
//% "Shorten link"
qtTrId("sharing.short");
//% "Content"
qtTrId("sharing.what");
//% "The whole dashboard"
qtTrId("sharing.whole");
//% "Panel %1"
qtTrId("sharing.untitled");
//% "HTML"
qtTrId("sharing.html");
//% "Copy HTML"
qtTrId("sharing.copyHtml");
//% "Viewers need permission to view this dashboard, and [security] allow_embedding must be enabled on the server."
qtTrId("sharing.embedNeeds");
//% "Link to image (PNG)"
qtTrId("sharing.picture");
//% "Link to PDF"
qtTrId("sharing.report");
//% "A snapshot stores the current data and the values of the visible variables, without the queries. Anyone with the link can view it without signing in."
qtTrId("sharing.snapshotIs");
//% "Name"
qtTrId("sharing.name");
//% "Expires"
qtTrId("sharing.expires");
//% "After an hour"
qtTrId("sharing.afterHour");
//% "After %n days"
//~ one After %n day
//~ other After %n days
qtTrId("sharing.afterDays", n);
//% "Never"
qtTrId("sharing.never");
//% "Take snapshot"
qtTrId("sharing.take");
//% "Delete snapshot"
qtTrId("sharing.deleteSnapshot");
//% "Snapshot deleted."
qtTrId("sharing.snapshotDeleted");
//% "Anyone with the public link sees this dashboard with live data, without signing in. Visitors run the saved queries with the saved variable values, and cannot see the query text."
qtTrId("sharing.publicIs");
//% "Some panels use a guessed substitute for a missing data source. Visitors get no data there until an editor confirms it."
qtTrId("sharing.unconfirmedSources");
//% "Make public"
qtTrId("sharing.publish");
//% "Visitors can change the time range"
qtTrId("sharing.selectsTime");
//% "Visitors see annotations"
qtTrId("sharing.showsAnnotations");
//% "Pause sharing"
qtTrId("sharing.paused");
//% "Revoke link"
qtTrId("sharing.revoke");
//% "Revoke the public link?"
qtTrId("sharing.revokeTitle");
//% "The link stops working for everyone. The dashboard is not deleted. If you make it public again, it gets a new link."
qtTrId("sharing.revokeEffect");
//% "The dashboard is no longer public."
qtTrId("sharing.revoked");
//% "Public dashboard"
qtTrId("sharing.publicDashboard");
//% "%1 to %2 (%3)"
qtTrId("sharing.range");
//: %1: date and time of a snapshot
//% "Taken %1"
qtTrId("sharing.takenAt");
//% "Sharing is paused"
qtTrId("sharing.pausedTitle");
//% "Ask the person who gave you the link."
qtTrId("sharing.askSender");
//% "Link not found"
qtTrId("sharing.goneTitle");
//% "The link has expired, was revoked, or is incomplete."
qtTrId("sharing.gone");
//% "This list is not shared"
qtTrId("sharing.membersOnly");
//% "Playlist"
qtTrId("player.playlist");
//% "%1 of %2"
qtTrId("player.turn");
//% "Previous dashboard"
qtTrId("player.previous");
//% "Next dashboard"
qtTrId("player.next");
//% "Pause"
qtTrId("player.pause");
//% "Resume"
qtTrId("player.resume");
//% "Stop"
qtTrId("player.stop");
//% "Nothing to play"
qtTrId("player.emptyTitle");
//% "This playlist has no dashboard that you have permission to view."
qtTrId("player.empty");
//% "Annotate"
qtTrId("annotations.open");
//% "Add annotation"
qtTrId("annotations.add");
//% "Edit annotation"
qtTrId("annotations.edit");
//% "Annotation"
qtTrId("annotations.which");
//% "New annotation"
qtTrId("annotations.new");
//% "Text"
qtTrId("annotations.text");
//% "Tags"
qtTrId("annotations.tags");
//% "Separated by commas."
qtTrId("annotations.tagsHelp");
//% "Time"
qtTrId("annotations.from");
//% "Until"
qtTrId("annotations.to");
//% "Set an end time to mark a region. Leave it empty to mark a point in time."
qtTrId("annotations.toHelp");
//% "Expected a time like 2025-03-01 14:30 or now-5m."
qtTrId("annotations.noTime");
//% "Show it on all panels"
qtTrId("annotations.ofAll");
//% "Annotation saved."
qtTrId("annotations.saved");
//% "Annotation deleted."
qtTrId("annotations.deleted");
//% "The annotation is removed from every dashboard that shows it."
qtTrId("annotations.deleteEffect");
