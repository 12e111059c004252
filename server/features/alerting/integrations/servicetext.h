#pragma once

#include <QString>

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// Slack and Google Chat read `&`, `<` and `>` as markup.
[[nodiscard]] std::string escapedAngles(std::string_view text);
/// So that `[text](address)` is no link in Discord and Teams.
[[nodiscard]] std::string escapedLinks(std::string_view text);
/// For Telegram's two kinds of Markdown.
[[nodiscard]] std::string escapedMarkdown(std::string_view text);
[[nodiscard]] std::string escapedMarkdownV2(std::string_view text);
/// What people see of a text with Telegram's tags or escapes; links keep their address.
[[nodiscard]] QString withoutMarkup(QString text, bool isHtml);

/// At most @p most units of UTF-16, which no service counts as more characters. What is cut ends in "…".
[[nodiscard]] std::string cutToLength(std::string_view text, qsizetype most);
/// The same for @p most bytes as a text of JSON.
[[nodiscard]] std::string cutToBytes(std::string_view text, std::size_t most);
/// The parts between commas, trimmed; no empty ones.
[[nodiscard]] std::vector<std::string> commaSeparated(std::string_view text);

} // namespace mdash
