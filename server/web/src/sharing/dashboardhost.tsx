// Embeds the dashboard page in another page, with a placeholder while it is unavailable.
import type { ComponentChildren, JSX } from 'preact'
import { Page } from '../app/page'
import { later } from '../ui/later'
import { Loading } from '../ui/states'
import './sharing.css'

export const useDashboardPage = later(() => import('../dashboards/page'))

/** Without children, it shows a loading state. */
export function Placeholder({ name, title, children }: { name: string; title: string; children: ComponentChildren }): JSX.Element {
  return (
    <Page name={name} state={children ? 'ready' : 'loading'} title={title} class="instead">
      <h1 class="visually-hidden">{title}</h1>
      {children || <Loading />}
    </Page>
  )
}
