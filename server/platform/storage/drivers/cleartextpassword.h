#pragma once

namespace mdash {

/// Replaces libmariadb's mysql_clear_password plugin, for the whole process, with one that withholds the password if TLS was requested but
/// not established. Qt's driver cannot make libmariadb insist on TLS before it authenticates. Returns false on failure. Thread-safe.
[[nodiscard]] bool guardCleartextPasswords();

} // namespace mdash
