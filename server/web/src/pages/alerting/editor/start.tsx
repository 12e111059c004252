// The initial content of the rule form.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { getRule, ruleDecoder, type Rule, type RuleDraft } from '../../../api/alertrules'
import { ok, type Result } from '../../../api/result'
import { place, type Place } from '../../../app/router'
import { t } from '../../../ui/i18n'
import { NotPermitted } from '../../notpermitted'
import { sourceChoices, sourceOf } from '../forms/choices'
import type { SubpageProps } from '../subpageprops'
import { useList } from '../parts'
import { RuleMissing } from '../rules/rulepage'
import { RuleEditor } from './editor'
import { newQuery, newThresholdRule, withRecording } from './steps'

const DEFAULT_SECONDS = 60

/** Reads the rule that a panel menu put into the URL fragment. */
function ruleFromUrl(hash: string): Rule | undefined {
  try {
    const read = ruleDecoder(JSON.parse(decodeURIComponent(hash.replace('#', ''))), '')
    return read.ok ? read.value : undefined
  } catch {
    return undefined
  }
}

async function firstDraft({ path, query, hash }: Place, signal: AbortSignal): Promise<Result<RuleDraft>> {
  const copied = query.get('copyFrom')
  if (copied) {
    const stored = await getRule(copied, signal)
    if (!stored.ok) return stored
    const { rule } = stored.value
    return ok({
      ...stored.value,
      rule: { ...rule, uid: undefined, provenance: undefined, alert_name: undefined, title: t('alerting.copyOf', rule.title) },
    })
  }
  const source = sourceChoices()[0]?.value ?? ''
  const rule =
    ruleFromUrl(hash) ?? withRecording(newThresholdRule([newQuery('A', source, sourceOf(source).type)]), path.endsWith('recording'))
  return ok({ rule, intervalSeconds: DEFAULT_SECONDS, version: 0 })
}

export function NewRule({ onReady }: SubpageProps): JSX.Element {
  const [here] = useState(place.peek())
  const first = useList((signal) => firstDraft(here, signal), 0, onReady)
  return first.value ? (
    <RuleEditor uid={undefined} draftKey={`${here.path}?${here.query}${here.hash}`} first={first.value} />
  ) : (
    <RuleMissing list={first} />
  )
}

export function EditRule({ uid, onReady }: SubpageProps & { uid: string }): JSX.Element {
  const stored = useList((signal) => getRule(uid, signal), 0, onReady)
  if (!stored.value) return <RuleMissing list={stored} />
  if (stored.value.rule.provenance) return <NotPermitted>{t('alerting.provisionedRule')}</NotPermitted>
  return stored.value.canEdit ? (
    <RuleEditor uid={uid} draftKey={`rule ${uid}`} first={stored.value} />
  ) : (
    <NotPermitted>{t('error.forbiddenDo')}</NotPermitted>
  )
}
