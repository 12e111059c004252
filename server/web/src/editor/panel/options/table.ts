// Options of the table.
import { choice, flag, multiSelect, numeric, onlyWhen, text, under, type Setting } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { unsupported } from './declaration'
import {
  AXIS_PLACE_PATHS,
  AXIS_RANGE_PATHS,
  AXIS_STYLE_PATHS,
  BAR_ALIGNMENT,
  DRAW_STYLE,
  FILL,
  GRADIENT,
  HIDE_FROM_PATHS,
  INTERPOLATION,
  LINE,
  LINE_DETAIL_PATHS,
  POINT_SIZE,
  SCALE_PATHS,
  SHOW_POINTS,
} from './marks'
import { CALCULATIONS, custom, ON, options, section, standard, SUGGEST_FIELDS } from './standard'
import { BAR_MODES } from './valuepanels'

const SPARKLINE = [
  flag('hideValue', msg('option.hideValue'), { help: msg('optionHelp.hideValue') }),
  DRAW_STYLE,
  { ...INTERPOLATION, defaultValue: 'smooth' },
  { ...BAR_ALIGNMENT, when: ['drawStyle', 'bars'] },
  ...LINE,
  { ...FILL, defaultValue: 17 },
  { ...GRADIENT, options: GRADIENT.options!.slice(0, -1), defaultValue: 'hue', unsupportedValues: 'scheme' },
  flag('spanNulls', msg('option.connectNullValues'), {
    otherValues: 'true|false',
    unsupportedValues: '<number>',
    help: msg('optionHelp.spanNulls'),
  }),
  { ...SHOW_POINTS, defaultValue: 'never' },
  { ...POINT_SIZE, defaultValue: 2 },
] satisfies Setting[]

const OF_CELL_TYPES = under('cellOptions', [
  choice('mode', msg('option.gaugeStyle'), BAR_MODES, { notInImages: true, when: ['type', 'gauge'], help: msg('optionHelp.barStyle') }),
  choice(
    'valueDisplayMode',
    msg('query.value'),
    { text: msg('query.text'), color: msg('option.colouredText'), hidden: msg('query.hidden') },
    { when: ['type', 'gauge'], help: msg('optionHelp.valueMode') },
  ),
  flag('applyToRow', msg('option.colourWholeRow'), { when: ['type', 'color-background'], help: msg('optionHelp.applyToRow') }),
  flag('dynamicHeight', msg('option.dynamicHeight'), {
    notInImages: true,
    when: ['type', 'markdown'],
    help: msg('optionHelp.dynamicHeight'),
  }),
  ...onlyWhen(
    ['type', 'image'],
    [
      text('alt', msg('option.imageAlt'), { notInImages: true, help: msg('optionHelp.alt') }),
      text('title', msg('option.imageTitle'), { notInImages: true, help: msg('optionHelp.imageTitle') }),
    ],
  ),
  ...onlyWhen(['type', 'sparkline'], SPARKLINE),
])

export const TABLE = [
  section(
    msg('query.table'),
    options(
      flag('showHeader', msg('option.showHeader'), { ...ON, help: msg('optionHelp.showHeader') }),
      flag('enablePagination', msg('option.pages'), {
        notInImages: true,
        older: 'footer.enablePagination',
        help: msg('optionHelp.enablePagination'),
      }),
      choice(
        'cellHeight',
        msg('option.rowHeight'),
        { '': msg('option.auto'), sm: msg('option.small'), md: msg('option.medium'), lg: msg('option.large') },
        { notInImages: true, unsupportedValues: 'auto', help: msg('optionHelp.cellHeight') },
      ),
      numeric('maxRowHeight', msg('option.maxRowHeight'), { notInImages: true, bounds: [22, 5000], help: msg('optionHelp.maxHeight') }),
      numeric('frozenColumns.left', msg('option.frozenColumns'), {
        notInImages: true,
        bounds: [0, 500],
        help: msg('optionHelp.frozenColumnsLeft'),
      }),
      numeric('frameIndex', msg('option.frame'), { defaultValue: 0, bounds: [-1, 10_000], help: msg('optionHelp.frameIndex') }),
      text('sortBy.0.displayName', msg('query.orderBy'), { ...SUGGEST_FIELDS, help: msg('optionHelp.sortBy') }),
      flag('sortBy.0.desc', msg('query.descending'), { help: msg('optionHelp.sortDesc') }),
      // Only for tables that have Grafana 11's footer.
      flag('footer.show', msg('option.showFooter'), { when: ['footer.show', false, true], help: msg('optionHelp.footerShow') }),
      ...onlyWhen(
        ['footer.show', true],
        [
          choice('footer.reducer.0', msg('option.calculation'), CALCULATIONS, { defaultValue: 'sum', help: msg('optionHelp.calculation') }),
          multiSelect('footer.fields', msg('query.fields'), { ...SUGGEST_FIELDS, help: msg('optionHelp.fields') }),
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
          markdown: msg('option.markdown'),
          'data-links': msg('option.dataLinks'),
        },
        {
          older: 'displayMode',
          otherValues: 'color-background-solid|gradient-gauge|lcd-gauge|basic',
          unsupportedValues: 'actions|geo|custom',
          help: msg('optionHelp.cellOptionsType'),
        },
      ),
      ...OF_CELL_TYPES,
      choice(
        'align',
        msg('option.alignment'),
        { auto: msg('option.auto'), left: msg('option.left'), center: msg('option.centre'), right: msg('option.right') },
        { otherValues: 'justify', help: msg('optionHelp.alignValue') },
      ),
      numeric('width', msg('option.columnWidth'), { bounds: [0, 5000], help: msg('optionHelp.fittedSize') }),
      numeric('minWidth', msg('option.leastColumnWidth'), { notInImages: true, bounds: [0, 5000], help: msg('optionHelp.minVizWidth') }),
      flag('filterable', msg('option.columnFilter'), { notInImages: true, help: msg('optionHelp.filterable') }),
      flag('wrapText', msg('table.wrapText'), { notInImages: true, older: 'cellOptions.wrapText', help: msg('optionHelp.dynamicHeight') }),
      flag('wrapHeaderText', msg('option.wrapHeader'), { notInImages: true, help: msg('optionHelp.dynamicHeight') }),
      flag('inspect', msg('table.inspect'), { notInImages: true, help: msg('help.inspect') }),
      text('tooltip.field', msg('option.tooltipField'), { ...SUGGEST_FIELDS, isProperty: true, help: msg('optionHelp.imageTitle') }),
      flag('hideFrom.viz', msg('option.hideInTable'), { older: 'hidden', isProperty: true, help: msg('optionHelp.hideFromViz') }),
    ),
  ),
  ...standard('thresholds'),
  unsupported('', 'disableKeyboardEvents=false pageSize showTypeIcons=false'),
  unsupported('custom.', 'hideHeader=false sortable=true styleField tooltip.placement=auto hideFrom.legend=false hideFrom.tooltip=false'),
  unsupported(
    'custom.cellOptions.',
    'insertNulls=false thresholdsStyle.mode=off transform fillBelowTo barWidthFactor=0.6',
    'stacking.mode=none stacking.group=A showValues=false',
    LINE_DETAIL_PATHS,
    AXIS_STYLE_PATHS,
    AXIS_PLACE_PATHS,
    AXIS_RANGE_PATHS,
    SCALE_PATHS,
    HIDE_FROM_PATHS,
  ),
]
