#pragma once

#include <string>
#include <vector>

namespace mdash {

/// How digits in strings are compared: web10 sorts before web2 as characters, and after it as numbers.
enum class Digits { AsCharacters, AsNumbers };

/// Returns the rank of each string in English alphabetical order, ignoring case. Equal strings have equal ranks.
[[nodiscard]] std::vector<double> alphabeticalRanks(const std::vector<std::string> &texts, Digits digits);

} // namespace mdash
