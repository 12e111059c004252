// What Explore or the rule form could not take over from a panel. It is not in the URL, where a link could supply any text.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { navigate } from '../app/router'
import { Banner } from '../ui/banner'
import { t } from '../ui/i18n'

let last = { href: '', notes: [] as string[] }

export function navigateWithNotes(address: string, notes: string[]): void {
  navigate(address)
  last = { href: location.href, notes }
}

export function PanelNotes(): JSX.Element | null {
  const [notes] = useState(last.href === location.href ? last.notes : [])
  if (notes.length === 0) return null
  return (
    <Banner state="warning" word={t('query.differsFromPanel')}>
      {notes.join(' ')}
    </Banner>
  )
}
