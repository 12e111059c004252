// Options of the single-value panel types and the table.
import { choice, flag, numeric, onlyWhen, multiSelect, text, under, labelledOptions, type Setting } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import {
  CALCULATIONS,
  custom,
  HIDDEN,
  legendOf,
  legendOrder,
  SUGGEST_FIELDS,
  ON,
  options,
  ORIENTATION,
  section,
  SORT_ORDERS,
  standard,
  TOOLTIP,
  VALUE_SIZE,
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
  section(
    msg('option.display'),
    options(ORIENTATION, ...own, numeric('text.titleSize', msg('option.sizeOfNames'), { bounds: [1, 200] }), VALUE_SIZE),
  ),
  ...standard('thresholds'),
]

const BAR_MODES = { gradient: msg('option.gradient'), basic: msg('option.solid'), lcd: msg('option.segments') }

const TABLE = [
  section(
    msg('query.table'),
    options(
      flag('showHeader', msg('option.showHeader'), ON),
      flag('enablePagination', msg('option.pages'), { older: 'footer.enablePagination' }),
      choice('cellHeight', msg('option.rowHeight'), {
        '': msg('option.auto'),
        sm: msg('option.small'),
        md: msg('option.medium'),
        lg: msg('option.large'),
      }),
      numeric('frameIndex', msg('option.frame'), { defaultValue: 0, bounds: [0, 10_000] }),
      text('sortBy.0.displayName', msg('query.orderBy'), SUGGEST_FIELDS),
      flag('sortBy.0.desc', msg('query.descending')),
      // Only for tables that have Grafana 11's footer.
      flag('footer.show', msg('option.showFooter'), { when: ['footer.show', false, true] }),
      ...onlyWhen(
        ['footer.show', true],
        [
          choice('footer.reducer.0', msg('option.calculation'), CALCULATIONS, { defaultValue: 'sum' }),
          multiSelect('footer.fields', msg('query.fields'), SUGGEST_FIELDS),
        ],
      ),
    ),
    custom(
      multiSelect('footer.reducers', msg('option.footerCalculations'), {
        options: CALCULATIONS,
        isProperty: true,
        help: msg('help.footer'),
      }),
    ),
  ),
  section(
    msg('option.cells'),
    custom(
      choice(
        'cellOptions.type',
        msg('option.cellType'),
        {
          auto: msg('option.auto'),
          'color-text': msg('option.colouredText'),
          'color-background': msg('option.colouredBackground'),
          gauge: msg('panelType.gauge'),
          sparkline: msg('option.sparkline'),
          pill: msg('option.pills'),
          'json-view': msg('option.asJson'),
          image: msg('option.image'),
        },
        { older: 'displayMode' },
      ),
      choice('cellOptions.mode', msg('option.gaugeStyle'), BAR_MODES, { when: ['cellOptions.type', 'gauge'] }),
      flag('cellOptions.applyToRow', msg('option.colourWholeRow'), { when: ['cellOptions.type', 'color-background'] }),
      flag('cellOptions.hideValue', msg('option.hideValue'), { when: ['cellOptions.type', 'sparkline'] }),
      choice('align', msg('option.alignment'), {
        auto: msg('option.auto'),
        left: msg('option.left'),
        center: msg('option.centre'),
        right: msg('option.right'),
      }),
      numeric('width', msg('option.columnWidth'), { bounds: [0, 5000] }),
      numeric('minWidth', msg('option.leastColumnWidth'), { bounds: [0, 5000] }),
      flag('filterable', msg('option.columnFilter')),
      flag('wrapText', msg('table.wrapText'), { older: 'cellOptions.wrapText' }),
      flag('wrapHeaderText', msg('option.wrapHeader')),
      flag('inspect', msg('table.inspect'), { help: msg('help.inspect') }),
      flag('hideFrom.viz', msg('option.hideInTable'), { older: 'hidden', isProperty: true }),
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
  ),
  gauge: valuePanel(
    flag('showThresholdLabels', msg('option.thresholdLabels')),
    flag('showThresholdMarkers', msg('option.thresholdMarkers'), ON),
  ),
  bargauge: valuePanel(
    choice('displayMode', msg('explore.style'), BAR_MODES),
    choice('valueMode', msg('query.value'), { color: msg('option.colouredText'), text: msg('query.text'), hidden: msg('query.hidden') }),
    choice('namePlacement', msg('query.name'), { auto: msg('option.auto'), hidden: msg('query.hidden') }),
    flag('showUnfilled', msg('option.showUnfilledArea'), ON),
    choice('sizing', msg('option.barSize'), { auto: msg('option.auto'), manual: msg('option.manual') }),
    ...onlyWhen(
      ['sizing', 'manual'],
      [
        numeric('minVizWidth', msg('option.minWidth'), { defaultValue: 8, bounds: [0, 2000] }),
        numeric('minVizHeight', msg('option.minHeight'), { defaultValue: 16, bounds: [0, 2000] }),
        numeric('maxVizHeight', msg('option.maxHeight'), { defaultValue: 300, bounds: [1, 2000] }),
      ],
    ),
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
      ...legendOrder([]),
    ),
    ...standard('palette-classic'),
    TOOLTIP,
  ],
}
