import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { request } from '../../api/client'
import { array, object, optional, string } from '../../api/decode'
import type { Link, Trace, TraceSpan } from '../../api/panelview'
import { url } from '../../app/router'
import { may, organisationId } from '../../app/session'
import { listAt, objectAt, objectsAt, parseJson, textAt, type Json } from '../../editor/json'
import { Button } from '../../ui/button'
import { copyText } from '../../ui/clipboard'
import { msg, t } from '../../ui/i18n'
import { LinkList } from '../linked'
import { LinkedFields } from '../linkedfields'
import { millisText } from './spans'
import closeIcon from 'icon:x'

export const DEFECTS = {
  missingParent: msg('trace.missingParent'),
  cycle: msg('trace.cycle'),
  repeatedId: msg('trace.repeatedId'),
  beforeParent: msg('trace.beforeParent'),
}

type SpanProps = { trace: Trace; span: TraceSpan }
type Tags = Record<string, string>

const plain = (value: Json | undefined): string => (typeof value === 'object' ? JSON.stringify(value) : String(value ?? ''))
const tagsOf = (list: Json | undefined): Tags => Object.fromEntries(objectsAt(list).map(({ key, value }) => [plain(key), plain(value)]))

function addressOfSpan({ sourceUid, start, duration }: Trace, traceId: string, spanId: string): string {
  const range = { from: String(Math.floor(start)), to: String(Math.ceil(start + duration + 1)) }
  const panes = JSON.stringify({ a: { datasource: sourceUid, queries: [{ query: traceId }], range, panelsState: { trace: { spanId } } } })
  return url(`/explore?${new URLSearchParams({ orgId: String(organisationId.value), schemaVersion: '1', panes })}`)
}

const linksDecoder = array(object({ text: string, url: string, field: string, problem: optional(string) }))

/** The server writes the links, because it knows how each language escapes the span's values. */
function SpanLinks({ trace, span, tags }: SpanProps & { tags: Tags }): JSX.Element {
  const [links, setLinks] = useState<Link[]>([])
  const [note, setNote] = useState('')
  useEffect(() => {
    if (!may('datasources:query')) return undefined // the links lead to Explore
    const control = new AbortController()
    const { id: spanId, name, duration } = span
    const body = {
      traceId: trace.id,
      spanId,
      name,
      duration,
      tags,
      service: trace.services[span.service]?.name,
      start: trace.start + span.start,
    }
    void request(`api/datasources/uid/${encodeURIComponent(trace.sourceUid ?? '')}/span-links`, linksDecoder, {
      method: 'POST',
      body,
      signal: control.signal,
    }).then((response) => (response.ok ? setLinks(response.value as Link[]) : setNote(response.error.message)))
    return () => control.abort()
  }, [])
  const titleOf = ({ field, text }: Link): string =>
    [t(field === 'logs' ? 'panelType.logs' : 'query.metrics'), text].filter(Boolean).join(': ')
  const address = new URL(addressOfSpan(trace, trace.id, span.id), location.href).href
  const copy = async (): Promise<void> => setNote((await copyText(address)) ? t('trace.linkCopied') : address)
  return (
    <div class="row wrap">
      <LinkList links={links.map((link) => ({ ...link, text: titleOf(link) }))} />
      <Button small label={t('trace.copyLink')} onClick={() => void copy()} />
      <span class="soft" role="status">
        {note}
      </span>
    </div>
  )
}

const Section = ({ title, tags }: { title: string; tags: Tags }): JSX.Element => (
  <div>
    <b>{title}</b>
    <LinkedFields labels={tags} links={[]} />
  </div>
)

export function SpanDetails({ trace, span, onClose }: SpanProps & { onClose: () => void }): JSX.Element {
  const service = trace.services[span.service]
  const { tags, logs, references, warnings, ...others } = objectAt(parseJson(span.details))
  const [own, ofService] = [tagsOf(tags), tagsOf(parseJson(service?.tags ?? ''))]
  const onPath = span.critical?.reduce((sum, time, index) => sum + (index % 2 ? time : -time), 0) ?? 0
  const facts = {
    [t('trace.start')]: millisText(span.start),
    [t('trace.duration')]: millisText(span.duration),
    [t('trace.criticalPath')]: millisText(onPath),
    spanID: span.id,
    ...Object.fromEntries(Object.entries(others).map(([name, value]) => [name, plain(value)])),
  }
  return (
    <section class="span-details" aria-label={t('trace.details')} tabIndex={0}>
      <div class="row">
        <div class="row wrap grow">
          <b>
            {service?.name}: {span.name}
          </b>
          {trace.sourceUid && <SpanLinks trace={trace} span={span} tags={{ ...ofService, ...own }} />}
        </div>
        <Button kind="ghost" small icon={closeIcon} name={t('query.close')} onClick={onClose} />
      </div>
      {[...(span.defect ? [t(DEFECTS[span.defect])] : []), ...listAt(warnings).map(plain)].map((text) => (
        <p key={text} class="warning">
          {text}
        </p>
      ))}
      <LinkedFields labels={facts} links={[]} />
      {Object.keys(own).length > 0 && <Section title={t('trace.attributes')} tags={own} />}
      {objectsAt(logs).map((log, index) => (
        <Section
          key={index}
          title={`${t('trace.eventAt', millisText(Number(log['timestamp']) - trace.start))} ${textAt(log, 'name')}`}
          tags={tagsOf(log['fields'])}
        />
      ))}
      {Object.keys(ofService).length > 0 && <Section title={t('trace.resource')} tags={ofService} />}
      {objectsAt(references).map(({ traceID, spanID }, index) => (
        <a key={index} class="data-link" {...(trace.sourceUid ? { href: addressOfSpan(trace, plain(traceID), plain(spanID)) } : {})}>
          {t('trace.linkedSpan', plain(spanID))}
        </a>
      ))}
    </section>
  )
}
