import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { rehearse, type Rehearsed, type RehearsedEdit } from '../../api/alerthistory'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { Check } from '../../ui/field'
import { countText, lengthText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { readable, t } from '../../ui/i18n'
import { useData } from '../../ui/usedata'
import { secondsOf } from './forms/durations'
import { Answered, Moment, Some, Switch } from './parts'
import { messageKind } from './words'
import playIcon from 'icon:play'

export const spanChoices = (spans: string[]): { id: string; label: string }[] =>
  spans.map((id) => ({ id, label: lengthText((secondsOf(id) ?? 0) * 1000) }))

/** Stands beside Save: what the edit would have sent over the past days. */
export function RehearseButton({ edit, isComplete = () => true }: { edit: RehearsedEdit; isComplete?: () => boolean }): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const [span, setSpan] = useState('1d')
  return (
    <>
      <Button icon={playIcon} label={t('alerting.rehearse')} onClick={() => setOpen(isComplete())} />
      {isOpen && (
        <Dialog wide title={t('alerting.rehearsal')} onClose={() => setOpen(false)}>
          <div class="row wrap">
            <p class="soft grow">{t('alerting.rehearsalAbout')}</p>
            <Switch label={t('alerting.lookBack')} choices={spanChoices(['1h', '6h', '1d', '3d', '7d'])} choice={span} onChoice={setSpan} />
          </div>
          <Rehearsal key={span} edit={edit} span={span} />
        </Dialog>
      )}
    </>
  )
}

function Rehearsal({ edit, span }: { edit: RehearsedEdit; span: string }): JSX.Element {
  const outcome = useData(span, (signal) => rehearse(edit, `now-${span}`, signal))
  const [onlyDifferent, setOnlyDifferent] = useState(false)
  const to = (name: string, messages: Rehearsed[]): Rehearsed[] =>
    messages.filter((one) => one.receiver === name && (one.differs || !onlyDifferent))
  return (
    <Answered to={outcome}>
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
              {readable(note)}
            </p>
          ))}
          {receivers.length > 0 && <Check label={t('alerting.onlyDifferent')} checked={onlyDifferent} onChecked={setOnlyDifferent} />}
          {receivers.map((one) => (
            <section key={one.name} class="alert-box stack">
              <h3>{one.name}</h3>
              <div class="alert-halves">
                <Side title={t('alerting.before')} count={one.before} mark={t('alerting.dropped')} messages={to(one.name, before)} />
                <Side title={t('alerting.after')} count={one.after} mark={t('alerting.added')} messages={to(one.name, after)} />
              </div>
            </section>
          ))}
        </>
      )}
    </Answered>
  )
}

function Side({ title, count, mark, messages }: { title: string; count: number; mark: string; messages: Rehearsed[] }): JSX.Element {
  return (
    <div>
      <p class="soft">
        {title} <span class="count calm">{countText(count)}</span>
      </p>
      <Some of={messages}>
        {(shown) => (
          <ul class="alert-lines" aria-label={title}>
            {shown.map((one, index) => (
              <li key={index}>
                <p class="row">
                  <StateWord {...messageKind(one)} />
                  <span>{one.integrationName}</span>
                  <span class="soft grow">
                    <Moment at={one.at} />
                  </span>
                  {one.differs && <span class="badge info">{mark}</span>}
                </p>
                {one.title}
              </li>
            ))}
          </ul>
        )}
      </Some>
    </div>
  )
}
