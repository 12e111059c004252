// Tests that repeat a behaviour with other options, themes or widths. The default run of tests/run.sh leaves them out. With --all, it runs
// them in the files that import this one.
import { it } from 'node:test'

const INCLUDES_REPETITIONS = (process.env.MD_TEST_MATRIX ?? 'full') === 'full'

/** All of them, or only one. Give each use of a list another `turn`, so that the default run meets every variant somewhere. */
export const variants = (all, turn = 0) => (INCLUDES_REPETITIONS ? all : [all[turn % all.length]])

/** As it(). No other test may depend on it. */
export const repetition = INCLUDES_REPETITIONS ? it : () => {}
