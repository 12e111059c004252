// Options of the single-value panel types.
import { choice, flag, labelledOptions, multiSelect, numeric, onlyWhen, text, under, type Setting } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { unsupported, type Declaration, type Section } from './declaration'
import { LEGEND_VALUES, legendOf, legendOrder, TOOLTIP } from './legends'
import {
  CALCULATIONS,
  custom,
  HIDE_FROM,
  ON,
  options,
  ORIENTATION,
  section,
  SORT_ORDERS,
  standard,
  SUGGEST_FIELDS,
  VALUE_SIZE,
} from './standard'

const VALUES = section(
  msg('option.valueOptions'),
  under('options.reduceOptions', [
    flag('values', msg('option.showEveryRow'), { help: msg('optionHelp.showEveryRow') }),
    choice('calcs.0', msg('option.calculation'), CALCULATIONS, { when: ['values', undefined, false], help: msg('optionHelp.calculation') }),
    numeric('limit', msg('query.limit'), { bounds: [1, 5000], when: ['values', true], help: msg('optionHelp.limit') }),
    text('fields', msg('query.fields'), { ...SUGGEST_FIELDS, example: '/.*/', help: msg('optionHelp.fields') }),
  ]),
)

const valuePanel = (...own: Setting[]): Section[] => [
  VALUES,
  section(
    msg('option.display'),
    options(
      ORIENTATION,
      ...own,
      numeric('text.titleSize', msg('option.sizeOfNames'), { bounds: [1, 200], help: msg('optionHelp.fittedSize') }),
      VALUE_SIZE,
    ),
  ),
  ...standard('thresholds'),
]

const TEXT_MODE = choice(
  'textMode',
  msg('query.text'),
  {
    auto: msg('option.auto'),
    value: msg('query.value'),
    value_and_name: msg('option.valueAndName'),
    name: msg('query.name'),
    none: msg('query.none'),
  },
  { help: msg('optionHelp.textMode') },
)
const sizing = (width: number, height: number, ...more: Setting[]): Setting[] => [
  choice(
    'sizing',
    msg('option.barSize'),
    { auto: msg('option.auto'), manual: msg('option.manual') },
    { notInImages: true, help: msg('optionHelp.sizing') },
  ),
  ...onlyWhen(
    ['sizing', 'manual'],
    [
      numeric('minVizWidth', msg('option.minWidth'), {
        notInImages: true,
        defaultValue: width,
        bounds: [0, 600],
        help: msg('optionHelp.minVizWidth'),
      }),
      numeric('minVizHeight', msg('option.minHeight'), {
        notInImages: true,
        defaultValue: height,
        bounds: [0, 600],
        help: msg('optionHelp.minVizWidth'),
      }),
      ...more,
    ],
  ),
]

export const BAR_MODES = { gradient: msg('option.gradient'), basic: msg('option.solid'), lcd: msg('option.segments') }

const GAUGE = [
  choice('shape', msg('option.shape'), { gauge: msg('option.arc'), circle: msg('option.circle') }, { help: msg('optionHelp.shape') }),
  numeric('barWidthFactor', msg('option.barThickness'), { defaultValue: 0.5, bounds: [0.1, 1], step: 0.01, help: msg('optionHelp.share') }),
  numeric('segmentCount', msg('option.segments'), { defaultValue: 1, bounds: [1, 100], step: 1, help: msg('optionHelp.segmentCount') }),
  numeric('segmentSpacing', msg('option.segmentSpacing'), { defaultValue: 0.3, bounds: [0, 1], step: 0.01, help: msg('optionHelp.share') }),
  choice(
    'barShape',
    msg('option.barEnds'),
    { flat: msg('option.flat'), rounded: msg('option.rounded') },
    { when: ['segmentCount', undefined, 1], help: msg('optionHelp.barShape') },
  ),
  choice(
    'endpointMarker',
    msg('option.endMarker'),
    { point: msg('option.point'), glow: msg('option.glow'), none: msg('query.none') },
    { when: ['barShape', 'rounded'], help: msg('optionHelp.endpointMarker') },
  ),
  TEXT_MODE,
  numeric('neutral', msg('option.neutral'), { help: msg('optionHelp.neutral') }),
  flag('sparkline', msg('option.sparkline'), { impliedBy: 'shape', help: msg('optionHelp.sparkline') }),
  flag('showThresholdLabels', msg('option.thresholdLabels'), { help: msg('optionHelp.showThresholdLabels') }),
  flag('showThresholdMarkers', msg('option.thresholdMarkers'), { ...ON, help: msg('optionHelp.showThresholdMarkers') }),
  flag('effects.gradient', msg('option.gradient'), { impliedBy: 'shape', help: msg('optionHelp.effectsGradient') }),
  flag('effects.barGlow', msg('option.barGlow'), { help: msg('optionHelp.effectsBarGlow') }),
  flag('effects.centerGlow', msg('option.centreGlow'), { help: msg('optionHelp.effectsBarGlow') }),
  ...sizing(75, 75),
]

export const VALUE_PANELS: Record<string, Declaration> = {
  stat: valuePanel(
    TEXT_MODE,
    flag('wideLayout', msg('option.wideLayout'), { notInImages: true, ...ON, help: msg('optionHelp.wideLayout') }),
    choice(
      'colorMode',
      msg('option.colourMode'),
      {
        value: msg('query.value'),
        background: msg('option.background'),
        background_solid: msg('option.solidBackground'),
        none: msg('query.none'),
      },
      { help: msg('optionHelp.colorMode') },
    ),
    choice(
      'graphMode',
      msg('option.graph'),
      { area: msg('option.sparkline'), none: msg('query.none') },
      { unsupportedValues: 'line', help: msg('optionHelp.sparkline') },
    ),
    choice(
      'justifyMode',
      msg('option.alignment'),
      { auto: msg('option.auto'), center: msg('option.centre') },
      { notInImages: true, help: msg('optionHelp.alignValue') },
    ),
    flag('showPercentChange', msg('option.showChangeIn'), { help: msg('optionHelp.showPercentChange') }),
    ...onlyWhen(
      ['showPercentChange', true],
      [
        choice(
          'percentChangeColorMode',
          msg('option.changeColour'),
          { standard: msg('option.riseIsGreen'), inverted: msg('option.riseIsRed'), same_as_value: msg('option.sameAsValue') },
          { help: msg('optionHelp.percentChangeColorMode') },
        ),
        numeric('text.percentSize', msg('option.changeSize'), { bounds: [1, 200], help: msg('optionHelp.fittedSize') }),
      ],
    ),
  ),
  gauge: [...valuePanel(...GAUGE), unsupported('text.', 'percentSize')],
  bargauge: [
    ...valuePanel(
      choice('displayMode', msg('explore.style'), BAR_MODES, { help: msg('optionHelp.barStyle') }),
      choice(
        'valueMode',
        msg('query.value'),
        { color: msg('option.colouredText'), text: msg('query.text'), hidden: msg('query.hidden') },
        { help: msg('optionHelp.valueMode') },
      ),
      choice(
        'namePlacement',
        msg('query.name'),
        { auto: msg('option.auto'), top: msg('option.top'), left: msg('option.left'), hidden: msg('query.hidden') },
        { help: msg('optionHelp.namePlacement') },
      ),
      flag('showUnfilled', msg('option.showUnfilledArea'), { ...ON, help: msg('optionHelp.showUnfilled') }),
      ...sizing(
        8,
        16,
        numeric('maxVizHeight', msg('option.maxHeight'), {
          notInImages: true,
          defaultValue: 300,
          bounds: [1, 2000],
          help: msg('optionHelp.maxVizHeight'),
        }),
      ),
    ),
    ...legendOf(LEGEND_VALUES, false),
    unsupported('text.', 'percentSize'),
  ],
  piechart: [
    VALUES,
    section(
      msg('option.display'),
      options(
        choice(
          'pieType',
          msg('explore.style'),
          { pie: msg('option.pie'), donut: msg('option.donut') },
          { help: msg('optionHelp.pieType') },
        ),
        choice('sort', msg('query.order'), SORT_ORDERS, { defaultValue: 'desc', help: msg('optionHelp.sort') }),
        multiSelect('displayLabels', msg('query.labels'), {
          options: labelledOptions({ name: msg('query.name'), value: msg('query.value'), percent: msg('option.percentage') }),
          help: msg('optionHelp.displayLabels'),
        }),
      ),
      custom(...HIDE_FROM),
    ),
    ...legendOf([
      multiSelect('values', msg('option.legendValues'), {
        options: labelledOptions({ value: msg('query.value'), percent: msg('option.percentage') }),
        help: msg('optionHelp.calcs'),
      }),
      ...legendOrder([]),
    ]),
    ...standard('palette-classic'),
    TOOLTIP,
    unsupported('', 'legend.calcs orientation=auto text.percentSize text.titleSize text.valueSize'),
  ],
}
