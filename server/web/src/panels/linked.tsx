import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Link } from '../api/panelview'
import { url } from '../app/router'
import { t, translated } from '../ui/i18n'
import { Popover } from '../ui/popover'

/** Schemes that may be followed; the engine checks too, this is the second lock. */
export const isSafe = (address: string) => /^(?:https?:|mailto:|[/#?.]|[^:]*$)/i.test(address.trim())

/** `/d/abc` as people write it is a page of ours, also where the node serves below a path. */
export const addressOf = (address: string) => (/^\/(?!\/)/.test(address) ? url(address) : address)

export const targetOf = (link: Link) => ({ href: isSafe(link.url) ? addressOf(link.url) : '#', ...(link.newTab ? { target: '_blank', rel: 'noopener noreferrer' } : {}) })

function UnavailableLink({ link }: { link: Link }): JSX.Element {
  const [problem, setProblem] = useState(link.problem)
  useEffect(() => void translated(link.problem ?? '', link.problemTranslation).then(setProblem), [link.problem])
  return <span class="data-link soft">{link.text}: {problem}</span>
}

/** A link that cannot be followed says why. */
export function LinkList({ links }: { links: Link[] }): JSX.Element {
  const item = (link: Link, index: number) => link.problem
    ? <UnavailableLink key={index} link={link} />
    : <a key={index} class="data-link" {...targetOf(link)}>{link.text || link.url}</a>
  return <>{links.map(item)}</>
}

/** Makes its content a link, or a button that lists several. */
export function Linked({ links = [], class: name = '', children }: { links: Link[] | undefined; class?: string; children: ComponentChildren }): JSX.Element {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null)
  const safe = links.filter((one) => isSafe(one.url))
  const [first] = safe
  if (!first) return <>{children}</>
  if (safe.length === 1 && !first.problem) return <a class={name} {...targetOf(first)} title={first.text}>{children}</a>
  const close = () => setAnchor(null)
  return (
    <>
      <button type="button" class={`links-button ${name}`} aria-haspopup="dialog" aria-expanded={anchor !== null}
        onClick={(event) => setAnchor(anchor ? null : event.currentTarget)}>{children}</button>
      {anchor && <Popover anchor={anchor} label={t('option.dataLinks')} onClose={close}><div class="data-links" role="presentation" onClick={close}><LinkList links={safe} /></div></Popover>}
    </>
  )
}
