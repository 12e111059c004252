import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { runBacktest, type BacktestNotification, type BacktestEdit } from '../../api/alerthistory'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { Check } from '../../ui/field'
import { countText, lengthText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { useData } from '../../ui/usedata'
import { secondsOf } from './forms/durations'
import { RequestState, Timestamp, ShowMore, SegmentedControl } from './parts'
import { notificationKind } from './statelabels'
import playIcon from 'icon:play'

export const spanChoices = (spans: string[]): { id: string; label: string }[] =>
  spans.map((id) => ({ id, label: lengthText((secondsOf(id) ?? 0) * 1000) }))

/** Shown next to Save. Backtests the edit: lists the notifications that it would have sent over the past days. */
export function BacktestButton({ edit, isComplete = () => true }: { edit: BacktestEdit; isComplete?: () => boolean }): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const [span, setSpan] = useState('1d')
  return (
    <>
      <Button icon={playIcon} label={t('alerting.runBacktest')} onClick={() => setOpen(isComplete())} />
      {isOpen && (
        <Dialog wide title={t('alerting.backtestTitle')} onClose={() => setOpen(false)}>
          <div class="row wrap">
            <p class="soft grow">{t('alerting.backtestAbout')}</p>
            <SegmentedControl
              label={t('alerting.lookBack')}
              choices={spanChoices(['1h', '6h', '1d', '3d', '7d'])}
              choice={span}
              onChoice={setSpan}
            />
          </div>
          <Backtest key={span} edit={edit} span={span} />
        </Dialog>
      )}
    </>
  )
}

function Backtest({ edit, span }: { edit: BacktestEdit; span: string }): JSX.Element {
  const outcome = useData(span, (signal) => runBacktest(edit, `now-${span}`, signal))
  const [onlyDifferent, setOnlyDifferent] = useState(false)
  const to = (name: string, notifications: BacktestNotification[]): BacktestNotification[] =>
    notifications.filter((one) => one.receiver === name && (one.differs || !onlyDifferent))
  return (
    <RequestState to={outcome}>
      {({ receivers, before, after, notes }) => (
        <>
          <div role="alert">
            <Banner
              state="info"
              word={t(
                'alerting.wouldSend',
                receivers.reduce((sum, one) => sum + one.after, 0),
              )}
            >
              {t('alerting.withoutEdit', countText(receivers.reduce((sum, one) => sum + one.before, 0)))}
            </Banner>
          </div>
          {notes.map((note) => (
            <p key={note} class="soft">
              {note}
            </p>
          ))}
          {receivers.length > 0 && <Check label={t('alerting.onlyDifferent')} checked={onlyDifferent} onChecked={setOnlyDifferent} />}
          {receivers.map((one) => (
            <section key={one.name} class="alert-box stack">
              <h3>{one.name}</h3>
              <div class="alert-halves">
                <BacktestColumn
                  title={t('alerting.before')}
                  count={one.before}
                  mark={t('alerting.dropped')}
                  notifications={to(one.name, before)}
                />
                <BacktestColumn
                  title={t('alerting.after')}
                  count={one.after}
                  mark={t('alerting.added')}
                  notifications={to(one.name, after)}
                />
              </div>
            </section>
          ))}
        </>
      )}
    </RequestState>
  )
}

function BacktestColumn({
  title,
  count,
  mark,
  notifications,
}: {
  title: string
  count: number
  mark: string
  notifications: BacktestNotification[]
}): JSX.Element {
  return (
    <div>
      <p class="soft">
        {title} <span class="count calm">{countText(count)}</span>
      </p>
      <ShowMore of={notifications}>
        {(shown) => (
          <ul class="alert-lines" aria-label={title}>
            {shown.map((one, index) => (
              <li key={index}>
                <p class="row">
                  <StateWord {...notificationKind(one)} />
                  <span>{one.integrationName}</span>
                  <span class="soft grow">
                    <Timestamp at={one.at} />
                  </span>
                  {one.differs && <span class="badge info">{mark}</span>}
                </p>
                {one.title}
              </li>
            ))}
          </ul>
        )}
      </ShowMore>
    </div>
  )
}
