// Options of lines, bars, points and axes, which charts, timelines and sparklines share.
import { choice, gap, numeric, text, verbatim, type Setting } from '../../../queries/form/setting'
import { msg, type PlainId } from '../../../ui/i18n'
import { listAt, textAt } from '../../json'
import { AUTO_ALWAYS_NEVER } from './standard'

export const LINE_WIDTH = numeric('lineWidth', msg('option.lineWidth'), {
  defaultValue: 1,
  bounds: [0, 20],
  step: 1,
  help: msg('optionHelp.lineWidth'),
})
export const LINE = [
  LINE_WIDTH,
  choice(
    'lineStyle.fill',
    msg('option.lineStyle'),
    { solid: msg('option.solid'), dash: msg('option.dashed'), dot: msg('option.dotted') },
    { unsupportedValues: 'square|accessible', help: msg('optionHelp.lineStyleFill') },
  ),
  choice('lineStyle.dash', msg('option.dashPattern'), [['', msg('option.auto')], ...verbatim('10,10 10,20 20,10 5,10 0,10 0,20')], {
    when: ['lineStyle.fill', 'dash', 'dot'],
    shape: { read: (dash) => dash && listAt(dash).join(), write: (shown) => (shown ? textAt(shown).split(',').map(Number) : undefined) },
    help: msg('optionHelp.lineStyleDash'),
  }),
]
export const FILL = numeric('fillOpacity', msg('option.fillOpacity'), { bounds: [0, 100], step: 1, help: msg('optionHelp.fillOpacity') })
export const BAR_GRADIENT = choice(
  'gradientMode',
  msg('option.gradient'),
  { none: msg('query.none'), opacity: msg('option.opacity'), hue: msg('option.hue'), scheme: msg('option.colourScheme') },
  { help: msg('optionHelp.gradientMode') },
)
export const GRADIENT: Setting = { ...BAR_GRADIENT, notInImages: 'hue' }
export const SHOW_VALUE = choice('showValue', msg('option.showValues'), AUTO_ALWAYS_NEVER, { help: msg('optionHelp.showValue') })
const HOUR_MS = 3_600_000
export const CONNECT = gap('spanNulls', msg('option.connectNullValues'), {
  options: [
    [false, msg('option.never')],
    [true, msg('option.always')],
    [HOUR_MS, msg('alerting.threshold')],
  ],
  help: msg('help.spanNulls'),
})
export const DISCONNECT = gap('insertNulls', msg('option.disconnect'), {
  options: [
    [false, msg('option.never')],
    [HOUR_MS, msg('alerting.threshold')],
  ],
  help: msg('help.insertNulls'),
})
export const share = (path: string, label: PlainId, usual: number): Setting =>
  numeric(path, label, { bounds: [0, 1], step: 0.01, example: String(usual), help: msg('optionHelp.share') })

export const DRAW_STYLE = choice(
  'drawStyle',
  msg('explore.style'),
  { line: msg('query.lines'), bars: msg('explore.bars'), points: msg('explore.points') },
  { help: msg('optionHelp.drawStyle') },
)
export const INTERPOLATION = choice(
  'lineInterpolation',
  msg('option.interpolation'),
  { linear: msg('option.linear'), smooth: msg('option.smooth'), stepBefore: msg('option.stepBefore'), stepAfter: msg('option.stepAfter') },
  { notInImages: 'smooth', help: msg('optionHelp.lineInterpolation') },
)
export const BAR_ALIGNMENT = choice(
  'barAlignment',
  msg('option.barAlignment'),
  [
    [-1, msg('option.before')],
    [0, msg('option.centre')],
    [1, msg('option.after')],
  ],
  { defaultValue: 0, help: msg('help.barAlignment') },
)
export const SHOW_POINTS = choice('showPoints', msg('option.showPoints'), AUTO_ALWAYS_NEVER, { help: msg('optionHelp.showPoints') })
export const POINT_SIZE = numeric('pointSize', msg('option.pointSize'), {
  bounds: [0, 40],
  step: 1,
  example: '5',
  help: msg('optionHelp.pointSize'),
})
export const AXIS_PLACE = [
  choice(
    'axisPlacement',
    msg('option.axisPlacement'),
    { auto: msg('option.auto'), left: msg('option.left'), right: msg('option.right'), hidden: msg('query.hidden') },
    { unsupportedValues: 'top|bottom', help: msg('optionHelp.axisPlacement') },
  ),
  text('axisLabel', msg('option.axisLabel'), { help: msg('optionHelp.axisLabel') }),
  numeric('axisWidth', msg('option.axisWidth'), { bounds: [0, 1000], help: msg('optionHelp.fittedSize') }),
]

// Groups of options that some panel types do not support.
export const AXIS_STYLE_PATHS = 'axisBorderShow=false axisColorMode=text'
export const AXIS_PLACE_PATHS = 'axisLabel axisPlacement=auto|left axisWidth'
export const AXIS_RANGE_PATHS = 'axisCenteredZero=false axisGridShow axisSoftMax axisSoftMin'
export const SCALE_PATHS = 'scaleDistribution.type=linear scaleDistribution.log scaleDistribution.linearThreshold'
export const LINE_DETAIL_PATHS = 'lineColor fillColor pointColor pointSymbol barMaxWidth'
export const HIDE_FROM_PATHS = 'hideFrom.legend=false hideFrom.tooltip=false hideFrom.viz=false'
