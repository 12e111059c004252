import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { announce } from '../ui/announce'
import { Logo } from '../ui/glyph'
import { t } from '../ui/i18n'
import { NodeState, type NodeHealth } from './nodestate'
import { Ruler } from './ruler'
import './login.css'

type FrameProps = { page: string; title: string; health: NodeHealth | undefined; children: ComponentChildren }

/** What all pages have in common that people see before they are signed in. */
export function Frame({ page, title, health, children }: FrameProps): JSX.Element {
  useLayoutEffect(() => announce(title), [])
  // The browser applies autofocus only at a later frame, and keys pressed before that would be lost.
  useLayoutEffect(() => document.querySelector<HTMLElement>('#main [autofocus]')?.focus(), [])
  return (
    <main id="main" class="login" data-page={page} data-state="ready">
      <div class="login-box">
        <div class="login-who"><Logo /><h1>{title}</h1><p class="soft">{t('app.name')}</p></div>
        {children}
      </div>
      <div class="login-foot"><Ruler /><footer><NodeState health={health} /></footer></div>
    </main>
  )
}
