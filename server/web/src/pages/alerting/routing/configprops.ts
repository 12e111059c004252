import type { Config, Routing } from '../../../api/alertrouting'
import type { Live } from '../../../ui/uselive'

export type ConfigProps = { config: Live<Config>; routing: Routing }
