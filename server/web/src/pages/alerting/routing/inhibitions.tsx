import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Matcher } from '../../../api/alerting'
import type { Config, Inhibition } from '../../../api/alertrouting'
import type { Result } from '../../../api/result'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import type { Live } from '../../../ui/uselive'
import { ListField } from '../forms/fields'
import { MatcherFields } from '../forms/repeated'
import { FormDialog, validationFailure } from '../../../ui/saving'
import { matcherOf, matcherText, namedMatchers, parseMatchers } from '../matchers'
import { actionsColumn, Chips, Rows } from '../parts'
import { editConfig, mayEditRouting, putAt, withRouting, type ConfigEdit } from './configedit'
import { EntryActions } from './entryactions'
import type { ConfigProps } from './configprops'
import { ExportMenu } from '../exportmenu'
import plusIcon from 'icon:plus'

/** Alertmanager has three syntaxes for the source and target matchers. */
function sideOf(rule: Inhibition, side: 'source' | 'target'): Matcher[] {
  const ofMap = (map: Record<string, unknown> | undefined, operator: string): Matcher[] =>
    Object.entries(map ?? {}).map(([name, value]) => matcherOf([name, operator, String(value)]))
  return [
    ...(rule[`${side}_matchers`] ?? []).flatMap((text) => parseMatchers(text) ?? []),
    ...ofMap(rule[`${side}_match`], '='),
    ...ofMap(rule[`${side}_match_re`], '=~'),
  ]
}

/** Inhibition rules need no name, so they are identified by their content. */
function inhibitionEdit(before: Inhibition, next: Inhibition | undefined): ConfigEdit {
  const placeIn = (config: Config): number =>
    config.alertmanager_config.inhibit_rules.findIndex((one) => JSON.stringify(one) === JSON.stringify(before))
  return {
    part: (config) => (Object.keys(before).length > 0 && placeIn(config) < 0 ? { rules: config.alertmanager_config.inhibit_rules } : {}),
    apply: (config) => withRouting(config, { inhibit_rules: putAt(config.alertmanager_config.inhibit_rules, placeIn(config), next) }),
  }
}

export function Inhibitions({ config, routing }: ConfigProps): JSX.Element {
  const [edited, setEdited] = useState<Inhibition>()
  return (
    <Card
      title={t('alerting.inhibitions')}
      aside={
        <span class="row wrap">
          {routing.inhibit_rules.length > 0 && <ExportMenu small of="policies" />}
          {mayEditRouting() && <Button small icon={plusIcon} label={t('alerting.newInhibition')} onClick={() => setEdited({})} />}
        </span>
      }
    >
      <Rows
        label={t('alerting.inhibitions')}
        rows={routing.inhibit_rules}
        none={t('alerting.noInhibitions')}
        columns={[
          { id: 'source', title: t('alerting.whileFiring'), cell: (one) => <Chips of={sideOf(one, 'source').map(matcherText)} /> },
          { id: 'target', title: t('alerting.holdBack'), cell: (one) => <Chips of={sideOf(one, 'target').map(matcherText)} /> },
          {
            id: 'equal',
            title: t('alerting.equalIn'),
            hide: 'phone',
            cell: (one) => <span class="alert-why">{one.equal?.join(', ')}</span>,
          },
          actionsColumn<Inhibition>((one) => (
            <EntryActions
              name={sideOf(one, 'source').map(matcherText).join(', ')}
              provenance={one.provenance}
              onEdit={() => setEdited(one)}
              onDelete={() => editConfig(config, inhibitionEdit(one, undefined))}
            />
          )),
        ]}
      />
      {edited && <InhibitionForm config={config} first={edited} onClose={() => setEdited(undefined)} />}
    </Card>
  )
}

const atLeastOne = (matchers: Matcher[]): Matcher[] => (matchers.length > 0 ? matchers : [matcherOf([])])

function InhibitionForm({ config, first, onClose }: { config: Live<Config>; first: Inhibition; onClose: () => void }): JSX.Element {
  const [source, setSource] = useState(atLeastOne(sideOf(first, 'source')))
  const [target, setTarget] = useState(atLeastOne(sideOf(first, 'target')))
  const [equal, setEqual] = useState(first.equal)
  const unreadable = [first.source_matchers, first.target_matchers].flat().find((text) => text && !parseMatchers(text))
  const next = {
    name: first.name,
    source_matchers: namedMatchers(source).map(matcherText),
    target_matchers: namedMatchers(target).map(matcherText),
    equal,
  }
  const save = async (): Promise<Result<unknown>> =>
    unreadable
      ? validationFailure(t('alerting.unreadableMatcher', unreadable))
      : next.source_matchers.length > 0
        ? editConfig(config, inhibitionEdit(first, next))
        : validationFailure(t('alerting.sourceMissing'))
  return (
    <FormDialog title={t('alerting.inhibition')} save={save} onClose={onClose}>
      <MatcherFields legend={t('alerting.whileFiring')} value={source} onValue={setSource} />
      <MatcherFields legend={t('alerting.holdBack')} value={target} onValue={setTarget} />
      <ListField label={t('alerting.equalIn')} placeholder="cluster, instance" value={equal} onValue={setEqual} />
    </FormDialog>
  )
}
