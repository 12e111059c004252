import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { LabelSet } from '../../../api/alertcalls'
import type { Matcher } from '../../../api/alerting'
import { findRouteMatches, getConfig, type Config, type Policy, type RouteMatch, type Routing } from '../../../api/alertrouting'
import { ok, type ApiError, type Result } from '../../../api/result'
import { ask } from '../../../ui/ask'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import { Menu, type MenuItem } from '../../../ui/menu'
import { SelectorField, type ValueProps } from '../forms/fields'
import { useLeaveGuard } from '../../../ui/leaveguard'
import { confirmDiscard, FormError, useSending } from '../../../ui/saving'
import { useDebouncedRequest, useDraft } from '../../../ui/typing'
import type { SubpageProps } from '../subpageprops'
import { RequestState, ListPlaceholder, Provisioned, useList } from '../parts'
import { ORIGIN_LABEL } from '../labelsets'
import { BacktestButton } from '../backtest'
import { confirmSaved, editConfig, mayEditRouting, POLICY_DRAFT, withRouting, type PolicyDraft } from './configedit'
import { policyName, RouteMatches } from './grouping'
import { Inhibitions } from './inhibitions'
import { updatePolicyAt, inheritedSettings, movePolicyAt, ownSettingsText, policyAt, TREE_LABEL, treeNameOf } from './policypaths'
import { PolicyTree, type Branch } from './policytree'
import { MuteTimings } from './mutetimings'
import type { ConfigProps } from './configprops'
import { ExportMenu } from '../exportmenu'
import { PolicyForm } from './policyform'
import { TreeField } from './treefield'
import moreIcon from 'icon:ellipsis-vertical'

/** Notification policies, mute timings and inhibition rules. */
export function Policies({ onReady }: SubpageProps): JSX.Element {
  const config = useList(getConfig, 0, onReady)
  return config.value ? <PolicyEditor config={config} routing={config.value.alertmanager_config} /> : <ListPlaceholder list={config} />
}

/** The origins that have an imported tree of their own, which ordinary labels do not reach. */
const originsOfTrees = (root: Policy): string[] =>
  (root.routes ?? []).flatMap((tree) => tree.object_matchers?.find(([name, sign]) => name === ORIGIN_LABEL && sign === '=')?.[2] ?? [])

async function findImportedMatches(request: { labels: LabelSet }, origins: string[], signal: AbortSignal): Promise<Result<RouteMatch[]>> {
  const results = await Promise.all(
    origins.map((origin) => findRouteMatches({ ...request, labels: { ...request.labels, [ORIGIN_LABEL]: origin } }, signal)),
  )
  return results.find((one) => !one.ok) ?? ok(results.flatMap((one) => (one.ok ? one.value : [])))
}

function useRoutingTest(routing: Routing, isDraft: boolean): { matches: RouteMatch[]; card: JSX.Element } {
  const root = routing.route
  const [labels, setLabels] = useState<Matcher[]>([])
  const [tested, setTested] = useState('')
  const routeRequest = {
    labels: Object.fromEntries(labels.map((one) => [one.name, one.value])),
    ...(isDraft && { policies: root }),
    ...(tested && { notification_settings: { policy: tested } }),
  }
  const routeMatches = useDebouncedRequest(routeRequest, async (request, signal) =>
    labels.length > 0 ? findRouteMatches(request, signal) : ok([]),
  )
  const origins = tested ? [] : originsOfTrees(root)
  const importedMatches = useDebouncedRequest({ routeRequest, origins }, (requested, signal) =>
    findImportedMatches(requested.routeRequest, labels.length > 0 ? requested.origins : [], signal),
  )
  const card = (
    <Card title={t('alerting.whoTakes')}>
      <div class="card-body stack">
        <TreeField root={root} value={tested} onValue={setTested} />
        <SelectorField label={t('alerting.itsLabels')} value={labels} onValue={setLabels} />
      </div>
      <RequestState to={routeMatches}>{(found) => <RouteMatches of={found} routing={routing} />}</RequestState>
      {origins.length > 0 && labels.length > 0 && (
        <>
          <p class="alert-intro soft">{t('alerting.routesOfImported')}</p>
          <RequestState to={importedMatches}>{(found) => <RouteMatches of={found} routing={routing} />}</RequestState>
        </>
      )}
    </Card>
  )
  return { card, matches: (!routeMatches.error && routeMatches.value) || [] }
}

/** Edits are collected in a draft, which can be tested and backtested as a whole before it is saved. */
function PolicyEditor({ config, routing }: ConfigProps): JSX.Element {
  const [draft, setDraft] = useDraft<PolicyDraft>(POLICY_DRAFT)
  const { busy, error, send } = useSending()
  const root = draft?.root ?? routing.route
  const { matches, card } = useRoutingTest({ ...routing, route: root }, draft !== undefined)
  useLeaveGuard(draft !== undefined, () =>
    ask({ title: t('alerting.leaveTitle'), effect: t('alerting.leaveEffect'), act: t('alerting.leave') }),
  )
  const isUnsaved = (policy: Policy, path: number[]): boolean =>
    ownSettingsText(policy) !== ownSettingsText(policyAt(routing.route, path) ?? { receiver: '?' })
  const base = draft?.base ?? config.value
  const again = (latest: Config): void => {
    setDraft({ root, base: latest })
    config.again()
  }
  const save = (): void =>
    send(
      editConfig(
        { value: base, again },
        { part: (one) => one.alertmanager_config.route, apply: (one) => withRouting(one, { route: root }) },
      ),
      (saved) => {
        setDraft(undefined)
        confirmSaved(saved)
      },
    )
  const edits = { routing: { ...routing, route: root }, value: root, onValue: (next: Policy) => setDraft(base && { root: next, base }) }
  const actions = (branch: Branch): JSX.Element | false => {
    const tree = treeNameOf(policyAt(root, branch.path.slice(0, 1)))
    const provenance = tree ? config.value?.tree_provenances[tree] : root.provenance
    return provenance ? !!treeNameOf(branch.policy) && <Provisioned by={provenance} /> : <PolicyActions branch={branch} {...edits} />
  }
  return (
    <div class="stack">
      <div class="alert-columns">
        <Card title={t('alerting.policies')} aside={<TreeActions {...edits} />}>
          <p class="alert-intro soft">{t('alerting.policiesAbout')}</p>
          <PolicyTree
            root={root}
            routing={routing}
            isUnsaved={isUnsaved}
            routeMatches={matches}
            actions={mayEditRouting() ? actions : undefined}
          />
        </Card>
        <div class="stack">
          {card}
          <MuteTimings config={config} routing={routing} draft={root} />
        </div>
      </div>
      <Inhibitions config={config} routing={routing} />
      {draft && <DraftBar root={root} busy={busy} error={error} onSave={save} onDiscard={() => setDraft(undefined)} />}
    </div>
  )
}

type BarProps = { root: Policy; busy: boolean; error: ApiError | undefined; onSave: () => void; onDiscard: () => void }

const DraftBar = ({ root, busy, error, onSave, onDiscard }: BarProps): JSX.Element => (
  <div class="alert-bar alert-unsaved">
    <FormError error={error} />
    <Banner state="warning" word={t('alerting.policiesUnsavedWord')}>
      {t('alerting.policiesUnsaved')}
    </Banner>
    <Button label={t('alerting.discard')} onClick={async () => (await confirmDiscard()) && onDiscard()} />
    <BacktestButton edit={{ policies: root }} />
    <Button kind="primary" busy={busy} label={t('alerting.savePolicies')} onClick={onSave} />
  </div>
)

function PolicyActions({ branch, routing, value: root, onValue }: ValueProps<Policy> & { branch: Branch; routing: Routing }): JSX.Element {
  const { policy, path, inherited, isLast } = branch
  const [open, setOpen] = useState<'edit' | 'add'>()
  const put = (next: Policy): void => onValue(updatePolicyAt(root, path, () => next))
  const move = (label: string, by?: number): MenuItem => ({ label, danger: !by, run: () => onValue(movePolicyAt(root, path, by)) })
  const index = path.at(-1) ?? 0
  const moves = [
    ...(index > 0 && !treeNameOf(policyAt(root, [...path.slice(0, -1), index - 1])) ? [move(t('alerting.moveUp'), -1)] : []),
    ...(isLast ? [] : [move(t('alerting.moveDown'), 1)]),
    move(t('alerting.remove')),
  ]
  const form = { routing, onClose: () => setOpen(undefined) }
  const children = policy.routes ?? []
  return (
    <div class="row tight">
      <Button small label={t('alerting.addPolicy')} onClick={() => setOpen('add')} />
      <Button small label={t('alerting.edit')} onClick={() => setOpen('edit')} />
      {path.length > 0 && (
        <Menu
          label={t('node.acts')}
          items={moves}
          trigger={(button) => <Button {...button} kind="ghost" small icon={moreIcon} name={t('menu.of', policyName(path, root))} />}
        />
      )}
      {open === 'edit' && <PolicyForm {...form} {...branch} onSaved={put} />}
      {open === 'add' && (
        <PolicyForm
          {...form}
          policy={{ object_matchers: [[]] }}
          path={[...path, children.length]}
          inherited={inheritedSettings(policy, inherited)}
          onSaved={(child) => put({ ...policy, routes: [...children, child] })}
        />
      )}
    </div>
  )
}

function TreeActions({ routing, value: root, onValue }: ValueProps<Policy> & { routing: Routing }): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  return (
    <span class="row wrap">
      <Provisioned by={root.provenance} />
      <ExportMenu small of="policies" />
      {mayEditRouting() && <Button small label={t('alerting.newTree')} onClick={() => setOpen(true)} />}
      {isOpen && (
        <PolicyForm
          routing={routing}
          policy={{ receiver: root.receiver, object_matchers: [[TREE_LABEL, '=', '']] }}
          path={[0]}
          inherited={{ group_by: root.group_by }}
          onClose={() => setOpen(false)}
          onSaved={(tree) => onValue({ ...root, routes: [tree, ...(root.routes ?? [])] })}
        />
      )}
    </span>
  )
}
