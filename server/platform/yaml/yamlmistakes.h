#pragma once

#include "platform/yaml/yamltree.h"

// yaml-cpp is more lenient than the parsers for which the files were written. These functions make up for that.
namespace mdash {

/// The parser's @p message, with a likely cause if @p text has a common copy-and-paste mistake.
[[nodiscard]] UserText withLikelyYamlCause(const std::string &message, std::string_view text, int position);
[[nodiscard]] UserText textAfterYamlDocument();
[[nodiscard]] UserText yamlColonMissing();

/// The scalar at @p position of @p text with its quotes, or nothing if it has none. Throws YamlSyntaxError if its quote is not closed.
[[nodiscard]] std::string_view quotedYamlAt(std::string_view text, std::size_t position, int line);
/// yaml-cpp turns `\_` and `\N` in @p written into single bytes of Latin-1.
[[nodiscard]] std::string withYamlEscapesInUtf8(const std::string &value, std::string_view written);
/// For an item without quotes at @p position, in the list under @p listKey. Throws YamlSyntaxError if it takes in the next line, and
/// thereby joins two label names or two matchers.
void requireSeparateYamlItem(std::string_view text, std::size_t position, const std::string &value, int line, std::string_view listKey);
/// For a scalar with @p tag. Throws YamlSyntaxError if that is rather the beginning of a value without quotes.
void requireIntendedYamlTag(std::string_view text, std::size_t position, const std::string &tag, int line);
[[nodiscard]] UserText yamlQuotesMissing(char first);
/// Whether the key at @p position is followed only by one word that begins with `#`, such as a colour or a channel. A secret may
/// have more words.
[[nodiscard]] bool hasYamlCommentForValue(std::string_view text, std::size_t position, bool isSecret);
/// Throws YamlSyntaxError if @p mapping has a key twice, with different values.
void requireDistinctYamlKeys(const YamlNode &mapping);

} // namespace mdash
