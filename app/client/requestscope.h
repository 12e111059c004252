#pragma once

#include <QObject>

#include <memory>

namespace mdash::console {

/// The context object for requests and other work of which only the latest result counts.
class RequestScope
{
public:
    /// Discards the pending results, and returns the new context. It may be called while a result is delivered.
    QObject *restart()
    {
        m_context = std::make_unique<QObject>();
        return context();
    }
    [[nodiscard]] QObject *context() const { return m_context.get(); }

private:
    std::unique_ptr<QObject> m_context = std::make_unique<QObject>();
};

} // namespace mdash::console
