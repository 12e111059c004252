// Which part of the editor is open stands in the address, in the field's words.
import { navigate, place } from '../app/router'
import { idOf, type Board } from './document/board'

type Part = { editPanel?: string; editview?: string; of?: string }

export function partAddress(part: Part, path = place.value.path): string {
  const query = new URLSearchParams(place.value.query)
  for (const name of ['editPanel', 'editview', 'of'] as const) {
    if (part[name]) query.set(name, part[name])
    else query.delete(name)
  }
  return query.size > 0 ? `${path}?${query}` : path
}

export const openPart = (part: Part): void => navigate(partAddress(part))
export const leaveEditor = (uid: string): void => navigate(partAddress({}, `d/${encodeURIComponent(uid)}`))

/** By its name, or by its id as `7`, `panel-7` or, for a clone, `7-2`. */
export function panelNamed(board: Board, said: string): string | undefined {
  const id = parseInt(said.replace(/^panel-/, ''))
  return Object.hasOwn(board.elements, said) ? said : Object.keys(board.elements).find((name) => idOf(board, name) === id)
}
