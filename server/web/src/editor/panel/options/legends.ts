// Options of legends, tooltips and annotations.
import { choice, flag, multiSelect, numeric, text, under, type Setting, type SettingOption } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { textAt } from '../../json'
import { unsupported, type Declaration, type Section } from './declaration'
import { notInImages, CALCULATIONS, section, SORT_ORDERS } from './standard'

export const LEGEND_PLACE = [
  choice(
    'placement',
    msg('option.legendPlacement'),
    { bottom: msg('option.bottom'), right: msg('option.right') },
    { help: msg('optionHelp.placement') },
  ),
  text('width', msg('option.legendWidth'), {
    when: ['placement', 'right'],
    example: '30%',
    otherValues: '<length>',
    shape: { read: (width) => width, write: (width) => (/^\d+$/.test(textAt(width)) ? Number(width) : width) },
    help: msg('optionHelp.legendWidth'),
  }),
]
const LEGEND_LAYOUT = [
  choice(
    'displayMode',
    msg('option.legendMode'),
    { list: msg('option.list'), table: msg('query.table') },
    { otherValues: 'hidden|none', help: msg('optionHelp.legendMode') },
  ),
  ...LEGEND_PLACE,
  numeric('limit', msg('option.legendLimit'), { bounds: [0, 10_000], help: msg('optionHelp.legendLimit') }),
  choice(
    'overflow',
    msg('option.longNames'),
    { ellipsis: msg('option.shorten'), wrap: msg('option.wrap') },
    { notInImages: true, when: ['displayMode', 'table'], help: msg('optionHelp.overflow') },
  ),
]

export const legendOf = (more: Setting[], isShown = true): Declaration => [
  section(
    msg('query.legend'),
    under('options.legend', [
      flag('showLegend', msg('option.showLegend'), { defaultValue: isShown, help: msg('optionHelp.showLegend') }),
      ...LEGEND_LAYOUT,
      ...more,
    ]),
  ),
  unsupported('legend.', 'asTable=false isVisible=true'),
]
export const legendOrder = (columns: SettingOption[]): Setting[] => [
  choice('sortBy', msg('option.legendOrder'), [['', msg('query.none')], ['Name', msg('query.name')], ...columns], {
    when: ['displayMode', 'table'],
    otherValues: '*',
    help: msg('optionHelp.sortBy'),
  }),
  flag('sortDesc', msg('query.descending'), { when: ['displayMode', 'table'], help: msg('optionHelp.sortDesc') }),
]
export const LEGEND_VALUES = [
  multiSelect('calcs', msg('option.legendValues'), { options: CALCULATIONS, help: msg('optionHelp.calcs') }),
  ...legendOrder(CALCULATIONS),
]
export const LEGEND = legendOf(LEGEND_VALUES)
export const LEGEND_WITHOUT_VALUES = [...legendOf([]), unsupported('legend.', 'calcs sortBy sortDesc=false')]

export const TOOLTIP_MODE = choice(
  'mode',
  msg('option.tooltipMode'),
  { single: msg('option.oneSeries'), multi: msg('option.allSeries'), none: msg('query.hidden') },
  { help: msg('optionHelp.tooltipMode') },
)
const TOOLTIP_ROWS = [
  choice('sort', msg('option.tooltipOrder'), SORT_ORDERS, { help: msg('optionHelp.sort') }),
  flag('hideZeros', msg('option.hideZeros'), { help: msg('optionHelp.hideZeros') }),
  numeric('maxWidth', msg('option.maxWidth'), { bounds: [1, 5000], help: msg('optionHelp.fittedSize') }),
  numeric('maxHeight', msg('option.maxHeight'), { bounds: [1, 5000], help: msg('optionHelp.maxHeight') }),
]
export const tooltipOf = (mode: Setting, ...more: Setting[]): Section =>
  section(msg('option.tooltip'), under('options.tooltip', notInImages([mode, ...TOOLTIP_ROWS, ...more])))
export const TOOLTIP = tooltipOf(TOOLTIP_MODE)

export const ANNOTATIONS = [
  section(
    msg('option.annotationStyle'),
    under('options.annotations', [
      numeric('lines.width', msg('option.annotationLines'), { bounds: [0, 10], step: 1, example: '1', help: msg('optionHelp.linesWidth') }),
      numeric('regions.opacity', msg('option.annotationRegions'), {
        bounds: [0, 1],
        step: 0.01,
        example: '0.07',
        help: msg('optionHelp.linesWidth'),
      }),
    ]),
  ),
  unsupported('annotations.', 'clustering=-1 multiLane=false'),
]
