#pragma once

#include <cstddef>
#include <utility>

namespace mdash {

template<std::size_t Index, class Value>
struct IndexedMember
{
    Value value;
};

template<class Indexes, class... Each>
struct IndexedMembers;
template<std::size_t... Index, class... Each>
struct IndexedMembers<std::index_sequence<Index...>, Each...> : IndexedMember<Index, Each>...
{};

/// The members of a described type, see api/codec/described.h. An element can be another list, such as that of a base class.
/// It is not a std::tuple, whose constructors add several seconds to the compilation of each file that includes the API types.
template<class... Each>
class MemberList
{
public:
    constexpr explicit MemberList(Each... each) : m_members{{each}...} {}

    template<class Visit>
    constexpr void forEach(Visit &visit) const
    {
        [&]<std::size_t... Index>(std::index_sequence<Index...>) {
            (visitOne<Index>(m_members, visit), ...);
        }(std::index_sequence_for<Each...>());
    }

private:
    template<std::size_t Index, class Value, class Visit>
    static constexpr void visitOne(const IndexedMember<Index, Value> &element, Visit &visit)
    {
        if constexpr (requires { element.value.forEach(visit); })
            element.value.forEach(visit);
        else
            visit(element.value);
    }

    IndexedMembers<std::index_sequence_for<Each...>, Each...> m_members;
};

} // namespace mdash
