import { request, send, withQuery } from './client'
import { array, number, object, optional, string, type Decoded } from './decode'

const noteDecoder = object({
  id: number,
  dashboardUID: optional(string),
  panelId: number,
  time: number,
  timeEnd: number,
  text: string,
  tags: array(string),
  login: string,
})
export type Note = Decoded<typeof noteDecoder>
export type NoteQuery = { dashboardUID?: string; from?: number; to?: number; tags?: string[]; limit: number }

/** Annotations that people and programs made, latest first. */
export function findNotes({ from, to, ...rest }: NoteQuery, signal: AbortSignal) {
  const query = { type: 'annotation', from: from && Math.floor(from), to: to && Math.ceil(to), ...rest }
  return request(withQuery('api/annotations', query), array(noteDecoder), { signal })
}

/** A new one has the id 0. */
export const saveNote = (note: Note) =>
  send(`api/annotations${note.id ? `/${note.id}` : ''}`, { method: note.id ? 'PUT' : 'POST', body: note })

export const deleteNote = (id: number) => send(`api/annotations/${id}`, { method: 'DELETE' })
