/** Our page for the fragment of a link to Alertmanager's UI, as imported templates build them: `#/silences/new?filter=…`. */
export function pageOfAlertmanagerLink(hash: string): string | undefined {
  const [, page, id, query = ''] = /^#\/(alerts|silences)\/?([\w-]*)[^?]*(\?.*)?$/.exec(hash) ?? []
  if (!page) return undefined
  const path = page === 'alerts' ? 'groups' : id === 'new' ? 'silence/new' : 'silences'
  return `alerting/${path}${id && id !== 'new' ? `?id=${id}` : query.replaceAll('#', '%23')}`
}
