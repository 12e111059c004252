// Options shared by many panel types. Only options that shared/panels reads are listed; tests/web/dashboards/paneloptions.test.mjs checks each one.
import { COMPARISON_PERIODS } from '../../../dashboards/time/comparison'
import {
  choice,
  code,
  colour,
  flag,
  list,
  numeric,
  template,
  text,
  under,
  unit,
  verbatim,
  labelledOptions,
  type Setting,
} from '../../../queries/form/setting'
import { RESOLUTION } from '../../../queries/resolution'
import { msg, type PlainId } from '../../../ui/i18n'
import { objectAt, textAt, valueAt } from '../../json'
import type { Section } from './declaration'
import { MAPPINGS } from './mappings'

export const DEFAULTS = 'fieldConfig.defaults'
export const section = (title: PlainId, ...settings: Setting[][]): Section => ({ title, settings: settings.flat() })
export const options = (...settings: Setting[]): Setting[] => under('options', settings)
export const custom = (...settings: Setting[]): Setting[] => under(`${DEFAULTS}.custom`, settings)

/** For options that need a pointer, or belong to a panel that images leave out. */
export const notInImages = (settings: Setting[]): Setting[] => settings.map((setting) => ({ ...setting, notInImages: true }))

export const ON = { defaultValue: true }
export const SUGGEST_FIELDS = { topic: 'fields' }
export const queryFilter = (path: string): Setting =>
  text(path, msg('option.onlyForQueries'), {
    topic: 'queries',
    shape: { read: (filter) => valueAt(filter, 'options'), write: (queries) => queries && { id: 'byRefId', options: queries } },
  })
export const AUTO_ALWAYS_NEVER = { auto: msg('option.auto'), always: msg('option.always'), never: msg('option.never') }
export const SORT_ORDERS = { none: msg('query.none'), asc: msg('query.ascending'), desc: msg('query.descending') }

export const CALCULATIONS = [
  ...labelledOptions({
    lastNotNull: msg('option.lastValue'),
    last: msg('option.last'),
    firstNotNull: msg('option.firstValue'),
    first: msg('option.first'),
    min: msg('query.min'),
    max: msg('query.max'),
    mean: msg('option.mean'),
    median: msg('option.median'),
    sum: msg('option.total'),
    count: msg('query.count'),
    range: msg('query.range'),
    delta: msg('option.increase'),
    diff: msg('option.difference'),
    diffperc: msg('option.differenceInPercent'),
    stdDev: msg('option.standardDeviation'),
    variance: msg('option.variance'),
    changeCount: msg('option.changes'),
    distinctCount: msg('option.distinctValues'),
    allIsZero: msg('option.allZero'),
    allIsNull: msg('option.allNull'),
    allValues: msg('option.allValues'),
    uniqueValues: msg('option.uniqueValues'),
  }),
  ...verbatim('p50 p90 p95 p99'),
]

const links = (label: PlainId, topic: string, example: string): Setting =>
  list(
    'links',
    label,
    [
      template('title', msg('explore.title'), { topic }),
      template('url', msg('option.url'), { topic, example, wide: true }),
      flag('targetBlank', msg('option.openInNew')),
    ],
    { add: [msg('option.addLink'), () => ({ title: '', url: '' })], help: msg('optionHelp.links'), notInImages: true },
  )

export const PANEL = section(msg('option.panel'), [
  text('title', msg('explore.title'), { wide: true, help: msg('optionHelp.title') }),
  code('description', msg('option.description'), { help: msg('optionHelp.description') }),
  flag('transparent', msg('option.transparentBackground'), { help: msg('optionHelp.transparent') }),
])
export const PANEL_LINKS = section(msg('option.panelLinks'), [links(msg('option.links'), 'panelLink', '/d/hosts')])
export const REPEAT = section(msg('option.repeat'), [
  choice('repeat', msg('option.repeatByVariable'), [['', msg('query.none')]], {
    topic: 'variables',
    wide: true,
    help: msg('optionHelp.repeat'),
  }),
  choice(
    'repeatDirection',
    msg('option.direction'),
    { h: msg('option.horizontal'), v: msg('option.vertical') },
    { help: msg('optionHelp.repeatDirection') },
  ),
  numeric('maxPerRow', msg('option.maxPerRow'), {
    defaultValue: 4,
    bounds: [1, 24],
    when: ['repeatDirection', undefined, 'h'],
    help: msg('optionHelp.maxPerRow'),
  }),
])

export const QUERY_OPTIONS = [
  ...RESOLUTION,
  text('timeFrom', msg('option.relativeTime'), { example: '24h' }),
  text('timeShift', msg('option.timeShift'), { example: '1w' }),
  choice('timeCompare', msg('time.compare'), { '': msg('time.compareNone'), ...COMPARISON_PERIODS }),
  flag('hideTimeOverride', msg('option.hideTimeInfo')),
]

const COLOUR_MODES = [
  ...labelledOptions({
    'palette-classic': msg('option.palette'),
    'palette-classic-by-name': msg('option.paletteBySeries'),
    'palette-colorblind': msg('option.paletteForColour'),
    thresholds: msg('option.fromThresholds'),
    fixed: msg('option.singleColour'),
    shades: msg('option.shadesOfColour'),
    gradient: msg('option.gradient'),
    'continuous-GrYlRd': msg('option.greenYellowRed'),
    'continuous-RdYlGr': msg('option.redYellowGreen'),
    'continuous-BlYlRd': msg('option.blueYellowRed'),
    'continuous-blues': msg('option.blues'),
    'continuous-reds': msg('option.reds'),
    'continuous-greens': msg('option.greens'),
    'continuous-viridis': msg('option.viridis'),
    'continuous-magma': msg('option.magma'),
  }),
]

const STEPS = list(
  'thresholds',
  msg('option.thresholdSteps'),
  [
    colour('color', msg('option.colour')),
    numeric('value', msg('option.from'), { hint: msg('option.base'), shape: { read: (value) => value, write: (value) => value ?? null } }),
  ],
  {
    defaultValue: [
      { color: 'green', value: null },
      { color: 'red', value: 80 },
    ],
    order: { by: 'value' },
    // Grafana's schema requires the mode.
    shape: {
      read: (stored) => valueAt(stored, 'steps'),
      write: (steps, stored) => steps && { mode: 'absolute', ...objectAt(stored), steps },
    },
    add: [
      msg('option.addThreshold'),
      (steps) => ({
        color: 'orange',
        value: steps.length > 0 ? Math.max(...steps.map((step) => Number(textAt(step, 'value')) || 0)) + 10 : null,
      }),
    ],
    help: msg('optionHelp.thresholds'),
  },
)

/** The standard field options, except those whose paths are in `without`. */
export function standard(colourMode: 'palette-classic' | 'thresholds', without = ''): Section[] {
  const part = (title: PlainId, ...settings: Setting[]): Section =>
    section(
      title,
      under(
        DEFAULTS,
        settings.filter(({ path }) => !without.split(' ').some((excluded) => `${path}.`.startsWith(`${excluded}.`))),
      ),
    )
  return [
    part(
      msg('option.standardOptions'),
      unit('unit', msg('option.unit'), { help: msg('optionHelp.unit') }),
      numeric('min', msg('query.min'), { help: msg('optionHelp.min') }),
      numeric('max', msg('query.max'), { help: msg('optionHelp.max') }),
      numeric('decimals', msg('option.decimals'), { bounds: [0, 15], help: msg('optionHelp.decimals') }),
      text('noValue', msg('option.noValue'), { help: msg('optionHelp.noValue') }),
      text('displayName', msg('option.displayName'), {
        example: '${__field.labels.host}',
        wide: true,
        help: msg('optionHelp.displayName'),
      }),
      flag('fieldMinMax', msg('option.minAndMax'), { help: msg('help.fieldMinMax') }),
      choice('color.mode', msg('option.colourScheme'), COLOUR_MODES, {
        defaultValue: colourMode,
        wide: true,
        help: msg('optionHelp.colourScheme'),
      }),
      colour('color.fixedColor', msg('option.colour'), {
        when: ['color.mode', 'fixed', 'shades', 'gradient'],
        help: msg('optionHelp.colorFixedColor'),
      }),
      colour('color.gradientColorTo', msg('option.colourOfLeast'), {
        defaultValue: 'super-light-blue',
        when: ['color.mode', 'gradient'],
        help: msg('optionHelp.colorGradientColorTo'),
      }),
    ),
    part(
      msg('option.thresholds'),
      STEPS,
      choice(
        'thresholds.mode',
        msg('option.thresholdsMode'),
        { absolute: msg('option.absolute'), percentage: msg('option.percentage') },
        { shape: { read: (mode) => mode, write: (mode) => mode ?? 'absolute' }, help: msg('optionHelp.thresholdsMode') },
      ),
    ),
    part(msg('option.valueMappings'), MAPPINGS),
    part(msg('option.dataLinks'), links(msg('option.dataLinks'), 'dataLink', '/d/host?var-host=${__field.labels.host}')),
  ]
}

export const VALUE_SIZE = numeric('text.valueSize', msg('option.sizeOfValues'), { bounds: [1, 200], help: msg('optionHelp.fittedSize') })
export const HIDDEN = flag('hideFrom.viz', msg('option.hideInDrawing'), { help: msg('optionHelp.hideFromViz') })
export const HIDE_FROM = [
  HIDDEN,
  flag('hideFrom.legend', msg('option.hideInLegend'), { help: msg('optionHelp.hideFromViz') }),
  flag('hideFrom.tooltip', msg('option.hideInTooltip'), { notInImages: true, help: msg('optionHelp.hideFromViz') }),
]
export const ORIENTATION = choice(
  'orientation',
  msg('option.orientation'),
  { auto: msg('option.auto'), horizontal: msg('option.horizontal'), vertical: msg('option.vertical') },
  { help: msg('optionHelp.orientation') },
)
