#pragma once

#include "base/error.h"

#include <string>
#include <string_view>

namespace mdash {

/// Returns @p bytes as UTF-8 without a byte order mark. They are in the encoding that such a mark names, or else in @p encoding, or else in
/// UTF-8. Fails with InvalidInput if they are not, or if the encoding is unknown.
[[nodiscard]] Result<std::string> decodeText(std::string_view bytes, std::string_view encoding = {});
/// The same for a format with comments, in which any bytes may stand. Its parser must refuse invalid UTF-8 elsewhere, with notUtf8().
[[nodiscard]] Result<std::string> decodeCommentedText(std::string_view bytes);
[[nodiscard]] UserText notUtf8();
/// The parameter `charset` of a `Content-Type` header, or nothing.
[[nodiscard]] std::string charsetOf(std::string_view contentType);

/// Decodes @p bytes only if they have a byte order mark. For passwords and tokens, which need not be text.
[[nodiscard]] QByteArray decodeMarked(const QByteArray &bytes);

/// Return the decoded text of a file, with LF line endings. Fail with InvalidInput, whose message starts with @p path.
[[nodiscard]] Result<std::string> readTextFile(const QString &path, qint64 maxMebibytes, std::string_view encoding = {});
[[nodiscard]] Result<std::string> readCommentedFile(const QString &path, qint64 maxMebibytes);

} // namespace mdash
