// Options of the panel types that have axes.
import {
  choice,
  colour,
  flag,
  gap,
  list,
  numeric,
  onlyWhen,
  text,
  under,
  unit,
  verbatim,
  type Setting,
} from '../../../queries/form/setting'
import { msg, type PlainId } from '../../../ui/i18n'
import { listAt, objectAt, textAt, valueAt } from '../../json'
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
  standard,
  TOOLTIP,
  VALUE_SIZE,
  type Section,
} from './standard'

const STACKING = { none: msg('explore.off'), normal: msg('explore.stacked'), percent: msg('option.percentage') }
const LINE_WIDTH = numeric('lineWidth', msg('option.lineWidth'), { defaultValue: 1, bounds: [0, 20], step: 1 })
const LINE = [
  LINE_WIDTH,
  choice('lineStyle.fill', msg('option.lineStyle'), { solid: msg('option.solid'), dash: msg('option.dashed'), dot: msg('option.dotted') }),
  choice('lineStyle.dash', msg('option.dashPattern'), [['', msg('option.auto')], ...verbatim('10,10 10,20 20,10 5,10 0,10 0,20')], {
    when: ['lineStyle.fill', 'dash', 'dot'],
    shape: { read: (dash) => dash && listAt(dash).join(), write: (shown) => (shown ? textAt(shown).split(',').map(Number) : undefined) },
  }),
]
const FILL = numeric('fillOpacity', msg('option.fillOpacity'), { bounds: [0, 100], step: 1 })
const GRADIENT = choice('gradientMode', msg('option.gradient'), {
  none: msg('query.none'),
  opacity: msg('option.opacity'),
  hue: msg('option.hue'),
  scheme: msg('option.colourScheme'),
})
const HIDE_FROM = [HIDDEN, flag('hideFrom.legend', msg('option.hideInLegend')), flag('hideFrom.tooltip', msg('option.hideInTooltip'))]
const SHOW_VALUE = choice('showValue', msg('option.showValues'), AUTO_ALWAYS_NEVER)
const HOUR_MS = 3_600_000
const CONNECT = gap('spanNulls', msg('option.connectNullValues'), {
  options: [
    [false, msg('option.never')],
    [true, msg('option.always')],
    [HOUR_MS, msg('alerting.threshold')],
  ],
  help: msg('help.spanNulls'),
})
const DISCONNECT = gap('insertNulls', msg('option.disconnect'), {
  options: [
    [false, msg('option.never')],
    [HOUR_MS, msg('alerting.threshold')],
  ],
  help: msg('help.insertNulls'),
})
const share = (path: string, label: PlainId, usual: number): Setting =>
  numeric(path, label, { bounds: [0, 1], step: 0.01, example: String(usual) })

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
    numeric('axisSoftMin', msg('option.softMin'), { help: msg('help.softLimit') }),
    numeric('axisSoftMax', msg('option.softMax'), { help: msg('help.softLimit') }),
    numeric('axisWidth', msg('option.axisWidth'), { bounds: [0, 1000] }),
    choice('scaleDistribution.type', msg('option.scale'), {
      linear: msg('option.linear'),
      log: msg('option.logarithmic'),
      symlog: msg('option.symmetricLogarithm'),
    }),
    choice('scaleDistribution.log', msg('option.base'), [[2], [10]], { when: ['scaleDistribution.type', 'log', 'symlog'] }),
    numeric('scaleDistribution.linearThreshold', msg('option.linearThreshold'), { when: ['scaleDistribution.type', 'symlog'] }),
    flag('axisGridShow', msg('option.gridLines'), ON),
    flag('axisCenteredZero', msg('option.zeroInCentre')),
  ),
)

const STYLED_AXIS = section(
  AXIS.title,
  AXIS.settings,
  custom(
    flag('axisBorderShow', msg('option.axisBorder')),
    choice('axisColorMode', msg('option.axisColour'), { text: msg('query.text'), series: msg('query.series') }),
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
    ...onlyWhen(
      ['drawStyle', 'bars'],
      [
        choice(
          'barAlignment',
          msg('option.barAlignment'),
          [
            [-1, msg('option.before')],
            [0, msg('option.centre')],
            [1, msg('option.after')],
          ],
          { defaultValue: 0, help: msg('help.barAlignment') },
        ),
        share('barWidthFactor', msg('option.barWidth'), 0.6),
      ],
    ),
    ...LINE,
    { ...FILL, defaultValue: 0 },
    GRADIENT,
    choice('showPoints', msg('option.showPoints'), AUTO_ALWAYS_NEVER),
    numeric('pointSize', msg('option.pointSize'), { bounds: [0, 40], step: 1, example: '5' }),
    choice('stacking.mode', msg('option.stacking'), STACKING),
    text('stacking.group', msg('option.stackingGroup'), { defaultValue: 'A', when: ['stacking.mode', 'normal', 'percent'] }),
    choice('transform', msg('option.transform'), {
      '': msg('query.none'),
      'negative-Y': msg('option.belowZero'),
      constant: msg('option.constant'),
    }),
    text('fillBelowTo', msg('option.fillDownTo'), SUGGEST_FIELDS),
    CONNECT,
    DISCONNECT,
    ...HIDE_FROM,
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

const OVER_TIME = [LEGEND, ...standard('palette-classic', 'fieldMinMax').map(withThresholdStyle), GRAPH_STYLES, STYLED_AXIS, TOOLTIP]
const overTimeWithout = (path: string): Section[] =>
  OVER_TIME.map(({ title, settings }) =>
    section(
      title,
      settings.filter((one) => !one.path.endsWith(path)),
    ),
  )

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
      ...onlyWhen(
        ['calculate', true],
        under('calculation', [
          ...BUCKETS,
          choice('yBuckets.scale.type', msg('option.bucketScale'), { linear: msg('option.linear'), log: msg('option.logarithmic') }),
          choice('yBuckets.scale.log', msg('option.base'), [[2], [10]], { when: ['yBuckets.scale.type', 'log'] }),
        ]),
      ),
      numeric('yAxis.min', msg('option.axisMin')),
      numeric('yAxis.max', msg('option.axisMax')),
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
          choice('scheme', msg('option.colourScheme'), [
            ['Oranges', msg('option.sequential')],
            ['RdBu', msg('option.diverging')],
            ['RdYlGn', msg('option.greenYellowRed')],
            ['Spectral'],
          ]),
          flag('reverse', msg('option.reverse')),
        ],
      ),
      colour('fill', msg('option.colour'), { defaultValue: 'dark-orange', when: ['mode', 'opacity'] }),
      numeric('steps', msg('option.colourSteps'), { defaultValue: 64, bounds: [2, 256], step: 1 }),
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
      numeric('cellGap', msg('option.cellGap'), { bounds: [0, 25], step: 1, example: '1' }),
      colour('exemplars.color', msg('option.exemplarColour')),
      flag('legend.show', msg('option.showLegend'), ON),
    ),
  ),
]

const states = (...more: Setting[]): Section[] => [
  section(
    msg('option.display'),
    options(SHOW_VALUE, share('rowHeight', msg('option.rowHeight'), 0.85)),
    more,
    custom(HIDDEN),
    legendOf().settings.slice(0, 2),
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
        numeric('xTickLabelRotation', msg('option.labelRotation'), {
          defaultValue: 0,
          bounds: [-90, 90],
          step: 15,
          help: msg('help.labelRotation'),
        }),
        numeric('xTickLabelMaxLength', msg('option.labelLength'), { bounds: [0, 1000] }),
        VALUE_SIZE,
        numeric('xTickLabelSpacing', msg('option.labelSpacing'), {
          defaultValue: 0,
          bounds: [-1000, 1000],
          help: msg('help.labelSpacing'),
        }),
        share('groupWidth', msg('option.groupWidth'), 0.7),
        share('barWidth', msg('option.barWidth'), 0.97),
        numeric('barRadius', msg('option.radius'), { bounds: [0, 0.5], step: 0.05 }),
        text('colorByField', msg('option.colourField'), { ...SUGGEST_FIELDS, help: msg('help.colorByField') }),
        flag('fullHighlight', msg('option.fullHighlight')),
      ),
      custom(
        { ...LINE_WIDTH, bounds: [0, 10] },
        { ...FILL, defaultValue: 80 },
        GRADIENT,
        choice('transform', msg('option.transform'), { '': msg('query.none'), 'negative-Y': msg('option.belowZero') }),
        ...HIDE_FROM,
      ),
    ),
    LEGEND,
    ...standard('palette-classic').map(withThresholdStyle),
    STYLED_AXIS,
    TOOLTIP,
  ],
  histogram: [
    section(msg('option.buckets'), options(...HISTOGRAM), custom(choice('stacking.mode', msg('option.stacking'), STACKING))),
    legendOf(),
    TOOLTIP,
    ...standard('palette-classic', 'min max fieldMinMax thresholds mappings links color.gradientColorTo'),
  ],
  heatmap: HEATMAP,
  'state-timeline': states(
    ...options(flag('mergeValues', msg('option.mergeEqualValues'), ON)),
    ...custom(flag('spanNulls', msg('option.connectNullValues')), DISCONNECT),
  ),
  'status-history': states(),
  trend: [section(msg('query.fields'), options(text('xField', msg('option.xField'), SUGGEST_FIELDS))), ...overTimeWithout(DISCONNECT.path)],
  xychart: [
    section(
      msg('query.fields'),
      options(
        choice('mapping', msg('option.seriesMapping'), { auto: msg('option.auto'), manual: msg('option.manual') }),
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
        ...HIDE_FROM,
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
        choice('tooltip.mode', msg('option.tooltipMode'), { multi: msg('option.allSeries'), none: msg('query.hidden') }),
        flag('includeAllFields', msg('option.drawOtherFields')),
      ),
    ),
    ...overTimeWithout('tooltip.mode'),
  ],
}
