import type { JSX } from 'preact'
import type { MissingSource } from '../../api/panelview'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { nameOf } from './sourcechoice'

function messageFor(source: MissingSource): string {
  const substitute = source.candidates.find((one) => one.uid === source.uid)
  if (substitute) return t('sources.shownFrom', nameOf(source), substitute.name)
  return source.candidates.length > 0 ? t('sources.severalFit', nameOf(source)) : t('sources.noneFits', nameOf(source), source.type)
}

/** One notice for all panels that lists the missing data sources and their substitutes. */
export default function SourcesNotice({
  missing,
  onChoose,
}: {
  missing: MissingSource[]
  onChoose: (() => void) | undefined
}): JSX.Element {
  const action = onChoose && missing.some((source) => source.candidates.length > 0) && (
    <Button small label={t('sources.choose')} onClick={onChoose} />
  )
  return (
    <div class="dash-notice">
      <Banner state={missing.every((source) => source.uid) ? 'info' : 'warning'} word={t('sources.word')} act={action}>
        {missing.map(messageFor).join(' ')}
      </Banner>
    </div>
  )
}
