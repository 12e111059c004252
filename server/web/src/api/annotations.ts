import { request, send, withQuery } from './client'
import { array, number, object, optional, string, type Decoded } from './decode'

const annotationDecoder = object({
  id: number,
  dashboardUID: optional(string),
  panelId: number,
  time: number,
  timeEnd: number,
  text: string,
  tags: array(string),
  login: string,
})
export type StoredAnnotation = Decoded<typeof annotationDecoder>
export type AnnotationQuery = { dashboardUID?: string; from?: number; to?: number; tags?: string[]; limit: number }

/** Lists the annotations created by users or through the API, newest first. */
export function findAnnotations({ from, to, ...rest }: AnnotationQuery, signal: AbortSignal) {
  const query = { type: 'annotation', from: from && Math.floor(from), to: to && Math.ceil(to), ...rest }
  return request(withQuery('api/annotations', query), array(annotationDecoder), { signal })
}

/** A new annotation has the id 0. */
export const saveAnnotation = (annotation: StoredAnnotation) =>
  send(`api/annotations${annotation.id ? `/${annotation.id}` : ''}`, { method: annotation.id ? 'PUT' : 'POST', body: annotation })

export const deleteAnnotation = (id: number) => send(`api/annotations/${id}`, { method: 'DELETE' })
