// CodeMirror runs in a shadow root, where it uses a constructed style sheet that the content security policy allows.
import { acceptCompletion, closeBrackets, closeBracketsKeymap, closeCompletion } from '@codemirror/autocomplete'
import { history, historyKeymap, insertNewlineKeepIndent, cursorDocEnd, cursorDocStart, selectAll } from '@codemirror/commands'
import { Transaction } from '@codemirror/state'
import { EditorView, keymap, placeholder } from '@codemirror/view'
import type { JSX } from 'preact'
import { useContext, useLayoutEffect, useRef } from 'preact/hooks'
import { CodeVocabulary, runsQuery, type CodeProps } from './codeprops'
import { appearance } from './appearance'
import { completion } from './completion'

const KEYS = keymap.of([
  ...closeBracketsKeymap,
  ...historyKeymap,
  { key: 'Enter', run: insertNewlineKeepIndent },
  // The browser's own Select All covers only the rendered lines of a long text.
  { key: 'Mod-a', run: selectAll },
  { key: 'Mod-Home', run: cursorDocStart },
  { key: 'Mod-End', run: cursorDocEnd },
  // Without an open completion list, Tab leaves the field.
  { key: 'Tab', run: acceptCompletion },
  ...['Mod-Enter', 'Shift-Enter'].map((key) => ({ key, run: closeCompletion, preventDefault: true })),
])

/** When typing over highlighted text, Chromium would keep the colour in a style attribute, which the content security policy blocks. */
const REPLACES_SELECTION = EditorView.domEventHandlers({
  beforeinput: ({ inputType, data }, view) => {
    const { from, to } = view.state.selection.main
    if (inputType !== 'insertText' || !data || from === to) return false
    const replace = (): Transaction => view.state.update(view.state.replaceSelection(data), { userEvent: 'input.type' })
    if (!view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, replace))) view.dispatch(replace())
    return true
  },
})

/** Handlers outside the shadow root cannot see that the target is editable, and would treat letters as shortcuts. */
function stopShortcutKeys(event: KeyboardEvent): void {
  if (!event.ctrlKey && !event.metaKey && !runsQuery(event) && event.key !== 'Tab') event.stopPropagation()
}

/** With `cursor`, the editor takes the focus and puts the cursor at that position. */
export default function CodeEditor({
  language,
  label,
  example = '',
  value,
  onChange,
  cursor,
}: CodeProps & { cursor: number | undefined }): JSX.Element {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<EditorView | null>(null)
  const vocabulary = useContext(CodeVocabulary)
  const newest = useRef({ onChange, vocabulary })
  newest.current = { onChange, vocabulary }
  useLayoutEffect(() => {
    if (!host.current) return undefined
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open' })
    const extensions = [
      KEYS,
      REPLACES_SELECTION,
      history(),
      language === 'text' ? [] : closeBrackets(),
      placeholder(example),
      appearance(language),
      completion(language, () => newest.current.vocabulary),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some((one) => one.docChanged && !one.annotation(Transaction.remote))) newest.current.onChange(state.doc.toString())
      }),
    ]
    const view = new EditorView({ root, parent: root, doc: value, selection: { anchor: cursor ?? 0 }, extensions })
    view.dom.addEventListener('keydown', stopShortcutKeys)
    if (cursor !== undefined) view.focus()
    editor.current = view
    return () => view.destroy()
  }, [language, label, example])
  useLayoutEffect(() => {
    const view = editor.current
    if (view && !view.state.doc.eq(view.state.toText(value)))
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert: value },
        annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
      })
  }, [value])
  return (
    <div class="field">
      <span class="label" aria-hidden="true">
        {label}
      </span>
      <div ref={host} class="grow" />
    </div>
  )
}
