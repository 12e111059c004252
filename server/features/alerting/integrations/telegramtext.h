#pragma once

#include <QString>

#include <string_view>

namespace mdash {

inline constexpr qsizetype maxTelegramTextLength = 4'096;

/// The length to which Telegram's limits apply: without markup, and without the URLs of links. @p mode is the `parse_mode`.
[[nodiscard]] qsizetype telegramLength(QString text, std::string_view mode);
/// Truncates the visible text to maxTelegramTextLength, and closes the tags that are open there.
[[nodiscard]] QString truncateTelegramHtml(const QString &html);

} // namespace mdash
