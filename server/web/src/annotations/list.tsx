// The annotations list panel.
import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { findAnnotations, type StoredAnnotation } from '../api/annotations'
import type { Annotation, ListBody } from '../api/panelview'
import { ok } from '../api/result'
import { isVisit } from '../app/kiosk'
import { navigate } from '../app/router'
import { DashboardContext } from '../dashboards/context'
import { usePanels } from '../panels/environment'
import { exactText, momentText } from '../ui/format'
import { t } from '../ui/i18n'
import { Blank, Failed, Loading } from '../ui/states'
import { useData } from '../ui/usedata'
import tagIcon from 'icon:tag'

type Entry = Annotation & Partial<Pick<StoredAnnotation, 'login' | 'dashboardUID'>>

const TIME_MARGIN_MS = 10 * 60_000

/** Merges the annotations shown on the dashboard with the stored ones, without duplicates. */
function mergeAnnotations(marked: Annotation[], storedAnnotations: StoredAnnotation[]): Entry[] {
  const keyOf = (one: Annotation): string => `${one.time} ${one.title}`
  const colours = new Map(marked.map((one) => [keyOf(one), one.colour]))
  const stored = storedAnnotations.map((note) => ({ ...note, title: note.text.split('\n')[0] ?? '', colour: 'blue' }))
  const keys = new Set(stored.map(keyOf))
  for (const one of stored) one.colour = colours.get(keyOf(one)) ?? one.colour
  return [...marked.filter((one) => !keys.has(keyOf(one))), ...stored].toSorted((a, b) => b.time - a.time)
}

/** Lists annotations, newest first. Clicking one opens its dashboard at that time. */
export function AnnotationList({ body }: { body: ListBody }): JSX.Element {
  const environment = usePanels()
  const model = useContext(DashboardContext)
  const { limit, tags = [] } = body
  const query = { limit, tags, ...(body.ofDashboard && { dashboardUID: model?.uid ?? '' }), ...(body.keepTime && model?.instants.value) }
  const shouldLoad = !isVisit.value && (!body.ofDashboard || Boolean(model?.session.dashboard.value?.version))
  const storedAnnotations = useData<StoredAnnotation[]>(JSON.stringify([query, model?.session.lastGood.value]), async (signal) =>
    shouldLoad ? findAnnotations(query, signal) : ok([]),
  )
  const marked =
    body.ofDashboard && shouldLoad ? [] : environment.annotations.value.filter((one) => tags.every((tag) => one.tags?.includes(tag)))
  const entries = mergeAnnotations(marked, storedAnnotations.value ?? []).slice(0, limit)
  if (!entries.length)
    return storedAnnotations.error ? (
      <Failed error={storedAnnotations.error} />
    ) : storedAnnotations.value ? (
      <Blank state="unknown" icon={tagIcon} title={t('list.noAnnotations')} />
    ) : (
      <Loading />
    )
  const [zone, now] = [environment.zone.value, Date.now()]
  const show = (one: Entry): void => {
    const [from, to] = [one.time - TIME_MARGIN_MS, (one.timeEnd ?? one.time) + TIME_MARGIN_MS]
    if (one.dashboardUID && one.dashboardUID !== model?.uid) navigate(`d/${one.dashboardUID}?from=${from}&to=${to}`)
    else environment.select(from, to)
  }
  return (
    <ul>
      {entries.map((one, i) => (
        <li key={`${one.time} ${i}`}>
          <button type="button" class="list-item" onClick={() => show(one)}>
            <span class="swatch" style={{ background: environment.palette.value.line(one.colour) }} />
            <span class="clip grow" title={one.text}>
              {one.title || one.text}
            </span>
            {one.tags?.map((tag) => (
              <span key={tag} class="chip">
                {tag}
              </span>
            ))}
            {one.login && <span class="muted caption hide-phone">{one.login}</span>}
            <span class="muted caption" title={exactText(one.time, zone)}>
              {momentText(one.time, now, zone)}
            </span>
          </button>
        </li>
      ))}
    </ul>
  )
}
