// Shows the alert rules linked to panels: their state in the panel header, and their history as annotations.
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { Annotation } from '../../generated/api'
import { listTransitions, MAX_TRANSITIONS, type Transition } from '../api/alerthistory'
import { listRules, type Alert, type AlertRule } from '../api/alerting'
import { findRules, type RuleRow } from '../api/alertrules'
import { withQuery } from '../api/client'
import type { Result } from '../api/result'
import { url } from '../app/router'
import { linkedClone, ruleUrl } from '../pages/alerting/urls'
import { lanesOf, steadyLanes, type Lane } from '../pages/alerting/rules/lanes'
import { instanceState, listedRuleState, RULE_STATES, ruleState } from '../pages/alerting/statelabels'
import type { PanelAnnotation } from '../panels/environment'
import { Glyph } from '../ui/glyph'
import { t } from '../ui/i18n'
import { useLive } from '../ui/uselive'
import type { PanelCell } from './cell'
import type { DashboardModel } from './dashboardmodel'
import { findCell, referenceOf } from './repeats'
import type { Instants } from './time/range'

const POLL_INTERVAL_MS = 10_000
const MAX_RULES = 500
const COLOURS: Record<string, string> = { down: 'red', degraded: 'yellow', warning: 'orange', unknown: 'blue' }

/** `clone` names the copy of a repeated panel that the rule was made from. */
type LinkedRule = RuleRow & { clone: string | undefined; alerts: Alert[] }

function linkedRule(rule: RuleRow, details: AlertRule[]): LinkedRule {
  const { annotations, alerts = [] } = details.find((one) => one.uid === rule.uid) ?? {}
  return { ...rule, alerts, clone: linkedClone(rule.panelId, annotations?.['__dashboardVariables__']) }
}

const fitsClone = (clone: string | undefined, cell: PanelCell | undefined): boolean =>
  !clone || !cell?.placed.peek().repeatValues || clone === referenceOf(cell)

function badgeOf(cell: PanelCell, dashboardUid: string, all: LinkedRule[], isCurrent: boolean): JSX.Element | null {
  const rules = all.filter(({ panelId, clone }) => panelId && panelId === cell.placed.peek().id && fitsClone(clone, cell))
  const [worst] = rules.toSorted((a, b) => RULE_STATES.indexOf(listedRuleState(a)) - RULE_STATES.indexOf(listedRuleState(b)))
  if (!worst) return null
  const titles = rules.map((one) => one.title).join(', ')
  const shown = isCurrent ? ruleState(listedRuleState(worst)) : ({ state: 'unknown', word: t('panel.alertUnknown') } as const)
  return (
    <a
      class={`badge alert-mark ${shown.state}`}
      href={rules.length > 1 ? url(withQuery('alerting/list', { dashboardUid })) : ruleUrl(worst.uid)}
      data-tip={titles}
      aria-label={`${shown.word}: ${titles}`}
    >
      <Glyph {...shown} />
      <span>{shown.word}</span>
    </a>
  )
}

/** One band per period in which any alert of the rule was in a given state. One band per alert would hide the chart. */
export function bandsOf({ title, panelId }: Pick<RuleRow, 'title' | 'panelId'>, lanes: Lane[]): Annotation[] {
  const bands: Annotation[] = []
  for (const { state, from, to } of lanes.flatMap((lane) => lane.segments).toSorted((a, b) => a.from - b.from)) {
    const shown = instanceState(state)
    const colour = COLOURS[shown.state]
    const last = bands.findLast((one) => one.colour === colour)
    if (last?.timeEnd && last.timeEnd >= from) last.timeEnd = Math.max(last.timeEnd, to)
    else if (colour)
      bands.push({ time: from, timeEnd: to, title: `${shown.word}: ${title}`, text: '', colour, ...(panelId && { panels: [panelId] }) })
  }
  return bands
}

/**
 * Also loads the transitions after the range, unless there are too many. Only they reveal an alert that fired throughout the range and has
 * since resolved.
 */
async function transitionsFor(dashboardUid: string, range: Instants, signal: AbortSignal): Promise<Result<Transition[]>> {
  const since = await listTransitions({ dashboardUid, from: range.from }, signal)
  return since.ok && since.value.length >= MAX_TRANSITIONS ? listTransitions({ dashboardUid, ...range }, signal) : since
}

async function annotationsOf(model: DashboardModel, rules: LinkedRule[], signal: AbortSignal): Promise<PanelAnnotation[] | undefined> {
  const shown = model.instants.peek()
  const range = { from: Math.round(shown.from), to: Math.round(Math.min(shown.to, Date.now())) }
  const history = await transitionsFor(model.uid, range, signal)
  if (!history.ok) return undefined
  const lanes = lanesOf(history.value, range)
  return rules.flatMap((rule) => {
    const own = [...lanes.filter((lane) => lane.ruleUid === rule.uid), ...steadyLanes(rule.uid, rule.alerts, lanes, range)]
    const fitsPanel = (key: string): boolean => fitsClone(rule.clone, findCell(model.session.cells.peek(), key))
    return bandsOf(rule, own).map((band) => Object.assign(band, { fitsPanel }))
  })
}

export default function AlertStates({ model }: { model: DashboardModel }): null {
  const { uid, alerts, instants } = model
  const known = useRef<LinkedRule[]>([])
  useLive(
    async (signal) => {
      const [found, details] = await Promise.all([
        findRules({ dashboardUid: uid, limit: MAX_RULES }, signal),
        listRules({ dashboard_uid: uid }, signal),
      ])
      const isCurrent = found.ok && details.ok
      if (isCurrent) known.current = found.value.rules.map((rule) => linkedRule(rule, details.value))
      if (!signal.aborted) alerts.badgeOf.value = (cell) => badgeOf(cell, uid, known.current, isCurrent)
      if (!isCurrent) return found
      const bands = await annotationsOf(model, known.current, signal)
      if (bands && JSON.stringify(bands) !== JSON.stringify(alerts.bands.peek())) alerts.bands.value = bands
      return found
    },
    POLL_INTERVAL_MS,
    JSON.stringify(instants.value),
  )
  return null
}
