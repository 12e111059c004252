#pragma once

#include <deque>
#include <list>
#include <string>
#include <unordered_map>

namespace mdash {

/// A queue in which callers take turns. Not thread-safe.
template<class Item>
class FairQueue
{
public:
    [[nodiscard]] bool empty() const { return m_size == 0; }
    [[nodiscard]] std::size_t size() const { return m_size; }
    /// The next item. The queue must not be empty.
    [[nodiscard]] const Item &front() const { return m_items.at(m_turns.front()).front(); }
    /// Oldest first. Null if there are none.
    [[nodiscard]] const std::list<Item> *itemsOf(const std::string &caller) const
    {
        const auto found = m_items.find(caller);
        return found == m_items.end() ? nullptr : &found->second;
    }
    [[nodiscard]] std::size_t callerCount() const { return m_turns.size(); }

    void push(const std::string &caller, Item item)
    {
        std::list<Item> &items = m_items[caller];
        if (items.empty())
            m_turns.push_back(caller);
        items.push_back(std::move(item));
        ++m_size;
    }

    Item take()
    {
        const auto next = m_items.find(m_turns.front());
        Item item = std::move(next->second.front());
        next->second.pop_front();
        --m_size;
        m_turns.pop_front();
        if (next->second.empty())
            m_items.erase(next);
        else
            m_turns.push_back(next->first);
        return item;
    }

private:
    std::unordered_map<std::string, std::list<Item>> m_items;
    std::deque<std::string> m_turns;
    std::size_t m_size = 0;
};

} // namespace mdash
