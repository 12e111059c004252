#pragma once

namespace mdash {

/// Keeps OpenSSL from freeing its state at exit. Qt reports a thread as finished before the thread has released its own part of that
/// state, so the two would race. Call it before anything uses OpenSSL.
void keepOpenSslStateAtExit();

} // namespace mdash
