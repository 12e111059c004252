import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Page } from '../../app/page'
import { url } from '../../app/router'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Blank, Failed, Loading } from '../../ui/states'
import { useData } from '../../ui/usedata'
import { groupsOf, readDocument, schemaText, type Operation, type Payload, type Schema } from './document'
import searchIcon from 'icon:search'
import './apidocs.css'

type RouteProps = { operation: Operation; named: Record<string, Schema> }

function Facts({ operation, named }: RouteProps): JSX.Element {
  const payloadText = (payload: Payload): string =>
    Object.entries(payload.content)
      .map(([media, { schema }]) => `${media}\n${schemaText(schema, named)}`)
      .join('\n\n') || t('apidocs.noBody')
  const query = operation.parameters.filter((one) => one.in === 'query')
  const facts = [
    [t('apidocs.who'), operation['x-permission']],
    [t('apidocs.query'), query.map((one) => `${one.name}: ${schemaText(one.schema, named)}`).join('\n')],
    [t('apidocs.body'), operation.requestBody && payloadText(operation.requestBody)],
    ...Object.entries(operation.responses).map(([status, payload]) => [
      status === 'default' ? t('apidocs.otherwise') : t('apidocs.answer', status),
      payloadText(payload),
    ]),
  ]
  return (
    <dl>
      {facts.map(
        ([name, text]) =>
          text && (
            <div key={name}>
              <dt class="soft">{name}</dt>
              <dd class="mono">{text}</dd>
            </div>
          ),
      )}
    </dl>
  )
}

function ApiRoute({ operation, named }: RouteProps): JSX.Element {
  const [open, setOpen] = useState(false)
  return (
    <details class="api-route" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <b class="mono">{operation.method}</b> <span class="mono">{operation.path}</span> <span class="soft">{operation.summary}</span>
      </summary>
      {open && <Facts operation={operation} named={named} />}
    </details>
  )
}

/** A viewer for the server's OpenAPI document. */
export default function ApiDocsPage(): JSX.Element {
  const { value, error, loading, again } = useData('openapi', readDocument)
  const [search, setSearch] = useState('')
  const groups = value ? groupsOf(value, search) : []
  return (
    <Page name="apidocs" state={loading ? 'loading' : 'ready'} title={t('apidocs.title')}>
      <div class="page">
        <div class="page-head">
          <h1>{t('apidocs.title')}</h1>
          <span class="grow" />
          <a class="btn" href={url('api/openapi.json')} download="openapi.json">
            {t('apidocs.download')}
          </a>
        </div>
        <div class="api-groups">
          <p class="soft">{t('apidocs.credentials')}</p>
          <TextField label={t('apidocs.search')} value={search} onValue={setSearch} />
          {error && <Failed error={error} acts={<Button label={t('states.retry')} onClick={again} />} />}
          {loading && <Loading />}
          {value && groups.length === 0 && <Blank state="unknown" icon={searchIcon} title={t('apidocs.none')} />}
          {value &&
            groups.map(([title, operations]) => (
              <Card key={title} title={title}>
                {operations.map((operation) => (
                  <ApiRoute key={operation.operationId} operation={operation} named={value.components.schemas} />
                ))}
              </Card>
            ))}
        </div>
      </div>
    </Page>
  )
}
