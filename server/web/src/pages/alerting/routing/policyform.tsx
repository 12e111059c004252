import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Policy, Routing } from '../../../api/alertrouting'
import { ok } from '../../../api/result'
import { t } from '../../../ui/i18n'
import { FormDialog } from '../../../ui/saving'
import { Check, TextField } from '../../../ui/field'
import { withEmptyOption, contactPointChoices } from '../forms/choices'
import { MatcherFields } from '../forms/repeated'
import { matcherOf, namedMatchers, tripleOf } from '../matchers'
import { PickField } from '../forms/fields'
import { nameError } from './configedit'
import { GroupingFields, policyName } from './grouping'
import { TREE_LABEL, treeNameOf, treeNames } from './policypaths'
import type { Branch } from './policytree'

type FormProps = Omit<Branch, 'isLast'> & { routing: Routing; onClose: () => void; onSaved: (policy: Policy) => void }

export function PolicyForm({ policy: first, path, inherited, routing, onClose, onSaved }: FormProps): JSX.Element {
  const [policy, setPolicy] = useState(first)
  const [matchers, setMatchers] = useState((first.object_matchers ?? []).map(matcherOf))
  const isRoot = path.length === 0 || treeNameOf(first) !== undefined
  const [isNewTree, name] = [treeNameOf(first) === '', matchers[0]?.value ?? '']
  return (
    <FormDialog
      title={isNewTree ? t('alerting.newTree') : policyName(path, routing.route)}
      submitLabel={t('alerting.addToDraft')}
      save={() => ok({ ...policy, object_matchers: namedMatchers(matchers).map(tripleOf) })}
      onSaved={onSaved}
      onClose={onClose}
    >
      {isNewTree && (
        <TextField
          required
          label={t('alerting.name')}
          help={t('alerting.treeNameHelp')}
          value={name}
          onValue={(next) => setMatchers([matcherOf([TREE_LABEL, '=', next.toLowerCase().replace(/[^a-z0-9.]/g, '-')])])}
          error={nameError(name, '', treeNames(routing.route))}
        />
      )}
      {!isRoot && <MatcherFields legend={t('alerting.silenceWhich')} value={matchers} onValue={setMatchers} />}
      <PickField
        label={t('alerting.contactPoint')}
        value={policy.receiver ?? ''}
        onValue={(receiver) => setPolicy({ ...policy, receiver: receiver || undefined })}
        options={
          isRoot
            ? contactPointChoices(routing)
            : withEmptyOption(t('alerting.asAbove', inherited.receiver ?? ''), contactPointChoices(routing))
        }
      />
      {!isRoot && (
        <Check
          label={t('alerting.continue')}
          checked={policy.continue ?? false}
          onChecked={(isOn) => setPolicy({ ...policy, continue: isOn })}
        />
      )}
      <GroupingFields value={policy} onValue={setPolicy} inherited={inherited} timings={isRoot ? [] : routing.mute_time_intervals} />
      <p class="help">{t('alerting.draftAbout')}</p>
    </FormDialog>
  )
}
