#pragma once

#include "base/error.h"

#include <string>
#include <string_view>

namespace mdash {

/// @p bytes as UTF-8 without a byte order mark. Reads UTF-8, UTF-16 and UTF-32 in either byte order, and of Windows code pages the
/// characters that the Western and the Central European one agree on. Fails with InvalidInput that names the line and the
/// encoding for anything else, unless it stands in a comment, which begins with one of @p commentMarks.
[[nodiscard]] Result<std::string> decodeText(std::string_view bytes, std::string_view commentMarks = {});

/// For passwords and tokens, whose bytes need not be text: only a byte order mark has them decoded.
[[nodiscard]] QByteArray decodeMarked(const QByteArray &bytes);

/// The decoded text of a file, each line ending with \n. Fails with InvalidInput that begins with @p path.
[[nodiscard]] Result<std::string> readTextFile(const QString &path, qint64 mostMebibytes, std::string_view commentMarks = {});

} // namespace mdash
