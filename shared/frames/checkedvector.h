#pragma once

#include <concepts>
#include <vector>

namespace mdash {

/// A vector for values that are looked up by a position from elsewhere, such as the row of another column. A missing element throws
/// std::out_of_range, which fails one item of work, where std::vector would abort. A reference to the base class does not check that way.
template<class T>
class CheckedVector : public std::vector<T>
{
public:
    using std::vector<T>::vector;
    CheckedVector() = default;
    /// A template, so that a list in braces is not ambiguous.
    template<class Plain>
        requires std::same_as<std::remove_cvref_t<Plain>, std::vector<T>>
    CheckedVector(Plain &&values) : std::vector<T>(std::forward<Plain>(values))
    {}

    [[nodiscard]] T &operator[](std::size_t index) { return this->at(index); }
    [[nodiscard]] const T &operator[](std::size_t index) const { return this->at(index); }
    [[nodiscard]] T &front() { return this->at(0); }
    [[nodiscard]] const T &front() const { return this->at(0); }
    [[nodiscard]] T &back() { return this->at(this->size() - 1); }
    [[nodiscard]] const T &back() const { return this->at(this->size() - 1); }
};

} // namespace mdash
