#pragma once

#include "base/error.h"

#include <QHash>

#include <memory>

namespace mdash::console {

/// Refuses a change once if somebody else has changed the same field since it was shown; a second try overwrites. Copies know the same.
class Conflicts
{
public:
    struct Field
    {
        QString title;
        QString shown, wanted, stored;

        /// What an order has to send that replaces all fields.
        [[nodiscard]] QString toSend() const { return wanted == shown ? stored : wanted; }
    };

    [[nodiscard]] Result<void> check(const std::vector<Field> &fields) const;

private:
    std::shared_ptr<QHash<QString, QString>> m_told = std::make_shared<QHash<QString, QString>>(); // stored values, by title
};

} // namespace mdash::console
