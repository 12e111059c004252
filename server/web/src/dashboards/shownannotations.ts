import { signal } from '@preact/signals'
import type { Annotation, AnnotationsLine, ViewRequest } from '../api/panelview'
import { isSameJson } from './shownvariables'

/** The annotations of an open dashboard. */
export class ShownAnnotations {
  readonly items = signal<Annotation[]>([])
  readonly notices = signal<AnnotationsLine['notices']>([])
  /** The queries that the viewer has turned on or off, by key */
  readonly switches = signal<ViewRequest['annotations']>(undefined)

  /** Equal annotations do not redraw the charts. */
  show({ items, notices = [] }: Omit<AnnotationsLine, 'kind'>): void {
    if (!isSameJson(items, this.items.value)) this.items.value = items
    if (!isSameJson(notices, this.notices.value)) this.notices.value = notices
  }
}
