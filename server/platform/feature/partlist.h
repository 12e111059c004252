#pragma once

#include <memory>
#include <tuple>
#include <type_traits>
#include <utility>

namespace mdash {

/// What a part is given of others: needs.get<DashboardsWorker>(). Nothing else can be asked for.
template<class... Others>
class Uses
{
public:
    explicit Uses(Others &...others) : m_others(others...) {}
    template<class Other>
    [[nodiscard]] Other &get() const
    {
        return std::get<Other &>(m_others);
    }

private:
    std::tuple<Others &...> m_others;
};

/// What the lowest list has below it.
struct NoParts
{
    template<class>
    static constexpr bool has = false;
};
inline constexpr NoParts noParts;

/// One part of each feature, made in the order of the list and ended in the reverse one. A part that needs others says so by
/// `using Needs = Uses<…>`: they stand before it or in the list @p Below, or it does not compile.
template<class Base, class Below, class... Parts>
class PartList
{
public:
    template<class Part>
    static constexpr bool has = (std::is_same_v<Part, Parts> || ...);

    /// Both outlive the parts.
    PartList(Base &base, Below &below) : m_below(below) { (make<Parts>(base), ...); }
    ~PartList() { end(std::index_sequence_for<Parts...>{}); }
    PartList(const PartList &) = delete;
    PartList &operator=(const PartList &) = delete;

    template<class Part>
    [[nodiscard]] Part &get()
    {
        return *std::get<std::unique_ptr<Part>>(m_parts);
    }
    /// Calls @p call with each part that it takes.
    template<class Call>
    void each(Call call)
    {
        const auto one = [&call](auto &part) {
            if constexpr (std::is_invocable_v<Call, decltype(part)>)
                call(part);
        };
        (one(get<Parts>()), ...);
    }
    /// The same in the reverse order.
    template<class Call>
    void eachBackwards(Call call)
    {
        const auto one = [&call](auto &part) {
            if constexpr (std::is_invocable_v<Call, decltype(part)>)
                call(part);
        };
        [&]<std::size_t... I>(std::index_sequence<I...>) {
            (one(*std::get<sizeof...(Parts) - 1 - I>(m_parts)), ...);
        }(std::index_sequence_for<Parts...>{});
    }
    /// The same for what a part says without being made: @p call takes a std::type_identity<Part>.
    template<class Call>
    static void eachType(Call call)
    {
        const auto one = [&call](auto type) {
            if constexpr (std::is_invocable_v<Call, decltype(type)>)
                call(type);
        };
        (one(std::type_identity<Parts>{}), ...);
    }

private:
    template<class Part>
    static constexpr std::size_t placeOf()
    {
        std::size_t place = 0, found = sizeof...(Parts);
        ((std::is_same_v<Part, Parts> ? found = place : 0, ++place), ...);
        return found;
    }
    template<class Other>
    [[nodiscard]] Other &find()
    {
        if constexpr (has<Other>)
            return get<Other>();
        else
            return m_below.template get<Other>();
    }
    template<class Part, class... Others>
    std::unique_ptr<Part> makeWith(Base &base, std::type_identity<Uses<Others...>>)
    {
        static_assert(((placeOf<Others>() < placeOf<Part>() || Below::template has<Others>)&&...), "a part stands after all that it needs");
        return std::make_unique<Part>(base, Uses<Others...>(find<Others>()...));
    }
    template<class Part>
    void make(Base &base)
    {
        if constexpr (requires { typename Part::Needs; })
            std::get<std::unique_ptr<Part>>(m_parts) = makeWith<Part>(base, std::type_identity<typename Part::Needs>{});
        else
            std::get<std::unique_ptr<Part>>(m_parts) = std::make_unique<Part>(base);
    }
    template<std::size_t... I>
    void end(std::index_sequence<I...>)
    {
        (std::get<sizeof...(Parts) - 1 - I>(m_parts).reset(), ...);
    }

    Below &m_below;
    std::tuple<std::unique_ptr<Parts>...> m_parts;
};

} // namespace mdash
