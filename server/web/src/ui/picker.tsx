import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { mapResult } from '../api/lists'
import type { Result } from '../api/result'
import type { ChoiceProps, Option } from './choiceprops'
import { Choice } from './choice'
import { errorSentence } from './errors'
import { Field } from './field'
import { t } from './i18n'
import { Icon } from './icon'
import { useDebounced } from './typing'
import { useData } from './usedata'
import chevron from 'icon:chevron-down'

type PickerProps = { label: string; value: Option | undefined; onValue: (option: Option) => void }
export type Finder = (query: string, signal: AbortSignal) => Promise<Result<Option[]>>

/** A labelled select with search, for long lists. */
export function Picker({
  value,
  onValue,
  help,
  ...list
}: PickerProps & Pick<ChoiceProps, 'options' | 'asks' | 'answers' | 'onSearch'> & { help?: string | undefined }): JSX.Element {
  const shown = value?.text ?? t('alerting.choose')
  const onSelect = ([chosen]: string[]): void => {
    const option = list.options.find((one) => one.value === chosen)
    if (option) onValue(option)
  }
  return (
    <Field label={list.label} help={help}>
      {(ids) => (
        <Choice
          {...list}
          selected={value ? [value.value] : []}
          onSelect={onSelect}
          trigger={(button) => (
            <button
              type="button"
              id={ids.id}
              {...button}
              class="input"
              aria-label={`${list.label}: ${shown}`}
              onFocus={() => list.onSearch?.('')}
            >
              <span class="clip grow">{shown}</span>
              <Icon of={chevron} class="i-s" />
            </button>
          )}
        />
      )}
    </Field>
  )
}

/** Like Picker, but searches on the server. */
export function SearchPicker({ find, ...props }: PickerProps & { find: Finder }): JSX.Element {
  const [typed, setTyped] = useState('')
  const query = useDebounced(typed, 150)
  const { value: found, error } = useData(query, async (signal) =>
    mapResult(await find(query.trim(), signal), (options) => ({ query, options })),
  )
  return (
    <Picker
      {...props}
      asks
      options={found?.options ?? []}
      answers={found?.query}
      onSearch={setTyped}
      help={error && errorSentence(error)}
    />
  )
}
