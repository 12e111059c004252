import type { JSX } from 'preact'
import { findRules } from '../../api/alertrules'
import { away } from '../../api/connection'
import { probeSource } from '../../api/datasources'
import { ok, type Result } from '../../api/result'
import { url } from '../../app/router'
import { addedSources, may, mayOpen, settings } from '../../app/session'
import { Card } from '../../ui/card'
import { Glyph, type State } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Loading } from '../../ui/states'
import { useData } from '../../ui/usedata'

type Matter = { state: State; title: string; sentence: string; path?: string }

/** Each is asked at each visit, and a browser has few connections to a node. */
const MOST_SOURCES = 20
const SOURCES_AT_ONCE = 3

async function failingSources(signal: AbortSignal): Promise<Result<Matter[]>> {
  const askable = may('datasources:query') ? settings.value?.dashboardCapabilities?.datasources ?? [] : []
  const waiting = addedSources.value.filter((source) => askable.includes(source.type)).toSorted((a, b) => Number(b.isDefault) - Number(a.isDefault)).slice(0, MOST_SOURCES)
  const matters: Matter[] = []
  await Promise.all(Array.from({ length: SOURCES_AT_ONCE }, async () => {
    for (let source = waiting.shift(); source?.uid && !signal.aborted; source = waiting.shift()) {
      const answer = await probeSource(source.uid, signal)
      if (answer.ok && answer.value.status !== 'OK') matters.push({ state: 'down', title: t('home.sourceDown', source.name), sentence: answer.value.message, path: `datasources/edit/${encodeURIComponent(source.uid)}` })
    }
  }))
  return ok(matters)
}

async function firingRules(signal: AbortSignal): Promise<Result<Matter[]>> {
  if (!mayOpen('alerting')) return ok([])
  const answer = await findRules({ state: 'firing', limit: 5 }, signal)
  if (!answer.ok) return answer
  const { total, rules } = answer.value
  return ok(total > 0 ? [{ state: 'down', title: t('home.firing', total), sentence: rules.map((rule) => rule.title).join(', '), path: 'alerting/list' }] : [])
}

/** What a person should look at now, worst first; nothing is an answer too. */
export function Attention(): JSX.Element {
  const found = [useData('sources', failingSources), useData('firing', firingRules)]
  const matters = found.flatMap((one) => one.value ?? [])
  const nodes = settings.value?.nodes
  if (away.value) matters.push({ state: 'down', title: t('connection.word'), sentence: t('connection.sentence') })
  if (nodes && nodes.up < nodes.total) matters.push({ state: 'degraded', title: t('cluster.upOf', nodes.up, nodes.total), sentence: t('home.nodesGone') })
  return (
    <Card title={t('home.attention')}>
      {matters.length === 0
        ? found.some((one) => one.loading) ? <Loading /> : <p class="card-body row"><Glyph state="ok" /><span>{t('home.quiet')}</span></p>
        : matters.map((matter) => (
          <div key={matter.title} class="matter"><Glyph state={matter.state} /><div><b class="strong">{matter.path ? <a href={url(matter.path)}>{matter.title}</a> : matter.title}</b><br /><span class="soft caption">{matter.sentence}</span></div></div>
        ))}
    </Card>
  )
}
