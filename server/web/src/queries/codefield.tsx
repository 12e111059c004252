import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { Field } from '../ui/field'
import { Glyph } from '../ui/glyph'
import { later } from '../ui/later'
import type { CodeProps } from './code/codeprops'

const useCodeEditor = later(() => import('./code/codeeditor'))

/** A code field with highlighting and completion. It is a plain text area until the editor has loaded, or if loading fails. */
export function CodeField({ error, ...props }: CodeProps & { error?: string | undefined }): JSX.Element {
  const CodeEditor = useCodeEditor(true)
  const area = useRef<HTMLTextAreaElement>(null)
  const cursor = area.current && area.current === document.activeElement ? area.current.selectionStart : undefined
  return (
    <div class="code-field" {...(error && { tabIndex: -1, 'aria-invalid': true })}>
      {CodeEditor ? (
        <CodeEditor {...props} cursor={cursor} />
      ) : (
        <Field label={props.label}>
          {(ids) => (
            <textarea
              {...ids}
              ref={area}
              class="input mono"
              rows={1}
              spellcheck={false}
              placeholder={props.example}
              value={props.value}
              onInput={(event) => props.onChange(event.currentTarget.value)}
            />
          )}
        </Field>
      )}
      {error && (
        <span class="field-error" role="alert">
          <Glyph state="down" />
          {error}
        </span>
      )}
    </div>
  )
}
