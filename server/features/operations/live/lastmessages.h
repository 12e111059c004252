#pragma once

#include "features/operations/live/rateperminute.h"

#include <map>
#include <string>
#include <vector>

namespace mdash {

/// The newest message of each channel whose late subscribers want one: broadcasts and streams. Holds 1,000 channels and 32 MiB at
/// most; the one that was silent for longest goes first. Not thread-safe.
class LastMessages
{
public:
    /// Remembers @p dataJson and answers what those who saw the message before it need: of a frame with the same schema only the data.
    [[nodiscard]] std::string put(const std::string &channel, const std::string &dataJson, TimePoint now);
    /// Empty if there is none.
    [[nodiscard]] std::string find(const std::string &channel) const;

    struct Entry
    {
        std::string channel, dataJson;
        int perMinute = 0;
    };
    /// Of the channels whose name begins with @p prefix, in order of name.
    [[nodiscard]] std::vector<Entry> list(const std::string &prefix, TimePoint now) const;

private:
    struct Held
    {
        std::string dataJson;
        TimePoint at;
        RatePerMinute rate;
    };
    void makeRoom();

    std::map<std::string, Held> m_held;
    std::size_t m_bytes = 0;
};

} // namespace mdash
