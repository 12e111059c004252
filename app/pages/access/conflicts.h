#pragma once

#include "base/error.h"

#include <QHash>

#include <memory>

namespace mdash::console {

/// Detects concurrent edits. Rejects a change once if another user changed the same field after it was displayed. A second attempt
/// overwrites. Copies share their state.
class Conflicts
{
public:
    struct Field
    {
        QString title;
        QString shown, wanted, stored;

        /// The value to send in a request that replaces all fields.
        [[nodiscard]] QString toSend() const { return wanted == shown ? stored : wanted; }
    };

    [[nodiscard]] Result<void> check(const std::vector<Field> &fields) const;

private:
    // stored values already reported as conflicts, by field title
    std::shared_ptr<QHash<QString, QString>> m_reported = std::make_shared<QHash<QString, QString>>();
};

} // namespace mdash::console
