import type { JSX } from 'preact'
import { TextField } from './field'
import { t } from './i18n'

const SHORTEST = 8

/** Why `password` cannot be a new password. The API accepts shorter ones, as Grafana's does. */
export const newPasswordProblem = (password: string): string | undefined =>
  [...password].length < SHORTEST ? t('password.tooShort', SHORTEST) : undefined

type Props = {
  label: string
  value: string
  onValue: (value: string) => void
  help?: string
  error?: string | undefined
  autofocus?: boolean
}

/** A form that skips the browser's validation must call `newPasswordProblem` itself. */
export function NewPasswordField({ error, ...field }: Props): JSX.Element {
  const problem = (field.value && newPasswordProblem(field.value)) || error
  return <TextField {...field} name="password" type="password" autocomplete="new-password" required error={problem} />
}
