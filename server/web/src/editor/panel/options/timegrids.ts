// Options of the heatmap and the timelines.
import schemes from '../../../../../../resources/data/colourschemes.json'
import { choice, colour, flag, numeric, onlyWhen, text, under, unit, type Setting } from '../../../queries/form/setting'
import { msg, type PlainId } from '../../../ui/i18n'
import { unsupported, type Declaration } from './declaration'
import { ANNOTATIONS, LEGEND_PLACE, LEGEND_WITHOUT_VALUES, TOOLTIP, TOOLTIP_MODE, tooltipOf } from './legends'
import {
  AXIS_PLACE,
  AXIS_RANGE_PATHS,
  AXIS_STYLE_PATHS,
  CONNECT,
  DISCONNECT,
  FILL,
  HIDE_FROM_PATHS,
  LINE_WIDTH,
  SCALE_PATHS,
  share,
  SHOW_VALUE,
} from './marks'
import { custom, HIDE_FROM, ON, options, section, standard } from './standard'

const bucketsAt = (path: string, mode: PlainId, value: PlainId): Setting[] =>
  under(path, [
    choice('mode', mode, { size: msg('option.size'), count: msg('query.count') }, { help: msg('optionHelp.bucketMode') }),
    text('value', value, { help: msg('optionHelp.bucketValue') }),
  ])
export const BUCKETS = [
  ...bucketsAt('xBuckets', msg('option.timeBucketsBy'), msg('option.timeBuckets')),
  ...bucketsAt('yBuckets', msg('option.valueBucketsBy'), msg('option.valueBuckets')),
]

const HEATMAP = [
  section(
    msg('option.buckets'),
    options(
      flag('calculate', msg('option.calculateFromData'), { help: msg('optionHelp.calculate') }),
      ...onlyWhen(
        ['calculate', true],
        under('calculation', [
          ...BUCKETS,
          choice(
            'yBuckets.scale.type',
            msg('option.bucketScale'),
            { linear: msg('option.linear'), log: msg('option.logarithmic') },
            { unsupportedValues: 'symlog|ordinal', help: msg('optionHelp.scaleDistributionType') },
          ),
          choice('yBuckets.scale.log', msg('option.base'), [[2], [10]], {
            when: ['yBuckets.scale.type', 'log'],
            help: msg('optionHelp.scaleDistributionLog'),
          }),
        ]),
      ),
      choice(
        'rowsFrame.layout',
        msg('option.bucketBound'),
        { auto: msg('option.auto'), le: msg('option.upperBound'), ge: msg('option.lowerBound'), unknown: msg('option.centre') },
        { when: ['calculate', undefined, false], help: msg('optionHelp.rowsFrameLayout') },
      ),
    ),
  ),
  section(
    msg('option.axis'),
    under('options.yAxis', AXIS_PLACE),
    options(
      flag('yAxis.reverse', msg('option.reverseAxis'), { help: msg('optionHelp.yAxisReverse') }),
      numeric('yAxis.min', msg('option.axisMin'), { help: msg('optionHelp.min') }),
      numeric('yAxis.max', msg('option.axisMax'), { help: msg('optionHelp.max') }),
      unit('yAxis.unit', msg('option.unitOfAxis'), { help: msg('optionHelp.unit') }),
      numeric('yAxis.decimals', msg('option.decimalsOfAxis'), { bounds: [0, 15], help: msg('optionHelp.decimals') }),
    ),
  ),
  section(
    msg('option.colours'),
    under('options.color', [
      choice(
        'mode',
        msg('option.mode'),
        { scheme: msg('option.colourScheme'), opacity: msg('option.opacity') },
        { help: msg('optionHelp.heatmapMode') },
      ),
      ...onlyWhen(
        ['mode', undefined, 'scheme'],
        [
          choice(
            'scheme',
            msg('option.colourScheme'),
            Object.keys(schemes).map((name) => [name]),
            { help: msg('optionHelp.scheme') },
          ),
          flag('reverse', msg('option.reverse'), { help: msg('optionHelp.reverse') }),
        ],
      ),
      colour('fill', msg('option.colour'), {
        defaultValue: 'dark-orange',
        when: ['mode', 'opacity'],
        help: msg('optionHelp.colorFixedColor'),
      }),
      numeric('steps', msg('option.colourSteps'), { defaultValue: 64, bounds: [2, 256], step: 1, help: msg('optionHelp.steps') }),
      numeric('min', msg('query.min'), { help: msg('optionHelp.min') }),
      numeric('max', msg('query.max'), { help: msg('optionHelp.max') }),
      ...onlyWhen(
        ['mode', 'opacity'],
        [
          choice(
            'scale',
            msg('option.scale'),
            { exponential: msg('option.exponential'), linear: msg('option.linear') },
            { help: msg('optionHelp.scale') },
          ),
          numeric('exponent', msg('option.exponent'), { defaultValue: 0.5, help: msg('optionHelp.scale') }),
        ],
      ),
    ]),
  ),
  section(
    msg('option.cells'),
    options(
      unit('cellValues.unit', msg('option.unit'), { defaultValue: 'short', help: msg('optionHelp.unit') }),
      numeric('cellValues.decimals', msg('option.decimals'), { bounds: [0, 15], help: msg('optionHelp.decimals') }),
      numeric('filterValues.le', msg('option.hideUpTo'), { help: msg('optionHelp.filterValuesLe') }),
      numeric('filterValues.ge', msg('option.hideFrom'), { help: msg('optionHelp.filterValuesLe') }),
      numeric('cellGap', msg('option.cellGap'), { bounds: [0, 25], step: 1, example: '1', help: msg('optionHelp.cellGap') }),
      colour('exemplars.color', msg('option.exemplarColour'), { notInImages: true, help: msg('optionHelp.exemplarsColor') }),
      text('rowsFrame.value', msg('option.valueName'), { notInImages: true, help: msg('optionHelp.rowsFrameValue') }),
    ),
  ),
  section(
    msg('query.legend'),
    under('options.legend', [flag('show', msg('option.showLegend'), { ...ON, help: msg('optionHelp.showLegend') }), ...LEGEND_PLACE]),
  ),
  tooltipOf(
    TOOLTIP_MODE,
    flag('yHistogram', msg('option.showHistogram'), { help: msg('optionHelp.yHistogram') }),
    flag('showColorScale', msg('option.showColourScale'), { help: msg('optionHelp.showColorScale') }),
  ),
  ...ANNOTATIONS,
  unsupported('', 'cellRadius=0 selectionMode=x showValue=auto|never rowsFrame.yBucketScale'),
  unsupported(
    'calculation.',
    'xBuckets.scale.type=linear xBuckets.scale.log xBuckets.scale.linearThreshold yBuckets.scale.linearThreshold',
  ),
  unsupported('yAxis.', AXIS_STYLE_PATHS, AXIS_RANGE_PATHS, SCALE_PATHS),
  unsupported('custom.', HIDE_FROM_PATHS, SCALE_PATHS),
]

const states = (lineWidth: number, ...more: Setting[]): Declaration => [
  section(
    msg('option.display'),
    options(
      SHOW_VALUE,
      share('rowHeight', msg('option.rowHeight'), 0.85),
      numeric('perPage', msg('option.perPage'), { notInImages: true, bounds: [1, 500], help: msg('optionHelp.perPage') }),
    ),
    more,
    custom({ ...LINE_WIDTH, defaultValue: lineWidth, bounds: [0, 10] }, { ...FILL, defaultValue: 70 }, ...HIDE_FROM),
  ),
  ...LEGEND_WITHOUT_VALUES,
  ...standard('thresholds'),
  section(msg('option.axis'), custom(...AXIS_PLACE)),
  TOOLTIP,
  ...ANNOTATIONS,
  unsupported('custom.', AXIS_STYLE_PATHS, AXIS_RANGE_PATHS, SCALE_PATHS),
  unsupported('', 'timezone.*'),
]

export const TIME_GRIDS: Record<string, Declaration> = {
  heatmap: HEATMAP,
  'state-timeline': states(
    0,
    ...options(
      flag('mergeValues', msg('option.mergeEqualValues'), { ...ON, help: msg('optionHelp.mergeValues') }),
      choice(
        'alignValue',
        msg('option.alignment'),
        { left: msg('option.left'), center: msg('option.centre'), right: msg('option.right') },
        { help: msg('optionHelp.alignValue') },
      ),
    ),
    ...custom(CONNECT, DISCONNECT),
  ),
  'status-history': [...states(1), unsupported('', 'colWidth=0.9')],
}
