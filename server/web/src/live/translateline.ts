import type { Line, PanelView } from '../api/panelview'
import { translated } from '../ui/i18n'

/** Puts what the node says of a dashboard, panel or variable into the reader's language, in place. */
export async function translateLine(line: Line): Promise<void> {
  const said: Pick<PanelView, 'notices' | 'error'> | undefined =
    line.kind === 'panel' ? line.view : line.kind === 'dashboard' || line.kind === 'annotations' ? line : undefined
  for (const notice of said?.notices ?? []) notice.text = await translated(notice.text)
  if (said?.error) said.error.message = await translated(said.error.message)
  if (line.kind === 'panel' && line.view?.timeInfo) line.view.timeInfo = await translated(line.view.timeInfo)
  if (line.kind === 'variable' && line.error) line.error = await translated(line.error)
}
