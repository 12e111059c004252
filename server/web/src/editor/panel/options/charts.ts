// Options of the panel types that have axes.
import { choice, colour, flag, list, numeric, onlyWhen, text, under, unit, type Setting } from '../../../queries/form/setting'
import { msg, type PlainId } from '../../../ui/i18n'
import { objectAt, valueAt } from '../../json'
import {
  AUTO_ALWAYS_NEVER,
  custom,
  HIDDEN,
  LEGEND,
  legendOf,
  SUGGEST_FIELDS,
  ON,
  options,
  ORIENTATION,
  section,
  SORT_ORDERS,
  SORTED_LEGEND,
  standard,
  type Section,
} from './standard'

const STACKING = { none: msg('explore.off'), normal: msg('explore.stacked'), percent: msg('option.percentage') }
const LINE = [
  numeric('lineWidth', msg('option.lineWidth'), { defaultValue: 1, bounds: [0, 20] }),
  choice('lineStyle.fill', msg('option.lineStyle'), { solid: msg('option.solid'), dash: msg('option.dashed'), dot: msg('option.dotted') }),
]
const FILL = numeric('fillOpacity', msg('option.fillOpacity'), { bounds: [0, 100] })
const TOOLTIP_MODE = choice('tooltip.mode', msg('option.tooltipMode'), {
  single: msg('option.oneSeries'),
  multi: msg('option.allSeries'),
  none: msg('query.hidden'),
})
const SHOW_VALUE = choice('showValue', msg('option.showValues'), AUTO_ALWAYS_NEVER)
const CONNECT = flag('spanNulls', msg('option.connectNullValues'))

const AXIS = section(
  msg('option.axis'),
  custom(
    choice('axisPlacement', msg('option.axisPlacement'), {
      auto: msg('option.auto'),
      left: msg('option.left'),
      right: msg('option.right'),
      hidden: msg('query.hidden'),
    }),
    text('axisLabel', msg('option.axisLabel')),
    numeric('axisSoftMin', msg('option.softMin')),
    numeric('axisSoftMax', msg('option.softMax')),
    numeric('axisWidth', msg('option.axisWidth'), { bounds: [0, 1000] }),
    choice('scaleDistribution.type', msg('option.scale'), {
      linear: msg('option.linear'),
      log: msg('option.logarithmic'),
      symlog: msg('option.symmetricLogarithm'),
    }),
    choice('scaleDistribution.log', msg('option.base'), [[2], [10]], { when: ['scaleDistribution.type', 'log', 'symlog'] }),
    flag('axisGridShow', msg('option.gridLines'), ON),
    flag('axisCenteredZero', msg('option.zeroInCentre')),
  ),
)

const GRAPH_STYLES = section(
  msg('option.graphStyles'),
  custom(
    choice('drawStyle', msg('explore.style'), { line: msg('query.lines'), bars: msg('explore.bars'), points: msg('explore.points') }),
    choice('lineInterpolation', msg('option.interpolation'), {
      linear: msg('option.linear'),
      smooth: msg('option.smooth'),
      stepBefore: msg('option.stepBefore'),
      stepAfter: msg('option.stepAfter'),
    }),
    ...LINE,
    { ...FILL, defaultValue: 0 },
    choice('gradientMode', msg('option.gradient'), {
      none: msg('query.none'),
      opacity: msg('option.opacity'),
      hue: msg('option.hue'),
      scheme: msg('option.colourScheme'),
    }),
    choice('showPoints', msg('option.showPoints'), AUTO_ALWAYS_NEVER),
    numeric('pointSize', msg('option.pointSize'), { bounds: [0, 40] }),
    choice('stacking.mode', msg('option.stacking'), STACKING),
    text('stacking.group', msg('option.stackingGroup'), { defaultValue: 'A', when: ['stacking.mode', 'normal', 'percent'] }),
    choice('transform', msg('option.transform'), {
      '': msg('query.none'),
      'negative-Y': msg('option.belowZero'),
      constant: msg('option.constant'),
    }),
    text('fillBelowTo', msg('option.fillDownTo'), SUGGEST_FIELDS),
    CONNECT,
    HIDDEN,
    flag('hideFrom.legend', msg('option.hideInLegend')),
    flag('hideFrom.tooltip', msg('option.hideInTooltip')),
  ),
)

const THRESHOLD_STYLE = custom(
  choice('thresholdsStyle.mode', msg('option.showThresholds'), {
    off: msg('explore.off'),
    line: msg('query.lines'),
    dashed: msg('option.dashed'),
    area: msg('option.areas'),
    'line+area': msg('option.linesAndAreas'),
    'dashed+area': msg('option.dashedAndAreas'),
  }),
)
const withThresholdStyle = (part: Section): Section =>
  part.title === msg('option.thresholds') ? section(part.title, part.settings, THRESHOLD_STYLE) : part

const OVER_TIME = [
  SORTED_LEGEND,
  ...standard('palette-classic', 'fieldMinMax').map(withThresholdStyle),
  GRAPH_STYLES,
  AXIS,
  section(msg('option.tooltip'), options(TOOLTIP_MODE, choice('tooltip.sort', msg('option.tooltipOrder'), SORT_ORDERS))),
]

const bucketsAt = (path: string, mode: PlainId, value: PlainId): Setting[] =>
  under(path, [choice('mode', mode, { size: msg('option.size'), count: msg('query.count') }), text('value', value)])
export const BUCKETS = [
  ...bucketsAt('xBuckets', msg('option.timeBucketsBy'), msg('option.timeBuckets')),
  ...bucketsAt('yBuckets', msg('option.valueBucketsBy'), msg('option.valueBuckets')),
]
export const HISTOGRAM = [
  numeric('bucketCount', msg('option.bucketCount'), { defaultValue: 30, bounds: [1, 1000] }),
  numeric('bucketSize', msg('option.bucketSize')),
  numeric('bucketOffset', msg('option.bucketOffset'), { defaultValue: 0 }),
  flag('combine', msg('option.combineSeries')),
]

const HEATMAP = [
  section(
    msg('option.buckets'),
    options(
      flag('calculate', msg('option.calculateFromData')),
      ...onlyWhen(['calculate', true], under('calculation', BUCKETS)),
      unit('yAxis.unit', msg('option.unitOfAxis')),
      numeric('yAxis.decimals', msg('option.decimalsOfAxis'), { bounds: [0, 15] }),
    ),
  ),
  section(
    msg('option.colours'),
    under('options.color', [
      choice('mode', msg('option.mode'), { scheme: msg('option.colourScheme'), opacity: msg('option.opacity') }),
      ...onlyWhen(
        ['mode', undefined, 'scheme'],
        [
          choice('scheme', msg('option.colourScheme'), { Oranges: msg('option.sequential'), RdBu: msg('option.diverging') }),
          flag('reverse', msg('option.reverse')),
        ],
      ),
      colour('fill', msg('option.colour'), { defaultValue: 'dark-orange', when: ['mode', 'opacity'] }),
      numeric('min', msg('query.min')),
      numeric('max', msg('query.max')),
      choice('scale', msg('option.scale'), { linear: msg('option.linear'), exponential: msg('option.exponential') }),
      numeric('exponent', msg('option.exponent'), { defaultValue: 0.5, when: ['scale', 'exponential'] }),
    ]),
  ),
  section(
    msg('option.cells'),
    options(
      unit('cellValues.unit', msg('option.unit'), { defaultValue: 'short' }),
      numeric('cellValues.decimals', msg('option.decimals'), { bounds: [0, 15] }),
      numeric('filterValues.le', msg('option.hideUpTo')),
      numeric('filterValues.ge', msg('option.hideFrom')),
    ),
  ),
]

const states = (...more: Setting[]): Section[] => [
  section(
    msg('option.display'),
    options(SHOW_VALUE, numeric('rowHeight', msg('option.rowHeight'), { bounds: [0, 1] })),
    more,
    custom(HIDDEN),
    options(flag('legend.showLegend', msg('option.showLegend'), ON)),
  ),
  ...standard('thresholds'),
]

const matchedField = (path: string, label: PlainId): Setting =>
  text(path, label, {
    ...SUGGEST_FIELDS,
    shape: {
      read: (stored) => valueAt(stored, 'matcher.options'),
      write: (name, stored) => name && { ...objectAt(stored), matcher: { id: 'byName', options: name } },
    },
  })

export const CHARTS: Record<string, Section[]> = {
  timeseries: OVER_TIME,
  barchart: [
    section(
      msg('explore.bars'),
      options(
        text('xField', msg('option.xField'), SUGGEST_FIELDS),
        ORIENTATION,
        choice('stacking', msg('option.stacking'), STACKING),
        SHOW_VALUE,
        numeric('groupWidth', msg('option.groupWidth'), { bounds: [0, 1] }),
        numeric('barWidth', msg('option.barWidth'), { bounds: [0, 1] }),
      ),
      custom(HIDDEN),
    ),
    LEGEND,
    ...standard('palette-classic'),
  ],
  histogram: [
    section(msg('option.buckets'), options(...HISTOGRAM)),
    legendOf(),
    ...standard('palette-classic', 'min max fieldMinMax thresholds mappings links color.gradientColorTo'),
  ],
  heatmap: HEATMAP,
  'state-timeline': states(...options(flag('mergeValues', msg('option.mergeEqualValues'), ON)), ...custom(CONNECT)),
  'status-history': states(),
  trend: [section(msg('query.fields'), options(text('xField', msg('option.xField'), SUGGEST_FIELDS))), ...OVER_TIME],
  xychart: [
    section(
      msg('query.fields'),
      options(
        choice('mapping', msg('option.seriesMapping'), { auto: msg('option.auto'), manual: msg('option.manual') }),
        list(
          'series',
          msg('query.series'),
          [
            matchedField('x', msg('option.xField')),
            matchedField('y', msg('option.yField')),
            matchedField('size', msg('option.sizeField')),
            matchedField('color', msg('option.colourField')),
            text('name.fixed', msg('query.name')),
          ],
          { add: [msg('option.addSeries'), () => ({})] },
        ),
      ),
    ),
    section(
      msg('option.graphStyles'),
      custom(
        choice('show', msg('explore.style'), {
          points: msg('explore.points'),
          lines: msg('query.lines'),
          'points+lines': msg('query.both'),
        }),
        numeric('pointSize.fixed', msg('option.pointSize'), { defaultValue: 5, bounds: [0, 100] }),
        numeric('pointSize.min', msg('option.leastSize'), { defaultValue: 5, bounds: [0, 200] }),
        numeric('pointSize.max', msg('option.greatestSize'), { defaultValue: 50, bounds: [0, 200] }),
        choice('pointShape', msg('option.pointShape'), { circle: msg('option.circle'), square: msg('option.square') }),
        { ...FILL, defaultValue: 50 },
        ...onlyWhen(['show', 'lines', 'points+lines'], LINE),
        HIDDEN,
      ),
      options(choice('tooltip.mode', msg('option.tooltipMode'), { single: msg('option.oneSeries'), none: msg('query.hidden') })),
    ),
    LEGEND,
    ...standard('palette-classic'),
    AXIS,
  ],
  candlestick: [
    section(
      msg('option.candles'),
      options(
        choice('mode', msg('option.mode'), {
          'candles+volume': msg('query.both'),
          candles: msg('option.candles'),
          volume: msg('option.volume'),
        }),
        choice('candleStyle', msg('explore.style'), { candles: msg('option.candles'), ohlcbars: msg('explore.bars') }),
        choice(
          'colorStrategy',
          msg('option.colourByChange'),
          { 'open-close': msg('option.sinceOpen'), 'close-close': msg('option.sincePriorClose') },
          { wide: true },
        ),
        colour('colors.up', msg('option.rising'), { defaultValue: 'green' }),
        colour('colors.down', msg('option.falling'), { defaultValue: 'red' }),
        ...Object.entries({
          open: msg('option.openField'),
          high: msg('option.highField'),
          low: msg('option.lowField'),
          close: msg('option.closeField'),
          volume: msg('option.volumeField'),
        }).map(([name, label]) => text(`fields.${name}`, label, SUGGEST_FIELDS)),
        flag('includeAllFields', msg('option.drawOtherFields')),
      ),
    ),
    legendOf(),
    ...standard('palette-classic'),
    AXIS,
  ],
}
