// Highlights by token instead of by grammar, because a query with variables does not parse until they are replaced.
import type { Extension } from '@codemirror/state'
import { Decoration, EditorView, MatchDecorator, ViewPlugin } from '@codemirror/view'
import type { CodeLanguage } from './codeprops'
import { LOG_STAGES } from '../languages/loki'
import { SQL_WORDS } from '../languages/sql'

const KINDS = ['comment', 'string', 'keyword', 'function', 'number']
const MARKS = KINDS.map((kind) => Decoration.mark({ class: kind }))

const PROMQL_KEYWORDS = 'by without on ignoring group_left group_right and or unless atan2 bitand bitor bitxor offset bool'
const SYNTAX: Partial<Record<CodeLanguage, { comment: string; keywords: string }>> = {
  promql: { comment: '#', keywords: PROMQL_KEYWORDS },
  logql: { comment: '#', keywords: `${PROMQL_KEYWORDS} ${LOG_STAGES}` },
  dotted: { comment: '#', keywords: 'and or not in by as stats sort limit fields filter' },
  sql: { comment: '--', keywords: SQL_WORDS },
  json: { comment: '//', keywords: 'true false null' },
}

const THEME = EditorView.theme({
  '&': { border: '1px solid var(--border-control)', borderRadius: 'var(--radius-m)', background: 'var(--surface)', maxHeight: '60vh' },
  '&.cm-focused': { outline: 'var(--focus-width) solid var(--focus)', outlineOffset: 'var(--focus-offset)' },
  '.cm-scroller': { font: 'var(--size-caption)/var(--line-body) var(--font-mono)', fontVariantLigatures: 'none' },
  '.cm-content': { padding: 'var(--space-3) var(--space-1)', caretColor: 'var(--text)' },
  '.cm-placeholder': { color: 'var(--placeholder)', fontFamily: 'var(--font-ui)', fontStyle: 'italic' },
  '.cm-tooltip': {
    border: '1px solid var(--border)',
    background: 'var(--raised)',
    boxShadow: 'var(--shadow-popover)',
    fontSize: 'var(--size-caption)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)', maxHeight: '20em' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0 var(--space-4)', lineHeight: 'var(--target-min)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent)', color: 'var(--accent-on)' },
  '.comment': { color: 'var(--code-comment)' },
  '.string': { color: 'var(--code-string)' },
  '.keyword': { color: 'var(--code-keyword)' },
  '.function': { color: 'var(--code-function)' },
  '.number': { color: 'var(--code-number)' },
})

export function appearance(language: CodeLanguage): Extension {
  const syntax = SYNTAX[language]
  if (!syntax) return THEME
  const patterns = [
    `${syntax.comment}.*`,
    /"(?:[^"\\]|\\.)*"?|'[^']*'?|`[^`]*`?/.source,
    `\\b(?:${syntax.keywords.replaceAll(' ', '|')})\\b`,
    /\b\w+(?=\()/.source,
    /\$\{[^}]*\}|\$\w+|\b\d[\w.]*/.source,
  ]
  const marker = new MatchDecorator({
    regexp: new RegExp(patterns.map((pattern) => `(${pattern})`).join('|'), 'gi'),
    decoration: (found) => MARKS[found.slice(1).findIndex(Boolean)] ?? null,
  })
  const colours = ViewPlugin.define(
    (view) => ({
      marks: marker.createDeco(view),
      update(change) {
        this.marks = marker.updateDeco(change, this.marks)
      },
    }),
    { decorations: (plugin) => plugin.marks },
  )
  return [THEME, colours]
}
