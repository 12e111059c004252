import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { expireSilence, listFiring, listSilences, type Silence } from '../../api/alerting'
import { withQuery } from '../../api/client'
import { navigate, place, url } from '../../app/router'
import { may } from '../../app/session'
import { ask } from '../../ui/ask'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { countText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { Blank } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import { reportResult } from '../../ui/saving'
import { AlertmanagerScope, useAlertmanager } from './alertmanagers'
import { ruleUrl } from './urls'
import { usePolled } from './loading'
import { isRuleMatcher, linkedMatchers, matcherText } from './matchers'
import type { SubpageProps } from './subpageprops'
import { Chips, Timestamp, ListPlaceholder, ShowMore, useList } from './parts'
import { SilenceForm } from './silenceform'
import { silenceState } from './statelabels'
import { UnreadableLink } from './unreadablelink'
import plus from 'icon:plus'
import silenceIcon from 'icon:bell-off'

const POLL_INTERVAL_MS = 10_000
const ORDER = ['active', 'pending', 'expired']

const maySilence = (alertmanager: string | undefined): boolean =>
  may(alertmanager ? 'alert.instances.external:write' : 'alert.instances:create')

/** Lists, creates and expires silences. */
export const Silences = ({ onReady }: SubpageProps): JSX.Element => (
  <AlertmanagerScope path="alerting/silences" onReady={onReady}>
    <SilenceList onReady={onReady} />
  </AlertmanagerScope>
)

const byStateAndEnd = (a: Silence, b: Silence): number =>
  ORDER.indexOf(a.status.state) - ORDER.indexOf(b.status.state) || Date.parse(a.endsAt) - Date.parse(b.endsAt)

function SilenceList({ onReady }: SubpageProps): JSX.Element {
  const alertmanager = useAlertmanager()
  const listPath = withQuery('alerting/silences', { alertmanager })
  const silences = useList((signal) => listSilences(signal, alertmanager), POLL_INTERVAL_MS, onReady)
  const silencedCounts = useSilencedCounts(silences.value?.map((one) => one.id + one.status.state).join() ?? '')
  const [changed, setChanged] = useState<Silence | undefined>(undefined)
  const isNew = place.value.path === 'alerting/silence/new'
  const close = (): void => {
    setChanged(undefined)
    if (isNew) navigate(listPath, { replace: true })
  }
  const { matchers: linked, unreadable } = linkedMatchers(place.value.query)
  const mayCreate = maySilence(alertmanager) || (!alertmanager && may('alert.rules:write') && linked.some(isRuleMatcher))
  const ids = place.value.query.getAll('id')
  const sorted = silences.value?.filter((one) => ids.length === 0 || ids.includes(one.id)).toSorted(byStateAndEnd)
  const add = maySilence(alertmanager) && (
    <a class="btn primary" href={url(withQuery('alerting/silence/new', { alertmanager }))}>
      <Icon of={plus} />
      {t('alerting.newSilence')}
    </a>
  )
  return (
    <div class="stack">
      <LinkNotices listPath={listPath} isDenied={isNew && !mayCreate} isFiltered={ids.length > 0} />
      {sorted && sorted.length > 0 && add && <div class="row">{add}</div>}
      {!sorted || (alertmanager && silences.error && sorted.length === 0) ? (
        <ListPlaceholder list={silences} />
      ) : (
        <section class="card alert-stacked">
          {sorted.length === 0 ? (
            <Blank state="unknown" icon={silenceIcon} title={t('alerting.noSilences')} acts={add}>
              {t('alerting.noSilencesDo')}
            </Blank>
          ) : (
            <ShowMore of={sorted}>
              {(shown) => (
                <Table
                  label={t('alerting.silences')}
                  columns={[...columns(silencedCounts), silenceActionsColumn(alertmanager, setChanged, silences.again)]}
                  rows={shown}
                  keyOf={(silence) => silence.id}
                />
              )}
            </ShowMore>
          )}
        </section>
      )}
      {((isNew && mayCreate && unreadable === undefined) || changed) && (
        <SilenceForm
          key={changed?.id ?? 'new'}
          silence={changed}
          matchers={changed?.matchers ?? linked}
          onClose={close}
          onSaved={silences.again}
        />
      )}
    </div>
  )
}

const LinkNotices = ({ listPath, isDenied, isFiltered }: { listPath: string; isDenied: boolean; isFiltered: boolean }): JSX.Element => (
  <>
    <UnreadableLink />
    {isDenied && (
      <Banner state="warning" word={t('alerting.notPermittedWord')}>
        {t('alerting.silenceDenied')}
      </Banner>
    )}
    {isFiltered && (
      <p class="soft">
        {t('alerting.onlyOfAlert')} <a href={url(listPath)}>{t('alerting.showAll')}</a>
      </p>
    )}
  </>
)

async function expire(silence: Silence, alertmanager: string | undefined, onEnded: () => void): Promise<void> {
  if (
    !(await ask({
      title: t('alerting.endTitle'),
      effect: t('alerting.endEffect', [silence.metadata?.rule_title ?? [], matcherTexts(silence)].flat().join(', ')),
      act: t('alerting.end'),
      danger: true,
    }))
  )
    return
  await reportResult(expireSilence(silence.id, alertmanager), t('alerting.endDone'), onEnded)
}

/** The number of firing alerts that each silence matches, or undefined while it is unknown. */
function useSilencedCounts(key: string): Map<string, number> | undefined {
  const alertmanager = useAlertmanager()
  const firing = usePolled((signal) => listFiring(signal, [], alertmanager), POLL_INTERVAL_MS, key).value
  const silencedCounts = new Map<string, number>()
  for (const id of firing?.flatMap((alert) => alert.status.silencedBy) ?? []) silencedCounts.set(id, (silencedCounts.get(id) ?? 0) + 1)
  return firing && silencedCounts
}

/** Omits the rule matcher if the rule's name is shown. */
const matcherTexts = ({ matchers, metadata }: Silence): string[] =>
  matchers.filter((one) => !metadata || !isRuleMatcher(one)).map(matcherText)

function SilenceMatchers({ silence }: { silence: Silence }): JSX.Element {
  return (
    <>
      {silence.metadata && (
        <a class="strong alert-why" href={ruleUrl(silence.metadata.rule_uid)}>
          {silence.metadata.rule_title}
        </a>
      )}
      <Chips of={matcherTexts(silence)} />
      {[silence.error, ...silence.warnings].filter(Boolean).map((text) => (
        <p key={text} class="soft">
          {text}
        </p>
      ))}
    </>
  )
}

const silenceActionsColumn = (
  alertmanager: string | undefined,
  onChange: (silence: Silence) => void,
  onEnded: () => void,
): Column<Silence> => ({
  id: 'acts',
  title: t('node.acts'),
  quiet: true,
  number: true,
  cell: (silence) =>
    (silence.accessControl?.write ?? maySilence(alertmanager)) &&
    silence.status.state !== 'expired' && (
      <span class="row tight alert-actions">
        <Button small label={t('alerting.change')} onClick={() => onChange(silence)} />
        <Button small label={t('alerting.end')} onClick={() => void expire(silence, alertmanager, onEnded)} />
      </span>
    ),
})

type SilenceCounts = Map<string, number> | undefined

const columns = (silencedCounts: SilenceCounts): Column<Silence>[] => [
  {
    id: 'state',
    title: t('alerting.state'),
    cell: (silence) =>
      silence.status.state === 'expired' ? (
        <span class="soft">{silenceState(silence).word}</span>
      ) : (
        <StateWord {...silenceState(silence)} />
      ),
  },
  { id: 'matchers', title: t('alerting.alerts'), cell: (silence) => <SilenceMatchers silence={silence} /> },
  {
    id: 'held',
    title: t('alerting.heldNow'),
    number: true,
    hide: 'phone',
    cell: (silence) =>
      silence.status.state !== 'active' ? '–' : silencedCounts ? countText(silencedCounts.get(silence.id) ?? 0) : t('alerting.unsure'),
  },
  {
    id: 'comment',
    title: t('alerting.comment'),
    cell: (silence) => (
      <span class="alert-why">
        {silence.acknowledgement && <span class="badge info">{t('alerting.acknowledged')}</span>} {silence.comment}
        <br />
        <span class="muted caption">{silence.createdBy}</span>
      </span>
    ),
  },
  {
    id: 'begin',
    title: t('alerting.from'),
    number: true,
    hide: 'phone',
    cell: (silence) => <Timestamp at={Date.parse(silence.startsAt)} />,
  },
  {
    id: 'end',
    title: t('alerting.until'),
    number: true,
    cell: (silence) =>
      silence.acknowledgement && silence.status.state === 'active' ? (
        t('alerting.endsItself')
      ) : (
        <span data-caption={t('alerting.until')}>
          <Timestamp at={Date.parse(silence.endsAt)} />
        </span>
      ),
  },
]
