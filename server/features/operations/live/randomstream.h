#pragma once

#include "base/clock.h"

#include <string>
#include <string_view>

namespace mdash {

/// Generates the frames of TestData's channel `random-2s-stream`: a random walk with a band around it. Each node has its own.
class RandomStream
{
public:
    static constexpr int intervalSeconds = 2;

    RandomStream();
    /// The first message to a subscriber. Later frames contain only data.
    [[nodiscard]] static std::string_view schemaJson();
    [[nodiscard]] std::string nextJson(TimePoint now);

private:
    double m_value;
};

} // namespace mdash
