import type { JSX } from 'preact'
import type { Policy } from '../../../api/alertrouting'
import { t } from '../../../ui/i18n'
import { withEmptyOption } from '../forms/choices'
import { PickField, plainChoices, type ValueProps } from '../forms/fields'
import { treeNames } from './policypaths'

/** Chooses a named tree, if there are any. The empty value is the default tree. */
export function TreeField({ root, ...field }: ValueProps<string> & { root: Policy | undefined }): JSX.Element | null {
  const options = withEmptyOption(t('alerting.rootPolicy'), plainChoices(treeNames(root)))
  return field.value || options.length > 1 ? <PickField {...field} label={t('alerting.policyTree')} options={options} /> : null
}
