// Options of the single-value panel types and the table.
import { choice, flag, numeric, onlyWhen, multiSelect, text, under, labelledOptions, type Setting } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import {
  CALCULATIONS,
  custom,
  HIDDEN,
  legendOf,
  SUGGEST_FIELDS,
  ON,
  options,
  ORIENTATION,
  section,
  SORT_ORDERS,
  standard,
  type Section,
} from './standard'

const VALUES = section(
  msg('option.valueOptions'),
  under('options.reduceOptions', [
    flag('values', msg('option.showEveryRow')),
    choice('calcs.0', msg('option.calculation'), CALCULATIONS, { when: ['values', undefined, false] }),
    numeric('limit', msg('query.limit'), { bounds: [1, 5000], when: ['values', true] }),
    text('fields', msg('query.fields'), { ...SUGGEST_FIELDS, example: '/.*/' }),
  ]),
)

const valuePanel = (...own: Setting[]): Section[] => [
  VALUES,
  section(msg('option.display'), options(ORIENTATION, ...own)),
  ...standard('thresholds'),
]

const VALUE_SIZE = numeric('text.valueSize', msg('option.sizeOfValues'), { bounds: [1, 200] })
const BAR_MODES = { gradient: msg('option.gradient'), basic: msg('option.solid'), lcd: msg('option.segments') }

const TABLE = [
  section(
    msg('query.table'),
    options(
      flag('showHeader', msg('option.showHeader'), ON),
      flag('footer.enablePagination', msg('option.pages')),
      choice('cellHeight', msg('option.rowHeight'), {
        '': msg('option.auto'),
        sm: msg('option.small'),
        md: msg('option.medium'),
        lg: msg('option.large'),
      }),
      numeric('frameIndex', msg('option.frame'), { defaultValue: 0, bounds: [0, 10_000] }),
      text('sortBy.0.displayName', msg('query.orderBy'), SUGGEST_FIELDS),
      flag('sortBy.0.desc', msg('query.descending')),
      flag('footer.show', msg('option.showFooter')),
      ...onlyWhen(
        ['footer.show', true],
        [
          choice('footer.reducer.0', msg('option.calculation'), CALCULATIONS, { defaultValue: 'sum' }),
          multiSelect('footer.fields', msg('query.fields'), SUGGEST_FIELDS),
        ],
      ),
    ),
  ),
  section(
    msg('option.cells'),
    custom(
      choice('cellOptions.type', msg('option.cellType'), {
        auto: msg('option.auto'),
        'color-text': msg('option.colouredText'),
        'color-background': msg('option.colouredBackground'),
        gauge: msg('panelType.gauge'),
        sparkline: msg('option.sparkline'),
        'json-view': msg('option.asJson'),
        image: msg('option.image'),
      }),
      choice('cellOptions.mode', msg('option.gaugeStyle'), BAR_MODES, { when: ['cellOptions.type', 'gauge'] }),
      flag('cellOptions.applyToRow', msg('option.colourWholeRow'), { when: ['cellOptions.type', 'color-background'] }),
      choice('align', msg('option.alignment'), {
        auto: msg('option.auto'),
        left: msg('option.left'),
        center: msg('option.centre'),
        right: msg('option.right'),
      }),
      numeric('width', msg('option.columnWidth'), { bounds: [0, 5000] }),
      numeric('minWidth', msg('option.leastColumnWidth'), { bounds: [0, 5000] }),
      flag('filterable', msg('option.columnFilter')),
      flag('wrapText', msg('table.wrapText')),
      flag('hidden', msg('option.hideInTable')),
    ),
  ),
  ...standard('thresholds'),
]

export const VALUE_PANELS: Record<string, Section[]> = {
  stat: valuePanel(
    choice('textMode', msg('query.text'), {
      auto: msg('option.auto'),
      value: msg('query.value'),
      value_and_name: msg('option.valueAndName'),
      name: msg('query.name'),
      none: msg('query.none'),
    }),
    choice('colorMode', msg('option.colourMode'), {
      value: msg('query.value'),
      background: msg('option.background'),
      background_solid: msg('option.solidBackground'),
      none: msg('query.none'),
    }),
    choice('graphMode', msg('option.graph'), { area: msg('option.sparkline'), none: msg('query.none') }),
    choice('justifyMode', msg('option.alignment'), { auto: msg('option.auto'), center: msg('option.centre') }),
    flag('showPercentChange', msg('option.showChangeIn')),
    numeric('text.titleSize', msg('option.sizeOfNames'), { bounds: [1, 200] }),
    VALUE_SIZE,
  ),
  gauge: valuePanel(
    flag('showThresholdLabels', msg('option.thresholdLabels')),
    flag('showThresholdMarkers', msg('option.thresholdMarkers'), ON),
    VALUE_SIZE,
  ),
  bargauge: valuePanel(
    choice('displayMode', msg('explore.style'), BAR_MODES),
    choice('valueMode', msg('query.value'), { color: msg('option.colouredText'), text: msg('query.text'), hidden: msg('query.hidden') }),
    choice('namePlacement', msg('query.name'), { auto: msg('option.auto'), hidden: msg('query.hidden') }),
    flag('showUnfilled', msg('option.showUnfilledArea'), ON),
  ),
  table: TABLE,
  piechart: [
    VALUES,
    section(
      msg('option.display'),
      options(
        choice('pieType', msg('explore.style'), { pie: msg('option.pie'), donut: msg('option.donut') }),
        choice('sort', msg('query.order'), SORT_ORDERS, { defaultValue: 'desc' }),
        multiSelect('displayLabels', msg('query.labels'), {
          options: labelledOptions({ name: msg('query.name'), value: msg('query.value'), percent: msg('option.percentage') }),
        }),
      ),
      custom(HIDDEN),
    ),
    legendOf(
      multiSelect('values', msg('option.legendValues'), {
        options: labelledOptions({ value: msg('query.value'), percent: msg('option.percentage') }),
      }),
    ),
    ...standard('palette-classic'),
  ],
}
