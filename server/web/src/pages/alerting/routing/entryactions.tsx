import type { JSX } from 'preact'
import { listDeletedRules } from '../../../api/alertrules'
import type { Result } from '../../../api/result'
import { Button } from '../../../ui/button'
import { t } from '../../../ui/i18n'
import { confirmDelete, reportResult } from '../../../ui/saving'
import { useLoaded } from '../loading'
import { Provisioned } from '../parts'
import { mayEditRouting } from './configedit'

type Props = {
  name: string
  provenance?: string | undefined
  isUsed?: boolean
  /** What the deletion breaks. */
  warning?: string | undefined
  onEdit: () => void
  onDelete: () => Promise<Result<unknown>>
}

/** Gives the warning for a contact point or mute timing that rules in the trash use. */
export function useTrashWarning(kind: 'receivers' | 'muteTimings'): (name: string) => string | undefined {
  const deleted = useLoaded('trash', listDeletedRules).value ?? []
  return (name) => {
    const titles = deleted.filter((rule) => rule[kind]?.includes(name)).map((rule) => rule.title)
    return titles.length > 0 ? t('alerting.usedInTrash', titles.join(', ')) : undefined
  }
}

/** Edit and Delete buttons for a configuration entry, or its provenance if the user cannot edit it. */
export function EntryActions({ name, provenance, isUsed, warning, onEdit, onDelete }: Props): JSX.Element {
  if (provenance || !mayEditRouting()) return <Provisioned by={provenance} />
  const drop = async (): Promise<void> => {
    if (await confirmDelete(name, [warning, t('alerting.deleteEffect')].filter(Boolean).join(' ')))
      await reportResult(onDelete(), t('alerting.deleted'))
  }
  return (
    <span class="row tight">
      <Button small label={t('alerting.edit')} onClick={onEdit} />
      <Button small label={t('alerting.delete')} disabledReason={isUsed ? t('alerting.inUse') : undefined} onClick={() => void drop()} />
    </span>
  )
}
