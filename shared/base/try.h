#pragma once

#include "base/error.h"

#include <utility>

/// Evaluates a Result. Returns its error from the enclosing function, or else yields its value:
///
///     const Rule rule = TRY(store.rule(uid));
///     TRY(transaction.commit());
///
/// Use it as a whole statement or as the whole right-hand side. In an argument or a braced list, clang 16 does not destroy the values
/// that were constructed before it. A lambda that uses it must name its return type.
#define TRY(...) MDASH_TRY_WITH(MDASH_TRY_NAME(__COUNTER__), __VA_ARGS__)

// Each use has its own variable name, so that nested uses do not shadow each other.
#define MDASH_TRY_NAME(number) MDASH_TRY_JOIN(tryResult, number)
#define MDASH_TRY_JOIN(first, second) first##second
#define MDASH_TRY_WITH(name, ...)                                                                                                          \
    __extension__({                                                                                                                        \
        auto &&name = (__VA_ARGS__);                                                                                                       \
        if (!name)                                                                                                                         \
            return tl::unexpected(std::forward<decltype(name)>(name).error());                                                             \
        ::mdash::valueOfSuccess(std::forward<decltype(name)>(name));                                                                       \
    })

namespace mdash {

/// The value of a Result that holds no error; nothing for Result<void>.
template<class Expected>
auto valueOfSuccess([[maybe_unused]] Expected &&result)
{
    if constexpr (!std::is_void_v<typename std::remove_cvref_t<Expected>::value_type>)
        return *std::forward<Expected>(result);
}

} // namespace mdash
