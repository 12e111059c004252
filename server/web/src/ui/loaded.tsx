import { signal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { Button } from './button'
import { t } from './i18n'
import { Failed, Loading } from './states'
import type { Data } from './usedata'

/** How many parts of the page wait for their first answer. */
export const awaitedParts = signal(0)

function Awaited(): JSX.Element {
  useLayoutEffect(() => {
    awaitedParts.value += 1
    return () => {
      awaitedParts.value -= 1
    }
  }, [])
  return <Loading />
}

/** What was loaded; until then that it is on its way, or why it does not come. */
export function Loaded<T>({ data, children }: { data: Data<T>; children: (value: T) => ComponentChildren }): JSX.Element {
  if (data.error) return <Failed error={data.error} acts={<Button label={t('states.retry')} onClick={data.again} />} />
  return data.value === undefined ? <Awaited /> : <>{children(data.value)}</>
}
