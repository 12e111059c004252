// Replaces operator new and delete, so that a Computation knows how much memory it really uses.
#include "base/computation.h"

#include <cstdlib>
#include <malloc.h>

namespace {

/// Only a block of this size is refused at once. A smaller one may be allocated in a destructor, so it waits for the next checkpoint.
constexpr std::size_t largeBlock = 1u << 20;

/// The JSON parser's arrays are 14 times its text, and it fills about a quarter. Counting them whole would refuse large dashboards.
void discountArray(void *block, std::ptrdiff_t sign)
{
    if (mdash::Computation *const computation = mdash::Computation::current(); computation && computation->isOfAnyCode())
        computation->countBytes(sign * static_cast<std::ptrdiff_t>(malloc_usable_size(block) / 4 * 3));
}

} // namespace

void *operator new(std::size_t size)
{
    mdash::Computation *const computation = mdash::Computation::current();
    if (computation && size >= largeBlock && !computation->isOfAnyCode())
        computation->reserve(size);
    void *const block = std::malloc(std::max<std::size_t>(size, 1));
    if (!block)
        throw std::bad_alloc();
    if (computation)
        computation->countBytes(static_cast<std::ptrdiff_t>(malloc_usable_size(block)));
    return block;
}

void operator delete(void *block) noexcept
{
    if (mdash::Computation *const computation = mdash::Computation::current())
        computation->countBytes(-static_cast<std::ptrdiff_t>(malloc_usable_size(block)));
    std::free(block);
}

// The standard library's other forms call the two above, but those of sanitizers and of preloaded allocators do not.

void *operator new(std::size_t size, const std::nothrow_t &) noexcept
{
    try {
        return operator new(size);
    } catch (const std::bad_alloc &) {
        return nullptr;
    }
}

void *operator new[](std::size_t size)
{
    void *const block = operator new(size);
    discountArray(block, -1);
    return block;
}

void *operator new[](std::size_t size, const std::nothrow_t &tag) noexcept
{
    void *const block = operator new(size, tag);
    discountArray(block, -1);
    return block;
}

void operator delete(void *block, std::size_t) noexcept
{
    operator delete(block);
}

void operator delete[](void *block) noexcept
{
    discountArray(block, 1);
    operator delete(block);
}

void operator delete[](void *block, std::size_t) noexcept
{
    operator delete[](block);
}
