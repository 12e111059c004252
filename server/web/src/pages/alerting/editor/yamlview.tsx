import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { parse, stringify } from 'yaml'
import { ruleDecoder, type RuleDraft } from '../../../api/alertrules'
import { isRecord } from '../../../api/decode'
import { fail, ok, type Result } from '../../../api/result'
import { t } from '../../../ui/i18n'
import { durationOf, secondsOf } from '../forms/durations'
import { TextAreaField, type ValueProps } from '../forms/fields'

/** Fields managed by the server are hidden. */
const HIDDEN_FIELDS = { id: undefined, uid: undefined, orgID: undefined, updated: undefined, provenance: undefined }

export const yamlOf = ({ rule: { title, ...rule }, intervalSeconds }: RuleDraft): string =>
  stringify({ title, interval: durationOf(intervalSeconds), ...rule, ...HIDDEN_FIELDS }, { lineWidth: 0, aliasDuplicateObjects: false })

/** Parses YAML into a draft, or returns an error message. */
export function draftOfYaml(text: string, before: RuleDraft): Result<RuleDraft, string> {
  let document: unknown
  try {
    // The round trip through JSON rejects circular YAML aliases.
    document = JSON.parse(JSON.stringify(parse(text, { merge: true, logLevel: 'error' })))
  } catch (problem) {
    return fail((problem instanceof Error ? problem.message : String(problem)).replace(/:?\n.*/s, ''))
  }
  const { interval = durationOf(before.intervalSeconds), ...rest } = isRecord(document) ? document : {}
  const rule = ruleDecoder(rest, '')
  if (!rule.ok) return fail(t('alerting.expectedIn', rule.error.expected, rule.error.field))
  const intervalSeconds = secondsOf(String(interval))
  if (!intervalSeconds) return fail(`interval: ${t('alerting.durationExpected')}`)
  return ok({
    ...before,
    rule: { ...rule.value, uid: before.rule.uid },
    intervalSeconds,
    ...(intervalSeconds !== before.intervalSeconds && { isIntervalChosen: true }),
  })
}

/** Edits the form's draft as YAML. It is a separate chunk because the YAML library is as large as all alerting pages together. */
export default function YamlView({ value, onValue }: ValueProps<RuleDraft>): JSX.Element {
  const [text, setText] = useState(() => yamlOf(value))
  const [error, setError] = useState<string>()
  const onText = (next: string): void => {
    const read = draftOfYaml(next, value)
    setText(next)
    setError(read.ok ? undefined : read.error)
    if (read.ok) onValue(read.value)
  }
  return (
    <div class="card card-body">
      <TextAreaField label={t('alerting.asYaml')} rows={32} value={text} onValue={onText} error={error} />
    </div>
  )
}
