// Shows the alert rules linked to panels: their state in the panel header, and their history as annotations.
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { Annotation } from '../../generated/api'
import { listTransitions, MAX_TRANSITIONS, type Transition } from '../api/alerthistory'
import { listRules } from '../api/alerting'
import { findRules, type RuleRow } from '../api/alertrules'
import { withQuery } from '../api/client'
import type { Result } from '../api/result'
import { url } from '../app/router'
import { ruleUrl } from '../pages/alerting/urls'
import { lanesOf, steadyLanes, type Lane } from '../pages/alerting/rules/lanes'
import { instanceState, listedRuleState, RULE_STATES, ruleState } from '../pages/alerting/statelabels'
import { Glyph } from '../ui/glyph'
import { t } from '../ui/i18n'
import { useLive } from '../ui/uselive'
import type { DashboardModel } from './dashboardmodel'
import type { Instants } from './time/range'

const POLL_INTERVAL_MS = 10_000
const MAX_RULES = 500
const COLOURS: Record<string, string> = { down: 'red', degraded: 'yellow', warning: 'orange', unknown: 'blue' }

function panelBadges(dashboardUid: string, rules: RuleRow[], isCurrent = true): Record<number, JSX.Element> {
  const marks: Record<number, JSX.Element> = {}
  const states = rules.map((rule) => ({ panelId: rule.panelId, uid: rule.uid, state: listedRuleState(rule) }))
  for (const { panelId, uid, state } of states.toSorted((a, b) => RULE_STATES.indexOf(a.state) - RULE_STATES.indexOf(b.state))) {
    if (!panelId || marks[panelId]) continue
    const titles = rules.filter((one) => one.panelId === panelId).map((one) => one.title)
    const shown = isCurrent ? ruleState(state) : ({ state: 'unknown', word: t('panel.alertUnknown') } as const)
    marks[panelId] = (
      <a
        class={`badge alert-mark ${shown.state}`}
        href={titles.length > 1 ? url(withQuery('alerting/list', { dashboardUid })) : ruleUrl(uid)}
        data-tip={titles.join(', ')}
        aria-label={`${shown.word}: ${titles.join(', ')}`}
      >
        <Glyph {...shown} />
        <span>{shown.word}</span>
      </a>
    )
  }
  return marks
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

async function annotationsOf(
  dashboardUid: string,
  rules: RuleRow[],
  shown: Instants,
  signal: AbortSignal,
): Promise<Annotation[] | undefined> {
  const range = { from: Math.round(shown.from), to: Math.round(Math.min(shown.to, Date.now())) }
  const [history, now] = await Promise.all([
    transitionsFor(dashboardUid, range, signal),
    listRules({ dashboard_uid: dashboardUid }, signal),
  ])
  if (!history.ok || !now.ok) return undefined
  const lanes = lanesOf(history.value, range)
  return rules.flatMap((rule) =>
    bandsOf(rule, [
      ...lanes.filter((lane) => lane.ruleUid === rule.uid),
      ...steadyLanes(rule.uid, now.value.find((one) => one.uid === rule.uid)?.alerts ?? [], lanes, range),
    ]),
  )
}

export default function AlertStates({ model }: { model: DashboardModel }): null {
  const { uid, alerts, instants } = model
  const known = useRef<RuleRow[]>([])
  useLive(
    async (signal) => {
      const found = await findRules({ dashboardUid: uid, limit: MAX_RULES }, signal)
      if (found.ok) known.current = found.value.rules
      if (!signal.aborted) alerts.marks.value = panelBadges(uid, known.current, found.ok)
      if (!found.ok) return found
      const bands = await annotationsOf(uid, found.value.rules, instants.peek(), signal)
      if (bands && JSON.stringify(bands) !== JSON.stringify(alerts.bands.peek())) alerts.bands.value = bands
      return found
    },
    POLL_INTERVAL_MS,
    JSON.stringify(instants.value),
  )
  return null
}
