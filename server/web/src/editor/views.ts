// The open editor view is stored in the URL, with Grafana's parameter names.
import { navigate, place } from '../app/router'
import { idOf, type DashboardDraft } from './document/dashboarddraft'

type EditorView = { editPanel?: string; editview?: string; of?: string }

export function editorViewUrl(part: EditorView, path = place.value.path): string {
  const query = new URLSearchParams(place.value.query)
  for (const name of ['editPanel', 'editview', 'of'] as const) {
    if (part[name]) query.set(name, part[name])
    else query.delete(name)
  }
  return query.size > 0 ? `${path}?${query}` : path
}

export const openEditorView = (part: EditorView): void => navigate(editorViewUrl(part))
export const leaveEditor = (uid: string): void => navigate(editorViewUrl({}, `d/${encodeURIComponent(uid)}`))

/** Finds a panel by its name or by its id: `7`, `panel-7` or, for a repeat copy, `7-2`. */
export function findPanel(draft: DashboardDraft, reference: string): string | undefined {
  const id = parseInt(reference.replace(/^panel-/, ''))
  return Object.hasOwn(draft.elements, reference) ? reference : Object.keys(draft.elements).find((name) => idOf(draft, name) === id)
}
