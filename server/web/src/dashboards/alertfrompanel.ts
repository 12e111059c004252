// Creates an alert rule from a panel. Rules do not support variables, so the queries use the current variable values.
import type { QueryInfo, VariableLine } from '../../generated/api'
import type { Step } from '../api/alertrules'
import { getDashboard } from '../api/dashboards'
import { isRecord } from '../api/decode'
import { navigate } from '../app/router'
import { languageOf, newQuery, newThresholdRule } from '../pages/alerting/editor/steps'
import { recordsIn } from '../pages/alerting/editor/storedpanels'
import { sourceOf } from '../pages/alerting/forms/choices'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import type { PanelCell } from './cell'
import { executedQuery, fetchFullView } from './fullview'
import type { DashboardModel } from './dashboardmodel'
import { loadPanelModel } from './panelmodel'
import { referenceOf } from './repeats'
import { writeUrl } from './urlstate'

type Json = Record<string, unknown>

const valueAtPath = (value: unknown, ...path: string[]): unknown =>
  path.reduce((outer, name) => (isRecord(outer) ? outer[name] : undefined), value)

/** Replaces variables in a target. Needed for languages whose query the server reports only with the time range filled in. */
export function interpolateVariables(target: Json, variables: VariableLine[]): Json {
  const valueOf = (whole: string, ...names: (string | undefined)[]): string => {
    const values = variables.find((one) => names.slice(0, 3).includes(one.name))?.current.value ?? [whole]
    return values.includes('$__all') ? '.*' : values.length > 1 ? `(${values.join('|')})` : values.join()
  }
  return JSON.parse(JSON.stringify(target), (_, value: unknown) =>
    typeof value === 'string' ? value.replace(/\$(\w+)|\$\{(\w+)[^}]*\}|\[\[(\w+)\]\]/g, valueOf) : value,
  )
}

function stepOf(query: QueryInfo, target: Json, variables: VariableLine[]): Step {
  const { refId, sourceUid = '' } = query
  const { type } = sourceOf(sourceUid)
  const step = newQuery(refId, sourceUid, type)
  return {
    ...step,
    model: ['influx', 'test'].includes(languageOf(type))
      ? { ...interpolateVariables(target, variables), datasource: undefined, hide: undefined }
      : { ...step.model, ...executedQuery(query) },
  }
}

/** Opens the rule form with the panel's queries, highest threshold and folder, and a link back to the panel. */
export async function createAlertFromPanel(model: DashboardModel, cell: PanelCell): Promise<void> {
  const { href } = location
  const { signal } = new AbortController()
  const { id, repeatValues } = cell.placed.peek()
  const [view, stored] = await Promise.all([fetchFullView(model, cell, signal), getDashboard(model.uid)])
  const panel = stored.ok ? await loadPanelModel(stored.value.dashboard, id, signal) : undefined
  if (location.href !== href) return undefined
  if (!stored.ok || !view?.queries?.length) return toast(t('alerting.nothingToWatch'), { state: 'info' })
  const targets = recordsIn(panel?.['targets'])
  const steps = view.queries.map((query, index) =>
    stepOf(query, targets.find((one) => one['refId'] === query.refId) ?? targets[index] ?? {}, model.session.variables.peek()),
  )
  const limit = recordsIn(valueAtPath(panel, 'fieldConfig', 'defaults', 'thresholds', 'steps') ?? panel?.['thresholds']).at(-1)?.['value']
  const chosen = model.session.variables.peek().filter((one) => one.type !== 'constant' && one.state === 'ready')
  const viewPanel = repeatValues ? referenceOf(cell) : null
  const variables = writeUrl('', { viewPanel, variables: Object.fromEntries(chosen.map((one) => [one.name, one.current.value])) }).slice(1)
  const rule = {
    ...newThresholdRule(steps, Number(limit) || 0),
    title: view.title,
    folderUID: stored.value.meta.folderUid,
    annotations: { __dashboardUid__: model.uid, __panelId__: String(id), ...(variables && { __dashboardVariables__: variables }) },
  }
  // The rule goes into the URL fragment, which is not sent and so cannot exceed a proxy's URL length limit.
  return navigate(`alerting/new#${encodeURIComponent(JSON.stringify(rule))}`)
}
