import type { JSX } from 'preact'
import type { TakenOver } from '../../../api/alertimport'
import { countText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { readable, t } from '../../../ui/i18n'
import { Some } from '../parts'

export const Figures = ({ of }: { of: [string, number][] }): JSX.Element => (
  <dl class="alert-figures card-body">
    {of.map(([name, count]) => (
      <div key={name}>
        <dt class="soft caption">{name}</dt>
        <dd>{countText(count)}</dd>
      </div>
    ))}
  </dl>
)

/** What files hold, and what of each is not taken over; those with errors first. */
export function TakeoverReport({ of }: { of: TakenOver }): JSX.Element {
  return (
    <>
      <Figures
        of={[
          [t('alerting.rules'), of.rules],
          [t('alerting.recordingRules'), of.recordingRules],
          [t('alerting.contactPoints'), of.contactPoints],
          [t('alerting.policies'), of.policies],
          [t('alerting.timings'), of.timings],
          [t('alerting.templates'), of.templates],
          [t('alerting.inhibitions'), of.inhibitRules],
        ]}
      />
      <ul class="alert-entries">
        {of.files
          .toSorted((a, b) => Number(!a.error) - Number(!b.error))
          .map(({ name, error, notes }, index) => (
            <li key={index}>
              <p class="row">
                <b class="strong grow">{name}</b>
                {error ? (
                  <StateWord state="down" word={t('alerting.error')} />
                ) : notes.length > 0 ? (
                  <StateWord state="warning" word={t('alerting.noteCount', notes.length)} />
                ) : (
                  <StateWord state="ok" word={t('alerting.whole')} />
                )}
              </p>
              {error && <p>{readable(error)}</p>}
              <Some of={notes}>
                {(shown) =>
                  shown.map((note, at) => (
                    <p key={at}>
                      <code class="soft">{note.place}</code> {readable(note.text)}
                    </p>
                  ))
                }
              </Some>
            </li>
          ))}
      </ul>
    </>
  )
}
