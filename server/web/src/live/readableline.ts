import type { Line, PanelView } from '../api/panelview'
import { readable } from '../ui/i18n'

/** Puts what the node says of a dashboard, panel or variable into the reader's language, in place. */
export function readableLine(line: Line): Line {
  const said: Pick<PanelView, 'notices' | 'error'> | undefined =
    line.kind === 'panel' ? line.view : line.kind === 'dashboard' ? line : undefined
  for (const notice of said?.notices ?? []) notice.text = readable(notice.text)
  if (said?.error) said.error.message = readable(said.error.message)
  if (line.kind === 'panel' && line.view?.timeInfo) line.view.timeInfo = readable(line.view.timeInfo)
  if (line.kind === 'variable' && line.error) line.error = readable(line.error)
  return line
}
