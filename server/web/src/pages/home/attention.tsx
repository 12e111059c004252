import type { JSX } from 'preact'
import { probeSource } from '../../api/datasources'
import { ok, type Result } from '../../api/result'
import { url } from '../../app/router'
import { addedSources, may, settings } from '../../app/session'
import { Card } from '../../ui/card'
import { Glyph } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Loading } from '../../ui/states'
import { useLive } from '../../ui/uselive'
import type { HomeStatus, Problem } from './status'

/** Each is asked at each visit, and a browser has few connections to a node. */
const MOST_SOURCES = 20
const SOURCES_AT_ONCE = 3
const PROBE_INTERVAL_MS = 30_000

async function failingSources(signal: AbortSignal): Promise<Result<Problem[]>> {
  const askable = may('datasources:query') ? settings.value?.dashboardCapabilities?.datasources ?? [] : []
  const waiting = addedSources.value.filter((source) => askable.includes(source.type)).toSorted((a, b) => Number(b.isDefault) - Number(a.isDefault)).slice(0, MOST_SOURCES)
  const matters: Problem[] = []
  await Promise.all(Array.from({ length: SOURCES_AT_ONCE }, async () => {
    for (let source = waiting.shift(); source?.uid && !signal.aborted; source = waiting.shift()) {
      const answer = await probeSource(source.uid, signal)
      if (!answer.ok || answer.value.status === 'OK') continue
      const { isPartial, message } = answer.value
      const title = isPartial ? t('home.sourcePartlyDown', source.name) : t('home.sourceDown', source.name)
      const path = `datasources/edit/${encodeURIComponent(source.uid)}`
      matters.push({ state: isPartial ? 'warning' : 'down', title, sentence: message, path })
    }
  }))
  return ok(matters)
}

/** Lists the current problems, or says that there are none. */
export function Attention({ status }: { status: HomeStatus | undefined }): JSX.Element {
  const sources = useLive(failingSources, PROBE_INTERVAL_MS)
  const matters = [...(status?.problems ?? []), ...(sources.value ?? [])]
  if (matters.length === 0 && !may('alert.rules:read')) return <></> // it cannot know that nothing is firing
  return (
    <Card title={t('home.attention')}>
      {matters.length === 0
        ? !status || !sources.value ? <Loading /> : <p class="card-body row"><Glyph state="ok" /><span>{t('home.quiet')}</span></p>
        : matters.map((matter) => (
          <div key={matter.title} class="matter"><Glyph state={matter.state} /><div><b class="strong">{matter.path ? <a href={url(matter.path)}>{matter.title}</a> : matter.title}</b><br /><span class="soft caption">{matter.sentence}</span></div></div>
        ))}
    </Card>
  )
}
