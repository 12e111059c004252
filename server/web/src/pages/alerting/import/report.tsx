import type { JSX } from 'preact'
import type { ImportResult } from '../../../api/alertimport'
import { countText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { ShowMore } from '../parts'

export const Statistics = ({ of }: { of: [string, number][] }): JSX.Element => (
  <dl class="alert-figures card-body">
    {of.map(([name, count]) => (
      <div key={name}>
        <dt class="soft caption">{name}</dt>
        <dd>{countText(count)}</dd>
      </div>
    ))}
  </dl>
)

/** Lists the content of each file and what is not imported. Files with errors come first. */
export function ImportReport({ of }: { of: ImportResult }): JSX.Element {
  return (
    <>
      <Statistics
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
              {error && <p>{error}</p>}
              <ShowMore of={notes}>
                {(shown) =>
                  shown.map((note, at) => (
                    <p key={at}>
                      <code class="soft">{note.place}</code> {note.text}
                    </p>
                  ))
                }
              </ShowMore>
            </li>
          ))}
      </ul>
    </>
  )
}
