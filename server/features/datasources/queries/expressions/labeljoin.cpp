#include "features/queries/expressions/labeljoin.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostJoinedPairs = 1'000'000;

/// Finds the values of one operand whose labels are contained in given labels.
class LabelSubsets
{
public:
    explicit LabelSubsets(const std::vector<MathValue> &values)
    {
        for (std::size_t i = 0; i < values.size(); ++i) {
            Texts names, texts;
            for (const auto &[name, value] : labelsOf(values[i])) {
                names.push_back(name);
                texts.push_back(value);
            }
            m_positions[std::move(names)].emplace(std::move(texts), i);
        }
    }

    /// How many different sets of label names there are: the look-ups of one forEachIn().
    [[nodiscard]] std::size_t shapes() const { return m_positions.size(); }

    /// Calls @p visit with the position of each value that has at most @p most labels, all of them in @p labels.
    template<class Visit>
    void forEachIn(const Labels &labels, std::size_t most, Visit visit) const
    {
        for (const auto &[names, positions] : m_positions) {
            if (names.size() > most)
                continue;
            Texts texts;
            for (const auto &[name, value] : labels) {
                if (texts.size() < names.size() && names[texts.size()] == name)
                    texts.push_back(value);
            }
            for (auto [found, end] = positions.equal_range(texts); found != end; ++found)
                visit(found->second);
        }
    }

private:
    using Texts = std::vector<std::string_view>;

    std::map<Texts, std::multimap<Texts, std::size_t>> m_positions; // by label names, then by label values
};

} // namespace

Result<JoinedPairs> joinByLabels(const std::vector<MathValue> &left, const std::vector<MathValue> &right)
{
    const auto refusal = [&] {
        return fail(
            ErrorCode::TooLarge,
            u"%1 and %2 series cannot be combined: at most %3 pairs are tried"_s.arg(left.size()).arg(right.size()).arg(mostJoinedPairs));
    };
    const LabelSubsets ofLeft(left), ofRight(right);
    if (std::max(left.size() * ofRight.shapes(), right.size() * ofLeft.shapes()) > mostJoinedPairs)
        return refusal();
    JoinedPairs pairs;
    for (std::size_t a = 0; a < left.size() && pairs.size() <= mostJoinedPairs; ++a)
        ofRight.forEachIn(labelsOf(left[a]), labelsOf(left[a]).size(), [&](std::size_t b) { pairs.emplace_back(a, b); });
    for (std::size_t b = 0; b < right.size() && pairs.size() <= mostJoinedPairs; ++b) {
        if (const Labels &labels = labelsOf(right[b]); !labels.empty()) // equal labels are paired above
            ofLeft.forEachIn(labels, labels.size() - 1, [&](std::size_t a) { pairs.emplace_back(a, b); });
    }
    if (pairs.size() > mostJoinedPairs)
        return refusal();
    std::ranges::sort(pairs);
    return pairs;
}

} // namespace mdash
