// The options that Grafana's editor offers, without the standard field options and those behind a feature toggle that is off.
// Model-compiled from the panels' module.tsx and the builders of @grafana/ui 13.2.3. For the bar chart, bar gauge and heatmap, the modules
// were those of Grafana 12, completed from @grafana/schema 13.2.3.
export const OFFERED = {
  timeseries: `legend.showLegend legend.displayMode legend.placement legend.width legend.overflow legend.limit tooltip.mode
    tooltip.sort tooltip.maxWidth tooltip.maxHeight legend.calcs legend.enableFacetedFilter tooltip.hideZeros
    tooltip.hoverProximity timezone annotations.multiLane annotations.clustering annotations.lines.width
    annotations.regions.opacity custom.drawStyle custom.lineInterpolation custom.barAlignment custom.lineWidth
    custom.fillOpacity custom.gradientMode custom.lineStyle.fill custom.lineStyle.dash custom.spanNulls
    custom.showPoints custom.pointSize custom.barWidthFactor custom.fillBelowTo custom.insertNulls custom.showValues
    custom.stacking.mode custom.stacking.group custom.transform custom.thresholdsStyle.mode custom.axisPlacement
    custom.axisLabel custom.axisWidth custom.axisGridShow custom.axisColorMode custom.axisBorderShow
    custom.axisCenteredZero custom.axisSoftMin custom.axisSoftMax custom.scaleDistribution.type
    custom.scaleDistribution.log custom.scaleDistribution.linearThreshold custom.hideFrom.legend
    custom.hideFrom.tooltip custom.hideFrom.viz`,
  barchart: `legend.showLegend legend.displayMode legend.placement legend.width legend.overflow legend.limit tooltip.mode
    tooltip.sort tooltip.maxWidth tooltip.maxHeight legend.calcs tooltip.hideZeros text.valueSize xField orientation
    xTickLabelRotation xTickLabelMaxLength xTickLabelSpacing showValue stacking groupWidth barWidth barRadius
    fullHighlight colorByField custom.lineWidth custom.fillOpacity custom.gradientMode custom.transform
    custom.thresholdsStyle.mode custom.axisPlacement custom.axisLabel custom.axisWidth custom.axisGridShow
    custom.axisColorMode custom.axisBorderShow custom.axisCenteredZero custom.axisSoftMin custom.axisSoftMax
    custom.scaleDistribution.type custom.scaleDistribution.log custom.scaleDistribution.linearThreshold
    custom.hideFrom.legend custom.hideFrom.tooltip custom.hideFrom.viz`,
  table: `showHeader frozenColumns.left cellHeight maxRowHeight enablePagination custom.minWidth custom.width custom.align
    custom.wrapText custom.wrapHeaderText custom.filterable custom.hideFrom.viz custom.footer.reducers custom.inspect
    custom.tooltip.field custom.tooltip.placement custom.styleField custom.cellOptions.type custom.cellOptions.mode
    custom.cellOptions.valueDisplayMode custom.cellOptions.applyToRow custom.cellOptions.alt custom.cellOptions.title
    custom.cellOptions.dynamicHeight custom.cellOptions.hideValue custom.cellOptions.drawStyle
    custom.cellOptions.lineInterpolation custom.cellOptions.barAlignment custom.cellOptions.lineWidth
    custom.cellOptions.fillOpacity custom.cellOptions.gradientMode custom.cellOptions.lineStyle.fill
    custom.cellOptions.lineStyle.dash custom.cellOptions.spanNulls custom.cellOptions.showPoints
    custom.cellOptions.pointSize`,
  stat: `reduceOptions.values reduceOptions.limit reduceOptions.calcs reduceOptions.fields orientation text.titleSize
    text.valueSize text.percentSize textMode wideLayout colorMode graphMode justifyMode showPercentChange
    percentChangeColorMode`,
  gauge: `reduceOptions.values reduceOptions.limit reduceOptions.calcs reduceOptions.fields orientation text.titleSize
    text.valueSize shape sizing minVizWidth minVizHeight barWidthFactor segmentCount segmentSpacing barShape
    endpointMarker textMode neutral sparkline showThresholdMarkers showThresholdLabels effects.gradient effects.barGlow
    effects.centerGlow`,
  bargauge: `reduceOptions.values reduceOptions.limit reduceOptions.calcs reduceOptions.fields orientation text.titleSize
    text.valueSize legend.showLegend legend.displayMode legend.placement legend.width legend.overflow legend.limit
    legend.calcs displayMode valueMode namePlacement showUnfilled sizing minVizWidth minVizHeight maxVizHeight`,
  piechart: `reduceOptions.values reduceOptions.limit reduceOptions.calcs reduceOptions.fields legend.showLegend
    legend.displayMode legend.placement legend.width legend.overflow legend.limit tooltip.mode tooltip.sort
    tooltip.maxWidth tooltip.maxHeight legend.values tooltip.hideZeros pieType sort displayLabels
    custom.hideFrom.legend custom.hideFrom.tooltip custom.hideFrom.viz`,
  'state-timeline': `mergeValues showValue alignValue rowHeight perPage legend.showLegend legend.displayMode legend.placement
    legend.width legend.overflow legend.limit tooltip.mode tooltip.sort tooltip.maxWidth tooltip.maxHeight
    annotations.multiLane annotations.clustering annotations.lines.width annotations.regions.opacity custom.lineWidth
    custom.fillOpacity custom.spanNulls custom.insertNulls custom.axisPlacement custom.axisWidth custom.hideFrom.legend
    custom.hideFrom.tooltip custom.hideFrom.viz`,
  heatmap: `calculate calculation.xBuckets.mode calculation.xBuckets.value calculation.yBuckets.mode calculation.yBuckets.value
    calculation.yBuckets.scale.type calculation.yBuckets.scale.log calculation.yBuckets.scale.linearThreshold
    rowsFrame.yBucketScale.type rowsFrame.yBucketScale.log rowsFrame.yBucketScale.linearThreshold yAxis.axisPlacement
    yAxis.unit yAxis.decimals yAxis.min yAxis.max yAxis.axisWidth yAxis.axisLabel yAxis.reverse color.mode color.fill
    color.scale color.exponent color.scheme color.steps color.reverse color.min color.max rowsFrame.layout
    rowsFrame.value cellValues.unit cellValues.decimals cellGap filterValues.le filterValues.ge legend.show
    legend.placement legend.width exemplars.color tooltip.mode tooltip.yHistogram tooltip.showColorScale
    tooltip.maxWidth tooltip.maxHeight annotations.multiLane annotations.clustering annotations.lines.width
    annotations.regions.opacity custom.scaleDistribution.type custom.scaleDistribution.log
    custom.scaleDistribution.linearThreshold custom.hideFrom.legend custom.hideFrom.tooltip custom.hideFrom.viz`,
  logs: `showTime timestampResolution showLevel fontSize wrapLogMessage unwrappedColumns prettifyLogMessage
    syntaxHighlighting enableLogDetails detailsMode showFieldSelector enableInfiniteScrolling showControls
    allowDownload showLabels dedupStrategy sortOrder`,
}

/** These lack one of the values that Grafana offers. */
export const INCOMPLETE = ['custom.cellOptions.type', 'calculation.yBuckets.scale.type']
