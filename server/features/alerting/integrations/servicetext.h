#pragma once

#include "features/alerting/integrationtypes/integrationtypes.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// Slack and Google Chat read `&`, `<` and `>` as markup.
[[nodiscard]] std::string escapedAngles(std::string_view text);
/// Prevents `[text](url)` from becoming a link in Discord and Teams.
[[nodiscard]] std::string escapedLinks(std::string_view text);
/// Also prevents mentions such as `@all` and `<!channel>`, with a zero-width space.
[[nodiscard]] std::string escapedForChat(std::string_view text);
/// As escapedLinks(), and turns line breaks into empty lines, because Teams ignores single ones outside lists.
[[nodiscard]] std::string escapedForTeams(std::string_view text);
/// For Telegram's two kinds of Markdown.
[[nodiscard]] std::string escapedMarkdown(std::string_view text);
[[nodiscard]] std::string escapedMarkdownV2(std::string_view text);
/// The visible text of a string with Telegram's tags or escapes. Links keep their URL.
[[nodiscard]] QString withoutMarkup(QString text, bool isHtml);

/// Truncates to the given number of UTF-16 units, which no service counts as more characters. Truncated text ends in "…".
[[nodiscard]] std::string truncateToLength(std::string_view text, qsizetype limit);
/// The same, with a limit on the bytes of the text as a JSON string.
[[nodiscard]] std::string truncateToBytes(std::string_view text, std::size_t limit);

/// Truncates a message to the limit of @p type, if that is fixed.
[[nodiscard]] std::string truncateMessage(std::string_view text, const IntegrationType &type);

} // namespace mdash
