#pragma once

#include "base/error.h"
#include "features/views/rendering/renderrequest.h"

#include <functional>
#include <sys/types.h>

namespace mdash {

/// A renderer process, started on demand. Any thread may use it, one at a time, which QProcess does not allow.
class RendererProcess
{
public:
    RendererProcess() = default;
    ~RendererProcess() { end(); }
    Q_DISABLE_COPY_MOVE(RendererProcess)

    /// Blocks. Fails with BadGateway if the process dies, or is killed because @p shouldContinue returns false.
    [[nodiscard]] Result<std::string> draw(const RenderRequest &renderRequest, std::string_view lines,
                                           const std::function<bool()> &shouldContinue);

private:
    [[nodiscard]] int start(); // returns errno, or 0
    void end();

    pid_t m_pid = 0;
    int m_socket = -1;
};

} // namespace mdash
