#pragma once

#include "base/error.h"

#include <string>
#include <string_view>

namespace mdash {

/// Returns @p bytes as UTF-8 without a byte order mark. Reads UTF-8, UTF-16 and UTF-32 in either byte order, and the characters that the
/// Western and Central European Windows code pages have in common. Anything else fails with InvalidInput, naming the line and the encoding,
/// unless it is in a comment. A comment starts with one of @p commentMarks.
[[nodiscard]] Result<std::string> decodeText(std::string_view bytes, std::string_view commentMarks = {});

/// Decodes @p bytes only if they have a byte order mark. For passwords and tokens, which need not be text.
[[nodiscard]] QByteArray decodeMarked(const QByteArray &bytes);

/// Returns the decoded text of a file, with LF line endings. Fails with InvalidInput, whose message starts with @p path.
[[nodiscard]] Result<std::string> readTextFile(const QString &path, qint64 maxMebibytes, std::string_view commentMarks = {});

} // namespace mdash
