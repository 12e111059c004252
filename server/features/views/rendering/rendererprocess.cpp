#include "features/rendering/rendererprocess.h"

#include "api/describedjson.h"
#include "base/utf8.h"
#include "features/rendering/framedsocket.h"
#include "features/rendering/rendererprogram.h"

#include <QFile>

#include <csignal>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// It inherits neither connections nor the environment, which may hold secrets.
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
    char *const arguments[] = {program.data(), nullptr}, *const environment[] = {locale.data(), nullptr};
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

Result<std::string> RendererProcess::draw(const RenderOrder &order, std::string_view lines, const std::function<bool()> &mayGoOn)
{
    const bool wasRunning = m_pid > 0;
    if (const int error = wasRunning ? 0 : start())
        return fail(ErrorCode::BadGateway, u"the renderer could not be started: %1"_s.arg(qt_error_string(error)));
    const FramedSocket socket{m_socket, mayGoOn};
    const auto verdict = socket.send(jsonOf(order)) && socket.send(lines) ? socket.receive() : std::nullopt;
    if (auto answer = verdict ? socket.receive() : std::nullopt) {
        if (!verdict->empty())
            return fail(static_cast<ErrorCode>(fromUtf8(*verdict).toInt()), fromUtf8(*answer));
        return *std::move(answer);
    }
    end();
    if (wasRunning && mayGoOn()) // it may have died of something else
        return draw(order, lines, mayGoOn);
    return fail(ErrorCode::BadGateway, u"the renderer ended without a picture: see the node's standard error"_s, u"render.crashed"_s);
}

} // namespace mdash
