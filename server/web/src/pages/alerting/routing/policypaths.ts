// Addresses policies by path: the child indexes from the root.
import type { Policy } from '../../../api/alertrouting'

export const allPolicies = (policy: Policy): Policy[] => [policy, ...(policy.routes ?? []).flatMap(allPolicies)]

/** Serialises a policy without its children, for comparison. */
export const ownSettingsText = (policy: Policy): string =>
  JSON.stringify(
    Object.entries({ ...policy, routes: undefined })
      .filter(([, value]) => value && String(value) !== '')
      .toSorted(([a], [b]) => a.localeCompare(b)),
  )

export const policyAt = (root: Policy, path: number[]): Policy | undefined =>
  path.reduce<Policy | undefined>((policy, index) => policy?.routes?.[index], root)

export const mapPolicies = (policy: Policy, change: (policy: Policy) => Policy): Policy => ({
  ...change(policy),
  routes: policy.routes?.map((child) => mapPolicies(child, change)),
})

export function updatePolicyAt(policy: Policy, [first, ...rest]: number[], change: (policy: Policy) => Policy): Policy {
  return first === undefined
    ? change(policy)
    : { ...policy, routes: policy.routes?.map((child, index) => (index === first ? updatePolicyAt(child, rest, change) : child)) }
}

/** Moves a policy among its siblings, or removes it if `by` is undefined. */
export function movePolicyAt(root: Policy, path: number[], by?: number): Policy {
  const index = path.at(-1) ?? 0
  return updatePolicyAt(root, path.slice(0, -1), ({ routes = [], ...parent }) => {
    const others = routes.toSpliced(index, 1)
    return { ...parent, routes: by ? others.toSpliced(index + by, 0, ...routes.slice(index, index + 1)) : others }
  })
}

/** The settings that a policy's children inherit. Mute timings and active timings are not inherited. */
export const inheritedSettings = (policy: Policy, above: Policy): Policy => ({
  receiver: policy.receiver || above.receiver,
  group_by: policy.group_by ?? above.group_by,
  group_wait: policy.group_wait ?? above.group_wait,
  group_interval: policy.group_interval ?? above.group_interval,
  repeat_interval: policy.repeat_interval ?? above.repeat_interval,
})

/** A child of the root that matches only this label is a named tree. */
export const TREE_LABEL = '__grafana_managed_route__'

export function treeNameOf(policy: Policy | undefined): string | undefined {
  const [[label, operator, name] = [], other] = policy?.object_matchers ?? []
  return label === TREE_LABEL && operator === '=' && !other ? name : undefined
}

export const treeNames = (root: Policy | undefined): string[] => root?.routes?.flatMap((one) => treeNameOf(one) ?? []) ?? []
