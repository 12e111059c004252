// Ids and English texts of the panel editor, the query editors and Explore; the notation is explained in web.h.

//% "Add to dashboard"
qtTrId("explore.addToDashboard");
//% "Bars"
qtTrId("explore.bars");
//% "Choose a dashboard."
qtTrId("explore.chooseDashboard");
//% "Close this pane"
qtTrId("explore.closeThisPane");
//% "Comment"
qtTrId("explore.comment");
//% "Copy link with absolute time"
qtTrId("explore.copyFixed");
//% "Copy link"
qtTrId("explore.copyLink");
//% "Copy short link with absolute time"
qtTrId("explore.copyShortFixed");
//% "Copy short link"
qtTrId("explore.copyShortLink");
//% "Dashboard"
qtTrId("explore.dashboard");
//% "Delete"
qtTrId("explore.delete");
//% "Search log lines"
qtTrId("explore.findInLines");
//% "History"
qtTrId("explore.history");
//% "Left pane"
qtTrId("explore.leftPane");
//% "Level and labels"
qtTrId("explore.levelAndLabels");
//% "Logs volume"
qtTrId("explore.linesOverTime");
//% "Lines: %1 of at least %2"
qtTrId("explore.linesOfAtLeast");
//% "Lines: %1 of %2"
qtTrId("explore.linesShown");
//% "The link is incomplete."
qtTrId("explore.linkBroken");
//% "Link copied"
qtTrId("explore.linkCopied");
//% "Expected JSON in the URL parameter “%1”."
qtTrId("explore.linkExpected");
//% "New dashboard"
qtTrId("explore.newDashboard");
//% "Newer"
qtTrId("explore.newer");
//% "No queries found"
qtTrId("explore.noQueriesFound");
//% "Off"
qtTrId("explore.off");
//% "Older"
qtTrId("explore.older");
//% "Older logs"
qtTrId("explore.olderLines");
//% "Open in the editor"
qtTrId("explore.openInEditor");
//% "Points"
qtTrId("explore.points");
//% "Queries"
qtTrId("explore.queries");
//% "Edit queries"
qtTrId("explore.editQueries");
//% "Refresh"
qtTrId("explore.refresh");
//% "Right pane"
qtTrId("explore.rightPane");
//% "Sync time ranges"
qtTrId("explore.sameTimeRange");
//% "Search"
qtTrId("explore.search");
//% "Share"
qtTrId("explore.share");
//% "Split"
qtTrId("explore.split");
//% "Stacked"
qtTrId("explore.stacked");
//% "Starred"
qtTrId("explore.starred");
//% "Starred only"
qtTrId("explore.starredOnly");
//% "Style"
qtTrId("explore.style");
//% "Title"
qtTrId("explore.title");
//% "Wrap lines"
qtTrId("explore.wrapLines");
//% "Absolute"
qtTrId("option.absolute");
//% "Add connection"
qtTrId("option.addConnection");
//% "Add element"
qtTrId("option.addElement");
//% "Add field from calculation"
qtTrId("option.addFieldFrom");
//% "Add layer"
qtTrId("option.addLayer");
//% "Add link"
qtTrId("option.addLink");
//% "Add mapping"
qtTrId("option.addMapping");
//% "Add override"
qtTrId("option.addOverride");
//% "Add property"
qtTrId("option.addProperty");
//% "Add series"
qtTrId("option.addSeries");
//% "Add threshold"
qtTrId("option.addThreshold");
//% "Add transformation"
qtTrId("option.addTransformation");
//% "Africa"
qtTrId("option.africa");
//% "After"
qtTrId("option.after");
//% "Alignment"
qtTrId("option.alignment");
//% "All conditions"
qtTrId("option.allConditions");
//% "All null"
qtTrId("option.allNull");
//% "All series"
qtTrId("option.allSeries");
//% "All zero"
qtTrId("option.allZero");
//% "Always"
qtTrId("option.always");
//% "Any condition"
qtTrId("option.anyCondition");
//% "Arcs"
qtTrId("option.arcs");
//% "Areas"
qtTrId("option.areas");
//% "Arrow"
qtTrId("option.arrow");
//% "As JSON"
qtTrId("option.asJson");
//% "As labels"
qtTrId("option.asLabels");
//% "Table view"
qtTrId("option.asTable");
//% "Australia"
qtTrId("option.australia");
//% "Auto"
qtTrId("option.auto");
//% "Axis"
qtTrId("option.axis");
//% "Axis label"
qtTrId("option.axisLabel");
//% "Axis placement"
qtTrId("option.axisPlacement");
//% "Axis width"
qtTrId("option.axisWidth");
//% "Background"
qtTrId("option.background");
//% "Bar width"
qtTrId("option.barWidth");
//% "Base"
qtTrId("option.base");
//% "Before"
qtTrId("option.before");
//% "Before and after"
qtTrId("option.beforeAndAfter");
//% "Below zero"
qtTrId("option.belowZero");
//% "Blue, yellow, red"
qtTrId("option.blueYellowRed");
//% "Blues"
qtTrId("option.blues");
//% "Boolean"
qtTrId("option.boolean");
//% "Border colour"
qtTrId("option.borderColour");
//% "Border width"
qtTrId("option.borderWidth");
//% "Bottom"
qtTrId("option.bottom");
//% "Expected a number such as 0.95 or 1500, without a thousands separator."
qtTrId("option.numberExpected");
//% "Expected a number from %1 to %2."
qtTrId("option.boundsExpected");
//% "Bucket count"
qtTrId("option.bucketCount");
//% "Bucket offset"
qtTrId("option.bucketOffset");
//% "Bucket size"
qtTrId("option.bucketSize");
//% "Buckets"
qtTrId("option.buckets");
//% "Calculate from data"
qtTrId("option.calculateFromData");
//% "Calculation"
qtTrId("option.calculation");
//% "Calculations"
qtTrId("option.calculations");
//% "Candles"
qtTrId("option.candles");
//% "Cell type"
qtTrId("option.cellType");
//% "Cells"
qtTrId("option.cells");
//% "Centre"
qtTrId("option.centre");
//% "Changes"
qtTrId("option.changes");
//% "Circle"
qtTrId("option.circle");
//% "Close field"
qtTrId("option.closeField");
//% "Cloud"
qtTrId("option.cloud");
//% "Code"
qtTrId("option.code");
//% "Colour"
qtTrId("option.colour");
//% "Colour by change"
qtTrId("option.colourByChange");
//% "Colour field"
qtTrId("option.colourField");
//% "Colour mode"
qtTrId("option.colourMode");
//% "Colour of the lowest value"
qtTrId("option.colourOfLeast");
//% "Colour scheme"
qtTrId("option.colourScheme");
//% "Colour the whole row"
qtTrId("option.colourWholeRow");
//% "Coloured background"
qtTrId("option.colouredBackground");
//% "Coloured text"
qtTrId("option.colouredText");
//% "Colours"
qtTrId("option.colours");
//% "Column filter"
qtTrId("option.columnFilter");
//% "Column width"
qtTrId("option.columnWidth");
//% "Combine series"
qtTrId("option.combineSeries");
//% "Concatenate fields"
qtTrId("option.concatenateFields");
//% "Connect null values"
qtTrId("option.connectNullValues");
//% "Connections"
qtTrId("option.connections");
//% "Constant"
qtTrId("option.constant");
//% "contains"
qtTrId("option.contains");
//% "Content"
qtTrId("option.content");
//% "Convert field type"
qtTrId("option.convertFieldType");
//% "Coordinates"
qtTrId("option.coordinates");
//% "Countries"
qtTrId("option.countries");
//% "Cross"
qtTrId("option.cross");
//% "Cumulative"
qtTrId("option.cumulative");
//% "Dashed"
qtTrId("option.dashed");
//% "Dashed and areas"
qtTrId("option.dashedAndAreas");
//% "Data links"
qtTrId("option.dataLinks");
//% "Type $ to insert a variable."
qtTrId("option.variablesHelp");
//% "Decimals"
qtTrId("option.decimals");
//% "Axis decimals"
qtTrId("option.decimalsOfAxis");
//% "Degree"
qtTrId("option.degree");
//% "Description"
qtTrId("option.description");
//% "Difference"
qtTrId("option.difference");
//% "Difference in percent"
qtTrId("option.differenceInPercent");
//% "Direction"
qtTrId("option.direction");
//% "Display"
qtTrId("option.display");
//% "Display name"
qtTrId("option.displayName");
//% "Display text"
qtTrId("option.displayText");
//% "Distance"
qtTrId("option.distance");
//% "Distinct values"
qtTrId("option.distinctValues");
//% "does not contain"
qtTrId("option.doesNotContain");
//% "Donut"
qtTrId("option.donut");
//% "Dotted"
qtTrId("option.dotted");
//% "Draw other fields"
qtTrId("option.drawOtherFields");
//% "East Asia"
qtTrId("option.eastAsia");
//% "Elements"
qtTrId("option.elements");
//% "Ellipse"
qtTrId("option.ellipse");
//% "Error"
qtTrId("option.error");
//% "Europe"
qtTrId("option.europe");
//% "Exclude"
qtTrId("option.exclude");
//% "Exponent"
qtTrId("option.exponent");
//% "Exponential"
qtTrId("option.exponential");
//% "Extract fields"
qtTrId("option.extractFields");
//% "Falling"
qtTrId("option.falling");
//% "Fields by"
qtTrId("option.fieldsBy");
//% "Fill below to"
qtTrId("option.fillDownTo");
//% "Fill opacity"
qtTrId("option.fillOpacity");
//% "Filter by query"
qtTrId("option.filterByQuery");
//% "Filter fields by name"
qtTrId("option.filterFieldsBy");
//% "Filter data by values"
qtTrId("option.filterRowsBy");
//% "Search options"
qtTrId("option.findOption");
//% "Firing"
qtTrId("option.firing");
//% "First"
qtTrId("option.first");
//% "At most the first 100 rows are shown."
qtTrId("option.firstRows");
//% "First non-null"
qtTrId("option.firstValue");
//% "Fit to data"
qtTrId("option.fitToData");
//% "Format string"
qtTrId("option.formatText");
//% "Format time"
qtTrId("option.formatTime");
//% "Forward"
qtTrId("option.forward");
//% "Frame"
qtTrId("option.frame");
//% "One frame per series"
qtTrId("option.framePerSeries");
//% "From"
qtTrId("option.from");
//% "From thresholds"
qtTrId("option.fromThresholds");
//% "Gauge style"
qtTrId("option.gaugeStyle");
//% "Geohash"
qtTrId("option.geohash");
//% "Gradient"
qtTrId("option.gradient");
//% "Graph"
qtTrId("option.graph");
//% "Graph styles"
qtTrId("option.graphStyles");
//% "Max size"
qtTrId("option.greatestSize");
//% "Green, yellow, red"
qtTrId("option.greenYellowRed");
//% "Greens"
qtTrId("option.greens");
//% "Grid"
qtTrId("option.grid");
//% "Grid lines"
qtTrId("option.gridLines");
//% "Group to nested tables"
qtTrId("option.groupToNested");
//% "Group width"
qtTrId("option.groupWidth");
//% "Grouping labels"
qtTrId("option.groupingLabels");
//% "Grouping to matrix"
qtTrId("option.groupingToMatrix");
//% "Headings"
qtTrId("option.headings");
//% "Height"
qtTrId("option.height");
//% "Hide from"
qtTrId("option.hideFrom");
//% "Hide in visualization"
qtTrId("option.hideInDrawing");
//% "Hide in legend"
qtTrId("option.hideInLegend");
//% "Hide in table"
qtTrId("option.hideInTable");
//% "Hide in tooltip"
qtTrId("option.hideInTooltip");
//% "Hide time info"
qtTrId("option.hideTimeInfo");
//% "Hide values up to"
qtTrId("option.hideUpTo");
//% "High field"
qtTrId("option.highField");
//% "Horizontal"
qtTrId("option.horizontal");
//% "HTML"
qtTrId("option.html");
//% "Hue"
qtTrId("option.hue");
//% "Ignored"
qtTrId("option.ignored");
//% "Image"
qtTrId("option.image");
//% "Importance"
qtTrId("option.importance");
//% "Include"
qtTrId("option.include");
//% "Increase"
qtTrId("option.increase");
//% "Inner"
qtTrId("option.inner");
//% "Interpolation"
qtTrId("option.interpolation");
//% "is not null"
qtTrId("option.isNotNull");
//% "is null"
qtTrId("option.isNull");
//% "Already first."
qtTrId("option.itIsFirst");
//% "Already last."
qtTrId("option.itIsLast");
//% "Join by field"
qtTrId("option.joinByField");
//% "Join by labels"
qtTrId("option.joinByLabels");
//% "Keep fields"
qtTrId("option.keepFields");
//% "Keep time"
qtTrId("option.keepTime");
//% "Include time range"
qtTrId("option.keepTimeRange");
//% "Include variables"
qtTrId("option.keepVariables");
//% "Keys and values"
qtTrId("option.keysAndValues");
//% "Search visualizations"
qtTrId("gallery.search");
//% "Suggested for your data"
qtTrId("gallery.suggestions");
//% "All visualizations"
qtTrId("gallery.all");
//% "No visualization matches the search."
qtTrId("gallery.nothing");
//% "A graph of lines, areas or bars over time"
qtTrId("gallery.timeseries");
//% "A large number with a sparkline"
qtTrId("gallery.stat");
//% "A value on an arc from min to max"
qtTrId("gallery.gauge");
//% "One filled bar for each value"
qtTrId("gallery.bargauge");
//% "Rows and columns to sort and filter"
qtTrId("gallery.table");
//% "Values by category"
qtTrId("gallery.barchart");
//% "Shares of a total, as a pie or donut"
qtTrId("gallery.piechart");
//% "State changes and their duration"
qtTrId("gallery.stateTimeline");
//% "Periodic states in a grid"
qtTrId("gallery.statusHistory");
//% "A distribution over time"
qtTrId("gallery.heatmap");
//% "The distribution of values in buckets"
qtTrId("gallery.histogram");
//% "Log lines with levels and labels"
qtTrId("gallery.logs");
//% "Markdown, HTML or code"
qtTrId("gallery.text");
//% "Alerts and their current state"
qtTrId("gallery.alertlist");
//% "Links to other dashboards"
qtTrId("gallery.dashlist");
//% "Recent annotations"
qtTrId("gallery.annolist");
//% "Lines over a numeric x-axis"
qtTrId("gallery.trend");
//% "A scatter plot of two fields"
qtTrId("gallery.xychart");
//% "Open, high, low and close prices"
qtTrId("gallery.candlestick");
//% "Values on a world map"
qtTrId("gallery.geomap");
//% "A network of nodes and edges"
qtTrId("gallery.nodeGraph");
//% "Shapes and values that you place freely"
qtTrId("gallery.canvas");
//% "Visualization"
qtTrId("option.kindOfPanel");
//% "Label"
qtTrId("option.label");
//% "Value label"
qtTrId("option.labelThatNames");
//% "Labels to fields"
qtTrId("option.labelsToFields");
//% "Large"
qtTrId("option.large");
//% "Last"
qtTrId("option.last");
//% "Last non-null"
qtTrId("option.lastValue");
//% "Latitude"
qtTrId("option.latitude");
//% "Layers"
qtTrId("option.layers");
//% "Layout"
qtTrId("option.layout");
//% "Min column width"
qtTrId("option.leastColumnWidth");
//% "Min size"
qtTrId("option.leastSize");
//% "Left"
qtTrId("option.left");
//% "Left operand"
qtTrId("option.leftOperand");
//% "Legend mode"
qtTrId("option.legendMode");
//% "Order legend by"
qtTrId("option.legendOrder");
//% "Legend placement"
qtTrId("option.legendPlacement");
//% "Legend values"
qtTrId("option.legendValues");
//% "Legend width"
qtTrId("option.legendWidth");
//% "Line style"
qtTrId("option.lineStyle");
//% "Line width"
qtTrId("option.lineWidth");
//% "Linear"
qtTrId("option.linear");
//% "Lines and areas"
qtTrId("option.linesAndAreas");
//% "Links"
qtTrId("option.links");
//% "List"
qtTrId("option.list");
//% "List of names"
qtTrId("option.listOfNames");
//% "Location"
qtTrId("option.location");
//% "Logarithmic"
qtTrId("option.logarithmic");
//% "Long"
qtTrId("option.long");
//% "Longitude"
qtTrId("option.longitude");
//% "Look up places"
qtTrId("option.lookUpPlaces");
//% "Low field"
qtTrId("option.lowField");
//% "Magma"
qtTrId("option.magma");
//% "Manual"
qtTrId("option.manual");
//% "Map"
qtTrId("option.map");
//% "Mappings"
qtTrId("option.mappings");
//% "Markdown"
qtTrId("option.markdown");
//% "Markers"
qtTrId("option.markers");
//% "matches"
qtTrId("option.matches");
//% "Max data points"
qtTrId("option.maxDataPoints");
//% "Mean"
qtTrId("option.mean");
//% "Median"
qtTrId("option.median");
//% "Medium"
qtTrId("option.medium");
//% "Merge equal values"
qtTrId("option.mergeEqualValues");
//% "Merge series/tables"
qtTrId("option.mergeSeriesAnd");
//% "Field min/max"
qtTrId("option.minAndMax");
//% "Min interval"
qtTrId("option.minInterval");
//% "Mode"
qtTrId("option.mode");
//% "Max per row"
qtTrId("option.maxPerRow");
//% "Move %1 down"
qtTrId("option.moveDown");
//% "Drag to reorder"
qtTrId("option.dragToReorder");
//% "Move %1 up"
qtTrId("option.moveUp");
//% "Moving window"
qtTrId("option.movingWindow");
//% "First field name"
qtTrId("option.nameOfFirst");
//% "Frame name"
qtTrId("option.nameOfFrame");
//% "Name of the others"
qtTrId("option.nameOfOthers");
//% "Place name"
qtTrId("option.nameOfPlace");
//% "Never"
qtTrId("option.never");
//% "No data"
qtTrId("option.noData");
//% "No option matches the search."
qtTrId("option.noOptionFits");
//% "No value"
qtTrId("option.noValue");
//% "Normal"
qtTrId("option.normal");
//% "North America"
qtTrId("option.northAmerica");
//% "Number"
qtTrId("option.number");
//% "Oceania"
qtTrId("option.oceania");
//% "This dashboard only"
qtTrId("option.ofThisDashboard");
//% "One series"
qtTrId("option.oneSeries");
//% "Only changed options, %1"
qtTrId("option.onlyChangedOptions");
//% "Only for queries"
qtTrId("option.onlyForQueries");
//% "Only in the time range"
qtTrId("option.onlyInTimeRange");
//% "Opacity"
qtTrId("option.opacity");
//% "Open field"
qtTrId("option.openField");
//% "Open in a new tab"
qtTrId("option.openInNew");
//% "Config from query results"
qtTrId("option.optionsFromQuery");
//% "Organize fields"
qtTrId("option.organizeFields");
//% "Orientation"
qtTrId("option.orientation");
//% "Outer (tabular)"
qtTrId("option.outerOfTables");
//% "Outer (time series)"
qtTrId("option.outerOfTime");
//% "Override %1"
qtTrId("option.override");
//% "Overrides"
qtTrId("option.overrides");
//% "Correct the field “%1” first. %2"
qtTrId("option.correctFirst");
//% "Custom colour"
qtTrId("option.ownColour");
//% "Custom unit"
qtTrId("option.ownUnit");
//% "Pages"
qtTrId("option.pages");
//% "Palette"
qtTrId("option.palette");
//% "Palette by series name"
qtTrId("option.paletteBySeries");
//% "Colour-blind-safe palette"
qtTrId("option.paletteForColour");
//% "Panel"
qtTrId("option.panel");
//% "Panel links"
qtTrId("option.panelLinks");
//% "Panel options"
qtTrId("option.panelOptions");
//% "Parallelogram"
qtTrId("option.parallelogram");
//% "Partition by values"
qtTrId("option.partitionByValues");
//% "Path"
qtTrId("option.path");
//% "Pattern"
qtTrId("option.pattern");
//% "Pending"
qtTrId("option.pending");
//% "Percentage"
qtTrId("option.percentage");
//% "Pie"
qtTrId("option.pie");
//% "Places"
qtTrId("option.places");
//% "Point shape"
qtTrId("option.pointShape");
//% "Point size"
qtTrId("option.pointSize");
//% "Polynomial"
qtTrId("option.polynomial");
//% "Prepare time series"
qtTrId("option.prepareTimeSeries");
//% "No query to run"
qtTrId("option.noQuery");
//% "Write or build a query below, then run it."
qtTrId("option.writeQuery");
//% "All queries are hidden."
qtTrId("option.allHidden");
//% "Preview"
qtTrId("option.preview");
//% "Query options"
qtTrId("option.queryOptions");
//% "Radius"
qtTrId("option.radius");
//% "Recently viewed"
qtTrId("option.recentlyViewed");
//% "Rectangle"
qtTrId("option.rectangle");
//% "Red, yellow, green"
qtTrId("option.redYellowGreen");
//% "Reds"
qtTrId("option.reds");
//% "Reduce"
qtTrId("option.reduce");
//% "Reduce each row"
qtTrId("option.reduceEachRow");
//% "Reduce fields"
qtTrId("option.reduceFields");
//% "Regression"
qtTrId("option.regression");
//% "Regular expression"
qtTrId("option.regularExpression");
//% "Relative time"
qtTrId("option.relativeTime");
//% "Remove %1"
qtTrId("option.remove");
//% "Rename fields by regex"
qtTrId("option.renameByPattern");
//% "Rename to"
qtTrId("option.renameTo");
//% "Repeat"
qtTrId("option.repeat");
//% "Repeat by variable"
qtTrId("option.repeatByVariable");
//% "Replace all fields"
qtTrId("option.replaceAllFields");
//% "Reset %1"
qtTrId("option.reset");
//% "Reverse"
qtTrId("option.reverse");
//% "Right"
qtTrId("option.right");
//% "Right operand"
qtTrId("option.rightOperand");
//% "Rising"
qtTrId("option.rising");
//% "Rotation"
qtTrId("option.rotation");
//% "Route"
qtTrId("option.route");
//% "Row height"
qtTrId("option.rowHeight");
//% "Row number"
qtTrId("option.rowNumber");
//% "Rows"
qtTrId("option.rows");
//% "Rows to fields"
qtTrId("option.rowsToFields");
//% "Rule"
qtTrId("option.rule");
//% "Run queries"
qtTrId("option.runQueries");
//% "Scale"
qtTrId("option.scale");
//% "Edge secondary unit"
qtTrId("option.secondUnitOfEdges");
//% "Node secondary unit"
qtTrId("option.secondUnitOfNodes");
//% "Segments"
qtTrId("option.segments");
//% "Series mapping"
qtTrId("option.seriesMapping");
//% "Series to rows"
qtTrId("option.seriesToRows");
//% "Server"
qtTrId("option.server");
//% "Shades of a colour"
qtTrId("option.shadesOfColour");
//% "Share of all rows"
qtTrId("option.shareOfAll");
//% "Show percent change"
qtTrId("option.showChangeIn");
//% "Show every row"
qtTrId("option.showEveryRow");
//% "Show footer"
qtTrId("option.showFooter");
//% "Show header"
qtTrId("option.showHeader");
//% "Show legend"
qtTrId("option.showLegend");
//% "Show more"
qtTrId("option.showMore");
//% "Show points"
qtTrId("option.showPoints");
//% "Show thresholds"
qtTrId("option.showThresholds");
//% "Show unfilled area"
qtTrId("option.showUnfilledArea");
//% "Show values"
qtTrId("option.showValues");
//% "Since open"
qtTrId("option.sinceOpen");
//% "Since prior close"
qtTrId("option.sincePriorClose");
//% "Single colour"
qtTrId("option.singleColour");
//% "Size"
qtTrId("option.size");
//% "Size field"
qtTrId("option.sizeField");
//% "Size in"
qtTrId("option.sizeIn");
//% "Name size"
qtTrId("option.sizeOfNames");
//% "Value size"
qtTrId("option.sizeOfValues");
//% "Small"
qtTrId("option.small");
//% "Smooth"
qtTrId("option.smooth");
//% "Smoothing"
qtTrId("option.smoothing");
//% "Soft max"
qtTrId("option.softMax");
//% "Soft min"
qtTrId("option.softMin");
//% "Solid"
qtTrId("option.solid");
//% "Solid background"
qtTrId("option.solidBackground");
//% "Sort by"
qtTrId("option.sortBy");
//% "South America"
qtTrId("option.southAmerica");
//% "South Asia"
qtTrId("option.southAsia");
//% "Southeast Asia"
qtTrId("option.southEastAsia");
//% "Sparkline"
qtTrId("option.sparkline");
//% "Spatial operations"
qtTrId("option.spatialOperations");
//% "Special"
qtTrId("option.special");
//% "Square"
qtTrId("option.square");
//% "Stacking"
qtTrId("option.stacking");
//% "Stacking group"
qtTrId("option.stackingGroup");
//% "Standard deviation"
qtTrId("option.standardDeviation");
//% "Standard options"
qtTrId("option.standardOptions");
//% "Star"
qtTrId("option.star");
//% "States"
qtTrId("option.states");
//% "US states"
qtTrId("option.statesOfUsa");
//% "Step after"
qtTrId("option.stepAfter");
//% "Step before"
qtTrId("option.stepBefore");
//% "Disable %1"
qtTrId("option.switchOff");
//% "Symlog"
qtTrId("option.symmetricLogarithm");
//% "Tags"
qtTrId("option.tags");
//% "Text colour"
qtTrId("option.textColour");
//% "Text field"
qtTrId("option.textField");
//% "Text size"
qtTrId("option.textSize");
//% "Match"
qtTrId("option.thatMeet");
//% "Threshold labels"
qtTrId("option.thresholdLabels");
//% "Threshold markers"
qtTrId("option.thresholdMarkers");
//% "Threshold steps"
qtTrId("option.thresholdSteps");
//% "Thresholds"
qtTrId("option.thresholds");
//% "Thresholds mode"
qtTrId("option.thresholdsMode");
//% "Time"
qtTrId("option.time");
//% "Time buckets"
qtTrId("option.timeBuckets");
//% "Time buckets by"
qtTrId("option.timeBucketsBy");
//% "Time series to table"
qtTrId("option.timeSeriesTo");
//% "Time shift"
qtTrId("option.timeShift");
//% "To"
qtTrId("option.to");
//% "Tooltip"
qtTrId("option.tooltip");
//% "Tooltip mode"
qtTrId("option.tooltipMode");
//% "Tooltip order"
qtTrId("option.tooltipOrder");
//% "Top"
qtTrId("option.top");
//% "Total"
qtTrId("option.total");
//% "Trailing"
qtTrId("option.trailing");
//% "Transform"
qtTrId("option.transform");
//% "Transformations"
qtTrId("option.transformations");
//% "Transformations join, filter, rename and calculate what the queries return, before it is drawn."
qtTrId("option.transformationsAbout");
//% "Transparent"
qtTrId("option.transparent");
//% "Transparent background"
qtTrId("option.transparentBackground");
//% "Transpose"
qtTrId("option.transpose");
//% "Triangle"
qtTrId("option.triangle");
//% "Binary operation"
qtTrId("option.twoOperands");
//% "Folder UID"
qtTrId("option.uidOfFolder");
//% "Unit"
qtTrId("option.unit");
//% "Axis unit"
qtTrId("option.unitOfAxis");
//% "Edge unit"
qtTrId("option.unitOfEdges");
//% "Node unit"
qtTrId("option.unitOfNodes");
//% "URL"
qtTrId("option.url");
//% "Use as"
qtTrId("option.useAs");
//% "Value and name"
qtTrId("option.valueAndName");
//% "Value buckets"
qtTrId("option.valueBuckets");
//% "Value buckets by"
qtTrId("option.valueBucketsBy");
//% "Value mappings"
qtTrId("option.valueMappings");
//% "Value options"
qtTrId("option.valueOptions");
//% "Variance"
qtTrId("option.variance");
//% "Vertical"
qtTrId("option.vertical");
//% "View"
qtTrId("option.view");
//% "Viridis"
qtTrId("option.viridis");
//% "Volume"
qtTrId("option.volume");
//% "Volume field"
qtTrId("option.volumeField");
//% "Weight field"
qtTrId("option.weightField");
//% "West Asia"
qtTrId("option.westAsia");
//% "Wide"
qtTrId("option.wide");
//% "Width"
qtTrId("option.width");
//% "World"
qtTrId("option.world");
//% "X field"
qtTrId("option.xField");
//% "Y field"
qtTrId("option.yField");
//% "Centred zero"
qtTrId("option.zeroInCentre");
//% "Zoom"
qtTrId("option.zoom");
//% "Zoom buttons"
qtTrId("option.zoomButtons");
//% "Add column"
qtTrId("query.addColumn");
//% "Add expression"
qtTrId("query.addExpression");
//% "Add field"
qtTrId("query.addField");
//% "Add filter"
qtTrId("query.addFilter");
//% "Add function"
qtTrId("query.addFunction");
//% "Add grouping"
qtTrId("query.addGrouping");
//% "Add operation"
qtTrId("query.addOperation");
//% "Add metric"
qtTrId("query.addMetric");
//% "Add query"
qtTrId("query.addQuery");
//% "Add variable"
qtTrId("query.addVariable");
//% "Aggregation"
qtTrId("query.aggregation");
//% "Alias"
qtTrId("query.alias");
//% "Arguments"
qtTrId("query.arguments");
//% "Ascending"
qtTrId("query.ascending");
//% "The builder cannot show this query without changing it. Edit it as code."
qtTrId("query.beyondBuilder");
//% "Both"
qtTrId("query.both");
//% "Exemplars"
qtTrId("query.exemplars");
//% "Builder"
qtTrId("query.builder");
//% "Choose a metric or a label value."
qtTrId("query.chooseFirst");
//% "Clear"
qtTrId("query.clear");
//% "Close"
qtTrId("query.close");
//% "Column"
qtTrId("query.column");
//% "Columns"
qtTrId("query.columns");
//% "Condition"
qtTrId("query.condition");
//% "Conditions"
qtTrId("query.conditions");
//% "Count"
qtTrId("query.count");
//% "%1 is larger than %2 MiB and was not loaded."
qtTrId("query.fileTooLarge");
//% "Load from a file"
qtTrId("query.loadFile");
//% "CSV"
qtTrId("query.csv");
//% "Delay"
qtTrId("query.delay");
//% "Descending"
qtTrId("query.descending");
//% "Duplicate %1"
qtTrId("query.duplicate");
//% "e.g. %1"
qtTrId("query.example");
//% "Default: %1"
qtTrId("query.default");
//% "Separate values with commas"
qtTrId("query.commaSeparated");
//% "Editor mode"
qtTrId("query.editWith");
//% "Expression"
qtTrId("query.expression");
//% "Points: %1, in %2 ms"
qtTrId("query.facts");
//% "Took %1 ms"
qtTrId("query.took");
//% "Field"
qtTrId("query.field");
//% "Fields"
qtTrId("query.fields");
//% "Filters"
qtTrId("query.filters");
//% "Format"
qtTrId("query.format");
//% "Frames"
qtTrId("query.frames");
//% "Function"
qtTrId("query.function");
//% "Functions"
qtTrId("query.functions");
//% "Additional condition"
qtTrId("query.furtherCondition");
//% "Grouping"
qtTrId("query.grouping");
//% "Group by"
qtTrId("query.groupBy");
//% "Hidden"
qtTrId("query.hidden");
//% "Hide"
qtTrId("query.hide");
//% "Expand %1"
qtTrId("query.expand");
//% "Collapse %1"
qtTrId("query.collapse");
//% "Expand all"
qtTrId("query.expandAll");
//% "Collapse all"
qtTrId("query.collapseAll");
//% "Hide %1"
qtTrId("query.hideNamed");
//% "Input ID"
qtTrId("query.idOfInput");
//% "Inspect %1"
qtTrId("query.inspect");
//% "Instant"
qtTrId("query.instant");
//% "Interval"
qtTrId("query.interval");
//% "Joined by"
qtTrId("query.joinedBy");
//% "Keep the code"
qtTrId("query.keepText");
//% "Label browser"
qtTrId("query.labelBrowser");
//% "Label filters"
qtTrId("query.labelFilters");
//% "Labels"
qtTrId("query.labels");
//% "Legend"
qtTrId("query.legend");
//% "Limit"
qtTrId("query.limit");
//% "Line limit"
qtTrId("query.lineLimit");
//% "Lines"
qtTrId("query.lines");
//% "Lines"
qtTrId("query.logLines");
//% "%1 of %2"
qtTrId("query.listed");
//% "Lucene query"
qtTrId("query.luceneQuery");
//% "Max"
qtTrId("query.max");
//% "Measurement"
qtTrId("query.measurement");
//% "Metric"
qtTrId("query.metric");
//% "Type to search metrics"
qtTrId("query.selectMetric");
//% "Offset"
qtTrId("query.offset");
//% "Metrics"
qtTrId("query.metrics");
//% "Metrics browser"
qtTrId("query.metricsBrowser");
//% "Min"
qtTrId("query.min");
//% "Min step"
qtTrId("query.minStep");
//% "Name"
qtTrId("query.name");
//% "This name is already in use."
qtTrId("query.nameExpected");
//% "Query %1"
qtTrId("query.named");
//% "Newest first"
qtTrId("query.newestFirst");
//% "None"
qtTrId("query.none");
//% "Oldest first"
qtTrId("query.oldestFirst");
//% "Operations"
qtTrId("query.operations");
//% "Operation"
qtTrId("query.operation");
//% "Parameter"
qtTrId("query.parameter");
//% "Operand"
qtTrId("query.operand");
//% "Number or query"
qtTrId("query.numberOrQuery");
//% "Modifiers"
qtTrId("query.modifiers");
//% "Operand first"
qtTrId("query.operandFirst");
//% "Operator"
qtTrId("query.operator");
//% "Order"
qtTrId("query.order");
//% "Order by"
qtTrId("query.orderBy");
//% "Percentiles"
qtTrId("query.percentiles");
//% "Precision"
qtTrId("query.precision");
//% "Range function"
qtTrId("query.rangeFunctions");
//% "Binary operation"
qtTrId("query.binaryOperations");
//% "Range"
qtTrId("query.range");
//% "Replace the code"
qtTrId("query.replaceText");
//% "Retention policy"
qtTrId("query.retentionPolicy");
//% "Random walk"
qtTrId("scenario.randomWalk");
//% "Random walk table"
qtTrId("scenario.randomWalkTable");
//% "Random walk (with error)"
qtTrId("scenario.randomWalkError");
//% "Predictable pulse"
qtTrId("scenario.pulse");
//% "Predictable CSV wave"
qtTrId("scenario.csvWave");
//% "CSV metric values"
qtTrId("scenario.csvValues");
//% "CSV content or file"
qtTrId("scenario.csvContent");
//% "Raw frames"
qtTrId("scenario.rawFrames");
//% "Static table"
qtTrId("scenario.staticTable");
//% "Exponential heatmap buckets"
qtTrId("scenario.exponentialBuckets");
//% "Linear heatmap buckets"
qtTrId("scenario.linearBuckets");
//% "Slow query"
qtTrId("scenario.slowQuery");
//% "No data points"
qtTrId("scenario.noData");
//% "Data points outside the range"
qtTrId("scenario.outsideRange");
//% "Server error (500)"
qtTrId("scenario.serverError");
//% "Scenario"
qtTrId("query.scenario");
//% "Live measurements"
qtTrId("query.liveMeasurements");
//% "Channel"
qtTrId("query.liveChannel");
//% "Buffer in milliseconds"
qtTrId("query.liveBuffer");
//% "Script"
qtTrId("query.script");
//% "Sent to %1"
qtTrId("query.sentTo");
//% "Series"
qtTrId("query.series");
//% "Spread"
qtTrId("query.spread");
//% "The data source %1 was not found. %2 is used instead."
qtTrId("query.standsIn");
//% "Start value"
qtTrId("query.startValue");
//% "Step"
qtTrId("query.step");
//% "Off count"
qtTrId("query.stepsOff");
//% "On count"
qtTrId("query.stepsOn");
//% "Switch to the builder"
qtTrId("query.switchToBuilder");
//% "Table"
qtTrId("query.table");
//% "Tag"
qtTrId("query.tag");
//% "Text"
qtTrId("query.text");
//% "The builder rewrites the query. Your changes to the code will be lost."
qtTrId("query.textIsLost");
//% "Time column"
qtTrId("query.timeColumn");
//% "Type"
qtTrId("query.type");
//% "Use"
qtTrId("query.use");
//% "Use as rate"
qtTrId("query.useAsRate");
//% "Use the results of"
qtTrId("query.useResultsOf");
//% "Value"
qtTrId("query.value");
//% "Off value"
qtTrId("query.valueOff");
//% "On value"
qtTrId("query.valueOn");
//% "Values"
qtTrId("query.values");
//% "Values of %1"
qtTrId("query.valuesOf");
//% "Variables"
qtTrId("query.variables");
//% "Window"
qtTrId("query.window");
//% "Include its transformations"
qtTrId("query.withItsTransformations");
//% "Differences from the panel."
qtTrId("query.differsFromPanel");
//% "Source of all queries"
qtTrId("query.commonSource");
//% "Panel JSON"
qtTrId("option.panelJson");
//% "Apply"
qtTrId("option.applyJson");
//% "Expected an object whose type is a visualization, such as timeseries."
qtTrId("option.panelExpected");
//% "Renames, reorders and hides fields."
qtTrId("transformation.organize");
//% "Calculates a new field from others."
qtTrId("transformation.calculateField");
//% "Keeps or removes fields by their names."
qtTrId("transformation.filterFieldsByName");
//% "Keeps or removes the rows that meet conditions."
qtTrId("transformation.filterByValue");
//% "Keeps the results of some queries."
qtTrId("transformation.filterByRefId");
//% "Turns each series into values such as its maximum."
qtTrId("transformation.reduce");
//% "Combines results into one table by their common fields."
qtTrId("transformation.merge");
//% "Joins results on one field, such as the time."
qtTrId("transformation.joinByField");
//% "Puts series with equal labels into one row."
qtTrId("transformation.joinByLabels");
//% "Calculates one row for each group of rows."
qtTrId("transformation.groupBy");
//% "Groups rows into tables that can be opened."
qtTrId("transformation.groupToNestedTable");
//% "Sorts the rows by a field."
qtTrId("transformation.sortBy");
//% "Keeps the first rows."
qtTrId("transformation.limit");
//% "Replaces a pattern in the names of fields."
qtTrId("transformation.renameByRegex");
//% "Turns labels into columns or rows."
qtTrId("transformation.labelsToFields");
//% "Lists all points with their time, series and value."
qtTrId("transformation.seriesToRows");
//% "Reads a field as a number, time, text or boolean."
qtTrId("transformation.convertFieldType");
//% "Splits JSON or other structured text into fields."
qtTrId("transformation.extractFields");
//% "Writes times as text in a format."
qtTrId("transformation.formatTime");
//% "Changes the case of text, or takes a part of it."
qtTrId("transformation.formatString");
//% "Puts the fields of all results side by side."
qtTrId("transformation.concatenate");
//% "Builds a pivot table from three fields."
qtTrId("transformation.groupingToMatrix");
//% "Turns each row into a field with its own options."
qtTrId("transformation.rowsToFields");
//% "Swaps rows and columns."
qtTrId("transformation.transpose");
//% "Splits a table into a series for each value."
qtTrId("transformation.partitionByValues");
//% "Converts between the wide and long forms of series."
qtTrId("transformation.prepareTimeSeries");
//% "Takes limits, units or thresholds from a query."
qtTrId("transformation.configFromData");
//% "Gives each series a row with a sparkline."
qtTrId("transformation.timeSeriesTable");
//% "Counts the values in buckets."
qtTrId("transformation.histogram");
//% "Counts the values in buckets over time."
qtTrId("transformation.heatmap");
//% "Adds a trend line."
qtTrId("transformation.regression");
//% "Reduces the noise in series."
qtTrId("transformation.smoothing");
//% "Adds the coordinates of countries or states."
qtTrId("transformation.fieldLookup");
//% "Prepares locations for a map."
qtTrId("transformation.spatial");
//% "Adjust %1"
qtTrId("option.adjust");
//% "Length of the gap"
qtTrId("option.gapLength");
//% "All values"
qtTrId("option.allValues");
//% "All unique values"
qtTrId("option.uniqueValues");
//% "Hide zeros"
qtTrId("option.hideZeros");
//% "Max height"
qtTrId("option.maxHeight");
//% "Min height"
qtTrId("option.minHeight");
//% "Min width"
qtTrId("option.minWidth");
//% "Dash pattern"
qtTrId("option.dashPattern");
//% "Disconnect values"
qtTrId("option.disconnect");
//% "Linear up to"
qtTrId("option.linearThreshold");
//% "Show border"
qtTrId("option.axisBorder");
//% "Axis colour"
qtTrId("option.axisColour");
//% "Bar alignment"
qtTrId("option.barAlignment");
//% "Bucket scale"
qtTrId("option.bucketScale");
//% "Axis min"
qtTrId("option.axisMin");
//% "Axis max"
qtTrId("option.axisMax");
//% "Colour steps"
qtTrId("option.colourSteps");
//% "Cell gap"
qtTrId("option.cellGap");
//% "Exemplar colour"
qtTrId("option.exemplarColour");
//% "Rotate labels"
qtTrId("option.labelRotation");
//% "Max label length"
qtTrId("option.labelLength");
//% "Label spacing"
qtTrId("option.labelSpacing");
//% "Highlight the full area on hover"
qtTrId("option.fullHighlight");
//% "Footer calculations"
qtTrId("option.footerCalculations");
//% "Pills"
qtTrId("option.pills");
//% "Hide value"
qtTrId("option.hideValue");
//% "Wrap header text"
qtTrId("option.wrapHeader");
//% "Bar size"
qtTrId("option.barSize");
//% "Common labels"
qtTrId("option.commonLabels");
//% "Deduplication"
qtTrId("option.deduplication");
//% "Exact"
qtTrId("option.exact");
//% "Numbers"
qtTrId("option.numbers");
//% "Signature"
qtTrId("option.signature");
//% "Without Min and Max, each field uses its own values."
qtTrId("help.fieldMinMax");
//% "Draws over missing values, or only over short gaps."
qtTrId("help.spanNulls");
//% "Leaves a gap where two points are too far apart."
qtTrId("help.insertNulls");
//% "The axis reaches this far, or further if the data does."
qtTrId("help.softLimit");
//% "Where a bar stands relative to its time."
qtTrId("help.barAlignment");
//% "In degrees. At 0, labels turn only if they do not fit."
qtTrId("help.labelRotation");
//% "In pixels. A negative value counts from the last bar."
qtTrId("help.labelSpacing");
//% "Each bar takes the colour of this field in its row."
qtTrId("help.colorByField");
//% "For one column, set this in an override."
qtTrId("help.footer");
//% "A button in each cell shows its whole text."
qtTrId("help.inspect");
//% "Joins adjacent lines that differ only in times, numbers or words."
qtTrId("help.dedup");
//% "Start X"
qtTrId("option.startX");
//% "Start Y"
qtTrId("option.startY");
//% "End X"
qtTrId("option.endX");
//% "End Y"
qtTrId("option.endY");
//% "Bends"
qtTrId("option.bends");
//% "Add bend"
qtTrId("option.addBend");
//% "From 0 at the start of the connection to 1 at its end."
qtTrId("help.bend");
//% "Vertical alignment"
qtTrId("option.verticalAlignment");
//% "Border colour field"
qtTrId("option.borderColourField");
//% "Horizontal constraint"
qtTrId("option.horizontalConstraint");
//% "Vertical constraint"
qtTrId("option.verticalConstraint");
//% "Frame index"
qtTrId("option.frameIndex");
//% "Series name is"
qtTrId("option.bucketBound");
//% "Upper bound"
qtTrId("option.upperBound");
//% "Lower bound"
qtTrId("option.lowerBound");
//% "Reverse axis"
qtTrId("option.reverseAxis");
//% "Value name"
qtTrId("option.valueName");
//% "Show histogram"
qtTrId("option.showHistogram");
//% "Show colour scale"
qtTrId("option.showColourScale");
//% "Rows per page"
qtTrId("option.perPage");
//% "Shape"
qtTrId("option.shape");
//% "Arc"
qtTrId("option.arc");
//% "Bar thickness"
qtTrId("option.barThickness");
//% "Segment spacing"
qtTrId("option.segmentSpacing");
//% "Bar ends"
qtTrId("option.barEnds");
//% "Flat"
qtTrId("option.flat");
//% "Rounded"
qtTrId("option.rounded");
//% "End marker"
qtTrId("option.endMarker");
//% "Point"
qtTrId("option.point");
//% "Glow"
qtTrId("option.glow");
//% "Neutral value"
qtTrId("option.neutral");
//% "Bar glow"
qtTrId("option.barGlow");
//% "Centre glow"
qtTrId("option.centreGlow");
//% "Wide layout"
qtTrId("option.wideLayout");
//% "Colour of change"
qtTrId("option.changeColour");
//% "A rise is green"
qtTrId("option.riseIsGreen");
//% "A rise is red"
qtTrId("option.riseIsRed");
//% "Same as value"
qtTrId("option.sameAsValue");
//% "Size of change"
qtTrId("option.changeSize");
//% "Dynamic height"
qtTrId("option.dynamicHeight");
//% "Alternative text"
qtTrId("option.imageAlt");
//% "Hover text"
qtTrId("option.imageTitle");
//% "Height limit"
qtTrId("option.maxRowHeight");
//% "Frozen columns"
qtTrId("option.frozenColumns");
//% "Tooltip from field"
qtTrId("option.tooltipField");
//% "Hover proximity"
qtTrId("option.hoverProximity");
//% "Indent JSON"
qtTrId("option.indentJson");
//% "Show level"
qtTrId("option.showLevel");
//% "Highlighting"
qtTrId("option.highlighting");
//% "Line details"
qtTrId("option.logDetails");
//% "Place of details"
qtTrId("option.detailsPlacement");
//% "Show controls"
qtTrId("option.showControls");
//% "Download button"
qtTrId("option.allowDownload");
//% "Legend limit"
qtTrId("option.legendLimit");
//% "Long names"
qtTrId("option.longNames");
//% "Shorten"
qtTrId("option.shorten");
//% "Wrap"
qtTrId("option.wrap");
//% "Max width"
qtTrId("option.maxWidth");
//% "Annotation style"
qtTrId("option.annotationStyle");
//% "Thickness of lines"
qtTrId("option.annotationLines");
//% "Opacity of regions"
qtTrId("option.annotationRegions");
//% "This metric looks like the buckets of a histogram."
qtTrId("query.hasBuckets");
//% "Show the 95th percentile"
qtTrId("query.showQuantile");
//% "This metric looks like a counter."
qtTrId("query.isCounter");
//% "Show its rate"
qtTrId("query.showRate");
//% "Colour code"
qtTrId("option.colourCode");
//% "Policy tree"
qtTrId("alerting.policyTree");
//% "The spans of one request on a timeline"
qtTrId("gallery.traces");
//% "Namespace"
qtTrId("query.namespace");
//% "In an account with more than 10,000 metrics, the list may lack your own namespaces. You can still type them."
qtTrId("query.namespaceHelp");
//% "Statistic"
qtTrId("query.statistic");
//% "Period"
qtTrId("query.period");
//% "Dimension"
qtTrId("query.dimension");
//% "Metrics Insights"
qtTrId("query.metricsInsights");
//% "No other dimensions"
qtTrId("query.matchExact");
//% "ID in expressions"
qtTrId("query.idInExpressions");
//% "Method"
qtTrId("query.method");
//% "Body"
qtTrId("query.body");
//% "Parameters"
qtTrId("query.parameters");
//% "Add parameter"
qtTrId("query.addParameter");
//% "Headers"
qtTrId("query.headers");
//% "Add header"
qtTrId("query.addHeader");
//% "Source"
qtTrId("query.origin");
//% "Parser"
qtTrId("query.parser");
//% "Content type"
qtTrId("query.contentType");
//% "Path of the rows"
qtTrId("query.rowsPath");
//% "Delimiter"
qtTrId("query.delimiter");
//% "Encoding"
qtTrId("query.encoding");
//% "As the server says"
qtTrId("query.declaredEncoding");
//% "Decimal mark"
qtTrId("query.decimalMark");
//% "Date order"
qtTrId("query.dateOrder");
//% "Day, month, year"
qtTrId("query.dayFirst");
//% "Month, day, year"
qtTrId("query.monthFirst");
//% "Year, month, day"
qtTrId("query.yearFirst");
//% "The file is not valid %1. Choose its encoding, and load it again."
qtTrId("query.wrongEncoding");
//% "Automatic"
qtTrId("query.automatic");
//% "State"
qtTrId("query.state");
//% "Alerts"
qtTrId("query.alerts");
//% "Silences"
qtTrId("query.silences");
//% "Receiver"
qtTrId("query.receiver");
//% "Active"
qtTrId("query.active");
//% "Silenced"
qtTrId("query.silenced");
//% "Inhibited"
qtTrId("query.inhibited");
//% "Search"
qtTrId("query.search");
//% "Service graph"
qtTrId("query.serviceGraph");
//% "Trace ID"
qtTrId("query.traceId");
//% "Service"
qtTrId("query.service");
//% "Min duration"
qtTrId("query.minDuration");
//% "Max duration"
qtTrId("query.maxDuration");
//% "TraceQL or trace ID"
qtTrId("query.traceQlOrId");
//% "Scope"
qtTrId("query.scope");
//% "Values, one on each line"
qtTrId("query.valuesByLine");
