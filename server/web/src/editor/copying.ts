// A panel on its way from one dashboard to another, with the variables that it needs.
import { keep, kept } from '../app/kept'
import { user } from '../app/session'
import { copyText } from '../ui/clipboard'
import { errorSentence } from '../ui/errors'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import { boxOf } from './document/arranging'
import { boardOf, panelOf, placeOf, variablesAt, type Board } from './document/board'
import { panelTitle } from './document/names'
import { usesVariable } from './document/references'
import { isSame, objectAt, objectsAt, parsedJson, textAt, type JsonObject } from './json'
import { panelNamed } from './places'
import { loadStored } from './stored'

export type Copied = { panel: JsonObject; variables: JsonObject[] }

const storageKey = (): string => `mdash.copiedPanel.${user.peek()?.id}`

export function copyPanel(board: Board, name: string): void {
  const { x, y, w, h } = boxOf(board, name)
  const panel = { ...panelOf(board, name), gridPos: { x, y, w, h } }
  const all = variablesAt(board, placeOf(board, name)?.gridSteps ?? [])
  const needed = new Set<JsonObject>([panel])
  for (const part of needed) for (const variable of all) if (usesVariable(part, textAt(variable, 'name'))) needed.add(variable)
  keep(storageKey(), JSON.stringify({ panel, variables: all.filter((variable) => needed.has(variable)) }))
  void copyText(JSON.stringify(panel, null, 2))
  toast(t('edit.copied', panelTitle(board, name)))
}

export async function copyStoredPanel(uid: string, key: string): Promise<void> {
  const stored = await loadStored(uid)
  if (!stored.ok) return toast(errorSentence(stored.error), { state: 'warning' })
  const board = boardOf(stored.value.json)
  const name = panelNamed(board, key)
  return name ? copyPanel(board, name) : toast(t('dash.noPanel'), { state: 'warning' })
}

/** What was copied last in this browser, or the panel whose JSON a text is. */
export function copiedPanel(text?: string): Copied | undefined {
  const last = parsedJson(kept(storageKey()) ?? '')
  const panel = text === undefined ? objectAt(last, 'panel') : objectAt(parsedJson(text))
  if (panel['type'] === 'row' || !(textAt(panel, 'type') || textAt(panel, 'libraryPanel.uid'))) return undefined
  return { panel, variables: isSame(panel, objectAt(last, 'panel')) ? objectsAt(last, 'variables') : [] }
}
