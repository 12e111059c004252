/** Props of an alerting subpage. It calls `onReady` once it is usable. */
export type SubpageProps = { onReady: () => void }
