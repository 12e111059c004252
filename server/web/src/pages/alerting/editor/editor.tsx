import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { createRule, listVersions, saveRule, type Rule, type RuleDraft } from '../../../api/alertrules'
import type { ApiError } from '../../../api/result'
import { navigate } from '../../../app/router'
import { PanelNotes } from '../../../queries/panelnotes'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { t } from '../../../ui/i18n'
import { later } from '../../../ui/later'
import { Loading } from '../../../ui/states'
import { useData } from '../../../ui/usedata'
import { ruleUrl } from '../urls'
import { useFolders } from '../forms/choices'
import type { ValueProps } from '../forms/fields'
import { confirmDiscard, focusInvalidField, FormError, useSending } from '../../../ui/saving'
import { useDraft } from '../../../ui/typing'
import { SegmentedControl } from '../parts'
import { BacktestButton } from '../backtest'
import { Changes } from '../rules/versions'
import { RulePreview } from './preview'
import { Sections } from './sections'
import { fitsSimpleForm, isQueryEmpty } from './steps'

const useYamlView = later(() => import('./yamlview'))

type View = 'short' | 'long' | 'yaml'

const randomUid = (): string => [...crypto.getRandomValues(new Uint32Array(3))].map((part) => part.toString(36)).join('')

const isFilledIn = (rule: Rule): boolean =>
  [rule.title, rule.folderUID, rule.ruleGroup, rule.record?.metric].every((text) => text?.trim() !== '') && !rule.data.some(isQueryEmpty)

/** Edits one rule draft in three views, with a preview next to it. */
export function RuleEditor({ uid, draftKey, first }: { uid: string | undefined; draftKey: string; first: RuleDraft }): JSX.Element {
  const [edited, setDraft] = useDraft<RuleDraft>(draftKey)
  const draft = edited ?? first
  const { rule, intervalSeconds } = draft
  const [view, setView] = useState<View>(fitsSimpleForm(rule) ? 'short' : 'long')
  const [newUid] = useState(randomUid)
  const [checks, setChecks] = useState(0)
  const form = useRef<HTMLDivElement>(null)
  const [folders, YamlView, { busy, error, send }] = [useFolders(), useYamlView(view === 'yaml'), useSending()]
  useLayoutEffect(() => void (checks > 0 && focusInvalidField(form.current)), [checks])
  const isComplete = (): boolean => {
    setChecks(checks + 1)
    return !focusInvalidField(form.current) && (view === 'yaml' || isFilledIn(rule))
  }
  const leave = (to: string | undefined): void => {
    setDraft(undefined)
    navigate(to ? ruleUrl(to) : 'alerting/list')
  }
  const save = (version: number): void => {
    if (isComplete()) send(uid ? saveRule(uid, { ...draft, version }) : createRule(newUid, draft), (saved) => leave(saved.rule.uid))
  }
  return (
    <div class="stack">
      <div class="row wrap">
        <h2 class="alert-title grow">{uid ? t('alerting.editNamed', first.rule.title) : t('alerting.newRule')}</h2>
        <Views rule={rule} value={view} onValue={(next) => (view === 'yaml' && focusInvalidField(form.current)) || setView(next)} />
      </div>
      <PanelNotes />
      <div class="alert-columns">
        <div class="stack alert-sections" ref={form}>
          {view !== 'yaml' && (
            <Sections value={draft} onValue={setDraft} folders={folders} isAdvanced={view === 'long'} showErrors={checks > 0} />
          )}
          {view === 'yaml' && (YamlView ? <YamlView value={draft} onValue={setDraft} /> : <Loading />)}
        </div>
        <RulePreview rule={rule} />
      </div>
      <div class="alert-bar">
        {uid && error?.kind === 'conflict' ? (
          <Conflict uid={uid} since={draft.version} error={error} onOverwrite={save} />
        ) : (
          <FormError error={error} />
        )}
        <span class="grow soft">{edited && t('alerting.unsaved')}</span>
        <Button label={t('dialog.cancel')} onClick={async () => (!edited || (await confirmDiscard())) && leave(uid)} />
        {!rule.record && <BacktestButton edit={{ rule, intervalSeconds }} isComplete={isComplete} />}
        <Button kind="primary" busy={busy} label={t('alerting.save')} onClick={() => save(draft.version)} />
      </div>
    </div>
  )
}

const Views = ({ rule, value, onValue }: ValueProps<View> & { rule: Rule }): JSX.Element => (
  <SegmentedControl
    label={t('alerting.show')}
    choice={value}
    onChoice={onValue}
    choices={[
      { id: 'short', label: t('alerting.shortForm'), disabledReason: fitsSimpleForm(rule) ? undefined : t('alerting.tooLong') },
      { id: 'long', label: t('alerting.longForm') },
      { id: 'yaml', label: 'YAML' },
    ]}
  />
)

/**
 * Shows what other users saved in the meantime. Without a newer version, the conflict has another cause, such as the rule now being
 * provisioned from a file.
 */
function Conflict({
  uid,
  since,
  error,
  onOverwrite,
}: {
  uid: string
  since: number
  error: ApiError
  onOverwrite: (version: number) => void
}): JSX.Element {
  const newer = useData(uid, (signal) => listVersions(uid, signal)).value?.filter((one) => one.version > since) ?? []
  const folders = useFolders().choices
  const [newest] = newer
  if (!newest) return <FormError error={error} />
  return (
    <div class="alert-conflict alert-scroll" role="alert">
      <Banner
        state="warning"
        word={t('alerting.conflictWord', newest.updatedBy || t('alerting.somebody'))}
        act={<Button small label={t('alerting.overwrite')} onClick={() => onOverwrite(newest.version)} />}
      >
        {t('alerting.conflict')}
      </Banner>
      <Changes of={newer.toReversed()} folders={folders} />
    </div>
  )
}
