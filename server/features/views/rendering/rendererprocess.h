#pragma once

#include "base/error.h"
#include "features/rendering/renderorder.h"

#include <functional>
#include <sys/types.h>

namespace mdash {

/// One renderer, started when it is needed. Any thread may use it, one at a time, which a QProcess would not allow.
class RendererProcess
{
public:
    RendererProcess() = default;
    ~RendererProcess() { end(); }
    Q_DISABLE_COPY_MOVE(RendererProcess)

    /// Blocks. Fails with BadGateway if the process dies, or is ended since @p mayGoOn says no.
    [[nodiscard]] Result<std::string> draw(const RenderOrder &order, std::string_view lines, const std::function<bool()> &mayGoOn);

private:
    [[nodiscard]] int start(); // gives errno, or 0
    void end();

    pid_t m_pid = 0;
    int m_socket = -1;
};

} // namespace mdash
