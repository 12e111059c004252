#pragma once

#include <memory>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace mdash {

/// The other parts that a part may access, as in deps.get<DashboardsWorker>(). No others are available.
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

/// The empty list below the lowest list.
struct NoParts
{
    template<class>
    static constexpr bool has = false;
};
inline constexpr NoParts noParts;

/// One part per feature, created in list order and destroyed in reverse order. A part declares its dependencies with
/// `using Dependencies = Uses<…>`. They must come before it or be in the list @p Below, or the code does not compile.
template<class Base, class Below, class... Parts>
class PartList
{
public:
    template<class Part>
    static constexpr bool has = (std::is_same_v<Part, Parts> || ...);

    /// Both must outlive the parts.
    PartList(Base &base, Below &below) : m_below(below) { (create<Parts>(base), ...); }
    ~PartList() { destroy(std::index_sequence_for<Parts...>{}); }
    PartList(const PartList &) = delete;
    PartList &operator=(const PartList &) = delete;

    template<class Part>
    [[nodiscard]] Part &get()
    {
        return *std::get<std::unique_ptr<Part>>(m_parts);
    }
    /// All parts in list order. Does not compile unless each one derives from @p Interface.
    template<class Interface>
    [[nodiscard]] std::vector<Interface *> all()
    {
        return {&get<Parts>()...};
    }
    /// Calls @p call with each part that it accepts as an argument.
    template<class Call>
    void each(Call call)
    {
        const auto one = [&call](auto &part) {
            if constexpr (std::is_invocable_v<Call, decltype(part)>)
                call(part);
        };
        (one(get<Parts>()), ...);
    }
    /// Calls @p call with std::type_identity<Part> for each part, without creating it.
    template<class Call>
    static void eachType(Call call)
    {
        (call(std::type_identity<Parts>{}), ...);
    }

private:
    template<class Part>
    static constexpr std::size_t indexOf()
    {
        std::size_t position = 0, found = sizeof...(Parts);
        ((std::is_same_v<Part, Parts> ? found = position : 0, ++position), ...);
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
    std::unique_ptr<Part> createWith(Base &base, std::type_identity<Uses<Others...>>)
    {
        static_assert(((indexOf<Others>() < indexOf<Part>() || Below::template has<Others>) && ...), "list a part after its dependencies");
        return std::make_unique<Part>(base, Uses<Others...>(find<Others>()...));
    }
    template<class Part>
    void create(Base &base)
    {
        if constexpr (requires { typename Part::Dependencies; })
            std::get<std::unique_ptr<Part>>(m_parts) = createWith<Part>(base, std::type_identity<typename Part::Dependencies>{});
        else
            std::get<std::unique_ptr<Part>>(m_parts) = std::make_unique<Part>(base);
    }
    template<std::size_t... I>
    void destroy(std::index_sequence<I...>)
    {
        (std::get<sizeof...(Parts) - 1 - I>(m_parts).reset(), ...);
    }

    Below &m_below;
    std::tuple<std::unique_ptr<Parts>...> m_parts;
};

} // namespace mdash
