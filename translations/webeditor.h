// Ids and English texts of the dashboard editor; the notation is explained in web.h.

//% "Add panel"
qtTrId("edit.addPanel");
//% "New panel"
qtTrId("edit.newPanel");
//% "No panel has been copied."
qtTrId("edit.nothingCopied");
//% "Duplicate “%1”"
qtTrId("edit.duplicateNamed");
//% "Remove “%1”"
qtTrId("edit.removeNamed");
//% "Removed “%1”. Ctrl+Z restores it."
qtTrId("edit.removedSaid");
//% "Resize “%1”"
qtTrId("edit.resizeNamed");
//% "Move “%1”"
qtTrId("edit.moveNamed");
//% "Change to schema v2"
qtTrId("edit.toV2");
//% "Tabs, the auto grid, show/hide rules and section variables need schema v2. The dashboard will be saved as v2, and fields that v2 lacks are dropped. Tools that support only the classic schema get a simplified view."
qtTrId("edit.toV2Effect");
//% "Tab %1"
qtTrId("edit.tabNumber");
//% "Row %1"
qtTrId("edit.rowNumber");
//% "Add tab"
qtTrId("edit.addTab");
//% "Add row"
qtTrId("edit.addRow");
//% "Copied “%1”. Paste it while editing any dashboard."
qtTrId("edit.copied");
//% "%1: column %2, row %3, %4 wide, %5 high"
qtTrId("edit.placeOf");
//% "Panel"
qtTrId("edit.panel");
//% "Tab"
qtTrId("edit.tab");
//% "Row"
qtTrId("edit.row");
//% "Variable"
qtTrId("edit.variable");
//% "Annotation"
qtTrId("edit.annotation");
//% "Link"
qtTrId("edit.link");
//% "Settings"
qtTrId("edit.settings");
//% "position"
qtTrId("edit.place");
//% "Panel %1"
qtTrId("edit.panelNumber");
//% "Dashboard"
qtTrId("edit.dashboard");
//% "%1 is missing: expected %2."
qtTrId("edit.schemaMissing");
//% "%1 is %2: expected %3."
qtTrId("edit.schemaWrong");
//% "a string"
qtTrId("edit.schemaText");
//% "a non-empty string"
qtTrId("edit.schemaWord");
//% "true or false"
qtTrId("edit.schemaFlag");
//% "a number"
qtTrId("edit.schemaNumber");
//% "a number from %1 to %2"
qtTrId("edit.schemaBetween");
//% "one of %1"
qtTrId("edit.schemaOneOf");
//% "a list"
qtTrId("edit.schemaList");
//% "an entry"
qtTrId("edit.schemaEntry");
//% "an object"
qtTrId("edit.schemaObject");
//% "%1 is %2 more than once: expected unique values."
qtTrId("edit.schemaTwice");
//% "The JSON is nested deeper than %1 levels."
qtTrId("edit.schemaDeep");
//% "the panel that the layout refers to"
qtTrId("edit.schemaElement");
//% "Restore draft"
qtTrId("edit.takeDraft");
//% "Undone: %1"
qtTrId("edit.undone");
//% "Redone: %1"
qtTrId("edit.redone");
//% "Paste panel"
qtTrId("edit.pasteKey");
//% "Picked up. Arrow keys move, Shift with arrow keys resizes, Enter drops, Esc cancels."
qtTrId("edit.held");
//% "Dropped."
qtTrId("edit.putDown");
//% "Cancelled."
qtTrId("edit.putBack");
//% "The auto grid sets the size of its panels."
qtTrId("edit.autoSized");
//% "Column %1, row %2, %3 wide, %4 high"
qtTrId("edit.heldAt");
//% "Move"
qtTrId("edit.move");
//% "Row or tab"
qtTrId("edit.section");
//% "Edit"
qtTrId("edit.edit");
//% "Duplicate"
qtTrId("edit.duplicate");
//% "Copy panel"
qtTrId("edit.copy");
//% "Move to a row or tab…"
qtTrId("edit.moveTo");
//% "Show/hide rules"
qtTrId("edit.rules");
//% "Unlink library panel"
qtTrId("edit.unlink");
//% "Create library panel…"
qtTrId("edit.toLibrary");
//% "Remove"
qtTrId("edit.remove");
//% "From a question…"
qtTrId("edit.fromQuestion");
//% "Library panel…"
qtTrId("edit.fromLibrary");
//% "Copied panel"
qtTrId("edit.paste");
//% "Add a row inside"
qtTrId("edit.rowInside");
//% "Add a tab inside"
qtTrId("edit.tabInside");
//% "Title and settings"
qtTrId("edit.sectionSettings");
//% "Move left"
qtTrId("edit.moveLeft");
//% "Move up"
qtTrId("edit.moveUp");
//% "Move right"
qtTrId("edit.moveRight");
//% "Move down"
qtTrId("edit.moveDown");
//% "%1 (copy)"
qtTrId("edit.copyOf");
//% "Remove, keep its panels"
qtTrId("edit.dissolve");
//% "Remove with its panels"
qtTrId("edit.removeAll");
//% "Untitled"
qtTrId("edit.untitled");
//% "Change “%1”"
qtTrId("edit.sectionMenu");
//% "Header hidden"
qtTrId("edit.hideHeader");
//% "Collapsed by default"
qtTrId("edit.collapse");
//% "Repeated copy"
qtTrId("edit.repeatedCopy");
//% "Repeats by %1"
qtTrId("edit.repeats");
//% "Has show/hide rules"
qtTrId("edit.hasRule");
//% "Move or resize “%1”"
qtTrId("edit.grip");
//% "Edit “%1”"
qtTrId("edit.editNamed");
//% "Library panel"
qtTrId("edit.libraryPanel");
//% "Discard the draft"
qtTrId("edit.discardTitle");
//% "Discard panel changes"
qtTrId("edit.discardPanel");
//% "Discarded the changes to “%1”. Ctrl+Z restores them."
qtTrId("edit.discardedPanel");
//% "All changes since the last save are lost."
qtTrId("edit.discardEffect");
//% "Undo"
qtTrId("edit.undo");
//% "Redo"
qtTrId("edit.redo");
//% "Editing"
qtTrId("edit.editing");
//% "Close editor"
qtTrId("edit.close");
//% "Back to dashboard"
qtTrId("edit.back");
//% "Undo: %1"
qtTrId("edit.undoNamed");
//% "Nothing to undo"
qtTrId("edit.noUndo");
//% "Redo: %1"
qtTrId("edit.redoNamed");
//% "Nothing to redo"
qtTrId("edit.noRedo");
//% "Draft could not be stored in this browser"
qtTrId("edit.draftFailed");
//% "Draft stored in this browser"
qtTrId("edit.draft");
//% "Save…"
qtTrId("edit.saveDots");
//% "Create library panel"
qtTrId("edit.makeLibraryPanel");
//% "Add to the library"
qtTrId("edit.addToLibrary");
//% "Name"
qtTrId("edit.name");
//% "The panel is added to the library immediately. Changes to it apply to every dashboard that uses it."
qtTrId("edit.libraryEffect");
//% "Type"
qtTrId("edit.kind");
//% "Add"
qtTrId("edit.add");
//% "Add “%1”"
qtTrId("edit.addNamed");
//% "Add a library panel"
qtTrId("edit.addLibraryPanel");
//% "Search"
qtTrId("edit.search");
//% "%1 of %2 are shown."
qtTrId("edit.shownOf");
//% "No library panels found. Create one from a panel’s menu."
qtTrId("edit.libraryNone");
//% "Unsaved draft from %1."
qtTrId("edit.otherDraft");
//% "The draft is from another browser tab, which may have been closed."
qtTrId("edit.otherDraftFrom");
//% "Saving shows those changes and merges them with yours."
qtTrId("edit.willMerge");
//% "Also editing: %1."
qtTrId("edit.alsoEditing");
//% "Changes are merged when the second person saves."
qtTrId("edit.laterMerges");
//% "Cannot be saved here."
qtTrId("edit.lockedWord");
//% "Provisioned."
qtTrId("edit.provisionedWord");
//% "The next change to the file %1 overwrites what you save here."
qtTrId("edit.provisioned");
//% "A panel is used in several places."
qtTrId("edit.twiceWord");
//% "Saving creates a separate copy for each place."
qtTrId("edit.twice");
//% "Older schema."
qtTrId("edit.upgradedWord");
//% "Its panels lack IDs or grid positions. Saving upgrades the whole dashboard to the current classic schema."
qtTrId("edit.upgraded");
//% "Library panel “%1”."
qtTrId("edit.libraryWord");
//% "Saving changes it everywhere. It is used on %n dashboards."
//~ one Saving changes it everywhere. It is used on %n dashboard.
//~ other Saving changes it everywhere. It is used on %n dashboards.
qtTrId("edit.libraryUsers", n);
//% "You do not have permission to change this dashboard. You can save a copy."
qtTrId("edit.lockedRight");
//% "This dashboard is provisioned from the file %1. Download the JSON to replace that file, or save a copy."
qtTrId("edit.lockedFile");
//% "This dashboard is managed by %1. Download the JSON to change it there, or save a copy."
qtTrId("edit.lockedTool");
//% "Too large to arrange here"
qtTrId("edit.tooLarge");
//% "The layout editor supports up to %1 panels, rows and tabs, and this dashboard has %2. Edit a panel from its menu on the dashboard, or change the JSON in the settings."
qtTrId("edit.tooLargeDo");
//% "Make editable"
qtTrId("edit.makeEditable");
//% "This dashboard is marked as read-only"
qtTrId("edit.readOnly");
//% "You need permission to edit this dashboard."
qtTrId("edit.notPermitted");
//% "Add panels from a question"
qtTrId("edit.questionTitle");
//% "None of the data source’s %n metrics matches “%1”. Try fewer words, or part of a metric name."
//~ one The data source’s %n metric does not match “%1”. Try fewer words, or part of a metric name.
//~ other None of the data source’s %n metrics matches “%1”. Try fewer words, or part of a metric name.
qtTrId("edit.noMetric", n);
//% "Enter a question and select at least one panel."
qtTrId("edit.noneTicked");
//% "Question"
qtTrId("edit.question");
//% "In English, such as “CPU by host”, “p99 latency by route” or “top 5 memory by pod”."
qtTrId("edit.questionHelp");
//% "Panels"
qtTrId("edit.suggested");
//% "The metric has no label for “%1”."
qtTrId("edit.noLabel");
//% "CPU busy"
qtTrId("edit.cpuBusy");
//% "CPU cores used"
qtTrId("edit.cpuCores");
//% "Memory available"
qtTrId("edit.memoryFree");
//% "Memory used"
qtTrId("edit.memoryUsed");
//% "Disk space available"
qtTrId("edit.diskFree");
//% "Disk space used"
qtTrId("edit.diskUsed");
//% "Network received"
qtTrId("edit.received");
//% "Network sent"
qtTrId("edit.sent");
//% "Targets up"
qtTrId("edit.targetsUp");
//% "%1 by %2"
qtTrId("edit.titleBy");
//% "Added"
qtTrId("edit.added");
//% "Removed"
qtTrId("edit.removed");
//% "Changed"
qtTrId("edit.changed");
//% "Moved"
qtTrId("edit.moved");
//% "No differences."
qtTrId("edit.noDifference");
//% "Conflict in %1"
qtTrId("edit.bothChanged");
//% "Keep mine"
qtTrId("edit.mine");
//% "Keep theirs"
qtTrId("edit.theirs");
//% "Discard"
qtTrId("edit.discard");
//% "Saved as “%1”."
qtTrId("edit.savedCopy");
//% "Save as a new dashboard"
qtTrId("edit.copyTitle");
//% "%1 is required."
qtTrId("edit.required");
//% "Title"
qtTrId("edit.title");
//% "Changes to library panels stay in the draft of this dashboard."
qtTrId("edit.copyLibrary");
//% "The library panel “%1” cannot be saved, so the dashboard is not saved either: %2"
qtTrId("edit.libraryUnsaved");
//% "Use the saved version"
qtTrId("edit.takeSaved");
//% "Download JSON"
qtTrId("edit.download");
//% "Save as…"
qtTrId("edit.saveAs");
//% "You saved version %1 elsewhere."
qtTrId("edit.youSaved");
//% "%1 saved version %2 while you were editing."
qtTrId("edit.theySaved");
//% "%n changes conflict. Choose which version to keep for each. The other changes are merged."
//~ one %n change conflicts. Choose which version to keep. The other changes are merged.
//~ other %n changes conflict. Choose which version to keep for each. The other changes are merged.
qtTrId("edit.choose", n);
//% "Your changes and theirs are merged."
qtTrId("edit.mergedWell");
//% "Their changes"
qtTrId("edit.theirChanges");
//% "Save dashboard"
qtTrId("edit.saveTitle");
//% "Merge and save"
qtTrId("edit.mergeAndSave");
//% "Save"
qtTrId("edit.save");
//% "Saved as version %1."
qtTrId("edit.saved");
//% "Message"
qtTrId("edit.message");
//% "Describe your changes"
qtTrId("edit.messageHint");
//% "Save the current time range and variable values as defaults"
qtTrId("edit.keepView");
//% "Schema change."
qtTrId("edit.otherForm");
//% "The dashboard is saved as schema v2 from now on."
qtTrId("edit.savedAsV2");
//% "The dashboard is saved in the classic schema from now on."
qtTrId("edit.savedAsClassic");
//% "Changes to save"
qtTrId("edit.myChanges");
//% "This dashboard has been deleted. Your draft can be saved as a new one."
qtTrId("edit.gone");
//% "Colour"
qtTrId("edit.colour");
//% "Enabled"
qtTrId("edit.enabled");
//% "Built-in annotations"
qtTrId("edit.storedHere");
//% "Filter by"
qtTrId("edit.which");
//% "This dashboard"
qtTrId("edit.ofDashboard");
//% "Tags"
qtTrId("edit.withTags");
//% "Limit"
qtTrId("edit.limit");
//% "Tags"
qtTrId("edit.tags");
//% "Match any tag"
qtTrId("edit.matchAny");
//% "Text"
qtTrId("edit.text");
//% "Labels as tags"
qtTrId("edit.tagKeys");
//% "Only on these panels"
qtTrId("edit.onPanels");
//% "Exclude these panels instead"
qtTrId("edit.exceptPanels");
//% "Edit annotations"
qtTrId("edit.editAnnotations");
//% "Add annotation query"
qtTrId("edit.addAnnotation");
//% "Standard"
qtTrId("edit.standard");
//% "In pixels"
qtTrId("edit.inPixels");
//% "Fill the screen"
qtTrId("edit.fillScreen");
//% "Max columns"
qtTrId("edit.columns");
//% "Min column width"
qtTrId("edit.columnWidth");
//% "Narrow"
qtTrId("edit.narrow");
//% "Wide"
qtTrId("edit.wide");
//% "Width in pixels"
qtTrId("edit.widthPixels");
//% "Height"
qtTrId("edit.rowHeight");
//% "Short"
qtTrId("edit.short");
//% "Tall"
qtTrId("edit.tall");
//% "Height in pixels"
qtTrId("edit.heightPixels");
//% "Edit layout"
qtTrId("edit.editLayout");
//% "Classic dashboard."
qtTrId("edit.classicWord");
//% "Tabs, the auto grid, show/hide rules and section variables need schema v2."
qtTrId("edit.classicLacks");
//% "Custom grid"
qtTrId("edit.grid");
//% "Auto grid"
qtTrId("edit.autoGrid");
//% "Rows"
qtTrId("edit.rows");
//% "Tabs"
qtTrId("edit.tabs");
//% "Layout type"
qtTrId("edit.arrangedIn");
//% "All panels move into one grid. The rows or tabs are removed, with their rules and variables."
qtTrId("edit.flattens");
//% "A variable"
qtTrId("edit.onVariable");
//% "The time range"
qtTrId("edit.onRange");
//% "The panel’s data"
qtTrId("edit.onData");
//% "Depends on"
qtTrId("edit.dependsOn");
//% "Operator"
qtTrId("edit.comparison");
//% "is"
qtTrId("edit.equals");
//% "is not"
qtTrId("edit.notEquals");
//% "matches"
qtTrId("edit.matches");
//% "does not match"
qtTrId("edit.notMatches");
//% "Has data"
qtTrId("edit.hasData");
//% "Shorter than"
qtTrId("edit.shorterThan");
//% "Conditions"
qtTrId("edit.conditions");
//% "Add condition"
qtTrId("edit.addCondition");
//% "Then"
qtTrId("edit.then");
//% "Show it"
qtTrId("edit.showIt");
//% "Hide it"
qtTrId("edit.hideIt");
//% "When"
qtTrId("edit.when");
//% "Match all conditions"
qtTrId("edit.allHold");
//% "Match any condition"
qtTrId("edit.oneHolds");
//% "Custom grid."
qtTrId("edit.fixedWord");
//% "Use an auto grid"
qtTrId("edit.useAutoGrid");
//% "A single panel can have show/hide rules only in an auto grid. Rows and tabs can have them in any layout."
qtTrId("edit.rulesNeedAuto");
//% "Show/hide rules of “%1”"
qtTrId("edit.rulesOf");
//% "This row or tab no longer exists."
qtTrId("edit.noSection");
//% "Repeat for each value of"
qtTrId("edit.repeat");
//% "No variable"
qtTrId("edit.noRepeat");
//% "Section variables"
qtTrId("edit.ownVariables");
//% "Graph tooltip"
qtTrId("edit.cursor");
//% "Default"
qtTrId("edit.cursorOff");
//% "Shared crosshair"
qtTrId("edit.cursorLine");
//% "Shared tooltip"
qtTrId("edit.cursorTips");
//% "Editable"
qtTrId("edit.editable");
//% "Time zone"
qtTrId("edit.zone");
//% "Default"
qtTrId("edit.readers");
//% "Browser time"
qtTrId("edit.browsers");
//% "Week start"
qtTrId("edit.weekStart");
//% "Monday"
qtTrId("edit.monday");
//% "Saturday"
qtTrId("edit.saturday");
//% "Sunday"
qtTrId("edit.sunday");
//% "Fiscal year start month"
qtTrId("edit.fiscal");
//% "Auto refresh intervals"
qtTrId("edit.refreshChoices");
//% "Hide the time picker"
qtTrId("edit.hidePicker");
//% "Edit settings"
qtTrId("edit.editSettings");
//% "Expected a time such as now-6h or 2026-01-31 08:00."
qtTrId("edit.momentExpected");
//% "Expected a duration such as 30s or 5m, or an empty field."
qtTrId("edit.periodExpected");
//% "Time"
qtTrId("edit.time");
//% "Refresh every"
qtTrId("edit.refresh");
//% "Now delay"
qtTrId("edit.nowDelay");
//% "This is not valid JSON: %1"
qtTrId("edit.noJson");
//% "Edit JSON"
qtTrId("edit.editJson");
//% "Schema v2. Valid changes are applied to the draft immediately."
qtTrId("edit.jsonV2");
//% "Classic schema. Valid changes are applied to the draft immediately."
qtTrId("edit.jsonClassic");
//% "Dashboard JSON"
qtTrId("edit.jsonLabel");
//% "Not applied: %n problems"
//~ one Not applied: %n problem
//~ other Not applied: %n problems
qtTrId("edit.problems", n);
//% "Link type"
qtTrId("edit.leadsTo");
//% "URL"
qtTrId("edit.anAddress");
//% "Dashboards with tags"
qtTrId("edit.taggedDashboards");
//% "URL"
qtTrId("edit.address");
//% "Tooltip"
qtTrId("edit.tooltip");
//% "Show as dropdown"
qtTrId("edit.asMenu");
//% "Include current time range"
qtTrId("edit.keepTime");
//% "Include current variable values"
qtTrId("edit.includeVars");
//% "Open in a new tab"
qtTrId("edit.newTab");
//% "Edit links"
qtTrId("edit.editLinks");
//% "Add link"
qtTrId("edit.addLink");
//% "General"
qtTrId("edit.general");
//% "Variables"
qtTrId("edit.variables");
//% "Annotations"
qtTrId("edit.annotations");
//% "Links"
qtTrId("edit.links");
//% "Permissions"
qtTrId("edit.permissions");
//% "JSON"
qtTrId("edit.json");
//% "Label"
qtTrId("edit.label");
//% "Display"
qtTrId("edit.display");
//% "Label and value"
qtTrId("edit.withLabel");
//% "Value only"
qtTrId("edit.withoutLabel");
//% "Hidden"
qtTrId("edit.notShown");
//% "Description"
qtTrId("edit.description");
//% "Multi-value"
qtTrId("edit.multi");
//% "Include “All” option"
qtTrId("edit.includeAll");
//% "Custom “All” value"
qtTrId("edit.allValue");
//% "On dashboard load"
qtTrId("edit.refreshOnLoad");
//% "On time range change"
qtTrId("edit.refreshOnRange");
//% "Regex"
qtTrId("edit.regex");
//% "Sort"
qtTrId("edit.sort");
//% "Disabled"
qtTrId("edit.sortNone");
//% "A to Z"
qtTrId("edit.sortAz");
//% "Z to A"
qtTrId("edit.sortZa");
//% "Numerical (ascending)"
qtTrId("edit.sortUp");
//% "Numerical (descending)"
qtTrId("edit.sortDown");
//% "A to Z (case-insensitive)"
qtTrId("edit.sortAzCase");
//% "Z to A (case-insensitive)"
qtTrId("edit.sortZaCase");
//% "Natural (ascending)"
qtTrId("edit.sortNatural");
//% "Natural (descending)"
qtTrId("edit.sortNaturalDown");
//% "Query"
qtTrId("edit.query");
//% "Values, separated by commas"
qtTrId("edit.values");
//% "Query"
qtTrId("edit.kindQuery");
//% "Custom"
qtTrId("edit.kindCustom");
//% "Text box"
qtTrId("edit.kindText");
//% "Value"
qtTrId("edit.value");
//% "Constant"
qtTrId("edit.kindConstant");
//% "Data source"
qtTrId("edit.kindSource");
//% "Data source type"
qtTrId("edit.sourceType");
//% "Interval"
qtTrId("edit.kindInterval");
//% "Include “auto” option"
qtTrId("edit.auto");
//% "Step count"
qtTrId("edit.autoCount");
//% "Min interval"
qtTrId("edit.autoMin");
//% "Ad hoc filters"
qtTrId("edit.kindFilters");
//% "Group by"
qtTrId("edit.kindGroupBy");
//% "Switch"
qtTrId("edit.kindSwitch");
//% "Value when on"
qtTrId("edit.whenOn");
//% "Value when off"
qtTrId("edit.whenOff");
//% "Preview: %n values"
//~ one Preview: %n value
//~ other Preview: %n values
qtTrId("edit.preview", n);
//% "Use only letters, digits and _. The name cannot start with a digit or __."
qtTrId("edit.nameExpected");
//% "Another variable has this name."
qtTrId("edit.nameTaken");
//% "Use it as %1. Renaming updates all references."
qtTrId("edit.nameHelp");
//% "Rename “%1”"
qtTrId("edit.rename");
//% "Layout"
qtTrId("edit.layout");
//% "Used in %n places: %1"
//~ one Used in %n place: %1
//~ other Used in %n places: %1
qtTrId("edit.usedBy", n);
//% "Edit variables"
qtTrId("edit.editVariables");
//% "Add variable"
qtTrId("edit.addVariable");
//% "Restore version %1"
qtTrId("edit.restoreNumber");
//% "It is saved immediately as a new version and replaces your unsaved changes. Undo restores them."
qtTrId("edit.restoreOverDraft");
//% "It is saved immediately as a new version. The other versions are kept."
qtTrId("edit.restoreEffect");
//% "This also reverts version %1, which %2 saved while you were editing."
qtTrId("edit.revertsVersion");
//% "Restore"
qtTrId("edit.restore");
//% "Compare versions"
qtTrId("edit.compareTitle");
//% "From"
qtTrId("edit.from");
//% "To"
qtTrId("edit.to");
//% "From version %1 to %2"
qtTrId("edit.between");
//% "Compare"
qtTrId("edit.compare");
//% "Compare version %1"
qtTrId("edit.compareNumber");
//% "Version"
qtTrId("edit.version");
//% "Saved"
qtTrId("edit.savedAt");
//% "By"
qtTrId("edit.savedBy");
//: note of a dashboard version
//% "Initial save"
qtTrId("edit.initialSave");
//% "Provisioned from a file"
qtTrId("edit.provisionedFromFile");
//% "Restored from version %1"
qtTrId("edit.restoredFromVersion");
//% "Versions"
qtTrId("edit.versions");
//% "Show older versions"
qtTrId("edit.older");
//% "Start with"
qtTrId("edit.startWith");
//% "An empty dashboard"
qtTrId("edit.startEmpty");
//% "You add the panels in the editor."
qtTrId("edit.startEmptyAbout");
//% "A question"
qtTrId("edit.startQuestion");
//% "Panels are built from the metrics in your data source."
qtTrId("edit.startQuestionAbout");
//% "Linux host"
qtTrId("edit.startHost");
//% "Template for a Prometheus that scrapes node exporters."
qtTrId("edit.startHostAbout");
//% "Prometheus server"
qtTrId("edit.startPrometheus");
//% "Template for a Prometheus that scrapes itself."
qtTrId("edit.startPrometheusAbout");
//% "Nodes of this cluster"
qtTrId("edit.startCluster");
//% "Template that needs no data source."
qtTrId("edit.startClusterAbout");
//% "Time field"
qtTrId("edit.timeField");
//% "End time field"
qtTrId("edit.endField");
//% "Text field"
qtTrId("edit.textField");
//% "Tags field"
qtTrId("edit.tagsField");
//% "Skip URL sync"
qtTrId("edit.notInLinks");
//% "Static options"
qtTrId("edit.fixedValues");
//% "Add value"
qtTrId("edit.addValue");
//% "Position of static options"
qtTrId("edit.fixedStand");
//% "First"
qtTrId("edit.first");
//% "Last"
qtTrId("edit.last");
//% "Sorted with the others"
qtTrId("edit.sortedIn");
//% "Format"
qtTrId("edit.writtenAs");
//% "Quick ranges"
qtTrId("edit.rangeChoices");
//% "Add time range"
qtTrId("edit.addRange");
//% "Metric or selector"
qtTrId("edit.metricOrSelector");
//% "Values of label"
qtTrId("edit.valuesOfLabel");
//% "Test query"
qtTrId("edit.testQuery");
//% "Events in the time range: %1"
qtTrId("edit.eventsFound");
