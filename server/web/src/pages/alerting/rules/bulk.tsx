import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { LabelSet } from '../../../api/alertcalls'
import { editRules, findRules } from '../../../api/alertrules'
import { ok, type Result } from '../../../api/result'
import { Button } from '../../../ui/button'
import { errorSentence } from '../../../ui/errors'
import { SelectField } from '../../../ui/field'
import { countText } from '../../../ui/format'
import { t } from '../../../ui/i18n'
import { toast } from '../../../ui/toast'
import { withEmptyOption, contactPointChoices, sourceChoices, useRouting } from '../forms/choices'
import { ListField } from '../forms/fields'
import { PairFields } from '../forms/repeated'
import { FormDialog, FormError, useSending } from '../../../ui/saving'
import { useDebouncedRequest } from '../../../ui/typing'
import { BacktestButton } from '../backtest'
import xIcon from 'icon:x'

type Filter = Parameters<typeof findRules>[0]
type Props = {
  selected: ReadonlySet<string>
  onSelected: (selected: ReadonlySet<string>) => void
  filter: Filter
  total: number
  onEdited: () => void
}

async function allUids(filter: Filter): Promise<Result<ReadonlySet<string>>> {
  const uids: string[] = []
  for (;;) {
    const page = await findRules({ ...filter, offset: uids.length, limit: 1000 })
    if (!page.ok) return page
    uids.push(...page.value.rules.map((rule) => rule.uid))
    if (page.value.rules.length === 0 || uids.length >= page.value.total) return ok(new Set(uids))
  }
}

/** Bulk actions for the selected rules. Each action is atomic. */
export function BulkBar({ selected, onSelected, filter, total, onEdited }: Props): JSX.Element {
  const [isEditing, setEditing] = useState(false)
  const { busy, error, send } = useSending()
  const uids = [...selected]
  const done = (changed: string[]): void => {
    toast(t('alerting.rulesChanged', changed.length))
    onSelected(new Set())
    onEdited()
  }
  return (
    <div class="alert-bar">
      <b class="strong">{t('alerting.rulesChosen', uids.length)}</b>
      {uids.length < total && (
        <Button
          kind="ghost"
          busy={busy}
          label={t('alerting.selectAll', countText(total))}
          onClick={() => send(allUids(filter), onSelected)}
        />
      )}
      <span class="grow" />
      <FormError error={error} />
      <Button label={t('alerting.pause')} onClick={() => send(editRules({ uids, paused: true }), done)} />
      <Button label={t('alerting.resume')} onClick={() => send(editRules({ uids, paused: false }), done)} />
      <Button label={t('alerting.editMany')} onClick={() => setEditing(true)} />
      <Button kind="ghost" icon={xIcon} name={t('alerting.selectNone')} onClick={() => onSelected(new Set())} />
      {isEditing && <BulkForm uids={uids} onClose={() => setEditing(false)} onSaved={done} />}
    </div>
  )
}

/** A sentinel that cannot be the name of a contact point. */
const BY_POLICIES = '\0'

function BulkForm({ uids, ...dialog }: { uids: string[]; onClose: () => void; onSaved: (changed: string[]) => void }): JSX.Element {
  const [labels, setLabels] = useState<LabelSet>({})
  const [removeLabels, setRemoveLabels] = useState<string[]>()
  const [from, setFrom] = useState('')
  const [to, setTo] = useState('')
  const [receiver, setReceiver] = useState('')
  const routing = useRouting()
  const changes = {
    ...(Object.keys(labels).length > 0 && { setLabels: labels }),
    ...(removeLabels && { removeLabels }),
    ...(to && { datasource: { to, ...(from && { from }) } }),
    ...(receiver && { receiver: receiver === BY_POLICIES ? '' : receiver }),
  }
  const bulk = { uids, ...changes }
  const effect = useDebouncedRequest(changes, async (_, signal) =>
    Object.keys(changes).length > 0 ? editRules({ ...bulk, dryRun: true }, signal) : ok([]),
  )
  return (
    <FormDialog
      {...dialog}
      title={t('alerting.editRules', uids.length)}
      save={() => editRules(bulk)}
      beside={<BacktestButton edit={{ bulk }} />}
    >
      <PairFields legend={t('alerting.setLabels')} value={labels} onValue={setLabels} />
      <ListField label={t('alerting.removeLabels')} placeholder="team, tier" value={removeLabels} onValue={setRemoveLabels} />
      <div class="alert-fields">
        <SelectField
          label={t('alerting.replaceSource')}
          value={from}
          onValue={setFrom}
          options={withEmptyOption(t('alerting.any'), sourceChoices())}
        />
        <SelectField
          label={t('alerting.replaceWith')}
          value={to}
          onValue={setTo}
          options={withEmptyOption(t('alerting.unchanged'), sourceChoices())}
        />
      </div>
      <SelectField
        label={t('alerting.contactPoint')}
        value={receiver}
        onValue={setReceiver}
        options={withEmptyOption(t('alerting.unchanged'), [
          { value: BY_POLICIES, text: t('alerting.byPolicies') },
          ...contactPointChoices(routing),
        ])}
      />
      <p class="soft" aria-live="polite">
        {effect.error ? errorSentence(effect.error) : t('alerting.wouldChange', effect.value?.length ?? 0)}
      </p>
    </FormDialog>
  )
}
