import type { ComponentChildren, JSX } from 'preact'
import type { ListBody } from '../api/panelview'
import { search, type Hit, type SearchQuery } from '../api/search'
import { recent } from '../app/recent'
import { place, url } from '../app/router'
import { Button } from '../ui/button'
import { exactText, momentText } from '../ui/format'
import { t } from '../ui/i18n'
import { Icon } from '../ui/icon'
import { Blank, Failed, Loading } from '../ui/states'
import { useData } from '../ui/usedata'
import { AlertList } from './alertlist'
import { usePanels } from './environment'
import dashboardIcon from 'icon:layout-dashboard'

/** Range and variables of this page, as far as the panel hands them on. */
function handedOn(body: ListBody): string {
  const kept = [...place.value.query].filter(([name]) => (body.keepTime && (name === 'from' || name === 'to')) || (body.keepVariables && name.startsWith('var-')))
  return kept.length ? `?${new URLSearchParams(kept).toString()}` : ''
}

type PartProps = { body: ListBody; title: string; query: SearchQuery; empty: string; order?: (hits: Hit[]) => Hit[] }

function Part({ body, title, query, empty, order = (hits) => hits }: PartProps): JSX.Element {
  const { value, error, again } = useData(JSON.stringify(query), (signal) => search({ type: 'dash-db', limit: body.limit, ...query }, signal))
  const items = order(value ?? [])
  return (
    <section>
      {body.headings && <h3 class="list-head">{title}</h3>}
      {value === undefined ? error ? <Failed error={error} acts={<Button small label={t('states.retry')} onClick={again} />} /> : <Loading /> : items.length === 0 ? <p class="list-none">{empty}</p> : (
        <ul aria-label={title}>
          {items.map((hit) => (
            <li key={hit.uid}><a class="list-item" href={url(hit.url) + handedOn(body)}><Icon of={dashboardIcon} class="i-s" /><span class="clip grow">{hit.title}</span><span class="muted caption">{hit.folderTitle ?? ''}</span></a></li>
          ))}
        </ul>
      )}
    </section>
  )
}

function Dashboards({ body }: { body: ListBody }): JSX.Element {
  const visited = recent.value.slice(0, body.limit).map((visit) => visit.uid)
  const found: SearchQuery = { ...(body.query ? { query: body.query } : {}), ...(body.tags ? { tag: body.tags } : {}), ...(body.folderUid ? { folderUIDs: [body.folderUid] } : {}) }
  return (
    <>
      {body.starred && <Part body={body} title={t('home.starred')} query={{ starred: true }} empty={t('home.noStars')} />}
      {body.recent && visited.length > 0 && <Part body={body} title={t('home.recent')} query={{ dashboardUIDs: visited }} empty={t('list.none')} order={(hits) => hits.toSorted((a, b) => visited.indexOf(a.uid) - visited.indexOf(b.uid))} />}
      {body.found && <Part body={body} title={t('home.dashboards')} query={found} empty={t('list.none')} />}
    </>
  )
}

/** What was noted in the range that is shown, newest first; a press shows the time around it. */
function Annotations({ body }: { body: ListBody }): JSX.Element {
  const environment = usePanels()
  const [zone, now] = [environment.zone.value, Date.now()]
  const items = environment.annotations.value.filter((one) => (body.tags ?? []).every((tag) => one.tags?.includes(tag))).toSorted((a, b) => b.time - a.time).slice(0, body.limit)
  if (!items.length) return <Blank state="unknown" title={t('list.noAnnotations')} />
  const around = 10 * 60_000
  return (
    <ul>
      {items.map((one, i) => (
        <li key={`${one.time} ${i}`}>
          <button type="button" class="list-item" onClick={() => environment.select(one.time - around, (one.timeEnd ?? one.time) + around)}>
            <span class="swatch" style={{ background: environment.palette.value.line(one.colour) }} />
            <span class="clip grow" title={one.text}>{one.title || one.text}</span>
            {one.tags?.map((tag) => <span key={tag} class="chip">{tag}</span>)}
            <span class="muted caption" title={exactText(one.time, zone)}>{momentText(one.time, now, zone)}</span>
          </button>
        </li>
      ))}
    </ul>
  )
}

/** Dashboards to go to, alerts, or annotations. The engine says which, the page asks: stars and visits are the reader's own. */
export function ListPanel({ body, title }: { body: ListBody; title: string }): JSX.Element {
  const content: ComponentChildren = body.of === 'alerts' ? <AlertList body={body} /> : body.of === 'annotations' ? <Annotations body={body} /> : <Dashboards body={body} />
  return <div class="panel-list" tabIndex={0} role="group" aria-label={title}>{content}</div>
}
