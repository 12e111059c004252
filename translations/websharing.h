// Ids and English texts of sharing, playing playlists and annotations, in the notation of lupdate; see web.h.

//% "Ways to share"
qtTrId("sharing.ways");
//% "Embed"
qtTrId("sharing.embed");
//% "Snapshot"
qtTrId("sharing.snapshot");
//% "Public"
qtTrId("sharing.public");
//% "Shorten it"
qtTrId("sharing.short");
//% "What"
qtTrId("sharing.what");
//% "The whole dashboard"
qtTrId("sharing.whole");
//% "Panel %1"
qtTrId("sharing.untitled");
//% "HTML"
qtTrId("sharing.html");
//% "Copy HTML"
qtTrId("sharing.copyHtml");
//% "Readers of the other page must be allowed to see this dashboard, and the server needs [security] allow_embedding."
qtTrId("sharing.embedNeeds");
//% "Picture (PNG)"
qtTrId("sharing.picture");
//% "Report (PDF)"
qtTrId("sharing.report");
//% "A snapshot keeps the data as it is now, without the queries. Anyone with its link sees it without signing in."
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
//% "The snapshot is deleted."
qtTrId("sharing.snapshotDeleted");
//% "Anyone with the public link sees this dashboard with live data, without signing in. Visitors run the saved queries with the saved values of variables, and do not see their text."
qtTrId("sharing.publicIs");
//% "Make public"
qtTrId("sharing.publish");
//% "Visitors may choose the time range"
qtTrId("sharing.selectsTime");
//% "Visitors see annotations"
qtTrId("sharing.showsAnnotations");
//% "Pause sharing"
qtTrId("sharing.paused");
//% "Revoke link"
qtTrId("sharing.revoke");
//% "Revoke the public link?"
qtTrId("sharing.revokeTitle");
//% "It stops working for everybody who has it. The dashboard stays; made public again, it gets another link."
qtTrId("sharing.revokeEffect");
//% "The dashboard is no longer public."
qtTrId("sharing.revoked");
//% "Public dashboard"
qtTrId("sharing.publicDashboard");
//% "%1 to %2 (%3)"
qtTrId("sharing.range");
//% "Sharing is paused"
qtTrId("sharing.pausedTitle");
//% "Ask the person who gave you the link."
qtTrId("sharing.askSender");
//% "Nothing is shared under this link"
qtTrId("sharing.goneTitle");
//% "It has expired, was revoked, or is not complete."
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
//% "This playlist names no dashboard that you may see."
qtTrId("player.empty");
//% "Annotate"
qtTrId("annotations.open");
//% "Add annotation"
qtTrId("annotations.add");
//% "Edit annotation"
qtTrId("annotations.edit");
//% "Annotation"
qtTrId("annotations.which");
//% "A new one"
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
//% "Makes it a region. Empty for a moment."
qtTrId("annotations.toHelp");
//% "Expected a time like 2025-03-01 14:30 or now-5m."
qtTrId("annotations.noTime");
//% "Show it on all panels"
qtTrId("annotations.ofAll");
//% "The annotation is saved."
qtTrId("annotations.saved");
//% "The annotation is deleted."
qtTrId("annotations.deleted");
//% "It goes from every dashboard that shows it."
qtTrId("annotations.deleteEffect");
