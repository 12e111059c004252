// The help of the panel options. Its translations are loaded with the panel editor.

//% "Can contain variables, such as $host."
qtTrId("optionHelp.title");
//% "Markdown, shown behind the icon beside the title."
qtTrId("optionHelp.description");
//% "Removes the panel's background and border."
qtTrId("optionHelp.transparent");
//% "Type $ in a URL to list its variables."
qtTrId("optionHelp.links");
//% "Shows one copy for each selected value."
qtTrId("optionHelp.repeat");
//% "Copies stand side by side, or below each other."
qtTrId("optionHelp.repeatDirection");
//% "Further copies start a new line."
qtTrId("optionHelp.maxPerRow");
//% "What the numbers measure. Large ones get a prefix such as k."
qtTrId("optionHelp.unit");
//% "Start of the scale. If empty, it follows the data."
qtTrId("optionHelp.min");
//% "End of the scale. If empty, it follows the data."
qtTrId("optionHelp.max");
//% "If empty, larger numbers get fewer."
qtTrId("optionHelp.decimals");
//% "Shown where a value is missing."
qtTrId("optionHelp.noValue");
//% "Replaces the name of a series or column."
qtTrId("optionHelp.displayName");
//% "Colours follow either the series or its values."
qtTrId("optionHelp.colourScheme");
//% "The colour from which any shades are made."
qtTrId("optionHelp.colorFixedColor");
//% "The other end of the gradient."
qtTrId("optionHelp.colorGradientColorTo");
//% "A value takes the colour of the highest step that it reaches."
qtTrId("optionHelp.thresholds");
//% "Percentages refer to the range from Min to Max."
qtTrId("optionHelp.thresholdsMode");
//% "Replaces values with a text or colour. The first match applies."
qtTrId("optionHelp.mappings");
//% "In pixels. If empty, it is chosen to fit."
qtTrId("optionHelp.fittedSize");
//% "To hide only some fields, set this in an override."
qtTrId("optionHelp.hideFromViz");
//% "Horizontal puts the items below each other."
qtTrId("optionHelp.orientation");
//% "In a narrow panel, the legend may move to the bottom."
qtTrId("optionHelp.placement");
//% "Pixels, or a share of the panel such as 30%."
qtTrId("optionHelp.legendWidth");
//% "A table can be sorted by its columns."
qtTrId("optionHelp.legendMode");
//% "A button reveals the entries beyond this number."
qtTrId("optionHelp.legendLimit");
//% "What happens to a name that does not fit."
qtTrId("optionHelp.overflow");
//% "Explains the colours."
qtTrId("optionHelp.showLegend");
//% "The first order. Viewers can choose another."
qtTrId("optionHelp.sortBy");
//% "Puts the largest first."
qtTrId("optionHelp.sortDesc");
//% "Figures beside each name."
qtTrId("optionHelp.calcs");
//% "What appears under the pointer."
qtTrId("optionHelp.tooltipMode");
//% "Sorts by value, or keeps the order of the data."
qtTrId("optionHelp.sort");
//% "Applies when the tooltip lists all series."
qtTrId("optionHelp.hideZeros");
//% "In pixels. Further lines are left out."
qtTrId("optionHelp.maxHeight");
//% "0 hides the annotations' lines and regions in this panel."
qtTrId("optionHelp.linesWidth");
//% "How many pixels the pointer may be from a line."
qtTrId("optionHelp.hoverProximity");
//% "In pixels. 0 draws no line or outline."
qtTrId("optionHelp.lineWidth");
//% "Tells lines apart without colour."
qtTrId("optionHelp.lineStyleFill");
//% "Lengths of a dash and of a gap, in pixels."
qtTrId("optionHelp.lineStyleDash");
//% "From 0 for no fill to 100 for a solid one."
qtTrId("optionHelp.fillOpacity");
//% "How the fill changes with the height."
qtTrId("optionHelp.gradientMode");
//% "Writes values into the chart. They need enough room."
qtTrId("optionHelp.showValue");
//% "How the values are drawn."
qtTrId("optionHelp.drawStyle");
//% "How a line runs from one point to the next."
qtTrId("optionHelp.lineInterpolation");
//% "Auto draws them while they are far enough apart."
qtTrId("optionHelp.showPoints");
//% "The diameter in pixels."
qtTrId("optionHelp.pointSize");
//% "In pixels, for points that a field sizes."
qtTrId("optionHelp.pointSizeMin");
//% "Tells series apart without colour."
qtTrId("optionHelp.pointShape");
//% "Auto puts the first axis at the left, and others at the right."
qtTrId("optionHelp.axisPlacement");
//% "Written along the axis."
qtTrId("optionHelp.axisLabel");
//% "A logarithm suits values of very different size."
qtTrId("optionHelp.scaleDistributionType");
//% "The factor from one step to the next."
qtTrId("optionHelp.scaleDistributionLog");
//% "Closer to zero than this, the scale is linear."
qtTrId("optionHelp.scaleDistributionLinearThreshold");
//% "By default, only the first axis has them."
qtTrId("optionHelp.axisGridShow");
//% "The axis reaches equally far in both directions."
qtTrId("optionHelp.axisCenteredZero");
//% "Draws a line along the axis."
qtTrId("optionHelp.axisBorderShow");
//% "An axis can take the colour of its first series."
qtTrId("optionHelp.axisColorMode");
//% "Adds each series on top of the previous ones."
qtTrId("optionHelp.stacking");
//% "Series with the same group share a stack."
qtTrId("optionHelp.stackingGroup");
//% "Changes the drawing, but not the legend's figures."
qtTrId("optionHelp.transform");
//% "Fills the band between this series and another."
qtTrId("optionHelp.fillBelowTo");
//% "Marks the steps in the chart."
qtTrId("optionHelp.thresholdsStyleMode");
//% "Roughly this many, unless a size is set."
qtTrId("optionHelp.bucketCount");
//% "The range of values in each bucket."
qtTrId("optionHelp.bucketSize");
//% "Moves the bounds of all buckets."
qtTrId("optionHelp.bucketOffset");
//% "Counts all series together."
qtTrId("optionHelp.combine");
//% "If empty, the first suitable field is used."
qtTrId("optionHelp.xField");
//% "Longer labels are cut to this many characters."
qtTrId("optionHelp.xTickLabelMaxLength");
//% "Rounds the corners, as a share of the bar's width."
qtTrId("optionHelp.barRadius");
//% "The tooltip also appears beyond the end of a bar."
qtTrId("optionHelp.fullHighlight");
//% "Auto draws every numeric field against x."
qtTrId("optionHelp.mapping");
//% "The fields that place, size and colour the points."
qtTrId("optionHelp.series");
//% "Prices, the traded volume, or both."
qtTrId("optionHelp.candleMode");
//% "Bars mark the opening and closing price with ticks."
qtTrId("optionHelp.candleStyle");
//% "The price with which the closing price is compared."
qtTrId("optionHelp.colorStrategy");
//% "Applies to candles and their volume."
qtTrId("optionHelp.colorsUp");
//% "If empty, the field is found by its usual name."
qtTrId("optionHelp.fieldsName");
//% "Adds them as time series, such as a moving average."
qtTrId("optionHelp.includeAllFields");
//% "Whether you give the size of a bucket, or their number."
qtTrId("optionHelp.bucketMode");
//% "If empty, a round size is chosen."
qtTrId("optionHelp.bucketValue");
//% "Leave this off if each series is already a bucket."
qtTrId("optionHelp.calculate");
//% "Auto takes the label le for an upper bound."
qtTrId("optionHelp.rowsFrameLayout");
//% "Puts the lowest bucket at the top."
qtTrId("optionHelp.yAxisReverse");
//% "Several colours, or one that fades."
qtTrId("optionHelp.heatmapMode");
//% "Some schemes run backwards in one theme, to keep their contrast."
qtTrId("optionHelp.scheme");
//% "Swaps the colours of low and high values."
qtTrId("optionHelp.reverse");
//% "The number of distinct shades."
qtTrId("optionHelp.steps");
//% "An exponent below 1 makes small values easier to see."
qtTrId("optionHelp.scale");
//% "Leaves these cells empty, including the limit itself."
qtTrId("optionHelp.filterValuesLe");
//% "In pixels. Very small cells have none."
qtTrId("optionHelp.cellGap");
//% "For queries that ask for exemplars."
qtTrId("optionHelp.exemplarsColor");
//% "What the tooltip calls the number in a cell."
qtTrId("optionHelp.rowsFrameValue");
//% "Draws all buckets of the time under the pointer."
qtTrId("optionHelp.yHistogram");
//% "Marks the cell's value among all colours."
qtTrId("optionHelp.showColorScale");
//% "If empty, all rows are shown. Images always show all."
qtTrId("optionHelp.perPage");
//% "Joins consecutive points with the same state."
qtTrId("optionHelp.mergeValues");
//% "Where a text stands in its box."
qtTrId("optionHelp.alignValue");
//% "Otherwise each field is reduced to one value."
qtTrId("optionHelp.showEveryRow");
//% "Reduces the rows of a field to one value."
qtTrId("optionHelp.calculation");
//% "At most this many are shown."
qtTrId("optionHelp.limit");
//% "If empty, all numeric fields are used."
qtTrId("optionHelp.fields");
//% "Auto adds names when there are several values."
qtTrId("optionHelp.textMode");
//% "Manual sizes apply to a horizontal or vertical orientation."
qtTrId("optionHelp.sizing");
//% "In pixels. The panel scrolls if it lacks room."
qtTrId("optionHelp.minVizWidth");
//% "In pixels, for horizontal bars."
qtTrId("optionHelp.maxVizHeight");
//% "An arc is open at the bottom. A circle starts at the top."
qtTrId("optionHelp.shape");
//% "As a share of the most that fits."
qtTrId("optionHelp.share");
//% "Splits the bar into parts that light up whole."
qtTrId("optionHelp.segmentCount");
//% "Only a bar with one segment can be rounded."
qtTrId("optionHelp.barShape");
//% "Marks the value on the bar."
qtTrId("optionHelp.endpointMarker");
//% "The bar starts here instead of at Min."
qtTrId("optionHelp.neutral");
//% "Draws the series below its value, if it has times."
qtTrId("optionHelp.sparkline");
//% "Writes the steps' values around the gauge."
qtTrId("optionHelp.showThresholdLabels");
//% "Draws the steps' colours as an outer band."
qtTrId("optionHelp.showThresholdMarkers");
//% "Blends the colours along the bar."
qtTrId("optionHelp.effectsGradient");
//% "Adds a soft light in the value's colour."
qtTrId("optionHelp.effectsBarGlow");
//% "Puts the name beside the value where there is room."
qtTrId("optionHelp.wideLayout");
//% "Which part takes the value's colour."
qtTrId("optionHelp.colorMode");
//% "Compares the last value with the first."
qtTrId("optionHelp.showPercentChange");
//% "Choose whether more is better or worse."
qtTrId("optionHelp.percentChangeColorMode");
//% "How a bar is filled."
qtTrId("optionHelp.barStyle");
//% "How the number beside a bar is shown."
qtTrId("optionHelp.valueMode");
//% "Vertical bars have their names below them."
qtTrId("optionHelp.namePlacement");
//% "Shades the rest of a bar, up to Max."
qtTrId("optionHelp.showUnfilled");
//% "A donut has a hole in the middle."
qtTrId("optionHelp.pieType");
//% "Written on the slices that are large enough."
qtTrId("optionHelp.displayLabels");
//% "Gives the whole cell to the sparkline."
qtTrId("optionHelp.hideValue");
//% "Draws the line over missing values."
qtTrId("optionHelp.spanNulls");
//% "Cells without a background of their own take this one."
qtTrId("optionHelp.applyToRow");
//% "Long text continues on further lines."
qtTrId("optionHelp.dynamicHeight");
//% "For screen readers, and if the image does not load."
qtTrId("optionHelp.alt");
//% "Appears when the pointer rests on the cell."
qtTrId("optionHelp.imageTitle");
//% "Viewers need it to sort and filter."
qtTrId("optionHelp.showHeader");
//% "Shows 100 rows at a time."
qtTrId("optionHelp.enablePagination");
//% "Rows with wrapped text can be taller."
qtTrId("optionHelp.cellHeight");
//% "This many stay in view while the table scrolls sideways."
qtTrId("optionHelp.frozenColumnsLeft");
//% "Which of several results is shown first, counted from 0. With -1, all are shown as one table."
qtTrId("optionHelp.frameIndex");
//% "One calculation below all columns."
qtTrId("optionHelp.footerShow");
//% "To change a single column, use an override."
qtTrId("optionHelp.cellOptionsType");
//% "Lets viewers narrow the rows down by their values."
qtTrId("optionHelp.filterable");
//% "The part of the world that is shown first."
qtTrId("optionHelp.viewId");
//% "Of the map's centre, in degrees."
qtTrId("optionHelp.viewLat");
//% "Each step doubles the scale."
qtTrId("optionHelp.viewZoom");
//% "Shows + and − on the map."
qtTrId("optionHelp.controlsShowZoom");
//% "Later ones are drawn over earlier ones."
qtTrId("optionHelp.layers");
//% "Layers follow the edges. A grid ignores them."
qtTrId("optionHelp.layoutAlgorithm");
//% "For the field mainstat."
qtTrId("optionHelp.nodesMainStatUnit");
//% "For the field secondarystat."
qtTrId("optionHelp.nodesSecondaryStatUnit");
//% "Each field colours a share of a node's ring."
qtTrId("optionHelp.nodesArcs");
//% "Scripts and frames are always removed."
qtTrId("optionHelp.contentMode");
//% "Variables are replaced with their values."
qtTrId("optionHelp.content");
//% "Each viewer sees their own."
qtTrId("optionHelp.showStarred");
//% "Lists dashboards by name, tags or folder."
qtTrId("optionHelp.showSearch");
//% "A part of the title."
qtTrId("optionHelp.query");
//% "Only entries that match are listed."
qtTrId("optionHelp.tags");
//% "You find it in the folder's URL."
qtTrId("optionHelp.folderUID");
//% "Names each part of the list."
qtTrId("optionHelp.showHeadings");
//% "The links pass the current choice on."
qtTrId("optionHelp.keepTime");
//% "The alerts, or only their number."
qtTrId("optionHelp.viewMode");
//% "Which entries stand at the top."
qtTrId("optionHelp.sortOrder");
//% "Alerts that agree in this are listed together."
qtTrId("optionHelp.groupMode");
//% "Leaves out what is not linked to this dashboard."
qtTrId("optionHelp.dashboardAlerts");
//% "Otherwise the newest of all time are listed."
qtTrId("optionHelp.onlyInTimeRange");
//% "Shown in front of each line."
qtTrId("optionHelp.showTime");
//% "Gives each field of a JSON line a line of its own."
qtTrId("optionHelp.prettifyLogMessage");
//% "Colours keys, quoted text and quantities."
qtTrId("optionHelp.syntaxHighlighting");
//% "12 or 14 pixels."
qtTrId("optionHelp.fontSize");
//% "A click on a line shows its fields and links."
qtTrId("optionHelp.enableLogDetails");
//% "Below the line, or beside the list."
qtTrId("optionHelp.detailsMode");
//% "Buttons that filter by level, and jump to either end."
qtTrId("optionHelp.showControls");
//% "Saves the listed lines as a text file."
qtTrId("optionHelp.allowDownload");
