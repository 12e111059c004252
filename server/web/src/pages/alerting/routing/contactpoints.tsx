import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  getConfig,
  listDeliveries,
  listNotifiers,
  type Config,
  type ContactPoint,
  type Deliveries,
  type Integration,
  type Notifier,
} from '../../../api/alertrouting'
import { findRules, type RuleRows } from '../../../api/alertrules'
import { withQuery } from '../../../api/client'
import type { Result } from '../../../api/result'
import { url } from '../../../app/router'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { useLoaded, usePolled } from '../loading'
import type { SubpageProps } from '../subpageprops'
import { Filter, matchesSearch, Timestamp, NoMatches, ListPlaceholder, ShowMore, useList } from '../parts'
import { ContactPointDelivery } from '../undelivered'
import { attemptOutcome } from '../statelabels'
import { editConfig, mayEditRouting, putAt, withRouting, type ConfigEdit } from './configedit'
import { EntryActions, useTrashWarning } from './entryactions'
import { hasPlaceholder, PlaceholderWarning } from './placeholder'
import { NEW_INTEGRATION, ContactPointForm } from './contactpointform'
import type { ConfigProps } from './configprops'
import { allPolicies, mapPolicies } from './policypaths'
import { TestButton } from './testbutton'
import { ExportMenu } from '../exportmenu'
import { templateCalls } from './templatecalls'
import plusIcon from 'icon:plus'

const POLL_INTERVAL_MS = 10_000
const BLANK: ContactPoint = { name: '', grafana_managed_receiver_configs: [NEW_INTEGRATION] }

export const integrationsOf = (contactPoint: ContactPoint): Integration[] => contactPoint.grafana_managed_receiver_configs

/** A colleague may have renamed it. */
function presentFormOf(point: ContactPoint, { alertmanager_config: { receivers } }: Config): ContactPoint | undefined {
  const isKept = ({ uid }: Integration): boolean => integrationsOf(point).some((one) => one.uid === uid)
  return receivers.find((one) => one.name === point.name) ?? receivers.find((one) => point.name && integrationsOf(one).some(isKept))
}

/** Renaming also updates the policies and fallbacks that use the old name. */
const contactPointEdit = (point: ContactPoint, next: ContactPoint | undefined): ConfigEdit => ({
  part: (config) => presentFormOf(point, config),
  apply: (config) => {
    const { receivers, route } = config.alertmanager_config
    const { name } = presentFormOf(point, config) ?? point
    const all = putAt(
      receivers,
      receivers.findIndex((one) => one.name === name),
      next,
    )
    if (!name || !next) return withRouting(config, { receivers: all })
    const following = (one: Integration): Integration =>
      one.settings['fallbackTo'] === name ? { ...one, settings: { ...one.settings, fallbackTo: next.name } } : one
    return withRouting(config, {
      receivers: all.map((one) => ({ ...one, grafana_managed_receiver_configs: integrationsOf(one).map(following) })),
      route: mapPolicies(route, (one) => (one.receiver === name ? { ...one, receiver: next.name } : one)),
    })
  },
})

/** The contact points, their last delivery status, and the rules and policies that use them. */
function PointsToolbar({ text, onText, onNew }: { text: string; onText: (text: string) => void; onNew: () => void }): JSX.Element {
  return (
    <div class="row wrap">
      <div class="grow">
        <Filter label={t('alerting.searchPoints')} text={text} onText={onText} choices={[]} choice="" onChoice={() => {}} />
      </div>
      <ExportMenu of="contactPoints" />
      {mayEditRouting() && <Button kind="primary" icon={plusIcon} label={t('alerting.newPoint')} onClick={onNew} />}
    </div>
  )
}

export function ContactPoints({ onReady }: SubpageProps): JSX.Element {
  const config = useList(getConfig, 0, onReady)
  const notifiers = useLoaded('notifiers', listNotifiers).value ?? []
  const deliveries = usePolled(listDeliveries, POLL_INTERVAL_MS, String(config.at))
  const [edited, setEdited] = useState<ContactPoint>()
  const [text, setText] = useState('')
  const trashWarning = useTrashWarning('receivers')
  if (!config.value) return <ListPlaceholder list={config} />
  const routing = config.value.alertmanager_config
  const found = routing.receivers.filter((one) => matchesSearch(text, [one.name, ...integrationsOf(one).map(({ type }) => type)]))
  return (
    <div class="stack">
      <PointsToolbar text={text} onText={setText} onNew={() => setEdited(BLANK)} />
      {found.length === 0 && <NoMatches title={t('alerting.noPointFits')} onClear={() => setText('')} />}
      <ShowMore of={found}>
        {(shown) => (
          <div class="alert-cards">
            {shown.map((contactPoint) => (
              <ContactPointCard
                key={contactPoint.name}
                point={contactPoint}
                config={config}
                routing={routing}
                warning={trashWarning(contactPoint.name)}
                onEdit={() => setEdited(contactPoint)}
              >
                {integrationsOf(contactPoint).map((one, index, all) => (
                  <IntegrationLine
                    key={one.uid}
                    name={contactPoint.name}
                    integration={one}
                    hasNext={index < all.length - 1}
                    notifier={notifiers.find(({ type }) => type === one.type)}
                    last={deliveries.value?.find(({ name }) => name === contactPoint.name)?.integrations[index]}
                    isUnknown={deliveries.error !== undefined}
                  />
                ))}
              </ContactPointCard>
            ))}
          </div>
        )}
      </ShowMore>
      {edited && (
        <ContactPointForm
          first={edited}
          calls={Object.entries(config.value?.template_files ?? {}).flatMap(([name, content]) => templateCalls(name, content))}
          names={routing.receivers.map((one) => one.name)}
          notifiers={notifiers}
          save={(next) => editConfig(config, contactPointEdit(edited, next))}
          onClose={() => setEdited(undefined)}
        />
      )}
    </div>
  )
}

/** Each count makes the server scan all rules, so the requests run one at a time. */
let pendingCount: Promise<unknown> = Promise.resolve()
function rulesOf(receiver: string, signal: AbortSignal): Promise<Result<RuleRows>> {
  const counted = pendingCount.then(() => findRules({ receiver, limit: 1 }, signal))
  pendingCount = counted
  return counted
}

function ContactPointCard({
  point: contactPoint,
  config,
  routing,
  warning,
  onEdit,
  children,
}: ConfigProps & { point: ContactPoint; warning: string | undefined; onEdit: () => void; children: ComponentChildren }): JSX.Element {
  const { name } = contactPoint
  const rules = useLoaded(name, (signal) => rulesOf(name, signal)).value?.total
  const policies = allPolicies(routing.route).filter((one) => one.receiver === name).length
  const backed = routing.receivers.filter((other) => integrationsOf(other).some((one) => one.settings['fallbackTo'] === name))
  const isUsed = Boolean(rules || policies || backed.length)
  return (
    <Card
      title={name}
      aside={
        <EntryActions
          name={name}
          provenance={integrationsOf(contactPoint).find((one) => one.provenance)?.provenance}
          isUsed={isUsed}
          warning={warning}
          onEdit={onEdit}
          onDelete={() => editConfig(config, contactPointEdit(contactPoint, undefined))}
        />
      }
    >
      <ul class="alert-entries">
        <ContactPointDelivery name={name} />
        {integrationsOf(contactPoint).length > 0 ? children : <li class="soft">{t('alerting.noIntegrations')}</li>}
        <li>
          <p class="alert-facts">
            <span class="soft">{isUsed || rules === undefined ? t('alerting.usedBy') : (warning ?? t('alerting.unused'))}</span>
            {policies > 0 && <a href={url('alerting/routes')}>{t('alerting.policyCount', policies)}</a>}
            {rules ? <a href={url(withQuery('alerting/list', { receiver: name }))}>{t('alerting.ruleCount', rules)}</a> : null}
            {backed.map((one) => (
              <span key={one.name}>{t('alerting.asFallback', one.name)}</span>
            ))}
          </p>
        </li>
      </ul>
    </Card>
  )
}

type LineProps = {
  name: string
  integration: Integration
  hasNext: boolean
  notifier: Notifier | undefined
  last: Deliveries['integrations'][number] | undefined
  /** The deliveries could not be loaded. */
  isUnknown: boolean
}

function IntegrationLine({ name, integration, hasNext, notifier, last, isUnknown }: LineProps): JSX.Element {
  const { addresses, recipient, chatid, fallbackAfter, fallbackTo } = integration.settings
  const warnings = notifier?.deliverable === false ? [] : [notifier?.warnings ?? [], integration.warnings ?? []].flat()
  const at = Date.parse(last?.lastNotifyAttempt ?? '')
  return (
    <li>
      <div class="row wrap">
        <p class="grow">
          <b class="strong">{notifier?.name ?? integration.type}</b>{' '}
          <span class="soft">{String(addresses ?? recipient ?? chatid ?? '')}</span>
        </p>
        {notifier?.deliverable === false ? (
          <StateWord state="warning" word={t('alerting.sendsNothing')} />
        ) : (
          mayEditRouting() && <TestButton name={name} integration={integration} />
        )}
      </div>
      <p class="row wrap caption">
        <span class="soft">{t('alerting.lastDelivery')}</span>
        {last ? at > 0 ? <Timestamp at={at} /> : t('alerting.noneYet') : isUnknown ? t('alerting.unsure') : '…'}
        {at > 0 && <StateWord {...attemptOutcome({ outcome: last?.lastNotifyAttemptError ? 'failed' : 'delivered' })} />}
        <span class="soft">{last?.lastNotifyAttemptError ?? ''}</span>
      </p>
      {hasPlaceholder(integration) && <PlaceholderWarning />}
      {warnings.map((warning) => (
        <p key={warning} class="caption alert-warning">
          <StateWord state="warning" word={warning} />
        </p>
      ))}
      {fallbackAfter && (fallbackTo || hasNext) ? (
        <p class="caption soft">
          {fallbackTo
            ? t('alerting.fallsBackTo', String(fallbackAfter), String(fallbackTo))
            : t('alerting.fallsBack', String(fallbackAfter))}
        </p>
      ) : null}
    </li>
  )
}
