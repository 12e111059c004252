#pragma once

#include <string>
#include <vector>

namespace mdash {

/// How digits within strings are compared: web10 comes before web2, or after it.
enum class Digits { AsCharacters, AsNumbers };

/// The rank of each string in the English alphabet, ignoring case. Equal strings have equal ranks.
[[nodiscard]] std::vector<double> alphabeticalRanks(const std::vector<std::string> &texts, Digits digits);

} // namespace mdash
