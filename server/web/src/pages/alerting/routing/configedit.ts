// Edits of the Alertmanager configuration, which is one document. Two users conflict only if they edit the same part.
import { getConfig, saveConfig, type Config, type Policy, type Routing } from '../../../api/alertrouting'
import { ok, type Result } from '../../../api/result'
import { may } from '../../../app/session'
import { t } from '../../../ui/i18n'
import { toast } from '../../../ui/toast'
import { drafts } from '../../../ui/typing'
import { conflictBetween } from '../conflict'

export const mayEditRouting = (): boolean => may('alert.notifications:write')

export type ConfigEdit = { part: (config: Config) => unknown; apply: (config: Config) => Config }

function showNewWarnings(warnings: string[], before: Config): boolean {
  const integrations = before.alertmanager_config.receivers.flatMap((contactPoint) => contactPoint.grafana_managed_receiver_configs)
  const known = new Set(integrations.flatMap((one) => one.warnings ?? []))
  const added = new Set(warnings.filter((warning) => !known.has(warning)))
  for (const warning of added) toast(t('alerting.savedWithWarning', warning), { state: 'warning' })
  return added.size > 0
}

export type Saved = { hasWarned: boolean }
export const confirmSaved = ({ hasWarned }: Saved): void => void (hasWarned || toast(t('alerting.saved')))

export const POLICY_DRAFT = 'policies'
export type PolicyDraft = { root: Policy; base: Config }

/** Lets unsaved policies follow a rename. */
function applyToPolicyDraft(apply: ConfigEdit['apply']): void {
  const draft = drafts.get(POLICY_DRAFT) as PolicyDraft | undefined
  if (!draft) return
  const root = apply(withRouting(draft.base, { route: draft.root })).alertmanager_config.route
  drafts.set(POLICY_DRAFT, { root, base: apply(draft.base) })
}

type Shown = { value: Config | undefined; again: (latest: Config) => void }

/** `shown` is the configuration that the user started from. It is reloaded after a conflict, so saving again overwrites. */
export async function editConfig(shown: Shown, { part, apply }: ConfigEdit): Promise<Result<Saved>> {
  const latest = await getConfig()
  if (!latest.ok) return latest
  const response = conflictBetween(part(shown.value ?? latest.value), part(latest.value)) ?? (await saveConfig(apply(latest.value)))
  if (response.ok) applyToPolicyDraft(apply)
  shown.again(latest.value)
  return response.ok ? ok({ hasWarned: showNewWarnings(response.value, latest.value) }) : response
}

export const withRouting = (config: Config, part: Partial<Routing>): Config => ({
  ...config,
  alertmanager_config: { ...config.alertmanager_config, ...part },
})

/** Replaces or appends an item, or removes it if `next` is undefined. */
export function putAt<T>(list: T[], index: number, next: T | undefined): T[] {
  return list.toSpliced(index < 0 ? list.length : index, 1, ...(next ? [next] : []))
}

export const nameError = (name: string, before: string, all: string[]): string | undefined =>
  name.trim() !== before && all.includes(name.trim()) ? t('alerting.nameTaken') : undefined
