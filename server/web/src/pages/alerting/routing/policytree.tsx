import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Policy, Routing, RouteMatch } from '../../../api/alertrouting'
import { t } from '../../../ui/i18n'
import { Icon } from '../../../ui/icon'
import { matcherOf, matcherText } from '../matchers'
import { Chips } from '../parts'
import { GroupingFacts, policyName } from './grouping'
import { ReceiverName } from './placeholder'
import { inheritedSettings, treeNameOf } from './policypaths'
import arrowRightIcon from 'icon:arrow-right'

export type Branch = { policy: Policy; path: number[]; inherited: Policy; isLast: boolean }
type Extras = {
  root: Policy
  routing?: Routing
  isUnsaved?: (policy: Policy, path: number[]) => boolean
  routeMatches?: RouteMatch[]
  actions?: ((branch: Branch) => ComponentChildren) | undefined
}

/** The default tree and the named ones, each in matching order. */
export const PolicyTree = (extras: Extras): JSX.Element => (
  <ul class="alert-tree card-body scroll-x">
    <PolicyNode branch={{ policy: extras.root, path: [], inherited: {}, isLast: true }} {...extras} />
    {extras.root.routes?.map(
      (policy, index) =>
        treeNameOf(policy) && (
          <PolicyNode
            key={index}
            branch={{ policy, path: [index], inherited: { group_by: extras.root.group_by }, isLast: true }}
            {...extras}
          />
        ),
    )}
  </ul>
)

const SIBLINGS_BUILT_AT_ONCE = 30

const linesOf = (policy: Policy): string[] => [
  [...(policy.object_matchers ?? []).map((one) => matcherText(matcherOf(one))), policy.receiver].join(' '),
  ...(policy.routes ?? []).flatMap(linesOf),
]

/** Far down a long list, a branch is only text for the browser's search, until it comes into the window. */
function PolicyNode(props: Extras & { branch: Branch }): JSX.Element {
  const { policy, path } = props.branch
  const [isBuilt, setBuilt] = useState((path.at(-1) ?? 0) < SIBLINGS_BUILT_AT_ONCE)
  const outline = useRef<HTMLLIElement>(null)
  useEffect(() => {
    if (!outline.current) return undefined
    const observer = new IntersectionObserver((entries) => entries.some((one) => one.isIntersecting) && setBuilt(true))
    observer.observe(outline.current)
    return () => observer.disconnect()
  }, [isBuilt])
  if (isBuilt) return <BuiltPolicy {...props} />
  return (
    <li ref={outline} class="alert-outline">
      {linesOf(policy).join('\n')}
    </li>
  )
}

function BuiltPolicy({ branch, ...extras }: Extras & { branch: Branch }): JSX.Element {
  const { policy, path } = branch
  const { routes = [], object_matchers: matchers = [] } = policy
  const inherited = inheritedSettings(policy, branch.inherited)
  const takes = extras.routeMatches?.some((one) => String(one.path) === String(path))
  return (
    <li>
      <div class={takes ? 'alert-policy takes' : 'alert-policy'} role="group" aria-label={policyName(path, extras.root)}>
        <div class="grow">
          <p class="row wrap">
            <span class="soft">{policyName(path, extras.root)}</span>
            {treeNameOf(policy) ? (
              <span class="chip">{t('alerting.treeRules')}</span>
            ) : matchers.length > 0 ? (
              <Chips of={matchers.map((one) => matcherText(matcherOf(one)))} />
            ) : (
              <span class="chip">{t('alerting.allAlerts')}</span>
            )}
            <Icon of={arrowRightIcon} class="i-s" />
            <span class={policy.receiver ? 'strong' : 'soft'}>
              <ReceiverName name={inherited.receiver} routing={extras.routing} />
            </span>
            {policy.continue && <span class="badge">{t('alerting.continues')}</span>}
            {extras.isUnsaved?.(policy, path) && <span class="badge warning">{t('alerting.notSaved')}</span>}
            {takes && <span class="badge info">{t('alerting.takesIt')}</span>}
          </p>
          <GroupingFacts of={policy} />
        </div>
        {extras.actions?.(branch)}
      </div>
      {routes.length > 0 && (
        <ul>
          {routes.map(
            (child, index) =>
              (path.length > 0 || !treeNameOf(child)) && (
                <PolicyNode
                  key={index}
                  branch={{ policy: child, path: [...path, index], inherited, isLast: index === routes.length - 1 }}
                  {...extras}
                />
              ),
          )}
        </ul>
      )}
    </li>
  )
}
