// Options of the panel types that have axes.
import { choice, colour, flag, list, numeric, onlyWhen, text, type Setting } from '../../../queries/form/setting'
import { msg, type PlainId } from '../../../ui/i18n'
import { objectAt, valueAt } from '../../json'
import { unsupported, type Declaration, type Section } from './declaration'
import { ANNOTATIONS, LEGEND, LEGEND_WITHOUT_VALUES, TOOLTIP, TOOLTIP_MODE, tooltipOf } from './legends'
import {
  AXIS_PLACE,
  AXIS_PLACE_PATHS,
  AXIS_RANGE_PATHS,
  AXIS_STYLE_PATHS,
  BAR_ALIGNMENT,
  BAR_GRADIENT,
  CONNECT,
  DISCONNECT,
  DRAW_STYLE,
  FILL,
  GRADIENT,
  HIDE_FROM_PATHS,
  INTERPOLATION,
  LINE,
  LINE_DETAIL_PATHS,
  LINE_WIDTH,
  POINT_SIZE,
  SCALE_PATHS,
  share,
  SHOW_POINTS,
  SHOW_VALUE,
} from './marks'
import { custom, HIDE_FROM, ON, options, ORIENTATION, section, standard, SUGGEST_FIELDS, VALUE_SIZE } from './standard'

const STACKING = { none: msg('explore.off'), normal: msg('explore.stacked'), percent: msg('option.percentage') }

const AXIS = section(
  msg('option.axis'),
  custom(
    ...AXIS_PLACE,
    numeric('axisSoftMin', msg('option.softMin'), { help: msg('help.softLimit') }),
    numeric('axisSoftMax', msg('option.softMax'), { help: msg('help.softLimit') }),
    choice(
      'scaleDistribution.type',
      msg('option.scale'),
      { linear: msg('option.linear'), log: msg('option.logarithmic'), symlog: msg('option.symmetricLogarithm') },
      { unsupportedValues: 'ordinal', help: msg('optionHelp.scaleDistributionType') },
    ),
    choice('scaleDistribution.log', msg('option.base'), [[2], [10]], {
      when: ['scaleDistribution.type', 'log', 'symlog'],
      help: msg('optionHelp.scaleDistributionLog'),
    }),
    numeric('scaleDistribution.linearThreshold', msg('option.linearThreshold'), {
      when: ['scaleDistribution.type', 'symlog'],
      help: msg('optionHelp.scaleDistributionLinearThreshold'),
    }),
    flag('axisGridShow', msg('option.gridLines'), { ...ON, help: msg('optionHelp.axisGridShow') }),
    flag('axisCenteredZero', msg('option.zeroInCentre'), { help: msg('optionHelp.axisCenteredZero') }),
  ),
)

const STYLED_AXIS = section(
  AXIS.title,
  AXIS.settings,
  custom(
    flag('axisBorderShow', msg('option.axisBorder'), { help: msg('optionHelp.axisBorderShow') }),
    choice(
      'axisColorMode',
      msg('option.axisColour'),
      { text: msg('query.text'), series: msg('query.series') },
      { help: msg('optionHelp.axisColorMode') },
    ),
  ),
)

const GRAPH_STYLES = section(
  msg('option.graphStyles'),
  custom(
    DRAW_STYLE,
    INTERPOLATION,
    ...onlyWhen(['drawStyle', 'bars'], [BAR_ALIGNMENT, share('barWidthFactor', msg('option.barWidth'), 0.6)]),
    ...LINE,
    { ...FILL, defaultValue: 0 },
    GRADIENT,
    SHOW_POINTS,
    POINT_SIZE,
    flag('showValues', msg('option.showValues'), { help: msg('optionHelp.showValue') }),
    choice('stacking.mode', msg('option.stacking'), STACKING, { help: msg('optionHelp.stacking') }),
    text('stacking.group', msg('option.stackingGroup'), {
      defaultValue: 'A',
      when: ['stacking.mode', 'normal', 'percent'],
      help: msg('optionHelp.stackingGroup'),
    }),
    choice(
      'transform',
      msg('option.transform'),
      { '': msg('query.none'), 'negative-Y': msg('option.belowZero'), constant: msg('option.constant') },
      { help: msg('optionHelp.transform') },
    ),
    text('fillBelowTo', msg('option.fillDownTo'), { ...SUGGEST_FIELDS, help: msg('optionHelp.fillBelowTo') }),
    CONNECT,
    DISCONNECT,
    ...HIDE_FROM,
  ),
)

const THRESHOLD_STYLE = custom(
  choice(
    'thresholdsStyle.mode',
    msg('option.showThresholds'),
    {
      off: msg('explore.off'),
      line: msg('query.lines'),
      dashed: msg('option.dashed'),
      area: msg('option.areas'),
      'line+area': msg('option.linesAndAreas'),
      'dashed+area': msg('option.dashedAndAreas'),
    },
    { unsupportedValues: 'series', help: msg('optionHelp.thresholdsStyleMode') },
  ),
)
const withThresholdStyle = (part: Section): Section =>
  part.title === msg('option.thresholds') ? section(part.title, part.settings, THRESHOLD_STYLE) : part

const PROXIMITY = numeric('hoverProximity', msg('option.hoverProximity'), { bounds: [0, 5000], help: msg('optionHelp.hoverProximity') })

const lineChart = (styles = GRAPH_STYLES, tooltipMode = TOOLTIP_MODE): Declaration => [
  ...LEGEND,
  ...standard('palette-classic', 'fieldMinMax').map(withThresholdStyle),
  styles,
  STYLED_AXIS,
  tooltipOf(tooltipMode, PROXIMITY),
  unsupported('custom.', LINE_DETAIL_PATHS),
]

export const HISTOGRAM = [
  numeric('bucketCount', msg('option.bucketCount'), { defaultValue: 30, bounds: [1, 1000], help: msg('optionHelp.bucketCount') }),
  numeric('bucketSize', msg('option.bucketSize'), { help: msg('optionHelp.bucketSize') }),
  numeric('bucketOffset', msg('option.bucketOffset'), { defaultValue: 0, help: msg('optionHelp.bucketOffset') }),
  flag('combine', msg('option.combineSeries'), { help: msg('optionHelp.combine') }),
]

const matchedField = (path: string, label: PlainId): Setting =>
  text(path, label, {
    ...SUGGEST_FIELDS,
    shape: {
      read: (stored) => valueAt(stored, 'matcher.options'),
      write: (name, stored) => name && { ...objectAt(stored), matcher: { id: 'byName', options: name } },
    },
  })

export const CHARTS: Record<string, Declaration> = {
  timeseries: [
    ...lineChart(),
    ...ANNOTATIONS,
    unsupported('', 'timezone.* disableKeyboardEvents=false orientation=auto|horizontal timeCompare=false'),
    unsupported('legend.', 'enableFacetedFilter=false facetedFilterPinned=false'),
  ],
  barchart: [
    section(
      msg('explore.bars'),
      options(
        text('xField', msg('option.xField'), { ...SUGGEST_FIELDS, help: msg('optionHelp.xField') }),
        ORIENTATION,
        choice('stacking', msg('option.stacking'), STACKING, { help: msg('optionHelp.stacking') }),
        SHOW_VALUE,
        numeric('xTickLabelRotation', msg('option.labelRotation'), {
          defaultValue: 0,
          bounds: [-90, 90],
          step: 15,
          help: msg('help.labelRotation'),
        }),
        numeric('xTickLabelMaxLength', msg('option.labelLength'), { bounds: [0, 1000], help: msg('optionHelp.xTickLabelMaxLength') }),
        VALUE_SIZE,
        numeric('xTickLabelSpacing', msg('option.labelSpacing'), {
          notInImages: true,
          defaultValue: 0,
          bounds: [-1000, 1000],
          help: msg('help.labelSpacing'),
        }),
        share('groupWidth', msg('option.groupWidth'), 0.7),
        share('barWidth', msg('option.barWidth'), 0.97),
        numeric('barRadius', msg('option.radius'), { bounds: [0, 0.5], step: 0.05, help: msg('optionHelp.barRadius') }),
        text('colorByField', msg('option.colourField'), { ...SUGGEST_FIELDS, help: msg('help.colorByField') }),
        flag('fullHighlight', msg('option.fullHighlight'), { notInImages: true, help: msg('optionHelp.fullHighlight') }),
      ),
      custom(
        { ...LINE_WIDTH, bounds: [0, 10] },
        { ...FILL, defaultValue: 80 },
        BAR_GRADIENT,
        choice(
          'transform',
          msg('option.transform'),
          { '': msg('query.none'), 'negative-Y': msg('option.belowZero') },
          { unsupportedValues: 'constant', help: msg('optionHelp.transform') },
        ),
        ...HIDE_FROM,
      ),
    ),
    ...LEGEND,
    ...standard('palette-classic').map(withThresholdStyle),
    STYLED_AXIS,
    TOOLTIP,
    unsupported('text.', 'percentSize titleSize'),
  ],
  histogram: [
    section(
      msg('option.buckets'),
      options(...HISTOGRAM),
      custom(choice('stacking.mode', msg('option.stacking'), STACKING, { help: msg('optionHelp.stacking') })),
    ),
    ...LEGEND_WITHOUT_VALUES,
    TOOLTIP,
    ...standard('palette-classic', 'min max fieldMinMax thresholds mappings links color.gradientColorTo'),
    unsupported('custom.', HIDE_FROM_PATHS, AXIS_STYLE_PATHS, AXIS_PLACE_PATHS, AXIS_RANGE_PATHS, SCALE_PATHS),
    unsupported('custom.', 'fillOpacity=80|100 gradientMode=none lineWidth=0|1 stacking.group=A'),
  ],
  trend: [
    section(msg('query.fields'), options(text('xField', msg('option.xField'), { ...SUGGEST_FIELDS, help: msg('optionHelp.xField') }))),
    ...lineChart(
      section(
        GRAPH_STYLES.title,
        GRAPH_STYLES.settings.filter(({ label }) => label !== DISCONNECT.label),
      ),
    ),
    unsupported('custom.', 'insertNulls=false'),
  ],
  xychart: [
    section(
      msg('query.fields'),
      options(
        choice(
          'mapping',
          msg('option.seriesMapping'),
          { auto: msg('option.auto'), manual: msg('option.manual') },
          { help: msg('optionHelp.mapping') },
        ),
        list(
          'series',
          msg('query.series'),
          [
            numeric('frame.matcher', msg('option.frameIndex'), {
              bounds: [0, 1000],
              shape: {
                read: (matcher) => valueAt(matcher, 'options'),
                write: (index) => (index === undefined ? index : { id: 'byIndex', options: index }),
              },
            }),
            matchedField('x', msg('option.xField')),
            matchedField('y', msg('option.yField')),
            matchedField('size', msg('option.sizeField')),
            matchedField('color', msg('option.colourField')),
            text('name.fixed', msg('query.name')),
          ],
          { add: [msg('option.addSeries'), () => ({})], help: msg('optionHelp.series') },
        ),
      ),
    ),
    section(
      msg('option.graphStyles'),
      custom(
        choice(
          'show',
          msg('explore.style'),
          { points: msg('explore.points'), lines: msg('query.lines'), 'points+lines': msg('query.both') },
          { help: msg('optionHelp.drawStyle') },
        ),
        numeric('pointSize.fixed', msg('option.pointSize'), { defaultValue: 5, bounds: [0, 100], help: msg('optionHelp.pointSize') }),
        numeric('pointSize.min', msg('option.leastSize'), { defaultValue: 5, bounds: [0, 200], help: msg('optionHelp.pointSizeMin') }),
        numeric('pointSize.max', msg('option.greatestSize'), { defaultValue: 50, bounds: [0, 200], help: msg('optionHelp.pointSizeMin') }),
        choice(
          'pointShape',
          msg('option.pointShape'),
          { circle: msg('option.circle'), square: msg('option.square') },
          { notInImages: true, help: msg('optionHelp.pointShape') },
        ),
        { ...FILL, defaultValue: 50 },
        ...onlyWhen(['show', 'lines', 'points+lines'], LINE),
        ...HIDE_FROM,
      ),
      options(
        choice(
          'tooltip.mode',
          msg('option.tooltipMode'),
          { single: msg('option.oneSeries'), none: msg('query.hidden') },
          { notInImages: true, unsupportedValues: 'multi', help: msg('optionHelp.tooltipMode') },
        ),
      ),
    ),
    ...LEGEND,
    ...standard('palette-classic'),
    AXIS,
    unsupported('custom.', AXIS_STYLE_PATHS, 'pointStrokeWidth=1'),
    unsupported('tooltip.', 'hideZeros=false maxHeight maxWidth sort=none'),
  ],
  candlestick: [
    section(
      msg('option.candles'),
      options(
        choice(
          'mode',
          msg('option.mode'),
          { 'candles+volume': msg('query.both'), candles: msg('option.candles'), volume: msg('option.volume') },
          { help: msg('optionHelp.candleMode') },
        ),
        choice(
          'candleStyle',
          msg('explore.style'),
          { candles: msg('option.candles'), ohlcbars: msg('explore.bars') },
          { notInImages: 'ohlcbars', help: msg('optionHelp.candleStyle') },
        ),
        choice(
          'colorStrategy',
          msg('option.colourByChange'),
          { 'open-close': msg('option.sinceOpen'), 'close-close': msg('option.sincePriorClose') },
          { wide: true, help: msg('optionHelp.colorStrategy') },
        ),
        colour('colors.up', msg('option.rising'), { defaultValue: 'green', help: msg('optionHelp.colorsUp') }),
        colour('colors.down', msg('option.falling'), { defaultValue: 'red', help: msg('optionHelp.colorsUp') }),
        ...Object.entries({
          open: msg('option.openField'),
          high: msg('option.highField'),
          low: msg('option.lowField'),
          close: msg('option.closeField'),
          volume: msg('option.volumeField'),
        }).map(([name, label]) => text(`fields.${name}`, label, { ...SUGGEST_FIELDS, help: msg('optionHelp.fieldsName') })),
        flag('includeAllFields', msg('option.drawOtherFields'), { help: msg('optionHelp.includeAllFields') }),
      ),
    ),
    ...lineChart(
      GRAPH_STYLES,
      choice(
        'mode',
        msg('option.tooltipMode'),
        { multi: msg('option.allSeries'), none: msg('query.hidden') },
        { otherValues: 'single', help: msg('optionHelp.tooltipMode') },
      ),
    ),
    ...ANNOTATIONS,
    unsupported('', 'colors.flat=gray'),
  ],
}
