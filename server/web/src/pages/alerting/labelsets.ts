import type { LabelSet } from '../../api/alertcalls'

/** Labels that all alerts of a rule have. */
export const RULE_LABELS = ['alertname', 'grafana_folder']

/** Silence and policy matchers see this label on every alert of a rule. */
export const RULE_UID_LABEL = '__alert_rule_uid__'

/** Imported rules and received alerts have this hidden label, which an imported policy tree matches. */
export const ORIGIN_LABEL = '__origin__'

/** External alerts and data source alerts have a name in parentheses instead of a rule uid. */
export const hasRule = ({ ruleUid }: { ruleUid: string }): boolean => /^[^(]/.test(ruleUid)

export const filterPairs = (pairs: LabelSet, predicate: (name: string, text: string) => boolean): LabelSet =>
  Object.fromEntries(Object.entries(pairs).filter(([name, text]) => predicate(name, text)))

export const shownLabels = (labels: LabelSet, without: string[] = []): [string, string][] =>
  Object.entries(labels).filter(([name]) => !without.includes(name) && !name.startsWith('__'))

/** The labels that distinguish an alert from the other alerts of its rule. */
export const instanceText = (labels: LabelSet, without: string[] = []): string =>
  shownLabels(labels, [...RULE_LABELS, ...without])
    .map(([name, value]) => `${name}=${value}`)
    .toSorted()
    .join(', ')
