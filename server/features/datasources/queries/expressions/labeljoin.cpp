#include "features/datasources/queries/expressions/labeljoin.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxJoinedPairs = 1'000'000;

/// Finds the values of one operand whose labels are a subset of given labels.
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

    /// The number of distinct sets of label names, which is the number of look-ups in one forEachIn().
    [[nodiscard]] std::size_t shapes() const { return m_positions.size(); }

    /// Calls @p visit with the position of each value that has at most @p limit labels, all of them in @p labels.
    template<class Visit>
    void forEachIn(const Labels &labels, std::size_t limit, Visit visit) const
    {
        for (const auto &[names, positions] : m_positions) {
            if (names.size() > limit)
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
    const auto rejection = [&] {
        return fail(ErrorCode::TooLarge,
                    userText("expressions.tooManyPairs", u"%1 and %2 series cannot be combined: the limit is %3 pairs"_s, left.size(),
                             right.size(), maxJoinedPairs));
    };
    const LabelSubsets ofLeft(left), ofRight(right);
    if (std::max(left.size() * ofRight.shapes(), right.size() * ofLeft.shapes()) > maxJoinedPairs)
        return rejection();
    JoinedPairs pairs;
    for (std::size_t a = 0; a < left.size() && pairs.size() <= maxJoinedPairs; ++a)
        ofRight.forEachIn(labelsOf(left[a]), labelsOf(left[a]).size(), [&](std::size_t b) { pairs.emplace_back(a, b); });
    for (std::size_t b = 0; b < right.size() && pairs.size() <= maxJoinedPairs; ++b) {
        if (const Labels &labels = labelsOf(right[b]); !labels.empty()) // equal labels are paired above
            ofLeft.forEachIn(labels, labels.size() - 1, [&](std::size_t a) { pairs.emplace_back(a, b); });
    }
    if (pairs.size() > maxJoinedPairs)
        return rejection();
    std::ranges::sort(pairs);
    return pairs;
}

} // namespace mdash
