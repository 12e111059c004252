import { computed } from '@preact/signals'
import { place } from './router'

export type Kiosk = 'off' | 'bars' | 'time' | 'full'

/** The page is for whoever has its address: a snapshot, or a public dashboard. */
export const isVisit = computed(() => /^(dashboard\/snapshot|public-dashboards)\//.test(place.value.path))

/** How much of the frame is hidden: `kiosk` no top bar, `kiosk=time` only the range, `kiosk=full` panels only, as `d-solo/` for one panel in a frame of another page. */
export const kiosk = computed<Kiosk>(() => {
  const { path, query } = place.value
  const wanted = path.startsWith('d-solo/') ? 'full' : query.get('kiosk')
  if (isVisit.value && wanted !== 'full') return 'time'
  if (wanted === null || wanted === 'false' || wanted === '0') return 'off'
  if (wanted === 'full') return 'full'
  return wanted === 'time' ? 'time' : 'bars'
})

/** Whether the URL has the parameter `name` alone, or with `true` or `1`. */
export const hasUrlFlag = (name: string): boolean => /^(true|1|)$/.test(place.value.query.get(name) ?? 'false')

export const hidesControl = (control: 'TimePicker' | 'Variables' | 'Links'): boolean => hasUrlFlag(`_dash.hide${control}`)
