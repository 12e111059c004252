#include "features/views/rendering/rendererprocess.h"

#include "api/codec/describedjson.h"
#include "base/utf8.h"
#include "features/views/rendering/framedsocket.h"
#include "features/views/rendering/rendererprogram.h"

#include <QFile>

#include <csignal>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// The process inherits neither connections nor the environment, which may contain secrets.
int RendererProcess::start()
{
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
        return errno;
    m_socket = ends[0];
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, ends[1], STDIN_FILENO);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    QByteArray program = QFile::encodeName(rendererProgram()), locale = "LC_ALL=C.UTF-8";
    QByteArray fonts = "FONTCONFIG_FILE=" + qgetenv("FONTCONFIG_FILE");
    char *const arguments[] = {program.data(), nullptr};
    char *const environment[] = {locale.data(), qEnvironmentVariableIsEmpty("FONTCONFIG_FILE") ? nullptr : fonts.data(), nullptr};
    const int error = posix_spawn(&m_pid, program.data(), &files, nullptr, arguments, environment);
    posix_spawn_file_actions_destroy(&files);
    close(ends[1]);
    if (error != 0)
        end();
    return error;
}

void RendererProcess::end()
{
    if (m_socket >= 0)
        close(std::exchange(m_socket, -1));
    if (m_pid > 0) {
        kill(m_pid, SIGKILL);
        waitpid(std::exchange(m_pid, 0), nullptr, 0);
    }
}

Result<std::string> RendererProcess::draw(const RenderRequest &renderRequest, std::string_view lines,
                                          const std::function<bool()> &shouldContinue)
{
    const bool wasRunning = m_pid > 0;
    if (const int error = wasRunning ? 0 : start())
        return fail(ErrorCode::BadGateway,
                    userText("rendering.startFailed", u"the renderer could not be started: %1"_s, qt_error_string(error)));
    const FramedSocket socket{m_socket, shouldContinue};
    const auto result = socket.send(jsonOf(renderRequest)) && socket.send(lines) ? socket.receive() : std::nullopt;
    if (auto response = result ? socket.receive() : std::nullopt) {
        if (!result->empty())
            return fail(static_cast<ErrorCode>(fromUtf8(*result).toInt()), fromUtf8(*response));
        return *std::move(response);
    }
    end();
    if (wasRunning && shouldContinue()) // it may have died for an unrelated reason
        return draw(renderRequest, lines, shouldContinue);
    return fail(
        ErrorCode::BadGateway,
        userText("rendering.rendererExited", u"the renderer exited without producing an image: see the node's standard error output"_s),
        u"render.crashed"_s);
}

} // namespace mdash
