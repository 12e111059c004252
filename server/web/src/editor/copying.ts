// Copies a panel between dashboards, together with the variables that it uses.
import { withLongNumbersMarked } from '../api/exactjson'
import { indentedJson } from '../api/longnumbers'
import { keep, kept } from '../app/kept'
import { user } from '../app/session'
import { copyText } from '../ui/clipboard'
import { errorSentence } from '../ui/errors'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import { boxOf } from './document/arranging'
import { toDraft, panelOf, positionOf, variablesAt, type DashboardDraft } from './document/dashboarddraft'
import { panelTitle } from './document/names'
import { usesVariable } from './document/references'
import { isDeepEqual, objectAt, objectsAt, parseJson, textAt, type JsonObject } from './json'
import { findPanel } from './views'
import { loadStored } from './stored'

export type CopiedPanel = { panel: JsonObject; variables: JsonObject[] }

const storageKey = (): string => `mdash.copiedPanel.${user.peek()?.id}`

export function copyPanel(draft: DashboardDraft, name: string): void {
  const { x, y, w, h } = boxOf(draft, name)
  const panel = { ...panelOf(draft, name), gridPos: { x, y, w, h } }
  const all = variablesAt(draft, positionOf(draft, name)?.gridSteps ?? [])
  const needed = new Set<JsonObject>([panel])
  for (const part of needed) for (const variable of all) if (usesVariable(part, textAt(variable, 'name'))) needed.add(variable)
  keep(storageKey(), JSON.stringify({ panel, variables: all.filter((variable) => needed.has(variable)) }))
  void copyText(indentedJson(JSON.stringify(panel)))
  toast(t('edit.copied', panelTitle(draft, name)))
}

export async function copyStoredPanel(uid: string, key: string): Promise<void> {
  const stored = await loadStored(uid)
  if (!stored.ok) return toast(errorSentence(stored.error), { state: 'warning' })
  const draft = toDraft(stored.value.json)
  const name = findPanel(draft, key)
  return name ? copyPanel(draft, name) : toast(t('dash.noPanel'), { state: 'warning' })
}

/** Returns the panel last copied in this browser, or the panel parsed from the JSON in `text`. */
export function copiedPanel(text?: string): CopiedPanel | undefined {
  const last = parseJson(kept(storageKey()) ?? '')
  const panel = text === undefined ? objectAt(last, 'panel') : objectAt(parseJson(withLongNumbersMarked(text)))
  if (panel['type'] === 'row' || !(textAt(panel, 'type') || textAt(panel, 'libraryPanel.uid'))) return undefined
  return { panel, variables: isDeepEqual(panel, objectAt(last, 'panel')) ? objectsAt(last, 'variables') : [] }
}
