// Grouping and timing options of a policy, or of a rule that selects its own contact point.
import type { JSX } from 'preact'
import type { Routing, Policy, RouteMatch, MuteTiming } from '../../../api/alertrouting'
import type { Grouping } from '../../../api/alertrules'
import { Check } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { Icon } from '../../../ui/icon'
import { durationOf } from '../forms/durations'
import { DurationField, ListField, type ValueProps } from '../forms/fields'
import { shownLabels } from '../labelsets'
import { isPlaceholder, PlaceholderWarning } from './placeholder'
import { treeNameOf, treeNames } from './policypaths'
import arrowRightIcon from 'icon:arrow-right'

export function GroupingFields<T extends Grouping>({
  value,
  onValue,
  inherited,
  timings: muteTimings,
}: ValueProps<T> & { inherited: Grouping; timings: MuteTiming[] }): JSX.Element {
  const duration = (
    name: 'group_wait' | 'group_interval' | 'repeat_interval',
    label: string,
    help: string,
    defaultValue: string,
  ): JSX.Element => (
    <DurationField
      label={label}
      help={help}
      placeholder={inherited[name] ?? defaultValue}
      value={value[name]}
      onValue={(next) => onValue({ ...value, [name]: next })}
    />
  )
  const ticks = (name: 'mute_time_intervals' | 'active_time_intervals', legend: string): JSX.Element => {
    const chosen: string[] = value[name] ?? []
    return (
      <fieldset class="alert-repeated">
        <legend>{legend}</legend>
        {[...new Set([...muteTimings.map((one) => one.name), ...chosen])].map((one) => (
          <Check
            key={one}
            label={one}
            checked={chosen.includes(one)}
            onChecked={(isOn) => onValue({ ...value, [name]: isOn ? [...chosen, one] : chosen.filter((other) => other !== one) })}
          />
        ))}
      </fieldset>
    )
  }
  return (
    <>
      <ListField
        label={t('alerting.groupBy')}
        help={t('alerting.groupByHelp')}
        placeholder={inherited.group_by?.join(', ') ?? ''}
        value={value.group_by}
        onValue={(next) => onValue({ ...value, group_by: next })}
      />
      <div class="alert-fields">
        {duration('group_wait', t('alerting.groupWait'), t('alerting.groupWaitHelp'), '30s')}
        {duration('group_interval', t('alerting.groupInterval'), t('alerting.groupIntervalHelp'), '5m')}
        {duration('repeat_interval', t('alerting.repeatInterval'), t('alerting.repeatIntervalHelp'), '4h')}
      </div>
      {muteTimings.length > 0 && (
        <div class="alert-halves">
          {ticks('mute_time_intervals', t('alerting.mutedDuring'))}
          {ticks('active_time_intervals', t('alerting.activeDuring'))}
        </div>
      )}
    </>
  )
}

/** A one-line summary of the options that are set. */
export function GroupingFacts({ of }: { of: Grouping }): JSX.Element | null {
  const facts = [
    [t('alerting.groupBy'), of.group_by?.join(', ')],
    [t('alerting.groupWait'), of.group_wait],
    [t('alerting.groupInterval'), of.group_interval],
    [t('alerting.repeatInterval'), of.repeat_interval],
    [t('alerting.mutedDuring'), of.mute_time_intervals?.join(', ')],
    [t('alerting.activeDuring'), of.active_time_intervals?.join(', ')],
  ].filter(([, fact]) => fact)
  return facts.length === 0 ? null : (
    <p class="alert-facts caption">
      {facts.map(([name, fact]) => (
        <span key={name}>
          <span class="soft">{name}</span> {fact}
        </span>
      ))}
    </p>
  )
}

/** Policies are numbered within their own tree. */
export function policyName([first, ...rest]: number[], root: Policy | undefined): string {
  if (first === undefined) return t('alerting.rootPolicy')
  const tree = treeNameOf(root?.routes?.[first])
  const path = tree ? rest : [first - treeNames({ routes: root?.routes?.slice(0, first) }).length, ...rest]
  if (tree && rest.length === 0) return t('alerting.treeNamed', tree)
  return t('alerting.policyNumbered', (tree ? `${tree} ` : '') + path.map((index) => index + 1).join('.'))
}

/** The contact points that an alert is routed to, with the matching policies. */
export const RouteMatches = ({ of, routing }: { of: RouteMatch[]; routing: Routing | undefined }): JSX.Element => (
  <ul class="alert-entries" aria-live="polite">
    {of.map((one, index) => (
      <li key={index}>
        <p class="row wrap">
          <span class="soft">{one.own ? t('alerting.ownSettings') : policyName(one.path, routing?.route)}</span>
          <Icon of={arrowRightIcon} class="i-s" />
          <b class="strong">{one.receiver}</b>
        </p>
        {isPlaceholder(one.receiver, routing) && <PlaceholderWarning />}
        <GroupingFacts
          of={{
            group_by: shownLabels(one.groupLabels).map(([name]) => name),
            group_wait: durationOf(one.groupWait / 1000),
            group_interval: durationOf(one.groupInterval / 1000),
            repeat_interval: durationOf(one.repeatInterval / 1000),
            mute_time_intervals: one.muteTimings,
            active_time_intervals: one.activeTimings,
          }}
        />
      </li>
    ))}
  </ul>
)
