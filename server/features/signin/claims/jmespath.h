#pragma once

#include "base/json.h"

namespace mdash {

/// A JMESPath expression. Immutable, thread-safe and cheap to copy.
class JmesPath
{
public:
    /// Fails with InvalidInput, which gives the position and what was expected.
    [[nodiscard]] static Result<JmesPath> parse(const QString &expression);
    /// Fails with InvalidInput for a type error, and with TooLarge if the evaluation exceeds a limit.
    [[nodiscard]] Result<JsonDocument> search(const JsonValue &data) const;
};

} // namespace mdash
