import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { endSilence, listSilences, type Silence } from '../../api/alerting'
import { navigate, place, url } from '../../app/router'
import { may } from '../../app/session'
import { ask } from '../../ui/ask'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { errorSentence, errorText } from '../../ui/errors'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { Blank, Failed, Loading } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { useLive } from '../../ui/uselive'
import { matcherText, parseMatcher } from './matchers'
import type { PartProps } from './page'
import { Moment } from './parts'
import { SilenceForm } from './silenceform'
import { silenceState } from './words'
import plus from 'icon:plus'

const EVERY_MS = 10_000
const ORDER = ['active', 'pending', 'expired']

/** What is told to nobody for a while, and the end of it. */
export function Silences({ onReady }: PartProps): JSX.Element {
  const silences = useLive(listSilences, EVERY_MS)
  const [changed, setChanged] = useState<Silence | undefined>(undefined)
  const known = silences.value !== undefined || silences.error !== undefined
  useEffect(() => {
    if (known) onReady()
  }, [known])
  const isNew = place.value.path === 'alerting/silence/new'
  const close = (): void => {
    setChanged(undefined)
    if (isNew) navigate('alerting/silences')
  }
  const end = async (silence: Silence): Promise<void> => {
    if (
      !(await ask({
        title: t('alerting.endTitle'),
        effect: t('alerting.endEffect', silence.matchers.map(matcherText).join(', ')),
        act: t('alerting.end'),
        danger: true,
      }))
    )
      return
    const answer = await endSilence(silence.id)
    toast(answer.ok ? t('alerting.endDone') : errorSentence(answer.error), answer.ok ? {} : { state: 'warning' })
    silences.again()
  }
  const columns: Column<Silence>[] = [
    { id: 'state', title: t('alerting.state'), cell: (silence) => <StateWord {...silenceState(silence)} /> },
    {
      id: 'matchers',
      title: t('alerting.alerts'),
      cell: (silence) => (
        <span class="alert-labels">
          {silence.matchers.map((one) => (
            <span key={matcherText(one)} class="chip mono">
              {matcherText(one)}
            </span>
          ))}
        </span>
      ),
    },
    {
      id: 'comment',
      title: t('alerting.comment'),
      hide: 'phone',
      cell: (silence) => (
        <span class="alert-why">
          {silence.comment} <span class="muted">{silence.createdBy}</span>
        </span>
      ),
    },
    {
      id: 'begin',
      title: t('alerting.from'),
      number: true,
      hide: 'narrow',
      cell: (silence) => <Moment at={Date.parse(silence.startsAt)} />,
    },
    { id: 'end', title: t('alerting.until'), number: true, cell: (silence) => <Moment at={Date.parse(silence.endsAt)} /> },
    {
      id: 'acts',
      title: t('node.acts'),
      quiet: true,
      number: true,
      cell: (silence) =>
        may('alert.instances:create') &&
        silence.status.state !== 'expired' && (
          <span class="row tight alert-acts">
            <Button small label={t('alerting.change')} onClick={() => setChanged(silence)} />
            <Button small label={t('alerting.end')} onClick={() => void end(silence)} />
          </span>
        ),
    },
  ]
  const sorted = silences.value?.toSorted(
    (a, b) => ORDER.indexOf(a.status.state) - ORDER.indexOf(b.status.state) || Date.parse(a.endsAt) - Date.parse(b.endsAt),
  )
  const add = may('alert.instances:create') && (
    <a class="btn primary" href={url('alerting/silence/new')}>
      <Icon of={plus} />
      {t('alerting.newSilence')}
    </a>
  )
  return (
    <div class="stack">
      {silences.value && silences.error && (
        <Banner state="degraded" word={t('cluster.oldWord')} act={<Button small label={t('states.retry')} onClick={silences.again} />}>
          {t('cluster.old', errorText(silences.error).title)}
        </Banner>
      )}
      {sorted && sorted.length > 0 && add && <div class="row">{add}</div>}
      <section class="card">
        {!sorted ? (
          silences.error ? (
            <Failed error={silences.error} acts={<Button label={t('states.retry')} onClick={silences.again} />} />
          ) : (
            <Loading />
          )
        ) : sorted.length === 0 ? (
          <Blank state="unknown" title={t('alerting.noSilences')} acts={add}>
            {t('alerting.noSilencesDo')}
          </Blank>
        ) : (
          <Table label={t('alerting.silences')} columns={columns} rows={sorted} keyOf={(silence) => silence.id} />
        )}
      </section>
      {(isNew || changed) && may('alert.instances:create') && (
        <SilenceForm
          key={changed?.id ?? 'new'}
          silence={changed}
          matchers={changed?.matchers ?? place.value.query.getAll('matcher').flatMap((text) => parseMatcher(text) ?? [])}
          onClose={close}
          onSaved={() => {
            close()
            silences.again()
          }}
        />
      )}
    </div>
  )
}
