import type { Line, PanelView } from '../api/panelview'
import { translated } from '../ui/i18n'

/** Translates the server's messages about a dashboard, panel or variable into the user's language, in place. */
export async function translateLine(line: Line): Promise<void> {
  const texts: Pick<PanelView, 'notices' | 'error'> | undefined =
    line.kind === 'panel' ? line.view : line.kind === 'dashboard' || line.kind === 'annotations' ? line : undefined
  for (const notice of texts?.notices ?? []) notice.text = await translated(notice.text, notice.textTranslation)
  if (texts?.error) texts.error.message = await translated(texts.error.message, texts.error.messageTranslation)
  if (line.kind === 'panel' && line.view?.timeInfo) line.view.timeInfo = await translated(line.view.timeInfo, line.view.timeInfoTranslation)
  if (line.kind === 'variable' && line.error) line.error = await translated(line.error, line.errorTranslation)
  if (line.kind === 'error') line.message = await translated(line.message, line.messageTranslation)
}
