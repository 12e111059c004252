import type { Link } from '../api/panelview'
import { setTip, type PanelEnvironment } from './environment'

const KEY = 'links'

/** Shows the links of a shape in a tooltip, until the next click or Escape. */
export function pinLinks(
  environment: PanelEnvironment,
  title: string,
  links: Link[] | undefined,
  { x, y }: { x: number; y: number },
): void {
  if (!links?.length) return
  environment.tips.value = [{ key: KEY, title, x, y, rows: [], notes: [], total: 0, pinned: true, exclusive: true, links }]
  const [listening, opener] = [new AbortController(), document.activeElement as HTMLElement | null]
  const close = (): void => {
    listening.abort()
    setTip(environment, KEY, null)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return
    event.stopPropagation()
    close()
    opener?.focus({ preventScroll: true })
  }
  const options = { capture: true, signal: listening.signal }
  addEventListener('click', close, options)
  addEventListener('popstate', close, options)
  addEventListener('keydown', onKeyDown, options)
}
