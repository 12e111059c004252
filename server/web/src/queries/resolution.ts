import { msg } from '../ui/i18n'
import { numeric, text } from './form/setting'

/** The query options that set the distance between points. */
export const RESOLUTION = [
  numeric('maxDataPoints', msg('option.maxDataPoints'), { bounds: [1, 1_000_000] }),
  text('interval', msg('option.minInterval'), { example: '1m' }),
]
