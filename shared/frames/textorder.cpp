#include "frames/textorder.h"

#include "base/computation.h"
#include "base/utf8.h"

#include <QCollator>

#include <algorithm>
#include <numeric>
#include <unordered_map>

namespace mdash {

std::vector<double> alphabeticalRanks(const std::vector<std::string> &texts, Digits digits)
{
    QCollator collator{QLocale(QLocale::English)};
    collator.setCaseSensitivity(Qt::CaseInsensitive);
    collator.setNumericMode(digits == Digits::AsNumbers);
    std::unordered_map<std::string_view, std::size_t> places; // indexes into `distinct`
    std::vector<std::u16string> distinct; // the memory of a QString is not measured
    for (const std::string &text : texts) {
        checkpoint();
        if (places.emplace(text, distinct.size()).second)
            distinct.push_back(fromUtf8(text).toStdU16String());
    }
    const auto isBefore = [&](std::size_t a, std::size_t b) {
        checkpoint();
        return collator.compare(QStringView(distinct[a]), QStringView(distinct[b])) < 0;
    };
    std::vector<std::size_t> order(distinct.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::ranges::stable_sort(order, isBefore);
    std::vector<double> rankOfDistinct(distinct.size());
    for (std::size_t i = 1; i < order.size(); ++i)
        rankOfDistinct[order[i]] = rankOfDistinct[order[i - 1]] + (isBefore(order[i - 1], order[i]) ? 1 : 0);
    std::vector<double> ranks;
    ranks.reserve(texts.size());
    for (const std::string &text : texts) {
        checkpoint();
        ranks.push_back(rankOfDistinct[places.at(text)]);
    }
    return ranks;
}

} // namespace mdash
